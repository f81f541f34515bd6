//! The lab's checks. Every program must keep running and satisfy its own invariants; the other checks depend on its
//! class.

mod attempts;
mod broadcast;
mod calls;
mod commit;
mod console;
mod election;
mod invariants;
mod monitor;
mod readings;
mod retries;
mod store;
mod workload;

use faultline_kit::Definition;
use faultline_sim::linearizability::{ClientHistory, RequestRecord, Store};
use faultline_sim::program::{Interpreter, ProgramError, ProgramState};
use faultline_sim::stage::Stage;
use faultline_sim::view::SceneNode;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, Message, NodeCaption,
    NodeId, Outcome, Phrase, RequestLog, Service, Span, Spec, Stopwatch, Time, World, msg, phrase,
    tr,
};

use crate::protocol::computer::Computer;
use crate::protocol::config::{CheckStrictness, ProgramClass};
use crate::protocol::message::Msg;
use crate::protocol::node::Node;
use crate::protocol::variants::is_course_program;
use calls::ServiceCallChecker;
use console::Console;
use election::ElectionChecker;
use invariants::ProgramInvariants;
use monitor::HeartbeatMonitorChecker;
pub use readings::READINGS;
use workload::WorkloadChecker;

/// Bytes of program memory per unit of snapshot weight. One unit corresponds to one stored message.
const BYTES_PER_SNAPSHOT_WEIGHT: usize = 256;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "runs-on",
        means: "No program ends with an error, or exceeds its limits of work and memory.",
    },
    Definition {
        name: "never-follows-lower",
        means: "With the Bully election, no node follows one with a lower number than its own.",
    },
    Definition {
        name: "one-leader-a-term",
        means: "With Raft, no two nodes lead in the same term.",
    },
    Definition {
        name: "closes-after-probe",
        means: "An open breaker becomes half-open before it closes. With thorough checks, its trial call must succeed.",
    },
    Definition { name: "one-probe", means: "A half-open breaker lets one call through at a time." },
    Definition { name: "charged-once", means: "With retries, no order is charged twice." },
    Definition {
        name: "one-recovery",
        means: "Only one recovery starts each time a worker goes silent. With thorough checks, even if the monitor restarts.",
    },
    Definition {
        name: "elected-by-majority",
        means: "With Raft and strict checks, a new leader has heard from a majority in its term.",
    },
    Definition {
        name: "true-state",
        means: "With strict checks, a breaker shows its state, makes no calls while open, and refuses nothing while closed.",
    },
    Definition {
        name: "valid-reads",
        means: "A read returns only values that were broadcast, and each only once.",
    },
    Definition {
        name: "atomic",
        means: "A transaction commits only if every participant has prepared it, and never both commits and aborts.",
    },
    Definition {
        name: "linearizable",
        means: "Every answer of the store fits one order of all operations that respects real time.",
    },
    Definition {
        name: "own-invariant",
        means: "The program's own functions `invariant` and `invariant_…` hold.",
    },
];

/// Returns the names of a class's goals and invariants. The first name is the main goal.
fn class_goals_and_invariants(class: ProgramClass) -> &'static [&'static str] {
    match class {
        ProgramClass::Bully => &["agreed", "two-lead", "never-follows-lower"],
        ProgramClass::Raft => &["agreed", "two-lead", "one-leader-a-term"],
        ProgramClass::Breaker => &["served", "open", "spared", "closes-after-probe", "one-probe"],
        ProgramClass::Retry => &["served", "spared", "invalid-once", "charged-once"],
        ProgramClass::Heartbeat => &["covered", "one-recovery"],
        ProgramClass::Broadcast => &["served", "available", "delivered", "valid-reads"],
        ProgramClass::Commit => &["served", "available", "settled", "atomic"],
        ProgramClass::Store => &["served", "available", "linearizable"],
        ProgramClass::Custom => &["working"],
    }
}

/// Describes a run in which a program of this class has never done its job.
fn describe_idleness(class: ProgramClass) -> Option<&'static str> {
    Some(match class {
        ProgramClass::Bully | ProgramClass::Raft => {
            // Translators: words in straight quotes are values in a Python program, and stay English.
            tr!("no node ever showed itself as the \"leader\"")
        }
        ProgramClass::Breaker | ProgramClass::Retry => tr!("no user ever got a receipt from s1"),
        ProgramClass::Heartbeat => tr!("n1 never sent RECOVER, although a worker crashed"),
        ProgramClass::Broadcast => tr!("no node ever answered a broadcast with \"ok\""),
        ProgramClass::Commit => tr!("n1 never answered a transaction with \"committed\""),
        ProgramClass::Store => tr!("no node ever answered a put with \"ok\""),
        ProgramClass::Custom => return None,
    })
}

/// The checks that are specific to one class of program. [`Spec`] delegates to them.
pub trait ClassChecker {
    /// Returns every invariant that the last step violates.
    fn observe(&mut self, world: &World<Node>) -> Vec<Broken>;
    fn current_error(&self, world: &World<Node>) -> Option<Phrase>;
    fn audience(&self, _world: &World<Node>) -> Audience {
        Audience::Dependents
    }
    fn record(&self, world: &World<Node>, log: &mut RequestLog) {
        log.sample(self.service(world), Outcome::Unanswered);
    }
    fn service(&self, _world: &World<Node>) -> Service {
        Service { users: "users", failing: 0, total: 0, failed: false, unmet_need: None }
    }
    /// Returns whether the class's main goal holds.
    fn is_working(&self, world: &World<Node>) -> bool;
    /// Returns whether the program has done its job at least once. Until it has, it is safe only because it is idle.
    fn has_served(&self, world: &World<Node>) -> bool;
    /// Explains to the program's author why `condition` is false. The condition is a goal, or `not` and a goal. The text
    /// stays the same while the reason does, so that an assignment can report it once.
    fn explain(&self, _condition: &str, _world: &World<Node>) -> Option<String> {
        None
    }
    /// Returns a mistake that the editor shows as a node's warning.
    fn warning(&self, _world: &World<Node>) -> Option<(NodeId, ProgramError)> {
        None
    }
    fn store(&self) -> Option<&Store<char>> {
        None
    }

    fn beliefs(&self, _world: &World<Node>, _node: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn stage(&self, _world: &World<Node>) -> Stage {
        Stage::default()
    }
}

/// The checker for `class=custom`, which only requires that the programs keep running.
#[derive(Clone)]
pub struct CustomClassChecker;

impl ClassChecker for CustomClassChecker {
    fn observe(&mut self, _: &World<Node>) -> Vec<Broken> {
        Vec::new()
    }

    fn current_error(&self, _: &World<Node>) -> Option<Phrase> {
        None
    }

    fn service(&self, world: &World<Node>) -> Service {
        let failing = awake_computers(world).filter(|(_, it)| !it.is_running()).count() as u32;
        Service {
            users: msg!("programs"),
            failing,
            total: awake_computers(world).count() as u32,
            failed: failing > 0,
            unmet_need: Some(msg!("not every program is running")),
        }
    }

    fn is_working(&self, world: &World<Node>) -> bool {
        live_computers(world).all(|(_, it)| it.is_running())
    }

    fn has_served(&self, _: &World<Node>) -> bool {
        true
    }
}

#[derive(Clone)]
enum AnyClassChecker {
    Election(ElectionChecker),
    Calls(ServiceCallChecker),
    Monitor(HeartbeatMonitorChecker),
    Workload(WorkloadChecker),
    Custom(CustomClassChecker),
}

/// Observer of a run, which applies the checks of the program's class and the program's own invariants.
#[derive(Clone)]
pub struct WorkbenchSpec {
    class_checker: AnyClassChecker,
    pub invariants: ProgramInvariants,
    assignment_invariants: ProgramInvariants,
    console: Console,
    /// The invariants that the last step violated for the first time.
    new_violations: Vec<Broken>,
    reported_invariants: Vec<&'static str>,
    /// The time during which no running node considered itself the leader, once one has done so.
    leaderless: Option<Stopwatch>,
}

impl WorkbenchSpec {
    pub fn class_checker(&self) -> &dyn ClassChecker {
        match &self.class_checker {
            AnyClassChecker::Election(judge) => judge,
            AnyClassChecker::Calls(judge) => judge,
            AnyClassChecker::Monitor(judge) => judge,
            AnyClassChecker::Workload(judge) => judge,
            AnyClassChecker::Custom(judge) => judge,
        }
    }

    pub fn election(&self) -> Option<&ElectionChecker> {
        if let AnyClassChecker::Election(it) = &self.class_checker { Some(it) } else { None }
    }

    fn calls(&self) -> Option<&ServiceCallChecker> {
        if let AnyClassChecker::Calls(it) = &self.class_checker { Some(it) } else { None }
    }

    pub fn monitor(&self) -> Option<&HeartbeatMonitorChecker> {
        if let AnyClassChecker::Monitor(it) = &self.class_checker { Some(it) } else { None }
    }

    pub fn workload(&self) -> Option<&WorkloadChecker> {
        if let AnyClassChecker::Workload(it) = &self.class_checker { Some(it) } else { None }
    }

    fn track_leaderless(&mut self, world: &World<Node>) {
        let has_leader = world.nodes().any(|(_, condition, node)| {
            condition == Condition::Up && node.computer().is_some_and(Computer::is_shown_as_leader)
        });
        if has_leader || self.leaderless.is_some() {
            self.leaderless.get_or_insert_default().set_running(!has_leader, world.now());
        }
    }
}

impl Spec<Node> for WorkbenchSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("leader", FieldType::Nodes),
        ("term", FieldType::Number),
        ("last request", FieldType::Words(&["none", "served", "failed"])),
        ("last order", FieldType::Words(&["none", "served", "failed"])),
    ];

    fn new(world: &World<Node>) -> WorkbenchSpec {
        let class_checker = match world.config().class {
            ProgramClass::Bully | ProgramClass::Raft => {
                AnyClassChecker::Election(ElectionChecker::default())
            }
            ProgramClass::Breaker | ProgramClass::Retry => {
                AnyClassChecker::Calls(ServiceCallChecker::default())
            }
            ProgramClass::Heartbeat => AnyClassChecker::Monitor(HeartbeatMonitorChecker::default()),
            ProgramClass::Custom => AnyClassChecker::Custom(CustomClassChecker),
            class => AnyClassChecker::Workload(WorkloadChecker::new(class)),
        };

        let invariants = ProgramInvariants::of_learner(world);
        WorkbenchSpec {
            class_checker,
            invariants,
            assignment_invariants: ProgramInvariants::of_assignment(world),
            console: Console::default(),
            new_violations: Vec::new(),
            reported_invariants: Vec::new(),
            leaderless: None,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.console.observe(world);
        self.track_leaderless(world);
        let stopped = last_step_computer(world).and_then(|(me, computer)| {
            Some(Broken {
                invariant: "runs-on",
                why: phrase!("{me} stopped: {error}", error = computer.error()?.to_string()),
            })
        });
        let of_class = match &mut self.class_checker {
            AnyClassChecker::Election(judge) => judge.observe(world),
            AnyClassChecker::Calls(judge) => judge.observe(world),
            AnyClassChecker::Monitor(judge) => judge.observe(world),
            AnyClassChecker::Workload(judge) => judge.observe(world),
            AnyClassChecker::Custom(judge) => judge.observe(world),
        };
        let assigned = self.assignment_invariants.observe(world).err().map(|broken| {
            // Translators: {error} is in English, and begins like "line 12: ".
            let why = phrase!(
                "an invariant of the starting program fails, in its {error}",
                error = broken.why
            );
            Broken { why, ..broken }
        });
        let of_learner = self.invariants.observe(world).err();

        self.new_violations.clear();
        for broken in stopped.into_iter().chain(of_class).chain(of_learner).chain(assigned) {
            if !self.reported_invariants.contains(&broken.invariant) {
                self.reported_invariants.push(broken.invariant);
                self.new_violations.push(broken);
            }
        }
        self.new_violations.first().cloned().map_or(Ok(()), Err)
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        match live_computers(world).find(|(_, it)| !it.is_running()) {
            Some((node, _)) => Some(phrase!("{node}'s program has stopped")),
            None => self.class_checker().current_error(world),
        }
    }

    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        let follows_lower = |(node, computer): &(NodeId, &Computer)| {
            computer.reported_state.leader.is_some_and(|leader| leader < *node)
        };
        let (node, _) = awake_computers(world)
            .find(follows_lower)
            .filter(|_| world.config().class == ProgramClass::Bully)?;
        Some(phrase!("{node} follows a lower node"))
    }

    fn audience(&self, world: &World<Node>) -> Audience {
        self.class_checker().audience(world)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        self.class_checker().record(world, log);
    }

    fn service(&self, world: &World<Node>) -> Service {
        self.class_checker().service(world)
    }

    fn settle(&self, world: &World<Node>) -> Span {
        match self.class_checker {
            AnyClassChecker::Election(_) | AnyClassChecker::Custom(_) => Span::from_secs(3),
            AnyClassChecker::Calls(_) => world.config().user_timeout(),
            AnyClassChecker::Monitor(_) | AnyClassChecker::Workload(_) => Span::from_secs(5),
        }
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        let config = world.config();
        let is_strict = |class| config.class == class && config.checks != CheckStrictness::Basic;
        let is_thorough =
            |class| config.class == class && config.checks == CheckStrictness::Thorough;
        match claim {
            "runs-on" => true,
            "own-invariant" => {
                self.invariants.any_defined() || self.assignment_invariants.any_defined()
            }
            "answered" | "backs-off" | "restrained" => is_thorough(ProgramClass::Retry),
            "closed" | "tolerant" => is_thorough(ProgramClass::Breaker),
            "elected-by-majority" => is_strict(ProgramClass::Raft),
            "true-state" | "rested" => is_strict(ProgramClass::Breaker),
            _ => class_goals_and_invariants(config.class).contains(&claim),
        }
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        self.class_checker().beliefs(world, node)
    }

    fn caption(&self, world: &World<Node>, node: &SceneNode) -> Option<NodeCaption> {
        world.node(node.id)?.computer()?.caption()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        self.class_checker().stage(world)
    }

    fn is_undecided(&self, claim: &str) -> bool {
        claim == "linearizable"
            && self.class_checker().store().is_some_and(|it| it.given_up().next().is_some())
    }

    fn request_records(&self) -> Option<Vec<RequestRecord>> {
        self.class_checker().store().map(Store::records)
    }

    fn client_history(&self) -> Option<ClientHistory> {
        self.class_checker().store()?.client_history()
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        self.headline_claims(world, requests)
    }

    fn interpreter(&self) -> Option<&dyn Interpreter<Node>> {
        Some(self)
    }

    fn may_gain_field(&self, name: &str, world: &World<Node>) -> bool {
        let mut words = world.config().text.split(|c: char| !c.is_alphanumeric() && c != '_');
        // A program may also compute a name from a key, a node or a number: `x`, `n2`, `slot3`.
        let stem = name.trim_end_matches(char::is_numeric);
        name == "warning" || stem.len() == 1 || words.any(|word| word == name || word == stem)
    }

    fn kinds(&self, world: &World<Node>) -> &'static [&'static str] {
        if is_course_program(&world.config().text) { Msg::KINDS } else { &[] }
    }
}

impl Interpreter<Node> for WorkbenchSpec {
    fn state(&self, world: &World<Node>) -> ProgramState {
        let mut nodes: Vec<_> = live_computers(world).map(|(_, it)| it.program_status()).collect();
        if let Some((node, warning)) = self.class_checker().warning(world)
            && let Some(status) = nodes.iter_mut().find(|it| it.node == node)
        {
            status.warning.get_or_insert(warning);
        }

        ProgramState {
            nodes,
            failed_invariant: self.invariants.failure.clone(),
            output: self.console.lines.clone(),
            omitted_lines: self.console.omitted_lines,
        }
    }

    fn further_violations(&self) -> &[Broken] {
        self.new_violations.get(1..).unwrap_or_default()
    }

    fn is_generic_name(&self, name: &str, kind: &str) -> bool {
        // Stored scripts call every message of a learner's program `message` or `call`.
        ["message", "call"].contains(&name) && !Msg::KINDS.contains(&kind)
    }

    fn snapshot_weight(&self, world: &World<Node>) -> usize {
        live_computers(world)
            .map(|(_, computer)| computer.budget.memory_bytes / BYTES_PER_SNAPSHOT_WEIGHT)
            .sum()
    }
}

/// Returns the nodes that have a program and are not down.
pub fn live_computers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Computer)> {
    world.living().filter_map(|(id, node)| Some((id, node.computer()?)))
}

/// Returns the nodes that have a program and are neither down nor paused.
pub fn awake_computers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Computer)> {
    live_computers(world).filter(|(id, _)| world.condition(*id) == Some(Condition::Up))
}

/// Rounds a time down to whole milliseconds, as the checks of an assignment show it.
fn whole_ms(time: Time) -> Time {
    Time(time.0 - time.0 % 1_000)
}

/// Returns the node on which the last step ran, if that node has a program and is not down.
fn last_step_computer(world: &World<Node>) -> Option<(NodeId, &Computer)> {
    let me = world.last().node?;
    Some((me, world.node(me)?.computer()?))
}
