//! Edits of past actions, through their markers.

use faultline_controller::MarkerMsg;
use faultline_play::ChipEdit;
use faultline_sim::{Span, Time};

use super::player::{Player, RAFT_AFTER_ELECTION, STILL};

fn open_run_with_crashed_leader() -> Player {
    let mut player = Player::open(RAFT_AFTER_ELECTION, STILL);
    player.crash_and_advance("n4");
    player
}

#[test]
fn dragging_a_marker_stops_at_time_zero() {
    let mut player = open_run_with_crashed_leader();

    player.send(MarkerMsg::Press(0, 300));
    player.send(MarkerMsg::Drag(-4_000, 1_000.0));
    player.send(MarkerMsg::Release);

    assert_eq!(player.session().chips()[0].time, Time::ZERO);
    assert_eq!(player.session().runs().len(), 2, "the earlier run is kept");
}

#[test]
fn repeated_moves_of_a_marker_keep_the_clock_and_save_only_one_run() {
    let mut player = open_run_with_crashed_leader();
    let clock = player.clock();
    let time = player.session().chips()[0].time;
    let increment_us = player.controller.playback().pace.diagram_span().us() / 40;

    for _ in 0..3 {
        player.send(MarkerMsg::Move(0, 1));
    }

    assert_eq!(player.session().chips()[0].time, time + Span(3 * increment_us));
    assert_eq!(player.clock(), clock);
    assert_eq!(player.session().runs().len(), 2);
}

#[test]
fn the_marker_of_an_invalidated_action_has_the_reason() {
    let mut player = open_run_with_crashed_leader();
    player.act("restart n4");

    player.send(MarkerMsg::Change(0, ChipEdit::Delete));

    assert_eq!(player.actions(), ["restart n4"]);
    assert_eq!(player.session().chips()[0].refused.as_deref(), Some("n4 is not down"));
}
