//! Sentences over the page: what was refused, what became of the old future.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use crate::piece::Piece;

use crate::state::{Edit, Msg, Say, Toast};

use super::{Icon, icon_button};

#[derive(PartialEq)]
pub struct Toasts {
    pub toast: Option<Toast>,
    pub dispatch: Callback<Msg>,
}

impl Piece for Toasts {
    fn html(&self) -> Html {
        toasts(self)
    }
}

/// Where toasts appear. It stays until it is closed or the next act; nothing runs out of time.
fn toasts(props: &Toasts) -> Html {
    html! {
        <div class="toasts">
            if let Some(toast) = &props.toast { { view(props, toast) } }
        </div>
    }
}

fn view(props: &Toasts, toast: &Toast) -> Html {
    let close = props.dispatch.reform(|_: MouseEvent| Msg::Say(Say::Dismiss));
    let back = toast.run.map(|run| {
        let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::Edit(Edit::Switch(run)));
        html! {
            <button type="button" class="button small" {onclick}>{ format!("Back to {}", run.name()) }</button>
        }
    });
    html! {
        <div class={classes!("notice", (!toast.refusal).then_some("plain"))}>
            <p>{ toast.text.clone() }</p>
            { back }
            { icon_button("button small square quiet", Icon::Cross, "Dismiss", close) }
        </div>
    }
}
