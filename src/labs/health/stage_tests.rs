//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Look, Part, PartKind, Sign, Stage};
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab health seed=1\n", lines).scene.stage
}

/// Returns all parts of the wide picture.
fn parts(stage: &Stage) -> Vec<&Part> {
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(stage.parts.iter().rev()));
    while let Some(part) = open.pop() {
        found.push(part);
        open.extend(part.children(false).into_iter().rev());
    }
    found
}

/// Returns whether requests, and whether answers, flow between the users and the balancer.
fn flows(lines: &str) -> Option<Vec<bool>> {
    parts(&stage_after(lines)).into_iter().find_map(|part| match &part.what {
        PartKind::Lane(lane) => Some(lane.streams.iter().map(|it| it.a_second > 0).collect()),
        _ => None,
    })
}

#[test]
fn traffic_stops_as_soon_as_its_sender_does() {
    for (fault, expected) in [
        ("expect not failure", [true, true]),
        ("crash c1", [false, false]),
        ("pause c1", [false, false]),
        ("crash b1", [true, false]),
        ("pause b1", [true, false]),
    ] {
        assert_eq!(flows(&format!("2s {fault}; +100ms stop")), Some(expected.into()), "{fault}");
    }
}

#[test]
fn a_stopped_balancer_has_no_check_results() {
    let has_results =
        |part: &&Part| matches!(&part.what, PartKind::Places(it) if !it.dots.is_empty());
    assert!(parts(&stage_after("3s stop")).iter().any(has_results));
    assert!(!parts(&stage_after("2s pause b1; 3s stop")).iter().any(has_results));
}

#[test]
fn served_pages_flow_beside_failed_ones_and_failures_stop_after_a_repair() {
    let outage = "1s set readiness 0; 2s fault d1 refuse";
    assert_eq!(flows(&format!("{outage}; 4s stop")), Some(vec![true; 3]));
    let repaired = format!("{outage}; 4s command d1 mend; +800ms stop");
    assert_eq!(flows(&repaired), Some(vec![true, true, false]));
}

#[test]
fn a_server_that_was_restarted_in_vain_does_not_look_healthy() {
    let stage = stage_after("1s set readiness 0; 1s set liveness 1; 2s fault d1 refuse; 5s stop");
    let is_restarted =
        |part: &&Part| matches!(&part.what, PartKind::Unit(it) if it.sign == Some(Sign::Retry));
    assert!(parts(&stage).iter().any(is_restarted));
    assert!(!parts(&stage_after("5s stop")).iter().any(is_restarted));
}

#[test]
fn lost_requests_are_not_shown_as_rejected() {
    let has_rejections = |part: &&Part| match &part.what {
        PartKind::Lane(lane) => lane.streams.iter().any(|it| it.look == Look::Rejected),
        _ => false,
    };
    let outage = "1s set floor_percent 0; 1s fault d1 refuse";
    assert!(parts(&stage_after(&format!("{outage}; 4s stop"))).iter().any(has_rejections));
    let lossy = stage_after(&format!("{outage}; 2s set loss_percent 66; 4s stop"));
    assert!(!parts(&lossy).iter().any(has_rejections));
}
