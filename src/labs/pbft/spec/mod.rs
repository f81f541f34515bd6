//! The external observer of a run. Unlike the replicas, the observer knows which replicas lie.
//!
//! Every answer is wrong once honest replicas have different histories.

mod readings;

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, NodeId, Outcome, Panel, Phrase, Request,
    RequestLog, Span, Spec, Time, Value, World, phrase,
};

use crate::protocol::client::Client;
use crate::protocol::log::{LogSlot, ReplicaState};
use crate::protocol::message::{Account, Digest, Msg};
use crate::protocol::node::Node;
use crate::protocol::replica::Replica;
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines;
pub use readings::READINGS;

/// Maximum number of sequence numbers stored in the observed history.
const MAX_HISTORY_ENTRIES: usize = 200;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "one-history",
        means: "No two honest replicas execute different requests under the same number.",
    },
    Definition {
        name: "true-results",
        means: "A client accepts only results that an honest replica has computed.",
    },
    Definition {
        name: "one-vote",
        means: "No honest replica votes for two requests with the same number in the same view.",
    },
    Definition {
        name: "one-voice",
        means: "No honest replica counts another replica's vote twice.",
    },
    Definition { name: "log-bounded", means: "No log reaches beyond the high water mark." },
];

/// Observes a run and checks its invariants.
#[derive(Clone)]
pub struct PbftSpec {
    /// Replicas that have ever lied. They stay listed, because their old messages remain valid.
    pub liars: Vec<NodeId>,
    /// Replicas that have altered a message since they were last honest.
    pub(super) active_liars: Vec<NodeId>,
    /// The request that honest replicas executed at each sequence number, and the first replica to do so.
    executed_requests: Rc<BTreeMap<u64, (Digest, NodeId)>>,
    /// The account after each sequence number, and the first replica to reach it.
    account_history: Rc<BTreeMap<u64, (Account, NodeId)>>,
    /// The votes of honest replicas, by replica, view and sequence number.
    honest_votes: Rc<BTreeMap<(NodeId, u64, u64), Digest>>,
    /// Number of messages that replicas sent for each sequence number.
    message_counts: Rc<BTreeMap<u64, u64>>,
    /// The time at which each client started waiting, if it is waiting.
    pub(super) waiting_since: [Option<Time>; 2],
    /// Whether each client's last accepted result is false.
    pub has_false_result: [bool; 2],
    requests_answered: u64,
    /// Each replica's state before a checkpoint discarded its latest votes, which the picture still shows.
    pub before_checkpoint: BTreeMap<NodeId, Rc<ReplicaState>>,
    /// The time at which a replica last executed a request.
    pub last_execution_at: Time,
    /// The latest view that has started.
    pub latest_view: u64,
    /// Whether a replica was lying when each client sent its latest request.
    was_asked_with_liar: [bool; 2],
    /// Whether the latest answered request was both sent and answered while a replica was lying.
    pub was_liar_outvoted: bool,
    /// The first sequence number at which two honest replicas executed different requests, and those two replicas.
    pub divergence: Option<(u64, NodeId, NodeId)>,
}

impl Spec<Node> for PbftSpec {
    fn new(_: &World<Node>) -> PbftSpec {
        PbftSpec {
            liars: Vec::new(),
            active_liars: Vec::new(),
            executed_requests: Rc::default(),
            account_history: Rc::default(),
            honest_votes: Rc::default(),
            message_counts: Rc::default(),
            waiting_since: [None; 2],
            has_false_result: [false; 2],
            requests_answered: 0,
            before_checkpoint: BTreeMap::new(),
            last_execution_at: Time::ZERO,
            latest_view: 0,
            was_asked_with_liar: [false; 2],
            was_liar_outvoted: false,
            divergence: None,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some(node) = world.last().node else { return Ok(()) };
        match world.node(node) {
            Some(Node::Client(client)) => self.observe_client(node, client, world),
            Some(Node::Replica(replica)) => {
                self.count_messages(world);
                if !replica.state.slots.is_empty() {
                    self.before_checkpoint.insert(node, replica.state.clone());
                }
                if world.fired().any(|rule| rule == Rule::Execute) {
                    self.last_execution_at = world.now();
                }

                if !replica.lies.is_liar() {
                    self.active_liars.retain(|it| *it != node);
                } else if world.fired().any(|rule| rule == Rule::Lie)
                    && !self.active_liars.contains(&node)
                {
                    self.active_liars.push(node);
                }

                if replica.lies.is_liar() && !self.liars.contains(&node) {
                    self.liars.push(node);
                }
                self.latest_view =
                    self.latest_view.max(replica.state.new_view.as_ref().map_or(0, |it| it.view));

                if self.liars.contains(&node) {
                    return Ok(());
                }

                self.observe_votes(node, world)?;
                self.observe_history(node, replica, world)?;
                check_log_invariants(node, replica, world)
            }
            None => {
                if node.is_client() {
                    self.waiting_since[client_index(node)] = None;
                }
                Ok(())
            }
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if let Some((_, one, other)) = self.divergence {
            return Some(phrase!("{one} and {other} have different histories"));
        }

        let quorum = world.config().quorum();
        // Until its first lie, a liar is only a dormant fault.
        let is_sound = |node| {
            world.condition(node) == Some(Condition::Up) && !self.active_liars.contains(&node)
        };
        if has_primary_among(world, &is_sound) {
            // Errors are sampled at steps, and none may follow for a replica that the votes cannot reach.
            let behind = live_replicas(world).filter(|(node, it)| {
                is_up_and_honest(world, *node)
                    && (self.is_behind(it, world) || self.is_stranded(*node, it, world))
            });
            let (node, _) = behind.min_by_key(|(_, it)| it.is_current_primary)?;
            return Some(phrase!("{node} has fallen behind"));
        }

        let sound = live_replicas(world).filter(|(node, _)| is_sound(*node)).count();
        Some(if world.condition(world.config().primary(self.latest_view)) != Some(Condition::Up) {
            phrase!("the primary is not running")
        } else if sound < quorum {
            phrase!("too few honest replicas are running")
        } else if !is_sound(world.config().primary(self.latest_view)) {
            phrase!("the primary lies")
        } else {
            phrase!("no honest primary has a quorum")
        })
    }

    fn audience(&self, world: &World<Node>) -> Audience {
        Audience::Clients("clients", world.roster().all('c').len())
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        // Once histories diverge, no reply to any client can be trusted again.
        if self.divergence.is_some() {
            log.set_damage(1, || phrase!("honest replicas have different histories"));
            log.set_wronged(world.roster().all('c').len() as u32);
        }

        let Some(node) = world.last().node.filter(|node| node.is_client()) else { return };
        let client = client_index(node);
        if world.node(node).is_none() {
            log.withdraw_all(client);
        }

        for rule in world.fired() {
            match rule {
                Rule::Ask => log.send(Request::of(client, world.config().timeout)),
                Rule::Believe if self.has_false_result[client] || self.divergence.is_some() => {
                    log.answer(client as u64, Outcome::Wrong)
                }
                Rule::Believe => log.answer(client as u64, Outcome::Correct),
                _ => {}
            }
        }
    }

    /// Allows time for the next request to be affected by the fault, and for a new primary to take over.
    fn settle(&self, world: &World<Node>) -> Span {
        let config = world.config();
        Span(config.pause.0 + 3 * config.timeout.0 + 10 * config.latency.0)
    }

    /// Compares a client's last accepted result with the true one.
    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(Node::Client(client)) = world.node(node) else { return Vec::new() };
        let deceived = self.has_false_result[client_index(node)];
        vec![Belief {
            about: "its last result",
            believes: client.accepted_result.into(),
            truth: if deceived {
                Value::Word("something else")
            } else {
                client.accepted_result.into()
            },
            right: !deceived,
            note: if deceived {
                "no honest replica has computed that result".into()
            } else {
                "honest replicas say the same".into()
            },
        }]
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        vec![self.message_cost_table(world)]
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::StageBuilder::new(self, world).suggested_actions() }
    }

    fn drawing(&self, world: &World<Node>, _: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::StageBuilder::new(self, world).facts()))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }
}

impl PbftSpec {
    fn observe_client(
        &mut self,
        node: NodeId,
        client: &Client,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let since = &mut self.waiting_since[client_index(node)];
        *since = client.is_waiting.then(|| since.unwrap_or(world.now()));
        if world.fired().any(|rule| rule == Rule::Ask) {
            self.was_asked_with_liar[client_index(node)] = first_liar(world).is_some();
        }

        if !world.fired().any(|rule| rule == Rule::Believe) {
            return Ok(());
        }

        self.requests_answered += 1;
        self.was_liar_outvoted =
            self.was_asked_with_liar[client_index(node)] && first_liar(world).is_some();

        let request = client.request.expect("an answered client has a request");
        let true_result = self.account_history.values().rev().find_map(|(account, _)| {
            let last = account.last_reply(node);
            (last.timestamp == request.timestamp).then_some(last.result)
        });
        self.has_false_result[client_index(node)] = true_result != Some(client.accepted_result);

        if !self.has_false_result[client_index(node)] {
            return Ok(());
        }

        let result = client.accepted_result;
        let why = match true_result {
            Some(truth) => phrase!("{node} believes {result}, and the truth is {truth}"),
            None => phrase!("{node} believes {result}, and the truth is nothing yet"),
        };
        Err(Broken { invariant: "true-results", why })
    }

    fn count_messages(&mut self, world: &World<Node>) {
        for (_, msg) in world.last_sent() {
            if let Msg::PrePrepare(vote) | Msg::Prepare(vote) | Msg::Commit(vote) = msg {
                let costs = Rc::make_mut(&mut self.message_counts);
                *costs.entry(vote.sequence).or_default() += 1;
                if costs.len() > MAX_HISTORY_ENTRIES {
                    costs.pop_first();
                }
            }
        }
    }

    /// Returns a table that compares the measured messages per request with the published counts of Tendermint and
    /// HotStuff.
    fn message_cost_table(&self, world: &World<Node>) -> Panel {
        let n = world.config().nodes;
        let done = live_replicas(world).map(|(_, replica)| replica.state.last_executed).min();
        let (number, cost) =
            self.message_counts.range(..=done.unwrap_or_default()).next_back().unzip();
        let row = |name: String, steps: &'static str, cost: Option<u64>| {
            vec![name.into(), steps.into(), cost.map_or(Value::None, Value::Number)]
        };

        let name = number.map_or("PBFT".into(), |number| format!("PBFT, number {number} here"));
        Panel::Table {
            title: "Messages to agree on one request",
            columns: vec!["protocol", "steps", "messages"],
            rows: vec![
                row(name, "pre-prepare, prepare, commit", cost.copied()),
                row(
                    "Tendermint".into(),
                    "propose, prevote, precommit",
                    Some((n - 1) * (2 * n + 1)),
                ),
                row("HotStuff".into(), "prepare, pre-commit, commit, decide", Some(8 * (n - 1))),
            ],
        }
    }

    fn observe_votes(&mut self, node: NodeId, world: &World<Node>) -> Result<(), Broken> {
        for (_, msg) in world.last_sent() {
            let Msg::Prepare(vote) = msg else { continue };
            let votes = Rc::make_mut(&mut self.honest_votes);
            let first = *votes.entry((node, vote.view, vote.sequence)).or_insert(vote.digest);
            if first != vote.digest {
                let why = phrase!(
                    "{node} says that no. {number} is {first}, and {second}",
                    number = vote.sequence,
                    first = first.to_string(),
                    second = vote.digest.to_string()
                );
                return Err(Broken { invariant: "one-vote", why });
            }

            // Drop old sequence numbers, which can no longer be voted on.
            let old = |(_, _, number): &(NodeId, u64, u64)| number + 50 < vote.sequence;
            if votes.len() > MAX_HISTORY_ENTRIES {
                votes.retain(|key, _| !old(key));
            }
        }
        Ok(())
    }

    fn observe_history(
        &mut self,
        node: NodeId,
        replica: &Replica,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let moves = [Rule::Execute, Rule::ExecuteNothing, Rule::CatchUp];
        if !world.fired().any(|rule| moves.contains(&rule)) {
            return Ok(());
        }

        let state = &replica.state;
        let requests = Rc::make_mut(&mut self.executed_requests);
        for (number, slot) in state.slots.range(..=state.last_executed) {
            let Some(digest) = slot.committed_digest else { continue };
            let (first, other) = *requests.entry(*number).or_insert((digest, node));
            if first != digest {
                self.divergence = self.divergence.or(Some((*number, other, node)));
                // Translators: "no." is a sequence number; {first} and {digest} are requests.
                let why = phrase!(
                    "no. {number} is {first} at {other}, and {digest} at {node}",
                    first = first.to_string(),
                    digest = digest.to_string()
                );
                return Err(Broken { invariant: "one-history", why });
            }
        }

        let number = state.last_executed;
        let account = state.account;
        let accounts = Rc::make_mut(&mut self.account_history);
        let (first, other) = *accounts.entry(number).or_insert((account, node));
        if first != account {
            let first = first.balance;
            let own = account.balance;
            let why = phrase!("after no. {number} {other} has {first}, and {node} has {own}");
            return Err(Broken { invariant: "one-history", why });
        }

        if requests.len() > MAX_HISTORY_ENTRIES {
            requests.pop_first();
        }
        if accounts.len() > MAX_HISTORY_ENTRIES {
            accounts.pop_first();
        }
        Ok(())
    }

    /// Returns whether a replica has missed requests that an honest one has executed, by more than the usual delay.
    pub fn is_behind(&self, replica: &Replica, world: &World<Node>) -> bool {
        let honest = live_replicas(world).filter(|(node, _)| is_up_and_honest(world, *node));
        let newest = honest.map(|(_, it)| it.state.last_executed).max().unwrap_or_default();
        let latency = world.config().latency;
        let is_recent = world.now().since(self.last_execution_at) <= latency + latency;
        replica.state.last_executed + u64::from(is_recent) < newest
    }

    /// Returns whether a replica lacks a request whose proposal or votes cannot reach it, or are no longer coming.
    pub(super) fn is_stranded(&self, node: NodeId, replica: &Replica, world: &World<Node>) -> bool {
        let heard = world.roster().all('n').iter().filter(|it| !world.is_cut(**it, node));
        live_replicas(world).any(|(_, it)| {
            !it.lies.is_liar() && it.state.last_executed > replica.state.last_executed
        }) && (heard.count() < world.config().quorum()
            || world.is_prompt(node) && world.flights().all(|(it, _)| it.to.is_client())
            || world.is_cut(world.config().primary(self.latest_view), node))
    }

    /// Returns whether a replica still asks for a view that has already begun.
    pub fn is_joining_view(&self, replica: &Replica) -> bool {
        replica.state.is_changing_view && replica.state.view <= self.latest_view
    }

    /// Returns whether no client has timed out or accepted a false result.
    pub fn serves_all_clients(&self, world: &World<Node>) -> bool {
        !self.has_false_result.contains(&true) && !self.has_overdue_client(world)
    }

    /// Returns whether a client has been waiting for longer than the timeout.
    pub fn has_overdue_client(&self, world: &World<Node>) -> bool {
        let is_overdue = |since: &Time| world.now().since(*since) > world.config().timeout;
        self.waiting_since.iter().flatten().any(is_overdue)
    }
}

fn check_log_invariants(
    node: NodeId,
    replica: &Replica,
    world: &World<Node>,
) -> Result<(), Broken> {
    let state = &replica.state;
    let config = world.config();
    let high = state.stable_checkpoint.sequence + config.water_mark_window();
    if let Some((last, _)) = state.slots.last_key_value().filter(|(last, _)| **last > high) {
        let why = phrase!("{node} keeps no. {last}, and the high water mark is {high}");
        return Err(Broken { invariant: "log-bounded", why });
    }

    let votes =
        |slot: &LogSlot| slot.prepares.has_distinct_voters() && slot.commits.has_distinct_voters();
    if let Some((number, _)) = state.slots.iter().find(|(_, slot)| !votes(slot)) {
        let why = phrase!("{node} has counted a vote twice for no. {number}");
        return Err(Broken { invariant: "one-voice", why });
    }
    Ok(())
}

fn client_index(client: NodeId) -> usize {
    usize::from(client.number()) - 1
}

/// Returns the replicas that are not down.
pub fn live_replicas(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Replica)> {
    world.living().filter_map(|(id, lab_node)| match lab_node {
        Node::Replica(replica) => Some((id, replica)),
        Node::Client(_) => None,
    })
}

/// Returns whether a replica is up and honest.
pub fn is_up_and_honest(world: &World<Node>, node: NodeId) -> bool {
    let is_liar = matches!(world.node(node), Some(Node::Replica(it)) if it.lies.is_liar());
    world.condition(node) == Some(Condition::Up) && !is_liar
}

/// Returns the first lying replica, if any.
fn first_liar(world: &World<Node>) -> Option<NodeId> {
    live_replicas(world).find(|(_, replica)| replica.lies.is_liar()).map(|(node, _)| node)
}

/// Returns whether a quorum of honest replicas follows an honest primary and can reach it.
pub fn has_honest_primary(world: &World<Node>) -> bool {
    has_primary_among(world, &|node| is_up_and_honest(world, node))
}

fn has_primary_among(world: &World<Node>, is_sound: &dyn Fn(NodeId) -> bool) -> bool {
    let leads =
        |(node, replica): &(NodeId, &Replica)| replica.is_current_primary && is_sound(*node);
    live_replicas(world).filter(leads).any(|(primary, replica)| {
        let view = replica.state.view;
        let follows = |(node, other): &(NodeId, &Replica)| {
            let same = other.state.view == view && !other.state.is_changing_view;
            let hears = world.reaches(primary, *node) && world.reaches(*node, primary);
            same && is_sound(*node) && (*node == primary || hears)
        };
        live_replicas(world).filter(follows).count() >= world.config().quorum()
    })
}
