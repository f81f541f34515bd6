//! Heartbeats: detect fast and be wrong, or be right and slow.
//!
//! Start reading in `protocol/monitor.rs`, which suspects silent nodes.
//!
//! A failure must be detected before it can be repaired. In the oldest method, every node sends a heartbeat at a fixed
//! interval, and a node that has been silent for too long is suspected of having failed. Another node then takes over
//! its work.
//!
//! # Example
//!
//! With a heartbeat every 5 s and a threshold of 3, a crash is detected 15 s after the last heartbeat:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let mut setup = Setup::new(&faultline_heartbeat::LAB, 1);
//! setup.set_param("interval_ms", 5_000)?;
//! setup.set_param("threshold", 3)?;
//! let mut run = setup.start()?;
//!
//! let n1 = NodeId::new('n', 1);
//! run_until(&mut *run, Time::ZERO + Span::from_secs(60));
//! run.apply(&Input::Crash(n1)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_secs(69));
//! assert_eq!(run.holds("nobody-suspected"), Some(true));
//! run_until(&mut *run, Time::ZERO + Span::from_secs(76));
//! assert_eq!(run.find("suspected"), Some(n1));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! Nodes `n1`, `n2`, … send a `HEARTBEAT` to every monitor each interval. A monitor suspects a node after *threshold ×
//! interval* without a heartbeat, plus the maximum latency. `m1` is in charge of recovery: it asks the other monitors
//! for a second opinion, and if none of them hears the node, the spare `r1` takes over the node's shard. A shard is a
//! unit of work that needs exactly one owner. The owner writes to the store `s1` once per interval.
//!
//! **What a monitor can know.** A node that is down, paused or cut off, or whose heartbeats are lost or slow, always
//! looks the same: it is silent. The monitor can learn more from other monitors: if another monitor has received later
//! heartbeats, the link is at fault and not the node. The monitor also learns more from the first heartbeat that
//! arrives after the silence:
//!
//! | the heartbeat | the node |
//! |---|---|
//! | has a new incarnation | had crashed |
//! | has the same incarnation, and numbers are missing | was cut off, or its heartbeats were lost or are late |
//! | has the same incarnation, and no number is missing | was paused, or its heartbeats were slow |
//! | is the first one ever | could have been in any state |
//!
//! # Slow or wrong
//!
//! With interval I, threshold m and loss rate p, a monitor detects a crash m × I after the last heartbeat. It raises a
//! false alarm whenever m heartbeats in a row are lost, with a probability of about p^m(1 − p) per heartbeat. A higher
//! threshold is slower and less often wrong; no threshold is both fast and right. A shorter interval helps, but costs
//! messages.
//!
//! In the terms of Chandra and Toueg (1996), the detector is *complete* (a node that stays silent is suspected
//! permanently) but not *accurate*. If messages eventually arrive in time, it is *eventually perfect*.
//!
//! **A suspicion can be wrong**, so recovery has to be safe in that case. Each new owner of a shard gets a higher
//! token, and the store rejects writes with lower tokens (*fencing*). A node that was only paused wakes up, has its
//! write rejected, and steps down.
//!
//! # Assumptions
//!
//! m1 and the store do not fail permanently: nothing monitors m1, and nothing replaces the store. Both keep their
//! tokens on disk. Intervals are short compared to the time that a machine takes to restart.
//!
//! # Differences from the sources
//!
//! * The course's code is a loop that counts ticks. Here each heartbeat resets a per-node timer, which detects a crash
//!   after m × I instead of up to (m + 1) × I (HB-2).
//! * The second opinion is an indirect probe among monitors, as in SWIM.
//! * A monitor that starts treats every node as if it had just sent a heartbeat.
//!
//! # Variants
//!
//! `as-printed` uses the course's monitor (`protocol/printed.rs`), whose flaws are numbered HB-1 to HB-9. The nodes,
//! the spare and the store are unchanged, but there are no tokens.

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
use spec::HeartbeatSpec;

/// The heartbeat lab.
pub static LAB: Lab = Lab {
    id: "heartbeat",
    title: "Heartbeat",
    section: "Failure detection",
    tagline: "Is the server dead, or is it only slow?",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "All a monitor gets is silence: detect fast and be wrong, or be right and slow.",
    params: config::PARAMS,
    beside_stage: &["threshold", "interval_ms", "loss_percent"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-well",
    promises: &[Promise::new(
        "Make the spare take over from a node that is alive",
        "no-needless-recovery",
    )
    .with_failure_description("the spare takes over from a node that another monitor can hear")],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('n', &["beat"]),
        Recipients::with_letter('r', &["beat"]),
        Recipients::with_letter('m', &["add", "clock-back", "race"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("beat", "{0} sends a heartbeat"),
        ("race", "Race condition in {0}"),
        // One entry for each monitor, because `node=m` would also match message ids such as `m36`.
        ("node=m1", "Monitor 1 | monitor 1"),
        ("node=m2", "Monitor 2 | monitor 2"),
        ("node=m3", "Monitor 3 | monitor 3"),
        ("node=r1", "Spare | the spare"),
        ("node=s1", "Store | the store"),
        ("node=n", "Node {0} | node {0}"),
        ("done=add", "{0} is told to watch {1}"),
        ("done=race", "a race condition appears in {0}"),
        ("done=set threshold", "a node is now suspected when it misses {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    practice: include_str!("content/practice.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    let config = Config::new(setup);
    let link = config.network.link();
    let nodes = [('n', config.nodes), ('m', config.monitors), ('s', 1), ('r', 1)];
    let roster = Roster::new(&nodes);
    let world = World::<Node>::new(setup.seed, roster, config, link);
    Ok(Box::new(Running::<Node, HeartbeatSpec>::new(world)))
}
