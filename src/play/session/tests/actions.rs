//! Tests of actions in the present and the past, and of the runs that they fork.

use crate::testing::{ms, parse_ring_script};
use crate::{ChipEdit, RunId};
use faultline_sim::{Input, Span, Time};

use super::{assert_reproducible, new_session, position_and_clock, server};

#[test]
fn action_after_a_rewind_forks_and_preserves_the_original_run() {
    let mut session = new_session();
    session.play_for(Span::from_secs(2), 10_000);
    let old_end = session.end();
    let old_digest = session.digest();
    session.seek_time(ms(800));
    let at = position_and_clock(&session);
    let acted = session.act(Input::Crash(server(1))).unwrap();
    let tabs = session.runs();
    assert_eq!((tabs.len(), acted.kept), (2, Some(tabs[0].id)));
    assert_eq!((tabs[0].name.as_str(), tabs[1].name.as_str()), ("First run", "Second run"));
    assert_eq!(tabs[1].origin.as_ref().unwrap().what, "crash n1");
    assert_eq!(session.end().0, at.0 + 1, "the later steps are discarded");

    assert!(session.switch_run(tabs[0].id));
    assert_eq!((position_and_clock(&session), session.end()), (at, old_end));
    session.seek_step(old_end.0);
    assert_eq!(session.digest(), old_digest);
    assert!(session.switch_run(tabs[1].id) && !session.switch_run(RunId(99)));
    assert_eq!(session.scene().nodes[0].condition.word(), "down");
}

#[test]
fn eviction_keeps_the_current_run_and_at_least_four_runs() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    for round in 0..20 {
        session.seek_time(ms(500));
        session.act(Input::Command(server(1), format!("add {round}"))).unwrap();
        session.play_for(Span::from_secs(1), 10_000);
        assert!(session.runs().len() >= 4.min(round + 2));
        assert!(session.runs().iter().filter(|tab| tab.current).count() == 1);
    }

    assert_eq!(session.runs().last().unwrap().name, "Run 21");
}

#[test]
fn a_rejected_action_changes_nothing() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    session.seek_time(ms(500));

    let at = position_and_clock(&session);
    let digest = session.digest();
    for input in [
        Input::Restart(server(1)),
        Input::Crash(server(9)),
        Input::Set("nodes".into(), 4),
        Input::Command(server(1), "fly".into()),
        Input::Command(server(1), "add #1".into()),
        Input::FireTimer(server(1), "two words".into()),
    ] {
        assert!(session.act(input).is_err());
    }

    assert!(session.act_from_text("stop").is_err() && session.act_from_text("").is_err());
    assert_eq!(
        (position_and_clock(&session), session.digest(), session.runs().len()),
        (at, digest, 1)
    );
}

#[test]
fn check_input_predicts_a_rejection_without_side_effects() {
    let mut session = new_session();
    session.play_for(Span::from_ms(500), 10_000);
    session.act(Input::Crash(server(1))).unwrap();
    let at = position_and_clock(&session);
    let digest = session.digest();
    let refused = session.check_input(&Input::Crash(server(1))).unwrap_err();
    assert_eq!(refused.to_string(), "n1 is already down");
    assert_eq!(session.check_input(&Input::Crash(server(2))), Ok(()));
    assert_eq!((position_and_clock(&session), session.digest()), (at, digest), "nothing was done");
}

#[test]
fn action_can_target_a_node_by_selector() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    let first = session.find("first").unwrap();
    let acted = session.act_from_text("crash first").unwrap();
    assert_eq!(acted.step.node, Some(first));
}

#[test]
fn deleting_a_fault_replays_the_remaining_actions() {
    let mut session = new_session();
    session.play_for(Span::from_ms(500), 10_000);
    session.act(Input::Crash(server(1))).unwrap();
    session.play_for(Span::from_ms(500), 10_000);
    session.act(Input::Command(server(2), "add 5".into())).unwrap();
    session.play_for(Span::from_ms(300), 10_000);
    session.act(Input::Restart(server(1))).unwrap();
    session.play_for(Span::from_ms(200), 10_000);

    let changed = session.edit_chip(0, &ChipEdit::Delete).unwrap();
    let why = ("restart n1".to_string(), "n1 is not down".to_string());
    assert_eq!(changed.refused, [why]);
    assert_eq!(session.clock(), ms(1_500));

    let inputs: Vec<String> = session.inputs().map(|r| r.input.to_string()).collect();
    assert_eq!(inputs, ["command n2 add 5"]);
    assert!(session.scene().faults.is_empty());
    assert_eq!(session.runs().len(), 2);
}

#[test]
fn switching_back_to_a_run_restores_the_playback_position() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    let (position, end) = position_and_clock(&session);
    session.seek_step(position / 2);

    let fork = session.act(Input::Crash(server(1))).unwrap();
    let first = fork.kept.unwrap();
    let second = session.runs()[1].id;
    session.switch_run(first);
    session.seek_time(end);
    session.step_back();
    session.seek_time(Time(end.0 - 1));

    let left = position_and_clock(&session);
    session.switch_run(second);
    session.switch_run(first);
    assert_eq!(position_and_clock(&session), left);
}

#[test]
fn action_after_a_seek_is_applied_at_the_seek_time() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    let (position, end) = position_and_clock(&session);
    session.step_back();
    session.seek_time(Time(end.0 - 1));
    let acted = session.act(Input::Crash(server(1))).unwrap();
    assert_eq!((acted.step.index, acted.step.time), (position, Time(end.0 - 1)));
    assert_eq!(session.end(), (position + 1, Time(end.0 - 1)));
    assert_reproducible(&session);
}

#[test]
fn opening_a_run_preserves_existing_runs_and_can_be_undone() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    session.act(Input::Crash(server(1))).unwrap();
    session.play_for(Span::from_secs(1), 10_000);
    session.seek_time(ms(1_500));

    let there = position_and_clock(&session);
    let old = session.script();
    let text = "lab ring seed=9\n0.300s crash n2\n1s stop\n";
    let before = session.open_run(&parse_ring_script(text).unwrap(), "found".into()).unwrap();
    assert_eq!((position_and_clock(&session), session.setup().seed), ((0, Time::ZERO), 9));

    session.follow_script(10_000);
    assert_eq!(
        session.inputs().next().map(|made| made.input.clone()),
        Some(Input::Crash(server(2)))
    );
    assert_reproducible(&session);

    let opened = session.run_id();
    // The old run is unchanged, and resumes at the position where it was left.
    session.switch_run(before);
    assert_eq!((position_and_clock(&session), session.script()), (there, old));

    session.switch_run(opened);
    session.undo().unwrap();
    assert_eq!((session.run_id(), session.runs().len()), (before, 2));
    session.redo().unwrap();
    assert_eq!(session.run_id(), opened);
}
