//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
use faultline_sim::{Message, Span, tr};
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
            Msg::Result(piece) => MessageLabel::request(Topic::Work, tr!("Result {piece}")),
            Msg::Sequenced { payload, .. } => match payload {
                ChannelMsg::Money(amount) => {
                    MessageLabel::request(Topic::Work, format!("${amount}"))
                }
                ChannelMsg::Marker { .. } => MessageLabel::request(Topic::Election, tr!("Marker")),
                ChannelMsg::Saved(_) => MessageLabel::reply(Topic::Election, tr!("Saved")),
                ChannelMsg::RollBack(_) => MessageLabel::request(Topic::Election, tr!("Roll back")),
            },
            Msg::Ack { .. } => MessageLabel::reply(Topic::Routine, tr!("OK")),
            Msg::Help { .. } => MessageLabel::request(Topic::Election, tr!("I lost memory")),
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

/// The lab's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Write a checkpoint now, or take a snapshot of the bank.
    Save,
    /// The program adds a set to its state, which JSON cannot store.
    UseSet,
    /// After its next start, a new version of the program runs, which counts its work in another unit.
    Upgrade,
}

/// The lab's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The process fails. The machine stays up and restarts it.
    Die,
    /// The wall clock is set back by this time.
    #[syntax("clock-back SPAN")]
    ClockBack(Span),
}
