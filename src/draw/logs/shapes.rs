//! Lays out the table of logs in an area.

use std::mem::take;
use std::ops::RangeInclusive;

use faultline_picture::xywh;
use faultline_play_core::explain::words::cropped;
use faultline_sim::{NodeId, tr};

use super::{COLUMNS_MAX, Cell, Logs, Row, ServerState, shortfall_label};
use crate::stage::{Anchor, Paint, text_metrics};
use crate::{Point, Rect};

/// The least width of an area whose cells show their writes, and the least height of such a cell.
const WIDTH_FOR_WRITES: f64 = 470.0;
const CELL_HEIGHT_FOR_WRITES: f64 = 33.0;

const SMALL_TEXT: f64 = 12.0;
/// The distance from the middle of a line to its baseline, as a share of the text's size.
const BASELINE_DROP: f64 = 0.35;
const FOLD: &str = "…";

/// A part of the table. Lengths are for the default text size, from the area's top left corner.
#[derive(Clone, Debug, PartialEq)]
#[expect(missing_docs, reason = "the fields are the geometry and the colours of each shape")]
pub enum Shape {
    /// A rounded box. If it has an edge, that is dashed.
    Cell { area: Rect, fill: Paint, edge: Option<Paint> },
    /// A text on a baseline.
    Text { at: Point, size: f64, is_bold: bool, anchor: Anchor, paint: Paint, text: String },
    /// The command in an entry, centred on a baseline. It is the protocol's data, so it stays English.
    Command { at: Point, size: f64, paint: Paint, text: String },
    /// A straight line.
    Line { from: Point, to: Point, paint: Paint },
    /// The sign of a leader.
    Crown { centre: Point },
}

/// Returns the shapes of the logs in an area of this size. The gap in the log of a `named` server is emphasized.
pub fn shapes(logs: &Logs, size: (f64, f64), named: &[NodeId]) -> Vec<Shape> {
    shapes_by_row(logs, size, named).concat()
}

/// Returns the [`shapes`] of the heading, of each server, and of the line at the first difference.
pub fn shapes_by_row(
    logs: &Logs,
    (width, height): (f64, f64),
    named: &[NodeId],
) -> Vec<Vec<Shape>> {
    let mut painter = Painter::new(logs, width, height);
    painter.draw_heading();
    let mut rows = vec![take(&mut painter.shapes)];

    let mut top = painter.rows_top;
    for (row, state) in logs.table.rows.iter().zip(&logs.states) {
        painter.draw_row(row, *state, top);
        painter.draw_gap(row, top, named.contains(&row.node));
        top += painter.row_pitch;

        if row.discarded.is_some() {
            painter.draw_discarded(row, top);
            top += painter.row_pitch;
        }
        rows.push(take(&mut painter.shapes));
    }

    painter.draw_first_difference(top);
    rows.push(painter.shapes);
    rows
}

/// Returns the index of a column, or the range of a fold.
pub fn column_label(indices: &RangeInclusive<u64>) -> String {
    let (first, last) = indices.clone().into_inner();
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}

struct Painter<'a> {
    logs: &'a Logs,
    shapes: Vec<Shape>,
    is_large: bool,
    width: f64,
    /// The top of the heading, and of the first row.
    top: f64,
    rows_top: f64,
    name_width: f64,
    column_pitch: f64,
    row_pitch: f64,
    /// The terms in the table, in order. Their tints alternate.
    terms: Vec<u64>,
}

impl Painter<'_> {
    fn new(logs: &Logs, width: f64, height: f64) -> Painter<'_> {
        let is_large = width >= WIDTH_FOR_WRITES;
        let (heading, name_width, row_pitch_max) =
            if is_large { (62.0, 58.0, 60.0) } else { (36.0, 42.0, 34.0) };

        // If there is room, a spare row keeps the others in place when entries are discarded.
        let rows = &logs.table.rows;
        let discards = rows.iter().filter(|row| row.discarded.is_some()).count();
        let has_spare_row = (height - heading) / (rows.len() + 1) as f64 >= 20.0;
        let row_count = (rows.len() + discards.max(has_spare_row.into())).max(1) as f64;
        let row_pitch = ((height - heading) / row_count).min(row_pitch_max);
        let top = ((height - heading - row_pitch_max * (rows.len() + 2) as f64) / 2.0).max(0.0);

        let mut terms: Vec<u64> =
            rows.iter().flat_map(|it| &it.cells).filter_map(|it| it.term).collect();
        terms.sort_unstable();
        terms.dedup();

        let column_pitch = ((width - name_width) / COLUMNS_MAX as f64).min(58.0);
        let rows_top = top + heading;
        Painter {
            logs,
            shapes: Vec::new(),
            is_large,
            width,
            top,
            rows_top,
            name_width,
            column_pitch,
            row_pitch,
            terms,
        }
    }

    fn pick(&self, large: f64, small: f64) -> f64 {
        if self.is_large { large } else { small }
    }

    fn cell_area(&self, column: usize, top: f64) -> Rect {
        let left = self.name_width + self.column_pitch * column as f64;
        let width = self.column_pitch - self.pick(6.0, 3.0);
        xywh(left, top, width, self.row_pitch * self.pick(0.8, 0.86))
    }

    /// Adds a text whose middle is at the height of `at`.
    fn write(
        &mut self,
        at: Point,
        (size, is_bold): (f64, bool),
        anchor: Anchor,
        paint: Paint,
        text: impl Into<String>,
    ) {
        let at = at.moved(0.0, size * BASELINE_DROP);
        self.shapes.push(Shape::Text { at, size, is_bold, anchor, paint, text: text.into() });
    }

    fn draw_heading(&mut self) {
        let y = self.top + 9.0;
        let title_size = self.pick(16.0, 13.0);
        let title = tr!("Logs");
        self.write(Point { x: 0.0, y }, (title_size, true), Anchor::Start, Paint::Ink, title);

        let size = self.pick(14.0, SMALL_TEXT);
        let x = self.name_width.max(text_metrics::width(title, title_size, true) + 8.0);
        let legends = [
            tr!("Large number: the term. Dashed: not known to be committed."),
            tr!("Number: term. Dashed: not known to be committed."),
            tr!("Number: term. Dashed: uncommitted."),
        ];
        let fits = |text: &&str| text_metrics::width(text, size, false) <= self.width - x;
        if let Some(legend) = legends.into_iter().skip(usize::from(!self.is_large)).find(fits) {
            self.write(Point { x, y }, (size, false), Anchor::Start, Paint::Soft, legend);
        }

        let y = self.rows_top - self.pick(15.0, 9.0);
        let size = self.pick(13.0, SMALL_TEXT);
        self.write(
            Point { x: 0.0, y },
            (size, false),
            Anchor::Start,
            Paint::Soft,
            tr!("position in a log" => "Index"),
        );
        for (column, indices) in self.logs.table.columns.iter().enumerate() {
            let label = column_label(indices);
            let is_fold = indices.start() < indices.end();
            let fits = text_metrics::width(&label, size, false) <= self.column_pitch + 4.0;
            let label = if is_fold && !fits { FOLD.into() } else { label };

            let differs = self.logs.table.first_difference == Some(column);
            let paint = if differs { Paint::Ink } else { Paint::Soft };
            let x = self.cell_area(column, 0.0).centre().x;
            self.write(Point { x, y }, (size, differs), Anchor::Middle, paint, label);
        }
    }

    fn draw_row(&mut self, row: &Row, state: ServerState, top: f64) {
        let y = self.cell_area(0, top).centre().y;
        let paint = match state {
            ServerState::Leader => Paint::Blue,
            ServerState::Down => Paint::BadInk,
            ServerState::Other => Paint::Ink,
        };
        let size = self.pick(16.0, 13.0);
        self.write(Point { x: 0.0, y }, (size, true), Anchor::Start, paint, row.node.to_string());
        if state == ServerState::Leader {
            self.shapes.push(Shape::Crown { centre: Point { x: self.pick(34.0, 28.0), y } });
        }

        for (column, cell) in row.cells.iter().enumerate() {
            let (tint, ink) = match self.has_strong_tint(cell) {
                _ if state == ServerState::Down => (Paint::Sunken, Paint::Soft),
                None => (Paint::Sunken, Paint::Soft),
                Some(true) if cell.is_committed => (Paint::Special, Paint::Ink),
                Some(_) => (Paint::PaleBlue, Paint::Blue),
            };

            let area = self.cell_area(column, top);
            self.shapes.push(if cell.is_committed {
                Shape::Cell { area, fill: tint, edge: None }
            } else {
                Shape::Cell { area, fill: Paint::Surface, edge: Some(ink) }
            });
            self.write_cell(cell, area, ink);
        }
    }

    /// Returns which of the two tints a cell has, or `None` if it has no single term.
    fn has_strong_tint(&self, cell: &Cell) -> Option<bool> {
        let rank = self.terms.binary_search(&cell.term?).ok()?;
        Some((self.terms[0] + rank as u64).is_multiple_of(2))
    }

    fn write_cell(&mut self, cell: &Cell, area: Rect, ink: Paint) {
        let centre = area.centre();
        let style = (self.pick(16.0, 13.0), true);
        let (Some(term), Some(text)) = (cell.term, &cell.text) else {
            return self.write(centre.moved(0.0, -3.0), style, Anchor::Middle, ink, FOLD);
        };
        if !self.is_large || area.height() < CELL_HEIGHT_FOR_WRITES {
            return self.write(centre, style, Anchor::Middle, ink, term.to_string());
        }

        let offset = area.height() * 0.2;
        self.write(centre.moved(0.0, -offset), style, Anchor::Middle, ink, term.to_string());
        let text = cropped(text, (area.width() / 7.0) as usize);
        let at = centre.moved(0.0, offset + 1.0 + SMALL_TEXT * BASELINE_DROP);
        self.shapes.push(Shape::Command { at, size: SMALL_TEXT, paint: ink, text });
    }

    /// Marks the columns that a log lacks, if the label fits.
    fn draw_gap(&mut self, row: &Row, top: f64, is_named: bool) {
        let columns = &self.logs.table.columns;
        let end = columns.iter().rposition(|it| *it.start() <= row.length + row.shortfall);
        let Some(end) = end.filter(|end| row.shortfall > 0 && *end >= row.cells.len()) else {
            return;
        };

        let left = self.cell_area(row.cells.len(), top).left + 2.0;
        let area = Rect { left, ..self.cell_area(end, top) };
        let size = self.pick(14.0, SMALL_TEXT);
        let room =
            |text: &String| (area.width() - text_metrics::width(text, size, true)) / 2.0 - 8.0;
        let labels = [shortfall_label(row.shortfall), tr!("{count} short", count = row.shortfall)];
        let Some(label) = labels.into_iter().find(|it| room(it) >= 6.0) else { return };

        let (ink, paint) =
            if is_named { (Paint::DoubtInk, Paint::DoubtLine) } else { (Paint::Soft, Paint::Line) };
        let y = area.centre().y;
        for (x, inward) in [(area.left, room(&label)), (area.right, -room(&label))] {
            let end = Point { x, y };
            self.shapes.push(Shape::Line {
                from: end.moved(0.0, -5.0),
                to: end.moved(0.0, 5.0),
                paint,
            });
            self.shapes.push(Shape::Line { from: end, to: end.moved(inward, 0.0), paint });
        }
        self.write(area.centre(), (size, is_named), Anchor::Middle, ink, label);
    }

    fn draw_discarded(&mut self, row: &Row, top: f64) {
        let Some(discarded) = &row.discarded else { return };
        for (column, cell) in (discarded.column..).zip(&discarded.cells) {
            let area = self.cell_area(column, top);
            self.shapes.push(Shape::Cell { area, fill: Paint::PaleBad, edge: Some(Paint::Bad) });
            let from = Point { x: area.left + 3.0, y: area.bottom - 3.0 };
            let to = Point { x: area.right - 3.0, y: area.top + 3.0 };
            self.shapes.push(Shape::Line { from, to, paint: Paint::Bad });
            self.write_cell(cell, area, Paint::Ink);
        }

        let label = tr!("Discarded by {node}", node = row.node);
        let style = (self.pick(14.0, SMALL_TEXT), true);
        let before = self.cell_area(discarded.column, top);
        let after = self.cell_area(discarded.column + discarded.cells.len(), top);
        let width = text_metrics::width(&label, style.0, true);
        let y = after.centre().y;
        if after.left + width + 2.0 <= self.width {
            self.write(
                Point { x: after.left + 2.0, y },
                style,
                Anchor::Start,
                Paint::BadInk,
                label,
            );
        } else if width + 10.0 <= before.left {
            self.write(
                Point { x: before.left - 10.0, y },
                style,
                Anchor::End,
                Paint::BadInk,
                label,
            );
        }
    }

    fn draw_first_difference(&mut self, bottom: f64) {
        let Some(column) = self.logs.table.first_difference else { return };
        let x = self.cell_area(column, 0.0).left - self.pick(3.0, 1.5);
        let from = Point { x, y: self.rows_top - self.pick(26.0, 16.0) };
        let to = Point { x, y: bottom - self.row_pitch * 0.14 };
        self.shapes.push(Shape::Line { from, to, paint: Paint::Soft });
    }
}
