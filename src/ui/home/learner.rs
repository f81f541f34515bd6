//! The front page's control of the browser's name, and its advice for an app that opens without work.

use yew::prelude::*;

use faultline_course::course::Record;
use faultline_sim::{msg, tr};

use crate::chunk::lazy_render;
use crate::share::SHARE;
use crate::store::name::{self, NameChoice};
use crate::text::with_markup;
use crate::widgets::Menu;
use crate::{browser, store};

/// Renders the current name, if this browser has any. An app without any work points to the browser's instead.
pub fn render_learner(progress: &Record) -> Html {
    if !browser::IS_BROWSER {
        return html! {};
    }

    if store::with(|store| store.has_names()) {
        html! { <Learner name={store::with(|store| store.name())} /> }
    } else if browser::is_standalone() && progress.places.is_empty() {
        html! {
            <div class="wrap row learner">
                <span>
                    { tr!("On an iPhone or iPad, this app does not share its storage with Safari. To bring your work, copy it from “Move my progress” in Safari.") }
                </span>
                <Menu class="end up" label={html! { tr!("Paste my progress") }}>
                    { lazy_render(&SHARE, |share| share.move_progress, ()) }
                </Menu>
            </div>
        }
    } else {
        html! {}
    }
}

#[derive(Properties, PartialEq)]
struct LearnerProps {
    name: Option<String>,
}

#[component]
fn Learner(LearnerProps { name }: &LearnerProps) -> Html {
    // A new key closes the menu.
    let close_count = use_state(|| 0_u32);
    let on_close = {
        let close_count = close_count.clone();
        Callback::from(move |()| close_count.set(*close_count + 1))
    };
    use_effect_with(*close_count, |count| {
        if *count > 0 {
            browser::focus(".learner button");
        }
    });

    let enter = |name: &str| {
        if store::may_close_work() {
            name::enter(name);
            store::announce_change();
        }
    };
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        enter(&browser::field_value(&event, "name"));
    };

    let label = if name.is_some() { tr!("Not you?") } else { tr!("Enter your name") };
    html! {
        <div class="wrap row learner">
            <span role="status">
                if let Some(name) = name {
                    { with_markup(msg!("Working as {name}"), &[("name", html! { <b>{ name }</b> })]) }
                }
            </span>
            <Menu key={*close_count} class="end up" label={html! { label }}>
                if let Some(name) = name {
                    <div class="along">
                        <NameChoice name={name.clone()} on_close={on_close.clone()} on_leave={move |()| enter("")} />
                    </div>
                } else {
                    <form class="stack along" onsubmit={move |event| { onsubmit(event); on_close.emit(()); }}>
                        <p class="soft">
                            { tr!("Each name has its own progress and work in this browser. Leave the field empty to work without a name.") }
                        </p>
                        <label class="field">
                            <span>{ tr!("Your name") }</span><input type="text" name="name" autocomplete="name" />
                        </label>
                        <p><button type="submit" class="button main">{ tr!("Change the name") }</button></p>
                    </form>
                }
            </Menu>
        </div>
    }
}
