//! The parameters that request-path labs share. Each lab takes those that it needs, and may override their defaults.

use crate::Param;
use faultline_sim::Span;

use super::load::{ARRIVALS, WORK};

/// Returns how much of a caller's timeout is left for the server, after subtracting the round trip.
pub fn at_server(wait: Span, latency: Span) -> Span {
    Span(wait.us().saturating_sub(2 * latency.us()))
}

pub use crate::config::set_live;

/// The `arrivals` parameter: the arrival pattern of requests.
pub const ARRIVAL: Param = Param {
    name: "arrivals",
    label: "Arrivals",
    unit: "",
    choices: ARRIVALS,
    range: (0, 6),
    default: 2,
    live: false,
    meaning: "How requests arrive. Closed: each user waits for an answer before sending the next request. \
              In all other modes nobody waits.",
    group: Param::USERS,
};

/// The `rate` parameter: the offered load.
pub const RATE: Param = Param {
    name: "rate",
    label: "Load",
    unit: "requests/s",
    choices: &[],
    range: (1, 5_000),
    default: 50,
    live: true,
    meaning: "Requests per second. Batch: how many are sent at once. Closed: how many users there are.",
    group: Param::USERS,
};

/// The `think_ms` parameter: a user's average think time with closed arrivals.
pub const THINK: Param = Param {
    name: "think_ms",
    label: "Think time",
    unit: "ms",
    choices: &[],
    range: (0, 60_000),
    default: 1_000,
    live: true,
    meaning: "Closed arrivals: average time between an answer and the same user's next request.",
    group: Param::USERS,
};

/// The `latency_ms` parameter: the one-way latency of every link.
pub const LATENCY: Param = Param {
    name: "latency_ms",
    label: "Link latency",
    unit: "ms",
    choices: &[],
    range: (0, 1_000),
    default: 2,
    live: false,
    meaning: "How long a message takes to arrive.",
    group: Param::LINKS,
};

/// The `threads` parameter: the size of the service's thread pool.
pub const THREADS: Param = Param {
    name: "threads",
    label: "Service threads",
    unit: "",
    choices: &[],
    range: (1, 1_000),
    default: 20,
    live: true,
    meaning: "How many requests the service works on at the same time.",
    group: Param::SERVERS,
};

/// The `queue` parameter: the limit of the service's queue.
pub const QUEUE: Param = Param {
    name: "queue",
    label: "Service queue",
    unit: "requests",
    choices: &[],
    range: (0, 10_000),
    default: 50,
    live: true,
    meaning: "How many requests may wait for a thread. When the queue is full, the next one is rejected.",
    group: Param::SERVERS,
};

/// Memory used by each request in progress, in kB: its buffers and its thread's stack.
pub const REQUEST_KB: u64 = 64;

/// The `memory_mb` parameter, which limits the number of requests in progress.
pub const MEMORY: Param = Param {
    name: "memory_mb",
    label: "Service memory",
    unit: "MB",
    choices: &[],
    range: (16, 640),
    default: 128,
    live: true,
    meaning: "Each request at the server takes 64 kB, whether it is worked on or queued. When memory is full, \
              the next one is rejected.",
    group: Param::SERVERS,
};

/// Returns how many requests fit into this many megabytes.
pub fn requests_in(memory_mb: u64) -> u32 {
    (memory_mb * 1_000 / REQUEST_KB) as u32
}

/// The `layers` parameter: the number of services in the call chain.
pub const LAYERS: Param = Param {
    name: "layers",
    label: "Services in a chain",
    unit: "",
    choices: &[],
    range: (1, 3),
    default: 1,
    live: false,
    meaning: "How many services call each other in a chain. The last one does the work, and the others wait \
              for it.",
    group: Param::SERVERS,
};

/// The `work_ms` parameter: the mean work time per request.
pub const WORK_MS: Param = Param {
    name: "work_ms",
    label: "Work per request",
    unit: "ms",
    choices: &[],
    range: (1, 10_000),
    default: 20,
    live: true,
    meaning: "Average time that the service works on a request.",
    group: Param::SERVERS,
};

/// The `work` parameter: the distribution of the work time.
pub const WORK_KIND: Param = Param {
    name: "work",
    label: "Work time",
    unit: "",
    choices: WORK,
    range: (0, 2),
    default: 1,
    live: false,
    meaning: "How the work time varies around its average.",
    group: Param::SERVERS,
};
