//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_picture::{Look, MarkShape};
use faultline_sim::Span;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::view::Facts;

fn drawn(lines: &str) -> Drawn {
    Drawn::after(&format!("lab retry seed=1 {lines}"))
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

/// Returns the dots of a part with their horizontal positions, in the order in which they are drawn.
fn dots(picture: &Drawn, part: &str) -> Vec<(Look, f64)> {
    let marks = picture.marks().iter().filter(|mark| mark.key.0.0 == part);
    let dots = marks.filter_map(|mark| match mark.ink {
        MarkShape::Dot { look, .. } => Some((look, mark.at.x)),
        _ => None,
    });
    dots.collect()
}

#[test]
fn waits_of_a_single_request_are_drawn_to_one_scale() {
    let replies = |end: &str| {
        let picture = drawn(&format!(
            "arrivals=by-hand layers=0 work=constant work_ms=20 attempts=4 base_ms=100 jitter=none budget=none; \
             100ms fault d1 failing 100%; 101ms command c1 request; {end} stop"
        ));
        dots(&picture, "attempts")
    };

    let all = replies("700ms command d1 mend; 1s");
    let looks: Vec<Look> = all.iter().map(|(look, _)| *look).collect();
    assert_eq!(looks, [Look::Failed, Look::Failed, Look::Failed, Look::Served]);

    // The second wait is 100 ms longer than the first, and the third is 200 ms longer than the second.
    let gaps: Vec<f64> = all.windows(2).map(|pair| pair[1].1 - pair[0].1).collect();
    let ratio = (gaps[2] - gaps[1]) / (gaps[1] - gaps[0]);
    assert!((ratio - 2.0).abs() < 0.05, "{gaps:?}");
    assert_eq!(replies("350ms"), all[..2]);
}

#[test]
fn replies_of_the_last_second_are_drawn_in_their_real_order() {
    let picture = drawn(
        "arrivals=constant rate=10 layers=0 attempts=1 work=constant work_ms=1; 1s fault d1 pattern FS; 3050ms stop",
    );
    let replies = dots(&picture, "queue");
    assert_eq!(replies.len(), 10);
    assert!(replies.windows(2).all(|pair| pair[0].0 != pair[1].0), "{replies:?}");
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
