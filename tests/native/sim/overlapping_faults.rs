//! The ledger and the timeline in runs with several faults.

use faultline_play::Session;
use faultline_play::explain::press::Presses;
use faultline_sim::Time;
use faultline_sim::faults::FaultStage::{self, Error};

pub fn session_at(run: &str, ms: u64) -> Session {
    let script = format!("lab {}", run.replace("; ", "\n")).parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.seek_time(Time(ms * 1_000));
    session
}

#[test]
fn the_timeline_shows_a_failure_for_as_long_as_one_client_is_not_served() {
    let scene = session_at("commit seed=1; 1s cut s2 o1", 7_000).scene();
    assert!(scene.observations.failures.ongoing().is_some());
}

#[test]
fn a_press_loses_its_button_if_a_stopped_node_missed_its_fault() {
    let run = "versions seed=1; 1s crash v1; 2s fault v2 program set";
    assert_eq!(Presses::of(&session_at(run, 3_000)).all()[1].button, None);
    let lie = "fault n1 tell n2 retreat";
    let run = format!("generals seed=1491; 2671ms {lie}; 3615ms pause n3; 5153ms {lie}");
    assert_eq!(Presses::of(&session_at(&run, 7_022)).all()[2].button, None);
}

#[test]
fn a_timeout_of_a_call_that_was_already_hanging_does_not_detect_a_later_cut() {
    let run = "breaker seed=8979; 1345ms fault s1 slow 30s; 2395ms partition g1 | c1 s1";
    let faults = session_at(run, 2_800).scene().faults;
    assert_eq!([0, 1].map(|it| faults[it].has(FaultStage::Detected)), [true, false]);
}

#[test]
fn a_slow_monitor_is_blamed_for_its_own_false_alarms() {
    let faults = session_at("phi seed=6493; 2855ms slow m1 200ms", 3_500).scene().faults;
    assert_eq!(faults.len(), 1);
    assert!(faults[0].has(FaultStage::FalseAlarm));
}

#[test]
fn harmless_moves_in_a_manual_network_are_not_blamed() {
    let cases = [
        (
            "bully seed=1; 1s set network manual; +10ms fire n1 silence; +10ms duplicate * n1 n2; +10ms drop * n1 n2; +10ms deliver * n1 n2",
            "fire n1 silence",
        ),
        (
            "paxos network=manual variant=promise-not-saved; +10ms fire p1 ask; +10ms deliver PREPARE p1 a1; +10ms crash a1; +10ms restart a1",
            "crash a1",
        ),
    ];

    for (run, cause) in cases {
        let faults = session_at(run, 1_100).scene().faults;
        let blamed = faults.iter().filter(|it| it.has(FaultStage::Error));
        assert_eq!(blamed.map(|it| &it.what).collect::<Vec<_>>(), [cause]);
    }
}

#[test]
fn the_timeline_shades_an_outage_that_a_late_answer_has_ended() {
    let scene = session_at(
        "request seed=588; 2006ms slow s1 200ms; 3787ms crash s1; 6832ms restart s1",
        7_512,
    )
    .scene();
    let outages = scene.failures;
    assert_eq!(outages.last().map(|it| it.1.0 / 1_000), Some(7_242));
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

#[test]
fn flipped_bits_outlast_a_crash_until_they_are_overwritten() {
    let run = "ecc seed=1; 2s fault s1 flip 1 3; 2s fault s1 lose-write; 2s crash s1";
    let present = |run: &str, ms| -> Vec<bool> {
        session_at(run, ms).scene().faults.iter().map(|it| it.present).collect()
    };
    assert_eq!(present(run, 3_000), [true, false, true]);
    assert_eq!(present(&format!("{run}; 3s restart s1"), 20_000), [false; 3]);
}

#[test]
fn one_clients_answer_does_not_end_the_outage_of_another() {
    let scene = session_at(
        "pbft seed=6920; 2121ms slow c2 200ms; 3351ms pause c2; 6007ms crash n3; 8557ms resume c2",
        9_696,
    )
    .scene();
    let outages = scene.failures;
    assert!(outages.iter().any(|it| (it.0.0..it.1.0).contains(&8_500_000)), "{outages:?}");
}

#[test]
fn a_lost_message_does_not_wait_for_a_slow_receiver() {
    let scene = session_at("raft seed=3079; 1087ms partition n3 | n1 n2 n4 n5 c1 c2; 3103ms slow n4 200ms; 4908ms pause n3", 8_509).scene();
    assert!(scene.messages.iter().all(|it| it.message.from.to_string() != "n3"));
}

#[test]
fn an_error_that_begins_at_a_deadline_does_not_wait_for_the_next_event() {
    let crash = session_at("paxos seed=3536; 3390ms crash a2; 3390ms wipe a2; 3390ms restart a2; 6383ms pause a2; 8052ms crash p2; 9897ms resume a2", 10_799).scene().faults.into_iter().find(|it| it.what == "crash p2");
    assert_eq!(crash.unwrap().reached(Error).unwrap().time.0 / 1_000, 9_500);
}
