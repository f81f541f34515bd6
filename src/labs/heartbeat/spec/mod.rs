//! The lab's invariants, checked from outside the nodes.

mod readings;

use std::collections::BTreeMap;

use faultline_kit::Definition;
use faultline_kit::detection::pairs::{self, Opinion, Pairs};
use faultline_kit::detection::stage::{Beats, has_backlog};
use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Panel, Phrase, RequestLog,
    Service, Span, Spec, Time, UserState, World, claim, msg, phrase,
};

use crate::protocol::message::Msg;
use crate::protocol::monitor::{Diagnosis, RecoveryState};
use crate::protocol::node::{Node, SPARE, STORE};
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    pairs::SUSPECTS_THE_DEAD,
    pairs::OLD_BEATS_REVIVE_NOBODY,
    pairs::ONE_EVENT_A_CHANGE,
    pairs::KEEPS_JUDGING,
    Definition {
        name: "patient-enough",
        means: "A node is suspected only after it has been silent for threshold × interval plus \
                the longest latency.",
    },
    Definition {
        name: "one-writer",
        means: "Once the store has accepted a write from a new owner, it accepts none from an \
                older one.",
    },
];

/// Observes a run, and compares the monitors' opinions with the truth.
#[derive(Clone)]
pub struct HeartbeatSpec {
    opinions: Pairs,
    /// Heartbeats that m1 has received, for the stage.
    heartbeat_trace: Beats,
    /// For each node, the length of the silence after which m1 last suspected it.
    suspected_after: BTreeMap<NodeId, Span>,
    shards: Vec<ShardHistory>,
    /// Number of takeover orders sent.
    takeover_orders: u64,
    recoveries: u64,
    needless_recoveries: u64,
    /// The shortest timeout configured at any point of the run.
    shortest_timeout: Span,
}

/// The write and ownership history of one shard.
#[derive(Clone, Debug)]
struct ShardHistory {
    shard_id: NodeId,
    /// The last writer, and when it wrote.
    last_write: Option<(NodeId, Time)>,
    /// Whether it was served at the last step. The page's count also changes only with a step.
    is_served: bool,
    /// Every node that was ordered to take over this shard, with the sequence number of its latest takeover order.
    takeover_assignments: Vec<(NodeId, u64)>,
    /// Sequence number of the newest takeover order that has taken effect. An order has taken effect once the store has
    /// accepted a write from the order's recipient.
    newest_accepted_order: u64,
    /// Fencing token of the last takeover order sent to the spare. The course's code has no tokens and always sends 0.
    spare_token: Option<u64>,
    /// Whether the node had not crashed when the spare was ordered to replace it.
    was_replaced_alive: bool,
}

impl Spec<Node> for HeartbeatSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("newest token", FieldType::Number),
        ("last write by", FieldType::Nodes),
        ("ended by", FieldType::Text),
    ];

    fn new(world: &World<Node>) -> HeartbeatSpec {
        let shard = |&name: &NodeId| ShardHistory {
            shard_id: name,
            last_write: None,
            is_served: false,
            takeover_assignments: Vec::new(),
            newest_accepted_order: 0,
            spare_token: None,
            was_replaced_alive: false,
        };

        HeartbeatSpec {
            opinions: Pairs::new(world, 'm', 'n'),
            heartbeat_trace: Beats::default(),
            suspected_after: BTreeMap::new(),
            shards: world.roster().all('n').iter().map(shard).collect(),
            takeover_orders: 0,
            recoveries: 0,
            needless_recoveries: 0,
            shortest_timeout: world.config().suspicion_timeout(),
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.shortest_timeout = self.shortest_timeout.min(world.config().suspicion_timeout());
        let judged =
            self.opinions.observe(world, Some(world.config().detection_bound()), opinion_of);

        // A node's confirmation of a takeover is not a heartbeat.
        let confirmations =
            [Rule::TakeOver, Rule::RefuseOldToken, Rule::Recovered, Rule::IgnoreAnswer];
        if !world.fired().any(|rule| confirmations.contains(&rule)) {
            self.heartbeat_trace.observe(world, view::MONITOR, 'n');
        }

        if world.last().node == Some(view::MONITOR)
            && let Some(node) = self.opinions.just_suspected()
            && let Some(silence) = self.heartbeat_trace.silence(node, world.now())
        {
            self.suspected_after.insert(node, silence);
        }

        self.observe_takeover_orders(world);
        let written = self.check_single_writer(world);
        for shard in &mut self.shards {
            shard.is_served = is_served(shard, world);
        }

        let fired = |rule| world.fired().filter(|fired| *fired == rule).count();
        judged?;
        let printed = fired(Rule::PrintedDeclare) + fired(Rule::PrintedDeclareAgain);
        let declared = fired(Rule::Suspect) + printed;
        self.opinions.check_events(declared, fired(Rule::TrustAgain))?;
        self.check_suspicion_not_early(world)?;
        written.and_then(|()| check_monitor_loop_running(world))
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let wrong = self.opinions.current_error(world);
        wrong
            .or_else(|| {
                let mut unwritten = self.shards.iter().filter(|it| !is_recently_written(it, world));
                Some(match (unwritten.next()?, unwritten.next()) {
                    _ if has_backlog(world, STORE, world.config().interval) => {
                        phrase!("{node} has fallen behind", node = STORE)
                    }
                    (shard, None) => {
                        phrase!("{node}'s shard gets no writes", node = shard.shard_id)
                    }
                    (_, Some(_)) => phrase!("several shards get no writes"),
                })
            })
            .or_else(|| {
                // Its suspicions are justified, but the system has not recovered while they last.
                let monitor = world.roster().all('m').iter().find(|it| is_isolated(world, **it))?;
                Some(phrase!("{monitor} cannot hear any node"))
            })
            .or_else(|| {
                has_backlog(world, view::MONITOR, world.config().interval)
                    .then(|| phrase!("{node} has fallen behind", node = view::MONITOR))
            })
            .or_else(|| is_takeover_pending(world).then(|| phrase!("a takeover is incomplete")))
            .or_else(|| unresolved_suspicion(world))
    }

    fn service(&self, _world: &World<Node>) -> Service {
        let failing = self.shards.iter().filter(|shard| !shard.is_served).count() as u32;
        let total = self.shards.len() as u32;
        Service {
            users: msg!("shards that need an owner"),
            failing,
            total,
            failed: failing > 0,
            unmet_need: Some(msg!("not every shard has a working owner")),
        }
    }

    fn settle(&self, world: &World<Node>) -> Span {
        Span(world.config().interval.0.saturating_mul(10))
    }

    fn is_damage(&self, invariant: &str) -> bool {
        invariant == "one-writer"
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        self.opinions.beliefs(world, node, diagnosis_text)
    }

    fn facts(view: &Viewpoint<Node>) -> Option<Facts> {
        crate::protocol::practice::facts(view)
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        let row = |shard: &ShardHistory| {
            let node = shard.shard_id;
            let write = if shard.is_served { shard.last_write } else { None };
            let suspected_after = self.suspected_after.get(&node).copied();
            view::Row::new(
                world,
                node,
                &self.heartbeat_trace,
                suspected_after,
                write.map(|(by, _)| by),
            )
        };

        let facts =
            view::Facts::new(world, self.shards.iter().map(row).collect(), requests.service());
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        if self.shards.iter().any(|it| it.last_write.is_none())
            && world.ledger().faults().next().is_none()
        {
            return vec![claim!(starting_up)];
        }
        let unserved: Vec<_> =
            self.shards.iter().filter(|it| !it.is_served).map(|it| it.shard_id).collect();
        headlines::claims(world, requests, &self.taken_over(), &self.replaced_alive(), &unserved)
    }

    fn dependents_in(&self, state: UserState, world: &World<Node>) -> Option<u32> {
        let has_lost_writer = |shard: &&ShardHistory| {
            shard.is_served
                && shard
                    .last_write
                    .is_some_and(|(by, _)| !view::can_write(world, by, shard.shard_id))
        };
        (state == UserState::Waiting)
            .then(|| self.shards.iter().filter(has_lost_writer).count() as u32)
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        vec![self.beliefs_panel(world)]
    }
}

impl HeartbeatSpec {
    /// Returns the nodes whose shards the spare was the last to write to.
    fn taken_over(&self) -> Vec<NodeId> {
        let by_spare = |shard: &&ShardHistory| shard.last_write.is_some_and(|(by, _)| by == SPARE);
        self.shards.iter().filter(by_spare).map(|shard| shard.shard_id).collect()
    }

    fn replaced_alive(&self) -> Vec<NodeId> {
        self.shards.iter().filter(|it| it.was_replaced_alive).map(|it| it.shard_id).collect()
    }

    /// Returns a table of each monitor's belief about each node, next to the truth and the monitor's diagnosis.
    fn beliefs_panel(&self, world: &World<Node>) -> Panel {
        let mut rows = Vec::new();
        for &monitor in world.roster().all('m') {
            for belief in self.beliefs(world, monitor) {
                let Belief { about, believes, truth, right, note } = belief;
                let pair = format!("{monitor} of {about}");
                rows.push(vec![pair.into(), believes, truth, right.into(), note.into()]);
            }
        }

        Panel::Table {
            title: "Beliefs and reality",
            columns: vec!["opinion", "believed", "true", "right", "what can be known"],
            rows,
        }
    }

    fn check_suspicion_not_early(&self, world: &World<Node>) -> Result<(), Broken> {
        let Some((id, of)) = world.last().node.zip(self.opinions.just_suspected()) else {
            return Ok(());
        };

        let heard = match world.node(id) {
            Some(Node::Monitor(monitor)) => {
                monitor.watched_node(of).map(|watched| watched.last_heard_at)
            }
            Some(Node::AsPrintedMonitor(printed)) => {
                printed.find_entry(of).map(|entry| entry.last_beat_at)
            }
            Some(Node::Owner(_) | Node::Store(_)) | None => None,
        };

        let silence = world.clock(id).zip(heard).map(|(now, heard)| now.since(heard));
        match silence {
            Some(silence) if silence < self.shortest_timeout => {
                let why = phrase!("{id} suspects {of}, which was silent for only {silence}");
                Err(Broken { invariant: "patient-enough", why })
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Records takeover orders, and counts the recoveries that were unnecessary.
    fn observe_takeover_orders(&mut self, world: &World<Node>) {
        for (flight, msg) in world.last_sent() {
            let Msg::TakeOver { shard, token } = msg else { continue };
            let Some(history) = self.shards.iter_mut().find(|history| history.shard_id == *shard)
            else {
                continue;
            };

            self.takeover_orders += 1;
            match history.takeover_assignments.iter_mut().find(|(who, _)| *who == flight.to) {
                Some((_, order)) => *order = self.takeover_orders,
                None => history.takeover_assignments.push((flight.to, self.takeover_orders)),
            }

            // A resent order is not a new recovery. The course's code never resends, so each of its orders counts.
            if flight.to != SPARE || (*token > 0 && history.spare_token == Some(*token)) {
                continue;
            }

            history.spare_token = Some(*token);
            if history.last_write.is_none_or(|(by, _)| by != SPARE) {
                history.was_replaced_alive = world.condition(*shard) != Some(Condition::Down);
            }
            self.recoveries += 1;

            let up = |id: NodeId| world.condition(id) == Some(Condition::Up);
            let mut others = world.roster().all('m').iter().filter(|id| **id != flight.from);
            let heard = others.any(|&other| up(other) && !world.is_cut(*shard, other));
            self.needless_recoveries += u64::from(world.is_prompt(*shard) && heard);
        }
    }

    /// Checks that a write accepted in this step does not come from a replaced owner.
    fn check_single_writer(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some(Node::Store(store)) = world.last().node.and_then(|id| world.node(id)) else {
            return Ok(());
        };

        let taken = world.fired().any(|rule| rule == Rule::AcceptWrite);
        let Some((name, by)) = store.last_write else { return Ok(()) };
        if !taken {
            return Ok(());
        }

        let now = world.now();
        let shard = self.shards.iter_mut().find(|shard| shard.shard_id == name);
        let Some(shard) = shard else { return Ok(()) };

        shard.last_write = Some((by, now));
        let assigned = shard
            .takeover_assignments
            .iter()
            .find(|(who, _)| *who == by)
            .map_or(0, |(_, order)| *order);

        if assigned < shard.newest_accepted_order {
            let why = phrase!(
                "the store accepts a write from {by}, but the shard of {name} already has a newer owner"
            );
            return Err(Broken { invariant: "one-writer", why });
        }

        shard.newest_accepted_order = assigned;
        Ok(())
    }
}

/// Returns whether m1 is reassigning the shard of a suspected node, and the spare does not own it yet.
fn is_takeover_pending(world: &World<Node>) -> bool {
    let Some(Node::Monitor(monitor)) = world.node(view::MONITOR) else { return false };
    let mut suspects = monitor
        .watched_nodes
        .iter()
        .filter(|it| it.is_suspected && !view::owns(world, SPARE, it.node));

    suspects.any(|it| match it.recovery {
        // No takeover follows while another monitor hears the node.
        RecoveryState::AwaitingOpinions { .. } => {
            !world.roster().all('m').iter().any(|to| world.reaches(it.node, *to))
        }
        RecoveryState::Fencing { .. } | RecoveryState::HandingOver { .. } => true,
        RecoveryState::Idle | RecoveryState::Done { .. } => false,
    })
}

/// Describes a second monitor's suspicion of a running node behind a cut, until the spare replaces that node.
fn unresolved_suspicion(world: &World<Node>) -> Option<Phrase> {
    let running = |kind| {
        world
            .roster()
            .all(kind)
            .iter()
            .copied()
            .filter(|it| world.condition(*it) == Some(Condition::Up))
    };

    running('m').filter(|it| *it != view::MONITOR).find_map(|watcher| {
        let of =
            running('n').find(|it| world.is_cut(*it, watcher) && !view::owns(world, SPARE, *it))?;
        let monitor = world.node(watcher)?;
        let is_suspected =
            |node: &NodeId| opinion_of(monitor, *node).is_some_and(|it| it.suspected);
        is_suspected(&of).then(|| match running('n').filter(is_suspected).count() {
            1 => phrase!("{watcher} suspects {of}, which is up"),
            _ => phrase!("{watcher} suspects several live nodes"),
        })
    })
}

/// Returns whether a running monitor watches several nodes, and its links from all of them are cut.
pub fn is_isolated(world: &World<Node>, monitor: NodeId) -> bool {
    let nodes = world.roster().all('n');
    nodes.len() > 1
        && nodes.iter().all(|it| world.is_cut(*it, monitor))
        && world.condition(monitor) == Some(Condition::Up)
}

/// Checks that no exception has ended the loop of the course's monitor.
fn check_monitor_loop_running(world: &World<Node>) -> Result<(), Broken> {
    let ended = match world.last().node.and_then(|id| world.node(id)) {
        Some(Node::AsPrintedMonitor(printed)) => printed.fatal_exception,
        Some(Node::Store(_) | Node::Owner(_) | Node::Monitor(_)) | None => None,
    };
    match ended {
        None => Ok(()),
        Some(by) => Err(Broken {
            invariant: pairs::KEEPS_JUDGING.name,
            // Translators: {by} is the name of a Python exception.
            why: phrase!("{by} terminated the monitor's loop"),
        }),
    }
}

/// Returns whether a shard's clients are served. They notice as soon as two consecutive writes are missing or late.
fn is_served(shard: &ShardHistory, world: &World<Node>) -> bool {
    let window = Span(world.config().interval.0.saturating_mul(5) / 2);
    is_recently_written(shard, world)
        && !has_backlog(world, STORE, window)
        && shard.last_write.is_some_and(|(_, at)| world.now().since(at) <= window)
}

/// Returns whether the shard was written to within the last five intervals.
fn is_recently_written(shard: &ShardHistory, world: &World<Node>) -> bool {
    let window = Span(world.config().interval.0.saturating_mul(5));
    let store = world.condition(STORE) == Some(Condition::Up);
    store && shard.last_write.is_some_and(|(_, at)| world.now().since(at) <= window)
}

/// Returns the monitor's diagnosis of node `of`, as text.
fn diagnosis_text(state: &Node, of: NodeId) -> String {
    match state {
        Node::Monitor(monitor) => match monitor.watched_node(of) {
            Some(watched) if matches!(watched.diagnosis, Diagnosis::Unexplained) => {
                "nothing to explain".into()
            }
            Some(watched) => watched.diagnosis.description(),
            None => "not on the list".into(),
        },
        Node::AsPrintedMonitor(printed) => match printed.find_entry(of) {
            Some(entry) => format!("failure_count is {}", entry.failure_count),
            None => "not in the dictionary".into(),
        },
        Node::Owner(_) | Node::Store(_) => String::new(),
    }
}

/// Returns a monitor's opinion of node `of`, if it has one.
pub fn opinion_of(state: &Node, of: NodeId) -> Option<Opinion> {
    match state {
        Node::Owner(_) | Node::Store(_) => None,
        Node::Monitor(monitor) => monitor.watched_node(of).map(|watched| watched.opinion()),
        Node::AsPrintedMonitor(printed) => printed.find_entry(of).map(|entry| entry.opinion()),
    }
}
