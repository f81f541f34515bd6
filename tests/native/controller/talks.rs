//! A talk: the run moves only when the speaker does, and ends at its `stop`.

use faultline_controller::{Direction, Environment, PlaybackMsg};
use faultline_sim::Time;

use super::player::{MOVING, Player};

const PRESENTING: Environment = Environment { is_presenting: true, ..MOVING };

fn open(script: &str) -> Player {
    let script = script.replace(';', "%0A").replace('+', "%2B");
    Player::open(&format!("/lab/raft?script={script}"), PRESENTING)
}

fn turn_page(player: &mut Player) {
    player.send(PlaybackMsg::TurnPage(Direction::Forward));
    player.play_to_end();
}

fn sentence(player: &Player) -> &str {
    &player.controller.display(0).headline.get().sentence.text
}

#[test]
fn a_talk_opens_paused_at_its_first_caption_and_ends_at_stop() {
    let mut player = open("lab raft;0s say One;1s crash leader;+0ms say Two;+2s stop");
    assert!(!player.is_playing());
    assert_eq!(sentence(&player), "One");

    turn_page(&mut player);
    assert_eq!(sentence(&player), "Two");

    for _ in 0..2 {
        turn_page(&mut player);
        assert_eq!(player.clock(), Time(3_000_000));
    }
}

#[test]
fn a_talk_without_captions_follows_the_walk_up_to_stop() {
    let mut player = open("lab raft seed=1;1s crash leader;+5s stop");
    let mut headlines = Vec::new();
    for _ in 0..40 {
        turn_page(&mut player);
        headlines.push(player.headline());
    }

    assert_eq!(headlines.iter().filter(|id| **id == "become_leader").count(), 2, "{headlines:?}");
    assert_eq!(player.clock(), Time(6_000_000));
}

#[test]
fn a_speaker_who_acts_can_go_beyond_stop() {
    let mut player = open("lab raft;0s say One;1s stop");
    turn_page(&mut player);
    player.act("crash leader");

    turn_page(&mut player);
    assert!(player.clock() > Time(1_000_000));
}

#[test]
fn a_clicker_tells_what_follows_a_speakers_action_and_returns_to_the_story() {
    let mut player = Player::open("/lab/raft?stop=3", PRESENTING);
    let stop = sentence(&player).to_string();
    player.act("crash leader");
    assert_eq!(player.controller.detour_in_talk(), Some(false));

    let mut headlines = Vec::new();
    while player.controller.detour_in_talk() == Some(false) {
        turn_page(&mut player);
        headlines.push(player.headline());
    }
    assert!(headlines.contains(&"become_leader"), "{headlines:?}");

    turn_page(&mut player);
    assert_eq!((player.controller.detour_in_talk(), sentence(&player)), (None, stop.as_str()));
}
