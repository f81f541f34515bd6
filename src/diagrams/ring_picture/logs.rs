//! The servers' logs, beside the ring.

use faultline_picture::{Emblem, Glyph, Key, Paint, Point, Rect, xywh};

use super::Painter;
use crate::logs::{Logs, PART_NAME, Shape, entries_area, shapes_by_row};
use crate::marks::{Font, Pen};

impl Painter<'_> {
    pub(super) fn draw_logs(&mut self) {
        let view = self.view;
        let Some(table) = view.ring.logs else { return };
        let logs = Logs::of(view.scene);
        let size = (table.width() / self.unit, table.height() / self.unit);

        let key = Key(PART_NAME, 0);
        self.picture.areas.push((key, table));
        if view.spotlight.is_some_and(|it| it.is_highlighted(key)) {
            let area = self.place(table, entries_area(&logs, size).inset(-3.0));
            self.marks.part(Key("logs glow", 0)).rect(
                area,
                9.0,
                Paint::Lit,
                Pen::new(Paint::DoubtLine, 1.5),
            );
        }

        let owners = logs.table.rows.iter().map(|row| row.node.number().into());
        let rows = shapes_by_row(&logs, size, view.lit_nodes());
        for (shapes, number) in rows.into_iter().zip([0].into_iter().chain(owners).chain([0])) {
            self.draw_row(table, shapes, number);
        }
    }

    fn draw_row(&mut self, table: Rect, shapes: Vec<Shape>, number: u64) {
        let unit = self.unit;
        let point = |at: Point| table.offset(at.x * unit, at.y * unit);
        let rest = Key(PART_NAME, number);

        // A cell's texts follow the cell.
        let mut cell: Option<(Key, Rect)> = None;
        for shape in shapes {
            let enclosing = |at: Point| {
                cell.filter(|(_, area)| area.overlaps(&Rect::around(at, 0.0))).map(|(key, _)| key)
            };
            match shape {
                Shape::Cell { area, fill, edge } => {
                    let name = match edge {
                        None => "solid entries",
                        Some(Paint::Bad) => "struck entries",
                        Some(_) => "dashed entries",
                    };
                    cell = Some((Key(name, number), area));

                    let area = self.place(table, area);
                    let edge = edge.map_or(Pen::NONE, |it| Pen::new(it, 1.5).dashed(true));
                    self.marks.part(Key(name, number)).rect(area, 7.0 * unit, fill, edge);
                }
                Shape::Command { at, size, paint, text } => {
                    let font = Font { bold: false, ..Font::bold(size * unit, paint) };
                    self.marks.part(enclosing(at).unwrap_or(rest)).text(point(at), text, font);
                }
                Shape::Text { at, size, is_bold, anchor, paint, text } => {
                    let key = enclosing(at).map_or(rest, |_| Key("terms", number));
                    let font = Font { bold: is_bold, anchor, ..Font::bold(size * unit, paint) };
                    self.marks.part(key).text(point(at), text, font);
                }
                Shape::Line { from, to, paint } => {
                    let marks = self.marks.part(enclosing(from).unwrap_or(rest));
                    marks.line(&[point(from), point(to)], Pen::new(paint, 1.5));
                }
                Shape::Crown { centre } => {
                    let crown = Glyph::Emblem(Emblem::Crown);
                    self.marks.part(rest).glyph(point(centre), 15.0 * unit, crown, Paint::Blue);
                }
            }
        }
    }

    /// Converts an area of the table, whose lengths are for the default text size.
    fn place(&self, table: Rect, area: Rect) -> Rect {
        let corner = table.offset(area.left * self.unit, area.top * self.unit);
        xywh(corner.x, corner.y, area.width() * self.unit, area.height() * self.unit)
    }
}
