//! The observer of a run. Unlike the nodes, it knows every confirmed write and which replicas have stored each write.

pub mod epochs;
mod history;
mod invariants;
mod readings;

use faultline_sim::linearizability::{ClientHistory, RequestRecord};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Phrase,
    Request, RequestLog, Span, Spec, Time, Value, World, phrase,
};

use crate::protocol::client::Client;
use crate::protocol::config::RETRIES_MAX;
use crate::protocol::log::Version;
use crate::protocol::manager::Manager;
use crate::protocol::node::Node;
use crate::protocol::replica::Replica;
use crate::protocol::rules::Rule;
use crate::view::{self, headlines};
use epochs::EpochHistory;
pub use invariants::INVARIANTS;
pub use readings::READINGS;

/// How long the headline reports a failover or lost writes after the event.
const FAILOVER_NOTICE_DURATION: Span = Span::from_secs(5);

/// Observer that checks the invariants and counts lost writes and stale reads.
#[derive(Clone)]
pub struct ReplicationSpec {
    /// Element k is the newest of the versions that more than k replicas had stored at the time of confirmation.
    newest_confirmed_by_replica_count: Vec<Version>,
    /// The writes that primaries have confirmed, and which of them survived.
    pub epochs: EpochHistory,
    /// The latest writes confirmed without a primary, each with the write quorum size (W) that it waited for.
    recent_writes: Vec<(Version, usize)>,
    /// The most recent pair of confirmed writes that share a write number. Cleared when a newer write is confirmed.
    pub conflict: Option<(Version, Version)>,
    pub read_histories: Vec<ReadHistory>,
    /// Total number of confirmed writes that were lost.
    pub lost_writes: u64,
    pub last_loss_at: Option<Time>,
    /// Time at which a replica last became primary.
    pub last_takeover_at: Time,
    accesses: history::AccessHistory,
    /// Whether a replica has crashed, or has missed a message while it was behind, and the replicas have
    /// not all been available since.
    is_degraded: bool,
    read_count: u64,
    stale_read_count: u64,
    /// The latest write confirmed without a primary, and the replicas that acknowledged it.
    pub last_quorum_write: (Version, Vec<NodeId>),
    pub last_read: Option<CompletedRead>,
    pub last_stale_read: Option<StaleRead>,
}

/// A completed read.
#[derive(Clone)]
pub struct CompletedRead {
    pub client: NodeId,
    pub answers: Vec<(NodeId, Version)>,
    pub result: Version,
    /// The newest write that was confirmed before the read began.
    pub newest_confirmed_at_start: Version,
}

/// A read that missed a confirmed write.
#[derive(Clone)]
pub struct StaleRead {
    pub at: Time,
    pub read: CompletedRead,
}

/// The read history of one client.
#[derive(Clone, Default)]
pub struct ReadHistory {
    /// A copy of [`ReplicationSpec::newest_confirmed_by_replica_count`], taken when the client's current read began.
    confirmed_at_start: Vec<Version>,
    /// The client's own latest write when its current read began.
    own_write_at_start: Version,
    pub last_result: Version,
    /// When the last read ended, and the newest write that was confirmed before it began.
    pub last_read_end: (Time, Version),
    /// The newest version that the client has read or written.
    newest_seen: Version,
    pub was_last_read_stale: bool,
    missed_own_write: bool,
    violated_monotonic_reads: bool,
}

impl Spec<Node> for ReplicationSpec {
    const FIELD_TYPES: FieldTypes = &[("read", FieldType::Number)];

    fn new(world: &World<Node>) -> ReplicationSpec {
        let replicas = world.roster().all('n').len();
        let clients = world.roster().all('c').len();
        ReplicationSpec {
            newest_confirmed_by_replica_count: vec![Version::default(); replicas],
            epochs: EpochHistory::new(replicas),
            recent_writes: Vec::new(),
            conflict: None,
            read_histories: vec![ReadHistory::default(); clients],
            lost_writes: 0,
            last_loss_at: None,
            last_takeover_at: Time::ZERO,
            accesses: history::AccessHistory::default(),
            is_degraded: false,
            read_count: 0,
            stale_read_count: 0,
            last_quorum_write: (Version::default(), Vec::new()),
            last_read: None,
            last_stale_read: None,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.accesses.observe(world);
        let newest =
            |id: &NodeId| Some(replica(world, *id)?.durable.log.newest_version().order_key());
        let is_missed = matches!(world.last().happening, StepKind::Undelivered | StepKind::Held);
        self.is_degraded = unavailable_replicas(world).iter().any(|id| {
            self.is_degraded
                || world.condition(*id) == Some(Condition::Down)
                || is_missed
                    && world.last().node == Some(*id)
                    && world.roster().all('n').iter().any(|other| newest(other) > newest(id))
        });

        let Some(id) = world.last().node else { return Ok(()) };
        match world.node(id) {
            Some(Node::Replica(replica)) => self.observe_replica(id, replica, world),
            Some(Node::Manager(Manager { assignment: decision, replica_versions: answers })) => {
                if world.fired().any(|rule| rule == Rule::ChoosePrimary) {
                    self.epochs.record_primary_chosen(decision.epoch, answers.len());
                }
                Ok(())
            }
            Some(Node::Client(client)) => self.observe_client(id, client, world),
            None => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if world.config().primary {
            let mut leading = writable_replicas(world);
            match (leading.next(), leading.next()) {
                (None, _) => return Some(phrase!("no replica accepts writes")),
                (Some(one), Some(other)) => {
                    return Some(phrase!("{one} and {other} both accept writes"));
                }
                (Some(_), None) => {}
            }
        }

        if let Some((one, _)) = self.conflict {
            return Some(phrase!("two writes have number {number}", number = one.number));
        }

        // A count would imply that every client reaches all other replicas.
        self.is_degraded.then(|| match unavailable_replicas(world)[..] {
            [replica] => phrase!("{replica} is unavailable"),
            _ => phrase!("several replicas are unavailable"),
        })
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("clients", self.read_histories.len())
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        log.set_damage(self.lost_writes, || self.describe_loss());
        let config = world.config();
        if config.effective_read_quorum() + config.effective_write_quorum()
            > usize::from(config.replicas)
        {
            log.remove_design_flaw();
        }

        let Some(id) = world.last().node.filter(|id| id.is_client()) else { return };
        let index = usize::from(id.number()) - 1;
        let Some(client) = client(world, id) else { return log.withdraw_all(index) };

        let read = 2 * index as u64;
        let write = 2 * index as u64 + 1;
        let request = |id, retry: Span| Request::new(id, Span(retry.0 * RETRIES_MAX)).client(index);
        for rule in world.fired() {
            match rule {
                Rule::ReadSome => log.send(request(read, config.retry)),
                Rule::AskPrimary | Rule::PutToSome => {
                    log.send(request(write, config.write_retry_timeout()))
                }
                Rule::HearWritten => log.answer(write, Outcome::Correct),
                Rule::TakeNewest if !self.read_histories[index].was_last_read_stale => {
                    log.answer(read, Outcome::Correct)
                }
                Rule::TakeNewest => {
                    let asked = client.latest_read.as_ref().map_or(0, |read| read.answers.len());
                    let writes_to = config.effective_write_quorum();
                    let all = self.newest_confirmed_by_replica_count.len();
                    if asked + writes_to <= all {
                        log.answer_flawed(
                            read,
                            phrase!("quorums of {asked} and {writes_to} need not overlap"),
                        )
                    } else {
                        log.answer(read, Outcome::Wrong)
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns the time needed for one more round of writes and reads, including retries. A fault that has had no
    /// effect within this time will have none later.
    fn settle(&self, world: &World<Node>) -> Span {
        let config = world.config();
        config.write.max(config.read) + config.write_retry_timeout() + config.retry
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let read = client(world, node).and_then(|client| client.latest_read.as_ref()?.result);
        let Some(read) = read else { return Vec::new() };

        let newest = self.newest_confirmed();
        vec![Belief {
            about: "the newest write",
            believes: Value::Number(read.number),
            truth: Value::Number(newest.number),
            right: read.order_key() >= newest.order_key(),
            note: format!("write {newest} was confirmed last"),
        }]
    }

    fn may_gain_field(&self, name: &str, _: &World<Node>) -> bool {
        matches!(name, "epoch" | "confirmed")
    }

    fn request_records(&self) -> Option<Vec<RequestRecord>> {
        Some(self.accesses.records())
    }

    fn client_history(&self) -> Option<ClientHistory> {
        self.accesses.check()
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claim(self, world, requests).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::StageBuilder::new(self, world).suggested_actions() }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::StageBuilder::new(self, world).facts(requests)))
    }
}

impl ReplicationSpec {
    /// Returns the primary of the newest epoch, if it is up.
    pub fn primary(&self, world: &World<Node>) -> Option<NodeId> {
        writable_replicas(world).find(|id| self.epochs.is_current_primary(*id))
    }

    /// Returns the number of replicas that acknowledged the latest write, or the configured write quorum if that is
    /// smaller.
    pub fn write_quorum_size(&self, world: &World<Node>) -> usize {
        let (_, by) = &self.last_quorum_write;
        let w = world.config().effective_write_quorum();
        if by.is_empty() { w } else { w.min(by.len()) }
    }

    /// Returns whether every read quorum overlaps the write quorum: R + W > N.
    pub fn quorums_overlap(&self, world: &World<Node>) -> bool {
        let config = world.config();
        self.write_quorum_size(world) + config.effective_read_quorum()
            > usize::from(config.replicas)
    }

    /// Returns the newest confirmed write.
    pub fn newest_confirmed(&self) -> Version {
        self.newest_confirmed_by_replica_count[0]
    }

    /// Returns whether a failover or a conflict has lost writes within the last [`FAILOVER_NOTICE_DURATION`].
    pub fn has_recently_lost_writes(&self, now: Time) -> bool {
        self.last_loss_at.is_some_and(|at| now.since(at) < FAILOVER_NOTICE_DURATION)
    }

    /// Returns whether another replica has taken over within the last [`FAILOVER_NOTICE_DURATION`].
    pub fn has_recently_failed_over(&self, now: Time) -> bool {
        self.epochs.has_primary_changed()
            && now.since(self.last_takeover_at) < FAILOVER_NOTICE_DURATION
    }

    /// Describes the loss, for example "100 confirmed writes are lost".
    pub fn describe_loss(&self) -> Phrase {
        phrase!(
            [self.lost_writes]
            "1 confirmed write is lost",
            "{lost} confirmed writes are lost",
            lost = self.lost_writes
        )
    }

    pub fn lacks_newest_confirmed_write(&self, id: NodeId, world: &World<Node>) -> bool {
        let newest = replica(world, id).map(|replica| replica.durable.log.newest_version());
        newest.is_some_and(|version| version.order_key() < self.newest_confirmed().order_key())
    }
}

/// Returns whether no client has given up waiting.
fn are_all_clients_served(world: &World<Node>) -> bool {
    !world
        .roster()
        .all('c')
        .iter()
        .any(|id| client(world, *id).is_some_and(Client::has_exceeded_retry_limit))
}

/// Returns the replicas that are down.
pub fn crashed_replicas(world: &World<Node>) -> Vec<NodeId> {
    let replicas = world.roster().all('n').iter().copied();
    replicas.filter(|id| world.condition(*id) == Some(Condition::Down)).collect()
}

/// Returns the replicas that are down, paused, or cut off from all clients.
pub fn unavailable_replicas(world: &World<Node>) -> Vec<NodeId> {
    let is_unavailable = |id: &NodeId| {
        let mut clients = world.roster().all('c').iter();
        world.condition(*id) != Some(Condition::Up)
            || clients.all(|client| world.is_cut(*client, *id) || world.is_cut(*id, *client))
    };
    world.roster().all('n').iter().copied().filter(is_unavailable).collect()
}

/// Returns the replicas that accept writes, including primaries that have been replaced.
pub fn writable_replicas(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    let replicas = world.roster().all('n').iter().copied();
    let up = replicas.filter(|id| world.condition(*id) == Some(Condition::Up));
    up.filter(|id| replica(world, *id).is_some_and(|replica| replica.primary_state.is_some()))
}

/// Returns the replica `id`, or `None` if it is down.
pub fn replica(world: &World<Node>, id: NodeId) -> Option<&Replica> {
    match world.node(id)? {
        Node::Replica(replica) => Some(replica),
        Node::Manager(_) | Node::Client(_) => None,
    }
}

pub fn client(world: &World<Node>, id: NodeId) -> Option<&Client> {
    match world.node(id)? {
        Node::Client(client) => Some(client),
        Node::Manager(_) | Node::Replica(_) => None,
    }
}

/// Returns the replicas in the order of their newest writes. Crashed replicas come last.
pub fn replicas_oldest_first(world: &World<Node>) -> Vec<NodeId> {
    let mut replicas = world.roster().all('n').to_vec();
    replicas.sort_by_key(|id| {
        replica(world, *id).map_or((u64::MAX, 0), |it| it.durable.log.newest_version().order_key())
    });
    replicas
}
