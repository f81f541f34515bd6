//! Distributed tracing: the spans that a request causes, as the nodes report them.
//!
//! The events serve only to explain a run, and have no influence on it. An event happens at the time and at the node of
//! the step that reports it.

use crate::NodeId;

/// Identifies a trace: one request of a user, or one job of a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TraceId {
    /// The users that sent the request, or the queue that stored the job.
    pub source: NodeId,
    /// The number of the request or job at its source.
    pub number: u64,
}

impl TraceId {
    /// Returns the id of a source's request or job.
    pub const fn new(source: NodeId, number: u64) -> TraceId {
        TraceId { source, number }
    }
}

/// The activity that a span measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpanKind {
    /// A user's request, from sending it to its outcome. It is the root of a trace.
    Request,
    /// A job, from storing it until it is done or dropped. It is the root of a trace, and survives a crash.
    Job,
    /// One attempt of a call, as the caller sees it.
    Attempt,
    /// The second copy of a slow attempt.
    Hedge,
    /// The wait before the next attempt or delivery.
    Backoff,
    /// An attempt as the callee sees it, from its arrival to the answer.
    Handling,
    /// The wait for a thread.
    Waiting,
    /// The callee's own work.
    Work,
}

/// Identifies a span. A duplicated message causes a second span with the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SpanId {
    /// The kind of span.
    pub kind: SpanKind,
    /// The node that has assigned `number`: the caller, or the source of the trace.
    pub owner: NodeId,
    /// The number of the call, request or job.
    pub number: u64,
    /// The number of the attempt, counted from 1, or 0 for a root. It is only an id for a hedge and its descendants.
    pub attempt: u8,
}

impl SpanId {
    /// Returns the id with these fields.
    pub const fn new(kind: SpanKind, owner: NodeId, number: u64, attempt: u8) -> SpanId {
        SpanId { kind, owner, number, attempt }
    }
}

/// How a span ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanOutcome {
    /// It succeeded.
    Done,
    /// A cache answered from memory.
    CacheHit,
    /// It was served, although an optional call failed.
    Degraded,
    /// The work or a required call failed.
    Failed,
    /// The callee refused it, or dropped it from its queue.
    Refused,
    /// The caller's timeout or deadline expired.
    TimedOut,
    /// The caller no longer needed the answer.
    Cancelled,
    /// It was not sent, because a circuit breaker is open.
    BreakerOpen,
    /// It was not sent, because a bulkhead is full.
    BulkheadFull,
    /// It was not sent, because no replica is in rotation.
    NoReplica,
    /// Its node crashed.
    Crashed,
}

impl SpanOutcome {
    /// Returns whether the span produced a usable result.
    pub fn is_served(self) -> bool {
        matches!(self, SpanOutcome::Done | SpanOutcome::CacheHit | SpanOutcome::Degraded)
    }
}

/// A change to the spans of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanEvent {
    /// A span has begun.
    Began {
        /// The span.
        id: SpanId,
        /// The trace, or `None` if a health check caused the span.
        trace: Option<TraceId>,
        /// The enclosing span, or `None` for a root.
        parent: Option<SpanId>,
        /// The replica that an attempt is sent to, or the part if the attempt is not sent.
        callee: Option<NodeId>,
    },
    /// A span that began at the same node has ended.
    Ended(SpanId, SpanOutcome),
    /// This node is down or has just started, so its open spans other than jobs have ended as
    /// [`Crashed`](SpanOutcome::Crashed).
    Reset(NodeId),
    /// The node has started with an empty disk, so its jobs have ended as [`Crashed`](SpanOutcome::Crashed).
    JobsLost,
}
