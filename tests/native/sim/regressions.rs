//! Regression tests of whole runs.

use faultline_play::{Limits, Script, run_script};
use faultline_sim::{Span, Time};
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

#[test]
fn disk_overload_from_the_setup_is_reported_as_an_initial_fault() {
    let script = "lab raid seed=10 coded_chunks=1 disk_ms=175 latency_ms_min=1 latency_ms_max=1 read_ms=5 \
                  scheme=raid5 write_ms=139";
    let script: Script = script.parse().expect("the setup is valid");
    assert_eq!(problem_without_faults(&script.setup), None);
}
