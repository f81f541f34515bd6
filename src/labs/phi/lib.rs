//! Phi accrual: suspicion as a number.
//!
//! Start reading in `src/kit/detection/phi.rs`, which computes φ. `protocol/monitor.rs` acts on it.
//!
//! A timeout answers "is it up?" with yes or no, and its length must be chosen in advance. If it is too short, a slow
//! network causes false alarms; if it is too long, crashes are detected late. The phi accrual detector (Hayashibara,
//! Défago, Yared and Katayama 2004) outputs a number instead, **phi**, which measures how surprising the current
//! silence is, given the node's recent behaviour. It adapts to the network; the user only chooses how confident the
//! detector has to be.
//!
//! # Example
//!
//! With Cassandra's exponential distribution, phi reaches 8 only after about 18 mean intervals of 100 ms:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let lab = &faultline_phi::LAB;
//! let mut setup = Setup::new(lab, 5);
//! setup.set_param("shape", lab.param("shape").unwrap().read("exponential")?)?;
//! let mut run = setup.start()?;
//!
//! let n1 = NodeId::new('n', 1);
//! run_until(&mut *run, Time::ZERO + Span::from_secs(5));
//! run.apply(&Input::Crash(n1)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_secs(6));
//! assert_eq!(run.holds("nobody-suspected"), Some(true));
//! run_until(&mut *run, Time::ZERO + Span::from_secs(8));
//! assert_eq!(run.find("suspected"), Some(n1));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! The monitor keeps the most recent intervals between heartbeats and models them as a normal distribution with their
//! mean and standard deviation. Then
//!
//! ```text
//! phi(silence) = −log10 P(the next heartbeat comes later than this)
//! ```
//!
//! | normal, mean 1000 ms | φ = 1 | φ = 3 | φ = 8 |
//! |---|---|---|---|
//! | deviation 100 ms | 1128 ms | 1309 ms | 1561 ms |
//! | deviation 300 ms | 1384 ms | 1927 ms | 2684 ms |
//!
//! For comparison, a fixed timeout (the *twin*) judges the same heartbeats. On a regular network the two agree. When
//! the jitter triples, the fixed timeout raises false alarms, while phi adapts and waits longer.
//!
//! # Trade-offs
//!
//! In the terms of Chandra and Toueg (1996), the detector is complete: a node that stays silent is suspected within a
//! bounded time and remains suspected, because the window, the longest recorded interval and the deviation are bounded.
//! It is not accurate: an unusual delay causes a false alarm. If the intervals become stable, and none exceeds the
//! longest recorded interval, false alarms eventually stop (◇P).
//!
//! # Differences from the sources
//!
//! * **Three distributions.** The paper uses the normal distribution. Akka and Pekko compute its tail with a logistic
//!   approximation, which is good up to three standard deviations. Cassandra uses the exponential distribution, which
//!   depends only on the mean. The course says "used in Cassandra and Akka" as if both systems used the same detector.
//! * For every distribution, the window starts with two assumed intervals around the initial estimate, as in Pekko.
//! * An interval that ends a suspicion is not recorded (Pekko), unless no heartbeat is missing. If no heartbeat is
//!   missing, the node was only slow, and a monitor that did not record the longer interval would keep raising false
//!   alarms.
//! * Intervals above a maximum are never recorded (Cassandra). This bounds the detection time, but the monitor cannot
//!   adapt to slower heartbeats.
//! * The monitor does not poll: at each heartbeat it computes when phi will reach the threshold. It notices a changed
//!   threshold at the next message or timer, and then recomputes that time for every node.
//! * A heartbeat has an incarnation and a number, so that an outdated heartbeat does not make a crashed node look
//!   alive. Neither Akka's detector nor the course's code checks this; they leave it to the transport or to gossip.
//! * When the first heartbeat is overdue, the monitor continues as if it had arrived, as Pekko's cluster does. So a
//!   node that crashes before its first heartbeat is suspected, whereas the detector alone would stay at phi 0.
//!
//! # Variants
//!
//! `protocol/printed.rs` implements `as-printed`. That variant's first flaw (PH-1) hides some of its later flaws, so
//! PH-4 and PH-7 are each shown as a mutation of the corrected detector.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Roster, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{config, variants};
use spec::PhiSpec;

/// The phi accrual lab.
pub static LAB: Lab = Lab {
    id: "phi",
    title: "Phi accrual",
    section: "Failure detection",
    tagline: "Turn silence into a level of suspicion.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Suspicion is a number, scaled to how regular the heartbeats are.",
    params: config::PARAMS,
    beside_stage: &["threshold", "jitter_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-judged-right",
    promises: &[Promise::new("Make the monitor suspect a node that is up", "all-judged-right")
        .with_failure_description("the monitor is wrong about a node")
        .with_actions(&["link", "drop", "delay"])],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[Recipients::with_letter('n', &["beat", "stall"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("beat", "{0} sends a heartbeat"),
        ("stall", "{0} stalls for {1}"),
        ("node=m1", "Monitor | the monitor"),
        ("node=n", "Node {0} | node {0}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    let config = Config::new(setup).with_detection_bound();
    let link = config.network.link();
    let warning = config.warning();
    let roster = Roster::new(&[('n', config.nodes), ('m', 1)]);
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, PhiSpec>::new(world)))
}
