//! The front page's control of the browser's name.

use yew::prelude::*;

use faultline_sim::{msg, tr};

use crate::text::with_markup;
use crate::widgets::Menu;
use crate::{browser, store};

/// Renders the current name and the form that changes it, if this browser has any stored name.
pub fn render_learner() -> Html {
    if !browser::IS_BROWSER || !store::with(|store| store.has_names()) {
        return html! {};
    }

    let name = store::with(|store| store.name());
    let label = if name.is_some() { tr!("Not you?") } else { tr!("Enter your name") };
    let onsubmit = |event: SubmitEvent| {
        event.prevent_default();
        if store::may_close_work() {
            store::with(|store| store.set_name(&browser::field_value(&event, "name")));
            store::announce_change();
        }
    };
    html! {
        <div class="wrap row learner">
            <span role="status">
                if let Some(name) = &name { { with_markup(msg!("Working as {name}"), &[("name", html! { <b>{ name }</b> })]) } }
            </span>
            <Menu class="end up" label={html! { label }}>
                <form class="stack along" {onsubmit}>
                    <p class="soft">{ tr!("Each name has its own progress and work in this browser. Leave the field empty to work without a name.") }</p>
                    <label class="field"><span>{ tr!("Your name") }</span><input type="text" name="name" autocomplete="name" /></label>
                    <p><button type="submit" class="button main">{ tr!("Change the name") }</button></p>
                </form>
            </Menu>
        </div>
    }
}
