//! Draws a failure detector's suspicion level against the time since the last heartbeat, above a dot plot of the
//! heartbeat intervals observed so far.

use faultline_sim::Span;
use faultline_sim::stage::{Curve, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::mark::Anchor;
use crate::palette::Paint;
use crate::released::frame::{Frame, UNLIMITED_HEIGHT_SLACK};
use crate::style::Style;
use crate::{Point, Rect};

impl<'a> Style<'a> {
    pub(super) fn curve_frame(self, curve: &'a Curve) -> Frame<'a> {
        let frame = Frame::fixed(
            self.scaled(self.by_orientation(500.0, 380.0)),
            self.scaled(300.0).max(190.0),
        )
        .fill_width(8.0)
        .with_height_slack(UNLIMITED_HEIGHT_SLACK);
        frame.with_background(move |canvas, area| canvas.draw_curve(curve, area))
    }
}

/// The areas and scales of a suspicion chart.
#[derive(Clone, Copy)]
struct Chart<'a> {
    curve: &'a Curve,
    /// The whole chart, including its labels.
    area: Rect,
    /// The area above the time axis.
    axis: Rect,
    /// The upper part of `axis`, which contains the curve.
    plot: Rect,
    /// The width of the longest name of a level.
    names_width: f64,
    /// The level at which the node is suspected.
    threshold: u64,
}

impl<'a> Chart<'a> {
    fn new(curve: &'a Curve, area: Rect, style: Style<'_>) -> Self {
        let label = style.label_font(Tone::Plain);
        let names_width =
            curve.levels.iter().map(|(_, name, _)| label.width(name)).fold(0.0, f64::max);
        let axis = Rect {
            left: area.left + names_width + style.scaled(10.0),
            right: area.right - style.scaled(16.0),
            bottom: area.bottom - label.size * 2.4,
            ..area
        };

        let plot =
            Rect { top: area.top + style.scaled(40.0), bottom: axis.at(0.0, 0.68).y, ..axis };
        let threshold = curve.levels.last().map_or(100, |(value, ..)| *value);
        Chart { curve, area, axis, plot, names_width, threshold }
    }

    /// Returns the level at the top of the plot.
    fn max_level(&self) -> f64 {
        self.threshold as f64 * 1.12
    }

    fn x(&self, span: Span) -> f64 {
        self.axis.at((span.us() as f64 / self.curve.until.us().max(1) as f64).min(1.0), 0.0).x
    }

    fn y(&self, level: u64) -> f64 {
        self.plot.at(0.0, 1.0 - (level as f64 / self.max_level()).min(1.0)).y
    }

    fn now(&self) -> Point {
        Point { x: self.x(self.curve.now.0), y: self.y(self.curve.now.1) }
    }

    /// Returns the curve's points, up to the first one that reaches the top of the plot.
    fn line(&self) -> Vec<Point> {
        let Chart { curve, axis, .. } = *self;
        let steps = curve.values.len().saturating_sub(1).max(1) as f64;
        let shown = curve
            .values
            .iter()
            .position(|value| *value as f64 >= self.max_level())
            .map_or(curve.values.len(), |last| last + 1);

        curve.values[..shown]
            .iter()
            .enumerate()
            .map(|(index, value)| Point {
                x: axis.at(index as f64 / steps, 0.0).x,
                y: self.y(*value),
            })
            .collect()
    }
}

impl Canvas<'_> {
    fn draw_curve(&mut self, curve: &Curve, area: Rect) {
        let chart = Chart::new(curve, area, self.style);
        let Chart { axis, plot, .. } = chart;
        let line = chart.line();
        self.draw_suspicion_plot(&chart, &line);
        self.draw_polyline(&[axis.at(0.0, 1.0), axis.at(1.0, 1.0)], Pen::thin(Paint::Line));
        if curve.now.0 > curve.until {
            self.draw_axis_break(axis.at(0.98, 1.0));
        }
        let pulse = [(0.0, 0.0), (5.0, -34.0), (12.0, 14.0), (17.0, 0.0)]
            .map(|(dx, dy)| axis.at(0.0, 1.0).moved(self.scaled(dx), self.scaled(dy)));
        self.draw_polyline(&pulse, Pen::new(Paint::Blue, 2.4));
        let pile = self.draw_dot_plot(curve, Rect { top: plot.bottom + self.scaled(14.0), ..axis });
        if let Some((timeout, _)) = &curve.timeout {
            self.draw_polyline(
                &[plot.bottom, axis.bottom].map(|y| Point { x: chart.x(*timeout), y }),
                Pen::new(Paint::DoubtLine, 2.0).dashed(true),
            );
        }

        // Draw the labels in order of importance, because a label is omitted if it would cover a label that is already
        // drawn.
        let labels_y = area.bottom - self.style.label_font(Tone::Plain).size;
        self.draw_current_suspicion(&chart, labels_y);
        self.draw_level_labels(&chart, &line);
        self.draw_timeout_label(&chart);
        self.draw_intervals_label(&chart, pile);
        let note = self.style.note_font(Tone::Quiet);
        if self.is_area_free(Rect::from_origin_size(
            area.left,
            labels_y - 8.0,
            note.width("Last heartbeat") + 6.0,
            16.0,
        )) {
            self.draw_text(
                Point { x: area.left, y: labels_y },
                "Last heartbeat",
                note,
                Anchor::Start,
            );
        }
    }

    /// Draws the levels and the curve, which is solid up to the present.
    fn draw_suspicion_plot(&mut self, chart: &Chart<'_>, line: &[Point]) {
        let Chart { curve, axis, plot, threshold, .. } = *chart;
        let now = chart.now();
        let past: Vec<Point> =
            line.iter().copied().filter(|point| point.x < now.x).chain([now]).collect();
        self.draw_polygon(
            &[&past[..], &[Point { y: plot.bottom, ..now }]].concat(),
            Paint::PaleSeen,
            Pen::NONE,
            1.0,
        );

        for value in [0].into_iter().chain(curve.levels.iter().map(|(value, ..)| *value)) {
            let pen = if value == threshold {
                Pen::new(Paint::Ink, 2.0).dashed(true)
            } else {
                Pen::new(Paint::Wire, 1.2)
            };
            self.draw_polyline(
                &[axis.left, axis.right].map(|x| Point { x, y: chart.y(value) }),
                pen,
            );
        }

        self.draw_polyline(line, Pen::new(Paint::Seen, 1.4).dashed(true));
        self.draw_polyline(&past, Pen::new(Paint::Seen, self.scaled(3.6)));
    }

    /// Marks the present on the curve, with the level above it and the length of the silence at `labels_y`.
    fn draw_current_suspicion(&mut self, chart: &Chart<'_>, labels_y: f64) {
        let Chart { curve, area, axis, threshold, .. } = *chart;
        let now = chart.now();
        let is_suspected = curve.now.1 >= threshold;
        self.draw_polyline(&[now, Point { y: axis.bottom, ..now }], Pen::new(Paint::Seen, 2.0));

        let size = self.scaled(34.0).max(18.0);
        if is_suspected {
            self.draw_sign(now, size, Sign::Seen)
        } else {
            self.draw_disc(now, size * 0.26, Paint::Seen, Pen::NONE)
        }

        let (silence, value) = &curve.now_text;
        let half = self.pill_area(now, silence, false).width() / 2.0;
        let below = Point { x: now.x.min(area.right - half).max(area.left + half), y: labels_y };
        self.draw_pill(below, silence, (Tone::Seen, !is_suspected), None);

        // Lift the value above the threshold line if the line would cross it.
        let above = now.y - size * 0.85;
        let level = chart.y(threshold);
        let above = if (above - level).abs() < size * 0.4 { level - size * 0.4 } else { above };
        self.try_draw_text(
            Point { y: above, ..now },
            value,
            self.style.font(21.0, true, Paint::Seen),
            axis,
        );
    }

    fn draw_level_labels(&mut self, chart: &Chart<'_>, line: &[Point]) {
        let Chart { curve, area, axis, names_width, threshold, .. } = *chart;
        let note = self.style.note_font(Tone::Quiet);
        let label = self.style.label_font(Tone::Plain);

        for (value, name, meaning) in curve.levels.iter().rev() {
            let y = chart.y(*value);
            let font = if *value == threshold { label } else { note };
            self.try_draw_text(
                Point { x: area.left + names_width - font.width(name) / 2.0, y },
                name,
                font,
                area,
            );

            let crossing =
                line.iter().find(|point| point.y <= y).map_or(axis.right, |point| point.x);
            let end = crossing.min(chart.now().x.max(crossing - 1.0)) - self.scaled(34.0);
            self.try_draw_text(
                Point { x: end - font.width(meaning) / 2.0, y: y - font.size * 0.85 },
                meaning,
                font,
                axis,
            );
        }
    }

    fn draw_timeout_label(&mut self, chart: &Chart<'_>) {
        let Some((timeout, text)) = &chart.curve.timeout else { return };
        let x = chart.x(*timeout);
        let area = chart.area;
        let font = self.style.label_font(Tone::Doubt);
        let beside = |side: f64, y: f64| Point { x: x + side * (font.width(text) / 2.0 + 8.0), y };
        let row = chart.plot.bottom + font.size * 1.1;
        let limits = [Rect { left: x + 4.0, ..area }, Rect { right: x - 4.0, ..area }];

        // Once the silence exceeds the timeout, the line of the present would cross a label on the right.
        let is_right_free = chart.now().x <= x || font.width(text) > limits[1].width();
        let _ = (is_right_free && self.try_draw_text(beside(1.0, row), text, font, limits[0]))
            || self.try_draw_text(beside(-1.0, row), text, font, limits[1]);
    }

    /// Labels the dot plot to the left of `pile` if there is room, and otherwise on its right.
    fn draw_intervals_label(&mut self, chart: &Chart<'_>, pile: f64) {
        let Chart { curve, axis, plot, .. } = *chart;
        let font = self.style.label_font(Tone::Special);
        let at = Point {
            x: pile - font.width(&curve.intervals_text) / 2.0 - self.scaled(14.0),
            y: (plot.bottom + axis.bottom * 2.0) / 3.0,
        };

        let fits_left = self.try_draw_text(
            at,
            &curve.intervals_text,
            font,
            Rect { left: axis.left + self.scaled(24.0), right: pile, ..axis },
        );

        if !fits_left && let Some(longest) = curve.intervals.iter().max() {
            let timeout = curve.timeout.as_ref().map_or(Span::ZERO, |it| it.0);
            let left = chart.x(timeout.max(*longest)) + self.scaled(24.0);
            self.try_draw_text(at, &curve.intervals_text, font, Rect { left, ..axis });
        }
    }

    /// Draws a dot plot of the observed heartbeat intervals, and returns the x coordinate of the leftmost dot.
    fn draw_dot_plot(&mut self, curve: &Curve, area: Rect) -> f64 {
        let size = self.scaled(14.0).max(6.0);
        let mut bins = vec![0_u32; (area.width() / size) as usize + 1];
        for interval in &curve.intervals {
            let bin = (interval.us() as f64 / curve.until.us().max(1) as f64).min(1.0)
                * area.width()
                / size;
            bins[bin as usize] += 1;
        }

        let step = ((area.height() - size)
            / f64::from(bins.iter().copied().max().unwrap_or(1).max(1)))
        .min(size);
        let dot = |bin: usize, level: u32| {
            Rect::from_origin_size(
                area.left + bin as f64 * size,
                area.bottom - size - f64::from(level) * step,
                size * 0.9,
                size * 0.9,
            )
        };

        let dots: Vec<Rect> = bins
            .iter()
            .enumerate()
            .flat_map(|(bin, count)| (0..*count).map(move |level| dot(bin, level)))
            .collect();
        self.draw_rects(&dots, size, Paint::Blue, Pen::NONE);
        dots.first().map_or(area.left, |dot| dot.left)
    }
}
