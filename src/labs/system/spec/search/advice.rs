//! Reruns a failing run with each change that it suggests, and advises the one that serves the most requests.

use faultline_kit::design::Advice;
use faultline_sim::language::join_sentences;
use faultline_sim::tr;

use super::cures::Cure;
use super::faults::TimedFault;
use super::judge::{self, ENDED_SECONDS};
use super::measure::{FAULT_START_SECOND, WINDOW_SECONDS};
use super::report::format_served;
use super::runs::{BASELINE_SECONDS, Plan, RunKey};
use super::{Needed, Search, Verdict};
use crate::protocol::language::Design;
use crate::spec::goals::Tally;

/// A change must help with this many seeds.
const RERUNS: u8 = 3;

/// A change that has helped, and its reruns.
type Tested = (Advice, Vec<RunKey>);

impl Search {
    /// Returns the best change against the finding, or else against the loss of a replica.
    pub(super) fn find_advice(&self) -> Result<Option<Advice>, Needed> {
        let during = |fault: TimedFault| &self.measurements[&fault.trial(0)].cures_during;
        let advice = match (self.verdict(), self.finding, self.most_dropped_jobs()) {
            (Verdict::MissesWithoutFault, ..) => return self.advise_without_fault(),
            (Verdict::StaysDown | Verdict::SlowToRecover, Some((_, fault)), _) => {
                let failing = self.decisive_run(fault);
                let allowed = self.judged(failing)?.recovery_seconds.map_or(u64::MAX, |it| it / 2);
                let is_quicker =
                    |key| self.judgements[&key].recovery_seconds.is_some_and(|it| it <= allowed);
                self.best(&self.measurements[&failing].cures_after, Plan::Trial(fault), is_quicker)?.map(|best| {
let seconds = best.1.iter().filter_map(|key| self.judgements[key].recovery_seconds).fold(1, u64::max);
let result = tr!("In {RERUNS} reruns with this change, the requests that began {seconds} s or more after the fault met the goal.");
self.with_share(best, result)
})
            }
            (Verdict::Spreads, Some((_, fault)), _) => {
                let is_contained = |key| self.judgements[&key].verdict > Verdict::Spreads;
                let result = tr!("With this change, the fault did not spread in {RERUNS} reruns.");
                self.best(during(fault), Plan::Trial(fault), is_contained)?
                    .map(|best| self.with_share(best, result))
            }
            (verdict, _, Some((fault, _))) => {
                let keeps_jobs = |key| {
                    self.judgements[&key].verdict >= verdict
                        && self.measurements[&key].dropped_jobs == 0
                };
                let result = tr!("With this change, no job was dropped in {RERUNS} reruns.");
                self.best(during(fault), Plan::Trial(fault), keeps_jobs)?
                    .map(|best| self.with_share(best, result))
            }
            _ => None,
        };

        if advice.is_some() { Ok(advice) } else { self.advise_for_lost_replica() }
    }

    /// Of the cures that help in every rerun, returns the one that loses the fewest requests.
    fn best(
        &self,
        cures: &[Cure],
        plan: Plan,
        helps: impl Fn(RunKey) -> bool,
    ) -> Result<Option<Tested>, Needed> {
        Ok(self.ranked(cures, plan, helps)?.into_iter().next())
    }

    fn ranked(
        &self,
        cures: &[Cure],
        plan: Plan,
        helps: impl Fn(RunKey) -> bool,
    ) -> Result<Vec<Tested>, Needed> {
        let reruns =
            |cure| (0..RERUNS).map(|seed| RunKey { plan, seed, cure: Some(cure) }).collect();
        let mut all: Vec<Tested> =
            cures.iter().filter_map(|cure| Some((cure.advice(self)?, reruns(*cure)))).collect();

        // A change can make the text too long.
        all.retain(|(advice, _)| self.setup.clone().set_program(&advice.design).is_ok());
        for seed in 0..usize::from(RERUNS) {
            self.measured(all.iter().map(|(_, reruns)| reruns[seed]))?;
            all.retain(|(_, reruns)| helps(reruns[seed]));
        }

        let lost = |key: &RunKey| {
            self.measurements[key].tallies.iter().flatten().map(|it| it.lost()).sum::<u64>()
        };
        all.sort_by_cached_key(|(_, reruns)| reruns.iter().map(lost).sum::<u64>());
        Ok(all)
    }

    fn advise_without_fault(&self) -> Result<Option<Advice>, Needed> {
        let baseline = self.baselines()?[usize::from(self.failing_seed())];
        let cures = if baseline.cures_after.is_empty() {
            &baseline.cures_during
        } else {
            &baseline.cures_after
        };

        for (advice, reruns) in self.ranked(cures, Plan::Baseline, |_| true)? {
            let cured = Design::parse(&advice.design).expect("a cure keeps the design valid");
            if judge::weakness(&cured, &self.measured(reruns.clone())?).is_none() {
                let (share, requests) = self.describe_served(&reruns);
                let results = [
                    tr!(
                        "With this change, every goal was met over {RERUNS} reruns, and no backlog kept growing."
                    ),
                    tr!("In all, {share} of {requests} were served in time."),
                ];
                return Ok(Some(with_results(advice, &results)));
            }
        }
        Ok(None)
    }

    /// Advises a change that at least halves what the crash of a replica costs, if that crash makes a goal be missed.
    fn advise_for_lost_replica(&self) -> Result<Option<Advice>, Needed> {
        for (node, crash) in self.lost_replicas() {
            let (goal, before) = self.served(&[crash]);
            if self.design.goals[goal].is_met_by(before.served_in_time, before.total) {
                continue;
            }

            let halves_loss = |key| 2 * self.served(&[key]).1.lost() <= before.lost();
            let run = &self.measurements[&crash];
            if let Some((mut advice, reruns)) =
                self.best(&run.cures_after, crash.plan, halves_loss)?
            {
                let (share, requests) = self.describe_served(&reruns);
                advice.script = Some(format!(
                    "{}\n{FAULT_START_SECOND}s crash {node}\n{}s stop\n",
                    self.setup,
                    run.seconds()
                ));

                let result = tr!(
                    "In {RERUNS} reruns with this change, {share} of {requests} were served in time while {node} stayed down."
                );
                return Ok(Some(with_results(advice, &[result])));
            }
        }
        Ok(None)
    }

    fn with_share(&self, (advice, reruns): Tested, result: String) -> Advice {
        let (share, requests) = self.describe_served(&reruns);
        let served = tr!(
            "During the fault and the next {WINDOW_SECONDS} s, {share} of {requests} were served in time."
        );
        with_results(advice, &[result, served])
    }

    /// Returns the goal that these runs serve worst, and its requests in the seconds that their plan is about.
    pub(super) fn served(&self, runs: &[RunKey]) -> (usize, Tally) {
        let tally = |key: &RunKey, goal| {
            let run = &self.measurements[key];
            let seconds = match key.plan {
                Plan::Baseline => 0..BASELINE_SECONDS,
                Plan::Crash(_) => run.seconds() - ENDED_SECONDS..run.seconds(),
                Plan::Trial(fault) | Plan::LongTrial(fault) => {
                    FAULT_START_SECOND..fault.end_second(&self.candidates) + WINDOW_SECONDS
                }
            };
            run.tally(goal, seconds)
        };

        let by_goal = (0..self.design.goals.len())
            .map(|goal| (goal, runs.iter().map(|key| tally(key, goal)).sum::<Tally>()));
        by_goal
            .rev()
            .max_by_key(|(_, it)| (it.lost() * 1_000_000).checked_div(it.total))
            .expect("a design has a goal")
    }

    /// Returns the share of [`Search::served`], and the name of its requests.
    pub(super) fn describe_served(&self, runs: &[RunKey]) -> (String, String) {
        let (goal, tally) = self.served(runs);
        (format_served(tally), self.counted_by(goal))
    }
}

fn with_results(mut advice: Advice, results: &[String]) -> Advice {
    advice.explanation = join_sentences(&[&[advice.explanation], results].concat());
    advice
}
