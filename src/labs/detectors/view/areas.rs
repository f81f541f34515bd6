//! The places of the objects in each layout.

use faultline_picture::{Rect, Sheet, xywh};

pub struct Areas {
    /// The nodes whose traces are not shown.
    pub others: Rect,
    pub node: Rect,
    pub trace: Rect,
    /// The widest band of a finished silence.
    pub earlier: Rect,
    /// The widest band of the present silence.
    pub current: Rect,
    pub monitor: Rect,
    pub rows: Rect,
    pub users: Rect,
}

pub const WIDE: Areas = Areas {
    others: xywh(1.0, 79.0, 122.0, 62.0),
    node: xywh(130.0, 82.0, 56.0, 56.0),
    trace: xywh(216.0, 74.0, 862.0, 54.0),
    earlier: xywh(358.0, 56.0, 270.0, 466.0),
    current: xywh(742.0, 56.0, 336.0, 466.0),
    monitor: xywh(1.0, 150.0, 1374.0, 380.0),
    rows: xywh(25.0, 199.0, 1326.0, 322.0),
    users: xywh(1112.0, 72.0, 240.0, 50.0),
};

pub const COMPACT: Areas = Areas {
    others: xywh(4.0, 26.0, 112.0, 54.0),
    node: xywh(120.0, 48.0, 32.0, 32.0),
    trace: xywh(176.0, 40.0, 354.0, 32.0),
    earlier: xywh(196.0, 30.0, 110.0, 280.0),
    current: xywh(356.0, 30.0, 174.0, 280.0),
    monitor: xywh(4.0, 84.0, 632.0, 229.0),
    rows: xywh(14.0, 110.0, 612.0, 200.0),
    users: xywh(542.0, 40.0, 94.0, 30.0),
};

pub const UPRIGHT: Areas = Areas {
    others: xywh(4.0, 6.0, 232.0, 28.0),
    node: xywh(6.0, 75.0, 30.0, 30.0),
    trace: xywh(58.0, 68.0, 284.0, 30.0),
    earlier: xywh(62.0, 64.0, 68.0, 372.0),
    current: xywh(196.0, 64.0, 146.0, 372.0),
    monitor: xywh(4.0, 108.0, 350.0, 331.0),
    rows: xywh(14.0, 134.0, 330.0, 301.0),
    users: xywh(256.0, 5.0, 98.0, 30.0),
};

impl Areas {
    /// Returns the row of the detector at this position.
    pub fn row(&self, index: usize) -> Rect {
        self.rows.cell(index, (1, 7), 0.0)
    }

    /// Returns the row of the column headings.
    pub fn headings(&self) -> Rect {
        self.rows.above(self.rows.top - self.monitor.top - 4.0)
    }

    /// Returns the boxes for a detector's name and for its details. On a phone, they are two lines.
    pub fn lines(&self, sheet: &Sheet, index: usize) -> [Rect; 2] {
        let row = self.row(index);
        if sheet.is_upright() { row.rows([1, 1], -4.0) } else { [row; 2] }
    }
}
