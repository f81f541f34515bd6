//! Builds the chapters from the Markdown files in `docs/read`.
//!
//! `docs/read/1-NAME.md` starts with a title and a one-paragraph summary. It becomes `read/NAME/index.html`, and is
//! copied to `read/NAME/NAME.md`. Its figures remain code blocks: `embed.js` starts them, as on any other site.

use anyhow::{Context, Result};
use faultline_language::markup::escape_html;

use std::fs;
use std::path::Path;

use crate::font::FONT_FILE_NAME;
use crate::shell::repo_root;
use crate::{esbuild, manual, markdown, page};

/// The folder of the chapters in the built site.
pub const CHAPTERS_DIR: &str = "read";

pub(crate) struct Chapter {
    pub name: String,
    title: String,
    summary: String,
    pub markdown: String,
}

impl Chapter {
    fn parse(file: &str, markdown: &str) -> Option<Chapter> {
        let (_, name) = file.strip_suffix(".md")?.split_once('-')?;
        let markdown = markdown.replace("\r\n", "\n");
        let mut paragraphs = markdown.strip_prefix("# ")?.split("\n\n");
        let title = paragraphs.next()?.to_owned();
        let summary = paragraphs.next()?.replace('\n', " ");
        Some(Chapter { name: name.into(), title, summary, markdown })
    }
}

/// Writes the chapters and the manual into a built site. `font_dir` is the folder of the site's font, relative to `site`.
pub fn write_chapters(site: &Path, font_dir: &str) -> Result<()> {
    let folder = site.join(CHAPTERS_DIR);
    let chapters = read_chapters()?;
    let template = page::read_asset("read/chapter.html")?;
    for chapter in &chapters {
        let own = folder.join(&chapter.name);
        fs::create_dir_all(&own)?;
        fs::write(own.join("index.html"), render_page(&template, chapter, &chapters)?)?;
        fs::write(own.join(format!("{}.md", chapter.name)), &chapter.markdown)?;
    }

    manual::write(site)?;
    let sheet = |file: &str| esbuild::style_sheet(&repo_root().join("styles").join(file));
    let tokens =
        sheet("tokens.css")?.replace(FONT_FILE_NAME, &format!("../{font_dir}/{FONT_FILE_NAME}"));
    fs::write(folder.join("read.css"), tokens + &sheet("read.css")?)?;
    Ok(fs::write(folder.join("read.js"), esbuild::bundle("assets/read/read.js")?)?)
}

pub(crate) fn read_chapters() -> Result<Vec<Chapter>> {
    let folder = repo_root().join("docs").join(CHAPTERS_DIR);
    let read = |file: &String| -> Result<Chapter> {
        Chapter::parse(file, &fs::read_to_string(folder.join(file))?).with_context(|| {
            format!("docs/read/{file} must be named NUMBER-NAME.md, and start with `# Title` and a summary")
        })
    };
    page::file_names(&folder)?.iter().filter(|file| file.ends_with(".md")).map(read).collect()
}

fn render_page(template: &str, chapter: &Chapter, all: &[Chapter]) -> Result<String> {
    let fields = [
        ("name", escape_html(&chapter.name)),
        ("title", escape_html(&chapter.title)),
        ("summary", escape_html(&chapter.summary)),
        ("source", escape_html(&chapter.markdown)),
        ("article", markdown::render(markdown::parse(&chapter.markdown))),
        ("chapters", all.iter().map(|other| render_link(other, chapter)).collect()),
    ];
    markdown::fill(template, &fields)
}

fn render_link(target: &Chapter, current: &Chapter) -> String {
    let state = if target.name == current.name { " aria-current=\"page\"" } else { "" };
    let [name, title, summary] =
        [&target.name, &target.title, &target.summary].map(|text| escape_html(text));
    format!("<li><a href=\"../{name}/\"{state}><b>{title}</b> <span>{summary}</span></a></li>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_has_the_article_as_html_and_the_source_as_text() {
        let markdown =
            "# Two words\r\n\r\n<b>{{title}}</b>\r\n\r\n```faultline\r\n\"a\"\r\n```\r\n";
        let chapter = Chapter::parse("1-a-b.md", markdown).unwrap();
        let render = |template: &str| render_page(template, &chapter, &[]).unwrap();
        assert_eq!(render("{{name}}/{{title}}"), "a-b/Two words");
        assert!(render("{{source}}").contains("&lt;b&gt;{{title}}&lt;/b&gt;"));
        for part in ["<h1 id=\"two-words\">", "<b>{{title}}</b>", "class=\"language-faultline\""] {
            assert!(render("{{article}}").contains(part), "{part}");
        }
    }

    #[test]
    fn every_chapter_links_to_all_chapters() {
        let all = read_chapters().unwrap();
        let template = page::read_asset("read/chapter.html").unwrap();
        for chapter in &all {
            let page = render_page(&template, chapter, &all).unwrap();
            assert!(all.iter().all(|other| page.contains(&format!("href=\"../{}/\"", other.name))));
            assert_eq!(page.matches("aria-current").count(), 1);
        }
    }
}
