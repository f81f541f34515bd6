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
fn lane_shows_the_replies_in_their_real_order() {
    for end in (2_400..2_700).step_by(20) {
        let picture = drawn(&format!(
            "window=in-a-row size=5 rate=20 arrivals=constant work=constant; 400ms fault s1 pattern FFFFS; {end}ms stop"
        ));
        let reply = |mark: &Mark| match mark.ink {
            MarkShape::Dot { look: Look::Failed, .. } => Some('F'),
            MarkShape::Dot { look: Look::Served, .. } => Some('S'),
            _ => None,
        };

        let stream = picture.marks().iter().filter(|mark| mark.key.0.0 == "stream");
        let lane: String = stream.filter_map(reply).collect();
        assert!(lane.len() >= 10 && "FFFFS".repeat(5).contains(&lane), "{lane} at {end} ms");
    }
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
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(&crate::LAB, &["{served} of {total} served"]);
}

#[test]
fn captions_agree_with_the_breaker_and_the_traffic() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let door = drawn.subject::<Facts>().door;
        let has = |text| drawn.texts().any(|it| it == text);
        !(has("No call gets through") && has("The next call tests the service")
            || has("Answers lost") && door.answers + door.errors + door.rejections == 0)
    });
}

#[test]
fn marker_stands_at_its_percentage_of_the_bar() {
    let drawn = Drawn::after(
        "lab breaker seed=3133; 3616ms slow c1 200ms; 4572ms fault s1 failing 80%; 9s stop",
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
fn cut_reply_lane_is_not_drawn_intact() {
    let tracks = |fault| {
        let picture = drawn(&format!("rate=50; 1s {fault}; 3s stop"));
        let is_track =
            |it: &&Mark| matches!(&it.ink, MarkShape::Outline(it) if it.edge == Paint::Sunken);
        picture.marks().iter().filter(is_track).count()
    };
    assert!(tracks("partition c1 | g1 s1") < tracks("crash g1"));
}

#[test]
fn marker_stands_at_the_minimum_while_there_are_too_few_calls() {
    let picture = Drawn::after(
        "lab breaker seed=5505; 1067ms slow c1 200ms; 3011ms crash s1; 5771ms pause g1; 7519ms stop",
    );
    assert_eq!(picture.subject::<Facts>().evidence.unwrap().marker(), 10);
}
