//! Values in columns and rows: the bits of a word, or disks with their blocks.

use crate::Rect;
use faultline_sim::stage::{Column, Grid, GridRow, Key, Size, Tone, Touch};

use super::layout::{BELOW, Sheet, stack};
use super::letters;
use super::mark::{Block, Box, Ink, Paint, Target};
use super::parts::{boxed, pressed};

/// Between the words before a row and its cells.
const BESIDE: f64 = 10.0;

/// Between two rows: a finger can tell them apart where the picture is drawn at its smallest, too.
const APART: f64 = 11.5;

/// The sizes that all pieces of a grid have in common. A grid that is too wide stands in several pieces, one below
/// the other.
struct Measures {
    /// The words before the rows.
    text: f64,
    /// The words behind them.
    note: f64,
    /// A cell.
    cell: (f64, f64),
    /// A column, with what is between it and the next one.
    column: f64,
    gap: f64,
    /// The heads and notes of the columns.
    head: f64,
    framed: bool,
}

impl Measures {
    fn new(sheet: &Sheet<'_>, grid: &Grid) -> Measures {
        let widest = |words: &mut dyn Iterator<Item = f64>| words.fold(0.0, f64::max);
        let bold = |text: &str| letters::width(text, 13.0, true);
        let cells = grid.rows.iter().flat_map(|row| &row.cells);
        let values = widest(&mut cells.map(|cell| bold(&cell.value)));
        let high = (sheet.grain.dot * 1.4).clamp(24.0, 34.0);
        let wide = if values == 0.0 { high } else { (values + 12.0).max(high) };
        let framed = grid.columns.iter().any(|column| column.framed);
        let heads = widest(&mut grid.columns.iter().map(|it| bold(&it.head).max(bold(&it.note))));
        let (column, gap) = match framed {
            true => (wide.max(heads) + 16.0, 10.0),
            false => (wide.max(heads), 5.0),
        };
        let has = |part: fn(&Column) -> &String| grid.columns.iter().any(|it| !part(it).is_empty());
        let lines = [has(|it| &it.head), has(|it| &it.note)].into_iter().filter(|has| *has);
        let text = widest(&mut grid.rows.iter().map(|row| bold(&row.text)));
        let note = |row: &GridRow| bold(&row.note) + if row.sign.is_some() { 24.0 } else { 0.0 };
        Measures {
            text: if text > 0.0 { text + BESIDE } else { 0.0 },
            note: widest(&mut grid.rows.iter().map(note)),
            cell: (wide, high),
            column,
            gap,
            head: 17.0 * lines.count() as f64 + if framed { 12.0 } else { 3.0 },
            framed,
        }
    }

    /// Where a column begins.
    fn x(&self, column: usize) -> f64 {
        self.text + column as f64 * (self.column + self.gap)
    }

    /// Where a row begins.
    fn y(&self, row: usize) -> f64 {
        self.head + row as f64 * (self.cell.1 + APART)
    }
}

impl Sheet<'_> {
    pub fn grid(&self, key: Key, grid: &Grid, room: f64) -> Block {
        let sizes = Measures::new(self, grid);
        let fit = (room - sizes.text + sizes.gap) / (sizes.column + sizes.gap);
        let fit = (fit as usize).max(1);
        let all = grid.columns.len();
        // As many in each piece, so that none has one column alone.
        let across = all.div_ceil(all.div_ceil(fit).max(1)).max(1);
        let mut pieces = Vec::new();
        for from in (0..all).step_by(across) {
            pieces.push(self.piece(key, grid, &sizes, from..all.min(from + across), room));
        }
        stack(pieces, BELOW)
    }

    /// Some of the columns, with the words of all rows.
    fn piece(
        &self,
        key: Key,
        grid: &Grid,
        sizes: &Measures,
        columns: std::ops::Range<usize>,
        room: f64,
    ) -> Block {
        let (wide, high) = sizes.cell;
        let cells_end = sizes.x(columns.len()) - sizes.gap;
        let foot = if sizes.framed { 10.0 } else { 3.0 };
        let mut piece = Block::sized(cells_end, sizes.y(grid.rows.len()) - APART + foot);
        // What a click on them does, behind that of the cells.
        for (place, column) in grid.columns[columns.clone()].iter().enumerate() {
            self.column_of(&mut piece, column, sizes, sizes.x(place));
        }
        let notes = sizes.note > 0.0 && cells_end + 2.0 * BESIDE + sizes.note <= room;
        for (place, row) in grid.rows.iter().enumerate() {
            let y = sizes.y(place);
            if row.lit {
                let left = (sizes.text - 6.0).max(0.0);
                let mut band = Box::new(cells_end - left + 4.0, high + 7.0, Paint::Lit, Paint::Ink);
                band.round = 8.0;
                piece.mark(key, left, y - 3.5, Ink::Box(band));
            }
            let text = self.words(key, &row.text, Size::Small, Tone::Plain, true, f64::MAX);
            piece.put(text, 0.0, y + (high - 17.0) / 2.0);
            for (column, cell) in row.cells[columns.clone()].iter().enumerate() {
                let x = sizes.x(column) + (sizes.column - wide) / 2.0;
                let head = &grid.columns[columns.start + column].head;
                let words = format!("{} {head}", row.does);
                self.cell(&mut piece, cell, (x, y), (wide, high), Paint::Special, words);
            }
            if !notes {
                continue;
            }
            let mut x = cells_end + 2.0 * BESIDE;
            if let Some(sign) = row.sign {
                piece.mark(key, x, y + (high - 18.0) / 2.0, Ink::Sign { size: 18.0, sign });
                x += 24.0;
            }
            let note = self.words(key, &row.note, Size::Small, Tone::Plain, true, f64::MAX);
            piece.put(note, x, y + (high - 17.0) / 2.0);
            piece.width = cells_end + 2.0 * BESIDE + sizes.note;
        }
        piece
    }

    /// The head of a column, its frame, and what a click on the head does.
    fn column_of(&self, piece: &mut Block, column: &Column, sizes: &Measures, x: f64) {
        let (key, high) = (column.key, piece.height);
        if sizes.framed {
            let has_edge = column.tone != Tone::Pending;
            if has_edge && matches!(column.touch, Some((Touch::Do(_), _))) {
                piece.mark(key, x, 3.0, Ink::Box(pressed(sizes.column, high - 3.0, 10.0)));
            }
            let frame = boxed(sizes.column, high - 3.0, 10.0, column.tone);
            piece.mark(key, x, 0.0, Ink::Box(frame));
        }
        let small = if sizes.framed { Tone::Plain } else { Tone::Quiet };
        let mut y = if sizes.framed { 5.0 } else { 0.0 };
        for (text, tone) in [(&column.head, small), (&column.note, column.tone)] {
            let words = self.words(key, text, Size::Small, tone, sizes.framed, f64::MAX);
            let left = x + (sizes.column - words.width) / 2.0;
            piece.put(words, left, y);
            y += 17.0;
        }
        if let Some((touch, words)) = &column.touch {
            let (right, bottom) = (x + sizes.column, (sizes.head - 6.0).max(24.0));
            let area = Rect { left: x, top: 0.0, right, bottom };
            piece.touches.push(Target::new(key, area, touch, words.clone()));
        }
    }
}
