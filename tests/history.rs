//! Memory use of a long history. These tests have their own binary, because they replace the allocator.

#[allow(dead_code, reason = "only the benchmark reads the times")]
#[path = "../benches/growth/cost.rs"]
mod cost;
#[path = "../benches/world/counting.rs"]
mod counting;

use faultline::labs;
use faultline::play::bench::{LAB, LONG_RUN, long_session};

#[test]
fn a_raft_history_of_100_000_steps_uses_less_than_100_mib() {
    let before = counting::bytes_in_use();
    let mut session = long_session(labs::find(LAB).expect("it is in the catalogue"));
    let kept = counting::bytes_in_use() - before;
    assert!(LONG_RUN >= 100_000 && session.position() >= LONG_RUN);
    assert!(kept < 100 << 20, "{} MiB", kept >> 20);

    // Steps throughout the history are still reachable.
    for step in [0, LONG_RUN / 3, LONG_RUN - 1] {
        session.seek_step(step);
        assert_eq!(session.position(), step);
    }
}

/// In each workload, a node's backlog grows for as long as the run lasts. Each snapshot (keyframe) of the run is
/// therefore larger than the previous snapshot.
#[test]
fn memory_grows_linearly_with_run_length() {
    for (lab, name) in
        [("breaker", "pause g1"), ("heartbeat", "slow s1 300ms"), ("raft", "pause n1")]
    {
        let loads = cost::workloads(labs::find(lab).expect("it is in the catalogue"));
        let load = loads.iter().find(|load| load.name == name).expect("the lab has this node");
        let usual = load.measure(1);
        let long = load.measure(10);
        let kept = cost::growth_factor(&usual, &long, |run| run.retained_bytes as f64);
        assert!(kept < 12.0, "{lab}: {kept} times the memory");

        for (phase, name) in cost::PHASE_NAMES.iter().enumerate() {
            let allocated =
                cost::growth_factor(&usual, &long, |run| run.phases[phase].allocated_bytes as f64);
            assert!(allocated < 15.0, "{lab}: {allocated} times the allocations to {name}");
        }
    }
}
