//! Practical Byzantine fault tolerance: four replicas agree even though one of them lies.
//!
//! Start reading in `protocol/replica.rs`, and then `protocol/view_change.rs`.
//!
//! # What it is for
//!
//! A crashed replica sends nothing. A replica with a bug, a flipped bit or an intruder may send anything, and may send
//! different messages to different peers. Raft trusts its members, so one such server can corrupt the whole cluster.
//! PBFT trusts no single replica: it accepts only what enough replicas have signed.
//!
//! # Example
//!
//! Four replicas outvote one that casts false votes:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let mut run = Setup::new(&faultline_pbft::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(2));
//!
//! run.apply(&Input::Fault(NodeId::server(4), "wrong-digest".into())).unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(10));
//! assert_eq!(run.holds("outvoted"), Some(true));
//! ```
//!
//! # How it works
//!
//! Four replicas maintain an account, and clients add to it. The replicas must execute the same requests in the same
//! order. The **primary** assigns each request a sequence number, and three phases ensure that all replicas agree on
//! it:
//!
//! ```text
//!   client ─ REQUEST ─▶ primary ─ PRE-PREPARE ─▶ backups      "number 7 is +5"
//!                       all backups ── PREPARE ──▶ all        "I received the same proposal"
//!                       all replicas ─ COMMIT ───▶ all        "I know that a quorum received it"
//!   client ◀─ REPLY ─── all replicas                          "the balance is 32"
//! ```
//!
//! With 3f + 1 replicas, f of them may lie. A decision needs 2f + 1 matching votes. Any two groups of that size share
//! at least f + 1 replicas. At least one of the shared replicas is honest, and an honest replica never votes for two
//! conflicting decisions. Four, five or six replicas tolerate one liar; seven tolerate two. The client waits for f + 1
//! matching replies, because f of them may be lies.
//!
//! **View changes.** The backups monitor the primary. If a request is not executed in time, they ask for the next
//! primary and send it proof of the requests that they have prepared. The new primary must propose those requests
//! again, and the other replicas verify that it does.
//!
//! **Checkpoints.** The replicas periodically compare their state. A state signed by 2f + 1 replicas is stable, and the
//! log before it can be discarded. Sequence numbers must stay in a window above the stable checkpoint, between the low
//! and the high *water mark*.
//!
//! # What it costs
//!
//! With four replicas, one request takes 1 + 3 + 9 + 12 + 4 = 29 messages; the lab counts them. Two later protocols
//! reach agreement in the same way, but with different communication patterns:
//!
//! | | steps | messages among n replicas | at n = 4 | at n = 7 | at n = 100 |
//! |---|---|---|---|---|---|
//! | PBFT | pre-prepare, prepare, commit | all to all: 2n(n − 1) | 24 | 84 | 19,800 |
//! | Tendermint | propose, prevote, precommit | all to all: (n − 1)(2n + 1) | 27 | 90 | 19,899 |
//! | HotStuff | prepare, pre-commit, commit, decide | to the leader and back: 8(n − 1) | 24 | 48 | 792 |
//!
//! PBFT keeps its primary as long as it works, and a view change is expensive because every replica must send its
//! proofs. Tendermint and HotStuff rotate their leader constantly, which makes a change simple. HotStuff needs fewer
//! messages, but has an additional phase. The numbers for PBFT are measured; the others follow from the papers
//! (Buchman, Kwon and Milosevic 2018; Yin et al. 2019). They exclude requests, replies and gossip.
//!
//! # What it assumes, and what happens when that fails
//!
//! * **At most f replicas ever lie.** Two out of four can stop all progress (`two-liars-stop-everything`), or lead the
//!   honest replicas into different histories (`two-liars-two-histories`). A liar's old signatures remain valid, so the
//!   replica still counts as one of the f liars after it has been repaired.
//! * **Signatures cannot be forged.** They are simulated here: a liar has no way to use another replica's name.
//! * **Messages eventually arrive.** Otherwise there is no progress, but also no wrong decision.
//!
//! # What always holds
//!
//! Honest replicas execute the same requests in the same order, and clients never accept a false result.
//!
//! # Where this lab departs from its source
//!
//! The source is Castro and Liskov, *Practical Byzantine Fault Tolerance* (1999).
//!
//! * A digest contains its request, and a checkpoint contains the whole state, so neither has to be fetched.
//! * Replicas store their log on disk. Otherwise a restarted replica could vote twice, and would count as a liar.
//! * 2f + 1 COMMITs suffice to execute a request, even if the PRE-PREPARE was lost.
//! * Read-only requests and tentative replies before the commit are not implemented.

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
use protocol::{config, variants};
use spec::PbftSpec;

/// The PBFT lab.
pub static LAB: Lab = Lab {
    id: "pbft",
    title: "PBFT: agreeing with liars",
    section: "Error detection and correction",
    tagline: "Four replicas outvote one liar.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Four replicas outvote one liar. Two liars stop everything, or write two histories.",
    params: config::PARAMS,
    beside_stage: &["pause_ms", "timeout_ms"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "served",
    promises: &[Promise::new("Make two honest replicas write different histories", "not split")
        .with_failure_description("two honest replicas have different histories")
        .with_effect_delay(Span::from_secs(10))
        .relying_on(Assumption::LiarsWithinLimit)],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('c', &["add"]),
        Recipients::with_letter(
            'n',
            &[
                "mend",
                "silent",
                "equivocate",
                "wrong-digest",
                "wrong-reply",
                "wrong-number",
                "tell",
            ],
        ),
    ],
    liars_max: |setup| Config::new(setup).max_faulty(),
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("add", "{0} adds {1}"),
        ("mend", "Make {0} honest"),
        ("silent", "{0} falls silent"),
        ("equivocate", "{0} tells two stories"),
        ("wrong-digest", "{0} sends false votes"),
        ("wrong-reply", "{0} lies to clients"),
        ("wrong-number", "{0} misnumbers requests"),
        ("tell", "{0} tells {1} “{2}”"),
        ("node=n", "Replica {0} | replica {0}"),
        ("node=c", "Client {0} | client {0}"),
        ("done=add", "{0} asks to add {1}"),
        ("done=mend", "{0} becomes honest"),
        ("done=tell", "{0} changes what it tells {1} to “{2}”"),
        ("done=set pause_ms", "the pause between requests is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = Config::new(setup);
    let roster = Roster::new(&[('n', setup.param("nodes") as u8), ('c', config.clients)]);
    let warning = config.timing_warning();
    let link = LinkSettings::reliable(Latency::Constant(config.latency));
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, PbftSpec>::new(world)))
}
