//! Feature toggles: turn features off under stress, and turn them back on afterwards.
//!
//! Start reading in `protocol/mechanism.rs`, which switches features off. The users and services are in `src/kit/path`.
//!
//! A shop's page has recommendations, reviews and a delivery date, each from a separate service. When the
//! recommendations fail, the page need not fail: it can show best sellers instead. That is *graceful degradation*. A
//! **feature toggle** (an *ops toggle*, in Hodgson 2017) decides whether users get a feature in full, from its service,
//! or in a simple form that always works.
//!
//! # Example
//!
//! The recommendation service is down for ten seconds. Once it restarts, the feature comes back without an operator:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let recommendations = NodeId::new('s', 1);
//! let mut run = Setup::new(&faultline_toggle::LAB, 1).start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_secs(3));
//! run.apply(&Input::Crash(recommendations)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_secs(13));
//! assert_eq!(run.holds("recommends"), Some(false));
//!
//! run.apply(&Input::Restart(recommendations)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_secs(18));
//! assert_eq!(run.holds("recommends"), Some(true));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! A feature is on unless there is a reason to turn it off. There are three reasons, which are stored separately:
//!
//! * **The operator's decision**, set by sending `off recommendations` or `on recommendations` to the gateway. Nothing
//!   else changes it, and it is checked first.
//! * **Failures of the feature's service.** When a call fails, that request uses the simple form. When half of the last
//!   ten calls have failed, the feature is turned off for all users. After two seconds, one request at a time probes
//!   the service, and three successful probes turn the feature on again. Invalid requests are not counted.
//! * **Too few threads.** A page blocks a gateway thread for the combined duration of its features. When threads run
//!   short, features are turned off until there are enough threads. This is called a *brownout* (Klein et al. 2014).
//!   Thread time is the scarce resource, so the feature that loses the least value *per millisecond saved* is turned
//!   off first. Value is counted in points, and a full page is worth 100.
//!
//! | feature | takes | in full | simple | value lost per ms |
//! |---|---|---|---|---|
//! | recommendations | 60 ms | 30 | 15 | 0.25 |
//! | reviews | 30 ms | 20 | 5 | 0.5 |
//! | delivery | 10 ms | 25 | 5 | 2 |
//!
//! Payment is a feature with a **side effect**. The wallet makes a charge at the bank, and so does its fallback, the
//! card. When the wallet fails, the gateway cannot know whether the charge was made. So the wallet and the card both
//! use the purchase's idempotency key, and the bank charges each key only once.
//!
//! # Assumptions
//!
//! * **The simple form has no dependencies.** Best sellers, stars and "in a few days" come from the gateway itself. A
//!   fallback that needs the same database as its feature would fail whenever that database fails.
//! * **The bank remembers its keys.** Here the keys are kept in memory, so a bank that crashes between two charges
//!   forgets the first charge. The gateway loses the operator's decisions in the same way.
//! * **The cost and value of each feature are known.** Both are constants in `protocol/feature.rs`.
//!
//! # Invariants
//!
//! A feature that the operator has turned off is not called. The health check turns a feature off only after the
//! configured number of failures, and the feature is then probed by one request at a time. No page fails because a
//! feature fails. No purchase is charged twice. During a brownout, features are turned off in the configured order.
//!
//! # Differences from the sources
//!
//! * Klein's brownout uses control theory to set the probability that a request gets the optional content. Here whole
//!   features are turned off, one per second.
//! * Failures are counted by a small circuit breaker with a count-based window; see the circuit breaker lab for
//!   details.
//! * The features of a page are fetched sequentially, so their times add up.
//! * The request path branches, so it cannot be extended into a chain, and there is no memory limit. The retry and load
//!   shedding labs cover chains of services and memory limits.
//!
//! # Variants
//!
//! `protocol/mechanism.rs` implements `corrected` and the mutations. `protocol/printed.rs` implements `as-printed`, the
//! course's class, whose flaws are numbered FT-1 to FT-6 in `protocol/rules.txt`. `protocol/shop.rs` and
//! `protocol/printed_handlers.rs` connect them to the gateway.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::path::{self, PathNode};
use faultline_kit::{Definition, Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Roster, Span, World};

use protocol::config::Config;
use protocol::feature::FEATURE_COUNT;
use protocol::shop::Shop;
use protocol::{config, message, variants};
use spec::ToggleSpec;

/// The feature toggle lab.
pub static LAB: Lab = Lab {
    id: "toggle",
    title: "Feature toggles",
    section: "Graceful degradation",
    tagline: "Switch off what matters least.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Drop the least valuable features first, and be able to turn them on again.",
    params: config::PARAMS,
    beside_stage: &["rate", "order"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::path::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    // When a burst of requests exceeds the gateway's threads, rejecting many of them is correct. So the `serving` goal
    // would be too strict as a test of recovery.
    recovers_to: "working",
    promises: &[Promise::new("Keep a feature off after its service has recovered", "all-on")
        .with_failure_description("a feature stays off")
        .outlasting_faults_by(Span::from_secs(1))
        .with_actions(&["slow", "failing", "capacity"])],
    commands: &[
        path::REQUEST,
        path::REQUEST_INVALID,
        path::BATCH,
        path::MEND,
        Definition { ..message::Command::DEFINITIONS[0] },
        Definition { ..message::Command::DEFINITIONS[1] },
        Definition { ..message::Command::DEFINITIONS[2] },
    ],
    faults: &[path::SLOW, path::FAILING, path::PATTERN, path::CAPACITY, path::DROP, path::DELAY],
    targets: &[
        path::CLIENT_RECIPIENTS,
        path::SERVER_RECIPIENTS,
        Recipients::with_letter('g', &["off", "on", "register"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=c1", "Users | the client"),
        ("node=g1", "Gateway | the gateway"),
        ("node=s1", "Recommender | the recommender"),
        ("node=s2", "Review service | the review service"),
        ("node=s3", "Delivery service | the delivery service"),
        ("node=s4", "Wallet | the wallet"),
        ("node=d1", "Bank | the bank"),
        ("metric=worth of 100", "value delivered, in %"),
        ("off", "Turn {1} off"),
        ("on", "Turn {1} on"),
        ("order=worth", "least value"),
        ("order=worth-per-ms", "least value per ms"),
        ("done=off", "an operator turns the feature “{1}” off"),
        ("done=on", "an operator turns the feature “{1}” on"),
        ("done=register", "a deployment registers the feature “{1}” again"),
        ("done=set buy_percent", "{1} of the requests are now purchases"),
        ("done=set order", "the rule for what to turn off first changes to “{1}”"),
        ("done=set off_ms", "a failing feature now stays off for {1}"),
        ("done=set trials", "the number of successful probes needed is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(running(setup)))
}

fn running(setup: &Setup) -> Running<PathNode<Shop>, ToggleSpec> {
    let config = Config::new(setup);
    let services = FEATURE_COUNT as u8;
    let roster = Roster::new(&[('c', 1), ('g', 1), ('s', services), ('d', 1)]);
    let link = config.link();
    let warning = config.warning();
    Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning))
}
