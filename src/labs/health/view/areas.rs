//! The places of the objects in each layout.

use faultline_picture::{Rect, xywh};

pub struct Areas {
    pub users: Rect,
    /// The requests run along the top edge, and the answers along the bottom edge.
    pub lanes: Rect,
    pub balancer: Rect,
    pub gates: Rect,
    pub servers: Rect,
    pub database: Rect,
    pub operator: Rect,
    pub optional: Rect,
}

pub const WIDE: Areas = Areas {
    users: xywh(4.0, 222.0, 116.0, 150.0),
    lanes: xywh(132.0, 262.0, 310.0, 56.0),
    balancer: xywh(280.0, 110.0, 210.0, 258.0),
    gates: xywh(596.0, 24.0, 124.0, 504.0),
    servers: xywh(730.0, 24.0, 392.0, 504.0),
    database: xywh(1200.0, 170.0, 160.0, 190.0),
    operator: xywh(280.0, 460.0, 210.0, 68.0),
    optional: xywh(1180.0, 460.0, 190.0, 68.0),
};

pub const COMPACT: Areas = Areas {
    users: xywh(4.0, 134.0, 62.0, 90.0),
    lanes: xywh(76.0, 156.0, 128.0, 30.0),
    balancer: xywh(118.0, 76.0, 116.0, 130.0),
    gates: xywh(274.0, 18.0, 52.0, 295.0),
    servers: xywh(326.0, 18.0, 212.0, 295.0),
    database: xywh(570.0, 114.0, 60.0, 82.0),
    operator: xywh(118.0, 268.0, 116.0, 45.0),
    optional: xywh(556.0, 268.0, 80.0, 45.0),
};

pub const UPRIGHT: Areas = Areas {
    users: xywh(4.0, 38.0, 62.0, 66.0),
    lanes: xywh(78.0, 54.0, 236.0, 22.0),
    balancer: xywh(176.0, 4.0, 178.0, 88.0),
    gates: xywh(46.0, 132.0, 56.0, 254.0),
    servers: xywh(102.0, 132.0, 212.0, 254.0),
    database: xywh(306.0, 392.0, 46.0, 48.0),
    operator: xywh(4.0, 396.0, 92.0, 43.0),
    optional: xywh(102.0, 396.0, 92.0, 43.0),
};
