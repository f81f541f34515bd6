//! The views of a lab with a [`Designer`]: the panel with the forms and the text, the search, and the dock's tools.
//!
//! The views hold no copy of the design. A control rewrites the text of the run's setup, and the player runs the new
//! text.

pub mod chart;
mod charts;
mod controls;
mod findings;
mod panel;
mod text;
pub mod waterfall;
mod wiring;

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_kit::Setup;
use faultline_kit::design::{Control, Designer, Form, FormSubject};
use faultline_play::Recorded;
use faultline_sim::{Scene, Time, tr};

use crate::chunk::chunk;
use crate::route::{is_framed, page_me_hash};
use crate::state::{Dialog, Edit, Msg, NotifyMsg, PanelMsg, Selection};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};
use controls::SliderField;
use findings::Findings;
use panel::Panel;

chunk! {
    /// The design editor's views. They are downloaded when a lab first needs them.
    pub DESIGN: DesignViews = DesignViews {
        panel: |editor, previous, run| html! { <Panel {editor} {previous} {run} /> },
        tools: |editor| html! { <Tools {editor} /> },
        findings: |editor, scene, requests| html! { <Findings {editor} {scene} {requests} /> },
    }, in design
}

/// The entry points of the chunk.
#[derive(Clone, Copy)]
pub struct DesignViews {
    /// Renders the panel beside the picture. If a previous design is given, the panel offers to compare it with the
    /// current design.
    pub panel: fn(DesignContext, Option<Setup>, RunSoFar) -> Html,
    /// The buttons in the dock.
    pub tools: fn(DesignContext) -> Html,
    /// Renders the findings card under the picture. The last argument counts the searches requested, and a new search
    /// starts whenever this count changes.
    pub findings: fn(DesignContext, Shared<Scene>, u32) -> Html,
}

/// The data that every view needs to read and change the design.
#[derive(Clone, PartialEq)]
pub struct DesignContext {
    /// The setup of the run that is shown.
    pub setup: Setup,
    /// The selection in the picture.
    pub selection: Selection,
    /// Whether a lesson injects the faults, so that the learner may change only the design.
    pub is_lesson_task: bool,
    /// Sends a message to the player.
    pub dispatch: Callback<Msg>,
}

/// The run that the charts replay.
#[derive(Clone, PartialEq)]
pub struct RunSoFar {
    /// The run's inputs.
    pub inputs: Vec<Recorded>,
    /// The playhead, rounded down to a whole second so that the panel does not render with every frame.
    pub clock: Time,
}

fn selection_for_subject(subject: FormSubject) -> Selection {
    match subject {
        FormSubject::Whole => Selection::Nothing,
        FormSubject::Part(node) => Selection::Node(node),
        FormSubject::Call(from, to) => Selection::Link(from, to),
    }
}

impl DesignContext {
    fn designer(&self) -> &'static Designer {
        self.setup.lab().designer.expect("only such labs show these views")
    }

    fn design_text(&self) -> String {
        self.setup.program().unwrap_or_default().to_string()
    }

    /// Returns the link to the incidents of this design. Frames and lessons' tasks have none.
    fn page_me_link(&self) -> Option<String> {
        let is_offered = !(self.is_lesson_task || cfg!(target_arch = "wasm32") && is_framed());
        is_offered.then(|| format!("#{}", page_me_hash(&self.design_text())))
    }

    fn subject(&self) -> FormSubject {
        match self.selection {
            Selection::Node(node) => FormSubject::Part(node),
            Selection::Link(from, to) => FormSubject::Call(from, to),
            _ => FormSubject::Whole,
        }
    }

    fn form(&self) -> Form {
        (self.designer().form)(&self.design_text(), self.subject())
    }

    /// Returns the callback that updates the design when the control identified by `key` gets a new value.
    fn on_change(&self, key: &str) -> Callback<String> {
        let editor = self.clone();
        let key = key.to_string();
        self.dispatch.reform(move |value: String| {
            match (editor.designer().edit)(&editor.design_text(), editor.subject(), &key, &value) {
                Ok(edited) => Msg::from(Edit::Design {
                    text: edited.text,
                    selection: selection_for_subject(edited.subject),
                }),
                Err(error) => Msg::Notify(NotifyMsg::ShowError(error.to_string())),
            }
        })
    }

    /// Returns the click handler of a control that needs no value.
    fn on_press(&self, key: &str) -> Callback<MouseEvent> {
        self.on_change(key).reform(|_| String::new())
    }

    fn render_add_part_menu(&self, additions: &[Control], class: &'static str) -> Html {
        let item = |control: &Control| match control {
            Control::Button { key, label, about } => MenuItem::new(Icon::Plus, label.clone())
                .with_description(about)
                .into_button(self.on_press(key)),
            _ => html! {},
        };
        html! {
            <Menu {class} button="button" label={html! { <>{ Icon::Plus.html() }{ tr!("Add a part") }</> }}>
                { for additions.iter().map(item) }
            </Menu>
        }
    }
}

/// Properties of [`Tools`].
#[derive(PartialEq, Properties)]
struct ToolsProps {
    editor: DesignContext,
}

/// The dock's controls for a design.
#[component]
fn Tools(props: &ToolsProps) -> Html {
    let editor = &props.editor;
    let form = props.editor.form();
    let search = editor
        .dispatch
        .reform(|_: MouseEvent| Msg::Panel(PanelMsg::SetDialog(Some(Dialog::FaultSearch))));

    html! {
        <>
            <button type="button" class="button break" onclick={search}>
                { Icon::Bolt.html() }{ tr!("Break it for me") }
            </button>
            if let Some(href) = editor.page_me_link() {
                <a class="button" {href}>{ Icon::Pager.html() }{ tr!("Page me") }</a>
            }
            if !editor.is_lesson_task {
                { editor.render_add_part_menu(&form.add_part_buttons, "up") }
                if let Some(slider) = form.load_slider {
                    <div class="dock-settings design-load">
                        <SliderField onchange={editor.on_change(&slider.key)} {slider} />
                    </div>
                }
            }
        </>
    }
}
