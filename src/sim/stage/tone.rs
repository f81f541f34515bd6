//! Colours, badges and emblems, which have the same meaning in all labs.

use crate::tr;

/// The meaning of a part, which determines its colour. Where the distinction matters, a tone also has a visual cue
/// other than colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Neutral.
    #[default]
    Plain,
    /// Less important.
    Quiet,
    /// Correct or successful.
    Good,
    /// Faulty or failed.
    Bad,
    /// Highlighted, for example as newer, computed or chosen. This never means good or bad.
    Special,
    /// Dead or removed. The part keeps its position.
    Gone,
    /// Not present yet, or waiting for its turn.
    Pending,
    /// Waiting, uncertain, or in an error state without a failure.
    Doubt,
    /// Detected or suspected.
    Seen,
}

/// A small round badge. Each badge has the same meaning in all labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// The location of a fault.
    Fault,
    /// A cross: incorrect or failed.
    Wrong,
    /// A check mark: correct or successful.
    Right,
    /// Not known yet.
    Unknown,
    /// A node that lies.
    Liar,
    /// An internal error.
    Alert,
    /// Detected or suspected.
    Seen,
    /// Another attempt.
    Retry,
    /// Frozen until it is resumed.
    Paused,
    /// Cut off from some other nodes.
    Cut,
}

/// An icon from a fixed set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emblem {
    /// Head and shoulders, for a user or an operator.
    Person,
    /// A crown, for a leader.
    Crown,
    /// A mask, for a node that lies.
    Mask,
    /// A flag, for a checkpoint or another marker.
    Flag,
    /// A walled city.
    City,
    /// A five-pointed star.
    Star,
    /// A delivery truck.
    Truck,
    /// A payment card.
    Card,
    /// A pair of headphones.
    Headphones,
}

impl Sign {
    /// Returns the text that replaces the badge for screen readers.
    pub fn word(self) -> &'static str {
        match self {
            Sign::Fault => tr!("state of a node" => "faulty"),
            Sign::Wrong => tr!("state of a node" => "wrong"),
            Sign::Right => tr!("state of a node" => "right"),
            Sign::Unknown => tr!("state of a node" => "not known yet"),
            Sign::Liar => tr!("state of a node" => "lies"),
            Sign::Alert => tr!("state of a node" => "has an error"),
            Sign::Seen => tr!("state of a node" => "detected"),
            Sign::Retry => tr!("state of a node" => "tried again"),
            Sign::Paused => tr!("state of a node" => "paused"),
            Sign::Cut => tr!("state of a node" => "cut off"),
        }
    }
}
