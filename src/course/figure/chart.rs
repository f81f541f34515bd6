//! The chart of one metric below a figure.

use faultline_kit::Lab;
use faultline_sim::{Metric, Scene, Span, Time};

use super::slider::round_numbers;
use crate::prose::{find_metric, metric_names};

/// Maximum number of points across a chart.
pub(super) const POINTS_MAX: u64 = 200;

/// The recent values of a metric. The axes are known in advance, so that they stand still while the line grows.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// The metric with its label and its latest value.
    pub metric: Metric,
    /// The value at the top of the chart. At least 1.
    pub top: u64,
    /// The length of the time axis.
    pub window: Span,
    /// The values within the window, oldest first.
    pub points: Vec<(Time, u64)>,
    name: String,
}

impl Chart {
    /// Creates an empty chart that is high enough for the scenes of the preview.
    pub(super) fn new(
        name: &str,
        lab: &Lab,
        preview: &[Scene],
        window: Span,
    ) -> Result<Chart, String> {
        let values = preview.iter().filter_map(|scene| find_metric(lab, scene, name));
        let metric = values.max_by_key(|metric| metric.value).ok_or_else(|| {
            let names = preview.last().map(metric_names).unwrap_or_default();
            format!("there is no metric `{name}`; there are {names}")
        })?;
        let top = round_up(metric.value);
        Ok(Chart { metric, top, window, points: Vec::new(), name: name.to_string() })
    }

    pub(super) fn record(&mut self, lab: &Lab, scene: &Scene) {
        let Some(metric) = find_metric(lab, scene, &self.name) else { return };
        let now = scene.time;
        let window = self.window;
        self.points.retain(|(time, _)| *time < now && now.since(*time) <= window);

        // The last point follows the clock until it is far enough from the point before it.
        if let [.., (before, _), (last, _)] = self.points[..]
            && last.since(before).us() < window.us() / POINTS_MAX
        {
            self.points.pop();
        }

        self.points.push((now, metric.value));
        self.top = self.top.max(round_up(metric.value));
        self.metric = metric;
    }
}

fn round_up(value: u64) -> u64 {
    round_numbers().find(|round| *round >= value).unwrap_or(value)
}
