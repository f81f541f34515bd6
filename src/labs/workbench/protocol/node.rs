//! The kinds of nodes, with their timers, commands and faults.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use faultline_kit::{Syntax, roles};
use faultline_sim::{Cx, NodeId, NodeView, Panel, Ppm, Protocol, SharedVec, Span, tr};

use super::client::Client;
use super::computer::Computer;
use super::config::Config;
use super::database::TransactionLog;
use super::message::{Msg, PlainValue};
use super::payments::{Charge, PaymentService};
use super::rules::Rule;
use super::user::User;

/// ID prefix of the nodes that run the program.
pub const COMPUTER_PREFIX: char = 'n';
pub const USER_PREFIX: char = 'c';
pub const PAYMENT_SERVICE: NodeId = NodeId::new('s', 1);

/// A node of the lab. Only a computer runs Python: users, clients and the payment service are written in Rust, so that
/// a program cannot change how it is checked.
#[derive(Clone, Debug)]
pub enum Node {
    Computer(Box<Computer>),
    User(User),
    Payments(PaymentService),
    Client(Client),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A sleep has ended, or a call has timed out.
    Wake,
    /// Set by `signal.alarm`.
    Alarm,
    /// Set by `set_timer`.
    Named(TimerName),
    /// A message that the node has sent to itself is due.
    Loopback,
    /// A `save` that followed a `send` reaches the disk.
    Saved,
}

/// The name of a program's timer, stored inline because timers are `Copy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimerName {
    bytes: [u8; TimerName::LENGTH_MAX],
    length: u8,
}

impl TimerName {
    const LENGTH_MAX: usize = 40;

    pub fn new(name: &str) -> Result<TimerName, String> {
        if !(1..=Self::LENGTH_MAX).contains(&name.len()) {
            return Err(format!(
                "the name of a timer has 1 to {} ASCII characters",
                Self::LENGTH_MAX
            ));
        }
        let mut bytes = [0; Self::LENGTH_MAX];
        bytes[..name.len()].copy_from_slice(name.as_bytes());
        Ok(TimerName { bytes, length: name.len() as u8 })
    }

    pub fn as_str(&self) -> &str {
        str::from_utf8(&self.bytes[..usize::from(self.length)])
            .expect("it was copied from a string")
    }
}

/// The lab's commands.
#[derive(Clone, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Pass a word to the program's receive(): `ask elect` starts an election.
    #[syntax("ask WORD")]
    Ask(String),
    /// The user sends an order that can never be paid.
    #[syntax("order invalid")]
    OrderInvalid,
    /// The payment service works again.
    Mend,
}

/// The lab's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// This share of the calls to the payment service fails, evenly spread, until it is repaired. Example: 80%.
    #[syntax("failing SHARE")]
    Failing(Ppm),
    /// The node's time.time() jumps back, as when its clock is set. time.monotonic() does not.
    #[syntax("clock-back SPAN")]
    ClockBack(Span),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Disk {
    /// The value that the program last passed to `save`.
    pub saved_value: Option<PlainValue>,
    /// The charges of the payment service.
    pub charges: SharedVec<Charge>,
    /// The log of a participant's database.
    pub transaction_log: TransactionLog,
    /// For each client, the id of the newest request that this node has received, kept to discard duplicates.
    pub newest_requests: Rc<BTreeMap<NodeId, u64>>,
}

pub type Context<'a, 'b> = &'a mut Cx<'b, Node>;

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Disk;
    type Rule = Rule;

    fn start(disk: Disk, cx: Context<'_, '_>) -> Node {
        match cx.me().letter() {
            COMPUTER_PREFIX => Node::Computer(Box::new(Computer::start(disk, cx))),
            USER_PREFIX if cx.config().class.has_workload() => Node::Client(Client::start(cx)),
            USER_PREFIX => Node::User(User::start(cx)),
            _ => Node::Payments(PaymentService::start(disk.charges)),
        }
    }

    roles!(Computer, User, Payments, Client);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match command {
            Command::Ask(_) if me.letter() != COMPUTER_PREFIX => Err(tr!("{me} runs no program")),
            Command::OrderInvalid if me.letter() != USER_PREFIX => Err(tr!("{me} is not a user")),
            Command::Mend if me != PAYMENT_SERVICE => Err(tr!("{me} is not the payment service")),
            Command::Ask(_) | Command::OrderInvalid | Command::Mend => Ok(()),
        }
    }

    fn accepts_fault(me: NodeId, fault: &Fault) -> Result<(), String> {
        match fault {
            Fault::Failing(_) if me != PAYMENT_SERVICE => {
                Err(tr!("{me} is not the payment service"))
            }
            Fault::ClockBack(_) if me.letter() != COMPUTER_PREFIX => {
                Err(tr!("{me} runs no program"))
            }
            Fault::Failing(_) | Fault::ClockBack(_) => Ok(()),
        }
    }

    fn can_harm(command: &Command) -> bool {
        matches!(command, Command::Ask(_))
    }

    fn is_latent(fault: &Fault) -> bool {
        matches!(fault, Fault::Failing(_))
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Computer(computer) => computer.view(),
            Node::User(user) => user.view(),
            Node::Client(client) => client.view(),
            Node::Payments(payments) => payments.view(),
        }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        match self {
            Node::User(user) => Some(vec![user.shop]),
            Node::Computer(_) | Node::Payments(_) | Node::Client(_) => None,
        }
    }

    fn panels(&self) -> Vec<Panel> {
        self.computer().map(Computer::position_panel).into_iter().collect()
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        // A mutation variant forces the Bully class regardless of the `class` parameter. Setting a parameter must
        // therefore not change the class that is in use.
        let class = config.class;
        config.set(name, value)?;
        config.class = class;
        Ok(())
    }
}

impl Node {
    pub fn computer(&self) -> Option<&Computer> {
        match self {
            Node::Computer(computer) => Some(computer),
            _ => None,
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Wake => f.write_str("wake"),
            Timer::Alarm => f.write_str("alarm"),
            Timer::Saved => f.write_str("disk-write"),
            Timer::Loopback => f.write_str("message-to-itself"),
            // Scripts refer to a timer by a single word, so replace whitespace with hyphens.
            Timer::Named(name) => f.write_str(&name.as_str().replace(char::is_whitespace, "-")),
        }
    }
}
