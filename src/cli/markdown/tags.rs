//! Finds the HTML elements in Markdown prose, with the figure that each refers to.

use std::collections::BTreeMap;
use std::rc::Rc;

use html5gum::{DefaultEmitter, HtmlString, Token, Tokenizer};
use pulldown_cmark::{Event, Parser};

/// Elements that have no end tag.
const VOID_ELEMENTS: [&str; 8] = ["br", "col", "hr", "img", "input", "link", "meta", "source"];

/// Maximum number of open elements that are tracked. Prose such as `Vec<T>` opens elements that never end.
const DEPTH_MAX: usize = 256;

/// A start tag.
pub struct Tag {
    /// Byte offset of the `<`.
    pub offset: usize,
    /// Byte offset at which the element ends.
    pub end: usize,
    pub name: String,
    /// The `data-lab` of the element or of its nearest ancestor that has one.
    pub figure: Option<Rc<str>>,
    attributes: BTreeMap<String, String>,
}

impl Tag {
    /// Returns an attribute's value.
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }
}

/// Returns the start tags outside code spans and comments.
pub(crate) fn start_tags(prose: &str) -> Vec<Tag> {
    let text = |bytes: &HtmlString| String::from_utf8_lossy(bytes).into_owned();
    let html = only_html(prose);
    let mut tags: Vec<Tag> = Vec::new();
    let mut open: Vec<usize> = Vec::new();

    for Ok(token) in Tokenizer::new_with_emitter(&html, DefaultEmitter::<usize>::new_with_span()) {
        match token {
            Token::StartTag(tag) => {
                let name = text(&tag.name);
                let attributes: BTreeMap<_, _> =
                    tag.attributes.iter().map(|(key, value)| (text(key), text(value))).collect();
                let inherited = open.last().and_then(|parent| tags[*parent].figure.clone());
                let figure = attributes.get("data-lab").map(|id| id.as_str().into()).or(inherited);

                if !VOID_ELEMENTS.contains(&name.as_str()) && open.len() < DEPTH_MAX {
                    open.push(tags.len());
                }
                tags.push(Tag {
                    offset: tag.span.start,
                    end: tag.span.start,
                    name,
                    figure,
                    attributes,
                });
            }
            Token::EndTag(tag) => {
                let depth = open.iter().rposition(|it| tags[*it].name.as_bytes() == *tag.name);
                for closed in open.drain(depth.unwrap_or(open.len())..) {
                    tags[closed].end = tag.span.start;
                }
            }
            _ => {}
        }
    }
    tags
}

/// Replaces everything but HTML with spaces, so that offsets stay the same.
fn only_html(prose: &str) -> String {
    // Site generators indent the prose of tabs and notes, which CommonMark would read as code. So each line's
    // indentation moves to the end of the line before it.
    let mut unindented = String::new();
    for (index, line) in prose.split('\n').enumerate() {
        let (indentation, text) = line.split_at(line.len() - line.trim_ascii_start().len());
        unindented.extend([indentation, if index == 0 { "" } else { "\n" }, text]);
    }

    let mut html = String::new();
    for (event, range) in Parser::new(&unindented).into_offset_iter() {
        if matches!(event, Event::Html(_) | Event::InlineHtml(_)) {
            html.push_str(&" ".repeat(range.start.saturating_sub(html.len())));
            html.push_str(&unindented[range]);
        }
    }
    html
}
