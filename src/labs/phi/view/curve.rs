//! Draws phi against the time since the last heartbeat, above the gaps from which the monitor computes it.

use faultline_picture::heartbeats::{BASELINE, draw_heartbeats};
use faultline_picture::{
    Key, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xy, xywh,
};
use faultline_sim::{Span, tr};

use super::areas::Areas;
use super::{Facts, Reading, Sender, time_text};

/// Number of straight segments of a curve.
const SEGMENTS: u64 = 80;
/// The phi at the top of the plot, as a multiple of the threshold.
const HEADROOM: f64 = 1.2;

struct Chart<'a> {
    facts: &'a Facts,
    reading: &'a Reading,
    plot: Rect,
    gaps: Rect,
    /// The length of the time axis, in microseconds, like all times of the chart.
    length: u64,
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, sender: &Sender, reading: &Reading, areas: &Areas) {
    // The axis rarely changes, so that the learner sees the limit of phi move along it.
    let step = (facts.interval.us() * 2).max(1);
    let timeout = facts.patience(reading).max(facts.fixed_timeout);
    let longest = reading.detector.intervals().fold(timeout.us(), u64::max);
    let length = (longest.min(10 * step) * 21 / 20 / step + 1).max(2) * step;
    let chart = Chart { facts, reading, plot: areas.plot, gaps: areas.gaps, length };
    let gaps = Rect { bottom: areas.gaps.bottom + sheet.pick(34.0, 23.0, 23.0), ..areas.gaps };
    sheet.part(&["gaps"], gaps, |sheet| {
        if sheet.shows("phi") {
            chart.draw_model(sheet);
        }
        chart.draw_gaps(sheet);
    });
    sheet.part(&["suspicion"], areas.plot, |sheet| {
        chart.draw_phi(sheet, sender.is_suspected);
        chart.draw_levels(sheet);
    });
    chart.draw_axis(sheet);
}

impl Chart<'_> {
    fn x(&self, time: u64) -> f64 {
        self.plot.at(time.min(self.length) as f64 / self.length as f64, 0.0).x
    }

    fn y(&self, phi: f64) -> f64 {
        self.plot.at(0.0, 1.0 - (phi / self.facts.threshold / HEADROOM).min(1.0)).y
    }

    fn phi(&self, time: u64) -> f64 {
        self.reading.detector.phi_after(Span(time), &self.facts.settings)
    }

    /// Returns the curve up to a time, or until it leaves the plot.
    fn curve(&self, until: u64) -> Vec<Point> {
        let exit =
            self.reading.detector.timeout(self.facts.threshold * HEADROOM, &self.facts.settings);
        let until = until.min(self.length).min(exit.us());
        (0..=SEGMENTS)
            .map(|index| until * index / SEGMENTS)
            .map(|time| xy(self.x(time), self.y(self.phi(time))))
            .collect()
    }

    fn draw_phi(&self, sheet: &mut Sheet, is_suspected: bool) {
        let silence = self.reading.silence.us();
        let curve = self.curve(silence);
        let now = xy(self.x(silence), self.y(self.reading.phi));
        let corners = [now, xy(now.x, self.plot.bottom), self.plot.at(0.0, 1.0)];
        sheet.path(&[&curve[..], &corners].concat(), fill(Paint::PaleSeen));
        sheet.path(&[self.plot.at(0.0, 1.0), self.plot.at(1.0, 1.0)], stroke(Paint::Wire, 1.2));

        if sheet.is_revealed() {
            sheet.path(&self.curve(self.length), stroke(Paint::Seen, 1.6).dashed());
        }

        let brush = stroke(Paint::Seen, sheet.pick(4.0, 3.0, 3.0));
        if self.reading.phi > self.facts.threshold * HEADROOM {
            sheet.arrow(&curve, brush);
            let at = xy(self.plot.right, self.plot.top - sheet.pick(26.0, 16.0, 16.0));
            let style = sheet.note_style(Tone::Seen).right();
            sheet.keyed(Key("off-scale", 0), |sheet| {
                sheet.text_if_free(at, tr!("Phi is off the scale"), style);
            });
        } else {
            sheet.path(&curve, brush);
        }

        sheet.path(&[now, xy(now.x, self.plot.bottom)], stroke(Paint::Seen, 2.0).opacity(0.5));

        // The marker travels, so it may pass over a label.
        sheet.keyed(Key("stream", 0), |sheet| {
            if is_suspected {
                sheet.sign(now, sheet.pick(36.0, 22.0, 22.0), Sign::Seen)
            } else {
                sheet.circle(now, sheet.pick(8.0, 5.0, 5.0), fill(Paint::Seen))
            }
        });
    }

    fn draw_levels(&self, sheet: &mut Sheet) {
        let threshold = self.facts.threshold;
        let left = self.plot.left;
        let y = self.y(threshold);
        let style = bold(sheet.pick(16.0, 13.0, 13.0), Paint::Ink);
        sheet.path(&[xy(left, y), xy(self.plot.right, y)], stroke(Paint::Ink, 2.0).dashed());
        sheet.text(xy(left - 7.0, y + 5.0), &tr!("phi {phi}", phi = threshold), style.right());
        sheet.text(xy(left + 4.0, y - 7.0), tr!("Alarm threshold"), style);

        let levels = [
            (
                1.0,
                sheet.pick(tr!("Estimate: 1 in 10 is this late"), tr!("1 in 10"), tr!("1 in 10")),
            ),
            (3.0, tr!("1 in 1,000")),
        ];

        for (level, odds) in levels.into_iter().filter(|it| it.0 < threshold) {
            let time = self.reading.detector.timeout(level, &self.facts.settings).us();
            let at = xy(self.x(time), self.y(level));
            let style = sheet.note_style(Tone::Quiet).right();
            let has_label = sheet.text_if_free(
                xy(left - 7.0, at.y + 5.0),
                &tr!("phi {phi}", phi = level),
                style,
            );

            if has_label && sheet.is_revealed() && time < self.length {
                sheet.path(&[xy(left, at.y), at], stroke(Paint::Wire, 1.2));
                sheet.circle(
                    at,
                    sheet.pick(5.0, 3.0, 3.0),
                    fill(Paint::Surface).edge(Paint::Seen, 2.0),
                );
                if at.x - left > sheet.text_width(odds, style) + 12.0 {
                    sheet.text_if_free(at.moved(-10.0, -5.0), odds, style);
                }
            }
        }
    }

    /// Shades the distribution of gaps that the monitor assumes.
    fn draw_model(&self, sheet: &mut Sheet) {
        let later = |index: u64| libm::pow(10.0, -self.phi(self.length * index / SEGMENTS));
        let shares: Vec<f64> =
            (0..SEGMENTS).map(|index| (later(index) - later(index + 1)).max(0.0)).collect();
        let peak = shares.iter().copied().fold(0.01, f64::max);
        let point = |(index, share): (usize, &f64)| {
            self.gaps.at((index as f64 + 0.5) / SEGMENTS as f64, 1.0 - share / peak)
        };

        let outline = shares
            .iter()
            .enumerate()
            .map(point)
            .chain([self.gaps.at(1.0, 1.0), self.gaps.at(0.0, 1.0)]);
        sheet.path(&outline.into_iter().collect::<Vec<_>>(), fill(Paint::PaleBlue));
    }

    /// Piles up a dot for each measured gap in the monitor's window.
    fn draw_gaps(&self, sheet: &mut Sheet) {
        let pitch = sheet.pick(14.0, 7.0, 6.0);
        let detector = &self.reading.detector;
        let mut piles = vec![0_u32; (self.gaps.width() / pitch) as usize + 2];
        let place = |gap| {
            let column = ((self.x(gap) - self.gaps.left) / pitch).round();
            piles[column as usize] += 1;
            (column, f64::from(piles[column as usize]))
        };

        let gaps = self.facts.measured_gaps(self.reading);
        let places: Vec<(f64, f64)> = gaps.iter().copied().map(place).collect();
        let rise = places
            .iter()
            .map(|(_, level)| (self.gaps.height() - pitch) / level)
            .fold(pitch, f64::min);

        let dot = |(column, level): &(f64, f64)| {
            Rect::around(
                self.gaps.at(0.0, 1.0).moved(column * pitch, (1.0 - level) * rise - pitch / 2.0),
                pitch * 0.44,
            )
        };

        // The fixed timeout has taken each longer gap for a crash.
        let late_paint = if sheet.shows("timeout") { Paint::Bad } else { Paint::Blue };
        for (is_late, paint) in [(false, Paint::Blue), (true, late_paint)] {
            let own = places
                .iter()
                .zip(&gaps)
                .filter(|(_, gap)| (**gap > self.facts.fixed_timeout.us()) == is_late);
            sheet.rects(
                &own.map(|(place, _)| dot(place)).collect::<Vec<_>>(),
                pitch * 0.44,
                fill(paint),
            );
        }

        let mean = Span(detector.mean_us() as u64);
        let style = bold(sheet.pick(18.0, 13.0, 13.0), Paint::Blue);
        let (side, style) =
            if mean.us() * 3 > self.length { (0.0, style) } else { (1.0, style.right()) };
        let at = self.gaps.at(side, 0.14).moved(if side == 0.0 { -40.0 } else { -10.0 }, 0.0);

        let note = if places.is_empty() {
            tr!("Assumed: {time}", time = time_text(mean))
        } else {
            tr!("Expected: {time}", time = time_text(mean))
        };

        let title = if sheet.shows("phi") {
            sheet.pick(tr!("Gaps that phi has learned"), tr!("Learned gaps"), tr!("Learned gaps"))
        } else {
            tr!("between heartbeats" => "Gaps")
        };
        sheet.caption(at, title, style, (&note, Tone::Quiet));
    }

    fn draw_axis(&self, sheet: &mut Sheet) {
        let origin = self.gaps.at(0.0, 1.0);
        let size = sheet.pick(48.0, 26.0, 26.0);
        sheet.path(&[origin, self.gaps.at(1.0, 1.0)], stroke(Paint::Line, 1.2));

        let pulse = xywh(origin.x - size / 2.0, origin.y - size * BASELINE, size * 0.8, size);
        if self.reading.has_heard {
            draw_heartbeats(sheet, pulse, &[origin.x], size / 4.0);
        }

        let y = origin.y + sheet.pick(34.0, 23.0, 23.0);
        let silence = self.reading.silence;
        let now = [self.gaps.centre().y, origin.y].map(|y| xy(self.x(silence.us()), y));
        sheet.path(&now, stroke(Paint::Seen, 2.0).opacity(0.5));

        let fixed = (self.facts.fixed_timeout, tr!("Fixed timeout"), Tone::Doubt);
        let fixed = sheet.shows("timeout").then_some(fixed);
        let phi = (sheet.is_revealed() && sheet.shows("phi"))
            .then(|| (self.facts.patience(self.reading), tr!("Phi"), Tone::Seen));

        // The labels of two marks that are close together point away from each other.
        let fixed_x = self.x(self.facts.fixed_timeout.us());
        let phi_x = phi.map(|(limit, ..)| self.x(limit.us()));
        let close = phi_x.filter(|x| (x - fixed_x).abs() < 2.6 * size).map(|x| x.midpoint(fixed_x));

        for (limit, name, tone) in fixed.into_iter().chain(phi) {
            if limit.us() < self.length {
                let top = xy(self.x(limit.us()), self.gaps.at(0.0, 0.6).y);
                sheet.path(
                    &[top, xy(top.x, origin.y + 8.0)],
                    stroke(palette(tone).line, size / 11.0),
                );
                sheet.clock(top, size * 0.26, palette(tone).line);

                let style = sheet.note_style(tone);
                let (x, style) = match close {
                    Some(middle) if top.x < middle => (middle - 4.0, style.right()),
                    Some(middle) => (middle + 4.0, style),
                    None => (top.x.min(self.gaps.right - 36.0), style.centred()),
                };
                sheet.text_if_free(xy(x, y), name, style);
            }
        }

        // A monitor that has lagged, or has heard nothing yet, knows only how long it has waited.
        let time = time_text(silence);
        let text =
            if self.reading.is_exact { tr!("Silent for {time}") } else { tr!("Waited: {time}") };
        let at =
            xy(self.plot.left + 4.0, self.y(self.facts.threshold) + sheet.pick(40.0, 22.0, 22.0));
        sheet.text_if_free(at, &text, sheet.title_style(Tone::Seen));

        let style = sheet.note_style(Tone::Quiet).centred();
        let start = if self.reading.has_heard {
            sheet.pick(tr!("Last heartbeat"), tr!("Last beat"), tr!("Last beat"))
        } else {
            tr!("First beat due")
        };
        sheet.text_if_free(xy(origin.x, y), start, style);
        sheet.text_if_free(xy(self.gaps.right, y), &Span(self.length).to_string(), style.right());
    }
}
