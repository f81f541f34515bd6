//! "Break it for me": searches for the mildest temporary fault that causes the worst verdict.
//!
//! 1. Run the design without a fault.
//! 2. Try every candidate fault at its longest duration.
//! 3. Find the worst verdict that repeats on four of five seeds.
//! 4. Find the least severe fault that has this verdict on four of five seeds.

mod faults;
mod report;
mod runs;
mod trial;

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_kit::Setup;
use faultline_kit::design::{DesignRun, DesignSearch, SearchReport};

use crate::language::Design;
use crate::start_run;
use faults::CandidateFault;
use runs::RunKey;
pub use trial::Verdict;
use trial::{FAULT_START_SECOND, TrialResult};
#[cfg(test)]
pub use trial::{find_recovery_second, play_until};

/// The search stops after this many runs.
const RUNS_MAX: u64 = 200;

/// Maximum number of simulation events that the runs of a search may process. A limit on the number of runs is not
/// enough, because retries in a deep design can multiply events without limit.
const EVENTS_MAX: u64 = 60_000_000;

/// The number of seeds on which a finding is checked. The finding must occur on the first seed, and on all but one of
/// the others.
const CONFIRMATION_SEEDS: u64 = 5;

/// The length of the run without a fault, in seconds.
const BASELINE_SECONDS: u64 = 40;

/// A fault with its duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct TimedFault {
    /// The index of the candidate.
    candidate_index: usize,
    seconds: u64,
}

/// Identifies a trial: a fault with its duration, and the offset of the seed.
type TrialKey = (TimedFault, u64);

/// A search in progress. Its result does not depend on which worker executes its runs, or on how the runs are divided
/// into time slices.
pub struct Search {
    setup: Setup,
    design: Rc<Design>,
    candidates: Vec<CandidateFault>,
    /// The mildest verdict that the search looks for.
    mildest_verdict: Verdict,
    /// Whether to find the least severe fault, or only the verdict.
    minimizes_severity: bool,
    /// The run that is needed next, or `None` once the search is over.
    next_run: Option<RunKey>,
    /// The next run, if [`DesignSearch::advance`] has started it.
    current_run: Option<DesignRun>,
    /// The share of requests served in time in the run without a fault, once that run has finished.
    baseline_share: Option<f64>,
    results: BTreeMap<TrialKey, TrialResult>,
    /// The faults that the search tries when it looks for the least severe fault, in ascending order of severity.
    faults_by_severity: Vec<TimedFault>,
    /// The best confirmed finding so far.
    best_finding: Option<(Verdict, TimedFault)>,
    is_complete: bool,
    events_processed: u64,
}

impl Search {
    /// Returns a search for the smallest fault with the worst verdict.
    pub fn new(setup: &Setup) -> Result<Search, String> {
        let run = start_run(setup)?;
        let design = run.world().config().design.clone();
        Ok(Search {
            setup: setup.clone(),
            candidates: faults::candidate_faults(&design),
            design,
            mildest_verdict: Verdict::MissesGoal,
            minimizes_severity: true,
            next_run: Some(RunKey::Baseline),
            current_run: None,
            baseline_share: None,
            results: BTreeMap::new(),
            faults_by_severity: Vec::new(),
            best_finding: None,
            is_complete: false,
            events_processed: 0,
        })
    }

    /// Returns a quicker search that only finds out whether some fault causes the verdict `mildest` or a worse verdict.
    pub fn for_verdict(setup: &Setup, mildest: Verdict) -> Result<Search, String> {
        Ok(Search { mildest_verdict: mildest, minimizes_severity: false, ..Search::new(setup)? })
    }

    /// Returns the worst verdict that has been confirmed.
    pub fn verdict(&self) -> Verdict {
        match self.baseline_share {
            Some(share) if share * 1e6 < f64::from(self.design.goals[0].share.0) => {
                Verdict::MissesWithoutFault
            }
            _ => self.best_finding.map_or(Verdict::Withstands, |(verdict, _)| verdict),
        }
    }

    /// Returns whether the search finished without reaching its limit on runs or events.
    pub fn is_complete(&self) -> bool {
        self.is_complete
    }

    fn trial_verdict(&self, needed: TrialKey) -> Result<Verdict, TrialKey> {
        self.results.get(&needed).map(|measured| measured.verdict).ok_or(needed)
    }

    /// Returns whether `fault` reproducibly causes `verdict` or a worse verdict.
    fn is_confirmed(&self, fault: TimedFault, verdict: Verdict) -> Result<bool, TrialKey> {
        let mut misses = 0;
        for seed in 0..CONFIRMATION_SEEDS {
            misses += u64::from(self.trial_verdict((fault, seed))? > verdict);
            if misses > seed.min(1) {
                return Ok(false);
            }
            if seed + 1 - misses == CONFIRMATION_SEEDS - 1 {
                break;
            }
        }
        Ok(true)
    }

    fn longest_faults(&self) -> impl Iterator<Item = TimedFault> {
        self.candidates.iter().enumerate().map(|(candidate, it)| TimedFault {
            candidate_index: candidate,
            seconds: it.durations().iter().copied().max().unwrap_or(1),
        })
    }

    /// Updates the best finding from the results so far. If a needed result is still missing, returns `Err` with the
    /// key of the trial that must run next.
    fn evaluate_results(&mut self) -> Result<(), TrialKey> {
        let screened =
            self.longest_faults().map(|fault| Ok((fault, self.trial_verdict((fault, 0))?)));
        let mut screened: Vec<(TimedFault, Verdict)> = screened.collect::<Result<_, TrialKey>>()?;
        // Check the most severe faults first, because their verdicts are the most likely to repeat on other seeds.
        screened
            .sort_by(|(one, _), (other, _)| self.severity(*other).total_cmp(&self.severity(*one)));
        let verdicts =
            [Verdict::StaysDown, Verdict::SlowToRecover, Verdict::Spreads, Verdict::MissesGoal];
        for verdict in verdicts.into_iter().filter(|verdict| *verdict <= self.mildest_verdict) {
            let suspects: Vec<TimedFault> = screened
                .iter()
                .filter(|(_, seen)| *seen <= verdict)
                .map(|(fault, _)| *fault)
                .collect();
            for &fault in &suspects {
                if self.is_confirmed(fault, verdict)? {
                    self.best_finding = Some((verdict, fault));
                    if self.minimizes_severity {
                        self.best_finding = Some((
                            verdict,
                            self.mildest_confirmed_fault(&suspects, verdict)?.unwrap_or(fault),
                        ));
                    }
                    return Ok(());
                }
            }
        }
        Ok(())
    }

    fn mildest_confirmed_fault(
        &mut self,
        suspects: &[TimedFault],
        verdict: Verdict,
    ) -> Result<Option<TimedFault>, TrialKey> {
        let durations = |fault: &TimedFault| {
            let candidate = fault.candidate_index;
            self.candidates[candidate]
                .durations()
                .iter()
                .map(move |&seconds| TimedFault { candidate_index: candidate, seconds })
        };
        let mut timed_faults: Vec<TimedFault> = suspects.iter().flat_map(durations).collect();
        timed_faults.sort_by(|one, other| {
            self.severity(*one)
                .total_cmp(&self.severity(*other))
                .then(other.seconds.cmp(&one.seconds))
                .then(one.cmp(other))
        });
        self.faults_by_severity.clone_from(&timed_faults);
        for fault in timed_faults {
            if self.is_confirmed(fault, verdict)? {
                return Ok(Some(fault));
            }
        }
        Ok(None)
    }

    fn severity(&self, fault: TimedFault) -> f64 {
        self.candidates[fault.candidate_index].weight * fault.seconds as f64
    }

    fn run_key(&self, needed: TrialKey) -> RunKey {
        RunKey::Trial {
            trial_key: needed,
            is_lenient: self.baseline_share.is_some_and(|share| share < 0.95),
        }
    }
}

impl DesignSearch for Search {
    fn upcoming(&self) -> Vec<u64> {
        let Some(next) = self.next_run else { return Vec::new() };
        let mut guesses: Vec<TrialKey> = self.longest_faults().map(|fault| (fault, 0)).collect();
        match next {
            // A verdict that has appeared once usually repeats with the other seeds, so the search will probably need
            // this fault's trials with the remaining seeds.
            RunKey::Trial { trial_key: (fault, seed @ 1..), .. } => {
                guesses.extend((seed..CONFIRMATION_SEEDS).map(|seed| (fault, seed)))
            }
            // Most faults are too mild to cause the verdict, so the search will probably need the next faults in order
            // of severity.
            RunKey::Trial { trial_key: (fault, 0), .. } => {
                guesses.extend(
                    self.faults_by_severity
                        .iter()
                        .skip_while(|other| **other != fault)
                        .map(|fault| (*fault, 0)),
                );
            }
            RunKey::Baseline => {}
        }
        let guesses = guesses
            .into_iter()
            .filter(|guess| !self.results.contains_key(guess))
            .map(|guess| self.run_key(guess));
        [next].into_iter().chain(guesses.filter(|key| *key != next)).map(RunKey::encode).collect()
    }

    fn start_run(&self, key: u64) -> DesignRun {
        RunKey::decode(key).start(self)
    }

    fn accept(&mut self, result: &[u64]) {
        let (Some(key), [events, result @ ..]) = (self.next_run.take(), result) else { return };
        self.current_run = None;
        self.events_processed += events;
        match (key, result) {
            (_, []) => return,
            (RunKey::Baseline, _) => self.baseline_share = Some(f64::from_bits(result[0])),
            (RunKey::Trial { trial_key: needed, .. }, _) => {
                self.results.extend(TrialResult::decode(result).map(|it| (needed, it)))
            }
        }
        let needed = if self.verdict() == Verdict::MissesWithoutFault {
            None
        } else {
            self.evaluate_results().err()
        };
        self.is_complete = needed.is_none();
        self.next_run = needed
            .filter(|_| self.runs() < RUNS_MAX && self.events_processed < EVENTS_MAX)
            .map(|it| self.run_key(it));
    }

    fn advance(&mut self, events: u64) -> bool {
        if let Some(next) = self.next_run {
            let mut run = self.current_run.take().unwrap_or_else(|| next.start(self));
            match run(events) {
                Some(result) => self.accept(&result),
                None => self.current_run = Some(run),
            }
        }
        self.next_run.is_some()
    }

    fn runs(&self) -> u64 {
        self.results.len() as u64 + u64::from(self.baseline_share.is_some())
    }

    fn report(&self) -> SearchReport {
        report::build_report(self)
    }
}
