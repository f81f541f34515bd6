//! Parts that show how something spreads or develops.

use super::{Look, Sign, Tone};
use crate::id::{MsgId, NodeId};
use crate::time::{Span, Time};

/// The calls that one request causes, layer by layer. The first layer is the client and the last is a store.
#[derive(Clone, Debug, PartialEq)]
pub struct Fan {
    pub layers: Vec<Layer>,
}

/// A layer of a [`Fan`].
#[derive(Clone, Debug, PartialEq)]
pub struct Layer {
    pub node: NodeId,
    pub title: String,
    pub is_faulty: bool,
    /// The calls that it has received, oldest first.
    pub calls: Vec<Call>,
}

/// A call in a [`Fan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The index of the call in the layer before that caused it.
    pub parent: usize,
    pub is_retry: bool,
    pub look: Look,
}

/// The members of a cluster, and how news of one of them spreads.
#[derive(Clone, Debug, PartialEq)]
pub struct Ripples {
    /// The member that the news is about, and its caption.
    pub subject: Option<(NodeId, String)>,
    /// Those who know, by the number of hops.
    pub hops: Vec<Hop>,
    /// The others, and their caption.
    pub rest: (Vec<NodeId>, String),
}

/// The members of [`Ripples`] at one distance from the news.
#[derive(Clone, Debug, PartialEq)]
pub struct Hop {
    pub title: String,
    /// Each member, and who told it.
    pub members: Vec<(NodeId, Option<NodeId>)>,
}

/// A value that grows with a silence, above the intervals that were seen before. Values are in hundredths.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// The end of the time axis.
    pub until: Span,
    /// The values at equal distances from zero to `until`.
    pub values: Vec<u64>,
    /// Horizontal lines with their name and meaning, lowest first. The last is the threshold.
    pub levels: Vec<(u64, String, String)>,
    /// The present silence, its value, and the labels of both.
    pub now: (Span, u64),
    pub now_text: (String, String),
    pub intervals: Vec<Span>,
    pub intervals_text: String,
    /// A fixed timeout for comparison.
    pub timeout: Option<(Span, String)>,
}

/// Competitors with their mistakes on the left and their time on the right.
#[derive(Clone, Debug, PartialEq)]
pub struct Race {
    pub heads: (String, String),
    pub runners: Vec<Runner>,
}

/// A row of a [`Race`].
#[derive(Clone, Debug, PartialEq)]
pub struct Runner {
    /// Its identity, which stays when the order changes.
    pub id: u64,
    pub name: String,
    pub mistakes: u64,
    pub time: Span,
    pub time_text: String,
    pub has_finished: bool,
}

/// Numbered pieces of work. Each field counts from the first piece.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pieces {
    /// Pieces in the last checkpoint.
    pub saved: u64,
    pub done: u64,
    /// The greatest number that was ever done. What lies between `done` and this was lost in a crash.
    pub most: u64,
}

/// A message in an exchange between two parties.
#[derive(Clone, Debug, PartialEq)]
pub struct Transmission {
    pub id: MsgId,
    pub label: String,
    /// Whether it travels from right to left.
    pub is_reply: bool,
    pub sent_at: Time,
    pub arrives_at: Time,
    /// Why it does not arrive, if it does not.
    pub loss: Option<String>,
    /// What the receiver made of it.
    pub result: Option<Sign>,
    /// Why it was sent.
    pub reason: (String, Tone),
}
