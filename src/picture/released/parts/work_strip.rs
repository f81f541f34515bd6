//! Draws the progress of a checkpointed job as a strip of work items: saved, done since the checkpoint, lost in a
//! crash, and still to do.

use faultline_sim::stage::{Emblem, Pieces, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::glyphs::Glyph;
use crate::palette::Paint;
use crate::released::frame::Frame;
use crate::shapes::{bezier_points, point_along};
use crate::style::Style;
use crate::{Point, Rect};

impl<'a> Style<'a> {
    pub(super) fn work_strip_frame(self, pieces: Pieces) -> Frame<'a> {
        let frame = Frame::fixed(self.scaled(400.0), self.scaled(150.0) + 50.0)
            .fill_width(8.0)
            .with_height_slack(self.scaled(50.0));
        frame.with_background(move |canvas, area| canvas.draw_work_strip(pieces, area))
    }
}

/// The geometry of a work strip.
struct Strip {
    /// The whole part, including its labels.
    area: Rect,
    top: f64,
    bottom: f64,
    /// The distance between two slots.
    pitch: f64,
    /// The x coordinates at which the saved, the unsaved and the lost pieces end.
    ends: [f64; 3],
}

impl Canvas<'_> {
    fn draw_work_strip(&mut self, Pieces { saved, done, most }: Pieces, area: Rect) {
        let most = most.max(done);
        let saved = saved.min(done);
        let slots = self.style.by_orientation(90_u64, 40);

        // Let each slot represent several work items if necessary, so that both the checkpoint and the crash fit on
        // the strip.
        let each = ((most - saved) * 3 / 2).div_ceil(slots).next_power_of_two();
        let first = ((most / each + 6).saturating_sub(slots)).div_ceil(slots / 5) * (slots / 5);
        let pitch = area.width() / slots as f64;
        let x = |count: u64| {
            area.left + (count.div_ceil(each).saturating_sub(first)).min(slots) as f64 * pitch
        };
        let line = self.style.label_font(Tone::Plain).line_height();
        let bottom = area.bottom - line - self.scaled(24.0);
        let top = bottom - (area.height() * 0.3).min(self.scaled(72.0));
        let strip = Strip { area, top, bottom, pitch, ends: [x(saved), x(done), x(most)] };

        self.draw_work_slots(Pieces { saved, done, most }, &strip);
        let size = self.scaled(44.0);
        let post = |x: f64, rise: f64| [Point { x, y: bottom }, Point { x, y: top - rise }];
        let flag = post(x(saved), size * 1.1);
        let crash = post(x(most), size * 0.8);

        if saved > 0 {
            self.draw_checkpoint_flag(flag, size, area);
        }
        if most > done {
            let text = if saved > 0 { "Back to the checkpoint" } else { "Back to the start" };
            self.draw_rollback(crash, flag[1], text, size, area);
        }

        let now = post(x(done), self.scaled(22.0).max(15.0));
        self.draw_polyline(&now, Pen::new(Paint::Ink, 2.0));
        let pill = self.pill_area(now[1], "Now", false);
        let covers_crash = most > done && pill.right > crash[1].x - size * 0.45;
        if !covers_crash && self.is_area_free(pill) {
            self.draw_pill(now[1], "Now", (Tone::Plain, false), None);
        }
    }

    /// Draws the slots, with a labelled bracket below each kind of piece.
    fn draw_work_slots(&mut self, Pieces { saved, done, most }: Pieces, strip: &Strip) {
        let Strip { area, top, bottom, pitch, ends: [saved_x, done_x, most_x] } = *strip;
        let line = self.style.label_font(Tone::Plain).line_height();
        let saved_text = format!("{saved} pieces saved");
        let unsaved_text =
            format!("{} {}", done - saved, if most > done { "redone" } else { "not saved yet" });
        let lost_text =
            format!("{} {}", most - done, if done > saved { "to redo" } else { "lost" });

        let dashed = Pen::new(Paint::Bad, 1.0).dashed(true);
        let parts = [
            (area.left, saved_x, Paint::Blue, Pen::NONE, saved_text, Tone::Special),
            (saved_x, done_x, Paint::Doubt, Pen::NONE, unsaved_text, Tone::Doubt),
            (done_x, most_x, Paint::PaleBad, dashed, lost_text, Tone::Bad),
            (most_x, area.right, Paint::Sunken, Pen::NONE, String::new(), Tone::Quiet),
        ];

        for (left, right, fill, pen, text, tone) in parts.into_iter().rev() {
            let count = ((right - left) / pitch).round() as usize;
            let slot = |index: usize| {
                Rect::from_origin_size(
                    left + (index as f64 + 0.14) * pitch,
                    top,
                    pitch * 0.72,
                    bottom - top,
                )
            };

            self.draw_rects(&(0..count).map(slot).collect::<Vec<_>>(), pitch * 0.25, fill, pen);
            if count > 0 && !text.is_empty() {
                let y = bottom + self.scaled(16.0);
                let tick = self.scaled(6.0);
                let corners = [
                    (left + 1.0, y - tick),
                    (left + 1.0, y),
                    (right - 1.0, y),
                    (right - 1.0, y - tick),
                ];

                self.draw_polyline(&corners.map(|(x, y)| Point { x, y }), Pen::thin(Paint::Line));
                self.try_draw_text(
                    Point { x: (left + right) / 2.0, y: area.bottom - line / 2.0 },
                    &text,
                    self.style.label_font(tone),
                    area,
                );
            }
        }
    }

    fn draw_checkpoint_flag(&mut self, pole: [Point; 2], size: f64, area: Rect) {
        self.draw_polyline(&pole, Pen::new(Paint::Ink, self.scaled(3.6)));
        self.draw_glyph(
            pole[1].moved(size * 0.29, 0.0),
            size,
            Glyph::Emblem(Emblem::Flag),
            Paint::Ink,
        );

        let font = self.style.title_font(Tone::Plain);
        let at = pole[1].moved(-font.width("Checkpoint") / 2.0 - self.scaled(14.0), -size * 0.2);
        self.try_draw_text(at, "Checkpoint", font, Rect { right: pole[1].x, ..area });
    }

    /// Draws the marker of the crash, and an arrow labelled `text` back to the checkpoint's flag.
    fn draw_rollback(&mut self, crash: [Point; 2], flag: Point, text: &str, size: f64, area: Rect) {
        self.draw_polyline(&crash, Pen::new(Paint::Bad, 2.2));
        self.draw_sign(crash[1], size * 0.85, Sign::Fault);
        let from = crash[1].moved(-size * 0.3, -size * 0.5);
        let to = flag.moved(size * 0.5, -size * 0.6);
        let lifted = |point: Point| Point { y: area.top, ..point };
        let back = bezier_points(
            [from, lifted(from.towards(to, 0.2)), lifted(from.towards(to, 0.8)), to],
            24,
        );

        self.draw_arrow(&back, Pen::new(Paint::GoodInk, 2.4), self.scaled(9.0));
        let at = point_along(&back, 0.5).0;
        let pill = self.pill_area(at, text, false);
        if self.is_area_free(pill) && pill.width() < from.x - to.x {
            self.draw_pill(at, text, (Tone::Good, false), None);
        }

        let font = self.style.label_font(Tone::Bad);
        self.try_draw_text(
            crash[1].moved(size * 0.6 + font.width("Crash") / 2.0, 0.0),
            "Crash",
            font,
            Rect { left: crash[1].x + size * 0.45, ..area },
        );
    }
}
