//! Tests of the script bar's editing operations, using the test lab.

use std::rc::Rc;

use faultline_kit::Setup;
use faultline_sim::{Input, InputError, NodeId, Span, Time};

use crate::testing::{RING, ms, parse_ring_script};
use crate::{ChipEdit, REPLAY_MAX, Session};

fn server(number: u8) -> NodeId {
    NodeId::server(number)
}

/// Returns a one-second run in which n1 crashes at 200 ms and restarts at 600 ms.
fn crash_and_restart_session() -> Session {
    let mut session = Session::new(Setup::new(&RING, 1)).unwrap();
    session.seek_time(ms(200));
    session.act(Input::Crash(server(1))).unwrap();
    session.seek_time(ms(600));
    session.act(Input::Restart(server(1))).unwrap();
    session.seek_time(ms(1_000));
    session
}

fn change_edit(time: Time, words: &str) -> ChipEdit {
    ChipEdit::Change { time, words: words.into() }
}

/// Returns the script bar's chips (one per action) as text, with rejected actions in brackets.
fn chips_text(session: &Session) -> Vec<String> {
    let chips = session.chips().into_iter();
    let words = chips.map(|chip| match chip.refused {
        None => format!("{} @ {}", chip.words, chip.time.to_script()),
        Some(_) => format!("[{} @ {}]", chip.words, chip.time.to_script()),
    });
    words.collect()
}

#[test]
fn every_action_appears_as_a_chip_in_the_script_bar() {
    assert_eq!(
        chips_text(&crash_and_restart_session()),
        ["crash n1 @ 0.200s", "restart n1 @ 0.600s"]
    );
}

#[test]
fn moving_a_chip_replays_the_run_up_to_the_same_time() {
    let mut session = crash_and_restart_session();
    let before = session.digest();
    let first = session.runs()[0].id;
    let changed = session.edit_chip(0, &change_edit(ms(400), "crash n1")).unwrap();
    assert_eq!((changed.kept, changed.chip), (first, Some(0)));
    assert_eq!(chips_text(&session), ["crash n1 @ 0.400s", "restart n1 @ 0.600s"]);
    assert_eq!(session.clock(), ms(1_000));
    assert_ne!(session.digest(), before);
    assert!(session.switch_run(first));
    assert_eq!(session.digest(), before, "the old future is kept");
}

#[test]
fn an_edit_replays_a_bounded_number_of_steps() {
    let mut setup = Setup::new(&RING, 1);
    setup.set_param("greet_ms", 1).unwrap();
    let mut session = Session::new(setup).unwrap();
    session.seek_time(ms(1));
    session.act_from_text("command n1 add 1").unwrap();

    // A run of this length is below the replay limit, so an edit must replay the whole run.
    session.seek_far(100_000);
    let present = session.clock();
    session.undo().unwrap();
    assert_eq!((session.clock(), session.inputs().count()), (present, 0));
    session.redo().unwrap();

    session.seek_far(REPLAY_MAX + 10_000);
    let late = session.clock();
    session.act_from_text("command n2 add 1").unwrap();
    let changed = session.edit_chip(0, &ChipEdit::Delete).unwrap();
    assert_eq!(changed.refused.len(), 1, "it is kept for later: {:?}", changed.refused);
    assert!(session.clock() < late);
    // Events due at the time where the replay stops are also processed.
    assert!((REPLAY_MAX..REPLAY_MAX + 100).contains(&session.position()));

    // The action can be applied once the run has reached the action's time.
    session.seek_far(REPLAY_MAX + 10_000);
    session.edit_chip(0, &change_edit(late, "command n2 add 1")).unwrap();
    assert_eq!(chips_text(&session), [format!("command n2 add 1 @ {}", late.to_script())]);
}

#[test]
fn importing_actions_from_another_run_is_a_single_edit() {
    let mut session = crash_and_restart_session();
    let first = session.run_id();
    let mut other = Session::new(Setup::new(&RING, 1)).unwrap();
    for (at, act) in [(300, "pause n2"), (700, "resume n2")] {
        other.seek_time(ms(at));
        other.act_from_text(act).unwrap();
    }

    let changed = session.add_actions(other.learner_actions()).unwrap();
    assert_eq!((changed.kept, session.runs().len()), (first, 2));
    assert_eq!(
        chips_text(&session),
        ["crash n1 @ 0.200s", "pause n2 @ 0.300s", "restart n1 @ 0.600s", "resume n2 @ 0.700s"]
    );
    session.undo().unwrap();
    assert_eq!(session.run_id(), first);
}

#[test]
fn moving_a_chip_past_others_and_back_restores_the_run() {
    let mut session = crash_and_restart_session();
    session.act(Input::Pause(server(3))).unwrap();
    let digest = session.digest();
    session.edit_chip(2, &change_edit(ms(100), "pause n3")).unwrap();
    let moved = ["pause n3 @ 0.100s", "crash n1 @ 0.200s", "restart n1 @ 0.600s"];
    assert_eq!(chips_text(&session), moved);
    session.edit_chip(0, &change_edit(ms(1_000), "pause n3")).unwrap();
    assert_eq!(session.digest(), digest, "the same actions at the same times give the same run");
}

#[test]
fn editing_chip_text_changes_the_action() {
    let mut session = crash_and_restart_session();
    session.edit_chip(0, &change_edit(ms(200), "crash n2")).unwrap();
    assert_eq!(chips_text(&session), ["crash n2 @ 0.200s", "[restart n1 @ 0.600s]"]);
    session.edit_chip(1, &change_edit(ms(600), "restart n2")).unwrap();
    assert_eq!(chips_text(&session), ["crash n2 @ 0.200s", "restart n2 @ 0.600s"]);
}

#[test]
fn rejected_action_records_the_reason_and_is_retried_after_an_edit() {
    let mut session = crash_and_restart_session();
    let changed = session.edit_chip(0, &change_edit(ms(700), "crash n1")).unwrap();
    assert_eq!(changed.refused, [("restart n1".to_string(), "n1 is not down".to_string())]);
    assert_eq!(chips_text(&session), ["[restart n1 @ 0.600s]", "crash n1 @ 0.700s"]);
    assert_eq!(session.chips()[0].refused.as_deref(), Some("n1 is not down"));
    session.edit_chip(1, &change_edit(ms(300), "crash n1")).unwrap();
    assert_eq!(chips_text(&session), ["crash n1 @ 0.300s", "restart n1 @ 0.600s"]);
}

#[test]
fn invalid_chip_text_leaves_the_session_unchanged() {
    let mut session = crash_and_restart_session();
    let before = (chips_text(&session), session.digest(), session.runs().len());
    for words in ["crash", "explode n1", "expect warm", "stop"] {
        assert!(session.edit_chip(0, &change_edit(ms(200), words)).is_err(), "{words}");
        assert!(session.add_chip(ms(100), words).is_err(), "{words}");
    }
    assert!(session.edit_chip(7, &ChipEdit::Delete).is_err());
    assert_eq!((chips_text(&session), session.digest(), session.runs().len()), before);
}

#[test]
fn repeated_chip_moves_are_merged_into_a_single_undo_step() {
    let mut session = crash_and_restart_session();
    for time in [250, 300, 350] {
        session.edit_chip(0, &change_edit(ms(time), "crash n1")).unwrap();
    }
    assert_eq!(session.runs().len(), 2);
    assert_eq!(session.runs()[1].origin.as_ref().unwrap().from, session.runs()[0].id);
    session.undo().unwrap();
    assert_eq!(chips_text(&session), ["crash n1 @ 0.200s", "restart n1 @ 0.600s"]);
}

#[test]
fn undo_and_redo_cover_both_edits_and_actions() {
    let mut session = crash_and_restart_session();
    session.edit_chip(0, &change_edit(ms(300), "crash n1")).unwrap();
    session.act(Input::Pause(server(2))).unwrap();

    let all = (chips_text(&session), session.digest());
    assert_eq!(session.undo().unwrap().what, "pause n2");
    assert_eq!(chips_text(&session), ["crash n1 @ 0.300s", "restart n1 @ 0.600s"]);

    session.undo().unwrap();
    assert_eq!(chips_text(&session), ["crash n1 @ 0.200s", "restart n1 @ 0.600s"]);
    session.redo().unwrap();
    assert_eq!(chips_text(&session), ["crash n1 @ 0.300s", "restart n1 @ 0.600s"]);

    session.redo().unwrap();
    assert_eq!((chips_text(&session), session.digest()), all);
    assert!(!session.can_redo() && session.redo().is_err());
}

#[test]
fn undo_restores_a_deleted_chip() {
    let mut session = crash_and_restart_session();
    session.edit_chip(1, &ChipEdit::Delete).unwrap();
    assert_eq!(chips_text(&session), ["crash n1 @ 0.200s"]);
    session.undo().unwrap();
    assert_eq!(chips_text(&session).len(), 2);
    assert_eq!(session.clock(), ms(1_000));
}

#[test]
fn undo_restores_a_chip_moved_into_the_future() {
    let mut session = crash_and_restart_session();
    session.seek_time(ms(300));
    session.edit_chip(0, &change_edit(ms(500), "crash n1")).unwrap();
    assert!(session.chips()[0].ahead);
    session.undo().unwrap();
    assert_eq!(session.chips()[0].time, ms(200));
}

#[test]
fn every_action_can_be_undone_in_turn() {
    let mut session = crash_and_restart_session();
    while session.can_undo() {
        session.undo().unwrap();
    }
    assert_eq!(chips_text(&session), Vec::<String>::new());
    assert!(session.undo().is_err());
}

#[test]
fn inputs_of_one_action_are_undone_together() {
    let mut session = crash_and_restart_session();
    let first = session.run_id();
    session.act(Input::Pause(server(2))).unwrap();
    session.act(Input::Cut(server(1), server(3))).unwrap();
    session.act_too(Input::Cut(server(3), server(1))).unwrap();

    let all = chips_text(&session);
    assert_eq!(all.len(), 5, "each action has a chip: {all:?}");
    assert_eq!(session.undo().unwrap().what, "cut n1 n3, cut n3 n1");
    assert_eq!(chips_text(&session), all[..3]);

    session.redo().unwrap();
    assert_eq!((chips_text(&session), session.run_id()), (all, first));

    // Acting in the past forks the run. Undo restores the old run, including its future.
    session.seek_time(ms(800));
    session.act(Input::Cut(server(1), server(2))).unwrap();
    session.act_too(Input::Cut(server(2), server(1))).unwrap();
    assert_eq!(session.undo().unwrap().what, "cut n1 n2, cut n2 n1");
    assert_eq!((session.run_id(), session.end().1), (first, ms(1_000)));
}

#[test]
fn a_new_action_clears_the_redo_stack() {
    let mut session = crash_and_restart_session();
    session.undo().unwrap();
    assert!(session.can_redo());
    session.act(Input::Crash(server(2))).unwrap();
    assert!(!session.can_redo());
}

#[test]
fn clearing_faults_keeps_other_actions() {
    let mut session = crash_and_restart_session();
    session.act(Input::Command(server(2), "add 5".into())).unwrap();
    session.clear_faults().unwrap();
    assert_eq!(chips_text(&session), ["[restart n1 @ 0.600s]", "command n2 add 5 @ 1.000s"]);
    assert!(session.scene().faults.is_empty());
    assert!(session.clear_faults().is_err(), "no fault is left");
}

#[test]
fn an_edited_script_line_becomes_a_learner_action() {
    let scenario = parse_ring_script("lab ring\n500ms crash n2\n+300ms restart n2\n").unwrap();
    for time in [300, 500, 600] {
        let mut session = Session::play_script(&scenario).unwrap();
        session.seek_time(ms(1_500));
        session.edit_chip(0, &change_edit(ms(time), "crash n2")).unwrap();
        let crash = format!("crash n2 @ {}", ms(time).to_script());
        assert_eq!(chips_text(&session), [crash, "restart n2 @ 0.800s".to_string()]);
        let by_script: Vec<bool> = session.chips().iter().map(|chip| chip.scripted).collect();
        assert_eq!(by_script, [false, true]);
    }
}

#[test]
fn a_script_line_invalidated_by_an_edit_becomes_a_rejected_chip() {
    let scenario = parse_ring_script("lab ring\n500ms crash n2\n+300ms restart n2\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    session.seek_time(ms(1_500));
    session.edit_chip(0, &ChipEdit::Delete).unwrap();
    assert_eq!(chips_text(&session), ["[restart n2 @ 0.800s]"]);
    session.edit_chip(0, &change_edit(ms(800), "crash n3")).unwrap();
    assert_eq!(chips_text(&session), ["crash n3 @ 0.800s"]);
}

#[test]
fn action_on_a_message_targets_the_same_message_after_an_edit() {
    let mut session = Session::new(Setup::new(&RING, 1)).unwrap();
    session.seek_time(ms(50));
    session.act(Input::Slow(server(3), Span::from_ms(5))).unwrap();
    session.seek_time(ms(150));

    let flying = |session: &Session| {
        let from_two = |flight: &&faultline_sim::view::Flight| flight.message.from == server(2);
        session.scene().messages.iter().find(from_two).map(|flight| flight.message.clone())
    };
    while flying(&session).is_none() {
        session.step();
    }

    let message = flying(&session).unwrap();
    session.act(Input::Drop(message.id)).unwrap();
    session.seek_time(session.clock() + Span::from_ms(300));
    session.edit_chip(0, &change_edit(ms(50), "fire n1 greet")).unwrap();

    let last = session.chips().pop().unwrap();
    assert_eq!(last.refused, None, "{last:?}");
    let step = session.step_at(last.step.unwrap()).unwrap();
    let faultline_sim::Cause::Input { message: Some(now), .. } = &step.cause else {
        panic!("{step:?}")
    };

    assert_eq!((now.kind, now.from, now.to), (message.kind, message.from, message.to));
    assert_ne!(now.id, message.id, "the extra message shifted the ids");

    // The message does not exist yet at time zero.
    session.edit_chip(session.chips().len() - 1, &change_edit(Time::ZERO, &last.words)).unwrap();
    let why = session.chips().iter().find_map(|chip| chip.refused.clone()).unwrap();
    assert!(why.contains("is in flight at that time"), "{why}");
}

#[test]
fn starting_over_keeps_the_script_and_drops_learner_actions() {
    let scenario = parse_ring_script("lab ring\n500ms crash n2\n").unwrap();
    let mut session = Session::play_script(&scenario).unwrap();
    session.seek_time(ms(200));
    assert_eq!(session.start_over(), None, "there are no actions to discard");

    session.seek_time(ms(300));
    session.act(Input::Pause(server(1))).unwrap();
    session.seek_time(ms(900));

    let kept = session.start_over();
    assert_eq!((kept, session.position()), (Some(session.runs()[0].id), 0));
    session.seek_time(ms(900));
    assert_eq!(chips_text(&session), ["crash n2 @ 0.500s"]);
    session.undo().unwrap();
    assert_eq!(chips_text(&session), ["pause n1 @ 0.300s", "crash n2 @ 0.500s"]);
}

/// Asserts that `change` fails and leaves the session unchanged. Returns the error message.
fn assert_rejected<T>(
    session: &mut Session,
    change: impl FnOnce(&mut Session) -> Result<T, InputError>,
) -> String {
    let before = chips_text(session);
    let runs = session.runs().len();
    let why = change(session).err().expect("the change is rejected").0;
    assert_eq!((chips_text(session), session.runs().len()), (before, runs));
    why
}

/// An operation that modifies a run.
type RunEdit = fn(&mut Session) -> Result<(), InputError>;

#[test]
fn forbidden_actions_cannot_be_performed_edited_or_undone() {
    let follows = parse_ring_script("lab ring\n200ms crash n1\n2s stop\n").unwrap();
    let mut session = Session::play_script(&follows).unwrap();
    session.seek_time(ms(1_000));
    session.forbid(Rc::new(|_| Some("look only".into())));

    let ways: [RunEdit; 8] = [
        |session| session.act(Input::Crash(server(2))).map(drop),
        |session| session.act_from_text("crash first").map(drop),
        |session| session.input_of("crash n2").map(drop),
        |session| session.add_chip(ms(500), "crash first").map(drop),
        |session| session.edit_chip(0, &change_edit(ms(400), "crash n1")).map(drop),
        |session| session.edit_chip(0, &ChipEdit::Delete).map(drop),
        |session| session.undo().map(drop),
        |session| session.permit_chip(0),
    ];

    for way in ways {
        assert_eq!(assert_rejected(&mut session, way), "look only");
    }
}

#[test]
fn editing_a_chip_into_a_forbidden_action_is_rejected() {
    let mut session = crash_and_restart_session();
    session.forbid(Rc::new(|input| match input {
        Input::Cut(..) => Some("no cuts".into()),
        _ => None,
    }));
    let cut = change_edit(ms(200), "cut n1 n2");
    assert_eq!(assert_rejected(&mut session, |session| session.edit_chip(0, &cut)), "no cuts");
    session.edit_chip(0, &change_edit(ms(300), "crash n2")).unwrap();
    assert_eq!(chips_text(&session)[0], "crash n2 @ 0.300s");
}
