//! The story: the moves between its stops, what it says, and taking over.

use faultline_controller::{
    Direction, Edit, Environment, PlaybackMsg, Selection, SelectionMsg, StoryMsg,
};
use faultline_course::course::{Item, PATHS};
use faultline_play::story::NextMove;
use faultline_sim::{Input, NodeId, Time};

use super::player::{FRAME_MS, MOVING, Player, STILL};

fn sentence(player: &Player) -> String {
    player.controller.display(0).headline.get().claim().into()
}

fn position(player: &Player) -> usize {
    player.controller.story_bar().unwrap().progress.position()
}

/// Returns the story's written sentences, as the page shows them.
fn captions(player: &Player) -> Vec<String> {
    let story = player.controller.story_with_bar().unwrap().story();
    story.parts.iter().flat_map(|part| &part.captions).map(|it| it.text.replace('*', "")).collect()
}

/// Presses the orange button, and returns the milliseconds until the story waits again.
fn advance(player: &mut Player) -> f64 {
    let start = player.environment.now_ms;
    player.send(StoryMsg::Advance);
    player.play_to_end();
    player.environment.now_ms - start
}

#[test]
fn each_press_plays_to_one_written_stop_and_waits() {
    for lab in PATHS[0].labs() {
        let mut player = Player::open(&format!("/lab/{}", lab.id), MOVING);
        for caption in captions(&player) {
            let start = player.environment.now_ms;
            player.send(StoryMsg::Advance);
            while player.has_frame_request {
                assert_eq!(sentence(&player), "", "{caption}");
                player.frame_after(250.0);
            }

            assert_eq!(sentence(&player), caption);
            let took = player.environment.now_ms - start;
            assert!((1_000.0..=3_000.0).contains(&took), "{took} ms: {caption}");
        }
        assert_eq!(player.controller.story_bar().unwrap().next, NextMove::End);
    }
}

#[test]
fn step_back_and_a_clicker_go_through_the_stops_across_runs() {
    for environment in [STILL, Environment { is_presenting: true, ..MOVING }] {
        let mut player = Player::open("/lab/bully", environment);
        let captions = captions(&player);
        let turn = |player: &mut Player, number: usize, direction| {
            let messages = [PlaybackMsg::TurnPage(direction), PlaybackMsg::Step(direction)];
            player.send(messages[number % 2].clone());
            player.play_to_end();
            assert_eq!(sentence(player), captions[number]);
        };

        (0..captions.len()).for_each(|it| turn(&mut player, it, Direction::Forward));
        (0..captions.len() - 1).rev().for_each(|it| turn(&mut player, it, Direction::Back));
        player.send(PlaybackMsg::Step(Direction::Back));
        assert_eq!((position(&player), player.session().inputs().len()), (0, 0));
    }
}

#[test]
fn a_listener_hears_each_stop_once_and_what_the_button_does_next() {
    let mut player = Player::open("/lab/breaker", MOVING);
    let captions = captions(&player);
    player.heard.clear();
    for _ in &captions {
        advance(&mut player);
    }

    assert_eq!(player.heard.len(), captions.len());
    let heard = player.heard.iter().zip(&captions);
    let added: Vec<_> = heard.map(|(text, it)| text.strip_prefix(it).unwrap().trim()).collect();
    assert_eq!(
        added[..4],
        [
            "Next: “Make the service hang”.",
            "",
            "",
            "Without a breaker: 10 threads wait. Next: “Start again with a breaker”."
        ]
    );
    assert_eq!(added.last(), Some(&"The story ends here."));
}

#[test]
fn play_goes_through_the_first_hour_within_its_stated_time() {
    let mut stated_minutes = 0;
    let mut played_ms = 0.0;
    for lab in PATHS[0].labs() {
        let mut player = Player::open(&format!("/lab/{}", lab.id), MOVING);
        player.send(StoryMsg::Advance);
        player.send(PlaybackMsg::Toggle);
        while player.is_playing() {
            player.frame_after(250.0);
        }

        assert_eq!(position(&player), captions(&player).len(), "{}", lab.id);
        stated_minutes += Item::Story(lab.id).minutes().unwrap();
        played_ms += player.environment.now_ms;
    }

    let played_minutes = played_ms / 60_000.0;
    assert!((0.7..=1.2).contains(&(played_minutes / stated_minutes as f64)), "{played_minutes}");
}

#[test]
fn a_second_press_skips_to_the_stop_and_pause_waits_at_one() {
    let mut player = Player::open("/lab/raft", MOVING);
    let captions = captions(&player);
    player.send(StoryMsg::Advance);
    player.send(StoryMsg::Advance);
    assert_eq!((sentence(&player), player.is_playing()), (captions[0].clone(), false));

    player.send(PlaybackMsg::Toggle);
    player.frame_after(FRAME_MS);
    player.send(PlaybackMsg::Toggle);
    player.play_to_end();
    assert_eq!(sentence(&player), captions[1]);
}

#[test]
fn an_action_takes_over_without_the_later_actions_of_the_story() {
    // The story restarts n1 after this stop, which it has already passed once.
    let mut player = Player::open("/lab/raft?stop=9", STILL);
    player.send(PlaybackMsg::Step(Direction::Back));
    let stop = (position(&player), sentence(&player), player.session().digest());

    player.act("crash leader");
    assert!(player.controller.story_bar().is_none());
    player.step(Direction::Forward);
    assert_eq!(player.headline(), "start_election");
    player.send(PlaybackMsg::Seek(Time(9_000_000)));
    assert_eq!(player.session().inputs().last().unwrap().input.to_string(), "crash n2");

    player.send(StoryMsg::Explore(false));
    assert_eq!((position(&player), sentence(&player), player.session().digest()), stop);
}

#[test]
fn after_explore_step_tells_the_walk() {
    let mut player = Player::open("/lab/raft?stop=1", STILL);
    player.send(StoryMsg::Explore(true));
    player.step(Direction::Forward);
    assert_eq!(player.headline(), "append_entries");

    player.send(StoryMsg::Explore(false));
    assert_eq!(sentence(&player), captions(&player)[0]);
}

#[test]
fn a_link_opens_at_its_stop_and_waits() {
    let mut player = Player::open("/lab/bully?stop=10", MOVING);
    assert_eq!((sentence(&player), player.is_playing()), (captions(&player)[9].clone(), false));

    advance(&mut player);
    assert_eq!(sentence(&player), captions(&player)[10]);
    assert!(Player::open("/lab/bully?stop=x", STILL).controller.toast().is_some());
}

#[test]
fn a_link_into_a_story_of_a_release_keeps_its_run_and_offers_the_new_story() {
    let link = "/lab/raft?seed=1&reads_percent=0&f=k4@2000&at=600&presses=2@1414000";
    let mut player = Player::open(link, STILL);
    assert_eq!(player.session().find("down"), Some(NodeId::server(4)));
    assert!(player.controller.toast().is_none());

    player.send(StoryMsg::Explore(false));
    advance(&mut player);
    assert_eq!(sentence(&player), captions(&player)[0]);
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
    for route in ["/embed/lab/raft?stop=0", "/embed/lab/raft?ui=full"] {
        let mut player = Player::open(route, STILL);
        player.send(StoryMsg::Advance);

        let (actions, continues_story) = player.controller.offered_actions(0);
        assert_eq!(
            (player.headline(), actions[0].action.label.as_str(), continues_story),
            ("say", "Next", true)
        );
    }
}

#[test]
fn a_written_story_does_not_replace_a_chosen_or_fixed_run() {
    for route in ["/lab/raft?seed=5", "/embed/lab/raft?seed=5&ui=full", "/embed/lab/raft"] {
        let (actions, continues_story) = Player::open(route, STILL).controller.offered_actions(0);
        assert!(!actions.is_empty() && !continues_story, "{route}");
    }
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
fn a_main_action_does_not_end_a_pause_that_the_learner_chose() {
    for lab in ["raft", "bully"] {
        let mut player = Player::open(&format!("/lab/{lab}?seed=1"), MOVING);
        (0..100).for_each(|_| player.frame_after(50.0));
        assert!(player.is_playing(), "{lab}");
        player.send(PlaybackMsg::Toggle);

        let node = player.session().scene().nodes[0].id;
        for input in [Input::Crash(node), Input::Restart(node)] {
            player.send(Edit::ApplyMainAction(vec![input]));
            assert!(!player.is_playing(), "{lab}");
        }
        assert_eq!(player.actions().len(), 2, "{lab}");
    }
}

#[test]
fn a_main_action_plays_on_except_with_reduced_motion() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    let first_leader = player.session().find("leader").unwrap();
    let before = player.clock();

    player.send(Edit::ApplyMainAction(vec![Input::Crash(first_leader)]));
    assert_eq!((player.clock(), player.headline()), (before, "leader_down_unnoticed"));
    assert!(!player.is_playing());

    player.environment.reduces_motion = false;
    player.send(Edit::ApplyMainAction(vec![Input::Restart(first_leader)]));
    assert!(player.is_playing());
}

#[test]
fn the_story_waits_at_its_stop_whatever_is_done_in_explore() {
    let mut player = Player::open("/lab/raft?stop=7", STILL);
    let told = sentence(&player);
    player.send(StoryMsg::Explore(true));
    (0..5).for_each(|_| player.send(Edit::Undo));

    for mut player in [player.reload(), player] {
        assert!(player.controller.is_exploring());
        player.send(StoryMsg::Explore(false));
        assert_eq!((position(&player), sentence(&player)), (7, told.clone()));
    }
}
