//! Redundant servers: redundancy needs spare capacity, and a standby must be sure that the primary has stopped.
//!
//! Start reading in `protocol/pair_member.rs` for failover, and `protocol/balancer.rs` for the pool.
//!
//! # What it is for
//!
//! A single server will fail one day, so services run on several servers. The course shows two arrangements:
//!
//! ```text
//!   active-active                          active-passive
//!
//!   balancer ──▶ s1  s2  s3                s1 ◀── heartbeat ──▶ s2
//!   (all work)                             (one works, one waits)
//! ```
//!
//! Each arrangement can fail as a whole while most of its parts still work.
//!
//! # Example
//!
//! Three servers run at 80 % of their capacity. When one crashes, the other two are overloaded and crash too.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_redundancy::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(3_000_000));
//! assert_eq!(run.holds("all-served"), Some(true));
//!
//! run.apply(&Input::Crash(NodeId::new('s', 3))).unwrap();
//! run_until(run.as_mut(), Time(9_000_000));
//! assert_eq!(run.holds("all-down"), Some(true));
//! ```
//!
//! # Active-active: redundancy is spare capacity
//!
//! The balancer gives each server an equal share of the load. When a server crashes, the other servers get its share as
//! well. Suppose three servers can each answer 100 requests per second, and the load is 240 requests per second. After
//! one server crashes, each of the other two gets 120 requests per second. Requests queue up until those two servers
//! run out of memory and crash as well. N servers tolerate the loss of one server only if the load is at most (N − 1)/N
//! of their total capacity: here, 200 requests per second.
//!
//! # Active-passive: a silent primary may be alive
//!
//! The primary does all the work and sends heartbeats to the standby. If the heartbeats stop, the standby takes over.
//! But the standby cannot distinguish a cut link from a crash, so a cut link results in two primaries (a split brain).
//!
//! *Fencing* makes this harmless. The storage issues each primary an increasing number, its epoch. Once the storage has
//! issued epoch 34, it refuses writes with epoch 33. The refusal also tells the old primary that it has been replaced.
//!
//! # What it assumes
//!
//! The shared storage does not lose saved data. It is a single machine here; a real fault-tolerant storage is a group
//! of machines that run a consensus protocol.
//!
//! # What always holds
//!
//! No two servers write in the same epoch. A storage that checks epochs accepts no write from a replaced primary.
//!
//! # Where this lab departs from its source
//!
//! The course's diagram of active-passive has no fencing, and does not say when a primary steps down. The `as-printed`
//! variant follows that diagram: the standby takes over when heartbeats stop, and neither server steps down when the
//! link is restored. Requests travel in groups, one every 100 ms. In active-passive, either server can handle any load
//! alone, which is what makes a standby expensive.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{config, variants};
use spec::RedundancySpec;

/// The lab about active-active and active-passive redundancy.
pub static LAB: Lab = Lab {
    id: "redundancy",
    title: "Redundant servers",
    section: "Hardware redundancy",
    tagline: "Will the spare take over when you need it?",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Three servers share the load, or a standby waits for the primary to fail. Either \
              design can fail while most of its parts still work.",
    params: config::PARAMS,
    beside_stage: &["rate", "capacity"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-served",
    promises: &[
        Promise::new("Bring all servers down", "not all-down")
            .with_effect_delay(Span::from_secs(30))
            .with_actions(&["crash", "half-speed"])
            .with_failure_description("no server is working any more"),
        Promise::new("Make two servers act as the primary", "not two-primaries")
            .with_failure_description("two servers act as the primary")
            .with_min_duration(Span::from_secs(1)),
    ],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[Recipients::with_letter('s', &["mend", "half-speed"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=c1", "Users | the client"),
        ("node=b1", "Balancer | the balancer"),
        ("node=d1", "Storage | the storage"),
        ("node=s", "Server {0} | server {0}"),
        ("half-speed", "Halve the speed of {0}"),
        ("done=half-speed", "{0} runs at half speed"),
        ("done=set fencing on", "the storage now checks the epoch"),
        ("done=set fencing off", "the storage no longer checks the epoch"),
        ("done=set vote on", "the storage now has a vote"),
        ("done=set vote off", "the storage no longer has a vote"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = Config::new(setup);
    let pair = config.is_active_passive();
    let warning = config.overload_warning();
    let roster =
        Roster::new(&[('d', u8::from(pair)), ('s', config.server_count()), ('b', 1), ('c', 1)]);
    let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(2)));
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, RedundancySpec>::new(world)))
}
