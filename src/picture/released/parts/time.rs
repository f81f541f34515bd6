//! Parts in which time runs to the right: the trace of heartbeats, and a timeline.

use faultline_sim::stage::{Sign, Ticks, Timeline, Tone};
use faultline_sim::{Span, Time};

use crate::canvas::{Canvas, Pen};
use crate::palette::{Paint, palette};
use crate::released::frame::Frame;
use crate::style::Style;
use crate::{Point, Rect};

impl<'a> Style<'a> {
    pub(super) fn heartbeat_trace_frame(self, ticks: &'a Ticks) -> Frame<'a> {
        let frame = Frame::fixed(self.scaled(240.0), self.scaled(self.by_orientation(46.0, 40.0)))
            .fill_width(8.0)
            .with_height_slack(self.scaled(40.0));
        frame.with_background(move |canvas, area| canvas.draw_heartbeat_trace(ticks, area))
    }

    pub(super) fn timeline_frame(self, timeline: &'a Timeline) -> Frame<'a> {
        let bar = self.scaled(38.0).max(24.0);
        let line = self.note_font(Tone::Plain).line_height();
        let frame =
            Frame::fixed(self.scaled(300.0), bar + line + self.scaled(16.0)).fill_width(8.0);
        frame.with_background(move |canvas, area| canvas.draw_timeline(timeline, area, bar))
    }
}

impl Canvas<'_> {
    /// Draws a pulse for each heartbeat, with the present at the right end.
    fn draw_heartbeat_trace(&mut self, ticks: &Ticks, area: Rect) {
        let base = area.at(0.0, 0.66).y;
        let height = area.height().min(self.scaled(70.0));
        let width = self.scaled(18.0).min(area.width() / 30.0);
        let x = |ago: Span| {
            area.right
                - width
                - (area.width() - width)
                    * (ago.us() as f64 / ticks.span.us().max(1) as f64).min(1.0)
        };

        let on_base = |x: f64| Point { x, y: base };
        let pulse = |ago: &Span| {
            [(0.0, 0.0), (0.3, -0.58), (0.75, 0.26), (1.0, 0.0)]
                .map(|(dx, dy)| on_base(x(*ago)).moved(dx * width, dy * height))
        };

        // Shorten a long silence, so that the last heartbeats stay in the picture. The label still gives the true
        // length of the silence.
        let longest = (ticks.span.us() * 2 / 3).max(ticks.limit.map_or(0, |it| it.us() * 5 / 4));
        let skipped = ticks.heard.iter().min().map_or(0, |ago| ago.us().saturating_sub(longest));
        let shortened = || ticks.heard.iter().map(|ago| Span(ago.us() - skipped));
        let mut heard: Vec<Span> = shortened().filter(|ago| *ago < ticks.span).collect();
        heard.sort_by(|a, b| b.cmp(a));

        let newest = shortened().min();
        let is_silent = !ticks.silence.is_empty();
        let since = heard.last().map_or(area.left, |ago| x(*ago) + width);
        let limit =
            ticks.limit.zip(newest).and_then(|(limit, newest)| newest.us().checked_sub(limit.us()));
        let until = limit.map_or(area.right, |ago| x(Span(ago)) + width);
        if is_silent && until > since {
            let band = Rect {
                left: since,
                right: until,
                top: base - height * 0.3,
                bottom: base + height * 0.3,
            };
            self.draw_rect(band, self.scaled(12.0), Paint::PaleSeen, Pen::NONE);
        }

        for lost in ticks
            .lost
            .iter()
            .filter(|ago| **ago < ticks.span && (skipped == 0 || ago.us() < longest))
        {
            // A lost heartbeat is drawn low, so that it stays below the label.
            let low = pulse(lost).map(|it| Point { y: base + (it.y - base) * 0.4, ..it });
            self.draw_polyline(&low, Pen::new(Paint::Line, 1.2).dashed(true));
        }

        let end = if is_silent || heard.is_empty() { since } else { area.right };
        let trace = [on_base(area.left)]
            .into_iter()
            .chain(heard.iter().flat_map(pulse))
            .chain([on_base(end)]);
        self.draw_polyline(
            &trace.collect::<Vec<_>>(),
            Pen::new(Paint::Blue, self.scaled(2.8).max(1.6)),
        );
        self.draw_polyline(
            &[on_base(end), on_base(area.right)],
            Pen::new(Paint::Line, 2.4).dashed(true),
        );

        if skipped > 0 {
            self.draw_axis_break(on_base(area.right - width));
        }
        self.draw_silence_labels(&ticks.silence, area, on_base(since), limit.map(|_| until));

        // Keep later notes off the pulses.
        self.text_areas.push(area);
    }

    /// Labels the silence that begins at `start`, and marks the x coordinate at which it exceeded the limit, if any.
    fn draw_silence_labels(&mut self, text: &str, area: Rect, start: Point, limit_x: Option<f64>) {
        let size = self.scaled(32.0).max(18.0);
        if let Some(x) = limit_x {
            let x = x.clamp(area.left + size / 2.0, area.right - size / 2.0);
            self.draw_sign(Point { x, ..start }, size, Sign::Seen);
        }

        if !text.is_empty() {
            let font = self.style.label_font(Tone::Seen);
            let y = (start.y - size / 2.0 - font.size * 0.7).max(area.top + font.size * 0.4);
            // The label belongs to the present, not to the moment of the suspicion.
            self.try_draw_text(
                Point { x: area.right, y },
                text,
                font,
                Rect { left: start.x, ..area },
            );
        }
    }

    /// Marks the place at which a time axis is shortened.
    pub(super) fn draw_axis_break(&mut self, at: Point) {
        for dx in [-6.0, 0.0] {
            self.draw_polyline(
                &[at.moved(dx - 3.0, 7.0), at.moved(dx + 3.0, -7.0)],
                Pen::new(Paint::Ink, 1.6),
            );
        }
    }

    fn draw_timeline(&mut self, timeline: &Timeline, area: Rect, bar: f64) {
        let size = bar * 1.15;
        let all = timeline.until.since(timeline.from).us().max(1) as f64;
        let x = |time: Time| {
            area.left
                + size / 2.0
                + (area.width() - size) * (time.since(timeline.from).us() as f64 / all).min(1.0)
        };

        let middle = area.top + size / 2.0;
        for stretch in &timeline.stretches {
            let strip = Rect {
                left: x(stretch.from) + 1.0,
                right: x(stretch.until) - 1.0,
                top: middle - bar / 2.0,
                bottom: middle + bar / 2.0,
            };

            let colours = palette(stretch.tone);
            let (fill, pen, paint) = match stretch.tone {
                Tone::Pending => {
                    (Paint::None, Pen::thin(Paint::DoubtLine).dashed(true), Paint::DoubtInk)
                }
                Tone::Doubt | Tone::Special => (colours.solid, Pen::NONE, colours.on_solid),
                Tone::Plain => (Paint::Lit, Pen::NONE, Paint::DoubtInk),
                _ => (colours.tint, Pen::NONE, colours.text),
            };

            self.draw_rect(strip, self.scaled(12.0), fill, pen);
            let free =
                Rect { left: strip.left + size * 0.5, right: strip.right - size * 0.5, ..strip };
            self.try_draw_text(
                strip.centre(),
                &stretch.text,
                self.style.label_font(Tone::Plain).with_paint(paint),
                free,
            );
        }

        for post in &timeline.posts {
            let at = Point { x: x(post.at), y: middle };
            match post.sign {
                Some(Sign::Unknown) => self.draw_pending_sign(at, size, Some(Sign::Retry)),
                Some(sign) => self.draw_sign(at, size, sign),
                None => self.draw_rect(
                    Rect::from_centre_size(at, 3.0, size),
                    1.5,
                    Paint::Ink,
                    Pen::NONE,
                ),
            }
        }

        // The newest labels matter most, so they are placed first.
        for post in timeline.posts.iter().rev() {
            let font = self.style.note_font(match post.sign {
                Some(Sign::Wrong | Sign::Fault) => Tone::Bad,
                Some(Sign::Right) => Tone::Good,
                _ => Tone::Quiet,
            });

            self.try_draw_text(
                Point { x: x(post.at), y: area.bottom - font.size * 0.6 },
                &post.text,
                font,
                area,
            );
        }
    }
}
