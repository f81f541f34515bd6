//! The count of users, and the colour of the headline beside it.

use yew::prelude::{Html, html};

use faultline_kit::words::comma_list;
use faultline_play::explain::headline::{CheckedHeadline, CountText, Emphasis};
use faultline_sim::{Service, UserCount, UserState, tr};

/// Returns the class that colours a headline's emphasis.
pub fn emphasis_class(headline: &CheckedHeadline) -> &'static str {
    match headline.emphasis() {
        Emphasis::Calm => "is-work",
        Emphasis::Notable => "is-doubt",
        Emphasis::Failure => "is-fault",
    }
}

/// Renders the count. Without users, its place stays empty, so that the headline does not move.
pub fn render_count(count: &UserCount, service: &Service) -> Html {
    let Some(CountText { label, parts, .. }) = CountText::new(count, service) else {
        return html! { <p class="status" /> };
    };

    let parts = parts.into_iter().enumerate().map(|(index, (state, text))| {
        let tone = match state {
            Some(UserState::Served) => Some("is-good"),
            Some(UserState::Failed) => Some("is-fault"),
            Some(UserState::Waiting | UserState::Late) => Some("is-doubt"),
            _ => None,
        };
        html! { <>if index > 0 { { comma_list(&["", ""]) } }<span class={tone}>{ text }</span></> }
    });

    html! { <p class="status"><small>{ tr!("{label}: {value}", value = "") }</small><>{ for parts }</></p> }
}
