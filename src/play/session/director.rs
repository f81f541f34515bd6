//! Paces playback after a user's action, so that each of the following moments gets the same time on screen.

use faultline_sim::{Audience, Span, Time};

use super::pacing::{Rhythm, Segment};
use super::{CHANGE_MAX, STEPS_PER_PRESS, Session};
use crate::explain::walk::Moments;

/// Real microseconds from one moment to the next.
const MOMENT_US: u64 = 1_000_000;
/// A stream of requests never plays more than this many times slower than real time.
const STREAM_SLOWDOWN_MAX: u64 = 15;
/// The longest wait for a moment, in real seconds at the lab's speed. It limits the work in a busy run.
const LOOK_AHEAD_SECONDS: u64 = 150;

impl Session {
    /// Returns the least simulated time per real second of the automatic speed.
    pub fn slowest_tempo(&self) -> Span {
        Span(if self.has_stream() { 1_000_000 / STREAM_SLOWDOWN_MAX } else { 0 })
    }

    fn has_stream(&self) -> bool {
        matches!(self.run().requests().audience(), Audience::Crowd(_))
    }

    /// Computes the pacing for what follows from the latest action. After the last moment, one more second plays at
    /// `tempo`, which is the simulated time per real second.
    ///
    /// Returns `None` if further actions are recorded or scripted, for a design, which plays in real time, and for a
    /// program or a high load, whose steps take too long to compute in advance.
    pub fn direct(&self, tempo: Span) -> Option<Rhythm> {
        let is_open_ended =
            self.inputs().last()?.step < self.position() && self.waits_for().is_none();
        if !is_open_ended || self.lab().designer.is_some() || self.lab().program.is_some() {
            return None;
        }

        let mut moments = Moments::default();
        moments.begin_slice(STEPS_PER_PRESS);
        let mut times = vec![self.clock()];
        let all = moments
            .up_to(self, self.clock() + CHANGE_MAX.min(Span(tempo.us() * LOOK_AHEAD_SECONDS)))
            .iter()
            .map(|it| it.time);

        times.extend(all.filter(|it| *it > self.clock()));
        if moments.end_slice().is_some() {
            return None;
        }

        times.push(times[times.len() - 1] + tempo);
        let segment = |&[from, until]: &[Time; 2]| {
            let slowest = if self.has_stream() {
                until.since(from).us() * STREAM_SLOWDOWN_MAX
            } else {
                MOMENT_US
            };
            Segment::shown_for(from, until, MOMENT_US.min(slowest))
        };
        Rhythm::from_segments(times.array_windows().map(segment).collect())
    }
}
