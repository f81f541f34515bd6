//! The playback and editing controls behave the same for a single run and for a comparison of several runs.

use faultline::labs::raft;
use faultline_kit::Setup;
use faultline_play::Session;
use faultline_play::analysis::compare::{ComparisonRequest, *};
use faultline_sim::{Input, NodeId, Span, Time};

fn raft_session() -> Session {
    let mut session = Session::new(Setup::new(&raft::LAB, 1)).unwrap();
    session.seek_time(Time(500_000));
    session
}

fn comparison_of_two_seeds() -> Runs {
    let script = raft_session().script();
    let mut other = script.setup.clone();
    other.seed = 2;
    let request = ComparisonRequest::of_setups(&script, &[script.setup.clone(), other]);
    let mut runs = Runs::new(request.kind, &request.parts).unwrap();
    while !runs.prepare(10_000) {}
    runs
}

/// Asserts the behaviour of the controls, which must be the same for one run and for several.
fn assert_controls_work(mut runs: Runs) {
    runs.go(Move::Step, None);
    let begin = (runs.sides()[0].session().position(), runs.clock());
    let crash = Input::Crash(NodeId::new('n', 1));
    let restart = Input::Restart(NodeId::new('n', 1));
    assert!(!runs.act(0, std::slice::from_ref(&crash)).is_refused());
    assert!(runs.act(0, std::slice::from_ref(&crash)).is_refused(), "it is already down");
    let crashed = runs.clock();
    runs.play_for(Span::from_ms(100), 10_000);
    assert!(!runs.act(0, std::slice::from_ref(&restart)).is_refused());
    // Play on, so that the restart is not the current step.
    runs.play_for(Span::from_ms(100), 10_000);

    let mut changes = Vec::new();
    while runs.clock() > crashed {
        runs.go(Move::LastChange, None);
        changes.push(runs.clock());
    }
    assert!(changes.len() > 1 && changes.is_sorted_by(|one, next| one >= next), "{changes:?}");
    for change in changes.iter().rev().skip(1) {
        runs.go(Move::NextChange, None);
        assert_eq!(runs.clock(), *change, "stepping forward and back visits the same changes");
    }

    let made = |runs: &Runs, input: &Input| {
        runs.sides().iter().all(|side| side.session().inputs().any(|made| made.input == *input))
    };
    runs.go_to(Time(u64::MAX));
    assert!(made(&runs, &restart) && runs.can_undo() && !runs.can_redo());
    assert!(runs.undo_edit().is_ok() && !made(&runs, &restart));
    assert!(runs.can_redo() && runs.redo_edit().is_ok() && made(&runs, &restart));
    runs.begin_again(begin);
    assert!(!made(&runs, &crash));
    assert_eq!(runs.clock(), begin.1);
}

#[test]
fn playback_controls_work_for_single_and_compared_runs() {
    assert_controls_work(Runs::of_one(raft_session()));
    assert_controls_work(comparison_of_two_seeds());
}

#[test]
fn action_after_rewinding_forks_a_single_run() {
    let mut runs = Runs::of_one(raft_session());
    runs.go(Move::Back, None);
    let acted = runs.act(0, &[Input::Crash(NodeId::new('n', 1))]);
    assert!(acted.changed_past);
    assert_eq!(runs.sides()[0].session().runs().len(), 2);
}
