//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::stage::{Part, PartKind, Sign};
use faultline_sim::{Input, NodeId};
use faultline_testkit::drawn::Drawn;

use crate::gate::GATEWAY;

const SERVICE_A: NodeId = NodeId::new('s', 1);
const SERVICE_B: NodeId = NodeId::new('s', 2);

fn drawn_after(fault: &str) -> Drawn {
    Drawn::after(&format!("lab bulkhead seed=1 rate=60; 2s {fault}; 2200ms stop"))
}

#[test]
fn no_call_or_success_is_drawn_beyond_a_break_in_the_path() {
    let shows_service = |fault| {
        let picture = drawn_after(fault);
        (picture.has_traffic_beyond(GATEWAY), picture.has_badge(SERVICE_B, Sign::Right))
    };
    assert_eq!(shows_service("crash s1"), (true, true));
    for fault in ["crash c1", "pause c1", "cut c1 g1", "crash g1", "pause g1"] {
        assert_eq!(shows_service(fault), (false, false), "{fault}");
    }
}

#[test]
fn unreachable_service_has_no_check_mark() {
    for fault in ["cut g1 s1", "cut s1 g1"] {
        assert!(!drawn_after(fault).has_badge(SERVICE_A, Sign::Right), "{fault}");
    }
}

#[test]
fn faulty_service_in_the_middle_of_a_chain_is_marked() {
    let picture = Drawn::after("lab bulkhead seed=1 layers=2; 1s fault s1 failing 50%; 2s stop");
    assert!(picture.has_badge(SERVICE_A, Sign::Fault));
}

#[test]
fn crashed_gateway_can_be_restarted_from_the_dock() {
    assert_eq!(drawn_after("crash g1").scene.stage.acts[0].inputs, [Input::Restart(GATEWAY)]);
}

#[test]
fn services_keep_working_when_only_the_replies_to_the_users_are_lost() {
    let picture = Drawn::after("lab bulkhead seed=1; 1s cut g1 c1; 6s stop");
    assert!(picture.has_traffic_beyond(GATEWAY) && !picture.has_badge(SERVICE_B, Sign::Wrong));
    assert_eq!(picture.scene.stage.acts[0].inputs, [Input::HealAll]);
}

#[test]
fn answering_service_is_not_marked_for_requests_lost_at_the_gateway() {
    let picture = Drawn::after("lab bulkhead seed=1; 2s crash g1; 3500ms restart g1; 5800ms stop");
    assert!(!picture.has_badge(SERVICE_A, Sign::Wrong));
}

#[test]
fn service_is_not_marked_as_served_while_its_requests_wait_behind_stuck_threads() {
    let mut blocked_moments = 0;
    for ms in (1_100..4_000).step_by(100) {
        let picture = Drawn::after(&format!(
            "lab bulkhead seed=1 walls=shared; 1s fault s1 slow 30s; {ms}ms stop"
        ));
        let is_long_queue = |part: &&Part| matches!(&part.what, PartKind::Places(it) if part.key.0 == "queue" && it.dots.len() > 10);
        if picture.parts().iter().any(is_long_queue) {
            blocked_moments += 1;
            assert!(!picture.has_badge(SERVICE_B, Sign::Right), "{ms} ms");
        }
    }
    assert!(blocked_moments > 0);
}
