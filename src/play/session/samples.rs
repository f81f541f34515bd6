//! Time series of a run's metrics, sampled during playback.

use faultline_sim::panel::{Line, Scale};
use faultline_sim::{Metric, Panel, Span, Time};

use super::{RUNS_MAX, RunId};

/// Maximum number of samples. When this limit is exceeded, every other sample is dropped.
const SAMPLES_MAX: usize = 256;
/// Maximum number of metrics shown for a lab.
pub const METRICS_MAX: usize = 4;

/// Samples sorted by time, with at most one per time.
type SampleList = Vec<(Time, Vec<u64>)>;

/// Binary-searches for the sample at `time`.
fn find_sample(samples: &SampleList, time: Time) -> Result<usize, usize> {
    samples.binary_search_by_key(&time, |(time, _)| *time)
}

/// The metric samples of each run, without interpolation. A fork inherits its parent's samples up to the fork point.
#[derive(Clone, Debug, Default)]
pub struct Samples {
    run: Option<RunId>,
    samples: SampleList,
    /// The samples of the other runs. The run that was shown most recently is last.
    other_runs: Vec<(RunId, SampleList)>,
    /// The time and values of the latest sample.
    latest_sample: Option<(Time, Vec<u64>)>,
    /// Minimum interval between samples.
    min_interval: Span,
}

impl Samples {
    /// Returns whether `run` is not the current run, and so must be [opened](Self::open) first.
    pub fn is_other(&self, run: RunId) -> bool {
        self.run != Some(run)
    }

    /// Switches to `run`. If the run is a fork, `fork_point` gives its parent and the fork time. `known` supplies
    /// samples for periods that were never displayed, for example because the run was opened in the middle.
    pub fn open(
        &mut self,
        run: RunId,
        fork_point: Option<(RunId, Time)>,
        known: impl Iterator<Item = (Time, Vec<Metric>)>,
    ) {
        if let Some(old) = self.run.replace(run) {
            self.other_runs.push((old, std::mem::take(&mut self.samples)));
        }

        let index_of = |run: RunId| self.other_runs.iter().position(|(other, _)| *other == run);
        match (index_of(run), fork_point) {
            (Some(own), _) => self.samples = self.other_runs.remove(own).1,
            (None, Some((from, time))) => {
                if let Some(index) = index_of(from) {
                    let before = self.other_runs[index].1.iter().take_while(|taken| taken.0 < time);
                    self.samples = before.cloned().collect();
                }
            }
            (None, None) => {}
        }

        if self.other_runs.len() > RUNS_MAX {
            self.other_runs.remove(0);
        }

        for (time, metrics) in known {
            if let Err(free) = find_sample(&self.samples, time) {
                self.samples.insert(free, (time, metric_values(&metrics)));
            }
        }
    }

    /// Records the current metric values.
    pub fn note(&mut self, now: Time, metrics: &[Metric]) {
        let values = metric_values(metrics);
        self.latest_sample = Some((now, values.clone()));
        match find_sample(&self.samples, now) {
            Ok(own) => self.samples[own].1 = values,
            Err(free) => {
                let near = free.checked_sub(1).map(|index| self.samples[index].0);
                if near.is_some_and(|near| now.since(near) < self.min_interval) {
                    return;
                }
                self.samples.insert(free, (now, values));
            }
        }

        if self.samples.len() > SAMPLES_MAX {
            let mut odd = false;
            self.samples.retain(|_| {
                odd = !odd;
                odd
            });

            let span = match (self.samples.first(), self.samples.last()) {
                (Some((first, _)), Some((last, _))) => last.since(*first),
                (Some(_), None) | (None, _) => Span::ZERO,
            };
            self.min_interval = Span(span.us() / (SAMPLES_MAX as u64 / 2));
        }
    }

    /// Returns one time-series panel per metric, up to the latest sample.
    pub fn panels(&self, metrics: &[Metric]) -> Vec<Panel> {
        let Some((now, last)) = &self.latest_sample else { return Vec::new() };
        let series = |(index, metric): (usize, &Metric)| {
            let before = self.samples.iter().take_while(|taken| taken.0 < *now);
            let values = before.map(|(time, values)| (*time, values)).chain([(*now, last)]);
            let points = values.filter_map(|(time, values)| Some((time, *values.get(index)?)));

            // Omit the unit if the metric's name already contains it.
            let name = metric.name.as_bytes();
            let name_contains =
                |unit: &str| (0..=name.len()).any(|at| name[at..].starts_with(unit.as_bytes()));
            let (unit, shift) = match metric.unit {
                "µs" => ("s", 6),
                unit if name_contains(unit) => ("", 0),
                unit => (unit, 0),
            };

            Panel::Series {
                title: metric.name,
                scale: Scale { unit, decimals: shift },
                lines: vec![Line { name: "", points: points.collect(), every: None }],
                marks: Vec::new(),
            }
        };

        metrics.iter().take(METRICS_MAX).enumerate().map(series).collect()
    }
}

fn metric_values(metrics: &[Metric]) -> Vec<u64> {
    metrics.iter().take(METRICS_MAX).map(|metric| metric.value).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn metric(value: u64) -> [Metric; 1] {
        [Metric { name: "elections", unit: "", value }]
    }

    fn plotted_points(samples: &Samples) -> Vec<(Time, u64)> {
        match &samples.panels(&metric(0))[0] {
            Panel::Series { lines, .. } => lines[0].points.clone(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn long_run_is_downsampled_over_the_full_time_range() {
        let mut samples = Samples::default();
        for ms in 0..100_000 {
            samples.note(Time(ms * 1_000), &metric(ms));
        }
        let points = plotted_points(&samples);
        assert!(points.len() <= SAMPLES_MAX + 1 && points.len() > SAMPLES_MAX / 4);
        assert!(points.is_sorted());
        assert!(points[0].0 < Time(1_000_000) && points.last().unwrap().0 == Time(99_999_000));
    }

    /// Opens a run without any precomputed samples.
    fn open(samples: &mut Samples, run: u32, fork_point: Option<(RunId, Time)>) {
        samples.open(RunId(run), fork_point, std::iter::empty());
    }

    #[test]
    fn seeking_back_shows_only_earlier_samples() {
        let mut samples = Samples::default();
        for ms in [10, 20, 30] {
            samples.note(Time(ms), &metric(ms));
        }
        samples.note(Time(20), &metric(20));
        assert_eq!(plotted_points(&samples), [(Time(10), 10), (Time(20), 20)]);
    }

    #[test]
    fn forked_run_inherits_earlier_samples_and_stores_later_samples_separately() {
        let mut samples = Samples::default();
        open(&mut samples, 0, None);
        for ms in [10, 20, 30] {
            samples.note(Time(ms), &metric(ms));
        }

        assert!(samples.is_other(RunId(1)));
        open(&mut samples, 1, Some((RunId(0), Time(15))));
        samples.note(Time(20), &metric(7));
        samples.note(Time(40), &metric(8));
        assert_eq!(plotted_points(&samples), [(Time(10), 10), (Time(20), 7), (Time(40), 8)]);

        open(&mut samples, 0, None);
        samples.note(Time(40), &metric(40));
        let first = [(Time(10), 10), (Time(20), 20), (Time(30), 30), (Time(40), 40)];
        assert_eq!(plotted_points(&samples), first);
    }

    #[test]
    fn run_opened_with_existing_samples_plots_them_before_new_samples() {
        let mut samples = Samples::default();
        let known = [(Time(5), metric(1).to_vec()), (Time(25), metric(2).to_vec())];
        samples.open(RunId(0), None, known.into_iter());
        samples.note(Time(30), &metric(3));
        assert_eq!(plotted_points(&samples), [(Time(5), 1), (Time(25), 2), (Time(30), 3)]);
    }
}
