//! The memory and the number of steps that a run needs. These tests have their own binary, because they replace the allocator.

#[allow(dead_code, reason = "only the benchmark reads the times")]
#[path = "../benches/growth/cost.rs"]
mod cost;
#[path = "../benches/world/counting.rs"]
mod counting;
#[path = "../benches/growth/faults.rs"]
mod faults;

use faultline::labs;
use faultline_kit::Run;
use faultline_play::diagnostics::bench::{LAB, LONG_RUN, long_session};
use faultline_sim::{Input, Span, Time};
use faultline_testkit::effort;

/// Maximum number of steps after a repair, as a multiple of the steps without the fault. It exceeds 1 because some
/// damage lasts: the bank in `checkpoint` keeps resending to a branch that has lost its disk.
const STEPS_FACTOR_MAX: u64 = 6;

/// Number of steps that is never a flood, even in a lab that is otherwise idle.
const FEW_STEPS: u64 = 100;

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

/// A run has four periods of equal length: before the fault, with it, after its repair, and the one that is counted.
#[test]
fn no_lab_floods_after_a_fault_is_repaired() {
    let mut floods = Vec::new();
    for lab in labs::ALL {
        let mut loads = vec![cost::Workload::with_defaults(lab)];
        if effort(false, true) {
            loads.extend(cost::modes(lab));
        }

        for load in loads {
            let period = Span(load.length.0 / effort(8, 2));
            let mut start = load.setup.start().expect("the setup is valid");
            faults::advance_to(&mut *start, Time::ZERO + period);
            let usual = steps_after_repair(&*start, None, period);

            for fault in faults::offered(&load.setup, &*start) {
                let steps = steps_after_repair(&*start, Some(&fault), period);
                if steps > FEW_STEPS.max(STEPS_FACTOR_MAX * usual) {
                    floods.push(format!(
                        "{}: {}: {steps} steps, not {usual}",
                        load.setup, fault.name
                    ));
                }
            }
        }
    }

    assert!(floods.is_empty(), "{}", floods.join("\n"));
}

/// Continues a copy of `start` with the fault for one period, repairs it, waits for another period, and returns the
/// number of steps in the next.
fn steps_after_repair(start: &dyn Run, fault: Option<&faults::Fault>, period: Span) -> u64 {
    let mut run = start.snapshot();
    let mut play_period = |inputs: &[Input]| {
        for input in inputs {
            run.apply(input).ok();
        }

        let before = run.next_step();
        let end = run.now() + period;
        faults::advance_to(&mut *run, end);
        run.next_step() - before
    };

    play_period(fault.map_or(&[], |fault| &fault.inputs));
    play_period(fault.map_or(&[], |fault| &fault.repair));
    play_period(&[])
}
