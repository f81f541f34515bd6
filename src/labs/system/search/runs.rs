//! The runs of a search. Their keys and results are plain numbers, so that any worker can execute the runs.

use faultline_kit::design::DesignRun;

use super::trial::{Trial, TrialResult, Verdict, play_until};
use super::{BASELINE_SECONDS, EVENTS_MAX, Search, TimedFault, TrialKey};
use crate::start_run;

/// Identifies a run of the search.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum RunKey {
    /// The run without a fault.
    Baseline,
    /// A run with a fault. `is_lenient` lowers the recovery threshold from 90% to the goal's share, if that share is
    /// lower. It is set for a design that serves barely more than 90% of its requests even without a fault, because
    /// such a design would otherwise never count as recovered.
    Trial { trial_key: TrialKey, is_lenient: bool },
}

impl RunKey {
    pub fn encode(self) -> u64 {
        let RunKey::Trial { trial_key: (fault, seed), is_lenient } = self else { return 0 };
        let [low, high] = (fault.candidate_index as u16).to_le_bytes();
        u64::from_le_bytes([1, low, high, fault.seconds as u8, seed as u8, is_lenient.into(), 0, 0])
    }

    pub fn decode(key: u64) -> RunKey {
        let [1, low, high, seconds, seed, is_lenient, ..] = key.to_le_bytes() else {
            return RunKey::Baseline;
        };
        let fault = TimedFault {
            candidate_index: u16::from_le_bytes([low, high]).into(),
            seconds: seconds.into(),
        };
        RunKey::Trial { trial_key: (fault, seed.into()), is_lenient: is_lenient == 1 }
    }

    /// Starts the run. The run's result is a list that begins with the number of events processed. The measurements
    /// follow, unless the run reached the event limit.
    pub fn start(self, search: &Search) -> DesignRun {
        let (mut setup, goal) = (search.setup.clone(), search.design.goals[0]);
        if let RunKey::Trial { trial_key: (_, seed), .. } = self {
            setup.seed = setup.seed.wrapping_add(seed);
        }
        let mut run = start_run(&setup).expect("the design has started before");
        match self {
            RunKey::Baseline => with_event_limit(move |events| {
                let seconds = BASELINE_SECONDS + goal.time_limit.us().div_ceil(1_000_000);
                play_until(&mut run, seconds, events).then(|| {
                    vec![
                        run.spec().trackers[0].tally(0..BASELINE_SECONDS).share_in_time().to_bits(),
                    ]
                })
            }),
            RunKey::Trial { trial_key: (fault, _), is_lenient } => {
                let threshold =
                    if is_lenient { (f64::from(goal.share.0) / 1e6).min(0.9) } else { 0.9 };
                let mut trial = Trial::new(
                    run,
                    search.candidates[fault.candidate_index],
                    fault.seconds,
                    threshold,
                );
                with_event_limit(move |events| trial.advance(events).map(TrialResult::encode))
            }
        }
    }
}

/// Wraps `play` in a run that counts simulation events and stops at `EVENTS_MAX`. `play` receives a budget of events,
/// and subtracts the events that it processes.
fn with_event_limit(mut play: impl FnMut(&mut u64) -> Option<Vec<u64>> + 'static) -> DesignRun {
    let mut total = 0;
    Box::new(move |events| {
        let granted = events.min(EVENTS_MAX - total);
        let mut left = granted;
        let result = play(&mut left);
        total += granted - left;
        let result = result.or((total == EVENTS_MAX).then(Vec::new))?;
        Some([total].into_iter().chain(result).collect())
    })
}

impl TrialResult {
    fn encode(self) -> Vec<u64> {
        let optional = |value: Option<u64>| value.map_or(0, |value| value + 1);
        vec![
            self.verdict as u64,
            self.lost_share.to_bits(),
            optional(self.recovery_seconds),
            optional(self.missed_at),
            self.dropped_jobs,
        ]
    }

    pub(super) fn decode(numbers: &[u64]) -> Option<TrialResult> {
        use Verdict::{MissesGoal, SlowToRecover, Spreads, StaysDown, Withstands};
        let &[verdict, loss, recovery, missed_at, dropped_jobs] = numbers else { return None };
        let verdicts = [StaysDown, SlowToRecover, Spreads, MissesGoal, Withstands];
        Some(TrialResult {
            verdict: verdicts.into_iter().find(|known| *known as u64 == verdict)?,
            lost_share: f64::from_bits(loss),
            recovery_seconds: recovery.checked_sub(1),
            missed_at: missed_at.checked_sub(1),
            dropped_jobs,
        })
    }
}
