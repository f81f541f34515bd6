//! Toasts: short notifications, such as a rejected action or a forked run.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_sim::tr;

use crate::state::{Edit, Msg, NoticeMsg, Toast};

use super::{Icon, icon_button};

/// How long a toast stays if it only confirms a press, in milliseconds.
const BRIEF_MS: u32 = 3_000;

/// Properties of [`Toasts`].
#[derive(PartialEq, Properties)]
pub struct ToastsProps {
    pub toast: Option<Toast>,
    pub dispatch: Callback<Msg>,
}

/// The area that shows the current toast.
#[component]
pub fn Toasts(props: &ToastsProps) -> Html {
    let dispatch = props.dispatch.clone();
    use_effect_with(props.toast.clone().filter(|it| it.is_brief), move |brief| {
        let dismiss = move || dispatch.emit(NoticeMsg::Dismiss.into());
        let timer = brief.is_some().then(|| Timeout::new(BRIEF_MS, dismiss));
        move || drop(timer)
    });

    html! {
        <div class="toasts">
            if let Some(toast) = &props.toast { { render_toast(props, toast) } }
        </div>
    }
}

fn render_toast(props: &ToastsProps, toast: &Toast) -> Html {
    let close = props.dispatch.reform(|_: MouseEvent| Msg::from(NoticeMsg::Dismiss));
    let back = toast.return_to_run.map(|run| {
        let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::from(Edit::SwitchRun(run)));
        html! {
            <button type="button" class="button small" {onclick}>{ tr!("Back to the earlier run") }</button>
        }
    });

    html! {
        <div class={classes!("notice", (!toast.is_error).then_some("plain"))}>
            <p>{ toast.text.clone() }</p>
            { back }
            { icon_button("button small square quiet", Icon::Cross, tr!("Dismiss"), close) }
        </div>
    }
}
