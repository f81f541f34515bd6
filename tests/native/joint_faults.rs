//! Moments at which several faults have a share in what users get.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Introduced, Recovered};

use crate::hedged_claims::timed_step;
use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline, step};

fn has_time(caption: &str) -> bool {
    caption.contains("ms") || caption.contains(" s")
}

#[test]
fn old_answers_do_not_count_as_service() {
    for (run, ms) in [
        ("system seed=176; 1915ms crash web3; 2731ms partition items | web1 web2 web3 db", 4_873),
        ("prevention seed=884; 3912ms crash g1", 4_634),
        ("pbft seed=9130; 3350ms partition n3 | n1 n2 n4 c1 c2; 4641ms crash n2", 7_722),
        ("versions seed=2374; 3160ms crash v2; 5462ms cut c1 g1", 8_170),
    ] {
        assert_eq!(count(run, ms).served, 0, "{run}");
    }
}

#[test]
fn the_error_of_another_fault_is_not_quoted() {
    let hot = "2571ms fault r1 hot 400; 3983ms command r1 mend";
    for (run, ms) in [
        ("toggle seed=6419; 2126ms slow s2 200ms; 2648ms cut g1 c1", 4_292),
        (&format!("shards seed=7146; {hot}; 5993ms slow n1 200ms"), 8_388),
    ] {
        let error = session_at(run, ms).scene().error.unwrap();
        assert!(!step(run, ms, 1, Error).detail.contains(&error), "{run}");
    }
}

#[test]
fn the_chain_shows_the_fault_behind_the_present_state() {
    let broken = "2952ms fault w2 bad-config; 2952ms fault w2 exit";
    let regrouped =
        "4719ms partition n1 | n2 n3 m1 m2 s1 r1; 4868ms partition r1 | n1 n2 n3 m1 m2 s1";
    for (run, ms, fault) in [
        (format!("supervisor seed=901; {broken}; 4879ms pause w2").as_str(), 7_368, 0),
        ("system seed=7321; 3187ms crash web3; 4886ms crash db", 8_005, 1),
        ("system seed=1910; 2272ms slow web3 200ms; 4802ms crash web3", 8_277, 0),
        ("commit seed=8182; 2590ms fault s3 refuse; 4148ms crash o1", 7_647, 1),
        ("commit seed=5001; 2156ms fault o1 crash-after-votes; 2281ms slow s3 200ms", 4_425, 0),
        ("raft seed=6826; 1128ms partition n5 | n1 n2 n3 n4 c1 c2; 1242ms crash n5", 3_820, 0),
        (&format!("heartbeat seed=9161; 2525ms crash n3; {regrouped}; 6633ms heal all"), 9_715, 2),
    ] {
        assert_eq!(shown_fault(run, ms), Some(fault), "{run}");
    }
}

#[test]
fn a_time_that_another_fault_has_shaped_is_left_out() {
    for (run, ms, fault, stage) in [
        (
            "retry seed=6988; 2084ms crash d1; 4287ms restart d1; 4860ms pause d1",
            5_752,
            1,
            Detected,
        ),
        (
            "bulkhead seed=2815; 3058ms crash s3; 4641ms restart s3; 5685ms crash s3",
            8_332,
            1,
            Error,
        ),
        ("heartbeat seed=170; 1631ms crash n1; 1863ms crash n2", 4_731, 0, Recovered),
    ] {
        let step = step(run, ms, fault, stage);
        assert!(step.reached.is_some() && !has_time(&step.detail), "{run}: {step:?}");
    }
}

#[test]
fn users_do_not_recover_before_the_pause_has_ended() {
    let run = "prevention seed=9204; 4156ms pause g1; 6079ms resume g1";
    assert!(step(run, 7_810, 0, Recovered).detail.contains("1.9"));
}

#[test]
fn a_slowdown_keeps_a_failure_that_began_after_the_other_one_had_ended() {
    let run = "raft seed=9372; 2561ms crash n2; 5132ms slow n5 200ms";
    assert!(step(run, 5_658, 1, Failure).reached.is_some());
}

#[test]
fn a_detection_that_a_fault_has_alone_is_not_lost_to_a_bystander() {
    let run = "bulkhead seed=4965; 1062ms cut g1 s1; 1062ms cut s1 g1; 1365ms slow s2 200ms";
    assert!(step(run, 2_335, 0, Detected).reached.is_some());
}

#[test]
fn the_headline_names_the_faults_that_users_meet() {
    let cut = "4791ms partition c1 | g1 s1 s2 s3; 6700ms heal all";
    let lie = "3214ms fault n1 equivocate";
    for (run, ms, claim) in [
        ("raft seed=2529; 2600ms crash n5; 4315ms crash n2; 4804ms slow n1 200ms", 5_251, "slow"),
        (&format!("bulkhead seed=6471; 3341ms slow c1 200ms; {cut}"), 10_182, "slow"),
        (
            &format!("pbft seed=2446; {lie}; 5104ms cut n1 n3; 5440ms slow n2 200ms"),
            7_418,
            "link_cut",
        ),
        ("paxos seed=929; 1295ms crash p1; 3159ms restart p1; 3413ms pause p2", 4_147, "paused"),
    ] {
        assert!(headline(run, ms).added.contains(&claim), "{run}");
    }
}

#[test]
fn the_headline_gives_no_cause_that_users_have_not_met() {
    let refusal = "3982ms fault s3 refuse; 4379ms fault o1 crash-after-votes";
    for (run, ms, claim) in [
        (
            "saga seed=5217; 2003ms pause s1; 4772ms crash s2; 6170ms restart s2",
            8_609,
            "ended_fault",
        ),
        ("system seed=2261; 6114ms crash lb; 7937ms slow web1 200ms", 11_000, "slow"),
        (&format!("commit seed=7337; {refusal}"), 7_467, "caused_by"),
    ] {
        assert!(!headline(run, ms).added.contains(&claim), "{run}");
    }
}

#[test]
fn a_labs_sentence_gives_way_if_another_fault_explains_the_scene() {
    let votes = "5387ms fault o1 crash-after-votes";
    let saving = "3422ms restart w1; 3664ms command w1 save";
    let cut = "2717ms partition n5 | n1 n2 n3 n4 n6 n7 n8 r1; 4084ms heal all";
    for (run, ms, id) in [
        (
            format!("commit seed=1476; 3377ms partition s2 | o1 s3; {votes}").as_str(),
            8_573,
            "blocked",
        ),
        (
            &format!("checkpoint seed=1774; 1328ms crash w1; {saving}; 4428ms pause c1"),
            6_690,
            "repeating",
        ),
        (&format!("shards seed=797; 2123ms slow n3 200ms; {cut}"), 6_598, "loading"),
        (
            "shards seed=6165; 3144ms crash n8; 4139ms crash n6; 5707ms slow n3 200ms",
            7_876,
            "absorbed",
        ),
        (
            "detectors seed=600; 3338ms partition m1 | n1 n2 n3 n4; 5437ms slow m1 200ms",
            8_415,
            "monitor_behind",
        ),
        ("toggle seed=171; 2328ms slow s1 200ms; 4118ms cut s1 g1", 6_570, "service_cut_off"),
    ] {
        assert_ne!(headline(run, ms).id, id, "{run}");
    }
}

#[test]
fn a_pause_between_requests_is_no_outage() {
    assert!(count("clocks seed=1; 3s pause n3", 5_500).served > 0);
    assert!(count("pbft seed=2515; 2659ms crash n1; 4335ms restart n1", 5_990).silence.is_none());
}

#[test]
fn nobody_is_served_once_the_supervisor_has_given_up() {
    let run = "supervisor seed=8928; 2346ms fault w2 exit; 2796ms fault w2 bad-config; 2796ms fault w2 exit";
    assert_eq!(count(run, 3_418).served, 0);
}

#[test]
fn a_press_that_is_partly_undone_says_so() {
    let run = "saga seed=4946; 3238ms fault s3 refuse; 3238ms fault s2 refuse-undo; 4894ms command s2 mend";
    let [before, after] = [4_800, 5_000].map(|ms| faults(&session_at(run, ms))[0].label.clone());
    assert_ne!(before, after);
}

#[test]
fn a_fault_that_is_over_or_changes_nothing_gives_way() {
    let flips = "1644ms fault s1 flip 1 3; 1644ms fault s1 flip 1 5; 1644ms command c1 read 1";
    let power = "5934ms crash w1; 7925ms restart w1";
    for (run, ms, fault) in [
        (format!("ecc seed=700; {flips}; 1884ms crash c1; 3955ms restart c1"), 7_362, 0),
        (format!("checkpoint seed=3157; 2962ms crash c1; 4865ms restart c1; {power}"), 9_200, 1),
        ("commit seed=2933; 1482ms partition o1 s2 | s3; 3822ms crash s3".into(), 6_519, 0),
    ] {
        assert_eq!(shown_fault(&run, ms), Some(fault), "{run}");
    }
}

#[test]
fn an_ended_fault_is_named_if_the_present_ones_do_not_explain_the_trouble() {
    for (run, ms) in [
        ("pbft seed=723; 3237ms crash n1; 3951ms restart n1; 5884ms pause n2", 8_564),
        ("clocks seed=8880; 1080ms partition n2 | n1 n3; 2007ms heal all; 3278ms crash n1", 4_712),
    ] {
        assert!(headline(run, ms).added.contains(&"ended_fault"), "{run}");
    }
}

#[test]
fn a_fault_that_the_headline_leaves_out_is_listed() {
    let release = "4368ms fault r1 bug; 4368ms command r1 release";
    let run = format!("prevention seed=7802; 2413ms slow g1 200ms; {release}");
    let (headline, faults) = (headline(&run, 10_186), faults(&session_at(&run, 10_186)));
    assert_eq!(headline.added, ["slow"]);
    assert!(headline.other_faults.contains(&faults[1].label));
}

#[test]
fn a_recovery_stands_once_a_brief_relapse_is_over() {
    let run = "bully seed=871; 3394ms pause n2; 5737ms crash n5; 6849ms resume n2";
    assert!(step(run, 8_842, 1, Recovered).reached.is_some());
}

#[test]
fn no_recovery_is_announced_while_another_fault_is_present() {
    let run = "shed seed=2489; 1255ms set rate 200; 3471ms slow c1 200ms; 4184ms crash s1";
    assert_eq!(step(run, 7_838, 1, Recovered).detail, "");
    assert!(count(run, 7_838).predates_fault);
}

#[test]
fn the_crash_of_a_paused_node_is_no_bystander() {
    let run = "bulkhead seed=91; 1959ms pause g1; 2843ms pause s1; 4437ms crash g1";
    assert!(step(run, 6_933, 2, Failure).reached.is_some());
}

#[test]
fn a_node_that_a_defect_has_crashed_is_named() {
    let votes = "3047ms fault o1 crash-after-votes";
    let run = format!("commit seed=2899; 1396ms partition o1 s2 | s3; {votes}; 5025ms heal all");
    assert_eq!(shown_fault(&run, 8_804), Some(1));
    assert_eq!(headline(&run, 8_804).added, ["crashed"]);
}

#[test]
fn a_fault_of_an_isolated_node_gives_way_to_the_partition() {
    let run =
        "shards seed=2124; 2378ms partition n6 | n1 n2 n3 n4 n5 n7 n8 r1; 4037ms slow n6 200ms";
    assert_eq!(shown_fault(run, 7_341), Some(0));
}

#[test]
fn a_general_who_gets_no_orders_is_not_served() {
    let count = count(
        "generals seed=5450; 1638ms partition n2 | n1 n3 n4; 4096ms fault n3 tell n2 retreat",
        6_697,
    );
    assert!(count.served < count.total);
}

#[test]
fn a_count_is_qualified_just_after_a_harmed_request() {
    assert!(
        count("raft seed=9562; 1964ms crash n1; 2962ms partition n3 | n1 n2 n4 n5 c1 c2; 5844ms heal all", 6_606).predates_fault
    );
}

#[test]
fn a_later_fault_has_its_own_stages_before_the_first_recovery_is_confirmed() {
    let mended = "3005ms set floor_percent 0; 3005ms fault d1 refuse; 4208ms command d1 mend";
    let run = format!("health seed=841; {mended}; 4775ms slow s2 200ms");
    assert!(step(&run, 7_040, 1, Failure).reached.is_some());
    let healed = "1592ms partition s3 | c1 g1 s1 s2; 2481ms heal all";
    let run = format!("bulkhead seed=4593; {healed}; 3998ms slow s2 200ms");
    assert!(timed_step(&run, 5_952, 1, Detected).is_unclear);
}

#[test]
fn a_client_that_cannot_keep_up_explains_an_idle_service() {
    let run = "shed seed=4831; 3113ms set rate 200; 5604ms slow c1 200ms";
    // The failures that the client is still reading are the rejections of the higher load.
    assert_eq!(
        (shown_fault(run, 7_781), headline(run, 7_781).added),
        (Some(1), vec!["fault_present", "slow"])
    );
}

#[test]
fn a_fault_after_the_last_request_is_no_cause() {
    let run = "system seed=7390; 1978ms fault items flush; 2193ms crash people; 4417ms pause web3";
    assert!(!headline(run, 7_477).added.contains(&"paused"));
}

#[test]
fn the_cut_link_of_an_unserved_client_is_named() {
    let run = "conflicts seed=1; 1s partition n1 | n2 c1 c2; 6500ms cut c2 n2";
    assert!(headline(run, 7_000).added.contains(&"link_cut"));
}

#[test]
fn a_restart_that_ends_a_hang_is_not_the_cause() {
    let run = "bulkhead seed=5924; 2762ms fault s1 slow 30s; 3632ms crash s1; 3632ms restart s1";
    assert_eq!(shown_fault(run, 5_832), Some(0));
}

#[test]
fn a_customer_whose_results_still_arrive_is_served() {
    assert_eq!(count("checkpoint seed=1; 1s cut c1 w1", 3_000).served, 1);
}

#[test]
fn a_round_that_takes_its_usual_time_keeps_nobody_waiting() {
    let run = "paxos seed=4794; 1819ms pause a1; 2386ms resume a1; 3076ms pause a2";
    assert_eq!(count(run, 7_450).waiting, 0);
}

#[test]
fn a_fault_that_the_failure_needs_is_named_in_the_headline() {
    for (run, ms, claim) in [
        ("pbft seed=788; 1860ms fault n1 equivocate; 2939ms pause n1", 5_024, "fault_present"),
        ("checkpoint seed=1; 2586ms cut w1 c1; 4270ms crash w1", 5_000, "link_cut"),
    ] {
        assert!(headline(run, ms).added.contains(&claim), "{run}");
    }
}

#[test]
fn a_cut_is_named_even_if_its_node_stops_later() {
    assert!(
        headline("phi seed=3431; 3014ms partition n1 | n2 n3 m1; 6037ms crash n1", 9_922)
            .added
            .contains(&"cut_off_from_all")
    );
}

#[test]
fn no_fault_is_the_only_cause_while_requests_that_another_one_lost_are_open() {
    let run = "bulkhead seed=647; 1427ms fault s1 slow 30s; 2803ms crash g1; 3102ms restart g1";
    assert!(!headline(run, 4_197).added.contains(&"caused_by"));
}

#[test]
fn a_stopped_checker_comes_before_an_old_error() {
    let run =
        "versions seed=1; 1s fault v1 program set; 1s command c1 sort 4 2 7 4; 2500ms crash g1";
    assert_eq!((headline(run, 3_000).id, shown_fault(run, 3_000)), ("crashed", Some(1)));
}

#[test]
fn the_timeline_shows_a_failure_for_as_long_as_one_client_is_not_served() {
    let scene = session_at("commit seed=1; 1s cut s2 o1", 7_000).scene();
    let outages = faultline_draw::timeline::silent_outages(&scene);
    assert!(scene.service.failed && outages.last().is_some_and(|it| it.1 == scene.time));
}

#[test]
fn decisions_from_before_a_crash_are_marked() {
    assert!(count("generals seed=1; 2500ms crash n1", 6_000).predates_fault);
}

#[test]
fn a_cut_between_two_clients_is_no_cause() {
    let run = "pbft seed=9360; 3068ms cut c2 c1; 4062ms crash n1";
    assert!(!headline(run, 8_945).added.contains(&"link_cut"));
}

#[test]
fn flipped_bits_have_not_ended_while_the_record_is_corrupt() {
    let flips = ["1", "3", "5"].map(|bit| format!("4392ms fault s1 flip 1 {bit}")).join("; ");
    let run = format!("ecc seed=9240; 3228ms crash c1; {flips}");
    let label = faults(&session_at(&run, 6_798))[1].label.clone();
    assert_eq!(step(&run, 6_798, 1, Introduced).detail, label);
}

#[test]
fn detectors_are_not_ranked_by_speed_beside_a_slow_node() {
    let loss = (1..=4).map(|it| format!("7633ms link n{it} m1 loss=20%")).collect::<Vec<_>>();
    let faults = format!("3218ms slow n4 200ms; 5290ms pause n3; {}", loss.join("; "));
    let run = format!("detectors seed=2061; {faults}; 9206ms resume n3");
    assert!(!headline(&run, 11_111).id.ends_with("less_accurate"));
}
