//! The guide to writing lessons: a page of the manual, followed by the list of actions.

use std::sync::OnceLock;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html::push_html};
use yew::prelude::{AttrValue, Html, html};

use faultline_play::script::ACTS;

use super::navigation;

static TEXT: OnceLock<&'static str> = OnceLock::new();

/// Sets the Markdown text of the guide. It is a page of the manual, which is outside this crate.
pub fn register(text: &'static str) {
    TEXT.get_or_init(|| text);
}

pub fn page((): ()) -> Html {
    html! {
        <main class="page prose teach guide">
            { navigation(vec![
                ("#/teach".into(), "For teachers"),
                ("#/worksheet".into(), "Check and print your lesson"),
            ]) }
            { Html::from_html_unchecked(AttrValue::from(markdown_to_html(TEXT.get().unwrap_or(&"")))) }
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
