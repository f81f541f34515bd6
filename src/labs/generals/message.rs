//! What is sent, waited for, asked, and suffered.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, NodeId};

use super::council::{COMMANDER, GENERALS_MAX, Lie, Order, Plan, Said, Way};

/// An order, or a report of one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Msg {
    pub plan: Plan,
    /// Who has said it before the sender.
    pub way: Way,
    pub said: Said,
}

/// `attack`; or, from whom it was heard: `n1 said attack`, `n1 said to n3: attack`.
impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, speaker) in self.way.speakers().enumerate() {
            match place {
                0 => write!(f, "{speaker} said ")?,
                _ => write!(f, "to {speaker}: ")?,
            }
        }
        f.write_str(self.said.order.word())?;
        match (self.plan.signed, self.said.forged) {
            (false, _) => Ok(()),
            (true, false) => f.write_str(", signed"),
            (true, true) => f.write_str(", with a signature that does not fit"),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["ORDER", "REPORT"];

    fn kind(&self) -> &'static str {
        match self.way.length() {
            0 => "ORDER",
            _ => "REPORT",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The commander gives the next order.
    Order,
    /// All reports must be there.
    Decide,
    /// An order should have come long ago.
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
    /// Find out what would come of each lie that this general could tell, beside those who lie already.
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
                "no general can be asked `{text}`; it is `try-every-lie`, or `mend` to be loyal again"
            )),
        }
    }
}

/// From now on this general tells another one this, whatever it has heard.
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
                "a general cannot `{text}`; it can, as an example, `tell n2 retreat`, `attack` or `nothing`"
            )
        };
        let words: Vec<&str> = text.split_whitespace().collect();
        let ["tell", to, what] = words[..] else { return Err(wrong()) };
        let to: NodeId = to.parse()?;
        let lie = match what {
            "attack" => Lie::Order(Order::Attack),
            "retreat" => Lie::Order(Order::Retreat),
            "nothing" => Lie::Nothing,
            _ => return Err(wrong()),
        };
        if to == COMMANDER {
            return Err(format!("nobody reports to {COMMANDER}, who has given the order himself"));
        }
        let is_general = to.letter() == 'n' && usize::from(to.number()) <= GENERALS_MAX;
        is_general.then_some(Fault { to, lie }).ok_or_else(|| format!("{to} is no general"))
    }
}
