//! Checks an election, using the leader and the term that each program reports through `show()`.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::protocol::computer::Computer;
use crate::protocol::config::{CheckStrictness, EarlierRules, ProgramClass};
use crate::protocol::node::{COMPUTER_PREFIX, Node};
use faultline_kit::words::format_list;
use faultline_sim::program::ProgramError;
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Condition, MsgId, NodeId, Phrase, Service, Time, Value, World, msg, phrase, tr,
    trn,
};

use super::{ClassChecker, awake_computers, last_step_computer, live_computers};

/// By this time the first elections should be over.
const STARTUP_DEADLINE: Time = Time(3_000_000);

#[derive(Clone, Default)]
pub struct ElectionChecker {
    /// Whether an election from before the first fault continues, and its leader can still reach every running node.
    is_first_election_open: bool,
    /// Whether the `show()` of any node has ever had the key `leader`.
    has_shown_leader: bool,
    /// With Raft, the leaders of each term, in the order of their elections.
    leaders_by_term: Rc<BTreeMap<u64, Vec<NodeId>>>,
    /// For Raft only: the term that each node reports, and the nodes from which that node has received a message in
    /// that term.
    senders_in_term: BTreeMap<NodeId, (Option<u64>, BTreeSet<NodeId>)>,
    /// The latest message that any node has sent.
    newest_message: Option<MsgId>,
    /// For each node, the latest message that had been sent when the node entered its term.
    newest_before_term: BTreeMap<NodeId, Option<MsgId>>,
    /// The number of changes of the leader.
    pub leader_changes: u64,
    last_leader: Option<NodeId>,
}

impl ElectionChecker {
    /// Returns whether the program runs, but gives no way to tell whom its nodes follow.
    pub fn hides_leader(&self, world: &World<Node>) -> bool {
        !self.has_shown_leader
            && awake_computers(world).next().is_some()
            && live_computers(world).all(|(_, it)| it.is_running())
    }

    /// Checks a Raft node that shows itself as the leader, if it has not led in this term before.
    fn check_leader(
        &mut self,
        me: NodeId,
        term: u64,
        votes: usize,
        world: &World<Node>,
    ) -> Vec<Broken> {
        let earlier = self.leaders_by_term.get(&term).map_or(&[][..], Vec::as_slice);
        if earlier.contains(&me) {
            return Vec::new();
        }

        let mut violations = Vec::new();
        if let Some(first) = earlier.first() {
            let why = phrase!("{first} and {me} have both led in term {term}");
            violations.push(Broken { invariant: "one-leader-a-term", why });
        }

        let config = world.config();
        let needs_majority = config.checks != CheckStrictness::Basic
            && (earlier.is_empty() || config.legacy == EarlierRules::Off);
        let all = world.roster().all(COMPUTER_PREFIX).len();
        if needs_majority && votes <= all / 2 {
            let why = phrase!("{me} leads in term {term} with at most {votes} of {all} votes");
            violations.push(Broken { invariant: "elected-by-majority", why });
        }

        Rc::make_mut(&mut self.leaders_by_term).entry(term).or_default().push(me);
        violations
    }
}

impl ClassChecker for ElectionChecker {
    fn observe(&mut self, world: &World<Node>) -> Vec<Broken> {
        let leader = highest_leader(world);
        if leader.is_some() && leader != self.last_leader {
            self.leader_changes += 1;
            self.last_leader = leader;
        }

        let is_undisturbed = leader.is_some_and(|leader| {
            awake_computers(world)
                .all(|(node, _)| world.is_prompt(node) && world.reaches(leader, node))
        });
        self.is_first_election_open = (self.is_first_election_open
            || world.ledger().faults().next().is_none())
            && is_undisturbed
            && awake_computers(world).any(|(_, it)| it.reported_state.leader != leader);

        let Some((me, computer)) = last_step_computer(world) else { return Vec::new() };
        self.has_shown_leader |= computer.reported_state.has_key("leader");
        let (term, heard) = self.senders_in_term.entry(me).or_default();

        // A restart continues the term, so the votes that are on their way still count.
        let reported = computer.reported_state.term;
        if reported.is_some() && *term != reported {
            *term = reported;
            *heard = BTreeSet::new();
            self.newest_before_term.insert(me, self.newest_message);
        } else if world.last().happening == StepKind::Start {
            heard.clear();
        }

        self.newest_message = self.newest_message.max(world.last_sent().map(|(it, _)| it.id).max());
        // A message that was sent before the election began cannot be a vote in it.
        let is_thorough = world.config().checks == CheckStrictness::Thorough;
        let too_old =
            if is_thorough { self.newest_before_term.get(&me).copied().flatten() } else { None };
        if let StepKind::Deliver { from, msg } = world.last().happening
            && Some(msg) > too_old
        {
            heard.insert(from);
        }

        match (world.config().class, computer.reported_state.leader) {
            (ProgramClass::Bully, Some(follows)) if follows < me => {
                let why = phrase!("{me} follows {follows}, although its own number is higher");
                vec![Broken { invariant: "never-follows-lower", why }]
            }
            (ProgramClass::Raft, Some(follows)) if follows == me => {
                let votes = heard.len() + 1;
                self.check_leader(me, reported.unwrap_or_default(), votes, world)
            }
            _ => Vec::new(),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let is_followed = |leader| awake_computers(world).all(|(_, it)| follows(it, &[leader]));
        if self.last_leader.is_none()
            || all_agree_on_leader(world)
            || awake_leaders(world).any(is_followed)
        {
            return None;
        }

        Some(match awake_leaders(world).next() {
            Some(_) => phrase!("no agreed leader"),
            None => phrase!("no running leader"),
        })
    }

    fn service(&self, world: &World<Node>) -> Service {
        if self.hides_leader(world) {
            return Service {
                users: msg!("nodes with a leader"),
                failing: 0,
                total: 0,
                failed: false,
                unmet_need: Some(msg!("the running nodes do not share a working leader")),
            };
        }

        let mut leaders: Vec<NodeId> = awake_leaders(world).collect();
        // In Raft, two leaders can be distinguished by their terms. Bully has no terms, so only the leader with the
        // highest id counts.
        if world.config().class == ProgramClass::Bully {
            leaders.drain(..leaders.len().saturating_sub(1));
        }
        // A paused node cannot learn of a new leader, so it is not counted.
        let failing =
            awake_computers(world).filter(|(_, it)| !follows(it, &leaders)).count() as u32;
        let total = failing + count_followers(world, &leaders);
        // Ignore missing leaders during startup, because every node begins with an election of its own, even if it has
        // already heard of a leader.
        let is_starting = world.now() < STARTUP_DEADLINE
            && (self.is_first_election_open || world.ledger().faults().next().is_none());
        Service {
            users: msg!("nodes with a leader"),
            failing,
            total,
            failed: failing > 0 && !is_starting,
            unmet_need: Some(msg!("the running nodes do not share a working leader")),
        }
    }

    fn is_working(&self, world: &World<Node>) -> bool {
        all_agree_on_leader(world)
    }

    fn has_served(&self, _: &World<Node>) -> bool {
        self.last_leader.is_some()
    }

    fn explain(&self, condition: &str, world: &World<Node>) -> Option<String> {
        let leaders: Vec<NodeId> = self_declared_leaders(world).collect();
        match (condition, &leaders[..]) {
            ("agreed" | "not two-lead", [_, _, ..]) => Some(tr!(
                "{leaders} claim to lead at the same time",
                leaders = format_list(&leaders)
            )),
            ("agreed", []) => describe_dissent(None, world),
            // Translators: {dissent} is a clause such as "n2 has no leader".
            ("agreed", [leader]) => Some(tr!(
                "{leader} leads, but {dissent}",
                dissent = describe_dissent(Some(*leader), world)?
            )),
            _ => None,
        }
    }

    fn warning(&self, world: &World<Node>) -> Option<(NodeId, ProgramError)> {
        let (node, _) = live_computers(world).next()?;
        if !self.hides_leader(world) {
            return None;
        }
        // Translators: words in straight quotes are values in a Python program, and stay English.
        let message = tr!("show() must return a dictionary with the key \"leader\"").into();
        Some((node, ProgramError { message, frames: Vec::new() }))
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(computer) = world.node(node).and_then(Node::computer) else { return Vec::new() };
        let believes = computer.reported_state.leader;
        let truth = acting_leader(world);
        let value = |node: Option<NodeId>| node.map_or(Value::None, Value::Node);
        vec![Belief {
            about: "leader",
            believes: value(believes),
            truth: value(truth),
            right: believes == truth,
            note: match truth {
                Some(truth) => format!("{truth} leads"),
                None => "no node leads".into(),
            },
        }]
    }
}

/// Returns the nodes that consider themselves the leader.
pub fn self_declared_leaders(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    let leads = |(node, it): &(NodeId, &Computer)| {
        it.is_running() && it.reported_state.leader == Some(*node)
    };
    live_computers(world).filter(leads).map(|(node, _)| node)
}

/// Describes the nodes that do not follow `leader`, if there are any.
fn describe_dissent(leader: Option<NodeId>, world: &World<Node>) -> Option<String> {
    let mut followers = BTreeMap::<_, Vec<NodeId>>::new();
    for (node, computer) in live_computers(world) {
        let followed = if computer.is_running() { computer.reported_state.leader } else { None };
        if followed.is_none() || followed != leader {
            followers.entry(followed).or_default().push(node);
        }
    }

    let clauses = followers.iter().map(|(followed, nodes)| {
        let count = nodes.len();
        let nodes = format_list(nodes);
        match followed {
            None => trn!(count, "{nodes} has no leader", "{nodes} have no leader"),
            Some(other) if world.node(*other).is_none() => trn!(
                count,
                "{nodes} follows {other}, which has crashed",
                "{nodes} follow {other}, which has crashed"
            ),
            Some(other) => trn!(
                count,
                "{nodes} follows {other}, which does not lead",
                "{nodes} follow {other}, which does not lead"
            ),
        }
    });

    clauses.reduce(|first, second| tr!("{first}; {second}"))
}

pub fn highest_leader(world: &World<Node>) -> Option<NodeId> {
    self_declared_leaders(world).last()
}

fn awake_leaders(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    self_declared_leaders(world).filter(|node| world.condition(*node) == Some(Condition::Up))
}

/// Returns the leader that the others should follow: of those that are not paused, the one with the highest term, and
/// then with the highest number.
fn acting_leader(world: &World<Node>) -> Option<NodeId> {
    awake_leaders(world).max_by_key(|node| world.node(*node)?.computer()?.reported_state.term)
}

/// Returns the number of running nodes that follow a running leader.
pub fn count_nodes_with_leader(world: &World<Node>) -> u32 {
    count_followers(world, &awake_leaders(world).collect::<Vec<_>>())
}

fn count_followers(world: &World<Node>, leaders: &[NodeId]) -> u32 {
    awake_computers(world).filter(|(_, it)| follows(it, leaders)).count() as u32
}

fn follows(computer: &Computer, leaders: &[NodeId]) -> bool {
    computer.is_running() && computer.reported_state.leader.is_some_and(|it| leaders.contains(&it))
}

fn all_agree_on_leader(world: &World<Node>) -> bool {
    let leader = highest_leader(world);
    leader.is_some()
        && live_computers(world)
            .all(|(_, it)| it.is_running() && it.reported_state.leader == leader)
}
