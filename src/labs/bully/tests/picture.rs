//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Sign};
use faultline_play::headline::CheckedHeadline;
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
fn the_crossed_members_are_those_that_are_not_served() {
    let drawn = after("; 1s partition n1 n2 n3 | n4 n5; 3s stop");
    let crossed = drawn.subject::<Facts>().members.iter().filter(|it| it.is_failing).count();
    assert_eq!((crossed, drawn.scene.service.failing), (3, 3));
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
fn a_client_without_its_storage_has_no_tick() {
    let drawn = after("job=lock; 1s crash s1; 1s pause w1; 4s stop");
    let users = &drawn.subject::<Facts>().job.as_ref().unwrap().users;
    assert!(users.iter().all(|it| it.sign != Some(Sign::Right)));
    assert_eq!(users.iter().filter(|it| it.has_setback).count(), 1);
}

#[test]
fn an_election_with_two_winners_names_neither() {
    let drawn = after("; 1s crash n5; +0ms partition n1 n2 | n3 n4 n5; 3s stop");
    assert!(drawn.texts().any(|it| it.starts_with("Last election: candidates")));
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
fn a_cut_link_to_a_crashed_leader_is_not_the_followers_problem() {
    let drawn = after("; 1s cut n1 n5; 2s crash n5; +1ms stop");
    assert!(matches!(drawn.subject::<Facts>().members[0].state, State::StillFollows(_)));
}

#[test]
fn the_first_election_is_not_shown_as_the_result_of_a_fault() {
    assert!(after("; 2s slow n3 200ms; 3s stop").subject::<Facts>().asked.is_empty());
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

#[test]
fn a_later_cut_does_not_cross_out_an_earlier_election() {
    let drawn = after("; 1s pause n5; 3s partition n5 | n1 n2 n3 n4; 4s stop");
    assert!(drawn.subject::<Facts>().asked.is_empty());
    assert!(!drawn.texts().any(|it| it.contains("Anyone higher")));
}

#[test]
fn a_question_that_waits_at_a_paused_node_has_reached_it() {
    let says_unreached = |fault| {
        after(&format!("; 1s {fault} n5; 3s stop")).texts().any(|it| it.contains("reached no"))
    };
    assert_eq!(["crash", "pause"].map(says_unreached), [true, false]);
}

#[test]
fn a_late_candidate_does_not_revive_the_questions_of_followers() {
    let drawn = Drawn::after(
        "lab bully seed=9036; 2081ms crash n1; 4500ms slow n4 200ms; 6504ms restart n1; 8986ms stop",
    );
    let senders = drawn.subject::<Facts>().asked.iter().map(|(from, ..)| from.to_string());
    assert_eq!(senders.collect::<Vec<_>>(), ["n4"]);
}
