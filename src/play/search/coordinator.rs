//! Plans the rounds of a search, and decides when it has found enough.

use std::collections::VecDeque;

use faultline_kit::words::listed;
use faultline_kit::{Assumption, Promise, Setup};
use faultline_sim::rng::{Purpose, Rng};

use super::aim::Aim;
use super::archive::Archive;
use super::monitored_run::SLICE_EVENTS;
use super::round::{Round, RoundKind, RoundReport};
use super::shrink::Finding;
use super::trace::Trace;
use super::{Counterexample, Plan, Progress, Target, promises};
use crate::jobs::{Job, Task, Work};
use crate::script::change_setup;

/// Number of runs in a round.
const ROUND_RUNS: u64 = 6;
/// Number of rounds that are planned in advance, and so the most that can run in parallel. A round cannot learn from
/// those that were still pending when it was planned.
const ROUNDS_AHEAD: usize = 16;
/// The cost of starting a run, expressed as a number of events.
const START_COST: u64 = 100;
/// The effort after which a search drops a promise's assumption, or settles for a single point of failure.
const ASSUMPTION_EFFORT: u64 = 300_000;
/// Minimum effort spent looking for a milder failure after the first failure is found.
const MILDER_EFFORT: u64 = 300_000;
/// Maximum number of failures to shrink before reporting the mildest.
const FAILURES_MAX: u32 = 8;
/// A known flaw that needs at most this many actions ends the search immediately.
const FEW_ACTIONS: usize = 2;

/// A search for a run that breaks a target. Drive it as a [`Job`], or with [`Search::advance`]. The result depends only
/// on its parameters.
pub struct Search {
    plan: Plan,
    aim: Aim,
    /// The assumption that can still be dropped. `dropped_assumption` holds it once dropped, with the number of runs
    /// until then.
    assumption: Option<Assumption>,
    dropped_assumption: Option<(Assumption, u64)>,
    rounds: VecDeque<Round>,
    archive: Archive,
    /// Number of runs in all rounds so far, including the pending ones.
    planned_runs: u64,
    runs: u64,
    events: u64,
    /// The mildest failure so far, and the number of all failures.
    best: Option<Finding>,
    failures: u32,
    /// The effort at which the search stops looking for a milder failure.
    effort_limit: u64,
    fallback: Option<Finding>,
    found: Option<Counterexample>,
    /// The round that [`Search::advance`] is working on.
    work: Option<Work<RoundReport>>,
}

impl Search {
    /// Creates a search without running it. Fails if the setup, the number of runs or the duration is invalid.
    pub fn new(plan: Plan) -> Result<Search, String> {
        let aim = Aim::new(&plan);
        Search::with_aim(plan, aim, None)
    }

    /// Creates a search that attacks a promise of the setup's lab with at most `runs` runs.
    pub fn for_promise(setup: Setup, promise: &Promise, runs: u64) -> Result<Search, String> {
        let lab = setup.lab();
        let target = Target::read(promise.breaks, lab)?;
        let plan = Plan { setup, target, lasts: promise.min_duration, wipe: false, runs };
        let index = lab.promises.iter().position(|known| known == promise);
        let mut aim = Aim::new(&plan);
        (aim.promise, aim.is_compared) = (index, false);
        Search::with_aim(plan, aim, promise.assumption)
    }

    /// Returns the promise that a search attacks by default, or `None` if the variant has a known flaw to look for.
    pub fn default_promise(setup: &Setup) -> Option<&'static Promise> {
        promises(setup).first().copied().filter(|_| Target::likely(setup) == Target::Users)
    }

    fn with_aim(plan: Plan, aim: Aim, assumption: Option<Assumption>) -> Result<Search, String> {
        plan.check()?;
        Target::read(&plan.target.to_string(), plan.setup.lab())?;
        let mut search = Search {
            plan,
            aim,
            assumption,
            dropped_assumption: None,
            rounds: VecDeque::new(),
            archive: Archive::default(),
            planned_runs: 0,
            runs: 0,
            events: 0,
            best: None,
            failures: 0,
            effort_limit: u64::MAX,
            fallback: None,
            found: None,
            work: None,
        };
        search.begin();
        Ok(search)
    }

    /// Returns the search's plan. It changes when a promise's assumption is dropped.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Does about `events` events' worth of work. Returns false once the search has finished.
    pub fn advance(&mut self, events: u64) -> bool {
        for _ in 0..events.div_ceil(SLICE_EVENTS) {
            let Some(round) = self.rounds.front() else { break };
            if let Some(report) =
                self.work.get_or_insert_with(|| Work::new(round.clone().run())).advance()
            {
                self.accept(report);
            }
        }
        !self.rounds.is_empty()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `advance`")]
    pub fn go_on(&mut self, events: u64) -> bool {
        self.advance(events)
    }

    /// Stops trying new runs. A failure that was already found is still shrunk.
    pub fn stop_exploring(&mut self) {
        if self.rounds.front().is_some_and(|round| !matches!(round.kind, RoundKind::Shrink(_))) {
            self.conclude();
        }
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `stop_exploring`")]
    pub fn wind_up(&mut self) {
        self.stop_exploring()
    }

    /// Resumes an unsuccessful search with `runs` more runs.
    pub fn resume(&mut self, runs: u64) {
        if self.rounds.is_empty() && self.found.is_none() {
            self.plan.runs = self.runs.saturating_add(runs);
            self.plan_rounds();
        }
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `resume`")]
    pub fn search_on(&mut self, runs: u64) {
        self.resume(runs)
    }

    /// Returns the counters so far.
    pub fn progress(&self) -> Progress {
        Progress {
            runs: self.runs,
            events: self.events,
            acts: self.best.as_ref().map(|best| best.trace.acts.len()),
        }
    }

    /// Returns the work so far, in events. It includes the cost of starting runs.
    pub fn effort(&self) -> u64 {
        self.events + START_COST * self.runs
    }

    /// Returns the counterexample, or `None` if the search is unfinished or found nothing.
    pub fn found(&self) -> Option<&Counterexample> {
        self.found.as_ref()
    }

    /// Returns the message for an unsuccessful search, including the caveat that it proves nothing.
    pub fn nothing_found(&self) -> String {
        let Progress { runs, events, .. } = self.progress();
        format!(
            "Nothing broke in {runs} runs with {events} events. This is evidence, not proof: a failure that is \
             rarer, or that takes a longer plan, may still exist."
        )
    }

    /// Returns sentences on the assumption that was dropped, and on the faults that were set aside.
    pub fn remarks(&self) -> Vec<String> {
        let dropped = self.dropped_assumption.map(|(assumption, runs)| {
            let (condition, change) = match assumption {
                Assumption::DisksSurvive => {
                    ("while every disk survived", "also erased disks".into())
                }
                Assumption::FewLiars => {
                    ("with the number of liars that it tolerates", "allowed one more".into())
                }
                Assumption::Without(settings) => {
                    ("with your settings", format!("continued with {settings}"))
                }
            };
            format!("The promise held in {runs} runs {condition}, so the search {change}.")
        });
        let spared = match &self.aim.spared[..] {
            [] => None,
            [node] => Some(format!("Skipped as too easy: {node} is a single point of failure.")),
            nodes => Some(format!(
                "Skipped as too easy: {} are single points of failure.",
                listed(nodes)
            )),
        };
        dropped.into_iter().chain(spared).collect()
    }

    fn round(&self, kind: RoundKind, trace: Trace) -> Round {
        Round { kind, trace, aim: self.aim.clone() }
    }

    fn begin(&mut self) {
        if self.plan.target.lasts() && !self.aim.is_compared {
            self.rounds
                .push_back(self.round(RoundKind::Survey, Trace::new(self.plan.setup.clone())));
        } else {
            self.plan_rounds();
        }
    }

    fn plan_rounds(&mut self) {
        while self.rounds.len() < ROUNDS_AHEAD && self.planned_runs < self.plan.runs {
            let seed = self.plan.setup.seed.wrapping_add(self.planned_runs);
            let runs = ROUND_RUNS.min(self.plan.runs - self.planned_runs);
            let mut rng = Rng::new(seed, Purpose::Outside(51), 0);
            let (trace, from) =
                (rng.below(2) == 0).then(|| self.archive.pick(&mut rng)).flatten().unzip();
            let trace = trace.unwrap_or_else(|| Trace::new(self.plan.setup.clone()));
            self.rounds.push_back(self.round(RoundKind::Attack { seed, runs, from }, trace));
            self.planned_runs += runs;
        }
    }

    fn discard_rounds(&mut self) {
        self.rounds.clear();
        (self.planned_runs, self.work) = (self.runs, None);
    }

    fn record_finding(&mut self, finding: Finding) {
        self.failures += 1;
        self.effort_limit = self.effort_limit.min(self.effort() * 3 / 2 + MILDER_EFFORT);
        let rank = |it: &Finding| (it.trace.severity(), it.broken.time);
        if self.best.as_ref().is_none_or(|best| rank(&finding) < rank(best)) {
            self.best = Some(finding);
        }
    }

    fn has_found_enough(&self) -> bool {
        let few = if self.aim.promise.is_some() { 0 } else { FEW_ACTIONS };
        match &self.best {
            Some(best) => {
                best.trace.acts.len() <= few
                    || self.failures >= FAILURES_MAX
                    || self.effort() >= self.effort_limit
            }
            None => !self.aim.spared.is_empty() && self.effort() >= 4 * ASSUMPTION_EFFORT,
        }
    }

    /// Continues without an assumption, unless the setup never had it.
    fn drop_assumption(&mut self, assumption: Assumption) {
        match assumption {
            Assumption::DisksSurvive => (self.plan.wipe, self.aim.wipes) = (true, true),
            Assumption::FewLiars => self.aim.liars += 1,
            Assumption::Without(settings) => {
                let mut setup = self.plan.setup.clone();
                if change_setup(&mut setup, settings).is_err()
                    || setup == self.plan.setup
                    || setup.start().is_err()
                {
                    return;
                }
                (self.plan.setup, self.archive) = (setup, Archive::default());
            }
        }
        self.dropped_assumption = Some((assumption, self.runs));
        self.discard_rounds();
    }

    /// Ends the search with the mildest failure. Without one, it first shrinks the fallback.
    fn conclude(&mut self) {
        self.discard_rounds();
        if let Some(best) = &self.best {
            self.found = Some(Counterexample::new(best, &self.aim));
        } else if let Some(Finding { trace, broken }) = self.fallback.take() {
            (self.aim.is_compared, self.aim.spared) = (false, Vec::new());
            self.rounds.push_back(self.round(RoundKind::Shrink(broken.time), trace));
        }
    }
}

impl Job for Search {
    type Task = Round;

    fn upcoming(&self) -> impl Iterator<Item = Round> {
        self.rounds.iter().cloned()
    }

    fn accept(&mut self, report: RoundReport) {
        let Some(round) = self.rounds.pop_front() else { return };
        self.work = None;
        self.runs += report.runs;
        self.events += report.events;
        self.aim.spared.extend(report.single_points);
        self.fallback = self.fallback.take().or(report.fallback);
        report.discoveries.into_iter().for_each(|discovery| self.archive.add(discovery));
        report.finding.into_iter().for_each(|finding| self.record_finding(finding));

        let has_held = self.best.is_none()
            && (self.effort() >= ASSUMPTION_EFFORT || 2 * self.runs >= self.plan.runs);
        if let Some(assumption) = self.assumption.take_if(|_| has_held) {
            self.drop_assumption(assumption);
        }
        self.plan_rounds();
        if self.rounds.is_empty()
            || self.has_found_enough()
            || matches!(round.kind, RoundKind::Shrink(_))
        {
            self.conclude();
        }
    }
}
