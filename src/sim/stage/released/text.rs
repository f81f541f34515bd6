//! Parts that consist of text.

use crate::stage::{Sign, Tone};

/// A short standalone text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The text to show.
    pub text: String,
    /// The font size.
    pub size: Size,
    /// The colour of the text.
    pub tone: Tone,
}

/// The font size of a [`Text`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// For remarks.
    Small,
    /// For headings.
    Normal,
    /// For a number that must be legible from the back of a lecture hall.
    Large,
}

/// A box of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// A badge on the card's corner.
    pub sign: Option<Sign>,
    /// The heading.
    pub head: String,
    /// The text below the heading.
    pub lines: Vec<String>,
    /// The colour of the outline and the text.
    pub tone: Tone,
}

/// The states that a mechanism passes through, with the current one highlighted.
#[derive(Clone, Debug, PartialEq)]
pub struct Phases {
    /// The names of the states, in order.
    pub names: Vec<String>,
    /// The index of the current state.
    pub current: usize,
    /// Whether the current state is the normal one.
    pub is_normal: bool,
}
