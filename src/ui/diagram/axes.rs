//! The diagram's coordinate system.

use yew::prelude::{Classes, Html, html};

use faultline_diagrams::Diagram;
use faultline_sim::Time;

use crate::browser;
use crate::number::{decimal, px};

/// Height of the time labels below the lanes, in pixels.
pub const TIME_LABEL_HEIGHT: f64 = 20.0;

/// The plot's origin moves each time the window has scrolled by this many window widths. Otherwise, coordinates would
/// grow large enough to lose precision in the browser's renderer.
const WINDOWS_PER_ORIGIN_SHIFT: u64 = 128;

/// Maps times and nodes to surface coordinates. Time runs right, or down if the surface is narrow.
#[derive(Clone, Copy, PartialEq)]
pub struct Axes {
    pub is_vertical: bool,
    /// Size of the plot along the time axis, in pixels.
    pub length: f64,
    pub breadth: f64,
    /// Offset of the plot from the surface's left edge, in pixels.
    pub left: f64,
    pub top: f64,
    /// Scale factor for text; 1 by default.
    pub text_scale: f64,
    /// Space reserved for fault bars, before the first lane. When time runs downwards, this space also holds the time
    /// labels.
    pub lane_offset: f64,
    /// Layout of the lane names.
    pub lane_labels: LaneLabels,
    lane_count: f64,
    /// Time at the plot's origin. It rarely changes, so elements keep their coordinates while the window scrolls.
    origin_time: Time,
    /// The visible time range, used to clamp long shapes.
    window: (Time, Time),
    px_per_us: f64,
}

/// Returns whether time runs downwards on a surface of this size, which it does if the surface is narrow and tall.
pub fn is_vertical((width, height): (f64, f64)) -> bool {
    width < 640.0 && height > 0.6 * width
}

/// Layout of the lane names. If the lanes are close together, the names are staggered over several columns.
#[derive(Clone, Copy, PartialEq)]
pub struct LaneLabels {
    pub font_size: f64,
    /// Number of columns over which the names are staggered. If the names still overlap, only every `stride`-th lane is
    /// labelled.
    pub columns: usize,
    pub stride: usize,
    pub width: f64,
}

impl LaneLabels {
    fn new(diagram: &Diagram, down: bool, lane_spacing: f64, unit: f64) -> LaneLabels {
        // The projector theme needs at least 20 px. Other themes may shrink a name further to fit.
        let least = if unit >= 1.5 { 20.0 } else { 11.0 * unit };
        let size = (lane_spacing * 0.95).min(14.0 * unit).max(least);
        let letters = diagram.lanes.iter().map(|lane| lane.id.to_string().len()).max();
        let width = letters.unwrap_or_default() as f64 * size * 0.68 + 3.0;

        // Leave space for the tallest common system font, Noto Sans. When time runs downwards, the names are side by
        // side, so their width matters instead of their height.
        let long = if down { width } else { size * 0.95 };
        let needed = ((long / lane_spacing.max(0.5)).ceil() as usize).max(1);
        let (columns, every) = if down { (1, needed) } else { (needed.min(3), needed.div_ceil(3)) };
        LaneLabels { font_size: size, columns, stride: every, width }
    }

    fn total_width(self) -> f64 {
        self.width * self.columns as f64 + 12.0
    }

    /// Returns the distance from the end of a lane's name to the plot, in pixels.
    pub fn distance_to_plot(self, row: usize) -> f64 {
        10.0 + self.width * (self.columns - 1 - row / self.stride % self.columns) as f64
    }
}

impl Axes {
    pub fn new(diagram: &Diagram, (width, height): (f64, f64)) -> Axes {
        let down = is_vertical((width, height));
        let lanes = diagram.lanes.len().max(1) as f64;
        let unit = browser::drawing_scale();
        let (top, lead) = if down { (26.0, 78.0) } else { (0.0, 22.0 * unit) };
        let lane_spacing =
            (if down { width } else { height - TIME_LABEL_HEIGHT } - lead - 4.0) / lanes;
        let names = LaneLabels::new(diagram, down, lane_spacing, unit);
        let left = if down { 0.0 } else { names.total_width().max(44.0 * unit) };
        let (long, across) =
            if down { (height - top, width) } else { (width - left, height - TIME_LABEL_HEIGHT) };
        let long = long.max(1.0);

        let breadth = across.max(1.0);
        let span = diagram.to.since(diagram.from).us().max(1);
        let origin_time = Time(
            diagram.from.0 / (WINDOWS_PER_ORIGIN_SHIFT * span) * (WINDOWS_PER_ORIGIN_SHIFT * span),
        );
        let px_per_us = long / span as f64;

        let window = (diagram.from, diagram.to);
        Axes {
            is_vertical: down,
            length: long,
            breadth,
            left,
            top,
            text_scale: unit,
            lane_offset: lead,
            lane_labels: names,
            lane_count: lanes,
            origin_time,
            window,
            px_per_us,
        }
    }

    /// Returns a copy of these axes with the visible time range cleared, so that copies compare equal while the diagram
    /// scrolls. Use the copy only for shapes that need no clamping.
    pub fn without_window(self) -> Axes {
        Axes { window: (Time::ZERO, Time::ZERO), ..self }
    }

    /// Returns the coordinate of `time` on the time axis.
    pub fn time_position(self, time: Time) -> f64 {
        (time.0 as f64 - self.origin_time.0 as f64) * self.px_per_us
    }

    /// Like `time_position`, but the result is at most one plot length before or after the visible window.
    pub fn clamped_time_position(self, time: Time) -> f64 {
        let from = self.time_position(self.window.0);
        let to = self.time_position(self.window.1);
        self.time_position(time).max(from - self.length).min(to + self.length)
    }

    /// Returns a lane's coordinate across the time axis.
    pub fn lane_position(self, row: usize) -> f64 {
        self.lane_offset
            + (row as f64 + 0.5) * (self.breadth - self.lane_offset - 4.0) / self.lane_count
    }

    /// Converts coordinates along and across the time axis to x and y.
    pub fn to_xy(self, along: f64, across: f64) -> (f64, f64) {
        if self.is_vertical { (across, along) } else { (along, across) }
    }

    /// Returns an SVG transform that translates along the time axis.
    pub fn translation(self, along: f64) -> String {
        let (x, y) = self.to_xy(along, 0.0);
        format!("translate({} {})", decimal(x, 1), decimal(y, 1))
    }

    /// Returns how far a point of the surface lies along the time axis, as a fraction of the visible time window.
    pub fn fraction_at(self, x: f64, y: f64) -> f64 {
        let along = if self.is_vertical { y - self.top } else { x - self.left };
        along / self.length.max(1.0)
    }

    pub fn render_line(self, class: Classes, from: (f64, f64), to: (f64, f64)) -> Html {
        let (x1, y1) = self.to_xy(from.0, from.1);
        let (x2, y2) = self.to_xy(to.0, to.1);
        html! { <line {class} x1={px(x1)} y1={px(y1)} x2={px(x2)} y2={px(y2)} /> }
    }

    /// Renders a bar. An ongoing bar is rendered without a length, and [`frame_updater`](super::frame_updater) extends
    /// it to the playhead. A length set here could be painted before the playhead moves, and the end of the bar would
    /// then not line up with the playhead.
    pub fn render_rect(
        self,
        class: Classes,
        along: (f64, f64),
        across: (f64, f64),
        is_ongoing: bool,
    ) -> Html {
        let end = if is_ongoing { along.0 } else { along.1 };
        let (x1, y1) = self.to_xy(along.0, across.0);
        let (x2, y2) = self.to_xy(end, across.1);
        let width = (x2 - x1).max(1.0);
        let height = (y2 - y1).max(1.0);
        html! {
            <rect
                {class}
                data-lasts={is_ongoing.then_some("")}
                x={px(x1)}
                y={px(y1)}
                width={px(width)}
                height={px(height)}
            />
        }
    }

    pub fn render_text(self, class: &'static str, along: f64, across: f64, text: String) -> Html {
        let (x, y) = self.to_xy(along, across);
        html! { <text {class} x={px(x)} y={px(y)}>{ text }</text> }
    }
}
