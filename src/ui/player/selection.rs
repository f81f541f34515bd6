//! The selection and the hovered step, which all views share.

use faultline_draw::{Cursor, Direction};
use faultline_play_core::MarkKind;
use faultline_play_core::explain::words::{SceneExt, summary_with_count};
use faultline_sim::language::join_sentences;
use faultline_sim::{Cause, MsgId, NodeId, StepIndex, Time, tr};

use crate::diagram::is_vertical;
use crate::keyboard_nav::{
    self, ActionTarget, FIRST_ACTION_SELECTOR, action_target, is_at_server, is_in_flight,
    selected_node,
};
use crate::state::{Selection, SelectionMsg, Tab};

use super::{Player, Redraw};

#[derive(Default)]
pub struct SelectionState {
    /// The selected item. A node or link is selected in all runs. A message or request is selected only in the run in
    /// which it was chosen.
    pub selection: Selection,
    /// Index of the run with the latest selection.
    pub selected_run: usize,
    /// The most recently selected node. The L key cycles through its links.
    pub last_selected_node: Option<NodeId>,
    /// The step under the pointer, if any.
    pub hovered_step: Option<StepIndex>,
    pub hovered_run: usize,
    /// The diagram's keyboard cursor, preceded by the index of the run that it is in.
    pub cursor: Option<(usize, Cursor)>,
}

impl SelectionState {
    /// Returns the selection as it applies to one run.
    pub fn selection_in(&self, side: usize) -> Selection {
        match self.selection {
            Selection::Message(_) | Selection::Request(_) if self.selected_run != side => {
                Selection::Nothing
            }
            other => other,
        }
    }

    /// Returns the hovered step, if it is in the run with index `side`.
    pub fn hovered_step_in(&self, side: usize) -> Option<StepIndex> {
        self.hovered_step.filter(|_| self.hovered_run == side)
    }

    /// Returns the diagram's keyboard cursor, if it is in the run with index `side`.
    pub fn cursor_in(&self, side: usize) -> Option<Cursor> {
        self.cursor.filter(|(own, _)| *own == side).map(|(_, cursor)| cursor)
    }
}

impl Player {
    pub fn handle_selection_msg(&mut self, side: usize, msg: SelectionMsg) -> Redraw {
        match msg {
            SelectionMsg::Select(selection) => {
                if (self.selection_state.selection, self.selection_state.selected_run)
                    == (selection, side)
                {
                    return Redraw::Nothing;
                }
                self.select(side, selection);
            }
            SelectionMsg::SelectMessage(message) => self.select_message(side, message),
            SelectionMsg::HoverStep(step) => return self.set_hovered_step(side, step),
            SelectionMsg::HoverMessage(id) => {
                let slants = &self.views[side].diagram.slants;
                let sent = slants.iter().find(|arrow| arrow.id == id);
                let sent = sent.and_then(|arrow| arrow.sent_in);
                return self.set_hovered_step(side, sent);
            }
        }
        Redraw::All
    }

    pub fn select(&mut self, side: usize, selection: Selection) {
        if (self.selection_state.selection, self.selection_state.selected_run) == (selection, side)
        {
            return;
        }
        self.story.dismiss_hint();
        self.selection_state.selection = selection;
        self.selection_state.selected_run = side;
        let node = selected_node(selection);
        self.selection_state.last_selected_node = node.or(self.selection_state.last_selected_node);
        let passing = matches!(self.panels.tab, Tab::Why | Tab::Script);
        if node.is_some() && passing && self.has_tab(Tab::Inspector) {
            self.panels.tab = Tab::Inspector;
        }
        // The causal chain belongs to the previous selection.
        if self.panels.tab != Tab::Why {
            self.panels.explained_step = None;
            self.views.iter_mut().for_each(|view| view.panel_data.clear_causal_chain());
        }
    }

    /// Sets the hovered step. Ignored during playback, when all views show the current event.
    fn set_hovered_step(&mut self, side: usize, step: Option<StepIndex>) -> Redraw {
        let same = self.selection_state.hovered_step_in(side) == step;
        if same || self.playback.is_playing() {
            return Redraw::Nothing;
        }
        (self.selection_state.hovered_step, self.selection_state.hovered_run) = (step, side);
        Redraw::All
    }

    /// Selects a message from the diagram. If the message is not in flight, first seeks to the middle of its flight.
    fn select_message(&mut self, side: usize, id: MsgId) {
        let flies = |player: &Player| is_in_flight(&player.session(side).scene(), id);
        if !flies(self) {
            let slants = &self.views[side].diagram.slants;
            let arrow = slants.iter().find(|arrow| arrow.id == id);
            let span = arrow.map(|arrow| (arrow.sent_at, arrow.ends_at));
            if let Some((sent, ends)) = span.or_else(|| self.last_message_times(side)) {
                self.go_to_time(Time(sent.0 + ends.since(sent).us() / 2));
            }
        }
        if flies(self) {
            self.select(side, Selection::Message(id));
            self.pending_focus = Some(FIRST_ACTION_SELECTOR.to_string());
        } else {
            self.notifier
                .show_error(&tr!("message {number} is never in flight in this run", number = id.0));
        }
    }

    /// Returns the send and end times of the message delivered or lost in the last step, if any.
    fn last_message_times(&mut self, side: usize) -> Option<(Time, Time)> {
        let session = self.runs.session(side);
        let step = session.position().checked_sub(1)?;
        let kind = session.marks().get(step)?.kind;
        let ended = matches!(kind, MarkKind::Deliver | MarkKind::Undelivered);
        let step = session.step_at(step).filter(|_| ended)?;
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
        let name = &self.runs.sides()[side].name;
        let run = if name.is_empty() { String::new() } else { tr!("{clause}.", clause = name) };
        let lab = self.session(side).lab();
        let selected =
            keyboard_nav::describe_selection(lab, scene, self.selection_state.selection_in(side));
        self.notifier.announce_in_full(join_sentences(&[
            run,
            selected,
            lab.with_node_names(&summary_with_count(scene, &self.views[side].count)),
        ]));
    }

    // ---- keyboard navigation in the diagram ----

    /// Moves the diagram's cursor and seeks to its event.
    pub fn move_cursor(&mut self, side: usize, toward: Direction) {
        let down = is_vertical(self.views[side].diagram_size);
        let toward = if down { toward.turned() } else { toward };
        let nodes = self.node_ids(side);
        let Some(cursor) = self.current_cursor(side, &nodes) else { return };
        let mut next = cursor.toward(self.session(side).marks(), &nodes, toward);
        if next == cursor && toward == Direction::After {
            // The cursor is at the node's last known event, so simulate until the node's next event.
            self.seek_with(|player| player.runs.go_to_event_of(side, cursor.node));
            next =
                Cursor::at(self.session(side).marks(), cursor.node, self.session(side).position());
            self.selection_state.cursor = Some((side, next));
            return;
        }
        self.selection_state.cursor = Some((side, next));
        self.select(side, Selection::Node(next.node));
        match next.step {
            Some(step) => self.go_to_step(side, step + 1),
            None => {
                let name = self.session(side).lab().node_in_sentence(next.node);
                self.notifier.announce(&tr!("Nothing has happened at {name}."));
            }
        }
    }

    /// Opens the controls for the event at the cursor. Depending on the event, this opens the form of a user action,
    /// selects a message, or selects the node and focuses its first action button.
    pub fn select_at_cursor(&mut self, side: usize) {
        let nodes = self.node_ids(side);
        let Some(cursor) = self.current_cursor(side, &nodes) else { return };
        self.selection_state.cursor = Some((side, cursor));
        let step = cursor.step.and_then(|step| self.runs.session(side).step_at(step));
        let Some(step) = step else { return };
        match action_target(&step, &self.views[side].scene) {
            ActionTarget::Action => self.open_marker_form_for_step(side, step.index),
            ActionTarget::Message(message) => self.select_message(side, message),
            ActionTarget::Node => {
                self.select(side, Selection::Node(cursor.node));
                self.pending_focus = Some(FIRST_ACTION_SELECTOR.to_string());
            }
        }
    }

    /// Returns the diagram's keyboard cursor. The previous cursor is kept if the run is still at the event that the
    /// cursor points to. Otherwise a new cursor is placed at the run's current position.
    fn current_cursor(&self, side: usize, nodes: &[NodeId]) -> Option<Cursor> {
        let session = self.session(side);
        let last =
            self.selection_state.cursor_in(side).filter(|cursor| nodes.contains(&cursor.node));
        let node = last.map(|cursor| cursor.node).or(selected_node(self.selection_state.selection));
        let node = node.filter(|node| nodes.contains(node)).or(nodes.first().copied())?;
        let position = session.position();
        let there = last.filter(|cursor| match self.runs.has_single_side() {
            true => cursor.step.is_some_and(|step| step + 1 == position),
            // In a comparison, match the cursor by time instead of by step, because the last event at the current time
            // may belong to another run.
            false => {
                cursor.step.and_then(|step| session.marks().get(step)).map(|mark| mark.time)
                    == Some(self.runs.clock())
            }
        });
        Some(there.unwrap_or_else(|| Cursor::at(session.marks(), node, position)))
    }

    fn node_ids(&self, side: usize) -> Vec<NodeId> {
        self.views[side].scene.nodes.iter().map(|node| node.id).collect()
    }

    /// Returns the diagram's accessible name, which includes the cursor's node.
    pub fn cursor_description(&self, side: usize) -> String {
        let cursor = self.selection_state.cursor_in(side);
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

    /// Clears the selection if the selected message, request or node no longer exists.
    pub fn clear_stale_selection(&mut self) {
        let side = self.selection_state.selected_run;
        let scene = &self.views[side].scene;
        match self.selection_state.selection {
            Selection::Message(id) if !is_in_flight(scene, id) => {
                self.selection_state.selection = Selection::Nothing;
                if keyboard_nav::is_message_focused() {
                    self.pending_focus =
                        Some(self.scoped_selector(side, keyboard_nav::TAB_STOP_SELECTOR));
                }
            }
            Selection::Node(id) if scene.node(id).is_none() => {
                // Changing a component's number of replicas can remove the selected node. Select another replica
                // instead.
                let replica = scene.nodes.iter().find(|node| node.id.group() == id.group());
                self.selection_state.selection =
                    replica.map_or(Selection::Nothing, |node| Selection::Node(node.id));
            }
            Selection::Request(request) if !is_at_server(scene, request) => {
                self.selection_state.selection = Selection::Nothing;
            }
            _ => {}
        }
    }
}
