//! The observer of a run, which alone knows when a name is chosen. It also keeps the two clients' deadlines.

pub mod explore;
pub mod history;
mod readings;

use faultline_kit::Definition;
use faultline_sim::orders::System;
use faultline_sim::requests::{Outcome, Request};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Phrase, RequestLog,
    Span, Spec, Time, World, msg, phrase,
};

use crate::protocol::config::{ACCEPTORS_MAX, ASK_AGAIN, PAUSE};
use crate::protocol::message::{Name, Vote};
use crate::protocol::node::{Disk, Node};
use crate::protocol::proposer::{Proposer, acceptor_ids};
use crate::protocol::rules::Rule;
use crate::view::{self, headlines};
use history::History;
pub use readings::READINGS;

/// How long a client waits for an answer.
pub const DEADLINE: Span = Span::from_secs(5);

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "sold-once",
        means: "With overlapping quorums, only one name is ever chosen.",
    },
    Definition {
        name: "promises-kept",
        means: "An acceptor's promise covers every round that it has promised or accepted.",
    },
];

/// Why a round failed.
#[derive(Clone, Copy, PartialEq)]
pub enum Setback {
    Rejected,
    TimedOut,
}

#[derive(Clone, Copy, Default)]
pub struct Client {
    /// When the client asks next. It does so even if its agent has stopped.
    asks_at: Option<Time>,
    pub waiting_since: Option<Time>,
    pub told: Option<Name>,
    /// The latest proposal of the client's agent.
    pub proposal: Option<Vote>,
    /// The agent's latest setback since its last answer.
    pub setback: Option<Setback>,
}

#[derive(Clone, Default)]
pub struct PaxosSpec {
    pub history: History,
    pub clients: [Client; 2],
    /// The acceptors whose disks have ever been erased.
    pub erased: Vec<NodeId>,
    /// The highest round that each acceptor has promised or accepted with its current disk.
    highest_rounds: [u64; ACCEPTORS_MAX],
    has_majority_held_anna: bool,
}

/// Returns a client's agent, unless it is down.
pub fn agent_of(world: &World<Node>, client: Name) -> Option<&Proposer> {
    if let Node::Proposer(proposer) = world.node(client.agent())? { Some(proposer) } else { None }
}

/// Returns whether a client's agent is neither down nor paused.
pub fn is_running(world: &World<Node>, client: Name) -> bool {
    world.condition(client.agent()) == Some(Condition::Up)
}

pub fn disk(world: &World<Node>, node: NodeId) -> Disk {
    world.durable(node).copied().unwrap_or_default()
}

/// Returns the acceptors whose last vote is for this name.
pub fn holders(world: &World<Node>, name: Name) -> impl Iterator<Item = NodeId> {
    acceptor_ids(world.config().acceptors)
        .filter(move |id| disk(world, *id).accepted.is_some_and(|vote| vote.name == name))
}

/// Returns the running agents that have too few acceptors within reach for a new round.
pub fn agents_without_quorum(world: &World<Node>) -> Vec<NodeId> {
    let config = world.config();
    let lacks_quorum = |name: &Name| {
        let talks =
            |it: &NodeId| world.reaches(name.agent(), *it) && world.reaches(*it, name.agent());
        is_running(world, *name)
            && acceptor_ids(config.acceptors).filter(talks).count()
                < config.promise_quorum().max(config.accept_quorum()).into()
    };
    Name::BOTH.into_iter().filter(lacks_quorum).map(|it| it.agent()).collect()
}

impl PaxosSpec {
    fn observe_agent(&mut self, name: Name, world: &World<Node>) {
        let Some(agent) = agent_of(world, name) else { return };
        let client = &mut self.clients[name as usize];
        let step = world.last().happening;

        for rule in world.fired() {
            match rule {
                Rule::StartRound => self.history.begin_round(agent.round, world),
                Rule::CountPromise => self.history.record_report(agent, step),
                Rule::PickName => {
                    client.proposal = agent.proposal().map(|name| Vote { round: agent.round, name })
                }
                Rule::BackOff if step == StepKind::Timer => {
                    for round in &mut self.history.rounds {
                        round.has_timed_out |= round.number == agent.round;
                    }
                    client.setback = Some(Setback::TimedOut)
                }
                Rule::BackOff => client.setback = Some(Setback::Rejected),
                Rule::Answer => {
                    client.told = agent.proposal();
                    client.setback = None;
                }
                _ => {}
            }
        }
    }

    fn observe_acceptor(&mut self, id: NodeId, world: &World<Node>) -> Result<(), Broken> {
        let config = world.config();
        let saved = disk(world, id);
        let highest = &mut self.highest_rounds[usize::from(id.number()) - 1];
        if saved == Disk::default() && std::mem::take(highest) > 0 {
            self.history.record_erasure(id);
            self.erased.extend((!self.erased.contains(&id)).then_some(id));
        }

        let Some(Node::Acceptor(acceptor)) = world.node(id) else { return Ok(()) };
        for (_, reply) in world.last_sent() {
            *highest = reply.round().max(*highest);
            self.history.record_reply(id, *reply, saved.accepted, config.accept_quorum());
        }

        self.has_majority_held_anna |=
            holders(world, Name::Anna).count() >= config.majority().into();
        if let [Vote { name: first, round: first_round }, Vote { name, round }] =
            self.history.choices[..]
            && config.quorums_overlap()
        {
            let why = phrase!(
                "round {first_round} chose {first}, and round {round} chose {name}",
                first = first.text(),
                name = name.text()
            );
            return Err(Broken { invariant: "sold-once", why });
        }

        if acceptor.promised < *highest {
            let why = phrase!(
                "{id} took part in round {highest}, but has not closed the rounds below it",
                highest = *highest
            );
            return Err(Broken { invariant: "promises-kept", why });
        }
        Ok(())
    }

    fn ask(&mut self, name: Name, now: Time, log: &mut RequestLog) {
        let client = &mut self.clients[name as usize];
        if client.waiting_since.is_none() {
            client.asks_at = None;
            client.waiting_since = Some(now);
            log.send(Request::of(name as usize, DEADLINE));
        }
    }

    /// Returns when a client asks, if its agent will not start a round at that time.
    fn unheard_request(&self, name: Name, world: &World<Node>) -> Option<Time> {
        if !world.is_network_manual() && !world.is_prompt(name.agent()) {
            self.clients[name as usize].asks_at
        } else {
            None
        }
    }

    /// Returns the running agents that have an open request, but too few acceptors within reach for a new round.
    pub fn stranded_agents(&self, world: &World<Node>) -> Vec<NodeId> {
        let mut agents = agents_without_quorum(world);
        agents.retain(|it| self.clients[Name::of_agent(*it) as usize].waiting_since.is_some());
        agents
    }

    /// Counts the clients within their deadline that are blocked, or have waited for longer than a round takes.
    pub fn delayed_count(&self, world: &World<Node>) -> usize {
        let round = Span(5 * world.config().latency.0) + PAUSE;
        let stranded = agents_without_quorum(world);
        let is_delayed = |name: &Name| {
            let is_blocked = !is_running(world, *name) || stranded.contains(&name.agent());
            let wait = self.clients[*name as usize].waiting_since.map(|it| world.now().since(it));
            wait.is_some_and(|it| it < DEADLINE && (is_blocked || it >= round))
        };
        Name::BOTH.into_iter().filter(is_delayed).count()
    }

    /// Returns the acceptors that have lost their disks, and have not voted since.
    pub fn blank_acceptors(&self, world: &World<Node>) -> Vec<NodeId> {
        self.erased.iter().copied().filter(|id| disk(world, *id).accepted.is_none()).collect()
    }
}

impl Spec<Node> for PaxosSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("accepted", FieldType::Words(&["nobody", "Anna", "Ben"])),
        ("proposes", FieldType::Words(&["nobody", "Anna", "Ben"])),
    ];

    fn new(world: &World<Node>) -> PaxosSpec {
        let client = |name| Client {
            asks_at: Some(world.config().first_request(name)),
            ..Client::default()
        };
        PaxosSpec { clients: Name::BOTH.map(client), ..PaxosSpec::default() }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        match world.last().node {
            Some(id) if id.letter() == 'a' => self.observe_acceptor(id, world)?,
            Some(id) => self.observe_agent(Name::of_agent(id), world),
            None => {}
        }
        Ok(())
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let is_abandoned = |name: Name| {
            self.clients[name as usize].waiting_since.is_some() && !is_running(world, name)
        };
        let errors = [
            (self.history.is_sold_twice(), phrase!("two names are chosen")),
            (!self.blank_acceptors(world).is_empty(), phrase!("a promise is forgotten")),
            (Name::BOTH.into_iter().any(is_abandoned), phrase!("a request has no agent")),
            (!self.stranded_agents(world).is_empty(), phrase!("no quorum is within reach")),
            (
                self.clients.iter().any(|it| it.setback == Some(Setback::TimedOut)),
                phrase!("a round has timed out"),
            ),
        ];

        errors.into_iter().find(|(applies, _)| *applies).map(|(_, error)| error)
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("clients", 2)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let now = world.now();
        for name in Name::BOTH {
            let has_fired = |rule| {
                world.last().node == Some(name.agent()) && world.fired().any(|it| it == rule)
            };
            if has_fired(Rule::StartRound)
                || self.unheard_request(name, world).is_some_and(|due| due <= now)
            {
                self.ask(name, now, log);
            }

            if has_fired(Rule::Answer) {
                let client = &mut self.clients[name as usize];
                client.asks_at = Some(now + ASK_AGAIN);
                client.waiting_since = None;
                log.answer(
                    name as u64,
                    if client.told == self.history.owner() {
                        Outcome::Correct
                    } else {
                        Outcome::Wrong
                    },
                );
            }
        }

        log.set_damage(self.history.is_sold_twice().into(), || phrase!("the seat was sold twice"));
        log.set_wronged(self.history.is_sold_twice().into());
    }

    fn next_client_deadline(&self, world: &World<Node>) -> Option<Time> {
        Name::BOTH.into_iter().filter_map(|name| self.unheard_request(name, world)).min()
    }

    fn record_deadline(&mut self, now: Time, log: &mut RequestLog) {
        for name in Name::BOTH {
            if self.clients[name as usize].asks_at == Some(now) {
                self.ask(name, now, log);
            }
        }
    }

    fn settle(&self, _: &World<Node>) -> Span {
        ASK_AGAIN + DEADLINE
    }

    fn weakness(&self, world: &World<Node>) -> Option<&'static str> {
        let config = world.config();
        let has_other_cause =
            config.is_manual || config.flaw.is_some() || config.warning().is_some();
        (config.backoff == Span::ZERO && !has_other_cause)
            .then_some(msg!("retries without a backoff"))
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        claim != "sold-once" || world.config().quorums_overlap()
    }

    fn beliefs(&self, _: &World<Node>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(self, world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Sale::new(self, world, requests)))
    }

    fn order_search(&self, world: &World<Node>) -> Option<System> {
        Some(System::of(world))
    }

    fn claims(&self, world: &World<Node>, _: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world)
    }
}
