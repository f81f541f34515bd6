//! Bully and Raft, with each failure detector monitoring the leader.

use faultline_kit::detection::watch::ALL_DETECTORS;
use faultline_sim::faults::FaultStage;

use super::run_with_seed;

/// Returns the time from the leader's crash until a node suspects the leader, in µs.
fn detection_time_us(lab: &str, detector: &str, seed: u64) -> u64 {
    // Run Raft without clients, because a client would also suspect a silent leader.
    let calm = if lab == "raft" { "clients=0" } else { "" };
    let text = format!(
        "lab {lab} detector={detector} {calm}\n2s expect agreed\n+1ms crash leader\n+4s expect agreed\n+1ms stop\n"
    );
    let outcome = run_with_seed(&text, seed);
    assert!(outcome.problems.is_empty(), "{text}{:?}", outcome.problems);
    assert!(outcome.run.violations().is_empty(), "{text}");

    let faults = outcome.run.faults();
    let crash = faults.first().expect("the leader crashed");
    // Use the first detection, since a recurring error is detected again.
    let detected = crash.history.iter().find(|it| it.stage == FaultStage::Detected);
    let detected = detected.expect("a node detected the crash");
    detected.time.since(crash.introduced().time).us()
}

/// Returns the shortest and longest silence that a detector tolerates, in µs, for heartbeat interval H:
///
/// - `timeout`: the timeout.
/// - `expected-arrival`: H plus a margin (Chen et al.).
/// - `phi-logistic`, `phi-normal`: H plus the number of deviations at which the tail probability is 10^−8.
/// - `phi-exponential`: 8 ln 10 mean intervals (Cassandra).
/// - `loop`: the timeout, plus up to one interval because it counts ticks (HB-2).
///
/// The standard deviation is H/4. That is the minimum that the detector uses, and the measured deviation is no larger:
/// latencies differ by at most 10 ms, and the window's two initial samples each differ from H by H/4.
fn tolerated_silence(detector: &str, heartbeat: f64, timeout: f64) -> (f64, f64) {
    // The number of standard deviations y at which phi reaches 8. For the logistic approximation, y (1.5976 + 0.070566
    // y²) = ln(10^8 − 1). For the normal distribution, the tail Q(y) = 10^−8.
    const LOGISTIC_DEVIATIONS: f64 = 5.2260;
    const NORMAL_DEVIATIONS: f64 = 5.6120;
    let patience = match detector {
        "loop" => return (timeout, timeout + heartbeat),
        "timeout" => timeout,
        "expected-arrival" => heartbeat + timeout,
        "phi-logistic" => heartbeat + LOGISTIC_DEVIATIONS * heartbeat / 4.0,
        "phi-normal" => heartbeat + NORMAL_DEVIATIONS * heartbeat / 4.0,
        "phi-exponential" => 8.0 * 10.0_f64.ln() * heartbeat,
        _ => panic!("six detectors"),
    };
    (patience, patience)
}

/// A follower receives the last heartbeat no earlier than one interval H plus one latency before the crash, and no
/// later than one latency after the crash. The follower then waits for the detector's timeout, plus a random time up to
/// the width of the timeout range. The detection time is therefore in (timeout − H − latency, timeout + width +
/// latency]. The test allows one more millisecond either way, because a detector estimates the mean from only about
/// twenty intervals.
#[test]
fn every_detector_gives_bounded_leader_crash_detection_in_bully_and_raft() {
    for (name, bounds) in [
        ("bully", ["timeout_ms_min", "timeout_ms_max"]),
        ("raft", ["election_ms_min", "election_ms_max"]),
    ] {
        let lab = faultline::labs::find(name).expect("it is in the catalogue");
        let of = |param| lab.param(param).expect("the parameter exists").default as f64 * 1_000.0;
        let heartbeat = of("heartbeat_ms");
        let [least, most] = bounds.map(of);
        let latency = of("latency_ms_max");

        let near = 1_000.0;
        for seed in 0..20 {
            for detector in ALL_DETECTORS {
                let took = detection_time_us(name, detector, seed) as f64;
                let (shortest, longest) = tolerated_silence(detector, heartbeat, least);
                let from = shortest - heartbeat - latency - near;
                let to = longest + (most - least) + latency + near;
                assert!(from < took && took <= to, "{name} {detector} {seed}: {from} {took} {to}");
            }
        }
    }
}

/// Raft §5.2: the random wait that prevents simultaneous candidates belongs to the protocol, so it applies with every
/// detector.
#[test]
fn raft_election_timeout_is_randomized_with_every_detector() {
    for detector in ALL_DETECTORS {
        let times: std::collections::BTreeSet<u64> =
            (0..12).map(|seed| detection_time_us("raft", detector, seed)).collect();
        let first = times.first().expect("twelve");
        let last = times.last().expect("twelve");
        assert!(times.len() > 8 && last - first > 10_000, "{detector}: {times:?}");
    }
}
