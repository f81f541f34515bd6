//! Draws rows of small items: value cells, coins and people.

use faultline_sim::stage::{Cell, Cells, Coins, Emblem, Key, People, Sign, Tone};

use crate::Rect;
use crate::canvas::{Canvas, Pen};
use crate::glyphs::{self, Glyph};
use crate::mark::Anchor;
use crate::palette::{Paint, palette};
use crate::released::frame::{Align, Frame, Tiles};
use crate::style::Style;

impl<'a> Style<'a> {
    pub(super) fn cells_frame(self, cells: &'a Cells) -> Frame<'a> {
        let count = cells.cells.len();
        let side = self.scaled(match count {
            ..=2 => self.by_orientation(72.0, 52.0),
            3..=5 => self.by_orientation(50.0, 40.0),
            6..=10 => 36.0,
            _ => 22.0,
        });

        let side =
            side.max(if cells.cells.iter().any(|cell| cell.touch.is_some()) { 24.0 } else { 8.0 });
        let font = self.font(side * 0.3 / self.scale, true, Paint::Ink);
        let has_text = cells
            .cells
            .iter()
            .any(|cell| cell.value.len() > 2 || count <= 10 && !cell.value.is_empty());

        let side = if has_text { side.max(20.0) } else { side };
        let width = cells
            .cells
            .iter()
            .map(|cell| font.width(&cell.value) + side * 0.3)
            .fold(side, f64::max);

        let across = if cells.across == 0 { count } else { cells.across };
        let tiles =
            Tiles { count, cell_size: (width, side), gap: side * 0.12, preferred_columns: across };
        let grid = Frame::tiles(tiles, if count <= 5 { count } else { across.div_ceil(2).min(10) })
            .with_background(move |canvas, area| {
                for (index, cell) in cells.cells.iter().enumerate() {
                    canvas.draw_cell(
                        cell,
                        tiles.cell_area(area, index),
                        &format!("Change {}", cell.value),
                    );
                }
            });

        let text = Frame::text(&cells.text, self.label_font(Tone::Plain), Anchor::Start);
        Frame::column(
            vec![text.wrap_at(grid.width.ideal.max(self.scaled(220.0))), grid],
            self.scaled(8.0),
        )
        .with_align(Align::Start)
    }

    pub(super) fn coins_frame(self, coins: &'a Coins) -> Frame<'a> {
        let count = coins.ids.len() + coins.empty_slots as usize;
        let side = self.scaled(if count > 15 { 30.0 } else { self.by_orientation(52.0, 36.0) });
        let tiles = Tiles {
            count,
            cell_size: (side, side),
            gap: side * 0.16,
            preferred_columns: if count > 15 { 10 } else { self.by_orientation(5, 10) },
        };

        Frame::tiles(tiles, 3).with_background(move |canvas, area| {
            let colours = palette(coins.tone);
            let value = coins.value.to_string();
            let (fill, paint) = if coins.tone == Tone::Special {
                (colours.tint, colours.text)
            } else {
                (colours.solid, colours.on_solid)
            };

            let absent: Vec<Rect> =
                (coins.ids.len()..count).map(|index| tiles.cell_area(area, index)).collect();
            canvas.draw_rects(&absent, side, Paint::None, Pen::thin(Paint::Line).dashed(true));
            for (index, id) in coins.ids.iter().enumerate() {
                canvas.with_key(Key("coin", *id), |canvas| {
                    let at = tiles.cell_area(area, index).centre();
                    canvas.draw_disc(at, side / 2.0, fill, Pen::new(colours.line, 1.7));
                    if side >= 20.0 {
                        canvas.draw_text(
                            at,
                            &value,
                            self.font(17.0, true, paint).shrunk_to_fit(&value, side * 0.6),
                            Anchor::Middle,
                        );
                    }
                });
            }
        })
    }

    pub(super) fn people_frame(self, people: &'a People) -> Frame<'a> {
        let count = people.outcomes.len();
        let side = self.scaled(if people.outcomes.iter().all(Option::is_none) || count > 12 {
            self.by_orientation(30.0, 19.0)
        } else {
            self.by_orientation(52.0, 40.0)
        });

        let across = if self.is_upright { count } else { count.div_ceil(people.rows.max(1)) };
        let tiles = Tiles {
            count,
            cell_size: (side, side * self.by_orientation(1.25, 1.0)),
            gap: side * 0.1,
            preferred_columns: across,
        };

        Frame::tiles(tiles, self.by_orientation(across, 5)).with_background(move |canvas, area| {
            for (index, sign) in people.outcomes.iter().enumerate() {
                let at = tiles.cell_area(area, index).centre();
                let paint = match sign {
                    Some(Sign::Wrong) if count > 12 => Paint::Bad,
                    _ if people.is_unaffected => Paint::Line,
                    _ => Paint::Ink,
                };

                canvas.draw_glyph(at, side * 0.92, Glyph::Emblem(Emblem::Person), paint);
                if let Some(sign) = sign
                    && count <= 12
                {
                    canvas.draw_sign(at.moved(side * 0.3, side * 0.32), side * 0.46, *sign);
                }
            }
        })
    }
}

impl Canvas<'_> {
    /// Draws a cell. `label` is the accessible name of its click action.
    pub(super) fn draw_cell(&mut self, cell: &Cell, area: Rect, label: &str) {
        let colours = palette(cell.tone);
        let side = area.height();
        let (fill, pen, paint) = match cell.tone {
            Tone::Pending => (Paint::None, Pen::thin(Paint::Line).dashed(true), Paint::Soft),
            Tone::Gone => (Paint::PaleBad, Pen::thin(Paint::Bad).dashed(true), Paint::BadInk),
            Tone::Plain if cell.computed => (Paint::PaleBlue, Pen::thin(Paint::Blue), Paint::Blue),
            Tone::Plain => (Paint::Surface, Pen::thin(Paint::Line), Paint::Ink),
            Tone::Quiet => (Paint::Soft, Pen::NONE, Paint::OnBlue),
            _ => (colours.solid, Pen::NONE, colours.on_solid),
        };

        self.with_key(cell.key, |canvas| {
            canvas.add_part_bounds(area);
            canvas.draw_rect(area, if cell.computed { side } else { side * 0.24 }, fill, pen);
            let font = canvas
                .style
                .font(side * 0.44 / canvas.style.scale, true, paint)
                .shrunk_to_fit(&cell.value, area.width() - side * 0.25);

            match cell.sign {
                Some(sign) if cell.value.is_empty() => {
                    canvas.draw_glyph(area.centre(), side * 0.62, glyphs::sign_style(sign).0, paint)
                }
                sign => {
                    canvas.draw_text(area.centre(), &cell.value, font, Anchor::Middle);
                    sign.into_iter().for_each(|sign| {
                        canvas.draw_sign(
                            area.at(1.0, 0.0).moved(-3.0, 3.0),
                            (side * 0.4).clamp(12.0, 26.0),
                            sign,
                        )
                    });
                }
            }

            if let Some(touch) = &cell.touch {
                canvas.add_click_target(area, touch, label.into());
            }
        });
    }
}
