//! What several views use.

mod chip_form;
mod compare;
mod dialog;
mod forms;
mod icon;
mod more;
mod setup;
mod table;
mod toast;

use yew::prelude::{Callback, Event, Html, MouseEvent, classes, html};

use crate::browser;
use crate::host::go;
use crate::settings::Theme;

pub use chip_form::ChipForm;
pub use compare::CompareSheet;
pub use dialog::{Ask, FaultList, Help, dialog};
pub use faultline_play::words::{plain, short};
pub use forms::{LinkForm, NodeForm};
pub use icon::Icon;
pub use more::More;
pub use setup::SetupSheet;
pub use table::TableSheet;
pub use toast::Toasts;

/// A sentence in which `this` is code.
pub fn prose(text: &str) -> Html {
    let parts = text.split('`').enumerate().map(|(place, part)| match place % 2 {
        0 => html! { { part } },
        _ => html! { <code>{ part }</code> },
    });
    html! { <>{ for parts }</> }
}

/// A button with a picture and the name of its act: what is done, and to what. Where room is short,
/// only the first is to be seen. `kind` is for the style sheet: a frame may allow some kinds of acts only.
pub fn act_button(
    icon: Icon,
    verb: &str,
    object: &str,
    harm: bool,
    kind: &'static str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" class={classes!("button", kind, harm.then_some("harm"))} {onclick}>
            { icon.html() }<span>
                { verb }
                if !object.is_empty() { <span class="object">{ format!(" {object}") }</span> }
            </span>
        </button>
    }
}

/// A button that is a picture alone. Its name is said, and shown to whoever points at it.
pub fn icon_button(
    class: &'static str,
    icon: Icon,
    name: &'static str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" {class} aria-label={name} title={name} {onclick}>{ icon.html() }</button>
    }
}

/// A menu of places of the page, each with its address; `here` is that of the chosen one.
pub fn place_menu(name: &'static str, places: Vec<(String, &'static str)>, here: &str) -> Html {
    let onchange = Callback::from(|event: Event| go(&browser::value_of(&event)));
    html! {
        <label class="menu">
            <span class="unseen">{ name }</span>
            <select {onchange}>
                { for places.into_iter().map(|(place, words)| {
                    let selected = place == here;
                    html! { <option value={place} {selected}>{ words }</option> }
                }) }
            </select>
        </label>
    }
}

/// The sign of the house: three nodes, one of them cut off.
pub fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 32 32" aria-hidden="true">
            <rect width="32" height="32" rx="7" class="logo-ground" />
            <path d="M9 22 16 9" class="logo-link" />
            <path d="M16 9 23 22" class="logo-cut" />
            <circle cx="16" cy="9" r="4" class="logo-node" /><circle cx="9" cy="22" r="4" class="logo-node" />
            <circle cx="23" cy="22" r="3" class="logo-lost" />
        </svg>
    }
}

/// The choice of a theme.
pub fn theme_menu(theme: Theme, set: Callback<Theme>) -> Html {
    let onchange =
        set.reform(|event: Event| Theme::read(&browser::value_of(&event)).unwrap_or(Theme::Auto));
    html! {
        <label class="menu theme-menu">
            { Icon::Palette.html() }<span class="unseen">{ "Theme" }</span>
            <select {onchange}>
                { for Theme::ALL.into_iter().map(|own| html! {
                    <option value={own.id()} selected={own == theme}>{ own.word() }</option>
                }) }
            </select>
        </label>
    }
}
