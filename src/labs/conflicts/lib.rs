//! Conflicting writes: during a partition, a replica must refuse requests or risk a conflict.
//!
//! Start reading in `protocol/replica.rs`, which accepts and exchanges writes.
//!
//! # How it works
//!
//! Anna (c1) uses replica n1, and Ben (c2) uses n2. They share a shopping cart or a count of tickets sold. A replica
//! sends its whole state to its peer after each change, and at a fixed interval. The policy defines the merge:
//!
//! | policy | state | cost of a partition |
//! |---|---|---|
//! | `refuse` | n1 executes every request | Ben is not served (Gilbert and Lynch 2002) |
//! | `last-write` | one value with a timestamp | the changes of one side are lost |
//! | `siblings` | values with version vectors | removed items can return (DeCandia et al. 2007, §4.4) |
//! | `crdt` | tagged additions, or a count per replica (Shapiro et al. 2011) | stale reads, and sales beyond the stock |
//!
//! # Example
//!
//! The replicas agree after two concurrent changes, but one change is lost:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_conflicts::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_000_000));
//! run.apply(&Input::Command(NodeId::client(1), "remove eggs".into())).unwrap();
//! run.apply(&Input::Command(NodeId::client(2), "add tea".into())).unwrap();
//! run_until(run.as_mut(), Time(2_000_000));
//! assert_eq!((run.holds("converged"), run.holds("intact")), (Some(true), Some(false)));
//! ```
//!
//! # What counts as wrong
//!
//! The spec tracks which changes have reached each replica. An item belongs in the cart if no removal had seen one of
//! its additions, and the count must equal the sales. Any other value is damage. No policy protects a change whose only
//! copy is on a disk that is lost.
//!
//! # Where this lab departs from its sources
//!
//! Dynamo returns siblings to the application, which merges them; here the replica does. There is no failover, clients
//! never change replicas, and tombstones are kept forever.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};
use protocol::{config, node, shop, variants};

/// The lab about conflicting writes and consistency models.
pub static LAB: Lab = Lab {
    id: "conflicts",
    title: "Conflicting writes",
    section: "Time and data",
    tagline: "A deleted item comes back.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "During a partition, a replica must refuse requests or risk a conflict. Replicas that agree again can still be wrong.",
    params: config::PARAMS,
    beside_stage: &["policy"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "converged",
    promises: &[Promise::new("Lose an accepted change", "intact")
        .with_failure_description("an accepted change is lost")
        .with_effect_delay(Span::from_secs(10))
        .relying_on(Assumption::DisksSurvive)],
    commands: shop::Command::DEFINITIONS,
    targets: &[Recipients::with_letter('c', &["add", "remove", "read", "buy"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    earlier: content::EARLIER,
    challenges: content::CHALLENGES,
    labels: &[
        ("node=c1", "Anna"),
        ("node=c2", "Ben"),
        ("node=n", "Replica {0} | replica {0}"),
        ("add", "Let {0} add {1}"),
        ("done=add", "{0} asks to add {1}"),
        ("remove", "Let {0} remove {1}"),
        ("done=remove", "{0} asks to remove {1}"),
        ("read", "Let {0} read"),
        ("buy", "Let {0} buy a ticket"),
        ("policy=refuse", "Refuse"),
        ("policy=last-write", "Last write wins"),
        ("policy=siblings", "Keep siblings"),
        ("policy=crdt", "CRDT"),
        ("done=read", "{0} asks to read"),
        ("done=buy", "{0} asks to buy a ticket"),
        ("done=set sync_ms", "the time between synchronizations is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    tempo: Some(Span::from_ms(1_000)),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = config::Config::new(setup);
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let world = World::new(setup.seed, Roster::new(&[('n', 2), ('c', 2)]), config, link);
    Ok(Box::new(Running::<node::Node, spec::ConflictsSpec>::new(world)))
}
