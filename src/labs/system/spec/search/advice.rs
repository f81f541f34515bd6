//! Tests the changes that a failing run suggests, by rerunning the finding with each of them.

use faultline_kit::design::Advice;
use faultline_sim::language::join_sentences;
use faultline_sim::tr;

use super::cures::Cure;
use super::faults::TimedFault;
use super::judge::{self, SLOW_RECOVERY_SECONDS};
use super::runs::{Plan, RunKey};
use super::{Needed, Search, Verdict};

/// A change must help with this many seeds.
const RERUNS: u8 = 3;

impl Search {
    /// Returns the change that helps against the finding, if one does.
    pub(super) fn find_advice(&self) -> Result<Option<Advice>, Needed> {
        let fault = self.finding.map(|(_, fault)| fault);
        match (self.verdict(), fault, self.most_dropped_jobs()) {
            (Verdict::MissesWithoutFault, ..) => self.advise_without_fault(),
            (Verdict::StaysDown | Verdict::SlowToRecover, Some(fault), _) => {
                self.advise_recovery(fault)
            }
            (Verdict::Spreads, Some(fault), _) => self.advise_during(
                fault,
                |key| Ok(self.judged(key)?.verdict > Verdict::Spreads),
                tr!("With this change, the fault did not spread in {RERUNS} reruns."),
            ),
            (verdict @ (Verdict::MissesGoal | Verdict::Withstands), _, Some((fault, _))) => self
                .advise_during(
                    fault,
                    |key| {
                        Ok(self.judged(key)?.verdict >= verdict
                            && self.measurements[&key].dropped_jobs == 0)
                    },
                    tr!("With this change, no job was dropped in {RERUNS} reruns."),
                ),
            _ => Ok(None),
        }
    }

    /// Lists the cures that apply to the design, each with its advice and its reruns.
    fn applicable(&self, cures: &[Cure], plan: Plan) -> Vec<(Advice, Vec<RunKey>)> {
        let reruns =
            |cure| (0..RERUNS).map(|seed| RunKey { plan, seed, cure: Some(cure) }).collect();
        let all = cures.iter().filter_map(|cure| Some((cure.advice(self)?, reruns(*cure))));
        // A change can make the text too long.
        all.filter(|(advice, _)| self.setup.clone().set_program(&advice.design).is_ok()).collect()
    }

    fn advise_without_fault(&self) -> Result<Option<Advice>, Needed> {
        let baseline = self.baselines()?[usize::from(self.failing_seed())];
        let cures = if baseline.cures_after.is_empty() {
            &baseline.cures_during
        } else {
            &baseline.cures_after
        };
        for (advice, reruns) in self.applicable(cures, Plan::Baseline) {
            let cured = crate::protocol::language::Design::parse(&advice.design)
                .expect("a cure keeps the design valid");
            if judge::weakness(&cured, &self.measured(reruns)?).is_none() {
                let result = tr!(
                    "With this change, every goal was met over {RERUNS} reruns, and no backlog kept growing."
                );
                return Ok(Some(with_result(advice, &result)));
            }
        }
        Ok(None)
    }

    /// Returns the first change after which the recovery is quick, or else the one that shortens it most, by at least
    /// half.
    fn advise_recovery(&self, fault: TimedFault) -> Result<Option<Advice>, Needed> {
        let failing = self.decisive_run(fault);
        let mut allowed = self.judged(failing)?.recovery_seconds.map_or(u64::MAX, |it| it / 2);
        let mut best = None;
        for (advice, reruns) in
            self.applicable(&self.measurements[&failing].cures_after, Plan::Trial(fault))
        {
            let is_quicker =
                |key| Ok(self.judged(key)?.recovery_seconds.is_some_and(|it| it <= allowed));
            if !holds_for_all(&reruns, is_quicker)? {
                continue;
            }
            let seconds = reruns
                .iter()
                .filter_map(|key| self.judgements[key].recovery_seconds)
                .fold(1, u64::max);
            let result = tr!(
                "In {RERUNS} reruns with this change, the requests that began {seconds} s or more after the fault met the goal."
            );
            (best, allowed) = (Some(with_result(advice, &result)), seconds - 1);
            if seconds <= SLOW_RECOVERY_SECONDS {
                break;
            }
        }
        Ok(best)
    }

    /// Returns the first change that the state during the fault suggests, and that `helps` in all reruns.
    fn advise_during(
        &self,
        fault: TimedFault,
        helps: impl Fn(RunKey) -> Result<bool, Needed>,
        result: String,
    ) -> Result<Option<Advice>, Needed> {
        for (advice, reruns) in
            self.applicable(&self.measurements[&fault.trial(0)].cures_during, Plan::Trial(fault))
        {
            if holds_for_all(&reruns, &helps)? {
                return Ok(Some(with_result(advice, &result)));
            }
        }
        Ok(None)
    }
}

/// Tests the runs in order until one fails the test. If a run is missing, the later ones will probably be needed too.
fn holds_for_all(
    runs: &[RunKey],
    test: impl Fn(RunKey) -> Result<bool, Needed>,
) -> Result<bool, Needed> {
    for (index, key) in runs.iter().enumerate() {
        if !test(*key).map_err(|_| runs[index..].to_vec())? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn with_result(advice: Advice, result: &str) -> Advice {
    Advice::new(join_sentences(&[advice.explanation.as_str(), result]), advice.label, advice.design)
}
