//! Benchmark workloads, shared by the native benchmarks (`benches/world`) and the page (`#/bench`) so that their
//! results are comparable.

use faultline_kit::{Lab, Run, Setup};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Span, Time};

use crate::analysis::search::run_until;
use crate::share::link::Link;
use crate::{STEPS_PER_MOVE_MAX, Session};

/// A single benchmark.
pub struct Workload {
    /// Name in the native and browser reports.
    pub id: &'static str,
    /// Id of the lab that the benchmark runs.
    pub lab: &'static str,
    /// Number of elements, such as events or seeks, that one iteration processes.
    pub elements: u64,
    /// Sets up the benchmark and returns a closure that runs one iteration.
    pub prepare: fn(&'static Lab) -> Box<dyn FnMut()>,
}

/// The lab that most benchmarks use.
pub const LAB: &str = "raft";

/// Number of events per iteration.
const EVENTS_PER_ITERATION: u64 = 20_000;

/// Length of the run in the seek benchmark, in steps.
pub const LONG_RUN: u64 = 100_000;

/// All benchmarks, in report order.
pub static WORKLOADS: &[Workload] = &[
    Workload { id: "raft/skip", lab: LAB, elements: EVENTS_PER_ITERATION, prepare: bench_skip },
    Workload { id: "raft/record", lab: LAB, elements: EVENTS_PER_ITERATION, prepare: bench_record },
    Workload {
        id: "raft/outline",
        lab: LAB,
        elements: EVENTS_PER_ITERATION,
        prepare: bench_outline,
    },
    Workload { id: "raft/seek", lab: LAB, elements: 1, prepare: bench_seek },
    Workload {
        id: "raft/500 acts",
        lab: LAB,
        elements: 500,
        prepare: |lab| bench_link_actions(lab, 500),
    },
    Workload {
        id: "raft/5000 acts",
        lab: LAB,
        elements: 5_000,
        prepare: |lab| bench_link_actions(lab, 5_000),
    },
    Workload { id: "breaker/minute", lab: "breaker", elements: 60, prepare: bench_breaker_minute },
    Workload {
        id: "system/requests",
        lab: "system",
        elements: REQUESTS_PER_ITERATION,
        prepare: |lab| bench_requests(lab, THREE_NODE_DESIGN),
    },
    Workload {
        id: "system/largest",
        lab: "system",
        elements: REQUESTS_PER_ITERATION,
        prepare: |lab| bench_requests(lab, TWELVE_NODE_DESIGN),
    },
];

/// Returns a setup with five nodes and three clients that pause only 1 ms between requests.
fn busy_setup(lab: &'static Lab) -> Setup {
    let mut setup = Setup::new(lab, 42);
    for (param, value) in [("nodes", 5), ("clients", 3), ("think_ms", 1)] {
        setup.set_param(param, value).expect("the lab has this parameter");
    }
    setup
}

fn warmed_up_run(lab: &'static Lab) -> Box<dyn Run> {
    let mut run = busy_setup(lab).start().expect("the setup is valid");
    run_until(&mut *run, Time::ZERO + Span::from_secs(1));
    run
}

/// Processes events without recording them. Invariants and the fault ledger are still updated.
fn bench_skip(lab: &'static Lab) -> Box<dyn FnMut()> {
    let warm = warmed_up_run(lab);
    Box::new(move || {
        let mut run = warm.snapshot();
        for _ in 0..EVENTS_PER_ITERATION {
            assert!(run.skip());
        }
        assert!(run.violations().is_empty());
    })
}

/// Processes events and records each step in full, as the page does for steps whose text it shows.
fn bench_record(lab: &'static Lab) -> Box<dyn FnMut()> {
    let warm = warmed_up_run(lab);
    Box::new(move || {
        let mut run = warm.snapshot();
        for _ in 0..EVENTS_PER_ITERATION {
            assert!(run.step().is_some());
        }
    })
}

/// Processes events and records each step without its text, as the page does during playback and in a jump.
fn bench_outline(lab: &'static Lab) -> Box<dyn FnMut()> {
    let warm = warmed_up_run(lab);
    Box::new(move || {
        let mut run = warm.snapshot();
        for _ in 0..EVENTS_PER_ITERATION {
            assert!(run.step_outline().is_some());
        }
    })
}

/// Parses a link with `count` actions, plays its run to the end, and encodes the run as a link again. The cost per
/// action should not depend on `count`.
fn bench_link_actions(lab: &'static Lab, count: usize) -> Box<dyn FnMut()> {
    let turns = ["k1", "r1", "p12-345", "h"];
    let act = |index: usize| format!("{}@{}", turns[index % turns.len()], 1_000 + 350 * index);
    let acts: Vec<String> = (0..count).map(act).collect();
    let query = [("f".to_string(), acts.join("~"))];
    Box::new(move || {
        let script = Link::read(lab, &query).link.script().expect("the link has actions");
        let mut session = Session::play_script(&script).expect("the setup is valid");
        while session.waits_for().is_some() {
            session.follow_script(STEPS_PER_MOVE_MAX);
        }
        assert!(session.inputs().len() > count / 2, "most actions are accepted");
        assert!(!Link::of_script(&session.shared(), None).short_hash().is_empty());
    })
}

/// Simulates a circuit breaker that receives 1,000 requests per second. Each iteration advances the run by one minute,
/// without recording the steps.
fn bench_breaker_minute(lab: &'static Lab) -> Box<dyn FnMut()> {
    let mut setup = Setup::new(lab, 42);
    for (param, value) in [("rate", 1_000), ("threads", 100)] {
        setup.set_param(param, value).expect("the lab has this parameter");
    }

    let mut run = setup.start().expect("the setup is valid");
    Box::new(move || {
        let end = run.now() + Span::from_secs(60);
        run_until(&mut *run, end);
        assert!(run.violations().is_empty());
    })
}

/// Number of users' requests per iteration: 20 seconds at the highest rate.
const REQUESTS_PER_ITERATION: u64 = 6_000;

const THREE_NODE_DESIGN: &str = "users people rate=300\nservice web threads=16\ndatabase db threads=16\npeople -> web\nweb -> db";

/// A design with the maximum number of nodes and the maximum request rate. Each request reaches at least eight nodes.
const TWELVE_NODE_DESIGN: &str = "users people rate=300
balancer lb probe=deep
service web replicas=3 threads=40 calls=together
service shard replicas=3 threads=16
cache items
database db
queue jobs
service worker
people -> lb
lb -> web: retry, timeout 1s
web -> shard: each, retry, breaker, bulkhead 50, timeout 200ms
web -> items
web -> jobs
items -> db
jobs -> worker";

/// Simulates the user requests of one iteration against a design of the `system` lab.
fn bench_requests(lab: &'static Lab, design: &str) -> Box<dyn FnMut()> {
    let mut setup = Setup::new(lab, 42);
    setup.set_program(design).expect("the design is valid");
    Box::new(move || {
        let mut run = setup.start().expect("the setup is valid");
        run_until(&mut *run, Time::ZERO + Span::from_secs(REQUESTS_PER_ITERATION / 300));
        assert!(run.violations().is_empty());
    })
}

/// Returns a session that has run for [`LONG_RUN`] steps.
pub fn long_session(lab: &'static Lab) -> Session {
    let mut session = Session::new(busy_setup(lab)).expect("the setup is valid");
    while session.position() < LONG_RUN {
        session.seek_step(LONG_RUN);
    }
    session
}

/// Seeks to a random step of a long run.
fn bench_seek(lab: &'static Lab) -> Box<dyn FnMut()> {
    let mut session = long_session(lab);
    let mut jumps = 0;
    Box::new(move || {
        jumps += 1;
        session.seek_step(Rng::new(7, Purpose::Outside(2), jumps).below(LONG_RUN));
    })
}
