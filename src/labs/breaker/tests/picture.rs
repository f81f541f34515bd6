//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_picture::{Mark, MarkShape, Paint};
use faultline_sim::stage::{Look, Sign};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::guard::{GATEWAY, SERVICE};
use crate::view::{Evidence, Facts};

fn drawn(lines: &str) -> Drawn {
    Drawn::after(&format!("lab breaker seed=1 {lines}"))
}

fn evidence(lines: &str) -> Evidence {
    drawn(lines).subject::<Facts>().evidence.unwrap()
}

fn returning(lines: &str) -> Option<Look> {
    drawn(lines).subject::<Facts>().door.returning.map(|(look, _)| look)
}

#[test]
fn crashed_gateway_is_not_drawn_like_a_gateway_without_a_breaker() {
    let label = |setting: &str| {
        let picture = drawn(&format!("breaker={setting}; 2s crash g1; 2200ms stop"));
        assert!(!picture.has_traffic_beyond(GATEWAY));
        picture.subject::<Facts>().lever_caption()
    };
    assert_ne!(label("on"), label("off"));
}

#[test]
fn no_answer_is_drawn_while_the_path_is_broken() {
    let serves =
        |fault: &str| returning(&format!("rate=50; 2s {fault}; 2200ms stop")) == Some(Look::Served);
    assert!(serves("set rate 60"));
    for fault in ["crash c1", "pause g1", "crash s1", "cut s1 g1", "fault s1 slow 30s"] {
        assert!(!serves(fault), "{fault}");
    }
}

#[test]
fn breaker_that_opened_because_of_slow_calls_shows_those_calls() {
    let evidence = evidence("size=1 open_ms=9000 slow_ms=100; 1s fault s1 slow 200ms; 4s stop");
    assert!(evidence.were_slow && evidence.failed >= evidence.limit, "{evidence:?}");
}

#[test]
fn time_window_empties_when_no_calls_arrive() {
    let evidence = evidence("size=1 minimum=10; 1s crash c1; 4s stop");
    assert_eq!((evidence.calls, evidence.scale), (0, 10));
}

#[test]
fn every_cut_and_every_slow_node_is_marked() {
    let wire_marks = |fault: &str| {
        let picture = drawn(&format!("layers=2; 1s {fault}; 1100ms stop"));
        picture.marks().iter().filter(|mark| mark.key.0.0 == "wire").count()
    };
    for cut in ["cut c1 g1", "cut g1 s1", "cut s2 s1"] {
        assert!(wire_marks(cut) > wire_marks("set rate 40"), "{cut}");
    }
    assert!(drawn("layers=1; 1s slow s1 5ms; 2s stop").has_badge(SERVICE, Sign::Fault));
}

#[test]
fn lane_shows_the_answers_that_return_now() {
    assert_eq!(returning("rate=50; 1s crash g1; 4s restart g1; 4400ms stop"), Some(Look::Served));
    assert_eq!(returning("rate=50; 1s fault s1 failing 100%; 1300ms stop"), Some(Look::Failed));
}

#[test]
fn closed_breaker_does_not_show_a_threshold_that_its_gauge_has_passed() {
    let gauges = (4..12).map(|end| {
        evidence(&format!(
            "rate=30; 2247ms fault s1 slow 30s; 2800ms partition g1 | c1 s1; {end}s stop"
        ))
    });
    let full: Vec<_> = gauges.filter(|it| it.failed == it.scale).collect();
    assert!(
        !full.is_empty() && full.iter().all(|it| !it.limit_label(true).contains('%')),
        "{full:?}"
    );
}

#[test]
fn a_later_cut_does_not_explain_an_open_breaker() {
    let caption = |cut| {
        let script = format!("lab breaker seed=2813; 1796ms fault s1 slow 30s; {cut} 4710ms stop");
        Drawn::after(&script).subject::<Facts>().lever_caption()
    };
    assert_eq!(caption("4700ms cut g1 s1;"), caption(""));
}

#[test]
fn replies_are_not_drawn_in_the_lane_of_a_client_that_makes_no_calls() {
    let picture = Drawn::after(
        "lab breaker seed=1157; 1126ms slow s1 200ms; 1401ms slow c1 200ms; 2545ms cut c1 g1; 2606ms stop",
    );
    let is_error = |it: &&Mark| matches!(it.ink, MarkShape::Dot { look: Look::Failed, .. });
    assert_eq!(picture.marks().iter().filter(is_error).count(), 0);
}

#[test]
fn errors_leave_the_lane_after_a_series_of_answers() {
    let look = |end| {
        let script = format!(
            "lab breaker seed=4774; 2609ms fault s1 slow 30s; 3499ms crash s1; 4346ms restart s1; {end} stop"
        );
        Drawn::after(&script).subject::<Facts>().door.returning.map(|it| it.0)
    };
    assert_ne!(look("4860ms"), Some(Look::Served));
    assert_eq!(look("5045ms"), Some(Look::Served));
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(&crate::LAB, &["{served} of {total} served"]);
}

#[test]
fn held_messages_are_not_drawn_as_travelling_calls() {
    for faults in ["pause s1; 2s crash g1", "slow g1 200ms; 2s crash s1"] {
        let picture = Drawn::after(&format!("lab breaker seed=1; 1s {faults}; 4s stop"));
        assert!(picture.marks().iter().all(|it| it.key.0.0 != "message"), "{faults}");
    }
}

fn says(faults: &str, words: &str) -> bool {
    Drawn::after(&format!("lab breaker seed=1; {faults} stop")).texts().any(|it| it.contains(words))
}

#[test]
fn captions_agree_with_the_breaker_and_the_traffic() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let (door, has) =
            (drawn.subject::<Facts>().door, |text| drawn.texts().any(|it| it == text));
        !(has("No call gets through") && has("The next call tests the service")
            || has("Answers lost") && door.answers + door.errors + door.rejections == 0)
    });
}

#[test]
fn too_few_calls_have_no_failure_rate() {
    assert!(!says("1s crash c1; 9s", "%"));
}

#[test]
fn the_count_of_a_second_outage_is_not_called_the_first() {
    let outages = "1s crash s1; 3s restart s1; 15s crash s1; 18s";
    assert!(says(outages, "opened:") && !says(outages, "first opened"));
}

#[test]
fn closed_breaker_says_that_it_has_too_few_calls() {
    let picture = Drawn::after(
        "lab breaker seed=5505; 1067ms slow c1 200ms; 3011ms crash s1; 5771ms pause g1; 7519ms stop",
    );
    assert!(picture.texts().any(|it| it == "Needs 10 calls"));
    assert_eq!(picture.subject::<Facts>().evidence.unwrap().marker(), 10);
}

#[test]
fn crosses_do_not_outnumber_the_failures() {
    let picture = Drawn::after(
        "lab breaker seed=3129; 3607ms pause s1; 4031ms resume s1; 6247ms cut c1 g1; 7302ms stop",
    );
    let users = picture.subject::<Facts>().users;
    assert_eq!((0..8).filter_map(|it| users.sign(it, 8)).count(), 2);
}

#[test]
fn closed_breaker_turns_nobody_away() {
    let picture = Drawn::after(
        "lab breaker seed=8718; 2280ms crash c1; 4547ms restart c1; 4720ms fault s1 failing 80%; 7299ms stop",
    );
    assert!(matches!(picture.subject::<Facts>().door.returning, Some((Look::Failed, _))));
}

#[test]
fn ticks_do_not_outnumber_the_answers_of_a_slow_client() {
    let picture = Drawn::after(
        "lab breaker seed=9883; 3447ms pause s1; 4671ms cut s1 c1; 7519ms slow c1 200ms; 8752ms resume s1; 10110ms stop",
    );
    assert!(picture.subject::<Facts>().users.sign(3, 8).is_none());
}

#[test]
fn a_later_pause_does_not_explain_an_open_breaker() {
    let picture = Drawn::after(
        "lab breaker seed=2813; 1796ms fault s1 slow 30s; 4700ms pause g1; 4710ms stop",
    );
    assert_eq!(picture.subject::<Facts>().lever_caption(), ("Breaker is open", ""));
}

#[test]
fn marker_stands_at_its_percentage_of_the_bar() {
    let drawn = Drawn::after(
        "lab breaker seed=3133; 3616ms slow c1 200ms; 4572ms fault s1 failing 80%; 9754ms stop",
    );
    let x = |drawn: &Drawn| {
        drawn.marks().iter().find_map(|it| match &it.ink {
            MarkShape::Text { text, .. } if text.starts_with("Opens at") => Some(it.at.x),
            _ => None,
        })
    };
    assert_eq!(x(&drawn).unwrap(), x(&Drawn::after("lab breaker seed=1; 1ms stop")).unwrap());
}

#[test]
fn count_of_a_reopened_breaker_is_dated() {
    let drawn = Drawn::after(
        "lab breaker seed=6998; 1303ms fault s1 failing 80%; 3060ms crash s1; 3060ms restart s1; 3483ms fault s1 slow 30s; 7040ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("2.9") && it.contains("72 of 144")));
}

#[test]
fn empty_queue_does_not_deny_that_threads_wait() {
    assert!(!says("2s crash s1; 3s", "No call waits"));
}

#[test]
fn cut_reply_lane_is_not_drawn_intact() {
    let tracks = |fault| {
        let picture = drawn(&format!("rate=50; 1s {fault}; 3s stop"));
        let is_track =
            |it: &&Mark| matches!(&it.ink, MarkShape::Outline(it) if it.edge == Paint::Sunken);
        picture.marks().iter().filter(is_track).count()
    };
    assert!(tracks("partition c1 | g1 s1") < tracks("crash g1"));
}
