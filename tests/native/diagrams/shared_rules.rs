//! Rules that the pictures of several labs share, checked with several seeds and at several times.

use faultline_testkit::drawn::Drawn;
use faultline_testkit::effort;

/// Asserts a property at moments shortly after the last line of a script.
#[track_caller]
fn assert_after(lab: &str, lines: &str, holds: impl Fn(&Drawn) -> bool) {
    for seed in 1..=effort(5, 50) {
        let script =
            format!("lab {lab} seed={seed}; {lines}; +{}ms stop", 2_000 + seed * 379 % 1_000);
        assert!(holds(&Drawn::after(&script)), "{script}");
    }
}

#[test]
fn held_messages_are_not_drawn_as_travelling_calls() {
    for (lab, caller, callee) in [
        ("breaker", "g1", "s1"),
        ("bulkhead", "g1", "s2"),
        ("retry", "s1", "d1"),
        ("shed", "c1", "s1"),
    ] {
        for faults in [
            format!("pause {callee}; 2s crash {caller}"),
            format!("slow {caller} 200ms; 2s crash {callee}"),
            format!("cut {caller} {callee}; 2s pause c1"),
        ] {
            assert_after(lab, &format!("1s {faults}"), |it| {
                it.marks().iter().all(|mark| mark.key.0.0 != "message")
            });
        }
    }
}

#[test]
fn no_call_is_drawn_beyond_a_break_in_the_path() {
    for (lab, node) in [("breaker", "g1"), ("bulkhead", "g1"), ("retry rate=100", "s1")] {
        let flows = |fault: &str| {
            Drawn::after(&format!("lab {lab} seed=1; 2s {fault}; 2200ms stop"))
                .has_traffic_beyond(node.parse().unwrap())
        };
        assert!(flows("say No fault."), "{lab}");
        for fault in ["crash c1", "pause c1", "cut c1 NODE", "crash NODE", "pause NODE"] {
            assert!(!flows(&fault.replace("NODE", node)), "{lab}: {fault}");
        }
    }
}

#[test]
fn a_monitor_that_has_fallen_behind_is_an_error() {
    for lab in ["heartbeat", "phi", "detectors"] {
        assert_after(lab, "1s pause m1; 2s slow m1 200ms; 3s resume m1", |it| {
            it.scene.error.is_some()
        });
    }
}

#[test]
fn stopping_the_monitor_serves_no_more_users() {
    for lab in ["phi", "detectors"] {
        for stop in ["crash", "pause"] {
            let lines = format!("1s crash n1; 1s partition n2 | m1; 3s {stop} m1");
            assert_after(lab, &lines, |it| it.scene.service.failing == 2);
            assert_after(lab, &format!("{lines}; 4s heal all"), |it| it.scene.service.failing == 1);
        }
    }
}
