//! Export and import of progress as text, for moving it to another computer.

use yew::prelude::{Callback, Component, Context, Html, InputEvent, MouseEvent, Properties, html};

use faultline_course::course::Record;
use faultline_play_core::explain::narrate::capital;
use faultline_sim::tr;

use crate::browser::{copy_to_clipboard, target_value};
use crate::progress;
use crate::widgets::Icon;

/// The form that exports and imports progress.
pub struct ProgressTransfer {
    /// Contents of the text field, once the user has edited it.
    edited_text: Option<String>,
    /// Status message for the last action.
    status: String,
}

#[derive(Properties, PartialEq)]
pub struct ProgressTransferProps {
    pub progress: Record,
    pub on_change: Callback<Record>,
}

pub enum ProgressTransferMsg {
    EditText(String),
    Copy,
    Copied(bool),
    Import,
}

impl Component for ProgressTransfer {
    type Message = ProgressTransferMsg;
    type Properties = ProgressTransferProps;

    fn create(_ctx: &Context<ProgressTransfer>) -> ProgressTransfer {
        ProgressTransfer { edited_text: None, status: String::new() }
    }

    fn update(&mut self, ctx: &Context<ProgressTransfer>, msg: ProgressTransferMsg) -> bool {
        match msg {
            ProgressTransferMsg::EditText(text) => self.edited_text = Some(text),
            ProgressTransferMsg::Copy => {
                let done = ctx.link().callback(ProgressTransferMsg::Copied);
                copy_to_clipboard(&ctx.props().progress.to_string(), move |copied| {
                    done.emit(copied)
                });
                return false;
            }
            ProgressTransferMsg::Copied(true) => self.status = tr!("Copied.").into(),
            ProgressTransferMsg::Copied(false) => {
                self.status =
                    tr!("The browser does not allow that. Select the text and copy it.").into();
            }
            ProgressTransferMsg::Import => {
                match Record::read(self.edited_text.as_deref().unwrap_or_default()) {
                    Ok(more) => {
                        let Some(merged) = progress::merge(&more) else {
                            self.status = tr!("This browser could not save the progress.").into();
                            return true;
                        };
                        ctx.props().on_change.emit(merged);
                        *self = ProgressTransfer {
                            edited_text: None,
                            status: tr!("Added. Nothing was lost.").into(),
                        };
                    }
                    Err(why) => self.status = tr!("{clause}.", clause = capital(&why)),
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<ProgressTransfer>) -> Html {
        let text = self.edited_text.clone().unwrap_or_else(|| ctx.props().progress.to_string());
        let oninput = ctx
            .link()
            .callback(|event: InputEvent| ProgressTransferMsg::EditText(target_value(&event)));
        let copy = ctx.link().callback(|_: MouseEvent| ProgressTransferMsg::Copy);
        let add = ctx.link().callback(|_: MouseEvent| ProgressTransferMsg::Import);
        html! {
                <div class="stack along">
                    <p class="soft">{ tr!("Your progress is stored only in this browser. Copy this text, and paste it here on the other computer.") }</p>
                    <p class="soft">{ tr!("Keep a copy: Safari deletes your progress after seven days without a visit, and a private window when it closes.") }</p>
                    <label class="field"><span>{ tr!("Your progress") }</span>
                        <textarea rows="6" value={text} {oninput} />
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
