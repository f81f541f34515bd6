//! The latencies that users experience: percentiles for the whole run and over time.
//!
//! Only served requests count, because immediate rejections would make a failing service look fast.
//! [`Flow`](super::Flow) counts the requests that were not served.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::panel::{Line, Scale};
use faultline_sim::{Panel, Span, Time, Value};

/// The percentiles that are shown, with their labels.
pub(crate) const PERCENTILES: [(&str, u64); 3] = [("p50", 50), ("p95", 95), ("p99", 99)];

/// The heading of the latency chart.
const CHART_TITLE: &str = "Latency of served requests";

/// Maximum number of time intervals. When this limit is reached, adjacent intervals are merged.
const INTERVALS_MAX: usize = 120;

/// The latencies of a run, grouped by the time at which each request was served.
#[derive(Clone, Debug)]
pub struct Latencies {
    whole_run: Rc<LatencyHistogram>,
    /// The length of each interval.
    interval_width: Span,
    intervals: Vec<Rc<LatencyHistogram>>,
}

/// A histogram of latencies.
#[derive(Clone, Debug, Default)]
struct LatencyHistogram {
    /// The number of requests for each latency, rounded to whole milliseconds.
    counts: BTreeMap<u64, u64>,
    total: u64,
}

impl Default for Latencies {
    fn default() -> Latencies {
        Latencies {
            whole_run: Rc::default(),
            interval_width: Span::from_secs(1),
            intervals: Vec::new(),
        }
    }
}

impl Latencies {
    /// Records a request that was served at `now` with this latency.
    pub fn add(&mut self, now: Time, latency: Span) {
        let ms = (latency.us() + 500) / 1_000;
        Rc::make_mut(&mut self.whole_run).add(ms, 1);
        while (now.0 / self.interval_width.us()) as usize >= INTERVALS_MAX {
            self.double_interval_width();
        }

        let index = (now.0 / self.interval_width.us()) as usize;
        if self.intervals.len() <= index {
            self.intervals.resize(index + 1, Rc::default());
        }
        Rc::make_mut(&mut self.intervals[index]).add(ms, 1);
    }

    /// Merges each pair of adjacent intervals.
    fn double_interval_width(&mut self) {
        self.interval_width = self.interval_width + self.interval_width;
        let pairs = self.intervals.chunks(2).map(|pair| {
            let mut sum = pair[0].clone();
            if let Some(second) = pair.get(1) {
                let sum = Rc::make_mut(&mut sum);
                for (&ms, &count) in second.counts.iter() {
                    sum.add(ms, count);
                }
            }
            sum
        });

        self.intervals = pairs.collect();
    }

    /// Returns a percentile of the whole run, rounded to milliseconds, or `None` if no request was served.
    pub fn percentile(&self, percent: u64) -> Option<Span> {
        self.whole_run.percentile(percent).map(Span::from_ms)
    }

    /// Returns one percentile over time, with a point for each completed interval in which a request was served.
    pub fn line(&self, name: &'static str, percent: u64, now: Time) -> Line {
        let over = self.intervals.iter().zip(1..).take((now.0 / self.interval_width.us()) as usize);
        let point = |(interval, end): (&Rc<LatencyHistogram>, u64)| {
            Some((Time(end * self.interval_width.us()), interval.percentile(percent)?))
        };
        Line { name, points: over.filter_map(point).collect(), every: Some(self.interval_width) }
    }

    /// Returns a chart of the percentiles over time, and a table of the percentiles for the whole run.
    pub fn panels(&self, now: Time) -> [Panel; 2] {
        let lines = PERCENTILES.map(|(name, percent)| self.line(name, percent, now));
        [over_time(lines.into()), of_run(&[("all", self)])]
    }
}

/// Returns a chart of latencies over time. The values must be in milliseconds.
pub fn over_time(lines: Vec<Line>) -> Panel {
    Panel::Series { title: CHART_TITLE, scale: Scale::whole("ms"), lines, marks: Vec::new() }
}

/// Returns a table of the percentiles of the whole run, with one row for each kind of request.
pub fn of_run(kinds: &[(&'static str, &Latencies)]) -> Panel {
    let row = |&(kind, latencies): &(&'static str, &Latencies)| {
        let percentiles = PERCENTILES.map(|(_, percent)| {
            latencies.percentile(percent).map_or(Value::None, |latency| latency.to_string().into())
        });
        [Value::Word(kind)].into_iter().chain(percentiles).collect()
    };

    let [p50, p95, p99] = PERCENTILES.map(|(name, _)| name);
    Panel::Table {
        title: "Latency in the whole run",
        columns: vec!["requests", p50, p95, p99],
        rows: kinds.iter().map(row).collect(),
    }
}

impl LatencyHistogram {
    fn add(&mut self, ms: u64, count: u64) {
        *self.counts.entry(ms).or_default() += count;
        self.total += count;
    }

    /// Returns a percentile by the nearest-rank method.
    fn percentile(&self, percent: u64) -> Option<u64> {
        let rank = (self.total * percent).div_ceil(100);
        let mut seen = 0;
        let reaches = |(&ms, &count): (&u64, &u64)| {
            seen += count;
            (seen >= rank).then_some(ms)
        };
        self.counts.iter().find_map(reaches)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn latency_percentiles_use_the_nearest_rank_method() {
        let mut latencies = Latencies::default();
        assert_eq!(latencies.percentile(50), None);

        // Add the latencies from 1 ms to 100 ms, in descending order.
        for ms in (1..=100).rev() {
            latencies.add(Time::ZERO, Span::from_ms(ms));
        }

        let shown = PERCENTILES.map(|(_, percent)| latencies.percentile(percent).unwrap());
        assert_eq!(shown, [50, 95, 99].map(Span::from_ms));
        latencies.add(Time::ZERO, Span::from_secs(9));
        latencies.add(Time::ZERO, Span::from_secs(9));
        assert_eq!(latencies.percentile(99), Some(Span::from_secs(9)));
    }

    #[test]
    fn percentiles_are_computed_per_interval_even_in_long_runs() {
        let mut latencies = Latencies::default();
        for second in 0..1_000 {
            // Ten requests per second. The latency of the tenth request grows by 1 ms each second.
            let now = Time(second * 1_000_000);
            for _ in 0..9 {
                latencies.add(now, Span::from_ms(20));
            }
            latencies.add(now, Span::from_ms(1_000 + second));
        }

        let now = Time(1_000_000_000);
        let [middle, most] = [50, 99].map(|percent| latencies.line("", percent, now).points);
        assert!((60..=120).contains(&middle.len()), "{}", middle.len());
        assert!(middle.iter().all(|(_, ms)| *ms == 20));

        for (end, ms) in most {
            // Of the 160 requests in an interval, exactly one is slower than p99.
            assert_eq!(ms, 998 + end.0 / 1_000_000, "in the seconds until {end}");
        }
    }

    #[test]
    fn percentile_series_omits_empty_and_unfinished_intervals() {
        let mut latencies = Latencies::default();
        for ms in [500, 3_500, 4_500] {
            latencies.add(Time(ms * 1_000), Span::from_ms(7));
        }
        let points = latencies.line("", 50, Time(4_900_000)).points;
        assert_eq!(points, [(Time(1_000_000), 7), (Time(4_000_000), 7)]);
    }
}
