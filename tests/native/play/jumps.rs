//! A jump (a long seek) records steps without their text. These tests check that a jump still gives the same results as
//! running one step at a time.

use faultline::labs::{ALL, Setup};
use faultline::play::{Mark, Script, Session};
use faultline::sim::Step;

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
            (1..=end).for_each(|position| stepped.seek_far(position));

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
        let (step, outline) = (full.step().unwrap(), outlined.step_outline().unwrap());
        assert_eq!(Mark::of(&outline), Mark::of(&step));
        assert!(has_text(&step) && !has_text(&outline), "{step:?}");
    }
}
