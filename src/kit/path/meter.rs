//! The counters and latency measurements that each node keeps.

use faultline_sim::Span;

use super::message::{Class, Key, Outcome};

/// A node's counters since it last started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Requests that this client's users have sent.
    pub issued: u64,
    /// Requests that arrived at this server.
    pub arrived: u64,
    /// Requests that were rejected on arrival.
    pub turned: u64,
    /// Requests that were served in full.
    pub ok: u64,
    /// Requests that got a degraded answer.
    pub degraded: u64,
    /// Requests that ended without being served.
    pub bad: u64,
    /// The requests in `bad` that were rejected rather than attempted.
    pub refused: u64,
    /// Requests that were worked on but finished after their deadline.
    pub wasted: u64,
    /// Total thread time spent on requests that were served in time.
    pub spent_well: Span,
    /// Calls that this node has made.
    pub called: u64,
    /// Calls other than the first call for each request, such as retries.
    pub again: u64,
    /// Calls that timed out.
    pub timed_out: u64,
    /// Good answers that arrived after their call had ended, so that the work was wasted.
    pub late: u64,
}

/// The latencies that a client's users have experienced.
#[derive(Clone, Debug, Default)]
pub struct ClientLatencies {
    /// A histogram of the served requests' latencies, in buckets of [`LATENCY_BUCKET_WIDTH`]. The last bucket also
    /// counts all longer latencies.
    pub served: [u32; LATENCY_BUCKETS],
    /// The latency of the most recent request, whether or not it was served.
    pub last: Span,
    /// The class and the latency of each request that was served in the client's last step.
    pub just_served: Vec<(Class, Span)>,
    /// The requests that began (`None`) or ended (with their outcome) in the client's last step.
    pub just_changed: Vec<(Key, Option<Outcome>)>,
}

/// Number of buckets in the latency histogram.
pub(crate) const LATENCY_BUCKETS: usize = 20;

/// The width of each bucket in the latency histogram.
pub const LATENCY_BUCKET_WIDTH: Span = Span::from_ms(100);

impl ClientLatencies {
    /// Records a request that ended after `span`. `good` is true if it was served.
    pub fn add(&mut self, class: Class, span: Span, good: bool) {
        self.last = span;
        if good {
            let bucket = (span.us() / LATENCY_BUCKET_WIDTH.us()) as usize;
            self.served[bucket.min(LATENCY_BUCKETS - 1)] += 1;
            self.just_served.push((class, span));
        }
    }
}
