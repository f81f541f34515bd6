//! Failure detectors, tested against their definitions, the test suites of well-known implementations, and closed-form
//! formulas over many seeds.

mod as_printed;
mod comparison;
mod heartbeat;
mod leader_watch;
mod phi;
mod settings;
mod swim;
mod uptime;

use faultline_play::{Limits, Script, ScriptOutcome, run_script, watch_script};
use faultline_sim::Time;

fn assert_close(actual: f64, expected: f64, tolerance: f64) {
    assert!((actual - expected).abs() <= tolerance, "{actual} is not {expected} ± {tolerance}");
}

/// Runs a script to its end with this seed.
fn run_with_seed(text: &str, seed: u64) -> ScriptOutcome {
    let mut script: Script = text.parse().expect("the script is valid");
    script.setup.seed = seed;
    run_script(&script, Limits::default()).expect("the script is valid")
}

/// Returns the time and reason of each firing of a rule. Panics if the lab has no such rule.
fn firings(script: &Script, rule: &str) -> Vec<(Time, String)> {
    assert!(script.setup.lab().rulebook().get(rule).is_some(), "the lab has no rule {rule}");
    let mut firings = Vec::new();
    let outcome = watch_script(script, Limits::default(), &mut |step, _| {
        let fired = step.fired.iter().filter(|firing| firing.rule == rule);
        firings.extend(fired.map(|firing| (step.time, firing.because.clone())));
    });
    assert!(outcome.expect("the script is valid").problems.is_empty(), "{script}");
    firings
}

/// Returns the reason of each firing of a rule with this seed.
fn firing_reasons(text: &str, seed: u64, rule: &str) -> Vec<String> {
    let mut script: Script = text.parse().expect("the script is valid");
    script.setup.seed = seed;
    firings(&script, rule).into_iter().map(|(_, because)| because).collect()
}

/// Like [`run_with_seed`], but returns two of the lab's metrics.
fn measure_metrics(text: &str, seed: u64, names: [&str; 2]) -> [u64; 2] {
    let metrics = run_with_seed(text, seed).run.scene().metrics;
    let value = |name: &str| metrics.iter().find(|metric| metric.name == name).map(|it| it.value);
    names.map(|name| value(name).expect("the lab measures it"))
}
