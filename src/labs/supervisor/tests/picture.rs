//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Sign, Subject};
use faultline_sim::NodeId;
use faultline_sim::faults::FaultStage;
use faultline_testkit::drawn::Drawn;

use crate::spec::outage::Status::{self, CannotStart, Crashed, Paused, Running, TimedOut, Unheard};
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
fn each_restart_has_its_measured_wait_and_result() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s stop"));
    let (_, outage) = drawn.subject::<Facts>().focus.as_ref().unwrap();
    let attempts: Vec<_> =
        outage.attempts.iter().map(|it| (it.wait.us() / 1_000, it.result)).collect();
    assert_eq!(attempts, [(100, CannotStart), (200, CannotStart), (400, CannotStart)]);
}

#[test]
fn a_pause_is_not_shown_as_a_failure() {
    assert_eq!(sequence("1s fault w1 exit; 3s stop"), Some((1, vec![Crashed, Running])));
    assert_eq!(sequence("1s pause w1; +50ms stop"), Some((1, vec![Paused])));
    assert_eq!(sequence("1s pause w1; +50ms resume w1; 2s stop"), None);
}

#[test]
fn the_restart_of_another_process_is_not_shown_as_a_failed_attempt() {
    assert_eq!(sequence("1s pause w1; +1ms fault w2 exit; +200ms stop"), Some((1, vec![Paused])));
}

#[test]
fn a_process_that_is_cut_off_is_shown_as_the_reason_for_giving_up() {
    let lines =
        "1015ms partition w2 | w1 w3 s1 o1 c1; 1162ms crash c1; 3334ms slow w3 200ms; 7973ms stop";
    assert_eq!(sequence(lines), Some((2, vec![Unheard, TimedOut, TimedOut, TimedOut])));
    let drawn = after(lines);
    let process = &drawn.subject::<Facts>().processes[1];
    assert_eq!((process.status, process.is_cut_off, process.service), (Running, true, None));
}

#[test]
fn the_phone_rings_from_the_page_until_the_reset() {
    let rings = |end: &str| after(&format!("{BAD_CONFIG}; {end}")).subject::<Facts>().is_page_open;
    assert!(rings("5s stop"));
    assert!(!rings("5s command w2 mend; +0ms command s1 reset; 7s stop"));
    assert!(!rings("3s cut s1 o1; +0ms command s1 reset; 7s stop"));
}

#[test]
fn a_restart_of_the_supervisor_is_not_shown_as_a_fault_of_a_process() {
    assert_eq!(sequence("1s crash s1; +1ms restart s1; 5s stop"), None);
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
fn no_process_is_blamed_if_a_slow_supervisor_used_up_the_restarts() {
    let script = "lab supervisor seed=7509; 1743ms slow s1 200ms; 3262ms fault w2 exit; \
                  4052ms fault w2 exit; 5327ms slow s1 0s; 7286ms stop";
    assert_eq!(Drawn::after(script).subject::<Facts>().focus, None);
}

#[test]
fn giving_up_is_an_error_even_if_no_process_hears_of_it() {
    assert!(after("1s partition s1 | w1 w2 w3 o1 c1; 6s stop").scene.error.is_some());
}

#[test]
fn a_process_that_got_no_restart_is_not_shown_as_the_reason_for_giving_up() {
    let script = "lab supervisor seed=5078; 2730ms crash w1; 3788ms restart w1; 4375ms fault w2 exit; 6s stop";
    assert_eq!(Drawn::after(script).subject::<Facts>().focus, None);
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
fn the_last_restart_before_giving_up_has_the_number_of_the_limit() {
    let drawn = after("1209ms fault w2 exit; 3268ms fault w2 exit; 5573ms pause w3; 8s stop");
    let (_, outage) = drawn.subject::<Facts>().focus.as_ref().unwrap();
    assert_eq!(outage.attempts.iter().map(|it| it.number).collect::<Vec<_>>(), [2, 3]);
}

#[test]
fn only_orders_that_were_lost_are_crossed_out() {
    let has_cross = |lines| after(lines).has_badge(NodeId::new('w', 2), Sign::Wrong);
    assert!(has_cross("1s partition w2 | s1; 4s heal all; 5s stop"));
    assert!(has_cross("1s crash w2; 5s stop"));
    assert!(!has_cross("1s fault w2 exit; 2s cut s1 w2; 3s stop"));
}

#[test]
fn a_good_configuration_is_not_shown_as_the_one_that_failed() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s command w2 mend; 4s stop"));
    assert_eq!(drawn.texts().filter(|it| *it == "Good configuration").count(), 2);
}

#[test]
fn an_earlier_obstacle_does_not_hide_a_crash() {
    assert!(after("1s slow w2 200ms; 4s crash w2; 5s stop").texts().any(|it| it == "Machine down"));
}

#[test]
fn a_pause_does_not_hide_that_the_supervisor_has_stopped_a_process() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s pause w1; 4s stop"));
    assert_eq!(drawn.subject::<Facts>().processes[0].status, Status::Stopped);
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
fn a_false_alarm_does_not_hide_the_crash_that_the_restart_repaired() {
    let script =
        "lab supervisor seed=3779; 3875ms slow s1 200ms; 5386ms fault w2 exit; 9207ms stop";
    assert_eq!(Drawn::after(script).subject::<Facts>().focus.as_ref().unwrap().1.cause, Crashed);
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
fn a_restart_that_succeeds_as_the_supervisor_gives_up_is_not_aborted() {
    let script = "lab supervisor seed=9151; 3087ms cut s1 w1; 4488ms partition s1 | w1 w2 w3 o1 c1; 5113ms heal all; 5929ms stop";
    assert_eq!(Drawn::after(script).subject::<Facts>().focus, None);
}

#[test]
fn restarts_of_other_outages_are_counted_separately() {
    let drawn = after("1s fault w2 exit; 2s fault w2 exit; 3s slow w3 200ms; 5s stop");
    assert!(drawn.subject::<Facts>().table()[0].1.contains("2 of 3"));
}

#[test]
fn the_wait_after_a_crash_does_not_include_an_earlier_false_alarm() {
    for fault in ["fault w2 exit", "crash w2"] {
        let script =
            format!("lab supervisor seed=3779; 3875ms slow s1 200ms; 5386ms {fault}; 9207ms stop");
        let drawn = Drawn::after(&script);
        let (_, outage) = drawn.subject::<Facts>().focus.as_ref().unwrap();
        assert!(outage.cause.is_fault() && outage.attempts[0].wait.us() < 2_200_000, "{outage:?}");
    }
}

#[test]
fn a_cut_link_does_not_hide_that_the_process_has_exited() {
    let drawn = after("1s partition w2 | s1; 4s fault w2 exit; 5s stop");
    assert!(drawn.texts().any(|it| it == "Not running"));
}

#[test]
fn a_repaired_process_is_not_said_to_be_unable_to_start() {
    let drawn = after(&format!(
        "{BAD_CONFIG}; 1600ms cut s1 w2; 1600ms crash s1; 2s command w2 mend; 3s stop"
    ));
    assert!(drawn.texts().any(|it| it == "Not running"));
}

#[test]
fn no_order_is_drawn_across_a_cut() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s cut s1 w3; 4s stop"));
    assert_eq!(drawn.texts().filter(|it| *it == "Stop").count(), 1);
}

#[test]
fn a_later_cut_does_not_explain_the_restarts_of_a_slow_process() {
    let drawn = Drawn::after(
        "lab supervisor seed=5975; 1091ms slow w1 200ms; 2748ms cut w1 w3; 4899ms partition w1 | w2 w3 s1 o1 c1; 6645ms stop",
    );
    assert!(drawn.texts().any(|it| it == "It was too slow"));
}

#[test]
fn no_page_seems_to_cross_a_cut() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s cut s1 o1; 4s stop"));
    assert!(drawn.texts().any(|it| it == "Olga was paged"));
}

#[test]
fn a_later_pause_does_not_explain_lost_orders() {
    let drawn = Drawn::after(
        "lab supervisor seed=2338; 1057ms partition s1 | w1 w2 w3 o1 c1; 3822ms command s1 reset; 6430ms pause w1; 8229ms stop",
    );
    assert!(drawn.texts().any(|it| it == "Its link was cut"));
}

#[test]
fn failed_starts_keep_their_reason_once_the_bad_file_is_not_drawn() {
    for event in ["crash w2", "command w2 mend"] {
        let drawn = after(&format!("{BAD_CONFIG}; 3s {event}; 4s stop"));
        assert_eq!(drawn.texts().filter(|it| *it == "Bad file").count(), 3, "{event}");
    }
}

#[test]
fn a_machine_that_went_down_later_does_not_explain_the_restarts() {
    let is_later = |fault| {
        after(&format!("1s {fault}; 4s crash w2; 7s stop")).texts().any(|it| it.contains("later"))
    };
    assert_eq!(["cut w2 s1", "slow w2 200ms", "crash o1"].map(is_later), [true, true, false]);
}

#[test]
fn a_cut_does_not_seem_to_have_stopped_a_process() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s cut s1 w3; 4s stop"));
    assert_eq!(drawn.texts().filter(|it| *it == "by order").count(), 1);
}

#[test]
fn a_paused_client_has_no_failure_badge() {
    let drawn = after(&format!("{BAD_CONFIG}; 3s pause c1; 4s stop"));
    assert!(!drawn.has_badge(NodeId::client(1), Sign::Wrong));
}

#[test]
fn a_process_that_serves_has_no_red_frame() {
    let drawn = after("1s slow s1 200ms; 2s stop");
    assert!(drawn.subject::<Facts>().focus.is_some());
    let mut boxes = drawn.marks().iter().filter(|it| matches!(it.ink, MarkShape::Box(_)));
    assert!(boxes.all(|it| !format!("{it:?}").contains("Bad")));
}
