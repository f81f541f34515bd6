//! Chart geometry for distributions: a histogram and a cumulative distribution line.
//!
//! Coordinates are integer thousandths of the chart's width and height, with the origin at the top left. The page
//! scales the chart to the available space.

use super::{Distribution, Measure};
use faultline_sim::round::{round_numbers, smallest_round};

/// Width and height of a chart, in chart coordinates.
pub const SIDE: u32 = 1_000;

/// Number of histogram bins.
const BIN_COUNT: usize = 40;

/// Minimum ratio of the largest to the smallest value at which the x-axis becomes logarithmic.
const MIN_RATIO_FOR_LOG_AXIS: u64 = 20;

/// A chart of one measure's distribution under each setup.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DistributionChart {
    /// One shape per setup.
    pub shapes: Vec<Shape>,
    /// Ticks of the x-axis, from left to right.
    pub ticks: Vec<Tick>,
    /// Whether the x-axis is logarithmic.
    pub logarithmic: bool,
    /// Number of runs in the tallest bar of the histograms.
    pub tallest: usize,
}

/// SVG paths for one distribution.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    /// SVG path of the histogram. A bar's height is proportional to its number of runs.
    pub bars: String,
    /// SVG path of the cumulative share of runs, from 0 % at the bottom to 100 % at the top.
    pub line: String,
    /// The x-coordinate of the median, or `None` if fewer than half of the runs have a value.
    pub median: Option<u32>,
}

/// A labelled position on an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// Position along the axis, from 0 to [`SIDE`].
    pub at: u32,
    /// The value, formatted with its unit.
    pub label: String,
}

impl DistributionChart {
    /// Lays out the distributions on a shared x-axis. The chart is empty if no run has a value.
    pub fn new(distributions: &[Distribution], measure: &Measure) -> DistributionChart {
        let Some(axis) = Axis::covering(distributions) else { return DistributionChart::default() };
        let binned: Vec<Vec<usize>> =
            distributions.iter().map(|distribution| axis.bin_counts(distribution)).collect();
        let tallest = binned.iter().flatten().copied().max().unwrap_or(0).max(1);
        let shape = |(distribution, bins): (&Distribution, &Vec<usize>)| Shape {
            bars: histogram_path(bins, tallest),
            line: cumulative_path(distribution, axis),
            median: distribution.quantile(50).map(|median| axis.to_coordinate(median)),
        };

        let ticks = axis.tick_values().into_iter();
        let ticks =
            ticks.map(|value| Tick { at: axis.to_coordinate(value), label: measure.words(value) });
        DistributionChart {
            shapes: distributions.iter().zip(&binned).map(shape).collect(),
            ticks: ticks.collect(),
            logarithmic: axis.logarithmic,
            tallest,
        }
    }
}

/// A linear or logarithmic scale from values to chart coordinates.
#[derive(Clone, Copy)]
pub(super) struct Axis {
    pub min: u64,
    pub max: u64,
    pub logarithmic: bool,
}

impl Axis {
    fn covering(distributions: &[Distribution]) -> Option<Axis> {
        let least =
            distributions.iter().filter_map(|distribution| distribution.values().first()).min()?;
        let most =
            distributions.iter().filter_map(|distribution| distribution.values().last()).max()?;
        let most = (*most).max(least + 1);
        let least = *least;
        let logarithmic = least > 0 && most / least >= MIN_RATIO_FOR_LOG_AXIS;
        Some(Axis { min: least, max: most, logarithmic })
    }

    pub(crate) fn to_coordinate(self, value: u64) -> u32 {
        let value = value.clamp(self.min, self.max);
        let share = if self.logarithmic {
            let ratio = |value: u64| libm::log(value as f64 / self.min as f64);
            ratio(value) / ratio(self.max)
        } else {
            (value - self.min) as f64 / (self.max - self.min) as f64
        };
        (share * f64::from(SIDE) + 0.5) as u32
    }

    /// Counts the values in each of the equally wide bins.
    fn bin_counts(self, distribution: &Distribution) -> Vec<usize> {
        let mut bins = vec![0; BIN_COUNT];
        for value in distribution.values() {
            let bin = self.to_coordinate(*value) as usize * BIN_COUNT / SIDE as usize;
            bins[bin.min(BIN_COUNT - 1)] += 1;
        }
        bins
    }

    /// Returns about four to ten round values within the axis's range.
    pub(crate) fn tick_values(self) -> Vec<u64> {
        if !self.logarithmic {
            let step = smallest_round(|step| (self.max - self.min) / step <= 6);
            return (self.min.div_ceil(step)..=self.max / step).map(|n| n * step).collect();
        }

        let is_fine = self.max / self.min < 1_000;
        let is_power_of_ten = |value: u64| value == 10_u64.pow(value.ilog10());
        let values = round_numbers().filter(|value| (self.min..=self.max).contains(value));
        values.filter(|value| is_fine || is_power_of_ten(*value)).collect()
    }
}

fn histogram_path(bins: &[usize], tallest: usize) -> String {
    let mut path = String::new();
    let width = SIDE as usize / BIN_COUNT;
    for (index, count) in bins.iter().enumerate().filter(|(_, count)| **count > 0) {
        let left = index * width;
        let height = count * SIDE as usize / tallest;
        path.push_str(&format!("M{left} {SIDE}v-{height}h{width}v{height}z"));
    }
    path
}

/// Returns the path of the cumulative distribution, which steps up at each value.
fn cumulative_path(distribution: &Distribution, axis: Axis) -> String {
    let mut path = format!("M0 {SIDE}");
    let mut last = None;
    let all = distribution.runs().max(1);
    for (index, value) in distribution.values().iter().enumerate() {
        let x = axis.to_coordinate(*value);
        let y = SIDE as usize - (index + 1) * SIDE as usize / all;
        if last != Some(x) {
            path.push_str(&format!("H{x}"));
        }
        path.push_str(&format!("V{y}"));
        last = Some(x);
    }

    path.push_str(&format!("H{SIDE}"));
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn histogram_bars_and_cdf_line_are_positioned_by_value() {
        let distribution = Distribution::new([Some(0), Some(50), Some(50), Some(100)]);
        let chart = DistributionChart::new(&[distribution], &Measure::violations());
        assert!(!chart.logarithmic);
        assert_eq!(chart.tallest, 2);
        assert_eq!(chart.shapes[0].line, "M0 1000H0V750H500V500V250H1000V0H1000");
        assert_eq!(chart.shapes[0].median, Some(500));
        assert!(chart.shapes[0].bars.contains("M500 1000v-1000h25v1000z"), "{chart:?}");
        let labels: Vec<&str> = chart.ticks.iter().map(|tick| tick.label.as_str()).collect();
        assert_eq!(labels, ["0", "20", "40", "60", "80", "100"]);
    }

    #[test]
    fn cdf_stays_below_100_percent_when_some_runs_have_no_value() {
        let chart =
            DistributionChart::new(&[Distribution::new([Some(1), None])], &Measure::violations());
        assert!(chart.shapes[0].line.ends_with("V500H1000"), "{chart:?}");
    }

    #[test]
    fn a_long_tail_gets_a_logarithmic_axis() {
        let distribution = Distribution::new([Some(100), Some(1_000), Some(10_000)]);
        let chart = DistributionChart::new(&[distribution], &Measure::violations());
        assert!(chart.logarithmic);
        let ticks: Vec<u32> = chart.ticks.iter().map(|tick| tick.at).collect();
        assert_eq!(ticks, [0, 151, 349, 500, 651, 849, 1000]);
    }

    #[test]
    fn chart_is_empty_when_no_run_has_a_value() {
        assert_eq!(
            DistributionChart::new(&[Distribution::new([None])], &Measure::violations()),
            DistributionChart::default()
        );
    }
}
