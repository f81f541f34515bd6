//! The request path: a topology that several labs share.
//!
//! ```text
//! users ─▶ client c1 ─▶ gateway g1 ─▶ service s1 ─▶ … ─▶ database d1
//! ```
//!
//! This module is the common base of the labs on circuit breakers, retries, bulkheads, load shedding and feature
//! toggles. Each client, gateway, service or database is an ordinary node ([`PathNode`]), and each request and answer
//! is a message on a link. Cuts, message loss, crashes, pauses and slow nodes therefore work as in every other lab.
//!
//! * A **client** has users, who send requests according to the lab's [`Plan`].
//! * A **server** has thread pools with bounded queues. A thread is busy from the start of the work on a request until
//!   the answer is sent, including any time spent waiting for other servers. That is why a slow dependency is
//!   dangerous: by Little's law, busy threads = requests per second × seconds per request. Every server
//!   [measures](littles_law) all three quantities. Each request at a server also uses [`params::REQUEST_KB`] of memory.
//!   When the queue or the memory is full, further requests are rejected.
//! * A **caller** is a client, or a server that calls others. It consults the lab's [`Mechanism`] before and after each
//!   call. The mechanism is all that a lab has to add.
//!
//! As in gRPC, a deadline is sent as the remaining time rather than as an instant, so clocks need not agree. A mechanism
//! that drops late requests allows for the [round trip](faultline_sim::Cx::round_trip).
//!
//! Nodes keep nothing on disk. After a crash a node starts empty, and its callers notice through timeouts.

mod caller;
mod deciding_line;
mod estimates;
pub mod flow;
pub mod health;
pub mod latency;
pub mod load;
pub mod mechanism;
pub mod message;
pub mod meter;
mod node;
pub mod params;
mod requests;
mod route;
pub mod rule;
mod sequence_map;
mod server;
pub mod shares;
pub mod stage;
mod timeout_history;
mod traffic;
mod users;
pub mod validate;
mod view;

pub use super::Nothing;
pub use deciding_line::DecidingLine;
pub use estimates::{TimeNeeded, chain_capacity, time_to_answer};
pub use flow::Flow;
pub use latency::Latencies;
pub use load::{Arrivals, Plan, Work};
pub use mechanism::{
    AfterCall, CallResult, Capacity, Config, Dequeue, Job, Load, Mechanism, PathCx, Rejection,
    Step, is_too_late,
};
pub use message::{COMMAND_KEYWORDS, FAULT_KEYWORDS};
pub use message::{CallId, Class, Key, Msg, Outcome, Request, Timer, Validity};
pub use node::{CLIENT, PathNode, Pool, unit};
pub use requests::{USER_DEADLINE, USERS, record_requests};
pub use route::{carries_answers, carries_calls, has_just_ended, obstacles};
pub use rule::{PathRule, Rule};
pub use sequence_map::SequenceMap;
pub use view::{littles_law, panels, pools, queue};

use crate::{Definition, Recipients};
use faultline_sim::NodeId;

/// The rule texts of the request path. A lab that uses the path [appends](crate::join) them to its own rules.
pub const RULES: &str = include_str!("rules.txt");

/// Returns the next service in a chain of `layers` services, or `None` for the last one.
pub fn next_service(service: NodeId, layers: u8) -> Option<NodeId> {
    let next = service.number() + 1;
    (next <= layers).then(|| NodeId::new('s', next))
}

/// Returns the nodes that `me` calls in a chain of `layers` services. If there is only one service, every upstream node
/// calls that service, so the result is `None`, which means no restriction.
pub fn callees_in_chain(me: NodeId, layers: u8) -> Option<Vec<NodeId>> {
    let next =
        if me.letter() == 's' { next_service(me, layers) } else { Some(NodeId::new('s', 1)) };
    (layers > 1).then(|| next.into_iter().collect())
}

/// Returns the outcome that the node `by` passes upstream after its own call ended with `outcome`. If a server's own
/// call timed out, the server reports a failure instead of a timeout, because the server's caller does get an answer.
pub fn forwarded_outcome(by: NodeId, outcome: Outcome) -> Outcome {
    match outcome {
        Outcome::TimedOut if !by.is_client() => Outcome::Failed,
        outcome => outcome,
    }
}

/// Invariant: a server never uses more threads than its pool has.
pub const THREADS_HOLD: Definition = Definition {
    name: "threads-within-pool",
    means: "No server starts work without a free thread.",
};
/// Invariant: a queue never exceeds its limit.
pub const QUEUE_HOLDS: Definition =
    Definition { name: "queue-within-bound", means: "No request enters a full queue." };

/// The command that sends one request.
pub const REQUEST: Definition =
    Definition { name: "request", means: "A user sends a request now." };
/// The command that sends one invalid request.
pub const REQUEST_INVALID: Definition = Definition {
    name: "request invalid",
    means: "A user sends an invalid request. The right answer is an error (400).",
};
/// The command that sends many requests at once.
pub const BATCH: Definition =
    Definition { name: "batch VALUE", means: "This many users send a request at once." };
/// The command that repairs a server.
pub const MEND: Definition = Definition { name: "mend", means: "Repair all faults of the server." };

/// The fault that slows down every request at a server.
pub const SLOW: Definition = Definition {
    name: "slow SPAN",
    means: "Adds this delay to every request at the server, until it is repaired.",
};
/// The fault that makes a random fraction of requests fail.
pub const FAILING: Definition = Definition {
    name: "failing SHARE",
    means: "This share of the server's requests fails, until it is repaired. Example: 80%.",
};
/// The fault that makes requests fail in a repeating pattern.
pub const PATTERN: Definition = Definition {
    name: "pattern FFFFS",
    means: "The server's requests fail (F) and succeed (S) in this repeating pattern.",
};
/// The fault that removes some of a server's threads.
pub const CAPACITY: Definition = Definition {
    name: "capacity SHARE",
    means: "The server keeps only this share of its threads, until it is repaired. Example: 60%.",
};
/// The fault that loses one request in progress.
pub const DROP: Definition = Definition {
    name: "drop REQUEST",
    means: "The server loses a request that is queued or being worked on. It is never answered.",
};
/// The fault that slows down one request in progress.
pub const DELAY: Definition = Definition {
    name: "delay REQUEST SPAN",
    means: "Adds this delay to one request at the server.",
};

/// Declares that the commands for sending requests apply to clients.
pub const CLIENT_RECIPIENTS: Recipients =
    Recipients::with_letter(node::CLIENT, &["request", "batch"]);
/// Declares that the server faults, and the command that repairs them, apply to all nodes except clients.
pub const SERVER_RECIPIENTS: Recipients = Recipients::all_except(
    node::CLIENT,
    &["mend", "slow", "failing", "pattern", "capacity", "drop", "delay"],
);
