//! N-version programming and recovery blocks: several programs help only against mistakes that they do not share.
//!
//! Start reading in `protocol/guard.rs`, which checks the versions' answers.
//!
//! # What it is for
//!
//! A second machine helps when the first machine breaks. It does not help against a bug, because both machines run the
//! same program and make the same mistake. The remedy is to have several teams write the program independently.
//!
//! In this lab, three versions sort a few numbers. Each has a realistic mistake (see `protocol/programs.rs`):
//!
//! | version | sorts | fails |
//! |---|---|---|
//! | `v1` | with a set | when two numbers are equal: the set keeps only one |
//! | `v2` | as text | when one number has more digits: as text, 12 comes before 3 |
//! | `v3` | by swapping neighbours | when the smallest number is last: it stops one pass too early |
//!
//! All three read numbers with the same library, which drops minus signs.
//!
//! # How it works
//!
//! In **N-version programming**, all versions get the request, and the users get the majority's answer.
//!
//! ```text
//!            ┌─▶ v1 ─▶ 2 4 7   ─┐
//!   4 2 7 4 ─┼─▶ v2 ─▶ 2 4 4 7 ─┼─▶ vote ─▶ 2 4 4 7
//!            └─▶ v3 ─▶ 2 4 4 7 ─┘
//! ```
//!
//! In a **recovery block**, one version runs at a time. Its answer is returned if it passes an *acceptance test*.
//! Otherwise the input is restored, and the next version runs.
//!
//! # Example
//!
//! Two versions with the same mistake outvote the correct version.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_versions::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_000_000));
//! for version in [1, 2] {
//!     run.apply(&Input::Fault(NodeId::new('v', version), "program set".into())).unwrap();
//! }
//! run_until(run.as_mut(), Time(2_000_000));
//! run.apply(&Input::Command(NodeId::new('c', 1), "sort 4 2 7 4".into())).unwrap();
//! run_until(run.as_mut(), Time(3_000_000));
//! assert_eq!(run.holds("wrong-answer"), Some(true));
//! ```
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Mistakes are independent.** If each version fails on one request in ten, independently of the others, the vote
//!   has no correct answer for 28 requests in 1000. If half of the mistakes are shared, that number rises to 64. If all
//!   mistakes are shared, it rises to 100, which is no better than a single version. Knight and Leveson tested 27
//!   independently written versions, and found far more coincident failures than independence predicts.
//! * **The test checks the right thing.** `in-order` accepts `2 4 7` for `4 2 7 4`. `strict` refuses every correct
//!   answer that has two equal numbers.
//! * **Correct answers are identical.** With `vote_on=middle`, the versions return the median. Four numbers have two
//!   middle values, and each version derives the median from them differently, so answers may differ by a `tolerance`.
//!   Agreement is then not transitive: 4 may agree with 6 and 6 with 8, but not 4 with 8. The voter picks the answer
//!   that agrees with the most others.
//!
//! # What always holds
//!
//! Users never get an answer on which fewer than two versions agree, or an answer that has failed the acceptance test.
//! Every version in a recovery block starts from the original input, and if all of them fail, the input is left
//! unchanged.
//!
//! # The variants
//!
//! `as-printed` is the course's `try` and `catch` around three algorithms. It has no acceptance test, so a wrong answer
//! is returned unless the algorithm throws an exception. It does not restore the input either, so each version sorts
//! whatever the previous version left behind.
//!
//! # Where this lab departs from its sources
//!
//! The sources are Chen and Avizienis (1977) for the vote, Randell (1975) for the recovery block, and Knight and
//! Leveson (1986) for shared mistakes. Each version runs on its own machine here, so that it can crash independently.
//! The voter and the acceptance test have no bugs here, although they can have bugs in real systems. With `exceptions`,
//! a version detects all of its mistakes; real programs detect only some.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Formula, Lab, Promise, Recipients, Run, Running, Setup, Study};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};

use protocol::config::Config;
use protocol::message::{Command, Fault};
use protocol::node::Node;
use protocol::{config, variants};
use spec::VersionsSpec;

/// The lab about N-version programming and recovery blocks.
pub static LAB: Lab = Lab {
    id: "versions",
    title: "N versions and recovery blocks",
    section: "Software redundancy",
    tagline: "Three programs vote on one answer.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "A vote helps against mistakes that versions do not share. A recovery block is as good as its test.",
    params: config::PARAMS,
    beside_stage: &["common_percent", "errs_percent", "test", "mistakes"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "served",
    promises: &[Promise::new("Give users a wrong answer", "not wrong-answer")
        .with_failure_description("users get a wrong answer")
        .with_effect_delay(Span::from_secs(60))
        .with_actions(&["program", "crash", "pause"])],
    commands: Command::DEFINITIONS,
    faults: Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('c', &["sort"]),
        Recipients::with_letter('v', &["mend", "program"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("done=sort", "{0} asks for some numbers to be sorted"),
        ("node=c1", "User | the user"),
        ("node=g1", "Checker | the checker"),
        ("node=v", "Version {0} | version {0}"),
        ("program", "{0} gets a faulty program"),
        ("vote_on=middle", "median"),
        ("test=in-order", "is sorted"),
        ("test=as-many", "sorted, same length"),
        ("test=strict", "strictly increasing"),
        ("test=full", "sorted, same numbers"),
        ("vote_on=middle", "median"),
        ("done=set common_percent", "{1} of the mistakes are now shared"),
        ("done=set mistakes", "the effect of a mistake changes to “{1}”"),
        ("done=set pause_ms", "the pause between requests is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    studies: STUDIES,
    formulas: &[Formula {
        name: "by the formula",
        figure: "without a right answer",
        value: |setup| Config::new(setup).expected_failures(),
    }],
    start,
    ..Lab::EMPTY
};

static STUDIES: &[Study] = &[Study {
    title: "What shared mistakes cost",
    scenario: "a-thousand-requests",
    seeds: 10,
    versus: "",
    across: "common_percent=0,25,50,75,100",
    measure: "without a right answer",
    against: None,
}];

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let roster = Roster::new(&[('c', 1), ('g', 1), ('v', 3)]);
    let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(1)));
    let world = World::<Node>::new(setup.seed, roster, Config::new(setup), link);
    Ok(Box::new(Running::<Node, VersionsSpec>::new(world)))
}
