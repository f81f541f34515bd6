//! The controls for choosing a language.

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use faultline_sim::tr;

use super::{choose, chosen_tag, offered, preview_files};
use crate::browser;
use crate::route::is_framed;

use crate::widgets::Menu;

/// Returns the front page's language menu.
pub fn language_menu() -> Html {
    let tag = chosen_tag();
    let language = offered().find(|it| it.0 == tag).map_or(tag, |it| it.1);
    let label = html! {
        <>
            <svg class="icon" viewBox="0 0 24 24" fill="none" stroke="currentColor" stroke-width="2" aria-hidden="true">
                <circle cx="12" cy="12" r="10" /><ellipse cx="12" cy="12" rx="4" ry="10" /><path d="M2 12h20" />
            </svg>
            <span class="language-name" translate="no">{ language }</span>
        </>
    };

    html! { <Menu class="end" name={tr!("Language: {language}")} {label}><LanguagePicker /></Menu> }
}

/// The languages, and a note on their quality. A frame has only the note, because it stores neither a choice nor a run.
#[component]
pub fn LanguagePicker() -> Html {
    html! {
        <div class="languages">
            if !is_framed() {
                <p class="eyebrow">{ tr!("Language") }</p>
                <div class="segments" role="group" aria-label={tr!("Language")}>
                    { for offered().map(render_choice) }
                </div>
            }
            <p class="small soft">
                { tr!(
                    "The translations were made by an AI model and have not been reviewed by a native speaker. To send a correction, see {guide} in the source code.",
                    guide = "docs/translating.md"
                ) }
            </p>
        </div>
    }
}

fn render_choice((tag, name): (&'static str, &'static str)) -> Html {
    let onclick = move |_: MouseEvent| {
        if crate::store::may_close_work() {
            spawn_local(async move {
                choose(tag).await;
                // The button is gone once the page has been translated.
                Timeout::new(0, || _ = browser::focus(".bar .menu-anchor.end > button")).forget();
            });
        }
    };

    html! {
        <button type="button" lang={tag} translate="no" aria-pressed={(tag == chosen_tag()).to_string()} {onclick}>
            { name }
        </button>
    }
}

/// Opens the browser's file chooser for translation files to preview.
pub fn ask_for_files() {
    let Ok(element) = browser::document().create_element("input") else { return };
    let input: HtmlInputElement = element.clone().unchecked_into();
    for (name, value) in [("type", "file"), ("accept", ".po"), ("multiple", "")] {
        let _ = input.set_attribute(name, value);
    }
    input.click();
    EventListener::once(&element, "change", move |_| _ = input.files().as_ref().map(preview_files))
        .forget();
}
