//! SWIM: each member probes one other member per period, and gossip spreads the result.
//!
//! Start reading in `protocol/node.rs` for probes, and `protocol/membership.rs` for gossip.
//!
//! If each of n nodes sends heartbeats to all others, every node sends and receives n − 1 messages per period: about
//! 2,500 messages for fifty nodes. With SWIM (Das, Gupta and Motivala 2002), neither the load per node nor the expected
//! detection time depends on n.
//!
//! # Example
//!
//! The link between two members is cut. Other members relay their probes, so neither is suspected:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let (n1, n2) = (NodeId::new('n', 1), NodeId::new('n', 2));
//! let mut run = Setup::new(&faultline_swim::LAB, 2).start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_ms(1_000));
//! run.apply(&Input::Cut(n1, n2)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_ms(1_001));
//! run.apply(&Input::Cut(n2, n1)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_secs(21));
//! assert_eq!(run.holds("never-suspected"), Some(true));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! In each **period**, a node sends a `PING` to one other member. If no `ACK` arrives in time, it asks k other members
//! to try (`PING-REQ`), in case only the link between the two is broken. If the period ends without an answer, the
//! target is **suspected**. The suspicion spreads as an **update** piggybacked on regular messages. A suspect that
//! learns of the suspicion **refutes** it: the suspect raises its *incarnation* and announces that it is alive. A
//! suspect that does not do so in time is declared **failed**.
//!
//! Updates about a node are ordered by its incarnation, which only the node itself raises. Within one incarnation,
//! *failed* overrides *suspect*, and *suspect* overrides *alive*. So an outdated update cannot revive a failed node.
//!
//! **Detection time.** If each of n nodes picks its target at random, at least one of them picks a failed node in a
//! given period with probability 1 − (1 − 1/(n−1))^(n−1) ≈ 1 − 1/e. So the first suspicion comes after e/(e − 1) ≈ 1.58
//! periods on average, regardless of n. With round-robin probing, every node probes the failed node within two rounds.
//! The update then reaches all members in about log n periods.
//!
//! **The baseline** (`detector=all-to-all`): each member declares a node failed after a number of missed heartbeats.
//! There is no suspicion phase and no refutation.
//!
//! # Trade-offs
//!
//! In the terms of Chandra and Toueg (1996), SWIM is complete (every crash is eventually detected), and with
//! round-robin probing its detection time is bounded. It is not accurate: a node that is silent for longer than the
//! suspicion timeout is declared failed, even if it is up. A longer suspicion makes false alarms rarer and detection
//! slower.
//!
//! # When its assumptions fail
//!
//! * In a **partition**, each side declares the other failed. SWIM does not probe failed members, so the sides would
//!   stay apart after healing. The `knock` rule adds such probes.
//! * Members trust each other's **claims**. A node refutes a false claim about itself, but nothing refutes a false
//!   claim about a crashed node.
//!
//! # Differences from the sources
//!
//! * The suspicion timeout follows memberlist and Lifeguard: it starts long and shrinks with each confirmation by
//!   another node. In the paper it is fixed.
//! * A suspicion of a newer incarnation restarts the timeout, as in the paper (§4.2). memberlist treats it as a
//!   confirmation of the old suspicion.
//! * A failed member can rejoin with a newer incarnation, as in memberlist; in the paper, failure is permanent. So
//!   members record the incarnation in which each member last failed, which memberlist does not do.
//! * Every message to a suspected or failed node carries the update about that node, so that the node can refute the
//!   update immediately. memberlist does this when it probes a suspect.
//! * `knock` is Serf's reconnect. memberlist's full state exchange over TCP is omitted.
//! * All members know each other from the start; joining through a seed node is omitted. A node that restarts considers
//!   all members alive.
//! * A parameter selects between the paper's two probing orders, random and shuffled round-robin.
//! * `suspect` in the ledger corresponds to a declaration of failure here, because a node that SWIM merely
//!   suspects still counts as a member.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Run, Running, Setup};
use faultline_sim::{Roster, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{config, variants};
use spec::SwimSpec;

/// The SWIM lab.
pub static LAB: Lab = Lab {
    id: "swim",
    title: "SWIM",
    section: "Failure detection",
    tagline: "Ask others before you declare it dead.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Each member probes one other per period, and gossip spreads the result.",
    params: config::PARAMS,
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-judged-right",
    promises: &[Promise::new("Get a healthy member declared failed", "no-false-alarm")
        .with_actions(&["pause", "slow", "cut", "link", "drop", "delay"])
        .with_failure_description("a member that never crashed is declared failed")],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=to the first suspicion", "time to the first suspicion"),
        ("metric=until all know", "time until all members know"),
        ("slander", "{0} claims that {1} has failed"),
        ("probe", "{0} probes a member"),
        ("detector=swim", "SWIM"),
        ("node=n", "Member {0} | member {0}"),
        ("done=set helpers", "the number of helpers is now {1}"),
        ("done=set missed", "with all-to-all heartbeats, a member now counts as failed after {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    let config = Config::new(setup);
    config::check_timeout(config.timeout, config.period)?;
    let link = config.network.link();
    let warning = config.warning();
    let roster = Roster::new(&[('n', config.nodes as u8)]);
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, SwimSpec>::new(world)))
}
