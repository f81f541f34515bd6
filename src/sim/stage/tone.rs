//! Colours, badges and emblems, which have the same meaning in all labs.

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
