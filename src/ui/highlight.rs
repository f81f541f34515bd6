//! Linked highlighting: pointing at an event highlights it in all views.
//!
//! An element identifies its event with the `data-step` attribute, which holds the step index. A message's button
//! instead has `data-hit`, which holds the message id. One delegated handler covers all of these elements.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event};
use yew::prelude::{Callback, FocusEvent, PointerEvent};

use super::state::{DiagramMsg, Msg, SelectionMsg};

/// Returns the pointer and focus handlers to attach to the page's root.
pub fn hover_listeners(dispatch: &Callback<Msg>) -> (Callback<PointerEvent>, Callback<FocusEvent>) {
    (
        dispatch.reform(|event: PointerEvent| hover_message_for(&event)),
        dispatch.reform(|event: FocusEvent| hover_message_for(&event)),
    )
}

fn hover_message_for(event: &Event) -> Msg {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let found = target.and_then(|at| at.closest("[data-step], [data-hit]").ok().flatten());
    let read = |name| found.as_ref().and_then(|element| element.get_attribute(name));
    match read("data-hit").and_then(|id| id.parse().ok()) {
        Some(message) => Msg::Diagram(DiagramMsg::HoverMessage(message)),
        None => {
            Msg::from(SelectionMsg::HoverStep(read("data-step").and_then(|step| step.parse().ok())))
        }
    }
}
