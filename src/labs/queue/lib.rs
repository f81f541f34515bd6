//! Message queue: every handover takes two steps, and a crash between them loses the message or repeats it.
//!
//! Start reading in `protocol/queue.rs`, which delivers messages, and `protocol/worker.rs`, which acknowledges them.
//!
//! # What it is for
//!
//! A shop confirms an order at once, and leaves the packing to two workers behind a queue. Nobody waits for a reply, so
//! nobody notices a lost order.
//!
//! # How it works
//!
//! | handover | risk | remedy |
//! |---|---|---|
//! | shop to queue | the order is saved, but not published | an *outbox* row in the same write, sent until it is stored |
//! | queue to worker | the message is deleted, but not processed | acknowledge last, and redeliver after a *visibility timeout* |
//! | worker to warehouse | both remedies repeat messages | save the order number with the parcel, and ignore repeats |
//!
//! A *poison* order fails on every delivery. After a limited number, it becomes a *dead letter* and waits for an operator.
//!
//! # What it assumes
//!
//! Disks survive a crash, and a parcel and its record are one write.
//!
//! # Where this lab departs from its sources
//!
//! The visibility timeout and the dead letters follow Amazon SQS. Here, the queue is a single node, workers cannot extend
//! a timeout, and an acknowledgement from an earlier delivery always deletes the message.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};
use protocol::{config, message, node, variants};

/// The message queue lab.
pub static LAB: Lab = Lab {
    id: "queue",
    title: "Message queue",
    section: "Agreement",
    tagline: "One order, two parcels.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Every handover takes two steps, and a crash between them either loses the message or repeats it. Choose to repeat, and make repeats harmless.",
    params: config::PARAMS,
    beside_stage: &["ack", "visibility_ms", "publish", "dedupe"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "caught-up",
    promises: &[
        Promise::new("Lose a confirmed order", "nothing-lost")
            .with_failure_description("a confirmed order is lost")
            .relying_on(Assumption::DisksSurvive),
        Promise::new("Ship an order twice", "no-duplicates")
            .with_failure_description("an order is shipped twice")
            .relying_on(Assumption::DisksSurvive),
    ],
    commands: message::Command::DEFINITIONS,
    faults: message::Fault::DEFINITIONS,
    targets: &[
        Recipients::node(message::SHOP, &["crash-after-write", "mend"]),
        Recipients::node(message::QUEUE, &["poison", "mend"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    earlier: content::EARLIER,
    challenges: content::CHALLENGES,
    labels: &[
        ("poison", "Send a poison order"),
        ("done=poison", "the next order is poison: it cannot be packed"),
        ("crash-after-write", "Kill the shop after its next write"),
        ("done=crash-after-write", "the shop crashes after a write"),
        ("publish=outbox", "Outbox"),
        ("publish=save-first", "Save first"),
        ("publish=publish-first", "Publish first"),
        ("node=s1", "Shop | the shop"),
        ("node=q1", "Queue | the queue"),
        ("node=w", "Worker {0} | worker {0}"),
        ("node=d1", "Warehouse | the warehouse"),
        ("done=set publish", "the way of publishing orders changes to “{1}”"),
        ("done=set ack", "the time of the acknowledgement changes to “{1}”"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    tempo: Some(Span::from_ms(500)),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = config::Config::new(setup);
    let roster = Roster::new(&[('s', 1), ('q', 1), ('w', 2), ('d', 1)]);
    let warning = config.timeout_warning();
    let link = LinkSettings::reliable(Latency::Constant(config::LATENCY));
    let world = World::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<node::Node, spec::QueueSpec>::new(world)))
}
