//! Tests of heartbeat monitors. Compares measurements over many seeds with closed-form formulas, and checks how a
//! monitor explains a gap in a node's heartbeats.

use faultline_sim::NodeId;

use super::{firing_reasons, measure_metrics, run_with_seed};

/// Flaw HB-2, with the course's 5 s interval and threshold of 3: the monitor counts its own ticks, so detection takes
/// between three and four intervals from the last heartbeat.
#[test]
fn as_printed_monitor_detects_a_crash_in_three_intervals_on_average() {
    let crash = "lab heartbeat seed=1 variant=as-printed nodes=1 monitors=1 interval_ms=5000 threshold=3\n\
                 32.5s crash n1\n+25s stop\n";
    let mut took = Vec::new();
    for seed in 0..200 {
        let [detection, recoveries] =
            measure_metrics(crash, seed, ["last detection", "recoveries"]);
        // The detection time is counted from the crash, which is up to one interval after the last heartbeat.
        assert!(detection > 10_000_000 && detection <= 20_000_000, "seed {seed}: {detection} µs");
        assert!(recoveries >= 1);
        took.push(detection);
    }

    let mean = took.iter().sum::<u64>() / 200;
    // The offset between heartbeats and the monitor's ticks is uniformly distributed, so detection comes on average
    // 17.5 s after the last heartbeat. The crash comes on average 2.5 s after that heartbeat, which leaves a mean
    // detection time of 15 s.
    assert!((14_400_000..15_600_000).contains(&mean), "{mean} µs");
    assert!(took.iter().max() > took.iter().min().map(|least| least + 4_000_000).as_ref());
}

/// The node crashes as it sends a heartbeat, so the detection time is measured from its last heartbeat.
#[test]
fn detection_takes_three_to_four_intervals_from_the_last_heartbeat() {
    let crash = "lab heartbeat seed=1 variant=as-printed nodes=1 monitors=1 interval_ms=5000 threshold=3 \
                 latency_ms_min=0 latency_ms_max=0\n\
                 30s expect nobody-suspected\nwhen sent HEARTBEAT n1 m1: crash n1\n+30s stop\n";
    for seed in 0..200 {
        let [detection, _] = measure_metrics(crash, seed, ["last detection", "recoveries"]);
        assert!(detection > 15_000_000 - 2, "seed {seed}: {detection} µs");
        assert!(detection <= 20_000_000, "seed {seed}: {detection} µs");
    }
}

#[test]
fn corrected_monitor_detects_a_crash_after_exactly_three_intervals() {
    let crash = "lab heartbeat seed=1 nodes=1 monitors=1 interval_ms=5000 threshold=3 latency_ms_min=0 \
                 latency_ms_max=0\n\
                 30s expect nobody-suspected\nwhen sent HEARTBEAT n1 m1: crash n1\n+30s stop\n";
    for seed in 0..100 {
        let [detection, _] = measure_metrics(crash, seed, ["last detection", "recoveries"]);
        // Allow a few microseconds, because even a zero-latency link delays the last heartbeat by one microsecond.
        assert!(detection.abs_diff(15_000_000) <= 10, "seed {seed}: {detection} µs");
    }
}

/// Flaw HB-7: with a loss rate p of 20 %, a false alarm starts whenever three consecutive heartbeats are lost after a
/// delivered heartbeat. That is p³(1 − p) = 0.0064 alarms per heartbeat, or 128 in 20,000.
#[test]
fn false_alarm_rate_at_20_percent_loss_matches_the_analytical_value() {
    let text = "lab heartbeat seed=1 variant=as-printed nodes=1 monitors=1 interval_ms=1000 threshold=3 \
                loss_percent=20\n1000s stop\n";
    let mut alarms = 0;
    let mut recoveries = 0;
    for seed in 0..120 {
        let [own, all] = measure_metrics(text, seed, ["false alarms", "recoveries"]);
        alarms += own;
        recoveries += all;
    }

    let expected = 0.0064 * 1_000.0 * 120.0;
    let off = (alarms as f64 - expected).abs() / expected;
    // The expected count is 768, and four standard deviations are 14 % of that.
    assert!(off < 0.15, "{alarms} false alarms, expected {expected}");

    // Flaw HB-1: each further consecutive loss starts another recovery, which gives 1 / (1 − p) recoveries per alarm.
    let each = recoveries as f64 / alarms as f64;
    assert!((1.15..1.35).contains(&each), "{each} recoveries for each alarm");
}

/// At 5 % loss, a 500 ms interval with threshold 4 raises a false alarm once in 22 hours (0.05⁴ of 7,200 heartbeats per
/// hour). A 1 s interval with threshold 2 raises nine false alarms per hour. Both settings detect a crash within two
/// seconds.
#[test]
fn shorter_intervals_raise_fewer_false_alarms_at_the_same_detection_time() {
    let watch = |settings: &str| {
        let links = "latency_ms_min=5 latency_ms_max=5";
        let lab = format!("lab heartbeat seed=1 nodes=1 monitors=1 {links} {settings}");
        let crash = format!("{lab}\n30s expect nobody-suspected\n+1ms crash n1\n+5s stop\n");
        let quiet = format!("{lab} loss_percent=5\n3600s stop\n");

        let mut alarms = 0;
        for seed in 0..10 {
            let [detection, _] = measure_metrics(&crash, seed, ["last detection", "recoveries"]);
            assert!(detection <= 2_010_000, "{settings}, seed {seed}: {detection} µs");
            alarms += measure_metrics(&quiet, seed, ["false alarms", "recoveries"])[0];
        }
        alarms
    };

    let short = watch("interval_ms=500 threshold=4");
    let long = watch("interval_ms=1000 threshold=2");
    assert!(short <= 4, "{short} in ten hours, expected 0.45");

    // An alarm needs two losses after a delivered heartbeat, so 0.05² · 0.95 of the 36,000 heartbeats raise an alarm.
    // Four standard deviations are 37 alarms.
    assert!((48..=123).contains(&long), "{long} in ten hours, expected 85.5");
}

/// n1's heartbeats suddenly take a second to arrive. The monitor cannot distinguish the resulting gap from a pause of
/// n1, unless another monitor received n1's heartbeats during the gap.
#[test]
fn slow_heartbeats_are_not_reported_as_a_pause() {
    let slow = |monitors: u64| {
        let text = format!(
            "lab heartbeat seed=1 monitors={monitors}\n1s link n1 m1 latency=1s\n+3s stop\n"
        );
        firing_reasons(&text, 1, "trust_again")
    };

    let phi = "lab phi seed=1 nodes=1\n2s link n1 m1 latency=1s\n+3s stop\n";
    for (reasons, expected) in [
        (slow(1), "was paused or its heartbeats were slow"),
        (slow(2), "n1 was heard by m2"),
        (firing_reasons(phi, 1, "trust_again"), "was paused or its heartbeats were slow"),
    ] {
        assert!(reasons.len() == 1 && reasons[0].contains(expected), "{reasons:?}");
    }
}

/// m1 lost its history in the crash, so it has nothing to compare the first heartbeat with.
#[test]
fn restarted_monitor_cannot_diagnose_a_timeout_without_an_earlier_heartbeat() {
    let text = "lab heartbeat seed=1 monitors=1\n1s crash m1\n+1ms pause n1\n+1ms restart m1\n\
                +1s resume n1\n+1s stop\n";
    let reasons = firing_reasons(text, 1, "trust_again");
    assert_eq!(reasons, ["n1 sends its first heartbeat, so its silence cannot be explained"]);
}

/// No message is lost, so both monitors received the same heartbeats from n1. The monitor whose timeout expires a few
/// milliseconds later must not report that n1 is still reachable. Without such a report, m1 starts the failover
/// immediately. The time from the crash to the spare node's first write is the sum of a 400 ms timeout, 100 ms until
/// the spare's heartbeat, and seven messages of at most 5 ms each.
#[test]
fn a_crash_is_not_reported_as_a_broken_link() {
    let text = "lab heartbeat seed=1\n1s crash n1\n+600ms expect taken-over n1\n+1ms stop\n";
    for seed in 0..20 {
        let reasons = firing_reasons(text, seed, "heard_elsewhere");
        assert!(reasons.is_empty(), "seed {seed}: {reasons:?}");
        assert_eq!(run_with_seed(text, seed).problems, [], "seed {seed}");
    }
}

/// A heartbeat that arrives in the microsecond in which the timeout expires is on time.
#[test]
fn a_heartbeat_at_the_deadline_is_on_time() {
    let text = "lab heartbeat seed=1 threshold=1 latency_ms_min=0 latency_ms_max=0\n30s stop\n";
    for seed in 0..20 {
        assert_eq!(measure_metrics(text, seed, ["false alarms"; 2])[0], 0, "seed {seed}");
    }
}

/// A node stores its incarnation number on disk. If the disk is empty, the node derives the number from its clock.
#[test]
fn node_is_no_longer_suspected_after_restarting_with_a_wiped_disk() {
    for lab in ["heartbeat", "phi", "detectors"] {
        let text = format!(
            "lab {lab} seed=1\n60s crash n1\n+1s wipe n1\n+0ms restart n1\n+2s expect all-judged-right\n+0ms stop\n"
        );
        assert_eq!(run_with_seed(&text, 1).problems, [], "{lab}");
    }
}

/// If a node is down for less than the timeout, the monitor never suspects it. The incarnation number in the node's
/// next heartbeat still reveals the crash.
#[test]
fn monitor_detects_a_brief_crash_from_the_new_incarnation_number() {
    let text = "lab heartbeat seed=1 monitors=1\n1s crash n1\n+50ms restart n1\n+1s expect nobody-suspected\n\
                +1ms stop\n";
    assert_eq!(
        firing_reasons(text, 1, "notice_crash"),
        ["n1 has a new incarnation, and it was never suspected"]
    );
    assert_eq!(firing_reasons(text, 1, "suspect").len(), 0);

    let nodes = run_with_seed(text, 1).scene().nodes;
    let m1 = nodes.iter().find(|node| node.id == NodeId::new('m', 1)).unwrap();
    assert!(m1.beliefs[0].note.contains("so it had crashed"), "{:?}", m1.beliefs[0]);
}
