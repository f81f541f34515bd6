//! Fault, error, failure: a defect does no harm until it is activated, and the chain can be broken at every link.
//!
//! Start reading in `protocol/service.rs`, in which a fault becomes an error.
//!
//! # What it is for
//!
//! A program with a bug can run for years, and then stop on a day with more customers than ever. Was the cause the bug
//! or the load? A failure needs both, and develops in four stages. Each stage is a chance to intervene.
//!
//! # How it works
//!
//! ```text
//!   fault ──▶ activated ──▶ error ──▶ failure
//!   a leak    many orders   memory    users get
//!   in code   arrive        fills up  no page
//! ```
//!
//! * A **fault** is a defect in the code, in a machine or in a file. By itself it has no effect.
//! * It is **activated** when its condition occurs: many orders, two at once, an unusual order, or a restart.
//! * The state of the service becomes wrong. This is an **error**. Answers may still be correct.
//! * When the error reaches the users of the service, it is a **failure**.
//!
//! People visit the website `w1`. Half of them order something, and the website sends each order to the order service
//! `s1`. You can inject any or all of the course's twelve faults into that service. No user notices until you change
//! the conditions.
//!
//! # Example
//!
//! A memory leak is dormant at night. The load of a sale activates it.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_progression::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_000_000));
//! run.apply(&Input::Fault(NodeId::new('s', 1), "memory-leak".into())).unwrap();
//! run_until(run.as_mut(), Time(11_000_000));
//! assert_eq!(run.holds("dormant"), Some(true));
//!
//! run.apply(&Input::Set("rate".into(), 40)).unwrap();
//! run_until(run.as_mut(), Time(31_000_000));
//! assert_eq!(run.holds("state-wrong"), Some(true));
//! ```
//!
//! # Where the chain can be broken
//!
//! * *Fix the fault*: the fault is gone, but its damage remains until a restart.
//! * *Reduce the load*: the condition is gone, and the fault is dormant again.
//! * *Restart the service*: the error is gone. The fault remains, so the chain starts again.
//! * *Add a second server*: the failure is masked, because the other server answers.
//!
//! # One failure is the next fault
//!
//! An order blocks one of the website's ten threads until the answer arrives. If the order service hangs, all ten
//! threads are soon blocked, and then even visitors without an order get no page. A short `timeout_ms` breaks that
//! chain.
//!
//! # What always holds
//!
//! There is no failure without an error, no error without an active fault, and no active fault before its condition
//! occurs.
//!
//! # Where this lab departs from its source
//!
//! The terms are those of Avizienis, Laprie, Randell and Landwehr (2004), who call an inactive fault *dormant*; the
//! course calls it *latent*. The second server runs another version on another machine, so it shares no faults with the
//! first server. If the second server ran the same version, it would fail too, a little later. Damage reaches its limit
//! within half a minute here; real leaks take days.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};

use protocol::config::Config;
use protocol::message::Command;
use protocol::node::Node;
use protocol::{config, faults, variants};
use spec::ProgressionSpec;

/// The lab about faults, errors and failures.
pub static LAB: Lab = Lab {
    id: "progression",
    title: "Fault, error, failure",
    section: "Fault and failure",
    tagline: "Break the chain before users notice.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A defect does no harm until it is activated. Break the chain before users notice.",
    params: config::PARAMS,
    beside_stage: &["rate", "unusual_percent", "timeout_ms", "spare"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-served",
    promises: &[Promise::new(
        "Make a fault in the order service stop people from browsing",
        "looking-works",
    )
    .with_min_duration(Span::from_secs(2))
    .with_effect_delay(Span::from_secs(40))
    .with_failure_description("even people who only browse get no page")
    .with_actions(&[
        "memory-leak",
        "race-condition",
        "deadlock",
        "overheating",
        "design-flaw",
        "set rate",
    ])],
    commands: Command::DEFINITIONS,
    faults: &faults::FAULT_DEFINITIONS,
    targets: &[
        Recipients::with_letter('w', &["restart", "mend"]),
        Recipients::with_letter('s', &["restart", "mend", "fix"]),
        Recipients::with_letter('s', &faults::FAULT_KEYWORDS),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=c1", "People | the browser"),
        ("node=w1", "Website | the website"),
        ("node=s1", "Order service | the order service"),
        ("node=s2", "Second server | the second server"),
        ("metric=pages that did not come", "failed pages"),
        ("memory-leak", "Memory leak in {0}"),
        ("race-condition", "Race condition in {0}"),
        ("deadlock", "Deadlock in {0}"),
        ("buffer-overflow", "Buffer overflow in {0}"),
        ("overheating", "Broken fan in {0}"),
        ("bad-sector", "Bad sector in {0}"),
        ("bit-flip", "Flipped bit in {0}"),
        ("packet-corruption", "Damaged packets at {0}"),
        ("bad-config", "Wrong configuration of {0}"),
        ("bad-deployment", "Bad deployment of {0}"),
        ("wrong-command", "Operator error on {0}"),
        ("design-flaw", "Design flaw in {0}"),
        ("restart", "Restart the process of {0}"),
        ("done=memory-leak", "{0} has a memory leak"),
        ("done=race-condition", "{0} has a race condition"),
        ("done=deadlock", "{0} has a defect that can cause a deadlock"),
        ("done=buffer-overflow", "{0} has a buffer that can overflow"),
        ("done=overheating", "{0} has a broken fan"),
        ("done=bad-sector", "{0} has a bad sector"),
        ("done=bit-flip", "{0} has a flipped bit"),
        ("done=packet-corruption", "packets of {0} get damaged"),
        ("done=bad-config", "{0} has a wrong configuration"),
        ("done=bad-deployment", "{0} runs a bad deployment"),
        ("done=wrong-command", "an operator gives {0} a wrong command"),
        ("done=design-flaw", "{0} has a design flaw"),
        ("done=restart", "the process of {0} restarts"),
        ("done=fix", "a fault in {0} is fixed"),
        ("done=set rate", "the load is now {1}"),
        ("done=set unusual_percent", "{1} of the orders are now unusual"),
        ("done=set spare on", "a second server is now in use"),
        ("done=set spare off", "the second server is no longer in use"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let roster = Roster::new(&[('c', 1), ('w', 1), ('s', 2)]);
    let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(2)));
    let world = World::<Node>::new(setup.seed, roster, Config::new(setup), link);
    Ok(Box::new(Running::<Node, ProgressionSpec>::new(world)))
}
