//! A jump (a long seek) records steps without their text. These tests check that a jump still gives the same results as
//! running one step at a time.

use faultline::labs::ALL;
use faultline_kit::Setup;
use faultline_play::{Script, Session, StepMark};
use faultline_sim::{Step, Time};

/// Length of a jump in steps. Most of these steps are recorded without text.
const JUMP_STEPS: u64 = 1_500;

#[test]
fn a_jump_gives_the_same_marks_and_steps_as_single_steps() {
    for lab in ALL {
        for scenario in lab.scenarios.iter().take(2) {
            let script: Script = scenario.script.parse().unwrap();
            let mut jumped = Session::play_script(&script).unwrap();
            jumped.seek_far(JUMP_STEPS);
            let end = jumped.position();
            let mut stepped = Session::play_script(&script).unwrap();
            for position in 1..=end {
                stepped.seek_far(position);
                // Reading each step makes the session record the next one with its text.
                stepped.step_at(position - 1);
            }

            let name = format!("{}/{}", lab.id, scenario.id);
            assert_eq!(jumped.digest(), stepped.digest(), "{name}");
            assert!(jumped.marks().range(0..end).eq(stepped.marks().range(0..end)), "{name}");
            assert!(jumped.steps(0..end) == stepped.steps(0..end), "{name}");
        }
    }
}

#[test]
fn an_outline_has_the_mark_of_the_full_record_and_no_text() {
    let has_text =
        |step: &Step| !(step.fired.is_empty() && step.sent.is_empty() && step.timers.is_empty());
    let mut full = Setup::new(&faultline::labs::raft::LAB, 1).start().unwrap();
    let mut outlined = full.snapshot();
    for _ in 0..200 {
        let step = full.step().unwrap();
        let outline = outlined.step_outline().unwrap();
        assert_eq!(StepMark::of(&outline), StepMark::of(&step));
        assert!(has_text(&step) && !has_text(&outline), "{step:?}");
    }
}

#[test]
fn playback_formats_text_only_while_it_is_read() {
    let mut session = Session::new(Setup::new(&faultline::labs::raft::LAB, 1)).unwrap();
    let formatted = |session: &mut Session, steps: std::ops::Range<u64>| {
        session.seek_step(steps.end);
        session.outlines(steps).iter().filter(|step| !step.fired.is_empty()).count()
    };
    assert_eq!(formatted(&mut session, 0..100), 0);

    let flows = |steps: Vec<_>| faultline_diagrams::streams(&steps, Time::ZERO, Time(1_000_000));
    let from_outlines = flows(session.outlines(0..100));
    assert!(!from_outlines.is_empty() && from_outlines == flows(session.steps(0..100)));
    assert!(formatted(&mut session, 100..120) > 10);
    assert_eq!(formatted(&mut session, 900..1_000), 0);
}

#[test]
fn the_next_firing_is_found_in_the_future_and_the_past_without_moving() {
    let script: Script = "lab bully seed=1\n2s crash n5".parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    let find = |session: &Session| session.next_firing(&|rule, _| rule == "suspect_leader");
    let (step, time) = find(&session).unwrap();
    assert_eq!(session.end().0, 0);

    session.seek_time(Time(9_000_000));
    assert!(find(&session).is_err());
    let record = session.step_at(step).unwrap();
    assert_eq!((record.fired[0].rule, record.time), ("suspect_leader", time));
    assert_eq!(session.deciding_lines(step).len(), record.fired.len());
    session.seek_step(0);
    assert_eq!(find(&session), Ok((step, time)));
}

#[test]
fn a_decision_is_found_by_the_line_that_made_it_and_by_the_line_that_reported_it() {
    let session =
        Session::play_script(&"lab breaker seed=1\n1s crash s1".parse().unwrap()).unwrap();
    let [decided, reported, neither] = ["mod.rs", "guard.rs", "node.rs"].map(|file| {
        session.next_firing(&|rule, at| rule == "half_open" && at.file().ends_with(file)).ok()
    });
    assert!(decided.is_some() && reported == decided && neither.is_none());
}
