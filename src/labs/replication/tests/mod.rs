//! Tests that measure the lab's claims about quorums, failovers, read repair and sessions.

mod picture;

use faultline_kit::{Run, Running, Setup};
use faultline_sim::{Input, NodeId, Time};

use crate::protocol::node::Node;
use crate::spec::ReplicationSpec;
use crate::{LAB, new_run};

faultline_testkit::lab_tests!(crate::LAB);

type ReplicationRun = Running<Node, ReplicationSpec>;

fn start_with(seed: u64, params: &[(&str, u64)]) -> ReplicationRun {
    let mut setup = Setup::new(&LAB, seed);
    for (name, value) in params {
        setup.set_param(name, *value).unwrap();
    }
    new_run(&setup).unwrap()
}

fn run_for(run: &mut ReplicationRun, ms: u64) {
    let end = Time(run.now().0 + ms * 1_000);
    faultline_kit::run_until(run, end);
    assert_eq!(run.violations(), []);
}

fn metric(run: &ReplicationRun, name: &str) -> u64 {
    let metrics = run.scene().metrics;
    metrics.iter().find(|metric| metric.name == name).unwrap().value
}

/// Returns the number of confirmed writes lost when the primary of three replicas crashes, at 500 writes per second and
/// a lag of 200 ms.
fn writes_lost_at_failover(write_quorum: u64, crash_ms: u64) -> u64 {
    let params = [
        ("primary", 1),
        ("nodes", 3),
        ("write_quorum", write_quorum),
        ("lag_ms", 200),
        ("write_ms", 100),
        ("batch", 50),
    ];

    let mut run = start_with(1, &params);
    run_for(&mut run, crash_ms);
    run.apply(&Input::Crash(NodeId::server(1))).unwrap();
    run_for(&mut run, 3_000);
    assert_eq!(run.as_dyn().holds("led"), Some(true));
    metric(&run, "confirmed writes lost")
}

#[test]
fn failover_loses_recent_writes_only_with_asynchronous_replication() {
    for crash_ms in (3_010..3_100).step_by(20) {
        assert_eq!(writes_lost_at_failover(1, crash_ms), 100, "{crash_ms}");
        assert_eq!(writes_lost_at_failover(2, crash_ms), 0, "semi-synchronous, {crash_ms}");
        assert_eq!(writes_lost_at_failover(3, crash_ms), 0, "synchronous, {crash_ms}");
    }
}

/// Returns, for each pair (W, R) with `nodes` replicas, whether any read missed a write.
fn stale_reads_by_quorum_sizes(nodes: u64) -> Vec<((u64, u64), bool)> {
    let mut found = Vec::new();
    for write_quorum in 1..=nodes {
        for read_quorum in 1..=nodes {
            let params = [
                ("nodes", nodes),
                ("write_quorum", write_quorum),
                ("read_quorum", read_quorum),
                ("read_ms", 150),
            ];
            let mut run = start_with(nodes, &params);
            run_for(&mut run, 60_000);
            found.push(((write_quorum, read_quorum), metric(&run, "outdated reads") > 0));
        }
    }
    found
}

#[test]
fn stale_reads_occur_exactly_when_read_and_write_quorums_can_be_disjoint() {
    for nodes in 2..=5 {
        for ((w, r), outdated) in stale_reads_by_quorum_sizes(nodes) {
            assert_eq!(outdated, w + r <= nodes, "N = {nodes}, W = {w}, R = {r}");
        }
    }
}

#[test]
fn two_writes_conflict_exactly_when_2w_is_at_most_n() {
    for nodes in 2..=6 {
        for write_quorum in 1..=nodes {
            let mut run = start_with(
                1,
                &[("nodes", nodes), ("write_quorum", write_quorum), ("write_ms", 60_000)],
            );
            run_for(&mut run, 100);

            let side = |from: u64, to: u64, client| {
                (from..=to)
                    .map(|it| NodeId::server(it as u8))
                    .chain([NodeId::client(client)])
                    .collect()
            };

            let half = nodes / 2;
            run.apply(&Input::Partition(vec![side(1, half, 1), side(half + 1, nodes, 2)])).unwrap();
            for client in [1, 2] {
                run.apply(&Input::Command(NodeId::client(client), "write".into())).unwrap();
            }

            run_for(&mut run, 2_000);
            let conflict = run.as_dyn().holds("no-conflict") == Some(false);
            assert_eq!(conflict, 2 * write_quorum <= nodes, "N = {nodes}, W = {write_quorum}");
        }
    }
}

#[test]
fn read_repair_reduces_stale_reads() {
    let outdated = |repair| {
        let params =
            [("write_quorum", 1), ("read_ms", 200), ("lag_ms", 5_000), ("write_ms", 6_000)];
        let mut run = start_with(1, &[&params[..], &[("read_repair", repair)]].concat());
        run_for(&mut run, 120_000);
        metric(&run, "outdated reads")
    };

    let with = outdated(1);
    let without = outdated(0);
    assert!(2 * with < without, "{with} with read repair, {without} without");
}

#[test]
fn only_sessions_guarantee_read_your_writes_and_monotonic_reads() {
    let guarantees_held = |session| {
        let params = [
            ("primary", 1),
            ("nodes", 3),
            ("write_quorum", 1),
            ("read_quorum", 1),
            ("read_ms", 300),
            ("session", session),
        ];

        let mut run = start_with(1, &params);
        let mut guarantees_held = [true; 2];
        for _ in 0..600 {
            run_for(&mut run, 100);
            for (guarantees_held, goal) in
                guarantees_held.iter_mut().zip(["own-writes", "never-back"])
            {
                *guarantees_held &= run.as_dyn().holds(goal) == Some(true);
            }
        }
        guarantees_held
    };

    assert_eq!(guarantees_held(0), [false, false]);
    assert_eq!(guarantees_held(1), [true, true]);
}
