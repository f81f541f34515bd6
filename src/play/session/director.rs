//! Paces playback after a user's action, so that each of the following moments gets the same time on screen.

use faultline_sim::{Span, Time};

use super::pacing::{Rhythm, Segment};
use super::{CHANGE_MAX, Session};
use crate::explain::walk::Moments;

/// Real microseconds from one moment to the next.
const MOMENT_US: u64 = 1_200_000;
/// The longest wait for a moment, in real seconds at the lab's speed. It limits the work in a busy run.
const LOOK_AHEAD_SECONDS: u64 = 150;

impl Session {
    /// Computes the pacing for what follows from the latest action. After the last moment, one more second plays at
    /// `tempo`, which is the simulated time per real second.
    ///
    /// Returns `None` if further actions are recorded or scripted, for a design, which plays in real time, and for a
    /// program, whose steps are too slow to compute in advance.
    pub fn direct(&self, tempo: Span) -> Option<Rhythm> {
        let is_open_ended =
            self.inputs().last()?.step < self.position() && self.waits_for().is_none();
        if !is_open_ended || self.lab().designer.is_some() || self.lab().program.is_some() {
            return None;
        }

        let mut moments = Moments::default();
        let mut times = vec![self.clock()];
        let all = moments
            .up_to(self, self.clock() + CHANGE_MAX.min(Span(tempo.us() * LOOK_AHEAD_SECONDS)))
            .iter()
            .map(|it| it.time);

        times.extend(all.filter(|it| *it > self.clock()));
        times.push(times[times.len() - 1] + tempo);
        let segment = |pair: &[Time]| Segment::shown_for(pair[0], pair[1], MOMENT_US);
        Rhythm::from_segments(times.windows(2).map(segment).collect())
    }
}
