//! The heights of the lanes, in pixels at the default text size. The lanes shrink before the picture does.

use faultline_play::explain::faults::lanes::Lane;

use crate::number::decimal;

/// The height of a row of faults, and of a row of lamps.
pub const ROW_HEIGHT: f64 = 24.0;

/// How much of the lanes a window has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LaneRoom {
    /// Only the lamps, in one row.
    Lamps,
    /// One row for each lane, and no axis.
    Short,
    /// Several rows of faults, and the axis.
    Full,
}

impl LaneRoom {
    /// Returns the name in the style sheets.
    pub fn id(self) -> &'static str {
        match self {
            LaneRoom::Lamps => "lamps",
            LaneRoom::Short => "short",
            LaneRoom::Full => "full",
        }
    }
}

/// The arrangement of the lanes of all runs.
#[derive(Clone, Copy, PartialEq)]
pub struct LaneHeights {
    pub room: LaneRoom,
    pub run_count: usize,
    /// Whether errors are only a strip, and the actions have no markers.
    pub is_compact: bool,
    /// Whether each run has a lane of faults, and not only the first.
    pub has_own_faults: bool,
}

impl LaneHeights {
    /// Returns whether simultaneous faults share one row.
    pub fn has_one_fault_row(self) -> bool {
        self.has_own_faults || self.room < LaneRoom::Full
    }

    pub fn of(self, lane: Lane) -> f64 {
        match lane {
            Lane::Fault if self.has_one_fault_row() => ROW_HEIGHT,
            Lane::Fault if self.is_compact => 1.5 * ROW_HEIGHT,
            Lane::Fault => 2.0 * ROW_HEIGHT,
            Lane::Error if self.is_compact => 10.0,
            Lane::Error => ROW_HEIGHT,
            Lane::Failure => 19.0 + self.requests(),
        }
    }

    /// Returns the lower part of the lane of failures, which has the requests.
    pub fn requests(self) -> f64 {
        if self.room == LaneRoom::Full { 9.0 } else { 5.0 }
    }

    pub fn axis(self) -> f64 {
        if self.room == LaneRoom::Full { 22.0 } else { 0.0 }
    }

    /// Returns the top of a lane of the run with this index. Runs with the same faults share that lane.
    pub fn top(self, lane: Lane, run: usize) -> f64 {
        let [fault, error, failure] = Lane::ALL.map(|it| self.of(it));
        let own = if self.has_own_faults { fault } else { 0.0 };
        let first = fault + (own + error + failure) * run as f64;
        match lane {
            Lane::Fault if self.has_own_faults => first - fault,
            Lane::Fault => 0.0,
            Lane::Error => first,
            Lane::Failure => first + error,
        }
    }

    /// Returns the bottom of the lanes of the run with this index.
    pub fn bottom(self, run: usize) -> f64 {
        self.top(Lane::Failure, run) + self.of(Lane::Failure)
    }

    /// Returns the height of all lanes and the axis.
    pub fn total(self) -> f64 {
        if self.room == LaneRoom::Lamps {
            return ROW_HEIGHT;
        }
        self.bottom(self.run_count - 1) + self.axis()
    }

    /// Returns the custom properties with which `lanes.css` aligns each lamp with its lane.
    pub fn style(self) -> String {
        Lane::ALL.map(|lane| format!("--{}-lane:{}", lane.id(), rem(self.of(lane)))).join(";")
    }
}

/// Converts pixels at the default text size to a CSS length.
pub fn rem(pixels: f64) -> String {
    format!("{}rem", decimal(pixels / 16.0, 3))
}
