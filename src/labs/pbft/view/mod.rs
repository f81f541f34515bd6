//! The facts of the lab's picture: the votes that each replica has received for the current request.

mod actions;
mod ballots;
pub mod headlines;
mod network;

use faultline_picture::{Sheet, Subject};
use faultline_sim::language::translate;
use faultline_sim::{Condition, NodeId, World, msg, tr};

use crate::LAB;
use crate::protocol::lies::Lie;
use crate::protocol::message::{Digest, Msg};
use crate::protocol::node::Node;
use crate::protocol::replica::Replica;
use crate::spec::{PbftSpec, is_up_and_honest, live_replicas};
use headlines::{can_propose, has_connected_quorum};

const PHASES: [&str; 4] = [msg!("Propose"), msg!("Prepare"), msg!("Commit"), msg!("Reply")];

#[derive(PartialEq)]
pub struct Facts {
    pub replicas: Vec<ReplicaFacts>,
    pub clients: Vec<(NodeId, ClientState)>,
    /// The results that each client has received for its latest request.
    pub replies: Vec<Vec<u64>>,
    /// The number of equal replies that a client waits for.
    pub replies_needed: usize,
    /// The index of the current phase in [`PHASES`].
    pub phase: usize,
    pub quorum: usize,
    can_decide: bool,
    /// The primary of the latest view, even if it has stopped.
    primary: NodeId,
    /// Whether any votes belong to a finished request, which a newer request or a fault has followed.
    pub is_outdated: bool,
}

#[derive(PartialEq)]
pub struct ReplicaFacts {
    pub id: NodeId,
    pub role: Role,
    pub balance: u64,
    pub has_diverged: bool,
    is_behind: bool,
    has_executed: bool,
    /// Whether it has altered a message, even if none of the votes in the picture shows that.
    has_lied: bool,
    proposal: Option<Digest>,
    /// The prepare votes and the commit votes that it has received.
    pub ballots: [Ballot; 2],
}

#[derive(PartialEq)]
pub struct Ballot {
    /// The vote of each replica.
    pub votes: Vec<Vote>,
    /// The size of the largest group of equal votes for a real request.
    pub equal_votes: usize,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Role {
    Down,
    Paused,
    Liar,
    LyingPrimary,
    ChangingView,
    /// Has yet to learn that the view which it asked for has begun.
    JoiningView,
    Behind,
    Primary,
    OldPrimary,
    Backup,
}

#[derive(PartialEq)]
pub struct Vote {
    pub voter: NodeId,
    pub digest: Option<Digest>,
    /// Whether it is forged, or is a liar's and differs from the most frequent vote.
    pub is_odd: bool,
    pub is_from_liar: bool,
    /// What the voter tells this receiver from now on, unless the voter is down.
    pub lie: Option<Lie>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ClientState {
    Down,
    Paused,
    CutOff,
    Idle,
    Deceived,
    Unanswered,
    Doubtful,
    Asks(u64),
    Served(u64),
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        network::draw(sheet, self);
    }

    fn table(&self) -> Vec<(String, String)> {
        let replicas = self.replicas.iter().map(|it| {
            let role = it.label().0;
            let balance = it.balance;
            let equal = it.ballots[usize::from(self.phase >= 2)].equal_votes;
            let state = if it.counts_votes() {
                tr!("{role}; balance: {balance}; equal votes: {equal}")
            } else {
                role.into()
            };
            (LAB.node_name(it.id), state)
        });

        let clients = self.clients.iter().map(|(id, it)| (LAB.node_name(*id), it.note().0));
        let phase = (tr!("Phase").into(), translate(PHASES[self.phase]).into());
        replicas.chain(clients).chain((!self.is_outdated).then_some(phase)).collect()
    }
}

impl ReplicaFacts {
    fn is_liar(&self) -> bool {
        matches!(self.role, Role::Liar | Role::LyingPrimary)
    }

    fn counts_votes(&self) -> bool {
        !self.is_liar() && !matches!(self.role, Role::Down | Role::Paused)
    }
}

/// Returns the sequence number to show. If honest replicas have diverged, this is the number at which they diverged, as
/// long as that number is still in their logs. Otherwise it is the last executed one, or the next one if that is in
/// progress or a running client waits for it. Later numbers cannot be executed before that one.
fn displayed_sequence(spec: &PbftSpec, world: &World<Node>) -> u64 {
    let honest = || live_replicas(world).filter(|(node, _)| is_up_and_honest(world, *node));
    if let Some((number, ..)) = spec.divergence
        && honest().all(|(_, replica)| replica.state.slots.contains_key(&number))
    {
        return number;
    }
    let Some((_, replica)) = honest().max_by_key(|(_, it)| it.state.last_executed) else {
        return 0;
    };

    let latest = replica.state.last_executed;
    if honest().any(|(_, it)| {
        let next = it.state.slots.get(&(latest + 1));
        it.state.view >= spec.latest_view
            && next
                .is_some_and(|slot| slot.proposal.is_none_or(|(view, _)| view >= spec.latest_view))
    }) {
        return latest + 1;
    }

    let has_new_request = world.nodes().any(|(id, _, node)| match node {
        Node::Client(client) if is_followed(world, id) => {
            let executed = replica.state.account.last_reply(id).timestamp;
            // Keep the last votes until the replicas can know of the request.
            let is_in_flight =
                client.attempts <= 1 && world.flights().any(|(flight, _)| flight.from == id);
            !is_in_flight && client.request.is_some_and(|request| request.timestamp > executed)
        }
        Node::Client(_) | Node::Replica(_) => false,
    });

    latest + u64::from(has_new_request && !is_replying(world))
}

fn is_replying(world: &World<Node>) -> bool {
    world
        .flights()
        .any(|(flight, msg)| matches!(msg, Msg::Reply { .. }) && world.is_prompt(flight.to))
}

/// Collects the facts and the suggested actions.
pub struct StageBuilder<'a> {
    spec: &'a PbftSpec,
    world: &'a World<Node>,
    replica_ids: &'a [NodeId],
    /// The sequence number that is shown.
    sequence: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum VotePhase {
    Prepare,
    Commit,
}

impl<'a> StageBuilder<'a> {
    pub fn new(spec: &'a PbftSpec, world: &'a World<Node>) -> Self {
        StageBuilder {
            spec,
            world,
            replica_ids: world.roster().all('n'),
            sequence: displayed_sequence(spec, world),
        }
    }

    fn replica(&self, node: NodeId) -> Option<&Replica> {
        match self.world.node(node)? {
            Node::Replica(replica) => Some(replica),
            Node::Client(_) => None,
        }
    }

    fn is_paused(&self, node: NodeId) -> bool {
        self.world.condition(node) == Some(Condition::Paused)
    }

    /// Returns whether a replica acts as the primary of the latest view.
    fn is_primary(&self, replica: &Replica) -> bool {
        replica.is_current_primary && replica.state.view >= self.spec.latest_view
    }

    fn is_liar(&self, node: NodeId) -> bool {
        self.replica(node).is_some_and(|replica| replica.lies.is_liar())
    }

    fn slot(&self, node: NodeId) -> Option<&crate::protocol::log::LogSlot> {
        let mut states =
            [&self.replica(node)?.state].into_iter().chain(self.spec.before_checkpoint.get(&node));
        states.find_map(|it| it.slots.get(&self.sequence))
    }

    /// Returns the votes that a replica has received for the shown sequence number.
    fn received_votes(&self, node: NodeId, phase: VotePhase) -> Vec<(NodeId, Digest)> {
        let Some(slot) = self.slot(node) else { return Vec::new() };
        // During a view change, the replica's votes for this number belong to the previous view.
        let view = slot.proposal.map_or(self.spec.latest_view, |(view, _)| view);

        match phase {
            VotePhase::Commit => slot.commits.in_view(view).collect(),
            VotePhase::Prepare => {
                let primary = self.world.config().primary(view);
                let proposal = slot.proposal.map(|(_, digest)| (primary, digest));
                let votes = slot.prepares.in_view(view).filter(|(voter, _)| *voter != primary);
                proposal.into_iter().chain(votes).collect()
            }
        }
    }

    pub fn facts(&self) -> Facts {
        let has = |phase| {
            let mut votes =
                self.replica_ids.iter().flat_map(|node| self.received_votes(*node, phase));
            votes.any(|(voter, digest)| digest != Digest::Forged && !self.is_liar(voter))
        };

        let phase = if has(VotePhase::Commit) { VotePhase::Commit } else { VotePhase::Prepare };
        let phase_index = self.phase_index(phase);
        let can_propose = can_propose(self.spec, self.world);
        let is_unheard = live_replicas(self.world).all(|(_, it)| {
            (it.state.pending_requests.is_empty() || !can_propose)
                && !it.state.slots.contains_key(&self.sequence)
        });
        let mut faults = self.world.ledger().faults();
        let clients = || self.world.roster().all('c').iter().zip(self.spec.waiting_since);
        let is_newer = |time| time > self.spec.last_execution_at;
        let is_over = clients().all(|(id, since)| since.is_none() || !is_followed(self.world, *id))
            && (faults.any(|it| is_newer(it.introduced().time))
                || clients().any(|(_, since)| since.is_some_and(is_newer)));

        Facts {
            replicas: self.replica_ids.iter().map(|id| self.replica_facts(*id)).collect(),
            clients: self
                .world
                .roster()
                .all('c')
                .iter()
                .map(|id| (*id, self.client_state(*id)))
                .collect(),
            replies: clients().map(|(id, _)| self.replies(*id)).collect(),
            replies_needed: self.world.config().max_faulty() + 1,
            phase: phase_index,
            can_decide: can_propose
                && has_connected_quorum(self.world, |it| !it.lies.forges_all_votes()),
            primary: self.world.config().primary(self.spec.latest_view),
            quorum: self.world.config().quorum(),
            is_outdated: (phase_index + 1 == PHASES.len() || is_unheard)
                && (is_over || self.has_unexecuted_request())
                && !is_replying(self.world),
        }
    }

    /// Returns whether a running client has sent a request that no honest replica has executed.
    fn has_unexecuted_request(&self) -> bool {
        let honest = || live_replicas(self.world).filter(|(node, _)| !self.is_liar(*node));
        self.world.nodes().any(|(id, _, node)| match node {
            Node::Client(client) if is_followed(self.world, id) => {
                client.request.is_some_and(|request| {
                    honest().all(|(_, it)| {
                        it.state.account.last_reply(id).timestamp < request.timestamp
                    })
                })
            }
            Node::Client(_) | Node::Replica(_) => false,
        })
    }

    fn role(&self, id: NodeId) -> Role {
        match self.replica(id) {
            None => Role::Down,
            Some(_) if self.is_paused(id) => Role::Paused,
            Some(it) if self.is_liar(id) && self.is_primary(it) => Role::LyingPrimary,
            Some(_) if self.is_liar(id) => Role::Liar,
            Some(it) if self.spec.is_joining_view(it) => Role::JoiningView,
            Some(it) if it.state.is_changing_view => Role::ChangingView,
            Some(it) if self.is_primary(it) => Role::Primary,
            Some(it) if self.spec.is_behind(it, self.world) => Role::Behind,
            Some(it) if it.is_current_primary => Role::OldPrimary,
            Some(it) if self.spec.is_stranded(id, it, self.world) => Role::Behind,
            Some(_) => Role::Backup,
        }
    }

    fn ballot(&self, id: NodeId, phase: VotePhase) -> Ballot {
        let received = self.received_votes(id, phase);
        let equal = |digest: Digest| {
            received.iter().filter(move |(_, it)| *it == digest && digest != Digest::Forged)
        };
        let equal_votes = received.iter().map(|(_, it)| equal(*it).count()).max().unwrap_or(0);

        let vote = |&voter: &NodeId| {
            let digest = received.iter().find(|(other, _)| *other == voter).map(|(_, it)| *it);
            Vote {
                voter,
                digest,
                is_odd: digest.is_some_and(|it| {
                    it == Digest::Forged || self.is_liar(voter) && equal(it).count() < equal_votes
                }),
                is_from_liar: self.is_liar(voter),
                lie: self.replica(voter).map(|it| it.lies.for_receiver(id)),
            }
        };
        Ballot { votes: self.replica_ids.iter().map(vote).collect(), equal_votes }
    }

    fn replica_facts(&self, id: NodeId) -> ReplicaFacts {
        let state = self.replica(id).map(|it| &it.state);
        ReplicaFacts {
            id,
            role: self.role(id),
            balance: state.map_or(0, |it| it.account.balance),
            has_diverged: self
                .spec
                .divergence
                .is_some_and(|(_, one, other)| id == one || id == other),
            is_behind: self.replica(id).is_some_and(|it| self.spec.is_behind(it, self.world)),
            has_executed: state.is_some_and(|it| it.last_executed >= self.sequence),
            has_lied: self.spec.active_liars.contains(&id),
            proposal: self.slot(id).and_then(|it| Some(it.proposal?.1)),
            ballots: [VotePhase::Prepare, VotePhase::Commit].map(|it| self.ballot(id, it)),
        }
    }

    fn replies(&self, id: NodeId) -> Vec<u64> {
        let Some(Node::Client(client)) = self.world.node(id) else { return Vec::new() };
        client.replies.iter().map(|(_, result, _)| *result).collect()
    }

    fn client_state(&self, id: NodeId) -> ClientState {
        let Some(Node::Client(client)) = self.world.node(id) else { return ClientState::Down };
        match client.request {
            _ if self.is_paused(id) => ClientState::Paused,
            _ if self.spec.has_false_result[usize::from(id.number()) - 1] => ClientState::Deceived,
            Some(_) if client.is_waiting && client.attempts > 1 => ClientState::Unanswered,
            Some(request) if client.is_waiting => ClientState::Asks(request.amount),
            Some(_) if self.spec.divergence.is_some() => ClientState::Doubtful,
            _ if !is_connected(self.world, id) => ClientState::CutOff,
            Some(_) => ClientState::Served(client.accepted_result),
            None => ClientState::Idle,
        }
    }

    fn phase_index(&self, phase: VotePhase) -> usize {
        let backup_has_proposal = live_replicas(self.world).any(|(node, it)| {
            let proposal = it.state.slots.get(&self.sequence).and_then(|slot| slot.proposal);
            proposal.is_some_and(|(view, digest)| {
                digest != Digest::Forged && self.world.config().primary(view) != node
            })
        });

        let is_done = live_replicas(self.world).any(|(node, it)| {
            !self.is_liar(node) && it.state.last_executed >= self.sequence && self.sequence > 0
        });
        match phase {
            _ if is_done => 3,
            VotePhase::Commit => 2,
            VotePhase::Prepare => usize::from(backup_has_proposal),
        }
    }
}

/// Returns whether the picture follows a client's requests. An isolated client gives way to a connected one.
fn is_followed(world: &World<Node>, client: NodeId) -> bool {
    is_connected(world, client)
        || world.condition(client) == Some(Condition::Up)
            && !world.roster().all('c').iter().any(|it| is_connected(world, *it))
}

/// Returns whether a client is running and has an open link to a replica.
pub fn is_connected(world: &World<Node>, client: NodeId) -> bool {
    world.condition(client) == Some(Condition::Up)
        && world
            .roster()
            .all('n')
            .iter()
            .any(|it| !world.is_cut(client, *it) && !world.is_cut(*it, client))
}
