//! Bulkheads: limit how many threads one dependency can take.
//!
//! Start reading in `protocol/mechanism.rs`, which hands out the permits. The users and services are in `src/kit/path`.
//!
//! A gateway with thirty threads calls three services, A, B and C. A becomes slow: calls take 10 s instead of 100 ms.
//! By **Little's law** (1961), the number of busy threads is calls per second times seconds per call: 5 × 10 = 50. So
//! all thirty threads wait for A, and users of B and C are not served, although both services work. A **bulkhead**
//! (Nygard, *Release It!*) prevents this, like the walls in a ship's hull that keep one flooded compartment from
//! sinking the ship.
//!
//! # Example
//!
//! Service A becomes slow. With a separate pool for each service, users of B are still served:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let lab = &faultline_bulkhead::LAB;
//! let mut setup = Setup::new(lab, 1);
//! setup.set_param("arrivals", lab.param("arrivals").unwrap().read("constant")?)?;
//! for (name, value) in [("rate", 30), ("layers", 3), ("call_timeout_ms", 60_000)] {
//!     setup.set_param(name, value)?;
//! }
//! let mut run = setup.start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_secs(2));
//! run.apply(&Input::Fault(NodeId::new('s', 1), "slow 10s".into())).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_secs(12));
//! assert_eq!(run.holds("a-served"), Some(false));
//! assert_eq!(run.holds("b-served"), Some(true));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! * **Pools**: each dependency has ten threads and a short queue of its own. This is the course's diagram, and the
//!   default here.
//! * **Semaphores**: all dependencies share the threads, but each may have at most ten calls in progress. A request
//!   that finds no permit is rejected immediately.
//! * **Shared**: no bulkheads, for comparison.
//!
//! Queues are limited in length (`waiting`) and in time (`wait_ms`): a request that has waited too long is rejected.
//! `protocol/mechanism.rs` implements the permits and the time limit; `protocol/gate.rs` connects them to the gateway.
//!
//! A dependency may be a chain of services (`layers`). To the gateway it makes no difference which service in the chain
//! is slow.
//!
//! # Assumptions
//!
//! * **The pools are sized correctly.** A pool that is too small rejects requests while other threads are idle
//!   (`too-small`). That is the price of a bulkhead, which helps only when something goes wrong.
//! * **The dependencies are independent.** If A and B share a database, no bulkhead in the gateway helps.
//! * **Calls have a timeout.** A bulkhead does not free blocked threads; a timeout does (`a-timeout-is-half-a-wall`).
//! * **A timeout ends the call.** In many thread pools the call continues after the timeout, because a thread that
//!   reads from a connection cannot be interrupted. The user gets an error, and the thread keeps waiting
//!   (`after_timeout=stays-busy`).
//!
//! # Invariants
//!
//! With pools or semaphores, no dependency has more calls in progress than it has threads or permits. No permit is
//! lost. No request is rejected while its dependency has a free thread or permit. So a slow A does not affect users of
//! B.
//!
//! # Differences from the sources
//!
//! * Hystrix makes the call on a pool thread, separate from the caller's thread. Here the pool's thread *is* the
//!   caller's thread, as in a server with one pool per endpoint.
//! * A thread that stays busy is freed when the answer arrives, or after 10 s, when its connection is closed. Real
//!   libraries use a read timeout for this, and some libraries have no read timeout by default.
//! * resilience4j's semaphore can wait for a permit (`maxWaitDuration`). Here a request never waits for a permit,
//!   because a waiting request would hold a thread.
//! * The gateway has no separate memory limit; only threads and queue slots are limited.
//! * The course prints no code for bulkheads, so there is no `as-printed` variant.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::path::{self, PathNode};
use faultline_kit::{Assumption, Lab, Promise, Run, Running, Setup};
use faultline_sim::{Roster, Span, World};

use protocol::config::{Config, DEPENDENCIES};
use protocol::gate::Bulkheads;
use protocol::{config, variants};
use spec::BulkheadSpec;

/// The bulkhead lab.
pub static LAB: Lab = Lab {
    id: "bulkhead",
    title: "Bulkheads",
    section: "Fault isolation",
    tagline: "Keep a slow service from taking every thread.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A slow dependency uses up everybody's threads, unless each dependency has its own pool.",
    params: config::PARAMS,
    beside_stage: &["rate", "threads_a", "threads_b", "threads_c"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::path::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    // Bulkheads correctly reject most requests of a burst, so the goal `serving` (nine in ten requests served) may
    // never hold during a burst. Recovery is therefore judged by the goal `working`.
    recovers_to: "working",
    promises: &[Promise::new("Make a slow A take down B", "b-served")
        .with_min_duration(Span::from_secs(2))
        .with_actions(&["slow s1"])
        .with_failure_description("requests for B fail too, although only A is slow")
        .relying_on(Assumption::WithoutSettings("walls=shared"))],
    commands: &[path::REQUEST, path::REQUEST_INVALID, path::BATCH, path::MEND],
    faults: &[path::SLOW, path::FAILING, path::PATTERN, path::CAPACITY, path::DROP, path::DELAY],
    targets: &[path::CLIENT_RECIPIENTS, path::SERVER_RECIPIENTS],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=A latency p99", "p99 of served A requests"),
        ("metric=B latency p99", "p99 of served B requests"),
        ("metric=C latency p99", "p99 of served C requests"),
        ("node=c1", "Users | the client"),
        ("node=g1", "Gateway | the gateway"),
        ("node=s1", "Service A | service A"),
        ("node=s2", "Service B | service B"),
        ("node=s3", "Service C | service C"),
        ("node=s4", "Service A2 | service A2"),
        ("node=s5", "Service B2 | service B2"),
        ("node=s6", "Service C2 | service C2"),
        ("node=s7", "Service A3 | service A3"),
        ("node=s8", "Service B3 | service B3"),
        ("node=s9", "Service C3 | service C3"),
        ("done=set threads_a", "the number of threads for A is now {1}"),
        ("done=set threads_b", "the number of threads for B is now {1}"),
        ("done=set threads_c", "the number of threads for C is now {1}"),
        ("done=set after_timeout is-free", "a timeout now frees the call's thread"),
        ("done=set after_timeout stays-busy", "a call's thread now stays busy after a timeout"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(build_run(setup)))
}

fn build_run(setup: &Setup) -> Running<PathNode<Bulkheads>, BulkheadSpec> {
    let config = Config::new(setup);
    let services = config.layers * DEPENDENCIES as u8;
    let roster = Roster::new(&[('c', 1), ('g', 1), ('s', services)]);
    let link = config.link_settings();
    let warning = config.warning();
    Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning))
}
