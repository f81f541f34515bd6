//! The keyboard cursor in the diagram, which points at an event of one node.

use faultline_diagrams::{Cursor, Direction};
use faultline_sim::{Cause, NodeId, tr};

use crate::selection::is_in_flight;
use crate::{Controller, Effect, FocusTarget, Selection};

impl Controller {
    pub(crate) fn move_cursor(&mut self, side: usize, direction: Direction) {
        let nodes = self.node_ids(side);
        let Some(cursor) = self.current_cursor(side, &nodes) else { return };
        let next = cursor.toward(self.session(side).marks(), &nodes, direction);

        if next == cursor && direction == Direction::After {
            // The cursor is at the node's last known event, so simulate until the node's next event.
            self.seek_with(|controller| controller.runs.go_to_event_of(side, cursor.node));
            let session = self.session(side);
            let next = Cursor::at(session.marks(), cursor.node, session.position());
            self.selection.cursor = Some((side, next));
            return;
        }

        self.selection.cursor = Some((side, next));
        self.select(side, Selection::Node(next.node));
        match next.step {
            Some(step) => self.go_to_step(side, step + 1),
            None => {
                let name = self.session(side).lab().node_in_sentence(next.node);
                self.notifier.announce(&tr!("Nothing has happened at {name}."));
            }
        }
    }

    pub(crate) fn select_at_cursor(&mut self, side: usize) {
        let Some(cursor) = self.current_cursor(side, &self.node_ids(side)) else { return };
        self.selection.cursor = Some((side, cursor));
        let Some(step) = cursor.step.and_then(|step| self.runs.session(side).step_at(step)) else {
            return;
        };

        match &step.cause {
            Cause::Input { .. } => {
                if let Some(index) = self.marker_of_step(side, step.index) {
                    self.open_marker_form(side, index);
                }
            }
            Cause::Deliver(message) | Cause::Undelivered { message, .. } => {
                self.select_message(side, message.id, Some((message.sent_at, step.time)));
            }
            Cause::Start | Cause::Timer(_) | Cause::Held(_) => {
                let mut sent = step.sent.iter().map(|sent| sent.message.id);
                if let Some(id) = sent.find(|id| is_in_flight(&self.displays[side].scene, *id)) {
                    self.select_message(side, id, None);
                } else {
                    self.select(side, Selection::Node(cursor.node));
                    self.effects.push(Effect::Focus(FocusTarget::FirstAction));
                }
            }
        }
    }

    /// Returns the previous cursor if the run is still at its event, and otherwise one at the run's position.
    fn current_cursor(&self, side: usize, nodes: &[NodeId]) -> Option<Cursor> {
        let session = self.session(side);
        let previous = self.selection.cursor_in(side).filter(|cursor| nodes.contains(&cursor.node));
        let node = previous.map(|cursor| cursor.node).or(self.selection.selection.node());
        let node = node.filter(|node| nodes.contains(node)).or(nodes.first().copied())?;

        let is_current = |cursor: &Cursor| match cursor.step {
            None => false,
            Some(step) if self.runs.has_single_side() => step + 1 == session.position(),
            // In a comparison, the last event at the current time may belong to another run.
            Some(step) => session.marks().get(step).is_some_and(|it| it.time == self.runs.clock()),
        };
        let at_position = || Cursor::at(session.marks(), node, session.position());
        Some(previous.filter(is_current).unwrap_or_else(at_position))
    }

    fn node_ids(&self, side: usize) -> Vec<NodeId> {
        self.displays[side].scene.nodes.iter().map(|node| node.id).collect()
    }
}
