//! Collects the text that the front page searches, as JSON for `course::Passages`.

use std::fs;

use anyhow::Result;
use pulldown_cmark::{Event, Tag, TagEnd};
use serde_json::{Value, json};

use crate::shell::repo_root;
use crate::{chapters, manual, markdown, page, sources};

/// Returns an entry for each section of the manual and the chapters, each task and each lab's notes and rules.
pub fn build() -> Result<String> {
    let mut entries = Vec::new();
    for page in &manual::read_pages()?[1..] {
        entries.extend(sections(&page.address, &page.markdown));
    }
    for chapter in chapters::read_chapters()? {
        entries.extend(sections(&format!("read/{}/", chapter.name), &chapter.markdown));
    }

    // The page knows the titles of labs and tasks, in the reader's language.
    let untitled = |address: String, text: String| json!({ "address": address, "title": "", "source": "", "text": text });
    for lab in sources::lab_ids()? {
        let content = repo_root().join("src/labs").join(&lab).join("content");
        let texts = ["notes.md", "../protocol/rules.txt"]
            .map(|it| fs::read_to_string(content.join(it)).unwrap_or_default());
        entries.push(untitled(format!("#/lab/{lab}"), texts.concat()));
        for folder in ["lessons", "challenges"].map(|it| content.join(it)) {
            for file in page::file_names(&folder).unwrap_or_default() {
                if let Some(id) = file.strip_suffix(".txt") {
                    entries.push(untitled(
                        format!("#/learn/{id}"),
                        fs::read_to_string(folder.join(&file))?,
                    ));
                }
            }
        }
    }

    Ok(Value::Array(entries).to_string())
}

fn sections(address: &str, page: &str) -> Vec<Value> {
    let mut sections: Vec<[String; 3]> = Vec::new();
    for event in markdown::parse(page) {
        match (event, sections.last_mut()) {
            (Event::Start(Tag::Heading { id: Some(id), .. }), _) => {
                sections.push([format!("{address}#{id}"), String::new(), String::new()])
            }
            (Event::Text(words) | Event::Code(words), Some([.., text])) => text.push_str(&words),
            (Event::End(TagEnd::Heading(_)), Some([_, title, text])) => title.clone_from(text),
            (_, Some([.., text])) => text.push(' '),
            _ => {}
        }
    }

    sections.iter().map(|[address, title, text]| json!({ "address": address, "title": title, "source": sections[0][1], "text": text })).collect()
}
