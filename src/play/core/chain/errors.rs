//! Compares the errors of a [trial](super::trial)'s replays, to find the cause of an error that harms no request.

use faultline_kit::Run;
use faultline_sim::faults::NOT_SERVED;
use faultline_sim::{Span, Time};

/// The time between samples. Reading the error takes an outline of the scene, which is too slow for every step.
const INTERVAL: Span = Span::from_ms(250);

/// Maximum number of samples in one replay.
const SAMPLES_MAX: usize = 480;

/// A difference that lasts for fewer samples can be chance.
const STEADY_SAMPLES: usize = 4;

/// The error just before an instant.
pub(super) struct Sample {
    time: Time,
    error: Option<String>,
}

/// A replay's error at regular intervals.
pub(super) struct ErrorSamples {
    start: Time,
    limit: usize,
    samples: Vec<Sample>,
}

impl ErrorSamples {
    pub fn new(start: Time) -> ErrorSamples {
        ErrorSamples { start, limit: SAMPLES_MAX, samples: Vec::new() }
    }

    pub fn turn_off(&mut self) {
        self.limit = 0;
    }

    fn count_at(&self, time: Time) -> usize {
        (time.0.saturating_sub(self.start.0) / INTERVAL.0) as usize
    }

    /// Drops the samples that an input after `time` could change.
    pub fn forget_after(&mut self, time: Time) {
        self.samples.truncate(self.count_at(time));
    }

    /// Takes the samples that are due by `end`. The run must have nothing left to do before then.
    pub fn extend_to(&mut self, end: Time, run: &dyn Run) {
        let due = self.samples.len()..self.count_at(end).min(self.limit);
        if due.is_empty() {
            return;
        }
        let error = run.outline().error;
        for index in due {
            let time = self.start + Span(INTERVAL.0 * (index as u64 + 1));
            self.samples.push(Sample { time, error: error.clone() });
        }
    }

    /// Returns the samples up to `time`, or `None` if some are missing.
    pub fn until(&self, time: Time) -> Option<&[Sample]> {
        self.samples.get(..self.count_at(time))
    }
}

/// The samples of the same instants, with and without a press.
pub(super) struct ErrorComparison<'a> {
    pub with: &'a [Sample],
    pub without: &'a [Sample],
}

impl ErrorComparison<'_> {
    fn newest_first(&self) -> impl Iterator<Item = (&Sample, &Sample)> {
        self.with.iter().zip(self.without).rev()
    }

    /// Returns when the present error began, if there would be none without the press.
    pub fn added_error(&self) -> Option<Time> {
        let is_added = |(with, without): &(&Sample, &Sample)| {
            with.error.as_ref().is_some_and(|it| it != NOT_SERVED) && without.error.is_none()
        };
        let steady = self.newest_first().take_while(is_added).count();
        let is_proven =
            steady >= STEADY_SAMPLES || self.without.iter().all(|it| it.error.is_none());
        self.with.get(self.with.len() - steady).filter(|_| is_proven).map(|it| it.time)
    }

    /// Returns whether the present error also exists without the press.
    pub fn is_same_now(&self) -> bool {
        self.newest_first()
            .next()
            .is_some_and(|it| it.0.error.is_some() && it.0.error == it.1.error)
    }

    /// Returns whether there has been an error, and the press has never changed it.
    pub fn is_always_same(&self) -> bool {
        self.with.iter().any(|it| it.error.is_some())
            && self.newest_first().all(|it| it.0.error == it.1.error)
    }
}
