//! Circuit breaker: stop calling a service that keeps failing.
//!
//! Start reading in `src/kit/breaker`, the state machine that opens and closes. `protocol/guard.rs` puts it in front of
//! the service.
//!
//! A call to an unresponsive service blocks a thread until it times out. When many calls wait, the caller runs out of
//! threads, and its own callers fail as well. A **circuit breaker** (Nygard, *Release It!*) monitors the calls. If too
//! many fail, it *opens* and rejects all calls immediately for a while. That protects both sides: the callers keep
//! their threads, and the service gets time to recover.
//!
//! # Example
//!
//! Every call to the service fails, so the breaker opens:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let lab = &faultline_breaker::LAB;
//! let mut setup = Setup::new(lab, 1);
//! setup.set_param("arrivals", lab.param("arrivals").unwrap().read("by-hand")?)?;
//! let mut run = setup.start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_ms(1));
//! run.apply(&Input::Fault(NodeId::new('s', 1), "failing 100%".into())).unwrap();
//! run.apply(&Input::Command(NodeId::client(1), "batch 10".into())).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_ms(901));
//! assert_eq!(run.holds("open"), Some(true));
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! ```text
//!            failure rate or slow-call rate too high
//!   CLOSED ──────────────────────────▶ OPEN ◀────────┐
//!     ▲                                  │ the wait   │ the probes failed
//!     │ the probes succeeded             ▼ is over    │
//!     └───────────────────────────── HALF OPEN ───────┘
//! ```
//!
//! * **Closed**: every call goes through, and its result is counted in a *window*: the last N calls, or the calls of
//!   the last N seconds. Once the window holds a minimum number of calls, the breaker opens when the failure rate or
//!   the slow-call rate reaches its threshold.
//! * **Open**: every call is rejected, until now > opened_at + wait.
//! * **Half-open**: P calls are permitted as probes; all others are rejected. After min(minimum, P) results, their
//!   failure and slow-call rates decide whether the breaker closes or reopens.
//!
//! Every state change starts a new **generation**. A call carries the generation that admitted it. Results from earlier
//! generations are ignored, because those results say nothing about the service's current health.
//!
//! # Combining retries with a breaker
//!
//! Callers often use both, and it matters which one wraps the other (`outermost`):
//!
//! | outermost | the breaker counts | while it is open |
//! |---|---|---|
//! | retries (resilience4j's default) | every attempt | a request is rejected once, which ends its retries |
//! | breaker | each request once, however many attempts it takes | new requests are rejected; retries in progress continue |
//!
//! With the retries outermost, a rejected call is an error like any other. If it is retried too (`retry_rejected`), the
//! retries hammer the open breaker, and users wait longer for the same error.
//!
//! # Assumptions
//!
//! * **A failure is the service's fault.** A client error (a 400) is not counted. A rejection by a full queue counts as
//!   a failure, although nothing is broken (`more-than-it-can-take`).
//! * **Calls end.** The timeout is inside the breaker, so a call that hangs counts as a failure. The printed code has
//!   no timeout (CB-10).
//! * **The callee is a single service.** A breaker in front of many servers also rejects calls to the healthy ones.
//!
//! # Invariants
//!
//! An open breaker lets no call through. A half-open breaker has at most P calls in progress and never loses a permit.
//! The breaker stays open for the whole wait, and no longer.
//!
//! # Differences from the sources
//!
//! * The windows, the strict comparisons and the evaluation of probes follow resilience4j. A count-based window that is
//!   smaller than the minimum number of calls is evaluated as soon as the window is full. A half-open breaker decides
//!   early if that minimum is smaller than the number of permits.
//! * Generations come from gobreaker. resilience4j has no generations, so it counts a late result in whatever state the
//!   breaker has reached by then, including half-open.
//! * `in-a-row` follows gobreaker and the course: the first failed probe reopens the breaker, regardless of the other
//!   probes. By default gobreaker opens after more than five failures, which is `size=6`.
//! * By default, a half-open resilience4j breaker waits forever for lost probes. Here the call timeout releases every
//!   permit.
//! * With `half_opens=lazily`, the breaker notices the end of its wait at the next call.
//!
//! # Variants
//!
//! The kit's breaker is `corrected`, `protocol/mutations.rs` adds the bugs, and `protocol/retries.rs` adds the retries.
//! `protocol/printed.rs` implements `as-printed`, the course's class, whose flaws are numbered CB-1 to CB-10 in
//! `protocol/rules.txt`. `protocol/guard.rs` and `protocol/printed_guard.rs` connect them to the gateway.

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
use protocol::guard::BreakerGuard;
use protocol::{config, message, variants};
use spec::BreakerSpec;

/// The circuit breaker lab.
pub static LAB: Lab = Lab {
    id: "breaker",
    title: "Circuit breaker",
    section: "Fault isolation",
    tagline: "Stop calling a service that keeps failing.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Stop calling a service that keeps failing. Count the failure rate, not failures in a row.",
    params: config::PARAMS,
    beside_stage: &["rate", "failure_percent", "size"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::path::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "serving",
    promises: &[Promise::new("Make the breaker reject calls to a healthy service", "not open")
        .with_failure_description("the breaker is open, and rejects calls")
        .outlasting_faults_by(Span::from_ms(500))
        .with_actions(&["slow", "failing", "capacity"])],
    commands: &[
        path::REQUEST,
        path::REQUEST_INVALID,
        path::BATCH,
        path::MEND,
        Definition { ..message::Command::DEFINITIONS[0] },
    ],
    faults: &[
        path::SLOW,
        path::FAILING,
        path::PATTERN,
        path::CAPACITY,
        path::DROP,
        path::DELAY,
        Definition { ..message::Fault::DEFINITIONS[0] },
    ],
    targets: &[
        path::CLIENT_RECIPIENTS,
        path::SERVER_RECIPIENTS,
        Recipients::with_letter('g', &["cancel", "clock-back"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=c1", "Users | the client"),
        ("node=g1", "Gateway | the gateway"),
        ("node=s1", "Service | the service"),
        ("node=s2", "Second service | the second service"),
        ("node=s3", "Third service | the third service"),
        ("window=in-a-row", "failures in a row"),
        ("window=count", "the last calls"),
        ("window=time", "the last seconds"),
        ("done=cancel", "{0} cancels all calls in progress"),
        ("done=set window in-a-row", "the breaker now counts failures in a row"),
        ("done=set window count", "the breaker now judges the failure rate of the latest calls"),
        ("done=set window time", "the breaker now judges the failure rate of the last seconds"),
        ("done=set size", "the size of the breaker's window is now {1}"),
        ("done=set minimum", "the breaker now needs {1} before it judges the failure rate"),
        ("done=set slow_percent", "the threshold for the share of slow calls is now {1}"),
        ("done=set slow_ms", "a call now counts as slow after {1}"),
        ("done=set open_ms", "once open, the breaker now waits {1} before its next trial"),
        ("done=set open_grows on", "the breaker now stays open longer after each failed trial"),
        (
            "done=set open_grows off",
            "the breaker now stays open for the same time after each failed trial",
        ),
        ("done=set permits", "the half-open breaker now permits {1} as a trial"),
        ("done=set attempts", "the gateway now tries each request up to {1} times"),
        ("done=set attempts 1", "the gateway now tries each request only once"),
        ("done=set retry_ms", "the gateway now waits {1} before a retry"),
        ("done=set retry_rejected on", "calls that the breaker rejects may now be retried"),
        ("done=set retry_rejected off", "calls that the breaker rejects are no longer retried"),
        ("done=set threads", "the number of the service's threads is now {1}"),
        ("done=set queue", "the service's queue now has room for {1}"),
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
    Ok(Box::new(build_simulation(setup)))
}

fn build_simulation(setup: &Setup) -> Running<PathNode<BreakerGuard>, BreakerSpec> {
    let config = Config::new(setup);
    let roster = Roster::new(&[('c', 1), ('g', 1), ('s', config.layers)]);
    let link = config.link_settings();
    let warning = config.warning();
    Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning))
}
