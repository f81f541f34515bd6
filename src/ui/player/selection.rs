//! Selecting in a diagram, which needs its arrows, and descriptions of the selection.

use faultline_play::MarkKind;
use faultline_play::explain::names::words::{SceneExt, summary_with_count};
use faultline_sim::language::join_sentences;
use faultline_sim::{Cause, Time, tr};

use crate::keyboard_nav;
use crate::state::{DiagramMsg, NoticeMsg, SelectionMsg};

use super::Player;

impl Player {
    pub fn handle_diagram_msg(&mut self, side: usize, msg: DiagramMsg) {
        let (DiagramMsg::SelectMessage(id) | DiagramMsg::HoverMessage(id)) = msg;
        let arrow = self.views[side].diagram.slants.iter().find(|arrow| arrow.id == id);
        let message = match msg {
            DiagramMsg::HoverMessage(_) => SelectionMsg::HoverStep(arrow.and_then(|it| it.sent_in)),
            DiagramMsg::SelectMessage(_) => {
                let flight = arrow.map(|arrow| (arrow.sent_at, arrow.ends_at));
                SelectionMsg::SelectMessage(id, flight.or_else(|| self.last_message_times(side)))
            }
        };

        self.send(side, message);
    }

    /// Returns the send and end times of the message delivered or lost in the last step, if any.
    fn last_message_times(&mut self, side: usize) -> Option<(Time, Time)> {
        let session = self.controller.session_for_reading(side);
        let step = session.position().checked_sub(1)?;
        let kind = session.marks().get(step)?.kind;
        let ended = matches!(kind, MarkKind::Deliver | MarkKind::Undelivered);
        let step = session.step_at(step)?;

        if !ended {
            return None;
        }

        match &step.cause {
            Cause::Deliver(message) | Cause::Undelivered { message, .. } => {
                Some((message.sent_at, step.time))
            }
            Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_) => None,
        }
    }

    /// Announces the selection and a summary of the system's state.
    pub fn announce_selection(&mut self, side: usize) {
        let scene = &self.views[side].scene;
        let name = &self.controller.runs().sides()[side].name;
        let run = if name.is_empty() { String::new() } else { tr!("{clause}.", clause = name) };
        let lab = self.session(side).lab();
        let selected = keyboard_nav::describe_selection(
            lab,
            scene,
            self.controller.selection().selection_in(side),
        );

        let report = join_sentences(&[
            run,
            selected,
            lab.with_node_names(&summary_with_count(scene, &self.views[side].count)),
        ]);
        self.send(side, NoticeMsg::Report(report));
    }

    /// Returns the diagram's accessible name, which includes the cursor's node.
    pub fn cursor_description(&self, side: usize) -> String {
        let cursor = self.controller.selection().cursor_in(side);
        match cursor.and_then(|cursor| self.views[side].scene.node(cursor.node)) {
            Some(node) => {
                tr!(
                    "Events of {node}. Arrow keys move between events and between nodes.",
                    node = self.session(side).lab().node_in_sentence(node.id)
                )
            }
            None => tr!("Events. Arrow keys move between events and between nodes.").to_string(),
        }
    }
}
