//! Tests for conformance with the cited sources, and for the flaws of the course's code.

mod picture;

use faultline_kit::path::PathNode;
use faultline_kit::{Run, Running, Setup};
use faultline_sim::panel::Curve;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, NodeId, Panel, Span, Spec as _, Time};

use crate::protocol::codel::Codel;
use crate::protocol::limit::{AdaptiveLimit, LimitAlgorithm};
use crate::protocol::printed::{
    MISSING_PRIORITY, PYTHON_NONE_PRIORITY, PrintedDecision, PrintedShedder,
};
use crate::protocol::shedder::{SERVICE, Shedder};
use crate::protocol::throttle::Throttle;
use crate::spec::ShedSpec;
use crate::{LAB, new_run};

faultline_testkit::lab_tests!(
    crate::LAB,
    // Clients that use client-side throttling (SRE book, ch. 21) recover slowly, so allow ten minutes. If all R
    // requests of the last two minutes were rejected, a client sends only one request in R + 1, and each accepted
    // request allows K more requests. The client's sending rate therefore grows by a factor of e in a time of R / (K ×
    // load), which is one minute here. To recover, the rate must grow from one request in two minutes to one request
    // per second.
    recovers_within: faultline_sim::Span::from_secs(600),
);

const MS: fn(u64) -> Span = Span::from_ms;

fn time_at_ms(ms: u64) -> Time {
    Time(ms * 1_000)
}

#[test]
fn a_chains_capacity_counts_the_round_trips_and_regular_load_has_no_bursts() {
    let run_with = |settings: &[(&str, u64)]| {
        let mut setup = Setup::new(&LAB, 1);
        for (name, value) in settings {
            setup.set_param(name, *value).unwrap();
        }
        new_run(&setup)
    };

    // Four threads are each held for 40 ms of work and two round trips of 60 ms.
    let chain = run_with(&[("layers", 3), ("latency_ms", 30), ("rate", 60)]);
    assert_eq!(crate::spec::capacity(chain.world()), 25);
    assert!(chain.world().config().config_warning().is_some());
    assert_eq!(chain.spec().weakness(chain.world()), Some("random bursts"));

    let constant = |name| {
        LAB.param(name).unwrap().choices.iter().position(|it| *it == "constant").unwrap() as u64
    };
    let mut regular = run_with(&[("arrivals", constant("arrivals")), ("work", constant("work"))]);
    assert_eq!(crate::spec::capacity(regular.world()), 100);
    assert_eq!(regular.spec().weakness(regular.world()), None);

    // A slowdown of 100 ms leaves four threads for 140 ms each.
    faultline_kit::run_until(&mut regular, faultline_sim::Time(1_000));
    let slowdown =
        faultline_sim::Input::Fault(crate::protocol::shedder::SERVICE, "slow 100ms".into());
    faultline_kit::Run::apply(&mut regular, &slowdown).unwrap();
    assert_eq!(crate::spec::capacity(regular.world()), 28);
}

// ---- folly, Codel.cpp, and "Fail at Scale" ----

/// Feeds CoDel one request every 10 ms for a second, with the given delays. Returns the number of requests dropped.
fn codel_drops(delay: impl Fn(u64) -> u64) -> usize {
    let mut codel = Codel::new(time_at_ms(0));
    (1..=100)
        .filter(|n| codel.should_drop(time_at_ms(n * 10), MS(delay(*n)), MS(5), MS(100)))
        .count()
}

#[test]
fn codel_drops_nothing_while_the_shortest_delay_is_within_the_target() {
    assert_eq!(codel_drops(|_| 5), 0);
    // A burst: some requests wait a long time, but the queue empties regularly.
    assert_eq!(codel_drops(|n| if n % 8 == 1 { 1 } else { 80 }), 0);
}

#[test]
fn codel_rarely_drops_requests_at_60_percent_load() {
    let mut came = 0;
    let mut dropped = 0;
    for seed in 0..10 {
        let mut run = start_run(seed, &[("policy", "codel"), ("rate", "60"), ("work", "constant")]);
        run_to_second(&mut run, 60);
        let tally = run.world().node(SERVICE).unwrap().tally;
        came += tally.arrived;
        dropped += tally.refused;
    }

    assert!(dropped * 500 < came, "{dropped} of {came} are dropped");
}

/// The expected values are the results of folly's `Codel::overloaded` for this sequence of calls.
#[test]
fn codel_never_drops_the_first_request_of_an_interval_like_folly() {
    let mut codel = Codel::new(time_at_ms(0));
    let calls = [(100, 50), (150, 50), (200, 50), (249, 10), (250, 11), (251, 50), (252, 50)];
    let dropped =
        calls.map(|(now, delay)| codel.should_drop(time_at_ms(now), MS(delay), MS(5), MS(100)));
    assert_eq!(dropped, [false, false, true, false, true, false, true]);
}

#[test]
fn codel_drops_only_requests_delayed_more_than_twice_the_target() {
    assert!(codel_drops(|_| 11) > 70, "{}", codel_drops(|_| 11));
    assert_eq!(codel_drops(|_| 10), 0, "not more than twice the target");
}

// ---- the SRE book, ch. 21 ----

#[test]
fn a_client_whose_requests_are_all_accepted_does_not_throttle() {
    let mut throttle = Throttle::default();
    for n in 0..100 {
        throttle.record_request(time_at_ms(n));
        throttle.record_accept(time_at_ms(n));
    }
    assert_eq!(throttle.drop_probability(200), 0);
}

#[test]
fn the_drop_probability_follows_the_sre_formula() {
    let mut throttle = Throttle::default();
    (0..99).for_each(|n| throttle.record_request(time_at_ms(n)));
    (0..20).for_each(|n| throttle.record_accept(time_at_ms(n)));
    // (99 requests − 2 · 20 accepts) / (99 + 1) = 59 %.
    assert_eq!(throttle.drop_probability(200), 590_000);
    // Two minutes later, the earlier requests have left the window.
    throttle.record_request(time_at_ms(121_000));
    assert_eq!(throttle.drop_probability(200), 500_000);
}

#[test]
fn expired_requests_make_clients_throttle() {
    // The bound is so high that no request is rejected on arrival, but half of the requests expire in the queue.
    let params =
        [("policy", "bounded"), ("bound", "2000"), ("throttle", "on"), ("k_percent", "110")];
    let mut run = start_run(1, &[&params[..], &[("rate", "200")]].concat());
    run_to_second(&mut run, 60);

    let client = run.world().node(NodeId::client(1)).unwrap();
    let service = run.world().node(SERVICE).unwrap();
    let asked = client.tally.issued;
    let sent = service.tally.arrived;
    assert_eq!(service.tally.refused + service.tally.turned, 0);
    assert!(sent * 10 < asked * 8, "{sent} of {asked} are sent");
}

// ---- Netflix, concurrency-limits ----

fn limit_of_kind(kind: LimitAlgorithm) -> AdaptiveLimit {
    AdaptiveLimit::new(kind, MS(100), 1, 200)
}

#[test]
fn aimd_limit_increases_additively_under_load_and_decreases_multiplicatively_on_drops() {
    let mut limit = limit_of_kind(LimitAlgorithm::Aimd);
    limit.record_sample(MS(10), 9, false);
    assert_eq!(limit.current(), Some(20), "less than half of it is used");
    limit.record_sample(MS(10), 10, false);
    assert_eq!(limit.current(), Some(21));
    limit.record_sample(MS(10), 10, true);
    assert_eq!(limit.current(), Some(18));
    limit.record_sample(MS(101), 10, false);
    assert_eq!(limit.current(), Some(16), "too slow counts as dropped; 16.2 is rounded down");
}

#[test]
fn vegas_limit_grows_without_queueing_and_shrinks_with_a_long_queue() {
    let mut limit = limit_of_kind(LimitAlgorithm::Vegas);
    let mut next = |took: u64, in_service: u32, dropped: bool| {
        limit.record_sample(MS(took), in_service, dropped);
        limit.current().unwrap()
    };
    assert_eq!(next(12, 20, false), 20, "the first sample only sets the baseline");
    assert_eq!(next(10, 20, true), 20, "so does a new minimum");
    assert_eq!(next(10, 20, false), 26, "no queue: 6 · log₁₀ more, which is a whole number");
    assert_eq!(next(20, 40, false), 25, "half of them wait");
    assert_eq!(next(20, 1, false), 25, "the limit is barely used");
    assert_eq!(next(10, 1, true), 24, "dropped");
}

#[test]
fn gradient2_grows_at_constant_latency_and_shrinks_when_latency_rises() {
    let mut limit = limit_of_kind(LimitAlgorithm::Gradient2);
    (0..100).for_each(|_| limit.record_sample(MS(10), 150, false));
    let steady = limit.current().unwrap();
    assert!(steady > 20, "constant latency: {steady}");
    (0..20).for_each(|_| limit.record_sample(MS(100), 150, false));
    assert!(limit.current().unwrap() < steady, "the limit falls when latency is ten times as high");
}

#[test]
fn gradient2_long_term_average_uses_exponential_smoothing_after_warmup() {
    let mut limit = limit_of_kind(LimitAlgorithm::Gradient2);
    (0..10).for_each(|_| limit.record_sample(MS(100), 1, false));
    limit.record_sample(MS(701), 1, false);
    assert!((limit.long_average_us() - 102_000.0).abs() < 1.0, "{}", limit.long_average_us());
}

#[test]
fn application_errors_do_not_lower_the_concurrency_limit() {
    for limit in ["aimd", "vegas"] {
        let mut run = start_run(1, &[("limit", limit), ("policy", "none"), ("rate", "40")]);
        run_to_second(&mut run, 1);
        let most = |run: &ShedRun| {
            run.world().node(SERVICE).unwrap().mech.admission.limit.current().unwrap()
        };
        let before = most(&run);
        run.apply(&Input::Fault(SERVICE, "failing 100%".into())).unwrap();
        run_to_second(&mut run, 20);
        assert!(most(&run) >= before, "{limit}: {before}, then {}", most(&run));
    }
}

#[test]
fn a_disabled_limit_has_no_value() {
    assert_eq!(limit_of_kind(LimitAlgorithm::None).current(), None);
}

// ---- the course's class ----

/// Returns the percentage of 10,000 requests that the course's code sheds at this priority and CPU usage.
fn printed_shed_percent(priority: u8, cpu: u64) -> f64 {
    let mut printed = PrintedShedder::default();
    let mut draw_index = 0;
    let mut chance = |share: u64| {
        draw_index += 1;
        Rng::new(1, Purpose::Outside(5), draw_index).below(1_000_000) < share
    };
    let shed = (0..10_000).filter(|_| {
        printed.should_shed_request(priority, 1_000, cpu, &mut chance) != PrintedDecision::Admit
    });
    shed.count() as f64 / 100.0
}

#[test]
fn course_code_sheds_a_tenth_of_low_priority_requests_when_idle() {
    assert!((9.0..11.0).contains(&printed_shed_percent(1, 0)));
    assert_eq!((printed_shed_percent(5, 0), printed_shed_percent(MISSING_PRIORITY, 0)), (0.0, 0.0));
}

#[test]
fn course_code_sheds_high_priority_requests_at_high_cpu_usage() {
    for (cpu, high, low) in
        [(85, 25.0, 32.5), (90, 50.0, 55.0), (95, 75.0, 77.5), (100, 100.0, 100.0)]
    {
        assert!(
            (printed_shed_percent(9, cpu) - high).abs() < 1.5,
            "{cpu} %: {}",
            printed_shed_percent(9, cpu)
        );

        assert!(
            (printed_shed_percent(1, cpu) - low).abs() < 1.5,
            "{cpu} %: {}",
            printed_shed_percent(1, cpu)
        );
    }
}

#[test]
fn course_code_overfills_the_queue_and_raises_when_priority_is_none() {
    let mut printed = PrintedShedder { current_queue_size: 3, total_requests: 0 };
    assert_eq!(printed.should_shed_request(9, 3, 0, &mut |_| false), PrintedDecision::Admit);
    printed.current_queue_size = 4;
    assert_eq!(
        printed.should_shed_request(9, 3, 0, &mut |_| false),
        PrintedDecision::ShedForQueueSize
    );

    printed.current_queue_size = 0;
    assert_eq!(
        printed.should_shed_request(PYTHON_NONE_PRIORITY, 3, 0, &mut |_| false),
        PrintedDecision::TypeError
    );
    assert_eq!(printed.total_requests, 3);
}

// ---- full simulations ----

type ShedRun = Running<PathNode<Shedder>, ShedSpec>;

fn start_run(seed: u64, params: &[(&str, &str)]) -> ShedRun {
    let mut setup = Setup::new(&LAB, seed);
    for (name, text) in params {
        let value = LAB.param(name).unwrap().read(text).unwrap();
        setup.set_param(name, value).unwrap();
    }
    new_run(&setup)
}

/// Returns a run with `params` and a load of twice the capacity.
fn overloaded_run(params: &[(&str, &str)]) -> ShedRun {
    start_run(5, &[params, &[("rate", "200")]].concat())
}

fn run_to_second(run: &mut impl Run, secs: u64) {
    while run.next_at().is_some_and(|next| next <= Time(secs * 1_000_000)) {
        run.skip();
    }
}

#[test]
fn priority_shedding_serves_99_percent_of_important_requests_under_overload() {
    let mut run = overloaded_run(&[("policy", "priority"), ("important_percent", "30")]);
    run_to_second(&mut run, 60);
    let [served, not_served, important, ..] = &run.scene().metrics[..] else {
        panic!("expected four metrics")
    };
    let all = served.value + not_served.value;
    assert!(important.value * 100 < all * 30 / 100, "{} of {all}", important.value);
    assert!(not_served.value * 3 > all, "the others give way: {} of {all}", not_served.value);
}

/// Returns goodput as a percentage of capacity, measured over 30 s at twice the capacity.
fn goodput_percent(params: &[(&str, &str)]) -> u64 {
    let mut run = overloaded_run(params);
    let served = |run: &dyn Run| run.scene().metrics[0].value;
    run_to_second(&mut run, 10);
    let before = served(&run);
    run_to_second(&mut run, 40);
    (served(&run) - before) * 100 / 3_000
}

#[test]
fn at_twice_the_capacity_only_shedding_preserves_goodput() {
    let none = goodput_percent(&[("policy", "none")]);
    assert!(none < 10, "none: {none} %");
    for policy in ["bounded", "priority", "codel", "newest"] {
        let share = goodput_percent(&[("policy", policy)]);
        assert!(share >= 90, "{policy}: {share} %");
    }
}

#[test]
fn drop_expired_policy_admits_all_requests_and_keeps_most_of_its_goodput() {
    let alone = [("policy", "drop-expired")];
    let share = goodput_percent(&alone);
    // Work on a request starts with just the time that recent ones needed, so a few still finish too late.
    assert!((85..100).contains(&share), "{share} %");
    let mut run = overloaded_run(&alone);
    run_to_second(&mut run, 20);
    let tally = run.world().node(SERVICE).unwrap().tally;
    assert_eq!(tally.refused + tally.turned, 0);
}

#[test]
fn the_queue_panel_updates_request_ages_between_events() {
    // The only thread is busy for ten seconds, and two requests wait for it.
    let params = [
        ("arrivals", "by-hand"),
        ("threads", "1"),
        ("work", "constant"),
        ("work_ms", "10000"),
        ("patience_ms", "600000"),
        ("latency_ms", "0"),
    ];

    let mut run = start_run(1, &params);
    run_to_second(&mut run, 0);
    run.apply(&Input::Command(NodeId::client(1), "batch 3".into())).unwrap();
    run_to_second(&mut run, 1);

    let ages = |run: &ShedRun| -> Vec<Span> {
        match &run.scene().panels[0] {
            Panel::Queue { total: 2, items, .. } => items.iter().map(|item| item.age).collect(),
            other => panic!("{other:?}"),
        }
    };

    run.wait_until(time_at_ms(2_000));
    let before = ages(&run);
    run.wait_until(time_at_ms(9_000));
    assert_eq!(ages(&run), [before[0] + MS(7_000); 2]);
}

#[test]
fn one_panel_plots_load_throughput_and_goodput() {
    let mut run = overloaded_run(&[("policy", "none")]);
    run_to_second(&mut run, 40);
    let panels = run.spec().panels(run.world());
    let lines = panels.iter().find_map(|panel| match panel {
        Panel::Series { lines, .. } => Some(lines),
        _ => None,
    });

    let lines = lines.expect("the lab has this panel");
    let late = |name: &str| {
        let line = lines.iter().find(|line| line.name == name).unwrap();
        let points = &line.points[line.points.len() / 2..];
        points.iter().map(|(_, value)| value).sum::<u64>() / points.len() as u64
    };

    let [offered, done, served] = ["offered", "done (throughput)", "served (goodput)"].map(late);
    assert!(offered > 170 && done > 85 && served < 10, "{offered}, {done}, {served}");
}

#[test]
fn an_unfinished_interval_is_not_plotted() {
    let mut run = start_run(1, &[("arrivals", "constant"), ("rate", "50")]);
    for ms in [3_010, 10_020, 30_050, 59_990] {
        while run.next_at().is_some_and(|next| next <= time_at_ms(ms)) {
            run.skip();
        }
        run.wait_until(time_at_ms(ms));

        let panels = run.spec().panels(run.world());
        let offered = panels.iter().find_map(|panel| match panel {
            Panel::Series { lines, .. } => lines.iter().find(|line| line.name == "offered"),
            _ => None,
        });
        let (time, last) = *offered.expect("the lab has this panel").points.last().unwrap();
        assert!((45..=55).contains(&last) && time <= time_at_ms(ms), "{last} a second at {time}");
    }
}

/// Returns the points of the goodput curve: (offered, served in time).
fn goodput_over_load(run: &ShedRun) -> Vec<(u64, u64)> {
    let curves = run.spec().panels(run.world()).into_iter().find_map(|panel| match panel {
        Panel::Curve { curves, .. } => Some(curves),
        _ => None,
    });
    let goodput = |curve: &Curve| curve.name.contains("goodput");
    curves
        .and_then(|curves| curves.into_iter().find(goodput))
        .expect("the lab has this panel")
        .points
}

#[test]
fn the_goodput_curve_collapses_only_without_shedding() {
    let at_most_load = |policy| {
        let mut run = start_run(1, &[("policy", policy), ("arrivals", "ramp"), ("rate", "200")]);
        run_to_second(&mut run, 62);
        let points = goodput_over_load(&run);
        assert!(points.len() > 15, "{points:?}");
        points.last().unwrap().1
    };

    let none = at_most_load("none");
    let bounded = at_most_load("bounded");
    assert!(none < 5 && bounded > 85, "{none} and {bounded} a second");
}

#[test]
fn changing_the_policy_resets_the_goodput_curve() {
    let mut run = start_run(1, &[("policy", "none"), ("arrivals", "ramp"), ("rate", "200")]);
    run_to_second(&mut run, 50);
    assert!(goodput_over_load(&run).len() > 10);

    // Changing the load keeps the curve.
    run.apply(&Input::Set("rate".into(), 210)).unwrap();
    run_to_second(&mut run, 52);
    assert!(goodput_over_load(&run).len() > 10);

    run.apply(&Input::Set("policy".into(), 1)).unwrap();
    run_to_second(&mut run, 54);
    assert!(goodput_over_load(&run).len() <= 2, "{:?}", goodput_over_load(&run));
}

#[test]
fn adaptive_limit_preserves_goodput_without_a_shedding_policy() {
    for limit in ["aimd", "vegas", "gradient2"] {
        let share = goodput_percent(&[("policy", "none"), ("limit", limit), ("bound", "500")]);
        assert!(share >= 85, "{limit}: {share} %");
    }
}

#[test]
fn requests_are_rejected_once_memory_is_full() {
    // 16 MB hold 250 requests. The load is twice the capacity and nothing is shed, so requests pile up until memory is
    // full.
    let mut run =
        overloaded_run(&[("policy", "none"), ("memory_mb", "16"), ("patience_ms", "600000")]);
    let mut held = |secs: u64| {
        run_to_second(&mut run, secs);
        let scene = run.scene();
        let service = scene.nodes.iter().find(|node| node.id == NodeId::new('s', 1)).unwrap();
        let memory = service.panels.iter().find(|panel| panel.title() == "Memory");
        let Some(&Panel::Gauge { value, max, .. }) = memory else { panic!("{memory:?}") };
        let refused = scene.metrics.iter().find(|metric| metric.name == "not served").unwrap();
        (value, max, refused.value)
    };

    let (early, max, refused) = held(1);
    assert!(early < max && refused == 0, "{early} of {max} kB, {refused} refused");
    let (late, max, refused) = held(20);
    assert_eq!((late, max), (16_000, 16_000));
    assert!(refused > 1_000, "of 4,000 requests 2,000 cannot be served, and 250 wait: {refused}");
}

#[test]
fn only_the_first_service_in_a_call_chain_sheds_load() {
    let mut run = overloaded_run(&[("policy", "bounded"), ("layers", "3")]);
    run_to_second(&mut run, 20);
    let [first, second, third] =
        [1, 2, 3].map(|number| run.world().node(NodeId::new('s', number)).unwrap().tally);
    assert!(first.turned > 1_000, "of 4,000 requests {} are refused", first.turned);
    assert_eq!((second.turned, third.turned), (0, 0));
    // Each request occupies one of the first service's four threads for 48 ms: 40 ms of work and 8 ms on the network.
    // That allows 1,667 requests in 20 s.
    assert!(third.ok.abs_diff(1_667) < 170, "{}", third.ok);
}

#[test]
fn with_deadlines_no_thread_is_held_by_an_expired_request() {
    let waiting = |policy| {
        let mut run = start_run(1, &[("policy", policy), ("layers", "2")]);
        run_to_second(&mut run, 1);
        run.apply(&Input::Pause(NodeId::new('s', 2))).unwrap();
        // At 60 requests per second, all threads are soon blocked. Users time out after one second.
        run_to_second(&mut run, 10);
        let front = run.world().node(SERVICE).unwrap();
        let begun = front.jobs.values().filter(|job| job.began.is_some());
        let gone = begun.clone().filter(|job| job.is_expired(front.clock)).count();
        (begun.count(), gone)
    };
    assert_eq!(waiting("bounded"), (4, 0));
    assert_eq!(waiting("none"), (4, 4));
}

#[test]
fn adaptive_limit_decreases_when_the_downstream_service_hangs() {
    for limit in ["aimd", "vegas"] {
        let params = [("limit", limit), ("policy", "none"), ("rate", "40"), ("layers", "2")];
        let mut run = start_run(1, &params);
        run_to_second(&mut run, 1);

        let most = |run: &ShedRun| {
            run.world().node(SERVICE).unwrap().mech.admission.limit.current().unwrap()
        };
        assert!(most(&run) > 4, "{limit}: {}", most(&run));

        run.apply(&Input::Pause(NodeId::new('s', 2))).unwrap();
        run_to_second(&mut run, 20);

        // The limit never falls below the number of threads.
        assert_eq!(most(&run), 4, "{limit}");
    }
}

#[test]
fn manual_requests_do_not_change_the_number_of_closed_loop_users() {
    // Each user sends the next request 1 ms after an answer, so a cycle takes 45 ms: this pause, 2 ms for the request,
    // 40 ms of work and 2 ms for the reply.
    let mut run = start_run(
        1,
        &[
            ("arrivals", "closed"),
            ("rate", "18"),
            ("think_ms", "0"),
            ("work", "constant"),
            ("threads", "200"),
            ("policy", "none"),
        ],
    );

    let mut second = 0;
    let mut a_second = |run: &mut ShedRun| {
        let before = run.scene().metrics[0].value;
        second += 1;
        run_to_second(run, second);
        run.scene().metrics[0].value - before
    };

    let ask = |run: &mut ShedRun, what: &str| {
        run.apply(&Input::Command(NodeId::client(1), what.into())).unwrap();
    };
    a_second(&mut run);
    assert!(a_second(&mut run).abs_diff(400) <= 18);

    ask(&mut run, "batch 150");
    (0..20).for_each(|_| ask(&mut run, "request"));
    a_second(&mut run);
    assert!(a_second(&mut run).abs_diff(400) <= 18);

    for (users, served) in [(36, 800), (9, 200)] {
        run.apply(&Input::Set("rate".into(), users)).unwrap();
        a_second(&mut run);
        assert!(a_second(&mut run).abs_diff(served) <= users, "{users} users");
    }
}

#[test]
fn goodput_above_thread_capacity_violates_the_invariant() {
    let mut run = start_run(1, &[]);
    run_to_second(&mut run, 10);
    assert!(run.violations().is_empty());

    let mut spec = run.spec().clone();
    // Pretend that no thread time has been available so far.
    spec.admission_logs[0].thread_time.available = Span::ZERO;
    while run.world().last().node != Some(SERVICE) {
        run.skip();
    }
    assert_eq!(spec.observe(run.world()).unwrap_err().invariant, "goodput-within-capacity");
}

#[test]
fn invariant_detects_priority_inversion_between_low_priority_classes() {
    let mut run = start_run(1, &[("rate", "150")]);
    run_to_second(&mut run, 10);
    assert!(run.violations().is_empty());

    let mut spec = run.spec().clone();
    // Pretend that class 1 was admitted at a load where class 3 was rejected.
    spec.admission_logs[0].max_admitted_load[1] = spec.admission_logs[0].min_shed_load[3];
    let noticed = (0..1_000).find_map(|_| {
        run.skip();
        spec.observe(run.world()).err()
    });
    assert_eq!(noticed.unwrap().invariant, "high-class-last");
}

#[test]
fn every_course_code_flaw_has_a_dedicated_rule_and_a_witness() {
    let rules = LAB.rulebook().rules;
    let as_printed = LAB.variant("as-printed").unwrap();
    for number in 1..=8 {
        let flaw = format!("LS-{number}");
        let own = |rule: &&faultline_kit::RuleText| {
            rule.name.starts_with("printed_") && rule.cite.starts_with(&format!("{flaw}, "))
        };
        assert_eq!(rules.iter().filter(own).count(), 1, "{flaw}");
        assert!(as_printed.witnesses.iter().any(|witness| witness.flaw == flaw), "{flaw}");
    }
}
