//! The places of the objects in each layout.

use faultline_picture::{Rect, xywh};

pub struct Areas {
    pub nodes: Rect,
    pub monitor: Rect,
    /// The curve of phi.
    pub plot: Rect,
    /// The learned gaps, on the same time axis as the curve.
    pub gaps: Rect,
    pub verdicts: Rect,
    pub users: Rect,
}

pub const WIDE: Areas = Areas {
    nodes: xywh(4.0, 8.0, 190.0, 458.0),
    monitor: xywh(250.0, 4.0, 1122.0, 525.0),
    plot: xywh(336.0, 84.0, 770.0, 210.0),
    gaps: xywh(336.0, 312.0, 770.0, 166.0),
    verdicts: xywh(1146.0, 24.0, 208.0, 486.0),
    users: xywh(10.0, 476.0, 220.0, 50.0),
};

pub const COMPACT: Areas = Areas {
    nodes: xywh(4.0, 6.0, 100.0, 272.0),
    monitor: xywh(128.0, 4.0, 508.0, 309.0),
    plot: xywh(182.0, 50.0, 310.0, 136.0),
    gaps: xywh(182.0, 196.0, 310.0, 80.0),
    verdicts: xywh(508.0, 14.0, 120.0, 290.0),
    users: xywh(6.0, 284.0, 110.0, 30.0),
};

pub const UPRIGHT: Areas = Areas {
    nodes: xywh(4.0, 6.0, 350.0, 54.0),
    monitor: xywh(4.0, 78.0, 350.0, 361.0),
    plot: xywh(58.0, 132.0, 280.0, 100.0),
    gaps: xywh(58.0, 238.0, 280.0, 54.0),
    verdicts: xywh(12.0, 324.0, 334.0, 108.0),
    users: xywh(250.0, 86.0, 98.0, 30.0),
};
