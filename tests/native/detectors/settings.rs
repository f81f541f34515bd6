//! What is changed in the silence counts for those who are silent already.

use super::{measured, run};

#[test]
fn a_lower_threshold_is_reached_at_once_by_whoever_has_been_silent_for_longer() {
    let text = "lab heartbeat seed=1 interval_ms=100 threshold=20\n1s crash n1\n\
                +600ms set threshold 4\n+5s stop\n";
    for seed in 0..20 {
        let [took, _] = measured(text, seed, ["last detection", "recoveries"]);
        // The others beat each 100 ms, and the monitors notice then.
        assert!((600_000..=710_000).contains(&took), "seed {seed}: {took} µs");
    }
}

#[test]
fn a_shorter_suspicion_ends_those_that_have_begun() {
    // It would last for twenty periods, which are four seconds.
    let text =
        "lab swim seed=1 suspicion_mult=20\n2100ms crash n5\n+3s set suspicion_mult 1\n+5s stop\n";
    for seed in 0..20 {
        let [took, _] = measured(text, seed, ["until all know", "false alarms"]);
        assert!((3_000_000..4_000_000).contains(&took), "seed {seed}: {took} µs");
    }
}

#[test]
fn a_checker_takes_up_a_quicker_rhythm_without_finishing_the_old_one() {
    // No check has seen s1 up yet: without a startup probe its silence counts at once.
    let text = "lab health seed=1 check_ms=60000 eject_after=100 startup_ms=0\n1s crash s1\n+1ms set check_ms 200\n\
                +2s expect not all-in-rotation\n+1ms stop\n";
    for seed in 0..20 {
        assert_eq!(run(text, seed).problems, [], "seed {seed}");
    }
}

/// A node's next beat is due by the interval that held when it sent the last one.
#[test]
fn a_quicker_rhythm_makes_nobody_suspicious_of_those_who_still_keep_the_old_one() {
    for (lab, slow, quick) in [
        ("heartbeat interval_ms=5000 threshold=3", 12, "interval_ms 1000"),
        ("heartbeat interval_ms=5000 threshold=2", 13, "interval_ms 100"),
        ("swim detector=all-to-all period_ms=5000 timeout_ms=50", 12, "period_ms 200"),
    ] {
        for seed in 1..=20 {
            let text = format!("lab {lab} seed={seed}\n{slow}s set {quick}\n+10s stop\n");
            let [alarms, _] = measured(&text, seed, ["false alarms"; 2]);
            assert_eq!(alarms, 0, "{text}");
            assert_eq!(run(&text, seed).violations, [], "{text}");
        }
    }
}

#[test]
fn a_panic_floor_that_is_raised_or_lowered_holds_at_once() {
    let text = "lab health seed=1 floor_percent=0\n1s fault d1 refuse\n+8s expect out s1\n\
                +0ms set floor_percent 60\n+2s expect out s4\n\
                +0ms set floor_percent 0\n+2s expect out s1\n+0ms stop\n";
    let outcome = run(text, 1);
    assert_eq!((outcome.problems, outcome.violations), (vec![], vec![]), "{text}");
}

#[test]
fn a_timeout_that_leaves_no_time_to_ask_others_is_refused_while_it_runs_as_well() {
    let text = "lab swim seed=1 period_ms=200 timeout_ms=50\n1s set timeout_ms 300\n+0ms stop\n";
    let problems = run(text, 1).problems;
    assert!(format!("{problems:?}").contains("no time to ask other members"), "{problems:?}");
}

/// SWIM's helpers make up for much, so the heartbeats are asked that it is measured by.
#[test]
fn a_network_that_loses_more_raises_false_alarms_until_it_is_as_before() {
    for (lab, extra) in
        [("heartbeat", "threshold=2"), ("phi", "nodes=3"), ("swim", "detector=all-to-all")]
    {
        let until = |end: &str| {
            format!(
                "lab {lab} seed=1 {extra}\n5s expect all-judged-right\n+1ms set loss_percent 60\n+10s {end}"
            )
        };
        let [alarms, _] = measured(&until("stop\n"), 1, ["false alarms"; 2]);
        assert!(alarms > 0, "{lab}");
        let mended = until("set loss_percent 0\n+10s expect all-judged-right\n+1ms stop\n");
        assert_eq!(run(&mended, 1).problems, [], "{lab}");
    }
}

#[test]
fn a_link_with_settings_of_its_own_keeps_them_when_the_network_changes() {
    let text = "lab heartbeat seed=1 monitors=1 threshold=2\n1s link n1 m1 latency=2ms\n+1ms set loss_percent 90\n\
                +5s expect suspected n2\n+1ms stop\n";
    assert_eq!(run(text, 1).problems, []);
}

/// One for the crash, and one for the new start.
#[test]
fn an_alert_that_the_network_doubles_was_sent_once() {
    let text = "lab health seed=1\n1s link b1 o1 duplication=100%\n+1ms crash s1\n+5s stop\n";
    assert_eq!(run(text, 1).problems, []);
    assert_eq!(measured(text, 1, ["alerts"; 2]), [2; 2]);
}
