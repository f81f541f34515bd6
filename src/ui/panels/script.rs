//! The script of the run: all that was done, exactly.

use yew::prelude::{Callback, Html, MouseEvent, html};

use crate::piece::Piece;

use crate::parts::Icon;
use crate::shared::Shared;
use crate::state::{Msg, Say, Sheet, Show};

#[derive(Clone, PartialEq)]
pub struct Script {
    pub script: Shared<String>,
    pub dispatch: Callback<Msg>,
}

impl Piece for Script {
    fn html(&self) -> Html {
        view(self)
    }
}

fn view(props: &Script) -> Html {
    let text = props.script.to_string();
    let copy =
        props.dispatch.reform(move |_: MouseEvent| Msg::Say(Say::Copy(text.clone(), "script")));
    // Links are made in the dialog: what shortens them need not come with the panels.
    let share = props.dispatch.reform(|_: MouseEvent| Msg::Show(Show::Open(Some(Sheet::Share))));
    let rows = (props.script.lines().count() + 1).clamp(6, 24).to_string();
    html! {
        <>
            <p class="soft">{ "This is the whole experiment: whoever plays it gets the same run, event for event." }</p>
            <textarea class="script" readonly=true {rows} aria-label="Script" value={props.script.to_string()} />
            <div class="row">
                <button type="button" class="button" onclick={copy}>
                    { Icon::Copy.html() }{ "Copy script" }
                </button>
                <button type="button" class="button" onclick={share}>
                    { Icon::Link.html() }{ "Share a link" }
                </button>
            </div>
        </>
    }
}
