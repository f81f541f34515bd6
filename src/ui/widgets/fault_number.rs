//! The number on a fault's chip.

use yew::prelude::{Html, classes, html};

use faultline_play::explain::faults::Fault;

/// Renders a fault's number, which identifies it on the timeline and in "What caused this?".
pub fn render_fault_number(fault: &Fault) -> Html {
    html! {
        if let Some(number) = fault.number {
            <span class={classes!("fault-number", fault.is_harmless_change().then_some("neutral"))}>{ number }</span>
        }
    }
}
