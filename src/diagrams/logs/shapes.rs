//! Lays out the table of logs in an area.

use std::mem::take;
use std::ops::RangeInclusive;

use faultline_picture::xywh;
use faultline_play::explain::names::words::cropped;
use faultline_sim::{NodeId, tr};

use super::{COLUMNS_MAX, Cell, LogTable, Logs, Row, ServerState, shortfall_label};
use crate::{Point, Rect};
use faultline_picture::{Anchor, Paint, text_metrics};

/// The least width of an area with large cells.
const LARGE_TABLE_WIDTH: f64 = 470.0;
/// The least height of a cell that shows its term above its write. A lower one shows the term only by its tint.
const CELL_HEIGHT_FOR_TERMS: f64 = 28.0;

const COLUMN_PITCH_MAX: f64 = 58.0;
/// The pitch of a column that has given its room to the writes in later ones.
const NARROW_COLUMN_PITCH: f64 = 10.0;
const WRITE_CHARS_MAX: usize = 7;
const WRITE_PADDING: f64 = 5.0;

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

/// Returns the area that the entries cover in a table of this size.
pub fn entries_area(logs: &Logs, (width, height): (f64, f64)) -> Rect {
    let painter = Painter::new(logs, width, height);
    let discards = logs.table.rows.iter().filter(|row| row.discarded.is_some()).count();
    let last_row = (logs.table.rows.len() + discards).saturating_sub(1);
    let last_top = painter.rows_top + painter.row_pitch * last_row as f64;

    let last = painter.cell_area(logs.table.columns.len().saturating_sub(1), last_top);
    painter.cell_area(0, painter.rows_top).union(&last)
}

/// Returns the index of a column, or the range of a fold.
pub fn column_label(indices: &RangeInclusive<u64>) -> String {
    let (first, last) = indices.clone().into_inner();
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}

/// Returns the pitch of each column. Every write must fit, so if `width` is too small, the oldest columns become narrow.
/// The first difference and the newest column never do.
fn column_pitches(table: &LogTable, width: f64, gap: f64, write_size: f64) -> Vec<f64> {
    let discarded = table.rows.iter().flat_map(|row| &row.discarded).flat_map(|it| &it.cells);
    let cells = table.rows.iter().flat_map(|row| &row.cells).chain(discarded);
    let widths =
        cells.filter_map(write_label).map(|it| text_metrics::width(&it, write_size, false));
    let needed = widths.fold(0.0, f64::max) + WRITE_PADDING + gap;
    let usual = (width / COLUMNS_MAX as f64).min(COLUMN_PITCH_MAX);

    let mut pitches = vec![usual.max(needed); table.columns.len()];
    for column in 0..pitches.len().saturating_sub(1) {
        let is_too_wide = pitches.iter().sum::<f64>() > width + gap;
        if is_too_wide && table.first_difference != Some(column) {
            pitches[column] = NARROW_COLUMN_PITCH;
        }
    }
    pitches
}

fn write_label(cell: &Cell) -> Option<String> {
    cell.text.as_ref().map(|text| cropped(text, WRITE_CHARS_MAX))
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
    column_pitches: Vec<f64>,
    column_gap: f64,
    write_size: f64,
    row_pitch: f64,
    /// The terms in the table, in order. Their tints alternate.
    terms: Vec<u64>,
}

impl Painter<'_> {
    fn new(logs: &Logs, width: f64, height: f64) -> Painter<'_> {
        let is_large = width >= LARGE_TABLE_WIDTH;
        let (heading, name_width, row_pitch_max) =
            if is_large { (62.0, 58.0, 60.0) } else { (36.0, 42.0, 38.0) };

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

        let column_gap = if is_large { 6.0 } else { 3.0 };
        let write_size = if is_large { 15.0 } else { SMALL_TEXT };
        let column_pitches =
            column_pitches(&logs.table, width - name_width, column_gap, write_size);
        let rows_top = top + heading;
        Painter {
            logs,
            shapes: Vec::new(),
            is_large,
            width,
            top,
            rows_top,
            name_width,
            column_pitches,
            column_gap,
            write_size,
            row_pitch,
            terms,
        }
    }

    fn pick(&self, large: f64, small: f64) -> f64 {
        if self.is_large { large } else { small }
    }

    fn cell_area(&self, column: usize, top: f64) -> Rect {
        let left = self.name_width + self.column_pitches.iter().take(column).sum::<f64>();
        let width = self.column_pitches.get(column).map_or(0.0, |pitch| pitch - self.column_gap);
        xywh(left, top, width, self.row_pitch * self.pick(0.8, 0.86))
    }

    fn is_narrow(&self, column: usize) -> bool {
        self.column_pitches[column] <= NARROW_COLUMN_PITCH
    }

    fn shows_terms(&self) -> bool {
        self.cell_area(0, 0.0).height() >= CELL_HEIGHT_FOR_TERMS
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
        let legends = if self.shows_terms() {
            [
                tr!("Top number: the term. Dashed: not known to be committed."),
                tr!("Top: term. Dashed: commit not known."),
            ]
        } else {
            [
                tr!("Shade: term. Dashed: not known to be committed."),
                tr!("Shade: term. Dashed: commit not known."),
            ]
        };
        let fits = |text: &&str| text_metrics::width(text, size, false) <= self.width - x;
        if let Some(legend) = legends.into_iter().find(fits) {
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
            if self.is_narrow(column) {
                continue;
            }

            let label = column_label(indices);
            let is_fold = indices.start() < indices.end();
            let fits =
                text_metrics::width(&label, size, false) <= self.column_pitches[column] + 4.0;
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
            self.write_cell(cell, column, top, ink);
        }
    }

    /// Returns which of the two tints a cell has, or `None` if it has no single term.
    fn has_strong_tint(&self, cell: &Cell) -> Option<bool> {
        let rank = self.terms.binary_search(&cell.term?).ok()?;
        Some((self.terms[0] + rank as u64).is_multiple_of(2))
    }

    fn write_cell(&mut self, cell: &Cell, column: usize, top: f64, ink: Paint) {
        if self.is_narrow(column) {
            return;
        }

        let area = self.cell_area(column, top);
        let centre = area.centre();
        let style = (self.pick(13.0, SMALL_TEXT), true);
        let (Some(term), Some(text)) = (cell.term, write_label(cell)) else {
            return self.write(centre.moved(0.0, -3.0), style, Anchor::Middle, ink, FOLD);
        };

        let mut at = centre.moved(0.0, self.write_size * BASELINE_DROP);
        if self.shows_terms() {
            let offset = area.height() * 0.2;
            self.write(centre.moved(0.0, -offset), style, Anchor::Middle, ink, term.to_string());
            at.y += offset + 1.0;
        }
        if !text.is_empty() {
            self.shapes.push(Shape::Command { at, size: self.write_size, paint: ink, text });
        }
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
            self.write_cell(cell, column, top, Paint::Ink);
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
        let x = self.cell_area(column, 0.0).left - self.column_gap / 2.0;
        let from = Point { x, y: self.rows_top - self.pick(26.0, 16.0) };
        let to = Point { x, y: bottom - self.row_pitch * 0.14 };
        self.shapes.push(Shape::Line { from, to, paint: Paint::Soft });
    }
}
