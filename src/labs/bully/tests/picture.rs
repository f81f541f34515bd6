//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Sign};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::{STEPS_PER_MOVE_MAX, Session};
use faultline_testkit::drawn::Drawn;

use crate::view::{Facts, State};

/// Returns the picture at the end of a script, which starts with the lab's parameters.
fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab bully seed=1 {lines}"))
}

#[test]
fn a_paused_node_has_no_role_and_no_arrows() {
    assert!(after("; 1s stop").subject::<Facts>().members.iter().all(|it| it.camp.is_some()));
    let drawn = after("; 1s pause n5; +0ms pause n2; +1ms stop");
    let members = &drawn.subject::<Facts>().members;
    assert_eq!([members[1].state, members[4].state], [State::Paused; 2]);
    assert!(members.iter().all(|it| it.camp.is_none()));
}

#[test]
fn a_finished_election_is_faded_and_then_hidden_by_a_crash() {
    let drawn = after("; 3s stop");
    let facts = drawn.subject::<Facts>();
    assert!(!facts.is_electing && !facts.asked.is_empty());
    for lines in ["; 3s crash n3; +1ms stop", "; 1s command n1 election; 3s crash n3; +1ms stop"] {
        assert!(after(lines).subject::<Facts>().asked.is_empty(), "{lines}");
    }
}

#[test]
fn only_the_client_of_the_lower_leader_loses_writes() {
    for (end, is_new) in [("4s", true), ("6s", false)] {
        let drawn = after(&format!(
            "job=primary; 1s partition n1 n2 w1 | n3 n4 n5 w2; 3s heal all; {end} stop"
        ));
        let job = drawn.subject::<Facts>().job.as_ref().unwrap();
        assert!(job.damage > Some(0));
        assert_eq!([0, 1].map(|index| job.users[index].has_setback), [true, false]);
        assert_eq!([0, 1].map(|index| job.users[index].sign == Some(Sign::Wrong)), [is_new, false]);
        assert_eq!(drawn.scene.service.failing, u32::from(is_new));
    }
}

#[test]
fn no_heartbeat_covers_a_label() {
    for delay in 1..=5 {
        let drawn = after(&format!(
            "latency_ms_min=6 latency_ms_max=6; 1s say go; when sent HEARTBEAT n5 n1: say sent; +{delay}ms stop"
        ));
        let (dots, others): (Vec<_>, Vec<_>) =
            drawn.marks().iter().partition(|it| it.key.0.0 == "message");
        assert!(!dots.is_empty());
        for label in others.iter().filter(|it| matches!(it.ink, MarkShape::Text { .. })) {
            assert!(dots.iter().all(|dot| !dot.area().overlaps(&label.area())), "{delay} ms");
        }
    }
}

#[test]
fn message_labels_lie_above_the_dots_of_other_messages() {
    let drawn = after("; 1s crash n5; +15ms fire n1 silence; +14ms stop");
    let marks: Vec<_> = drawn.marks().iter().filter(|it| it.key.0.0 == "message").collect();
    let last_dot = marks.iter().rposition(|it| matches!(it.ink, MarkShape::Dot { .. })).unwrap();
    let first_label = marks.iter().position(|it| matches!(it.ink, MarkShape::Text { .. })).unwrap();
    assert!(last_dot < first_label);
}

#[test]
fn a_question_that_waits_at_a_paused_node_is_not_crossed_out() {
    let has_cross = |fault| {
        let drawn = after(&format!("; 1s {fault} n5; 3s stop"));
        let mut election = drawn.marks().iter().filter(|it| it.key.0.0 == "election");
        election.any(|it| matches!(it.ink, MarkShape::Glyph { .. }))
    };
    assert_eq!(["crash", "pause"].map(has_cross), [true, false]);
}

#[test]
fn stopped_followers_are_not_blamed_for_the_effect_of_a_cut() {
    for lines in [
        "lab bully seed=1284; 2971ms crash n3; 6007ms pause n1; 7728ms partition n4 | n1 n2 n3 n5; 10963ms stop",
        "lab bully seed=7622; 1476ms crash n2; 4092ms cut n3 n4; 5295ms crash n5; 7665ms stop",
    ] {
        let script = lines.replace("; ", "\n").parse().unwrap();
        let mut session = Session::play_script(&script).unwrap();
        session.follow_script(STEPS_PER_MOVE_MAX);
        let headline = CheckedHeadline::of(&crate::LAB, session.run(), &session.scene());
        assert!(!headline.added.contains(&"crashed"), "{}", headline.sentence.text);
    }
}

#[test]
fn an_unrelated_stop_is_not_blamed_for_a_disagreement() {
    for lines in [
        "lab bully seed=8050; 1572ms slow n1 200ms; 1977ms partition n1 | n2 n3 n4 n5; 3649ms crash n4; 5378ms \
         heal all; 5829ms stop",
        "lab bully seed=9602; 1326ms slow n4 200ms; 2557ms pause n2; 4405ms crash n5; 7618ms stop",
        "lab bully seed=9109; 2401ms crash n5; 3472ms crash n3; 4911ms partition n2 | n1 n3 n4 n5; 8832ms stop",
    ] {
        let script = lines.replace("; ", "\n").parse().unwrap();
        let mut session = Session::play_script(&script).unwrap();
        session.follow_script(STEPS_PER_MOVE_MAX);
        let headline = CheckedHeadline::of(&crate::LAB, session.run(), &session.scene());
        let text = headline.sentence.text;
        assert!(!text.ends_with("has crashed.") && !text.contains("paused"), "{text}");
    }
}
