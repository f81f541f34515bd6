//! Tests for conformance with the cited sources, the experiment from the AWS article, and retry amplification.

mod metastable;
mod picture;

use faultline_kit::backoff::{Backoff, BackoffPolicy, Jitter};
use faultline_kit::budget::{Budget, BudgetEvent, BudgetKind, RetryCost, TOKEN};
use faultline_kit::path::{Msg, PathNode};
use faultline_kit::{Run, Running, Setup};
use faultline_sim::{Input, NodeId, Span, Time};

use crate::protocol::retrier::Retrier;
use crate::spec::RetrySpec;
use crate::{LAB, new_run};

faultline_testkit::lab_tests!(crate::LAB);

const DATABASE: NodeId = crate::protocol::config::DATABASE;
const CLIENT: NodeId = NodeId::client(1);

fn backoff_policy_with(backoff: Backoff, jitter: Jitter) -> BackoffPolicy {
    BackoffPolicy { backoff, jitter, base: Span::from_ms(100), cap: Span::from_secs(2) }
}

// ---- "Exponential Backoff And Jitter", Brooker, AWS Architecture Blog 2015 ----

#[test]
fn aws_backoff_doubles_up_to_the_cap() {
    let capped = backoff_policy_with(Backoff::Capped, Jitter::None);
    let all: Vec<u64> = (0..7).map(|retry| capped.nominal_delay(retry).us() / 1_000).collect();
    assert_eq!(all, [100, 200, 400, 800, 1_600, 2_000, 2_000]);
    assert_eq!(capped.nominal_delay(400), Span::from_secs(2));
}

#[test]
fn minimum_delay_is_zero_with_full_jitter_and_halved_with_equal_jitter() {
    let delay_range =
        |jitter| backoff_policy_with(Backoff::Capped, jitter).delay_range(2, Span::ZERO);
    let ms = Span::from_ms;
    assert_eq!(delay_range(Jitter::Full), (ms(0), ms(400)));
    assert_eq!(delay_range(Jitter::Equal), (ms(200), ms(400)));
    assert_eq!(delay_range(Jitter::None), (ms(400), ms(400)));
}

#[test]
fn aws_decorrelated_jitter_depends_on_the_previous_delay_and_is_capped() {
    let decorrelated = backoff_policy_with(Backoff::Capped, Jitter::Decorrelated);
    let ms = Span::from_ms;
    assert_eq!(decorrelated.delay_range(0, Span::ZERO), (ms(100), ms(300)));
    assert_eq!(decorrelated.delay_range(5, ms(500)), (ms(100), ms(1_500)));
    assert_eq!(decorrelated.sample_delay(9, ms(2_000), 0.999), ms(2_000));
}

#[test]
fn sampled_delays_stay_within_the_jitter_range() {
    for jitter in [Jitter::None, Jitter::Additive, Jitter::Equal, Jitter::Full] {
        let waits = backoff_policy_with(Backoff::Capped, jitter);
        for n in 0..100 {
            let drawn = waits.sample_delay(n % 8, Span::ZERO, f64::from(n) / 100.0);
            let (least, most) = waits.delay_range(n % 8, Span::ZERO);
            assert!((least..=most).contains(&drawn), "{jitter:?}: {drawn}");
        }
    }
}

// ---- the retry quota of the AWS SDKs (SDK reference guide, "Retry behavior", standard mode) ----

const RETRY_EVENT: BudgetEvent = BudgetEvent::Retry { after_timeout: false };
const RETRY_AFTER_TIMEOUT_EVENT: BudgetEvent = BudgetEvent::Retry { after_timeout: true };
const SUCCESS_EVENT: BudgetEvent = BudgetEvent::Success(RetryCost::ZERO);

#[test]
fn aws_quota_allows_100_retries_or_50_after_timeouts() {
    for (retry, most) in [(RETRY_EVENT, 100), (RETRY_AFTER_TIMEOUT_EVENT, 50)] {
        let mut budget = Budget::new(BudgetKind::Aws, 0);
        assert_eq!((0..1_000).take_while(|_| budget.apply(retry).is_some()).count(), most);
    }
}

#[test]
fn aws_quota_is_replenished_by_successful_retries_and_first_attempts() {
    let mut budget = Budget::new(BudgetKind::Aws, 0);
    let cost_paid = budget.apply(RETRY_EVENT).unwrap();
    assert_eq!(budget.tokens(), 495 * TOKEN);
    budget.apply(BudgetEvent::Success(cost_paid));
    assert_eq!(budget.tokens(), 500 * TOKEN);
    budget.apply(RETRY_AFTER_TIMEOUT_EVENT).unwrap();
    budget.apply(SUCCESS_EVENT);
    assert_eq!(budget.tokens(), 491 * TOKEN);
}

// ---- gRPC A6, "Throttling Retry Attempts and Hedged RPCs" ----

#[test]
fn grpc_throttling_stops_retries_when_half_of_the_tokens_are_used() {
    let mut budget = Budget::new(BudgetKind::Grpc, 0);
    for _ in 0..4 {
        budget.apply(BudgetEvent::Failure);
        assert!(budget.apply(RETRY_EVENT).is_some());
    }

    budget.apply(BudgetEvent::Failure);
    assert_eq!(budget.tokens(), 5 * TOKEN);
    assert!(budget.apply(RETRY_EVENT).is_none());

    // One success adds a tenth of a token, which lifts the balance above half of the maximum.
    budget.apply(SUCCESS_EVENT);
    assert!(budget.apply(RETRY_EVENT).is_some());
    (0..50).for_each(|_| _ = budget.apply(BudgetEvent::Failure));
    assert_eq!(budget.tokens(), 0);
}

#[test]
fn grpc_throttling_counts_only_retryable_failures() {
    // gRPC's retry throttling ignores failures that cannot be retried. Its specification explains: "This avoids
    // conflating server failure with responses to malformed requests."
    let tokens = |keys: &str, pattern: &str, command: &str| {
        let mut run = new_run(&setup(
            1,
            &[("arrivals", "by-hand"), ("budget", "grpc"), ("keys", keys), ("attempts", "1")],
        ));
        run_for(&mut run, Span::from_ms(1));
        inject_fault(&mut run, pattern);
        run.apply(&Input::Command(CLIENT, command.into())).unwrap();
        run_for(&mut run, Span::from_secs(5));
        run.world().node(CLIENT).unwrap().mech.budget.tokens() / TOKEN
    };

    assert_eq!(tokens("on", "pattern S", "request invalid"), 10);
    assert_eq!(tokens("on", "pattern F", "request"), 9);
    assert_eq!(tokens("off", "pattern F", "request"), 10, "the request may have been executed");
}

#[test]
fn a_ratio_budget_allows_retries_for_a_tenth_of_the_requests() {
    let mut budget = Budget::new(BudgetKind::Ratio, 10);
    let mut made = 0;
    for _ in 0..1_000 {
        budget.apply(BudgetEvent::Request);
        made += u32::from(budget.apply(RETRY_EVENT).is_some());
    }
    assert_eq!(made, 110, "10 % of the calls, plus the 10 initial tokens");
}

#[test]
fn ignoring_the_retry_budget_violates_the_invariant_for_every_budget_type() {
    for budget in ["ratio", "aws", "grpc"] {
        let breaks = |variant: &str| {
            let mut setup = setup(1, &[("arrivals", "constant"), ("budget", budget)]);
            setup.set_variant(variant).unwrap();
            let mut run = new_run(&setup);
            run_for(&mut run, Span::from_ms(1));
            inject_fault(&mut run, "pattern F");
            run_for(&mut run, Span::from_secs(20));
            run.violations().iter().any(|broken| broken.invariant == "within-budget")
        };

        assert!(breaks("ignores-budget") && !breaks("corrected"), "{budget}");
    }
}

// ---- the course's code ----

#[test]
fn course_code_delays_have_little_jitter_and_grow_to_six_days() {
    let printed = BackoffPolicy {
        backoff: Backoff::Exponential,
        jitter: Jitter::Additive,
        base: Span::from_secs(1),
        cap: Span::from_secs(20),
    };

    assert_eq!(
        printed.delay_range(10, Span::ZERO),
        (Span::from_secs(1_024), Span::from_secs(1_025))
    );

    // Mean delay in milliseconds.
    let mean =
        |waits: BackoffPolicy, retry| waits.sample_delay(retry, Span::ZERO, 0.5).us() / 1_000;
    assert_eq!(mean(printed, 19), 524_288_500);
    assert_eq!((0..20).map(|retry| mean(printed, retry)).sum::<u64>(), 1_048_585_000);
    let short = BackoffPolicy { base: Span::from_ms(10), ..printed };
    assert_eq!([0, 1, 2].map(|retry| mean(short, retry)), [510, 520, 540]);
}

// ---- full simulations ----

pub fn setup(seed: u64, params: &[(&str, &str)]) -> Setup {
    let mut setup = Setup::new(&LAB, seed);
    for (name, text) in params {
        let value = LAB.param(name).unwrap().read(text).unwrap();
        setup.set_param(name, value).unwrap();
    }
    setup
}

pub type RetryRun = Running<PathNode<Retrier>, RetrySpec>;

pub fn run_for(run: &mut dyn Run, span: Span) {
    let end = run.now() + span;
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

fn inject_fault(run: &mut dyn Run, text: &str) {
    run.apply(&Input::Fault(DATABASE, text.into())).unwrap();
}

#[test]
fn arrival_times_do_not_depend_on_retry_jitter() {
    let arrival_times = |jitter| {
        let mut run = new_run(&setup(3, &[("arrivals", "poisson"), ("jitter", jitter)]));
        run_for(&mut run, Span::from_ms(1));
        inject_fault(&mut run, "pattern F");

        let mut moments = Vec::new();
        while run.now() < Time(10_000_000) && run.next_at().is_some() {
            let before = run.spec().flow().total.offered;
            run.skip();
            if run.spec().flow().total.offered > before {
                moments.push(run.now());
            }
        }

        assert!(run.spec().flow().again > 0, "no request was retried");
        moments
    };

    assert_eq!(arrival_times("none"), arrival_times("full"));
}

#[test]
fn the_serving_goal_holds_between_bursts_if_every_request_succeeds() {
    let burst = [("arrivals", "burst"), ("rate", "5"), ("layers", "0"), ("work_ms", "1")];
    let mut run = new_run(&setup(1, &[&burst[..], &[("work", "constant")]].concat()));
    run_for(&mut run, Span::from_secs(2));
    for _ in 0..1_000 {
        run_for(&mut run, Span::from_ms(2));
        assert_eq!(run.as_dyn().holds("serving"), Some(true), "{}", run.now());
    }
}

/// Sends one request to a failing database, using the course's code (the as-printed variant). Returns each rule that
/// fired, with its time.
fn rules_fired_by_printed_request(params: &[(&str, &str)]) -> Vec<(Time, &'static str)> {
    let mut setup = setup(1, &[params, &[("arrivals", "by-hand"), ("layers", "0")]].concat());
    setup.set_variant("as-printed").unwrap();
    let mut run = new_run(&setup);
    run_for(&mut run, Span::from_ms(1));
    inject_fault(&mut run, "pattern F");

    let mut steps = vec![run.apply(&Input::Command(CLIENT, "request".into())).unwrap()];
    steps.extend(std::iter::from_fn(|| run.step()));
    let fired =
        steps.iter().flat_map(|step| step.fired.iter().map(move |firing| (step.time, firing.rule)));
    fired.collect()
}

#[test]
fn deadline_alarm_in_the_course_code_interrupts_the_backoff_sleep() {
    // The first attempt fails immediately, and the sleep that follows exceeds the one-second deadline.
    let limit = [("deadline_ms", "1000"), ("timeout_ms", "0"), ("base_ms", "1000")];
    let fired = rules_fired_by_printed_request(&limit);
    let when = |rule: &str| -> Vec<Time> {
        fired.iter().filter(|(_, fired)| *fired == rule).map(|(time, _)| *time).collect()
    };
    assert_eq!(when("printed_call").len(), 1);
    assert_eq!(when("printed_wakes"), [when("send_request")[0] + Span::from_secs(1)]);
}

#[test]
fn a_fractional_timeout_raises_a_type_error_in_the_course_code() {
    let times = |timeout: &str, rule: &str| {
        let fired =
            rules_fired_by_printed_request(&[("deadline_ms", "60000"), ("timeout_ms", timeout)]);
        fired.iter().filter(|(_, fired)| *fired == rule).count()
    };
    assert_eq!((times("500", "printed_type_error"), times("500", "printed_call")), (4, 0));
    assert_eq!((times("5000", "printed_type_error"), times("5000", "printed_call")), (0, 4));
}

#[test]
fn backoff_cap_also_applies_to_fixed_delays() {
    let params =
        [("arrivals", "by-hand"), ("layers", "0"), ("backoff", "fixed"), ("jitter", "none")];
    let long = [("base_ms", "5000"), ("deadline_ms", "60000"), ("budget", "none")];
    let mut run = new_run(&setup(1, &[&params[..], &long].concat()));
    run_for(&mut run, Span::from_ms(1));
    inject_fault(&mut run, "pattern F");
    run.apply(&Input::Command(CLIENT, "request".into())).unwrap();
    run_for(&mut run, Span::from_secs(30));
    assert!(run.spec().flow().again > 0 && run.violations().is_empty(), "{:?}", run.violations());
}

#[test]
fn propagated_deadline_never_exceeds_the_caller_deadline() {
    let mut run = new_run(&setup(1, &[("arrivals", "by-hand"), ("layers", "2")]));
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Command(CLIENT, "request".into())).unwrap();

    let mut sent_limits = Vec::new();
    let mut has_events = true;
    while has_events {
        let requests = run.world().last_sent().filter_map(|(flight, msg)| match msg {
            Msg::Request(request) => {
                Some((flight.to, request.left.expect("deadlines are propagated")))
            }
            _ => None,
        });
        sent_limits.extend(requests);
        has_events = run.skip();
    }

    let s1 = NodeId::new('s', 1);
    let s2 = NodeId::new('s', 2);
    assert_eq!(sent_limits.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [s1, s2, DATABASE]);
    assert!(sent_limits[0].1 <= Span::from_secs(1), "its own timeout is shorter than the deadline");

    // The nodes do not know the network latency and do not subtract it from the time left, so two consecutive time
    // limits can be equal.
    assert!(sent_limits.is_sorted_by(|one, next| one.1 >= next.1), "{sent_limits:?}");
}

/// Pauses the database, and counts the services that are still working after the client has timed out.
#[test]
fn shorter_inner_timeouts_prevent_work_for_callers_that_gave_up() {
    let at_work = |percent: &str| {
        let params = [("arrivals", "by-hand"), ("layers", "2"), ("attempts", "1")];
        let alone = [("propagate", "off"), ("timeout_percent", percent)];
        let mut run = new_run(&setup(1, &[&params[..], &alone].concat()));
        run_for(&mut run, Span::from_ms(1));
        run.apply(&Input::Command(CLIENT, "request".into())).unwrap();
        run.apply(&Input::Pause(DATABASE)).unwrap();
        run_for(&mut run, Span::from_ms(1_100));
        let jobs = |service| run.world().node(NodeId::new('s', service)).unwrap().jobs.len();
        jobs(1) + jobs(2)
    };

    assert_eq!((at_work("50"), at_work("200")), (0, 2));
}

#[test]
fn retries_at_every_layer_multiply_the_database_calls() {
    for (layers, calls) in [(0, 4), (1, 16), (2, 64), (3, 256)] {
        let layers = layers.to_string();
        let mut run = new_run(&setup(
            1,
            &[
                ("arrivals", "by-hand"),
                ("layers", &layers),
                ("retry_at", "each-layer"),
                ("base_ms", "1"),
                ("deadline_ms", "600000"),
                ("timeout_ms", "0"),
                ("budget", "none"),
            ],
        ));

        run_for(&mut run, Span::from_ms(10));
        inject_fault(&mut run, "pattern F");
        run.apply(&Input::Command(CLIENT, "request".into())).unwrap();
        run_for(&mut run, Span::from_secs(60));
        assert_eq!(run.spec().flow().total.reached, calls, "{layers} intermediate services");
    }
}

/// Runs fifty clients that all write the same row. Returns the number of calls and the completion time, each summed
/// over five seeds.
fn run_contention_experiment(backoff: &str, jitter: &str) -> (u64, Time) {
    let mut calls = 0;
    let mut end = 0;

    for seed in 0..5 {
        let mut run = new_run(&setup(
            seed,
            &[
                ("arrivals", "batch"),
                ("rate", "50"),
                ("layers", "0"),
                ("writes", "contended"),
                ("attempts", "250"),
                ("backoff", backoff),
                ("jitter", jitter),
                ("base_ms", "5"),
                ("cap_ms", "2000"),
                ("budget", "none"),
                ("deadline_ms", "600000"),
                ("timeout_ms", "0"),
                ("threads", "1000"),
                ("work", "constant"),
                ("work_ms", "10"),
                ("latency_ms", "10"),
                ("latency_percent", "20"),
            ],
        ));

        while run.next_at().is_some() && run.spec().flow().total.good < 50 {
            run.skip();
        }
        assert_eq!(run.spec().flow().total.good, 50, "{backoff} {jitter}");
        calls += run.spec().flow().total.reached;
        end += run.now().0;
    }
    (calls, Time(end))
}

#[test]
fn jitter_reduces_calls_and_completion_time_in_the_aws_contention_experiment() {
    let (none, _) = run_contention_experiment("none", "none");
    let (exponential, long) = run_contention_experiment("capped", "none");
    let (equal, _) = run_contention_experiment("capped", "equal");
    let (full, short) = run_contention_experiment("capped", "full");
    let (decorrelated, _) = run_contention_experiment("capped", "decorrelated");
    assert!(none > exponential, "{none} {exponential}");
    assert!(exponential > equal, "{exponential} {equal}");
    assert!(exponential > full && exponential > decorrelated, "{full} {decorrelated}");

    // As in the article, jitter saves much of the work and most of the time.
    assert!(2 * none > 3 * full && equal > full, "{none} {equal} {full}");
    assert!(long.0 > 5 * short.0, "{long} {short}");
}

// ---- rejected requests ----

#[test]
fn database_queue_length_is_bounded_by_available_memory() {
    let accepted = |memory: &str| {
        let params = [
            ("arrivals", "by-hand"),
            ("layers", "0"),
            ("work", "constant"),
            ("queue", "1000"),
            ("memory_mb", memory),
        ];

        let mut run = new_run(&setup(1, &params));
        run_for(&mut run, Span::from_ms(1));
        run.apply(&Input::Command(CLIENT, "batch 400".into())).unwrap();
        run_for(&mut run, Span::from_ms(3));
        run.world().node(DATABASE).unwrap().jobs.len()
    };

    // A request takes 64 kB.
    assert_eq!((accepted("16"), accepted("640")), (250, 400));
}

// ---- dropped requests ----

/// Sends two requests at once to a database that has one thread and a constant work time. Returns the number of
/// requests served.
fn serve_two_requests(work_ms: &str, attempts: &str) -> u64 {
    let mut run = new_run(&setup(
        1,
        &[
            ("arrivals", "by-hand"),
            ("layers", "0"),
            ("threads", "1"),
            ("work", "constant"),
            ("work_ms", work_ms),
            ("attempts", attempts),
            ("timeout_ms", "500"),
        ],
    ));

    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Command(CLIENT, "batch 2".into())).unwrap();
    run_for(&mut run, Span::from_secs(5));
    run.spec().flow().total.good
}

#[test]
fn an_expired_call_is_retried_within_the_deadline() {
    // The second request spends 400 ms of its 500 ms call timeout in the queue. The call expires, but the request's
    // deadline of two seconds leaves time for a retry.
    assert_eq!(serve_two_requests("400", "4"), 2);
    assert_eq!(serve_two_requests("400", "1"), 1);
}

#[test]
fn slow_request_is_not_dropped_while_half_the_timeout_remains() {
    // The database estimates that the work needs up to 600 ms (three times the work time), which exceeds the 500 ms
    // call timeout. The queued request is still served, because more than half of the timeout remains.
    assert_eq!(serve_two_requests("200", "1"), 2);
}

// ---- hedges ----

#[test]
fn hedging_to_a_replica_reduces_latency_when_the_database_is_slow() {
    let slow_users = |replica: &str| {
        let mut run = new_run(&setup(
            3,
            &[
                ("layers", "0"),
                ("budget", "none"),
                ("timeout_ms", "0"),
                ("hedge_ms", "60"),
                ("threads", "50"),
                ("replica", replica),
            ],
        ));

        run_for(&mut run, Span::from_ms(1));
        inject_fault(&mut run, "slow 500ms");
        run_for(&mut run, Span::from_secs(20));
        let waits = run.world().node(CLIENT).unwrap().waits.served;
        (waits[..5].iter().sum::<u32>(), waits[5..].iter().sum::<u32>())
    };

    let (quick, slow) = slow_users("off");
    assert!(quick == 0 && slow > 200, "{quick} {slow}");
    let (quick, slow) = slow_users("on");
    assert!(quick > 350 && slow < 5, "{quick} {slow}");
}

#[test]
fn hedging_reduces_tail_latency() {
    let slow = |hedge: &str| {
        let mut run = new_run(&setup(
            3,
            &[
                ("layers", "0"),
                ("work", "lognormal"),
                ("work_ms", "40"),
                ("threads", "30"),
                ("budget_percent", "30"),
                ("deadline_ms", "5000"),
                ("timeout_ms", "0"),
                ("hedge_ms", hedge),
            ],
        ));

        run_for(&mut run, Span::from_secs(100));
        let waits = run.world().node(CLIENT).unwrap().waits.served;
        waits[2..].iter().sum::<u32>()
    };

    let without = slow("0");
    let with = slow("60");
    assert!(with * 2 < without, "slower than 200 ms: {with} with, {without} without");
}

// ---- rule and witness tables ----

#[test]
fn every_course_code_flaw_has_a_dedicated_rule_and_a_witness() {
    let rules = LAB.rulebook().rules;
    let as_printed = LAB.variant("as-printed").unwrap();
    for kind in ["RT", "TO"] {
        for number in 1..=6 {
            let flaw = format!("{kind}-{number}");
            let own = |rule: &&faultline_kit::RuleText| {
                rule.name.starts_with("printed_") && rule.cite.starts_with(&format!("{flaw}, "))
            };
            assert_eq!(rules.iter().filter(own).count(), 1, "{flaw}");
            assert!(as_printed.witnesses.iter().any(|witness| witness.flaw == flaw), "{flaw}");
        }
    }
}

#[test]
fn the_error_for_an_unknown_fault_lists_every_fault() {
    let parse = str::parse::<faultline_kit::path::message::Fault<crate::protocol::message::Fault>>;
    let Err(error) = parse("melt") else { panic!("`melt` is not a fault") };
    let faults =
        ["slow 1s", "failing 50%", "pattern FS", "capacity 50%", "drop 12", "delay 12 500ms"];
    for fault in faults.into_iter().chain(["timeout-error"]) {
        assert!(parse(fault).is_ok(), "{fault}");
        let name = fault.split_once(' ').map_or(fault, |(name, _)| name);
        assert!(error.contains(name), "{name} is missing from: {error}");
    }
}
