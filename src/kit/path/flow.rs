//! Measures the traffic through a request path from outside: the requests offered, served and failed, and the load on
//! the servers at the end of the path. A lab's spec owns one [`Flow`].

use std::rc::Rc;

use faultline_sim::panel::{Line, Mark, Scale};
use faultline_sim::world::{StepKind, World};
use faultline_sim::{Broken, Condition, NodeId, Panel, Service, Span, Time, phrase};

use super::health::Health;
use super::latency::Latencies;
use super::mechanism::{Config as _, Mechanism};
use super::meter::Tally;
use super::node::PathNode;
use super::{QUEUE_HOLDS, THREADS_HOLD};

/// Request counts for one period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Requests sent by users.
    pub offered: u64,
    /// User requests that were served, including degraded answers.
    pub good: u64,
    /// User requests that ended without being served.
    pub bad: u64,
    /// The requests in `bad` that were rejected immediately.
    pub refused: u64,
    /// Requests that reached the last servers of the path, retries included.
    pub reached: u64,
    /// Requests that the last servers completed, even if the caller was no longer waiting.
    pub done: u64,
}

/// The width of one bucket of recent counts.
const BUCKET_WIDTH: Span = Span::from_ms(100);

/// Number of 100 ms buckets that make up the "last second": ten complete buckets and the current bucket. With fewer
/// buckets, the answers to one burst would be forgotten before the next burst arrives a second later.
pub(crate) const RECENT_BUCKETS: usize = 11;

/// The grace period, in buckets. Requests offered in this many of the newest buckets do not count as unserved yet.
/// Without the grace period, every run would start with a failure.
const GRACE_BUCKETS: u64 = 5;

/// Maximum number of intervals in a run's history. When this limit is reached, adjacent intervals are merged.
const HISTORY_POINTS_MAX: usize = 120;

/// Traffic statistics of a whole path, updated after every step.
#[derive(Clone, Debug)]
pub struct Flow {
    last_tallies: Vec<Tally>,
    /// The number of busy threads and of queued requests in each pool of each node, after the node's last step.
    occupancy: Vec<Vec<(u32, u32)>>,
    /// The health of each node, as of the last change to its capacity.
    last_health: Vec<Health>,
    /// A ring buffer of the latest buckets, each with its index counted from the start of the run.
    recent_buckets: [(u64, Counts); RECENT_BUCKETS],
    history: Rc<CountHistory>,
    /// The counts of the whole run.
    pub total: Counts,
    /// Number of calls made by all nodes.
    pub called: u64,
    /// Number of calls other than the first call for each request, such as retries.
    pub again: u64,
    /// Number of good answers that arrived after the caller had stopped waiting.
    pub late: u64,
    /// Number of requests that a server finished after their deadline.
    pub wasted: u64,
    /// Number of requests that were still in progress when their client restarted.
    pub gone: u64,
    /// The latencies of the served requests.
    pub latencies: Latencies,
}

/// The total of a node's counter over the whole run. The counter itself is reset whenever the node restarts.
#[derive(Clone, Copy, Debug, Default)]
pub struct LifetimeCount {
    earlier_total: u64,
    current: u64,
}

impl LifetimeCount {
    /// Records the counter's current value. Call this after each step of the node, so that no restart is missed.
    pub fn observe(&mut self, value: u64) {
        if value < self.current {
            self.earlier_total += self.current;
        }
        self.current = value;
    }

    /// Returns the sum over all of the node's incarnations.
    pub fn total(self) -> u64 {
        self.earlier_total + self.current
    }
}

/// The counts of the whole run, in a bounded number of equal intervals.
#[derive(Clone, Debug)]
struct CountHistory {
    interval_width: Span,
    points: Vec<Counts>,
}

impl Flow {
    /// Creates empty statistics for a new world.
    pub fn new<M: Mechanism>(world: &World<PathNode<M>>) -> Flow {
        let count = world.roster().ids().len();
        Flow {
            last_tallies: vec![Tally::default(); count],
            occupancy: vec![Vec::new(); count],
            last_health: vec![Health::default(); count],
            recent_buckets: [(0, Counts::default()); RECENT_BUCKETS],
            history: Rc::new(CountHistory { interval_width: BUCKET_WIDTH, points: Vec::new() }),
            total: Counts::default(),
            called: 0,
            again: 0,
            late: 0,
            wasted: 0,
            gone: 0,
            latencies: Latencies::default(),
        }
    }

    /// Updates the statistics from the node that took the last step.
    pub fn observe<M: Mechanism>(&mut self, world: &World<PathNode<M>>) {
        let Some(id) = world.last().node else { return };
        let (Some(slot), Some(node)) = (world.roster().slot(id), world.node(id)) else { return };

        let now = node.tally;
        let mut before = std::mem::replace(&mut self.last_tallies[slot], now);
        // A restarted node counts from zero.
        if world.last().happening == StepKind::Start {
            if node.is_client() {
                self.gone += before.issued - (before.ok + before.degraded + before.bad);
            }
            before = Tally::default();
        }

        if now == before {
            return;
        }

        self.called += now.called - before.called;
        self.again += now.again - before.again;
        self.late += now.late - before.late;

        let mut counts = Counts::default();
        if node.is_client() {
            counts.offered = now.issued - before.issued;
            counts.good = (now.ok + now.degraded) - (before.ok + before.degraded);
            counts.bad = now.bad - before.bad;
            counts.refused = now.refused - before.refused;
            for (_, latency) in &node.waits.just_served {
                self.latencies.add(world.now(), *latency);
            }
        } else {
            self.wasted += now.wasted - before.wasted;
        }

        if world.config().is_last(id) {
            counts.reached = now.arrived - before.arrived;
            counts.done = (now.ok + now.degraded) - (before.ok + before.degraded);
        }
        if counts != Counts::default() {
            self.record_counts(world.now(), counts);
        }
    }

    /// Checks that the server that took the last step has admitted no more requests than its threads and its queue can
    /// hold. Requests that were admitted before the capacity shrank may stay.
    pub fn check_within_capacity<M: Mechanism>(
        &mut self,
        world: &World<PathNode<M>>,
    ) -> Result<(), Broken> {
        let Some((id, node)) = active_node(world) else { return Ok(()) };
        let Some(slot) = world.roster().slot(id) else { return Ok(()) };

        let before = &mut self.occupancy[slot];
        before.resize(node.pools.len(), (0, 0));

        // A step may first start requests on newly configured threads, and then lose capacity to a fault.
        let last_health = &mut self.last_health[slot];
        let earlier_health = (last_health.lost != node.health.lost)
            .then(|| std::mem::replace(last_health, node.health.clone()));
        for (pool, before) in node.pools.iter().zip(before) {
            let now = (pool.busy, pool.queue.len() as u32);
            let (busy, waiting) = std::mem::replace(before, now);
            let threads = node.health.threads(pool.room.threads);
            let earlier_threads =
                earlier_health.as_ref().map_or(0, |health| health.threads(pool.room.threads));
            if now.0 > busy.max(threads).max(earlier_threads) {
                let why = phrase!([now.0]
                    "{id} uses {busy} threads and has {threads}",
                    "{id} uses {busy} threads and has {threads}",
                    busy = now.0
                );
                return Err(Broken { invariant: THREADS_HOLD.name, why });
            }

            if now.1 > waiting.max(pool.room.queue) {
                let why = phrase!(
                    "the queue of {id} holds {waiting}, and its limit is {limit}",
                    waiting = now.1,
                    limit = pool.room.queue
                );
                return Err(Broken { invariant: QUEUE_HOLDS.name, why });
            }
        }
        Ok(())
    }

    fn record_counts(&mut self, now: Time, counts: Counts) {
        self.total.add(&counts);
        let tenth = now.0 / BUCKET_WIDTH.us();
        let place = &mut self.recent_buckets[(tenth % RECENT_BUCKETS as u64) as usize];
        if place.0 != tenth {
            *place = (tenth, Counts::default());
        }
        place.1.add(&counts);
        Rc::make_mut(&mut self.history).add(now, &counts);
    }

    /// Returns the number of user requests that have not ended.
    pub fn waiting(&self) -> u64 {
        let ended = self.total.good + self.total.bad + self.gone;
        self.total.offered.saturating_sub(ended)
    }

    /// Returns the counts of the last second.
    pub fn last_second(&self, now: Time) -> Counts {
        self.last_second_excluding(now, 0)
    }

    /// Returns the counts of the last second, without the newest `skipped_buckets` buckets.
    fn last_second_excluding(&self, now: Time, skipped_buckets: u64) -> Counts {
        let tenth = now.0 / BUCKET_WIDTH.us();
        let mut sum = Counts::default();
        for (number, counts) in &self.recent_buckets {
            if number + RECENT_BUCKETS as u64 > tenth && number + skipped_buckets <= tenth {
                sum.add(counts);
            }
        }
        sum
    }

    /// Returns whether users are being served. In the last second, at least 90% of the finished requests must have
    /// succeeded. If any requests were offered, at least one must have succeeded.
    pub fn serves(&self, now: Time) -> bool {
        let Counts { offered, good, bad, .. } = self.last_second(now);
        bad * 10 <= good + bad && (good > 0 || offered == 0)
    }

    /// Returns the interval width and the counts of each interval, from the start of the run to the last activity.
    pub fn over_time(&self) -> (Span, &[Counts]) {
        (self.history.interval_width, &self.history.points)
    }

    /// Estimates how well users are served, using only the request counts. Verdicts use
    /// [`record_requests`](super::record_requests) instead.
    ///
    /// The service counts as failed in any of these cases:
    ///
    /// * More than 10% of the last second's requests were not served.
    /// * No request was served, and some request has been waiting for half a second.
    /// * More requests are waiting than would be served in ten seconds.
    pub fn service(&self, now: Time) -> Service {
        let Counts { offered, good, mut bad, .. } = self.last_second(now);
        let waiting = self.waiting().saturating_sub(offered);
        let impatient =
            if good == 0 { self.last_second_excluding(now, GRACE_BUCKETS).offered } else { 0 };
        let nobody = good == 0 && waiting + impatient > 0;
        let failed = bad * 10 > good + bad || nobody || waiting > 10 * (good + 1);
        if failed {
            bad += waiting;
        }

        if good + bad == 0 {
            bad = impatient;
        }

        Service {
            users: "requests of the last second",
            failing: bad as u32,
            total: (good + bad) as u32,
            failed,
            unmet_need: None,
        }
    }

    /// Returns a chart of the offered and served requests per second, and of the load and throughput of the last
    /// servers. The current interval is omitted, because every line would otherwise dip at its end.
    pub fn panel(&self, now: Time) -> Panel {
        let history = &self.history;
        let width = self.history.interval_width.us();
        let line = |name, of: fn(&Counts) -> u64| {
            let value = |n: u64| {
                let first = (n + 1).saturating_sub(1_000_000_u64.div_ceil(width));
                let second = (first..=n).map(|n| history.points.get(n as usize).map_or(0, of));
                let passed = (n + 1 - first) * width;
                (second.sum::<u64>() * 1_000_000 + passed / 2) / passed
            };
            let points = (0..now.0 / width).map(|n| (Time((n + 1) * width), value(n)));
            Line { name, points: points.collect(), every: None }
        };

        Panel::Series {
            title: "Requests per second",
            scale: Scale::whole("requests/s"),
            lines: vec![
                line("offered", |counts| counts.offered),
                line("served (goodput)", |counts| counts.good),
                line("done (throughput)", |counts| counts.done),
                line("calls that reach the last server", |counts| counts.reached),
            ],
            marks: Vec::<Mark>::new(),
        }
    }
}

impl Counts {
    fn add(&mut self, other: &Counts) {
        self.offered += other.offered;
        self.good += other.good;
        self.bad += other.bad;
        self.refused += other.refused;
        self.reached += other.reached;
        self.done += other.done;
    }
}

impl CountHistory {
    fn add(&mut self, now: Time, counts: &Counts) {
        let place = |width: Span| (now.0 / width.us()) as usize;
        while place(self.interval_width) >= HISTORY_POINTS_MAX {
            self.interval_width = self.interval_width + self.interval_width;
            let pairs = self.points.chunks(2).map(|pair| {
                let mut sum = pair[0];
                if let Some(second) = pair.get(1) {
                    sum.add(second);
                }
                sum
            });
            self.points = pairs.collect();
        }

        let place = place(self.interval_width);
        if self.points.len() <= place {
            self.points.resize(place + 1, Counts::default());
        }
        self.points[place].add(counts);
    }
}

/// Returns the node whose handler ran in the last step, if any.
pub fn active_node<M: Mechanism>(world: &World<PathNode<M>>) -> Option<(NodeId, &PathNode<M>)> {
    let id = world.last().node?;
    match world.last().happening {
        StepKind::Start | StepKind::Deliver { .. } | StepKind::Timer | StepKind::Asked => {
            Some((id, world.node(id)?))
        }
        StepKind::Disturbed | StepKind::Undelivered | StepKind::Held => None,
    }
}

/// Returns the first node that is down, paused or faulty, if any.
pub fn unhealthy_node<M: Mechanism>(world: &World<PathNode<M>>) -> Option<NodeId> {
    let ill = |(id, condition, node): (NodeId, Condition, &PathNode<M>)| {
        (condition != Condition::Up || !node.health.is_healthy()).then_some(id)
    };
    world.nodes().find_map(ill)
}
