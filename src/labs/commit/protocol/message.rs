//! The nodes' ids, and their messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
use faultline_sim::language::translate;
use faultline_sim::{Message, MessageLabel, NodeId, Topic, msg};

/// The ids are those of the saga lab, so that one script runs in both.
pub const COORDINATOR: NodeId = NodeId::new('o', 1);
/// Anna's bank and Ben's bank.
pub const BANKS: [NodeId; 2] = [NodeId::new('s', 2), NodeId::new('s', 3)];

pub fn bank_index(bank: NodeId) -> usize {
    usize::from(bank == BANKS[1])
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    Commit,
    Abort,
}

/// What a node that does not know the decision says about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stance {
    Waiting,
    Precommitted,
    /// The node reports no state, and will never announce a decision that it has made alone.
    Passive,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Prepare,
    Yes,
    No,
    Precommit,
    Ready,
    Decided(Decision),
    Ack,
    Ask(Stance),
    Unsure(Stance),
}

pub const COMMIT: Kind = Kind::Decided(Decision::Commit);
pub const ABORT: Kind = Kind::Decided(Decision::Abort);

impl Kind {
    pub fn name(self) -> &'static str {
        self.words().0
    }

    /// Returns the name in scripts, and the label on the stage.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Kind::Prepare => ("PREPARE", msg!("Can you?")),
            Kind::Yes => ("YES", msg!("Yes")),
            Kind::No => ("NO", msg!("No")),
            Kind::Precommit => ("PRECOMMIT", msg!("Precommit")),
            Kind::Ready => ("READY", msg!("Ready")),
            COMMIT => ("COMMIT", msg!("Commit")),
            ABORT => ("ABORT", msg!("Abort")),
            Kind::Ack => ("ACK", msg!("Received")),
            Kind::Ask(_) => ("ASK", msg!("Do you know?")),
            Kind::Unsure(_) => ("UNSURE", msg!("I don't know")),
        }
    }

    pub fn label(self) -> &'static str {
        translate(self.words().1)
    }

    pub fn about(self, transfer: u64) -> Msg {
        Msg { kind: self, transfer }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Msg {
    pub kind: Kind,
    pub transfer: u64,
}

impl Msg {
    pub fn reports_precommit(self) -> bool {
        matches!(self.kind, Kind::Ask(Stance::Precommitted) | Kind::Unsure(Stance::Precommitted))
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] =
        &["PREPARE", "YES", "NO", "PRECOMMIT", "READY", "COMMIT", "ABORT", "ACK", "ASK", "UNSURE"];

    fn kind(&self) -> &'static str {
        self.kind.name()
    }

    fn label(&self) -> Option<MessageLabel> {
        let is_reply =
            matches!(self.kind, Kind::Yes | Kind::No | Kind::Ready | Kind::Ack | Kind::Unsure(_));
        Some(MessageLabel { is_reply, ..MessageLabel::request(Topic::Work, self.kind.label()) })
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.kind {
            _ if self.reports_precommit() => write!(f, "transfer {}, precommitted", self.transfer),
            Kind::Ask(Stance::Passive) | Kind::Unsure(Stance::Passive) => {
                write!(f, "transfer {}, no state", self.transfer)
            }
            _ => write!(f, "transfer {}", self.transfer),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next transfer begins.
    Next,
    /// The coordinator tells the next bank.
    Send,
    Timeout,
    Guess,
    /// The bank attends to its customer.
    Read,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Next => "next",
            Timer::Send => "send",
            Timer::Timeout => "timeout",
            Timer::Guess => "guess",
            Timer::Read => "read",
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Start a transfer now, unless one is running.
    Transfer,
    /// Stop refusing transfers, or cancel a planned crash.
    Mend,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// Vote no on every transfer.
    Refuse,
    /// If the account is locked, abort without knowing the decision.
    GuessAbort,
    /// If the account is locked, commit without knowing the decision.
    GuessCommit,
    /// Crash when the next vote ends, before telling any bank the result.
    CrashAfterVotes,
}
