//! Assembles span events into traces.

use std::collections::BTreeMap;

use faultline_kit::Run;
use faultline_kit::design::Designer;
use faultline_sim::tracing::{SpanEvent, SpanId, SpanKind, SpanOutcome, TraceId};
use faultline_sim::{NodeId, Span, Time};

/// One span of a [`Trace`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceSpan {
    /// The id that the lab has reported.
    pub id: SpanId,
    /// The node at which the span began.
    pub node: NodeId,
    /// The node that an attempt calls.
    pub callee: Option<NodeId>,
    /// The index of the enclosing span in [`Trace::spans`], or `None` if the trace has no such span.
    pub parent: Option<usize>,
    /// When the span began.
    pub start: Time,
    /// When and how the span ended, or `None` if it is open.
    pub end: Option<(Time, SpanOutcome)>,
}

impl TraceSpan {
    /// Returns the duration, or `None` if the span is open.
    pub fn duration(&self) -> Option<Span> {
        self.end.map(|(end, _)| end.since(self.start))
    }

    /// Returns whether the span has ended with an error. A cancellation is not an error.
    pub fn has_failed(&self) -> bool {
        self.end.is_some_and(|(_, it)| !it.is_served() && it != SpanOutcome::Cancelled)
    }
}

/// The spans that one request or job has caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    /// The request or job.
    pub id: TraceId,
    /// The spans in the order in which they began. The first one is the root.
    pub spans: Vec<TraceSpan>,
    /// For a job, the trace and the index of the span that stored it.
    pub(super) cause: Option<(TraceKey, usize)>,
}

impl Trace {
    /// Returns the span of the request or job itself.
    pub fn root(&self) -> &TraceSpan {
        &self.spans[0]
    }
}

/// Numbers the traces of a log in the order in which they began. Unlike a [`TraceId`], it is unique even if a source
/// restarts its numbering.
pub(super) type TraceKey = u64;

/// A span that has just begun or ended, or that is open.
#[derive(Clone, Copy)]
pub(super) struct LiveSpan {
    pub span: TraceSpan,
    /// Whether a request or a job has caused the span, rather than a health check.
    pub is_traced: bool,
    /// The span's trace and its index there, unless the trace had been discarded.
    pub place: Option<(TraceKey, usize)>,
}

/// The traces of a run.
#[derive(Default)]
pub struct TraceLog {
    pub(super) traces: BTreeMap<TraceKey, Trace>,
    keys: BTreeMap<TraceId, TraceKey>,
    /// The open spans. The last part of the key tells duplicates apart, of which the oldest ends first.
    open: BTreeMap<(NodeId, SpanId, u64), LiveSpan>,
    span_count: u64,
    /// The place of the span that began last.
    latest_place: Option<(TraceKey, usize)>,
}

impl TraceLog {
    /// Records the spans of the step that `run` has just taken.
    pub fn observe(&mut self, run: &dyn Run, designer: &Designer) {
        (designer.report_spans)(run, &mut |node, event| {
            self.record(run.now(), node, event, &mut |_| {})
        });
    }

    /// Returns the traces in the order in which they began.
    pub fn traces(&self) -> impl Iterator<Item = &Trace> {
        self.traces.values()
    }

    pub(super) fn get(&self, key: TraceKey) -> Option<&Trace> {
        self.traces.get(&key)
    }

    /// Frees a trace. Its later spans are still reported, but not kept.
    pub(super) fn discard(&mut self, key: TraceKey) {
        if let Some(trace) = self.traces.remove(&key)
            && self.keys.get(&trace.id) == Some(&key)
        {
            self.keys.remove(&trace.id);
        }
    }

    pub(super) fn open_spans(&self) -> impl Iterator<Item = &TraceSpan> {
        self.open.values().map(|live| &live.span)
    }

    /// Records an event, and passes each span that it begins or ends to `on_change`.
    pub(super) fn record(
        &mut self,
        now: Time,
        node: NodeId,
        event: SpanEvent,
        on_change: &mut dyn FnMut(LiveSpan),
    ) {
        let (keys, outcome): (Vec<_>, _) = match event {
            SpanEvent::Began { id, trace, parent, callee } => {
                let span = TraceSpan { id, node, callee, parent: None, start: now, end: None };
                let place = trace.and_then(|trace| self.add_to_trace(trace, parent, span));
                let live = LiveSpan { span, is_traced: trace.is_some(), place };
                self.open.insert((node, id, self.span_count), live);
                self.span_count += 1;
                self.latest_place = place;
                return on_change(live);
            }
            SpanEvent::Ended(id, outcome) => {
                let copies = self.open.range((node, id, 0)..=(node, id, u64::MAX));
                (copies.map(|(key, _)| *key).take(1).collect(), outcome)
            }
            SpanEvent::Reset(node) => {
                let lost = self.open.keys().filter(|it| it.0 == node && it.1.kind != SpanKind::Job);
                (lost.copied().collect(), SpanOutcome::Crashed)
            }
            SpanEvent::JobsLost => (
                self.open.keys().filter(|it| it.0 == node).copied().collect(),
                SpanOutcome::Crashed,
            ),
        };

        for mut live in keys.iter().filter_map(|key| self.open.remove(key)) {
            live.span.end = Some((now, outcome));
            if let Some((key, index)) = live.place
                && let Some(trace) = self.traces.get_mut(&key)
            {
                trace.spans[index].end = live.span.end;
            }
            on_change(live);
        }
    }

    fn add_to_trace(
        &mut self,
        id: TraceId,
        parent: Option<SpanId>,
        span: TraceSpan,
    ) -> Option<(TraceKey, usize)> {
        if matches!(span.id.kind, SpanKind::Request | SpanKind::Job) {
            self.keys.insert(id, self.span_count);
            // A queue stores a job as soon as it begins to handle the request.
            let cause = if span.id.kind == SpanKind::Job { self.latest_place } else { None };
            self.traces.insert(self.span_count, Trace { id, spans: Vec::new(), cause });
        }

        let key = *self.keys.get(&id)?;
        let spans = &mut self.traces.get_mut(&key)?.spans;
        let parent = spans.iter().rposition(|it| Some(it.id) == parent);
        spans.push(TraceSpan { parent, ..span });
        Some((key, spans.len() - 1))
    }
}
