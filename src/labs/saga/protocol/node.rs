//! The lab's node type, which dispatches events to the transfer service and the steps.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, msg, tr};

use super::config::Config;
use super::coordinator::{Coordinator, Journal, TransferPhase};
use super::message::{ANNAS_BANK, BENS_BANK, COORDINATOR, Command, Fault, Msg, Timer};
use super::rules::Rule;
use super::step::{Step, StepRecord, StepState};

#[derive(Clone, Debug)]
pub enum Node {
    Coordinator(Coordinator),
    Step(Step),
}

/// State that survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Nothing,
    Journal(Journal),
    Step(StepRecord),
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
        match (cx.me(), durable) {
            (COORDINATOR, Durable::Journal(it)) => {
                Node::Coordinator(Coordinator::start(Some(it), cx))
            }
            (COORDINATOR, _) => Node::Coordinator(Coordinator::start(None, cx)),
            (_, Durable::Step(record)) => Node::Step(Step::start(Some(record), cx)),
            (_, _) => Node::Step(Step::start(None, cx)),
        }
    }

    roles!(Coordinator, Step);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match command {
            Command::Transfer if me == COORDINATOR => Ok(()),
            Command::Transfer => Err(tr!("{me} starts no transfers; {COORDINATOR} does")),
            Command::Spend if me == ANNAS_BANK || me == BENS_BANK => Ok(()),
            Command::Spend => Err(tr!("{me} has no account; {ANNAS_BANK} and {BENS_BANK} do")),
            Command::Mend if me != COORDINATOR => Ok(()),
            Command::Mend => Err(tr!("{me} refuses nothing; only steps do")),
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me {
            COORDINATOR => Err(tr!("{me} executes no steps; s1 to s4 do")),
            _ => Ok(()),
        }
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Coordinator(coordinator) => {
                let Journal { transfer_number: transfer, phase, step_index: step } =
                    coordinator.journal;
                NodeView {
                    role: match phase {
                        TransferPhase::Undone | TransferPhase::Committed => {
                            msg!("transfer service, idle")
                        }
                        TransferPhase::Executing => msg!("transfer service, doing"),
                        TransferPhase::Undoing => msg!("transfer service, undoing"),
                        TransferPhase::Confirming => msg!("transfer service, confirming"),
                        TransferPhase::AwaitingOutcome => msg!("transfer service, waiting"),
                    },
                    look: Look::Relay,
                    badge: msg!("field" => "transfer"),
                    fields: vec![
                        Field::notable("transfer", transfer),
                        Field::new("step", step as u64 + 1),
                    ],
                }
            }
            Node::Step(step) => {
                let StepRecord { balance: money, transfer_number: transfer, state, .. } =
                    step.record;
                NodeView {
                    role: msg!("step"),
                    look: Look::Store,
                    badge: if money > 0 { "money" } else { "transfer" },
                    fields: vec![
                        Field::notable("money", money),
                        Field::new("transfer", transfer),
                        Field::new(
                            "state",
                            match state {
                                StepState::NotRequested => "not asked",
                                StepState::Refused => "refused",
                                StepState::Done => "done",
                                StepState::Undone => "undone",
                                StepState::Confirmed => "done for good",
                            },
                        ),
                    ],
                }
            }
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
