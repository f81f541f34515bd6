//! The facts of the lab's picture: what each replica stores, and what each client gets.

mod actions;
mod clients;
pub mod headlines;
mod logs;
mod quorums;

use faultline_picture::{Sheet, Subject};
use faultline_sim::{Condition, NodeId, RequestLog, Span, UserState, World, tr};

use crate::LAB;
use crate::protocol::client::Client;
use crate::protocol::config::Config;
use crate::protocol::log::{Log, Version};
use crate::protocol::message::MANAGER;
use crate::protocol::node::{Durable, Node};
use crate::spec::{self, CompletedRead, ReadHistory, ReplicationSpec, replica};

/// How long a read that missed a write is shown.
pub const STALE_READ_NOTICE_DURATION: Span = Span::from_secs(3);

#[derive(PartialEq)]
pub struct Facts {
    pub replicas: Vec<ReplicaFacts>,
    pub clients: [(NodeId, ClientState); 2],
    /// The number of the newest confirmed write.
    pub confirmed: u64,
    pub lost_writes: u64,
    pub write_quorum: usize,
    pub mode: Mode,
}

#[derive(PartialEq)]
pub enum Mode {
    Quorums(Quorums),
    /// `batch` is the number of writes per message, and `assigned` is the manager's choice of primary.
    Primary {
        batch: u64,
        assigned: Option<NodeId>,
    },
}

#[derive(PartialEq)]
pub struct Quorums {
    pub write: Option<Exchange>,
    pub read: Option<Exchange>,
    /// W and R. A greater W counts only once a write has waited for it.
    pub sizes: (usize, usize),
    /// The number that two confirmed writes share, if any.
    pub conflict: Option<u64>,
    pub is_propagation_pending: bool,
}

/// A write or a read, and the replicas that have answered it.
#[derive(PartialEq)]
pub struct Exchange {
    pub client: NodeId,
    pub number: u64,
    pub answers: Vec<(NodeId, Version)>,
    /// Whether it could be repeated now. Only then does a band around its replicas agree with them.
    pub is_current: bool,
    /// Whether the write lacks its quorum, or the read has missed a confirmed write.
    pub has_failed: bool,
    /// The number of the confirmed write that the read has missed, if any.
    pub missed: Option<u64>,
}

#[derive(PartialEq)]
pub struct ReplicaFacts {
    pub id: NodeId,
    pub role: Role,
    /// The newest write on its disk.
    pub newest: Version,
    /// Number of writes that the newest primary has, too.
    pub shared: u64,
    /// Number of confirmed writes on its disk that the newest primary lacks.
    pub lost: u64,
    /// The primaries whose copies reach it.
    pub sources: Vec<NodeId>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Role {
    Down,
    Paused,
    Replica,
    Primary,
    OldPrimary,
}

#[derive(Clone, Copy, PartialEq)]
pub enum ClientState {
    Down,
    Paused,
    Unanswered,
    /// A confirmed write of this client is missing from the primary.
    LostWrite {
        is_served: bool,
    },
    Stale {
        read: u64,
        newest: u64,
        is_served: bool,
    },
    /// Waits for the confirmation of the write with this number.
    Writing(u64),
    Reading,
    CutOff,
    Idle,
    Read(u64),
    /// The read was fresh, but a newer write has been confirmed since.
    ReadEarlier(u64),
    Wrote(u64),
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        match &self.mode {
            Mode::Quorums(quorums) => quorums::draw(sheet, self, quorums),
            Mode::Primary { batch, assigned } => logs::draw(sheet, self, *batch, *assigned),
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let replicas = self.replicas.iter().map(|it| {
            let number = it.newest.number;
            let state = match it.role {
                Role::Down => tr!("is down").into(),
                Role::Paused => tr!("is paused").into(),
                Role::Replica => tr!("newest write #{number}"),
                Role::Primary => tr!("primary, newest write #{number}"),
                Role::OldPrimary => tr!("old primary, newest write #{number}"),
            };
            (LAB.node_name(it.id), state)
        });

        let clients = self.clients.map(|(id, state)| (LAB.node_name(id), state.note().0));
        let totals = [
            (tr!("Newest confirmed write"), self.confirmed),
            (tr!("Confirmed writes lost"), self.lost_writes),
        ];
        replicas
            .chain(clients)
            .chain(totals.map(|(name, it)| (name.into(), it.to_string())))
            .collect()
    }
}

impl Facts {
    /// Counts the writes that a replica lacks: the confirmed ones, and those that only the newest primary has yet.
    pub fn missing_writes(&self, replica: &ReplicaFacts) -> u64 {
        self.replicas
            .iter()
            .map(|it| it.shared)
            .fold(self.confirmed, u64::max)
            .saturating_sub(replica.shared)
    }

    fn running_replicas(&self) -> usize {
        self.replicas.iter().filter(|it| !matches!(it.role, Role::Down | Role::Paused)).count()
    }
}

fn has_newer(replicas: &[ReplicaFacts], number: u64) -> bool {
    replicas.iter().any(|it| it.newest.number > number)
}

/// Returns the kind of a message that is in flight between two nodes, in either direction.
fn message_between<'a>(sheet: &Sheet<'a>, one: NodeId, other: NodeId) -> Option<&'a str> {
    let mut messages = sheet.scene().messages.iter().map(|it| &it.message);
    messages.find(|it| [(one, other), (other, one)].contains(&(it.from, it.to))).map(|it| it.kind)
}

/// Collects the facts and the suggested actions.
pub struct StageBuilder<'a> {
    spec: &'a ReplicationSpec,
    world: &'a World<Node>,
    config: &'a Config,
    replicas: &'a [NodeId],
}

impl<'a> StageBuilder<'a> {
    pub fn new(spec: &'a ReplicationSpec, world: &'a World<Node>) -> Self {
        StageBuilder { spec, world, config: world.config(), replicas: world.roster().all('n') }
    }

    pub fn facts(&self, requests: &RequestLog) -> Facts {
        let replicas: Vec<_> = self.replicas.iter().map(|id| self.replica_facts(*id)).collect();
        let (mode, confirmed) = if self.config.primary {
            let assigned = match self.world.node(MANAGER) {
                Some(Node::Manager(manager)) => manager.assignment.primary,
                _ => None,
            };
            (
                Mode::Primary { batch: self.config.batch, assigned },
                self.spec.epochs.confirmed_count(),
            )
        } else {
            let (version, _) = self.spec.last_quorum_write;
            let writer = spec::client(self.world, NodeId::client(version.client.max(1)));
            let quorums = Quorums {
                is_propagation_pending: writer.is_some_and(|it| it.has_yet_to_propagate(version)),
                write: self.blocked_write().or_else(|| self.confirmed_write(&replicas)),
                read: self.displayed_read(&replicas),
                sizes: (
                    self.spec.write_quorum_size(self.world),
                    self.config.effective_read_quorum(),
                ),
                conflict: self.spec.conflict.map(|(one, _)| one.number),
            };

            (Mode::Quorums(quorums), self.spec.newest_confirmed().number)
        };

        Facts {
            replicas,
            clients: [1, 2].map(NodeId::client).map(|id| (id, self.client_state(id, requests))),
            confirmed,
            lost_writes: self.spec.lost_writes,
            write_quorum: self.config.effective_write_quorum(),
            mode,
        }
    }

    fn condition(&self, node: NodeId) -> Condition {
        self.world.condition(node).unwrap_or(Condition::Down)
    }

    fn newest_version_of(&self, id: NodeId) -> Option<Version> {
        replica(self.world, id).map(|replica| replica.durable.log.newest_version())
    }

    fn read_history(&self, client: NodeId) -> &ReadHistory {
        &self.spec.read_histories[usize::from(client.number()) - 1]
    }

    /// Returns whether a client could repeat its exchange with these replicas now.
    fn can_exchange(&self, client: NodeId, replicas: &[NodeId]) -> bool {
        replicas.iter().all(|id| self.world.reaches(client, *id) && self.world.reaches(*id, client))
    }

    fn is_reading(&self, client: NodeId) -> bool {
        let read = spec::client(self.world, client).and_then(|it| it.latest_read.as_ref());
        read.is_some_and(|it| it.result.is_none())
    }

    /// Returns whether a read would get the same answers now.
    fn is_repeatable(&self, read: &CompletedRead) -> bool {
        read.answers.iter().all(|(id, version)| {
            self.can_exchange(read.client, &[*id]) && self.newest_version_of(*id) == Some(*version)
        })
    }

    /// Returns the latest read, or a recent one that missed a write if its client has not caught up since.
    fn displayed_read(&self, all: &[ReplicaFacts]) -> Option<Exchange> {
        let stale = self.spec.last_stale_read.as_ref().filter(|it| {
            self.world.now().since(it.at) < STALE_READ_NOTICE_DURATION
                && self.read_history(it.read.client).was_last_read_stale
        });
        let read = stale.map(|it| &it.read).or(self.spec.last_read.as_ref())?;
        let newest = read.newest_confirmed_at_start;

        let has_failed = read.result.order_key() < newest.order_key();
        Some(Exchange {
            client: read.client,
            number: read.result.number,
            answers: read.answers.clone(),
            is_current: self.is_repeatable(read)
                && (has_failed
                    || !self.is_reading(read.client) && !has_newer(all, read.result.number))
                && newest.max(read.result) >= self.spec.newest_confirmed(),
            has_failed,
            missed: has_failed.then_some(newest.number),
        })
    }

    fn confirmed_write(&self, all: &[ReplicaFacts]) -> Option<Exchange> {
        let (version, replicas) = &self.spec.last_quorum_write;
        let mut write = self.write(*version, replicas);
        // Its arrows would seem to carry the newer write.
        write.is_current &= !has_newer(all, write.number);
        (!replicas.is_empty()).then_some(write)
    }

    /// Returns an unconfirmed write whose client cannot reach a quorum.
    fn blocked_write(&self) -> Option<Exchange> {
        self.world.roster().all('c').iter().find_map(|&client| {
            let write = spec::client(self.world, client)?.latest_write.as_ref()?;
            let can_store =
                |id: &&NodeId| write.acked_by.contains(id) || self.can_exchange(client, &[**id]);
            let is_blocked = !write.is_confirmed
                && self.condition(client) == Condition::Up
                && self.replicas.iter().filter(can_store).count()
                    < self.config.effective_write_quorum();

            is_blocked.then(|| Exchange {
                has_failed: true,
                ..self.write(write.version, &write.acked_by)
            })
        })
    }

    fn write(&self, version: Version, replicas: &[NodeId]) -> Exchange {
        let client = NodeId::client(version.client.max(1));
        Exchange {
            client,
            number: version.number,
            answers: replicas.iter().map(|id| (*id, version)).collect(),
            is_current: self.can_exchange(client, replicas),
            has_failed: false,
            missed: None,
        }
    }

    fn replica_facts(&self, id: NodeId) -> ReplicaFacts {
        let running = replica(self.world, id);
        let log = match (running, self.world.durable(id)) {
            (Some(replica), _) => replica.durable.log.clone(),
            (None, Some(Durable::Replica(disk))) => disk.log.clone(),
            _ => Log::default(),
        };

        let role = match self.condition(id) {
            Condition::Down => Role::Down,
            Condition::Paused => Role::Paused,
            Condition::Up if running.is_none_or(|it| it.primary_state.is_none()) => Role::Replica,
            Condition::Up if self.spec.epochs.is_current_primary(id) => Role::Primary,
            Condition::Up => Role::OldPrimary,
        };

        let (shared, lost) = self.spec.epochs.shared_and_lost_writes(&log);
        let is_source = |from: &NodeId| role == Role::Replica && self.world.reaches(*from, id);
        let sources = spec::writable_replicas(self.world).filter(is_source).collect();
        ReplicaFacts { id, role, newest: log.newest_version(), shared, lost, sources }
    }

    fn client_state(&self, id: NodeId, requests: &RequestLog) -> ClientState {
        let client = spec::client(self.world, id);
        let history = self.read_history(id);
        let read = history.last_result.number;
        let newest = history.last_read_end.1.number;
        let written = client.map_or(0, |it| it.durable.last_written.number);
        let has_lost_write = self.config.primary
            && client.is_some_and(|it| {
                self.spec.epochs.is_missing_from_primary(it.durable.last_written)
            });
        let state = self.world.user_states(requests)[usize::from(id.number()) - 1];
        let is_served = state != UserState::Failed;

        let open_write =
            client.and_then(|it| it.latest_write.as_ref()).filter(|it| !it.is_confirmed);
        let is_waiting = open_write.is_some() || self.is_reading(id);
        match self.condition(id) {
            Condition::Down => ClientState::Down,
            Condition::Paused => ClientState::Paused,
            _ if !is_served && client.is_some_and(Client::has_exceeded_retry_limit) => {
                ClientState::Unanswered
            }
            _ if history.was_last_read_stale && !(is_served && is_waiting) => {
                ClientState::Stale { read, newest, is_served }
            }
            _ if has_lost_write => ClientState::LostWrite { is_served },
            _ if is_waiting && !is_served => ClientState::Unanswered,
            _ if let Some(write) = open_write => ClientState::Writing(write.version.number),
            _ if is_waiting => ClientState::Reading,
            _ if !is_connected(self.world, id) => ClientState::CutOff,
            _ if state != UserState::Served => ClientState::Idle,
            _ if written > 0 && written >= read => ClientState::Wrote(written),
            _ if !self.config.primary && read < self.spec.newest_confirmed().number => {
                ClientState::ReadEarlier(read)
            }
            _ => ClientState::Read(read),
        }
    }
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
