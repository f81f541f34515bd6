//! Two-phase commit: a bank that votes yes gives up its right to decide.
//!
//! Start reading in `protocol/coordinator.rs`, which decides, and `protocol/bank.rs`, which votes.
//!
//! # What it is for
//!
//! A transfer moves $30 between accounts at two banks. Either both banks must commit it, or neither.
//!
//! # How it works
//!
//! 1. The transfer service, the *coordinator*, sends `PREPARE`. A bank locks the account, saves its vote and replies.
//! 2. After two yes votes, the coordinator saves the decision and sends `COMMIT`. Otherwise it sends `ABORT`, and saves
//!    nothing: a transfer without a record counts as aborted (*presumed abort*).
//!
//! Between its vote and the decision, a bank is *in doubt*. It can ask the others, but if nobody within reach knows, it
//! must either keep its customer locked out, or guess and risk the money.
//!
//! *Three-phase commit* sends `PRECOMMIT` between the two steps, so that the banks can decide without the coordinator.
//! That survives its crash, but the two sides of a partition may decide differently.
//!
//! # What it assumes
//!
//! Disks survive, and a crashed node eventually restarts. Three-phase commit also assumes that a silent node has crashed.
//!
//! # Where this lab departs from its sources
//!
//! The sources are Gray and Lamport, *Consensus on Transaction Commit* (2004), and Skeen, *Nonblocking Commit
//! Protocols* (1981). The coordinator tells the banks 100 ms apart, so that a crash can fall in between. With three
//! phases, the banks exchange their states instead of electing a new coordinator.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, NodeId, Roster, Span, World};
use protocol::{config, message, node, variants};

/// The two-phase commit lab.
pub static LAB: Lab = Lab {
    id: "commit",
    title: "Two-phase commit",
    section: "Agreement",
    tagline: "Whoever votes yes must wait.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A bank that votes yes gives up its right to decide. It can wait and lock out its customer, or guess and risk the money.",
    params: config::PARAMS,
    beside_stage: &["phases"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "unlocked",
    promises: &[
        Promise::new("Commit at one bank only", "agreed")
            .with_failure_description("one bank commits a transfer that the other does not")
            .with_actions(&[
                "crash",
                "wipe",
                "pause",
                "cut",
                "partition",
                "drop",
                "delay",
                "duplicate",
                "refuse",
            ])
            .relying_on(Assumption::DisksSurvive),
        Promise::new("Lock both accounts for 5 s", "not both-locked")
            .with_failure_description("both accounts stay locked")
            .with_min_duration(Span::from_secs(5))
            .with_actions(&["crash"]),
    ],
    commands: message::Command::DEFINITIONS,
    faults: message::Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('o', &["transfer", "crash-after-votes", "mend"]),
        Recipients::with_letter('s', &["guess-abort", "guess-commit", "refuse", "mend"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    labels: &[
        ("node=o1", "Transfer service | the transfer service"),
        ("node=s2", "Anna's bank"),
        ("node=s3", "Ben's bank"),
        ("phases=2", "Two"),
        ("phases=3", "Three"),
        ("transfer", "Start a transfer"),
        ("guess-abort", "Make {0} guess abort"),
        ("done=guess-abort", "{0} guesses abort"),
        ("guess-commit", "Make {0} guess commit"),
        ("done=guess-commit", "{0} guesses commit"),
        ("refuse", "{0} votes no"),
        ("crash-after-votes", "Kill the service after the votes"),
        ("done=crash-after-votes", "the service crashes after the votes"),
        ("done=transfer", "{0} is told to start a transfer"),
        ("done=refuse", "{0} now votes no on every transfer"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    tempo: Some(Span::from_ms(400)),
    notes: include_str!("content/notes.md"),
    start: |setup| Ok(Box::new(start(setup)) as Box<dyn Run>),
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Running<node::Node, spec::CommitSpec> {
    let config = config::Config::new(setup);
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let warning = config.timeout_warning();
    let roster = Roster::new(&[('o', 1), ('s', 3)]).without(NodeId::new('s', 1));
    Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning))
}
