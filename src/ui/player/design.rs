//! The player's support for a lab with a [`Designer`](faultline_kit::design::Designer): adds
//! the views of [`crate::design`] to the page.

use yew::prelude::{Html, html};

use faultline_sim::{Time, tr};

use crate::chunk::lazy_view;
use crate::design::{DESIGN, DesignContext, RunSoFar};
use crate::state::{Dialog, Edit};

use super::Player;

impl Player {
    /// Returns the data that the design editor's views need, or `None` if the design cannot be edited on this page.
    fn design_context(&self) -> Option<DesignContext> {
        (self.controller.has_designer()
            && self.controller.can_edit_past()
            && self.offers_editor()
            && self.saved_screen_layout.is_none())
        .then(|| DesignContext {
            setup: self.session(0).setup().clone(),
            selection: self.controller.selection().selection,
            is_lesson_task: self.is_assignment(),
            dispatch: self.dispatch(0),
        })
    }

    /// Returns the design editor's panel, which shows the design as forms or as text.
    pub fn design_panel(&self) -> Option<Html> {
        let editor = self.design_context()?;
        if self.is_within_story() {
            return None;
        }

        let previous = self
            .controller
            .previous_design()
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

        Some(html! {
            <aside class="side design" id="region-side" tabindex="-1" aria-label={tr!("Design")}>{ panel }</aside>
        })
    }

    /// Returns the card that shows the result of the fault search and the status of the design's goal.
    pub fn design_findings(&self) -> Option<Html> {
        let editor = self.design_context()?;
        if self.is_within_story() {
            return None;
        }
        let scene = self.views[0].scene.clone();
        let searches = self.design_searches;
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
            self.design_searches += 1;
            self.send(0, Edit::NoteDesignSearch);
        }
        is_redirected
    }
}
