//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use std::any::Any;

use faultline_picture::subject_of;
use faultline_play::{Script, Session};
use faultline_testkit::drawn::Drawn;

use crate::protocol::message::MemberStatus;
use crate::view::Facts;

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab swim seed=1; {lines}"))
}

#[test]
fn the_crash_of_a_doubted_member_keeps_the_paths_of_the_gossip() {
    for fault in ["pause n8", "partition n8 | n1 n2 n3 n4 n5 n6 n7"] {
        let drawn = after(&format!("1s {fault}; 4s crash n8; 5s stop"));
        let informed = drawn.subject::<Facts>().members.iter().filter_map(|it| it.informed);
        let (first, later): (Vec<_>, Vec<_>) = informed.partition(|it| it.hop == 0);
        assert!(
            (1..5).contains(&first.len()) && first.len() + later.len() == 7,
            "{fault}: {first:?}"
        );
        assert!(later.iter().all(|it| it.source.is_some()), "{fault}");
    }
}

#[test]
fn a_slanderer_is_not_called_unaware_of_its_own_rumour() {
    let is_unconvinced = |lie| {
        after(&format!("{lie}1s pause n3; 1400ms stop")).subject::<Facts>().has_unconvinced_source()
    };
    assert_eq!(["1s fault n1 slander n3; ", ""].map(is_unconvinced), [true, false]);
}

#[test]
fn every_member_shows_a_probe_when_the_lab_opens() {
    for seed in 1..=3 {
        let script: Script = format!("lab swim seed={seed}").parse().unwrap();
        let mut session = Session::play_script(&script).unwrap();
        session.run_until_healthy();

        let scene = session.scene();
        let subject: &dyn Any = subject_of(&scene).unwrap();
        let facts: &Facts = subject.downcast_ref().unwrap();
        assert!(
            facts.subject.is_none() && facts.members.iter().all(|it| it.ping.is_some()),
            "{seed}"
        );
    }
}

#[test]
fn members_that_only_suspect_differ_from_those_that_have_declared() {
    for (end, status) in [("when suspect n4:", MemberStatus::Suspect), ("8s", MemberStatus::Failed)]
    {
        let drawn = after(&format!("2s crash n4; {end} stop"));
        let informed = drawn.subject::<Facts>().members.iter().find(|it| it.informed.is_some());
        assert_eq!(informed.and_then(|it| it.belief), Some(status));
    }
}

#[test]
fn a_late_answer_is_not_shown_as_a_successful_probe() {
    for end in (1_300..5_000).step_by(200) {
        let drawn = after(&format!("1s slow n5 200ms; {end}ms stop"));
        let mut helpers = drawn.subject::<Facts>().detour.iter().flat_map(|it| &it.helpers);
        assert!(!helpers.any(|it| it.1), "{end} ms");
    }
}

#[test]
fn a_verdict_from_before_a_restart_is_not_listed_as_wrong() {
    for lines in [
        "lab swim seed=6406; 2327ms crash n2; 5309ms fault n1 slander n3; 7800ms slow n3 200ms; 8638ms restart n2; \
         10027ms stop",
        "lab swim seed=7626; 1083ms slow n6 200ms; 2457ms crash n3; 5387ms fault n1 slander n2; 6631ms restart n3; \
         6973ms stop",
    ] {
        let script = lines.replace("; ", "\n").parse().unwrap();
        let mut session = Session::play_script(&script).unwrap();
        session.follow_script(faultline_play::STEPS_PER_MOVE_MAX);

        let headline = faultline_play::explain::headline::CheckedHeadline::of(
            &crate::LAB,
            session.run(),
            &session.scene(),
        );

        let text = headline.sentence.text;
        assert!(!text.contains("have been declared"), "{text}");
    }
}

#[test]
fn an_old_message_puts_no_cut_mark_among_the_gossip() {
    let drawn = after("1s pause n4; 4s cut n4 n1; 4s cut n4 n2; 4s cut n4 n3; 4100ms stop");
    let dots = |it: &Drawn| it.marks().iter().filter(|it| it.key.0.0 == "message").count();
    assert!(dots(&drawn) < dots(&after("1s pause n4; 4100ms stop")));
}

#[test]
fn a_slow_member_is_not_blamed_for_the_user_of_a_crashed_one() {
    let lines = "lab swim seed=6954; 3838ms crash n5; 4819ms slow n3 200ms; 10149ms stop";
    let mut session = Session::play_script(&lines.replace("; ", "\n").parse().unwrap()).unwrap();
    session.follow_script(faultline_play::STEPS_PER_MOVE_MAX);
    let headline = faultline_play::explain::headline::CheckedHeadline::of(
        &crate::LAB,
        session.run(),
        &session.scene(),
    );
    assert!(session.service().failed);
    assert_eq!(headline.id, "crash_declared");
}

#[test]
fn a_cut_does_not_seem_to_cause_a_minoritys_verdict_on_a_slow_member() {
    let lines = "lab swim seed=607; 2255ms slow n8 200ms; 4008ms partition n1 | n2 n3 n4 n5 n6 n7 n8; 6428ms stop";
    let mut session = Session::play_script(&lines.replace("; ", "\n").parse().unwrap()).unwrap();
    session.follow_script(faultline_play::STEPS_PER_MOVE_MAX);
    let headline = faultline_play::explain::headline::CheckedHeadline::of(
        &crate::LAB,
        session.run(),
        &session.scene(),
    );
    assert!(format!("{headline:?}").contains("Member 1 has been declared failed"));
}
