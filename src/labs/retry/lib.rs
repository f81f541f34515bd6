//! Timeouts and retries: how long to wait for an answer, and whether to call again.
//!
//! Start reading in `protocol/mechanism.rs`, which decides whether to retry. The pauses and the budget are in
//! `src/kit/backoff.rs` and `src/kit/budget.rs`.
//!
//! A call may never be answered, so every caller needs a **timeout**. Many failures are transient, so a **retry** often
//! helps. Both take two lines of code, and both can bring a system down: a timeout that is too short wastes work that
//! is nearly done, and retries add load at the worst moment.
//!
//! # Example
//!
//! The database fails for two seconds. Users are not served, but the retry budget prevents a retry storm:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let lab = &faultline_retry::LAB;
//! let mut setup = Setup::new(lab, 1);
//! setup.set_param("arrivals", lab.param("arrivals").unwrap().read("constant")?)?;
//! let mut run = setup.start()?;
//!
//! run_until(&mut *run, Time::ZERO + Span::from_ms(400));
//! run.apply(&Input::Fault(NodeId::new('d', 1), "failing 100%".into())).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_ms(2_400));
//! assert_eq!(run.holds("serving"), Some(false));
//! run_until(&mut *run, Time::ZERO + Span::from_ms(2_401));
//! assert_eq!(run.holds("quiet"), Some(true)); // At most one call in ten is a retry.
//! # Ok::<(), String>(())
//! ```
//!
//! # How it works
//!
//! * A request has a **deadline**. The timeout of each call is min(call timeout, time left), and the caller sends that
//!   limit to the callee. A request that expires in a queue is dropped.
//! * After a failure, the caller checks that a retry can help (not after a 400), that a retry is safe (an *idempotency
//!   key* ensures this), and that attempts, time and **retry budget** remain.
//! * Then it waits. **Backoff** sets the longest wait: v = min(cap, base · 2ⁿ). **Jitter** sets how much of the wait is
//!   random:
//!
//! | jitter | wait |
//! |---|---|
//! | none | v |
//! | additive, as printed | v + U(0, 1 s) |
//! | equal | v/2 + U(0, v/2) |
//! | full | U(0, v) |
//! | decorrelated | min(cap, U(base, 3 · the previous wait)) |
//!
//! * If only the client retries, up to r times, a request causes at most r + 1 calls. If each of d callers in a chain
//!   retries, a request can cause (r + 1)^d calls.
//!
//! # The experiment from the AWS article
//!
//! N clients write the same row at once. One succeeds, and all others have to retry (scenario `one-row`). This command
//! plots the number of calls and the completion time against N, for each kind of jitter:
//!
//! ```sh
//! faultline run src/labs/retry/content/scenarios/one-row.txt --seeds 20 \
//!   --measure calls --measure 'start to answered' --across rate=10,20,40,80,120 \
//!   --versus 'backoff=none jitter=none' --versus jitter=none \
//!   --versus jitter=equal --versus jitter=decorrelated
//! ```
//!
//! On the page, *Run many seeds* offers the same experiment.
//!
//! # Assumptions
//!
//! * **Failures are local and short.** When everything fails, retries only add load. A retry budget limits this extra
//!   load.
//! * **The server recovers when its fault ends.** The server does not recover if retries keep it overloaded. This is a
//!   *metastable failure* (Bronson, Aghayev, Charapko and Zhu 2021), shown by the scenario `metastable`. It can be
//!   ended by sending deadlines, shortening the queue, serving the newest request first, reducing the load, or setting
//!   a retry budget **that is small enough**. At 280 requests per second, a budget of 10 % allows 308 calls per second,
//!   so a server that can answer 300 stays overloaded. A budget of 5 % allows 294, and the queue slowly drains. gRPC's
//!   retry throttling allows no retries while most calls fail, so the load stays at 280 calls per second.
//! * **The outcome is known.** After a timeout, the caller does not know whether the server did the work.
//!
//! # Invariants
//!
//! No caller makes more attempts than allowed, and with `retry_at=client` only the client retries. Each wait is within
//! its range. A request that cannot succeed is not retried, no server is called before its Retry-After, and no retry
//! exceeds the budget. No answer is accepted after the deadline, and no call is abandoned before its timeout. With
//! idempotency keys, no request is executed twice.
//!
//! # Differences from the sources
//!
//! * A deadline is sent as the time left, as in gRPC; the network latency is not subtracted.
//! * The ratio budget is Finagle's without token expiry: it starts with 10 tokens, and each request adds a fraction of
//!   a token, up to 100. AWS's retry quota and gRPC's throttling follow their specifications. Every caller has its own
//!   budget.
//! * With a replica, requests are reads, so it does no harm if both databases do the work.
//! * gRPC's pushback can also forbid a retry. Here pushback only delays a retry.
//! * The database keeps the last 4096 keys in memory, so a restart loses them. A real database should store them with
//!   the results.
//! * A hedged call is charged to the budget like a retry.
//! * Requests of class 1 have no time limit, which exposes alarms that were set for another purpose and are still
//!   pending. Requests of class 2 come from a worker thread, where the printed code cannot set an alarm.
//! * A process has one alarm (`signal.alarm`) and one alarm handler. The `alarm` command simulates other code in the
//!   process that also uses the alarm and the handler.
//!
//! # Variants
//!
//! `protocol/mechanism.rs` implements `corrected` and the mutations, using the kit's backoff and budget;
//! `protocol/retrier.rs` and `protocol/store.rs` connect it to the request path. `protocol/printed.rs` implements
//! `as-printed`, in which every caller wraps the course's `retry_with_exponential_backoff` in its `call_with_timeout`.
//! The flaws of these two functions are numbered RT-1 to RT-6 and TO-1 to TO-6 in `protocol/rules.txt`.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::path::{self, PathNode};
use faultline_kit::{Assumption, Definition, Lab, Promise, Recipients, Run, Running, Setup, Study};
use faultline_sim::{Roster, Span, World};

use protocol::config::Config;
use protocol::retrier::Retrier;
use protocol::{config, message, variants};
use spec::RetrySpec;

/// The timeouts and retries lab.
pub static LAB: Lab = Lab {
    id: "retry",
    title: "Timeouts and retries",
    section: "Fault isolation",
    tagline: "One request becomes three, then nine.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Retries multiply, and clients that fail together retry together.",
    params: config::PARAMS,
    beside_stage: &["rate", "attempts", "jitter", "budget"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::path::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "serving",
    promises: &[Promise::new("Start a retry storm that outlasts its cause", "serving")
        .with_failure_description("requests still fail, although every fault has ended")
        .outlasting_faults_by(Span::from_secs(3))
        .relying_on(Assumption::WithoutSettings("budget=none propagate=off"))],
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
        Recipients::all_except('d', &["alarm"]),
        Recipients::with_letter('d', &["timeout-error"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("metric=calls", "calls to the database"),
        ("node=c1", "Users | the client"),
        ("node=s1", "Service | the service"),
        ("node=s2", "Second service | the second service"),
        ("node=s3", "Third service | the third service"),
        ("node=d1", "Database | the database"),
        ("node=d2", "Replica | the replica"),
        ("budget=ratio", "share of calls"),
        ("budget=aws", "AWS token bucket"),
        ("budget=grpc", "gRPC throttling"),
        ("timeout-error", "{0} reports a timeout"),
        ("done=alarm", "another part of the program on {0} sets an alarm for {1}"),
        ("done=timeout-error", "the next request ends with a timeout inside {0}"),
        ("done=set attempts", "each request is now tried up to {1} times"),
        ("done=set attempts 1", "each request is now tried only once"),
        ("done=set attempts 0", "the number of attempts is now 0"),
        ("done=set backoff none", "retries no longer back off"),
        ("done=set backoff fixed", "the wait now stays the same from one retry to the next"),
        ("done=set backoff exponential", "the wait now doubles with each retry, without a limit"),
        ("done=set backoff capped", "the wait now doubles with each retry, up to a limit"),
        ("done=set jitter", "the waits before retries now have {1} jitter, a random part"),
        ("done=set jitter none", "the waits before retries no longer have a random part"),
        ("done=set base_ms", "the wait before the first retry is now based on {1}"),
        ("done=set timeout_ms 0", "the call timeout is turned off"),
        ("done=set timeout_percent", "each service's timeout is now {1} of its caller's"),
        ("done=set propagate on", "calls now carry their deadline"),
        ("done=set propagate off", "calls no longer carry their deadline"),
        ("done=set budget none", "no budget limits the retries any more"),
        ("done=set budget ratio", "a budget now limits retries to a share of the calls"),
        ("done=set budget aws", "a token bucket, as in the AWS SDK, now limits the retries"),
        ("done=set budget grpc", "throttling, as in gRPC, now limits the retries"),
        ("done=set budget_percent", "the share of retries that the budget allows is now {1}"),
        ("done=set hedge_ms", "a call without an answer after {1} is now sent a second time"),
        ("done=set hedge_ms 0", "slow calls are no longer sent a second time"),
        ("done=set pushback_ms", "a full database now asks callers to wait {1}"),
        ("done=set pushback_ms 0", "a full database no longer asks callers to wait"),
        ("done=set order", "the database now serves the {1} call first"),
        ("done=set threads", "the number of the database's threads is now {1}"),
        ("done=set queue", "the database's queue now has room for {1}"),
        ("done=set memory_mb", "the database now has {1} of memory"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    practice: include_str!("content/practice.txt"),
    notes: include_str!("content/notes.md"),
    studies: STUDIES,
    start,
    ..Lab::EMPTY
};

/// The two charts from the AWS article, computed from the same runs.
static STUDIES: &[Study] = &[
    JITTER_STUDY,
    Study {
        title: "Jitter: time until all writes are done",
        measure: "start to answered",
        ..JITTER_STUDY
    },
];

const JITTER_STUDY: Study = Study {
    title: "Jitter: calls by number of clients",
    scenario: "one-row",
    seeds: 20,
    versus: "backoff=none jitter=none; jitter=none; jitter=equal; jitter=decorrelated",
    across: "rate=10,20,40,80,120",
    measure: "calls",
    against: None,
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(new_run(setup)))
}

fn new_run(setup: &Setup) -> Running<PathNode<Retrier>, RetrySpec> {
    let config = Config::new(setup);
    let mut parts = vec![('c', 1)];
    if config.layers > 0 {
        parts.push(('s', config.layers));
    }

    parts.push(('d', 1 + u8::from(config.replica)));
    let link = config.link_settings();
    let warning = config.config_warning();
    let world = World::new(setup.seed, Roster::new(&parts), config, link);
    Running::new(world.with_config_warning(warning))
}
