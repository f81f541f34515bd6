//! Load shedding: which requests to reject under overload.
//!
//! Start reading in `protocol/mechanism.rs`, which admits or refuses a request. The users and services are in
//! `src/kit/path`.
//!
//! A service can handle 100 requests per second, and 200 arrive. If it accepts them all, the queue grows until every
//! user gives up, and the service works at full speed for users who have left: its **throughput** is 100 %, and its
//! **goodput** is zero. If it rejects half of the requests immediately, the other half is served in time.
//!
//! # Example
//!
//! The load rises to twice the capacity. Without shedding, goodput collapses:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, Span, Time};
//!
//! let lab = &faultline_shed::LAB;
//! let mut setup = Setup::new(lab, 1);
//! setup.set_param("policy", lab.param("policy").unwrap().read("none")?)?;
//! for (name, value) in [("threads", 1), ("work_ms", 50), ("rate", 15)] {
//!     setup.set_param(name, value)?;
//! }
//! let mut run = setup.start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_ms(600));
//! run.apply(&Input::Set("rate".into(), 40)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_ms(3_600));
//! assert_eq!(run.holds("goodput"), Some(false));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! | policy | which requests are rejected |
//! |---|---|
//! | none | none, until the memory is full |
//! | bounded | those that arrive when the bound is reached |
//! | priority | low classes first: class p of 9 may use p ninths of the queue |
//! | codel | those that have waited for more than twice the target, in a queue that never empties |
//! | newest | as bounded, but under load the newest request is served first |
//! | drop-expired | none on arrival |
//!
//! Every policy except `none` also drops requests that can no longer be served in time; `drop-expired` does only that.
//! `late` separates the two, so that a comparison of policies shows only the effect of their limits.
//! In a chain of services (`layers`), each service sheds load itself. A service that drops late requests waits for
//! the next service only as long as its own caller waits. Two more mechanisms can be added to any policy:
//!
//! * an **adaptive limit** on the number of requests in the service, learned from response times (AIMD, Vegas and
//!   Gradient2 from Netflix's concurrency-limits);
//! * **client-side throttling** (SRE book): a client drops a request locally with probability max(0, (requests −
//!   K·accepts)/(requests + 1)).
//!
//! # Assumptions
//!
//! * **Rejecting is cheap.** Here it costs nothing. If rejecting a request costs as much as answering it, only
//!   client-side throttling helps.
//! * **Users are honest about priorities**, and do not all claim to be important.
//!
//! # Invariants
//!
//! An idle service rejects nothing. A service never holds more requests than the bound. A request is rejected for its
//! class only when all lower classes are rejected too. Work starts only on requests whose users are still waiting.
//!
//! # Differences from the sources
//!
//! * CoDel follows folly: during overload it drops requests above a fixed delay, whereas the paper shortens the
//!   interval between drops.
//! * AIMD treats a request as dropped if it took more than half of the users' timeout.
//! * An adaptive limit stays between the number of threads and the bound.
//! * Gradient2 adapts to overload, as the original does. It compares response times with their long-term average, so in
//!   a long overload slow answers become normal, and its limit rises to the bound (`learns-the-overload`). Vegas avoids
//!   this by comparing with the shortest response time ever seen.
//! * Vegas never remeasures its shortest response time here, whereas Netflix's implementation does so periodically.
//!   Gradient2 has no metrics, and uses the default tolerance of 1.5 and queue size of 4.
//! * Adaptive LIFO follows "Fail at Scale", but is not combined with CoDel as it is in that article. The oldest
//!   requests are checked first and dropped if they are too old, because they would otherwise stay in the queue
//!   forever.
//! * A missing class, or Python's `None`, counts as the lowest class.
//!
//! # Variants
//!
//! `protocol/mechanism.rs` implements `corrected` and the mutations, using `protocol/codel.rs` and `protocol/limit.rs`;
//! `protocol/throttle.rs` is the client side. `protocol/shedder.rs` connects them to the request path.
//! `protocol/printed.rs` implements `as-printed`, the course's class, whose flaws are numbered LS-1 to LS-8 in
//! `protocol/rules.txt`.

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
use protocol::shedder::Shedder;
use protocol::{config, shedder, variants};
use spec::ShedSpec;

/// The load shedding lab.
pub static LAB: Lab = Lab {
    id: "shed",
    title: "Load shedding",
    section: "Graceful degradation",
    tagline: "Reject some users to serve more of them.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Under overload, rejecting early serves more users. A long queue serves only those who have given up.",
    params: config::PARAMS,
    beside_stage: &["rate", "policy", "bound"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::path::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "working",
    promises: &[Promise::new("Make important requests fail", "important-served")
        .with_min_duration(Span::from_secs(2))
        .with_actions(&["set rate"])
        .with_failure_description("more than a tenth of the important requests go unserved")],
    commands: &[
        path::REQUEST,
        path::REQUEST_INVALID,
        path::BATCH,
        path::MEND,
        Definition { ..shedder::Command::DEFINITIONS[0] },
    ],
    faults: &[path::SLOW, path::FAILING, path::PATTERN, path::CAPACITY, path::DROP, path::DELAY],
    targets: &[
        path::CLIENT_RECIPIENTS,
        path::SERVER_RECIPIENTS,
        Recipients::with_letter('s', &["peek"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=c1", "Users | the client"),
        ("node=s1", "Service | the service"),
        ("node=s2", "Second service | the second service"),
        ("node=s3", "Third service | the third service"),
        ("metric=important and not served", "important requests not served"),
        ("policy=bounded", "bounded queue"),
        ("policy=priority", "by priority"),
        ("policy=codel", "CoDel"),
        ("policy=newest", "newest first"),
        ("limit=aimd", "AIMD"),
        ("limit=vegas", "Vegas"),
        ("limit=gradient2", "Gradient2"),
        ("done=peek", "a load balancer asks {0} whether it has spare capacity"),
        ("done=set policy none", "the service stops shedding load"),
        ("done=set policy bounded", "the service now rejects requests beyond its bound"),
        ("done=set policy priority", "the service now rejects unimportant requests first"),
        (
            "done=set policy codel",
            "the service now uses CoDel, which drops requests that have waited too long",
        ),
        ("done=set policy newest", "under load, the service now serves the newest request first"),
        (
            "done=set policy drop-expired",
            "the service now drops requests that it can no longer answer in time",
        ),
        ("done=set limit", "the {1} algorithm now adapts the limit on concurrent requests"),
        ("done=set limit none", "the adaptive limit is turned off"),
        (
            "done=set k_percent",
            "a throttling client now sends at most {1} of what was recently accepted",
        ),
        ("done=set bound", "the service's bound is now {1}"),
        ("done=set important_percent", "{1} of the requests are now important"),
        ("done=set threads", "the number of the service's threads is now {1}"),
        ("done=set memory_mb", "the service now has {1} of memory"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    practice: include_str!("content/practice.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(new_run(setup)))
}

fn new_run(setup: &Setup) -> Running<PathNode<Shedder>, ShedSpec> {
    let config = Config::new(setup);
    let link = config.link_settings();
    let roster = Roster::new(&[('c', 1), ('s', config.layers)]);
    let warning = config.config_warning();
    Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning))
}
