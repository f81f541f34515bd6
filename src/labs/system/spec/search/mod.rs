//! "Break it for me": searches for the mildest temporary fault that causes the worst verdict.
//!
//! 1. Run the design without a fault, on five seeds.
//! 2. Crash each part for good, to find the single points of failure.
//! 3. Try every candidate fault at its longest duration. If none breaks the design, try pairs.
//! 4. Find the worst verdict that repeats on four of five seeds, and the least severe fault that has it.
//! 5. Rerun this finding with the changes that its failing state suggests.

mod advice;
mod cures;
mod diagnosis;
mod faults;
mod judge;
mod measure;
mod report;
mod runs;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_kit::Setup;
use faultline_kit::design::{Advice, DesignRun, DesignSearch, SearchReport};
use faultline_sim::NodeId;

use crate::protocol::language::{Design, DesignPartKind};
use crate::start_run;
use faults::{CandidateFault, TimedFault};
pub use judge::Verdict;
use judge::{Judgement, Weakness};
use measure::Measurement;
#[cfg(test)]
pub use measure::play_until;
use runs::{Plan, RunKey};

/// The search stops after this many runs.
const RUNS_MAX: u64 = 500;

/// Maximum number of simulation events that the runs of a search may process. A limit on the number of runs is not
/// enough, because retries in a deep design can multiply events without limit.
const EVENTS_MAX: u64 = 60_000_000;

/// The number of seeds on which a finding is checked. The finding must occur on the first seed, and on all but one of
/// the others.
const SEEDS: u8 = 5;

/// Maximum number of pairs of faults that are tried.
const PAIRS_MAX: usize = 10;

/// The run that the search needs next, followed by the runs that it will probably need after that.
type Needed = Vec<RunKey>;

/// A search in progress. Its result does not depend on which worker executes its runs, or on how the runs are divided
/// into time slices.
pub struct Search {
    setup: Setup,
    design: Rc<Design>,
    candidates: Vec<CandidateFault>,
    /// If set, the search only finds out whether a single fault causes this verdict or a worse one.
    audited_verdict: Option<Verdict>,
    /// The limit on simulation events.
    pub(crate) events_max: u64,
    /// It is empty once the search is over.
    needed: Needed,
    /// The first of the needed runs, if [`DesignSearch::advance`] has started it.
    current_run: Option<DesignRun>,
    measurements: BTreeMap<RunKey, Measurement>,
    judgements: BTreeMap<RunKey, Judgement>,
    /// The problem in the runs without a fault, if there is one.
    weakness: Option<Weakness>,
    /// The indexes of the parts whose crash breaks a goal, once all parts have been crashed.
    single_points_of_failure: Option<Vec<usize>>,
    /// The best confirmed finding so far.
    finding: Option<(Verdict, TimedFault)>,
    advice: Option<Advice>,
    is_complete: bool,
    events_processed: u64,
}

impl Search {
    /// Returns a search for the smallest fault with the worst verdict.
    pub fn new(setup: &Setup) -> Result<Search, String> {
        Search::start(setup, None)
    }

    /// Returns a quicker search that only finds out whether some fault causes the verdict `mildest` or a worse verdict.
    pub fn for_verdict(setup: &Setup, mildest: Verdict) -> Result<Search, String> {
        Search::start(setup, Some(mildest))
    }

    fn start(setup: &Setup, audited_verdict: Option<Verdict>) -> Result<Search, String> {
        let design = start_run(setup)?.world().config().design.clone();
        let mut search = Search {
            setup: setup.clone(),
            candidates: faults::candidate_faults(&design),
            design,
            audited_verdict,
            events_max: EVENTS_MAX,
            needed: Vec::new(),
            current_run: None,
            measurements: BTreeMap::default(),
            judgements: BTreeMap::default(),
            weakness: None,
            single_points_of_failure: None,
            finding: None,
            advice: None,
            is_complete: false,
            events_processed: 0,
        };

        search.needed = search.conclude().err().unwrap_or_default();
        Ok(search)
    }

    /// Returns the worst verdict that has been confirmed.
    pub fn verdict(&self) -> Verdict {
        match (self.weakness, self.finding) {
            (Some(_), _) => Verdict::MissesWithoutFault,
            (None, Some((verdict, _))) => verdict,
            (None, None) => Verdict::Withstands,
        }
    }

    /// Returns the measurements of these runs, or the runs that are missing.
    fn measured(
        &self,
        keys: impl IntoIterator<Item = RunKey>,
    ) -> Result<Vec<&Measurement>, Needed> {
        let mut found = Vec::new();
        let mut missing = Vec::new();
        for key in keys {
            match self.measurements.get(&key) {
                Some(measurement) => found.push(measurement),
                None => missing.push(key),
            }
        }
        if missing.is_empty() { Ok(found) } else { Err(missing) }
    }

    fn judged(&self, key: RunKey) -> Result<Judgement, Needed> {
        self.judgements.get(&key).copied().ok_or_else(|| vec![key])
    }

    fn baselines(&self) -> Result<Vec<&Measurement>, Needed> {
        self.measured((0..SEEDS).map(|seed| Plan::Baseline.with_seed(seed)))
    }

    /// Draws the conclusions that the runs so far allow.
    fn conclude(&mut self) -> Result<(), Needed> {
        self.weakness = judge::weakness(&self.design, &self.baselines()?);
        if self.audited_verdict.is_none() {
            self.single_points_of_failure = Some(self.find_single_points_of_failure()?);
        }

        if self.weakness.is_none() {
            let singles =
                (0..self.candidates.len()).map(|it| TimedFault::single(it, &self.candidates));
            let singles: Vec<TimedFault> = singles.collect();
            self.find_worst(&singles, self.audited_verdict.unwrap_or(Verdict::MissesGoal))?;
            if self.audited_verdict.is_none() && self.verdict() > Verdict::Spreads {
                self.find_worst(&self.pairs(&singles), Verdict::Spreads)?;
            }
        }

        if self.audited_verdict.is_none() {
            self.advice = self.find_advice()?;
        }
        Ok(())
    }

    fn find_single_points_of_failure(&self) -> Result<Vec<usize>, Needed> {
        let parts = &self.design.parts;
        let crashed = (0..parts.len()).filter(|it| parts[*it].kind != DesignPartKind::Users);
        let runs = self.measured(crashed.clone().map(|it| Plan::Crash(it as u8).with_seed(0)))?;
        let baselines = self.baselines()?;
        let fatal = crashed
            .zip(runs)
            .filter(|(_, run)| judge::ends_missing_goal(&self.design, run, &baselines));
        Ok(fatal.map(|(part, _)| part).collect())
    }

    /// Returns the crashed replica of each replicated part with its run, the most harmful first.
    fn lost_replicas(&self) -> Vec<(NodeId, RunKey)> {
        let replicated = (0..)
            .zip(&self.design.parts)
            .filter(|(_, part)| part.replicas() > 1 && self.single_points_of_failure.is_some());
        let mut all: Vec<_> = replicated
            .map(|(index, part)| (part.id.replica(1), Plan::Crash(index).with_seed(0)))
            .collect();
        all.sort_by_key(|(_, key)| (self.served(&[*key]).1.share_in_time() * 1e6) as u64);
        all
    }

    /// Pairs the most harmful fault of each part with those of the other parts, the most harmful pairs first.
    fn pairs(&self, singles: &[TimedFault]) -> Vec<TimedFault> {
        let mut ranked: Vec<(&TimedFault, &Judgement)> =
            singles.iter().map(|it| (it, &self.judgements[&it.trial(0)])).collect();
        ranked
            .sort_by_key(|(_, it)| Reverse((it.recovery_seconds.unwrap_or(u64::MAX), it.lost_ppm)));

        let part = |fault: &TimedFault| self.candidates[usize::from(fault.first)].part;
        let mut worst: Vec<TimedFault> = Vec::new();
        for (fault, _) in ranked {
            if worst.iter().all(|other| part(other) != part(fault)) {
                worst.push(*fault);
            }
        }

        let pairs =
            (1..worst.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        pairs.take(PAIRS_MAX).map(|(first, second)| worst[first].with(worst[second])).collect()
    }

    /// Tries `faults`, and records the worst confirmed verdict down to `mildest`, with the least severe fault.
    fn find_worst(&mut self, faults: &[TimedFault], mildest: Verdict) -> Result<(), Needed> {
        self.measured(faults.iter().map(|fault| fault.trial(0)))?;
        let verdicts =
            [Verdict::StaysDown, Verdict::SlowToRecover, Verdict::Spreads, Verdict::MissesGoal];
        for verdict in verdicts.into_iter().filter(|verdict| *verdict <= mildest) {
            let is_suspect = |it: &TimedFault| self.judgements[&it.trial(0)].verdict <= verdict;
            let mut suspects: Vec<TimedFault> = faults.iter().copied().filter(is_suspect).collect();
            // Check the most severe faults first, because their verdicts are the most likely to repeat on other seeds.
            suspects.sort_by_key(|it| Reverse(it.severity(&self.candidates)));

            let Some(severe) = self.first_confirmed(&suspects, verdict)? else { continue };
            self.finding = Some((verdict, severe));
            if self.audited_verdict.is_none() {
                let mut shorter: Vec<TimedFault> =
                    suspects.iter().flat_map(|it| it.durations()).collect();
                shorter.sort_by_key(|it| (it.severity(&self.candidates), Reverse(it.seconds), *it));
                self.finding = self.first_confirmed(&shorter, verdict)?.map(|it| (verdict, it));
            }
            break;
        }
        Ok(())
    }

    fn first_confirmed(
        &self,
        faults: &[TimedFault],
        verdict: Verdict,
    ) -> Result<Option<TimedFault>, Needed> {
        for (index, &fault) in faults.iter().enumerate() {
            match self.is_confirmed(fault, verdict) {
                Ok(true) => return Ok(Some(fault)),
                Ok(false) => {}
                // Most faults are too mild, and a verdict that has appeared once usually repeats.
                Err(mut needed) if needed[0] == fault.trial(0) => {
                    needed.extend(faults[index + 1..].iter().map(|it| it.trial(0)));
                    return Err(needed);
                }
                Err(mut needed) => {
                    let later = (1..SEEDS - 1).map(|seed| fault.trial(seed));
                    needed.extend(later.filter(|it| *it != needed[0]).collect::<Vec<_>>());
                    return Err(needed);
                }
            }
        }
        Ok(None)
    }

    /// Returns whether `fault` reproducibly causes `verdict` or a worse verdict.
    fn is_confirmed(&self, fault: TimedFault, verdict: Verdict) -> Result<bool, Needed> {
        let mut misses = 0;
        for seed in 0..SEEDS {
            misses += u8::from(self.judged(fault.trial(seed))?.verdict > verdict);
            if misses > seed.min(1) {
                return Ok(false);
            }
            if seed + 1 - misses == SEEDS - 1 {
                break;
            }
        }

        Ok(self.judged(self.decisive_run(fault))?.verdict <= verdict)
    }

    /// Returns the run that shows what `fault` does on the first seed. A system that has not recovered by the end of its
    /// trial gets much longer.
    fn decisive_run(&self, fault: TimedFault) -> RunKey {
        match self.judgements[&fault.trial(0)].verdict {
            Verdict::StaysDown => Plan::LongTrial(fault).with_seed(0),
            _ => fault.trial(0),
        }
    }

    /// Returns the trial on the first seed in which the most jobs were dropped, and their number.
    fn most_dropped_jobs(&self) -> Option<(TimedFault, u64)> {
        let dropped = self.measurements.iter().filter_map(|(key, it)| match key.plan {
            Plan::Trial(fault) if *key == fault.trial(0) => Some((fault, it.dropped_jobs)),
            _ => None,
        });
        dropped.filter(|(_, count)| *count > 0).max_by_key(|(_, count)| *count)
    }
}

impl DesignSearch for Search {
    fn upcoming(&self) -> Vec<u64> {
        let missing = self.needed.iter().filter(|key| !self.measurements.contains_key(key));
        missing.map(|key| key.encode()).collect()
    }

    fn start_run(&self, key: u64) -> DesignRun {
        RunKey::decode(key).start(self)
    }

    fn accept(&mut self, result: &[u64]) {
        let (Some(&key), [events, result @ ..]) =
            (std::mem::take(&mut self.needed).first(), result)
        else {
            return;
        };

        self.current_run = None;
        self.events_processed += events;
        let Some(measurement) = Measurement::decode(result) else { return };

        if let (Plan::Trial(fault) | Plan::LongTrial(fault), Ok(baselines)) =
            (key.plan, self.baselines())
        {
            let judgement = judge::judge(self, fault, &measurement, &baselines, key.seed);
            self.judgements.insert(key, judgement);
        }

        self.measurements.insert(key, measurement);
        match self.conclude() {
            Ok(()) => self.is_complete = true,
            Err(needed) if self.runs() < RUNS_MAX && self.events_processed < self.events_max => {
                self.needed = needed
            }
            Err(_) => {}
        }
    }

    fn advance(&mut self, events: u64) -> bool {
        if let Some(next) = self.needed.first() {
            let mut run = self.current_run.take().unwrap_or_else(|| next.start(self));
            match run(events) {
                Some(result) => self.accept(&result),
                None => self.current_run = Some(run),
            }
        }
        !self.needed.is_empty()
    }

    fn runs(&self) -> u64 {
        self.measurements.len() as u64
    }

    fn report(&self) -> SearchReport {
        report::build_report(self)
    }

    fn is_complete(&self) -> bool {
        self.is_complete
    }

    fn advice(&self) -> Option<Advice> {
        self.advice.clone()
    }
}
