//! The lab's node type, which dispatches events to the coordinator and the banks.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, World, msg, tr};

use super::bank::{Account, Bank};
use super::config::Config;
use super::coordinator::{Coordinator, Journal};
use super::message::{BANKS, COORDINATOR, Command, Fault, Msg, Timer, bank_index};
use super::rules::Rule;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Coordinator(Coordinator),
    Bank(Bank),
}

/// State that survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Durable {
    #[default]
    Empty,
    Journal(Journal),
    Account(Account),
}

impl Durable {
    pub fn journal(self) -> Journal {
        if let Durable::Journal(journal) = self { journal } else { Journal::default() }
    }

    pub fn account(self, bank: usize) -> Account {
        if let Durable::Account(account) = self { account } else { Account::new(bank) }
    }
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me() {
            COORDINATOR => Node::Coordinator(Coordinator::start(durable.journal(), cx)),
            bank => Node::Bank(Bank::start(durable.account(bank_index(bank)), cx)),
        }
    }

    roles!(Coordinator, Bank);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (command, me == COORDINATOR) {
            (Command::Transfer, false) => Err(tr!("{me} starts no transfers; o1 does")),
            _ => Ok(()),
        }
    }

    fn accepts_fault(me: NodeId, fault: &Fault) -> Result<(), String> {
        match (fault, me == COORDINATOR) {
            (Fault::Refuse | Fault::GuessAbort | Fault::GuessCommit, true) => {
                Err(tr!("{me} has no account; s2 and s3 do"))
            }
            (Fault::CrashAfterVotes, false) => Err(tr!("{me} collects no votes; o1 does")),
            _ => Ok(()),
        }
    }

    fn is_latent(fault: &Fault) -> bool {
        matches!(fault, Fault::Refuse | Fault::CrashAfterVotes)
    }

    fn is_network_manual(config: &Config) -> bool {
        config.is_manual
    }

    fn is_request_timer(name: &str) -> bool {
        [Timer::Next, Timer::Read].iter().any(|it| it.to_string() == name)
    }

    fn timer_label(timer: Timer) -> Option<&'static str> {
        Some(match timer {
            Timer::Next => tr!("Start a transfer"),
            Timer::Send => tr!("Tell the next bank"),
            Timer::Timeout => tr!("Time out"),
            Timer::Guess => tr!("Guess the decision"),
            Timer::Read => tr!("Let the customer read"),
        })
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Coordinator(Coordinator { transfer, phase, .. }) => {
                let fields =
                    vec![Field::new("transfer", *transfer), Field::notable("phase", phase.word())];
                NodeView {
                    role: msg!("coordinator"),
                    look: Look::Relay,
                    badge: msg!("field" => "transfer"),
                    fields,
                }
            }
            Node::Bank(Bank { account, .. }) => {
                let fields = vec![
                    Field::notable("money", account.balance),
                    Field::new("transfer", account.transfer),
                    Field::notable("state", account.state.word()),
                ];
                NodeView {
                    role: msg!("bank"),
                    look: Look::Store,
                    badge: msg!("field" => "money"),
                    fields,
                }
            }
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

/// Returns the coordinator, unless it is down.
pub fn coordinator(world: &World<Node>) -> Option<&Coordinator> {
    if let Node::Coordinator(it) = world.node(COORDINATOR)? { Some(it) } else { None }
}

/// Returns a bank, unless it is down.
pub fn bank(world: &World<Node>, index: usize) -> Option<&Bank> {
    if let Node::Bank(it) = world.node(BANKS[index])? { Some(it) } else { None }
}

pub fn disk(world: &World<Node>, node: NodeId) -> Durable {
    world.durable(node).copied().unwrap_or_default()
}

/// Returns both accounts. That of a crashed bank is read from its disk.
pub fn accounts(world: &World<Node>) -> [Account; 2] {
    [0, 1].map(|index| {
        bank(world, index).map_or_else(|| disk(world, BANKS[index]).account(index), |it| it.account)
    })
}

pub fn total_money(world: &World<Node>) -> u64 {
    accounts(world).iter().map(|it| it.balance).sum()
}
