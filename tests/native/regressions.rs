//! Regression tests of whole runs.

use faultline::play::{Limits, Script, run_script};
use faultline::sim::{Span, Time};
use faultline_testkit::ranges::problem_without_faults;

/// One server is busy, so its requests go to the others and overload them too. No fault was injected: the load is the
/// fault.
#[test]
fn a_cascading_overload_is_a_failure_caused_by_load() {
    let lab = faultline::labs::find("health").expect("there is such a lab");
    let scenario = lab.scenario("printed-the-next-one-tips").expect("there is such a scenario");
    let script = scenario.script.parse().expect("the script is valid");
    let scene = run_script(&script, Limits::default()).expect("the script is valid").scene();
    assert_eq!(scene.faults[0].what, "command s1 load 90", "{:?}", scene.faults);
    let (first, _) = scene.failures.first().expect("there was a failure");
    let (_, last) = scene.failures.last().expect("there was a failure");
    // Nothing fails before s1 is busy, and the service is still failing at the end of the run.
    assert!(*first > Time(1_500_000), "{:?}", scene.failures);
    assert!(scene.time.since(*last) < Span::from_ms(100), "{:?}", scene.failures);
}

/// Disk d2 resumes while the array is looking for a record, and returns wrong data on its first read. The array must
/// read d2 again before it declares the record lost.
#[test]
fn raid_rereads_a_resumed_disk_before_declaring_a_record_lost() {
    let text = "lab raid seed=205 scheme=raid6\n\
        0.309794s crash d1\n0.382458s crash d4\n0.559461s restart d1\n0.619075s pause d2\n\
        5.297336s crash a1\n7.414695s resume d2\n7.597637s fault d2 lie\n8s restart d4\n8s restart a1\n12s stop\n";
    let script: Script = text.parse().expect("the text is valid");
    let outcome = run_script(&script, Limits::default()).expect("it starts");
    assert!(outcome.violations.is_empty(), "{:?}", outcome.violations);
}

#[test]
fn disk_overload_from_the_setup_is_reported_as_an_initial_fault() {
    let script = "lab raid seed=10 coded_chunks=1 disk_ms=175 latency_ms_min=1 latency_ms_max=1 read_ms=5 \
                  scheme=raid5 write_ms=139";
    let script: Script = script.parse().expect("the setup is valid");
    assert_eq!(problem_without_faults(&script.setup), None);
}

/// Runs a script, and checks that it meets its expectations and violates no invariant.
fn assert_passes(text: &str) {
    let script: Script = text.parse().expect("the text is valid");
    let outcome = run_script(&script, Limits::default()).expect("it starts");
    assert!(outcome.problems.is_empty(), "{:?}", outcome.problems);
    assert!(outcome.violations.is_empty(), "{:?}", outcome.violations);
}

/// A message is lost just before the link is healed at 7 s, and its request fails 52 ms later.
#[test]
fn healing_a_lossy_link_is_not_a_recovery_while_an_affected_request_is_open() {
    assert_passes(
        "lab health seed=6\n2s link s1 b1 loss=60%\n7s heal all\n\
        7.01s expect not recovered\n9s expect recovered\n9s stop\n",
    );
}

/// n2 asks for a view change that nobody joins, and its reply is the one that completes the client's result.
#[test]
fn one_pbft_replica_cannot_send_a_client_to_another_primary() {
    assert_passes(
        "lab pbft seed=1 clients=1\n0.1s link n3 c1 latency=250ms\n0.1s link n4 c1 latency=250ms\n\
        0.1s fire c1 ask\n0.15s fire c1 answer\n0.4s fire n2 primary\n30s expect not failure\n30s stop\n",
    );
}

/// The server applies the new thread count and the capacity fault in the same step.
#[test]
fn losing_capacity_right_after_gaining_threads_violates_no_invariant() {
    assert_passes(
        "lab shed seed=1904 arrivals=batch layers=3 limit=gradient2 policy=bounded work=constant\n\
        0s fault s2 pattern FFFFS\n0s link s1 s2 latency=2ms corruption=5%\n\
        1s set threads 2\n1.2s set threads 4\n1.3s fault s1 capacity 1%\n1.3s stop\n",
    );
}
