//! Health checks: a check can turn one broken dependency into a full outage.
//!
//! Start reading in `protocol/balancer.rs`, which probes and ejects servers.
//!
//! A load balancer should send requests only to servers that can serve them, and a server whose process no longer works
//! should be restarted. Both need health checks. What a check tests determines what it finds, and how its result is
//! used determines whether it helps.
//!
//! # Example
//!
//! The database rejects connections. Shallow checks do not notice, so all servers stay in rotation while pages fail:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let lab = &faultline_health::LAB;
//! let mut setup = Setup::new(lab, 1);
//! setup.set_param("readiness", lab.param("readiness").unwrap().read("shallow")?)?;
//! for (name, value) in [("servers", 3), ("check_ms", 300), ("request_ms", 200)] {
//!     setup.set_param(name, value)?;
//! }
//! let mut run = setup.start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_ms(400));
//! run.apply(&Input::Fault(NodeId::new('d', 1), "refuse".into())).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_ms(2_400));
//! assert_eq!(run.holds("all-in-rotation"), Some(true));
//! assert_eq!(run.holds("all-served"), Some(false));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! Servers `s1`, `s2`, … serve pages. Every second page is cached, and the others come from the shared database `d1`.
//! The balancer `b1` sends two probes in every round:
//!
//! | probe | question | if not |
//! |---|---|---|
//! | *liveness* | does the process work? | restart it, and again if that did not help |
//! | *readiness* | can it serve now? | send it no requests |
//!
//! * Each check contains a **question with a known answer**. A process that answers wrongly is a *zombie*: it looks
//!   alive to a check that accepts any answer.
//! * Liveness is **shallow**, because a restart does not repair a database (try `liveness=deep`). Readiness may be
//!   **deep**, which means that it includes the database. Optional services (`x1`, other servers) never affect
//!   readiness.
//! * A server is marked as unhealthy after `down_after` bad results in a row, and as healthy again after `up_after`
//!   good results in a row (*hysteresis*), so a single lost message changes nothing.
//! * Every result has an **age**. A missing answer counts as a bad result, so no result becomes stale.
//! * A server announces that it is **starting**, and missing answers are ignored until it first responds (*startup
//!   probe*).
//! * A restart that did not help is not repeated immediately: the **wait between restarts** doubles.
//! * The **panic threshold** is the share of servers that stays in rotation regardless of check results. If all servers
//!   are unhealthy at once, either the check is wrong or a shared dependency is broken.
//! * **Ejection**: several consecutive failed requests also take a server out of rotation for a while.
//! * A service that receives a check from another service **sends no further checks**, so mutual checks cannot cascade.
//!
//! # Trade-offs
//!
//! The liveness check is a failure detector that uses pings with a fixed timeout. In the terms of Chandra and Toueg
//! (1996), it is complete but not accurate. A server that cannot answer is marked as not live after at most
//! `down_after` + 1 rounds and a timeout. However, a server that is merely slow is also marked as not live, and is then
//! restarted. A deep check is *more* complete, since it covers the server's dependencies, and less accurate about the
//! server itself. That is why a failed deep check may take a server out of rotation, but should never cause a restart.
//! A deep check also costs one database query per server and round.
//!
//! # Assumptions
//!
//! The balancer is always available, and nothing checks it. A restart takes `start_ms` and cures both a zombie and a
//! hang. Deciding when to stop restarting is the job of a supervisor, and supervisors have their own lab. A page takes
//! 40 ms of a server's CPU, but a busy CPU does not slow the server down.
//!
//! # Differences from the sources
//!
//! * Kubernetes has the two probes and the two thresholds, but no panic threshold. Envoy has a *panic threshold* (50
//!   %), and ejection (*outlier detection*) with a separate limit. Here one threshold applies to every reason for
//!   leaving the rotation.
//! * In Envoy, *all* servers get requests again once the share of healthy servers falls below the panic threshold.
//!   Here, the balancer only stops taking further servers out of rotation. In both designs, the share of servers that
//!   get requests is at least the threshold.
//! * Kubernetes checks the process over HTTP and accepts any status from 200 to 399. The known answer is this lab's
//!   addition.
//! * A balancer that has just started treats every server as healthy.
//! * Kubernetes probes a starting process until it answers, up to a limit. Here the machine announces the start, and
//!   `startup_ms` is the limit.
//! * Timeouts that are shorter than a network round trip are extended.
//!
//! # Variants
//!
//! `protocol/printed.rs` implements `as-printed`, whose flaws are numbered HC-1 to HC-9. Its header lists what the
//! course's code leaves undefined, and what this lab substitutes.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Roster, Span, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{config, variants};
use spec::HealthSpec;

/// The health check lab.
pub static LAB: Lab = Lab {
    id: "health",
    title: "Health checks",
    section: "Failure detection",
    tagline: "One deep check can take every server out.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Deep checks turn one broken dependency into a full outage, and shallow ones miss a server that answers wrongly.",
    params: config::PARAMS,
    beside_stage: &["readiness", "liveness", "floor_percent"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-well",
    promises: &[
        Promise::new("Take healthy servers out of rotation", "all-in-rotation")
            .with_failure_description("a server is out of rotation")
            .with_min_duration(Span::from_secs(1))
            .with_actions(&["refuse"]),
        Promise::new("Serve wrong pages", "nobody-deceived")
            .with_failure_description("a user gets a wrong page"),
    ],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('b', &["check"]),
        Recipients::with_letter('s', &["load", "zombie", "hang", "raise"]),
        Recipients::with_letter('d', &["mend", "refuse"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=others behind one check", "dependencies per check"),
        ("metric=right of 1000 pages", "correct pages per 1,000"),
        ("zombie", "{0} answers wrongly"),
        ("hang", "{0} hangs"),
        ("refuse", "{0} refuses connections"),
        ("raise", "{0} raises an exception"),
        ("node=b1", "Balancer | the balancer"),
        ("node=c1", "Users | the client"),
        ("node=d1", "Database | the database"),
        ("node=o1", "Operator | the operator"),
        ("node=s", "Server {0} | server {0}"),
        ("node=x1", "Optional service | the optional service"),
        ("done=check", "{0} checks all servers"),
        ("done=load", "other work now takes up to {1} % of the CPU of {0}"),
        ("done=set down_after", "a server now counts as unhealthy after {1}"),
        ("done=set up_after", "a server now counts as healthy after {1}"),
        ("done=set liveness", "the liveness check is now {1}"),
        ("done=set readiness", "the readiness check is now {1}"),
        ("done=set eject_after", "a server is now ejected after {1}"),
        ("done=set eject_ms", "an ejection now lasts {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    setup.check_order("query_ms", "timeout_ms")?;
    let config = Config::new(setup);
    let link = config.network.link();
    let servers = ('s', config.servers);
    let roster = Roster::new(&[('d', 1), ('x', 1), servers, ('b', 1), ('o', 1), ('c', 1)]);
    let world = World::<Node>::new(setup.seed, roster, config, link);
    Ok(Box::new(Running::<Node, HealthSpec>::new(world)))
}
