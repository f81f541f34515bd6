//! Restart supervision: a restart removes the error, not the fault.
//!
//! Start reading in `protocol/supervision.rs`, which restarts processes.
//!
//! # What it is for
//!
//! Many errors are transient: a rare interleaving, a lost connection, memory that was never freed. A failed process
//! works again once it is restarted from a known state. That is cheap, and does not require understanding the cause.
//! But the *fault* remains. If the error recurs slowly, as with a leak, restarts make it tolerable. If the error recurs
//! immediately, as with a bad configuration, restarting becomes an endless loop that wastes resources and hides the
//! cause. A supervisor distinguishes the two cases by counting restarts.
//!
//! # How it works
//!
//! The supervisor `s1` starts the processes on the machines `w1`, `w2`, … in order and monitors them. A process has
//! failed if it exits, or if its heartbeats stop for longer than the heartbeat timeout. Each start of a process is a
//! numbered *incarnation*. After a failure, the supervisor does the following:
//!
//! 1. *Count.* If there were `restarts_max` attempts in the window that ends now, give up. The window includes both
//!    ends, and an attempt counts whether or not it succeeds. Each attempt is recorded on disk before it is made.
//! 2. *Wait* for the backoff, which doubles with each attempt in the window.
//! 3. *Restart* the processes that the strategy selects. Stop them in reverse order, then start each process only when
//!    the previous process is **ready**, not merely running.
//! 4. *Escalate once* after giving up. Stop all processes, page the operator `o1` until the page is acknowledged, and
//!    start nothing until the operator resets the supervisor.
//!
//! | strategy (OTP) | restarted with the failed process | suitable if |
//! |---|---|---|
//! | one-for-one | no other process | the processes are independent |
//! | rest-for-one | those started after it | each depends on those before it |
//! | one-for-all | all | all depend on each other |
//!
//! The parameter `ties` makes processes depend on each other: each holds a session with another process, and the
//! session becomes useless when that other process ends.
//!
//! **Leak or bad configuration.** Both look the same at the first failure. With a leak, the process runs for a while
//! after each restart, so the limit is never reached. With a bad configuration, the process never starts, and the
//! supervisor gives up after `restarts_max` attempts.
//!
//! # Example
//!
//! Restarts do not repair a bad configuration, so the supervisor gives up and pages the operator.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_supervisor::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_000_000));
//! for fault in ["bad-config", "exit"] {
//!     run.apply(&Input::Fault(NodeId::new('w', 1), fault.into())).unwrap();
//! }
//! run_until(run.as_mut(), Time(4_000_000));
//! assert_eq!(run.holds("given-up"), Some(true));
//! assert_eq!(run.holds("operator-called"), Some(true));
//! ```
//!
//! # What it assumes
//!
//! The supervisor's record of attempts survives on its disk. A machine that comes back after a crash runs no process,
//! and has a correct program and configuration again, as if reinstalled. If the operator resets the supervisor without
//! repairing the cause, the failure repeats.
//!
//! # Where this lab departs from its sources
//!
//! * In OTP, the supervisor and its processes are on one node, and an exit is a signal that cannot be lost. Here they
//!   are on separate machines. The lab therefore adds a heartbeat timeout, a readiness timeout and incarnation numbers,
//!   so that commands and messages of old incarnations can be ignored.
//! * OTP has no backoff. This lab's backoff follows Kubernetes (CrashLoopBackOff), but counts only the attempts in the
//!   window.
//! * In OTP, the record of attempts is lost when the supervisor crashes, and the parent supervisor then counts the
//!   restarts of the crashed supervisor. Here there is no parent supervisor, so the record is durable.
//! * OTP counts a restart when the process fails; this lab counts it when the attempt is made, after the backoff. In
//!   both designs, the supervisor gives up at the first failure after the limit is reached.
//! * OTP starts no process of a group until all of them have ended. Here the stop commands and the first start command
//!   are sent together, so a process may start while a later process of the group has not stopped yet.
//! * If the configured heartbeat timeout is too short for the heartbeat interval and the network's latency jitter, the
//!   lab raises the timeout.
//! * A supervisor that comes back from a crash starts all its processes again. That does not count as a restart
//!   attempt.
//!
//! # The variants
//!
//! `as-printed` is the course's code, in `protocol/printed.rs`; SV-1 to SV-7 are its flaws. That module lists what the
//! course leaves undefined, and how the lab fills the gaps.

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
use spec::SupervisorSpec;

/// The restart supervision lab.
pub static LAB: Lab = Lab {
    id: "supervisor",
    title: "Restart supervision",
    section: "Recovery",
    tagline: "A restart clears the error, not the fault.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A restart removes the error, not the fault: limit restarts, back off, then escalate once.",
    params: config::PARAMS,
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "settled",
    promises: &[Promise::new("Make the supervisor give up", "not given-up")
        .with_failure_description("the supervisor gives up")
        .with_actions(&["exit", "hang", "leak", "bad-config"])],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('w', &["kill", "mend", "exit", "hang", "leak", "bad-config"]),
        Recipients::with_letter('s', &["reset", "clock-back", "race"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=served of 1000 requests", "served per 1,000 requests"),
        ("exit", "{0} fails"),
        ("hang", "{0} hangs"),
        ("leak", "{0} leaks memory"),
        ("bad-config", "Break the configuration of {0}"),
        ("done=bad-config", "the configuration of {0} is broken"),
        ("kill", "Terminate {0}"),
        ("reset", "Reset the supervisor"),
        ("done=reset", "{0} is reset"),
        ("race", "Race condition in {0}"),
        ("node=w", "Process {0} | process {0}"),
        ("node=c1", "Client | the client"),
        ("node=o1", "Operator | the operator"),
        ("node=s1", "Supervisor | the supervisor"),
        ("done=kill", "{0} is terminated"),
        ("done=race", "a race condition appears in {0}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    setup.check_order("backoff_ms", "backoff_ms_max")?;
    setup.check_order("start_ms", "ready_ms")?;
    setup.check_order("beat_ms", "patience_ms")?;

    let config = Config::new(setup);
    let link = config.network.link();

    // Start the machines before the supervisor.
    let roster = Roster::new(&[('w', config.workers), ('s', 1), ('o', 1), ('c', 1)]);
    let world = World::<Node>::new(setup.seed, roster, config, link);
    Ok(Box::new(Running::<Node, SupervisorSpec>::new(world)))
}
