//! Plans the rounds of a search, and decides when it has found enough.

use std::collections::VecDeque;

use faultline_kit::words::format_list;
use faultline_kit::{Assumption, Promise, Setup};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{tr, trn};

use super::archive::CoverageArchive;
use super::monitored_run::EVENTS_PER_SLICE;
use super::objective::SearchObjective;
use super::round::{RoundKind, RoundReport, SearchRound};
use super::shrink::FailingTrace;
use super::trace::Trace;
use super::{Counterexample, Plan, Progress, Target, Walkthrough, applicable_promises};
use crate::jobs::{Job, RunningTask, Task};
use crate::script::change_setup;

/// Number of runs in a round.
const RUNS_PER_ROUND: u64 = 6;
/// Number of rounds that are planned in advance, which also limits how many can run in parallel. A round does not
/// benefit from the coverage of rounds that were still pending when it was planned.
const PENDING_ROUNDS_MAX: usize = 16;
/// The cost of starting a run, expressed as a number of events.
const RUN_START_COST_EVENTS: u64 = 100;
/// The effort, in events, after which a search that has found no failure drops the assumption of the promise that it
/// attacks. After four times this effort, the search reports a single point of failure if it has found nothing better.
const EFFORT_BEFORE_DROPPING_ASSUMPTION: u64 = 300_000;
/// Minimum effort, in events, spent looking for a milder failure after the first failure is found.
const MIN_EFFORT_FOR_MILDER_FAILURE: u64 = 300_000;
/// Maximum number of failures to shrink before reporting the mildest.
const FAILURES_MAX: u32 = 8;
/// A search for a variant's known flaw stops as soon as it has a counterexample with at most this many actions.
const ACTIONS_MAX_FOR_EARLY_STOP: usize = 2;

/// A search for a run that breaks a target. Drive the search as a [`Job`], or with [`Search::advance`]. The result
/// depends only on the search's parameters.
pub struct Search {
    plan: Plan,
    objective: SearchObjective,
    /// The assumption on which the attacked promise relies, for example that disks survive. When the search drops the
    /// assumption, it moves to `dropped_assumption`, together with the number of runs made up to that point.
    assumption: Option<Assumption>,
    dropped_assumption: Option<(Assumption, u64)>,
    pending_rounds: VecDeque<SearchRound>,
    archive: CoverageArchive,
    /// Number of runs in all rounds so far, including the pending ones.
    planned_runs: u64,
    runs: u64,
    events: u64,
    /// The mildest failure found so far.
    mildest_finding: Option<FailingTrace>,
    failure_count: u32,
    /// The effort at which the search stops looking for a milder failure.
    effort_limit: u64,
    fallback_finding: Option<FailingTrace>,
    counterexample: Option<Counterexample>,
    walkthrough: Option<Walkthrough>,
    /// The round that [`Search::advance`] is working on.
    current_round: Option<RunningTask<RoundReport>>,
}

impl Search {
    /// Creates a search without running it. Fails if the setup, the number of runs or the duration is invalid.
    pub fn new(plan: Plan) -> Result<Search, String> {
        let objective = SearchObjective::new(&plan);
        Search::with_objective(plan, objective, None)
    }

    /// Creates a search that attacks a promise of the setup's lab with at most `runs` runs.
    pub fn for_promise(setup: Setup, promise: &Promise, runs: u64) -> Result<Search, String> {
        let lab = setup.lab();
        let target = Target::read(promise.target_property, lab)?;
        let plan = Plan { setup, target, lasts: promise.min_duration, wipe: false, runs };
        let index = lab.promises.iter().position(|known| known == promise);
        let mut objective = SearchObjective::new(&plan);
        objective.promise = index;
        objective.needs_comparison = false;
        Search::with_objective(plan, objective, promise.assumption)
    }

    /// Returns the promise that a search attacks by default, or `None` if the variant has a known flaw to look for.
    pub fn default_promise(setup: &Setup) -> Option<&'static Promise> {
        if Target::likely(setup) == Target::Users {
            applicable_promises(setup).first().copied()
        } else {
            None
        }
    }

    fn with_objective(
        plan: Plan,
        objective: SearchObjective,
        assumption: Option<Assumption>,
    ) -> Result<Search, String> {
        let plan = Plan { setup: plan.setup.with_automatic_network(), ..plan };
        plan.validate()?;
        Target::read(&plan.target.to_string(), plan.setup.lab())?;

        let mut search = Search {
            plan,
            objective,
            assumption,
            dropped_assumption: None,
            pending_rounds: VecDeque::new(),
            archive: CoverageArchive::default(),
            planned_runs: 0,
            runs: 0,
            events: 0,
            mildest_finding: None,
            failure_count: 0,
            effort_limit: u64::MAX,
            fallback_finding: None,
            counterexample: None,
            walkthrough: None,
            current_round: None,
        };
        search.plan_first_rounds();
        Ok(search)
    }

    /// Returns the search's plan. It changes when a promise's assumption is dropped.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Simulates about `events` events. Returns false once the search has finished.
    pub fn advance(&mut self, events: u64) -> bool {
        for _ in 0..events.div_ceil(EVENTS_PER_SLICE) {
            let Some(round) = self.pending_rounds.front() else { break };
            if let Some(report) = self
                .current_round
                .get_or_insert_with(|| RunningTask::new(round.clone().run()))
                .advance()
            {
                self.accept(report);
            }
        }

        !self.pending_rounds.is_empty()
    }

    /// Stops trying new runs. A failure that was already found is still shrunk.
    pub fn stop_exploring(&mut self) {
        if self
            .pending_rounds
            .front()
            .is_some_and(|round| !matches!(round.kind, RoundKind::Shrink(_)))
        {
            self.conclude();
        }
    }

    /// Resumes an unsuccessful search with `runs` more runs.
    pub fn resume(&mut self, runs: u64) {
        if self.pending_rounds.is_empty() && self.counterexample.is_none() {
            self.plan.runs = self.runs.saturating_add(runs);
            self.plan_rounds();
        }
    }

    /// Returns the counters so far.
    pub fn progress(&self) -> Progress {
        Progress {
            runs: self.runs,
            events: self.events,
            acts: self.mildest_finding.as_ref().map(|best| best.trace.acts.len()),
        }
    }

    /// Returns the work so far, in events. It includes the cost of starting runs.
    pub fn effort(&self) -> u64 {
        self.events + RUN_START_COST_EVENTS * self.runs
    }

    /// Returns the counterexample, or `None` if the search is unfinished or found nothing.
    pub fn found(&self) -> Option<&Counterexample> {
        self.counterexample.as_ref()
    }

    /// Returns the [counterexample](Search::found) as numbered steps.
    pub fn walkthrough(&self) -> Option<&Walkthrough> {
        self.walkthrough.as_ref()
    }

    /// Returns the message for an unsuccessful search, including the caveat that finding no failure proves nothing.
    pub fn nothing_found(&self) -> String {
        let Progress { runs, events, .. } = self.progress();
        tr!(
            "Nothing broke in {runs} runs with {events} events. This is evidence, not proof: a failure that is \
             rarer, or that takes a longer plan, may still exist."
        )
    }

    /// Returns notes for the user on how the search changed course: the assumption that it dropped, and the single
    /// points of failure that it skipped.
    pub fn remarks(&self) -> Vec<String> {
        let dropped = self.dropped_assumption.map(|(assumption, runs)| {
            match assumption {
Assumption::DisksSurvive => tr!("The promise held in {runs} runs while every disk survived, so the search also erased disks."),
Assumption::LiarsWithinLimit => tr!("The promise held in {runs} runs with the number of liars that it tolerates, so the search allowed one more."),
Assumption::WithoutSettings(settings) => tr!("The promise held in {runs} runs with your settings, so the search continued with {settings}."),
}
        });

        let spared = match &self.objective.spared_nodes[..] {
            [] => None,
            nodes => Some(trn!(
                nodes.len(),
                "Skipped as too easy: {nodes} is a single point of failure.",
                "Skipped as too easy: {nodes} are single points of failure.",
                nodes = format_list(nodes)
            )),
        };

        let spared = spared.map(|note| self.plan.setup.lab().with_node_names(&note));
        dropped.into_iter().chain(spared).collect()
    }

    fn new_round(&self, kind: RoundKind, trace: Trace) -> SearchRound {
        SearchRound { kind, trace, objective: self.objective.clone() }
    }

    fn plan_first_rounds(&mut self) {
        if self.plan.target.lasts() && !self.objective.needs_comparison {
            self.pending_rounds
                .push_back(self.new_round(RoundKind::Survey, Trace::new(self.plan.setup.clone())));
        } else {
            self.plan_rounds();
        }
    }

    fn plan_rounds(&mut self) {
        while self.pending_rounds.len() < PENDING_ROUNDS_MAX && self.planned_runs < self.plan.runs {
            let seed = self.plan.setup.seed.wrapping_add(self.planned_runs);
            let runs = RUNS_PER_ROUND.min(self.plan.runs - self.planned_runs);
            let mut rng = Rng::new(seed, Purpose::Outside(51), 0);
            let (trace, from) = (rng.below(2) == 0)
                .then(|| self.archive.pick_starting_point(&mut rng))
                .flatten()
                .unzip();
            let trace = trace.unwrap_or_else(|| Trace::new(self.plan.setup.clone()));

            self.pending_rounds
                .push_back(self.new_round(RoundKind::Attack { seed, runs, from }, trace));
            self.planned_runs += runs;
        }
    }

    fn discard_rounds(&mut self) {
        self.pending_rounds.clear();
        self.planned_runs = self.runs;
        self.current_round = None;
    }

    fn record_finding(&mut self, finding: FailingTrace) {
        self.failure_count += 1;
        self.effort_limit =
            self.effort_limit.min(self.effort() * 3 / 2 + MIN_EFFORT_FOR_MILDER_FAILURE);
        let rank = |it: &FailingTrace| (it.trace.severity(), it.broken.time);
        if self.mildest_finding.as_ref().is_none_or(|best| rank(&finding) < rank(best)) {
            self.mildest_finding = Some(finding);
        }
    }

    fn has_found_enough(&self) -> bool {
        let few = if self.objective.promise.is_some() { 0 } else { ACTIONS_MAX_FOR_EARLY_STOP };
        match &self.mildest_finding {
            Some(best) => {
                best.trace.acts.len() <= few
                    || self.failure_count >= FAILURES_MAX
                    || self.effort() >= self.effort_limit
            }
            None => {
                !self.objective.spared_nodes.is_empty()
                    && self.effort() >= 4 * EFFORT_BEFORE_DROPPING_ASSUMPTION
            }
        }
    }

    /// Continues the search without an assumption. Does nothing if dropping the assumption would not change the setup,
    /// or would make the setup invalid.
    fn drop_assumption(&mut self, assumption: Assumption) {
        match assumption {
            Assumption::DisksSurvive => {
                self.plan.wipe = true;
                self.objective.allows_wipes = true;
            }
            Assumption::LiarsWithinLimit => self.objective.faulty_nodes_max += 1,
            Assumption::WithoutSettings(settings) => {
                let mut setup = self.plan.setup.clone();
                if change_setup(&mut setup, settings).is_err()
                    || setup == self.plan.setup
                    || setup.start().is_err()
                {
                    return;
                }
                self.plan.setup = setup;
                self.archive = CoverageArchive::default();
            }
        }

        self.dropped_assumption = Some((assumption, self.runs));
        self.discard_rounds();
    }

    /// Ends the search with the mildest failure. If there is none, schedules the fallback failure to be shrunk and
    /// reported instead.
    fn conclude(&mut self) {
        self.discard_rounds();
        if let Some(best) = &self.mildest_finding {
            self.counterexample = Some(Counterexample::new(best, &self.objective));
            self.walkthrough = Some(Walkthrough::new(best, &self.objective));
        } else if let Some(FailingTrace { trace, broken }) = self.fallback_finding.take() {
            self.objective.needs_comparison = false;
            self.objective.spared_nodes = Vec::new();
            self.pending_rounds.push_back(self.new_round(RoundKind::Shrink(broken.time), trace));
        }
    }
}

impl Job for Search {
    type Task = SearchRound;

    fn upcoming(&self) -> impl Iterator<Item = SearchRound> {
        self.pending_rounds.iter().cloned()
    }

    fn accept(&mut self, report: RoundReport) {
        let Some(round) = self.pending_rounds.pop_front() else { return };
        self.current_round = None;
        self.runs += report.runs;
        self.events += report.events;
        self.objective.spared_nodes.extend(report.single_points);
        self.fallback_finding = self.fallback_finding.take().or(report.fallback);
        report.discoveries.into_iter().for_each(|discovery| self.archive.add(discovery));
        report.finding.into_iter().for_each(|finding| self.record_finding(finding));

        let has_held = self.mildest_finding.is_none()
            && (self.effort() >= EFFORT_BEFORE_DROPPING_ASSUMPTION
                || 2 * self.runs >= self.plan.runs);
        if let Some(assumption) = self.assumption.take_if(|_| has_held) {
            self.drop_assumption(assumption);
        }
        self.plan_rounds();
        if self.pending_rounds.is_empty()
            || self.has_found_enough()
            || matches!(round.kind, RoundKind::Shrink(_))
        {
            self.conclude();
        }
    }
}
