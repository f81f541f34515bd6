//! The places of the objects in each layout.

use faultline_picture::{Rect, Sheet, xywh};

/// The greatest number of rows that leaves room for a higher trace, and for notes in every layout.
const FEW_ROWS: usize = 2;

pub struct Areas {
    row_count: usize,
    /// The number of nodes and their heartbeat interval, if there is room for them and for the notes of the silences.
    pub caption: Option<Rect>,
    /// The height of the title and the note above a silence.
    pub title_height: f64,
    /// All nodes, if there are several.
    pub nodes: Rect,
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

const WIDE: Areas = Areas {
    row_count: 7,
    caption: Some(xywh(2.0, 2.0, 1372.0, 77.0)),
    title_height: 52.0,
    nodes: xywh(7.0, 79.0, 121.0, 62.0),
    node: xywh(130.0, 82.0, 56.0, 56.0),
    trace: xywh(216.0, 74.0, 862.0, 54.0),
    earlier: xywh(358.0, 56.0, 270.0, 466.0),
    current: xywh(742.0, 56.0, 336.0, 466.0),
    monitor: xywh(1.0, 150.0, 1374.0, 380.0),
    rows: xywh(25.0, 199.0, 1326.0, 322.0),
    users: xywh(1112.0, 72.0, 240.0, 50.0),
};

const COMPACT: Areas = Areas {
    row_count: 7,
    caption: None,
    title_height: 22.0,
    nodes: xywh(4.0, 26.0, 112.0, 54.0),
    node: xywh(120.0, 48.0, 32.0, 32.0),
    trace: xywh(176.0, 40.0, 354.0, 32.0),
    earlier: xywh(196.0, 30.0, 110.0, 280.0),
    current: xywh(356.0, 30.0, 174.0, 280.0),
    monitor: xywh(4.0, 84.0, 632.0, 229.0),
    rows: xywh(14.0, 110.0, 612.0, 200.0),
    users: xywh(542.0, 40.0, 94.0, 30.0),
};

const UPRIGHT: Areas = Areas {
    row_count: 7,
    caption: None,
    title_height: 22.0,
    nodes: xywh(4.0, 6.0, 232.0, 28.0),
    node: xywh(6.0, 75.0, 30.0, 30.0),
    trace: xywh(58.0, 68.0, 284.0, 30.0),
    earlier: xywh(62.0, 64.0, 68.0, 372.0),
    current: xywh(196.0, 64.0, 146.0, 372.0),
    monitor: xywh(4.0, 108.0, 350.0, 331.0),
    rows: xywh(14.0, 134.0, 330.0, 301.0),
    users: xywh(256.0, 5.0, 98.0, 30.0),
};

const WIDE_WITH_FEW_ROWS: Areas = Areas {
    caption: Some(xywh(2.0, 46.0, 250.0, 100.0)),
    nodes: xywh(7.0, 181.0, 121.0, 62.0),
    node: xywh(130.0, 184.0, 56.0, 56.0),
    trace: xywh(216.0, 123.0, 862.0, 120.0),
    earlier: xywh(358.0, 102.0, 270.0, 390.0),
    current: xywh(742.0, 102.0, 336.0, 390.0),
    monitor: xywh(1.0, 272.0, 1374.0, 228.0),
    rows: xywh(25.0, 321.0, 1326.0, 170.0),
    users: xywh(1112.0, 172.0, 240.0, 50.0),
    ..WIDE
};

const COMPACT_WITH_FEW_ROWS: Areas = Areas {
    caption: Some(xywh(4.0, 4.0, 158.0, 76.0)),
    title_height: 54.0,
    nodes: xywh(4.0, 88.0, 112.0, 54.0),
    node: xywh(120.0, 107.0, 32.0, 32.0),
    trace: xywh(176.0, 76.0, 354.0, 64.0),
    earlier: xywh(196.0, 64.0, 110.0, 246.0),
    current: xywh(356.0, 64.0, 174.0, 246.0),
    monitor: xywh(4.0, 154.0, 632.0, 159.0),
    rows: xywh(14.0, 180.0, 612.0, 130.0),
    users: xywh(542.0, 102.0, 94.0, 30.0),
    ..COMPACT
};

const UPRIGHT_WITH_FEW_ROWS: Areas = Areas {
    caption: Some(xywh(4.0, 4.0, 240.0, 54.0)),
    title_height: 54.0,
    nodes: xywh(4.0, 60.0, 232.0, 28.0),
    node: xywh(6.0, 181.0, 30.0, 30.0),
    trace: xywh(58.0, 156.0, 284.0, 54.0),
    earlier: xywh(62.0, 148.0, 68.0, 288.0),
    current: xywh(196.0, 148.0, 146.0, 288.0),
    monitor: xywh(4.0, 220.0, 350.0, 219.0),
    rows: xywh(14.0, 246.0, 330.0, 189.0),
    ..UPRIGHT
};

impl Areas {
    pub fn new(sheet: &Sheet, row_count: usize) -> Areas {
        let areas = if row_count <= FEW_ROWS {
            sheet.pick(WIDE_WITH_FEW_ROWS, COMPACT_WITH_FEW_ROWS, UPRIGHT_WITH_FEW_ROWS)
        } else {
            sheet.pick(WIDE, COMPACT, UPRIGHT)
        };
        Areas { row_count, ..areas }
    }

    /// Returns whether a row has room for a line of text below its bar.
    pub fn has_high_rows(&self) -> bool {
        self.row_count <= FEW_ROWS
    }

    /// Returns whether a row has room for a note below its bar, and no other text goes there.
    pub fn has_room_below_rows(&self) -> bool {
        self.row_count == FEW_ROWS + 1
    }

    /// Returns the area of the bars of the present silence.
    pub fn bars(&self) -> Rect {
        Rect { left: self.current.left, right: self.current.right + 6.0, ..self.rows }
    }

    /// Returns the row of the detector at this position.
    pub fn row(&self, index: usize) -> Rect {
        self.rows.cell(index, (1, self.row_count), 0.0)
    }

    /// Returns the row of the column headings.
    pub fn headings(&self) -> Rect {
        self.rows.above(self.rows.top - self.monitor.top - 4.0)
    }

    /// Returns the boxes for a detector's name and for its details. On a phone, they are two lines.
    pub fn lines(&self, sheet: &Sheet, index: usize) -> [Rect; 2] {
        let row = self.row(index);
        let lines = Rect::from_centre_size(row.centre(), row.width(), row.height().min(56.0));
        if sheet.is_upright() { lines.rows([1, 1], -4.0) } else { [row; 2] }
    }

    /// Returns the lane of a detector's bars, which is level with its details.
    pub fn lane(&self, sheet: &Sheet, index: usize) -> Rect {
        let [_, details] = self.lines(sheet, index);
        Rect::around(details.at(0.0, 0.5), sheet.pick(11.0, 8.0, 8.0))
    }
}
