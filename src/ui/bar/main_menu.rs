//! The main menu of every page: theme, preferences and links to the reference pages.

use yew::prelude::{Callback, Html, html};

use faultline_sim::{msg, tr};

use crate::language::LanguagePicker;
use crate::settings::{Settings, Theme};
use crate::widgets::menu::{render_switch, segmented_control};
use crate::widgets::{Icon, Menu};

const THEMES: [(Theme, &str); 4] = [
    (Theme::Auto, msg!("Auto")),
    (Theme::Light, msg!("Light")),
    (Theme::Dark, msg!("Dark")),
    (Theme::Projector, msg!("Projector")),
];

/// Returns the menu, with a page's own items before and after the preferences.
pub fn main_menu(
    settings: &Settings,
    set_settings: &Callback<Settings>,
    first: Html,
    last: Html,
) -> Html {
    let now = settings.clone();
    let set_theme = set_settings.reform(move |theme| Settings { theme, ..now.clone() });
    let set_contrast = set_theme.reform(|is_on| if is_on { Theme::Contrast } else { Theme::Auto });
    let now = settings.clone();
    let set_names = set_settings.reform(move |protocol_names| Settings {
        shows_protocol_names: protocol_names,
        ..now.clone()
    });

    html! {
        <Menu class="end" label={html! { <>{ Icon::Menu.html() }<span class="word">{ tr!("Menu") }</span></> }}>
            { first }
            <p class="eyebrow">{ tr!("Theme") }</p>
            { segmented_control(tr!("Theme"), THEMES, &settings.theme, &set_theme) }
            { render_switch(tr!("High contrast"), settings.theme == Theme::Contrast, &set_contrast) }
            { render_switch(tr!("Protocol names on messages"), settings.shows_protocol_names, &set_names) }
            <hr />
            { last }
            <hr />
            <LanguagePicker />
        </Menu>
    }
}
