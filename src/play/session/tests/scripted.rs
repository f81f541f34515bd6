//! Tests of sessions that follow a script.

use crate::testing::{ms, parse_ring_script};
use crate::{ExpectationResult, Halt, Limits, STEPS_PER_MOVE_MAX, Session, watch_script};
use faultline_sim::{Cause, Input, Span};

use super::{new_session, position_and_clock, server};

#[test]
fn scripted_session_matches_non_interactive_playback() {
    let scenario = parse_ring_script(
        "lab ring seed=5\n500ms crash n2\nevery sent Hi n1 *: drop it\n+300ms restart n2\n2s stop\n",
    )
    .unwrap();

    let mut inputs = Vec::new();
    let alone = watch_script(&scenario, Limits::default(), &mut |step, _| {
        if let Cause::Input { input, .. } = &step.cause {
            inputs.push((step.index, input.clone()));
        }
    })
    .unwrap();

    let mut session = Session::play_script(&scenario).unwrap();
    let moved = session.play_for(Span::from_secs(60), 10_000);
    assert_eq!((moved.halt, position_and_clock(&session)), (Halt::Stop, (alone.steps, alone.time)));
    assert_eq!(session.digest(), alone.digest);

    let scripted = session.inputs().filter(|recorded| recorded.is_scripted());
    assert!(scripted.map(|r| (r.step, r.input.clone())).eq(inputs.iter().cloned()));
    assert!(inputs.len() > 10, "{inputs:?}");
    session.play_for(Span::from_secs(1), 10_000);
    assert_eq!(session.clock(), ms(3_000), "the learner may continue");
}

#[test]
fn replay_of_a_recording_halts_at_the_stop_action() {
    let mut first = new_session();
    first.play_for(Span::from_ms(700), 10_000);
    first.act(Input::Crash(server(2))).unwrap();
    first.play_for(Span::from_ms(900), 10_000);

    let mut second = Session::play_script(&first.script()).unwrap();
    assert_eq!(second.follow_script(10).halt, Halt::Busy);
    assert_eq!(second.follow_script(10_000).halt, Halt::Stop);
    assert_eq!(
        (position_and_clock(&second), second.digest()),
        (position_and_clock(&first), first.digest())
    );
    assert_eq!(second.problems().count(), 0);
    assert_eq!(second.follow_script(10).halt, Halt::There, "nothing is left to follow");
    assert_eq!(second.script(), first.script());
}

#[test]
fn seek_far_continues_past_the_end_of_the_script() {
    let scenario = parse_ring_script("lab ring greet_ms=1\n500ms crash n2\n700ms stop\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    let far = STEPS_PER_MOVE_MAX + 10_000;
    session.seek_far(far);
    assert_eq!(session.position(), far);
}

#[test]
fn scenario_without_a_stop_action_halts_at_the_last_line() {
    let scenario = parse_ring_script("lab ring\n500ms crash n2\n+100ms restart n2\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    assert_eq!(session.follow_script(10_000).halt, Halt::There);
    assert_eq!(session.clock(), ms(600));
}

#[test]
fn undo_preserves_the_clock_past_the_end_of_the_script() {
    let scenario = parse_ring_script("lab ring\n500ms crash n2\n700ms stop\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    session.follow_script(10_000);
    session.play_for(Span::from_ms(300), 10_000);
    session.act(Input::Command(server(1), "add 1".into())).unwrap();

    let undone = session.undo().unwrap();
    assert_eq!((session.clock(), undone.what), (ms(1_000), "command n1 add 1".into()));
    let undone = session.undo().unwrap();
    assert_eq!((session.clock(), undone.refused), (ms(1_000), Vec::new()));
    assert_eq!(session.inputs().count(), 0);
}

#[test]
fn script_continues_after_a_rewind_and_a_manual_action() {
    let scenario =
        parse_ring_script("lab ring\n500ms crash n2\n1s restart n2\n1.5s crash n3\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    session.seek_time(ms(2_000));
    session.seek_time(ms(700));
    session.act(Input::Crash(server(1))).unwrap();
    session.seek_time(ms(2_000));
    let inputs: Vec<String> = session.inputs().map(|r| r.input.to_string()).collect();
    assert_eq!(inputs, ["crash n2", "crash n1", "restart n2", "crash n3"]);
}

#[test]
fn undoing_a_scripted_fault_keeps_the_other_script_lines() {
    let scenario =
        parse_ring_script("lab ring\n500ms crash n2\n+100ms cut n1 n3\n1s restart n2\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    session.seek_time(ms(2_000));
    assert_eq!(session.undo().unwrap().what, "cut n1 n3");

    let inputs: Vec<String> = session.inputs().map(|r| r.input.to_string()).collect();
    assert_eq!(inputs, ["crash n2", "restart n2"]);
    session.undo().unwrap();
    let problems: Vec<String> = session.problems().map(|p| p.message.clone()).collect();
    assert_eq!(problems, ["`restart n2` was refused: n2 is not down"]);
}

#[test]
fn count_of_met_expectations_updates_during_playback() {
    let text = "lab ring\n100ms expect not warm\n500ms crash n2\n600ms expect warm\n2s stop\n";
    let mut session = Session::play_script(&parse_ring_script(text).unwrap()).unwrap();
    assert_eq!(session.expectations(), (0, 2), "nothing has happened yet");

    session.seek_time(ms(200));
    assert_eq!(session.expectations(), (1, 2));
    session.follow_script(10_000);
    assert_eq!(session.problems().count(), 1, "n2 is down, so not all are warm");
    assert_eq!(session.expectations(), (1, 2));

    let tried =
        [ExpectationResult { line: 2, met: true }, ExpectationResult { line: 4, met: false }];
    assert_eq!(session.tried(), tried, "each with its line");
    assert_eq!(session.tried_here(), tried);
    session.seek_time(ms(599));
    assert_eq!((session.tried(), session.tried_here()), (tried.to_vec(), tried[..1].to_vec()));
}

#[test]
fn digest_mismatch_is_ignored_after_a_learner_action() {
    let record =
        parse_ring_script("lab ring\n500ms crash n2\n1s stop\ndigest 0123456789abcdef\n").unwrap();
    let mut session = Session::play_script(&record).unwrap();
    session.seek_time(ms(800));
    assert!(!session.has_digest_mismatch(), "a mismatch is only known at the end");

    session.follow_script(10_000);
    assert!(session.has_digest_mismatch());
    let mut session = Session::play_script(&record).unwrap();
    session.seek_time(ms(800));
    session.act(Input::Crash(server(1))).unwrap();
    session.follow_script(10_000);
    assert!(!session.has_digest_mismatch(), "the learner changed the run");
}
