//! Parts that chart quantities and events.

use crate::id::{MsgId, NodeId};
use crate::stage::{Look, Sign, Tone};
use crate::time::{Span, Time};

/// The calls that one request causes, layer by layer. The first layer is the client and the last is a store.
#[derive(Clone, Debug, PartialEq)]
pub struct Fan {
    /// The layers, from the client to the store.
    pub layers: Vec<Layer>,
}

/// A layer of a [`Fan`].
#[derive(Clone, Debug, PartialEq)]
pub struct Layer {
    /// The node that implements this layer.
    pub node: NodeId,
    /// The layer's heading.
    pub title: String,
    /// Whether the layer is drawn with a fault badge.
    pub is_faulty: bool,
    /// The calls that the layer has received, oldest first.
    pub calls: Vec<Call>,
}

/// A call in a [`Fan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The index of the call in the previous layer that caused this one.
    pub parent: usize,
    /// Whether the call repeats an earlier attempt.
    pub is_retry: bool,
    /// The call's state or outcome.
    pub look: Look,
}

/// A diagram of gossip: the members of a cluster, and how news about one of them spreads.
#[derive(Clone, Debug, PartialEq)]
pub struct Ripples {
    /// The member that the news is about, and its caption.
    pub subject: Option<(NodeId, String)>,
    /// The members that know the news, grouped by the number of hops.
    pub hops: Vec<Hop>,
    /// The members that have not received the news yet, and their caption.
    pub rest: (Vec<NodeId>, String),
}

/// The members of [`Ripples`] that the news reached in the same number of hops.
#[derive(Clone, Debug, PartialEq)]
pub struct Hop {
    /// The group's caption.
    pub title: String,
    /// Each member, with the member that informed it. `None` means that the member found out by itself.
    pub members: Vec<(NodeId, Option<NodeId>)>,
}

/// A chart of a suspicion level that grows while no heartbeat arrives. The curve is drawn above the heartbeat intervals
/// observed so far. Suspicion levels are in hundredths.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// The end of the time axis.
    pub until: Span,
    /// The values at evenly spaced times from zero to `until`.
    pub values: Vec<u64>,
    /// Horizontal lines as `(value, name, meaning)`, lowest first. The last is the threshold.
    pub levels: Vec<(u64, String, String)>,
    /// The time since the last heartbeat, and the suspicion level at that time.
    pub now: (Span, u64),
    /// The labels of the two numbers in `now`.
    pub now_text: (String, String),
    /// The heartbeat intervals observed so far, drawn as a dot plot.
    pub intervals: Vec<Span>,
    /// The label of the dot plot of `intervals`.
    pub intervals_text: String,
    /// A fixed timeout for comparison, and its label.
    pub timeout: Option<(Span, String)>,
}

/// A bar chart that compares competitors, such as failure detectors. Each row shows a number of mistakes on the left
/// and a time on the right.
#[derive(Clone, Debug, PartialEq)]
pub struct Race {
    /// The headings of the left and the right side.
    pub heads: (String, String),
    /// The competitors, from top to bottom.
    pub runners: Vec<Runner>,
}

/// A row of a [`Race`].
#[derive(Clone, Debug, PartialEq)]
pub struct Runner {
    /// An identifier that stays the same when the rows are reordered.
    pub id: u64,
    /// The competitor's label.
    pub name: String,
    /// Number of mistakes, such as false alarms.
    pub mistakes: u64,
    /// The time that determines the length of the bar.
    pub time: Span,
    /// The label after the bar.
    pub time_text: String,
    /// Whether the bar is complete, and so ends in a "detected" badge.
    pub has_finished: bool,
}

/// Progress through numbered pieces of work. Each field counts from the first piece.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pieces {
    /// Number of pieces in the last checkpoint.
    pub saved: u64,
    /// Number of pieces done, including those that are not saved yet.
    pub done: u64,
    /// The highest value that `done` has ever had. The pieces between `done` and this value were lost in a crash.
    pub most: u64,
}

/// A message in an exchange between two parties.
#[derive(Clone, Debug, PartialEq)]
pub struct Transmission {
    /// The message that this row shows.
    pub id: MsgId,
    /// The text that travels with the message.
    pub label: String,
    /// Whether the message is a reply, and so is drawn from right to left.
    pub is_reply: bool,
    /// When the message was sent.
    pub sent_at: Time,
    /// When the message arrives, or would have arrived.
    pub arrives_at: Time,
    /// The reason why the message is lost, if it is.
    pub loss: Option<String>,
    /// A badge for the result at the receiver.
    pub result: Option<Sign>,
    /// The reason why the message was sent, and the tone of that text.
    pub reason: (String, Tone),
}

/// A gauge that compares a level with a limit, for a quantity such as load, memory or a failure detector's suspicion
/// level.
#[derive(Clone, Debug, PartialEq)]
pub struct Tank {
    /// The current level.
    pub value: u64,
    /// The level at which the tank is full.
    pub max: u64,
    /// The limit, drawn as a thick line, and its label.
    pub limit: Option<(u64, String)>,
    /// The current level as text.
    pub text: String,
    /// The colour of the level.
    pub tone: Tone,
    /// Whether the tank fills upwards rather than to the right.
    pub upright: bool,
}

/// Heartbeats on a time axis that ends at the present.
#[derive(Clone, Debug, PartialEq)]
pub struct Ticks {
    /// The length of the axis.
    pub span: Span,
    /// How long ago each heartbeat was received.
    pub heard: Vec<Span>,
    /// How long ago each lost heartbeat was sent.
    pub lost: Vec<Span>,
    /// The length of silence that triggers a reaction, such as a suspicion.
    pub limit: Option<Span>,
    /// The label of the current silence: "silent for 0.5 s". Empty if there is no silence.
    pub silence: String,
}

/// Intervals and events on a time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The start of the axis.
    pub from: Time,
    /// The end of the axis.
    pub until: Time,
    /// The intervals, drawn as bars.
    pub stretches: Vec<TimelineInterval>,
    /// The events, drawn as markers.
    pub posts: Vec<TimelineMarker>,
}

/// An interval on a [`Timeline`].
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineInterval {
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval.
    pub until: Time,
    /// The label inside the bar, which is omitted if it does not fit.
    pub text: String,
    /// The colour of the bar.
    pub tone: Tone,
}

/// An event on a [`Timeline`].
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineMarker {
    /// The time of the event.
    pub at: Time,
    /// The badge that marks the event. If there is no badge, the marker is a vertical line.
    pub sign: Option<Sign>,
    /// The label below the marker.
    pub text: String,
}

/// A chart of two stacked series.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// Bars of equal width from left to right, each with its lower and its upper value.
    pub bars: Vec<[u64; 2]>,
    /// The tones of the lower and the upper series.
    pub tones: [Tone; 2],
    /// The names of the lower and the upper series.
    pub names: [&'static str; 2],
    /// A vertical black line and its label. The position is in hundredths of a bar's width.
    pub mark: Option<(u64, String)>,
    /// The labels at the left and the right end of the axis.
    pub ends: (String, String),
    /// Whether a bar should be drawn as one dot per unit. The current layout ignores this.
    pub dotted: bool,
}

/// Estimates with their uncertainty, on a common axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Ranges {
    /// The estimates, from top to bottom.
    pub ranges: Vec<Range>,
    /// The value at the right end of the axis, which starts at zero.
    pub max: u64,
    /// The labels at the left and the right end of the axis.
    pub ends: (String, String),
}

/// One estimate in [`Ranges`].
#[derive(Clone, Debug, PartialEq)]
pub struct Range {
    /// The lower bound of the true value.
    pub least: u64,
    /// The measured value.
    pub value: u64,
    /// The upper bound of the true value.
    pub greatest: u64,
    /// A description of the measurement: "version 2: 2 of 60 fail".
    pub text: String,
    /// The colour of the bar and its label.
    pub tone: Tone,
}
