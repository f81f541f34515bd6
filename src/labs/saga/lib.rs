//! Saga: a compensation does not turn back time. Others have seen the intermediate state, and the undo can fail.
//!
//! Start reading in `protocol/coordinator.rs`, which runs the steps and their compensations.
//!
//! # What it is for
//!
//! Anna sends Ben $30. Their accounts are at different banks, and no database transaction spans both. The money leaves
//! one account and arrives at the other a moment later. If the second step fails, the first has to be undone. The
//! service that coordinates the steps can also crash between any two of them.
//!
//! # How it works
//!
//! ```text
//!   do:    record it ──▶ take $30 from Anna ──▶ give $30 to Ben ──▶ check for fraud
//!   undo:  cancel it ◀── refund Anna        ◀── take it back    ◀── close the check
//! ```
//!
//! * The transfer service `o1` requests one step after another. It saves each step before requesting it.
//! * If a step is refused, the earlier steps are undone in reverse order. If there is **no answer**, the step may or
//!   may not have been carried out, so it is undone as well.
//! * Every transfer has a **number**. A step is carried out only once for each number, and never after its undo.
//! * An undo that fails is retried until it succeeds. Until then the money is in neither account.
//!
//! With `style=choreography` the transfer service only starts a transfer and waits for its outcome. Each step calls the
//! next step, or the previous step during an undo, and repeats the call until it gets an answer. No service knows the
//! state of the whole transfer.
//!
//! # Example
//!
//! Ben's bank refuses the money. The money is in neither account for a moment, until Anna's payment is undone.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_saga::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_000_000));
//! run.apply(&Input::Fault(NodeId::new('s', 3), "refuse".into())).unwrap();
//! run_until(run.as_mut(), Time(4_000_000));
//! assert_eq!(run.holds("middle"), Some(true));
//!
//! run_until(run.as_mut(), Time(6_000_000));
//! assert_eq!(run.holds("over"), Some(true));
//! assert_eq!(run.holds("middle"), Some(false));
//! ```
//!
//! # Others see the intermediate state
//!
//! A database transaction hides intermediate states. A saga cannot hide them: in the middle of a transfer, the sum of
//! the two accounts is $30 too low. Ben may even spend the money before it is taken back, and then the undo fails. With
//! `locks=on`, money cannot be spent until its transfer is final.
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Disks survive a crash.** After a restart, the transfer service and each step find their progress on disk. With
//!   the mutation `forgets-intent`, a crash loses $30.
//! * **Every step can eventually be undone.** Sending an e-mail cannot be undone, so a step like that should come last.
//!
//! # What always holds
//!
//! When no transfer is in progress, the total amount of money is unchanged, and either all steps of the last transfer
//! are done or none is.
//!
//! # Where this lab departs from its source
//!
//! The source is Garcia-Molina and Salem, *Sagas* (1987), where all steps run in one database. Here they are services
//! on a network that loses and duplicates messages, so the lab adds transfer numbers and retries. One transfer runs at
//! a time. After the last step, each step is notified that the transfer is final.
//!
//! # The variants
//!
//! `as-printed` is the course's `CompensationManager` with its two steps. Its flaws SA-1, SA-2, SA-3 and SA-5 are
//! shown. Two other flaws are not shown: a manager that is reused for a second transfer also undoes the first transfer
//! (SA-4), and the undo of the last step is never reached (SA-6).

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{config, message, variants};
use spec::SagaSpec;

/// The lab about sagas.
pub static LAB: Lab = Lab {
    id: "saga",
    title: "Saga and compensation",
    section: "Recovery",
    tagline: "Undo what others have already seen.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A compensation does not turn back time: others see the intermediate state, and the \
              undo can fail.",
    params: config::PARAMS,
    beside_stage: &["pause_ms", "tries", "locks"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "served",
    promises: &[
        Promise::new("Leave money missing from both accounts", "not middle")
            .with_failure_description("the two accounts do not add up")
            .with_min_duration(Span::from_secs(10))
            .with_actions(&["refuse", "refuse-undo", "drop", "delay", "spend"]),
        Promise::new("Execute a step twice", "done-once").relying_on(Assumption::DisksSurvive),
    ],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('o', &["transfer"]),
        Recipients::node(message::ANNAS_BANK, &["spend"]),
        Recipients::node(message::BENS_BANK, &["spend"]),
        Recipients::with_letter('s', &["mend", "refuse", "refuse-undo"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=o1", "Transfer service | the transfer service"),
        ("node=s1", "Record service | the record service"),
        ("node=s2", "Anna's bank"),
        ("node=s3", "Ben's bank"),
        ("node=s4", "Fraud service | the fraud service"),
        ("metric=transfers carried out", "transfers committed"),
        ("metric=transfers taken back", "transfers undone"),
        ("refuse", "{0} set to refuse"),
        ("refuse-undo", "{0} set to refuse the undo"),
        ("transfer", "Start a transfer"),
        ("spend", "Spend $30 at {0}"),
        ("done=refuse", "{0} now refuses every step"),
        ("done=refuse-undo", "{0} now refuses every undo"),
        ("done=transfer", "{0} is told to start a transfer"),
        ("done=spend", "the owner of the account at {0} tries to spend $30"),
        ("done=set locks on", "unconfirmed money is now locked"),
        ("done=set locks off", "unconfirmed money is no longer locked"),
        ("done=set tries", "the number of attempts per step is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    pair: Some(&content::pair::PAIR),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = Config::new(setup);
    let roster = Roster::new(&[('o', 1), ('s', 4)]);
    let warning = config.timeout_warning();
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, SagaSpec>::new(world)))
}
