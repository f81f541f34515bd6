//! Lays out a trace as rows on a time axis, and says what happened in each.

use faultline_sim::language::number;
use faultline_sim::tracing::{SpanKind, SpanOutcome};
use faultline_sim::{Span, Time, msg, tr};

use super::{Trace, TraceSpan};

/// How a request or a job has fared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestResult {
    /// It was served within the goal's time limit, if there is one.
    Served,
    /// It was served after the time limit.
    Late,
    /// It ended with an error.
    Failed,
}

impl RequestResult {
    /// Returns the result of a trace that has ended.
    pub fn of(trace: &Trace, time_limit: Option<Span>) -> RequestResult {
        if trace.root().has_failed() {
            RequestResult::Failed
        } else if time_limit.is_some() && trace.root().duration() > time_limit {
            RequestResult::Late
        } else {
            RequestResult::Served
        }
    }

    /// Returns the result as one word.
    pub fn word(self) -> &'static str {
        match self {
            RequestResult::Served => msg!("served"),
            RequestResult::Late => msg!("late"),
            RequestResult::Failed => msg!("failed"),
        }
    }
}

/// One bar of a [`Waterfall`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaterfallRow {
    /// The span that the bar shows.
    pub span: TraceSpan,
    /// Number of enclosing rows.
    pub depth: usize,
    /// The node or call, such as `web1 → api2`.
    pub name: String,
    /// The description of the span's outcome.
    pub label: String,
    /// The start and the end of the bar, measured from the start of the trace and clipped to the axis.
    pub extent: (Span, Span),
}

/// A trace, laid out for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waterfall {
    /// The rows. Each is followed by those that it encloses, and the first one is the request or job.
    pub rows: Vec<WaterfallRow>,
    /// The length of the time axis, which is never zero.
    pub axis: Span,
}

impl Waterfall {
    /// Lays out a trace. Open spans last until `now`. The axis includes the goal's `time_limit`, and work that outlasts
    /// the request, only as far as the request keeps half of the axis.
    pub fn new(trace: &Trace, time_limit: Option<Span>, now: Time) -> Waterfall {
        let start = trace.root().start;
        let end = |span: &TraceSpan| span.end.map_or(now, |(end, _)| end).since(start);
        let longest = end(trace.root()) + end(trace.root());
        let ends = trace.spans.iter().map(|span| end(span).min(longest));
        let axis = ends.chain(time_limit.filter(|it| *it <= longest)).fold(Span(1), Span::max);
        let mut rows = Vec::new();

        let mut stack = vec![(0, 0)];
        while let Some((index, depth)) = stack.pop() {
            let span = trace.spans[index];
            let text = describe(trace, index, time_limit);
            let inner_depth = depth + usize::from(text.is_some());
            stack.extend(children(trace, index).rev().map(|(child, _)| (child, inner_depth)));

            let extent = (span.start.since(start).min(axis), end(&span).min(axis));
            rows.extend(text.map(|(name, label)| WaterfallRow {
                span,
                depth,
                name,
                label: if span.end.is_some() {
                    label
                } else {
                    tr!("{label} (at {time})", time = now.since(Time::ZERO))
                },
                extent,
            }));
        }
        Waterfall { rows, axis }
    }
}

/// Formats a duration with the precision that matters for a latency: `0.4 ms`, `531 ms`, `1.25 s`.
pub fn format_duration(duration: Span) -> String {
    number(match duration.us() {
        0 => "0 ms".into(),
        us @ ..950 => format!("0.{} ms", ((us + 50) / 100).max(1)),
        us => Span::from_ms((us + 500) / 1_000).to_string(),
    })
}

fn children(trace: &Trace, parent: usize) -> impl DoubleEndedIterator<Item = (usize, &TraceSpan)> {
    trace.spans.iter().enumerate().filter(move |(_, span)| span.parent == Some(parent))
}

/// Returns the name and the label of a span's row, or `None` if the span needs no row.
fn describe(trace: &Trace, index: usize, time_limit: Option<Span>) -> Option<(String, String)> {
    let span = &trace.spans[index];
    let node = span.node;
    let outcome = span.end.map(|(_, outcome)| outcome);
    let time = span.duration().map(format_duration).unwrap_or_default();

    Some(match span.id.kind {
        SpanKind::Request | SpanKind::Job => {
            let label = match (RequestResult::of(trace, time_limit), outcome) {
                (_, None) => tr!("Not finished yet").into(),
                (_, Some(SpanOutcome::TimedOut)) => tr!("Timed out after {time}"),
                (RequestResult::Failed, _) => tr!("Failed after {time}"),
                (RequestResult::Late, _) => tr!("Served late, after {time}"),
                (_, Some(SpanOutcome::Degraded)) => tr!("Served in part, in {time}"),
                (RequestResult::Served, _) => tr!("Served in {time}"),
            };
            (node.to_string(), label)
        }
        SpanKind::Attempt | SpanKind::Hedge => {
            let callee = span.callee.unwrap_or(node);
            (format!("{node} → {callee}"), describe_attempt(trace, index))
        }
        SpanKind::Waiting | SpanKind::Backoff if span.duration() == Some(Span::ZERO) => {
            return None;
        }
        SpanKind::Waiting => {
            let label = match outcome {
                None => tr!("Still waiting").into(),
                Some(SpanOutcome::Crashed) => tr!("Lost in a crash after {time}"),
                Some(it) if it.is_served() => tr!("Waited {time}"),
                Some(_) => tr!("Dropped from the queue after {time}"),
            };
            (tr!("queue of {node}"), label)
        }
        SpanKind::Work => {
            let label = match outcome {
                None => tr!("Still working").into(),
                Some(SpanOutcome::Crashed) => tr!("Crashed after {time}"),
                Some(_) if span.has_failed() => tr!("Failed after {time}"),
                Some(_) => time,
            };

            (
                faultline_sim::language::format(tr!("is processing" => "{node} works"), &[&node]),
                label,
            )
        }
        SpanKind::Backoff => (tr!("{node} waits"), tr!("Backoff {time}").trim_end().into()),
        _ => return None,
    })
}

fn describe_attempt(trace: &Trace, index: usize) -> String {
    let span = &trace.spans[index];
    let caller = span.node;
    let callee = span.callee.unwrap_or(span.node);
    let attempt = match span.id.kind {
        SpanKind::Hedge => tr!("The hedge").into(),
        _ => tr!("Try {number}", number = span.id.attempt),
    };
    let Some((end, outcome)) = span.end else { return tr!("{attempt} has no answer yet") };

    let time = format_duration(end.since(span.start));
    let handling = children(trace, index)
        .find(|(_, child)| child.id.kind == SpanKind::Handling && child.start <= end);
    let answer = handling.and_then(|(_, it)| it.end).map(|(_, outcome)| outcome);
    match (outcome, answer) {
        (SpanOutcome::TimedOut, _) => {
            let state = match handling {
                Some((handling, _)) => describe_callee(trace, handling, end),
                None => tr!("{callee} had not received it"),
            };
            tr!("{attempt} timed out: {state}")
        }
        (SpanOutcome::Cancelled, _) => tr!("{attempt} was no longer needed after {time}"),
        (SpanOutcome::BreakerOpen, _) => tr!("{attempt} was not sent: the breaker is open"),
        (SpanOutcome::BulkheadFull, _) => tr!("{attempt} was not sent: the bulkhead is full"),
        (SpanOutcome::NoReplica, _) => tr!("{attempt} was not sent: no replica is in rotation"),
        (SpanOutcome::Crashed, _) => tr!("{attempt} was lost: {caller} crashed"),
        (SpanOutcome::Refused, _) | (SpanOutcome::Failed, Some(SpanOutcome::Refused)) => {
            let source = refusal_source(trace, index);
            let node = source.node;
            let refuser = source.callee.unwrap_or(callee);
            match source.end.map(|(_, outcome)| outcome) {
                Some(SpanOutcome::BreakerOpen) => {
                    tr!("{attempt} failed: the breaker of {node} is open")
                }
                Some(SpanOutcome::BulkheadFull) => {
                    tr!("{attempt} failed: the bulkhead of {node} is full")
                }
                Some(SpanOutcome::NoReplica) => {
                    tr!("{attempt} failed: {node} has no replica in rotation")
                }
                _ if source.id.kind == SpanKind::Waiting => {
                    tr!("{attempt} failed with the call that it shared at {node}")
                }
                _ if refuser == callee => tr!("{attempt} was refused by {callee}"),
                _ => tr!("{attempt} failed: {refuser} refused a call"),
            }
        }
        _ if span.has_failed() => tr!("{attempt} failed after {time}"),
        (SpanOutcome::CacheHit, _) | (_, Some(SpanOutcome::CacheHit)) => {
            tr!("Cache hit in {time}")
        }
        _ if span.id.kind == SpanKind::Attempt && span.id.attempt == 1 => time,
        _ => format!("{attempt}: {time}"),
    }
}

/// Follows a refused attempt through the parts that only passed the refusal on. Returns the attempt with which it began,
/// or the wait of a merged cache miss, whose call belongs to another trace.
fn refusal_source(trace: &Trace, attempt: usize) -> &TraceSpan {
    let handling = children(trace, attempt).find(|(_, it)| it.id.kind == SpanKind::Handling);
    let cause = handling.and_then(|(index, handling)| {
        let (end, _) = handling.end?;
        children(trace, index).rfind(|(_, it)| {
            let is_call = it.callee.is_some();
            let is_merged = it.id.kind == SpanKind::Waiting && !it.has_failed();
            (is_merged || is_call && it.has_failed()) && it.end.is_some_and(|(at, _)| at == end)
        })
    });

    cause.map_or(&trace.spans[attempt], |(index, _)| refusal_source(trace, index))
}

/// Says what the callee was doing with a call when its caller gave up at `time`.
fn describe_callee(trace: &Trace, handling: usize, time: Time) -> String {
    let TraceSpan { node, end, .. } = trace.spans[handling];
    match end.filter(|(end, _)| *end < time) {
        Some((_, SpanOutcome::Crashed)) => return tr!("{node} had crashed"),
        Some((_, SpanOutcome::Refused | SpanOutcome::Cancelled | SpanOutcome::TimedOut)) => {
            return tr!("{node} had dropped it");
        }
        Some(_) => return tr!("the answer of {node} had not arrived"),
        None => {}
    }

    let current = children(trace, handling)
        .rfind(|(_, it)| it.start <= time && it.end.is_none_or(|(end, _)| end >= time));
    match current.map(|(_, span)| (span.id.kind, span.callee)) {
        Some((SpanKind::Waiting, _)) => tr!("still waiting in the queue of {node}"),
        Some((SpanKind::Work, _)) => tr!("{node} was still working on it"),
        Some((SpanKind::Backoff, _)) => tr!("{node} was waiting to retry a call"),
        Some((_, Some(callee))) => tr!("{node} was still waiting for {callee}"),
        _ => tr!("{node} had not answered"),
    }
}
