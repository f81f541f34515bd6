//! Widgets and dialogs that several views share.

use faultline_kit::{Lab, VariantKind};
use faultline_sim::language::join_sentences;
use faultline_sim::language::markup::{AuthorText, Style};
use faultline_sim::{Input, tr};

mod chip_form;
mod compare;
mod count;
mod dialog;
mod fault_number;
mod forms;
mod icon;
pub mod menu;
mod more;
mod setting;
mod table;
mod toast;

use yew::prelude::{Callback, Html, MouseEvent, html};

use crate::state::{Edit, Msg};

pub use chip_form::ChipForm;
pub use compare::{ChangeSettings, render_variants};
pub use count::{emphasis_class, render_count};
pub use dialog::{CommandDialog, Help, render_dialog, render_stage_definitions};
pub use fault_number::render_fault_number;
pub use forms::{LinkForm, NodeForm};
pub use icon::Icon;
pub use menu::Menu;
pub use more::{MoreActions, request_button};
pub use setting::{Setting, group_params, render_choice_options};
pub use table::TableDialog;
pub use toast::Toasts;

/// Returns the view of a component that shows nothing: an empty text node.
///
/// Yew 0.23 panics if a component without any node stands between a sibling that appears and one that disappears
/// (<https://github.com/yewstack/yew/issues/4092>).
pub fn empty_view() -> Html {
    Html::from("")
}

/// Renders a text with its emphasis and code.
pub fn render_prose(text: &str) -> Html {
    let render = |(style, part): (Style, String)| match style.element() {
        Some(name) => html! { <@{name} lang={(style == Style::Code).then_some("en")}>{ part }</@> },
        None => part.into(),
    };
    AuthorText::new(text).0.into_iter().map(render).collect()
}

/// Renders an icon-only button. `name` is its accessible name and its tooltip.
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

/// Renders the logo and the product name as a link. `href` is the link's target, a location on the front page.
pub fn render_logo_link(href: String) -> Html {
    html! {
        <a class="brand" {href} aria-label={tr!("Faultline: all labs")}>
            <svg viewBox="-14 -14 28 28" aria-hidden="true">
                <path class="f-ink" transform="translate(-1.5 -0.2)" d={CRACKED_DISC_PATHS[0]} />
                <path class="f-fault" transform="translate(1.5 0.2)" d={CRACKED_DISC_PATHS[1]} />
            </svg>
            <span>{ "Faultline" }</span>
        </a>
    }
}

/// The two halves of a cracked disc of radius 11.
const CRACKED_DISC_PATHS: [&str; 2] = [
    "M2.9 -10.6L-1.9 -2.2L2.1 1.8L-2.9 10.6A11 11 0 0 1 2.9 -10.6z",
    "M2.9 -10.6L-1.9 -2.2L2.1 1.8L-2.9 10.6A11 11 0 0 0 2.9 -10.6z",
];

/// Returns a handler that maps each event with `message_of` and emits the resulting message, if any.
pub fn filter_map_callback<E, M: 'static>(
    to: &yew::Callback<M>,
    message_of: impl Fn(E) -> Option<M> + 'static,
) -> yew::Callback<E> {
    let to = to.clone();
    yew::Callback::from(move |event| {
        if let Some(message) = message_of(event) {
            to.emit(message);
        }
    })
}

/// Returns the handler of a button that applies inputs. A fault's button turns into its repair, so the second click of
/// a double click counts only for a request.
pub fn apply_on_click(
    dispatch: &Callback<Msg>,
    inputs: Vec<Input>,
    edit: fn(Vec<Input>) -> Edit,
) -> Callback<MouseEvent> {
    let is_repeatable = inputs.iter().all(|it| matches!(it, Input::Command(..) | Input::Hurry(_)));
    filter_map_callback(dispatch, move |event: MouseEvent| {
        let counts = !inputs.is_empty() && (is_repeatable || event.detail() < 2);
        counts.then(|| edit(inputs.clone()).into())
    })
}

/// Says what "the course" is. This belongs wherever the page compares a lab with it.
pub fn explain_course(lab: &Lab) -> Html {
    let has_printed_code = lab.variants.iter().any(|it| it.kind == VariantKind::AsPrinted);
    let course = tr!(
        "“The course” is the text *Fault and Failure in Distributed Systems*, which these labs accompany."
    );
    let variant =
        tr!("The variant “as-printed” behaves like the code in that text, with its flaws.");
    let text = if has_printed_code { join_sentences(&[course, variant]) } else { course.into() };
    html! { <p class="small soft">{ render_prose(&text) }</p> }
}
