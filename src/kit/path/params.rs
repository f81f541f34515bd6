//! The parameters that request-path labs share. A lab takes those that it needs, with defaults of its own.

use crate::Param;
use faultline_sim::Span;

use super::load::{ARRIVALS, WORK};

/// What a server has of the time that its caller waits: all but the way there and back.
pub fn at_server(wait: Span, latency: Span) -> Span {
    Span(wait.us().saturating_sub(2 * latency.us()))
}

pub use crate::config::set_live;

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
};

pub const RATE: Param = Param {
    name: "rate",
    label: "Load",
    unit: "requests/s",
    choices: &[],
    range: (1, 5_000),
    default: 50,
    live: true,
    meaning: "Requests per second. Batch: how many are sent at once. Closed: how many users there are.",
};

pub const THINK: Param = Param {
    name: "think_ms",
    label: "Think time",
    unit: "ms",
    choices: &[],
    range: (0, 60_000),
    default: 1_000,
    live: true,
    meaning: "Closed arrivals: average time between an answer and the same user's next request.",
};

pub const LATENCY: Param = Param {
    name: "latency_ms",
    label: "Link latency",
    unit: "ms",
    choices: &[],
    range: (0, 1_000),
    default: 2,
    live: false,
    meaning: "How long a message takes to arrive.",
};

pub const THREADS: Param = Param {
    name: "threads",
    label: "Service threads",
    unit: "",
    choices: &[],
    range: (1, 1_000),
    default: 20,
    live: true,
    meaning: "How many requests the service works on at the same time.",
};

pub const QUEUE: Param = Param {
    name: "queue",
    label: "Service queue",
    unit: "requests",
    choices: &[],
    range: (0, 10_000),
    default: 50,
    live: true,
    meaning: "How many requests may wait for a thread. When the queue is full, the next one is rejected.",
};

/// What a request holds while it is in hand, in kB: its buffers and its thread's stack.
pub const REQUEST_KB: u64 = 64;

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
};

/// How many requests so many megabytes have room for.
pub fn requests_in(memory_mb: u64) -> u32 {
    (memory_mb * 1_000 / REQUEST_KB) as u32
}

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
};

pub const WORK_MS: Param = Param {
    name: "work_ms",
    label: "Work per request",
    unit: "ms",
    choices: &[],
    range: (1, 10_000),
    default: 20,
    live: true,
    meaning: "Average time that the service works on a request.",
};

pub const WORK_KIND: Param = Param {
    name: "work",
    label: "Work time",
    unit: "",
    choices: WORK,
    range: (0, 2),
    default: 1,
    live: false,
    meaning: "How the work time varies around its average.",
};
