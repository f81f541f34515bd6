//! Tests for conformance with resilience4j, Hystrix and gobreaker, and for the flaws of the course's code.

mod picture;

use std::panic::Location;
use std::path::Path;

use faultline_kit::breaker::{
    Admission, Breaker, CallOutcome, Decision, Settings, State, Ticket, WindowKind,
};
use faultline_kit::{Run, Setup};
use faultline_sim::{Input, NodeId, Panel, Span, Time};

use crate::protocol::guard::{GATEWAY, SERVICE};
use crate::protocol::printed::{AsPrintedBreaker, StateKind, WallTime};
use crate::{LAB, build_simulation};

faultline_testkit::lab_tests!(crate::LAB);

const SETTINGS: Settings = Settings {
    window: WindowKind::Count,
    size: 10,
    minimum: 10,
    failure_percent: 50,
    slow_percent: 100,
    slow_after: Span::from_secs(60),
    open_for: Span::from_secs(60),
    grows: false,
    permits: 10,
};

fn at_ms(ms: u64) -> Time {
    Time(ms * 1_000)
}

fn try_admit(breaker: &mut Breaker, ms: u64, settings: &Settings) -> Option<Ticket> {
    match breaker.admit(at_ms(ms), settings) {
        Admission::Admitted(ticket) => Some(ticket),
        Admission::Open(_) | Admission::NoPermit => None,
    }
}

/// Admits a call and records its result.
fn make_call(breaker: &mut Breaker, ms: u64, result: CallOutcome, settings: &Settings) -> Decision {
    let ticket = try_admit(breaker, ms, settings).expect("the call is admitted");
    breaker.record(at_ms(ms), ticket, result, Span::ZERO, settings)
}

fn make_failing_calls(breaker: &mut Breaker, ms: u64, times: u32, settings: &Settings) {
    for _ in 0..times {
        make_call(breaker, ms, CallOutcome::Failure, settings);
    }
}

fn is_open(breaker: &Breaker) -> bool {
    matches!(breaker.state, State::Open { .. })
}

/// Returns a breaker that opened at time zero.
fn open_breaker(settings: &Settings) -> Breaker {
    let mut breaker = Breaker::new(settings);
    while !is_open(&breaker) {
        make_failing_calls(&mut breaker, 0, 1, settings);
    }
    breaker
}

/// Makes one call for each letter of `pattern`, and returns the reason and the deciding line of the rule's last firing.
fn last_firing(rule: &str, window: &str, pattern: &str) -> (String, &'static Location<'static>) {
    let params = [("arrivals", "by-hand"), ("window", window), ("size", "10"), ("work_ms", "1")];
    let mut run = build_simulation(&setup_with_params(&params));
    let mut last = None;
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Fault(SERVICE, format!("pattern {pattern}"))).unwrap();

    for _ in pattern.chars() {
        run.apply(&Input::Command(NodeId::client(1), "request".into())).unwrap();
        let end = run.now() + Span::from_ms(100);
        while run.next_at().is_some_and(|at| at <= end) {
            let step = run.step().unwrap();
            if let Some(index) = step.fired.iter().position(|firing| firing.rule == rule) {
                last = Some((step.fired[index].because.clone(), run.deciding_lines()[index]));
            }
        }
    }

    last.expect("the rule fires")
}

#[test]
fn a_trip_marks_the_threshold_test_that_caused_it() {
    for (rule, window, test) in [
        ("trip_failures", "count", "if rates.failed_at_least("),
        ("trip_in_a_row", "in-a-row", "if failures >= settings.size"),
    ] {
        let (_, marked) = last_firing(rule, window, "FFFFFFFFFF");
        let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
        let source = std::fs::read_to_string(workspace.join(marked.file())).unwrap();
        let mut nearby = source.lines().skip(marked.line() as usize - 3).take(5);
        assert!(nearby.any(|line| line.contains(test)), "{rule} marks {marked}");
    }
}

#[test]
fn explanation_for_staying_closed_gives_the_failure_rate_and_threshold() {
    let explain = |window, failures, successes| {
        let pattern = "S".repeat(successes) + &"F".repeat(failures);
        last_firing("record_failure", window, &pattern).0
    };
    let last = "4 of the last 10 calls failed (40 %), and 50 % would open it";
    assert_eq!(explain("count", 4, 6), last);

    let lately = "12 of 40 calls in the last 10 s failed (30 %), and 50 % would open it";
    assert_eq!(explain("time", 12, 28), lately);
    let few = "there are 3 calls in its window, and it needs 10 to decide";
    assert_eq!(explain("time", 3, 0), few);
    let in_a_row = "its count of failures in a row is 9, and 10 would open it";
    assert_eq!(explain("in-a-row", 9, 1), in_a_row);
}

// ---- resilience4j, https://resilience4j.readme.io/docs/circuitbreaker ----

#[test]
fn resilience4j_stays_closed_until_the_minimum_number_of_calls() {
    let mut breaker = Breaker::new(&SETTINGS);
    make_failing_calls(&mut breaker, 0, 9, &SETTINGS);
    assert_eq!(breaker.state, State::Closed);
    make_failing_calls(&mut breaker, 0, 1, &SETTINGS);
    assert!(is_open(&breaker));
}

#[test]
fn resilience4j_opens_when_the_failure_rate_equals_the_threshold() {
    let mut breaker = Breaker::new(&SETTINGS);
    for _ in 0..5 {
        make_call(&mut breaker, 0, CallOutcome::Success, &SETTINGS);
    }
    make_failing_calls(&mut breaker, 0, 4, &SETTINGS);
    assert_eq!(breaker.state, State::Closed);

    let decision = make_call(&mut breaker, 0, CallOutcome::Failure, &SETTINGS);
    assert!(
        matches!(decision, Decision::TooManyFailed(rates) if (rates.failed, rates.calls) == (5, 10))
    );
}

#[test]
fn resilience4j_full_count_window_evicts_the_oldest_call() {
    let mut breaker = Breaker::new(&SETTINGS);
    make_failing_calls(&mut breaker, 0, 4, &SETTINGS);
    for _ in 0..10 {
        make_call(&mut breaker, 0, CallOutcome::Success, &SETTINGS);
    }
    assert_eq!(breaker.window.last_rates().failed, 0);
    make_failing_calls(&mut breaker, 0, 4, &SETTINGS);
    assert_eq!((breaker.window.last_rates().calls, breaker.state), (10, State::Closed));
}

#[test]
fn resilience4j_minimum_call_count_is_capped_at_the_window_size() {
    let settings = Settings { size: 4, minimum: 100, ..SETTINGS };
    let mut breaker = Breaker::new(&settings);
    make_failing_calls(&mut breaker, 0, 3, &settings);
    assert_eq!(breaker.state, State::Closed);
    make_failing_calls(&mut breaker, 0, 1, &settings);
    assert!(is_open(&breaker));
}

#[test]
fn resilience4j_time_window_covers_the_current_and_preceding_seconds() {
    let settings = Settings { window: WindowKind::Time, size: 10, ..SETTINGS };
    let mut breaker = Breaker::new(&settings);
    make_failing_calls(&mut breaker, 500, 9, &settings);

    // The failures in the first second stay in the window until the end of the tenth second.
    assert_eq!(breaker.window.rates(at_ms(9_999), &settings).failed, 9);
    assert_eq!(breaker.window.rates(at_ms(10_000), &settings).failed, 0);
    make_failing_calls(&mut breaker, 10_000, 9, &settings);
    assert_eq!(breaker.state, State::Closed);
    make_failing_calls(&mut breaker, 19_999, 1, &settings);
    assert!(is_open(&breaker));
}

#[test]
fn resilience4j_counts_calls_as_slow_only_above_the_duration_threshold() {
    let settings = Settings { slow_after: Span::from_ms(100), ..SETTINGS };
    let run = |took: Span| {
        let mut breaker = Breaker::new(&settings);
        for _ in 0..10 {
            let ticket = try_admit(&mut breaker, 0, &settings).unwrap();
            breaker.record(at_ms(0), ticket, CallOutcome::Success, took, &settings);
        }
        is_open(&breaker)
    };
    assert!(!run(Span::from_ms(100)));
    assert!(run(Span(100_001)));
}

#[test]
fn resilience4j_and_hystrix_still_reject_calls_at_exactly_the_open_timeout() {
    let mut breaker = open_breaker(&SETTINGS);
    assert_eq!(breaker.admit(at_ms(60_000), &SETTINGS), Admission::Open(Span::ZERO));
    assert!(matches!(breaker.admit(Time(60_000_001), &SETTINGS), Admission::Admitted(_)));
}

#[test]
fn resilience4j_half_open_evaluates_all_probes_together() {
    for (failures, opens) in [(4, false), (5, true), (10, true)] {
        let mut breaker = open_breaker(&SETTINGS);
        let tickets: Vec<Ticket> =
            (0..10).map(|_| try_admit(&mut breaker, 60_001, &SETTINGS).unwrap()).collect();
        assert_eq!(breaker.admit(at_ms(60_001), &SETTINGS), Admission::NoPermit);

        for (n, ticket) in tickets.into_iter().enumerate() {
            assert!(matches!(breaker.state, State::HalfOpen(_)));
            let result = if n < failures { CallOutcome::Failure } else { CallOutcome::Success };
            breaker.record(at_ms(60_002), ticket, result, Span::ZERO, &SETTINGS);
        }

        assert_eq!(is_open(&breaker), opens, "{failures} failures");
        assert_eq!(breaker.state == State::Closed, !opens);
    }
}

/// Follows `CircuitBreakerMetrics.forHalfOpen` in resilience4j 2. A half-open breaker uses a window of `permitted`
/// calls, which is evaluated once it has min(`minimumNumberOfCalls`, `permitted`) results.
#[test]
fn resilience4j_leaves_half_open_after_minimum_calls_or_all_probes_complete() {
    for (minimum, permits, needed) in [(2, 5, 2), (5, 5, 5), (10, 3, 3)] {
        for result in [CallOutcome::Success, CallOutcome::Failure] {
            let settings = Settings { minimum, permits, ..SETTINGS };
            let mut breaker = open_breaker(&settings);
            let tickets: Vec<Ticket> =
                (0..permits).map(|_| try_admit(&mut breaker, 60_001, &settings).unwrap()).collect();
            for (back, ticket) in (1..).zip(tickets) {
                breaker.record(at_ms(60_002), ticket, result, Span::ZERO, &settings);
                let decided = !matches!(breaker.state, State::HalfOpen(_));
                assert_eq!(decided, back >= needed, "{back} of {permits}, at least {minimum}");
            }

            assert_eq!(breaker.state == State::Closed, result == CallOutcome::Success);
        }
    }
}

#[test]
fn resilience4j_ignored_error_releases_the_permit_and_is_not_counted() {
    let settings = Settings { permits: 1, ..SETTINGS };
    let mut breaker = open_breaker(&settings);
    for _ in 0..3 {
        assert_eq!(
            make_call(&mut breaker, 60_001, CallOutcome::Ignored, &settings),
            Decision::Ignored
        );
    }

    assert_eq!(
        make_call(&mut breaker, 60_001, CallOutcome::Success, &settings),
        Decision::ProbesSucceeded
    );

    for _ in 0..100 {
        assert_eq!(
            make_call(&mut breaker, 60_002, CallOutcome::Ignored, &settings),
            Decision::Ignored
        );
    }
    assert_eq!(breaker.window.last_rates().calls, 0);
}

#[test]
fn resilience4j_open_timeout_doubles_on_reopening_and_resets_on_closing() {
    let settings = Settings { grows: true, permits: 1, open_for: Span::from_secs(1), ..SETTINGS };
    let mut breaker = open_breaker(&settings);
    let mut now = 0;
    for expected in [1, 2, 4, 8, 16, 16] {
        let State::Open { wait, .. } = breaker.state else { panic!("the breaker should be open") };
        assert_eq!(wait, Span::from_secs(expected));
        now += expected * 1_000 + 1;
        make_call(&mut breaker, now, CallOutcome::Failure, &settings);
    }

    now += 16_001;
    make_call(&mut breaker, now, CallOutcome::Success, &settings);
    assert_eq!(breaker.state, State::Closed);

    make_failing_calls(&mut breaker, now, 10, &settings);
    let State::Open { wait, .. } = breaker.state else { panic!("the breaker should be open") };
    assert_eq!(wait, Span::from_secs(1));
}

// ---- Hystrix, https://github.com/Netflix/Hystrix/wiki/Configuration ----

#[test]
fn hystrix_stays_closed_below_the_volume_threshold() {
    let settings = Settings { window: WindowKind::Time, size: 10, minimum: 20, ..SETTINGS };
    let mut breaker = Breaker::new(&settings);
    make_failing_calls(&mut breaker, 0, 19, &settings);
    assert_eq!(breaker.state, State::Closed);
    make_failing_calls(&mut breaker, 9_000, 1, &settings);
    assert!(is_open(&breaker));
}

#[test]
fn hystrix_admits_one_trial_call_after_the_sleep_window() {
    let settings = Settings { permits: 1, open_for: Span::from_secs(5), ..SETTINGS };
    let mut breaker = open_breaker(&settings);
    assert!(try_admit(&mut breaker, 4_999, &settings).is_none());
    let test = try_admit(&mut breaker, 5_001, &settings).expect("the single probe is admitted");
    assert!(try_admit(&mut breaker, 5_001, &settings).is_none());
    // The test call fails, so the sleep window restarts.
    breaker.record(at_ms(5_100), test, CallOutcome::Failure, Span::ZERO, &settings);
    assert!(try_admit(&mut breaker, 10_100, &settings).is_none());
    assert!(try_admit(&mut breaker, 10_101, &settings).is_some());
}

// ---- gobreaker, https://github.com/sony/gobreaker (afterRequest) ----

#[test]
fn gobreaker_ignores_results_from_an_earlier_generation() {
    let settings = Settings { permits: 1, ..SETTINGS };
    for result in [CallOutcome::Success, CallOutcome::Failure, CallOutcome::Ignored] {
        let mut breaker = Breaker::new(&settings);
        let early = try_admit(&mut breaker, 0, &settings).unwrap();
        make_failing_calls(&mut breaker, 0, 10, &settings);

        let before = breaker.state;
        assert_eq!(breaker.record(at_ms(1), early, result, Span::ZERO, &settings), Decision::Stale);
        assert_eq!(breaker.state, before);

        // The stale result is also ignored while the breaker is half-open, when it could be mistaken for the result of
        // a probe.
        let probe = try_admit(&mut breaker, 60_001, &settings).unwrap();
        let before = breaker.state;
        breaker.record(at_ms(60_002), early, result, Span::ZERO, &settings);
        assert_eq!(breaker.state, before);
        breaker.record(at_ms(60_003), probe, CallOutcome::Success, Span::ZERO, &settings);
        assert_eq!(breaker.state, State::Closed);
    }
}

/// Settings that match gobreaker's default, which opens when `ConsecutiveFailures > 5`.
const GOBREAKER_SETTINGS: Settings =
    Settings { window: WindowKind::InARow, size: 6, permits: 3, ..SETTINGS };

#[test]
fn gobreaker_opens_only_after_six_consecutive_failures() {
    let mut breaker = Breaker::new(&GOBREAKER_SETTINGS);
    for _ in 0..200 {
        make_failing_calls(&mut breaker, 0, 5, &GOBREAKER_SETTINGS);
        make_call(&mut breaker, 0, CallOutcome::Success, &GOBREAKER_SETTINGS);
    }

    make_failing_calls(&mut breaker, 0, 5, &GOBREAKER_SETTINGS);
    assert_eq!(breaker.state, State::Closed);
    assert_eq!(
        make_call(&mut breaker, 0, CallOutcome::Failure, &GOBREAKER_SETTINGS),
        Decision::ConsecutiveFailures(6)
    );
}

#[test]
fn gobreaker_reopens_unless_every_probe_succeeds() {
    let half_open = || {
        let mut breaker = open_breaker(&GOBREAKER_SETTINGS);
        let probes =
            [(); 3].map(|()| try_admit(&mut breaker, 60_001, &GOBREAKER_SETTINGS).unwrap());
        (breaker, probes)
    };

    let end = |breaker: &mut Breaker, probe, result| {
        breaker.record(at_ms(60_002), probe, result, Span::ZERO, &GOBREAKER_SETTINGS)
    };
    let (mut breaker, [first, second, third]) = half_open();
    assert_eq!(end(&mut breaker, first, CallOutcome::Failure), Decision::ProbesFailed);
    assert!(is_open(&breaker));
    assert_eq!(end(&mut breaker, second, CallOutcome::Success), Decision::Stale);
    assert_eq!(end(&mut breaker, third, CallOutcome::Success), Decision::Stale);
    assert!(is_open(&breaker));

    let (mut breaker, [first, second, third]) = half_open();
    assert_eq!(end(&mut breaker, first, CallOutcome::Success), Decision::Counted);
    assert_eq!(end(&mut breaker, second, CallOutcome::Success), Decision::Counted);
    assert_eq!(end(&mut breaker, third, CallOutcome::Success), Decision::ProbesSucceeded);
}

// ---- settings changed during a run ----

#[test]
fn window_evicts_oldest_calls_when_shrunk_and_resets_on_type_change() {
    let mut breaker = Breaker::new(&SETTINGS);
    make_failing_calls(&mut breaker, 0, 4, &SETTINGS);
    (0..4).for_each(|_| _ = make_call(&mut breaker, 0, CallOutcome::Success, &SETTINGS));
    let smaller = Settings { size: 5, ..SETTINGS };
    assert_eq!(breaker.window.rates(at_ms(0), &smaller).failed, 1);
    let other = Settings { window: WindowKind::Time, ..SETTINGS };
    assert_eq!(breaker.window.rates(at_ms(0), &other).calls, 0);
}

#[test]
fn changing_permits_does_not_affect_the_current_half_open_period() {
    let three = Settings { permits: 3, ..SETTINGS };
    let one = Settings { permits: 1, ..SETTINGS };
    let mut breaker = open_breaker(&three);
    let probe = try_admit(&mut breaker, 60_001, &three).unwrap();
    let decision = breaker.record(at_ms(60_002), probe, CallOutcome::Success, Span::ZERO, &one);
    assert_eq!(decision, Decision::Counted);
    assert!(try_admit(&mut breaker, 60_003, &one).is_some());
    assert!(try_admit(&mut breaker, 60_003, &one).is_some());
    assert!(try_admit(&mut breaker, 60_003, &one).is_none());
}

// ---- full simulations ----

fn run_for(run: &mut dyn Run, span: Span) {
    let end = run.now() + span;
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

fn setup_with_params(params: &[(&str, &str)]) -> Setup {
    let mut setup = Setup::new(&LAB, 1);
    for (name, text) in params {
        let value = LAB.param(name).unwrap().read(text).unwrap();
        setup.set_param(name, value).unwrap();
    }
    setup
}

/// Returns whether an open breaker becomes half-open after its wait when no further calls arrive.
fn half_opens_without_calls(mode: &str) -> bool {
    let mut run =
        build_simulation(&setup_with_params(&[("arrivals", "by-hand"), ("half_opens", mode)]));
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Fault(SERVICE, "failing 100%".into())).unwrap();
    run.apply(&Input::Command(NodeId::client(1), "batch 10".into())).unwrap();
    run_for(&mut run, Span::from_ms(900));
    assert_eq!(run.as_dyn().holds("open"), Some(true), "{mode}");
    run_for(&mut run, Span::from_secs(1));
    run.as_dyn().holds("half-open") == Some(true)
}

#[test]
fn the_breaker_half_opens_by_timer_only_if_configured() {
    assert!(half_opens_without_calls("by-itself"));
    assert!(!half_opens_without_calls("lazily"));
}

#[test]
fn breaker_prevents_gateway_thread_exhaustion_during_an_outage() {
    let busy = |breaker: &str| {
        let mut run =
            build_simulation(&setup_with_params(&[("rate", "200"), ("breaker", breaker)]));
        run_for(&mut run, Span::from_secs(2));
        run.apply(&Input::Fault(SERVICE, "slow 30s".into())).unwrap();
        run_for(&mut run, Span::from_secs(8));

        // Find the thread panel among the scene's panels, because it must be visible without selecting a node.
        let pools = run.scene().panels.into_iter().find_map(|panel| match panel {
            Panel::Pools { pools, .. } => Some(pools),
            _ => None,
        });
        let pools = pools.expect("the lab shows the gateway's threads");
        (pools[0].busy(), pools[0].places)
    };
    assert_eq!(busy("off"), (50, 50));
    assert!(busy("on").0 <= 3, "{:?}", busy("on"));
}

#[test]
fn open_duration_metric_excludes_time_spent_half_open() {
    let mut run = build_simulation(&setup_with_params(&[
        ("arrivals", "by-hand"),
        ("half_opens", "by-itself"),
    ]));
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Fault(SERVICE, "failing 100%".into())).unwrap();
    run.apply(&Input::Command(NodeId::client(1), "batch 10".into())).unwrap();

    let mut time_open = |secs| {
        run_for(&mut run, Span::from_secs(secs));
        let scene = run.scene();
        let opened = run.as_dyn().holds("half-open") == Some(true);
        let time = scene.metrics.iter().find(|it| it.name == "time open").unwrap().value;
        (opened, time.div_ceil(1_000))
    };

    // The breaker is open for one second, then stays half-open because no calls arrive.
    assert_eq!(time_open(2), (true, 1_001));
    assert_eq!(time_open(60), (true, 1_001));
}

#[test]
fn gauges_show_the_thresholds_and_the_minimum_number_of_calls() {
    let mut run =
        build_simulation(&setup_with_params(&[("arrivals", "by-hand"), ("minimum", "8")]));
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Fault(SERVICE, "pattern F".into())).unwrap();
    run.apply(&Input::Command(NodeId::client(1), "batch 5".into())).unwrap();
    run_for(&mut run, Span::from_ms(900));

    let scene = run.scene();
    let gateway = scene.nodes.iter().find(|node| node.id == GATEWAY).unwrap();
    let gauge = |name: &str| match gateway.panels.iter().find(|panel| panel.title() == name) {
        Some(Panel::Gauge { value, marks, .. }) => (*value, marks[0].at),
        other => panic!("{name}: {other:?}"),
    };

    // All calls failed, but the breaker stays closed because its window holds fewer than the minimum number of calls.
    assert_eq!((gauge("Failure rate"), run.as_dyn().holds("closed")), ((100, 50), Some(true)));
    assert_eq!((gauge("Calls in the window"), gauge("Slow-call rate")), ((5, 8), (0, 80)));
}

#[test]
fn time_saved_per_rejection_equals_the_last_failed_call_duration() {
    let mut run = build_simulation(&setup_with_params(&[
        ("arrivals", "constant"),
        ("rate", "20"),
        ("open_ms", "60000"),
    ]));
    run_for(&mut run, Span::from_secs(3));
    run.apply(&Input::Fault(SERVICE, "slow 30s".into())).unwrap();
    run_for(&mut run, Span::from_secs(20));

    let refused = run.world().node(GATEWAY).unwrap().mech.rejected_calls;
    let saved = run
        .scene()
        .metrics
        .iter()
        .find(|it| it.name == "time saved by failing fast")
        .unwrap()
        .value;

    // Every failed call ran into the timeout of 500 ms, so each rejected call saves 500 ms.
    assert!(refused > 250, "{refused}");
    assert_eq!(saved, refused * 500_000);
}

// ---- the course's class: reproductions of its listed flaws ----

const OPEN_TIMEOUT: Span = Span::from_secs(60);

fn wall_time(ms: i64) -> WallTime {
    WallTime(ms * 1_000)
}

fn open_printed_breaker() -> AsPrintedBreaker {
    let mut printed = AsPrintedBreaker::new();
    for _ in 0..5 {
        assert!(printed.try_admit(wall_time(0), OPEN_TIMEOUT));
        printed.on_failure(wall_time(0), 5);
    }
    assert_eq!(printed.state, StateKind::Open);
    printed
}

#[test]
fn cb_1_and_4_as_printed_breaker_closes_on_any_success() {
    let mut printed = open_printed_breaker();
    printed.on_success();
    assert_eq!((printed.state, printed.failure_count), (StateKind::Closed, 0));
}

#[test]
fn cb_2_as_printed_breaker_postpones_probing_after_late_failures() {
    let mut printed = open_printed_breaker();
    for late in [10_000, 25_000, 50_000] {
        printed.on_failure(wall_time(late), 5);
    }
    for refused in [61_000, 70_000, 110_000] {
        assert!(!printed.try_admit(wall_time(refused), OPEN_TIMEOUT), "{refused}");
    }
    assert!(printed.try_admit(wall_time(110_500), OPEN_TIMEOUT));
}

#[test]
fn cb_3_as_printed_breaker_admits_100_concurrent_probes() {
    let mut printed = open_printed_breaker();
    let admitted = (0..100).filter(|_| printed.try_admit(wall_time(61_000), OPEN_TIMEOUT)).count();
    (0..admitted).for_each(|_| printed.on_failure(wall_time(62_000), 5));
    assert_eq!((admitted, printed.failure_count), (100, 105));

    // The corrected breaker admits only one of 100 simultaneous calls.
    let settings = Settings { permits: 1, ..SETTINGS };
    let mut breaker = open_breaker(&settings);
    assert_eq!(
        (0..100).filter(|_| try_admit(&mut breaker, 61_000, &settings).is_some()).count(),
        1
    );
}

#[test]
fn cb_4_corrected_breaker_ignores_a_probe_success_after_reopening() {
    let settings = Settings { permits: 2, ..SETTINGS };
    let mut breaker = open_breaker(&settings);
    let [first, second] = [(); 2].map(|()| try_admit(&mut breaker, 61_000, &settings).unwrap());
    breaker.record(at_ms(62_000), first, CallOutcome::Failure, Span::ZERO, &settings);
    breaker.record(at_ms(62_000), second, CallOutcome::Success, Span::ZERO, &settings);
    let State::Open { since, .. } = breaker.state else { panic!("{:?}", breaker.state) };
    assert_eq!(since, at_ms(62_000));
}

#[test]
fn cb_5_as_printed_breaker_stays_closed_at_80_percent_failures() {
    let mut printed = AsPrintedBreaker::new();
    for call in 0..1_000 {
        assert!(printed.try_admit(wall_time(call), OPEN_TIMEOUT));
        if call % 5 == 4 { printed.on_success() } else { printed.on_failure(wall_time(call), 5) }
    }
    assert_eq!(printed.state, StateKind::Closed);
}

#[test]
fn cb_6_as_printed_breaker_opens_after_five_daily_failures() {
    let mut printed = AsPrintedBreaker::new();
    for day in 0..5 {
        assert_eq!(printed.state, StateKind::Closed, "day {day}");
        printed.on_failure(wall_time(day * 24 * 3_600_000), 5);
    }
    assert_eq!(printed.state, StateKind::Open);
}

#[test]
fn cb_8_as_printed_breaker_stays_open_after_backward_clock_jump() {
    let mut printed = open_printed_breaker();
    let back = Span::from_secs(3_600);
    assert!(!printed.try_admit(WallTime::at(at_ms(61_000), back), OPEN_TIMEOUT));
    assert!(!printed.try_admit(WallTime::at(at_ms(3_660_000), back), OPEN_TIMEOUT));
    assert!(printed.try_admit(WallTime::at(at_ms(3_660_001), back), OPEN_TIMEOUT));
}

#[test]
fn as_printed_breaker_still_rejects_calls_at_exactly_the_open_timeout() {
    let mut printed = open_printed_breaker();
    assert!(!printed.try_admit(wall_time(60_000), OPEN_TIMEOUT));
    assert!(printed.try_admit(WallTime(60_000_100), OPEN_TIMEOUT));
}

// ---- rule and witness tables ----

#[test]
fn every_course_code_flaw_has_a_dedicated_rule_and_witness_script() {
    let rules = LAB.rulebook().rules;
    let as_printed = LAB.variant("as-printed").unwrap();
    for number in 1..=10 {
        let flaw = format!("CB-{number}");
        let own = |rule: &&faultline_kit::RuleText| {
            rule.name.starts_with("printed_") && rule.cite.starts_with(&format!("{flaw}, "))
        };
        assert_eq!(rules.iter().filter(own).count(), 1, "{flaw}");
        assert!(as_printed.witnesses.iter().any(|witness| witness.flaw == flaw), "{flaw}");
    }
}

#[test]
fn the_error_for_an_unknown_fault_lists_every_fault() {
    let parse = str::parse::<faultline_kit::path::message::Fault<crate::protocol::message::Fault>>;
    let Err(error) = parse("melt") else { panic!("`melt` is not a fault") };

    for fault in [
        "slow 1s",
        "failing 50%",
        "pattern FS",
        "capacity 50%",
        "drop 12",
        "delay 12 500ms",
        "clock-back 1s",
    ] {
        assert!(parse(fault).is_ok(), "{fault}");
        let (name, _) = fault.split_once(' ').unwrap();
        assert!(error.contains(name), "{name} is missing from: {error}");
    }
}
