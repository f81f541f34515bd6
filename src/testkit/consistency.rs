//! Checks that the ledger, diagram, counters, log and exports agree throughout every script, and under random
//! faults.

use std::collections::{BTreeMap, BTreeSet};

use faultline_diagrams::Diagram;
use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Run};
use faultline_play::analysis::compare::{ComparisonKind, Runs, SideSetup};
use faultline_play::explain::names::words::format_span;
use faultline_play::explain::narrate::Narrator;
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{FaultId, Scene, Service, Span, Step, Time};

use crate::content::all_scripts;
use crate::ranges::ledger_contradiction;
use crate::{Suite, effort};

/// Number of steps between two checks of the whole scene. The scene is also checked whenever a fault changes its stage.
const CHECK_EVERY_STEPS: u64 = 100;

/// Accumulates what a run's steps have reported, and records the first inconsistency.
pub(crate) struct ConsistencyChecker {
    narrator: Narrator,
    /// The stages of each fault, as reported by the steps. The log and the exports are built from the same steps.
    stages: BTreeMap<FaultId, Vec<FaultStage>>,
    /// Whether the service had failed before this step.
    had_failed: bool,
    pub(crate) inconsistency: Option<String>,
}

impl ConsistencyChecker {
    pub(crate) fn new(lab: &'static Lab) -> ConsistencyChecker {
        let narrator = Narrator::new(lab);
        ConsistencyChecker {
            narrator,
            stages: BTreeMap::new(),
            had_failed: false,
            inconsistency: None,
        }
    }

    pub(crate) fn observe(&mut self, step: &Step, run: &dyn Run) {
        for change in &step.faults {
            if let Some(fault) = change.fault {
                self.stages.entry(fault).or_default().push(change.stage);
            }
        }

        let failed = run.service().failed;
        if self.inconsistency.is_none() && (failed != self.had_failed || !step.faults.is_empty()) {
            self.inconsistency = self.narration_error(step, &run.service());
        }
        self.had_failed = failed;

        let is_due = !step.faults.is_empty() || step.index.is_multiple_of(CHECK_EVERY_STEPS);
        if self.inconsistency.is_none() && is_due {
            let scene = run.scene();
            let inconsistency = ledger_contradiction(&scene).or_else(|| shading_error(&scene));
            self.inconsistency = inconsistency.or_else(|| self.stage_error(&scene));
        }
    }

    /// Returns an error if a step's narration contradicts the service's state after the step.
    fn narration_error(&self, step: &Step, service: &Service) -> Option<String> {
        let failed = service.failed;
        let sentence = self.narrator.sentence(step);
        let says =
            |stage: FaultStage| sentence.contains(&format!(" {}: ", capitalized(stage.word())));
        let reports = |stage| step.faults.iter().any(|change| change.stage == stage);
        let is_right = says(FaultStage::Failure) == reports(FaultStage::Failure)
            && !(failed && sentence.contains(&format!("Recovered: {service}")));
        let now = if failed { "not served" } else { "served" };
        (!is_right).then(|| format!("users are {now} after @{}: {sentence}", step.index))
    }

    /// Returns an error if the fault stages that the steps reported differ from the stages in the ledger.
    fn stage_error(&self, scene: &Scene) -> Option<String> {
        let observed = |fault: &FaultRecord| {
            self.stages.get(&fault.id).map(|observed| summarize_stages(observed))
        };
        let shown = |fault: &FaultRecord| {
            let shown: Vec<FaultStage> =
                fault.history.iter().map(|reached| reached.stage).collect();
            summarize_stages(&shown)
        };

        let differs = scene.faults.iter().find(|fault| observed(fault) != Some(shown(fault)))?;
        Some(format!("at {} the steps said {:?} of {differs:#?}", scene.time, self.stages))
    }
}

/// Summarizes a fault's history. Returns the latest error or failure from which there has been no recovery, if any, and
/// the set of stages that the fault reached. The set omits `Recovered`, because a recovery is retracted if the problem
/// returns immediately. It omits `Masked` after a failure, because the ledger retracts it for a fault that was hidden.
fn summarize_stages(stages: &[FaultStage]) -> (Option<FaultStage>, BTreeSet<FaultStage>) {
    let trouble = |stage: &FaultStage| {
        matches!(stage, FaultStage::Error | FaultStage::Failure | FaultStage::Recovered)
    };
    let last = stages.iter().rev().copied().find(trouble).filter(|it| *it != FaultStage::Recovered);
    let is_final = |stage: &FaultStage| match stage {
        FaultStage::Masked => !stages.contains(&FaultStage::Failure),
        _ => *stage != FaultStage::Recovered,
    };
    (last, stages.iter().copied().filter(is_final).collect())
}

fn build_diagram(scene: &Scene) -> Diagram {
    Diagram::without_slants(Time::ZERO, scene.time, scene, &[], &Default::default())
}

/// Returns an error if the diagram's shading contradicts the scene.
fn shading_error(scene: &Scene) -> Option<String> {
    let diagram = build_diagram(scene);
    let lasts = diagram.failing.last().is_some_and(|stretch| stretch.lasts);
    // The verdict counts a harmed request for a whole window, and the diagram only until the failure is over.
    if lasts != scene.observations.failures.ongoing().is_some() || lasts && !scene.service.failed {
        return Some(format!("at {} {}, and {:?}", scene.time, scene.service, diagram.failing));
    }
    let present = scene.faults.iter().map(|fault| fault.present);
    let drawn = diagram.faults.iter().map(|stretch| stretch.lasts);
    (!drawn.eq(present)).then(|| format!("at {} {:?}", scene.time, diagram.faults))
}

fn find_inconsistency(script: &Script) -> Option<String> {
    let mut observed = ConsistencyChecker::new(script.setup.lab());
    let limits = Limits { steps: 20_000, ..Limits::default() };
    watch_script(script, limits, &mut |step, run| observed.observe(step, run))
        .expect("the script is valid");
    observed.inconsistency.map(|inconsistency| format!("{script}\n{inconsistency}"))
}

/// Checks that all views agree throughout every scenario and witness.
pub fn all_views_agree_in_every_script(suite: &Suite) {
    let scripts = all_scripts(suite.lab).into_iter();
    let inconsistency: Vec<String> =
        scripts.filter_map(|script| find_inconsistency(&script)).collect();
    assert!(
        inconsistency.is_empty(),
        "{} problems:\n{}",
        inconsistency.len(),
        inconsistency.join("\n\n")
    );
}

/// Checks that the downtime in a comparison equals the time that the diagram shades.
pub fn downtime_equals_the_shaded_time(suite: &Suite) {
    let mut inconsistency = Vec::new();
    let lab = suite.lab;
    for story in lab.scenarios.iter().take(effort(3, usize::MAX)) {
        let script: Script = story.script.parse().expect("a lab's own script is valid");
        let part = SideSetup::new(lab.id.into(), String::new(), script);
        let mut runs =
            Runs::new(ComparisonKind::Setups, &[part.clone(), part]).expect("the runs start");
        while !runs.prepare(u64::MAX) {}

        let figures = runs.figures();
        let counted = figures.iter().find(|figure| figure.name == "Downtime");
        let counted = &counted.expect("every lab has users").cells[0].text;
        let shaded = build_diagram(&runs.session(0).scene()).failing;
        let shaded = shaded.iter().fold(Span::ZERO, |sum, it| sum + it.to.since(it.from));
        let shaded = if shaded == Span::ZERO { "0 ms".to_string() } else { format_span(shaded) };
        if *counted != shaded {
            inconsistency.push(format!("{}/{}: {counted}, not {shaded}", lab.id, story.id));
        }
    }

    assert!(inconsistency.is_empty(), "{}", inconsistency.join("\n"));
}
