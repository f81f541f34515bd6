//! Request and reply: a missing reply does not mean that nothing happened.
//!
//! Start reading in `protocol/node.rs`, which has the client and the server.
//!
//! # What it is for
//!
//! A shop uses a payment service to charge its customer's card. The shop is the client: it sends a request, and the
//! server charges the card and replies. On a network that loses messages, this simple exchange has a problem. **If no
//! reply arrives, the client cannot know what was lost.** Perhaps it was the request, and nothing happened. Perhaps it
//! was the reply, and the card has been charged. The two cases look the same to the client.
//!
//! # Example
//!
//! All replies are lost for a second. The client keeps retrying, but the card is charged only once:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let mut run = Setup::new(&faultline_request::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_ms(100));
//!
//! run.apply(&Input::Cut(NodeId::new('s', 1), NodeId::new('c', 1))).unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_ms(1_100));
//! assert_eq!(run.holds("in-doubt"), Some(true));
//! assert_eq!(run.holds("balanced"), Some(true));
//! ```
//!
//! # How it works
//!
//! ```text
//!   c1   pays ──▶ REQUEST no. 3 ──▶  s1   charges, remembers 3
//!        done ◀──  REPLY no. 3  ◀──
//! ```
//!
//! * The client gives each payment a **number**. After a timeout without a reply, it resends the *same* request with
//!   the *same* number, until a reply arrives.
//! * The server remembers the number of the last request that it executed. If the same request arrives again, the
//!   server does not charge the card again; it repeats its reply.
//!
//! Both mechanisms are needed. Without the client's retries, a lost message means a lost payment (*at most once*).
//! Without the server's duplicate detection, a lost reply means two charges (*at least once*). Together they make each
//! payment take effect *exactly once*, although messages are sent several times.
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Disks survive a crash.** The server saves the charge and the number together before it replies, and the client
//!   saves the number before it sends the request. With the mutation `memory-not-saved`, a crash between charge and
//!   reply leads to a second charge.
//! * **Numbers only increase.** A client with an empty disk starts counting at its clock time in milliseconds, which
//!   exceeds any number that it can have used.
//! * **One request at a time.** A new number tells the server that the last reply has arrived, so the server has to
//!   remember only one number. With concurrent requests, it would have to store a number and a reply for each request.
//!
//! # What always holds
//!
//! No payment is charged twice, and every payment that the client has confirmed has been charged. Once the network and
//! both nodes work again, every payment is confirmed.
//!
//! # Where this lab departs from its source
//!
//! This is the exchange of Birrell and Nelson, *Implementing Remote Procedure Calls* (1984), §3.2. Their version loses
//! the numbers in a crash, so its guarantee is weaker: if a call returns, it was executed once.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, World};

use protocol::config::Config;
use protocol::node::Node;
use protocol::{config, node, variants};
use spec::RequestSpec;

/// The request and reply lab.
pub static LAB: Lab = Lab {
    id: "request",
    title: "Request and reply",
    section: "Fault isolation",
    tagline: "No reply. Did the payment go through?",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "No reply does not mean that nothing happened. Send the request again, and let the server recognize it.",
    params: config::PARAMS,
    beside_stage: &["timeout_ms", "pause_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-confirmed",
    promises: &[Promise::new("Charge a card twice", "charged-once")
        .with_failure_description("the card is charged twice for one payment")
        .relying_on(Assumption::DisksSurvive)],
    commands: node::Command::DEFINITIONS,
    targets: &[Recipients::with_letter('c', &["pay"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=asked again", "retries"),
        ("pay", "{0} makes a payment"),
        ("node=c1", "Shop | the shop"),
        ("node=s1", "Payment service | the payment service"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = Config::new(setup);
    let roster = Roster::new(&[('c', 1), ('s', 1)]);
    let warning = config.timing_warning();
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, RequestSpec>::new(world)))
}
