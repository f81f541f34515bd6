//! Replication and quorums: a read is guaranteed to find the newest write only if the read quorum and the write quorum
//! overlap, that is, if R + W > N.
//!
//! Start reading in `protocol/replica.rs`, and then `protocol/client.rs`.
//!
//! # What it is for
//!
//! Data on a single disk is lost with that disk, so several **replicas** store the same data. They are not always
//! identical, because a write takes time to reach them all. This lab is about that interval: what a reader may miss,
//! and what a crash may lose.
//!
//! # How it works
//!
//! A write is **confirmed** once W of the N replicas have it. The others get it after a delay, the **lag**. A read asks
//! R replicas and takes the newest answer. If R + W is more than N, the two groups must share a replica, so the read
//! finds the write. Otherwise the read may miss it.
//!
//! There are two ways to order writes:
//!
//! | `primary` | writes go to | W |
//! |---|---|---|
//! | `off` | any replica; clients number their writes | a quorum, usually more than half |
//! | `on` | one replica, the **primary**, which sends its log to the others | 1: asynchronous · 2: semi-synchronous · N: synchronous |
//!
//! When the primary crashes, a failover manager asks the other replicas for their state, and the one with the newest
//! log takes over. So a **failover is a read** too: it finds every confirmed write if W plus the number of replicas
//! that answer is more than N. With W = 1 the sum is at most N, because the crashed primary does not answer, and the
//! writes of the last `lag_ms` are lost.
//!
//! Each failover begins a new **epoch**. The old primary may still be running, if it was only slow or cut off. Its
//! messages carry the old epoch, so the other replicas reject them.
//!
//! # Example
//!
//! With asynchronous replication, a failover loses confirmed writes.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut setup = Setup::new(&faultline_replication::LAB, 1);
//! for (name, value) in [("primary", 1), ("nodes", 3), ("write_quorum", 1), ("lag_ms", 200), ("write_ms", 100)] {
//!     setup.set_param(name, value).unwrap();
//! }
//! let mut run = setup.start().unwrap();
//! run_until(run.as_mut(), Time(3_050_000));
//! run.apply(&Input::Crash(NodeId::new('n', 1))).unwrap();
//! run_until(run.as_mut(), Time(6_050_000));
//! assert_eq!(run.holds("led"), Some(true));
//! assert_eq!(run.holds("nothing-lost"), Some(false));
//! ```
//!
//! # What it assumes, and what happens when that fails
//!
//! * **A replica keeps the writes that it has acknowledged.** A replica that loses its disk breaks this guarantee.
//! * **Write quorums overlap.** If 2W is not more than N, two clients can both have a write confirmed as number 7.
//! * **Readers tolerate stale data.** A client that reads from one replica may miss its own latest write, or see an
//!   older state after a newer state. Sessions prevent both anomalies: the client remembers the newest version that it
//!   has seen, and keeps asking until it gets a version that is at least as new (Terry et al. 1994).
//! * **The failover manager is available.** Here it is a single node, and while it is down a crashed primary is not
//!   replaced. In real systems it is a cluster itself, or the replicas elect their primary, as in Raft.
//!
//! # Where this lab departs from its sources
//!
//! * A write has no content other than its number: "7" means the first seven writes.
//! * A client is its own coordinator. It picks its quorum at random, and sends the write to the other replicas after
//!   `lag_ms`. In Dynamo a replica coordinates and sends to all replicas at once, so the lag arises naturally.
//! * Dynamo keeps both of two conflicting writes and lets the client merge them. Here the next write replaces them.
//! * Logs are sent whole, encoded as the last write number of each epoch. Real systems send them incrementally.
//! * A write that a client retries after a failover may be applied twice. This lab does not cover deduplication.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Formula, Lab, Promise, Recipients, Run, Running, Setup, Study};
use faultline_sim::{Roster, Span, World};

use protocol::config::Config;
use protocol::message::Command;
use protocol::node::Node;
use protocol::{config, variants};
use spec::ReplicationSpec;

/// The lab about replication and quorums.
pub static LAB: Lab = Lab {
    id: "replication",
    title: "Replication and quorums",
    section: "Data redundancy",
    tagline: "Make every read meet the newest write.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A read is guaranteed to find the newest write only if their quorums overlap: R + W \
              > N.",
    params: config::PARAMS,
    beside_stage: &["write_quorum", "read_quorum", "lag_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "served",
    promises: &[
        Promise::new("Make a client read a stale value", "fresh")
            .with_failure_description("a client reads a stale value")
            .with_effect_delay(Span::from_secs(10)),
        Promise::new("Lose a confirmed write", "nothing-lost")
            .with_failure_description("a confirmed write is lost")
            .relying_on(Assumption::DisksSurvive),
    ],
    commands: Command::DEFINITIONS,
    targets: &[Recipients::with_letter('c', &["write", "read"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("done=read", "{0} is told to read"),
        ("node=n", "Replica {0} | replica {0}"),
        ("node=c", "Client {0} | client {0}"),
        ("node=m1", "Failover manager | the failover manager"),
        ("done=write", "{0} is told to write"),
        ("done=set write_quorum", "a write now waits for {1}"),
        ("done=set read_quorum", "a read now asks {1}"),
        ("done=set write_ms", "the time between writes is now {1}"),
        ("done=set read_ms", "the time between reads is now {1}"),
        ("done=set batch", "the number of writes per message is now {1}"),
        ("done=set session on", "clients now use sessions"),
        ("done=set session off", "clients no longer use sessions"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    studies: &[Study {
        title: "What a failover loses",
        scenario: "the-lag-is-lost",
        seeds: 20,
        versus: "write_quorum=2",
        across: "lag_ms=50,100,200,400,800",
        measure: "confirmed writes lost",
        against: None,
    }],
    formulas: &[Formula {
        name: "rate × lag",
        figure: "confirmed writes lost",
        value: |setup| {
            let [batch, write, lag] = ["batch", "write_ms", "lag_ms"].map(|name| setup.param(name));
            batch * lag / write
        },
    }],
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(new_run(setup)?))
}

fn new_run(setup: &Setup) -> Result<Running<Node, ReplicationSpec>, String> {
    let config = Config::try_from_setup(setup)?;
    let link = config.network.link();
    // Start the replicas first, then the failover manager, then the clients.
    let roster = Roster::new(&[('n', config.replicas), ('m', config.primary.into()), ('c', 2)]);
    let warning = config.timeout_warning();
    Ok(Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning)))
}
