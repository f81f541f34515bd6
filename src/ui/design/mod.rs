//! The views of a lab with a [`Designer`]: the panel with the forms and the text, the search, and the dock's tools.
//!
//! They hold no copy of the design. A control rewrites the text of the run's setup, and the player runs the new text.

mod controls;
mod findings;
mod panel;
mod text;

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_kit::Setup;
use faultline_kit::design::{Control, Designer, Form, Subject};
use faultline_sim::Scene;

use crate::chunk::chunk;
use crate::shared::Shared;
use crate::state::{Dialog, Edit, Msg, NotifyMsg, PanelMsg, Selection};
use crate::widgets::menu::Item;
use crate::widgets::{Icon, Menu};
use controls::SliderField;
use findings::Findings;
use panel::Panel;

chunk! {
    /// Downloaded with the first lab that needs it.
    pub DESIGN: Views = Views {
        panel: |editor, previous| html! { <Panel {editor} {previous} /> },
        tools: |editor| html! { <Tools {editor} /> },
        findings: |editor, scene, requests| html! { <Findings {editor} {scene} {requests} /> },
    }, in design
}

/// The entry points of the chunk.
#[derive(Clone, Copy)]
pub struct Views {
    /// The panel beside the picture. It offers a comparison with the given earlier design.
    pub panel: fn(Editor, Option<Setup>) -> Html,
    /// The buttons in the dock.
    pub tools: fn(Editor) -> Html,
    /// The findings card under the picture. A search starts whenever the request counter, its last argument, changes.
    pub findings: fn(Editor, Shared<Scene>, u32) -> Html,
}

/// The data that every view needs to read and change the design.
#[derive(Clone, PartialEq)]
pub struct Editor {
    /// The setup of the run that is shown.
    pub setup: Setup,
    /// The selection in the picture.
    pub selection: Selection,
    /// Whether a lesson injects the faults, so that the learner may change only the design.
    pub is_task: bool,
    /// Sends to the player.
    pub dispatch: Callback<Msg>,
}

fn selection_of(subject: Subject) -> Selection {
    match subject {
        Subject::Whole => Selection::Nothing,
        Subject::Part(node) => Selection::Node(node),
        Subject::Call(from, to) => Selection::Link(from, to),
    }
}

impl Editor {
    fn designer(&self) -> &'static Designer {
        self.setup.lab().designer.expect("only such labs show these views")
    }

    fn text(&self) -> String {
        self.setup.program().unwrap_or_default().to_string()
    }

    fn subject(&self) -> Subject {
        match self.selection {
            Selection::Node(node) => Subject::Part(node),
            Selection::Link(from, to) => Subject::Call(from, to),
            Selection::Nothing | Selection::Message(_) | Selection::Request(_) => Subject::Whole,
        }
    }

    fn form(&self) -> Form {
        (self.designer().form)(&self.text(), self.subject())
    }

    /// Returns the callback that applies a new value of the control with this key.
    fn on_change(&self, key: &str) -> Callback<String> {
        let (editor, key) = (self.clone(), key.to_string());
        self.dispatch.reform(move |value: String| {
            match (editor.designer().edit)(&editor.text(), editor.subject(), &key, &value) {
                Ok(edited) => {
                    let source = format!("{:?} {key}", editor.subject());
                    Msg::Edit(Edit::Design {
                        text: edited.text,
                        selection: selection_of(edited.subject),
                        source,
                    })
                }
                Err(error) => Msg::Say(NotifyMsg::ShowError(error.to_string())),
            }
        })
    }

    /// Returns the click handler of a control that needs no value.
    fn on_press(&self, key: &str) -> Callback<MouseEvent> {
        self.on_change(key).reform(|_| String::new())
    }

    fn add_menu(&self, additions: &[Control], class: &'static str) -> Html {
        let item = |control: &Control| match control {
            Control::Button { key, label, about } => {
                Item::new(Icon::Plus, label.clone()).description(about).button(self.on_press(key))
            }
            _ => html! {},
        };
        html! { <Menu {class} button="button" label={html! { <>{ Icon::Plus.html() }{ "Add a part" }</> }}>{ for additions.iter().map(item) }</Menu> }
    }
}

/// Properties of [`Tools`].
#[derive(PartialEq, Properties)]
struct ToolsProps {
    editor: Editor,
}

/// The dock's controls for a design.
#[component]
fn Tools(props: &ToolsProps) -> Html {
    let (editor, form) = (&props.editor, props.editor.form());
    let search =
        editor.dispatch.reform(|_: MouseEvent| Msg::Show(PanelMsg::Open(Some(Dialog::Break))));
    html! {
        <>
            <button type="button" class="button break" onclick={search}>{ Icon::Bolt.html() }{ "Break it for me" }</button>
            if !editor.is_task {
                { editor.add_menu(&form.additions, "up") }
                if let Some(slider) = form.load {
                    <div class="dock-settings design-load"><SliderField onchange={editor.on_change(&slider.key)} {slider} /></div>
                }
            }
        </>
    }
}
