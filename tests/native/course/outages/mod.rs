//! The on-call exercise: the built-in outages, the rules of a shift, the file format and grading.

mod built_in;
mod format;
mod grading;
mod incidents;
mod par;
mod shift;

use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::read;
use faultline_course::outage::{OnCallShift, Outage, Plan};

/// The action that ends the example's outage.
const FIXING_ACTION: &str = "Pause checkout, then resume it";

/// Returns a released outage, which has neither a map nor a par.
fn example_text() -> &'static str {
    include_str!("../../../released/f98ab79d/own/outage.txt")
}

/// Returns the example in the manual.
fn documented_text() -> &'static str {
    let manual = include_str!("../../../../docs/outage_files.md");
    manual.split("```faultline\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap()
}

fn parse_outage(text: &str) -> Rc<Outage> {
    Rc::new(*read(text, ALL).unwrap().outage.expect("the text is an outage"))
}

/// Plays an on-call shift to its end, with the operator's actions given by `plan`.
fn play_shift(outage: &Rc<Outage>, plan: &str) -> OnCallShift {
    OnCallShift::play(outage.clone(), &Plan::read(plan, &outage.actions).unwrap()).unwrap()
}

/// Returns an on-call shift that has run until its alert fires.
fn shift_at_alert(outage: &Rc<Outage>) -> OnCallShift {
    let mut shift = OnCallShift::new(outage.clone()).unwrap();
    while !shift.catch_up(0).unwrap() {}
    shift
}
