//! Tests of the cost of checkpoints, measured over many seeds, and of the bank's snapshots with and without mutations.

mod picture;

use faultline_kit::{Run, Running, Setup};
use faultline_sim::{Input, Latency, LinkSettings, NodeId, Span, Time};

use crate::protocol::bank::INITIATOR;
use crate::protocol::node::Node;
use crate::spec::CheckpointSpec;
use crate::spec::audit;
use crate::{LAB, build_run};

faultline_testkit::lab_tests!(crate::LAB);

/// Starts a run with `params`, given as `name=value` pairs separated by spaces.
fn start_with(seed: u64, variant: &str, params: &str) -> Running<Node, CheckpointSpec> {
    let mut setup = Setup::new(&LAB, seed);
    setup.set_variant(variant).unwrap();
    for pair in params.split(' ') {
        let (name, value) = pair.split_once('=').unwrap();
        setup.set_param(name, LAB.param(name).unwrap().read(value).unwrap()).unwrap();
    }
    build_run(&setup).unwrap()
}

/// Runs until the clock shows `seconds`, even if an invariant is violated.
fn run_until_second(run: &mut Running<Node, CheckpointSpec>, seconds: u64) {
    let end = Time(seconds * 1_000_000);
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

/// Returns the percentage of time lost at this interval, averaged over many seeds.
fn mean_lost_time_percent(interval: u64) -> u64 {
    const SEEDS: u64 = 30;
    let params = format!("interval_s={interval} save_ms=1000 mtbf_s=400 piece_ms=1000");
    let share = |seed| {
        let mut run = start_with(seed, "corrected", &params);
        run_until_second(&mut run, 4_000);
        let metrics = run.scene().metrics;
        metrics.iter().find(|metric| metric.name == "time lost").unwrap().value
    };
    (0..SEEDS).map(share).sum::<u64>() / SEEDS
}

#[test]
fn optimal_checkpoint_interval_and_measured_time_loss_match_the_formula() {
    // √(2 · 1 s · 400 s) = 28 s.
    let config = start_with(0, "corrected", "save_ms=1000 mtbf_s=400").world().config().clone();
    assert_eq!(config.optimal_interval().us() / 1_000_000, 28);
    let best = mean_lost_time_percent(28);
    for interval in [2, 5, 150, 400] {
        let measured = mean_lost_time_percent(interval);
        let span = Span::from_secs(interval);
        assert!(measured > best, "every {interval} s: {measured} %, and {best} % at the best");
        let expected = (config.expected_total_time_loss(span) / 100).min(100);
        assert!(
            measured.abs_diff(expected) <= 12,
            "every {interval} s: {measured}, not {expected}"
        );
    }
}

#[test]
fn optimal_interval_is_190s_for_5s_checkpoints_and_hourly_failures() {
    let run = start_with(0, "corrected", "save_ms=5000 mtbf_s=3600");
    assert_eq!(run.world().config().optimal_interval().us() / 100_000, 1_897);
}

/// Returns, for each of many runs, the first snapshot's total minus the bank's true total.
fn snapshot_discrepancies(variant: &str) -> Vec<i64> {
    let mut errors = Vec::new();

    for seed in 0..60 {
        let branches = 3 + seed % 3;
        let params = format!(
            "system=bank branches={branches} interval_s=8 transfer_ms=50 latency_ms_min=1 latency_ms_max=100"
        );
        let mut run = start_with(seed, variant, &params);

        // Delay the link from b1 to b3, so that money from b2 can overtake b1's marker.
        let slow = LinkSettings::reliable(Latency::Constant(Span::from_ms(300)));
        run.apply(&Input::Link(INITIATOR, NodeId::new('b', 3), slow)).unwrap();
        run_until_second(&mut run, 15);

        let cut =
            audit::live_branch(run.world(), INITIATOR).unwrap().durable.last_complete_snapshot;
        assert_eq!(cut, 1, "seed {seed}: the first snapshot takes too long");

        let shares = audit::local_snapshots(run.world(), cut).unwrap();
        errors.push(
            audit::snapshot_total(&shares) as i64 - audit::expected_bank_total(run.world()) as i64,
        );
    }
    errors
}

#[test]
fn snapshots_conserve_the_total_balance_only_in_the_corrected_variant() {
    assert!(snapshot_discrepancies("corrected").iter().all(|error| *error == 0));
    let forgets = snapshot_discrepancies("forgets-messages");
    assert!(forgets.iter().all(|error| *error <= 0) && forgets.iter().any(|error| *error < 0));
    let alone = snapshot_discrepancies("saves-alone");
    assert!(alone.iter().any(|error| *error > 0) && alone.iter().any(|error| *error < 0));
}
