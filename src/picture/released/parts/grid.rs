//! Values in columns and rows: the bits of a word with their checks, or disks with their blocks.

use std::ops::Range;

use faultline_sim::stage::{Column, Grid, GridRow, Key, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::mark::Anchor;
use crate::palette::{Paint, palette};
use crate::released::frame::Frame;
use crate::style::Style;
use crate::{Point, Rect};

/// The minimum distance between the centres of clickable cells, in CSS pixels.
const MIN_CELL_PITCH: f64 = 27.0;

/// The dimensions of a grid.
#[derive(Clone, Copy)]
struct GridDimensions {
    /// Whether the columns are drawn as disks.
    has_disk_columns: bool,
    /// The width of the labels to the left of the rows.
    left_label_width: f64,
    right_label_width: f64,
    /// The minimum width of a column.
    min_column_width: f64,
    /// The height of the space above the rows.
    header_height: f64,
    footer_height: f64,
}

/// Returns whether a row shows the result of checking the first row's values, as a parity check does. Such a row has a
/// result badge, and is drawn as a band of smaller cells.
fn is_check_row(row: &GridRow, is_framed: bool) -> bool {
    !is_framed && row.sign.is_some()
}

impl<'a> Style<'a> {
    /// Returns the grid, in several pieces if its columns do not fit side by side.
    pub(super) fn grid_frame(self, key: Key, grid: &'a Grid) -> Frame<'a> {
        let font = self.label_font(Tone::Plain);
        let is_framed = grid.columns.iter().any(|column| column.framed);
        let widest = |texts: &mut dyn Iterator<Item = &String>| {
            texts.map(|text| font.width(text)).fold(0.0, f64::max)
        };

        let smallest = self.font(0.0, true, Paint::Ink);
        let value = grid
            .rows
            .iter()
            .flat_map(|row| &row.cells)
            .map(|cell| smallest.width(&cell.value))
            .fold(0.0, f64::max);

        let heads =
            widest(&mut grid.columns.iter().flat_map(|column| [&column.head, &column.note]));
        let before = widest(&mut grid.rows.iter().map(|row| &row.text));
        let notes = widest(&mut grid.rows.iter().map(|row| &row.note));
        let has_signs = grid.rows.iter().any(|row| row.sign.is_some());

        let line = font.line_height();
        let dimensions = GridDimensions {
            has_disk_columns: is_framed,
            left_label_width: if before > 0.0 { before + self.scaled(14.0) } else { 0.0 },
            right_label_width: if has_signs { self.scaled(42.0).max(26.0) } else { 0.0 }
                + if self.is_upright || notes == 0.0 { 0.0 } else { notes + self.scaled(8.0) },
            min_column_width: if is_framed {
                (value + 22.0).max(heads + 6.0).max(44.0)
            } else {
                (value + 10.0).max(MIN_CELL_PITCH)
            },
            header_height: if is_framed { self.scaled(44.0) } else { line + self.scaled(10.0) },
            footer_height: if is_framed {
                self.scaled(30.0) + 2.0 * line
            } else {
                self.scaled(8.0)
            },
        };

        let count = grid.columns.len().max(1);
        let room = self.width * self.by_orientation(0.7, 1.0)
            - dimensions.left_label_width
            - dimensions.right_label_width;

        let across =
            count.div_ceil(count.div_ceil(((room / dimensions.min_column_width) as usize).max(1)));
        let piece = |from: usize| {
            self.grid_section_frame(
                key,
                grid,
                from..(from + across).min(grid.columns.len()),
                across,
                dimensions,
            )
        };

        Frame::column((0..count).step_by(across).map(piece).collect(), self.scaled(10.0))
    }

    fn grid_section_frame(
        self,
        key: Key,
        grid: &'a Grid,
        columns: Range<usize>,
        across: usize,
        dimensions: GridDimensions,
    ) -> Frame<'a> {
        let GridDimensions {
            has_disk_columns: is_framed,
            left_label_width: before,
            right_label_width: after,
            min_column_width: pitch,
            header_height: head,
            footer_height: foot,
        } = dimensions;

        let largest = self.scaled(if is_framed { 190.0 } else { 98.0 }).max(pitch);
        let weights: f64 = grid.rows.iter().map(|row| row_weight(row, is_framed)).sum();
        let least = self.scaled(44.0).max(MIN_CELL_PITCH) * weights;
        let most = (self.width * 0.7 / across as f64)
            .clamp(MIN_CELL_PITCH, self.scaled(if is_framed { 120.0 } else { 110.0 }))
            * weights;

        Frame::fixed(before + after + pitch * across as f64, head + least + foot)
            .with_min_ideal_width(
                before
                    + after
                    + (largest * 0.6).min(self.width * 0.5 / across as f64).max(pitch)
                        * across as f64,
            )
            .with_growth(6.0, (largest - pitch) * across as f64 * 0.55)
            .with_height_slack((most - least).max(0.0))
            .with_background(move |canvas, area| {
                canvas.draw_grid_section(key, grid, columns.clone(), across, area, dimensions)
            })
    }
}

/// Returns a row's relative height.
fn row_weight(row: &GridRow, is_framed: bool) -> f64 {
    if is_framed || is_check_row(row, is_framed) { 1.0 } else { 1.4 }
}

impl Canvas<'_> {
    /// Draws a column. A framed column is drawn as a disk with a caption below it. For any other column, only the
    /// heading is drawn.
    fn draw_column(&mut self, column: &Column, area: Rect, foot: f64) {
        let font = self.style.label_font(Tone::Plain);
        let note = self.style.note_font(column.tone);
        let line = font.line_height();
        let is_down = self.style.is_node_down(self.current_key);
        let caption = if column.framed {
            let gap = area.width() * 0.07;
            let drum = Rect {
                left: area.left + gap,
                right: area.right - gap,
                bottom: area.bottom - 2.0 * line - self.scaled(6.0),
                ..area
            };

            self.add_part_bounds(drum);
            self.draw_drum(drum, column.tone);
            let at = area.at(0.5, 1.0);
            self.draw_text(
                at.moved(0.0, -1.5 * line),
                &column.head,
                if is_down { font.with_paint(Paint::BadInk) } else { font },
                Anchor::Middle,
            );

            self.draw_text(
                at.moved(0.0, -0.5 * line),
                &column.note,
                if is_down { note.with_paint(Paint::BadInk) } else { note },
                Anchor::Middle,
            );
            Rect { top: area.bottom - foot + self.scaled(10.0), ..area }
        } else {
            self.draw_text(
                area.at(0.5, 0.0).moved(0.0, line * 0.75),
                &column.head,
                note,
                Anchor::Middle,
            );
            Rect { bottom: area.top + line.max(24.0), ..area }
        };

        if let Some((touch, words)) = &column.touch {
            self.add_click_target(caption, touch, words.clone());
        }
    }

    /// Draws some of a grid's columns in an area that has room for `across` columns.
    fn draw_grid_section(
        &mut self,
        key: Key,
        grid: &Grid,
        columns: Range<usize>,
        across: usize,
        area: Rect,
        dimensions: GridDimensions,
    ) {
        let GridDimensions { has_disk_columns: is_framed, footer_height: foot, .. } = dimensions;
        let weights: f64 = grid.rows.iter().map(|row| row_weight(row, is_framed)).sum();
        let cells = Rect {
            left: area.left + dimensions.left_label_width,
            top: area.top + dimensions.header_height,
            right: area.right - dimensions.right_label_width,
            bottom: area.bottom - foot,
        };

        let pitch = cells.width() / across as f64;
        for (index, column) in grid.columns[columns.clone()].iter().enumerate() {
            let left = cells.left + index as f64 * pitch;
            self.with_key(column.key, |canvas| {
                canvas.draw_column(column, Rect { left, right: left + pitch, ..area }, foot)
            });
        }

        let mut top = cells.top;
        for (index, row) in grid.rows.iter().enumerate() {
            let height = cells.height() * row_weight(row, is_framed) / weights;
            let strip =
                Rect::from_origin_size(cells.left, top, pitch * columns.len() as f64, height);
            self.with_key(Grid::row_key(key, index), |canvas| {
                canvas.draw_grid_row(grid, row, columns.clone(), strip, dimensions)
            });
            top += height;
        }

        for (index, _) in grid.columns[columns.clone()]
            .iter()
            .enumerate()
            .filter(|(_, it)| !it.framed && it.tone == Tone::Bad)
        {
            let outline = Rect::from_origin_size(
                cells.left + index as f64 * pitch,
                area.top,
                pitch,
                area.height(),
            );
            self.draw_rect(outline, pitch * 0.25, Paint::None, Pen::new(Paint::Bad, 1.8));
        }
    }

    fn draw_grid_row(
        &mut self,
        grid: &Grid,
        row: &GridRow,
        columns: Range<usize>,
        strip: Rect,
        dimensions: GridDimensions,
    ) {
        let pitch = strip.width() / columns.len().max(1) as f64;
        let is_band = is_check_row(row, dimensions.has_disk_columns);
        let font = self.style.label_font(Tone::Plain);
        let middle = strip.centre().y;
        let tone = match row.sign {
            Some(Sign::Seen) => Tone::Seen,
            Some(Sign::Right) => Tone::Good,
            Some(Sign::Wrong | Sign::Fault) => Tone::Bad,
            Some(Sign::Alert) => Tone::Doubt,
            _ => Tone::Plain,
        };

        self.add_part_bounds(Rect { right: strip.right + dimensions.right_label_width, ..strip });
        if is_band {
            let band = Rect::from_centre_size(strip.centre(), strip.width(), strip.height() * 0.78);
            self.draw_rect(
                band,
                band.height(),
                if row.lit { palette(tone).tint } else { Paint::Sunken },
                Pen::NONE,
            );
        }

        self.draw_text(
            Point { x: strip.left - dimensions.left_label_width, y: middle },
            &row.text,
            font,
            Anchor::Start,
        );

        for (index, cell) in row.cells[columns.clone()].iter().enumerate() {
            if cell.tone == Tone::Quiet && cell.value.is_empty() {
                continue;
            }

            let side = match (is_band, dimensions.has_disk_columns) {
                (true, _) => (strip.height() * 0.52).min(pitch * 0.8).max(17.0),
                (false, true) => (strip.height() * 0.62).min(pitch * 0.6).max(24.0),
                (false, false) => (strip.height() * 0.8).min(pitch * 0.84).max(24.0),
            };

            let needed =
                font.shrunk_to_fit(&cell.value, pitch * 0.6).width(&cell.value) + side * 0.5;
            let width = needed.clamp(
                side,
                (pitch * if dimensions.has_disk_columns { 0.78 } else { 0.92 }).max(side),
            );

            let at = Point { x: strip.left + (index as f64 + 0.5) * pitch, y: middle };
            self.draw_cell(
                cell,
                Rect::from_centre_size(at, width, side),
                &format!("{} {}", row.does, grid.columns[columns.start + index].head),
            );
        }

        if row.lit && !is_band {
            self.draw_rect(
                Rect::from_centre_size(strip.centre(), strip.width(), strip.height() * 0.92),
                self.scaled(20.0),
                Paint::None,
                Pen::new(Paint::Blue, 2.2),
            );
        }

        self.draw_row_result(row, Point { x: strip.right + self.scaled(10.0), y: middle }, tone);
    }

    /// Draws the badge and the note that follow a row, starting at `at`.
    fn draw_row_result(&mut self, row: &GridRow, mut at: Point, tone: Tone) {
        if let Some(sign) = row.sign {
            let size = self.scaled(26.0).max(16.0);
            self.draw_sign(at.moved(size / 2.0, 0.0), size, sign);
            at = at.moved(size + self.scaled(6.0), 0.0);
        }
        if !self.style.is_upright {
            self.draw_text(at, &row.note, self.style.label_font(tone), Anchor::Start);
        }
    }
}
