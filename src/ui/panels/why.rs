//! The "Why?" panel: the causal chain from an event back to its root cause.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_play::WhyLink;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::{StepIndex, tr};

use crate::state::{Msg, PanelMsg};

/// Properties of [`Why`].
#[derive(Clone, PartialEq, Properties)]
pub struct WhyProps {
    pub chain: Shared<Vec<WhyLink>>,
    pub position: StepIndex,
    /// Whether the chain explains an event that the user chose, rather than the latest event.
    pub is_user_selected: bool,
    pub dispatch: Callback<Msg>,
}

/// The causal chain of an event.
#[component]
pub fn Why(props: &WhyProps) -> Html {
    let Some(first) = props.chain.first() else {
        return html! { <p class="soft">{ tr!("Nothing has happened yet.") }</p> };
    };

    let here = props.position.checked_sub(1);
    let last = props.dispatch.reform(|_: MouseEvent| Msg::Panel(PanelMsg::ShowCausalChain(None)));
    html! {
        <>
            <p class="why-first" data-step={first.step.to_string()}>
                <strong>{ format_clock(first.time) }</strong>{ " " }{ &first.sentence }
            </p>
            <ol class="why">
                { for props.chain.iter().skip(1).map(|link| render_cause(props, first.step, link)) }
            </ol>
            if props.chain.len() == 1 { <p class="soft">{ tr!("This is the first cause: nothing led to it.") }</p> }
            if props.is_user_selected && here != Some(first.step) {
                <button type="button" class="button small" onclick={last}>
                    { tr!("Why did the last event happen?") }
                </button>
            }
        </>
    }
}

fn render_cause(props: &WhyProps, first: StepIndex, link: &WhyLink) -> Html {
    let step = link.step;
    let go =
        props.dispatch.reform(move |_: MouseEvent| Msg::Panel(PanelMsg::SeekInChain(first, step)));
    html! {
        <li data-step={step.to_string()}>
            <span class="small soft number">{ tr!("because at {time}", time = format_clock(link.time)) }</span>
            <p>{ &link.sentence }</p>
            <button type="button" class="button small" onclick={go}>
                { tr!("Go there") }<span class="unseen">{ format!(", {}", format_clock(link.time)) }</span>
            </button>
        </li>
    }
}
