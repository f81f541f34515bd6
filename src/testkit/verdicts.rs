//! Checks that the ledger classifies faults (as error, failure, detected or recovered) as a textbook would, and
//! that these verdicts agree with the responses that clients received.

use faultline_kit::Run;
use faultline_play::script::{Action, Condition};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Cause, Span, Step, Time};

use crate::{Suite, effort};

/// The faults that every lab's `verdicts.txt` must cover.
const REQUIRED_FAULTS: [&str; 5] = [" crash ", " restart ", " pause ", " partition ", " loss="];

/// If a failure occurs within this time after a recovery, and no new action caused it, the recovery was reported too
/// early.
const RELAPSE_WINDOW: Span = Span::from_ms(500);

/// Returns the script of a line of `verdicts.txt`: `SETUP | LINE; LINE; WAIT => CONDITION, CONDITION`.
fn script_for_verdict_row(lab: &str, seed: u64, row: &str) -> Script {
    let parts = row.split_once("| ").zip(row.rsplit_once(" => "));
    let ((setup, _), (before, conditions)) = parts.unwrap_or_else(|| panic!("malformed: {row}"));
    let lines = before[setup.len() + 2..].replace("; ", "\n");
    let conditions = conditions.replace(", ", "\n+0ms expect ");
    let text = format!("lab {lab} seed={seed} {setup}\n{lines} expect {conditions}\n+0ms stop\n");
    text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Detects a recovery that is followed by a failure without any new action.
#[derive(Default)]
struct RelapseDetector {
    recovered_at: Option<Time>,
    problem: Option<String>,
}

impl RelapseDetector {
    fn observe(&mut self, step: &Step) {
        if matches!(step.cause, Cause::Input { .. }) {
            self.recovered_at = None;
        }

        for change in &step.faults {
            match (change.stage, self.recovered_at) {
                (FaultStage::Recovered, _) => self.recovered_at = Some(step.time),
                (FaultStage::Failure, Some(at)) if step.time.since(at) < RELAPSE_WINDOW => {
                    self.problem =
                        Some(format!("recovered at {at}, and failing again at {}", step.time));
                }
                _ => {}
            }
        }
    }
}

/// Checks that `verdicts.txt` covers the common faults and the lab-specific faults, and that each row's expected
/// verdicts hold.
pub fn common_faults_have_the_expected_verdicts(suite: &Suite) {
    let rows: Vec<&str> =
        suite.expected_verdicts.lines().filter(|line| !line.starts_with('#')).collect();
    let own_faults = suite.lab.faults.iter().filter_map(|claim| claim.name.split(' ').next());
    for word in REQUIRED_FAULTS.into_iter().chain(own_faults) {
        assert!(rows.iter().any(|row| row.contains(word)), "verdicts.txt does not try `{word}`");
    }

    let mut mismatch = Vec::new();
    for row in rows {
        let problems = (1..=effort(3, 10)).find_map(|seed| {
            let script = script_for_verdict_row(suite.lab.id, seed, row);
            let mut relapses = RelapseDetector::default();
            let outcome =
                watch_script(&script, Limits::default(), &mut |step, _| relapses.observe(step));
            let problems = outcome.expect("the setup is valid").problems.into_iter();
            let problems: Vec<_> = problems.map(|it| it.message).chain(relapses.problem).collect();
            (!problems.is_empty())
                .then(|| format!("{row}\n  seed {seed}: {}", problems.join("\n  ")))
        });

        mismatch.extend(problems);
    }

    assert!(mismatch.is_empty(), "{}", mismatch.join("\n"));
}

/// Checks that every scenario expects at least one verdict.
pub fn every_scenario_states_its_verdicts(suite: &Suite) {
    let is_verdict = |condition: &Condition| match condition {
        Condition::Not(inner) => matches!(**inner, Condition::Verdict(_)),
        other => matches!(other, Condition::Verdict(_)),
    };
    for scenario in suite.lab.scenarios {
        let script: Script = scenario.script.parse().expect("a lab's own script is valid");
        let states =
            script.lines.iter().any(|it| matches!(&it.act, Action::Expect(it) if is_verdict(it)));
        assert!(states, "{} expects no verdict", scenario.id);
    }
}

/// Checks that no goal or selector has the same name as a verdict. Such a name would shadow the verdict in scripts.
pub fn no_goal_or_selector_shadows_a_verdict(suite: &Suite) {
    for claim in suite.lab.goals().chain(suite.lab.selectors()) {
        let hides = |verdict: &faultline_kit::Definition| {
            verdict.name.split(' ').next() == Some(claim.name)
        };
        assert!(
            !faultline_play::script::VERDICTS.iter().any(hides),
            "`{}` is a verdict",
            claim.name
        );
    }
}

/// Checks after every step that the reported failures agree with the clients' request log.
pub(crate) struct ClientHarmChecker {
    has_error_budget: bool,
    harmed_requests: u64,
    pub(crate) mismatch: Option<String>,
}

impl ClientHarmChecker {
    pub(crate) fn new(&Suite { has_error_budget, .. }: &Suite) -> ClientHarmChecker {
        ClientHarmChecker { has_error_budget, harmed_requests: 0, mismatch: None }
    }

    pub(crate) fn observe(&mut self, step: &Step, run: &dyn Run) {
        let harmed = run.requests().history().totals().harmed();
        let is_harmed_now = std::mem::replace(&mut self.harmed_requests, harmed) < harmed;
        let says_failure = step.faults.iter().any(|change| change.stage == FaultStage::Failure);
        if says_failure && harmed == 0 {
            self.mismatch = Some(format!("a failure at {}, and no client was harmed", step.time));
        }

        if !is_harmed_now || says_failure || self.has_error_budget {
            return;
        }

        // Between two consecutive steps, a deadline can expire and the recovery period that follows it can also end. In
        // that case, the fault is already marked as recovered when this check sees the harmed request.
        let is_failing = |fault: &FaultRecord| fault.harms() && fault.has(FaultStage::Failure);
        let has_just_recovered =
            step.faults.iter().any(|change| change.stage == FaultStage::Recovered);
        if !has_just_recovered && !run.faults().iter().any(is_failing) {
            self.mismatch =
                Some(format!("a client was harmed at {}, and no fault is a failure", step.time));
        }
    }
}
