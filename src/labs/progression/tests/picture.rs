//! Tests that the picture stays true when nodes are crashed, paused, slow or cut off.

use faultline_picture::MarkShape;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::node::WEBSITE;
use crate::spec::history::Loss;
use crate::view::{FaultProgress, Outage, Shop, Spare, Visitor};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab progression seed=1; {lines} stop"))
}

fn rate(lines: &str) -> f64 {
    after(lines).subject::<Shop>().service.order_rate
}

/// Returns whether fault, error and failure are lit.
fn chain(lines: &str) -> [bool; 3] {
    let drawn = after(lines);
    ["fault", "error", "failure"].map(|name| {
        drawn
            .marks()
            .iter()
            .any(|it| it.key.0.0 == name && matches!(it.ink, MarkShape::Sign { .. }))
    })
}

#[test]
fn orders_and_answers_flow_only_along_a_working_path() {
    assert_eq!(rate("6s"), 2.0);
    for fault in ["crash c1", "pause c1", "crash w1", "cut c1 w1", "cut w1 s1", "pause s1"] {
        assert_eq!(rate(&format!("1s {fault}; 2s")), 0.0, "{fault}");
    }
    assert!(!after("1s cut s1 w1; 2s").subject::<Shop>().service.is_heard);
}

#[test]
fn the_rate_of_orders_is_measured() {
    assert!(rate("1s set rate 40; 1s slow c1 200ms; 7s") < 5.0);
    assert_eq!(rate("1s cut c1 w1; 7s heal all; +1ms"), 0.0);
    assert!((2.0..=3.0).contains(&rate("1s cut c1 w1; 7s heal all; 15s")));
}

#[test]
fn a_defect_survives_a_crash_and_is_not_blamed_for_a_cut_link() {
    let progress = |lines| after(lines).subject::<Shop>().service.progress;
    assert_eq!(progress("1s fault s1 memory-leak; 2s crash s1; 3s"), FaultProgress::Fault);
    assert_eq!(
        progress("1s set rate 40; 1s fault s1 memory-leak; 8s cut w1 c1; 11s"),
        FaultProgress::Error
    );
}

#[test]
fn the_chain_also_shows_faults_that_are_not_defects() {
    assert_eq!(chain("10s"), [false; 3]);
    assert_eq!(chain("1s crash w1; 10s"), [true; 3]);
    assert_eq!(chain("1s crash s1; 20s"), [true; 3]);
    assert_eq!(chain("1s pause s1; 20s"), [true; 3]);
}

#[test]
fn a_hang_of_the_second_server_is_shown() {
    let setup = "1s set spare 1; 1s set timeout_ms 250; 1s set rate 40; 1s crash s1; 1s fault s2 memory-leak";
    let spare = |end| after(&format!("{setup}; {end}")).subject::<Shop>().spare;
    assert_eq!(["2s", "40s"].map(spare), [Spare::TakesOver, Spare::Hangs]);
}

#[test]
fn the_chain_starts_at_the_fault_that_keeps_the_pages_away() {
    for (lines, expected) in [
        ("6s pause s1; 7s crash w1", Some(Outage::Stopped(WEBSITE))),
        ("6s cut s1 w1; 7s slow w1 20ms", Some(Outage::Cut)),
        ("6s cut w1 c1", Some(Outage::Cut)),
        ("2s slow w1 200ms", Some(Outage::Slow(WEBSITE))),
        ("6s crash s2", None),
    ] {
        let drawn = after(&format!("1s set rate 40; 1s fault s1 memory-leak; {lines}; 10s"));
        assert_eq!(drawn.subject::<Shop>().outage, expected, "{lines}");
    }
}

#[test]
fn orders_lost_in_a_crash_explain_the_failure_after_the_restart() {
    let drawn = after("1s set rate 40; 1s fault s1 memory-leak; 2s crash s1; 3s restart s1; 5s");
    assert!(drawn.subject::<Shop>().is_out_of_threads());
    assert_eq!(drawn.subject::<Shop>().outage, Some(Outage::Earlier(Loss::Crash)));
}

#[test]
fn a_hung_service_still_shows_the_rate_of_orders_that_filled_it() {
    let drawn = after("1s set rate 40; 1s fault s1 memory-leak; 40s");
    let service = &drawn.subject::<Shop>().service;
    assert_eq!(service.progress, FaultProgress::Failure);
    let rate = format!("{} MB", service.order_rate);
    assert!(format!("{:?}", drawn.marks()).contains(&rate), "{rate}");
}

#[test]
fn a_stopped_browser_does_not_deny_an_earlier_error() {
    for lines in ["2s pause w1; 5s pause c1; 10s", "2s cut c1 w1; 2800ms pause c1; 4s"] {
        assert!(!format!("{:?}", after(lines).marks()).contains("\"None\""), "{lines}");
    }
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let visitors = drawn.subject::<Shop>().visitors;
        let number = |state| visitors.iter().filter(|it| **it == state).count() as u32;
        count.total == 0
            || [Visitor::Served, Visitor::Waiting].map(number) == [count.served, count.waiting]
    });
}

#[test]
fn a_full_tank_does_not_cap_the_articles_sold_twice() {
    let drawn = after("1s fault s1 race-condition; 1s set rate 40; 9s");
    assert!(drawn.texts().any(|it| it == "10 or more"));
}

fn shows(lines: &str, text: &str) -> bool {
    after(lines).texts().any(|it| it == text)
}

#[test]
fn the_rate_after_an_interruption_is_not_extrapolated() {
    for (lines, expected) in [
        ("seed=2513; 3359ms fault s1 memory-leak; 5057ms pause w1; 7388ms resume w1; 7921ms", 6.0),
        ("seed=4307; 3564ms slow s1 200ms; 5222ms crash c1; 6545ms restart c1; 7409ms", 1.0),
    ] {
        let drawn = Drawn::after(&format!("lab progression {lines} stop"));
        assert_eq!(drawn.subject::<Shop>().service.order_rate, expected);
    }
}

#[test]
fn a_slow_service_that_takes_no_orders_confirms_none() {
    let faults =
        crate::protocol::faults::FAULT_KEYWORDS.map(|it| format!("3s fault s1 {it}")).join("; ");
    assert!(shows(&format!("2s slow s1 200ms; {faults}; 5200ms"), "Is slow"));
}

#[test]
fn the_order_service_is_not_called_silent_because_the_website_has_stopped() {
    let runs = ["1s crash w1; 3s", "1s pause w1; 3s", "1s crash s1; 3s"];
    assert_eq!(runs.map(|it| shows(it, "No answers")), [false, false, true]);
}

#[test]
fn orders_lost_to_a_cut_and_a_crash_are_blamed_on_both() {
    assert!(shows("1s cut w1 s1; 3s crash s1; 7s heal all; 7s restart s1; 8s", "Several faults"));
}

#[test]
fn a_defect_is_not_blamed_for_orders_that_no_longer_reach_it() {
    let drawn =
        after("1s fault s1 race-condition; 1s set rate 40; 3s set rate 4; 4s cut w1 s1; 7s");
    assert_eq!(drawn.subject::<Shop>().outage, Some(Outage::Cut));
}

#[test]
fn an_isolated_node_has_more_than_one_cut_link() {
    let runs = ["1s cut w1 c1; 3s", "1s partition w1 | c1 s1 s2; 3s"];
    assert_eq!(runs.map(|it| shows(it, "A link is cut")), [true, false]);
}

#[test]
fn browsing_is_not_called_down_once_its_path_is_repaired() {
    let drawn = Drawn::after(
        "lab progression seed=4958; 1109ms crash s2; 4038ms pause s1; 6674ms partition w1 | c1 s1 s2; 7867ms restart s2; 7867ms heal all; 8301ms stop",
    );
    let count = |text| drawn.texts().filter(|it| *it == text).count();
    assert_eq!(["get no page", "Nobody gets a page"].map(count), [1, 0]);
}

#[test]
fn a_stopped_browser_does_not_end_an_outage() {
    for lines in ["1s pause w1; 4s crash c1; 8s", "1s crash w1; 4s crash c1; 6s"] {
        assert_eq!(chain(lines), [true; 3], "{lines}");
    }
}

#[test]
fn the_chain_denies_an_error_only_if_it_can_tell() {
    for (lines, expected) in [
        ("1s fault s1 memory-leak; 3s", 2),
        ("1s fault s1 memory-leak; 1s set rate 40; 2500ms", 1),
        ("1s slow s1 20ms; 3s", 1),
        ("1s crash c1; 3s", 0),
    ] {
        assert_eq!(after(lines).texts().filter(|it| *it == "None").count(), expected, "{lines}");
    }
}

#[test]
fn the_unused_second_server_does_not_hide_another_fault() {
    assert!(shows("1s slow w1 20ms; 2s crash s2; 3s", "Website is slow"));
}

#[test]
fn late_pages_are_not_called_missing() {
    assert!(shows("1s slow w1 200ms; 7s", "No answer in time"));
}

#[test]
fn no_orders_flow_once_every_thread_is_stuck() {
    assert_eq!(rate("1s set rate 40; 3s cut s1 w1; 4s"), 0.0);
}

#[test]
fn no_cleanup_is_promised_while_the_tank_cannot_drain() {
    let promises = |end| shows(&format!("1s fault s1 memory-leak; {end}"), "A clean-up can free");
    assert_eq!(["6s", "3s crash w1; 6s"].map(promises), [true, false]);
}

#[test]
fn refused_orders_are_not_blamed_on_a_race() {
    let faults = "1s fault s1 race-condition; 1s fault s1 bad-config; 1s set rate 40";
    assert!(shows(&format!("{faults}; 3s command s1 restart; 7s"), "Refuses orders"));
}

#[test]
fn a_crashed_service_promises_no_cleanup() {
    assert!(!shows("1s crash s1; 3s", "A clean-up can free"));
}

#[test]
fn no_answer_is_missing_if_no_order_was_sent() {
    for fault in ["cut c1 w1", "pause c1"] {
        assert!(!shows(&format!("1s {fault}; 2s pause s1; 4s"), "No answers"), "{fault}");
    }
}

#[test]
fn past_double_sales_are_not_said_to_go_on() {
    let lines = "1s fault s1 race-condition; 1s set rate 40; 3s set rate 4; 7s";
    assert!(shows(lines, "Sold articles twice"));
}

#[test]
fn a_restarted_second_server_is_not_called_off() {
    assert!(shows("1s crash s2; 2s restart s2; 3s", "is unused"));
}
