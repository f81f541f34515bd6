//! The text editor for a design. Valid text runs as soon as typing pauses; invalid text shows its error inline.

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_kit::design::TextError;
use faultline_sim::tr;

use super::DesignContext;
use crate::state::{Copied, Edit, Msg, NotifyMsg};
use crate::store::{self, Draft, OtherVersion};
use crate::text::is_same_text;
use crate::widgets::render_prose;
use crate::{browser, last_text};

/// How long typing must pause before the edited design is run, if it is valid, in milliseconds.
const TYPING_DEBOUNCE_MS: u32 = 600;

/// Maximum length of the text, in UTF-16 units. This limit keeps every design below the size limit of a setup.
const MAX_TEXT_LENGTH: &str = "20000";

/// The properties of a [`TextEditor`].
#[derive(Properties, PartialEq)]
pub struct TextProps {
    /// The design, and the callback for changing it.
    pub editor: DesignContext,
    /// Line number of the selected item.
    pub line: Option<usize>,
}

/// The editor for a design's source text.
pub struct TextEditor {
    text: String,
    draft: Draft,
    is_saved: bool,
    debounce_timer: Option<Timeout>,
    _listeners: [EventListener; 4],
}

/// A message of a [`TextEditor`].
pub enum TextMsg {
    /// The text was edited.
    Edited(String),
    /// The typing has paused, or the field has lost the focus.
    Apply,
    /// Sets the draft aside.
    Revert,
    /// Another tab may have changed the draft.
    StoreChanged,
}

impl Component for TextEditor {
    type Message = TextMsg;
    type Properties = TextProps;

    fn create(ctx: &Context<TextEditor>) -> TextEditor {
        let draft = Draft::of(&ctx.props().editor.setup);
        let link = ctx.link().clone();
        TextEditor {
            text: draft.text().into(),
            draft,
            is_saved: !store::with(|store| store.has_unsaved_work()),
            debounce_timer: None,
            _listeners: store::on_change(move || link.send_message(TextMsg::StoreChanged)),
        }
    }

    fn changed(&mut self, ctx: &Context<TextEditor>, old: &TextProps) -> bool {
        let running = ctx.props().editor.design_text();
        if running != old.editor.design_text() {
            self.draft = Draft::of(&ctx.props().editor.setup);
            if !is_same_text(&running, &self.text) {
                self.text = self.draft.text().into();
            } else if !is_same_text(&running, self.draft.text()) {
                // The learner has typed their way back to a design that has older edits.
                self.draft.set_aside();
            }
        }
        true
    }

    fn update(&mut self, ctx: &Context<TextEditor>, msg: TextMsg) -> bool {
        let editor = &ctx.props().editor;
        if matches!(msg, TextMsg::StoreChanged) && !self.draft.take_up() {
            return false;
        }

        self.debounce_timer = None;
        match msg {
            TextMsg::StoreChanged => self.text = self.draft.text().into(),
            TextMsg::Edited(text) => {
                self.is_saved &= self.draft.save(&text);
                self.text = text;
                let link = ctx.link().clone();
                self.debounce_timer = Some(Timeout::new(TYPING_DEBOUNCE_MS, move || {
                    link.send_message(TextMsg::Apply)
                }));
            }
            TextMsg::Apply
                if is_same_text(&self.text, &editor.design_text())
                    || (editor.designer().check)(&self.text).is_err() =>
            {
                return false;
            }
            TextMsg::Apply => {
                self.draft.remove();
                editor.dispatch.emit(Msg::from(Edit::Design {
                    text: self.text.clone(),
                    selection: editor.selection,
                }));
            }
            TextMsg::Revert => {
                self.draft.set_aside();
                self.text = editor.design_text();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<TextEditor>) -> Html {
        let TextProps { editor, line: selected } = ctx.props();
        let error = (editor.designer().check)(&self.text).err();
        let line = |(number, text): (usize, &str)| {
            let error = error.as_ref().filter(|error| error.line == number);
            let class =
                classes!(error.map(|_| "wrong"), (*selected == Some(number)).then_some("chosen"));
            html! { <div {class}>{ highlight_line(text, error) }{ "\n" }</div> }
        };

        let text = self.text.clone();
        let copy = editor
            .dispatch
            .reform(move |_: MouseEvent| Msg::Notify(NotifyMsg::Copy(text.clone(), Copied::Text)));
        html! {
            <div class="design-text">
                if !self.is_saved {
                    <p class="notice" role="alert">
                        { tr!("This browser cannot store your edits here. Copy the text to keep it.") }
                    </p>
                }
                <div class="design-source">
                    <div aria-hidden="true">{ for (1..).zip(self.text.split('\n')).map(line) }</div>
                    <textarea
                        aria-label={tr!("Design as text")}
                        aria-invalid={error.is_some().to_string()}
                        aria-describedby="design-error"
                        maxlength={MAX_TEXT_LENGTH}
                        spellcheck="false"
                        autocapitalize="off"
                        autocomplete="off"
                        value={self.text.clone()}
                        oninput={
                                ctx.link().callback(|event: InputEvent| TextMsg::Edited(browser::target_value(&event)))
                            }
                        onblur={ctx.link().callback(|_| TextMsg::Apply)}
                    />
                </div>
                <div id="design-error" role="status">
                    if let Some(TextError { line, column, message }) = &error {
                        <p>
                            <b>{ tr!("Line {line}, column {column}:") }{ " " }</b>
                            <span lang="en">{ render_prose(message) }</span>
                        </p>
                        <p class="soft">{ tr!("The picture still shows the last valid design.") }</p>
                    }
                </div>
                <OtherVersion keys={last_text::keys_of_editor(&self.draft, &editor.setup)} text={self.text.clone()}
                    on_switch={ctx.link().callback(TextMsg::Edited)} class="notice plain" />
                <p class="soft">
                    { tr!("The text and the picture are the same system. Change one, and the other follows.") }
                </p>
                <div class="row">
                    <button type="button" class="button raised" onclick={copy}>{ tr!("Copy as text") }</button>
                    if error.is_some() {
                        <button type="button" class="button" onclick={ctx.link().callback(|_| TextMsg::Revert)}>
                            { tr!("Back to the valid text") }
                        </button>
                    }
                </div>
            </div>
        }
    }
}

/// Highlights the syntax of a line, and underlines the token at which an error occurs.
fn highlight_line(line: &str, error: Option<&TextError>) -> Html {
    let (code, comment) = line.split_at(line.find('#').unwrap_or(line.len()));
    let is_call = code.contains("->");
    let mut column = 1;
    let mut is_clause = false;
    let word = |(index, word): (usize, &str)| {
        let columns = column..column + word.chars().count();
        column = columns.end;
        let colour = match word.trim() {
            "->" => "is-work",
            word if word.starts_with(|letter: char| letter.is_ascii_digit()) => "is-doubt",
            word if word.ends_with('=') || is_clause || index == 0 && !is_call => "is-seen",
            _ => "",
        };

        is_clause |= word.contains(':');
        html! {
            <span class={classes!(colour, error.filter(|error| columns.contains(&error.column)).map(|_| "mistake"))}>
                { word }
            </span>
        }
    };

    html! {
        <><>{ for code.split_inclusive([' ', '=']).enumerate().map(word) }</><span class="soft">{ comment }</span></>
    }
}
