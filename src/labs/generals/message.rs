//! Messages, timers, commands and faults.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, NodeId};

use super::battle::{
    BattleSettings, COMMANDER, GENERALS_MAX, Lie, Order, OrderStatement, RelayPath,
};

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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Try every lie that this general could tell together with the existing traitors.
    TryEveryLie,
    /// Tell the truth from now on.
    Mend,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "try-every-lie" => Ok(Command::TryEveryLie),
            "mend" => Ok(Command::Mend),
            _ => Err(format!(
                "`{text}` is not a command; use `try-every-lie`, or `mend` to make a general loyal again"
            )),
        }
    }
}

/// Makes a general tell `to` this lie from now on, regardless of what it has heard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault {
    pub to: NodeId,
    pub lie: Lie,
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let wrong = || {
            format!(
                "`{text}` is not a fault; use, for example, `tell n2 retreat`, `tell n2 attack` or `tell n2 nothing`"
            )
        };
        let words: Vec<&str> = text.split_whitespace().collect();
        let ["tell", to, what] = words[..] else { return Err(wrong()) };
        let to: NodeId = to.parse()?;
        let lie = match what {
            "attack" => Lie::Order(Order::Attack),
            "retreat" => Lie::Order(Order::Retreat),
            "nothing" => Lie::Silence,
            _ => return Err(wrong()),
        };
        if to == COMMANDER {
            return Err(format!(
                "nobody reports to the commander {COMMANDER}; name another general"
            ));
        }
        let is_general = to.letter() == 'n' && usize::from(to.number()) <= GENERALS_MAX;
        is_general.then_some(Fault { to, lie }).ok_or_else(|| format!("{to} is not a general"))
    }
}
