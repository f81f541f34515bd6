//! Tests that the picture stays true when nodes are crashed, paused, slow or cut off.

use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::node::WEBSITE;
use crate::view::{FaultProgress, Outage, Shop, Spare, Visitor};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab progression seed=1; {lines} stop"))
}

fn rate(lines: &str) -> f64 {
    after(lines).subject::<Shop>().service.order_rate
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
fn only_an_active_leak_sheds_drops() {
    let is_leaking = |lines| after(lines).subject::<Shop>().service.is_leaking;
    assert!(!is_leaking("1s fault s1 memory-leak; 5s"));
    assert!(is_leaking("1s fault s1 memory-leak; 1s set rate 40; 5s"));
}

#[test]
fn a_hang_of_the_second_server_is_shown() {
    let setup = "1s set spare 1; 1s set timeout_ms 250; 1s set rate 40; 1s crash s1; 1s fault s2 memory-leak";
    let spare = |end| after(&format!("{setup}; {end}")).subject::<Shop>().spare;
    assert_eq!(["2s", "40s"].map(spare), [Spare::TakesOver, Spare::Hangs]);
}

#[test]
fn the_outage_is_the_fault_that_keeps_the_pages_away() {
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
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let visitors = drawn.subject::<Shop>().visitors;
        let number = |state| visitors.iter().filter(|it| **it == state).count() as u32;
        count.total() == 0
            || [Visitor::Served, Visitor::Waiting].map(number) == [count.served, count.waiting]
    });
}
