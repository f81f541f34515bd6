//! The lab's node type, which dispatches events to the users, the guard and the versions.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, StepIndex, msg, tr};

use super::config::{Config, ToleranceMethod};
use super::guard::{Decision, Guard};
use super::message::{Command, Fault, Msg, Timer};
use super::programs::Program;
use super::rules::Rule;
use super::users::Users;
use super::version::Version;

pub const USERS: NodeId = NodeId::new('c', 1);
/// The node that queries the versions and decides which answer the users get.
pub const GUARD: NodeId = NodeId::new('g', 1);
pub const VERSIONS: [NodeId; 3] = [NodeId::new('v', 1), NodeId::new('v', 2), NodeId::new('v', 3)];

/// Returns the index of a version in [`VERSIONS`].
pub fn version_index(version: NodeId) -> usize {
    usize::from(version.number()) - 1
}

/// Returns the program that a version starts with.
pub fn initial_program(version: NodeId) -> Program {
    Program::ALL[version_index(version)]
}

#[derive(Clone, Debug)]
pub enum Node {
    Users(Users),
    Guard(Guard),
    Version(Version),
}

/// State that survives a crash: a version's program, and the simulation step in which its bugs were injected.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Durable(pub Option<(Program, Option<StepIndex>)>);

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;

    const TIMEOUTS: &'static [&'static str] = &["give-up", "wait"];
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(Durable(saved): Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me() {
            USERS => Node::Users(Users::start(cx)),
            GUARD => Node::Guard(Guard::new(cx.config().method())),
            version => {
                let (program, mistakes) = saved.unwrap_or((initial_program(version), None));
                Node::Version(Version::new(program, mistakes))
            }
        }
    }

    roles!(Users, Guard, Version);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (command, me.letter()) {
            (Command::Sort(_), 'c') | (Command::Mend, 'v') => Ok(()),
            (Command::Sort(_), _) => Err(tr!("{me} sends no requests; {USERS} does")),
            (Command::Mend, _) => Err(tr!("{me} has no program to fix; choose v1, v2 or v3")),
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            'v' => Ok(()),
            _ => Err(tr!("{me} does not sort; v1, v2 and v3 do")),
        }
    }

    fn is_dormant(_fault: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Users(users) => NodeView {
                role: msg!("users"),
                look: Look::Client,
                badge: msg!("field" => "answered"),
                fields: vec![Field::new(
                    "answered",
                    users.last_finished.as_ref().is_none_or(|last| last.answer.is_some()),
                )],
            },
            Node::Guard(guard) => NodeView {
                role: match guard.method {
                    ToleranceMethod::Vote => msg!("voter"),
                    ToleranceMethod::RecoveryBlock => msg!("recovery block"),
                },
                look: Look::Relay,
                badge: msg!("field" => "decision"),
                fields: vec![Field::new(
                    "decision",
                    match guard.decision {
                        Decision::Pending => "none yet",
                        Decision::Answer(_) => "an answer",
                        Decision::NoAnswer => "no answer",
                    },
                )],
            },
            Node::Version(version) => NodeView {
                role: msg!("version"),
                look: Look::Server,
                badge: msg!("field" => "sorts"),
                fields: vec![
                    Field::notable("sorts", version.program.sorting_technique()),
                    Field::notable("has mistakes", version.bugs_injected_at.is_some()),
                ],
            },
        }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        Some(match self {
            Node::Users(_) => vec![GUARD],
            Node::Guard(_) => VERSIONS.to_vec(),
            Node::Version(_) => Vec::new(),
        })
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
