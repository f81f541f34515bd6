//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::{Message, Serial, Syntax};
use faultline_sim::{NodeId, Span};

/// Identifies one start of a process. The supervisor assigns increasing numbers.
pub type Incarnation = u64;

/// The lab's messages.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// The supervisor tells a machine to start its process. `tie` is the incarnation of the process's session partner,
    /// or 0 if it has none.
    Start {
        incarnation: Incarnation,
        tie: Incarnation,
    },
    /// The supervisor tells a machine to stop any incarnation older than `before`.
    Stop {
        before: Incarnation,
    },
    /// A machine reports that the process is running, but not yet ready.
    Spawned {
        incarnation: Incarnation,
    },
    Ready {
        incarnation: Incarnation,
    },
    /// A machine reports that the process has ended.
    Exited {
        incarnation: Incarnation,
    },
    /// The heartbeat of a ready process.
    Alive {
        incarnation: Incarnation,
    },
    /// The supervisor pages the operator, who acknowledges with `Noted`.
    Escalate {
        number: u64,
    },
    Noted {
        number: u64,
    },
    /// A client's request to a process, which answers with `Reply`.
    Request {
        number: Serial,
    },
    Reply {
        number: Serial,
        served: bool,
    },
    /// A process calls its session partner on behalf of a client. `Answer` reports whether the partner still knows the
    /// session.
    Call {
        client: NodeId,
        number: Serial,
        incarnation: Incarnation,
    },
    Answer {
        client: NodeId,
        number: Serial,
        known: bool,
    },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Start { incarnation, tie: 0 } => write!(f, "incarnation {incarnation}"),
            Msg::Start { incarnation, tie } => {
                write!(f, "incarnation {incarnation}, tied to incarnation {tie}")
            }
            Msg::Stop { before } => write!(f, "all before incarnation {before}"),
            Msg::Spawned { incarnation }
            | Msg::Ready { incarnation }
            | Msg::Exited { incarnation }
            | Msg::Alive { incarnation } => write!(f, "incarnation {incarnation}"),
            Msg::Escalate { number } | Msg::Noted { number } => write!(f, "escalation {number}"),
            Msg::Request { number } => write!(f, "request {number}"),
            Msg::Reply { number, served } => {
                write!(f, "request {number} {}", if *served { "is served" } else { "failed" })
            }
            Msg::Call { number, incarnation, .. } => {
                write!(f, "request {number}, to incarnation {incarnation}")
            }
            Msg::Answer { number, known: true, .. } => write!(f, "request {number}"),
            Msg::Answer { number, known: false, .. } => {
                write!(f, "request {number}: that incarnation has ended")
            }
        }
    }
}

/// The timers of all node types.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The supervisor's heartbeat timeout for this process expires.
    Silent(NodeId),
    /// The supervisor's backoff before a restart attempt ends.
    Backoff,
    /// The supervisor's readiness timeout for this process expires.
    Ready(NodeId),
    /// The supervisor repeats an unacknowledged page.
    Page,
    /// A machine's process finishes starting.
    Up,
    /// A process sends its next heartbeat.
    Beat,
    /// The client sends the next round of requests.
    Ask,
    /// The `time.sleep(5)` between stop and start ends. Only used by the course's code (the as-printed variant).
    Grace(NodeId),
    /// The caller retries `attempt_recovery` after an exception. Only used by the course's code (the as-printed
    /// variant).
    Again(NodeId),
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Silent(node) => write!(f, "silent-{node}"),
            Timer::Backoff => f.write_str("backoff"),
            Timer::Ready(node) => write!(f, "ready-{node}"),
            Timer::Page => f.write_str("page"),
            Timer::Up => f.write_str("up"),
            Timer::Beat => f.write_str("beat"),
            Timer::Ask => f.write_str("ask"),
            Timer::Grace(node) => write!(f, "grace-{node}"),
            Timer::Again(node) => write!(f, "again-{node}"),
        }
    }
}

/// Commands for the machines and the supervisor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Kill a worker's process.
    Kill,
    /// Repair a worker's program and configuration.
    Mend,
    /// Make the supervisor start over after it has given up.
    Reset,
}

/// The faults that are specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The process fails once, because of a transient error.
    Exit,
    /// The process hangs: it runs, but does nothing.
    Hang,
    /// The process leaks memory, even after a restart.
    Leak,
    /// The process keeps running, but cannot be started again.
    BadConfig,
    /// The supervisor's wall clock is set back: `clock-back 7200s`.
    #[syntax("clock-back TIME")]
    ClockBack(Span),
    /// As printed: two threads handle the next failure at the same time.
    Race,
}
