//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Sign};
use faultline_testkit::drawn::Drawn;

use crate::protocol::message::BENS_BANK;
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
fn a_refused_undo_stays_visible() {
    let undo =
        |setup| debit(&format!("{setup}; 1s fault s3 refuse; 1s fault s2 refuse-undo; 6s stop")).1;
    assert_eq!(undo("variant=gives-up-undoing"), Some(Undo::Abandoned));
    assert_eq!(undo("style=orchestration"), Some(Undo::Failing));
    assert_eq!(undo("style=choreography"), Some(Undo::Failing));
}

#[test]
fn an_undo_fails_from_its_first_refusal_even_if_the_service_then_stops() {
    let undo = |end| debit(&format!("; 1s fault s3 refuse; 1s fault s2 refuse-undo; {end} stop")).1;
    assert_eq!(undo("when sent UNDO o1 s2:"), Some(Undo::Running));
    assert_eq!(undo("6s crash o1; 7s"), Some(Undo::Failing));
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
