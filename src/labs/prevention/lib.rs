//! Prevention: every barrier catches some faults, and a canary protects only if it is large enough and runs long
//! enough.
//!
//! Start reading in `protocol/release.rs`, which rolls a change out.
//!
//! # What it is for
//!
//! Most outages begin with a change, such as a new version or an edited configuration. Changes cannot be avoided, so
//! each change must pass several barriers, and then reaches only a few users at first.
//!
//! # How it works
//!
//! ```text
//!   change ──▶ validation ──▶ review ──▶ canary 10 % … 50 % ──▶ all users
//!              a program      a person   a gate after each step
//! ```
//!
//! * **Validation** detects syntax errors. **Review** detects wrong values. Neither detects a bug that appears only
//!   with real users.
//! * During the **canary**, the router `g1` sends a growing share of the users to the new version. A gate compares the
//!   failure rates of both versions. If the new one is worse, all users are sent back to the old one.
//! * Some bugs appear only when many users run the new code. They pass every gate.
//!
//! # Example
//!
//! Validation stops a syntax error before any user gets it.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let release_service = NodeId::new('r', 1);
//! let mut run = Setup::new(&faultline_prevention::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_500_000));
//! run.apply(&Input::Fault(release_service, "typo".into())).unwrap();
//! run.apply(&Input::Command(release_service, "release".into())).unwrap();
//! run_until(run.as_mut(), Time(10_000_000));
//! assert_eq!(run.holds("stopped"), Some(true));
//! assert_eq!(run.holds("unhurt"), Some(true));
//! ```
//!
//! # Bad build or bad luck?
//!
//! In this lab, 2 % of requests fail with any version. With 1 % of the users, the new version gets sixty requests a
//! minute. Even if nothing is wrong, there is a one-in-three chance that at least two of those sixty requests fail.
//! Rolling back at that point would reject good versions, and continuing would prove nothing. The bars on the stage
//! show the confidence interval of the failure rate. A smaller canary affects fewer users, but needs longer to detect a
//! bad version. Halving the canary therefore does not halve the number of failed requests. While the old version does
//! not answer, the gate has no baseline, and waits.
//!
//! # Rolling back
//!
//! | method | duration |
//! |---|---|
//! | during the canary: send all users to the old version, which is still running | immediate |
//! | later: reinstall the old version, server by server | minutes |
//! | at any time: turn off the new code's feature flag, if it has one | immediate |
//!
//! # What always holds
//!
//! Every request goes to one version. No gate passes a version that is measurably worse or that has had too few
//! requests, and no gate stops a version that is not measurably worse. After a rollback no user has the new version.
//!
//! # Where this lab departs from its sources
//!
//! The rollout plan follows progressive delivery tools such as Flagger; the gate is a two-proportion test. A request
//! without an answer after a second counts as failed; the gate does not measure latency otherwise. Requests are sent in
//! groups, four times per second. Validation and review take about a second here and find everything they can; real
//! reviewers need days and overlook mistakes. In reality, data that a bad version has written remains after a rollback;
//! this lab has no database.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Definition, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};

use protocol::config::Config;
use protocol::message::Command;
use protocol::node::Node;
use protocol::{config, variants};
use spec::PreventionSpec;

/// The lab about preventing faults.
pub static LAB: Lab = Lab {
    id: "prevention",
    title: "Fault prevention",
    section: "Fault prevention",
    tagline: "Every barrier lets some faults through.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Every barrier misses some faults. A canary needs enough users and enough time to \
              detect a bad version.",
    params: config::PARAMS,
    beside_stage: &["rate", "step_percent", "bake_s", "bug_percent"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "served",
    promises: &[Promise::new("Get a bad version past every barrier", "few-hurt")
        .with_failure_description("at least 100 requests fail with a bad version")
        .with_effect_delay(Span::from_secs(90))
        .with_actions(&["typo", "wrong-value", "bug", "load-bug", "release"])],
    commands: Command::DEFINITIONS,
    faults: &[
        Definition {
            name: "typo",
            means: "The next change has a syntax error in its configuration.",
        },
        Definition {
            name: "wrong-value",
            means: "The next change has a wrong value in its configuration.",
        },
        Definition {
            name: "bug",
            means: "The next change has a bug that makes some requests fail.",
        },
        Definition {
            name: "load-bug",
            means: "The next change has a bug that appears only when many users run it.",
        },
    ],
    targets: &[Recipients::with_letter(
        'r',
        &[
            "release",
            "next",
            "flag-off",
            "flag-on",
            "roll-back",
            "mend",
            "typo",
            "wrong-value",
            "bug",
            "load-bug",
        ],
    )],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=c1", "Users | the client"),
        ("node=g1", "Router | the router"),
        ("node=r1", "Release service | the release service"),
        ("node=s", "Server {0} | server {0}"),
        ("metric=sound changes stopped", "good changes stopped"),
        ("typo", "Commit a syntax error"),
        ("done=typo", "a change with a syntax error is committed"),
        ("wrong-value", "Commit a wrong value"),
        ("done=wrong-value", "a change with a wrong value is committed"),
        ("bug", "Commit a bug"),
        ("done=bug", "a change with a bug is committed"),
        ("load-bug", "Commit a bug that needs load"),
        ("done=load-bug", "a change with a bug that needs load is committed"),
        ("release", "Release"),
        ("done=release", "a release is requested"),
        ("next", "Next canary step"),
        ("flag-off", "Turn the flag off"),
        ("flag-on", "Turn the flag on"),
        ("roll-back", "Roll back"),
        ("done=next", "the next step of the canary is requested"),
        ("done=flag-off", "the feature flag is turned off"),
        ("done=flag-on", "the feature flag is turned on"),
        ("done=roll-back", "a rollback is requested"),
        ("done=mend", "every version is fixed, and all users return to the old one"),
        ("done=set flag on", "releases now have a feature flag"),
        ("done=set flag off", "releases no longer have a feature flag"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let roster = Roster::new(&[('c', 1), ('g', 1), ('s', 2), ('r', 1)]);
    let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(5)));
    let world = World::<Node>::new(setup.seed, roster, Config::new(setup), link);
    Ok(Box::new(Running::<Node, PreventionSpec>::new(world)))
}
