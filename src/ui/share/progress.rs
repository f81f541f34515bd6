//! Export and import of a learner's progress and work as text, for moving them to another computer.

use web_sys::HtmlTextAreaElement;
use yew::prelude::{Component, Context, Event, Html, InputEvent, MouseEvent, TargetCast, html};

use faultline_course::course::Record;
use faultline_course::store::Transfer;
use faultline_play_core::explain::narrate::capital;
use faultline_sim::tr;

use crate::browser::{copy_to_clipboard, target_value};
use crate::widgets::Icon;
use crate::{progress, store};

/// The form that exports and imports progress.
pub struct ProgressTransfer {
    /// The text of the learner's own progress and work.
    own_text: String,
    /// Contents of the text field, once the user has edited it.
    edited_text: Option<String>,
    /// Status message for the last action.
    status: String,
}

pub enum ProgressTransferMsg {
    EditText(String),
    Copy,
    Copied(bool),
    Import,
}

impl Component for ProgressTransfer {
    type Message = ProgressTransferMsg;
    type Properties = ();

    fn create(_ctx: &Context<ProgressTransfer>) -> ProgressTransfer {
        ProgressTransfer::with_status("")
    }

    fn update(&mut self, ctx: &Context<ProgressTransfer>, msg: ProgressTransferMsg) -> bool {
        match msg {
            ProgressTransferMsg::EditText(text) => self.edited_text = Some(text),
            ProgressTransferMsg::Copy => {
                let done = ctx.link().callback(ProgressTransferMsg::Copied);
                copy_to_clipboard(&self.own_text, move |copied| done.emit(copied));
                return false;
            }
            ProgressTransferMsg::Copied(true) => self.status = tr!("Copied.").into(),
            ProgressTransferMsg::Copied(false) => {
                self.status =
                    tr!("The browser does not allow that. Select the text and copy it.").into();
            }
            ProgressTransferMsg::Import => {
                match import(self.edited_text.as_deref().unwrap_or_default()) {
                    Ok(()) if store::with(|store| store.has_unsaved_work()) => {
                        self.status = tr!("This browser could not save the progress.").into();
                    }
                    Ok(()) => {
                        *self = ProgressTransfer::with_status(tr!(
                            "Added. If a question was answered in both browsers, the answer in this one counts."
                        ))
                    }
                    Err(why) => self.status = as_sentence(&why),
                }

                store::announce_change();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<ProgressTransfer>) -> Html {
        let text = self.edited_text.clone().unwrap_or_else(|| self.own_text.clone());
        let oninput = ctx
            .link()
            .callback(|event: InputEvent| ProgressTransferMsg::EditText(target_value(&event)));
        let copy = ctx.link().callback(|_: MouseEvent| ProgressTransferMsg::Copy);

        let add = ctx.link().callback(|_: MouseEvent| ProgressTransferMsg::Import);
        html! {
                <div class="stack along">
                    <p class="soft">{ tr!("Your progress, answers, programs and designs are stored only in this browser. Copy this text, and paste it here on the other computer.") }</p>
                    <p class="soft">{ tr!("Keep a copy: Safari deletes your progress after seven days without a visit, and a private window when it closes.") }</p>
                    <label class="field"><span>{ tr!("Your progress") }</span>
                        <textarea rows="6" value={text} {oninput} onpaste={select_all} />
                    </label>
                    <div class="row">
                        <button type="button" class="button" onclick={copy}>{ Icon::Copy.html() }{ tr!("Copy") }</button>
                        <button type="button" class="button" onclick={add} disabled={self.edited_text.is_none()}>{ Icon::Plus.html() }{ tr!("Add this progress") }</button>
                        <span role="status">{ &self.status }</span>
                    </div>
                </div>
        }
    }
}

impl ProgressTransfer {
    fn with_status(status: &str) -> ProgressTransfer {
        let marks = progress::load().to_string();
        let (own_text, status) = match store::with(|store| store.export()).write() {
            Ok(work) => {
                (format!("{marks}# My answers, programs and designs\n{work}"), status.into())
            }
            Err(why) => (marks, as_sentence(&why)),
        };
        ProgressTransfer { own_text, edited_text: None, status }
    }
}

/// Adds a text's work and marks. The text of a release up to 0.4.0 has only marks.
fn import(text: &str) -> Result<(), String> {
    let work = Transfer::read(text)?;
    let marks =
        if work.is_some() { Record::read(text).unwrap_or_default() } else { Record::read(text)? };

    if let Some(work) = work {
        store::with(|store| store.import(&work));
        store::name::confirm();
    }
    progress::merge(&marks);
    Ok(())
}

/// Makes a pasted text replace the learner's own, wherever the cursor is.
fn select_all(event: Event) {
    event.target_unchecked_into::<HtmlTextAreaElement>().select();
}

fn as_sentence(why: &str) -> String {
    tr!("{clause}.", clause = capital(why))
}
