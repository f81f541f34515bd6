//! The Byzantine generals: one traitor can split three generals, but is outvoted among four.
//!
//! Start reading in `protocol/node.rs`, in which the generals relay orders and decide.
//!
//! # What it is for
//!
//! Several generals surround a city and must act together: all attack, or all retreat. They communicate only by
//! messenger, and one of them may be a traitor who tells each of the others something different. Computers face the
//! same problem when a faulty computer keeps running and sends wrong values, because of a broken sensor, a bug or an
//! intruder. Such faults are called Byzantine, after these generals.
//!
//! # Example
//!
//! With three generals, a single lie makes the two loyal generals disagree:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let mut run = Setup::new(&faultline_generals::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
//!
//! // The commander n1 orders an attack, but n3 reports "retreat" to n2.
//! run.apply(&Input::Fault(NodeId::server(3), "tell n2 retreat".into())).unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(3));
//! assert_eq!(run.holds("split"), Some(true));
//! ```
//!
//! # How it works
//!
//! ```text
//!   n1 ──"attack"──▶ n2   n3   n4        the commander gives an order
//!   n2 ──"n1 said attack"──▶ n3   n4     each general reports what it has heard, for m rounds
//!   n2:  attack, attack, retreat         each general follows the majority
//! ```
//!
//! * This is **OM(m)**, the oral messages algorithm. Each round of reports tolerates one traitor.
//! * A missing message counts as "retreat", and so does a tie.
//! * Any general can be a traitor, including the commander. You choose what the traitor tells each of the others.
//!
//! # Why three are not enough
//!
//! n2 hears "attack" from n1, but n3 reports that n1 said "retreat". Either n1 or n3 is lying. If the liar is n3, then
//! n2 should attack. If the liar is n1, then n3 really heard "retreat" and has the same doubts about n2. n2 receives
//! the same messages in both cases, so no decision rule can be right in both cases. The variant `believes-commander`
//! breaks a tie in favour of the commander's order. A lying commander can then split the loyal generals.
//!
//! Tolerating f traitors takes **3f + 1** generals and f rounds of reports. With only 3f generals the traitors always
//! have a lie that works, because three groups of f generals each are in the same position as the three generals above.
//! With one more general, every lie is outvoted. The command `try-every-lie` checks every possible lie.
//!
//! # What signatures change
//!
//! With `signatures=on` nobody can change a relayed order unnoticed. This is **SM(m)**, the signed messages algorithm.
//! A traitor is caught as soon as it relays an order with an invalid signature, or signs two different orders. Three
//! generals then tolerate one traitor.
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Messages arrive in time**, and the receiver knows the sender. A lost message, a crash or a wrong clock looks
//!   like a lie, so the affected general counts as one of the m tolerated traitors.
//!
//! # What always holds
//!
//! Suppose that at most m generals lie or are silent, and that either there are more than 3m generals or orders are
//! signed. Then all loyal generals make the same decision, and if the commander is loyal, they follow its order.
//!
//! # Where this lab departs from its source
//!
//! The source is Lamport, Shostak and Pease, *The Byzantine Generals Problem* (1982). Here a traitor always tells a
//! given general the same thing, so that its lies fit in a table. With one round of reports, such a table can express
//! everything that a traitor could do. Signatures are simulated: a flag in the message shows whether the order was
//! changed. Traitors do not sign for each other.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::General;
use protocol::{config, variants};
use spec::GeneralsSpec;

/// Minimum number of generals for which a run reserves nodes, so that a fourth general can join the default three
/// during the run.
const MIN_GENERAL_CAPACITY: u8 = 4;

/// The Byzantine generals lab.
pub static LAB: Lab = Lab {
    id: "generals",
    title: "Byzantine generals",
    section: "Error detection and correction",
    tagline: "One liar can split three generals.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "One liar can split three generals. It takes four to outvote him.",
    params: config::PARAMS,
    beside_stage: &["order", "reports", "signatures"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "together",
    promises: &[Promise::new("Mislead a loyal general", "not split")
        .with_failure_description("a loyal general makes the wrong decision")
        .with_actions(&["tell"])],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=n", "General {0} | general {0}"),
        ("tell", "{0} tells {1} “{2}”"),
        ("try-every-lie", "{0} tries every lie"),
        ("mend", "Make {0} loyal"),
        ("done=mend", "{0} becomes loyal"),
        ("done=set generals", "the number of generals is now {1}"),
        ("done=set reports", "the number of rounds of reports is now {1}"),
        ("done=set signatures on", "messages are now signed"),
        ("done=set signatures off", "messages are no longer signed"),
        ("done=set order", "the order is now to {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let mut config = Config::new(setup);
    config.capacity = config.generals.max(MIN_GENERAL_CAPACITY);
    let warning = config.rounds_warning();
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let world =
        World::<General>::new(setup.seed, Roster::new(&[('n', config.capacity)]), config, link);
    Ok(Box::new(Running::<General, GeneralsSpec>::new(world.with_config_warning(warning))))
}
