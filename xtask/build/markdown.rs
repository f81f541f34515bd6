//! Renders the Markdown of the chapters and the manual, and fills in their templates.

use anyhow::{Context, Result};
use pulldown_cmark::{Alignment, Event, Options, Parser, Tag, html};

/// Parses a page. Each heading gets the id that it has on GitHub, so that the same links work on the site.
pub(crate) fn parse(markdown: &str) -> impl Iterator<Item = Event<'_>> {
    let parser =
        Parser::new_ext(markdown, Options::ENABLE_SMART_PUNCTUATION | Options::ENABLE_TABLES);
    parser.into_offset_iter().map(|(mut event, range)| {
        match &mut event {
            Event::Start(Tag::Heading { id, .. }) => {
                let mut anchor =
                    markdown[range].trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
                anchor.retain(|it| it.is_alphanumeric() || "-_".contains(it));
                *id = Some(anchor.into());
            }
            // An alignment becomes an inline style, which a Content Security Policy would block.
            Event::Start(Tag::Table(columns)) => columns.fill(Alignment::None),
            _ => {}
        }
        event
    })
}

pub(crate) fn render<'a>(events: impl IntoIterator<Item = Event<'a>>) -> String {
    let mut text = String::new();
    html::push_html(&mut text, events.into_iter());
    text
}

/// Replaces a template's `{{fields}}` with HTML.
pub(crate) fn fill(template: &str, fields: &[(&str, String)]) -> Result<String> {
    let mut pieces = template.split("{{");
    let mut page = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (name, rest) = piece.split_once("}}").context("a template field is not closed")?;
        let field = fields
            .iter()
            .find(|it| it.0 == name)
            .with_context(|| format!("a template has an unknown field `{name}`"))?;
        page.extend([field.1.as_str(), rest]);
    }
    Ok(page)
}
