//! The player's support for a lab with a [`Designer`](faultline_kit::design::Designer): runs edited designs, and adds
//! the views of [`crate::design`] to the page.

use yew::prelude::{Html, html};

use faultline_play_core::analysis::compare::DesignBaseline;
use faultline_sim::{Span, Time, tr};

use crate::chunk::lazy_view;
use crate::design::{DESIGN, DesignContext, RunSoFar};
use crate::state::{Dialog, Selection};

use super::Player;

/// After an edit, the run is replayed for at most this long beyond the run's last action, so that editing stays quick.
const MAX_REPLAY_AFTER_LAST_ACTION: Span = Span::from_secs(20);

/// The player's state for editing a design.
#[derive(Default)]
pub struct DesignState {
    /// The design that the current one is compared with.
    baseline: DesignBaseline,
    /// Number of searches requested so far.
    search_requests: u32,
}

impl Player {
    /// Returns whether the lab's program is a design.
    pub fn has_designer(&self) -> bool {
        self.session(0).lab().designer.is_some()
    }

    /// Returns the data that the design editor's views need, or `None` if the design cannot be edited on this page.
    fn design_context(&self) -> Option<DesignContext> {
        let is_task = self.host.as_ref().is_some_and(|host| host.0.is_assignment());
        let may_edit = is_task || self.host.as_ref().is_none_or(|host| host.0.offers_setup());
        (self.has_designer()
            && self.can_edit_past()
            && may_edit
            && self.saved_screen_layout.is_none())
        .then(|| DesignContext {
            setup: self.session(0).setup().clone(),
            selection: self.selection_state.selection,
            is_lesson_task: is_task,
            dispatch: self.dispatch(0),
        })
    }

    /// Returns the design editor's panel, which shows the design as forms or as text.
    pub fn design_panel(&self) -> Option<Html> {
        let editor = self.design_context().filter(|_| !self.is_within_story())?;
        let previous = self
            .design_state
            .baseline
            .previous()
            .filter(|setup| setup.program() != editor.setup.program())
            .cloned();
        let session = self.session(0);
        let run = RunSoFar {
            inputs: session.inputs().cloned().collect(),
            clock: Time(session.clock().0 / 1_000_000 * 1_000_000),
        };
        let panel = lazy_view(vec![&DESIGN], move || {
            (DESIGN.get().panel)(editor.clone(), previous.clone(), run.clone())
        });
        Some(
            html! { <aside class="side design" id="region-side" tabindex="-1" aria-label={tr!("Design")}>{ panel }</aside> },
        )
    }

    /// Returns the card that shows the result of the fault search and the status of the design's goal.
    pub fn design_findings(&self) -> Option<Html> {
        let (editor, scene, searches) = (
            self.design_context().filter(|_| !self.is_within_story())?,
            self.views[0].scene.clone(),
            self.design_state.search_requests,
        );
        Some(lazy_view(vec![&DESIGN], move || {
            (DESIGN.get().findings)(editor.clone(), scene.clone(), searches)
        }))
    }

    /// Returns the dock's buttons for the design.
    pub fn design_tools(&self) -> Option<Html> {
        let editor = self.design_context()?;
        Some(lazy_view(vec![&DESIGN], move || (DESIGN.get().tools)(editor.clone())))
    }

    /// Starts the design editor's own fault search instead of opening the "Break it for me" dialog. Returns whether
    /// `dialog` was redirected.
    pub fn redirect_search_dialog(&mut self, dialog: Dialog) -> bool {
        let is_redirected = dialog == Dialog::FaultSearch && self.design_context().is_some();
        if is_redirected {
            self.design_state.search_requests += 1;
            self.design_state.baseline.note_search();
        }
        is_redirected
    }

    /// Runs an edited design with the current run's actions, and seeks to the current time, subject to a limit on the
    /// replay's length. Undo restores the previous design.
    pub fn run_design(&mut self, text: &str, selection: Selection) {
        let story = self.session(0).story();
        let mut setup = story.setup.clone();
        if let Err(why) = setup.set_program(text) {
            return self.notifier.show_error(&why);
        }
        self.selection_state.selection = selection;
        if setup == story.setup
            || self.host.as_ref().is_some_and(|host| host.0.handles_program(text))
        {
            return;
        }
        self.design_state.baseline.before_edit(self.runs.session(0));
        let script = story.for_design(setup);
        let last_action = self.session(0).inputs().last().map_or(Time::ZERO, |action| action.time);
        let replayed =
            if script.lines.is_empty() { Span::from_secs(6) } else { MAX_REPLAY_AFTER_LAST_ACTION };
        let time = self.runs.clock().min(last_action + replayed);
        if self.open_script(&script, tr!("with an edited design").into()) {
            self.design_state.baseline.after_edit(self.runs.session(0));
            self.runs.session(0).seek_time(time);
            self.notifier.announce(tr!("The edited design is running."));
        }
    }
}
