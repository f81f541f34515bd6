//! The marks that move between two events, without a new layout.

use std::f64::consts::TAU;
use std::ops::Range;

use faultline_picture::{Mark, MarkShape, Point, arc_points, xy};
use faultline_sim::Time;

use crate::FlightPath;

/// Moving marks, by their indices in the picture.
pub(super) enum Motion {
    /// The marks of a message, which are now around `at`.
    Message { marks: Range<usize>, path: FlightPath, at: Point },
    /// The line from the sender to a message.
    Trail { mark: usize, from: Point, path: FlightPath },
    /// The arc that shows the time left on a timer.
    Timer { mark: usize, centre: Point, radius: f64, period: (Time, Time), percent: Option<u64> },
}

impl Motion {
    pub fn advance(&mut self, all: &mut [Mark], now: Time, still: bool) {
        match self {
            Motion::Message { marks, path, at } => {
                let last = std::mem::replace(at, path.position_at(now, still));
                for mark in &mut all[marks.clone()] {
                    mark.at = mark.at.moved(at.x - last.x, at.y - last.y);
                }
            }
            Motion::Trail { mark, from, path } => {
                let end = path.position_at(now, still).moved(-from.x, -from.y);
                reshape(&mut all[*mark], *from, vec![xy(0.0, 0.0), end]);
            }
            Motion::Timer { mark, centre, radius, period: (set_at, due), percent } => {
                let left =
                    (due.since(now).us() * 100).div_ceil(due.since(*set_at).us().max(1)).min(100);
                if percent.replace(left) != Some(left) {
                    let end = TAU * (left as f64 / 100.0 - 0.25);
                    let arc = arc_points(xy(*radius, *radius), (*radius, *radius), -TAU / 4.0, end);
                    reshape(&mut all[*mark], centre.moved(-*radius, -*radius), arc);
                }
            }
        }
    }
}

/// Gives a line other points. Its position stays the same from frame to frame, so that the page only changes its path.
fn reshape(mark: &mut Mark, at: Point, points: Vec<Point>) {
    if let MarkShape::Outline(line) = &mut mark.ink {
        mark.at = at;
        line.points = points;
    }
}

impl super::Painter<'_> {
    /// Adds a motion, and puts its marks where they are at the scene's time.
    pub(super) fn add_motion(&mut self, mut motion: Motion) {
        motion.advance(&mut self.marks.all, self.view.scene.time, false);
        self.motions.push(motion);
    }
}
