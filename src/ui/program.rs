//! The workbench beside the stage, in a lab whose nodes run a learner's Python: the editor and the console.

mod codemirror;
mod console;
mod divider;
mod editor;
mod pages;
pub mod watchdog;

use std::cell::RefCell;

use yew::prelude::{Callback, Html, html};

use faultline_kit::Setup;
use faultline_sim::program::ProgramState;
use faultline_sim::tr;

use super::chunk::{chunk, lazy_view};
use super::state::Msg;

/// The id of the lab whose nodes run Python.
pub const LAB: &str = "workbench";

thread_local! {
    /// The text of the editor that is on the page.
    static EDITOR_TEXT: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns the text in the editor, whether or not it has been run. Returns `None` if the page has no editor.
pub fn editor_text() -> Option<String> {
    EDITOR_TEXT.with_borrow(Clone::clone)
}

chunk! {
    /// The editor component, which loads CodeMirror on its own.
    PROGRAM: fn(&Setup, &ProgramState, &Callback<Msg>) -> Html = editor::view, in program
}

/// Returns the workbench for a run and the present state of its programs.
pub fn workbench(setup: Setup, state: ProgramState, dispatch: Callback<Msg>) -> Html {
    let editor = lazy_view(vec![&PROGRAM], move || PROGRAM.get()(&setup, &state, &dispatch));
    html! { <section class="workbench" aria-label={tr!("Your program")}>{ editor }</section> }
}
