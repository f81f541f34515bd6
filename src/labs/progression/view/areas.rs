//! Where each object is in the three layouts.

use faultline_picture::{Point, Rect, xy, xywh};

pub struct Areas {
    /// The size of icons and lines, relative to the wide layout.
    pub scale: f64,
    /// The start of a title's baseline, relative to its card.
    pub title: Point,
    pub service: Rect,
    pub pipe: Rect,
    pub leak: Point,
    /// The x coordinate at which the pipe shuts.
    pub valve: f64,
    pub tank: Rect,
    pub rates: Rect,
    pub website: Rect,
    pub threads: Rect,
    pub spare: Rect,
    /// The people who order, and those who only browse.
    pub groups: [Rect; 2],
    /// The labels of fault, error and failure.
    pub terms: [Rect; 3],
}

pub const WIDE: Areas = Areas {
    scale: 1.0,
    title: xy(24.0, 37.0),
    service: xywh(1.0, 4.0, 715.0, 444.0),
    pipe: xywh(2.0, 62.0, 784.0, 68.0),
    leak: xy(228.0, 144.0),
    valve: 588.0,
    tank: xywh(372.0, 214.0, 316.0, 212.0),
    rates: xywh(25.0, 222.0, 280.0, 196.0),
    website: xywh(786.0, 4.0, 176.0, 356.0),
    threads: xywh(810.0, 102.0, 128.0, 238.0),
    spare: xywh(786.0, 382.0, 176.0, 66.0),
    groups: [xywh(1004.0, 4.0, 371.0, 214.0), xywh(1004.0, 234.0, 371.0, 214.0)],
    terms: [
        xywh(25.0, 462.0, 320.0, 58.0),
        xywh(372.0, 462.0, 316.0, 58.0),
        xywh(1028.0, 462.0, 320.0, 58.0),
    ],
};

pub const COMPACT: Areas = Areas {
    scale: 0.5,
    title: xy(12.0, 23.0),
    service: xywh(4.0, 4.0, 316.0, 258.0),
    pipe: xywh(4.0, 38.0, 326.0, 38.0),
    leak: xy(76.0, 84.0),
    valve: 286.0,
    tank: xywh(156.0, 130.0, 154.0, 122.0),
    rates: xywh(16.0, 130.0, 126.0, 118.0),
    website: xywh(330.0, 4.0, 118.0, 194.0),
    threads: xywh(342.0, 70.0, 94.0, 120.0),
    spare: xywh(330.0, 208.0, 118.0, 54.0),
    groups: [xywh(464.0, 4.0, 172.0, 125.0), xywh(464.0, 137.0, 172.0, 125.0)],
    terms: [
        xywh(16.0, 270.0, 160.0, 40.0),
        xywh(186.0, 270.0, 200.0, 40.0),
        xywh(474.0, 270.0, 162.0, 40.0),
    ],
};

pub const UPRIGHT: Areas = Areas {
    scale: 0.52,
    title: xy(16.0, 22.0),
    service: xywh(1.0, 1.0, 356.0, 211.0),
    pipe: xywh(2.0, 34.0, 354.0, 36.0),
    leak: xy(90.0, 78.0),
    valve: 305.0,
    tank: xywh(172.0, 106.0, 172.0, 96.0),
    rates: xywh(17.0, 179.0, 150.0, 18.0),
    website: xywh(1.0, 250.0, 356.0, 68.0),
    threads: xywh(12.0, 280.0, 334.0, 30.0),
    spare: xywh(1.0, 219.0, 200.0, 24.0),
    groups: [xywh(1.0, 358.0, 175.0, 87.0), xywh(182.0, 358.0, 175.0, 87.0)],
    terms: [
        xywh(17.0, 112.0, 156.0, 44.0),
        xywh(172.0, 106.0, 172.0, 96.0),
        xywh(17.0, 325.0, 274.0, 28.0),
    ],
};
