//! The lab's invariants, checked from outside the nodes.

mod readings;
pub mod trace;

use std::collections::BTreeMap;

use faultline_kit::Definition;
use faultline_kit::detection::pairs::{self, Pairs};
use faultline_kit::detection::stage::has_backlog;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Panel, Phrase, RequestLog,
    Service, Span, Spec, Time, Value, World, phrase,
};

use crate::protocol::message::MemberStatus;
use crate::protocol::node::{Member, Node};
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines::{self, MemberFacts};
pub use readings::READINGS;
use trace::GossipTrace;

pub static INVARIANTS: &[Definition] = &[
    pairs::SUSPECTS_THE_DEAD,
    pairs::OLD_BEATS_REVIVE_NOBODY,
    pairs::ONE_EVENT_A_CHANGE,
    Definition {
        name: "time-to-refute",
        means: "Before a node declares a suspect failed, the suspect has had its full time to \
                refute that suspicion.",
    },
    Definition {
        name: "own-incarnation",
        means: "No node attributes an incarnation to another that the other has not reached.",
    },
];

/// Observes a run, and compares the members' opinions with the truth.
#[derive(Clone)]
pub struct SwimSpec {
    pairs: Pairs,
    /// For each (observer, suspect) pair: the suspected incarnation, and the time at which the suspicion began, on the
    /// observer's clock.
    suspicions: BTreeMap<(NodeId, NodeId), (u64, Time)>,
    /// The highest incarnation that each node has reached, indexed by roster slot.
    max_incarnations: Vec<u64>,
    /// Number of suspicions so far.
    suspicion_count: u64,
    periods: PeriodCounter,
    /// The most recent crash or pause, with the times at which the other members detected it.
    last_outage: Option<Outage>,
    /// The members that have learned of the latest outage or restart. The stage draws them.
    gossip_trace: GossipTrace,
    headline_facts: MemberFacts,
}

/// Counts elapsed periods, whose length may change during the run.
#[derive(Clone, Copy, Debug)]
struct PeriodCounter {
    period_length: Span,
    /// Time at which the current length took effect.
    since: Time,
    /// Number of periods before `since`, in thousandths.
    earlier_milliperiods: u64,
}

impl PeriodCounter {
    fn new(length: Span) -> PeriodCounter {
        PeriodCounter { period_length: length, since: Time::ZERO, earlier_milliperiods: 0 }
    }

    fn elapsed_milliperiods(&self, now: Time) -> u64 {
        self.earlier_milliperiods
            + now.since(self.since).us() * 1_000 / self.period_length.us().max(1)
    }

    fn set_length(&mut self, length: Span, now: Time) {
        if length != self.period_length {
            *self = PeriodCounter {
                period_length: length,
                since: now,
                earlier_milliperiods: self.elapsed_milliperiods(now),
            };
        }
    }
}

/// Times at which a node went down, was first suspected, and was known by all to have failed.
#[derive(Clone, Copy, Debug)]
struct Outage {
    node: NodeId,
    started_at: Time,
    first_suspected_at: Option<Time>,
    known_to_all_at: Option<Time>,
}

impl Spec<Node> for SwimSpec {
    const FIELD_TYPES: FieldTypes = &[("probes", FieldType::Nodes)];

    fn new(world: &World<Node>) -> SwimSpec {
        let mut pairs = Pairs::new(world, 'n', 'n');
        pairs.asks_others = !world.config().all_to_all;
        let periods = PeriodCounter::new(world.config().period);
        let max_incarnations = vec![0; world.roster().ids().len()];
        SwimSpec {
            pairs,
            suspicions: BTreeMap::new(),
            max_incarnations,
            suspicion_count: 0,
            periods,
            last_outage: None,
            gossip_trace: GossipTrace::new(world),
            headline_facts: MemberFacts::new(world),
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.periods.set_length(world.config().period, world.now());
        let pairs_result =
            self.pairs.observe(world, world.config().detection_bound(), Node::opinion_of);
        self.track_outage(world);
        self.gossip_trace.observe(world);
        self.headline_facts.observe(world);

        if let Some((slot, node)) =
            world.last().node.and_then(|id| Some((world.roster().slot(id)?, world.node(id)?)))
        {
            self.max_incarnations[slot] = self.max_incarnations[slot].max(node.incarnation);
        }

        pairs_result?;
        let fired = |rule| world.fired().filter(|fired| *fired == rule).count();
        let declared = fired(Rule::Declare) + fired(Rule::HearDeclared);
        let back = fired(Rule::TrustAgain);
        self.pairs.check_events(declared, back)?;

        let acting = world.last().node.and_then(|id| Some((id, world.node(id)?)));
        let Some((id, node)) = acting else { return Ok(()) };

        if last_step_is_start(world) {
            self.suspicions.retain(|(by, _), _| *by != id);
        }
        if fired(Rule::Suspect) + fired(Rule::Confirm) > 0 {
            self.observe_suspicions(world, id, node);
        }

        if fired(Rule::Declare) > 0 {
            self.check_time_to_refute(world, id, node)?;
        }
        self.check_incarnations(world, id, node)
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        // In SWIM, a suspicion is only the step before the verdict.
        let Some(opinion) = self.pairs.first_wrong_opinion(world) else {
            let Some((member, other)) = first_excluded_slow_member(world) else {
                let mut members = world.roster().ids().iter();
                let node = members.find(|it| has_backlog(world, **it, world.config().period))?;
                return Some(phrase!("{node} has fallen behind"));
            };
            return Some(phrase!("{member} considers {other} failed, but it is only slow"));
        };

        let has_declared = |(_, node): (NodeId, &Node)| {
            node.member(opinion.1).is_some_and(|it| it.status == MemberStatus::Failed)
        };
        Some(match opinion {
            (member, other, true) => phrase!("{member} wrongly considers {other} failed"),
            (member, other, false) if world.condition(other) == Some(Condition::Up) => {
                phrase!("{member} cannot reach {other}")
            }
            (_, other, false) if !world.living().any(has_declared) => {
                phrase!("{other} is not yet declared failed")
            }
            (member, other, false) => phrase!("{member} has not declared {other} failed"),
        })
    }

    fn service(&self, world: &World<Node>) -> Service {
        self.pairs.service(world)
    }

    fn settle(&self, world: &World<Node>) -> Span {
        Span(world.config().period.0.saturating_mul(10))
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        self.pairs.beliefs(world, node, |node, of| {
            // Omit the note for a member that is alive in its first incarnation. That is the common case, and fifty
            // members hold 2,450 opinions of each other, so formatting a note for each would be slow.
            let member = node.member(of).filter(|member| !is_alive_in_first_incarnation(member));
            member.map_or(String::new(), |member| {
                format!("{}, incarnation {}", member.status.label(), member.incarnation)
            })
        })
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(world, self.gossip_trace.subject) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        // A member sends at the end of each period.
        let periods = (self.periods.elapsed_milliperiods(world.now()) / 1_000).max(1);
        let turns = periods * world.roster().ids().len() as u64;
        let load = (world.messages_sent() + turns / 2) / turns;
        let facts = view::Facts::new(world, &self.gossip_trace, requests.service(), load);
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, &self.gossip_trace)
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        vec![membership_table(world)]
    }
}

impl SwimSpec {
    /// Tracks the most recent outage, and when members learn of it.
    fn track_outage(&mut self, world: &World<Node>) {
        let last = world.last();
        let now = world.now();

        // The all-to-all detector has no suspicion phase, so its first declaration of failure counts as the first
        // suspicion.
        let first = if world.config().all_to_all { Rule::Declare } else { Rule::Suspect };
        let has_suspected = world.fired().any(|rule| rule == first);
        self.suspicion_count += u64::from(has_suspected);
        if last.happening == StepKind::Disturbed
            && let Some(node) = last.node
            && world.condition(node) != Some(Condition::Up)
        {
            self.last_outage = Some(Outage {
                node,
                started_at: now,
                first_suspected_at: None,
                known_to_all_at: None,
            });
        }

        let Some(outage) = &mut self.last_outage else { return };
        if has_suspected && outage.first_suspected_at.is_none() {
            let of = last.node.and_then(|id| world.node(id)).and_then(|by| by.member(outage.node));
            if of.is_some_and(|member| member.status != MemberStatus::Alive) {
                outage.first_suspected_at = Some(now);
            }
        }

        let has_declared =
            world.fired().any(|rule| matches!(rule, Rule::Declare | Rule::HearDeclared));
        if has_declared && outage.known_to_all_at.is_none() {
            let knows = |(id, node): (NodeId, &Node)| {
                id == outage.node
                    || node
                        .member(outage.node)
                        .is_some_and(|member| member.status == MemberStatus::Failed)
            };
            if world.living().all(knows) {
                outage.known_to_all_at = Some(now);
            }
        }
    }

    /// Records the suspicions that this node has started or restarted.
    fn observe_suspicions(&mut self, world: &World<Node>, id: NodeId, node: &Node) {
        let now = world.clock(id).unwrap_or_default();
        for member in node.members.iter().filter(|member| member.status == MemberStatus::Suspect) {
            let known = self.suspicions.entry((id, member.node)).or_insert((0, now));
            if known.0 != member.incarnation {
                *known = (member.incarnation, now);
            }
        }
    }

    /// Checks that only a node itself raises its incarnation. The check uses the highest incarnation that the node has
    /// reached, because a node that lost its disk restarts with a lower incarnation.
    fn check_incarnations(
        &self,
        world: &World<Node>,
        id: NodeId,
        node: &Node,
    ) -> Result<(), Broken> {
        let ahead = |member: &&Member| {
            let slot = world.roster().slot(member.node);
            slot.is_some_and(|slot| self.max_incarnations[slot] < member.incarnation)
        };
        match node.members.iter().find(ahead) {
            None => Ok(()),
            Some(Member { node, incarnation, .. }) => {
                let why = phrase!(
                    "{id} believes that {node} is in incarnation {incarnation}, which {node} has not reached"
                );
                Err(Broken { invariant: "own-incarnation", why })
            }
        }
    }

    fn check_time_to_refute(
        &self,
        world: &World<Node>,
        id: NodeId,
        node: &Node,
    ) -> Result<(), Broken> {
        let config = world.config();
        let failed = self.pairs.just_suspected().and_then(|of| node.member(of));
        let Some((member, now)) = failed.zip(world.clock(id)) else { return Ok(()) };

        let (since, least) = match self.suspicions.get(&(id, member.node)) {
            _ if config.all_to_all => (member.last_heartbeat, config.heartbeat_timeout()),
            Some((about, since)) if *about == member.incarnation => {
                (*since, config.suspicion_range().0)
            }
            Some(_) | None => (now, config.suspicion_range().0),
        };

        let wait = now.since(since);
        if wait >= least {
            return Ok(());
        }

        let why = phrase!("{id} gave the suspect only {wait} to refute, not at least {least}");
        Err(Broken { invariant: "time-to-refute", why })
    }
}

/// Returns whether the member is considered alive in its first incarnation, which is the common case.
fn is_alive_in_first_incarnation(member: &Member) -> bool {
    member.status == MemberStatus::Alive && member.incarnation <= 1
}

fn last_step_is_start(world: &World<Node>) -> bool {
    world.last().happening == StepKind::Start
}

/// Returns a running member, and a slow but reachable one that it considers failed.
fn first_excluded_slow_member(world: &World<Node>) -> Option<(NodeId, NodeId)> {
    let mut slow = world.roster().ids().iter().copied().filter(|id| !world.is_prompt(*id));
    slow.find_map(|other| {
        let (member, _) = world.living().find(|(id, node)| {
            world.reaches(*id, other)
                && node.member(other).is_some_and(|it| it.status == MemberStatus::Failed)
        })?;
        Some((member, other))
    })
}

fn first_with_status(world: &World<Node>, status: MemberStatus) -> Option<NodeId> {
    let up = world.nodes().filter(|(_, condition, _)| *condition == Condition::Up);
    let of = |(_, _, node): (NodeId, Condition, &Node)| {
        node.members.iter().find(|member| member.status == status).map(|member| member.node)
    };
    up.filter_map(of).min()
}

/// Returns a table of how many members consider each node alive, suspect or failed.
fn membership_table(world: &World<Node>) -> Panel {
    let row = |&of: &NodeId| {
        let count = |status| {
            let holds = |(id, node): &(NodeId, &Node)| {
                *id != of && node.member(of).is_some_and(|member| member.status == status)
            };
            Value::Number(world.living().filter(holds).count() as u64)
        };

        let truth = world.condition(of).map_or("down", Condition::word);
        let incarnation = world.node(of).map_or(Value::None, |node| node.incarnation.into());
        vec![
            of.into(),
            Value::Word(truth),
            incarnation,
            count(MemberStatus::Alive),
            count(MemberStatus::Suspect),
            count(MemberStatus::Failed),
        ]
    };

    Panel::Table {
        title: "Membership views",
        columns: vec![
            "node",
            "true",
            "incarnation",
            "seen as alive by",
            "as suspect by",
            "as failed by",
        ],
        rows: world.roster().ids().iter().map(row).collect(),
    }
}
