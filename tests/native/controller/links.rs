//! The run, the position and the notices with which a link opens.

use faultline_controller::{PlaybackMsg, SPEEDS};
use faultline_play::REPLAY_MAX;
use faultline_play::analysis::compare::Move;
use faultline_play::share::link::{Link, encode};

use super::player::{FRAME_MS, Player, STILL};

#[test]
fn a_script_in_a_url_reproduces_the_run() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.crash_and_advance("n4");
    let script = encode(&player.session().shared().to_string());
    let position = player.session().position();

    let other = Player::open(&format!("/lab/raft?at={position}&script={script}"), STILL);

    assert_eq!(other.session().position(), position);
    assert_eq!(other.actions(), ["crash n4"]);
    assert_eq!(other.session().digest(), player.session().digest());
}

#[test]
fn a_shared_run_has_its_markers_before_playback() {
    let player = Player::open("/lab/raft?seed=1&f=k4@100&at=300", STILL);

    assert_eq!(player.actions(), ["crash n4"]);
}

#[test]
fn a_position_that_no_run_reaches_is_clamped_to_the_replay_limit() {
    let player = Player::open("/lab/raft?seed=1&at=9000000", STILL);

    player.expect_toast("later moment");
    assert_eq!(player.session().position(), REPLAY_MAX);
}

#[test]
fn a_digest_mismatch_shows_a_notice_and_the_run_plays_and_can_be_shared() {
    let route = "/lab/raft?seed=42&f=k1@1000~2s_stop&d=0123456789abcdef";
    let mut player = Player::open(route, STILL);
    player.expect_toast("another version");

    player.go(Move::Step);
    player.send(PlaybackMsg::Toggle);
    player.play_to_end();
    assert_eq!(player.crashed_nodes(0), ["n1"]);

    let link = Link::of_script(&player.session().shared(), Some(player.session().position()));
    assert_eq!(link.digest, Some(player.session().digest()));

    let other = Player::open(link.hash().trim_start_matches('#'), STILL);
    assert_eq!(other.controller.toast(), None);
}

#[test]
fn a_long_run_reports_a_digest_mismatch_when_playback_ends() {
    let route = "/lab/breaker?seed=1&rate=1000&threads=100&f=e@15000&d=0123456789abcdef";
    let mut player = Player::open(route, STILL);
    player.send(PlaybackMsg::SetSpeed(SPEEDS.len() - 1));
    player.send(PlaybackMsg::Toggle);
    player.frame_after(FRAME_MS);
    assert_eq!(player.controller.toast(), None, "only a short run is checked on opening");

    player.play_to_end();
    player.expect_toast("another version");
}
