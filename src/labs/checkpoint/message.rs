//! Messages, timers, commands and faults.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, Span};
use faultline_sim::{MessageLabel, Topic};

use super::bank::ChannelMsg;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// The worker sends its customer the result of the piece with this number.
    Result(u64),
    /// A message on the channel between two branches, with its sequence number.
    Sequenced { epoch: u64, number: u64, payload: ChannelMsg },
    /// Acknowledges all channel messages up to and including `number`.
    Ack { epoch: u64, number: u64 },
    /// A branch that has lost its balance asks the initiator, b1, for a rollback.
    Help { epoch: u64 },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Result(piece) => write!(f, "piece {piece}"),
            Msg::Sequenced { payload, .. } => write!(f, "{payload}"),
            Msg::Ack { number, .. } => write!(f, "message {number}"),
            Msg::Help { epoch } => write!(f, "epoch {epoch}"),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] =
        &["RESULT", "MONEY", "MARKER", "SAVED", "BACK", "HEARD", "HELP"];

    fn label(&self) -> Option<MessageLabel> {
        Some(match self {
            Msg::Result(piece) => MessageLabel::request(Topic::Work, format!("Result {piece}")),
            Msg::Sequenced { payload, .. } => match payload {
                ChannelMsg::Money(amount) => {
                    MessageLabel::request(Topic::Work, format!("${amount}"))
                }
                ChannelMsg::Marker { .. } => MessageLabel::request(Topic::Election, "Marker"),
                ChannelMsg::Saved(_) => MessageLabel::reply(Topic::Election, "Saved"),
                ChannelMsg::RollBack(_) => MessageLabel::request(Topic::Election, "Roll back"),
            },
            Msg::Ack { .. } => MessageLabel::reply(Topic::Routine, "OK"),
            Msg::Help { .. } => MessageLabel::request(Topic::Election, "I lost memory"),
        })
    }

    fn kind(&self) -> &'static str {
        match self {
            Msg::Result(_) => "RESULT",
            Msg::Sequenced { payload: ChannelMsg::Money(_), .. } => "MONEY",
            Msg::Sequenced { payload: ChannelMsg::Marker { .. }, .. } => "MARKER",
            Msg::Sequenced { payload: ChannelMsg::Saved(_), .. } => "SAVED",
            Msg::Sequenced { payload: ChannelMsg::RollBack(_), .. } => "BACK",
            Msg::Ack { .. } => "HEARD",
            Msg::Help { .. } => "HELP",
        }
    }
}

/// The timers of the worker and of the branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The current piece of work completes.
    Work,
    /// The next checkpoint or snapshot is due.
    Save,
    /// The next step of writing a checkpoint completes.
    Step,
    /// The process fails at random.
    Fail,
    /// The process restarts.
    Restart,
    /// A branch makes its next transfer.
    Transfer,
    /// A branch resends unacknowledged messages.
    Resend,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Work => "work",
            Timer::Save => "save",
            Timer::Step => "step",
            Timer::Fail => "fail",
            Timer::Restart => "restart",
            Timer::Transfer => "transfer",
            Timer::Resend => "again",
        })
    }
}

/// Commands for the worker. The bank's first branch also accepts `save`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Writes a checkpoint now.
    Save,
    /// Adds a set to the program's state. JSON has no set type, so the course's code can no longer save the state.
    UseSet,
    /// Installs a new version of the program, which runs from the next start.
    Upgrade,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "save" => Ok(Command::Save),
            "use-set" => Ok(Command::UseSet),
            "upgrade" => Ok(Command::Upgrade),
            _ => Err(format!(
                "there is no command `{text}`; the worker accepts `save`, `use-set` and `upgrade`"
            )),
        }
    }
}

/// The faults that are specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The process fails, but the machine stays up.
    Die,
    /// The wall clock is set back by this duration.
    ClockBack(Span),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        match text.split_once(' ') {
            Some(("clock-back", span)) => span.parse().map(Fault::ClockBack),
            None if text == "die" => Ok(Fault::Die),
            Some(_) | None => {
                Err(format!("this lab has no fault `{text}`; it has `die` and `clock-back 3600s`"))
            }
        }
    }
}
