//! Links to the manual, whose static pages are built from `docs`.

use yew::prelude::{Html, html};

use faultline_sim::tr;

use crate::widgets::Icon;
use crate::{browser, route};

/// Returns whether the manual and the chapters can be opened. The single-file build and course packages lack them.
pub fn is_available() -> bool {
    !browser::IS_BROWSER
        || !route::is_framed() && browser::query_selector("link[rel=stylesheet]").is_some()
}

/// Renders a link to the page `docs/{page}.md`. It opens a new tab, so that the user's work stays open.
pub fn link(page: &str, class: &'static str) -> Html {
    html! {
        if is_available() {
            <a {class} href={format!("manual/{page}/")} target="_blank">
                { Icon::Question.html() }<span>{ tr!("Manual") }</span>
            </a>
        }
    }
}
