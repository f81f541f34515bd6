//! Exports traces in the [JSON encoding of OTLP](https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding),
//! the OpenTelemetry protocol.

use std::collections::BTreeMap;
use std::io::{self, Write};

use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use faultline_sim::tracing::{SpanKind, SpanOutcome};
use faultline_sim::{NodeId, Time};

use super::log::{TraceKey, TraceLog};

/// A span takes less than 1,000 bytes, even with a resource of its own.
const SPANS_PER_LINE_MAX: usize = 1_000;

/// The Unix time at which every exported run starts: 2025-01-01 00:00 UTC. OTLP reads a time of 0 as missing.
const EPOCH_NS: u64 = 1_735_689_600_000_000_000;

// The values of the protocol's `SpanKind` and `StatusCode`.
const KIND_INTERNAL: u8 = 1;
const KIND_SERVER: u8 = 2;
const KIND_CLIENT: u8 = 3;
const STATUS_UNSET: u8 = 0;
const STATUS_ERROR: u8 = 2;

/// Writes all traces as one line of JSON, with a resource for each node. Open spans last until `end`. Each trace id
/// begins with `run_id`, so that a tool can hold the traces of several runs.
pub fn write_otlp(log: &TraceLog, run_id: u64, end: Time, out: &mut dyn Write) -> io::Result<()> {
    let export = Export::new(log, run_id, end);
    export.write_line(export.traces().flatten(), out)
}

/// Like [`write_otlp`], but as JSON Lines of less than 1 MiB each, the default limit of the Collector's file receiver.
/// Only a trace that is too large for one line is split.
pub fn write_otlp_lines(
    log: &TraceLog,
    run_id: u64,
    end: Time,
    out: &mut dyn Write,
) -> io::Result<()> {
    let export = Export::new(log, run_id, end);
    let mut line = Vec::new();
    for trace in export.traces() {
        for spans in trace.chunks(SPANS_PER_LINE_MAX) {
            if line.len() + spans.len() > SPANS_PER_LINE_MAX {
                export.write_line(line.drain(..), out)?;
            }
            line.extend_from_slice(spans);
        }
    }

    export.write_line(line.into_iter(), out)
}

/// A trace and the index of one of its spans.
type Place = (TraceKey, usize);

struct Export<'a> {
    log: &'a TraceLog,
    /// The number of each trace, from 1.
    numbers: BTreeMap<TraceKey, u64>,
    run_id: u64,
    end: Time,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Line<'a> {
    resource_spans: Vec<ResourceSpans<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ResourceSpans<'a> {
    resource: Value,
    scope_spans: [ScopeSpans<'a>; 1],
}

#[derive(Serialize)]
struct ScopeSpans<'a> {
    scope: Value,
    spans: Vec<LazySpan<'a>>,
}

/// A span that becomes a `Value` only while it is written, because a whole run as a `Value` would take gigabytes.
struct LazySpan<'a>(&'a Export<'a>, Place);

impl Serialize for LazySpan<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.span_json(self.1).serialize(serializer)
    }
}

impl<'a> Export<'a> {
    fn new(log: &'a TraceLog, run_id: u64, end: Time) -> Export<'a> {
        Export { log, numbers: log.traces.keys().copied().zip(1..).collect(), run_id, end }
    }

    fn traces(&self) -> impl Iterator<Item = Vec<Place>> {
        self.log
            .traces
            .iter()
            .map(|(key, it)| (0..it.spans.len()).map(|index| (*key, index)).collect())
    }

    fn trace_id(&self, key: TraceKey) -> String {
        format!("{:016x}{:016x}", self.run_id, self.numbers[&key])
    }

    fn span_id(&self, (key, index): Place) -> String {
        format!("{:08x}{:08x}", self.numbers[&key], index + 1)
    }

    fn write_line(
        &self,
        places: impl Iterator<Item = Place>,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let mut nodes: BTreeMap<NodeId, Vec<Place>> = BTreeMap::new();
        for place @ (key, index) in places {
            nodes.entry(self.log.traces[&key].spans[index].node).or_default().push(place);
        }

        let resource_spans = nodes.into_iter().map(|(node, places)| {
            let resource = json!({ "attributes": [
                attribute("service.name", &node.group().to_string()),
                attribute("service.instance.id", &node.to_string()),
            ] });
            let spans = places.into_iter().map(|place| LazySpan(self, place)).collect();
            let scope = json!({ "name": "faultline" });
            ResourceSpans { resource, scope_spans: [ScopeSpans { scope, spans }] }
        });

        serde_json::to_writer(&mut *out, &Line { resource_spans: resource_spans.collect() })?;
        writeln!(out)
    }

    fn span_json(&self, (key, index): Place) -> Value {
        let trace = &self.log.traces[&key];
        let span = &trace.spans[index];
        let span_id = |index| self.span_id((key, index));
        let nanoseconds = |time: Time| (EPOCH_NS + time.0 * 1_000).to_string();

        let callee = span.callee.unwrap_or(span.node);
        let (name, kind) = match span.id.kind {
            SpanKind::Request => ("request".into(), KIND_INTERNAL),
            SpanKind::Job => ("job".into(), KIND_INTERNAL),
            SpanKind::Attempt => (format!("call {}", callee.group()), KIND_CLIENT),
            SpanKind::Hedge => (format!("hedge {}", callee.group()), KIND_CLIENT),
            SpanKind::Handling => ("handle".into(), KIND_SERVER),
            SpanKind::Backoff => ("backoff".into(), KIND_INTERNAL),
            SpanKind::Waiting => ("wait".into(), KIND_INTERNAL),
            _ => ("work".into(), KIND_INTERNAL),
        };

        let outcome = span.end.map_or("unfinished", |(_, outcome)| outcome_name(outcome));
        let mut attributes = vec![attribute("faultline.outcome", outcome)];
        match span.id.kind {
            SpanKind::Request | SpanKind::Job => {
                attributes.push(integer_attribute("faultline.number", trace.id.number));
            }
            SpanKind::Attempt => {
                attributes.push(integer_attribute("faultline.attempt", span.id.attempt.into()));
            }
            _ => {}
        }

        attributes.extend(span.callee.map(|it| attribute("server.address", &it.to_string())));
        let status = if span.has_failed() {
            json!({ "code": STATUS_ERROR, "message": outcome })
        } else {
            json!({ "code": STATUS_UNSET })
        };

        let mut json = json!({
            "traceId": self.trace_id(key),
            "spanId": span_id(index),
            "parentSpanId": span.parent.map(span_id).unwrap_or_default(),
            "name": name,
            "kind": kind,
            "startTimeUnixNano": nanoseconds(span.start),
            "endTimeUnixNano": nanoseconds(span.end.map_or(self.end, |(end, _)| end)),
            "attributes": attributes,
            "status": status,
        });

        if let Some(cause) = trace.cause.filter(|it| index == 0 && self.numbers.contains_key(&it.0))
        {
            json["links"] =
                json!([{ "traceId": self.trace_id(cause.0), "spanId": self.span_id(cause) }]);
        }
        json
    }
}

fn attribute(key: &str, value: &str) -> Value {
    json!({ "key": key, "value": { "stringValue": value } })
}

fn integer_attribute(key: &str, value: u64) -> Value {
    json!({ "key": key, "value": { "intValue": value.to_string() } })
}

fn outcome_name(outcome: SpanOutcome) -> &'static str {
    match outcome {
        SpanOutcome::Done => "done",
        SpanOutcome::CacheHit => "cache-hit",
        SpanOutcome::Degraded => "degraded",
        SpanOutcome::Refused => "refused",
        SpanOutcome::TimedOut => "timed-out",
        SpanOutcome::Cancelled => "cancelled",
        SpanOutcome::BreakerOpen => "breaker-open",
        SpanOutcome::BulkheadFull => "bulkhead-full",
        SpanOutcome::NoReplica => "no-replica",
        SpanOutcome::Crashed => "crashed",
        _ => "failed",
    }
}
