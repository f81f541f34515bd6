//! The lab's node type, which dispatches events to the coordinator and the banks.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, msg, tr};

use super::bank::{Account, Bank};
use super::config::Config;
use super::coordinator::{Coordinator, Journal};
use super::message::{COORDINATOR, Command, Fault, Msg, Timer, bank_index};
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
