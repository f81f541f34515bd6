//! The judges. Every program must keep running and keep its own invariants; the rest depends on its class.

mod broadcast;
mod calls;
mod commit;
mod console;
mod election;
mod invariants;
mod monitor;
mod store;
mod workload;

use std::borrow::Cow;

use faultline_kit::Definition;
use faultline_sim::program::ProgramState;
use faultline_sim::stage::{Headline, Priority, Stage};
use faultline_sim::view::SceneNode;
use faultline_sim::{
    Audience, Belief, Broken, Message, Metric, NodeCaption, NodeId, Outcome, RequestLog, Service,
    Span, Spec, World,
};

use super::computer::Computer;
use super::config::{Checks, Class};
use super::message::Msg;
use super::node::{COMPUTERS, Node};
use super::python::truncate_text;
use super::variants::is_course_program;
use calls::CallsJudge;
use console::Console;
use election::ElectionJudge;
use invariants::Invariants;
use monitor::MonitorJudge;
use workload::WorkloadJudge;

/// Bytes of program memory that count as one message in the weight of a snapshot.
const BYTES_PER_MESSAGE: usize = 256;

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
        means: "An open breaker becomes half-open before it closes.",
    },
    Definition { name: "one-probe", means: "A half-open breaker lets one call through at a time." },
    Definition { name: "charged-once", means: "With retries, no order is charged twice." },
    Definition {
        name: "one-recovery",
        means: "Only one recovery starts each time a worker goes silent.",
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

pub static GOALS: &[Definition] = &[
    Definition {
        name: "agreed",
        means: "All running nodes follow the same leader, which is up and knows that it leads.",
    },
    Definition { name: "two-lead", means: "Two running nodes consider themselves the leader." },
    Definition { name: "served", means: "The last request of every user or client was served." },
    Definition { name: "open", means: "The breaker is open." },
    Definition {
        name: "spared",
        means: "The payment service has had at most three calls in the last three seconds.",
    },
    Definition {
        name: "invalid-once",
        means: "No invalid order has reached the payment service twice.",
    },
    Definition {
        name: "covered",
        means: "A recovery has begun for every worker that is down, and for none that is up.",
    },
    Definition {
        name: "working",
        means: "The program does its job: `agreed` in an election, `served` with users, `covered` with a monitor.",
    },
    Definition {
        name: "rested",
        means: "During its latest outage, the payment service had three seconds with at most three calls.",
    },
    Definition {
        name: "available",
        means: "No recent request has failed at a node that could serve it, two seconds or more after a fault or repair.",
    },
    Definition {
        name: "delivered",
        means: "The latest read at each running node had every value that was acknowledged two seconds before.",
    },
    Definition {
        name: "settled",
        means: "No running participant has had a transaction in doubt for over three seconds.",
    },
];

pub static SELECTORS: &[Definition] = &[Definition {
    name: "leader",
    means: "The node that considers itself the leader; if several do, the one with the highest number.",
}];

/// Returns the invariants and goals of a class, its main goal first.
fn class_definitions(class: Class) -> &'static [&'static str] {
    match class {
        Class::Bully => &["agreed", "two-lead", "never-follows-lower"],
        Class::Raft => &["agreed", "two-lead", "one-leader-a-term"],
        Class::Breaker => &["served", "open", "spared", "closes-after-probe", "one-probe"],
        Class::Retry => &["served", "spared", "invalid-once", "charged-once"],
        Class::Heartbeat => &["covered", "one-recovery"],
        Class::Broadcast => &["served", "available", "delivered", "valid-reads"],
        Class::Commit => &["served", "available", "settled", "atomic"],
        Class::Store => &["served", "available", "linearizable"],
        Class::Custom => &["working"],
    }
}

/// The part of [`Spec`] that differs between classes.
trait Judge {
    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken>;
    fn error(&self, world: &World<Node>) -> Option<Cow<'static, str>>;
    fn audience(&self, _world: &World<Node>) -> Audience {
        Audience::Dependents
    }
    fn record(&self, world: &World<Node>, log: &mut RequestLog) {
        log.sample(self.service(world), Outcome::Unanswered);
    }
    fn service(&self, _world: &World<Node>) -> Service {
        Service { users: "users", failing: 0, total: 0, failed: false }
    }
    /// Returns whether `goal` holds. A goal that belongs to another class of program never holds.
    fn holds(&self, goal: &str, world: &World<Node>) -> bool;
    fn metrics(&self, world: &World<Node>) -> Vec<Metric>;

    fn beliefs(&self, _world: &World<Node>, _node: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn stage(&self, _world: &World<Node>) -> Stage {
        Stage::default()
    }
}

/// The judge of `class=custom`, which only requires that the programs run.
#[derive(Clone)]
struct CustomJudge;

impl Judge for CustomJudge {
    fn observe(&mut self, _: &World<Node>) -> Result<(), Broken> {
        Ok(())
    }

    fn error(&self, _: &World<Node>) -> Option<Cow<'static, str>> {
        None
    }

    fn service(&self, world: &World<Node>) -> Service {
        let failing = live_computers(world).filter(|(_, it)| !it.is_running()).count() as u32;
        Service {
            users: "programs",
            failing,
            total: live_computers(world).count() as u32,
            failed: failing > 0,
        }
    }

    fn holds(&self, goal: &str, world: &World<Node>) -> bool {
        goal == "working" && live_computers(world).all(|(_, it)| it.is_running())
    }

    fn metrics(&self, world: &World<Node>) -> Vec<Metric> {
        vec![Metric { name: "messages", unit: "", value: world.messages_sent() }]
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let (running, all) = (live_computers(world).count(), world.roster().all(COMPUTERS).len());
        let text = format!("{running} of {all} nodes run the program");
        let more = format!("Messages so far: {}.", world.messages_sent());
        Stage { sayings: vec![Headline::new(Priority::Calm, text, more)], ..Stage::default() }
    }
}

#[derive(Clone)]
enum ClassJudge {
    Election(ElectionJudge),
    Calls(CallsJudge),
    Monitor(MonitorJudge),
    Workload(WorkloadJudge),
    Custom(CustomJudge),
}

/// Watches a run.
#[derive(Clone)]
pub struct WorkbenchSpec {
    judge: ClassJudge,
    invariants: Invariants,
    console: Console,
    /// Invariants that were broken in the same step as another one, and are reported with the next steps.
    unreported: Vec<Broken>,
    reported: Vec<&'static str>,
}

impl WorkbenchSpec {
    fn judge(&self) -> &dyn Judge {
        match &self.judge {
            ClassJudge::Election(judge) => judge,
            ClassJudge::Calls(judge) => judge,
            ClassJudge::Monitor(judge) => judge,
            ClassJudge::Workload(judge) => judge,
            ClassJudge::Custom(judge) => judge,
        }
    }
}

impl Spec<Node> for WorkbenchSpec {
    fn new(world: &World<Node>) -> WorkbenchSpec {
        let judge = match world.config().class {
            Class::Bully | Class::Raft => ClassJudge::Election(ElectionJudge::default()),
            Class::Breaker | Class::Retry => ClassJudge::Calls(CallsJudge::default()),
            Class::Heartbeat => ClassJudge::Monitor(MonitorJudge::default()),
            Class::Custom => ClassJudge::Custom(CustomJudge),
            class => ClassJudge::Workload(WorkloadJudge::new(class)),
        };
        let (invariants, console) = (Invariants::new(world), Console::default());
        WorkbenchSpec { judge, invariants, console, unreported: Vec::new(), reported: Vec::new() }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.console.observe(world);
        let stopped = last_step_computer(world).and_then(|(me, computer)| {
            Some(Broken {
                invariant: "runs-on",
                why: format!("{me} stopped: {}", computer.error()?),
            })
        });
        let judged = match &mut self.judge {
            ClassJudge::Election(judge) => judge.observe(world),
            ClassJudge::Calls(judge) => judge.observe(world),
            ClassJudge::Monitor(judge) => judge.observe(world),
            ClassJudge::Workload(judge) => judge.observe(world),
            ClassJudge::Custom(judge) => judge.observe(world),
        };
        for broken in
            [stopped, judged.err(), self.invariants.observe(world).err()].into_iter().flatten()
        {
            if !self.reported.contains(&broken.invariant) {
                self.reported.push(broken.invariant);
                self.unreported.insert(0, broken);
            }
        }
        self.unreported.pop().map_or(Ok(()), Err)
    }

    fn error(&self, world: &World<Node>) -> Option<Cow<'static, str>> {
        match live_computers(world).find(|(_, it)| !it.is_running()) {
            Some((node, _)) => {
                Some(format!("the program of {node} has ended with an error").into())
            }
            None => self.judge().error(world),
        }
    }

    fn audience(&self, world: &World<Node>) -> Audience {
        self.judge().audience(world)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        self.judge().record(world, log);
    }

    fn service(&self, world: &World<Node>) -> Service {
        self.judge().service(world)
    }

    fn settle(&self, world: &World<Node>) -> Span {
        match self.judge {
            ClassJudge::Election(_) | ClassJudge::Custom(_) => Span::from_secs(3),
            ClassJudge::Calls(_) => world.config().user_timeout(),
            ClassJudge::Monitor(_) | ClassJudge::Workload(_) => Span::from_secs(5),
        }
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        let config = world.config();
        let is_strict = |class| config.class == class && config.checks == Checks::Strict;
        match claim {
            "runs-on" => true,
            "own-invariant" => self.invariants.any_defined(),
            "elected-by-majority" => is_strict(Class::Raft),
            "true-state" | "rested" => is_strict(Class::Breaker),
            _ => class_definitions(config.class).contains(&claim),
        }
    }

    fn holds(&self, goal: &str, world: &World<Node>) -> Option<bool> {
        let goal =
            if goal == "working" { class_definitions(world.config().class)[0] } else { goal };
        GOALS.iter().any(|known| known.name == goal).then(|| self.judge().holds(goal, world))
    }

    fn find(&self, selector: &str, world: &World<Node>) -> Option<NodeId> {
        if selector == "leader" { election::leader(world) } else { None }
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        self.judge().beliefs(world, node)
    }

    fn metrics(&self, world: &World<Node>) -> Vec<Metric> {
        self.judge().metrics(world)
    }

    fn caption(&self, world: &World<Node>, node: &SceneNode) -> Option<NodeCaption> {
        world.node(node.id)?.computer()?.caption()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let mut stage = self.judge().stage(world);
        stage.sayings.extend(live_computers(world).find_map(|(node, computer)| {
            let error = computer.error()?;
            let line = error.line().map_or(String::new(), |line| format!(" in line {line}"));
            let text = format!("The program of {node} has stopped{line}");
            Some(Headline::new(Priority::Point, text, truncate_text(&error.message, 120)))
        }));
        stage.sayings.extend(self.invariants.failure.as_ref().map(|failure| {
            let text = "An invariant of the program has failed";
            Headline::new(Priority::Point, text, truncate_text(&failure.to_string(), 120))
        }));
        stage
    }

    fn program(&self, world: &World<Node>) -> Option<ProgramState> {
        Some(ProgramState {
            nodes: live_computers(world).map(|(_, computer)| computer.program_status()).collect(),
            failed_invariant: self.invariants.failure.clone(),
            output: self.console.lines.clone(),
            omitted_lines: self.console.omitted,
        })
    }

    fn kinds(&self, world: &World<Node>) -> &'static [&'static str] {
        if is_course_program(&world.config().text) { Msg::KINDS } else { &[] }
    }

    fn is_kind(&self, kind: &str, name: &str) -> bool {
        // Released scripts know the kinds of a learner's program only by these two names.
        kind == name || ["message", "call"].contains(&name) && !Msg::KINDS.contains(&kind)
    }

    fn snapshot_weight(&self, world: &World<Node>) -> usize {
        live_computers(world).map(|(_, computer)| computer.budget.memory / BYTES_PER_MESSAGE).sum()
    }
}

/// Returns the nodes with a program that are not down.
fn live_computers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Computer)> {
    world.living().filter_map(|(id, node)| Some((id, node.computer()?)))
}

/// Returns the node of the last step, if it has a program and is not down.
fn last_step_computer(world: &World<Node>) -> Option<(NodeId, &Computer)> {
    let me = world.last().node?;
    Some((me, world.node(me)?.computer()?))
}
