//! The options in a frame's URL that direct playback or restrict the learner.

use faultline_controller::{Direction, MarkerMsg, NoticeMsg, PlaybackMsg};
use faultline_play::ChipEdit;
use faultline_play::share::link::Link;
use faultline_sim::{Span, Time};

use super::player::{MOVING, Player, STILL};

#[test]
fn the_url_sets_the_speed_and_the_stop_time() {
    let mut player = Player::open("/embed/lab/bully?seed=1&play=1&speed=500&until=1500", MOVING);
    assert!(player.is_playing());
    assert_eq!(player.controller.pace(), Span::from_ms(500));

    player.play_to_end();
    assert!((Time(1_500_000)..Time(1_550_000)).contains(&player.clock()), "{}", player.clock());
}

#[test]
fn back_works_at_the_stop_time() {
    let mut player = Player::open("/embed/lab/raft?seed=1&play=1&until=2s", MOVING);
    player.play_to_end();

    player.step(Direction::Back);
    assert_eq!(player.clock(), Time(1_517_280), "the outcome of the start");
}

#[test]
fn a_time_beyond_the_replay_limit_shows_a_notice() {
    Player::open("/embed/lab/raft?seed=1&t=36000000", STILL).expect_toast("later moment");
}

#[test]
fn only_a_url_from_another_version_shows_a_notice() {
    let player = Player::open("/embed/lab/raft?seed=1&v=0.0.1", STILL);
    player.expect_toast("Faultline 0.0.1");

    let route = Link::new(player.session().setup().clone()).share_route();
    assert!(route.contains("v="), "{route}");
    assert_eq!(Player::open(&format!("/embed{route}"), STILL).controller.toast(), None);
}

#[test]
fn disabled_kinds_of_action_cannot_be_moved_deleted_or_added() {
    let route = "/embed/lab/raft?seed=42&f=x12@1000~e@1100&ui=full&actions=kill&t=1001";
    let mut player = Player::open(route, STILL);
    let before = player.session().chips();
    let now = player.clock();
    let assert_rejected = |player: &mut Player| {
        assert!(player.expect_toast("“cut” are switched off").is_error);
        assert_eq!(player.session().chips(), before);
        player.send(NoticeMsg::Dismiss);
    };

    player.send(MarkerMsg::StartDiagramDrag(before[0].step.unwrap()));
    player.send(PlaybackMsg::ToTime(Time(900_000)));
    player.send(MarkerMsg::EndDiagramDrag);
    assert_rejected(&mut player);

    player.send(MarkerMsg::Change(0, ChipEdit::Delete));
    assert_rejected(&mut player);

    player.send(MarkerMsg::Add(now, "cut n1 n3".into()));
    assert_rejected(&mut player);

    player.send(MarkerMsg::Add(now, "crash n3".into()));
    assert_eq!(player.actions().last().unwrap(), "crash n3");
}
