//! The count and "What caused this?". Each lab's random runs check the same properties.

use faultline_play::analysis::causes::CauseQuestion;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::press::Presses;
use faultline_testkit::effort;
use faultline_testkit::explanation::{check_experiment, check_observations, session_after};
use serde_json::{Value, json};

use crate::cli::{exit_code, run_faultline, stdout_of};
use crate::sim::overlapping_faults::session_at;

fn causes(file: &str, input: &str) -> Value {
    stdout_of(&run_faultline(&["causes", file, "--json"], input)).parse().expect(file)
}

#[test]
fn every_case_has_its_answer() {
    for line in include_str!("../../explanation/causes/expected.tsv").lines().skip(1) {
        let [file, question, kind, sets, _] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let set =
            |text: &str| text.split('+').filter_map(|it| it.parse::<u8>().ok()).collect::<Vec<_>>();
        let sets: Vec<_> = sets.split(" | ").filter(|_| kind != "none").map(set).collect();
        let answer = &causes(&format!("tests/explanation/causes/{file}"), "")[question];
        assert_eq!([&answer["kind"], &answer["sets"]], [&json!(kind), &json!(sets)], "{file}");
    }
}

#[test]
fn a_script_whose_action_is_refused_gets_no_answer() {
    let output =
        run_faultline(&["causes", "-"], "lab breaker\n1s restart s1\n2s crash s1\n6s stop");
    assert_eq!((exit_code(&output), stdout_of(&output).as_str()), (2, ""));
}

#[test]
fn a_replay_keeps_the_place_of_an_input_among_simultaneous_events() {
    let session =
        session_after(&"lab raft\n@2 crash n1\n@4 crash n2\n1s crash n3\n5s stop".parse().unwrap());
    assert!(session.service().failed && session.inputs().any(|it| it.crowded));
    check_experiment(&session, CauseQuestion::Failure);
}

#[test]
fn the_properties_hold_at_moments_with_overlapping_faults() {
    for line in include_str!("../../explanation/moments.txt").lines().skip(1).step_by(effort(5, 1))
    {
        check_observations(&session_after(&line.replace("; ", "\n").parse().expect(line)));
    }
}

#[test]
fn a_setting_is_a_change_until_it_is_restored() {
    let session = session_at("shed rate=30; 1s set rate 40; 2s set rate 40; 3s set rate 30", 4_000);
    let faults = Fault::all(session.setup(), &session.scene(), &Presses::of(&session));
    let facts: Vec<_> =
        faults.iter().map(|it| (it.number, it.is_change(), it.ended.map(|it| it.0))).collect();
    assert_eq!(facts, [(Some(1), true, Some(3_000_000))]);
}

#[test]
fn each_client_has_the_first_state_that_applies() {
    for (run, ms, expected) in [
        ("raft", 10, [0, 0, 0, 0, 2]),
        ("raft; 2s crash c1", 9_000, [1, 0, 0, 0, 1]),
        ("raft; 1s partition c1 | n1 n2 n3 n4 n5; 4s pause c1", 6_000, [1, 0, 0, 1, 0]),
        ("request timeout_ms=9000 latency_ms=900", 3_300, [0, 0, 1, 0, 0]),
        (
            "request seed=588; 2006ms slow s1 200ms; 3787ms crash s1; 6832ms restart s1",
            7_250,
            [0, 1, 0, 0, 0],
        ),
    ] {
        let it = session_at(run, ms).run().user_count();
        assert_eq!([it.served, it.late, it.waiting, it.failed, it.idle], expected, "{run}");
    }
}

#[test]
fn a_setting_of_one_has_its_unit_in_the_singular() {
    let param = faultline::labs::find("replication").unwrap().param("write_quorum").unwrap();
    let labels =
        [1, 2].map(|value| faultline_play::explain::names::labels::setting_label(param, value));
    assert_eq!(labels, ["1 replica", "2 replicas"]);
}
