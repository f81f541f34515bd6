//! The lab's invariants, checked from outside the nodes.

mod readings;

use faultline_kit::path::flow::{self, Flow};
use faultline_kit::path::health::HEALTH_TYPE;
use faultline_kit::path::shares::{CLASSES, Shares};
use faultline_kit::path::{self, PathNode, Rule as PathRule};
use faultline_kit::{Definition, Setup};
use faultline_picture::requests::Traffic;
use faultline_sim::panel::{Curve, Mark, Scale};
use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, FieldTypes, NodeId, Panel, Phrase, RequestLog, Span, Spec,
    Time, World, msg, phrase,
};

use crate::protocol::config::{SheddingPolicy, effective_priority};
use crate::protocol::rules::Rule;
use crate::protocol::shedder::{AdmissionDecision, SERVICE, Shedder};
use crate::view::{self, headlines};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "idle-sheds-nothing",
        means: "No request is rejected while a thread is free and the bound is not reached.",
    },
    Definition {
        name: "in-hand-within-bound",
        means: "No request is accepted when the bound is reached, if the policy has one.",
    },
    Definition {
        name: "high-class-last",
        means: "A request is rejected for its class only at a higher load than any at which a lower \
                class was accepted.",
    },
    Definition {
        name: "goodput-within-capacity",
        means: "Requests that are served in time use no more thread time than is available.",
    },
    Definition {
        name: "served-fresh",
        means: "Work starts only on requests whose users are still waiting.",
    },
    Definition { name: "counted-once", means: "No request is counted twice." },
    path::THREADS_HOLD,
    path::QUEUE_HOLDS,
];

/// Number of load buckets in the goodput curve, which extends to 2.5 times the capacity.
const LOAD_BUCKETS: usize = 25;

#[derive(Clone)]
pub struct ShedSpec {
    flow: Flow,
    traffic: Traffic,
    outcomes_by_class: Shares,
    /// Admission history of each service in the chain, starting with s1.
    pub admission_logs: Vec<AdmissionLog>,
    /// For each load bucket: seconds observed, requests completed, and requests served in time. Valid only for the
    /// settings in `goodput_curve_setup`.
    goodput_buckets: [(u64, u64, u64); LOAD_BUCKETS],
    goodput_curve_setup: Setup,
    /// The capacity to which the buckets of the curve are relative.
    goodput_curve_capacity: u64,
    current_second: u64,
    /// Totals at the start of the current second: offered, completed, served in time.
    totals_at_second_start: (u64, u64, u64),
}

/// Record of one service's admission decisions.
#[derive(Clone, Debug)]
pub struct AdmissionLog {
    /// For each class, the lowest load at which a request of that class was shed. `max_admitted_load` is the highest
    /// load at which a request of that class was accepted.
    pub min_shed_load: [u32; CLASSES],
    pub max_admitted_load: [u32; CLASSES],
    /// The policy, thread count and bound under which `min_shed_load` and `max_admitted_load` were recorded.
    settings: (SheddingPolicy, u32, u32),
    /// Number of requests in the service after its last step.
    in_service: u32,
    pub thread_time: AvailableThreadTime,
}

/// Total thread time that the service has had available.
#[derive(Clone, Copy, Debug, Default)]
pub struct AvailableThreadTime {
    pub available: Span,
    updated_at: Time,
    threads: u32,
}

type ShedWorld = World<PathNode<Shedder>>;

impl Spec<PathNode<Shedder>> for ShedSpec {
    const FIELD_TYPES: FieldTypes = &[("health", HEALTH_TYPE)];

    fn new(world: &ShedWorld) -> ShedSpec {
        ShedSpec {
            flow: Flow::new(world),
            traffic: Traffic::default(),
            outcomes_by_class: Shares::default(),
            admission_logs: vec![AdmissionLog::new(); world.roster().all(SERVICE.letter()).len()],
            goodput_buckets: [(0, 0, 0); LOAD_BUCKETS],
            goodput_curve_capacity: capacity(world),
            goodput_curve_setup: world.config().setup_without_load(),
            current_second: 0,
            totals_at_second_start: (0, 0, 0),
        }
    }

    fn observe(&mut self, world: &ShedWorld) -> Result<(), Broken> {
        self.flow.observe(world);
        self.traffic.observe(world);
        self.update_goodput_curve(world);

        let Some((id, node)) = flow::active_node(world) else { return Ok(()) };
        if node.is_client() {
            self.outcomes_by_class.observe(world.now(), &node.mech.outcomes_by_class);
        }

        let capacity_check = self.flow.check_within_capacity(world);
        if id.letter() != SERVICE.letter() {
            return capacity_check;
        }
        self.admission_logs[usize::from(id.number()) - 1].check(world, node).and(capacity_check)
    }

    fn current_error(&self, world: &ShedWorld) -> Option<Phrase> {
        let pool = world.node(SERVICE)?.pools.first()?;
        let over = pool.queue.len() > 2 * pool.room.threads as usize;
        over.then(|| phrase!("the queue is long"))
    }

    fn audience(&self, _: &ShedWorld) -> Audience {
        faultline_kit::path::USERS
    }

    fn record(&mut self, world: &ShedWorld, log: &mut RequestLog) {
        faultline_kit::path::record_requests(world, log);
    }

    fn settle(&self, _: &ShedWorld) -> Span {
        Span::from_secs(3)
    }

    fn timeout(&self, world: &ShedWorld) -> Span {
        world.config().user_timeout
    }

    fn weakness(&self, world: &ShedWorld) -> Option<&'static str> {
        world.config().has_random_load().then_some(msg!("random bursts"))
    }

    fn beliefs(&self, _: &ShedWorld, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn facts(view: &Viewpoint<PathNode<Shedder>>) -> Option<Facts> {
        crate::protocol::practice::facts(view)
    }

    fn node_panels(&self, world: &ShedWorld, node: NodeId) -> Vec<Panel> {
        path::panels(world, node)
    }

    fn stage(&self, world: &ShedWorld) -> Stage {
        Stage { acts: view::suggested_actions(world, self.flow.last_second(world.now())) }
    }

    fn drawing(&self, world: &ShedWorld, requests: &RequestLog) -> Option<Drawing> {
        let facts =
            view::Facts::of(world, requests, &self.traffic, self.flow.last_second(world.now()));
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &ShedWorld, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, self.flow.last_second(world.now()), &self.traffic)
    }

    fn panels(&self, world: &ShedWorld) -> Vec<Panel> {
        let mut panels: Vec<Panel> = path::queue(world, SERVICE, 0, "Queue").into_iter().collect();
        panels.extend([self.flow.panel(world.now()), self.goodput_curve()]);
        panels.extend(self.flow.latencies.panels(world.now()));
        panels
    }
}

impl AdmissionLog {
    fn new() -> AdmissionLog {
        AdmissionLog {
            min_shed_load: [u32::MAX; CLASSES],
            max_admitted_load: [0; CLASSES],
            settings: (SheddingPolicy::None, 0, 0),
            in_service: 0,
            thread_time: AvailableThreadTime::default(),
        }
    }

    fn check(&mut self, world: &ShedWorld, service: &PathNode<Shedder>) -> Result<(), Broken> {
        let config = world.config();
        let in_service = service.jobs.len() as u32;
        let before = std::mem::replace(&mut self.in_service, in_service);
        self.thread_time.advance(service);

        let decision = self.check_decision(world, service);
        if config.policy.is_bounded() && in_service > config.bound.max(before) {
            let why = phrase!(
                [in_service]
                "the service has {in_service} requests, and the bound is {bound}",
                "the service has {in_service} requests, and the bound is {bound}",
                bound = config.bound
            );
            return violation("in-hand-within-bound", why);
        }

        if service.mech.total_requests > service.tally.arrived {
            let why = phrase!(
                [service.mech.total_requests]
                "{counted} requests were counted, and {arrived} arrived",
                "{counted} requests were counted, and {arrived} arrived",
                counted = service.mech.total_requests,
                arrived = service.tally.arrived
            );
            return violation("counted-once", why);
        }

        if service.tally.spent_well > self.thread_time.available {
            let spent = service.tally.spent_well;
            let time = self.thread_time.available;
            return violation(
                "goodput-within-capacity",
                phrase!("requests that were served in time used {spent} of {time}"),
            );
        }

        decision?;
        let strict = config.is_printed() || config.must_drop_late_requests();
        let begins = world.fired().any(|rule| rule == PathRule::Path(path::PathRule::StartWork));
        let now = service.clock;
        let late = |job: &&path::Job<()>| job.began == Some(now) && job.is_expired(now);
        if strict
            && begins
            && let Some(job) = service.jobs.values().find(late)
        {
            let why = phrase!(
                "work on request {number} started after a wait of {time}",
                number = job.key.serial().to_string(),
                time = now.since(job.came)
            );
            return violation("served-fresh", why);
        }
        Ok(())
    }

    fn check_decision(
        &mut self,
        world: &ShedWorld,
        service: &PathNode<Shedder>,
    ) -> Result<(), Broken> {
        let decides = |rule| {
            matches!(rule, PathRule::Own(rule) if !matches!(rule,
                Rule::CodelDrop | Rule::NewestFirst | Rule::DropExpired | Rule::HoldBack | Rule::Peek
                | Rule::ServeExpired | Rule::PrintedNotSeen | Rule::PrintedTwice))
        };

        let Some(last_decision) = service.mech.last_decision else {
            return Ok(());
        };
        if !world.fired().any(decides) {
            return Ok(());
        }

        let config = world.config();
        let AdmissionDecision {
            class,
            in_service,
            was_shed: shed,
            shed_by_load_threshold: by_load,
        } = last_decision;

        let set = (config.policy, config.threads, config.bound);
        if std::mem::replace(&mut self.settings, set) != set {
            self.min_shed_load = [u32::MAX; CLASSES];
            self.max_admitted_load = [0; CLASSES];
        }

        if shed
            && in_service < config.threads.min(config.bound)
            && class != crate::protocol::printed::PYTHON_NONE_PRIORITY
        {
            let why = phrase!(
                [in_service]
                "a request of class {class} was rejected with {in_service} requests in the service",
                "a request of class {class} was rejected with {in_service} requests in the service"
            );
            return violation("idle-sheds-nothing", why);
        }

        if config.policy != SheddingPolicy::Priority {
            return Ok(());
        }

        let own = usize::from(effective_priority(class));
        if shed && by_load {
            self.min_shed_load[own] = self.min_shed_load[own].min(in_service);
        }
        if !shed {
            self.max_admitted_load[own] = self.max_admitted_load[own].max(in_service);
        }

        let mut most = 0;
        for (class, (shed, admitted)) in
            self.min_shed_load.iter().zip(&self.max_admitted_load).enumerate()
        {
            most = most.max(*admitted);
            if *shed <= most {
                let why = phrase!(
                    [*shed]
                    "class {class} was rejected at {shed} requests in the service, and a lower class accepted at {most}",
                    "class {class} was rejected at {shed} requests in the service, and a lower class accepted at {most}"
                );
                return violation("high-class-last", why);
            }
        }
        Ok(())
    }
}

impl ShedSpec {
    /// Once a second has ended, adds its request counts to the goodput curve. Changing any setting other than the load
    /// resets the curve.
    fn update_goodput_curve(&mut self, world: &ShedWorld) {
        let second = world.now().0 / 1_000_000;
        if second == self.current_second {
            return;
        }

        self.current_second = second;
        let done = world.node(SERVICE).map_or(0, |service| service.tally.ok);
        let totals = (self.flow.total.offered, done, self.flow.total.good);
        let before = std::mem::replace(&mut self.totals_at_second_start, totals);
        let set = world.config().setup_without_load();

        let capacity = capacity(world);
        if set != self.goodput_curve_setup || capacity != self.goodput_curve_capacity {
            // The service changed during this second, so discard the counts of this second and start a new curve.
            self.goodput_buckets = [(0, 0, 0); LOAD_BUCKETS];
            self.goodput_curve_setup = set;
            self.goodput_curve_capacity = capacity;
            return;
        }

        let offered = totals.0 - before.0;
        let step = (offered * 10 / capacity.max(1)) as usize;
        if let Some((seconds, done, served)) = self.goodput_buckets.get_mut(step) {
            *seconds += 1;
            *done += totals.1.saturating_sub(before.1);
            *served += totals.2 - before.2;
        }
    }

    /// Returns a plot of goodput and throughput against offered load.
    fn goodput_curve(&self) -> Panel {
        let capacity = self.goodput_curve_capacity;
        let curve = |name, of: fn(&(u64, u64, u64)) -> u64| {
            let seen = self
                .goodput_buckets
                .iter()
                .zip(0_u64..)
                .filter(|((seconds, _, _), _)| *seconds > 0);
            let points = seen.map(|(step, n)| (n * capacity / 10, of(step) / step.0));
            Curve { name, points: points.collect() }
        };

        let scale = Scale::whole("requests/s");
        Panel::Curve {
            title: "Throughput and goodput by load",
            across: ("offered", scale),
            up: ("answered", scale),
            curves: vec![
                curve("done (throughput)", |step| step.1),
                curve("served in time (goodput)", |step| step.2),
            ],
            marks: vec![Mark { name: "capacity", at: capacity }],
        }
    }
}

impl AvailableThreadTime {
    /// Adds the thread time available since the last update.
    fn advance(&mut self, service: &PathNode<Shedder>) {
        let passed = service.clock.since(self.updated_at);
        self.available += Span(passed.us() * u64::from(self.threads));
        self.updated_at = service.clock;
        let sum = |of: fn(&path::Pool) -> u32| service.pools.iter().map(of).sum::<u32>();
        // If the pool has shrunk, surplus threads still count until they finish their work.
        self.threads = sum(|pool| pool.room.threads).max(sum(|pool| pool.busy).min(self.threads));
    }
}

/// Returns how many requests per second the services can answer.
pub fn capacity(world: &ShedWorld) -> u64 {
    path::chain_capacity(world, world.roster().all(SERVICE.letter()))
}

fn violation(invariant: &'static str, why: Phrase) -> Result<(), Broken> {
    Err(Broken { invariant, why })
}
