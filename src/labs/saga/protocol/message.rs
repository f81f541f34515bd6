//! Messages, timers, commands and faults, and the assignment of steps to nodes.

use std::fmt;

use faultline_kit::Syntax;
use faultline_sim::{Message, NodeId};

/// Number of steps in a transfer: record the transfer, debit the payer, credit the payee, and check for fraud.
pub const STEP_COUNT: usize = 4;

/// Amount of each transfer.
pub const TRANSFER_AMOUNT: u64 = 30;

pub const COORDINATOR: NodeId = NodeId::new('o', 1);
pub const ANNAS_BANK: NodeId = NodeId::new('s', 2);
pub const BENS_BANK: NodeId = NodeId::new('s', 3);

/// Returns the node that carries out a step of a transfer. Anna pays in odd-numbered transfers, and Ben pays in
/// even-numbered transfers.
pub fn node_for_step(step: usize, transfer: u64) -> NodeId {
    let anna_pays = transfer % 2 == 1;
    match (step, anna_pays) {
        (1, true) | (2, false) => ANNAS_BANK,
        (1, false) | (2, true) => BENS_BANK,
        _ => NodeId::new('s', step as u8 + 1),
    }
}

/// Returns the step that `node` carries out in a transfer.
pub fn step_for_node(node: NodeId, transfer: u64) -> usize {
    (0..STEP_COUNT).find(|step| node_for_step(*step, transfer) == node).unwrap_or_default()
}

/// The operation requested of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    Do,
    Undo,
    /// Tells the step that the transfer is final and will not be undone.
    Confirm,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    Ask(Operation, u64),
    /// The reply to `Ask`. Holds the request's operation and transfer number, and whether the operation succeeded.
    Answer(Operation, u64, bool),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Msg::Ask(_, transfer) | Msg::Answer(_, transfer, _)) = self;
        write!(f, "transfer {transfer}")
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] =
        &["DO", "DONE", "NO", "UNDO", "UNDONE", "CANNOT", "CONFIRM", "CONFIRMED"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Ask(Operation::Do, _) => "DO",
            Msg::Answer(Operation::Do, _, true) => "DONE",
            Msg::Answer(Operation::Do, _, false) => "NO",
            Msg::Ask(Operation::Undo, _) => "UNDO",
            Msg::Answer(Operation::Undo, _, true) => "UNDONE",
            Msg::Answer(Operation::Undo, _, false) => "CANNOT",
            Msg::Ask(Operation::Confirm, _) => "CONFIRM",
            Msg::Answer(Operation::Confirm, ..) => "CONFIRMED",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next transfer begins.
    Next,
    /// A request times out, and is retried or abandoned.
    Answer,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Next => "next",
            Timer::Answer => "answer",
        })
    }
}

/// The lab's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Start a transfer now.
    Transfer,
    /// The owner of the account spends $30.
    Spend,
    /// Stop refusing requests, and refund what was spent.
    Mend,
}

/// The lab's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// Refuse every requested step.
    Refuse,
    /// Refuse every undo.
    RefuseUndo,
}
