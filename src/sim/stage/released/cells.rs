//! Parts that show stored values.

use super::{Part, PartKind};
use crate::stage::{ClickAction, Key, Sign, Tone};

/// A sequence of stored values, such as votes, bits, blocks or copies.
#[derive(Clone, Debug, PartialEq)]
pub struct Cells {
    /// The values, in reading order.
    pub cells: Vec<Cell>,
    /// Number of cells per row. Zero means as many as fit.
    pub across: usize,
    /// The caption above the cells.
    pub text: String,
}

/// One stored value in [`Cells`] or a [`Grid`].
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The cell's identity across frames.
    pub key: Key,
    /// The text in the cell, such as `7`. May be empty.
    pub value: String,
    /// Whether the value was computed from others. Such a cell is drawn round.
    pub computed: bool,
    /// The colour of the cell.
    pub tone: Tone,
    /// A badge on the cell's corner. If the cell has no value, the badge fills the cell.
    pub sign: Option<Sign>,
    /// The effect of a click on the cell, if it is clickable.
    pub touch: Option<ClickAction>,
}

/// Values in rows and columns, such as the bits of a word or each disk's block of each stripe.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Grid {
    /// The columns, from left to right.
    pub columns: Vec<Column>,
    /// The rows, from top to bottom.
    pub rows: Vec<GridRow>,
}

/// A column of a [`Grid`].
#[derive(Clone, Debug, PartialEq)]
pub struct Column {
    /// The column's identity. Use [`Key::node`] if it represents a node.
    pub key: Key,
    /// The heading: "Disk d1". A bare number is drawn small.
    pub head: String,
    /// The column's status, such as "died". May be empty.
    pub note: String,
    /// The colour of the column and its status.
    pub tone: Tone,
    /// Whether the column is drawn as a disk that encloses the column's values, to show that the values are lost if the
    /// disk is lost.
    pub framed: bool,
    /// The effect of a click on the heading, and its description: "Kill disk d1".
    pub touch: Option<(ClickAction, String)>,
}

/// A row of a [`Grid`].
#[derive(Clone, Debug, PartialEq)]
pub struct GridRow {
    /// The label before the row: "written".
    pub text: String,
    /// One cell for each column.
    pub cells: Vec<Cell>,
    /// The action that a click on one of the row's cells performs, such as "Flip bit". The column's heading is appended
    /// to this text.
    pub does: String,
    /// The label after the row. It is omitted if the picture has no space for it.
    pub note: String,
    /// A badge after the row, such as the result of a check.
    pub sign: Option<Sign>,
    /// Whether the row is highlighted as the one being worked on.
    pub lit: bool,
}

impl Grid {
    /// Returns the key by which a [`Wire`](super::Wire) refers to row number `row` of the grid whose key is `grid`.
    pub fn row_key(grid: Key, row: usize) -> Key {
        Key("row", (grid.1 << 8 | grid.0.len() as u64) << 16 | row as u64)
    }
}

impl Cell {
    /// Returns a square cell without a sign or an action.
    pub fn new(key: Key, value: impl Into<String>, tone: Tone) -> Cell {
        Cell { key, value: value.into(), computed: false, tone, sign: None, touch: None }
    }
}

impl Cells {
    /// Returns a row of cells as a part.
    pub fn part(key: Key, cells: Vec<Cell>) -> Part {
        Part::new(key, PartKind::Cells(Cells { cells, across: 0, text: String::new() }))
    }
}
