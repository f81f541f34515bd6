//! The places of the objects in each layout.

use faultline_picture::{Rect, xywh};

pub struct Areas {
    pub members: Rect,
    pub caption: Rect,
    pub counts: Rect,
    pub users: Rect,
}

pub const WIDE: Areas = Areas {
    members: xywh(4.0, 4.0, 1070.0, 528.0),
    caption: xywh(1104.0, 34.0, 268.0, 110.0),
    counts: xywh(1104.0, 156.0, 268.0, 294.0),
    users: xywh(1116.0, 474.0, 250.0, 50.0),
};

pub const COMPACT: Areas = Areas {
    members: xywh(4.0, 4.0, 474.0, 312.0),
    caption: xywh(490.0, 20.0, 146.0, 100.0),
    counts: xywh(490.0, 124.0, 146.0, 150.0),
    users: xywh(496.0, 284.0, 140.0, 30.0),
};

pub const UPRIGHT: Areas = Areas {
    members: xywh(4.0, 44.0, 350.0, 350.0),
    caption: xywh(4.0, 17.0, 350.0, 24.0),
    counts: xywh(4.0, 400.0, 246.0, 42.0),
    users: xywh(256.0, 406.0, 98.0, 30.0),
};
