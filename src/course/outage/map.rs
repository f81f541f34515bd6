//! Reads the health of a design's parts from its recorded metrics and traces.

use faultline_play::analysis::tracing::Recorder;
use faultline_sim::NodeId;
use faultline_sim::system::MapPart;

/// A replica with fewer new requests may have received them too late to answer within the second.
const UNANSWERED_REQUESTS_MIN: u64 = 3;

/// Returns the number of replicas that received requests in a second, but answered none.
pub fn silent_replicas(part: &MapPart, recorder: &Recorder, second: usize) -> usize {
    let metrics = part.replicas.iter().map(|id| recorder.metrics(*id, second));
    metrics.filter(|it| it.requests >= UNANSWERED_REQUESTS_MIN && it.p99.is_none()).count()
}

/// Returns whether a sampled trace of a second has a failed call from `part` to `callee`. The callee's own
/// metrics do not show that its caller has timed out.
pub fn has_failed_call(part: &MapPart, callee: NodeId, recorder: &Recorder, second: usize) -> bool {
    recorder.traces(second).iter().flat_map(|it| &it.spans).any(|span| {
        span.has_failed()
            && part.id.covers(span.node)
            && span.callee.is_some_and(|it| callee.covers(it))
    })
}
