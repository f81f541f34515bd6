//! Decides whether the work that waits in a system's queues is growing.

use crate::time::{Span, Time};

/// Length of the periods that are compared.
const PERIOD: Span = Span::from_ms(500);

/// The recent history of a backlog. As in CoDel, only the minimum of each period counts, because a queue that empties
/// now and then is absorbing bursts and not falling behind.
#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    size: u64,
    /// The minima of the last four complete periods, oldest first, followed by that of the current period.
    minima: [u64; 5],
    /// The number of the current period, counted from the start of the run.
    period: u64,
}

impl Backlog {
    pub fn set(&mut self, size: u64) {
        self.size = size;
        self.minima[4] = self.minima[4].min(size);
    }

    pub fn advance(&mut self, now: Time) {
        let period = now.0 / PERIOD.0;
        for _ in 0..period.saturating_sub(self.period).min(5) {
            self.minima.rotate_left(1);
            self.minima[4] = self.size;
        }
        self.period = period;
    }

    /// Returns whether the backlog grew in the last period, or grew before that and has hardly shrunk since.
    pub fn is_growing(&self) -> bool {
        let [first, second, third, last, current] = self.minima;
        current > 0 && (last > third || last > first && last * 5 >= second.max(third) * 4)
    }

    /// Returns when a growing backlog is judged again.
    pub fn next_change(&self) -> Option<Time> {
        self.is_growing().then(|| Time((self.period + 1) * PERIOD.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the verdict after a backlog has had each of these sizes for 250 ms.
    fn is_growing(sizes: &[u64]) -> bool {
        let mut backlog = Backlog::default();
        for (index, size) in (0..).zip(sizes) {
            backlog.advance(Time(index * 250_000));
            backlog.set(*size);
        }
        backlog.is_growing()
    }

    #[test]
    fn only_a_standing_queue_that_gets_longer_is_growing() {
        assert!(is_growing(&[0, 2, 4, 6, 8, 10, 12]));
        assert!(is_growing(&[0, 5, 10, 15, 20, 20, 19, 19, 22]), "a short dip is not the end");
        assert!(!is_growing(&[0, 9, 0, 30, 0, 90, 0, 200]), "bursts");
        assert!(!is_growing(&[7; 16]), "constant");
        assert!(!is_growing(&[0, 20, 40, 60, 50, 40, 30, 20, 10]), "draining");
    }
}
