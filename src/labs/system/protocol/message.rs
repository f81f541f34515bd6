//! Messages, timers, commands and faults.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, MessageLabel, Ppm, Span, Topic, tr};

use super::language::syntax;
use super::tracing::Origin;

/// How a request or a call ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// Served in full.
    Good,
    /// Served, although an optional call failed.
    Degraded,
    /// The request's own work failed, or a required call failed.
    Failed,
    /// Rejected without any work.
    Refused,
    /// The caller stopped waiting.
    TimedOut,
}

impl Outcome {
    /// Returns whether the request was served, either in full or in degraded form.
    pub fn is_served(self) -> bool {
        matches!(self, Outcome::Good | Outcome::Degraded)
    }

    /// Returns the outcome's name, as shown in step explanations.
    pub fn label(self) -> &'static str {
        ["good", "degraded", "failed", "refused", "timed out"][self as usize]
    }
}

/// The purpose of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Purpose {
    /// An ordinary request.
    Request,
    /// A health check that any live process answers at once.
    Ping,
    /// A health check that waits for a thread and takes time like a request, but makes no calls.
    Work,
    /// A health check that is processed like a request, including all calls to dependencies.
    Deep,
}

/// Identifies one attempt of a node's outgoing call. A node never reuses an identifier, even after a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Attempt {
    /// The number of the call.
    pub call: u64,
    /// The number of the attempt, counted from 1. A hedge has [`HEDGE_BIT`] set.
    pub number: u8,
}

/// Distinguishes the second copy of an attempt from the first.
const HEDGE_BIT: u8 = 0x80;

impl Attempt {
    /// Returns the id of the attempt itself, or of its second copy.
    pub fn copy(self, is_hedge: bool) -> Attempt {
        Attempt { number: self.number & !HEDGE_BIT | if is_hedge { HEDGE_BIT } else { 0 }, ..self }
    }

    /// Returns whether this is the second copy of an attempt.
    pub fn is_hedge(self) -> bool {
        self.number & HEDGE_BIT != 0
    }
}

/// A message between two nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// A request for `item`. `left` is the time until the caller stops waiting.
    Request { attempt: Attempt, purpose: Purpose, item: u32, left: Span, origin: Origin },
    /// A reply. `threads` is the sender's thread count, from which a queue learns how many jobs the sender can process
    /// at once.
    Reply { attempt: Attempt, outcome: Outcome, threads: u16 },
    /// The autoscaler starts a spare replica.
    Start,
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["Request", "Check", "Answer", "Error", "Start"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Request { purpose: Purpose::Request, .. } => "Request",
            Msg::Request { .. } => "Check",
            Msg::Reply { outcome, .. } if outcome.is_served() => "Answer",
            Msg::Reply { .. } => "Error",
            Msg::Start => "Start",
        }
    }

    fn label(&self) -> Option<MessageLabel> {
        (self.kind() == "Check").then(|| MessageLabel::request(Topic::Routine, tr!("Health check")))
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Request { attempt, item, left, .. } => {
                let kind = if attempt.is_hedge() { "hedge" } else { "attempt" };
                let Attempt { call, number } = attempt.copy(false);
                write!(f, "call {call}, {kind} {number}, item {item}, {left} left")
            }
            Msg::Start => f.write_str("a new replica"),
            Msg::Reply { attempt, outcome, .. } => {
                write!(f, "call {}: {}", attempt.call, outcome.label())
            }
        }
    }
}

/// A node's timers. If several deadlines of one kind are pending, the timer of that kind is set for the earliest
/// deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A call times out.
    Timeout,
    /// The wait before a retry ends.
    Retry,
    /// A thread finishes its own work.
    Work,
    /// A request has waited too long for a thread.
    Shed,
    /// A delivered job has not been answered in time.
    Redeliver,
    /// The next user sends a request.
    Arrival,
    /// The next round of health checks begins.
    Check,
    /// An attempt has taken so long that a second copy is sent.
    Hedge,
    /// A failed job may be delivered again.
    Delay,
    /// An autoscaler measures the load.
    Scale,
}

/// The name of each [`Timer`].
pub const TIMER_NAMES: [&str; 10] = [
    "timeout",
    "retry",
    "work",
    "shed",
    "redeliver",
    "arrival",
    "check",
    "hedge",
    "delay",
    "scale",
];

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(TIMER_NAMES[*self as usize])
    }
}

/// An operator's command.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Ends the node's faults, and admits all users again.
    Mend,
    /// Admits only this share of the users.
    Admit(Ppm),
    /// Changes settings, or replaces the clauses of a call. The receiving node validates the text.
    Change(String),
}

/// Splits a command or a fault into its verb and its argument. The argument is normalized like a value in a design, so
/// `200 ms` is accepted for `200ms`.
fn verb_and_argument(text: &str) -> (&str, String) {
    let (verb, rest) = text.split_once(' ').unwrap_or((text, ""));
    (verb, syntax::tokenize(rest).into_iter().map(|word| word.text).collect::<Vec<_>>().join(" "))
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match verb_and_argument(text) {
            ("mend", argument) if argument.is_empty() => Ok(Command::Mend),
            ("admit", share) => share.parse().map(Command::Admit),
            ("change", change) if !change.is_empty() => Ok(Command::Change(change)),
            _ => Err(format!(
                "`{text}` is not a command; write `mend`, `admit 30%`, `change threads=16` or `change db: timeout 200ms`"
            )),
        }
    }
}

/// A fault of a part.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fault {
    /// Each request takes a server this much longer.
    Slow(Span),
    /// This share of a server's requests fails.
    Failing(Ppm),
    /// A server keeps only this share of its threads.
    Capacity(Ppm),
    /// A server refuses everything but pings.
    Refusing,
    /// A cache loses its entries.
    Flush,
    /// Users send this percentage of their usual rate.
    Surge(u64),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        match verb_and_argument(text) {
            ("slow", time) => match time.parse()? {
                time if time <= Span::from_secs(600) => Ok(Fault::Slow(time)),
                _ => Err("a server can be at most 600s slower".into()),
            },
            ("failing", share) => share.parse().map(Fault::Failing),
            ("capacity", share) => share.parse().map(Fault::Capacity),
            ("refusing", argument) if argument.is_empty() => Ok(Fault::Refusing),
            ("flush", argument) if argument.is_empty() => Ok(Fault::Flush),
            ("surge", share) => {
                // With a sign, the number is a change: `+100%` doubles the load.
                let usual = if share.starts_with(['+', '-']) { 100 } else { 0 };
                let number =
                    share.replace(' ', "").strip_suffix('%').and_then(|it| it.parse().ok());
                let percent = number.and_then(|number| u64::checked_add_signed(usual, number));
                let percent = percent.filter(|percent| (1..=1_000).contains(percent));
                percent.map(Fault::Surge).ok_or_else(|| {
                    format!(
                        "`{text}` needs a whole percentage from 1% to 1000%, as in `surge 200%`"
                    )
                })
            }
            _ => Err(format!(
                "`{text}` is not a fault; write `slow 200ms`, `failing 50%`, `capacity 50%`, `refusing`, `flush` or `surge 200%`"
            )),
        }
    }
}
