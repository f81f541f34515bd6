//! Paxos: a chosen value can never change, even if no node knows that it was chosen.
//!
//! Start reading in `protocol/acceptor.rs`, and then `protocol/proposer.rs`.
//!
//! # What it is for
//!
//! Anna and Ben both want seat 12A. Their agents, the *proposers* `p1` and `p2`, must agree on one name, although
//! nodes crash and messages are lost, repeated or reordered.
//!
//! # How it works
//!
//! An agent runs a numbered *round* with the *acceptors*:
//!
//! 1. It collects a quorum of promises. Each promise closes all lower rounds at that acceptor, and reports the last
//!    name that the acceptor accepted.
//! 2. It proposes the name from the highest reported round, or its own client's if there is none.
//!
//! A name is *chosen* once a quorum has accepted it in the same round. Every higher round then hears from a member of
//! that quorum, and so proposes the same name.
//!
//! # What it assumes
//!
//! Disks survive a crash, no node lies, and the two quorums sum to more than the number of acceptors. Progress also
//! needs one round to run undisturbed, which a random backoff makes likely.
//!
//! # Where this lab departs from its sources
//!
//! The sources are Lamport, *Paxos Made Simple* (2001), and Howard, Malkhi and Spiegelman, *Flexible Paxos: Quorum
//! Intersection Revisited* (2016). Accepting also raises the promise; see Brooker, *The Bug in Paxos Made Simple*
//! (2021). There are no separate learners, and an agent runs a new round for each request.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};
use protocol::{config, node, variants};

/// The Paxos lab.
pub static LAB: Lab = Lab {
    id: "paxos",
    title: "Paxos",
    section: "Agreement",
    tagline: "Try to sell one seat twice.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A chosen value can never change, even if no node knows that it was chosen. Every later round must hear from an acceptor that accepted it.",
    params: config::PARAMS,
    beside_stage: &["backoff_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "nobody-overdue",
    promises: &[
        Promise::new("Sell the seat twice", "one-owner")
            .with_failure_description("both Anna and Ben are chosen")
            .relying_on(Assumption::DisksSurvive),
        Promise::new("Choose nobody for 5 s", "not undecided")
            .with_failure_description("no name is chosen")
            .with_min_duration(spec::DEADLINE),
    ],
    commands: node::Command::DEFINITIONS,
    targets: &[Recipients::with_letter('p', &["propose"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    earlier: content::EARLIER,
    challenges: content::CHALLENGES,
    labels: &[
        ("propose", "Start a new round"),
        ("node=p1", "Anna's agent"),
        ("node=p2", "Ben's agent"),
        ("done=propose", "{0} starts a new round"),
        ("done=set promise_quorum", "the promise quorum is now {1}"),
        ("done=set promise_quorum 0", "the promise quorum is now a majority"),
        ("done=set accept_quorum", "the accept quorum is now {1}"),
        ("done=set accept_quorum 0", "the accept quorum is now a majority"),
        ("done=set backoff_ms", "the longest backoff is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    tempo: Some(Span::from_ms(200)),
    notes: include_str!("content/notes.md"),
    start: |setup| Ok(Box::new(start(setup)?) as Box<dyn Run>),
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Running<node::Node, spec::PaxosSpec>, String> {
    let config = config::Config::new(setup);
    config.validate()?;
    let roster = Roster::new(&[('p', 2), ('a', config.acceptors)]);
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let warning = config.warning();
    Ok(Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning)))
}
