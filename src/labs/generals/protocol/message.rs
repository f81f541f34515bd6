//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
use faultline_sim::{Message, MessageLabel, NodeId, Topic, tr};

use super::battle::{BattleSettings, COMMANDER, GENERALS_MAX, Lie, OrderStatement, RelayPath};

/// An order from the commander, or another general's report of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Msg {
    pub settings: BattleSettings,
    /// The generals who relayed the order before the sender.
    pub path: RelayPath,
    pub statement: OrderStatement,
}

/// Formats an order as `attack`, and a report as `n1 said attack` or `n1 said to n3: attack`.
impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, speaker) in self.path.speakers().enumerate() {
            match index {
                0 => write!(f, "{speaker} said ")?,
                _ => write!(f, "to {speaker}: ")?,
            }
        }

        f.write_str(self.statement.order.as_str())?;
        match (self.settings.uses_signatures, self.statement.is_forged) {
            (false, _) => Ok(()),
            (true, false) => f.write_str(", signed"),
            (true, true) => f.write_str(", with an invalid signature"),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["ORDER", "REPORT"];

    fn kind(&self) -> &'static str {
        match self.path.length() {
            0 => "ORDER",
            _ => "REPORT",
        }
    }

    /// In other labs, an order is a purchase, which translates differently.
    fn label(&self) -> Option<MessageLabel> {
        let label = || MessageLabel::request(Topic::Work, tr!("military command" => "Order"));
        (self.path.length() == 0).then(label)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The commander's next order is due.
    Order,
    /// The deadline for reports has passed.
    Decide,
    /// No order has arrived for too long.
    Overdue,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Order => "order",
            Timer::Decide => "decide",
            Timer::Overdue => "overdue",
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Simulate a battle for every lie that this general and the existing traitors could tell.
    TryEveryLie,
    /// Make the general tell the truth from now on.
    Mend,
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(check = check_receiver)]
pub enum Fault {
    /// From now on, tell another general this, regardless of the true order.
    #[syntax("tell NODE attack|retreat|nothing")]
    Tell { to: NodeId, lie: Lie },
}

fn check_receiver(&Fault::Tell { to, .. }: &Fault) -> Result<(), String> {
    if to == COMMANDER {
        return Err(tr!("nobody reports to the commander {COMMANDER}; name another general"));
    }
    let is_general = to.is_member() && usize::from(to.number()) <= GENERALS_MAX;
    is_general.then_some(()).ok_or_else(|| tr!("{to} is not a general"))
}
