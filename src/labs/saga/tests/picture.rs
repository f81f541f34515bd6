//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Sign};
use faultline_sim::NodeId;
use faultline_testkit::drawn::Drawn;

use crate::protocol::message::{ANNAS_BANK, BENS_BANK};
use crate::view::{DEBIT, Facts, Progress, Undo};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab saga seed=1 {lines}"))
}

fn debit(lines: &str) -> (Progress, Option<Undo>) {
    let drawn = after(lines);
    let step = &drawn.subject::<Facts>().steps[DEBIT];
    (step.progress, step.undo)
}

#[test]
fn money_does_not_move_while_the_transfer_is_blocked() {
    let destination =
        |fault| after(&format!("; when middle: {fault}; +1ms stop")).subject::<Facts>().destination;
    assert_eq!(destination("crash s4"), Some(BENS_BANK));
    for fault in ["pause o1", "crash s3", "cut o1 s3", "fault s3 refuse"] {
        assert_eq!(destination(fault), None, "{fault}");
    }
}

#[test]
fn a_service_that_will_refuse_its_step_is_marked() {
    assert!(
        after("; 100ms fault s4 refuse; +1ms stop").has_badge(NodeId::new('s', 4), Sign::Fault)
    );
}

#[test]
fn a_refusal_undoes_the_earlier_step() {
    assert_eq!(debit("; 1s fault s3 refuse; 6s stop"), (Progress::Undone, Some(Undo::Done)));
}

#[test]
fn a_restart_before_the_first_transfer_does_not_reverse_its_direction() {
    let restarted = after("; 1s crash o1; 2s restart o1; 3s stop");
    assert_eq!(restarted.subject::<Facts>().steps[DEBIT].node, ANNAS_BANK);
}

#[test]
fn a_step_whose_request_was_lost_is_shown_as_failed() {
    assert_eq!(debit("; 1s cut o1 s2; 5s heal all; 5700ms stop"), (Progress::Failed, None));
}

#[test]
fn a_refused_undo_stays_visible() {
    let undo =
        |setup| debit(&format!("{setup}; 1s fault s3 refuse; 1s fault s2 refuse-undo; 6s stop")).1;
    assert_eq!(undo("variant=gives-up-undoing"), Some(Undo::Abandoned));
    assert_eq!(undo("style=orchestration"), Some(Undo::Failing));
    assert_eq!(undo("style=choreography"), Some(Undo::Failing));
}

#[test]
fn no_undo_comes_from_a_step_that_never_started() {
    let drawn = after("; 1s cut s3 o1; 4500ms pause s2; 8s stop");
    let facts: &Facts = drawn.subject();
    assert_eq!(facts.steps[2].undo, Some(Undo::Done));
    assert_eq!([1, 2].map(|step| facts.has_passed(step)), [true, false]);
}

#[test]
fn the_error_outlasts_a_restart_until_the_money_arrives() {
    let restart = "; when middle: crash o1; +100ms restart o1";
    let has_error = |end| after(&format!("{restart}; {end} stop")).scene.error.is_some();
    assert_eq!(["+1ms", "+2s"].map(has_error), [true, false]);
}

#[test]
fn an_undo_fails_from_its_first_refusal_even_if_the_service_then_stops() {
    let undo = |end| debit(&format!("; 1s fault s3 refuse; 1s fault s2 refuse-undo; {end} stop")).1;
    assert_eq!(undo("when sent UNDO o1 s2:"), Some(Undo::Running));
    assert_eq!(undo("6s crash o1; 7s"), Some(Undo::Failing));
}

#[test]
fn a_blocked_transfer_is_an_error() {
    for run in [
        "seed=9715; 3306ms slow o1 200ms; 5423ms crash s1; 9885ms stop",
        "seed=5200; 1754ms cut s2 o1; 3324ms crash o1; 6422ms restart o1; 8430ms stop",
    ] {
        assert!(Drawn::after(&format!("lab saga {run}")).scene.error.is_some(), "{run}");
    }
    assert_eq!(after("; 1s crash s1; +1ms stop").scene.error, None);
}

#[test]
fn a_stopped_transfer_service_is_an_error_between_transfers() {
    for fault in ["crash", "pause"] {
        assert!(after(&format!("; 1s {fault} o1; 5s stop")).scene.error.is_some(), "{fault}");
    }
}

#[test]
fn a_service_that_has_answered_does_not_block_the_transfer() {
    let drawn = after("; 3700ms pause s2; 3750ms stop");
    assert_eq!(drawn.scene.error, None);
    assert!(drawn.texts().all(|it| it != "Is blocked" && !it.starts_with("Tries to undo")));
}

#[test]
fn money_does_not_move_between_a_repair_and_the_next_attempt() {
    let drawn = after("; 1s crash s3; 5200ms restart s3; 5500ms stop");
    assert_eq!(drawn.subject::<Facts>().destination, None);
}

#[test]
fn a_stopped_service_shows_that_its_step_must_be_undone() {
    let drawn = Drawn::after("lab saga; 1s cut s1 o1; 3500ms crash s1; 7s stop");
    assert!(drawn.texts().any(|it| it == "To undo"));
}

#[test]
fn a_step_that_will_be_refused_has_not_started() {
    let drawn = Drawn::after("lab saga; 1s fault s3 refuse; 2s stop");
    assert_eq!(drawn.texts().filter(|it| *it == "Not started").count(), 4);
}

#[test]
fn a_completed_transfer_is_not_called_blocked() {
    let error = |at| after(&format!("; {at}s crash o1; 7s stop")).scene.error;
    assert_eq!(error(5), error(1));
}

#[test]
fn a_blocked_undo_of_the_first_step_is_shown() {
    let drawn = Drawn::after(
        "lab saga seed=1571; 1293ms crash s1; 3070ms crash s4; 4953ms slow s4 200ms; 6333ms restart s4; 7443ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("undo")));
}

#[test]
fn a_blocked_step_is_not_the_error_of_an_earlier_crash() {
    let drawn = Drawn::after(
        "lab saga seed=6717; 3483ms crash o1; 6031ms pause s4; 7946ms restart o1; 9217ms stop",
    );
    assert_ne!(drawn.scene.error, after("; 3483ms crash o1; 3500ms stop").scene.error);
}

#[test]
fn a_blocked_undo_names_the_step_that_it_waits_for() {
    let drawn = after("; 1s crash s3; 4s cut o1 s2; 7500ms stop");
    assert!(drawn.texts().any(|it| it.ends_with("step 3")));
}

#[test]
fn a_step_that_the_transfer_will_not_reach_has_no_fault_sign() {
    let signs = |end| {
        let drawn = after(&format!("; 1s fault s3 refuse; 2s crash s1; {end} stop"));
        let marks = drawn.marks().iter();
        marks.filter(|it| matches!(it.ink, MarkShape::Sign { sign: Sign::Fault, .. })).count()
    };
    assert_eq!(signs("6s"), signs("2500ms") - 1);
}
