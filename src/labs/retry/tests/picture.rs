//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_picture::MarkShape;
use faultline_sim::{NodeId, Span};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::view::Facts;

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
        for hop in &picture.subject::<Facts>().hops {
            assert_eq!(
                (hop.calls.first_tries, hop.calls.retries),
                (25, 25),
                "{layers} layers at {end} ms"
            );
        }
    }
}

#[test]
fn calls_that_never_reached_the_last_service_are_not_counted() {
    let picture = drawn("rate=100 arrivals=constant; 1s crash s1; 3s restart s1; 3100ms stop");
    assert!((9..=11).contains(&picture.subject::<Facts>().database().calls.first_tries));
}

#[test]
fn crashed_client_keeps_its_place_for_waiting_retries() {
    assert_eq!(drawn("layers=0; 1s crash c1; 2s stop").subject::<Facts>().backing_off, Some(0));
}

#[test]
fn storm_outlasts_the_pause_and_has_a_retry_for_each_first_try() {
    let after = |lines: &str| {
        drawn(&format!(
            "layers=0 arrivals=constant rate=28 threads=3 work_ms=100 work=constant attempts=2 backoff=none jitter=none \
             timeout_ms=300 deadline_ms=800 pushback_ms=0 budget=none propagate=off queue=200; 1s pause d1; {lines}"
        ))
    };
    let picture = after("2s resume d1; 7s stop");
    let facts: &Facts = picture.subject();
    let calls = facts.database().calls;
    assert_eq!((calls.first_tries, calls.retries, calls.answers), (28, 28, 30));
    assert_eq!((facts.is_storm(), facts.past_pause), (true, Some(Span::from_secs(1))));
    for lines in [
        "2s stop",
        "2s resume d1; 4s crash c1; 4100ms stop",
        "2s resume d1; 4s set order newest; 5s stop",
    ] {
        let picture = after(lines);
        let facts: &Facts = picture.subject();
        assert!(facts.pool.waiting() > 28 && !facts.is_storm(), "{lines}");
    }
}

#[test]
fn calls_of_a_crashed_client_are_not_described_as_wanted() {
    let label = |event: &str| {
        drawn(&format!("layers=1; 1s fault d1 slow 3s; 2s {event}; 2600ms stop"))
            .subject::<Facts>()
            .awaited_label(3)
    };
    assert_ne!(label("crash c1"), label("set rate 21"));
}

#[test]
fn answered_tries_are_not_called_lost() {
    let are_lost =
        |lines| drawn(&format!("layers=1; {lines} stop")).subject::<Facts>().are_tries_lost();
    assert!(are_lost("2s crash s1; 4s"));
    assert!(!are_lost("2s crash s1; 2100ms"));
    assert!(!are_lost("1700ms crash c1; 2s crash s1; 2100ms"));
}

#[test]
fn calls_that_a_faulty_service_keeps_open_are_not_described_as_wanted() {
    let label = |event: &str| {
        drawn(&format!("layers=1; 1s pause d1; 2s {event}; 7s stop"))
            .subject::<Facts>()
            .awaited_label(3)
    };
    assert_eq!(["slow s1 200ms", "pause s1"].map(label), ["crash c1"; 2].map(label));
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(&crate::LAB, &["{served} of {total} served", "{waiting} wait"]);
}

#[test]
fn the_first_failed_call_is_an_error() {
    let drawn = Drawn::after("lab retry seed=5138; 3143ms fault d1 failing 100%; 3160ms stop");
    assert!(drawn.scene.error.is_some());
}

#[test]
fn a_budget_that_stops_retries_is_named() {
    let is_named = |it: Drawn| it.texts().any(|it| it.contains("budget"));
    assert!(is_named(drawn("rate=20; 1s fault d1 failing 100%; 4s stop")));
    assert!(!is_named(drawn("budget=none; 1s fault d1 failing 100%; 4s stop")));
}

#[test]
fn the_first_timeout_on_a_broken_path_is_an_error() {
    for fault in ["pause d1", "crash d1", "cut s1 d1"] {
        let drawn = Drawn::after(&format!("lab retry seed=7500; 7489ms {fault}; 8600ms stop"));
        assert!(drawn.scene.error.is_some(), "{fault}");
    }
}

#[test]
fn held_messages_are_not_drawn_as_travelling_calls() {
    for faults in ["pause d1; 2s crash s1", "slow s1 200ms; 2s crash c1"] {
        let picture = Drawn::after(&format!("lab retry seed=1; 1s {faults}; 4s stop"));
        assert!(picture.marks().iter().all(|it| it.key.0.0 != "message"), "{faults}");
    }
}

fn says(faults: &str, words: &str) -> bool {
    Drawn::after(&format!("lab retry seed=1; {faults} stop")).texts().any(|it| it.contains(words))
}

#[test]
fn calls_of_a_slow_client_count_when_they_leave() {
    let picture = Drawn::after(
        "lab retry seed=8621; 1884ms slow c1 200ms; 2724ms pause d1; 4951ms resume d1; 6383ms stop",
    );
    assert!(picture.subject::<Facts>().hops.iter().all(|it| it.calls.retries == 3));
}

#[test]
fn useless_answers_are_not_counted_as_successes() {
    assert!(says("1s cut d1 s1; 4s", "Answers lost"));
    assert!(says("1s fault d1 slow 1500ms; 3s", "too late"));
}

#[test]
fn crashed_caller_has_not_given_up() {
    assert!(says("1s pause d1; 3s", "given up"));
    assert!(!says("1s pause d1; 1500ms crash s1; 1600ms", "given up"));
}

#[test]
fn the_first_timeout_on_a_slow_database_is_an_error() {
    let drawn = Drawn::after("lab retry seed=4221; 1211ms slow d1 200ms; 2450ms stop");
    assert!(drawn.scene.error.is_some());
}

#[test]
fn answers_from_before_a_cut_are_not_lost() {
    assert!(!says("2s pause d1; 2200ms cut d1 s1; 2400ms", "Answers lost"));
}

#[test]
fn a_timeout_of_a_call_lost_before_the_repair_is_an_error() {
    let drawn = Drawn::after("lab retry seed=663; 4292ms cut s1 d1; 4712ms heal all; 5400ms stop");
    assert!(drawn.scene.error.is_some());
}

#[test]
fn answers_to_a_crashed_service_are_lost() {
    let picture = Drawn::after(
        "lab retry seed=4163; 3687ms pause d1; 4051ms crash s1; 6028ms crash c1; 8329ms resume d1; 8545ms stop",
    );
    assert!(picture.texts().any(|it| it == "Answers lost"));
}

#[test]
fn lost_replies_do_not_hide_lost_tries() {
    let picture = Drawn::after(
        "lab retry seed=3168; 1549ms pause d1; 3489ms partition s1 | c1 d1; 4941ms resume d1; 5288ms stop",
    );
    assert!(picture.subject::<Facts>().are_tries_lost());
}

#[test]
fn unreachable_database_is_not_healthy_again() {
    let picture =
        Drawn::after("lab retry seed=1; 1s cut s1 d1; 2s pause d1; 3s resume d1; 4s stop");
    assert!(picture.subject::<Facts>().past_pause.is_none());
}

#[test]
fn calls_that_only_a_paused_service_keeps_open_are_abandoned() {
    let picture = Drawn::after(
        "lab retry seed=313; 2268ms pause d1; 3301ms pause s1; 6293ms cut c1 d1; 7851ms stop",
    );
    assert_eq!(picture.subject::<Facts>().pool.abandoned(), 21);
}

#[test]
fn overdue_retries_of_a_slow_client_are_not_counted_as_waiting() {
    let picture = Drawn::after(
        "lab retry seed=5967; 3298ms pause d1; 4682ms slow c1 200ms; 7069ms crash s1; 10404ms stop",
    );
    assert_eq!(picture.subject::<Facts>().backing_off, None);
}

#[test]
fn error_stays_true_when_the_chain_shows_it_later() {
    let picture = Drawn::after("lab retry seed=1; 1s crash d1; 4s stop");
    assert!(picture.scene.error.is_some_and(|it| !it.contains("recent")));
}

#[test]
fn abandoned_retries_behind_a_service_are_not_drawn_as_first_tries() {
    let picture = Drawn::after("lab retry seed=6386; 2744ms pause d1; 9s stop");
    let facts = picture.subject::<Facts>();
    let call = facts.pool.queued[0];
    assert!(call.is_abandoned && facts.abandoned_paint(call) == faultline_picture::Paint::Surface);
}

#[test]
fn a_timeout_is_no_error_after_the_repair_and_its_retry() {
    let drawn = Drawn::after(
        "lab retry seed=7483; 3130ms fault d1 failing 100%; 4618ms crash d1; 4618ms restart d1; 5727ms stop",
    );
    assert_eq!(drawn.scene.error, None);
}

#[test]
fn loop_does_not_start_at_an_uninvolved_database() {
    let starts_there = |fault| {
        let picture = drawn(&format!("layers=1; 1s {fault}; 4s stop"));
        picture.marks().iter().any(|it| match &it.ink {
            MarkShape::Outline(line) => {
                line.points.iter().any(|it| line.points[0].x - it.x > 700.0)
            }
            _ => false,
        })
    };
    assert!(starts_there("pause d1"));
    for fault in ["crash s1", "pause s1", "cut c1 s1", "cut d1 c1"] {
        assert!(!starts_there(fault), "{fault}");
    }
}

#[test]
fn queued_calls_are_neither_lost_nor_denied() {
    assert!(!says("1s pause d1; 2s cut s1 d1; 4s", "Calls are lost"));
    assert!(!says("1s pause d1; 2s crash c1; 4s", "Gets no calls"));
}

#[test]
fn tries_that_arrived_before_a_cut_are_not_lost() {
    let picture = drawn("layers=1; 1s pause s1; 3s cut c1 s1; 3200ms stop");
    assert!(!picture.subject::<Facts>().are_tries_lost());
}

#[test]
fn slow_caller_has_not_given_up() {
    for node in ["c1", "s1"] {
        assert!(!says(&format!("1s pause d1; 2s slow {node} 200ms; 4s"), "given up"), "{node}");
    }
}
