//! The external observer of a run: invariants, goals, selectors and metrics.

pub mod elections;
mod readings;

use faultline_kit::Definition;
use faultline_kit::jobs::{self, JobMonitor, JobView, Jobs};
use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::stage::{Drawing, Stage, SuggestedAction};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, Input, NodeId, Outcome,
    Panel, Phrase, RequestLog, Service, Span, Spec, Stopwatch, Time, Value, World, msg, phrase, tr,
};

use crate::protocol::config::Config;
use crate::protocol::member::{Member, Role};
use crate::protocol::node::Node;
use crate::protocol::printed::PrintedNode;
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines;
use elections::ElectionHistory;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "agree-when-quiet",
        means: "When the network is connected and nothing has changed for longer than all timeouts \
                together, every live node follows the highest live node.",
    },
    Definition {
        name: "no-wait-without-timer",
        means: "Whenever a node waits for something, a timer limits the wait.",
    },
    Definition {
        name: "one-election-an-epoch",
        means: "A node holds at most one election per epoch.",
    },
    Definition { name: "never-follows-lower", means: "No node follows a node with a lower id." },
    Definition {
        name: "elects-leaderless",
        means: "A node that holds an election follows no leader.",
    },
    jobs::FENCED,
];

/// The state that the spec reads from a node, in both the corrected and the as-printed variant.
pub trait ElectionParticipant: JobView<Config = Config, Rule = Rule> {
    /// See [`Spec::facts`].
    fn facts(_view: &Viewpoint<Self>) -> Option<Facts> {
        None
    }

    /// Returns the node that this node considers the leader, which may be itself.
    fn known_leader(&self) -> Option<NodeId>;

    /// Returns whether the node considers itself the leader and acts as one.
    fn is_acting_leader(&self) -> bool;

    /// Returns whether the node is holding an election.
    fn is_electing(&self) -> bool;

    /// Returns whether the node is holding an election or still announcing its result.
    fn is_electing_or_announcing(&self) -> bool;

    /// Returns whether the node waits for an event that may never happen.
    fn is_waiting(&self) -> bool;

    /// Returns the epoch of the node's latest election. Only compared for equality.
    fn last_election_epoch(&self) -> u64;

    /// Returns the node as a member that runs the corrected algorithm, if it is one.
    fn member(&self) -> Option<&Member> {
        None
    }
}

impl ElectionParticipant for Node {
    fn facts(view: &Viewpoint<Node>) -> Option<Facts> {
        crate::protocol::practice::facts(view)
    }

    fn member(&self) -> Option<&Member> {
        if let Node::Member(member) = self { Some(member) } else { None }
    }

    fn known_leader(&self) -> Option<NodeId> {
        match self {
            Node::Member(node) => node.known_leader(),
            Node::JobClient(job_client) => Some(job_client.leader()),
            Node::Storage(_) => None,
        }
    }

    fn is_acting_leader(&self) -> bool {
        self.in_charge().is_some()
    }

    fn is_electing(&self) -> bool {
        matches!(self, Node::Member(Member { role: Role::Candidate { .. }, .. }))
    }

    fn is_electing_or_announcing(&self) -> bool {
        ElectionParticipant::is_electing(self)
    }

    /// A corrected node always waits: for a heartbeat, for a reply, or for its next heartbeat interval.
    fn is_waiting(&self) -> bool {
        true
    }

    fn last_election_epoch(&self) -> u64 {
        match self {
            Node::Member(node) => node.last_election_epoch.0,
            Node::JobClient(_) | Node::Storage(_) => 0,
        }
    }
}

/// In the `as-printed` variant (the course's code), the leader has no job, so the trait's default methods apply.
impl JobView for PrintedNode {
    fn jobs(config: &Config) -> &Jobs {
        &config.jobs
    }
}

impl ElectionParticipant for PrintedNode {
    fn known_leader(&self) -> Option<NodeId> {
        self.leader_id
    }

    fn is_acting_leader(&self) -> bool {
        self.leader_id == Some(self.me)
    }

    fn is_electing(&self) -> bool {
        self.election_in_progress
    }

    /// Checks for running threads instead of reading `election_in_progress`, because that flag may be left set after an
    /// election.
    fn is_electing_or_announcing(&self) -> bool {
        !self.threads.is_empty()
    }

    /// A node that runs the course's code waits only during an election; it does not monitor the leader.
    fn is_waiting(&self) -> bool {
        self.election_in_progress
    }

    fn last_election_epoch(&self) -> u64 {
        self.round.0
    }
}

/// Observes a run and checks its invariants.
#[derive(Clone)]
pub struct BullySpec {
    /// Last observed state of each node, by roster index.
    observed_nodes: Vec<ObservedNode>,
    /// Epochs of each node's recent elections since it last started.
    election_epochs: Vec<Vec<u64>>,
    pub elections: ElectionHistory,
    quiescence: Quiescence,
    /// Time without a live leader since the first one was elected.
    time_between_leaders: Stopwatch,
    /// Observer of the work that the leader coordinates, such as writes or locks.
    pub job_monitor: JobMonitor,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct ObservedNode {
    known_leader: Option<NodeId>,
    is_acting_leader: bool,
    is_electing: bool,
}

/// Maximum number of election epochs stored per node.
const MAX_STORED_EPOCHS: usize = 16;

/// Tracks how long the cluster has been free of state changes and disturbances.
#[derive(Clone, Copy, Debug)]
struct Quiescence {
    /// Start of the current quiet period.
    since: Time,
    /// Time of the latest disturbance. Messages sent up to then may arrive late.
    disturbed_at: Time,
    /// Whether a late message is still in flight. A message is late if it was sent before the latest disturbance or is
    /// unusually delayed.
    has_late_messages: bool,
    /// Quiet time required before the nodes must agree. This is the maximum over all settings so far, because a running
    /// timer may outlast a change of settings.
    required_quiet_time: Span,
}

impl<P: ElectionParticipant> Spec<P> for BullySpec {
    const FIELD_TYPES: FieldTypes = &[
        ("leader", FieldType::Nodes),
        ("sent ELECTION to", FieldType::Nodes),
        ("heard OK from", FieldType::Nodes),
        ("acknowledged by", FieldType::Nodes),
        ("leader_id", FieldType::Nodes),
        ("waits for a call of", FieldType::Nodes),
        ("last writer", FieldType::Nodes),
        ("last token", FieldType::Number),
        ("greatest token", FieldType::Number),
        ("token", FieldType::Number),
        ("task", FieldType::Number),
    ];

    fn new(world: &World<P>) -> BullySpec {
        let count = world.roster().ids().len();
        BullySpec {
            observed_nodes: vec![ObservedNode::default(); count],
            election_epochs: vec![Vec::new(); count],
            elections: ElectionHistory::default(),
            quiescence: Quiescence {
                since: Time::ZERO,
                disturbed_at: Time::ZERO,
                has_late_messages: true,
                required_quiet_time: world.config().settle_time(),
            },
            time_between_leaders: Stopwatch::default(),
            job_monitor: JobMonitor::new(world),
        }
    }

    fn observe(&mut self, world: &World<P>) -> Result<(), Broken> {
        let changed = self.observe_node(world);
        self.track_quiescence(world, changed);
        self.track_leadership(world);
        self.elections.observe(world, changed);

        let checked = match last_step_member(world) {
            Some((id, node)) => self.check_node_invariants(world, id, node),
            None => Ok(()),
        };
        let job_monitor = self.job_monitor.observe(world);
        checked.and_then(|()| self.check_agreement(world)).and(job_monitor)
    }

    fn current_error(&self, world: &World<P>) -> Option<Phrase> {
        match leaders(world).count() {
            0 => Some(phrase!("no leader")),
            1 if live_members(world).any(|(id, node)| !has_reachable_leader(world, id, node)) => {
                let leader = leaders(world).next()?;
                let is_cut = |(id, _)| world.is_cut(id, leader) || world.is_cut(leader, id);
                Some(if live_members(world).any(is_cut) {
                    phrase!("the leader has a cut link")
                } else {
                    phrase!("not all follow the leader")
                })
            }
            1 => self.job_monitor.current_error(world),
            _ => Some(phrase!("split brain: several leaders")),
        }
    }

    fn audience(&self, _: &World<P>) -> Audience {
        match self.job_monitor.client_count() {
            0 => Audience::Dependents,
            count => Audience::Clients("users", count),
        }
    }

    fn record(&mut self, world: &World<P>, log: &mut RequestLog) {
        match self.job_monitor.client_count() {
            0 if leaders(world).count() > 1 => log.sample(self.service(world), Outcome::Wrong),
            0 => log.sample(self.service(world), Outcome::Unanswered),
            _ => self.job_monitor.update_request_log(world, 0, log),
        }
    }

    fn service(&self, world: &World<P>) -> Service {
        let leader = leaders(world).last();
        let is_ok = |(id, node): &(NodeId, &P)| {
            node.known_leader() == leader && has_reachable_leader(world, *id, node)
        };
        let total = live_members(world).count() as u32;
        let failing = total - live_members(world).filter(is_ok).count() as u32;
        Service {
            users: msg!("nodes that need the leader"),
            failing,
            total,
            failed: failing > 0,
            unmet_need: Some(msg!("the running nodes do not share a working leader")),
        }
    }

    fn settle(&self, _world: &World<P>) -> Span {
        self.quiescence.required_quiet_time
    }

    fn beliefs(&self, world: &World<P>, node: NodeId) -> Vec<Belief> {
        let Some(state) = world.node(node) else { return Vec::new() };
        let truth = leaders(world).last();
        let believes = state.known_leader();
        let right = believes == truth && has_reachable_leader(world, node, state);
        vec![Belief {
            about: "leader",
            believes: believes.into(),
            truth: truth.map_or(Value::Word("nobody"), Value::Node),
            right,
            note: leader_note(world, node, believes, truth),
        }]
    }

    fn facts(view: &Viewpoint<P>) -> Option<Facts> {
        P::facts(view)
    }

    fn panels(&self, _world: &World<P>) -> Vec<Panel> {
        vec![self.elections.panel()]
    }

    /// Suggests starting an election if all nodes are idle and know no leader, because the
    /// course's code never starts one by itself.
    fn stage(&self, world: &World<P>) -> Stage {
        let Some((first, _)) = live_members(world).next().filter(|_| is_idle(world)) else {
            return Stage::default();
        };
        let start = vec![Input::Command(first, "election".into())];
        Stage { acts: vec![SuggestedAction::new(tr!("Let {first} start an election"), start)] }
    }

    fn verbs(&self, world: &World<P>, node: NodeId) -> Vec<SuggestedAction> {
        let Some((_, member)) = live_members(world).find(|(id, _)| *id == node) else {
            return Vec::new();
        };
        match member.member().map(|it| &it.role) {
            Some(Role::Leader { .. } | Role::Candidate { .. }) => Vec::new(),
            Some(_) => vec![SuggestedAction::new(
                tr!("Time out now"),
                vec![Input::FireTimer(node, "silence".into())],
            )],
            // The course's code has no timer.
            None => vec![SuggestedAction::new(
                tr!("Start an election"),
                vec![Input::Command(node, "election".into())],
            )],
        }
    }

    fn timeout(&self, world: &World<P>) -> Span {
        world.config().follower_timeout_max()
    }

    fn drawing(&self, world: &World<P>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Facts::new(self, world, requests)))
    }

    fn may_gain_field(&self, name: &str, _: &World<P>) -> bool {
        ["lock", "tasks done", "version", "rows"].contains(&name)
    }

    fn claims(&self, world: &World<P>, _: &RequestLog) -> Vec<Claim> {
        headlines::claim(world)
            .into_iter()
            .chain(headlines::lost_writes(&self.job_monitor, world))
            .collect()
    }
}

impl BullySpec {
    /// Returns the latest election, with its message counts.
    #[cfg(test)]
    pub fn last_election(&self) -> Option<&elections::ElectionStats> {
        self.elections.last()
    }

    /// Records the state of the node that took the last step. Returns true if its leader or role changed, or if it
    /// started an election.
    fn observe_node<P: ElectionParticipant>(&mut self, world: &World<P>) -> bool {
        let last = world.last();
        let began = world.fired().any(Rule::begins_election);
        let Some(id) = last.node else { return began };
        let Some(slot) = world.roster().slot(id) else { return began };

        if last.happening == StepKind::Start {
            self.election_epochs[slot].clear();
        }

        let now = world.node(id).map_or(ObservedNode::default(), |node| ObservedNode {
            known_leader: node.known_leader(),
            is_acting_leader: node.is_acting_leader(),
            is_electing: node.is_electing(),
        });
        began | (std::mem::replace(&mut self.observed_nodes[slot], now) != now)
    }

    /// Restarts the quiet period after a state change or a disturbance.
    fn track_quiescence<P: ElectionParticipant>(&mut self, world: &World<P>, changed: bool) {
        let now = world.now();
        let quiescence = &mut self.quiescence;
        let disturbed = match world.last().happening {
            StepKind::Disturbed | StepKind::Asked | StepKind::Start => true,
            StepKind::Deliver { .. } | StepKind::Timer | StepKind::Undelivered | StepKind::Held => {
                world.fired().any(|rule| rule == Rule::SendFailed)
            }
        };

        if disturbed {
            quiescence.required_quiet_time =
                quiescence.required_quiet_time.max(world.config().settle_time());
        }
        if disturbed || !world.is_sound() {
            quiescence.disturbed_at = now;
            quiescence.has_late_messages = true;
        }

        if quiescence.has_late_messages {
            let in_time = now + world.config().latency_max();
            quiescence.has_late_messages = world.flights().any(|(flight, _)| {
                flight.sent_at <= quiescence.disturbed_at || world.arrival(flight) > in_time
            });
        }

        if changed || disturbed || quiescence.has_late_messages {
            quiescence.since = now;
        }
    }

    fn track_leadership<P: ElectionParticipant>(&mut self, world: &World<P>) {
        let has_majority = |leader: NodeId| {
            let members = world.roster().all('n');
            let is_connected =
                |it: &&NodeId| world.reaches(leader, **it) && world.reaches(**it, leader);
            members.iter().filter(is_connected).count() > members.len() / 2
        };
        let is_led = leaders(world).any(|it| !world.config().quorum || has_majority(it));
        self.time_between_leaders.set_running(!is_led && self.elections.had_leader(), world.now());
    }

    fn check_node_invariants<P: ElectionParticipant>(
        &mut self,
        world: &World<P>,
        id: NodeId,
        node: &P,
    ) -> Result<(), Broken> {
        if world.fired().any(Rule::begins_election) {
            self.check_one_election_per_epoch(world, id, node)?;
        }

        let followed = node.known_leader();
        if let Some(leader) = followed.filter(|leader| *leader < id) {
            let why = phrase!("{id} follows {leader}");
            return Err(Broken { invariant: "never-follows-lower", why });
        }
        if node.is_waiting() && world.timers(id).next().is_none() {
            let why = phrase!("{id} is waiting without a timer");
            return Err(Broken { invariant: "no-wait-without-timer", why });
        }

        if node.is_electing()
            && let Some(leader) = followed
        {
            let why = phrase!("{id} holds an election and follows {leader}");
            return Err(Broken { invariant: "elects-leaderless", why });
        }
        Ok(())
    }

    /// Checks that a node that has just started an election has not already held another election in the same epoch.
    fn check_one_election_per_epoch<P: ElectionParticipant>(
        &mut self,
        world: &World<P>,
        id: NodeId,
        node: &P,
    ) -> Result<(), Broken> {
        let slot = world.roster().slot(id).expect("the node is in the roster");
        let held = &mut self.election_epochs[slot];
        let epoch = node.last_election_epoch();
        if held.contains(&epoch) {
            let why = phrase!("{id} starts a second election in the same epoch");
            return Err(Broken { invariant: "one-election-an-epoch", why });
        }

        if held.len() == MAX_STORED_EPOCHS {
            held.remove(0);
        }
        held.push(epoch);
        Ok(())
    }

    fn check_agreement<P: ElectionParticipant>(&self, world: &World<P>) -> Result<(), Broken> {
        if self.quiescence.has_late_messages
            || world.now().since(self.quiescence.since) <= self.quiescence.required_quiet_time
        {
            return Ok(());
        }
        let Some((top, _)) = highest_live_member(world) else { return Ok(()) };

        let other = live_members(world).find(|(_, node)| node.known_leader() != Some(top));
        match other {
            None => Ok(()),
            Some((id, node)) => {
                let why = match node.known_leader() {
                    Some(leader) => {
                        phrase!("{top} is the highest live node, but {id} still follows {leader}")
                    }
                    None => {
                        phrase!("{top} is the highest live node, but {id} still follows nobody")
                    }
                };
                Err(Broken { invariant: "agree-when-quiet", why })
            }
        }
    }
}

/// Returns the member involved in the last step, if it is up.
fn last_step_member<P: ElectionParticipant>(world: &World<P>) -> Option<(NodeId, &P)> {
    let id = world.last().node.filter(|id| id.is_member())?;
    let node = world.node(id)?;
    (world.condition(id) == Some(Condition::Up)).then_some((id, node))
}

/// Returns the members that are up, in ascending order of id.
pub fn live_members<P: ElectionParticipant>(
    world: &World<P>,
) -> impl Iterator<Item = (NodeId, &P)> {
    let up = |(id, condition, _): &(NodeId, Condition, &P)| {
        *condition == Condition::Up && id.is_member()
    };
    world.nodes().filter(up).map(|(id, _, node)| (id, node))
}

/// Returns whether no live member knows a leader or waits for one. Only the course's code can be in this state.
pub fn is_idle<P: ElectionParticipant>(world: &World<P>) -> bool {
    live_members(world).all(|(_, node)| !node.is_waiting() && node.known_leader().is_none())
}

fn highest_live_member<P: ElectionParticipant>(world: &World<P>) -> Option<(NodeId, &P)> {
    live_members(world).last()
}

/// Returns the live members that consider themselves the leader, in ascending order of id.
pub fn leaders<P: ElectionParticipant>(world: &World<P>) -> impl Iterator<Item = NodeId> {
    live_members(world).filter(|(_, node)| node.is_acting_leader()).map(|(id, _)| id)
}

/// Returns whether the node follows an acting leader that it can reach in both directions.
pub fn has_reachable_leader<P: ElectionParticipant>(
    world: &World<P>,
    id: NodeId,
    node: &P,
) -> bool {
    let Some(leader) = node.known_leader() else { return false };
    let leads = world.node(leader).is_some_and(P::is_acting_leader);
    leads && (leader == id || (world.reaches(id, leader) && world.reaches(leader, id)))
}

/// Returns a short note that compares a node's belief about the leader with the truth.
fn leader_note<P: ElectionParticipant>(
    world: &World<P>,
    id: NodeId,
    believes: Option<NodeId>,
    truth: Option<NodeId>,
) -> String {
    let Some(leader) = believes else {
        return truth.map_or("nobody leads".into(), |truth| format!("{truth} leads"));
    };

    match world.condition(leader) {
        Some(Condition::Down) | None => format!("{leader} is down"),
        Some(Condition::Paused) => format!("{leader} is paused"),
        Some(Condition::Up) if !world.node(leader).is_some_and(P::is_acting_leader) => {
            format!("{leader} does not believe it is leader")
        }
        Some(Condition::Up) if leader != id && world.is_cut(leader, id) => {
            format!("{id} cannot hear {leader}")
        }
        Some(Condition::Up) if leader != id && world.is_cut(id, leader) => {
            format!("{leader} cannot hear {id}")
        }
        Some(Condition::Up) if truth != believes => {
            truth.map_or("nobody leads".into(), |truth| format!("{truth} leads, too"))
        }
        Some(Condition::Up) => format!("{leader} leads"),
    }
}
