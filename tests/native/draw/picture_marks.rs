//! Moments with several faults: the words and marks of the pictures.

use faultline_draw::stage::{MarkShape, Sign};
use faultline_testkit::drawn::Drawn;

fn says(script: &str, words: &str) -> bool {
    Drawn::after(script).texts().any(|it| it.contains(words))
}

#[test]
fn a_check_that_a_lagging_balancer_timed_out_is_marked_as_unknown() {
    let drawn = Drawn::after(
        "lab health seed=8392; 2429ms cut s2 d1; 3289ms slow b1 200ms; 4386ms slow s4 200ms; 7139ms stop",
    );
    let signs = drawn
        .marks()
        .iter()
        .filter(|it| matches!(it.ink, MarkShape::Sign { sign: Sign::Unknown, .. }));
    assert_eq!(signs.count(), 1, "the failed checks of server 2 are real");
}

#[test]
fn a_heartbeat_within_the_jitter_is_not_late() {
    assert!(!says(
        "lab detectors seed=898; 1847ms pause m1; 4032ms cut n1 n4; 5238ms link n1 m1 latency=1ms..10ms loss=20%; 5238ms link n2 m1 latency=1ms..10ms loss=20%; 5238ms link n3 m1 latency=1ms..10ms loss=20%; 5238ms link n4 m1 latency=1ms..10ms loss=20%; 7931ms resume m1; 9113ms stop",
        "late"
    ));
}

#[test]
fn the_arrow_of_a_message_that_has_waited_has_its_age() {
    let scene = Drawn::after("lab raft seed=1; 1s slow n2 200ms; 5s stop").scene;
    let ring = faultline_draw::Ring::new(&scene.nodes, 1_100.0, 420.0, 1.0);
    let oldest = &scene.messages[0].message;
    let label = |time| faultline_draw::arrival_label(oldest, &ring, time);
    assert!(label(scene.time).len() > label(oldest.sent_at).len());
}

#[test]
fn a_trace_with_a_broken_axis_has_its_age_at_a_slow_monitor() {
    assert!(says(
        "lab heartbeat seed=2865; 2723ms crash n2; 5171ms partition m1 | n1 n2 n3 m2 s1 r1; 6360ms slow m1 200ms; 7942ms stop",
        "5.3 s"
    ));
}

#[test]
fn a_replica_is_not_behind_if_only_a_liar_is_ahead() {
    assert!(!says(
        "lab pbft seed=6015; 3849ms fault n4 wrong-digest; 6049ms crash n1; 7798ms slow n1 200ms; 10973ms stop",
        "behind"
    ));
}
