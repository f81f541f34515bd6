//! Keyboard navigation in the space–time diagram, from event to event and from node to node.

use faultline_play::Marks;
use faultline_sim::{NodeId, StepIndex};

/// A position in the diagram: a node and one of its events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The node whose lane has the focus.
    pub node: NodeId,
    /// The step of the focused event, or `None` if the node has no events yet.
    pub step: Option<StepIndex>,
}

/// A cursor movement in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// To the node above, at its latest event before the cursor.
    Up,
    /// To the node below, at its latest event before the cursor.
    Down,
    /// To the same node's previous event.
    Before,
    /// To the same node's next event.
    After,
    /// To the node's first event.
    First,
    /// To the node's last event.
    Last,
}

impl Direction {
    /// Converts the direction of an arrow key for a vertical diagram, where time runs down and the nodes are side by
    /// side.
    pub fn turned(self) -> Direction {
        match self {
            Direction::Up => Direction::Before,
            Direction::Down => Direction::After,
            Direction::Before => Direction::Up,
            Direction::After => Direction::Down,
            Direction::First | Direction::Last => self,
        }
    }
}

impl Cursor {
    /// Returns a cursor at a node's last event before `position`.
    pub fn at(marks: &Marks, node: NodeId, position: StepIndex) -> Cursor {
        Cursor { node, step: previous_event(marks, node, position) }
    }

    /// Moves the cursor, or leaves it unchanged if there is nothing in that direction. `nodes` lists the lanes from the
    /// top.
    pub fn toward(self, marks: &Marks, nodes: &[NodeId], toward: Direction) -> Cursor {
        let row = nodes.iter().position(|&node| node == self.node).unwrap_or(0);
        let same = |step: Option<StepIndex>| Cursor { step: step.or(self.step), ..self };
        match toward {
            Direction::Up => self.in_adjacent_lane(marks, nodes.get(row.wrapping_sub(1))),
            Direction::Down => self.in_adjacent_lane(marks, nodes.get(row + 1)),
            Direction::Before => {
                same(self.step.and_then(|step| previous_event(marks, self.node, step)))
            }
            Direction::After => {
                same(next_event(marks, self.node, self.step.map_or(0, |step| step + 1)))
            }
            Direction::First => same(next_event(marks, self.node, 0)),
            Direction::Last => same(previous_event(marks, self.node, marks.len())),
        }
    }

    fn in_adjacent_lane(self, marks: &Marks, node: Option<&NodeId>) -> Cursor {
        let Some(&node) = node else { return self };
        let here = self.step.map_or(marks.len(), |step| step + 1);
        Cursor { node, step: previous_event(marks, node, here).or(next_event(marks, node, here)) }
    }
}

/// Returns a node's last event before `position`.
fn previous_event(marks: &Marks, node: NodeId, position: StepIndex) -> Option<StepIndex> {
    let of_node = |step: &StepIndex| marks.get(*step).is_some_and(|mark| mark.node == Some(node));
    (0..position.min(marks.len())).rev().find(of_node)
}

/// Returns a node's first event at or after `position`.
fn next_event(marks: &Marks, node: NodeId, position: StepIndex) -> Option<StepIndex> {
    let own = marks.range(position..marks.len()).find(|(_, mark)| mark.node == Some(node));
    own.map(|(step, _)| step)
}
