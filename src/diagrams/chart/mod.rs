//! Lays out a panel as a chart: the coordinates of its bars, lines, ticks and labels.
//!
//! ```text
//! requests/s   ↑ 15,000      the y-axis title, and the labels of vertical lines and peaks
//! 200 ┤      │
//! 100 ┤  ────┴─────          the plot area, which never contains text
//!   0 └──┬─────┬────
//!       10    20
//!        time in the run (s) the x-axis title
//! ── served 57   - - limit   the legend
//! ```
//!
//! This does not use a charting library. One that draws SVG (plotters) would add 23 kB to the page, and its output has
//! neither theme-aware colours nor accessible names.

mod axis;
mod line_names;

use faultline_sim::panel::{Line, Mark, Scale};
use faultline_sim::{Panel, Span, Time, tr};

use super::panel_summary::queue_note;
pub(super) use axis::round_step_size;
use axis::{axis_max, axis_ticks, axis_title, format_value, fraction_of_range, without_unit};
pub use line_names::place_line_names;

/// The width of a chart in its own units. The page scales it to the available space.
pub const WIDTH: f64 = 340.0;
/// The height of the plot area.
const PLOT_HEIGHT: f64 = 100.0;
/// The left margin, which holds the tick labels of the vertical axis.
const MARGIN_LEFT: f64 = 38.0;
const MARGIN_BOTTOM: f64 = 18.0;
const MARGIN_EDGE: f64 = 10.0;
/// Maximum number of points drawn per line. Longer lines are sampled evenly, keeping the last point.
const POINTS_PER_LINE_MAX: usize = 240;
/// The estimated width of one character of a label.
const CHAR_WIDTH: f64 = 6.2;
const LABEL_ROW_HEIGHT: f64 = 14.0;
/// The length of the line sample before each name in the legend.
pub const SAMPLE: f64 = 20.0;

/// A chart that is laid out and ready to draw. All coordinates are in the chart's own units.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    /// The total height, including labels and legend.
    pub height: f64,
    /// The y coordinate of the bottom edge of the plot area.
    pub foot: f64,
    /// The bars of a histogram or a gauge, or the cells of a queue.
    pub bars: Vec<Bar>,
    /// The plotted lines.
    pub lines: Vec<Polyline>,
    /// The ticks of the horizontal axis.
    pub across: Vec<Tick>,
    /// The ticks of the vertical axis.
    pub up: Vec<Tick>,
    /// The axis titles and other labels outside the plot area.
    pub words: Vec<ChartLabel>,
    /// Horizontal reference lines.
    pub limits: Vec<Limit>,
    /// Vertical reference lines.
    pub marks: Vec<VerticalLine>,
    /// An explanation below the chart. May be empty.
    pub note: String,
}

/// A filled rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bar {
    /// The top left corner.
    pub at: (f64, f64),
    /// The width and the height.
    pub size: (f64, f64),
    /// The fill style.
    pub ink: BarFill,
}

/// The fill style of a [`Bar`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarFill {
    /// A measured value.
    Full,
    /// A queued item whose age is less than a third of the deadline. If there is no deadline, the oldest item's age is
    /// used instead.
    Fresh,
    /// A queued item whose age is between one and two thirds of the deadline. If there is no deadline, the oldest
    /// item's age is used instead.
    Middling,
    /// An unexpired queued item whose age is at least two thirds of the deadline. If there is no deadline, the oldest
    /// item's age is used instead.
    Old,
    /// A queued item that has expired, or the background of a gauge.
    Hollow,
    /// A free slot in a queue.
    Free,
}

/// A plotted line. Lines are distinguished by their dash pattern and their name.
#[derive(Clone, Debug, PartialEq)]
pub struct Polyline {
    /// The line's segments, with gaps where nothing was measured.
    pub pieces: Vec<Vec<(f64, f64)>>,
    /// The line's name in the legend. For a time series, the name is followed by the latest value. Empty if the line
    /// needs no name.
    pub name: String,
    /// The position of the legend entry, where its line sample starts.
    pub name_at: (f64, f64),
}

/// A labelled value on an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// The coordinate along the axis.
    pub at: f64,
    /// The label.
    pub text: String,
}

/// A positioned text in a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartLabel {
    /// The text to draw.
    pub text: String,
    /// The anchor point, on the baseline.
    pub at: (f64, f64),
    /// Whether the text ends at `at` instead of starting there.
    pub before: bool,
}

/// A horizontal line, such as a limit or a capacity. It is named in the legend.
#[derive(Clone, Debug, PartialEq)]
pub struct Limit {
    /// The y coordinate.
    pub at: f64,
    /// The name in the legend, including the value.
    pub name: String,
    /// The position of the legend entry.
    pub name_at: (f64, f64),
}

/// A vertical line from its label down to the axis, such as a threshold or "now".
#[derive(Clone, Debug, PartialEq)]
pub struct VerticalLine {
    /// The x coordinate.
    pub at: f64,
    /// The label above the plot area.
    pub name: ChartLabel,
}

/// Lays out a panel as a chart. Returns `None` for kinds of panel that are not charts.
pub fn chart(panel: &Panel) -> Option<Chart> {
    match panel {
        Panel::Log { .. }
        | Panel::Table { .. }
        | Panel::Pools { .. }
        | Panel::Switch { .. }
        | Panel::Page { .. } => None,
        Panel::Gauge { scale, value, max, marks, .. } => {
            Some(gauge_chart(*scale, *value, *max, marks))
        }
        Panel::Queue { total, each, capacity, deadline, items, .. } => {
            let ages: Vec<Span> = items.iter().map(|item| item.age).collect();
            let free = capacity.map_or(0, |most| most.saturating_sub(*total) / (*each).max(1));
            let note = queue_note((*total, *each), *capacity, *deadline, ages.first().copied());
            Some(Chart { note, ..queue_chart(&ages, free as usize, *deadline) })
        }
        Panel::Histogram { scale, across, up, first, width, counts, open, marks, .. } => {
            Some(histogram_chart((across, *scale), up, (*first, *width), counts, *open, marks))
        }
        Panel::Series { title, scale, lines, marks } => {
            Some(series_chart(title, *scale, lines, marks))
        }
        Panel::Curve { across, up, curves, marks, .. } => {
            let points = || curves.iter().flat_map(|curve| curve.points.iter().copied());
            let plot = PlotArea {
                x_range: value_range(points().map(|point| point.0)),
                y_range: (
                    0,
                    axis_max(Vec::new(), points().map(|point| point.1).max().unwrap_or(0)),
                ),
                top: 0.0,
            };

            let (mut chart, plot) = chart_with_axes(plot, *across, *up, marks, None);
            for curve in curves {
                let pieces = vec![plot.sampled_polyline(&curve.points)];
                let name = curve.name.to_string();
                chart.lines.push(Polyline { pieces, name, name_at: (0.0, 0.0) });
            }

            layout_legend(&mut chart);
            Some(chart)
        }
    }
}

/// Returns the points of a time series' first line, scaled to a box of 100 by 30 units. The box's height spans the
/// values from zero to the line's maximum. Returns no points for other kinds of panel.
pub fn spark_line(panel: &Panel) -> Vec<(f64, f64)> {
    let Panel::Series { lines, .. } = panel else { return Vec::new() };
    let points = lines.first().map_or(&[][..], |line| &line.points);
    let times = (points.first().map_or(0, |it| it.0.0), points.last().map_or(0, |it| it.0.0));
    let most = points.iter().map(|it| it.1).max().unwrap_or(0);
    let place = |(time, value): &(Time, u64)| {
        (
            fraction_of_range(time.0, times) * 100.0,
            28.0 - fraction_of_range(*value, (0, most)) * 26.0,
        )
    };

    points.iter().map(place).collect()
}

/// The mapping from values to chart coordinates.
#[derive(Clone, Copy)]
struct PlotArea {
    x_range: (u64, u64),
    y_range: (u64, u64),
    top: f64,
}

impl PlotArea {
    fn bottom(&self) -> f64 {
        self.top + PLOT_HEIGHT
    }

    fn to_x(self, value: u64) -> f64 {
        MARGIN_LEFT + fraction_of_range(value, self.x_range) * (WIDTH - MARGIN_LEFT - MARGIN_EDGE)
    }

    fn to_y(self, value: u64) -> f64 {
        self.bottom() - fraction_of_range(value, self.y_range) * PLOT_HEIGHT
    }

    /// Returns a line through at most [`POINTS_PER_LINE_MAX`] evenly sampled points, plus the last point.
    fn sampled_polyline(&self, points: &[(u64, u64)]) -> Vec<(f64, f64)> {
        let every = points.len().div_ceil(POINTS_PER_LINE_MAX).max(1);
        let last = points.last().filter(|_| every > 1 && points.len() % every != 1);
        let kept = points.iter().step_by(every).chain(last);
        let mut line: Vec<_> = kept.map(|&(x, y)| (self.to_x(x), self.to_y(y))).collect();
        // Draw a single point as a short line, so that it is visible.
        if let [(x, y)] = line[..] {
            line = vec![(x - 1.0, y), (x + 1.0, y)];
        }
        line
    }
}

/// Returns the minimum and the maximum, widened if necessary so that they differ.
fn value_range(values: impl Iterator<Item = u64> + Clone) -> (u64, u64) {
    let least = values.clone().min().unwrap_or(0);
    (least, values.max().unwrap_or(0).max(least + 1))
}

/// Builds a chart with axes, axis titles and vertical reference lines. Also returns the plot area, moved down to make
/// space for the labels. `peak` is a data point that is too high for the plot area. It gets a label that shows its
/// value.
fn chart_with_axes(
    mut plot: PlotArea,
    across: (&str, Scale),
    up: (&str, Scale),
    marks: &[Mark],
    peak: Option<(u64, u64)>,
) -> (Chart, PlotArea) {
    let up_title = ChartLabel { text: axis_title(up.0, up.1.unit), at: (2.0, 10.0), before: false };
    let within = |mark: &&Mark| (plot.x_range.0..=plot.x_range.1).contains(&mark.at);
    let marks = marks.iter().filter(within).map(|mark| (mark.at, mark.name.to_string()));
    let peak = peak.map(|(at, value)| (at, format!("↑ {}", format_value(up.1, value))));
    let has_peak = peak.is_some();
    let named: Vec<(f64, String)> =
        marks.chain(peak).map(|(at, text)| (plot.to_x(at), text)).collect();
    let (mut names, rows) = stagger_labels(named, Some(&up_title));

    plot.top = rows * LABEL_ROW_HEIGHT + 4.0;
    let foot = plot.bottom();
    let mut words = vec![up_title];
    if has_peak {
        words.extend(names.pop().map(|peak| peak.name));
    }

    let mut chart = Chart { height: foot + MARGIN_BOTTOM, foot, marks: names, ..Chart::default() };
    let across_title = axis_title(across.0, across.1.unit);
    if !across_title.is_empty() {
        chart.height += LABEL_ROW_HEIGHT;
        words.push(ChartLabel { text: across_title, at: (WIDTH - 4.0, foot + 28.0), before: true });
    }

    // Draw no horizontal ticks if the range is only a single value.
    if plot.x_range.1 > plot.x_range.0 + 1 {
        chart.across =
            axis_ticks(plot.x_range.0, plot.x_range.1, without_unit(across.1), 4, |it| {
                plot.to_x(it)
            });
    }

    chart.up = axis_ticks(0, plot.y_range.1, without_unit(up.1), 3, |value| plot.to_y(value));
    chart.words = words;
    (chart, plot)
}

/// Lays out a time series.
fn series_chart(heading: &str, scale: Scale, lines: &[Line], marks: &[Mark]) -> Chart {
    let points = || lines.iter().flat_map(|line| line.points.iter());
    let values: Vec<u64> = points().map(|point| point.1).collect();
    let level = marks.iter().map(|mark| mark.at).max().unwrap_or(0);
    let plot = PlotArea {
        x_range: value_range(points().map(|point| point.0.0)),
        y_range: (0, axis_max(values, level)),
        top: 0.0,
    };

    let peak = points().max_by_key(|point| point.1).map(|point| (point.0.0, point.1));
    let time = (tr!("time in the run"), Scale { unit: "s", decimals: 6 });
    let up = (if scale.unit.is_empty() { heading } else { "" }, scale);
    let (mut chart, plot) =
        chart_with_axes(plot, time, up, &[], peak.filter(|(_, value)| *value > plot.y_range.1));
    for line in lines {
        let last = line.points.last().map(|point| format!(" {}", format_value(scale, point.1)));
        let name = match line.name {
            "" => String::new(),
            name => format!("{name}{}", last.unwrap_or_default()),
        };
        let is_contiguous = |a: &(Time, u64), b: &(Time, u64)| {
            line.every.is_none_or(|every| b.0.since(a.0) <= every)
        };
        let piece = |points: &[(Time, u64)]| {
            let points: Vec<_> = points.iter().map(|&(time, value)| (time.0, value)).collect();
            plot.sampled_polyline(&points)
        };
        let pieces = line.points.chunk_by(is_contiguous).map(piece).collect();
        chart.lines.push(Polyline { pieces, name, name_at: (0.0, 0.0) });
    }

    chart.limits = marks
        .iter()
        .map(|mark| Limit {
            at: plot.to_y(mark.at),
            name: format!("{} {}", mark.name, scale.text(mark.at)),
            name_at: (0.0, 0.0),
        })
        .collect();

    layout_legend(&mut chart);
    chart
}

fn text_width(text: &str) -> f64 {
    faultline_picture::text_metrics::columns(text) as f64 * CHAR_WIDTH
}

/// Places the legend below the chart, where it covers no line.
fn layout_legend(chart: &mut Chart) {
    let mut x = MARGIN_EDGE;
    let mut y = chart.height + LABEL_ROW_HEIGHT - 2.0;
    let lines = chart.lines.iter_mut().map(|line| (&line.name, &mut line.name_at));
    let limits = chart.limits.iter_mut().map(|limit| (&limit.name, &mut limit.name_at));

    let mut named = false;
    for (name, at) in lines.chain(limits).filter(|(name, _)| !name.is_empty()) {
        let wide = SAMPLE + 4.0 + text_width(name) + 12.0;
        if x > MARGIN_EDGE && x + wide > WIDTH {
            x = MARGIN_EDGE;
            y += LABEL_ROW_HEIGHT;
        }
        *at = (x, y);
        x += wide;
        named = true;
    }

    if named {
        chart.height = y + 6.0;
    }
}

/// Places the labels of vertical lines in as few rows as possible, and returns the number of rows too. No label
/// overlaps another label, the axis title in the first row, or a line that descends from a higher row.
fn stagger_labels(
    named: Vec<(f64, String)>,
    title: Option<&ChartLabel>,
) -> (Vec<VerticalLine>, f64) {
    /// Maximum number of label rows to try, which is far more than any chart needs.
    const ROWS_MAX: u32 = 9;

    let mut taken: Vec<(u32, f64, f64)> = Vec::new();
    taken.extend(title.map(|title| (0, title.at.0, title.at.0 + text_width(&title.text) + 6.0)));
    let mut lines: Vec<(u32, f64)> = Vec::new();

    // Place the labels from right to left, because a label near the right edge fits only to the left of its line.
    let mut order: Vec<usize> = (0..named.len()).collect();
    order.sort_by(|one, other| named[*other].0.total_cmp(&named[*one].0));
    let mut marks: Vec<(usize, VerticalLine)> = Vec::new();
    for index in order {
        let (at, ref text) = named[index];
        let wide = text_width(text) + 6.0;
        let fits = |row: u32, (left, right): (f64, f64)| {
            right <= WIDTH
                && taken.iter().all(|&(other, from, to)| {
                    let crossed = other > row && from < at && at < to;
                    !crossed && (other != row || right < from || left > to)
                })
                && lines.iter().all(|&(other, line)| other > row || line <= left || line >= right)
        };

        let sides = [(false, (at, at + wide)), (true, (at - wide, at))];
        let rows = (0..ROWS_MAX).flat_map(|row| sides.map(|(before, room)| (row, before, room)));
        let found = rows.into_iter().find(|&(row, _, room)| fits(row, room));
        let (row, before, (left, right)) = found.unwrap_or((ROWS_MAX, true, (at - wide, at)));
        taken.push((row, left, right));
        lines.push((row, at));

        let aside = if before { -3.0 } else { 3.0 };
        let at_words = (at + aside, 10.0 + LABEL_ROW_HEIGHT * f64::from(row));
        marks.push((
            index,
            VerticalLine { at, name: ChartLabel { text: text.clone(), at: at_words, before } },
        ));
    }

    let rows = taken.iter().map(|(row, ..)| row + 1).max().unwrap_or(0);
    marks.sort_by_key(|item| item.0);
    (marks.into_iter().map(|(_, mark)| mark).collect(), f64::from(rows))
}

fn gauge_chart(scale: Scale, value: u64, max: u64, marks: &[Mark]) -> Chart {
    let most = marks.iter().map(|mark| mark.at).chain([max, value]).max().unwrap_or(1).max(1);
    let wide = |value| fraction_of_range(value, (0, most)) * (WIDTH - 2.0 * MARGIN_EDGE);
    let named = marks.iter().map(|mark| (MARGIN_EDGE + wide(mark.at), mark.name.to_string()));
    let (marks, rows) = stagger_labels(named.collect(), None);
    let top = rows * LABEL_ROW_HEIGHT + 4.0;
    let bar = |width, ink| Bar { at: (MARGIN_EDGE, top), size: (width, 20.0), ink };

    let foot = top + 24.0;
    Chart {
        height: foot + MARGIN_BOTTOM,
        foot,
        bars: vec![bar(wide(most), BarFill::Hollow), bar(wide(value), BarFill::Full)],
        across: axis_ticks(0, most, scale, 4, |value| MARGIN_EDGE + wide(value)),
        marks,
        ..Chart::default()
    }
}

/// Lays out a queue as cells from the left, oldest first. A bounded queue also shows its free slots.
fn queue_chart(ages: &[Span], free: usize, deadline: Option<Span>) -> Chart {
    const PER_ROW: usize = 20;
    let places = (ages.len() + free).clamp(1, 6 * PER_ROW);
    let side = (WIDTH - 2.0 * MARGIN_EDGE) / PER_ROW as f64;
    let oldest = ages.first().map_or(1, |age| age.us()).max(1);
    let whole = deadline.map_or(oldest, |deadline| deadline.us()).max(1);
    let ink = |age: Span| match deadline {
        Some(deadline) if age >= deadline => BarFill::Hollow,
        Some(_) | None if age.us() * 3 < whole => BarFill::Fresh,
        Some(_) | None if age.us() * 3 < whole * 2 => BarFill::Middling,
        Some(_) | None => BarFill::Old,
    };

    let bars = (0..places).map(|index| {
        let at =
            (MARGIN_EDGE + (index % PER_ROW) as f64 * side, 6.0 + (index / PER_ROW) as f64 * side);
        let age = ages.get(index);
        // A free slot is drawn small.
        let (inset, ink) = age.map_or((side / 2.0 - 2.0, BarFill::Free), |&age| (1.5, ink(age)));
        let size = side - 2.0 * inset;
        Bar { at: (at.0 + inset, at.1 + inset), size: (size, size), ink }
    });

    let bars: Vec<Bar> = bars.collect();
    let rows = places.div_ceil(PER_ROW) as f64;
    Chart { height: rows * side + 12.0, bars, ..Chart::default() }
}

fn histogram_chart(
    across: (&str, Scale),
    up: &str,
    (first, width): (u64, u64),
    counts: &[u64],
    open: bool,
    marks: &[Mark],
) -> Chart {
    let end = first + width * counts.len() as u64;
    let most = counts.iter().copied().max().unwrap_or(0);
    let plot = PlotArea {
        x_range: (first, end.max(first + 1)),
        y_range: (0, axis_max(Vec::new(), most)),
        top: 0.0,
    };

    let (mut chart, plot) = chart_with_axes(plot, across, (up, Scale::whole("")), marks, None);
    let bar = |(count, index): (&u64, u64)| {
        let left = first + index * width;
        let right = first + (index + 1) * width;
        let (x, y) = (plot.to_x(left), plot.to_y(*count));
        let size = ((plot.to_x(right) - x - 1.0).max(0.5), plot.to_y(0) - y);
        Bar { at: (x, y), size, ink: BarFill::Full }
    };

    chart.bars = counts.iter().zip(0..).map(bar).collect();
    if open {
        // The last bucket is open-ended, so replace the ticks near it with one "and more" label.
        let last = end - width;
        let before = plot.to_x(last) - 30.0;
        chart.across.retain(|tick| tick.at < before);
        let text = tr!("{value} and more", value = format_value(across.1, last));
        chart.across.push(Tick { at: WIDTH - MARGIN_EDGE, text });
    }
    chart
}

#[cfg(test)]
mod tests;
