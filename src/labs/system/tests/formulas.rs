//! Results of queueing theory that the simulation must reproduce.

use faultline_sim::Value;

use super::{example, node_named, parse_script, play_script};
use crate::SystemRun;
use crate::protocol::{RequestCounts, Role};

const SEED_COUNT: u64 = 20;

pub fn build_script(design: &str, actions: &str, seed: u64) -> faultline_play::Script {
    parse_script(&format!(
        "lab system seed={seed}\n| {}\n{actions}\n",
        design.replace("; ", "\n| ")
    ))
}

/// Runs the design for `seconds` seconds with each seed, and returns the mean of `measure` over these runs.
pub fn mean_over_seeds(
    design: &str,
    actions: &str,
    seconds: u64,
    measure: impl Fn(&SystemRun) -> f64,
) -> f64 {
    (1..=SEED_COUNT)
        .map(|seed| measure(&play_script(&build_script(design, actions, seed), seconds, |_, _| {})))
        .sum::<f64>()
        / SEED_COUNT as f64
}

pub fn total_counts(run: &SystemRun, name: &str) -> RequestCounts {
    node_named(run, name).base.meter.total
}

pub fn ratio(part: u64, whole: u64) -> f64 {
    part as f64 / whole as f64
}

#[track_caller]
pub fn assert_near(measured: f64, formula: f64, tolerance: f64) {
    assert!((measured - formula).abs() <= tolerance, "{measured} instead of {formula}");
}

#[test]
fn queueing_probability_and_delay_match_erlang_c() {
    let design = "users people rate=60; database db threads=4 work=50ms queue=1000; people -> db";
    assert_near(
        mean_over_seeds(design, "", 60, |run| {
            ratio(total_counts(run, "db").queued, total_counts(run, "db").calls)
        }),
        0.509,
        0.025,
    );

    assert_near(
        mean_over_seeds(design, "", 60, |run| {
            ratio(total_counts(run, "db").queued_us, total_counts(run, "db").calls)
        }),
        25_500.0,
        4_000.0,
    );
}

#[test]
fn rejections_with_four_threads_and_no_queue_match_erlang_b() {
    let design = "users people rate=60; database db threads=4 work=50ms queue=0; people -> db";
    assert_near(
        mean_over_seeds(design, "", 60, |run| {
            ratio(total_counts(run, "db").errors, total_counts(run, "db").calls)
        }),
        0.206,
        0.01,
    );
}

#[test]
fn mean_busy_thread_count_equals_arrival_rate_times_latency() {
    let design = "users people rate=40; service web threads=100; database db threads=100 work=100ms; people -> web; web -> db";
    let mut busy = 0;
    for seed in 1..=SEED_COUNT {
        play_script(&build_script(design, "", seed), 60, |_, run| {
            if let Role::Server(server) = &node_named(run, "web").role {
                busy += server.busy_threads() as u64;
            }
        });
    }

    assert_near(ratio(busy, 60 * SEED_COUNT), 4.56, 0.2);
}

#[test]
fn fan_out_request_misses_the_deadline_if_any_shard_is_slow() {
    let late = |seed| {
        1.0 - play_script(&example!("fan-out").script(false, seed), 60, |_, _| {}).spec().trackers
            [0]
        .tally(0..60)
        .share_in_time()
    };
    assert_near((1..=SEED_COUNT).map(late).sum::<f64>() / SEED_COUNT as f64, 0.058, 0.006);
}

#[test]
fn three_attempts_fail_with_probability_p_cubed() {
    let design = "users people; database db; people -> db: retry attempts=3 backoff=0ms";
    let fault = "0s fault db failing 50%";
    let served = |run: &SystemRun| {
        ratio(total_counts(run, "people").served, total_counts(run, "people").calls)
    };
    assert_near(mean_over_seeds(design, fault, 60, served), 0.875, 0.006);

    assert_near(
        mean_over_seeds(design, fault, 60, |run| {
            ratio(total_counts(run, "db").calls, total_counts(run, "people").calls)
        }),
        1.75,
        0.012,
    );
}

#[test]
fn three_layers_of_three_attempts_make_27_calls() {
    let design = "users people rate=1 arrivals=constant; service web work=1ms; service api work=1ms; database db work=1ms; \
                  people -> web: retry backoff=0ms; web -> api: retry backoff=0ms; api -> db: retry backoff=0ms";
    let calls =
        |run: &SystemRun| ratio(total_counts(run, "db").calls, total_counts(run, "web").calls / 3);
    assert_near(
        mean_over_seeds(design, "0s fault db failing 100%\n9s command people admit 0%", 11, calls),
        27.0,
        0.0,
    );
}

#[test]
fn cache_misses_once_per_key_per_ttl_period() {
    let design = "users people; cache items keys=50 ttl=5s; database db work=1ms; people -> items; items -> db";
    assert_near(
        mean_over_seeds(design, "", 60, |run| {
            1.0 - ratio(total_counts(run, "items").hits, total_counts(run, "items").calls)
        }),
        0.167,
        0.005,
    );
}

#[test]
fn request_arrivals_do_not_depend_on_the_design() {
    let sent = |design| {
        let mut sent = Vec::new();
        play_script(&build_script(design, "", 7), 10, |_, run| {
            sent.push(total_counts(run, "people").calls)
        });
        sent
    };

    let plain = sent("users people; database db; people -> db");
    assert_eq!(
        plain,
        sent("service web replicas=3; users people; people -> web: retry, timeout 5ms")
    );
}

#[test]
fn a_crashed_replica_has_no_row_in_the_metrics_table() {
    let run = play_script(
        &build_script("users people; service web replicas=2; people -> web", "1s crash web1", 1),
        3,
        |_, _| {},
    );

    let nodes =
        crate::spec::metrics::panels(run.world(), run.spec()).into_iter().find_map(|panel| {
            match panel {
                faultline_sim::Panel::Table {
                    title: faultline_kit::design::PART_METRICS_TITLE,
                    rows,
                    ..
                } => Some(rows.iter().map(|row| row[0].clone()).collect::<Vec<_>>()),
                _ => None,
            }
        });

    assert_eq!(nodes.unwrap(), ["people", "web2"].map(|name| Value::Node(super::node_id(name))));
}
