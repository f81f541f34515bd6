//! Actions, undo, and the runs that they save.

use faultline_controller::{Edit, Selection, SelectionMsg};
use faultline_play::RunId;
use faultline_play::analysis::compare::Move;
use faultline_sim::Input;
use faultline_sim::view::DeliveryOutcome;

use super::player::{Player, RAFT_AFTER_ELECTION, STILL};

#[test]
fn undo_takes_back_the_last_fault_and_saves_the_run_that_has_it() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.act("crash n1");
    assert_eq!(player.crashed_nodes(0), ["n1"]);

    player.send(Edit::Undo);
    assert!(player.crashed_nodes(0).is_empty());

    let saved = player.expect_toast("still has it").return_to_run.unwrap();
    player.send(Edit::SwitchRun(saved));
    assert_eq!(player.actions(), ["crash n1"]);
}

#[test]
fn an_action_after_a_rewind_saves_the_earlier_run() {
    let mut player = Player::open(RAFT_AFTER_ELECTION, STILL);
    player.crash_and_advance("n4");
    player.go(Move::Back);

    player.act("crash n1");
    assert_eq!(player.expect_toast("earlier run is saved").return_to_run, Some(RunId(0)));
    assert_eq!(player.session().run_id(), RunId(1));

    player.send(Edit::SwitchRun(RunId(0)));
    assert_eq!(player.actions(), ["crash n4"]);
    assert_eq!(player.crashed_nodes(0), ["n4"]);

    player.send(Edit::SwitchRun(RunId(1)));
    assert_eq!(player.actions(), ["crash n4", "crash n1"]);
}

#[test]
fn a_selected_message_can_be_dropped() {
    let mut player = Player::open(RAFT_AFTER_ELECTION, STILL);
    player.go(Move::NextMessage);
    let id = player.controller.display(0).scene.messages[0].message.id;
    player.send(SelectionMsg::Select(Selection::Message(id)));

    player.send(Edit::ApplyInputs(vec![Input::Drop(id)]));

    let flights = player.controller.display(0).scene.messages.iter();
    let dropped = flights.filter(|it| it.fate == DeliveryOutcome::Dropped).map(|it| it.message.id);
    assert_eq!(dropped.into_iter().collect::<Vec<_>>(), [id]);
    assert_eq!(player.controller.selection().selection, Selection::Message(id));
}

#[test]
fn undo_returns_to_the_step_of_the_action_among_simultaneous_events() {
    // All five nodes start at the same instant.
    let mut player = Player::open("/lab/raft?seed=1&at=2", STILL);
    player.act("crash n1");
    player.send(Edit::Undo);
    assert_eq!(player.session().position(), 2);
}
