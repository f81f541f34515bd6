//! The messages, timers, commands and faults of the request path.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::str::FromStr;

use faultline_sim::{Message, Ppm, Span, msg, tr};

use crate::Serial;

/// Identifies one call. The caller assigns the number and never reuses it, even after a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId(pub u64);

/// The idempotency key of a user's request. It is the same along the whole path and in every attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key(pub u64);

impl Key {
    /// Returns the key as the number that learners see.
    pub fn serial(self) -> Serial {
        Serial(self.0)
    }
}

impl Hash for Key {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.serial().hash(state);
    }
}

/// A request's class, such as a dependency, a priority or a feature. The lab defines what the number means.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Class(pub u8);

/// Whether a request is valid.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Validity {
    /// A valid request, which a healthy server can serve.
    #[default]
    Sound,
    /// An invalid request, which every healthy server answers with an error.
    Invalid,
}

impl Validity {
    /// Returns the outcome of a request with this validity at a healthy server.
    pub fn outcome(self) -> Outcome {
        match self {
            Validity::Sound => Outcome::Ok,
            Validity::Invalid => Outcome::Invalid,
        }
    }
}

/// A message between two nodes of the path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// A call to a server.
    Request(Request),
    /// A server's answer to a call.
    Reply(Reply),
}

/// A call from one node to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The id of this call, which the reply repeats.
    pub call: CallId,
    /// The user request that the call is made for.
    pub key: Key,
    /// The sender's attempt number, starting at 1.
    pub attempt: u8,
    /// How much longer the sender will wait, or `None` for no limit. Like gRPC's `grpc-timeout`, the value is a
    /// duration rather than an instant, so that clocks need not agree.
    pub left: Option<Span>,
    /// The request's lab-specific class.
    pub class: Class,
    /// Whether the request is valid.
    pub nature: Validity,
}

/// The answer to a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The call that is being answered.
    pub call: CallId,
    /// How the call ended at the server.
    pub outcome: Outcome,
    /// How long the server asks the caller to wait before a retry, like HTTP's `Retry-After`.
    pub pushback: Option<Span>,
}

/// How a call ended, from the caller's point of view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The request was served in full (200).
    Ok,
    /// The request was served with a reduced fallback answer.
    Degraded,
    /// The server tried and failed (500).
    Failed,
    /// The server rejected the request without trying (503).
    Refused,
    /// The server skipped the request because it could not have met the deadline.
    Expired,
    /// The request is invalid (400).
    Invalid,
    /// A concurrent request won, and nothing was written (409).
    Conflict,
    /// No answer arrived in time. The caller does not know what the server did.
    TimedOut,
    /// The caller cancelled the call.
    Cancelled,
}

impl Outcome {
    /// Returns whether the user got a useful answer, either full or degraded.
    pub fn is_good(self) -> bool {
        matches!(self, Outcome::Ok | Outcome::Degraded)
    }

    /// Returns a verb phrase for the outcome, as in "request 5 *was rejected*".
    pub fn ended(self) -> &'static str {
        match self {
            Outcome::Ok => tr!("follows the name of a request" => "succeeded"),
            Outcome::Degraded => tr!("follows the name of a request" => "got a degraded answer"),
            Outcome::Failed => tr!("follows the name of a request" => "failed"),
            Outcome::Refused => tr!("follows the name of a request" => "was rejected"),
            Outcome::Expired => tr!("follows the name of a request" => "expired"),
            Outcome::Invalid => tr!("follows the name of a request" => "was invalid"),
            Outcome::Conflict => tr!("follows the name of a request" => "hit a conflict"),
            Outcome::TimedOut => tr!("follows the name of a request" => "timed out"),
            Outcome::Cancelled => tr!("follows the name of a request" => "was cancelled"),
        }
    }

    /// Returns the short name of the outcome that messages show.
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Ok => msg!("OK"),
            Outcome::Degraded => msg!("degraded"),
            Outcome::Failed => msg!("failed"),
            Outcome::Refused => msg!("rejected"),
            Outcome::Expired => msg!("expired"),
            Outcome::Invalid => msg!("invalid"),
            Outcome::Conflict => msg!("conflict"),
            Outcome::TimedOut => msg!("timed out"),
            Outcome::Cancelled => msg!("cancelled"),
        }
    }
}

impl fmt::Display for CallId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "call {}", self.0)
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "request {}", self.serial())
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Request(Request { key, attempt, left, .. }) => {
                write!(f, "{key}")?;
                if *attempt > 1 {
                    write!(f, ", attempt {attempt}")?;
                }
                match left {
                    Some(left) => write!(f, ", {left} left"),
                    None => Ok(()),
                }
            }
            Msg::Reply(Reply { call, outcome, pushback }) => {
                write!(f, "{call}: {}", outcome.word())?;
                match pushback {
                    Some(wait) => write!(f, ", retry after {wait}"),
                    None => Ok(()),
                }
            }
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["Request", "Answer", "Error"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Request(_) => "Request",
            Msg::Reply(reply) if reply.outcome.is_good() => "Answer",
            Msg::Reply(_) => "Error",
        }
    }
}

/// The timers of a node. Each timer can represent many deadlines, and is set to the earliest of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// At a client: the next user request is due.
    Arrival,
    /// At a server: the work on a request is finished.
    Work,
    /// At a caller: a call times out.
    Timeout,
    /// A retry or a hedged call is due, or a request has been queued for too long.
    Again,
    /// A timer of the lab's mechanism.
    Own,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Arrival => "arrival",
            Timer::Work => "work",
            Timer::Timeout => "timeout",
            Timer::Again => "again",
            Timer::Own => "own",
        })
    }
}

/// A command for a node. `C` is the type of the lab's own commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command<C> {
    /// Makes a client send one request. If no class is given, the request's class is drawn at random.
    Request(Validity, Option<Class>),
    /// Makes a client send this many requests at once.
    Batch(u32),
    /// Repairs a server by clearing its [`Health`](super::health::Health) faults.
    Mend,
    /// A command for the lab's mechanism.
    Own(C),
}

/// Maximum number of requests in a batch.
pub(crate) const BATCH_MAX: u32 = 5_000;

/// The keywords of the commands that every lab on the path has.
pub const COMMAND_KEYWORDS: &[&str] = &["request", "batch", "mend"];

/// The keywords of the faults that every lab on the path has.
pub const FAULT_KEYWORDS: &[&str] = &["slow", "failing", "pattern", "capacity", "drop", "delay"];

impl<C: FromStr<Err = String>> FromStr for Command<C> {
    type Err = String;

    fn from_str(text: &str) -> Result<Command<C>, String> {
        let words: Vec<&str> = text.split(' ').collect();
        match words[..] {
            ["request"] => Ok(Command::Request(Validity::Sound, None)),
            ["request", "invalid"] => Ok(Command::Request(Validity::Invalid, None)),
            ["request", class] => match class.parse() {
                Ok(class) => Ok(Command::Request(Validity::Sound, Some(Class(class)))),
                Err(_) => Err(format!("`{class}` is not a class number")),
            },
            ["batch", count] => match count.parse() {
                Ok(count) if count <= BATCH_MAX => Ok(Command::Batch(count)),
                Ok(_) => Err(format!("at most {BATCH_MAX} requests can be sent at once")),
                Err(_) => Err(format!("`{count}` is not a number of requests")),
            },
            ["mend"] => Ok(Command::Mend),
            _ => text.parse().map(Command::Own),
        }
    }
}

/// A server fault. Faults that affect the whole server last until the server is repaired or restarted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault<F> {
    /// The work on every request takes this much longer.
    Slow(Span),
    /// This fraction of the requests fails.
    Failing(Ppm),
    /// Requests fail (`true`, written F) and succeed (S) in this repeating pattern.
    Pattern(Vec<bool>),
    /// Only this fraction of the threads remains.
    Capacity(Ppm),
    /// The request with this id is lost, and is never answered.
    Drop(u64),
    /// The work on the request with this id takes this much longer.
    Delay(u64, Span),
    /// A fault for the lab's mechanism.
    Own(F),
}

/// Maximum length of a failure pattern.
const PATTERN_LENGTH_MAX: usize = 64;

impl<F: FromStr<Err = String>> FromStr for Fault<F> {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault<F>, String> {
        match text.split_once(' ') {
            Some(("slow", span)) => Ok(Fault::Slow(span.parse()?)),
            Some(("failing", share)) => Ok(Fault::Failing(share.parse()?)),
            Some(("pattern", letters)) => parse_pattern(letters).map(Fault::Pattern),
            Some(("capacity", share)) => Ok(Fault::Capacity(share.parse()?)),
            Some(("drop", request)) => parse_request_id(request).map(Fault::Drop),
            Some(("delay", words)) => {
                let (request, span) = words.split_once(' ').ok_or_else(|| {
                    format!("`{words}` is not a request and a time, as in `12 500ms`")
                })?;
                Ok(Fault::Delay(parse_request_id(request)?, span.parse()?))
            }
            Some(_) | None => text.parse().map(Fault::Own),
        }
    }
}

fn parse_request_id(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("`{text}` is not a request number"))
}

fn parse_pattern(letters: &str) -> Result<Vec<bool>, String> {
    let wrong = || format!("`{letters}` is not a pattern of F (fails) and S (succeeds)");
    if letters.is_empty() || letters.len() > PATTERN_LENGTH_MAX {
        return Err(wrong());
    }

    let fails = |letter| match letter {
        'F' => Ok(true),
        'S' => Ok(false),
        _ => Err(wrong()),
    };
    letters.chars().map(fails).collect()
}
