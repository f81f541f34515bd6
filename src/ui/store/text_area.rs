//! A field for a teacher's lesson or outage, whose text outlasts the page.

use gloo_events::EventListener;
use yew::prelude::*;

use faultline_sim::tr;

use super::{Draft, OtherVersion};
use crate::text::is_same_text;
use crate::{browser, store};

#[derive(Properties, PartialEq)]
pub struct StoredTextAreaProps {
    pub label: &'static str,
    pub rows: u32,
    /// The text before any edit. Give the component a new key when this changes.
    #[prop_or_default]
    pub given: AttrValue,
    /// Gets each text that differs from the last one, starting from `given`.
    pub on_change: Callback<String>,
}

pub struct StoredTextArea {
    draft: Draft,
    text: String,
    can_store: bool,
    _listeners: [EventListener; 4],
}

pub enum TextAreaMsg {
    Edited(String),
    StoreChanged,
    Revert,
}

impl Component for StoredTextArea {
    type Message = TextAreaMsg;
    type Properties = StoredTextAreaProps;

    fn create(ctx: &Context<StoredTextArea>) -> StoredTextArea {
        let draft = Draft::open("lesson", &ctx.props().given);
        let text = draft.text().to_string();
        if text != ctx.props().given.as_str() {
            ctx.props().on_change.emit(text.clone());
        }

        let link = ctx.link().clone();
        StoredTextArea {
            draft,
            text,
            can_store: store::with(|store| store.can_store()),
            _listeners: store::on_change(move || link.send_message(TextAreaMsg::StoreChanged)),
        }
    }

    fn update(&mut self, ctx: &Context<StoredTextArea>, msg: TextAreaMsg) -> bool {
        self.text = match msg {
            TextAreaMsg::Edited(text) => {
                self.can_store = self.draft.save(&text) && self.can_store;
                text
            }
            TextAreaMsg::StoreChanged if self.draft.take_up() => self.draft.text().into(),
            TextAreaMsg::StoreChanged => return false,
            TextAreaMsg::Revert => {
                self.draft.set_aside();
                self.draft.text().into()
            }
        };

        ctx.props().on_change.emit(self.text.clone());
        true
    }

    fn view(&self, ctx: &Context<StoredTextArea>) -> Html {
        let StoredTextAreaProps { label, rows, given, .. } = ctx.props();
        let edit = ctx.link().callback(TextAreaMsg::Edited);
        let oninput = edit.reform(|event: InputEvent| browser::target_value(&event));

        html! {
            <>
                if !self.can_store {
                    <p class="notice" role="alert">
                        { tr!("This browser cannot store your edits here. Copy the text to keep it.") }
                    </p>
                }
                <label class="field"><span>{ *label }</span>
                    <textarea
                        lang="en"
                        rows={rows.to_string()}
                        spellcheck="false"
                        value={self.text.clone()}
                        {oninput}
                    />
                </label>
                if !given.is_empty() && !is_same_text(given, &self.text) {
                    <p class="row soft">
                        <span>{ tr!("You have edited this text.") }</span>
                        <button
                            type="button"
                            class="button small quiet"
                            onclick={ctx.link().callback(|_| TextAreaMsg::Revert)}
                        >
                            { tr!("Discard edits") }
                        </button>
                    </p>
                }
                <OtherVersion
                    keys={vec![self.draft.key().clone()]}
                    text={self.text.clone()}
                    on_switch={edit}
                    class="notice plain"
                />
            </>
        }
    }
}
