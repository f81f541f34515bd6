//! The sentences of free play are true, blame the right fault, and give the reason.

use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::walk::{Moment, walk};
use faultline_play::{Script, Session};
use faultline_sim::Time;
use faultline_sim::faults::FaultStage;

use super::harm::{BULLY, DETECTORS, SHED, drawn};
use crate::cli::{run_faultline, stdout_of};
use crate::sim::overlapping_faults::session_at;

const RETRY: &str = "arrivals=constant rate=20 layers=0 threads=3 work=constant work_ms=100 queue=200 attempts=2 \
    base_ms=50 jitter=none timeout_ms=500 deadline_ms=1000 pushback_ms=0 budget=none propagate=off";
const BREAKER: &str = "arrivals=constant rate=10 gateway_threads=10 call_timeout_ms=1000 patience_ms=2000 threads=1 \
    work=constant work_ms=80 window=count size=10 slow_ms=1000 open_ms=2000";

/// Returns the walk of a run up to this second.
fn walk_of(run: &str, end: u64) -> Vec<Moment> {
    let script: Script = format!("lab {run}; {end}s stop").replace("; ", "\n").parse().unwrap();
    walk(&Session::play_script(&script).unwrap(), Time(end * 1_000_000))
}

/// Returns the time of the first moment with these words, in milliseconds.
fn told_at(moments: &[Moment], words: &str) -> Option<u64> {
    moments.iter().find(|it| it.headline.claim().contains(words)).map(|it| it.time.0 / 1_000)
}

fn has_stage(run: &str, ms: u64, fault: &str, stage: FaultStage) -> bool {
    session_at(run, ms).run().faults().iter().any(|it| it.what == fault && it.has(stage))
}

#[test]
fn a_leader_of_an_old_term_is_not_said_to_have_the_majority() {
    let run = "raft seed=1; 1s partition n4 n5 | n1 n2 n3; 2s partition n3 n4 n5 | n1 n2";
    let session = session_at(run, 2_000);
    let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
    assert_eq!(headline.id, "split_brain", "{}", headline.claim());
}

#[test]
fn lost_calls_are_no_load() {
    for seed in 1..=8 {
        let run =
            format!("retry seed={seed} {RETRY}; 3s link c1 d1 loss=30%; +0ms link d1 c1 loss=30%");
        assert_eq!(told_at(&walk_of(&run, 10), "overloaded"), None, "seed {seed}");
    }
}

#[test]
fn the_detector_that_acts_is_named_when_its_suspicion_harms_users() {
    let moments = walk_of(&format!("{DETECTORS}; 3s partition n1 | m1"), 6);
    assert_eq!(told_at(&moments, "“Fixed timeout” suspects node 1"), Some(3_399));
    assert_eq!(told_at(&moments, "Users have lost a node"), Some(3_399));
}

#[test]
fn earlier_false_alarms_do_not_hide_a_dead_node() {
    let moments = walk_of(&format!("{DETECTORS}; 3s slow m1 1s; 6s crash n1; 9s slow m1 0s"), 13);
    assert!(moments.last().unwrap().headline.claim().starts_with("Node 1 "), "{moments:?}");
}

#[test]
fn a_returning_leader_lacks_the_writes_of_its_successor() {
    let moments = walk_of(&format!("{BULLY}; 2s crash n5; 5s restart n5"), 9);
    let last = moments.last().unwrap().headline.claim();
    assert_eq!(last, "n5 leads without 50 writes that n4 and n5 accepted.");
}

#[test]
fn writes_are_only_at_risk_while_the_leader_that_has_them_runs() {
    let paused = format!("{BULLY}; 2s pause n5; 5s crash n5");
    assert_eq!(told_at(&walk_of(&paused, 9), "damage"), None);
    assert_eq!(drawn(&session_at(&paused, 9_000), "damage"), []);
    assert!(drawn(&session_at(&paused, 4_000), "error").last().unwrap().words.contains("at risk"));

    let cut_off = format!("{BULLY}; 2s partition n5 | n1 n2 n3 n4 w1 w2; 5s heal all");
    let [damage] = &drawn(&session_at(&cut_off, 9_000), "damage")[..] else { panic!("one damage") };
    assert!((5_000..5_500).contains(&damage.milliseconds().0) && damage.is_ongoing, "{damage:?}");
}

#[test]
fn a_crash_behind_a_cut_is_blamed_once_the_link_is_healed() {
    let run = format!("{DETECTORS}; 3s partition n1 | m1; 5s crash n1; 6s heal all; 8s restart n1");
    assert!(has_stage(&run, 11_000, "crash n1", FaultStage::Failure));
    assert!(!has_stage(&run, 11_000, "crash n1", FaultStage::Masked));
}

#[test]
fn the_direction_that_loses_the_heartbeats_is_not_masked() {
    for (setup, leader, follower) in [(BULLY, "n5", "n4"), ("raft seed=1", "n4", "n1")] {
        let harmful = format!("cut {leader} {follower}");
        let run = format!("{setup}; 2s cut {follower} {leader}; +0ms {harmful}; 6s heal all");
        assert!(has_stage(&run, 10_000, &harmful, FaultStage::Detected), "{run}");
        assert!(!has_stage(&run, 10_000, &harmful, FaultStage::Masked), "{run}");
    }
}

#[test]
fn a_fault_that_stays_in_every_replay_is_not_cleared() {
    let script = "lab bully seed=6 latency_ms_min=10 latency_ms_max=10 job=primary\n2s crash n5\n\
        when sent COORDINATOR n4 n1: drop it\n8s stop\n";
    let answer = stdout_of(&run_faultline(&["causes", "-"], script));
    assert!(
        answer.starts_with("Failure: Fault 1, which stays in every replay, is enough."),
        "{answer}"
    );
}

#[test]
fn a_moment_follows_one_request() {
    for seed in 1..=4 {
        let run = format!("retry seed={seed} {RETRY}; 3s pause d1; 5s resume d1; 10.013s crash d1");
        for moment in walk_of(&run, 13) {
            let text = moment.headline.claim();
            assert!(!text.contains("gives up") || !text.contains("tries again"), "{text}");
        }
    }
}

#[test]
fn the_backlog_of_a_resumed_gateway_and_its_end_are_told() {
    let moments = walk_of(&format!("breaker seed=5 {BREAKER}; 3s pause g1; 6s resume g1"), 16);
    assert_eq!(told_at(&moments, "queue at the gateway"), Some(6_100));
    assert!(
        matches!(told_at(&moments, "The failure is over"), Some(10_000..12_500)),
        "{moments:?}"
    );
}

#[test]
fn retries_keep_an_outage_going_after_any_fault() {
    for (fault, repair) in [("slow d1 1s", "slow d1 0s"), ("fault d1 slow 1s", "command d1 mend")] {
        let moments = walk_of(&format!("retry seed=3 {RETRY}; 3s {fault}; 6s {repair}"), 20);
        assert!(told_at(&moments, "retries keep the outage going") > Some(6_000), "{moments:?}");
    }
}

#[test]
fn a_recovery_is_told_when_it_happens() {
    let moments = walk_of(&format!("{SHED}; 3s crash s1; 5s restart s1"), 10);
    assert!(matches!(told_at(&moments, "served again"), Some(5_980..6_050)), "{moments:?}");
}

#[test]
fn an_even_split_is_explained_by_its_arithmetic() {
    let run = "raft seed=1 reads_percent=0 nodes=6; 2s partition n1 n2 n3 c1 | n4 n5 n6 c2";
    let words = "the largest has 3 of the 6 servers running, and a majority is 4";
    assert!(told_at(&walk_of(run, 6), words) > Some(2_000));
}

#[test]
fn real_settings_are_accepted() {
    let akka = "phi seed=1 nodes=1 threshold=12 interval_ms=5000 pause_ms=30000 longest_ms=60000; 200s crash n1";
    assert!(has_stage(akka, 260_000, "crash n1", FaultStage::Detected));

    let pair = session_at("bully nodes=2 job=primary; 2s crash n2; 4s restart n2", 6_000);
    assert!(pair.run().requests().damage().is_some());
}
