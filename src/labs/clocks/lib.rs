//! Clocks: neither arrival time nor a wall clock says what caused what.
//!
//! # What it is for
//!
//! Three phones share a group chat without a server. Anna asks a question, and Ben answers. On Cara's phone, the answer
//! may arrive first. If Ben's clock is behind, it also has the earlier timestamp.
//!
//! # How it works
//!
//! Each post carries three stamps:
//!
//! | stamp | a new post gets | it guarantees |
//! |---|---|---|
//! | wall clock | the phone's time | nothing, because clocks disagree |
//! | Lamport clock | more than any post that the phone has shown | a cause has a smaller number than its effect |
//! | vector clock | the number of posts by each author in its past | one vector is smaller exactly if its post happened before |
//!
//! A screen is sorted by arrival, by wall clock or by Lamport clock. With *causal delivery*, a phone holds a post until
//! it has shown all posts that the vector counts. Phones regularly tell each other what they `HAVE`, and get the rest.
//!
//! # What it assumes
//!
//! Disks survive a crash: a phone saves its posts and clocks before it sends. All causes are within the chat.
//!
//! # Where this lab departs from its sources
//!
//! The sources are Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978), Fidge (1988) and
//! Mattern (1989) for vector clocks, and Birman, Schiper and Stephenson, *Lightweight Causal and Atomic Group
//! Multicast* (1991). Vectors here count only posts, not receipts, because causal delivery waits for all that they count.

mod config;
mod headlines;
mod history;
mod node;
mod post;
mod reader;
mod rules;
mod spec;
mod stage;
mod store;
#[cfg(test)]
mod tests;
mod variants;

use faultline_kit::{Assumption, Lab, LabTopic, Promise, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, World};

/// The clocks lab.
pub static LAB: Lab = Lab {
    id: "clocks",
    title: "Clocks",
    section: "Time and data",
    topics: &[LabTopic::Crashes, LabTopic::Partitions],
    tagline: "The answer appears before the question.",
    thumbnail: include_str!("thumbnail.svg"),
    summary: "Neither arrival time nor a wall clock says what caused what. A Lamport clock sorts causes first, and a vector clock reveals that a cause is missing.",
    params: config::PARAMS,
    beside_stage: &["order", "causal"],
    variants: variants::VARIANTS,
    rules: include_str!("rules.txt"),
    invariants: spec::INVARIANTS,
    goals: spec::GOALS,
    recovers_to: "caught-up",
    promises: &[Promise::new("Show an answer before its question", "question-first")
        .with_failure_description("a screen shows an answer without its question above it")
        .relying_on(Assumption::WithoutSettings("causal=off"))],
    selectors: spec::SELECTORS,
    commands: node::Command::DEFINITIONS,
    faults: node::Fault::DEFINITIONS,
    scenarios: faultline_kit::scenarios![
        "the-answer-overtakes-the-question",
        "an-answer-from-the-past",
        "sorted-but-incomplete",
        "waiting-for-the-question",
        "neither-came-first",
        "the-author-is-gone",
    ],
    lessons: faultline_kit::lessons! {
        "who-said-it-first": "Who said it first?", 7 minutes;
    },
    challenges: faultline_kit::challenges! {
        "right-and-the-same": "Right and the same", 3 minutes;
        "received-but-unread": "Received, but unread", 5 minutes;
    },
    labels: &[
        ("ask", "Ask a question on {0}"),
        ("say", "Post a remark on {0}"),
        ("mend", "Correct the clock of {0}"),
        ("clock", "Set the clock offset of {0} to {1}"),
        ("done=clock", "clock of {0} off by {1}"),
        ("order=wall", "Wall clock"),
        ("order=lamport", "Lamport clock"),
        ("node=n1", "Anna's phone"),
        ("node=n2", "Ben's phone"),
        ("node=n3", "Cara's phone"),
    ],
    notes: include_str!("notes.md"),
    start: |setup| Ok(Box::new(start(setup)?) as Box<dyn Run>),
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Running<node::Phone, spec::ClocksSpec>, String> {
    let config = config::Config::new(setup);
    config.validate()?;
    let link = LinkSettings {
        loss: config.loss,
        ..LinkSettings::reliable(Latency::Constant(config.latency))
    };
    Ok(Running::new(World::new(setup.seed, Roster::new(&[('n', 3)]), config, link)))
}

#[cfg(test)]
faultline_testkit::lab_tests!(LAB);
