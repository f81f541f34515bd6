//! Draws a figure: a symbol, such as a disc or a database drum, with a caption.

use std::f64::consts::{PI, TAU};

use faultline_sim::stage::{Emblem, Figure, Scale, Shape, Side, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::glyphs::Glyph;
use crate::mark::{Anchor, MarkShape};
use crate::palette::{Paint, is_coloured, palette};
use crate::released::frame::{Align, Frame};
use crate::shapes::arc_points;
use crate::style::Style;
use crate::{Point, Rect};

impl<'a> Style<'a> {
    pub(super) fn figure_frame(self, figure: &Figure) -> Frame<'a> {
        let sizes = match figure.shape {
            Shape::None => [22.0, 32.0, 44.0],
            Shape::Disc => [52.0, 96.0, 124.0],
            Shape::Tile => [50.0, 72.0, 92.0],
            Shape::Drum => [70.0, 120.0, 160.0],
            Shape::Crowd => [56.0, 84.0, 96.0],
            Shape::Emblem => [34.0, 60.0, 170.0],
            Shape::Sign => [24.0, 36.0, 62.0],
            Shape::BankCard => [160.0, 200.0, 240.0],
        };

        let factor = if self.is_upright && figure.scale != Scale::Small { 0.78 } else { 1.0 };
        let least = if matches!(figure.shape, Shape::Disc | Shape::Tile) { 30.0 } else { 15.0 };
        self.sized_figure_frame(
            figure,
            (self.scaled(sizes[figure.scale as usize]) * factor).max(least),
        )
    }

    /// Returns a figure whose symbol is `size` pixels wide.
    pub(super) fn sized_figure_frame(self, figure: &Figure, size: f64) -> Frame<'a> {
        let Figure { shape, sign, scale, .. } = *figure;
        let side = match shape {
            Shape::None if sign.is_some() => Side::Right,
            Shape::Crowd if self.is_upright => Side::Right,
            _ => figure.caption_side,
        };

        let (anchor, align) = match side {
            Side::Below | Side::Above => (Anchor::Middle, Align::Middle),
            Side::Left => (Anchor::End, Align::Stretch),
            Side::Right => (Anchor::Start, Align::Stretch),
        };

        let is_headline = scale == Scale::Large && matches!(shape, Shape::None | Shape::Sign);
        let title = if is_headline {
            self.font(22.0, true, palette(figure.title.1).text)
        } else {
            self.title_font(figure.title.1)
        };

        let lines = [(&figure.title.0, title), (&figure.note.0, self.note_font(figure.note.1))];
        let lines =
            lines.map(|(text, font)| Frame::text(text, font, anchor).wrap_at(font.size * 15.0));
        let caption =
            Frame::column(lines.into(), 0.0).with_align(align).round_width_up(self.scaled(24.0));
        if shape == Shape::None && sign.is_none() {
            return Frame::column(vec![caption], 0.0);
        }

        let height = size
            * match (shape, figure.emblem) {
                (Shape::Crowd, _) => 0.88,
                (Shape::BankCard, _) => 0.6,
                (Shape::Drum, _) if scale == Scale::Large => 1.15,
                (Shape::Emblem, Some(Emblem::City)) => 0.7,
                _ => 1.0,
            };

        let halo = if figure.emblem == Some(Emblem::Crown) || figure.timer.is_some() {
            size * 0.1
        } else {
            0.0
        };

        let owned = figure.clone();
        let symbol = Frame::fixed(size, height)
            .with_background(move |canvas, area| canvas.draw_symbol(&owned, area));
        let gap = self.scaled(8.0).max(4.0) + halo;
        match side {
            Side::Below => Frame::column(vec![symbol, caption], gap),
            Side::Above => Frame::column(vec![caption, symbol], gap),
            Side::Left => Frame::row(vec![caption, symbol], gap + self.scaled(4.0)),
            // Balance the caption with empty space, so that the crowd stays centred above its lane.
            Side::Right if shape == Shape::Crowd => {
                let mut balance = Frame::default();
                balance.width.ideal = caption.width.ideal;
                Frame::row(vec![balance, symbol, caption], gap)
            }
            Side::Right => Frame::row(vec![symbol, caption], gap + self.scaled(4.0)),
        }
    }
}

impl Canvas<'_> {
    fn draw_symbol(&mut self, figure: &Figure, area: Rect) {
        let centre = area.centre();
        let size = area.width();
        let colours = palette(figure.tone);
        let is_down = self.style.is_node_down(self.current_key) || figure.tone == Tone::Gone;
        let is_round = matches!(figure.shape, Shape::Disc | Shape::Sign)
            || is_down && figure.shape != Shape::Drum;
        if figure.shape != Shape::None {
            self.set_symbol_area(area, is_round);
        }

        let mut sign = figure.sign;
        match figure.shape {
            Shape::Drum => {
                self.draw_drum(area, figure.tone);
                if !is_down && !figure.name.is_empty() {
                    self.draw_drum_name(figure, area);
                }
            }
            _ if is_down => self.draw_cracked_disc(centre, size.min(area.height()) / 2.0),
            Shape::None | Shape::Sign => match sign.take() {
                Some(sign) if figure.tone != Tone::Pending => self.draw_sign(centre, size, sign),
                sign => self.draw_pending_sign(centre, size, sign),
            },
            Shape::Disc => {
                if figure.emblem == Some(Emblem::Crown) {
                    self.draw_polygon(
                        &arc_points(centre, (size * 0.59, size * 0.59), 0.0, TAU),
                        colours.solid,
                        Pen::NONE,
                        0.16,
                    );
                }

                let paint = self.draw_process(centre, size / 2.0, figure.tone);
                self.draw_emblem_and_name(figure, area, paint);
            }
            Shape::Tile => {
                let pen =
                    Pen::thin(if figure.tone == Tone::Plain { Paint::Wire } else { colours.line });
                self.draw_rect(
                    area,
                    size * 0.28,
                    colours.solid,
                    pen.dashed(figure.tone == Tone::Pending),
                );
                self.draw_emblem_and_name(figure, area, colours.on_solid);
            }
            Shape::Crowd => {
                self.add_mark(area.at(0.0, 0.0), MarkShape::Users { size });
                sign = if self.style.scene.service.failed { Some(Sign::Wrong) } else { sign };
            }
            Shape::Emblem => {
                let paint = if figure.tone == Tone::Quiet { Paint::Line } else { colours.text };
                figure
                    .emblem
                    .into_iter()
                    .for_each(|emblem| self.draw_glyph(centre, size, Glyph::Emblem(emblem), paint));
            }
            Shape::BankCard => self.draw_bank_card(figure, area),
        }

        if let Some(percent) = figure.timer
            && !is_down
        {
            let radius = size / 2.0 + 1.0;
            let end = -PI / 2.0 + TAU * f64::from(percent) / 100.0;
            self.draw_polyline(
                &arc_points(centre, (radius, radius), -PI / 2.0, end),
                Pen::new(Paint::Special, self.scaled(5.0)),
            );
        }

        if let Some(sign) = sign
            && !is_down
        {
            self.draw_badge(area, is_round, sign);
        }
    }

    fn draw_drum_name(&mut self, figure: &Figure, area: Rect) {
        let centre = area.centre();
        let size = area.width();
        let colours = palette(figure.tone);
        let at = centre.moved(0.0, self.drum_lid_half_height(area) * 0.7);
        let font = self
            .style
            .font(size * 0.2 / self.style.scale, true, colours.on_solid)
            .shrunk_to_fit(&figure.name, size * 0.66);

        let cell = Rect::from_centre_size(
            at,
            (font.width(&figure.name) + 6.0).max(size * 0.55),
            (size * 0.44).max(16.0),
        );
        self.draw_rect(cell, size * 0.11, colours.solid, Pen::thin(colours.line));
        self.draw_text(at, &figure.name, font, Anchor::Middle);
    }

    /// Draws a dashed placeholder for a badge that does not apply yet.
    pub(super) fn draw_pending_sign(&mut self, at: Point, size: f64, sign: Option<Sign>) {
        self.draw_disc(at, size / 2.0 - 0.7, Paint::Surface, Pen::thin(Paint::Line).dashed(true));
        if let Some(sign) = sign {
            self.draw_glyph(at, size * 0.6, crate::glyphs::sign_style(sign).0, Paint::Soft);
        }
    }

    /// Draws the emblem and the name in a symbol.
    fn draw_emblem_and_name(&mut self, figure: &Figure, area: Rect, paint: Paint) {
        let size = area.width();
        let font = self
            .style
            .font(size * 0.28 / self.style.scale, true, paint)
            .shrunk_to_fit(&figure.name, size * 0.78);

        match figure.emblem {
            Some(emblem) if figure.name.is_empty() => {
                self.draw_glyph(area.centre(), size * 0.54, Glyph::Emblem(emblem), paint)
            }
            Some(emblem) => {
                self.draw_glyph(area.at(0.5, 0.32), size * 0.36, Glyph::Emblem(emblem), paint);
                self.draw_text(area.at(0.5, 0.69), &figure.name, font, Anchor::Middle);
            }
            None => self.draw_text(area.centre(), &figure.name, font, Anchor::Middle),
        }
    }

    fn draw_bank_card(&mut self, figure: &Figure, area: Rect) {
        let width = area.width();
        self.draw_rect(
            area,
            width * 0.07,
            if is_coloured(figure.tone) { palette(figure.tone).solid } else { Paint::Ink },
            Pen::NONE,
        );

        self.draw_rect(
            Rect::from_centre_size(area.at(0.18, 0.27), width * 0.17, width * 0.125),
            width * 0.025,
            Paint::Doubt,
            Pen::NONE,
        );

        let digit = |index: u8| {
            Rect::around(area.at(0.11 + f64::from(index + index / 4) * 0.05, 0.54), width * 0.015)
        };
        self.draw_rects(&(0..12).map(digit).collect::<Vec<_>>(), width, Paint::Line, Pen::NONE);

        let font =
            self.style.font(23.0, true, Paint::OnBlue).shrunk_to_fit(&figure.name, width * 0.82);
        self.draw_text(area.at(0.09, 0.79), &figure.name, font, Anchor::Start);
    }
}
