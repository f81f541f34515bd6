//! The story: its presses, and the pace at which it tells its moments.

use faultline_controller::{
    Direction, Edit, Environment, PlaybackMsg, Selection, SelectionMsg, StoryMsg,
};
use faultline_course::course::{Item, PATHS};
use faultline_play_core::explain::story::NextMove;
use faultline_sim::{Input, NodeId};

use super::player::{MOVING, Player, STILL};

/// The moments of the first part of Raft's story, and then its point.
const ONE_WRITE: [&str; 6] =
    ["client_ask", "accept_command", "append_entries", "commit", "client_answered", "leader"];

#[test]
fn a_part_shows_only_its_moments_and_each_for_long_enough_to_read_it() {
    let mut player = Player::open("/lab/raft", MOVING);
    player.send(StoryMsg::Advance);

    // The id of each headline, its words, and how long the picture has stood still under it.
    let mut shown: Vec<(&str, usize, f64)> = Vec::new();
    loop {
        let headline = player.controller.display(0).headline.get();
        if shown.last().is_none_or(|(id, ..)| *id != headline.id) {
            shown.push((headline.id, headline.claim().split(' ').count(), 0.0));
        }
        if !player.has_frame_request {
            break;
        }

        if !player.controller.playback().is_moving() {
            shown.last_mut().unwrap().2 += 50.0;
        }
        player.frame_after(50.0);
    }

    assert_eq!(shown.iter().map(|it| it.0).collect::<Vec<_>>(), ONE_WRITE);
    for (id, words, held_ms) in &shown[..5] {
        assert_eq!(*held_ms, 1_000.0 + 250.0 * *words as f64, "{id}");
    }
    assert!(matches!(player.controller.story_bar().unwrap().next, NextMove::Press(_)));
}

#[test]
fn with_reduced_motion_and_in_a_talk_each_moment_waits_for_a_press() {
    for environment in [STILL, Environment { is_presenting: true, ..MOVING }] {
        let mut player = Player::open("/lab/raft", environment);
        for (number, id) in (1..).zip(ONE_WRITE) {
            player.send(PlaybackMsg::TurnPage(Direction::Forward));
            player.play_to_end();

            let part = player.controller.story_bar().unwrap().part.unwrap();
            assert_eq!((player.headline(), part.reached, part.total), (id, number, 6));
        }

        player.send(PlaybackMsg::TurnPage(Direction::Back));
        assert_eq!(player.headline(), "client_answered");
    }
}

#[test]
fn the_stories_of_the_first_hour_play_within_their_stated_time() {
    let mut stated_minutes = 0;
    let mut played_ms = 0.0;
    for lab in PATHS[0].labs() {
        let mut player = Player::open(&format!("/lab/{}", lab.id), MOVING);
        while player.controller.story_bar().unwrap().next != NextMove::End {
            player.send(StoryMsg::Advance);
            while player.is_playing() {
                player.frame_after(250.0);
            }
        }
        stated_minutes += Item::Story(lab.id).minutes().unwrap();
        played_ms += player.environment.now_ms;
    }

    let played_minutes = played_ms / 60_000.0;
    println!("{played_minutes} of {stated_minutes} min");
    assert!((0.7..=1.2).contains(&(played_minutes / stated_minutes as f64)), "{played_minutes}");
}

#[test]
fn next_goes_on_at_once_and_play_resumes_a_paused_part() {
    let mut player = Player::open("/lab/raft", MOVING);
    for _ in 0..3 {
        player.send(StoryMsg::Advance);
    }
    assert_eq!(player.headline(), "accept_command");

    player.send(PlaybackMsg::Toggle);
    assert!(!player.has_frame_request);

    player.send(PlaybackMsg::Toggle);
    player.play_to_end();
    assert_eq!(player.controller.story_bar().unwrap().progress.reached(), 1);
}

#[test]
fn the_invitation_stays_until_something_is_selected() {
    let mut player = Player::open("/lab/raft", STILL);
    player.send(StoryMsg::Advance);
    assert!(player.controller.story_bar().unwrap().shows_hint);

    player.send(SelectionMsg::Select(Selection::Node(NodeId::server(1))));
    player.send(SelectionMsg::Select(Selection::Nothing));
    assert!(!player.controller.story_bar().unwrap().shows_hint);
}

#[test]
fn without_its_bar_the_story_is_the_first_action_of_the_dock() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.send(StoryMsg::Advance);

    let (actions, continues_story) = player.controller.offered_actions(0);
    assert_eq!(
        (player.headline(), actions[0].label.as_str(), continues_story),
        ("client_ask", "Next", true)
    );
}

#[test]
fn a_task_keeps_its_headlines() {
    let (mut player, _) = Player::open_lesson("the-wrong-two", 0, STILL);
    player.act("crash d1");
    assert_ne!(player.controller.display(0).headline.get().claim(), "");
}

#[test]
fn a_lesson_has_a_headline_only_while_the_learner_steps() {
    let (mut player, _) = Player::open_lesson("the-fault-is-gone", 0, STILL);
    assert_eq!(player.controller.display(0).headline.get().claim(), "");

    player.step(Direction::Forward);
    assert_ne!(player.controller.display(0).headline.get().claim(), "");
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
