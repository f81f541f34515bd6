//! Clocks: neither arrival time nor a wall clock says what caused what.
//!
//! Start reading in `protocol/node.rs`, which stamps and shows the posts.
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

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};
use protocol::{config, node, variants};

/// The clocks lab.
pub static LAB: Lab = Lab {
    id: "clocks",
    title: "Clocks",
    section: "Time and data",
    tagline: "The answer appears before the question.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Neither arrival time nor a wall clock says what caused what. A Lamport clock sorts causes first, and a vector clock reveals that a cause is missing.",
    params: config::PARAMS,
    beside_stage: &["order", "causal"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "caught-up",
    promises: &[Promise::new("Show an answer before its question", "question-first")
        .with_failure_description("a screen shows an answer without its question above it")
        .relying_on(Assumption::WithoutSettings("causal=off"))],
    commands: node::Command::DEFINITIONS,
    faults: node::Fault::DEFINITIONS,
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("ask", "Ask a question on {0}"),
        ("done=ask", "a question is posted on {0}"),
        ("say", "Post a remark on {0}"),
        ("mend", "Correct the clock of {0}"),
        ("clock", "Set the clock offset of {0} to {1}"),
        ("done=clock", "the clock of {0} is now off by {1}"),
        ("order=wall", "Wall clock"),
        ("order=lamport", "Lamport clock"),
        ("node=n1", "Anna's phone"),
        ("node=n2", "Ben's phone"),
        ("node=n3", "Cara's phone"),
        ("done=say", "a remark is posted on {0}"),
        ("done=mend", "the clock of {0} is corrected"),
        ("done=set order", "the order of the messages changes to “{1}”"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    tempo: Some(Span::from_ms(1_000)),
    notes: include_str!("content/notes.md"),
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
