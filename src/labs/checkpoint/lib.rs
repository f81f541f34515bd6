//! Checkpoints: saving too often wastes time, saving too rarely loses work, and half a checkpoint is worse than none.
//!
//! Start reading in `protocol/worker.rs`, which saves and restores checkpoints.
//!
//! # What it is for
//!
//! A long-running program keeps its results in memory, where a failure destroys them. It therefore regularly writes its
//! state to disk as a **checkpoint**, and resumes from there after a failure.
//!
//! # How it works
//!
//! A worker does one piece of work after another and sends each result to its customer. Every `interval_s` it pauses
//! and writes a checkpoint (`protocol/writer.rs`). It writes to a temporary file, and renames that file only after the
//! file's contents are on disk, so a complete checkpoint survives a power failure at any moment. When the process
//! starts, it loads the newest complete checkpoint. It repeats the work done since then and sends those results again.
//! Results are numbered, so the customer uses each result only once.
//!
//! With `log=on`, every piece is also logged before its result is sent, so no work is repeated.
//!
//! # Example
//!
//! After a failure, the worker restarts from its last checkpoint and has to repeat work.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut setup = Setup::new(&faultline_checkpoint::LAB, 1);
//! setup.set_param("interval_s", 10).unwrap();
//! setup.set_param("save_ms", 1_000).unwrap();
//! let mut run = setup.start().unwrap();
//! run_until(run.as_mut(), Time(18_000_000));
//! run.apply(&Input::Fault(NodeId::new('w', 1), "die".into())).unwrap();
//! run_until(run.as_mut(), Time(20_000_000));
//! assert_eq!(run.holds("works"), Some(true));
//! assert_eq!(run.holds("ahead"), Some(false));
//! ```
//!
//! # Several processes
//!
//! With `system=bank`, several branches send each other money and must be saved together. If each branch wrote its
//! checkpoint independently, money in transit would be lost or counted twice. `protocol/bank/mod.rs` explains how
//! markers prevent that.
//!
//! # How often to save
//!
//! Saving costs time, and so does repeating work. If a checkpoint takes `C` and the mean time between failures is `M`,
//! the lost time is smallest at an interval of **√(2·C·M)** (Young 1974). For `C` = 5 s and `M` = one hour, that
//! interval is 190 s. The panel *Time lost, by checkpoint interval* draws the whole curve, and the study *How often to
//! save?* measures the curve over many seeds.
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Synced data stays on disk.** Any subset of the unsynced writes may survive a power failure (`protocol/disk.rs`). A
//!   program that renames a file without syncing its contents may end up with an empty file under a valid name
//!   (mutation `no-sync`).
//! * **An incomplete checkpoint can be recognized.** Here each block carries the checkpoint's number; real checkpoints
//!   have a checksum.
//! * **The state does not change while it is written.** In the `as-printed` variant, the state does change during the
//!   write.
//!
//! # Where this lab departs from its sources
//!
//! * A checkpoint has three blocks, which is enough to show every kind of torn write.
//! * The fault `die` ends only the process, so everything it has written is safe, synced or not. `crash` is a power
//!   failure.
//! * Changes to names reach the disk in order, as in journaling file systems.
//!
//! # The variants
//!
//! `as-printed` is the course's `CheckpointManager`, and CP-1 to CP-8 are its flaws. In this lab, the variant's file
//! names contain the time in whole seconds, so two checkpoints can get the same name. The variant supports only the
//! worker, not the bank.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Formula, Lab, Promise, Recipients, Run, Running, Setup, Study};
use faultline_sim::{Roster, Span, World, tr};

use protocol::config::{CheckpointedSystem, Config};
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{bank, config, variants};
use spec::CheckpointSpec;

/// The lab about checkpoints.
pub static LAB: Lab = Lab {
    id: "checkpoint",
    title: "Checkpoints",
    section: "Recovery",
    tagline: "Save too rarely, and you lose work.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Save too often and you waste time, too rarely and you lose work. An incomplete \
              checkpoint is worse than none.",
    params: config::PARAMS,
    beside_stage: &["interval_s", "save_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "works",
    promises: &[Promise::new("Make the worker repeat half a minute of work", "ahead")
        .with_failure_description("the worker is repeating work that it had already done")
        .with_min_duration(Span::from_secs(30))
        .with_effect_delay(Span::from_secs(80))
        .with_actions(&["die"])],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('w', &["save", "use-set", "upgrade", "die", "clock-back"]),
        Recipients::node(bank::INITIATOR, &["save"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=cuts that are complete", "complete snapshots"),
        ("metric=pieces done again", "repeated pieces"),
        ("die", "Kill the process of {0}"),
        ("done=die", "the process of {0} dies"),
        ("save", "Save now"),
        ("use-set", "Add a set to the state"),
        ("upgrade", "Upgrade the program"),
        ("node=b", "Branch {0} | branch {0}"),
        ("node=c1", "Customer | the customer"),
        ("node=w1", "Worker | the worker"),
        ("done=save", "{0} is told to save its state"),
        ("done=use-set", "the program on {0} adds a set to its state"),
        ("done=upgrade", "{0} gets a new version of the program for its next start"),
        ("done=set interval_s", "the time between checkpoints is now {1}"),
        ("done=set save_ms", "saving now takes {1}"),
        ("done=set mtbf_s", "the mean time between random crashes is now {1}"),
        ("done=set mtbf_s 0", "random crashes are turned off"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    studies: STUDIES,
    formulas: &[Formula {
        name: "by the formula",
        figure: "time lost",
        value: |setup| {
            let config = Config::new(setup);
            (config.expected_total_time_loss(config.interval) / 100).min(100)
        },
    }],
    start,
    ..Lab::EMPTY
};

static STUDIES: &[Study] = &[Study {
    title: "How often to save?",
    scenario: "how-often",
    seeds: 60,
    versus: "",
    across: "interval_s=3,9,28,90,280",
    measure: "time lost",
    against: None,
}];

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(build_run(setup)?))
}

fn build_run(setup: &Setup) -> Result<Running<Node, CheckpointSpec>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    let config = Config::new(setup);
    let link = config.network.link();
    let roster = match config.system {
        CheckpointedSystem::Worker => Roster::new(&[('w', 1), ('c', 1)]),
        CheckpointedSystem::Bank if config.is_printed() => {
            return Err(tr!("the course's code saves one process; choose `system=worker`").into());
        }
        CheckpointedSystem::Bank => Roster::new(&[('b', config.branches)]),
    };

    let world = World::<Node>::new(setup.seed, roster, config, link);
    Ok(Running::new(world))
}
