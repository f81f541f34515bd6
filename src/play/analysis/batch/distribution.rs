//! The distribution of a measure over many runs: quantiles and histogram buckets.

use faultline_sim::round::smallest_round;
use serde::Serialize;

/// The values of one measure over many runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Distribution {
    /// The measured values, in ascending order.
    values: Vec<u64>,
    /// Number of runs without a value, because the measured event never occurred.
    runs_without_value: usize,
}

/// Histogram buckets of equal width. Values beyond the last bucket are counted separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Buckets {
    /// Lower bound of the first bucket.
    pub first: u64,
    /// Width of each bucket, in the measure's unit.
    pub width: u64,
    /// Number of buckets.
    pub count: usize,
}

impl Distribution {
    /// Collects one value per run. `None` stands for a run in which the measured event never occurred.
    pub fn new(values: impl IntoIterator<Item = Option<u64>>) -> Distribution {
        let mut distribution = Distribution::default();
        for value in values {
            match value {
                Some(value) => distribution.values.push(value),
                None => distribution.runs_without_value += 1,
            }
        }
        distribution.values.sort_unstable();
        distribution
    }

    /// Returns the values in ascending order.
    pub fn values(&self) -> &[u64] {
        &self.values
    }

    /// Returns the number of runs without a value.
    pub fn runs_without_value(&self) -> usize {
        self.runs_without_value
    }

    /// Returns the total number of runs, with or without a value.
    pub fn runs(&self) -> usize {
        self.values.len() + self.runs_without_value
    }

    /// Returns the nearest-rank percentile. Runs without a value rank above all others; the result is `None` if the
    /// percentile falls on such a run.
    pub fn quantile(&self, percent: u32) -> Option<u64> {
        let rank = (self.runs() * percent as usize).div_ceil(100).max(1);
        self.values.get(rank - 1).copied()
    }

    /// Returns the number of values in each bucket, and the number beyond the last bucket.
    pub fn counts(&self, buckets: Buckets) -> (Vec<usize>, usize) {
        let mut counts = vec![0; buckets.count];
        let mut beyond = 0;
        for value in &self.values {
            let index = value.saturating_sub(buckets.first) / buckets.width;
            match usize::try_from(index).ok().and_then(|index| counts.get_mut(index)) {
                Some(count) => *count += 1,
                None => beyond += 1,
            }
        }
        (counts, beyond)
    }

    /// Returns the share of runs whose value is at most `value`, in parts per thousand.
    pub fn share_until(&self, value: u64) -> u32 {
        let until = self.values.partition_point(|known| *known <= value);
        (until * 1000 / self.runs().max(1)) as u32
    }
}

impl Buckets {
    /// Chooses at most `max_count` buckets of a round width (1, 2 or 5 times a power of ten), starting at the smallest
    /// value. The buckets span at most twice the range of the lowest 90 % of the values, so that a long tail does not
    /// squeeze the other values into a few buckets.
    pub fn fitting(distribution: &Distribution, max_count: usize) -> Buckets {
        let values = &distribution.values;
        let (least, last) = match (values.first(), values.last()) {
            (Some(&least), Some(&last)) => {
                let bulk = values[(values.len() * 9).div_ceil(10) - 1];
                (least, last.min(bulk.saturating_add(bulk - least)))
            }
            (None, _) | (_, None) => (0, 0),
        };

        let max_count = max_count.max(2) as u64;
        let mut width = smallest_round(|width| width > (last - least) / max_count);
        loop {
            let first = least / width * width;
            let count = (last - first) / width + 1;
            if count <= max_count {
                return Buckets { first, width, count: count as usize };
            }
            width = smallest_round(|wider| wider > width);
        }
    }

    /// Returns the lower bound of the bucket with this index.
    pub fn start(&self, index: usize) -> u64 {
        self.first + self.width * index as u64
    }

    /// Returns the upper bound of the last bucket.
    pub fn end(&self) -> u64 {
        self.start(self.count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_include_runs_without_a_value() {
        let distribution = Distribution::new((1..=9).rev().map(Some).chain([None]));
        assert_eq!(distribution.quantile(0), Some(1));
        assert_eq!(distribution.quantile(50), Some(5));
        assert_eq!(distribution.quantile(90), Some(9));
        assert_eq!(distribution.quantile(100), None, "one of ten runs has no value");
        assert_eq!(distribution.share_until(3), 300);
        assert_eq!(Distribution::default().quantile(50), None);
    }

    #[test]
    fn buckets_have_round_widths_and_exclude_a_long_tail() {
        let values = (0..100).map(|index| Some(if index < 95 { 150 + index } else { 9_000 }));
        let distribution = Distribution::new(values);
        let buckets = Buckets::fitting(&distribution, 20);
        assert_eq!((buckets.first, buckets.width), (150, 10));
        let (counts, beyond) = distribution.counts(buckets);
        assert_eq!(counts.iter().sum::<usize>() + beyond, 100);
        assert_eq!((counts[0], beyond), (10, 5));
    }

    #[test]
    fn identical_values_fall_into_a_single_bucket() {
        let distribution = Distribution::new([Some(7), Some(7)]);
        let buckets = Buckets::fitting(&distribution, 10);
        assert_eq!(distribution.counts(buckets), (vec![2], 0));
        assert_eq!(Buckets::fitting(&Distribution::default(), 10).count, 1);
        let huge = Distribution::new([Some(0), Some(u64::MAX)]);
        assert!(Buckets::fitting(&huge, 10).count <= 10);
    }
}
