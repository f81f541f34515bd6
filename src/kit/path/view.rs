//! The view and the panels of a path node.

use faultline_sim::panel::{self, Mark, Scale, Waiting};
use faultline_sim::round::smallest_round;
use faultline_sim::{Field, Look, NodeId, NodeView, Panel, Time, Value, World, msg};

use super::mechanism::{Config as _, Mechanism};
use super::meter::LATENCY_BUCKET_WIDTH;
use super::node::{PathNode, Pool};
use super::params::REQUEST_KB;
use super::traffic::{LittlesLawSample, RequestLocation};

/// Maximum number of squares in the picture of a queue.
const QUEUE_SQUARES_MAX: u64 = 100;

pub fn node_view<M: Mechanism>(node: &PathNode<M>) -> NodeView {
    let (role, look, badge) = match node.me.letter() {
        'c' => (msg!("client"), Look::Client, msg!("field" => "waiting")),
        'g' => (msg!("gateway"), Look::Relay, msg!("field" => "threads")),
        'd' => (msg!("database"), Look::Store, msg!("field" => "threads")),
        _ => (msg!("service"), Look::Server, msg!("field" => "threads")),
    };

    let tally = &node.tally;
    let mut fields = if node.is_client() {
        vec![
            Field::new("waiting", node.jobs.len() as u64),
            Field::new("served", tally.ok + tally.degraded),
            Field::new("not served", tally.bad),
        ]
    } else {
        let waiting = node.pools.iter().map(|pool| pool.queue.len() as u64).sum::<u64>();
        vec![
            Field::new("threads", node.pools.iter().map(|p| u64::from(p.busy)).sum::<u64>()),
            Field::new("in the queue", waiting),
            Field::notable("health", node.health.word()),
        ]
    };
    fields.extend(node.mech.fields());
    NodeView { role: node.mech.role().unwrap_or(role), look, badge, fields }
}

/// Returns the panels of a node that change as time passes, and not only when the node takes a step. A lab's spec
/// returns them from [`node_panels`](faultline_sim::Spec::node_panels).
pub fn panels<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> Vec<Panel> {
    let Some(node) = world.node(id) else { return Vec::new() };
    if node.is_client() {
        return vec![latency_histogram(node)];
    }
    let queue = |pool_index| queue(world, id, pool_index, node.mech.pool_words(pool_index).1);
    let mut panels = vec![pools(world, id, "Threads")];
    panels.extend((0..node.pools.len()).filter_map(queue));
    panels.extend([memory_gauge(node), littles_law(world, id)]);
    panels
}

/// The scale of the average occupancy in [`LittlesLawSample`].
const TENTHS_SCALE: Scale = Scale { unit: "", decimals: 1 };

/// Returns a table that checks Little's law for a server's threads and queues: the arrival rate times the average stay,
/// next to the independently measured occupancy. The table is empty if the server is down or does not exist.
pub fn littles_law<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> Panel {
    let node = world.node(id);
    let now = world.clock(id).unwrap_or(Time::ZERO);
    let places = node.into_iter().flat_map(|node| {
        node.pools.iter().enumerate().flat_map(move |(place, pool)| {
            let (threads, queue) = node.mech.pool_words(place);
            let traffic = pool.traffic_until(now);
            [(threads, RequestLocation::Threads), (queue, RequestLocation::Queue)].map(
                |(name, place)| (name, traffic.littles_law_sample(place, node.started_at, now)),
            )
        })
    });

    let row = |(name, little): (&'static str, Option<LittlesLawSample>)| {
        let unknown = || Value::Word("not known yet");
        let passing = little.and_then(|little| little.demand);
        let inside = little.map(|little| TENTHS_SCALE.digits(little.occupancy_tenths));
        vec![
            name.into(),
            passing.map_or_else(unknown, |passing| passing.words().into()),
            inside.map_or_else(unknown, Value::from),
        ]
    };

    Panel::Table {
        title: "Little's law, last 10 seconds",
        columns: vec!["where", "arrival rate × time inside (λ × W)", "average number inside (L)"],
        rows: places.map(row).collect(),
    }
}

/// Returns a histogram of the latencies of a client's served requests.
fn latency_histogram<M: Mechanism>(node: &PathNode<M>) -> Panel {
    Panel::Histogram {
        title: "Latency of served requests",
        scale: Scale::whole("ms"),
        across: "latency",
        up: "requests",
        first: 0,
        width: LATENCY_BUCKET_WIDTH.us() / 1_000,
        counts: node.waits.served.iter().map(|count| u64::from(*count)).collect(),
        open: true,
        marks: Vec::new(),
    }
}

/// Returns a panel of a server's pools, showing the requests that occupy each pool's threads and the demand for those
/// threads. The panel is empty if the server is down or does not exist.
pub fn pools<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId, title: &'static str) -> Panel {
    let node = world.node(id);
    let now = world.clock(id).unwrap_or(Time::ZERO);
    let pools = node.into_iter().flat_map(|node| {
        node.pools
            .iter()
            .enumerate()
            .map(move |(pool_index, pool)| panel_pool(node, pool_index, pool, now))
    });
    Panel::Pools { title, pools: pools.collect() }
}

fn panel_pool<M: Mechanism>(
    node: &PathNode<M>,
    pool_index: usize,
    pool: &Pool,
    now: Time,
) -> panel::Pool {
    let mut taken: Vec<(&'static str, u64)> = Vec::new();
    let mut oldest: Option<Time> = None;
    for job in node.jobs.values().filter(|job| job.pool == pool_index) {
        let Some(began) = job.began else { continue };
        oldest = Some(oldest.map_or(began, |oldest| oldest.min(began)));
        let class = M::class_word(job.class);
        match taken.iter_mut().find(|(known, _)| *known == class) {
            Some((_, count)) => *count += 1,
            None => taken.push((class, 1)),
        }
    }

    // Sort the classes, or their order would flicker between frames.
    taken.sort();
    panel::Pool {
        name: node.mech.pool_words(pool_index).0,
        places: node.health.threads(pool.room.threads).into(),
        taken,
        waiting: pool.queue.len() as u64,
        demand: pool.traffic_until(now).thread_demand(node.started_at, now, oldest),
    }
}

/// Returns a panel of the queue of one of a server's pools, oldest request first. A long queue is sampled at regular
/// steps.
pub fn queue<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
    title: &'static str,
) -> Option<Panel> {
    let node = world.node(id)?;
    let now = world.clock(id)?;
    let queue = &node.pools.get(pool_index)?.queue;
    let total = queue.len() as u64;
    let most = world.config().most_waiting(id, pool_index);
    let capacity = most.map(u64::from);
    let each = items_per_square(total.max(capacity.unwrap_or(0)));
    let waiting = queue.iter().step_by(each as usize).filter_map(|id| node.jobs.get(*id));
    let deadline = waiting.clone().find_map(|job| Some(job.deadline?.since(job.came)));
    let items = waiting
        .map(|job| Waiting { age: now.since(job.came), class: M::class_word(job.class) })
        .collect();
    Some(Panel::Queue { title, total, each, capacity, deadline, items })
}

/// Returns how many of `total` items each square must represent: 1, 2, 5, 10 and so on.
pub(super) fn items_per_square(total: u64) -> u64 {
    smallest_round(|each| total.div_ceil(each) <= QUEUE_SQUARES_MAX)
}

fn memory_gauge<M: Mechanism>(node: &PathNode<M>) -> Panel {
    let most: u64 =
        node.pools.iter().map(|p| u64::from(p.room.threads) + u64::from(p.room.queue)).sum();
    Panel::Gauge {
        title: "Memory",
        scale: Scale::whole("kB"),
        value: node.jobs.len() as u64 * REQUEST_KB,
        max: most * REQUEST_KB,
        marks: vec![Mark {
            name: "all threads",
            at: node.pools.iter().map(|p| u64::from(p.room.threads) * REQUEST_KB).sum(),
        }],
    }
}
