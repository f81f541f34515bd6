//! Tests of stepping forward and back between the state changes of a run.

use faultline::labs::raft;
use faultline_kit::Setup;
use faultline_play::Session;
use faultline_sim::Input;

#[test]
fn stepping_back_visits_the_same_changes_as_stepping_forward() {
    let mut session = Session::new(Setup::new(&raft::LAB, 1)).unwrap();
    session.step_to_change();
    let leader = session.find("leader").unwrap_or(session.scene().nodes[0].id);
    session.act(Input::Crash(leader)).unwrap();

    let mut there = vec![session.position()];
    for _ in 0..5 {
        session.step_to_change();
        there.push(session.position());
    }

    for expected in there.into_iter().rev().skip(1) {
        session.back_to_change();
        assert_eq!(session.position(), expected);
    }
}

#[test]
fn stepping_back_from_the_first_change_reaches_the_start() {
    let mut session = Session::new(Setup::new(&raft::LAB, 1)).unwrap();
    session.step_to_change();
    while session.position() > 0 {
        let from = session.position();
        session.back_to_change();
        assert!(session.position() < from);
    }
}
