//! The figures of the course's claims, measured: how often a vote and a recovery block have no right answer.

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, Span, Time};

use super::LAB;
use super::config::{Config, Test};
use super::node::{GUARD, USERS, VERSIONS, own_program};

fn setup(params: &[(&str, u64)]) -> Setup {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in params {
        setup.set_param(name, *value).expect("it is in the range");
    }
    setup
}

/// Three versions, each with its mistakes.
fn begin(setup: &Setup) -> Box<dyn Run> {
    let mut run = setup.start().expect("the setup makes sense");
    run_until(run.as_mut(), Time(1));
    for node in VERSIONS {
        run.apply(&Input::Fault(node, own_program(node).fault().into())).expect("it can have it");
    }
    run
}

/// How many of 1000 requests get no right answer, measured over so many, and by probability theory.
fn measured(params: &[(&str, u64)], requests: u64) -> (u64, u64) {
    let mut setup = setup(params);
    for (name, value) in [("pause_ms", 1), ("work_ms", 1)] {
        setup.set_param(name, value).expect("it is in the range");
    }
    let mut run = begin(&setup);
    let figure = |run: &dyn Run, name| {
        run.scene().metrics.iter().find(|it| it.name == name).expect("it is measured").value
    };
    while figure(run.as_ref(), "requests") < requests {
        let later = run.now() + Span::from_secs(2);
        run_until(run.as_mut(), later);
    }
    assert!(run.violations().is_empty(), "{setup}: {:?}", run.violations());
    (figure(run.as_ref(), "without a right answer"), Config::new(&setup).expected_failures())
}

#[test]
fn a_vote_has_no_right_answer_for_28_of_1000_and_for_100_if_all_mistakes_are_shared() {
    for (common, expected) in [(0, 28), (50, 64), (100, 100)] {
        let (measured, formula) = measured(&[("common_percent", common)], 20_000);
        assert_eq!(formula, expected);
        assert!(measured.abs_diff(expected) <= 5, "{common} % shared: {measured}, not {expected}");
    }
}

#[test]
fn a_recovery_block_is_as_good_as_its_test() {
    for test in [Test::Off, Test::InOrder, Test::AsMany, Test::Strict, Test::Full] {
        for mistakes in [0, 1] {
            let params = [
                ("method", 1),
                ("test", test as u64),
                ("mistakes", mistakes),
                ("errs_percent", 20),
            ];
            let (measured, formula) = measured(&params, 4_000);
            assert!(
                measured.abs_diff(formula) <= 20,
                "{test:?} {mistakes}: {measured}, not {formula}"
            );
        }
    }
}

/// 4 is near enough to 6, and 6 to 8, but 4 is not near enough to 8.
#[test]
fn of_answers_that_differ_a_little_the_one_that_most_are_near_to_goes_out() {
    for (tolerance, expected) in [(0, None), (1, None), (2, Some("6")), (4, Some("4"))] {
        let setup = setup(&[("vote_on", 1), ("tolerance", tolerance)]);
        let mut run = setup.start().expect("the setup makes sense");
        run_until(run.as_mut(), Time(1));
        run.apply(&Input::Command(USERS, "sort 1 9 4 8".into())).expect("they can ask");
        run_until(run.as_mut(), Time(1_000_000));
        let scene = run.scene();
        let guard = scene.nodes.iter().find(|node| node.id == GUARD).expect("it is there");
        let answer = guard.beliefs.first().map(|belief| belief.believes.to_string());
        assert_eq!(answer.as_deref(), expected, "tolerance {tolerance}");
    }
}
