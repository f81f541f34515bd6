//! The chart of one metric below a figure.

use faultline_kit::condition::Facts;
use faultline_kit::{Lab, Run};
use faultline_play::analysis::measure::{Measure, Window};
use faultline_sim::{Metric, Scene, Span, Time};

use super::slider::round_numbers;
use crate::prose::metric_names;

/// Maximum number of points across a chart.
pub(super) const POINTS_MAX: u64 = 200;

/// The recent values of a metric. The axes are known in advance, so that they stand still while the line grows.
#[derive(Clone, Debug, PartialEq)]
pub struct FigureChart {
    /// The metric with its label and its latest value.
    pub metric: Metric,
    /// The value at the top of the chart. At least 1.
    pub top: u64,
    /// The length of the time axis.
    pub window: Span,
    /// The values within the window, oldest first.
    pub points: Vec<(Time, u64)>,
    pub(super) measure: Measure,
}

impl FigureChart {
    /// Creates an empty chart of a numeric reading.
    pub(super) fn new(
        name: &str,
        lab: &'static Lab,
        scene: &Scene,
        window: Span,
    ) -> Result<FigureChart, String> {
        let unknown = || format!("there is no metric `{name}`; there are {}", metric_names(scene));
        let measure = Measure::read(name, lab)
            .ok()
            .filter(|it| it.window == Window::Run)
            .ok_or_else(unknown)?;
        let metric = Metric { name: measure.label(lab), unit: measure.unit(), value: 0 };
        Ok(FigureChart { metric, top: round_up(0), window, points: Vec::new(), measure })
    }

    /// Adds a run's present value, and raises the top of the chart if necessary.
    pub(super) fn record(&mut self, run: &dyn Run) {
        let Some(value) = self.measure.value(&Facts::of(run)) else { return };
        let now = run.now();
        let window = self.window;
        self.points.retain(|(time, _)| *time < now && now.since(*time) <= window);

        // The last point follows the clock until it is far enough from the point before it.
        if let [.., (before, _), (last, _)] = self.points[..]
            && last.since(before).us() < window.us() / POINTS_MAX
        {
            self.points.pop();
        }

        self.points.push((now, value));
        self.top = self.top.max(round_up(value));
        self.metric.value = value;
    }
}

fn round_up(value: u64) -> u64 {
    round_numbers().find(|round| *round >= value).unwrap_or(value)
}
