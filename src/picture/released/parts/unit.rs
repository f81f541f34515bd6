//! Machines and groups with their contents, and chains of steps.

use faultline_sim::stage::{
    Bracket, Chain, Figure, Key, Part, PartKind, Route, Scale, Side, Sign, StepArrow, Stroke, Tone,
    Unit, UnitOutline, Wire,
};

use crate::Rect;
use crate::canvas::{Canvas, Pen};
use crate::mark::Anchor;
use crate::palette::{Paint, is_coloured, palette};
use crate::released::frame::{Align, Frame};
use crate::style::Style;

impl<'a> Style<'a> {
    /// Returns the frame of a unit, which is a card, drum or band that contains other parts. `corner` and `inside` are
    /// passed separately, so that `unit` itself can be a temporary value.
    pub(super) fn unit_frame(
        self,
        key: Key,
        unit: &Unit,
        corner: Option<&'a Part>,
        inside: &'a [Part],
    ) -> Frame<'a> {
        let Unit { outline: housing, tone, sign, .. } = *unit;
        let pad = self.scaled(if housing == UnitOutline::Band {
            14.0
        } else {
            self.by_orientation(20.0, 14.0)
        });

        let inner = Style { width: self.width - 2.0 * pad, ..self };
        let is_down = self.is_node_down(key);
        let head = inner.unit_header_frame(unit, corner, is_down);
        let mut frames = vec![head];
        let content = inner.part_frames(inside);
        let widths = content.iter().map(|frame| frame.width);
        let (grow, is_flexible) = widths.fold((1.0_f64, false), |(grow, any), it| {
            (grow.max(it.grow_weight), any || it.grow_weight > 1.0)
        });

        frames.extend(content);
        let spacer = || {
            Frame::fixed(0.0, self.scaled(self.by_orientation(12.0, 7.0)))
                .with_height_slack(self.scaled(10.0))
        };

        let frames = frames
            .into_iter()
            .filter(|frame| !frame.is_empty())
            .flat_map(|frame| [spacer(), frame])
            .skip(1);

        let (top, bottom) = if housing == UnitOutline::Drum {
            (self.scaled(52.0), self.scaled(26.0))
        } else {
            (pad * 0.8, pad * 0.8)
        };

        let column = Frame::column(frames.collect(), 0.0).with_align(match housing {
            _ if inside.iter().any(is_band_unit) => Align::Stretch,
            UnitOutline::Card if matches!(inside, [Part { what: PartKind::Figure(_), .. }]) => {
                Align::Middle
            }
            UnitOutline::Card => Align::Start,
            UnitOutline::Band if inside.len() == 1 && unit.title.is_empty() => Align::Start,
            UnitOutline::Band | UnitOutline::Drum => Align::Middle,
        });

        let mut frame = column.pad([top, pad, bottom, pad]).round_width_up(self.scaled(20.0));
        frame.has_pinned_header = !unit.title.is_empty();
        frame
            .with_growth(grow, if is_flexible { 4_000.0 } else { self.scaled(50.0) })
            .with_background(move |canvas, area| {
                canvas.set_symbol_area(area, false);
                match housing {
                    UnitOutline::Card => canvas.draw_card(area, tone),
                    UnitOutline::Drum => canvas.draw_drum(area, tone),
                    UnitOutline::Band => canvas.draw_band(area, tone),
                }

                if let Some(sign) = sign
                    && !is_down
                {
                    canvas.draw_badge(area, false, sign);
                }
            })
    }

    /// Returns the frame of a unit's title and note, with `corner` or the crash symbol beside them.
    fn unit_header_frame(self, unit: &Unit, corner: Option<&'a Part>, is_down: bool) -> Frame<'a> {
        let (anchor, align) = if unit.outline == UnitOutline::Drum {
            (Anchor::Middle, Align::Middle)
        } else {
            (Anchor::Start, Align::Stretch)
        };

        let title = self.font(
            if unit.outline == UnitOutline::Band { 17.0 } else { 19.0 },
            true,
            if is_down { Paint::BadInk } else { Paint::Ink },
        );

        let note = self.note_font(if is_down { Tone::Bad } else { unit.note.1 });
        let lines = vec![
            Frame::text(&unit.title, title, anchor),
            Frame::text(&unit.note.0, note, anchor).wrap_at(note.size * 22.0),
        ];

        let head = Frame::column(lines, 0.0).with_align(align);
        if unit.outline == UnitOutline::Drum || head.is_empty() {
            return head;
        }

        let mark = match (is_down, corner) {
            (true, _) => Frame::fixed(self.scaled(48.0), self.scaled(48.0)).with_background(
                |canvas, area| canvas.draw_cracked_disc(area.centre(), area.width() / 2.0),
            ),
            (false, Some(part)) => self.part_frame(part),
            (false, None) => Frame::default(),
        };
        Frame::row(vec![head, Frame::fixed(0.1, 0.0).fill_width(0.01), mark], self.scaled(5.0))
            .with_align(Align::Start)
    }

    pub(super) fn chain_frame(self, chain: &'a Chain) -> Frame<'a> {
        let steps = chain.steps.iter().enumerate().map(|(index, step)| {
            let tone = if step.tone == Tone::Pending { Tone::Quiet } else { Tone::Plain };
            let sign = if self.is_node_down(step.key) { Some(Sign::Fault) } else { step.sign };
            let head = self.figure_frame(
                &Figure::label(&step.head, tone)
                    .sign(sign)
                    .caption_side(Side::Right)
                    .scale(Scale::Small),
            );

            let frames = [head].into_iter().chain(self.part_frames(&step.inside)).collect();
            let before = if step.way != StepArrow::None {
                index.checked_sub(1).map(|before| chain.steps[before].key)
            } else {
                None
            };

            let pad = self.scaled(self.by_orientation(18.0, 9.0));
            let frame = Frame::column(frames, self.scaled(2.0))
                .pad([pad, self.scaled(18.0), pad, self.scaled(18.0)])
                .with_min_ideal_width(self.scaled(190.0));
            let frame = frame.with_key(step.key).with_background(move |canvas, area| {
                canvas.set_symbol_area(area, false);
                canvas.draw_card(area, step.tone);
                let Some(before) = before else { return };

                let (from, to) = if chain.back { (step.key, before) } else { (before, step.key) };
                let (stroke, tone) = if step.way == StepArrow::Taken {
                    (Stroke::Arrow, Tone::Special)
                } else {
                    (Stroke::Dashed, Tone::Quiet)
                };

                canvas
                    .wires
                    .push((Wire::new(from, to, stroke, tone).route(Route::AxisAligned), None));
            });

            match &step.touch {
                Some(touch) => frame.on_click(touch.clone(), step.head.clone()),
                None => frame,
            }
        });

        if self.is_upright {
            Frame::column(steps.collect(), self.scaled(22.0)).with_align(Align::Stretch)
        } else {
            let spacer =
                || Frame::fixed(self.scaled(36.0), 0.0).with_growth(1.0, self.scaled(40.0));
            Frame::row(steps.flat_map(|step| [spacer(), step]).skip(1).collect(), 0.0)
        }
    }

    /// Returns a row of parts in which each bracket's group of parts is highlighted by a coloured band. The brackets'
    /// captions go below the row.
    pub(super) fn row_with_bands(self, parts: &'a [Part], brackets: &'a [Bracket]) -> Frame<'a> {
        let pad = self.scaled(self.by_orientation(20.0, 10.0));
        let count = parts.len();
        let frames = self.part_frames(parts);
        let pitch = frames.iter().map(|frame| frame.width.minimum).fold(0.0, f64::max)
            + self.scaled(self.by_orientation(30.0, 6.0));
        let slot = |frame| {
            let mut slot = Frame::column(vec![frame], 0.0).with_growth(2.0, self.scaled(110.0));
            slot.width.minimum = pitch;
            slot.width.ideal = pitch;
            slot
        };

        let row =
            Frame::row(frames.into_iter().map(slot).collect(), 0.0).pad([1.5 * pad, 0.0, pad, 0.0]);
        let row = row.with_background(move |canvas, area| {
            for (index, bracket) in brackets.iter().enumerate() {
                // Inset each band more than the previous one, so that overlapping bands stay visible.
                let area = Rect {
                    top: area.top + index as f64 * pad * 0.5,
                    bottom: area.bottom - index as f64 * pad * 0.5,
                    ..area
                };
                canvas.with_key(Bracket::key(index), |canvas| {
                    canvas.draw_bracket_bands(area, count, bracket, index as f64 * pad * 0.25 + 1.5)
                });
            }
        });

        let mut ordered: Vec<&Bracket> = brackets.iter().collect();
        ordered.sort_by_key(|bracket| {
            bracket.over.iter().sum::<usize>() * 100 / bracket.over.len().max(1)
        });

        let captions = ordered.into_iter().map(|bracket| {
            let (title, note) = super::title_and_note(&bracket.text);
            self.figure_frame(&Figure::label(title, bracket.tone).note(note, Tone::Quiet))
                .fill_width(1.0)
        });

        let captions = Frame::row(captions.collect(), self.scaled(12.0))
            .with_growth(0.0, 0.0)
            .with_min_height(self.title_font(Tone::Plain).line_height() * 2.0);
        Frame::column(vec![row, captions], self.scaled(12.0)).with_align(Align::Stretch)
    }
}

pub(super) fn is_band_unit(part: &Part) -> bool {
    matches!(&part.what, PartKind::Unit(unit) if unit.outline == UnitOutline::Band)
}

impl Canvas<'_> {
    fn draw_band(&mut self, area: Rect, tone: Tone) {
        let pen =
            if tone == Tone::Pending { Pen::thin(Paint::Line).dashed(true) } else { Pen::NONE };
        self.draw_rect(area, self.scaled(18.0), palette(tone).tint, pen);
    }

    /// Draws a band behind each sequence of adjacent parts that belong to the bracket. `area` is divided into a row of
    /// `count` equal slots.
    fn draw_bracket_bands(&mut self, area: Rect, count: usize, bracket: &Bracket, inset: f64) {
        let x = |slot: usize| area.left + area.width() * slot as f64 / count as f64;
        let colours = palette(if is_coloured(bracket.tone) { bracket.tone } else { Tone::Special });
        for run in bracket.over.chunk_by(|a, b| a + 1 == *b) {
            let band =
                Rect { left: x(run[0]) + inset, right: x(run[run.len() - 1] + 1) - inset, ..area };
            self.add_part_bounds(band);
            self.draw_rect(band, self.scaled(24.0), colours.tint, Pen::thin(colours.line));
        }
    }
}
