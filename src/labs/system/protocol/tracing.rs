//! Records which request caused a node's work, for traces and for the search. Nothing here influences a run.

use std::hash::{Hash, Hasher};

use faultline_sim::NodeId;
use faultline_sim::tracing::{SpanEvent, SpanId, SpanKind, SpanOutcome, TraceId};

use super::Request;
use super::message::{Attempt, Outcome};

/// The user's request or the job for which a call is made. Comparisons and digests ignore it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Origin {
    /// The request or job, or `None` for a health check.
    pub trace: Option<TraceId>,
    /// Whether none of the calls on the way here was optional.
    pub is_required: bool,
}

impl Origin {
    /// Returns the origin of a source's own request or job.
    pub fn root(source: NodeId, number: u64) -> Origin {
        Origin { trace: Some(TraceId::new(source, number)), is_required: true }
    }
}

impl PartialEq for Origin {
    fn eq(&self, _: &Origin) -> bool {
        true
    }
}

impl Eq for Origin {}

impl Hash for Origin {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl From<Outcome> for SpanOutcome {
    fn from(outcome: Outcome) -> SpanOutcome {
        match outcome {
            Outcome::Good => SpanOutcome::Done,
            Outcome::Degraded => SpanOutcome::Degraded,
            Outcome::Failed => SpanOutcome::Failed,
            Outcome::Refused => SpanOutcome::Refused,
            Outcome::TimedOut => SpanOutcome::TimedOut,
        }
    }
}

impl Attempt {
    /// Returns the id of the span of this attempt at its caller.
    pub fn span(self, caller: NodeId) -> SpanId {
        let kind = if self.is_hedge() { SpanKind::Hedge } else { SpanKind::Attempt };
        SpanId::new(kind, caller, self.call, self.number)
    }
}

impl Request {
    /// Returns the id of the span of a phase, such as waiting or work.
    pub(super) fn phase(&self, kind: SpanKind) -> SpanId {
        SpanId::new(kind, self.span.owner, self.span.number, self.span.attempt)
    }
}

/// The span events and dependencies of a node's latest step.
#[derive(Clone, Debug, Default)]
pub struct Tracer {
    /// The spans that began or ended.
    pub spans: Vec<SpanEvent>,
    /// Each request or job that needed a replica, or a part if no call was sent.
    pub needs: Vec<(TraceId, NodeId)>,
}

impl Tracer {
    /// Forgets the previous step.
    pub fn clear(&mut self) {
        self.spans.clear();
        self.needs.clear();
    }

    /// Begins a span that makes no call.
    pub fn begin(&mut self, id: SpanId, origin: Origin, parent: Option<SpanId>) {
        self.spans.push(SpanEvent::Began { id, trace: origin.trace, parent, callee: None });
    }

    /// Begins a phase of a request.
    pub fn begin_phase(&mut self, kind: SpanKind, request: &Request) {
        self.begin(request.phase(kind), request.origin, Some(request.span));
    }

    /// Begins the span of an attempt.
    pub fn begin_attempt(&mut self, id: SpanId, origin: Origin, parent: SpanId, callee: NodeId) {
        let trace = origin.trace;
        let parent = Some(parent);
        self.spans.push(SpanEvent::Began { id, trace, parent, callee: Some(callee) });
        self.need(origin, callee);
    }

    /// Records that a request depends on `callee`, unless the request can do without this call.
    pub fn need(&mut self, origin: Origin, callee: NodeId) {
        self.needs.extend(origin.trace.filter(|_| origin.is_required).map(|it| (it, callee)));
    }

    /// Ends a span.
    pub fn end(&mut self, id: SpanId, outcome: impl Into<SpanOutcome>) {
        self.spans.push(SpanEvent::Ended(id, outcome.into()));
    }
}
