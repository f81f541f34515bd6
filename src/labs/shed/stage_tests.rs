//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::NodeId;
use faultline_sim::stage::{Key, PartKind, Tone};
use faultline_testkit::drawn::Drawn;

use crate::shedder::SERVICE;

fn drawn(lines: &str) -> Drawn {
    Drawn::after(&format!("lab shed seed=1 {lines}"))
}

#[test]
fn no_success_is_drawn_while_answers_cannot_reach_the_users() {
    let after = |fault: &str| drawn(&format!("rate=60; 2s {fault}; 2500ms stop"));
    assert!(after("set rate 50").has_traffic_beyond(SERVICE));
    for fault in ["crash s1", "pause s1", "cut s1 c1", "cut c1 s1", "crash c1", "pause c1"] {
        assert!(!after(fault).has_traffic_beyond(SERVICE), "{fault}");
    }
    assert!(!after("crash c1").has_traffic_beyond(NodeId::client(1)));
}

#[test]
fn service_is_not_overloaded_by_calls_that_do_not_reach_it() {
    let tone = |fault: &str| {
        let picture = drawn(&format!("rate=200; 1s {fault}; 1200ms stop"));
        let PartKind::Unit(card) = picture.part(Key::node(SERVICE)) else { panic!("not a card") };
        card.note.1
    };
    assert_eq!(tone("set rate 210"), Tone::Doubt);
    assert_eq!([tone("cut c1 s1"), tone("crash c1")], [Tone::Quiet; 2]);
}

#[test]
fn queue_gauge_accounts_for_a_slow_or_stopped_service() {
    for fault in ["fault s1 slow 3s", "crash s1", "pause s1"] {
        let picture = drawn(&format!("rate=60; 1s {fault}; 1500ms stop"));
        let PartKind::Tank(tank) = picture.part(Key("wait", 0)) else { panic!("not a gauge") };
        assert_ne!(tank.tone, Tone::Good, "{fault}");
    }
}

#[test]
fn chart_shows_an_outage_within_half_a_second() {
    let picture = drawn("rate=60; 2s pause s1; 2500ms stop");
    let PartKind::Plot(plot) = picture.part(Key("rates", 0)) else { panic!("not a chart") };
    assert_eq!(plot.bars.last().unwrap()[0], 0);
}
