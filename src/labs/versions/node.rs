//! The lab's node type, which dispatches events to the users, the guard and the versions.

use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, StepIndex};

use super::config::{Config, ToleranceMethod};
use super::guard::{Decision, Guard, VersionAttempt};
use super::message::{Command, Msg, Timer};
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
    /// A fault installs a program together with its bugs.
    type Fault = Program;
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

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::Users(users), Msg::Answer(number, answer)) => {
                users.on_answer(number, Some(answer), cx);
            }
            (Node::Users(users), Msg::Sorry(number)) => users.on_answer(number, None, cx),
            (Node::Guard(guard), Msg::Request(number, numbers)) => {
                guard.on_request(number, numbers, cx);
            }
            (Node::Guard(guard), Msg::Result(number, answer)) => {
                guard.on_result(from, number, VersionAttempt::Answered(answer), cx);
            }
            (Node::Guard(guard), Msg::Exception(number, left)) => {
                guard.on_result(from, number, VersionAttempt::Threw(left), cx);
            }
            (Node::Version(version), Msg::Sort { request, numbers, middle }) => {
                version.on_sort(request, numbers, middle, cx);
            }
            (_, msg) => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Users(users), Timer::Ask) => users.send_next_request(cx),
            (Node::Users(users), Timer::GiveUp) => users.on_timeout(cx),
            (Node::Guard(guard), Timer::Wait) => guard.on_timeout(cx),
            (Node::Version(version), Timer::Work) => version.finish_task(cx),
            (_, timer) => panic!("{} has no timer {timer}", cx.me()),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (self, command) {
            (Node::Users(users), Command::Sort(numbers)) => users.send_request(numbers, cx),
            (Node::Version(version), Command::Mend) => version.remove_bugs(cx),
            (_, command) => panic!("{} does not understand {command:?}", cx.me()),
        }
    }

    fn on_fault(&mut self, program: Program, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Version(version) => version.install_buggy_program(program, cx),
            Node::Users(_) | Node::Guard(_) => panic!("only versions have such a program"),
        }
    }

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (command, me.letter()) {
            (Command::Sort(_), 'c') | (Command::Mend, 'v') => Ok(()),
            (Command::Sort(_), _) => Err(format!("{me} sends no requests; {USERS} does")),
            (Command::Mend, _) => Err(format!("{me} has no program to fix; choose v1, v2 or v3")),
        }
    }

    fn accepts_fault(me: NodeId, _program: &Program) -> Result<(), String> {
        match me.letter() {
            'v' => Ok(()),
            _ => Err(format!("{me} does not sort; v1, v2 and v3 do")),
        }
    }

    fn is_dormant(_program: &Program) -> bool {
        true
    }

    /// Returns true for a version whose last answer was wrong. Such a version counts as impaired, so it is not a false
    /// alarm if the guard suspects that version.
    fn overloaded(&self) -> bool {
        matches!(self, Node::Version(version) if version.last_answer_was_wrong)
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Users(users) => NodeView {
                role: "users",
                look: Look::Client,
                badge: "answered",
                fields: vec![Field::new(
                    "answered",
                    users.last_finished.as_ref().is_none_or(|last| last.answer.is_some()),
                )],
            },
            Node::Guard(guard) => NodeView {
                role: match guard.method {
                    ToleranceMethod::Vote => "voter",
                    ToleranceMethod::RecoveryBlock => "recovery block",
                },
                look: Look::Relay,
                badge: "decision",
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
                role: "version",
                look: Look::Server,
                badge: "sorts",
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
