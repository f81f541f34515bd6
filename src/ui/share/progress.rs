//! Export and import of a learner's progress and work as text, for moving them to another computer.

use web_sys::HtmlTextAreaElement;
use yew::prelude::{Component, Context, Event, Html, InputEvent, MouseEvent, TargetCast, html};

use faultline_course::course::Record;
use faultline_course::store::Transfer;
use faultline_kit::words::capitalized;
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
    /// The name of the imported work, if it is not the current learner's.
    other_name: Option<String>,
}

pub enum ProgressTransferMsg {
    EditText(String),
    Copy,
    Copied(bool),
    Import,
    SwitchTo(String),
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
                    Ok(_) if store::with(|store| store.has_unsaved_work()) => {
                        self.status = tr!("This browser could not save the progress.").into();
                    }
                    Ok(owner) => *self = ProgressTransfer::after_import(owner),
                    Err(why) => self.status = as_sentence(&why),
                }

                store::announce_change();
            }
            ProgressTransferMsg::SwitchTo(name) => {
                store::name::enter(&name);
                *self = ProgressTransfer::with_status(&tr!("You are now working as {name}."));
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
        let switch = self.other_name.clone().map(|name| {
            let label = tr!("Switch to {name}");
            let onclick = ctx
                .link()
                .callback(move |_: MouseEvent| ProgressTransferMsg::SwitchTo(name.clone()));
            html! { <button type="button" class="button" {onclick}>{ label }</button> }
        });

        html! {
                <div class="stack along">
                    <p class="soft">
                        { tr!("Your progress, answers, programs and designs are stored only in this browser. Copy this text, and paste it here on the other computer.") }
                    </p>
                    <p class="soft">
                        { tr!("Keep a copy: Safari deletes your progress after seven days without a visit, and a private window when it closes.") }
                    </p>
                    <label class="field"><span>{ tr!("Your progress") }</span>
                        <textarea rows="6" value={text} {oninput} onpaste={select_all} />
                    </label>
                    <div class="row">
                        <button type="button" class="button" onclick={copy}>
                            { Icon::Copy.html() }{ tr!("Copy") }
                        </button>
                        <button type="button" class="button" onclick={add} disabled={self.edited_text.is_none()}>
                            { Icon::Plus.html() }{ tr!("Add this progress") }
                        </button>
                        <span role="status">{ &self.status }</span>
                        { switch }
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
        ProgressTransfer { own_text, edited_text: None, status, other_name: None }
    }

    /// Returns the form that says under which name the work was added.
    fn after_import(owner: Option<String>) -> ProgressTransfer {
        match (owner, store::with(|store| store.name())) {
            (Some(name), Some(current)) if name != current => {
                let status =
                    tr!("Added under the name {name}. You are still working as {current}.");
                ProgressTransfer {
                    other_name: Some(name),
                    ..ProgressTransfer::with_status(&status)
                }
            }
            (Some(name), _) => ProgressTransfer::with_status(&tr!(
                "Added under the name {name}. If a question was answered in both browsers, the answer in this one counts."
            )),
            (None, _) => ProgressTransfer::with_status(tr!(
                "Added. If a question was answered in both browsers, the answer in this one counts."
            )),
        }
    }
}

/// Adds a text's work and marks, and returns the name that they are under. The text of a release up to 0.4.0 has only
/// marks.
fn import(text: &str) -> Result<Option<String>, String> {
    let work = Transfer::read(text)?;
    let marks =
        if work.is_some() { Record::read(text).unwrap_or_default() } else { Record::read(text)? };

    if let Some(work) = work {
        store::with(|store| store.import(&work));

        // Another learner's work brings its own marks, which must not go to the current learner.
        let owner = store::with(|store| store.owner_of(&work));
        if owner != store::with(|store| store.name()) {
            return Ok(owner);
        }
        store::name::confirm();
    }

    progress::merge(&marks);
    Ok(store::with(|store| store.name()))
}

/// Makes a pasted text replace the learner's own, wherever the cursor is.
fn select_all(event: Event) {
    event.target_unchecked_into::<HtmlTextAreaElement>().select();
}

fn as_sentence(why: &str) -> String {
    tr!("{clause}.", clause = capitalized(why))
}
