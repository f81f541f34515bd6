//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::{Message, Serial, Syntax};
use faultline_sim::{NodeId, tr};

/// The kind of health check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Probe {
    /// Liveness: whether the process works. If not, it must be restarted.
    Liveness,
    /// Readiness: whether the server can serve now. If not, it should get no requests.
    Readiness,
}

impl Probe {
    /// Returns the translated word for a server that passes this check.
    pub fn adjective(self) -> &'static str {
        match self {
            Probe::Liveness => tr!("a server that passes its check" => "live"),
            Probe::Readiness => tr!("a server that passes its check" => "ready"),
        }
    }

    pub fn as_str(self) -> &'static str {
        match self {
            Probe::Liveness => "live",
            Probe::Readiness => "ready",
        }
    }
}

/// The outcome of a page request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PageOutcome {
    Correct,
    /// A reply that looks valid but has the wrong content.
    Wrong,
    Failed,
}

impl PageOutcome {
    pub fn as_str(self) -> &'static str {
        match self {
            PageOutcome::Correct => "right",
            PageOutcome::Wrong => "wrong",
            PageOutcome::Failed => "failed",
        }
    }
}

/// A message between the lab's nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// A page request, from the client through the balancer to a server. `fresh` means that it needs the database.
    Request {
        number: u64,
        fresh: bool,
    },
    Reply {
        number: u64,
        page: PageOutcome,
    },
    /// A health check from the balancer. The round number serves as a question with a known answer.
    Check {
        round: u64,
        probe: Probe,
    },
    Checked {
        round: u64,
        probe: Probe,
        ok: bool,
        /// The server's answer, which should equal [`expected_check_answer`] for this round.
        answer: u64,
    },
    /// A query to the database.
    Query {
        token: Serial,
    },
    /// The database's reply. `ok` is false if it refused the connection.
    Rows {
        token: Serial,
        ok: bool,
    },
    /// `GET /health`. `depth` is this check's position in the chain of checks that caused it.
    Health {
        token: Serial,
        depth: u64,
    },
    Status {
        token: Serial,
        code: u64,
    },
    /// Asks a server for its CPU usage. Only the course's checker sends this, in `get_cpu_usage()`.
    Usage {
        token: Serial,
    },
    /// The result of `get_cpu_usage()`, or `None` if it raised an exception.
    Used {
        token: Serial,
        cpu: Option<u64>,
    },
    Restart {
        number: u64,
    },
    /// Tells the balancer that a server's process is starting and cannot answer yet.
    Starting,
    /// Tells the operator that a server's status has changed.
    Alert {
        server: NodeId,
        healthy: bool,
    },
}

/// Returns the correct answer to the check of `round`.
pub fn expected_check_answer(round: u64) -> u64 {
    round * 7 % 97
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Request { number, fresh: true } => {
                write!(f, "request {number}, from the database")
            }
            Msg::Request { number, fresh: false } => write!(f, "request {number}, a cached page"),
            Msg::Reply { number, page } => write!(f, "request {number}: {}", page.as_str()),
            Msg::Check { round, probe } => write!(f, "round {round}: {}?", probe.as_str()),
            Msg::Checked { round, probe, ok, answer } => {
                let not = if *ok { "" } else { "not " };
                write!(f, "round {round}: {not}{}, and the answer is {answer}", probe.as_str())
            }
            Msg::Query { .. } => f.write_str("SELECT 1"),
            Msg::Rows { ok, .. } => f.write_str(if *ok { "1" } else { "connection refused" }),
            Msg::Health { depth, .. } => write!(f, "GET /health, level {depth}"),
            Msg::Status { code, .. } => write!(f, "{code}"),
            Msg::Usage { .. } => f.write_str("get_cpu_usage()"),
            Msg::Used { cpu: Some(cpu), .. } => write!(f, "{cpu} %"),
            Msg::Used { cpu: None, .. } => f.write_str("raises"),
            Msg::Restart { number } => write!(f, "restart {number}"),
            Msg::Starting => f.write_str("a process is starting"),
            Msg::Alert { server, healthy } => {
                write!(f, "{server} is {}", if *healthy { "healthy again" } else { "not healthy" })
            }
        }
    }
}

/// The nodes' timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Balancer: this server's next check is due.
    Check(NodeId),
    /// Balancer: this server's check has timed out.
    Overdue(NodeId),
    /// Balancer: this server's ejection ends.
    Back(NodeId),
    /// Balancer: look for requests that have timed out.
    Sweep,
    /// Server: the queries for the pending work with this token have timed out.
    Work(u64),
    /// Server: the process has finished starting.
    Up,
    /// Client: the next request is due.
    Ask,
    /// The course's checker: the `time.sleep(30)` between rounds ends.
    Sleep,
    /// The course's checker: its HTTP request (`requests.get` with `timeout=5`) times out.
    Get,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Check(node) => write!(f, "check-{node}"),
            Timer::Overdue(node) => write!(f, "overdue-{node}"),
            Timer::Back(node) => write!(f, "back-{node}"),
            Timer::Sweep => f.write_str("sweep"),
            Timer::Work(token) => write!(f, "work-{token}"),
            Timer::Up => f.write_str("up"),
            Timer::Ask => f.write_str("ask"),
            Timer::Sleep => f.write_str("sleep"),
            Timer::Get => f.write_str("get"),
        }
    }
}

/// Commands that a user can send to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(check = check_load)]
pub enum Command {
    /// The balancer: check all servers now.
    Check,
    /// A server: other work uses up to this share of its CPU, in percent. Example: load 90. Pages come first, and take
    /// 40 ms of CPU each.
    #[syntax("load VALUE")]
    Load(u64),
    /// The database: accept connections again.
    Mend,
}

fn check_load(command: &Command) -> Result<(), String> {
    match command {
        Command::Load(percent @ 101..) => {
            Err(format!("a load of {percent} % is too high; use 0 to 100"))
        }
        _ => Ok(()),
    }
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// A server: the process answers, but wrongly.
    Zombie,
    /// A server: the process hangs.
    Hang,
    /// The database: it rejects connections until it is repaired or restarted.
    Refuse,
    /// A server, as printed: get_cpu_usage() raises an exception.
    Raise,
}
