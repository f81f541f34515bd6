//! The guide to writing lessons, for the single-file build, which has no manual.

use std::sync::OnceLock;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html::push_html};
use yew::prelude::{AttrValue, Html, html};

use faultline_play::script::ACTS;

use super::render_navigation;

static GUIDE_MARKDOWN: OnceLock<&'static str> = OnceLock::new();

/// Sets the Markdown text of the guide. The caller supplies the text because the guide is a page of the manual, which
/// is outside this crate.
pub fn register(text: &'static str) {
    GUIDE_MARKDOWN.get_or_init(|| text);
}

pub fn render_page((): ()) -> Html {
    html! {
        <main class="page prose teach guide">
            { render_navigation(vec![
                ("#/teach".into(), "For teachers"),
                ("#/worksheet".into(), "Check and print your lesson"),
            ]) }
            { Html::from_html_unchecked(AttrValue::from(markdown_to_html(GUIDE_MARKDOWN.get().unwrap_or(&"")))) }
            <h2>{ "Actions" }</h2>
            <p>{ "Each lab adds commands and faults of its own. Its notes page lists them, together with its conditions." }</p>
            <dl class="glossary">{ for ACTS.iter().map(|act| html! {
                <div><dt><code>{ act.name }</code></dt><dd>{ act.means }</dd></div>
            }) }</dl>
        </main>
    }
}

/// Converts the manual's page to HTML. Links become plain text, because their targets exist only in the repository.
fn markdown_to_html(text: &str) -> String {
    let events = Parser::new_ext(text, Options::ENABLE_TABLES).filter(|event| {
        !matches!(event, Event::Start(Tag::Link { .. }) | Event::End(TagEnd::Link))
    });
    let mut html = String::new();
    push_html(&mut html, events);
    html
}
