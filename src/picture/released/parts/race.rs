//! A bar chart of competitors. Each competitor's error count is to the left of a vertical line, and its time is to the
//! right of that line.

use faultline_sim::stage::{Key, Race, Runner, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::mark::Anchor;
use crate::palette::Paint;
use crate::released::frame::Frame;
use crate::style::Style;
use crate::{Point, Rect};

/// The time axis grows in steps of this many microseconds, so that the bars are not constantly rescaled.
const AXIS_STEP_US: u64 = 250_000;

impl<'a> Style<'a> {
    pub(super) fn race_frame(self, race: &'a Race) -> Frame<'a> {
        let rows = race.runners.len() as f64 + 1.0;
        let frame = Frame::fixed(
            self.scaled(self.by_orientation(800.0, 480.0)),
            self.scaled(38.0).max(24.0) * rows,
        )
        .fill_width(8.0)
        .with_height_slack(self.scaled(18.0) * rows);

        frame.with_background(move |canvas, area| {
            let height = area.height() / rows;
            let gap = self.scaled(16.0);
            let line = if self.is_upright { area.left + 82.0 } else { area.at(0.44, 0.0).x };
            let head = Point { x: line, y: area.top + height / 2.0 };

            let left = &race.heads.0;
            canvas.draw_text(
                head.moved(-gap / 2.0, 0.0),
                left,
                self.label_font(Tone::Bad),
                Anchor::End,
            );

            canvas.draw_text(
                head.moved(gap, 0.0),
                &race.heads.1,
                self.label_font(Tone::Seen),
                Anchor::Start,
            );

            let longest = race.runners.iter().map(|runner| runner.time.us()).max().unwrap_or(0);
            let most = longest.div_ceil(AXIS_STEP_US).max(1) * AXIS_STEP_US;
            let names = race
                .runners
                .iter()
                .map(|runner| self.label_font(Tone::Plain).width(&runner.name))
                .fold(0.0, f64::max);

            for (index, runner) in race.runners.iter().enumerate() {
                let row = Rect::from_origin_size(
                    area.left,
                    area.top + (index as f64 + 1.1) * height,
                    area.width(),
                    height * 0.78,
                );

                canvas.with_key(Key("runner", runner.id), |canvas| {
                    canvas.draw_error_count(runner.mistakes, Rect { right: line - gap, ..row });
                    canvas.draw_competitor_bar(
                        runner,
                        Rect { left: line, ..row },
                        most,
                        names + gap,
                    );
                });
            }

            canvas.draw_polyline(
                &[area.top, area.bottom].map(|y| Point { x: line, y }),
                Pen::new(Paint::Bad, 2.4),
            );
        })
    }
}

impl Canvas<'_> {
    fn draw_error_count(&mut self, count: u64, row: Rect) {
        let size = row.height().min(self.scaled(30.0));
        let font = self.style.label_font(if count == 0 { Tone::Good } else { Tone::Bad });
        let room = ((row.width() - font.width("000") - 6.0) / (size * 1.12)).max(1.0) as u64;
        let (shown, text) = match count {
            0 => (0, "none".to_string()),
            _ if count > room && room > 2 => (room - 1, format!("{count} …")),
            _ => (count.min(room), count.to_string()),
        };

        let at = |index: u64| row.at(1.0, 0.5).moved(-(index as f64) * size * 1.12, 0.0);
        self.draw_text(at(shown).moved(-2.0, 0.0), &text, font, Anchor::End);
        (0..shown)
            .for_each(|index| self.draw_sign(at(index).moved(-size / 2.0, 0.0), size, Sign::Wrong));
    }

    /// Draws a competitor's bar. The time label is placed to the right of both the bar and the competitors' names,
    /// whose width is `names`.
    fn draw_competitor_bar(&mut self, runner: &Runner, row: Rect, most: u64, names: f64) {
        let size = row.height();
        let font = self.style.label_font(Tone::Plain);
        let room = row.width() - font.width("0000 ms") - size;
        let end = row.left + room * runner.time.us() as f64 / most as f64;
        self.draw_rect(Rect { right: end, ..row }, size * 0.2, Paint::PaleSeen, Pen::NONE);

        self.draw_text(
            row.at(0.0, 0.5).moved(self.scaled(16.0), 0.0),
            &runner.name,
            font,
            Anchor::Start,
        );

        let at = Point {
            x: end.max(row.left + names + size * 0.7).min(row.left + room),
            ..row.centre()
        };
        self.draw_text(
            at.moved(5.0, 0.0),
            &runner.time_text,
            self.style.label_font(if runner.has_finished { Tone::Seen } else { Tone::Doubt }),
            Anchor::Start,
        );
    }
}
