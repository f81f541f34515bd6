//! Heartbeats measured against closed forms, over many seeds; and what a monitor says of a silence.

use faultline::sim::NodeId;

use super::{measured, reasons, run};

/// Course, 5 s × 3 (HB-2): the loop counts ticks, so it takes more than three intervals and up to four.
#[test]
fn the_printed_monitor_detects_after_three_to_four_intervals() {
    let crash = "lab heartbeat seed=1 variant=as-printed nodes=1 monitors=1 interval_ms=5000 threshold=3\n\
                 32.5s crash n1\n+25s stop\n";
    let mut took = Vec::new();
    for seed in 0..200 {
        let [detection, recoveries] = measured(crash, seed, ["last detection", "recoveries"]);
        // Counted from the crash, which is up to an interval after the last heartbeat.
        assert!(detection > 10_000_000 && detection <= 20_000_000, "seed {seed}: {detection} µs");
        assert!(recoveries >= 1);
        took.push(detection);
    }
    let mean = took.iter().sum::<u64>() / 200;
    // Evenly spread phases: 17.5 s from the last heartbeat on average, 2.5 s of them before the crash.
    assert!((14_400_000..15_600_000).contains(&mean), "{mean} µs");
    assert!(took.iter().max() > took.iter().min().map(|least| least + 4_000_000).as_ref());
}

/// From the last heartbeat: it is sent at the crash itself, so the crash is when it was sent.
#[test]
fn counted_from_the_last_heartbeat_it_is_more_than_three_intervals_and_at_most_four() {
    let crash = "lab heartbeat seed=1 variant=as-printed nodes=1 monitors=1 interval_ms=5000 threshold=3 \
                 latency_ms_min=0 latency_ms_max=0\n\
                 30s expect nobody-suspected\nwhen sent HEARTBEAT n1 m1: crash n1\n+30s stop\n";
    for seed in 0..200 {
        let [detection, _] = measured(crash, seed, ["last detection", "recoveries"]);
        assert!(detection > 15_000_000 - 2, "seed {seed}: {detection} µs");
        assert!(detection <= 20_000_000, "seed {seed}: {detection} µs");
    }
}

#[test]
fn the_corrected_monitor_detects_after_exactly_three_intervals() {
    let crash = "lab heartbeat seed=1 nodes=1 monitors=1 interval_ms=5000 threshold=3 latency_ms_min=0 \
                 latency_ms_max=0\n\
                 30s expect nobody-suspected\nwhen sent HEARTBEAT n1 m1: crash n1\n+30s stop\n";
    for seed in 0..100 {
        let [detection, _] = measured(crash, seed, ["last detection", "recoveries"]);
        // The latency of the last heartbeat is one microsecond at least.
        assert!(detection.abs_diff(15_000_000) <= 10, "seed {seed}: {detection} µs");
    }
}

/// HB-7: with a loss of 20 % an episode of false alarm begins whenever three heartbeats in a row are
/// lost after one that came: p³(1 − p) = 0.0064 for each heartbeat, 128 in 20 000 of them.
#[test]
fn false_alarms_at_a_fifth_loss_are_as_many_as_the_closed_form_says() {
    let text = "lab heartbeat seed=1 variant=as-printed nodes=1 monitors=1 interval_ms=1000 threshold=3 \
                loss_percent=20\n1000s stop\n";
    let mut alarms = 0;
    let mut recoveries = 0;
    for seed in 0..120 {
        let [own, all] = measured(text, seed, ["false alarms", "recoveries"]);
        alarms += own;
        recoveries += all;
    }
    let expected = 0.0064 * 1_000.0 * 120.0;
    let off = (alarms as f64 - expected).abs() / expected;
    // Four deviations of a count of 768 are 14 %.
    assert!(off < 0.15, "{alarms} false alarms, expected {expected}");
    // HB-1: every further loss of the same episode is a further recovery: 1 / (1 − p) for each.
    let each = recoveries as f64 / alarms as f64;
    assert!((1.15..1.35).contains(&each), "{each} recoveries for each alarm");
}

/// At 5 % loss, 500 ms × 4 is wrong once in 22 hours (0.05⁴ of 7 200 heartbeats an hour) and 1 s × 2 nine times
/// an hour, though both notice a crash after two seconds.
#[test]
fn more_and_shorter_intervals_are_wrong_less_often_and_notice_a_crash_as_soon() {
    let watch = |settings: &str| {
        let links = "latency_ms_min=5 latency_ms_max=5";
        let lab = format!("lab heartbeat seed=1 nodes=1 monitors=1 {links} {settings}");
        let crash = format!("{lab}\n30s expect nobody-suspected\n+1ms crash n1\n+5s stop\n");
        let quiet = format!("{lab} loss_percent=5\n3600s stop\n");
        let mut alarms = 0;
        for seed in 0..10 {
            let [detection, _] = measured(&crash, seed, ["last detection", "recoveries"]);
            assert!(detection <= 2_010_000, "{settings}, seed {seed}: {detection} µs");
            alarms += measured(&quiet, seed, ["false alarms", "recoveries"])[0];
        }
        alarms
    };
    let (short, long) =
        (watch("interval_ms=500 threshold=4"), watch("interval_ms=1000 threshold=2"));
    assert!(short <= 4, "{short} in ten hours, expected 0.45");
    // Each alarm needs a heartbeat before it that came: 0.05² · 0.95 of 36 000; four deviations are 37.
    assert!((48..=123).contains(&long), "{long} in ten hours, expected 85.5");
}

/// Each beat of n1 takes a second, from one on: none for that long, and then all of them. From the monitor
/// that is no different from a pause, unless another one has heard the beats in the meantime.
#[test]
fn slow_beats_are_not_told_as_a_pause() {
    let slow = |monitors: u64| {
        let text = format!(
            "lab heartbeat seed=1 monitors={monitors}\n1s link n1 m1 latency=1s\n+3s stop\n"
        );
        reasons(&text, 1, "trust_again")
    };
    let phi = "lab phi seed=1 nodes=1\n2s link n1 m1 latency=1s\n+3s stop\n";
    for (told, expected) in [
        (slow(1), "was paused or its heartbeats were slow"),
        (slow(2), "n1 was heard by m2"),
        (reasons(phi, 1, "trust_again"), "was paused or its heartbeats were slow"),
    ] {
        assert!(told.len() == 1 && told[0].contains(expected), "{told:?}");
    }
}

/// m1 has forgotten all that it had heard, so it can compare the first beat with nothing.
#[test]
fn the_first_beat_that_is_heard_does_not_tell_what_the_silence_was() {
    let text = "lab heartbeat seed=1 monitors=1\n1s crash m1\n+1ms pause n1\n+1ms restart m1\n\
                +1s resume n1\n+1s stop\n";
    let told = reasons(text, 1, "trust_again");
    assert_eq!(told, ["n1 sends its first heartbeat, so its silence cannot be explained"]);
}

/// Nothing is lost, so both monitors have heard the same of n1. The one that is a few milliseconds slower to
/// lose patience does not hear it for that: m1 goes on at once. From the crash to the spare's first write it
/// takes 400 ms of patience, 100 ms until the spare beats, and seven messages of at most 5 ms.
#[test]
fn a_kill_is_not_told_as_a_broken_link() {
    let text = "lab heartbeat seed=1\n1s crash n1\n+600ms expect taken-over n1\n+1ms stop\n";
    for seed in 0..20 {
        let told = reasons(text, seed, "heard_elsewhere");
        assert!(told.is_empty(), "seed {seed}: {told:?}");
        assert_eq!(run(text, seed).problems, [], "seed {seed}");
    }
}

/// The next heartbeat comes when the patience is over, to the microsecond: that is in time.
#[test]
fn a_heartbeat_at_the_last_moment_is_in_time() {
    let text = "lab heartbeat seed=1 threshold=1 latency_ms_min=0 latency_ms_max=0\n30s stop\n";
    for seed in 0..20 {
        assert_eq!(measured(text, seed, ["false alarms"; 2])[0], 0, "seed {seed}");
    }
}

/// Its lives are counted on its disk, and the disk is empty: the number comes from the clock.
#[test]
fn a_node_that_lost_its_disk_is_heard_again() {
    for lab in ["heartbeat", "phi", "detectors"] {
        let text = format!(
            "lab {lab} seed=1\n60s crash n1\n+1s wipe n1\n+0ms restart n1\n+2s expect all-judged-right\n+0ms stop\n"
        );
        assert_eq!(run(&text, 1).problems, [], "{lab}");
    }
}

/// A crash within the patience is never suspected, and the first beat of the new life tells of it.
#[test]
fn a_crash_that_nobody_missed_is_known_from_the_next_beat() {
    let text = "lab heartbeat seed=1 monitors=1\n1s crash n1\n+50ms restart n1\n+1s expect nobody-suspected\n\
                +1ms stop\n";
    assert_eq!(
        reasons(text, 1, "notice_crash"),
        ["n1 has a new incarnation, and it was never suspected"]
    );
    assert_eq!(reasons(text, 1, "suspect").len(), 0);
    let nodes = run(text, 1).scene().nodes;
    let m1 = nodes.iter().find(|node| node.id == NodeId::new('m', 1)).unwrap();
    assert!(m1.beliefs[0].note.contains("so it had crashed"), "{:?}", m1.beliefs[0]);
}
