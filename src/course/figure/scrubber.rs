//! The positions of a figure's scrubber.

use faultline_sim::Time;

/// Number of equal parts through which the arrow keys move.
const KEY_STEPS: u64 = 20;
/// A pointer within one of this many parts of a mark lands on the mark.
const SNAP_PARTS: u64 = 70;

/// The times that a figure's scrubber covers.
#[derive(Clone, Debug, PartialEq)]
pub struct Scrubber {
    /// The time at which the figure starts.
    pub start: Time,
    /// The end of the script, or the latest time that the run has reached beyond it.
    pub end: Time,
    /// The time of each caption, in order.
    pub marks: Vec<Time>,
}

impl Scrubber {
    pub(super) fn mark(&mut self, times: impl Iterator<Item = Time>) {
        self.marks = times.filter(|it| (self.start..=self.end).contains(it)).collect();
        self.marks.dedup();
    }

    /// Returns a time's position, from 0 to 1.
    pub fn share_at(&self, time: Time) -> f64 {
        time.since(self.start).us() as f64 / self.length().max(1) as f64
    }

    /// Returns the time for a pointer at a position from 0 to 1.
    pub fn time_at(&self, share: f64) -> Time {
        let time = Time(self.start.0 + (self.length() as f64 * share.clamp(0.0, 1.0)) as u64);
        let distance = |mark: &&Time| mark.0.abs_diff(time.0);
        let nearest = self.marks.iter().min_by_key(distance).filter(|_| share > 0.0 && share < 1.0);
        *nearest.filter(|it| distance(it) <= self.length() / SNAP_PARTS).unwrap_or(&time)
    }

    /// Returns the next mark or end from `now`. A move that `is_small` also stops at each twentieth of the run.
    pub fn next(&self, now: Time, is_forward: bool, is_small: bool) -> Time {
        let parts = if is_small { KEY_STEPS } else { 1 };
        let grid = (0..=parts).map(|part| Time(self.start.0 + self.length() * part / parts));
        let stops = grid.chain(self.marks.iter().copied());

        let next = if is_forward {
            stops.filter(|it| *it > now).min()
        } else {
            stops.filter(|it| *it < now).max()
        };
        next.unwrap_or(now)
    }

    fn length(&self) -> u64 {
        self.end.since(self.start).us()
    }
}
