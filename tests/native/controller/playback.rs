//! Playing, stepping, and the announcements during playback.

use faultline_controller::{Direction, Environment, PlaybackMsg};
use faultline_play::analysis::compare::Move;
use faultline_play::explain::announce::Level;
use faultline_play::explain::walk::Moments;
use faultline_sim::{Span, Time};

use super::player::{FRAME_MS, MOVING, Player, STILL};

#[test]
fn a_lab_autoplays_except_with_reduced_motion_in_a_frame_or_at_a_position() {
    assert!(Player::open("/lab/raft?seed=1", MOVING).is_playing());

    assert!(!Player::open("/lab/raft?seed=1", STILL).is_playing());
    assert!(!Player::open("/embed/lab/raft?seed=1", MOVING).is_playing());
    assert!(!Player::open("/lab/raft?seed=1&at=60", MOVING).is_playing());
}

#[test]
fn playback_halts_at_a_scripted_stop_and_play_continues_past_it() {
    let mut player = Player::open("/lab/raft?script=lab raft seed=1%0A300ms stop&at=20", STILL);
    player.send(PlaybackMsg::Toggle);
    player.play_to_end();
    assert_eq!(player.clock(), Time(300_000));

    player.send(PlaybackMsg::Toggle);
    for _ in 0..40 {
        player.frame_after(FRAME_MS);
    }
    assert!(player.is_playing());
    assert!(player.clock() > Time(350_000), "{}", player.clock());
}

#[test]
fn next_change_shows_a_notice_in_a_steady_state() {
    let mut player = Player::open("/lab/raft?seed=1&clients=0", STILL);
    for _ in 0..3 {
        player.go(Move::NextChange);
    }

    let toast = player.expect_toast("Nothing changed for 10 s");
    assert!(toast.text.contains("Choose an action"), "{toast:?}");
}

#[test]
fn a_clicker_goes_from_caption_to_caption() {
    let route = "/lab/raft?script=lab raft%0A1s crash leader%0A%2B0ms say One%0A20s say Two";
    let mut player = Player::open(route, STILL);

    for (direction, caption) in
        [(Direction::Forward, "One"), (Direction::Forward, "Two"), (Direction::Back, "One")]
    {
        player.send(PlaybackMsg::TurnPage(direction));
        assert_eq!(player.controller.display(0).headline.get().sentence.text, caption);
    }
}

#[test]
fn announcements_of_all_events_are_two_seconds_apart() {
    let environment = Environment { announcement_level: Level::All, ..STILL };
    let mut player = Player::open("/lab/raft?seed=1", environment);
    player.send(PlaybackMsg::Toggle);

    let mut times_ms = Vec::new();
    while player.environment.now_ms < 10_000.0 {
        if !std::mem::take(&mut player.announcement).is_empty() {
            times_ms.push(player.environment.now_ms);
        }
        player.frame_after(FRAME_MS);
    }

    assert!(times_ms.len() >= 3, "{times_ms:?}");
    assert!(times_ms.is_sorted_by(|earlier, later| later - earlier >= 2_000.0), "{times_ms:?}");
}

#[test]
fn a_request_to_pause_ends_a_step() {
    let mut player = Player::open("/lab/raft?seed=1&at=50", MOVING);
    player.send(PlaybackMsg::Step(Direction::Forward));
    assert!(player.is_playing());

    player.send(PlaybackMsg::SetPlaying(false));
    assert!(!player.is_playing() && !player.has_frame_request);
}

#[test]
fn at_a_high_load_a_step_searches_in_slices_and_finds_the_same_moments() {
    let mut player = Player::open("/lab/breaker?seed=1&rate=2000", STILL);
    player.act("crash s1");

    for _ in 0..6 {
        player.step(Direction::Forward);

        let expected = Moments::default().next(player.session());
        player.step(Direction::Forward);
        assert_eq!(player.controller.display(0).moment(), Some(&expected));
    }

    let start = player.clock();
    player.step(Direction::Back);
    assert!(player.clock() < start);
}

#[test]
fn a_long_search_shows_its_progress_and_the_next_press_cancels_it() {
    let mut player = Player::open("/lab/shed?seed=1&rate=5000", STILL);
    let start = player.clock();
    player.send(PlaybackMsg::Step(Direction::Forward));
    player.frame_after(0.0);
    assert_eq!((player.headline(), player.clock()), ("search", start));

    player.act("crash s1");
    assert!(!player.is_playing());
    assert_ne!(player.headline(), "search");
}

#[test]
fn a_step_without_news_ends_earlier_at_a_high_load_and_says_how_far_it_went() {
    let mut player = Player::open("/lab/breaker?seed=1&rate=1000&threads=100", STILL);
    let quiet_span = (0..9).find_map(|_| {
        let start = player.clock();
        player.step(Direction::Forward);
        player
            .announcement
            .contains("has happened in the last")
            .then(|| player.clock().since(start))
    });
    assert!(quiet_span.unwrap() < Span::from_secs(5), "{quiet_span:?}");
}
