//! A player that a lesson directs.

use faultline_controller::{Edit, LessonCommand, MarkerMsg, PlaybackMsg, TryStage};
use faultline_sim::Time;

use super::player::{MOVING, Player, STILL};

#[test]
fn the_run_cannot_be_changed_before_its_task_begins() {
    let (mut player, lesson) = Player::open_lesson("nobody-leads", 0, STILL);
    let start = player.session().position();
    let is_rejected = |player: &Player| player.controller.toast().is_some_and(|it| it.is_error);

    player.send(MarkerMsg::Add(Time(1_000), "cut n1 n2".into()));
    assert!(is_rejected(&player));
    player.send(PlaybackMsg::ToStep(start - 3));
    player.act("cut n1 n2");
    assert!(is_rejected(&player));
    assert_eq!(lesson.try_stage(), TryStage::Untouched);

    player.send(PlaybackMsg::ToStep(start));
    player.act("cut n1 n2");
    assert_eq!(lesson.try_stage(), TryStage::Acted(1));
}

#[test]
fn a_solved_assignment_stops_its_run_and_says_so() {
    let (mut player, lesson) = Player::open_lesson("two-phase-commit", 0, MOVING);
    player.send(Edit::SetProgram(include_str!("commit-right.py").into()));
    // Even a right program fails requests while the script's faults last.
    while player.session().run().user_count().failed == 0 {
        assert!(player.is_playing());
        player.frame_after(200.0);
    }

    while lesson.lesson_mut().examine() {}
    player.send(LessonCommand::Poll);
    assert_eq!((player.is_playing(), player.headline()), (false, "solved"));
    assert!(!player.session().service().failed);
    assert_eq!(player.session().run().user_count().failed, 0);
    // The last goals of recovery end at 107 s, when the script begins to lose messages again.
    assert_eq!(player.session().clock(), Time(106_999_000));

    player.send(PlaybackMsg::ToStep(0));
    player.send(PlaybackMsg::SetPlaying(true));
    player.frame_after(200.0);
    assert!(player.is_playing());
    assert_ne!(player.headline(), "solved");
}

#[test]
fn the_events_that_answer_a_prediction_are_announced_once_and_in_order() {
    for environment in [STILL, MOVING] {
        let (mut player, _) = Player::open_lesson("hang-up-early", 1, environment);
        assert_eq!(player.heard.concat(), "", "a step opens with its heading alone");

        player.send(LessonCommand::Predict(0));
        player.play_to_end();

        let heard = player.heard.join(" ");
        let places = ["The service is paused.", "The service resumes"].map(|it| {
            assert_eq!(heard.matches(it).count(), 1, "{it} in {heard}");
            heard.find(it)
        });
        assert!(places.is_sorted(), "{heard}");
        assert!(!heard.contains("A timeout ends the waiting"), "the card tells the answer");
    }
}
