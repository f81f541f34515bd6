//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::{Sign, Subject};
use faultline_sim::NodeId;
use faultline_sim::faults::FaultStage;
use faultline_testkit::drawn::Drawn;

use crate::spec::outage::Status::{self, Crashed, Paused, Running};
use crate::view::Facts;

const BAD_CONFIG: &str = "1s fault w2 bad-config; +0ms fault w2 exit";

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab supervisor seed=1; {lines}"))
}

/// Returns the number of the widened process, and its failure followed by the results of its restarts.
fn sequence(lines: &str) -> Option<(usize, Vec<Status>)> {
    let (index, outage) = after(lines).subject::<Facts>().focus.clone()?;
    let results = outage.attempts.iter().map(|it| it.result);
    Some((index + 1, [outage.cause].into_iter().chain(results).collect()))
}

#[test]
fn a_pause_is_not_shown_as_a_failure() {
    assert_eq!(sequence("1s fault w1 exit; 3s stop"), Some((1, vec![Crashed, Running])));
    assert_eq!(sequence("1s pause w1; +50ms stop"), Some((1, vec![Paused])));
    assert_eq!(sequence("1s pause w1; +50ms resume w1; 2s stop"), None);
}

#[test]
fn the_phone_rings_from_the_page_until_the_reset() {
    let rings = |end: &str| after(&format!("{BAD_CONFIG}; {end}")).subject::<Facts>().is_page_open;
    assert!(rings("5s stop"));
    assert!(!rings("5s command w2 mend; +0ms command s1 reset; 7s stop"));
    assert!(!rings("3s cut s1 o1; +0ms command s1 reset; 7s stop"));
}

#[test]
fn the_configuration_is_already_bad_when_the_lesson_asks_about_it() {
    let steps = include_str!("../content/lessons/what-a-restart-cures.txt").split("\nstep ");
    let before_faults = steps.filter_map(|step| step.split_once(" bad-config"));
    assert!(before_faults.map(|(text, _)| text.contains("\nask ")).eq([false, false]));
}

#[test]
fn a_bad_configuration_is_detected_once_a_start_has_failed() {
    let is_detected = |failure: &str| {
        let drawn = after(&format!("1s fault w2 bad-config; 2s fault {failure}; 7s stop"));
        drawn.scene.faults[0].has(FaultStage::Detected)
    };
    assert_eq!(["w2 exit", "w2 hang", "w1 exit"].map(is_detected), [true, true, false]);
}

#[test]
fn suspecting_running_processes_is_an_error_and_marks_each_of_them() {
    let drawn = Drawn::after("lab supervisor seed=4200; 4239ms slow s1 200ms; 7248ms stop");
    assert!(drawn.scene.error.is_some());
    let [suspected, healthy] = [drawn, after("2s stop")].map(|it| it.subject::<Facts>().table());
    assert!((1..=3).all(|row| suspected[row] != healthy[row]));
}

#[test]
fn restarts_that_have_left_the_window_are_not_numbered() {
    let number = |end| {
        let drawn = after(&format!("3s fault w2 exit; 6s fault w2 exit; {end} stop"));
        drawn.subject::<Facts>().focus.as_ref().unwrap().1.attempts[0].number
    };
    assert_eq!(["7s", "9s"].map(number), [2, 1]);
}

#[test]
fn only_orders_that_were_lost_are_crossed_out() {
    let has_cross = |lines| after(lines).has_badge(NodeId::new('w', 2), Sign::Wrong);
    assert!(has_cross("1s partition w2 | s1; 4s heal all; 5s stop"));
    assert!(has_cross("1s crash w2; 5s stop"));
    assert!(!has_cross("1s fault w2 exit; 2s cut s1 w2; 3s stop"));
}

#[test]
fn a_mended_configuration_is_no_present_fault_even_before_a_restart() {
    let is_present = |faults| {
        let drawn = after(&format!("900ms pause s1; {faults}; 2s command w2 mend; 3s stop"));
        drawn.scene.faults[1].present
    };
    assert_eq!([BAD_CONFIG, "1s fault w2 exit"].map(is_present), [false, true]);
}

#[test]
fn a_crash_is_not_credited_with_the_restarts_of_an_earlier_fault() {
    let status = |end| after(&format!("{BAD_CONFIG}; {end}")).subject::<Facts>().table().remove(0);
    assert_eq!(
        status("1400ms command w2 mend; 3s fault w2 exit; 4s stop").1,
        "Restarts were already used up"
    );
    assert_eq!(status("4s stop").1, "Gave up after 3 restarts");
}

#[test]
fn restarts_of_other_outages_are_counted_separately() {
    let drawn = after("1s fault w2 exit; 2s fault w2 exit; 3s slow w3 200ms; 5s stop");
    assert!(drawn.subject::<Facts>().table()[0].1.contains("2 of 3"));
}
