//! The facts of the picture. Active-active shows each server's load beside its limit, and the memory that the excess
//! fills. Active-passive shows the primary, the standby and their shared storage.

pub mod actions;
mod entrance;
pub mod headlines;
mod pair;
mod pool;

use faultline_picture::requests::Users;
use faultline_picture::{Sheet, Subject};
use faultline_sim::{Condition, NodeId, RequestLog, Service, Span, World, tr};

use crate::LAB;
use crate::protocol::node::{BALANCER, Node, STORAGE, USERS, server_id, server_index};
use crate::protocol::users::REQUEST_GROUPS_PER_SECOND;
use crate::spec::traffic::{Handover, Traffic};
use crate::spec::{balancer, primaries, storage, workers};

/// How long a restarted server shows that it had run out of memory.
const OVERFLOW_NOTICE_DURATION: Span = Span::from_secs(5);

/// The two servers of a pair.
pub const PAIR_SERVERS: [NodeId; 2] = [NodeId::new('s', 1), NodeId::new('s', 2)];

pub fn is_pair_link_cut(world: &World<Node>) -> bool {
    let [one, other] = PAIR_SERVERS;
    world.is_cut(one, other) || world.is_cut(other, one)
}

/// Everything that the picture shows. All rates are in requests per second.
#[derive(PartialEq)]
pub struct Cluster {
    /// The measured rate at which the users send.
    pub sent: u64,
    pub service: Service,
    waiting: u32,
    /// What hinders requests, however well the servers work.
    pub entrance_trouble: Option<&'static str>,
    is_entrance_cut: bool,
    /// Whether the count may include the losses of an ended outage between the users and the balancer.
    counts_past_outage: bool,
    /// The rate that a healthy server can answer, which is also the number of requests that its memory holds.
    capacity: u64,
    pub servers: Vec<Server>,
    pub handover: Option<Handover>,
    /// The shared storage, in active-passive.
    storage: Option<SharedStorage>,
}

#[derive(PartialEq)]
pub struct Server {
    id: NodeId,
    pub health: Health,
    /// Whether it is slowed down, even if `health` shows a greater fault.
    is_slow: bool,
    /// Whether the balancer uses this server.
    is_used: bool,
    /// The measured rate at which the balancer sends to this server.
    pub load: u64,
    /// The rate at which requests arrive.
    arriving: u64,
    /// Number of requests that arrived in the last second.
    received: u64,
    /// The answers that are shown: the count of the last second, or the present rate if that count would mislead.
    pub answered: u64,
    is_answered_a_rate: bool,
    limit: u64,
    pub queued: u64,
    /// The time since it ran out of memory, unless it has long since restarted.
    seconds_since_overflow: Option<u64>,
    /// The server's epoch, if it believes that it is the primary.
    epoch: Option<u64>,
    pub is_writing: bool,
    /// Whether this standby has asked to take over.
    pub is_claiming: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Health {
    Working,
    HalfSpeed,
    Slow,
    CutOff,
    Paused,
    OutOfMemory,
    Crashed { seconds_ago: u64 },
}

#[derive(PartialEq)]
struct SharedStorage {
    epoch: Option<u64>,
    /// The sender and the epoch of the latest refused write.
    refused: Option<(NodeId, u64)>,
    overwritten: u64,
    /// Whether it checks epochs, and whether it has a vote. The course's diagram has neither setting.
    switches: Option<[bool; 2]>,
    failover_timeout: Span,
}

impl Cluster {
    pub fn new(
        world: &World<Node>,
        requests: &RequestLog,
        traffic: &Traffic,
        overwritten: u64,
        counts_past_outage: bool,
    ) -> Cluster {
        let config = world.config();
        let mut service = requests.present_service();
        let waiting = Users::of(world, requests, true).waiting as u32;
        service.total += waiting;

        Cluster {
            sent: if world.condition(USERS) == Some(Condition::Up) {
                traffic.sending_rate(world)
            } else {
                0
            },
            service,
            waiting,
            entrance_trouble: entrance_trouble(world),
            is_entrance_cut: world.is_cut(USERS, BALANCER) || world.is_cut(BALANCER, USERS),
            counts_past_outage,
            capacity: config.capacity,
            servers: (1..=config.server_count())
                .map(|it| Server::new(world, traffic, server_id(it)))
                .collect(),
            handover: traffic.handover,
            storage: config.is_active_passive().then(|| SharedStorage {
                epoch: storage(world).map(|it| it.disk.epoch),
                refused: storage(world)
                    .and_then(|it| it.last_refusal)
                    .map(|it| (it.from, it.epoch)),
                overwritten,
                switches: (!config.is_printed()).then_some([config.fencing, config.vote]),
                failover_timeout: config.failover_timeout(),
            }),
        }
    }

    fn used_count(&self) -> usize {
        self.servers.iter().filter(|it| it.is_used).count()
    }
}

fn entrance_trouble(world: &World<Node>) -> Option<&'static str> {
    let is_stopped = |node| world.condition(node) != Some(Condition::Up);
    let can_answer = |id: &NodeId| is_in_rotation(world, *id) && world.reaches(*id, BALANCER);
    let has_answers = world.roster().all('s').iter().any(can_answer);
    Some(match () {
        () if is_stopped(USERS) => tr!("They send nothing"),
        () if world.is_cut(USERS, BALANCER) => tr!("Requests are lost on the cut link"),
        () if is_stopped(BALANCER) => tr!("The balancer forwards nothing"),
        () if has_answers && world.is_cut(BALANCER, USERS) => {
            tr!("Answers are lost on the cut link")
        }
        () if !world.is_prompt(BALANCER) => tr!("The balancer is slow"),
        () if has_answers && !world.is_prompt(USERS) => tr!("Their client is slow"),
        () => return None,
    })
}

fn is_in_rotation(world: &World<Node>, id: NodeId) -> bool {
    balancer(world).is_some_and(|it| it.is_in_rotation(id))
}

impl Server {
    fn new(world: &World<Node>, traffic: &Traffic, id: NodeId) -> Server {
        let now = world.now();
        let index = server_index(id);
        let worker = workers(world).find(|it| it.0 == id).map(|it| it.1);
        let seconds_since = |at| (now.since(at).us() + 500_000) / 1_000_000;
        let health = match world.condition(id) {
            Some(Condition::Down) => {
                Health::Crashed { seconds_ago: traffic.down_since[index].map_or(0, seconds_since) }
            }
            Some(Condition::Paused) => Health::Paused,
            _ if worker.is_some_and(|it| it.is_restarting) => Health::OutOfMemory,
            _ if world.is_cut(BALANCER, id) || world.is_cut(id, BALANCER) => Health::CutOff,
            Some(_) if !world.is_prompt(id) => Health::Slow,
            _ if worker.is_some_and(|it| it.is_half_speed) => Health::HalfSpeed,
            _ => Health::Working,
        };

        let is_used = is_in_rotation(world, id);
        let capacity = world.config().capacity;
        let is_fed = is_used && world.reaches(USERS, BALANCER);
        let received = traffic.received[index].count(now);

        // A slow balancer forwards its backlog, whatever the users do now.
        let lags = world.reaches(BALANCER, id) && !world.is_prompt(BALANCER);
        let load = if is_used && lags {
            received
        } else if is_fed {
            traffic.load(world, index)
        } else {
            0
        };

        let queued = worker.map_or(0, |it| it.queued_requests);
        let epoch = primaries(world).find(|it| it.0 == id).map(|it| it.1.epoch);
        let is_reachable = !world.is_cut(BALANCER, id);
        let limit = worker.map_or(capacity, |it| it.requests_per_second(capacity));

        let is_entrance_slow = !world.is_prompt(USERS) || !world.is_prompt(BALANCER);
        let arriving = match health {
            _ if !is_reachable || load == 0 => 0,
            Health::Crashed { .. } => load,
            _ if is_entrance_slow => received,
            _ => load,
        };

        // Answers leave in groups, so the count of a saturated server would flicker around its limit.
        let answered = traffic.answered[index].count(now);
        let is_saturated =
            load > limit && answered + load / REQUEST_GROUPS_PER_SECOND as u64 > limit;
        let answered_max = match health {
            Health::Paused => 0,
            _ if worker.is_some() && world.is_cut(id, BALANCER) => 0,
            Health::Slow => limit,
            // The rare groups of a slow client or balancer make the meters disagree.
            _ if is_entrance_slow || load + queued == 0 => limit.min(load + queued),
            _ => limit,
        };

        // On a crashed server, an overflow from which it had recovered would read as the cause.
        let notice = if worker.is_some() { OVERFLOW_NOTICE_DURATION } else { Span::ZERO };
        let shown = answered_max.min(if is_saturated { limit } else { answered });
        Server {
            id,
            is_slow: health == Health::Slow || world.processing_delay(id).us() > 0,
            health,
            is_used,
            load,
            arriving,
            received,
            answered: shown,
            is_answered_a_rate: shown != answered || shown == limit,
            seconds_since_overflow: traffic.recent_overflow(id, now, notice).map(seconds_since),
            limit,
            queued,
            epoch,
            is_claiming: traffic.is_claiming[index],
            is_writing: epoch.is_some() && load > 0 && is_reachable && world.reaches(id, STORAGE),
        }
    }

    /// Returns the rate at which requests enter the slots and the memory. A paused server reads none.
    pub fn accepted(&self) -> u64 {
        if self.health == Health::Paused { 0 } else { self.arriving }
    }

    /// Returns the rate by which the load exceeds the limit. It is 0 for a slowed server, which cannot reach its limit.
    pub fn excess(&self) -> u64 {
        if self.health == Health::Slow { 0 } else { self.accepted().saturating_sub(self.limit) }
    }
}

impl Health {
    fn label(self) -> &'static str {
        match self {
            Health::Working => tr!("working"),
            Health::HalfSpeed => tr!("half speed"),
            Health::Slow => tr!("slowed down"),
            Health::CutOff => tr!("link is cut"),
            Health::Paused => tr!("paused"),
            Health::OutOfMemory => tr!("out of memory"),
            Health::Crashed { .. } => tr!("crashed"),
        }
    }
}

impl Subject for Cluster {
    fn draw(&self, sheet: &mut Sheet) {
        let balancer = entrance::balancer_area(sheet);
        match &self.storage {
            Some(storage) => pair::draw(sheet, balancer, &self.servers, storage),
            None => {
                pool::draw(sheet, balancer, self);
                entrance::draw_totals(sheet, self);
            }
        }
        entrance::draw(sheet, self);
    }

    fn table(&self) -> Vec<(String, String)> {
        let row = |server: &Server| {
            let health = server.health.label();
            let rate = server.arriving;
            let queued = server.queued;
            let state = match server.epoch {
                Some(epoch) => tr!("{health}, primary in epoch {epoch}"),
                None => tr!("{health}, gets {rate} requests/s, {queued} waiting"),
            };
            (LAB.node_name(server.id), state)
        };

        self.servers.iter().map(row).collect()
    }
}
