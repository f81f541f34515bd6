//! The metastable failure (Bronson, Aghayev, Charapko and Zhu 2021): it outlasts its trigger, and what gets out
//! of it does so on every seed.

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, Panel, Span};

use super::budget::Kind;
use super::config::DATABASE;
use super::tests::{Playing, run_for, setup};
use super::{LAB, running};

/// 280 requests a second, 300 can be served, one retry after a timeout of 1 s.
const METASTABLE: &[(&str, &str)] = &[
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

/// How many seeds the metastable failure is played on.
const SEEDS: u64 = 20;

#[test]
fn what_keeps_the_database_down_is_seen_with_nothing_selected_a_queue_older_than_anybody_waits() {
    let oldest = |run: &Playing| {
        run.scene().panels.into_iter().find_map(|panel| match panel {
            Panel::Queue { items, .. } => Some(items.first().map_or(Span::ZERO, |item| item.age)),
            _ => None,
        })
    };
    let mut before = running(&setup(1, METASTABLE));
    run_for(&mut before, Span::from_secs(3));
    assert!(oldest(&before).unwrap() < Span::from_ms(500), "{:?}", oldest(&before));
    // A call is given up after a second.
    let stuck = after_an_outage(1, Span::from_secs(30));
    assert!(oldest(&stuck).unwrap() > Span::from_secs(5), "{:?}", oldest(&stuck));
    let for_nobody = |run: &Playing| run.scene().metrics[3].value;
    // Half a minute with 300 a second.
    assert!(for_nobody(&before) == 0 && for_nobody(&stuck) > 8_000, "{}", for_nobody(&stuck));
}

/// The share of users, in percent, that are served in the next five seconds, and how many calls of ten users
/// reach the database.
fn five_seconds(run: &mut Playing) -> (u64, u64) {
    let before = run.spec().flow().total;
    run_for(run, Span::from_secs(5));
    let after = run.spec().flow().total;
    let served = (after.good - before.good) * 100 / (after.offered - before.offered);
    (served, (after.reached - before.reached) * 10 / (after.offered - before.offered))
}

/// An outage of ten seconds, which has been over for `since`.
fn after_an_outage(seed: u64, since: Span) -> Playing {
    after_an_outage_of(&setup(seed, METASTABLE), since)
}

fn after_an_outage_of(setup: &Setup, since: Span) -> Playing {
    let (mut run, seed) = (running(setup), setup.seed);
    run_for(&mut run, Span::from_secs(3));
    assert_eq!(run.holds("serving"), Some(true), "seed {seed}: before");
    run.apply(&Input::Pause(DATABASE)).unwrap();
    run_for(&mut run, Span::from_secs(10));
    run.apply(&Input::Resume(DATABASE)).unwrap();
    run_for(&mut run, since);
    run
}

#[test]
fn a_metastable_failure_outlasts_its_trigger() {
    for seed in 0..SEEDS {
        let (served, calls) = five_seconds(&mut after_an_outage(seed, Span::from_secs(40)));
        assert!(served < 10, "seed {seed}: {served} % are served");
        // Each calls twice, the second time a second later.
        assert!((19..=20).contains(&calls), "seed {seed}: {calls} calls of ten users");
    }
}

/// The system is stuck, and its trigger has gone. Then this parameter is set, and after `wait` seconds nine
/// of ten are served again.
fn assert_way_out(param: &str, text: &str, wait: u64) {
    let value = LAB.param(param).unwrap().read(text).unwrap();
    for seed in 0..SEEDS {
        let mut run = after_an_outage(seed, Span::from_secs(5));
        let (stuck, _) = five_seconds(&mut run);
        assert!(stuck < 10, "seed {seed}: {stuck} % are served");
        run.apply(&Input::Set(param.into(), value)).unwrap();
        run_for(&mut run, Span::from_secs(wait));
        if param == "rate" {
            run.apply(&Input::Set("rate".into(), 280)).unwrap();
            run_for(&mut run, Span::from_secs(10));
        }
        let (served, _) = five_seconds(&mut run);
        assert!(served >= 90, "{param}={text}, seed {seed}: {served} % are served");
    }
}

#[test]
fn a_way_out_is_a_retry_budget() {
    assert_way_out("budget", "grpc", 130);
}

#[test]
fn a_share_of_a_tenth_is_no_way_out_and_one_of_a_twentieth_is() {
    // 280 requests a second, and 300 calls can be answered: 308 are too many, 294 are not. What is left over
    // empties the queue; a shorter one is empty sooner, and holds everybody up as well.
    let served = |percent: &str, seeds: u64, wait: u64| -> Vec<u64> {
        let share = [("queue", "500"), ("budget_percent", percent)];
        let after = |seed| {
            let setup = setup(seed, &[METASTABLE, &share[..]].concat());
            let mut run = after_an_outage_of(&setup, Span::from_secs(5));
            run.apply(&Input::Set("budget".into(), Kind::Ratio as u64)).unwrap();
            run_for(&mut run, Span::from_secs(wait));
            five_seconds(&mut run).0
        };
        (0..seeds).map(after).collect()
    };
    let (tenth, twentieth) = (served("10", 2, 300), served("5", SEEDS, 150));
    assert!(tenth.iter().all(|percent| *percent < 10), "{tenth:?} % are served");
    assert!(twentieth.iter().all(|percent| *percent >= 90), "{twentieth:?} % are served");
}

#[test]
fn a_way_out_is_to_drop_what_nobody_waits_for() {
    assert_way_out("propagate", "on", 20);
}

#[test]
fn a_way_out_is_a_short_queue() {
    assert_way_out("queue", "30", 20);
}

#[test]
fn a_way_out_is_to_take_the_newest_first() {
    assert_way_out("order", "newest", 20);
}

#[test]
fn a_way_out_is_less_load_for_a_while() {
    assert_way_out("rate", "28", 15);
}
