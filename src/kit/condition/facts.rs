//! The facts that every lab has, and the state from which they are read.

use std::cell::OnceCell;

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::view::SceneNode;
use faultline_sim::{
    Condition, Fact, Look, NodeId, Outcome, Reading, Readings, Scene, Span, Time, readings,
};

use crate::Run;
use crate::headline::Obstacle;

/// The time since something that has never happened.
const FOREVER: Span = Span(u64::MAX);

/// A run at one instant, from which any reading can be read.
pub struct Facts<'a> {
    run: &'a dyn Run,
    given_scene: Option<&'a Scene>,
    outline: OnceCell<Scene>,
}

readings! {
    |facts: &Facts<'_>, run: &dyn Run|

    /// The service is failing.
    fact flag "failed" => run.service().failed,
    /// The service is failing only because of requests that were harmed a moment ago.
    fact flag "fading" => facts.is_fading(),
    /// The service is in use, and no user is failing or waiting.
    fact flag "served" => facts.is_in_use() && run.service().failing == 0 && facts.waiting() == 0,
    /// The users that are not served.
    fact count "failing" => run.service().failing,
    /// The users of the service.
    fact count "total" => run.service().total,
    /// The lab's noun for its users.
    fact text "users" => run.service().users,
    /// The users without an answer for a second, until their deadline.
    fact count "waiting" => facts.waiting(),
    /// The users in the count beside the headline.
    fact count "counted" => run.user_count().total(),
    /// The users that are counted as waiting.
    fact count "counted-waiting" => run.user_count().waiting,
    /// The users that are counted as failed.
    fact count "counted-failed" => run.user_count().failed,
    /// The users that are counted as served.
    fact count "counted-served" => run.user_count().served,
    /// No user has sent a request since the latest harm.
    fact flag "unused-since-harm" => run.user_count().is_unused_since_harm,
    /// The requests that were served.
    fact count "answered" => run.requests().history().totals().served(),
    /// The requests with this outcome, such as `late`.
    fact count "outcomes"(word: &str) => {
        run.requests().history().totals()[Outcome::ALL.into_iter().find(|it| it.word() == word)?]
    },
    /// The periods in which the service was failing.
    fact count "failures" => run.failures().len(),
    /// The time since a request was last served.
    fact time "since-served" => facts.since(run.requests().last_served_at()),
    /// The time since the service was last failing.
    fact time "since-failure" => {
        if run.service().failed { Span::ZERO } else { facts.since(run.failures().last().map(|it| it.1)) }
    },

    /// The time since the start.
    fact time "now" => Span(run.now().0),
    /// The description of the present error, or an empty text.
    fact text "error" => facts.scene().error.as_ref().map(|it| it.phrase()).unwrap_or_default(),
    /// The description of the lasting damage, or an empty text.
    fact text "damage" => run.requests().damage().cloned().unwrap_or_default(),
    /// There is lasting damage.
    fact flag "damaged" => run.requests().damage().is_some(),
    /// The invariant of this name has been violated.
    fact flag "violated"(name: &str) => facts.scene().violations.iter().any(|it| it.invariant == name),
    /// The time since the invariant of this name was violated.
    fact time "since-violation"(name: &str) => {
        facts.since(facts.scene().violations.iter().find(|it| it.invariant == name).map(|it| it.time))
    },

    /// The faults that are present.
    fact count "present-faults" => facts.faults().filter(|it| it.present).count(),
    /// The present faults that have had an effect.
    fact count "active-faults" => facts.faults().filter(|it| it.present && it.has(FaultStage::Activated)).count(),
    /// The faults with an ongoing error or failure.
    fact count "harmful-faults" => facts.faults().filter(|it| it.harms()).count(),
    /// The time since a fault began or ended.
    fact time "since-fault" => facts.since(facts.faults().map(|it| it.ended.unwrap_or(it.introduced().time)).max()),
    /// The fault with this script line or number is present.
    fact flag "present"(fault: &Fact) => facts.faults().any(|it| is_named(it, fault) && it.present),
    /// The fault with this script line or number has caused a failure, and still does harm.
    fact flag "blamed"(fault: &Fact) => {
        facts.faults().any(|it| is_named(it, fault) && it.harms() && it.has(FaultStage::Failure))
    },
    /// Each of the nodes has this fault of the lab.
    fact flag "has-fault"(nodes: &[NodeId], fault: &str) if !nodes.is_empty() => {
        nodes.iter().all(|node| facts.scene().faults_from(|it| it.injects(*node, fault)).any(|it| it.present))
    },
    /// The sentence describes a present fault of a node or a link.
    fact flag "obstacle"(sentence: &str) => Obstacle::is_in_scene(sentence, facts.scene()),

    /// All nodes that have started.
    fact nodes "all" => facts.nodes_where(|_| true),
    /// The clients.
    fact nodes "clients" => facts.nodes_where(|it| it.view.look == Look::Client),
    /// The nodes that consider themselves the leader. A stopped node keeps its role.
    fact nodes "leaders" => facts.nodes_where(|it| it.view.look == Look::Leader),
    /// The nodes that stand for election.
    fact nodes "candidates" => facts.nodes_where(|it| it.view.look == Look::Candidate),
    /// The nodes whose ids begin with one of these letters.
    fact nodes "nodes"(letters: &str) => facts.nodes_where(|it| letters.contains(it.id.letter())),
    /// The nodes in this role.
    fact nodes "role"(role: &str) => facts.nodes_where(|it| it.view.role == role),
    /// The number of these nodes.
    fact count "count"(nodes: &[NodeId]) => nodes.len(),
    /// There are nodes, and each is up.
    fact flag "up"(nodes: &[NodeId]) => facts.are_all(nodes, is_up),
    /// Each of the nodes that is up.
    fact nodes "up-among"(nodes: &[NodeId]) => facts.among(nodes, is_up),
    /// There are nodes, and each is down.
    fact flag "down"(nodes: &[NodeId]) => facts.are_all(nodes, is_down),
    /// Each of the nodes that is down.
    fact nodes "down-among"(nodes: &[NodeId]) => facts.among(nodes, is_down),
    /// There are nodes, and each is paused.
    fact flag "paused"(nodes: &[NodeId]) => facts.are_all(nodes, is_paused),
    /// Each of the nodes that is paused.
    fact nodes "paused-among"(nodes: &[NodeId]) => facts.among(nodes, is_paused),
    /// There are nodes, and each is down or paused.
    fact flag "stopped"(nodes: &[NodeId]) => facts.are_all(nodes, |it| !is_up(it)),
    /// Each of the nodes that is down or paused.
    fact nodes "stopped-among"(nodes: &[NodeId]) => facts.among(nodes, |it| !is_up(it)),
    /// There are nodes, and each is slow, or has a slow disk.
    fact flag "slow"(nodes: &[NodeId]) => facts.are_all(nodes, is_slow),
    /// Each of the nodes that is slow, or has a slow disk.
    fact nodes "slow-among"(nodes: &[NodeId]) => facts.among(nodes, is_slow),
    /// There are nodes, and each has a slow disk.
    fact flag "slow-disk"(nodes: &[NodeId]) => facts.are_all(nodes, |it| it.slow_disk > Span::ZERO),
    /// Each of the nodes that has a slow disk.
    fact nodes "slow-disk-among"(nodes: &[NodeId]) => facts.among(nodes, |it| it.slow_disk > Span::ZERO),
    /// There are nodes, and each has a fault of the lab.
    fact flag "faulty"(nodes: &[NodeId]) => facts.are_all(nodes, |it| it.ails),
    /// Each of the nodes that has a fault of the lab.
    fact nodes "faulty-among"(nodes: &[NodeId]) => facts.among(nodes, |it| it.ails),
    /// There are nodes, and each is up, and neither slow nor faulty.
    fact flag "healthy"(nodes: &[NodeId]) => facts.are_all(nodes, is_healthy),
    /// Each of the nodes that is up, and neither slow nor faulty.
    fact nodes "healthy-among"(nodes: &[NodeId]) => facts.among(nodes, is_healthy),

    /// The directions of links that are cut.
    fact count "cut-links" => facts.scene().links.iter().filter(|link| link.cut).count(),
    /// The link is cut from each of the first nodes to each of the second.
    fact flag "cut"(from: &[NodeId], to: &[NodeId]) => facts.are_related(from, to, Facts::is_cut),
    /// Those of the second nodes to which the link from each of the first is cut.
    fact nodes "cut-among"(from: &[NodeId], to: &[NodeId]) => facts.related(from, to, Facts::is_cut),
    /// Each of the first nodes can exchange messages with each of the second.
    fact flag "reaches"(from: &[NodeId], to: &[NodeId]) => facts.are_related(from, to, Facts::reaches),
    /// Those of the second nodes with which each of the first can exchange messages.
    fact nodes "reaches-among"(from: &[NodeId], to: &[NodeId]) => facts.related(from, to, Facts::reaches),
    /// Each of the first nodes suspects each of the second.
    fact flag "suspects"(from: &[NodeId], to: &[NodeId]) => facts.are_related(from, to, Facts::suspects),
    /// Those of the second nodes that each of the first suspects.
    fact nodes "suspects-among"(from: &[NodeId], to: &[NodeId]) => facts.related(from, to, Facts::suspects),
}

/// A test of a pair of nodes.
type Relation<'a> = fn(&Facts<'a>, NodeId, NodeId) -> bool;

impl<'a> Facts<'a> {
    /// Returns the facts of a run. Its [outline](Run::outline) is made only if a reading needs it.
    pub fn of(run: &'a dyn Run) -> Facts<'a> {
        Facts { run, given_scene: None, outline: OnceCell::new() }
    }

    /// Like [`Facts::of`], for a caller that already has the run's scene or outline.
    pub fn new(run: &'a dyn Run, scene: &'a Scene) -> Facts<'a> {
        Facts { given_scene: Some(scene), ..Facts::of(run) }
    }

    /// Returns the value of any reading of the run's lab, or `None` if it has none now.
    pub fn value(&self, reading: &Reading, arguments: &[Fact]) -> Option<Fact> {
        self.read(reading, arguments, self.run).or_else(|| self.run.read(reading, arguments))
    }

    /// Returns the number of [waiting users](faultline_sim::RequestLog::waiting).
    pub fn waiting(&self) -> u32 {
        self.run.requests().waiting(self.run.now())
    }

    pub(super) fn run(&self) -> &'a dyn Run {
        self.run
    }

    pub(super) fn scene(&self) -> &Scene {
        self.given_scene.unwrap_or_else(|| self.outline.get_or_init(|| self.run.outline()))
    }

    pub(crate) fn is_failing(&self) -> bool {
        self.run.service().failed
    }

    fn is_fading(&self) -> bool {
        self.is_failing() && self.run.requests().is_failure_fading()
    }

    /// Returns whether any user has had an answer, and the service has users now.
    fn is_in_use(&self) -> bool {
        self.run.service().total > 0 && self.run.requests().history().totals().served() > 0
    }

    fn since(&self, time: Option<Time>) -> Span {
        time.map_or(FOREVER, |it| self.run.now().since(it))
    }

    fn faults(&self) -> impl Iterator<Item = &FaultRecord> {
        self.scene().faults.iter().map(|it| &**it)
    }

    pub(super) fn node(&self, id: NodeId) -> Option<&SceneNode> {
        self.scene().nodes.iter().find(|node| node.id == id)
    }

    fn nodes_where(&self, test: impl Fn(&SceneNode) -> bool) -> Vec<NodeId> {
        self.scene().nodes.iter().filter(|node| test(node)).map(|node| node.id).collect()
    }

    fn among(&self, nodes: &[NodeId], test: fn(&SceneNode) -> bool) -> Vec<NodeId> {
        self.nodes_where(|node| nodes.contains(&node.id) && test(node))
    }

    fn are_all(&self, nodes: &[NodeId], test: fn(&SceneNode) -> bool) -> bool {
        !nodes.is_empty() && self.among(nodes, test).len() == nodes.len()
    }

    /// Returns the nodes of `to` that pass the test when paired with each other node of `from`.
    fn related(&self, from: &[NodeId], to: &[NodeId], relation: Relation<'a>) -> Vec<NodeId> {
        let holds_for =
            |other: &NodeId| from.iter().all(|one| one == other || relation(self, *one, *other));
        to.iter().copied().filter(holds_for).collect()
    }

    fn are_related(&self, from: &[NodeId], to: &[NodeId], relation: Relation<'a>) -> bool {
        !from.is_empty() && !to.is_empty() && self.related(from, to, relation).len() == to.len()
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.scene().links.iter().any(|it| it.cut && (it.from, it.to) == (from, to))
    }

    fn reaches(&self, one: NodeId, other: NodeId) -> bool {
        [(one, other), (other, one)]
            .into_iter()
            .all(|(from, to)| self.node(from).is_some_and(is_up) && !self.is_cut(from, to))
    }

    fn suspects(&self, one: NodeId, other: NodeId) -> bool {
        self.node(one).is_some_and(|node| node.suspects.contains(&other))
    }
}

fn is_named(fault: &FaultRecord, name: &Fact) -> bool {
    name.text() == Some(&fault.what) || *name == fault.id.into()
}

fn is_up(node: &SceneNode) -> bool {
    node.condition == Condition::Up
}

fn is_down(node: &SceneNode) -> bool {
    node.condition == Condition::Down
}

fn is_paused(node: &SceneNode) -> bool {
    node.condition == Condition::Paused
}

fn is_slow(node: &SceneNode) -> bool {
    node.slow > Span::ZERO || node.slow_disk > Span::ZERO
}

fn is_healthy(node: &SceneNode) -> bool {
    is_up(node) && !node.ails && !is_slow(node)
}
