//! One run with one fault, and its verdict.

use faultline_kit::Run;
use faultline_sim::Time;

use super::faults::CandidateFault;
use crate::SystemRun;
use crate::goals::GoalTracker;

/// The second at which every fault begins.
pub const FAULT_START_SECOND: u64 = 5;

/// A run counts as staying down if it has not recovered this many seconds after the end of its fault.
pub const STAYS_DOWN_AFTER_SECONDS: u64 = 30;

/// A recovery that takes more seconds than this is slow.
const SLOW_RECOVERY_SECONDS: u64 = 8;

/// The number of consecutive seconds in which enough requests must be served in time for the system to count as
/// recovered.
const RECOVERY_STREAK_SECONDS: u64 = 3;

/// A fault counts as spreading if the share of lost requests exceeds the fault's estimated direct loss (`direct_loss`)
/// by more than this margin.
const FAULT_SPREAD_MARGIN: f64 = 0.25;

/// The possible results of a search, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// The design misses its goal without a fault.
    MissesWithoutFault,
    /// The system has not recovered 30 s after the fault.
    StaysDown,
    /// The system takes more than 8 s to recover.
    SlowToRecover,
    /// The fault harms far more requests than just the requests that depend on the faulty part.
    Spreads,
    /// The system misses its goal for a while, and recovers.
    MissesGoal,
    /// The system meets its goal throughout.
    Withstands,
}

impl Verdict {
    /// Returns the verdict's identifier, as used in JSON output and in lessons.
    pub fn id(self) -> &'static str {
        [
            "misses-without-fault",
            "stays-down",
            "slow-to-recover",
            "spreads",
            "misses-goal",
            "withstands",
        ][self as usize]
    }
}

/// The result of a [`Trial`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TrialResult {
    /// The verdict.
    pub verdict: Verdict,
    /// The share of requests that were lost during the fault.
    pub lost_share: f64,
    /// The number of seconds from the end of the fault to the recovery, or `None` if the system did not recover.
    pub recovery_seconds: Option<u64>,
    /// The first whole second at which the first goal was missed.
    pub missed_at: Option<u64>,
    /// The number of jobs that were dropped from the start of the fault to the end of the trial.
    pub dropped_jobs: u64,
}

/// Converts whole seconds since the start of the run to a time.
pub fn start_of_second(second: u64) -> Time {
    Time(second * 1_000_000)
}

/// Advances a run to `second`, subtracting each event from the budget `events`. Returns `false` if the budget runs out
/// first.
pub fn play_until(run: &mut SystemRun, second: u64, events: &mut u64) -> bool {
    while run.next_at().is_some_and(|next| next <= start_of_second(second)) {
        if *events == 0 {
            return false;
        }
        *events -= 1;
        run.skip();
    }
    run.wait_until(start_of_second(second));
    true
}

/// Returns the second at which the system recovered. A second is good if its share of requests served in time reaches
/// `threshold`. The recovery is the start of the first streak of `RECOVERY_STREAK_SECONDS` good seconds. The search
/// starts at `from`, and covers only seconds that have been fully evaluated.
pub fn find_recovery_second(
    tracker: &GoalTracker,
    from: u64,
    evaluated_seconds: u64,
    threshold: f64,
) -> Option<u64> {
    let is_good = |second: u64| tracker.tally(second..second + 1).share_in_time() >= threshold;
    (from..(evaluated_seconds + 1).saturating_sub(RECOVERY_STREAK_SECONDS))
        .find(|first| (*first..first + RECOVERY_STREAK_SECONDS).all(is_good))
}

/// A run with one injected fault, which is advanced until its verdict is known.
pub struct Trial {
    run: SystemRun,
    candidate: CandidateFault,
    fault_seconds: u64,
    /// The share of requests that must be served in time for a second to count as good.
    recovery_threshold: f64,
    /// The second that the run is being advanced to.
    next_second: u64,
    /// The number of jobs that were dropped before the fault began.
    dropped_before: u64,
    missed_at: Option<u64>,
}

impl Trial {
    /// Returns a trial that continues `run`, which must not be past [`FAULT_START_SECOND`].
    pub fn new(run: SystemRun, candidate: CandidateFault, seconds: u64, threshold: f64) -> Trial {
        Trial {
            run,
            candidate,
            fault_seconds: seconds,
            recovery_threshold: threshold,
            next_second: FAULT_START_SECOND,
            dropped_before: 0,
            missed_at: None,
        }
    }

    /// Continues the trial, subtracting each event from the budget `events`. Returns the result as soon as it is known.
    pub fn advance(&mut self, events: &mut u64) -> Option<TrialResult> {
        let end = FAULT_START_SECOND
            + if self.candidate.end_input().is_some() { self.fault_seconds } else { 0 };
        while play_until(&mut self.run, self.next_second, events) {
            let action = if self.next_second == FAULT_START_SECOND {
                self.dropped_before = self.run.spec().dropped_jobs;
                Some(self.candidate.start_input())
            } else {
                self.candidate.end_input().filter(|_| self.next_second == end)
            };
            if let Some(action) = action {
                self.run.apply(&action).expect("candidates are made for this design");
            }
            let tracker = &self.run.spec().trackers[0];
            if self.next_second > FAULT_START_SECOND && !tracker.is_met() {
                self.missed_at.get_or_insert(self.next_second);
            }
            let evaluated_seconds = tracker.evaluated_seconds(
                self.run.world().last().time.max(start_of_second(self.next_second - 1)),
            );
            let recovered =
                find_recovery_second(tracker, end, evaluated_seconds, self.recovery_threshold);
            if recovered.is_some()
                || evaluated_seconds >= end + STAYS_DOWN_AFTER_SECONDS + RECOVERY_STREAK_SECONDS
            {
                return Some(
                    self.compute_result(
                        tracker,
                        recovered
                            .map(|second| second - end)
                            .filter(|took| *took <= STAYS_DOWN_AFTER_SECONDS),
                    ),
                );
            }
            self.next_second += 1;
        }
        None
    }

    fn compute_result(&self, tracker: &GoalTracker, recovery: Option<u64>) -> TrialResult {
        let loss = 1.0
            - tracker
                .tally(FAULT_START_SECOND..FAULT_START_SECOND + self.fault_seconds.max(2))
                .share_in_time();
        let verdict = match recovery {
            None => Verdict::StaysDown,
            Some(seconds) if seconds > SLOW_RECOVERY_SECONDS => Verdict::SlowToRecover,
            _ if loss > self.candidate.direct_loss + FAULT_SPREAD_MARGIN => Verdict::Spreads,
            _ if self.missed_at.is_some() && !self.candidate.is_total_outage() => {
                Verdict::MissesGoal
            }
            _ => Verdict::Withstands,
        };
        TrialResult {
            verdict,
            lost_share: loss,
            recovery_seconds: recovery,
            missed_at: self.missed_at,
            dropped_jobs: self.run.spec().dropped_jobs - self.dropped_before,
        }
    }
}
