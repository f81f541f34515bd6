//! The lab's invariants, checked from outside the nodes.

pub mod outcomes;
mod readings;

use faultline_kit::Definition;
use faultline_kit::detection::stage::has_backlog;
use faultline_kit::path::flow::{self, Flow};
use faultline_kit::path::health::HEALTH_TYPE;
use faultline_kit::path::latency::{self, Latencies};
use faultline_kit::path::shares::Shares;
use faultline_kit::path::{self, Mechanism, PathNode, Rule as PathRule};
use faultline_picture::requests::Traffic;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, FieldTypes, NodeId, Panel, Phrase, RequestLog, Span, Spec,
    Time, Value, World, phrase,
};

use crate::protocol::config::{DEPENDENCIES, Isolation};
use crate::protocol::gate::{Bulkheads, DEPENDENCY_NAMES, GATEWAY, dependency_index};
use crate::protocol::rules::Rule;
use crate::view::{self, headlines};
use outcomes::RecentOutcomes;
pub use readings::READINGS;

/// Messages that have waited this long for a slow gateway are an error.
const BACKLOG_AGE: Span = Span::from_ms(250);

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "in-flight-within-wall",
        means: "With pools or semaphores, no dependency has more calls in progress than its threads or permits.",
    },
    Definition {
        name: "permits-conserved",
        means: "Free permits and permits in use add up to all permits.",
    },
    Definition {
        name: "refused-only-when-full",
        means: "No request is rejected while a thread is free for it. With pools or semaphores, only those of its \
                own dependency count.",
    },
    Definition {
        name: "begun-in-time",
        means: "No work starts on a request that has waited for a thread for too long.",
    },
    path::THREADS_HOLD,
    path::QUEUE_HOLDS,
];

#[derive(Clone)]
pub struct BulkheadSpec {
    flow: Flow,
    traffic: Traffic,
    shares: Shares,
    recent: RecentOutcomes,
    /// When the gateway last rejected a waiting user of each dependency.
    rejected_at: [Option<Time>; DEPENDENCIES],
    /// Latencies of served requests, per dependency.
    latencies: [Latencies; DEPENDENCIES],
    /// Peak number of busy gateway threads.
    peak_busy_threads: u32,
    /// Number of calls in flight to each dependency after the gateway's last step.
    in_flight: [u32; DEPENDENCIES],
}

type PathWorld = World<PathNode<Bulkheads>>;

impl Spec<PathNode<Bulkheads>> for BulkheadSpec {
    const FIELD_TYPES: FieldTypes = &[("health", HEALTH_TYPE)];

    fn new(world: &PathWorld) -> BulkheadSpec {
        let flow = Flow::new(world);
        BulkheadSpec {
            flow,
            traffic: Traffic::default(),
            shares: Shares::default(),
            recent: RecentOutcomes::default(),
            rejected_at: [None; DEPENDENCIES],
            latencies: Default::default(),
            peak_busy_threads: 0,
            in_flight: [0; DEPENDENCIES],
        }
    }

    fn observe(&mut self, world: &PathWorld) -> Result<(), Broken> {
        self.flow.observe(world);
        self.traffic.observe(world);
        let Some((id, node)) = flow::active_node(world) else { return Ok(()) };

        if node.is_client() {
            let mut before = self.shares.total;
            self.shares.observe(world.now(), &node.mech.outcomes);
            for &(class, latency) in &node.waits.just_served {
                let is_late = latency > path::USER_DEADLINE && !world.is_network_manual();
                before.good[dependency_index(class)] += u64::from(is_late);
            }

            self.recent.observe(world.now(), &before, &self.shares.total);
            for &(class, latency) in &node.waits.just_served {
                self.latencies[usize::from(class.0).min(DEPENDENCIES - 1)]
                    .add(world.now(), latency);
            }
        }

        let capacity_check = self.flow.check_within_capacity(world);
        if id != GATEWAY {
            return capacity_check;
        }

        for (flight, message) in world.last_sent() {
            if let path::Msg::Reply(reply) = message
                && reply.outcome == path::Outcome::Refused
                && let Some(client) = world.node(flight.to)
                && let Some(job) =
                    client.calls.get(reply.call).and_then(|it| client.jobs.get(it.job_id))
            {
                self.rejected_at[dependency_index(job.class)] = Some(world.now());
            }
        }

        self.peak_busy_threads =
            self.peak_busy_threads.max(node.pools.iter().map(|pool| pool.busy).sum());
        self.check_concurrency_limits(world, node)
            .and_then(|()| check_rejection(world, node))
            .and_then(|()| check_queue_wait_limit(world, node))
            .and(capacity_check)
    }

    fn current_error(&self, world: &PathWorld) -> Option<Phrase> {
        let gateway = world.node(GATEWAY)?;
        let full = gateway.pools.iter().any(|pool| pool.busy >= pool.room.threads);
        let spent = gateway.mech.permits.total_and_free.iter().any(|(_, free)| *free <= 0);
        if full {
            return Some(phrase!("a thread pool is full"));
        }
        if spent {
            return Some(phrase!("too many calls are unanswered"));
        }

        has_backlog(world, GATEWAY, BACKLOG_AGE).then(|| phrase!("the gateway has a backlog"))
    }

    fn audience(&self, _: &PathWorld) -> Audience {
        faultline_kit::path::USERS
    }

    fn record(&mut self, world: &PathWorld, log: &mut RequestLog) {
        faultline_kit::path::record_requests(world, log);
    }

    fn settle(&self, _: &PathWorld) -> Span {
        Span::from_secs(3)
    }

    fn beliefs(&self, _: &PathWorld, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn node_panels(&self, world: &PathWorld, node: NodeId) -> Vec<Panel> {
        path::panels(world, node)
    }

    fn stage(&self, world: &PathWorld) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &PathWorld, requests: &RequestLog) -> Option<Drawing> {
        let facts = view::Facts::of(world, requests, &self.traffic, &self.recent, self.rejected_at);
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &PathWorld, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, &self.recent)
    }

    fn panels(&self, world: &PathWorld) -> Vec<Panel> {
        let row = |index: usize| {
            let (good, bad) = self.shares.last_second(world.now(), index..index + 1);
            vec![Value::Word(DEPENDENCY_NAMES[index]), good.into(), bad.into()]
        };
        let dependencies = Panel::Table {
            title: "Dependencies, last second",
            columns: vec!["dependency", "served", "not served"],
            rows: (0..DEPENDENCIES).map(row).collect(),
        };

        let mut panels = world.node(GATEWAY).map_or_else(Vec::new, |part| part.mech.panels());
        if panels.is_empty() {
            panels.push(path::pools(world, GATEWAY, "Threads of the gateway"));
        }

        // Plot the 99th percentile, because tail latency is where a slow dependency visibly affects the others.
        let names = ["A p99", "B p99", "C p99"];
        let tails =
            self.latencies.iter().zip(names).map(|(of, name)| of.line(name, 99, world.now()));
        let kinds: Vec<(&'static str, &Latencies)> =
            DEPENDENCY_NAMES.into_iter().zip(&self.latencies).collect();
        panels.extend([
            self.flow.panel(world.now()),
            latency::over_time(tails.collect()),
            latency::of_run(&kinds),
            dependencies,
            path::littles_law(world, GATEWAY),
        ]);
        panels
    }
}

impl BulkheadSpec {
    /// Checks that each dependency stays within its limit and that no permit is lost.
    fn check_concurrency_limits(
        &mut self,
        world: &PathWorld,
        gateway: &PathNode<Bulkheads>,
    ) -> Result<(), Broken> {
        let config = world.config();
        let mut in_flight = [0; DEPENDENCIES];
        for job in gateway.jobs.values().filter(|job| job.began.is_some()) {
            in_flight[dependency_index(job.class)] += 1;
        }

        let before = std::mem::replace(&mut self.in_flight, in_flight);
        if config.walls == Isolation::Shared {
            return Ok(());
        }

        for (index, count) in in_flight.into_iter().enumerate() {
            // Calls that started before the limit was lowered may still be in flight. A count above the limit is
            // therefore a violation only if the count has grown in this step.
            if count > config.pool_sizes()[index].max(before[index]) {
                let why = phrase!(
                    [count]
                    "{count} calls to {service} are in progress",
                    "{count} calls to {service} are in progress",
                    service = DEPENDENCY_NAMES[index]
                );
                return violation("in-flight-within-wall", why);
            }

            let (all, free) = gateway.mech.permits.total_and_free[index];
            if config.walls == Isolation::Semaphores && free + i64::from(count) != all {
                let why = phrase!(
                    [free]
                    "{free} permits for {service} are free and {count} are in use",
                    "{free} permits for {service} are free and {count} are in use",
                    service = DEPENDENCY_NAMES[index]
                );
                return violation("permits-conserved", why);
            }
        }
        Ok(())
    }
}

fn violation(invariant: &'static str, why: Phrase) -> Result<(), Broken> {
    Err(Broken { invariant, why })
}

/// Checks that the gateway rejected a request only if no thread or permit was free for it.
fn check_rejection(world: &PathWorld, gateway: &PathNode<Bulkheads>) -> Result<(), Broken> {
    let refuses = |rule| {
        matches!(
            rule,
            PathRule::Own(Rule::CountAll | Rule::RefuseNoPermit)
                | PathRule::Path(path::PathRule::RefuseFull)
        )
    };

    if !world.fired().any(refuses) {
        return Ok(());
    }

    let index = dependency_index(gateway.turned);
    let (pool_index, permit) = match world.config().walls {
        Isolation::Shared => (0, true),
        Isolation::Pools => (index, true),
        Isolation::Semaphores => (0, gateway.mech.permits.total_and_free[index].1 > 0),
    };

    let pool = &gateway.pools[pool_index];
    // After a capacity fault, the gateway may have a free permit but no free thread.
    if permit && pool.busy < gateway.health.threads(pool.room.threads) {
        let why = phrase!(
            "a request for {service} was rejected while a thread was free for it",
            service = DEPENDENCY_NAMES[index]
        );
        return violation("refused-only-when-full", why);
    }
    Ok(())
}

/// Checks that the gateway did not start work, in the last step, on a request that had exceeded the queue wait limit.
fn check_queue_wait_limit(world: &PathWorld, gateway: &PathNode<Bulkheads>) -> Result<(), Broken> {
    let now: Time = gateway.clock;
    if !world.fired().any(|rule| rule == PathRule::Path(path::PathRule::StartWork)) {
        return Ok(());
    }

    let wait = world.config().wait;
    let late = |job: &&path::Job<()>| job.began == Some(now) && now.since(job.came) > wait;
    match gateway.jobs.values().find(late) {
        Some(job) => violation(
            "begun-in-time",
            phrase!(
                "work on request {number} started after a wait of {time}",
                number = job.key.serial().to_string(),
                time = now.since(job.came)
            ),
        ),
        None => Ok(()),
    }
}
