//! Moments with several faults at which the count, the chain or the headline is easy to get wrong.

use faultline::play::Session;
use faultline::sim::faults::FaultStage;
use faultline_play::chain::{BlameReview, ChainStep, ShownFault, chain_in_order};
use faultline_play::headline::{CheckedHeadline, ServedCount};
use faultline_play::press::Presses;

use crate::overlapping_faults::session_at;

fn count(run: &str, ms: u64) -> ServedCount {
    let session = session_at(run, ms);
    ServedCount::new(session.run(), &session.scene())
}

fn faults(session: &Session) -> Vec<ShownFault> {
    BlameReview::default().faults(session, &session.scene(), &Presses::of(session))
}

fn last_step(run: &str, ms: u64, fault: usize) -> ChainStep {
    let session = session_at(run, ms);
    let [.., last] =
        chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[fault]));
    last.step
}

#[test]
fn answers_from_before_the_last_second_are_not_counted_beside_waiting_users() {
    let count = count("prevention seed=2488; 2485ms crash r1; 3867ms crash s1", 4_915);
    assert_eq!((count.served, count.waiting), (0, 75));
}

#[test]
fn the_waiting_users_of_a_failing_service_include_all_who_are_held_up() {
    let run =
        "bulkhead seed=3875; 2786ms pause g1; 5864ms crash s2; 6788ms resume g1; 8173ms crash g1";
    assert!(count(run, 8_805).waiting >= 20);
}

#[test]
fn a_count_is_unconfirmed_if_no_answer_has_been_on_time_for_a_second() {
    let run = "raft seed=3624; 1454ms crash n1; 2698ms slow n5 200ms; 4471ms slow n4 200ms";
    assert!(count(run, 7_263).predates_fault);
}

#[test]
fn a_cut_that_no_request_has_met_has_no_failure() {
    for (run, ms) in [
        (
            "request seed=1983; 1103ms crash s1; 2928ms pause c1; 6314ms restart s1; 7775ms cut s1 c1",
            10_188,
        ),
        (
            "redundancy seed=4885; 2202ms partition b1 | s1 s2 s3 c1; 3451ms cut s2 c1; 3920ms partition s3 | s1 s2 b1 c1",
            7_901,
        ),
    ] {
        assert!(!faults(&session_at(run, ms))[2].record.has(FaultStage::Failure), "{run}");
    }
}

#[test]
fn the_crash_of_the_only_monitor_is_not_masked() {
    assert_eq!(last_step("phi seed=4907; 3189ms crash m1", 3_552, 0).reached, None);
}

#[test]
fn a_recovery_has_no_caption_if_another_fault_may_have_delayed_it() {
    for (run, ms, fault) in [
        ("bully seed=6618; 2727ms slow n1 200ms; 4341ms crash n5; 6465ms crash n4", 12_393, 2),
        (
            "toggle seed=3112; 2301ms fault g1 capacity 60%; 3723ms partition s2 | c1 g1 s1 s3 s4 d1; 5387ms heal all",
            11_997,
            1,
        ),
    ] {
        assert_eq!(last_step(run, ms, fault).detail, "", "{run}");
    }
}

#[test]
fn no_recovery_is_announced_while_the_queues_grow() {
    let caption = |ms| last_step("redundancy seed=1295; 4294ms crash s1", ms, 0).detail;
    assert_eq!(caption(6_903), caption(5_500));
}

#[test]
fn the_headline_names_a_slowdown_that_holds_up_users_by_itself() {
    for (run, ms) in [
        ("retry seed=7835; 2312ms slow s1 200ms; 2991ms partition d1 | c1 s1", 6_814),
        ("shards seed=9947; 1247ms slow n2 200ms; 1307ms cut n8 r1", 1_856),
    ] {
        let session = session_at(run, ms);
        let headline =
            CheckedHeadline::reviewed(&session, &session.scene(), &mut BlameReview::default());
        assert!(headline.added.contains(&"slow"), "{headline:?}");
    }
}
