//! A setting that changes during a run also applies to nodes that are already silent.

use super::{measure_metrics, run_with_seed};

#[test]
fn lowering_the_threshold_speeds_up_detection_of_an_earlier_crash() {
    let text = "lab heartbeat seed=1 interval_ms=100 threshold=20\n1s crash n1\n\
                +600ms set threshold 4\n+5s stop\n";
    for seed in 0..20 {
        let [took, _] = measure_metrics(text, seed, ["last detection", "recoveries"]);
        // The monitors apply the new threshold to n1 when the other nodes' heartbeats arrive, every 100 ms.
        assert!((600_000..=710_000).contains(&took), "seed {seed}: {took} µs");
    }
}

#[test]
fn a_shorter_suspicion_timeout_applies_to_ongoing_suspicions() {
    // The suspicion would otherwise last twenty periods, or four seconds.
    let text =
        "lab swim seed=1 suspicion_mult=20\n2100ms crash n5\n+3s set suspicion_mult 1\n+5s stop\n";
    for seed in 0..20 {
        let [took, _] = measure_metrics(text, seed, ["until all know", "false alarms"]);
        assert!((3_000_000..4_000_000).contains(&took), "seed {seed}: {took} µs");
    }
}

#[test]
fn a_shorter_check_interval_applies_immediately() {
    // No health check has seen s1 up yet. The startup grace period is zero, so failed checks count immediately.
    let text = "lab health seed=1 check_ms=60000 eject_after=100 startup_ms=0\n1s crash s1\n+1ms set check_ms 200\n\
                +2s expect not all-in-rotation\n+1ms stop\n";
    for seed in 0..20 {
        assert_eq!(run_with_seed(text, seed).problems, [], "seed {seed}");
    }
}

/// A node's next heartbeat is due after the interval that applied when the node sent its previous heartbeat.
#[test]
fn shortening_the_heartbeat_interval_at_runtime_causes_no_false_alarms() {
    for (lab, slow, quick) in [
        ("heartbeat interval_ms=5000 threshold=3", 12, "interval_ms 1000"),
        ("heartbeat interval_ms=5000 threshold=2", 13, "interval_ms 100"),
        ("swim detector=all-to-all period_ms=5000 timeout_ms=50", 12, "period_ms 200"),
    ] {
        for seed in 1..=20 {
            let text = format!("lab {lab} seed={seed}\n{slow}s set {quick}\n+10s stop\n");
            let [alarms, _] = measure_metrics(&text, seed, ["false alarms"; 2]);
            assert_eq!(alarms, 0, "{text}");
            assert_eq!(run_with_seed(&text, seed).violations, [], "{text}");
        }
    }
}

#[test]
fn a_changed_panic_threshold_applies_immediately() {
    let text = "lab health seed=1 floor_percent=0\n1s fault d1 refuse\n+8s expect out s1\n\
                +0ms set floor_percent 60\n+2s expect out s4\n\
                +0ms set floor_percent 0\n+2s expect out s1\n+0ms stop\n";
    let outcome = run_with_seed(text, 1);
    assert_eq!((outcome.problems, outcome.violations), (vec![], vec![]), "{text}");
}

#[test]
fn swim_rejects_a_timeout_change_that_prevents_indirect_probes() {
    let text = "lab swim seed=1 period_ms=200 timeout_ms=50\n1s set timeout_ms 300\n+0ms stop\n";
    let problems = run_with_seed(text, 1).problems;
    assert!(format!("{problems:?}").contains("no time to ask other members"), "{problems:?}");
}

/// SWIM's indirect probes mask most losses, so the `swim` lab is tested with its all-to-all detector.
#[test]
fn packet_loss_causes_false_alarms_until_the_loss_rate_is_reset() {
    for (lab, extra) in
        [("heartbeat", "threshold=2"), ("phi", "nodes=3"), ("swim", "detector=all-to-all")]
    {
        let until = |end: &str| {
            format!(
                "lab {lab} seed=1 {extra}\n5s expect all-judged-right\n+1ms set loss_percent 60\n+10s {end}"
            )
        };
        let [alarms, _] = measure_metrics(&until("stop\n"), 1, ["false alarms"; 2]);
        assert!(alarms > 0, "{lab}");
        let mended = until("set loss_percent 0\n+10s expect all-judged-right\n+1ms stop\n");
        assert_eq!(run_with_seed(&mended, 1).problems, [], "{lab}");
    }
}

#[test]
fn per_link_settings_override_later_network_settings() {
    let text = "lab heartbeat seed=1 monitors=1 threshold=2\n1s link n1 m1 latency=2ms\n+1ms set loss_percent 90\n\
                +5s expect suspected n2\n+1ms stop\n";
    assert_eq!(run_with_seed(text, 1).problems, []);
}

/// There is one alert for the crash and one for the restart.
#[test]
fn a_duplicated_alert_counts_once() {
    let text = "lab health seed=1\n1s link b1 o1 duplication=100%\n+1ms crash s1\n+5s stop\n";
    assert_eq!(run_with_seed(text, 1).problems, []);
    assert_eq!(measure_metrics(text, 1, ["alerts"; 2]), [2; 2]);
}
