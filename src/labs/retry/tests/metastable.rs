//! Tests of metastable failure (Bronson, Aghayev, Charapko and Zhu 2021): the overload outlasts its trigger, and each
//! remedy ends the overload with every seed.

use faultline_kit::budget::BudgetKind;
use faultline_kit::{Run, Setup};
use faultline_sim::{Input, Panel, Span};

use super::{RetryRun, run_for, setup};
use crate::protocol::config::DATABASE;
use crate::{LAB, new_run};

/// A load of 280 requests per second, a capacity of 300 requests per second, and one retry after a timeout of 1 s.
const METASTABLE_PARAMS: &[(&str, &str)] = &[
    ("layers", "0"),
    ("rate", "280"),
    ("threads", "30"),
    ("work_ms", "100"),
    ("attempts", "2"),
    ("backoff", "none"),
    ("jitter", "none"),
    ("timeout_ms", "1000"),
    ("deadline_ms", "2500"),
    ("pushback_ms", "0"),
    ("budget", "none"),
    ("propagate", "off"),
    ("queue", "2000"),
];

/// Number of seeds that each test runs.
const SEEDS: u64 = 20;

#[test]
fn the_default_panels_show_the_queue_of_abandoned_requests() {
    let oldest = |run: &RetryRun| {
        run.scene().panels.into_iter().find_map(|panel| match panel {
            Panel::Queue { items, .. } => Some(items.first().map_or(Span::ZERO, |item| item.age)),
            _ => None,
        })
    };

    let mut before = new_run(&setup(1, METASTABLE_PARAMS));
    run_for(&mut before, Span::from_secs(3));
    assert!(oldest(&before).unwrap() < Span::from_ms(500), "{:?}", oldest(&before));

    // Callers time out after one second, so these requests are long abandoned.
    let stuck = run_after_outage(1, Span::from_secs(30));
    assert!(oldest(&stuck).unwrap() > Span::from_secs(5), "{:?}", oldest(&stuck));
    let wasted_work = |run: &RetryRun| run.scene().metrics[3].value;

    // About 30 s of wasted work at 300 requests per second.
    assert!(wasted_work(&before) == 0 && wasted_work(&stuck) > 8_000, "{}", wasted_work(&stuck));
}

/// Runs for five seconds. Returns the percentage of requests served, and the number of database calls per ten requests.
fn measure_five_seconds(run: &mut RetryRun) -> (u64, u64) {
    let before = run.spec().flow().total;
    run_for(run, Span::from_secs(5));
    let after = run.spec().flow().total;
    let served = (after.good - before.good) * 100 / (after.offered - before.offered);
    (served, (after.reached - before.reached) * 10 / (after.offered - before.offered))
}

/// Returns a run in which a ten-second outage ended `since` ago.
fn run_after_outage(seed: u64, since: Span) -> RetryRun {
    run_after_outage_with(&setup(seed, METASTABLE_PARAMS), since)
}

fn run_after_outage_with(setup: &Setup, since: Span) -> RetryRun {
    let mut run = new_run(setup);
    let seed = setup.seed;
    run_for(&mut run, Span::from_secs(3));
    assert_eq!(run.as_dyn().holds("serving"), Some(true), "seed {seed}: before");
    run.apply(&Input::Pause(DATABASE)).unwrap();
    run_for(&mut run, Span::from_secs(10));
    run.apply(&Input::Resume(DATABASE)).unwrap();
    run_for(&mut run, since);
    run
}

#[test]
fn metastable_failure_persists_after_the_outage_ends() {
    for seed in 0..SEEDS {
        let (served, calls) =
            measure_five_seconds(&mut run_after_outage(seed, Span::from_secs(40)));
        assert!(served < 10, "seed {seed}: {served} % are served");
        // Each request makes two calls, one second apart.
        assert!((19..=20).contains(&calls), "seed {seed}: {calls} calls of ten users");
    }
}

/// Asserts that setting `param` ends a metastable failure: `wait` seconds later, at least 90 % of requests are served.
fn assert_recovers_with(param: &str, text: &str, wait: u64) {
    let value = LAB.param(param).unwrap().read(text).unwrap();
    for seed in 0..SEEDS {
        let mut run = run_after_outage(seed, Span::from_secs(5));
        let (stuck, _) = measure_five_seconds(&mut run);
        assert!(stuck < 10, "seed {seed}: {stuck} % are served");

        run.apply(&Input::Set(param.into(), value)).unwrap();
        run_for(&mut run, Span::from_secs(wait));
        if param == "rate" {
            run.apply(&Input::Set("rate".into(), 280)).unwrap();
            run_for(&mut run, Span::from_secs(10));
        }

        let (served, _) = measure_five_seconds(&mut run);
        assert!(served >= 90, "{param}={text}, seed {seed}: {served} % are served");
    }
}

#[test]
fn a_retry_budget_ends_a_metastable_failure() {
    assert_recovers_with("budget", "grpc", 130);
}

#[test]
fn retry_budget_ends_metastable_failure_at_5_percent_but_not_10() {
    // The load is 280 requests per second and the capacity is 300. A 10 % budget allows 308 calls per second, which is
    // too many; a 5 % budget allows 294, so the spare capacity drains the queue. The queue is limited to 500 requests
    // so that it drains sooner. A full queue of that length still makes every call time out.
    let served = |percent: &str, seeds: u64, wait: u64| -> Vec<u64> {
        let share = [("queue", "500"), ("budget_percent", percent)];
        let after = |seed| {
            let setup = setup(seed, &[METASTABLE_PARAMS, &share[..]].concat());
            let mut run = run_after_outage_with(&setup, Span::from_secs(5));
            run.apply(&Input::Set("budget".into(), BudgetKind::Ratio as u64)).unwrap();
            run_for(&mut run, Span::from_secs(wait));
            measure_five_seconds(&mut run).0
        };
        (0..seeds).map(after).collect()
    };

    let tenth = served("10", 2, 300);
    let twentieth = served("5", SEEDS, 150);
    assert!(tenth.iter().all(|percent| *percent < 10), "{tenth:?} % are served");
    assert!(twentieth.iter().all(|percent| *percent >= 90), "{twentieth:?} % are served");
}

#[test]
fn deadline_propagation_ends_a_metastable_failure() {
    assert_recovers_with("propagate", "on", 20);
}

#[test]
fn a_short_queue_ends_a_metastable_failure() {
    assert_recovers_with("queue", "30", 20);
}

#[test]
fn serving_the_newest_request_first_ends_a_metastable_failure() {
    assert_recovers_with("order", "newest", 20);
}

#[test]
fn temporarily_reducing_load_ends_a_metastable_failure() {
    assert_recovers_with("rate", "28", 15);
}
