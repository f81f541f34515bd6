//! Tests that measure how often a vote and a recovery block fail, and compare that with the formulas.

mod picture;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, Span, Time};

use crate::LAB;
use crate::protocol::config::{AcceptanceTest, Config};
use crate::protocol::message::Fault;
use crate::protocol::node::{GUARD, USERS, VERSIONS, initial_program};

faultline_testkit::lab_tests!(crate::LAB);

fn setup(params: &[(&str, u64)]) -> Setup {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in params {
        setup.set_param(name, *value).expect("the value is in range");
    }
    setup
}

/// Starts a run in which all three versions have their bugs enabled.
fn start_with_faulty_versions(setup: &Setup) -> Box<dyn Run> {
    let mut run = setup.start().expect("the setup is valid");
    run_until(run.as_mut(), Time(1));
    for node in VERSIONS {
        run.apply(&Input::Fault(node, Fault::Program(initial_program(node)).to_string()))
            .expect("a version accepts this fault");
    }
    run
}

/// Returns the measured and the predicted failures per 1,000 requests, after at least `requests` requests.
fn measured_and_predicted_failures(params: &[(&str, u64)], requests: u64) -> (u64, u64) {
    let mut setup = setup(params);
    for (name, value) in [("pause_ms", 1), ("work_ms", 1)] {
        setup.set_param(name, value).expect("the value is in range");
    }

    let mut run = start_with_faulty_versions(&setup);
    let metric = |run: &dyn Run, name| {
        run.scene().metrics.iter().find(|it| it.name == name).expect("the metric exists").value
    };
    while metric(run.as_ref(), "requests") < requests {
        let later = run.now() + Span::from_secs(2);
        run_until(run.as_mut(), later);
    }

    assert!(run.violations().is_empty(), "{setup}: {:?}", run.violations());
    (metric(run.as_ref(), "without a right answer"), Config::new(&setup).expected_failures())
}

#[test]
fn vote_failure_rate_rises_with_the_share_of_common_bugs() {
    for (common, expected) in [(0, 28), (50, 64), (100, 100)] {
        let (measured, formula) =
            measured_and_predicted_failures(&[("common_percent", common)], 20_000);
        assert_eq!(formula, expected);
        assert!(measured.abs_diff(expected) <= 5, "{common} % shared: {measured}, not {expected}");
    }
}

#[test]
fn recovery_block_failure_rate_matches_the_formula_for_each_acceptance_test() {
    for test in [
        AcceptanceTest::Off,
        AcceptanceTest::InOrder,
        AcceptanceTest::AsMany,
        AcceptanceTest::Strict,
        AcceptanceTest::Full,
    ] {
        for mistakes in [0, 1] {
            let params = [
                ("method", 1),
                ("test", test as u64),
                ("mistakes", mistakes),
                ("errs_percent", 20),
            ];

            let (measured, formula) = measured_and_predicted_failures(&params, 4_000);
            assert!(
                measured.abs_diff(formula) <= 20,
                "{test:?} {mistakes}: {measured}, not {formula}"
            );
        }
    }
}

/// With a tolerance of 2, the answer 4 agrees with 6, and 6 agrees with 8, but 4 does not agree with 8.
#[test]
fn inexact_voting_picks_the_result_with_the_most_matches_within_tolerance() {
    for (tolerance, expected) in [(0, None), (1, None), (2, Some("6")), (4, Some("4"))] {
        let setup = setup(&[("vote_on", 1), ("tolerance", tolerance)]);
        let mut run = setup.start().expect("the setup is valid");
        run_until(run.as_mut(), Time(1));
        run.apply(&Input::Command(USERS, "sort 1 9 4 8".into()))
            .expect("the users accept this command");
        run_until(run.as_mut(), Time(1_000_000));

        let scene = run.scene();
        let guard = scene.nodes.iter().find(|node| node.id == GUARD).expect("the guard exists");
        let answer = guard.beliefs.first().map(|belief| belief.believes.to_string());
        assert_eq!(answer.as_deref(), expected, "tolerance {tolerance}");
    }
}
