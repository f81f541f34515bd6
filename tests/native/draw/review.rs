//! The chain of overlapping faults agrees with a replay that leaves a fault out.

use faultline::sim::faults::FaultStage;
use faultline::sim::rng::{Purpose, Rng};
use faultline::sim::{Input, Time};
use faultline_play::Session;
use faultline_play::chain::{BlameReview, ShownFault, most_relevant_fault};
use faultline_play::press::Presses;

/// A run, a time in milliseconds, and whether each press has a failure then.
const CASES: [(&str, u64, &[bool]); 9] = [
    (
        "bully seed=3077; 1179ms crash n5; 1233ms partition n1 n5 | n2 n3 n4; 2450ms heal all",
        4_000,
        &[true, true],
    ),
    ("bully seed=2023; 1272ms crash n1; 1274ms crash n3; 1595ms restart n1", 3_000, &[true, false]),
    ("health seed=2041; 1017ms crash d1; 1353ms crash s5", 4_233, &[true, false]),
    (
        "redundancy seed=1191; 1013ms fault s3 half-speed; 2939ms skew s3 -194917ppm",
        8_000,
        &[true, false],
    ),
    ("system seed=2134; 1027ms fault db slow 200ms; 1369ms crash web1", 7_000, &[true, true]),
    (
        "raft seed=2132; 1320ms cut c2 n3; 1523208us partition n1 n3 c2 | n4 n5 c1; 1525124us partition n4 | n2 n3 c1 c2",
        6_000,
        &[false, true, true],
    ),
    (
        "raft seed=1; 1ms fire n1 election; 1s crash n5; 3s crash n4; 5s crash n3",
        7_000,
        &[false, false, true],
    ),
    ("phi seed=1; 3s crash n1; 6s crash n2", 9_000, &[true, true]),
    ("retry seed=1; 1s crash s1; 1001ms crash d1", 6_000, &[true, false]),
];

fn session(run: &str) -> Session {
    Session::play_script(&format!("lab {}", run.replace("; ", "\n")).parse().unwrap()).unwrap()
}

fn faults_at(review: &mut BlameReview, session: &mut Session, ms: u64) -> Vec<ShownFault> {
    session.seek_time(Time(ms * 1_000));
    review.faults(session, &session.scene(), &Presses::of(session))
}

#[test]
fn only_a_fault_that_makes_a_difference_has_a_failure() {
    let mut wrong = Vec::new();
    for (run, ms, expected) in CASES {
        let faults = faults_at(&mut BlameReview::default(), &mut session(run), ms);
        let failed: Vec<bool> =
            faults.iter().map(|it| it.record.has(FaultStage::Failure)).collect();
        if failed != expected || !expected[most_relevant_fault(&faults).unwrap()] {
            wrong.push(format!("{run}: {failed:?}"));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn the_result_does_not_depend_on_earlier_seeks_and_forks() {
    for (seed, (run, ms, _)) in (0..).zip(CASES) {
        let (mut kept, mut session) = (BlameReview::default(), session(run));
        let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
        for round in 0..6 {
            let ms = 1_000 + rng.below(ms);
            let fresh = faults_at(&mut BlameReview::default(), &mut session, ms);
            assert_eq!(faults_at(&mut kept, &mut session, ms), fresh, "{run} at {ms} ms");
            if round == 3 {
                let nodes = session.scene().nodes;
                assert!(nodes.iter().any(|node| session.act(Input::Pause(node.id)).is_ok()));
            }
        }
    }
}
