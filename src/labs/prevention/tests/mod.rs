//! Tests of how long rollouts take, what each barrier detects, and how fast each kind of rollback is.

mod picture;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::faults::{FaultStage, HistoryEntry};
use faultline_sim::{Input, NodeId, Span, Time};

use crate::LAB;
use crate::protocol::config::Config;
use crate::protocol::node::{RELEASE_SERVICE, ROUTER, SERVERS};

faultline_testkit::lab_tests!(crate::LAB);

fn setup(params: &[(&str, u64)]) -> Setup {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in params {
        setup.set_param(name, *value).expect("the value is in range");
    }
    setup
}

fn apply(run: &mut dyn Run, input: Input) {
    run.apply(&input).expect("the input is valid");
}

fn send_command(run: &mut dyn Run, command: &str) {
    apply(run, Input::Command(RELEASE_SERVICE, command.into()));
}

fn run_for(run: &mut dyn Run, seconds: u64) {
    let end = run.now() + Span::from_secs(seconds);
    run_until(run, end);
}

/// Starts a run and releases a change with this fault. An empty `fault` releases a good change.
fn run_with_release(params: &[(&str, u64)], fault: &str) -> Box<dyn Run> {
    let mut run = setup(params).start().expect("the setup is valid");
    run_until(run.as_mut(), Time(1_500_000));
    if !fault.is_empty() {
        apply(run.as_mut(), Input::Fault(RELEASE_SERVICE, fault.into()));
    }
    send_command(run.as_mut(), "release");
    run
}

/// Runs until the truth of `goal` equals `holds`, and returns the elapsed seconds. Panics after `at_most` seconds.
fn run_until_goal(run: &mut dyn Run, goal: &str, holds: bool, at_most: u64) -> u64 {
    let since = run.now();
    while run.holds(goal) != Some(holds) {
        assert!(run.now().since(since) < Span::from_secs(at_most), "{goal} after {at_most} s");
        run.skip();
    }
    run.now().since(since).us() / 1_000_000
}

#[test]
fn canary_share_grows_to_the_maximum_before_full_rollout() {
    let shares = |step, max| {
        let config = Config::new(&setup(&[("step_percent", step), ("max_percent", max)]));
        let next = |share: &u64| config.next_canary_percent(*share);
        std::iter::successors(config.next_canary_percent(0), next).collect::<Vec<u64>>()
    };
    assert_eq!(shares(2, 50).len(), 25);
    assert_eq!(shares(20, 50), [20, 40, 50]);
    assert_eq!(shares(50, 10), [10]);

    let mut run = run_with_release(&[("step_percent", 20), ("bake_s", 60)], "");
    let took = run_until_goal(run.as_mut(), "everybody", true, 260);
    assert!((180..200).contains(&took), "{took} s");
}

#[test]
fn validation_and_review_each_block_only_specific_fault_types() {
    for (fault, barriers, unhurt) in [
        ("typo", [1, 1], true),
        ("typo", [0, 1], false),
        ("wrong-value", [1, 1], true),
        ("wrong-value", [1, 0], false),
        ("bug", [1, 1], false),
    ] {
        let [validation, review] = barriers;
        let mut run = run_with_release(&[("validation", validation), ("review", review)], fault);
        run_until_goal(run.as_mut(), "stopped", true, 60);
        assert_eq!(run.holds("unhurt"), Some(unhurt), "{fault} {barriers:?}");
        assert!(run.violations().is_empty(), "{fault} {barriers:?}");
    }
}

#[test]
fn large_canary_detects_a_bug_that_a_small_canary_misses() {
    for (step, stopped) in [(1, false), (20, true)] {
        let mut run = run_with_release(&[("step_percent", step), ("bug_percent", 6)], "bug");
        run_until_goal(run.as_mut(), "canary", true, 20);
        run_for(run.as_mut(), 60);
        assert_eq!(run.holds("stopped"), Some(stopped), "{step} %");
    }
}

#[test]
fn a_load_bug_appears_in_the_canary_only_under_high_load() {
    for (rate, unhurt) in [(100, true), (1_000, false)] {
        let mut run = run_with_release(&[("rate", rate)], "load-bug");
        run_for(run.as_mut(), 30);
        assert_eq!(run.holds("unhurt"), Some(unhurt), "{rate} requests a second");
    }
}

#[test]
fn rollout_stops_if_the_new_version_is_slow_or_unresponsive() {
    for fault in [
        Input::Pause(SERVERS[1]),
        Input::Crash(SERVERS[1]),
        Input::Slow(SERVERS[1], Span::from_ms(1_500)),
    ] {
        let mut run = run_with_release(&[], "");
        run_until_goal(run.as_mut(), "canary", true, 20);
        apply(run.as_mut(), fault.clone());
        run_until_goal(run.as_mut(), "stopped", true, 14);
        run_for(run.as_mut(), 8);
        assert_eq!(run.holds("served"), Some(true), "{fault}");
    }
}

#[test]
fn turning_a_flag_off_is_five_times_faster_than_redeploying() {
    let times = ["flag-off", "roll-back"].map(|method| {
        let mut run = run_with_release(&[("step_percent", 20)], "load-bug");
        run_until_goal(run.as_mut(), "everybody", true, 90);
        run_until_goal(run.as_mut(), "served", false, 30);
        send_command(run.as_mut(), method);
        run_until_goal(run.as_mut(), "served", true, 200)
    });
    assert!(times[0] * 5 < times[1], "{times:?}");
}

/// If the router or the release service loses its disk, it learns the current sequence number of the traffic split from
/// the other node.
#[test]
fn the_next_release_completes_after_a_disk_is_lost() {
    for lost in [RELEASE_SERVICE, ROUTER] {
        let mut run = run_with_release(&[("step_percent", 50)], "");
        run_until_goal(run.as_mut(), "everybody", true, 60);
        for input in [Input::Crash(lost), Input::Wipe(lost), Input::Restart(lost)] {
            apply(run.as_mut(), input);
        }

        run_for(run.as_mut(), 2);
        send_command(run.as_mut(), "release");
        run_until_goal(run.as_mut(), "canary", true, 5);
        run_until_goal(run.as_mut(), "everybody", true, 60);
        assert_eq!(run.find("bad"), None::<NodeId>, "{lost}");
        assert!(run.violations().is_empty(), "{lost}: {:?}", run.violations());
    }
}

/// The router misses the rollback of version 2, and the server of version 2 is then assigned to version 3. Version 3
/// must not count as stopped until the router has confirmed the rollback.
#[test]
fn rollback_completes_only_after_router_confirmation() {
    let mut run = run_with_release(&[], "");
    run_until_goal(run.as_mut(), "canary", true, 5);
    apply(run.as_mut(), Input::Cut(RELEASE_SERVICE, ROUTER));
    for command in ["mend", "release", "roll-back"] {
        send_command(run.as_mut(), command);
    }

    run_for(run.as_mut(), 5);
    assert_eq!(run.holds("stopped"), Some(false));
    apply(run.as_mut(), Input::HealAll);
    run_until_goal(run.as_mut(), "stopped", true, 2);
    assert!(run.violations().is_empty(), "{:?}", run.violations());
}

#[test]
fn bad_version_that_skips_all_gates_is_detected_after_full_rollout() {
    let mut run = run_with_release(&[("step_percent", 50), ("validation", 0)], "typo");
    run_until_goal(run.as_mut(), "canary", true, 5);
    send_command(run.as_mut(), "next");
    assert_eq!(run.holds("everybody"), Some(true));
    run_for(run.as_mut(), 3);
    let is_detected = |it: &HistoryEntry| it.stage == FaultStage::Detected;
    let alarm = run.faults().iter().any(|fault| fault.history.iter().any(is_detected));
    assert!(alarm, "{:?}", run.faults());
}
