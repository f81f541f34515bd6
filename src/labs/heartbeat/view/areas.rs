//! The places of the objects in each layout.

use faultline_picture::{Rect, xywh};

pub struct Areas {
    pub nodes: Rect,
    pub monitor: Rect,
    pub traces: Rect,
    pub verdicts: Rect,
    pub store: Rect,
    /// The other monitors.
    pub peers: Rect,
    pub spare: Rect,
}

pub const WIDE: Areas = Areas {
    nodes: xywh(4.0, 76.0, 200.0, 366.0),
    monitor: xywh(270.0, 4.0, 840.0, 444.0),
    traces: xywh(294.0, 76.0, 540.0, 366.0),
    verdicts: xywh(856.0, 76.0, 244.0, 366.0),
    store: xywh(1140.0, 4.0, 232.0, 444.0),
    peers: xywh(270.0, 474.0, 540.0, 55.0),
    spare: xywh(1140.0, 474.0, 232.0, 55.0),
};

pub const COMPACT: Areas = Areas {
    nodes: xywh(4.0, 36.0, 102.0, 220.0),
    monitor: xywh(138.0, 4.0, 366.0, 255.0),
    traces: xywh(148.0, 36.0, 208.0, 220.0),
    verdicts: xywh(364.0, 36.0, 136.0, 220.0),
    store: xywh(514.0, 4.0, 122.0, 255.0),
    peers: xywh(138.0, 274.0, 290.0, 39.0),
    spare: xywh(514.0, 274.0, 122.0, 39.0),
};

pub const UPRIGHT: Areas = Areas {
    nodes: xywh(4.0, 50.0, 54.0, 324.0),
    monitor: xywh(82.0, 4.0, 196.0, 374.0),
    traces: xywh(90.0, 50.0, 148.0, 324.0),
    verdicts: xywh(243.0, 50.0, 32.0, 324.0),
    store: xywh(284.0, 4.0, 70.0, 374.0),
    peers: xywh(4.0, 396.0, 232.0, 43.0),
    spare: xywh(242.0, 396.0, 112.0, 43.0),
};
