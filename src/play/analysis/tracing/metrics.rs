//! The metrics of each node in each second.

use std::collections::BTreeMap;

use faultline_sim::tracing::{SpanKind, SpanOutcome};
use faultline_sim::{NodeId, Span, Time};

use super::TraceSpan;

/// The metrics of a node, or of all replicas of a part, in one second. Health checks count only as waiting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SecondMetrics {
    /// Number of requests that arrived, or that users sent.
    pub requests: u64,
    /// Number of requests that ended with an error, and of jobs that were dropped.
    pub errors: u64,
    /// Median latency of the requests that ended, including those that failed.
    pub p50: Option<Span>,
    /// 99th percentile of the same latencies.
    pub p99: Option<Span>,
    /// Number of requests without a thread, or of unfinished jobs, at the end of the second.
    pub waiting: u64,
    /// Number of requests that a cache answered from memory.
    pub cache_hits: u64,
    /// Age of the oldest unfinished job at the end of the second.
    pub oldest_job: Option<Span>,
}

/// Accumulates the metrics of the current second.
#[derive(Default)]
pub(super) struct Meter {
    nodes: BTreeMap<NodeId, (SecondMetrics, Vec<Span>)>,
}

impl Meter {
    /// Counts a span that has just begun or ended.
    pub fn count(&mut self, span: &TraceSpan) {
        match (span.id.kind, span.end) {
            (SpanKind::Request | SpanKind::Handling, None) => {
                self.update(span.node, &|metrics, _| metrics.requests += 1);
            }
            (SpanKind::Request | SpanKind::Handling, Some((_, outcome))) => {
                self.update(span.node, &|metrics, latencies| {
                    metrics.errors += u64::from(span.has_failed());
                    metrics.cache_hits += u64::from(outcome == SpanOutcome::CacheHit);
                    latencies.extend(span.duration());
                });
            }
            (SpanKind::Job, _) if span.has_failed() => {
                self.update(span.node, &|metrics, _| metrics.errors += 1);
            }
            _ => {}
        }
    }

    /// Returns the metrics of the second that ends at `end` with these open spans.
    pub fn finish<'a>(
        mut self,
        end: Time,
        open: impl Iterator<Item = &'a TraceSpan>,
    ) -> Vec<(NodeId, SecondMetrics)> {
        for span in open.filter(|span| matches!(span.id.kind, SpanKind::Waiting | SpanKind::Job)) {
            let age = (span.id.kind == SpanKind::Job).then(|| end.since(span.start));
            self.update(span.node, &|metrics, _| {
                metrics.waiting += 1;
                metrics.oldest_job = metrics.oldest_job.max(age);
            });
        }

        let finish = |(node, (metrics, mut latencies)): (NodeId, (SecondMetrics, Vec<Span>))| {
            latencies.sort_unstable();
            let p50 = percentile(&latencies, 50);
            let p99 = percentile(&latencies, 99);
            (node, SecondMetrics { p50, p99, ..metrics })
        };
        self.nodes.into_iter().map(finish).collect()
    }

    /// Updates a node and its part. The part has its own latencies, because percentiles cannot be added up.
    fn update(&mut self, node: NodeId, change: &dyn Fn(&mut SecondMetrics, &mut Vec<Span>)) {
        for id in [node].into_iter().chain(Some(node.group()).filter(|group| *group != node)) {
            let (metrics, latencies) = self.nodes.entry(id).or_default();
            change(metrics, latencies);
        }
    }
}

/// Returns a percentile by the nearest-rank method.
fn percentile(sorted: &[Span], percent: usize) -> Option<Span> {
    sorted.get((sorted.len() * percent).div_ceil(100).checked_sub(1)?).copied()
}
