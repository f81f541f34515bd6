//! A player that a lesson directs.

use faultline_controller::{MarkerMsg, PlaybackMsg, TryStage};
use faultline_sim::Time;

use super::player::{Player, STILL};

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
