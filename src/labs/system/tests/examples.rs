//! Checks the results of the nine example designs against an independent model. Each design is run with and without its
//! fix.
//!
//! Each expected range holds the lowest and the highest result of that model over 20 seeds. The lab's median must lie
//! within the range, with a tolerance of two percentage points or one second.

use faultline_kit::Run;
use faultline_play::script::Action;
use faultline_play::{Limits, watch_script};
use faultline_testkit::effort;

use super::{Example, example, node_named, play_script};
use crate::spec::metrics::last_second_counts;

/// Sentinel recovery time, in seconds, for a run that has not recovered by its end.
const NO_RECOVERY_SECONDS: u64 = 99;

/// Five expected ranges. The first four are the percentage of requests served in time before, during and after the
/// fault, and at the end of the run. The fifth is the recovery time in seconds.
type ExpectedRanges = [(u64, u64); 5];

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    f64::midpoint(values[(values.len() - 1) / 2], values[values.len() / 2])
}

/// Checks an example whose fault lasts from 10 s to `end`. For an instantaneous fault such as a cache flush
/// (`end == 10`), the `during` window is 10 s to 15 s.
fn assert_matches_model(example: Example, end: u64, expected: [ExpectedRanges; 2]) {
    for (is_cured, ranges) in [false, true].into_iter().zip(expected) {
        let measure = |seed| {
            let script = example.script(is_cured, seed);
            let run = play_script(&script, 60, |_, _| {});
            let tracker = &run.spec().trackers[0];
            let windows = [2..8, 10..if end == 10 { 15 } else { end }, end..end + 10, 48..58];
            let [before, during, after, last] =
                windows.map(|seconds| tracker.tally(seconds).share_in_time() * 100.0);

            // The model calls the first of three seconds in which 90 % are served the recovery.
            let is_good = |second| tracker.tally(second..second + 1).share_in_time() >= 0.9;
            let recovered = (end..tracker.evaluated_seconds(run.now()) - 2)
                .find(|it| (*it..it + 3).all(is_good));
            [
                before,
                during,
                after,
                last,
                recovered.map_or(NO_RECOVERY_SECONDS, |second| second - end) as f64,
            ]
        };

        let runs: Vec<[f64; 5]> = (1..=20).map(measure).collect();
        let medians: [f64; 5] =
            std::array::from_fn(|column| median(runs.iter().map(|run| run[column]).collect()));
        for ((median, (least, most)), slack) in
            medians.iter().zip(ranges).zip([2.0, 2.0, 2.0, 2.0, 1.0])
        {
            assert!(
                (least as f64 - slack..=most as f64 + slack).contains(median),
                "{}, cured: {is_cured}: {medians:?} against {ranges:?}",
                example.name
            );
        }
    }

    for seed in 1..=effort(1, 5) {
        let outcome =
            watch_script(&example.script(false, seed), Limits::default(), &mut |_, _| {}).unwrap();
        assert_eq!(outcome.problems, [], "{}, seed {seed}", example.name);
    }

    let cured = example.script(true, 1);
    play_script(&cured, 60, |_, run| {
        let is_now = |line: &&faultline_play::script::Line| {
            line.trigger == faultline_play::script::Trigger::At(run.now())
        };
        if cured.lines.iter().filter(is_now).any(|line| matches!(line.act, Action::Expect(_))) {
            assert_eq!(
                run.as_dyn().holds("goal-met"),
                Some(true),
                "{} at {}",
                example.name,
                run.now()
            );
        }
    });
}

const ALL_SERVED: (u64, u64) = (100, 100);
const ZERO_RANGE: (u64, u64) = (0, 0);
const NEVER_RECOVERS: (u64, u64) = (NO_RECOVERY_SECONDS, NO_RECOVERY_SECONDS);

#[test]
fn retry_storm_matches_the_model() {
    assert_matches_model(
        example!("retry-storm"),
        13,
        [
            [ALL_SERVED, (0, 6), ZERO_RANGE, ZERO_RANGE, NEVER_RECOVERS],
            [ALL_SERVED, (1, 9), (98, 100), (98, 100), (0, 1)],
        ],
    );
}

#[test]
fn cold_cache_matches_the_model() {
    assert_matches_model(
        example!("cold-cache"),
        10,
        [
            [ALL_SERVED, (6, 16), (6, 13), ZERO_RANGE, NEVER_RECOVERS],
            [ALL_SERVED, (54, 69), (77, 84), (99, 100), (4, 6)],
        ],
    );
}

#[test]
fn cascade_matches_the_model() {
    assert_matches_model(
        example!("cascade"),
        20,
        [
            [ALL_SERVED, (20, 25), (9, 18), (7, 17), NEVER_RECOVERS],
            [ALL_SERVED, (42, 63), (75, 99), (99, 100), (0, 10)],
        ],
    );
}

#[test]
fn three_layers_example_matches_the_model() {
    assert_matches_model(
        example!("three-layers"),
        15,
        [
            [ALL_SERVED, ZERO_RANGE, ZERO_RANGE, ZERO_RANGE, NEVER_RECOVERS],
            [ALL_SERVED, (0, 2), (78, 93), ALL_SERVED, (1, 2)],
        ],
    );
}

#[test]
fn fan_out_matches_the_model() {
    let no_fault = (0, NO_RECOVERY_SECONDS);
    assert_matches_model(
        example!("fan-out"),
        10,
        [
            [(90, 98), (89, 97), (91, 97), (91, 97), no_fault],
            [(99, 100), (98, 100), (98, 100), (98, 100), no_fault],
        ],
    );
}

#[test]
fn backlog_matches_the_model() {
    assert_matches_model(
        example!("backlog"),
        16,
        [
            [ALL_SERVED, ZERO_RANGE, ZERO_RANGE, (70, 100), (20, 35)],
            [ALL_SERVED, ZERO_RANGE, (48, 79), ALL_SERVED, (3, 5)],
        ],
    );
}

#[test]
fn deep_health_check_example_matches_the_model() {
    assert_matches_model(
        example!("deep-check"),
        25,
        [
            [ALL_SERVED, (4, 6), (93, 96), ALL_SERVED, (1, 1)],
            [ALL_SERVED, (76, 84), ALL_SERVED, ALL_SERVED, ZERO_RANGE],
        ],
    );
}

#[test]
fn breaker_order_matches_the_model() {
    assert_matches_model(
        example!("breaker-order"),
        30,
        [
            [ALL_SERVED, (2, 10), (79, 100), ALL_SERVED, (0, 2)],
            [ALL_SERVED, (93, 95), ALL_SERVED, ALL_SERVED, ZERO_RANGE],
        ],
    );
}

#[test]
fn optional_call_matches_the_model() {
    assert_matches_model(
        example!("optional"),
        25,
        [
            [ALL_SERVED, ZERO_RANGE, (91, 96), ALL_SERVED, (1, 1)],
            [ALL_SERVED, ALL_SERVED, ALL_SERVED, ALL_SERVED, ZERO_RANGE],
        ],
    );
}

#[test]
fn the_load_on_the_bottleneck_matches_the_model() {
    for (example, is_cured, part, seconds, expected) in [
        (example!("retry-storm"), false, "db", 49..=58, 196.0..=228.0),
        (example!("retry-storm"), true, "db", 49..=58, 65.0..=77.0),
        (example!("cold-cache"), false, "db", 3..=8, 8.0..=12.0),
        (example!("cold-cache"), false, "db", 49..=58, 147.0..=155.0),
        (example!("three-layers"), false, "db", 49..=58, 276.0..=395.0),
        (example!("breaker-order"), false, "pay", 11..=30, 3.0..=9.0),
        (example!("breaker-order"), true, "pay", 11..=30, 88.0..=100.0),
    ]
    .into_iter()
    .take(effort(1, usize::MAX))
    {
        let rate = |seed| {
            let mut calls = 0;
            play_script(&example.script(is_cured, seed), *seconds.end(), |second, run| {
                if seconds.contains(&second) {
                    calls += last_second_counts(
                        run.world(),
                        super::node_id(part),
                        node_named(run, part),
                    )
                    .calls;
                }
            });

            calls as f64 / seconds.clone().count() as f64
        };

        let rate = median((1..=20).map(rate).collect());
        assert!(
            expected.contains(&rate),
            "{}, cured: {is_cured}: {part} gets {rate} calls a second",
            example.name
        );
    }
}
