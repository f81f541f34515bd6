//! Tests of undo and redo in several runs, using the test lab.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use faultline_sim::{Input, NodeId, Time};

use crate::RUNS_MAX;
use crate::analysis::compare::{ComparisonKind, Figure, Runs, SideSetup};
use crate::testing::{ms, parse_ring_script};

/// Returns two prepared runs that take actions by name. Only the second run has a node n4, so the first run rejects actions on n4.
fn prepared_comparison() -> Runs {
    let side = |nodes: u8| {
        let script = format!("lab ring nodes={nodes}\n300ms crash n1\n600ms restart n1");
        SideSetup::new(format!("{nodes} nodes"), String::new(), parse_ring_script(&script).unwrap())
    };

    let mut runs = Runs::new(ComparisonKind::Runs, &[side(3), side(4)]).unwrap();
    while !runs.prepare(10_000) {}
    runs
}

fn crash(node: u8) -> Input {
    Input::Crash(NodeId::server(node))
}

fn restart(node: u8) -> Input {
    Input::Restart(NodeId::server(node))
}

/// Returns the number of the learner's inputs in each run.
fn learner_input_counts(runs: &Runs) -> Vec<usize> {
    let own = |side: &crate::analysis::compare::Side| {
        side.session().inputs().filter(|it| !it.is_scripted()).count()
    };
    runs.sides().iter().map(own).collect()
}

/// Returns the digests, the metrics and the step of the first difference, after all actions of these tests.
fn final_results(runs: &mut Runs) -> (Vec<String>, Vec<Figure>, Option<u64>) {
    runs.seek(ms(5_000), u64::MAX);
    assert_eq!(runs.end(), ms(5_000));
    let digests = runs.sides().iter().map(|side| side.session().digest()).collect();
    (digests, runs.figures(), runs.sides()[1].differs().map(|it| it.step))
}

#[test]
fn undo_affects_only_the_runs_that_accepted_the_action() {
    let mut runs = prepared_comparison();
    runs.seek(ms(1_000), u64::MAX);
    runs.act(0, &[crash(2)]);
    runs.act(1, &[crash(4)]);
    assert_eq!(
        (runs.undo_in_all().map(|it| it.to_string()).as_deref(), learner_input_counts(&runs)),
        (Some("crash n4"), vec![1, 1])
    );
    assert_eq!(
        (runs.undo_in_all().map(|it| it.to_string()).as_deref(), learner_input_counts(&runs)),
        (Some("crash n2"), vec![0, 0])
    );
    assert!(!runs.can_undo(), "the script's crash stays");
    assert_eq!(
        (runs.redo_in_all().map(|it| it.to_string()).as_deref(), learner_input_counts(&runs)),
        (Some("crash n2"), vec![1, 1])
    );
    assert_eq!(
        (runs.redo_in_all().map(|it| it.to_string()).as_deref(), learner_input_counts(&runs)),
        (Some("crash n4"), vec![1, 2])
    );
}

#[test]
fn action_accepted_by_any_run_clears_every_redo_stack() {
    let mut runs = prepared_comparison();
    runs.act(0, &[crash(2)]);
    runs.undo_in_all().unwrap();
    assert!(runs.act(0, &[crash(9)]).is_refused() && runs.can_redo());
    runs.act(1, &[crash(4)]);
    assert!(!runs.can_redo() && runs.redo_in_all().is_none());
}

#[test]
fn redo_stops_at_an_action_evicted_from_any_run_history() {
    let mut runs = prepared_comparison();
    runs.act(0, &[crash(2)]);
    for _ in 0..RUNS_MAX {
        runs.act(1, &[crash(4), restart(4)]);
    }

    runs.act(0, &[crash(3)]);
    runs.begin_again((0, Time::ZERO));
    assert_eq!(learner_input_counts(&runs), [0, 0]);
    while runs.redo_in_all().is_some() {}
    assert_eq!(learner_input_counts(&runs), [1, 1 + 2 * (RUNS_MAX - 2)]);
}

proptest! {
    #![
        proptest_config(
            ProptestConfig {
                cases: 48, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default()
            }
        )
    ]

    /// The actions happen at arbitrary times, including times in the past and times at which the lab's timer fires.
    #[test]
    fn undo_and_redo_match_fresh_runs_with_the_same_actions(
        actions in prop::collection::vec((0u64..40, 2u8..5, any::<bool>()), 1..4),
    ) {
        let play = |count: usize| {
            let mut runs = prepared_comparison();
            let mut accepted = Vec::new();
            for (index, &(time, node, restarts)) in actions[..count].iter().enumerate() {
                runs.seek(ms(time * 100), u64::MAX);
                let inputs = [crash(node), restart(node)];
                if !runs.act(1, &inputs[..=usize::from(restarts)]).is_refused() {
                    accepted.push(index);
                }
            }
            (runs, accepted)
        };
        let (mut runs, accepted) = play(actions.len());
        for &index in accepted.iter().rev() {
            prop_assert!(runs.undo_in_all().is_some());
            prop_assert_eq!(final_results(&mut runs), final_results(&mut play(index).0));
        }
        prop_assert_eq!(runs.undo_in_all(), None);
        for &index in &accepted {
            prop_assert!(runs.redo_in_all().is_some());
            prop_assert_eq!(final_results(&mut runs), final_results(&mut play(index + 1).0));
        }
        prop_assert_eq!(runs.redo_in_all(), None);
    }
}
