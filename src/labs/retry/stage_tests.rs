//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::NodeId;
use faultline_sim::stage::Key;
use faultline_testkit::drawn::Drawn;

const SERVICE: NodeId = NodeId::new('s', 1);

fn drawn(lines: &str) -> Drawn {
    Drawn::after(&format!("lab retry seed=1 {lines}"))
}

#[test]
fn no_call_is_drawn_beyond_a_break_in_the_path() {
    let flows = |fault: &str| {
        drawn(&format!("rate=100; 2s {fault}; 2200ms stop")).has_traffic_beyond(SERVICE)
    };
    assert!(flows("set rate 90"));
    for fault in ["crash c1", "pause c1", "cut c1 s1", "crash s1", "pause s1"] {
        assert!(!flows(fault), "{fault}");
    }
}

#[test]
fn first_tries_and_retries_cover_exactly_one_second() {
    let settings = "rate=25 arrivals=constant attempts=2 backoff=none jitter=none budget=none";
    for (layers, end) in [(0, 3_010), (0, 3_095), (1, 3_010), (3, 3_095)] {
        let picture = drawn(&format!(
            "{settings} work=constant layers={layers}; 1s fault d1 failing 100%; {end}ms stop"
        ));
        let rates: Vec<u64> = picture.streams().iter().map(|it| it.a_second).collect();
        assert_eq!(rates[..2], [25, 25], "users, {layers} layers at {end} ms");
        assert_eq!(rates[rates.len() - 2..], [25, 25], "{layers} layers at {end} ms");
        assert!(picture.streams()[..2].iter().all(|it| it.text.ends_with("/s")), "no unit");
    }
}

#[test]
fn calls_that_never_reached_the_last_service_are_not_counted() {
    let picture = drawn("rate=100 arrivals=constant; 1s crash s1; 3s restart s1; 3100ms stop");
    assert!((9..=11).contains(&picture.streams()[2].a_second), "{:?}", picture.streams());
}

#[test]
fn crashed_client_keeps_its_place_for_waiting_retries() {
    let picture = drawn("layers=0; 1s crash c1; 2s stop");
    assert!(picture.parts().iter().any(|part| part.key == Key("backoff", 0)));
}
