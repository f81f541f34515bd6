//! The main button, which continues the lab's story.

use faultline_controller::{Edit, StoryMsg};
use faultline_sim::Input;

use super::player::{Player, STILL};

#[test]
fn a_press_shows_its_result_although_the_run_is_paused() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    let (_, continues_story) = player.controller.offered_actions(0);
    assert!(continues_story);

    player.send(StoryMsg::Advance);
    assert_eq!(player.crashed_nodes(0), ["n4"]);
    assert_eq!(player.headline(), "new_leader");
    assert!(!player.is_playing(), "with reduced motion, the run jumps to the result");

    player.environment.reduces_motion = false;
    player.send(StoryMsg::Advance);
    assert!(player.is_playing());
}

#[test]
fn a_main_action_outside_the_story_shows_its_result_too() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    let first_leader = player.session().find("leader").unwrap();

    player.send(Edit::ApplyMainAction(vec![Input::Crash(first_leader)]));
    assert_ne!(player.session().find("leader").unwrap(), first_leader);
    assert!(!player.is_playing());

    player.environment.reduces_motion = false;
    player.send(Edit::ApplyMainAction(vec![Input::Restart(first_leader)]));
    assert!(player.is_playing());
}
