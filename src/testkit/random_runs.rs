//! Generates each of a lab's random runs once, and applies the checks of several modules to it.

use faultline_kit::Run;
use faultline_play::analysis::search::{Attack, attack};
use faultline_play::{Limits, watch_script};
use faultline_sim::{Span, Step};

use crate::adversary::{assert_no_violation, assert_recovers};
use crate::consistency::ConsistencyChecker;
use crate::headlines::{self, FaultRun};
use crate::verdicts::ClientHarmChecker;
use crate::{Suite, explanation, pictures, seed_count};

/// Checks that the corrected variant survives the adversary, and recovers once the faults end. In a fifth of the
/// runs, it also checks the verdicts of each step.
pub fn attacks_pass_every_check(suite: &Suite) {
    let seeds = suite.adversary_seeds();
    let mut actions = 0;
    let mut unjudged = 0;
    for &seed in &seeds {
        let setup = suite.setup(seed);
        let pace = Span::from_ms([20, 60, 150, 400][(seed % 4) as usize]);
        let plan = Attack { time: Span::from_secs(8), pace, wipe: false };
        let attacked = attack(&setup, seed, plan).expect("the setup is valid");
        actions += attacked.acts.len();
        unjudged += usize::from(attacked.run.is_undecided("linearizable"));
        assert_no_violation(&attacked);

        if seed < seed_count() / 5 {
            let inputs = attacked.acts.clone();
            let end = attacked.run.now();
            let faults = FaultRun { setup: setup.clone(), inputs, end };
            let limits = Limits { steps: 10_000, ..Limits::default() };
            check_verdicts(suite, &faults, |observer| {
                watch_script(&faults.script(), limits, observer).expect("it started before")
            });
        }

        assert_recovers(suite, &setup, attacked);
    }

    // The test proves nothing if most actions are rejected, or if many runs have too many concurrent operations.
    assert!(actions > 10 * seeds.len(), "only {actions} actions");
    assert!(
        unjudged <= 1 + seeds.len() / 10,
        "{unjudged} runs were not checked for linearizability"
    );
}

/// Checks the verdicts, the headlines and the picture in runs with up to three overlapping faults, as a learner would
/// inject them.
pub fn overlapping_faults_pass_every_check(suite: &Suite) {
    let mut headlines = headlines::Checker::new(suite.lab);
    for seed in 0..(seed_count() / 3).min(80) {
        let faults = FaultRun::random(suite, seed);
        let run =
            check_verdicts(suite, &faults, |observer| headlines.check_fault_run(&faults, observer));
        assert_eq!(pictures::picture_problems(&run.scene(), false), [""; 0], "{}", faults.script());

        // An experiment costs up to sixteen runs.
        if seed.is_multiple_of(9) {
            explanation::check_run(&faults.script());
        }

        // Even seeds have the default settings, for which the time of expiry is chosen.
        if seed.is_multiple_of(2) {
            headlines.check_expiry(faults);
        }
    }

    let problems: Vec<_> = headlines.problems().collect();
    assert!(problems.is_empty(), "{}", problems.join("\n\n"));
}

/// Asserts that the ledger, the diagram, the narration and the clients' log agree in the steps that `play` reports.
fn check_verdicts<T>(
    suite: &Suite,
    faults: &FaultRun,
    play: impl FnOnce(&mut dyn FnMut(&Step, &dyn Run)) -> T,
) -> T {
    let mut views = ConsistencyChecker::new(suite.lab);
    let mut harm = ClientHarmChecker::new(suite);
    let result = play(&mut |step, run| {
        views.observe(step, run);
        harm.observe(step, run);
    });
    assert_eq!(views.inconsistency.or(harm.mismatch), None, "{}", faults.script());
    result
}
