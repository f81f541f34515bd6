//! Moments with several faults at which the count, the chain or the headline is easy to get wrong.

use faultline::play::Session;
use faultline::sim::faults::FaultStage;
use faultline_play::chain::{
    BlameReview, ChainStep, ShownFault, chain_in_order, most_relevant_fault,
};
use faultline_play::headline::{CheckedHeadline, ServedCount};
use faultline_play::press::Presses;

use crate::overlapping_faults::session_at;

pub fn count(run: &str, ms: u64) -> ServedCount {
    let session = session_at(run, ms);
    ServedCount::new(session.run(), &session.scene())
}

pub fn faults(session: &Session) -> Vec<ShownFault> {
    BlameReview::default().faults(session, &session.scene(), &Presses::of(session))
}

pub fn headline(run: &str, ms: u64) -> CheckedHeadline {
    let session = session_at(run, ms);
    CheckedHeadline::reviewed(&session, &session.scene(), &mut BlameReview::default())
}

pub fn step(run: &str, ms: u64, fault: usize, stage: FaultStage) -> ChainStep {
    let session = session_at(run, ms);
    let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[fault]));
    steps.into_iter().map(|it| it.step).find(|it| it.stage == stage).unwrap()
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
    assert_eq!((count.served, count.waiting), (0, 100));
}

#[test]
fn the_waiting_users_of_a_failing_service_include_all_who_are_held_up() {
    let run =
        "bulkhead seed=3875; 2786ms pause g1; 5864ms crash s2; 6788ms resume g1; 8173ms crash g1";
    assert!(count(run, 8_805).waiting >= 20);
    assert_eq!(
        count("bulkhead seed=9916; 2117ms cut s3 g1; 2188ms slow g1 200ms", 5_876).waiting,
        165
    );
}

#[test]
fn nobody_counts_as_served_if_no_answer_has_been_on_time_for_two_seconds() {
    let run = "raft seed=3624; 1454ms crash n1; 2698ms slow n5 200ms; 4471ms slow n4 200ms";
    assert_eq!(count(run, 7_263).served, 0);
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
        let faults = faults(&session_at(run, ms));
        let cut = faults.iter().find(|it| it.record.what.starts_with("cut")).unwrap();
        assert!(!cut.record.has(FaultStage::Failure), "{run}");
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
            "toggle seed=8199; 3260ms cut g1 s2; 3906ms partition g1 | c1 s1 s2 s3 s4 d1; 5569ms heal all",
            8_849,
            0,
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
        let headline = headline(run, ms);
        assert!(
            headline.added.contains(&"slow") || headline.id == "slow_survivors",
            "{headline:?}"
        );
    }
}

#[test]
fn a_request_that_takes_its_usual_time_is_not_held_up() {
    assert_eq!(count("pbft seed=423; 4394ms crash n3", 6_300).waiting, 0);
}

#[test]
fn a_client_that_is_cut_off_is_not_served() {
    let run = "pbft seed=920; 3935ms partition c2 | n1 n2 n3 n4 c1; 5085ms crash n1";
    assert_eq!(count(run, 7_003).served, 0);
}

#[test]
fn the_headline_follows_the_latest_requests() {
    assert_eq!(headline("health seed=6545; 6899ms slow b1 200ms", 7_426).id, "failing");
    let run = "prevention seed=590; 3827ms fault r1 bug; 3827ms command r1 release; 6012ms command r1 next; 6825ms crash s2";
    assert_ne!(headline(run, 7_020).id, "failed_earlier");
}

#[test]
fn a_stage_has_no_time_if_it_is_reached_then_without_the_fault() {
    let crashes = "redundancy seed=1379; 3577ms crash s3; 3881ms crash b1";
    let bugs = "versions seed=7874; 3248ms fault v1 program set; 3248ms command c1 sort 4 2 7 4; 3502ms crash g1; 3618ms restart g1";
    for (run, ms, stage) in
        [(crashes, 6_002, FaultStage::Failure), (bugs, 7_448, FaultStage::Error)]
    {
        assert!(!step(run, ms, 1, stage).detail.contains(char::is_numeric), "{run}");
    }
    assert!(step(crashes, 6_002, 0, FaultStage::Failure).detail.contains("923"));
}

#[test]
fn a_crash_is_not_blamed_for_the_return_of_another_node() {
    let run = "workbench seed=4563; 3278ms crash n5; 3621ms crash n2; 4835ms restart n5";
    assert!(!faults(&session_at(run, 8_430))[1].record.has(FaultStage::Failure));
}

#[test]
fn users_recover_with_the_last_harmed_request_and_not_with_the_window_of_the_count() {
    assert!(last_step("health seed=3258; 3391ms crash s2", 6_302, 0).detail.contains("810"));
}

#[test]
fn a_relapse_is_told_from_a_failure_that_has_never_ended() {
    let run = "bully seed=6058; 2840ms crash n4; 3105ms slow n1 200ms; 4784ms crash n5; 7979ms restart n4";
    assert_ne!(last_step(run, 9_388, 2).detail, last_step(run, 5_000, 2).detail);
}

#[test]
fn more_load_is_detected_by_a_service_that_was_rejecting_requests_already() {
    let session = session_at("shed seed=6668; 3984ms set rate 200", 6_400);
    assert!(faults(&session)[1].record.has(FaultStage::Detected));
}

#[test]
fn while_users_only_wait_the_chain_shows_the_fault_that_holds_them_up() {
    for (run, ms) in [
        ("bulkhead seed=7853; 3430ms cut g1 c1; 4454ms heal all; 7292ms slow c1 200ms", 8_909),
        ("versions seed=228; 3588ms fault v1 program set; 5294ms pause g1", 6_020),
    ] {
        assert_eq!(most_relevant_fault(&faults(&session_at(run, ms))), Some(1), "{run}");
        assert!(!headline(run, ms).added.contains(&"ended_fault"), "{run}");
    }
}

#[test]
fn the_headline_names_a_defect_that_alone_makes_users_fail() {
    let run = "system seed=4508; 3658ms fault db slow 200ms; 6203ms partition web3 | people lb web1 web2 items db";
    assert!(headline(run, 7_812).added.contains(&"fault_present"));
}

#[test]
fn the_headline_says_that_the_users_of_a_design_have_stopped() {
    let run = "system seed=1850; 3352ms crash people; 4393ms partition web1 | people lb web2 web3 items db";
    assert!(headline(run, 6_004).added.contains(&"crashed"));
}

#[test]
fn a_stopped_client_is_not_presented_as_the_cause_of_earlier_failures() {
    let run = "shed seed=6159; 3388ms set rate 200; 6193ms pause c1";
    assert_eq!(headline(run, 6_895).id, "no_requests");
    assert_eq!(most_relevant_fault(&faults(&session_at(run, 6_895))), Some(0));
}

#[test]
fn a_fault_is_not_the_cause_if_an_ended_one_is_needed_or_suffices() {
    for (run, ms) in [
        ("supervisor seed=5078; 2730ms crash w1; 3788ms restart w1; 4375ms fault w2 exit", 6_583),
        (
            "shards seed=8472; 1099ms crash n6; 3622ms fault r1 hot 400; 5909ms restart n1; 5909ms restart n6; 5909ms restart n8",
            7_420,
        ),
    ] {
        assert!(!headline(run, ms).added.contains(&"caused_by"), "{run}");
    }
}

#[test]
fn an_error_without_a_time_precedes_its_detection() {
    let run = "bulkhead seed=5442; 1156ms cut g1 s1; 1156ms cut s1 g1; 2766ms crash s3";
    let session = session_at(run, 5_400);
    let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[1]));
    assert_eq!(steps[1].step.stage, FaultStage::Error);
}

#[test]
fn a_recovery_has_no_time_if_the_fault_alone_causes_a_later_failure_too() {
    let run = "workbench seed=2917; 3806ms crash n5; 5775ms slow n4 200ms";
    assert_eq!(last_step(run, 8_690, 0).detail, "");
}

#[test]
fn a_failure_belongs_to_the_fault_that_alone_begins_it_at_that_time() {
    let run = "commit seed=1171; 3408ms slow s3 200ms; 4619ms fault s3 refuse; 6092ms pause s2";
    let faults = faults(&session_at(run, 7_999));
    assert_eq!([1, 2].map(|it| faults[it].record.has(FaultStage::Failure)), [true, false]);
}

#[test]
fn the_crash_of_a_paused_node_does_not_claim_a_quick_detection() {
    for (run, ms) in [
        ("swim seed=6591; 1751ms pause n8; 2383ms crash n8", 6_008),
        ("retry seed=1317; 3982ms pause d1; 6268ms crash d1; 6639ms pause c1", 7_166),
    ] {
        let detected = step(run, ms, 1, FaultStage::Detected);
        assert!(detected.reached.is_some() && detected.detail.is_empty(), "{run}");
    }
}

#[test]
fn a_count_that_rests_on_a_late_answer_has_a_caveat() {
    let count = count("request seed=1708; 3580ms slow c1 200ms", 10_320);
    assert!(count.served == 1 && count.predates_fault && count.period.is_some());
}

#[test]
fn the_first_rejection_detects_an_overload() {
    let faults = session_at("shed seed=8976", 2_205).scene().faults;
    let time = |stage| faults[0].reached(stage).map(|it| it.time);
    assert!(time(FaultStage::Failure).is_some());
    assert_eq!(time(FaultStage::Detected), time(FaultStage::Failure));
}

#[test]
fn a_cut_that_has_lost_no_message_leaves_the_failure_to_a_later_crash() {
    let run = "commit seed=3; 1803ms cut o1 s2; 2001ms crash o1; 2001ms crash s2";
    let faults = session_at(run, 7_000).scene().faults;
    assert_eq!([0, 2].map(|it| faults[it].has(FaultStage::Failure)), [false, true]);
}
