//! The selection and the hovered step, which all views share.

use faultline_diagrams::Cursor;
use faultline_play::explain::names::words::SceneExt;
use faultline_sim::stage::{ClickAction, StagedRequest};
use faultline_sim::{MsgId, NodeId, Scene, StepIndex, Time, tr};

use crate::hands::network;
use crate::{Controller, Effect, FocusTarget, Redraw, SelectionMsg};

/// The item selected on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Selection {
    /// No item.
    #[default]
    Nothing,
    /// A node.
    Node(NodeId),
    /// The link between two nodes, in either order.
    Link(NodeId, NodeId),
    /// A message in flight.
    Message(MsgId),
    /// A request that is queued or being processed at a node.
    Request(StagedRequest),
    /// The crack between the sides of a partition.
    Crack,
}

impl Selection {
    /// Returns what a click selects, unless it applies an input.
    pub fn of_click(action: &ClickAction) -> Selection {
        match *action {
            ClickAction::Do(_) | ClickAction::Replay(..) => Selection::Nothing,
            ClickAction::Node(node) => Selection::Node(node),
            ClickAction::Link(a, b) => Selection::Link(a, b),
            ClickAction::Message(id) => Selection::Message(id),
            ClickAction::Request(request) => Selection::Request(request),
            ClickAction::Crack => Selection::Crack,
        }
    }

    /// Returns the click that makes this selection.
    pub fn click(self) -> Option<ClickAction> {
        Some(match self {
            Selection::Nothing => return None,
            Selection::Node(node) => ClickAction::Node(node),
            Selection::Link(a, b) => ClickAction::Link(a, b),
            Selection::Message(id) => ClickAction::Message(id),
            Selection::Request(request) => ClickAction::Request(request),
            Selection::Crack => ClickAction::Crack,
        })
    }

    /// Returns whether the link between these nodes is selected.
    pub fn is_link(self, a: NodeId, b: NodeId) -> bool {
        self == Selection::Link(a, b) || self == Selection::Link(b, a)
    }

    /// Returns the selected node, if any.
    pub fn node(self) -> Option<NodeId> {
        if let Selection::Node(node) = self { Some(node) } else { None }
    }
}

/// The selected and the hovered item, and the run that they belong to.
#[derive(Default)]
pub struct SelectionState {
    /// The selected item. A node or link is selected in all runs. A message or request is selected only in the run in
    /// which it was chosen.
    pub selection: Selection,
    /// The index of the run with the latest selection.
    pub selected_run: usize,
    /// The most recently selected node. The L key cycles through its links.
    pub last_selected_node: Option<NodeId>,
    /// The step under the pointer, if any.
    pub hovered_step: Option<StepIndex>,
    hovered_run: usize,
    /// The diagram's keyboard cursor, preceded by the index of the run that it is in.
    pub(crate) cursor: Option<(usize, Cursor)>,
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
        if self.hovered_run == side { self.hovered_step } else { None }
    }

    /// Returns the diagram's keyboard cursor, if it is in the run with index `side`.
    pub fn cursor_in(&self, side: usize) -> Option<Cursor> {
        self.cursor.filter(|(own, _)| *own == side).map(|(_, cursor)| cursor)
    }
}

impl Controller {
    /// Returns what is selected and hovered.
    pub fn selection(&self) -> &SelectionState {
        &self.selection
    }

    pub(crate) fn handle_selection(
        &mut self,
        side: usize,
        message: SelectionMsg,
    ) -> Option<Redraw> {
        match message {
            SelectionMsg::Select(selection) if self.is_selected(side, selection) => return None,
            SelectionMsg::Select(selection) => self.select(side, selection),
            SelectionMsg::SelectMessage(id, flight) => self.select_message(side, id, flight),
            SelectionMsg::SelectRun => self.selection.selected_run = side,
            // During playback, all views show the current event.
            SelectionMsg::HoverStep(step)
                if self.playback.is_playing() || self.selection.hovered_step_in(side) == step =>
            {
                return None;
            }
            SelectionMsg::HoverStep(step) => {
                self.selection.hovered_step = step;
                self.selection.hovered_run = side;
            }
            SelectionMsg::MoveCursor(direction) => self.move_cursor(side, direction),
            SelectionMsg::SelectAtCursor => self.select_at_cursor(side),
        }
        Some(Redraw::Page)
    }

    fn is_selected(&self, side: usize, selection: Selection) -> bool {
        self.selection.selection == selection && self.selection.selected_run == side
    }

    pub(crate) fn select(&mut self, side: usize, selection: Selection) {
        if self.is_selected(side, selection) {
            return;
        }

        self.dismiss_hint();
        self.selection.selection = selection;
        self.selection.selected_run = side;
        self.selection.last_selected_node = selection.node().or(self.selection.last_selected_node);
        self.effects.push(Effect::Selected(selection));
    }

    pub(crate) fn select_message(&mut self, side: usize, id: MsgId, flight: Option<(Time, Time)>) {
        if let Some((sent_at, ends_at)) = flight
            && !is_in_flight(&self.session(side).scene(), id)
        {
            self.go_to_time(Time(sent_at.0 + ends_at.since(sent_at).us() / 2));
        }

        if is_in_flight(&self.session(side).scene(), id) {
            self.select(side, Selection::Message(id));
            self.effects.push(Effect::Focus(FocusTarget::FirstAction));
        } else {
            let why = tr!("message {number} is never in flight in this run", number = id.0);
            self.notifier.show_error(&why);
        }
    }

    /// Clears the selection if the selected message, request, crack or node no longer exists.
    pub(crate) fn clear_stale_selection(&mut self) {
        let side = self.selection.selected_run;
        let scene = &self.displays[side].scene;
        self.selection.selection = match self.selection.selection {
            Selection::Message(id) if !is_in_flight(scene, id) => {
                self.effects.push(Effect::Focus(FocusTarget::StageInsteadOfMessage(side)));
                Selection::Nothing
            }
            // Changing a component's number of replicas can remove the selected node. Select another replica instead.
            Selection::Node(id) if scene.node(id).is_none() => {
                let replica = scene.nodes.iter().find(|node| node.id.group() == id.group());
                replica.map_or(Selection::Nothing, |node| Selection::Node(node.id))
            }
            Selection::Request(request) if !is_at_server(scene, request) => Selection::Nothing,
            Selection::Crack if !is_split(scene) => Selection::Nothing,
            current => current,
        };
    }
}

/// Returns whether the servers of a network are split into sides.
pub fn is_split(scene: &Scene) -> bool {
    let has_server = |side: &&Vec<NodeId>| side.iter().any(|it| !network::is_client(scene, *it));
    network::sides(scene).iter().filter(has_server).count() > 1
}

pub fn is_in_flight(scene: &Scene, id: MsgId) -> bool {
    scene.messages.iter().any(|flight| flight.message.id == id)
}

fn is_at_server(scene: &Scene, request: StagedRequest) -> bool {
    scene.drawn_requests().iter().any(|(other, _)| *other == request)
}
