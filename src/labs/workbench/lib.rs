//! Write it yourself: every node runs a learner's Python, on a network that can be broken.
//!
//! Start reading in `protocol/computer`, the node that runs a learner's program.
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

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{LinkSettings, Span, World};

use protocol::config::Config;
use protocol::node::Node;
use protocol::{config, node, variants};
use spec::WorkbenchSpec;

/// The lab in which learners write the nodes.
pub static LAB: Lab = Lab {
    id: "workbench",
    title: "Write it yourself",
    section: "Leader election",
    tagline: "Run your own Python on a broken network.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Fix the course's Python, or write a protocol of your own, on a network that can be broken. Loads a Python interpreter (1.8 MB).",
    params: config::PARAMS,
    beside_stage: &["call_timeout_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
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
            .with_failure_description("a node misses a broadcast")
            .with_min_duration(Span::from_secs(1)),
        Promise::new("Recover a worker that is alive", "covered")
            .with_failure_description("a recovery is needless or missing")
            .with_min_duration(Span::from_secs(1)),
        Promise::new("Make the breaker reject calls to a healthy service", "not open")
            .with_failure_description("the breaker is open, and rejects calls")
            .outlasting_faults_by(Span::from_ms(500)),
        Promise::new("Violate an invariant of your program", "own-invariant"),
    ],
    commands: node::Command::DEFINITIONS,
    faults: node::Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter(node::COMPUTER_PREFIX, &["ask", "clock-back"]),
        Recipients::with_letter(node::USER_PREFIX, &["order"]),
        Recipients::node(node::PAYMENT_SERVICE, &["mend", "failing"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    program: Some(variants::program_source),
    ring_only: true,
    start,
    labels: &[
        ("done=ask", "the program of {0} receives the request “{text}”"),
        ("done=order", "{0} sends an order that can never be paid"),
    ],
    ..Lab::EMPTY
};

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
