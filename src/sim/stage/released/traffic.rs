//! Parts that show requests: lanes, threads and queues.

use super::{Part, PartKind};
use crate::id::NodeId;
use crate::stage::Look;
use crate::stage::{ClickAction, Key, Tone};

/// A path for requests or messages, with one track for each stream.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The nodes that the lane connects. Their messages are drawn on it.
    pub between: Option<(NodeId, NodeId)>,
    /// The streams of requests, one per track.
    pub streams: Vec<Stream>,
    /// Whether the lane is drawn as cut, so that nothing passes.
    pub cut: bool,
}

/// The requests that pass through a lane in one direction with the same outcome.
#[derive(Clone, Debug, PartialEq)]
pub struct Stream {
    /// The state or outcome of the requests.
    pub look: Look,
    /// Number of requests in the last second.
    pub a_second: u64,
    /// Whether the stream flows from right to left.
    pub back: bool,
    /// The label: "100 calls a second".
    pub text: String,
}

/// Slots for requests: threads, a queue, attempts, or a plain row of outcomes.
#[derive(Clone, Debug, PartialEq)]
pub struct Places {
    /// How the slots are drawn.
    pub kind: PlaceKind,
    /// The requests in the occupied slots. In a queue, the oldest comes first.
    pub dots: Vec<Dot>,
    /// The number of slots, or `None` if it is unbounded. Free slots are drawn too.
    pub places: Option<u64>,
    /// Number of slots that can no longer be used. They are not counted in `places`.
    pub lost: u64,
    /// Number of requests that each dot represents.
    pub each: u64,
    /// A threshold, drawn as a black line after this many slots, and its label.
    pub limit: Option<(u64, String)>,
    /// Number of slots per row. Zero lets the layout decide.
    pub across: usize,
    /// The caption above the slots: "50 threads, all free".
    pub text: String,
    /// The colour of the caption. With [`Tone::Bad`], the waiting requests that occupy slots are also drawn as stuck.
    pub tone: Tone,
}

/// The appearance of [`Places`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaceKind {
    /// A box for each slot, which holds one request.
    Slots,
    /// A tray, with a wall at its entrance if the queue has a limit.
    Queue,
    /// Only the dots.
    Bare,
}

/// One request in [`Places`].
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// The dot's identity across frames.
    pub key: Key,
    /// The request's state or outcome.
    pub look: Look,
    /// A letter for the request's class, such as `A`, if the class matters.
    pub letter: Option<char>,
    /// The index of the slot that the request occupies.
    pub place: u32,
    /// The effect of a click on the dot, if it is clickable.
    pub touch: Option<ClickAction>,
}

impl Places {
    /// Returns a row of outcomes, oldest first, as a part.
    pub fn outcomes(
        key: Key,
        looks: impl IntoIterator<Item = Look>,
        text: impl Into<String>,
    ) -> Part {
        let dot = |(look, place): (Look, u32)| {
            let key = Key(key.0, (key.1 + 1) << 16 | u64::from(place));
            Dot { key, look, letter: None, place, touch: None }
        };
        let dots = looks.into_iter().zip(0..).map(dot).collect();
        Part::new(key, PartKind::Places(Places::bare(dots, text)))
    }

    /// Returns a plain row of dots with a caption.
    pub fn bare(dots: Vec<Dot>, text: impl Into<String>) -> Places {
        Places {
            kind: PlaceKind::Bare,
            dots,
            places: None,
            lost: 0,
            each: 1,
            limit: None,
            across: 0,
            text: text.into(),
            tone: Tone::Plain,
        }
    }
}
