//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use std::any::Any;

use faultline_picture::subject_of;
use faultline_play::{Script, Session};
use faultline_testkit::drawn::Drawn;

use crate::protocol::message::MemberStatus;
use crate::spec::trace::PingResult;
use crate::view::Facts;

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

#[test]
fn a_probe_from_before_a_repair_is_not_shown() {
    for run in [
        "lab swim seed=6137; 3349ms pause n2; 5696ms pause n7; 6589ms resume n7; 7057ms stop",
        "lab swim seed=1; 1s partition n3 | n7 n8; 3100ms heal all; 3300ms stop",
    ] {
        assert_eq!(Drawn::after(run).subject::<Facts>().detour, None, "{run}");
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
fn a_ping_over_a_cut_link_is_not_drawn_as_delivered() {
    let drawn = after("1s partition n3 | n1 n2 n4 n5 n6 n7 n8; 1220ms stop");
    assert_eq!(drawn.subject::<Facts>().members[2].ping, None);
}

#[test]
fn new_doubts_about_a_restarted_member_are_not_shown_as_missing_news() {
    let drawn = after("1s crash n3; 3s restart n3; 6s slow n3 200ms; 7s stop");
    assert_eq!(drawn.subject::<Facts>().subject, None);
}

#[test]
fn a_lone_suspicion_names_its_holder() {
    let run = "lab swim seed=1696; 1906ms fault n1 slander n2; 2641ms slow n5 200ms; 4535ms stop";
    assert!(Drawn::after(run).texts().any(|it| it.contains("5 suspects")));
}

#[test]
fn one_cut_link_does_not_look_like_the_isolation_beside_it() {
    let drawn = after("1s partition n3 | n1 n2 n4 n5 n6 n7 n8; 2s cut n5 n2; 6100ms stop");
    let is_marked = |id: &str| drawn.has_badge(id.parse().unwrap(), faultline_picture::Sign::Cut);
    assert_eq!(["n2", "n3", "n5"].map(is_marked), [false, true, false]);
}

#[test]
fn the_error_singles_out_no_member_while_none_has_a_verdict() {
    let error = after("2s crash n3; +10ms stop").scene.error.unwrap();
    assert_eq!(error.matches(char::is_numeric).collect::<String>(), "3");
}

#[test]
fn a_suspicion_from_before_the_crash_is_not_shown_as_its_detection() {
    let run =
        "lab swim seed=2204; 1829ms crash n1; 4885ms slow n4 200ms; 6010ms crash n6; 9056ms stop";
    let is_early = |drawn: Drawn| drawn.texts().any(|it| it.contains("beforehand"));
    assert_eq!([Drawn::after(run), after("1s crash n3; 4s stop")].map(is_early), [true, false]);
}

#[test]
fn a_direct_answer_ends_the_indirect_probe() {
    let run = "lab swim seed=2391; 2861ms pause n4; 3553ms pause n5; 4437ms resume n5; 5444ms stop";
    let detour = Drawn::after(run).subject::<Facts>().detour.clone();
    assert!(detour.is_none_or(|it| it.target.number() != 5));
}

#[test]
fn an_early_suspicion_among_later_ones_is_not_shown_as_a_detection() {
    let drawn =
        Drawn::after("lab swim seed=575; 1790ms slow n6 200ms; 4103ms crash n3; 5795ms stop");
    assert!(drawn.subject::<Facts>().members[5].informed.unwrap().is_early);
    assert!(!drawn.texts().any(|it| it.contains("first-hand")));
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
        let headline = faultline_play::headline::CheckedHeadline::of(
            &crate::LAB,
            session.run(),
            &session.scene(),
        );
        let text = headline.sentence.text;
        assert!(!text.contains("have been declared"), "{text}");
    }
}

#[test]
fn a_member_that_has_fallen_behind_is_an_error() {
    let run =
        "lab swim seed=2372; 2411ms crash n3; 2654ms slow n3 200ms; 3795ms restart n3; 4670ms stop";
    assert!(Drawn::after(run).scene.error.is_some());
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
    let headline =
        faultline_play::headline::CheckedHeadline::of(&crate::LAB, session.run(), &session.scene());
    assert_eq!(headline.added, ["some_not_served"]);
}

#[test]
fn a_member_that_has_given_up_on_all_others_does_not_seem_to_probe() {
    let drawn = Drawn::after(
        "lab swim seed=9055; 1377ms partition n8 | n1 n2 n3 n4 n5 n6 n7; 2920ms slow n7 200ms; 4612ms fault n1 slander n2; 7466ms heal all; 7827ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().members[7].ping, None);
}

#[test]
fn a_cut_does_not_seem_to_cause_a_minoritys_verdict_on_a_slow_member() {
    let lines = "lab swim seed=607; 2255ms slow n8 200ms; 4008ms partition n1 | n2 n3 n4 n5 n6 n7 n8; 6428ms stop";
    let mut session = Session::play_script(&lines.replace("; ", "\n").parse().unwrap()).unwrap();
    session.follow_script(faultline_play::STEPS_PER_MOVE_MAX);
    let headline =
        faultline_play::headline::CheckedHeadline::of(&crate::LAB, session.run(), &session.scene());
    assert!(format!("{headline:?}").contains("Member 1 has been declared failed"));
}

#[test]
fn each_verdict_of_an_isolated_member_names_it() {
    let drawn = after("1s partition n3 | n1 n2 n4 n5 n6 n7 n8; 8s stop");
    assert_eq!(drawn.texts().filter(|it| it.contains("3 says")).count(), 7);
}

#[test]
fn the_picture_counts_no_hops_once_a_rumour_has_returned_to_its_source() {
    let drawn = Drawn::after(
        "lab swim seed=7567; 2469ms fault n1 slander n2; 2991ms pause n2; 3267ms partition n6 | n1 n2 n3 n4 n5 n7 n8; 5159ms stop",
    );
    let members = &drawn.subject::<Facts>().members;
    assert_eq!(members.iter().filter_map(|it| Some(it.informed?.hop)).max(), Some(1));
}
