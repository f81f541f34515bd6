//! Gives each stage its verbs and its gestures.

use yew::prelude::{Html, html};

use faultline_controller::hands::Limits;
use faultline_picture::{ClickAction, Rect};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::dock::{VerbRow, Verbs};
use crate::pictures::Hands;
use crate::state::{Layout, Selection};

use super::Player;

/// On a narrower stage, a row of verbs would cover the picture.
const VERB_ROW_WIDTH_MIN: f64 = 600.0;

impl Player {
    /// Returns whether the selection has verbs to show. The design editor's form already has those of a part or a call.
    fn has_verbs(&self) -> bool {
        self.controller.draft_partition().is_none()
            && match self.controller.selection().selection {
                Selection::Nothing => false,
                Selection::Node(_) | Selection::Link(..) => self.design_tools().is_none(),
                _ => true,
            }
    }

    /// Returns whether the verbs of a selection take the place of the dock, or of the story's bar.
    pub fn has_verbs_in_dock(&self) -> bool {
        let is_narrow = if self.controller.comparison().is_some() {
            self.window_state.layout == Layout::Phone
        } else {
            self.views[0].stage_size.0 / browser::text_scale() < VERB_ROW_WIDTH_MIN
        };
        is_narrow && self.has_verbs()
    }

    pub fn verbs(&self) -> Verbs {
        let state = self.controller.selection();
        let side = state.selected_run;
        let scene = &self.views[side].scene;
        Verbs::new(
            self.session(side),
            scene,
            state.selection,
            &self.allowed_actions(),
            self.dispatch(side),
        )
    }

    /// Renders the verbs beside the selection, if it was made on this side.
    pub fn render_verb_row(&self, side: usize) -> Option<Html> {
        if side != self.controller.selection().selected_run
            || !self.has_verbs()
            || self.has_verbs_in_dock()
            || self.allowed_actions() == AllowedActions::NONE
        {
            return None;
        }

        let view = &self.views[side];
        let nodes = match view.picture.as_ref().filter(|_| !self.shows_nodes(side)) {
            Some(picture) => {
                let nodes =
                    picture.touches.iter().filter(|it| matches!(it.action, ClickAction::Node(_)));
                nodes.map(|it| it.area).collect()
            }
            None => view.ring.seats.iter().map(|seat| Rect::around(seat.at, 0.0)).collect(),
        };
        let stage = view.node_refs.0.clone();
        Some(html! { <VerbRow verbs={self.verbs()} {stage} layout={(view.stage_size, nodes)} /> })
    }

    /// Returns what a drag on a run's stage may do, if the learner may act at all.
    pub fn hands(&self, side: usize) -> Option<Hands> {
        let is_armed = self.controller.draft_partition().is_some();
        (self.allowed_actions() != AllowedActions::NONE)
            .then(|| Hands { limits: Limits::of(self.session(side)), is_armed })
    }
}
