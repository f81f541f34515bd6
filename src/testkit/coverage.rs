//! Checks that the lab's own checks are not vacuous: every invariant and goal can fail, and every selector can match.

use std::collections::{BTreeMap, BTreeSet};

use faultline_kit::{Lab, Run};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::faults::FaultStage;

use crate::Suite;
use crate::content::all_scripts;

/// The outcomes observed across all of a lab's scripts.
#[derive(Default)]
struct ObservedOutcomes {
    /// For each goal, whether the goal has ever been true and whether it has ever been false.
    goals: BTreeMap<&'static str, (bool, bool)>,
    /// The selectors that have matched a node.
    matched_selectors: BTreeSet<&'static str>,
    broken_invariants: BTreeSet<&'static str>,
    stages: BTreeSet<FaultStage>,
}

impl ObservedOutcomes {
    fn record_script(&mut self, lab: &'static Lab, script: &Script) {
        let outcome = watch_script(script, Limits::default(), &mut |_, run| self.observe(lab, run))
            .expect("the script is valid");
        self.broken_invariants
            .extend(outcome.violations.iter().map(|violation| violation.invariant));
        for fault in outcome.run.faults() {
            self.stages.extend(fault.history.iter().map(|reached| reached.stage));
        }
    }

    fn observe(&mut self, lab: &'static Lab, run: &dyn Run) {
        for goal in lab.goals() {
            let (held, failed) = self.goals.entry(goal.name).or_default();
            if !(*held && *failed) {
                let holds = run.holds(goal.name).expect("the lab evaluates its own goals");
                *held |= holds;
                *failed |= !holds;
            }
        }

        for selector in lab.selectors() {
            if !self.matched_selectors.contains(selector.name) && run.find(selector.name).is_some()
            {
                self.matched_selectors.insert(selector.name);
            }
        }
    }
}

/// Checks that the lab's scripts exercise every invariant, goal and selector, and reach an error, a failure, a
/// detection and a recovery.
pub fn scripts_exercise_every_check_and_fault_stage(suite: &Suite) {
    let mut problems = Vec::new();
    let lab = suite.lab;
    let mut seen = ObservedOutcomes::default();
    all_scripts(lab).iter().for_each(|script| seen.record_script(lab, script));

    let mut report = |what: String| problems.push(format!("{}: {what}", lab.id));
    for (goal, (held, failed)) in &seen.goals {
        if !held {
            report(format!("the goal `{goal}` never holds"));
        }
        if !failed {
            report(format!("the goal `{goal}` always holds"));
        }
    }

    for selector in lab.selectors().filter(|it| !seen.matched_selectors.contains(it.name)) {
        report(format!("`{}` never matches a node", selector.name));
    }
    for invariant in lab.invariants.iter().filter(|it| !seen.broken_invariants.contains(it.name)) {
        report(format!("nothing breaks `{}`", invariant.name));
    }

    for stage in
        [FaultStage::Error, FaultStage::Failure, FaultStage::Detected, FaultStage::Recovered]
    {
        if !seen.stages.contains(&stage) {
            report(format!("no fault reaches *{}*", stage.word()));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
