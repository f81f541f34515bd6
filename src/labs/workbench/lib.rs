//! Write it yourself: every node runs a learner's Python, on a network that can be broken.
//!
//! A program defines `start()`, `receive(sender, kind, value)` and `show()`, and uses `send`, `call`, `save`,
//! `set_timer` and the modules `time` and `random`. The parameter `class` selects the program's initial source code,
//! its clients and its checker. `docs/workbench.md` is the manual.
//!
//! * `python` translates the source code into the subset of Python that the Monty interpreter runs, and measures the
//!   program's work and memory use.
//! * `computer` connects a program to the simulation. `user`, `client` and `payments` are the nodes that the program
//!   communicates with, and are implemented in Rust.
//! * `spec` checks each class of program from outside the nodes, and evaluates the program's own invariants.
//!
//! A program does one thing at a time: it handles messages and timers only while it is waiting. If a handler itself
//! waits, the code that the handler interrupted stays blocked until the handler returns.
//!
//! ```
//! use faultline_kit::Setup;
//!
//! let mut setup = Setup::new(&faultline_workbench::LAB, 1);
//! setup.set_program("print('I am node', me)").unwrap();
//! let mut run = setup.start().unwrap();
//! run.skip();
//! assert_eq!(&*run.program().unwrap().output.last().unwrap().text, "I am node 1");
//! ```

mod client;
mod computer;
mod config;
mod database;
mod message;
mod names;
mod node;
mod payments;
mod python;
mod reported_state;
mod rules;
mod spec;
#[cfg(test)]
mod tests;
mod user;
mod variants;

use faultline_kit::{Lab, LabTopic, Promise, Recipients, Run, Running, Scenario, Setup};
use faultline_sim::{LinkSettings, Span, World};

use config::Config;
use node::Node;
use spec::WorkbenchSpec;

/// The lab in which learners write the nodes.
pub static LAB: Lab = Lab {
    id: "workbench",
    title: "Write it yourself",
    section: "Leader election",
    topics: &[LabTopic::Crashes, LabTopic::Partitions],
    tagline: "Run your own Python on a broken network.",
    thumbnail: include_str!("thumbnail.svg"),
    summary: "Fix the course's Python, or write a protocol of your own, on a network that can be broken. Loads a Python interpreter (1.6 MB).",
    params: config::PARAMS,
    beside_stage: &["call_timeout_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("rules.txt"),
    invariants: spec::INVARIANTS,
    goals: spec::GOALS,
    recovers_to: "working",
    promises: &[
        Promise::new("Elect two leaders at once", "not two-lead")
            .with_min_duration(Span::from_secs(1))
            .with_actions(&["crash", "cut", "partition", "link"])
            .with_failure_description("two nodes both consider themselves the leader"),
        Promise::new("Charge a card twice", "charged-once"),
        Promise::new("Make a transaction both commit and abort", "atomic"),
        Promise::new("Make the store return a stale value", "linearizable"),
        Promise::new("Make a broadcast miss a node", "delivered")
            .with_min_duration(Span::from_secs(1)),
        Promise::new("Recover a worker that is alive", "covered")
            .with_min_duration(Span::from_secs(1)),
        Promise::new("Make the breaker reject calls to a healthy service", "not open")
            .outlasting_faults_by(Span::from_ms(500)),
        Promise::new("Violate an invariant of your program", "own-invariant"),
    ],
    selectors: spec::SELECTORS,
    commands: node::Command::DEFINITIONS,
    faults: node::Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter(node::COMPUTER_PREFIX, &["ask", "clock-back"]),
        Recipients::with_letter(node::USER_PREFIX, &["order"]),
        Recipients::node(node::PAYMENT_SERVICE, &["mend", "failing"]),
    ],
    scenarios: SCENARIOS,
    lessons: faultline_kit::lessons! {
        "right-on-paper": "Right on paper", 6 minutes;
    },
    challenges: faultline_kit::challenges! {
        "two-winners": "Two winners", 3 minutes;
        "one-crash-too-many": "One crash too many", 3 minutes;
        "survive-a-lost-coordinator": "Make Bully survive a lost COORDINATOR", 10 minutes, with "bully";
        "retry-without-harm": "Retry without charging twice", 10 minutes, with "request";
        "one-recovery-per-crash": "Start one recovery per crash", 10 minutes, with "heartbeat";
        "open-at-eighty-percent": "Make the breaker open at 80 % failures", 15 minutes, with "breaker";
        "one-leader-per-term": "Give Raft one leader per term", 20 minutes, with "raft";
        "reliable-broadcast": "Broadcast through a partition", 25 minutes, with "swim";
        "two-phase-commit": "Commit through a coordinator crash", 40 minutes, with "saga";
        "linearizable-store": "Build a linearizable store", 60 minutes, with "replication";
    },
    earlier: faultline_kit::earlier! {
        "right-on-paper" from "523e26e";
        "survive-a-lost-coordinator" from "523e26e";
        "retry-without-harm" from "523e26e";
        "one-recovery-per-crash" from "523e26e";
        "open-at-eighty-percent" from "523e26e";
        "one-leader-per-term" from "523e26e";
        "two-winners" from "523e26e";
        "one-crash-too-many" from "523e26e";
        "one-crash-too-many" from "f98ab79d";
        "survive-a-lost-coordinator" from "f98ab79d";
        "retry-without-harm" from "f98ab79d";
        "one-recovery-per-crash" from "f98ab79d";
        "open-at-eighty-percent" from "f98ab79d";
        "one-leader-per-term" from "f98ab79d";
        "reliable-broadcast" from "f98ab79d";
        "two-phase-commit" from "f98ab79d";
        "linearizable-store" from "f98ab79d";
        "right-on-paper" from "f98ab79d";
        "linearizable-store" from "2a7ccc9b";
        "one-leader-per-term" from "2a7ccc9b";
        "one-recovery-per-crash" from "2a7ccc9b";
        "open-at-eighty-percent" from "2a7ccc9b";
        "reliable-broadcast" from "2a7ccc9b";
        "retry-without-harm" from "2a7ccc9b";
        "survive-a-lost-coordinator" from "2a7ccc9b";
        "two-phase-commit" from "2a7ccc9b";
    },
    notes: include_str!("notes.md"),
    program: Some(variants::program_source),
    ring_only: true,
    start,
    ..Lab::EMPTY
};

static SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-printed-bully",
    "the-mended-bully",
    "a-lost-coordinator",
    "two-leaders-in-one-term",
    "cut-in-two",
    "a-majority-decides",
    "the-printed-breaker",
    "the-mended-breaker",
    "the-printed-retry",
    "the-mended-retry",
    "the-printed-monitor",
    "the-mended-monitor",
    "a-mistake-in-the-text",
    "a-leader-without-votes",
    "a-breaker-that-hides",
    "gossip-sent-once",
    "gossip-until-acknowledged",
    "a-blocked-participant",
    "a-participant-decides-alone",
    "a-stale-read",
    "an-invariant-of-your-own",
    "a-promise-saved-too-late",
];

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let mut config = Config::new(setup);
    config.class = variants::effective_class(setup);
    config.text = setup.program().expect("this lab has programs");
    config.seed = setup.seed;
    let roster = config.roster();
    let warning = config.warning();
    let link = LinkSettings::reliable(config.link_latency());
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, WorkbenchSpec>::new(world)))
}

#[cfg(test)]
faultline_testkit::lab_tests!(
    LAB,
    // These scenarios violate an invariant on purpose: their program has a bug, or a node loses its disk.
    expected_violations: &[
        ("a-mistake-in-the-text", &["runs-on"]),
        ("a-leader-without-votes", &["elected-by-majority"]),
        ("a-breaker-that-hides", &["true-state"]),
        ("a-participant-decides-alone", &["atomic"]),
        ("an-invariant-of-your-own", &["own-invariant"]),
    ],
    // Interpreting Python is slow, so random runs use small clusters, except for 200 seeds of a full test run.
    vary: |setup| {
        if setup.seed < faultline_testkit::effort(0, 200) {
            return;
        }
        for (name, most) in [("nodes", 3), ("users", 1)] {
            setup.set_param(name, setup.param(name).min(most)).expect("it is within the range");
        }
    },
);
