//! Builds the manual: `docs/README.md` becomes `manual/`, and each page that it lists becomes `manual/NAME/`.

use std::fs;
use std::path::Path;

use anyhow::Result;
use faultline_language::markup::escape_html;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use crate::shell::repo_root;
use crate::{markdown, page, search_index};

pub(crate) struct Page {
    /// The address, relative to the site.
    pub address: String,
    section: String,
    title: String,
    pub markdown: String,
}

/// Returns the index, followed by its pages.
pub(crate) fn read_pages() -> Result<Vec<Page>> {
    let read = |section: &str, title: &str, file: &str| -> Result<Page> {
        let markdown = fs::read_to_string(repo_root().join("docs").join(file))?;
        Ok(Page {
            address: address_of(file).unwrap_or_default(),
            section: section.into(),
            title: title.into(),
            markdown,
        })
    };

    let mut pages = vec![read("", "Contents", "README.md")?];
    let index = pages[0].markdown.clone();
    let mut section = "";
    for line in index.lines() {
        section = line.strip_prefix("## ").unwrap_or(section);
        if let Some((title, file)) =
            line.strip_prefix("- [").and_then(|it| it.split_once(')')?.0.split_once("]("))
        {
            pages.push(read(section, title, file)?);
        }
    }
    Ok(pages)
}

/// Returns the address of a relative link's target, or `None` if that is only in the repository.
fn address_of(link: &str) -> Option<String> {
    let (file, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
    let folder =
        match file.trim_start_matches("../").trim_start_matches("docs/").strip_suffix(".md")? {
            "README" => "manual".into(),
            name if name.contains('/') => {
                format!("read/{}", name.strip_prefix("read/")?.split_once('-')?.1)
            }
            name => format!("manual/{}", name.to_lowercase()),
        };

    Some(format!("{folder}/{anchor}"))
}

pub(crate) fn write(site: &Path) -> Result<()> {
    let pages = read_pages()?;
    let template = page::read_asset("read/manual.html")?;
    for page in &pages {
        let root = "../".repeat(page.address.matches('/').count());
        let folder = site.join(&page.address);
        let fields = [
            ("title", escape_html(&page.title)),
            ("article", render_article(&page.markdown, &root)),
            ("contents", render_contents(&pages[1..], page, &root)),
            ("root", root),
        ];

        fs::create_dir_all(&folder)?;
        fs::write(folder.join("index.html"), markdown::fill(&template, &fields)?)?;
    }

    let docs = repo_root().join("docs");
    for picture in page::file_names(&docs)?.iter().filter(|it| it.ends_with(".png")) {
        fs::copy(docs.join(picture), site.join("manual").join(picture))?;
    }
    Ok(fs::write(site.join("manual/search.json"), search_index::build()?)?)
}

fn render_contents(pages: &[Page], current: &Page, root: &str) -> String {
    let link = |it: &Page| {
        let state = if it.address == current.address { " aria-current=\"page\"" } else { "" };
        format!("<a href=\"{root}{}\"{state}>{}</a>", it.address, escape_html(&it.title))
    };
    let section = |pages: &[Page]| {
        format!(
            "<h2>{}</h2>{}",
            escape_html(&pages[0].section),
            pages.iter().map(link).collect::<String>()
        )
    };

    pages.chunk_by(|page, next| page.section == next.section).map(section).collect()
}

/// Renders a page. Every code block is shown as text, and a `faultline` block is followed by its live figure.
fn render_article(text: &str, root: &str) -> String {
    let mut source = markdown::parse(text);
    let mut events = Vec::new();

    while let Some(mut event) = source.next() {
        let mut contents =
            |end| source.by_ref().take_while(|it| *it != Event::End(end)).collect::<Vec<_>>();

        match &mut event {
            Event::Start(Tag::Image { dest_url, .. }) => {
                *dest_url = format!("{root}manual/{dest_url}").into()
            }
            Event::Start(Tag::Link { dest_url, .. })
                if !dest_url.contains("://") && !dest_url.starts_with('#') =>
            {
                match address_of(dest_url) {
                    Some(address) => *dest_url = format!("{root}{address}").into(),
                    None => {
                        event = Event::InlineHtml(
                            format!(
                                "<span title=\"{}\">{}</span>",
                                escape_html(dest_url.trim_start_matches("../")),
                                markdown::render(contents(TagEnd::Link))
                            )
                            .into(),
                        )
                    }
                }
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                let code = markdown::render(contents(TagEnd::CodeBlock));
                let mut html = format!("<pre class=\"no-faultline\"><code>{code}</code></pre>");
                if &**language == "faultline" {
                    html += &format!("<pre><code class=\"language-faultline\">{code}</code></pre>");
                }
                event = Event::Html(html.into());
            }
            _ => {}
        }
        events.push(event);
    }
    markdown::render(events)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_within_the_manual_leads_to_a_page_and_its_heading() {
        let pages = read_pages().unwrap();
        let articles: Vec<_> =
            pages.iter().map(|it| render_article(&it.markdown, "ROOT")).collect();
        let links = articles.iter().flat_map(|it| it.split("href=\"ROOT").skip(1));
        let links: Vec<_> = links
            .filter_map(|it| it.split('"').next())
            .filter(|it| it.starts_with("manual/"))
            .collect();

        assert!(links.contains(&"manual/first_class/"));
        for link in links {
            let (address, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = pages.iter().position(|it| it.address == address).expect(link);
            assert!(articles[target].contains(&format!(" id=\"{anchor}")), "{link}");
        }
    }
}
