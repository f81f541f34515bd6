//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use std::any::Any;

use faultline_picture::subject_of;
use faultline_play::{Script, Session};
use faultline_testkit::drawn::Drawn;

use crate::message::MemberStatus;
use crate::stage::Facts;
use crate::trace::PingResult;

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab swim seed=1; {lines}"))
}

#[test]
fn stopped_members_do_not_count_as_unaware() {
    let drawn = after("2s crash n1; +0ms crash n2; +0ms pause n3; +1ms stop");
    assert_eq!(drawn.subject::<Facts>().unaware_count(), 5);
}

#[test]
fn a_restart_is_not_shown_while_another_member_is_down() {
    assert_eq!(
        after("1s crash n3; 2s crash n2; 5s restart n2; 8s stop").subject::<Facts>().subject,
        None
    );
}

#[test]
fn every_probe_stays_visible_between_two_periods() {
    let drawn = after("2150ms stop");
    assert!(
        drawn
            .subject::<Facts>()
            .members
            .iter()
            .all(|it| matches!(it.ping, Some((_, PingResult::Answered))))
    );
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
fn the_error_tells_an_unreachable_member_from_a_crashed_one() {
    let errors = ["partition n2 | n1 n3 n4 n5 n6 n7 n8", "crash n2"]
        .map(|fault| after(&format!("2s {fault}; +10ms stop")).scene.error.expect(fault));
    assert_ne!(errors[0], errors[1]);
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
fn the_error_lasts_while_a_slow_member_is_considered_failed() {
    let script =
        "lab swim seed=2918; 2993ms fault n1 slander n2; 3601ms slow n5 200ms; 5609ms stop";
    assert!(Drawn::after(script).scene.error.is_some());
}

#[test]
fn a_restart_gives_way_to_the_verdict_on_another_member() {
    let run =
        "lab swim seed=3745; 2203ms crash n7; 3150ms restart n7; 4184ms slow n8 200ms; 7527ms stop";
    assert_eq!(Drawn::after(run).subject::<Facts>().subject, None);
}

#[test]
fn an_isolated_member_is_not_shown_asking_others() {
    let run = "lab swim seed=6710; 2144ms cut n1 n8; 3946ms partition n1 | n2 n3 n4 n5 n6 n7 n8; 6308ms stop";
    assert_eq!(Drawn::after(run).subject::<Facts>().detour, None);
}

#[test]
fn a_lone_accuser_is_named() {
    let run = "lab swim seed=6858; 1365ms fault n1 slander n2; 2531ms slow n6 200ms; 5406ms stop";
    assert!(Drawn::after(run).texts().any(|it| it.contains('6') && it.contains("says")));
}
