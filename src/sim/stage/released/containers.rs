//! Parts that contain other parts: tables, machines, chains and brackets.

use super::Part;
use crate::stage::{ClickAction, Key, Sign, Tone};

/// A table whose columns can be grouped on cards. In an upright picture, each row becomes a paragraph without headings
/// or cards.
#[derive(Clone, Debug, PartialEq)]
pub struct ResponsiveTable {
    /// The column headings.
    pub headings: Vec<Part>,
    /// The rows, each with one part per column.
    pub rows: Vec<Vec<Part>>,
    /// The range of columns that each card encloses. A card represents the same node as the heading of its first
    /// column.
    pub card_columns: Vec<std::ops::Range<usize>>,
}

/// A box that contains other parts.
#[derive(Clone, Debug, PartialEq)]
pub struct Machine {
    /// The machine's kind and name: "Service s1".
    pub title: String,
    /// The machine's status: "hangs".
    pub note: String,
    /// The colour of the outline and the status.
    pub tone: Tone,
    /// The contained parts, from top to bottom.
    pub inside: Vec<Part>,
}

/// A sequence of steps, drawn as boxes with arrows between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Chain {
    /// The steps, from left to right.
    pub steps: Vec<Step>,
    /// Whether the arrows run from right to left, as when steps are undone.
    pub back: bool,
}

/// One box of a [`Chain`].
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The step's identity. Use [`Key::node`] if it represents a node.
    pub key: Key,
    /// A badge before the heading.
    pub sign: Option<Sign>,
    /// The heading.
    pub head: String,
    /// The colour of the outline.
    pub tone: Tone,
    /// The parts below the heading.
    pub inside: Vec<Part>,
    /// The arrow between the previous step and this one.
    pub way: StepArrow,
    /// The effect of a click on the step, if it is clickable.
    pub touch: Option<ClickAction>,
}

/// The arrow between two steps of a [`Chain`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepArrow {
    /// A solid arrow: one step has led to the other.
    Taken,
    /// A dashed line: one step may still lead to the other.
    Open,
    /// No arrow.
    None,
}

/// A labelled group of parts in [`PartKind::Bracketed`](super::PartKind::Bracketed).
#[derive(Clone, Debug, PartialEq)]
pub struct Bracket {
    /// The indices of the group's members in the row.
    pub over: Vec<usize>,
    /// The label. Text after a line break, or else after `: `, becomes a second line.
    pub text: String,
    /// Whether the bracket belongs below the row. The current layout ignores this.
    pub below: bool,
    /// The colour of the bracket and its label.
    pub tone: Tone,
}

impl Bracket {
    /// Returns the key by which a [`Wire`](super::Wire) refers to the bracket with this index.
    pub fn key(index: usize) -> Key {
        Key("bracket", index as u64)
    }
}
