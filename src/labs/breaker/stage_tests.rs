//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::NodeId;
use faultline_sim::stage::{Key, Look, PartKind, Sign};
use faultline_testkit::drawn::Drawn;

use crate::guard::{GATEWAY, SERVICE};

fn drawn(lines: &str) -> Drawn {
    Drawn::after(&format!("lab breaker seed=1 {lines}"))
}

#[test]
fn crashed_gateway_is_not_drawn_like_a_gateway_without_a_breaker() {
    let label = |setting: &str| {
        let picture = drawn(&format!("breaker={setting}; 2s crash g1; 2200ms stop"));
        assert!(!picture.has_traffic_beyond(GATEWAY));
        picture.streams().last().unwrap().text.clone()
    };
    assert_ne!(label("on"), label("off"));
}

#[test]
fn no_answer_is_drawn_while_the_path_is_broken() {
    let serves = |fault: &str| {
        let picture = drawn(&format!("rate=50; 2s {fault}; 2200ms stop"));
        picture.streams().iter().any(|it| it.look == Look::Served && it.a_second > 0)
    };
    assert!(serves("set rate 60"));
    for fault in ["crash c1", "pause g1", "crash s1", "cut s1 g1", "fault s1 slow 30s"] {
        assert!(!serves(fault), "{fault}");
    }
}

#[test]
fn breaker_that_opened_because_of_slow_calls_shows_those_calls() {
    let picture = drawn("size=1 open_ms=9000 slow_ms=100; 1s fault s1 slow 200ms; 4s stop");
    let PartKind::Tank(tank) = picture.part(Key("judged", 0)) else { panic!("not a gauge") };
    assert!(tank.value >= tank.limit.as_ref().unwrap().0, "{tank:?}");
}

#[test]
fn time_window_empties_when_no_calls_arrive() {
    let picture = drawn("size=1 minimum=10; 1s crash c1; 4s stop");
    let PartKind::Tank(tank) = picture.part(Key("judged", 0)) else { panic!("not a gauge") };
    assert_eq!(tank.max, 10, "the scale covers only the minimum number of calls");
}

#[test]
fn every_cut_and_every_slow_node_is_marked() {
    let picture = drawn("layers=2; 1s cut c1 g1; 1s cut s1 s2; 1s cut g1 s1; 2s stop");
    assert!(picture.has_badge(GATEWAY, Sign::Cut) && picture.has_badge(SERVICE, Sign::Cut));
    assert!(!picture.has_badge(NodeId::client(1), Sign::Cut), "its lane shows the cut");
    assert!(drawn("layers=1; 1s slow s1 5ms; 2s stop").has_badge(SERVICE, Sign::Fault));
}

#[test]
fn lane_shows_the_answers_that_return_now() {
    let look = |lines: &str| drawn(lines).streams()[1].look;
    assert_eq!(look("rate=50; 1s crash g1; 4s restart g1; 4400ms stop"), Look::Served);
    assert_eq!(look("rate=50; 1s fault s1 failing 100%; 1300ms stop"), Look::Failed);
}

#[test]
fn closed_breaker_does_not_show_a_threshold_that_its_gauge_has_passed() {
    let gauges = (4..12).map(|end| {
        let lines =
            format!("rate=30; 2247ms fault s1 slow 30s; 2800ms partition g1 | c1 s1; {end}s stop");
        let PartKind::Tank(tank) = drawn(&lines).part(Key("judged", 0)).clone() else {
            panic!("not a gauge")
        };
        (tank.value, tank.max, tank.limit.unwrap().1)
    });
    let full: Vec<_> = gauges.filter(|(failed, calls, _)| failed == calls).collect();
    assert!(!full.is_empty() && full.iter().all(|it| !it.2.contains('%')), "{full:?}");
}
