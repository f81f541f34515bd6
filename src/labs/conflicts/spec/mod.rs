//! Invariants and verdicts.
//!
//! In the request log, a stale read is degraded, unless linearizability is promised.

mod changes;
pub mod fork;
pub mod history;
mod readings;
pub mod replicas;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_sim::linearizability::{ClientHistory, RequestRecord};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, FieldType, FieldTypes, NodeId, Outcome, Phrase, Request,
    RequestLog, Span, Spec, Time, World, phrase,
};

use crate::protocol::client::TIMEOUT;
use crate::protocol::config::{Contract, Data, Policy};
use crate::protocol::node::{Msg, Node, REPLICAS, side_of};
use crate::protocol::rules::Rule;
use crate::view::{self, headlines};
use fork::Forks;
use history::History;
pub use readings::READINGS;
use replicas::{Replicas, executed};

const SAME_VALUE: &str = "same-changes-same-value";
const LINEARIZABLE: &str = "linearizable";
const NOTHING_LOST: &str = "nothing-lost";

/// In a longer history, only a stale or wrong answer starts a search for an order, which reads the whole history.
const ALWAYS_CHECKED_REQUESTS: usize = 50;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: SAME_VALUE,
        means: "Replicas that have received the same changes hold the same value.",
    },
    Definition {
        name: LINEARIZABLE,
        means: "If replicas refuse what they cannot coordinate, they answer as a single copy would.",
    },
    Definition {
        name: NOTHING_LOST,
        means: "A CRDT reflects every change that has reached it, exactly once.",
    },
];

#[derive(Clone)]
pub struct ConflictsSpec {
    pub replicas: Replicas,
    pub history: History,
    pub forks: Forks,
    /// Since when each replica has lacked a change that the other one has.
    behind_since: [Option<Time>; 2],
    /// Whether the replicas differ for another reason than a change that is on its way.
    pub has_diverged: bool,
    /// Whether the divergence counts as an error. A split is not its cause until it has dropped the change.
    has_missed_change: bool,
}

/// Returns whether the link between the replicas is cut in both directions.
pub fn is_split(world: &World<Node>) -> bool {
    world.is_cut(REPLICAS[0], REPLICAS[1]) && world.is_cut(REPLICAS[1], REPLICAS[0])
}

impl ConflictsSpec {
    fn is_behind(&self, side: usize) -> bool {
        !self.replicas.now[side]
            .changes
            .counts
            .includes(&self.replicas.now[1 - side].changes.counts)
    }

    fn oversold(&self, world: &World<Node>) -> u32 {
        self.replicas.sales.saturating_sub(world.config().stock)
    }

    fn observe_replica(&mut self, id: NodeId, world: &World<Node>) -> Result<(), Broken> {
        self.replicas.observe(id, world);
        if let Some(Node::Replica(replica)) = world.node(id) {
            let received = &mut self.history.received[side_of(id)];
            *received = replica.disk.latest_requests[side_of(id)].max(*received);
        }

        let replica = &self.replicas.now[side_of(id)];
        let data = world.config().data;
        if let Some(execution) = executed(world) {
            self.history.judge(execution, replica, self.oversold(world) > 0);
        }

        if self.applies(NOTHING_LOST, world) && replica.is_damaged() {
            let value = replica.value.read(data).phrase();
            let expected = replica.changes.expected().read(data).phrase();
            let why = phrase!("{id} holds “{value}”, but its changes give “{expected}”");
            return Err(Broken { invariant: NOTHING_LOST, why });
        }
        if self.replicas.have_same_changes() && !self.replicas.have_same_value() {
            let [one, other] = self.replicas.now.each_ref().map(|it| it.value.read(data).phrase());
            let why = phrase!("after the same changes, n1 holds “{one}” and n2 holds “{other}”");
            return Err(Broken { invariant: SAME_VALUE, why });
        }
        Ok(())
    }

    fn observe_client(&mut self, id: NodeId, world: &World<Node>) -> Result<(), Broken> {
        let side = side_of(id);
        let now = world.now();
        let mut needs_check = false;
        let Some(Node::Client(client)) = world.node(id) else {
            self.history.end(side, Err(Outcome::Unanswered), now);
            return Ok(());
        };

        for rule in world.fired() {
            match (rule, client.answer, client.pending) {
                (Rule::TakeReply, Some(answer), _) => {
                    needs_check = self.history.finished.len() < ALWAYS_CHECKED_REQUESTS;
                    if let Some(entry) = self.history.end(side, Ok(answer), now) {
                        self.replicas.confirmed =
                            Rc::new(self.replicas.confirmed.union(&entry.changes));
                        needs_check |= entry.outcome != Outcome::Correct;
                    }
                }
                (Rule::TakeReply, None, _) => {
                    _ = self.history.end(side, Err(Outcome::Refused), now)
                }
                (Rule::GiveUp, ..) => _ = self.history.end(side, Err(Outcome::Unanswered), now),
                (Rule::SendRequest, _, Some(request)) => {
                    self.history.begin(request, self.replicas.confirmed.clone(), world)
                }
                _ => {}
            }
        }

        match client.answer.filter(|_| needs_check && self.applies(LINEARIZABLE, world)) {
            Some(answer) if self.history.consistency().is_linearizable == Some(false) => {
                let why = phrase!(
                    "{id} got “{answer}”, which a single copy could not have answered",
                    answer = answer.phrase()
                );
                Err(Broken { invariant: LINEARIZABLE, why })
            }
            _ => Ok(()),
        }
    }
}

impl Spec<Node> for ConflictsSpec {
    const FIELD_TYPES: FieldTypes = &[("request", FieldType::Text), ("answer", FieldType::Text)];

    fn new(world: &World<Node>) -> ConflictsSpec {
        let replicas = Replicas::new(world.config().policy);
        let forks = Forks::new(replicas.now[0].clone());
        ConflictsSpec {
            replicas,
            history: History::default(),
            forks,
            behind_since: [None; 2],
            has_diverged: false,
            has_missed_change: false,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let result = match world.last().node {
            Some(id) if REPLICAS.contains(&id) => self.observe_replica(id, world),
            Some(id) => self.observe_client(id, world),
            None => Ok(()),
        };

        let now = world.now();
        self.behind_since =
            [0, 1].map(|side| self.is_behind(side).then(|| self.behind_since[side].unwrap_or(now)));

        let is_overdue =
            self.behind_since.iter().flatten().any(|since| *since + world.config().latency < now);
        self.has_diverged = !self.replicas.have_converged()
            && (is_overdue || is_split(world) || self.replicas.have_same_changes());

        let is_sending = || world.flights().any(|(_, msg)| matches!(msg, Msg::State { .. }));
        self.has_missed_change =
            self.has_diverged && (self.has_missed_change || is_overdue || !is_sending());
        self.forks.observe(&self.replicas, self.has_diverged, world);
        result
    }

    fn current_error(&self, _: &World<Node>) -> Option<Phrase> {
        match self.replicas.damaged_side() {
            _ if self.has_missed_change && self.replicas.have_same_value() => {
                Some(phrase!("a replica lacks a change"))
            }
            _ if self.has_missed_change => Some(phrase!("the replicas differ")),
            Some(_) => Some(phrase!("the stored value is wrong")),
            None => None,
        }
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("clients", 2)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let lost = self.replicas.lost();
        let oversold = self.oversold(world);
        let loss =
            || phrase!([lost] "1 accepted change was lost", "{lost} accepted changes were lost");
        log.set_damage(lost.into(), loss);

        if oversold > 0 && lost == 0 && executed(world).is_some() {
            log.report_damage(phrase!("more tickets were sold than exist"));
        }

        let Some(id) = world.last().node.filter(|id| !REPLICAS.contains(id)) else { return };
        let side = side_of(id);
        if world.node(id).is_none() {
            return log.withdraw_all(side);
        }

        for rule in world.fired() {
            match (rule, self.history.outcomes[side], world.config().contract) {
                (Rule::SendRequest, ..) => log.send(Request::of(side, TIMEOUT)),
                (Rule::TakeReply, Some(Outcome::Degraded), Contract::Linearizable) => {
                    log.answer(side as u64, Outcome::Wrong)
                }
                (Rule::TakeReply | Rule::GiveUp, Some(outcome), _) => {
                    log.answer(side as u64, outcome)
                }
                _ => {}
            }
        }
    }

    fn settle(&self, world: &World<Node>) -> Span {
        let config = world.config();
        config.shop + config.shop + config.sync + TIMEOUT
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        match claim {
            LINEARIZABLE => world.config().policy == Policy::Refuse,
            NOTHING_LOST => world.config().policy == Policy::Crdt,
            "not-oversold" => world.config().data == Data::Tickets,
            _ => true,
        }
    }

    fn beliefs(&self, _: &World<Node>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn is_undecided(&self, claim: &str) -> bool {
        match claim {
            "sequential" => self.history.consistency().is_sequential.is_none(),
            "single-copy" | LINEARIZABLE => self.history.consistency().is_linearizable.is_none(),
            _ => false,
        }
    }

    fn request_records(&self) -> Option<Vec<RequestRecord>> {
        Some(self.history.operations().map(RequestRecord::from).collect())
    }

    fn client_history(&self) -> Option<ClientHistory> {
        Some(self.history.timeline().history).filter(|it| it.total > 0)
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(self, world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Facts::new(self, world, requests)))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }
}
