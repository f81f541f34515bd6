//! Paces playback after a user's action, so that each of the following moments gets the same time on screen.

use faultline_kit::run_until;
use faultline_sim::{Condition, Look, Span, Time};

use super::pacing::{Rhythm, Segment};
use super::{CHANGE_MAX, STEPS_PER_PRESS, Session};
use crate::explain::headline::has_leaders;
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
        let has_candidate = self.has_candidate_at(&times);

        // A class can only feel a timeout at a steady speed, so an election and the wait before it are one segment.
        let first = has_candidate.iter().position(|it| *it).unwrap_or_default();
        let starts = (first..times.len()).filter(|index| !has_candidate[*index]);
        let mut starts: Vec<usize> =
            [0].into_iter().chain(starts).chain([times.len() - 1]).collect();
        starts.dedup();
        let segment = |pair: &[usize]| {
            Segment::shown_for(
                times[pair[0]],
                times[pair[1]],
                MOMENT_US * (pair[1] - pair[0]) as u64,
            )
        };
        Rhythm::from_segments(starts.windows(2).map(segment).collect())
    }

    /// Returns for each of these later times whether a running node is then a candidate.
    fn has_candidate_at(&self, times: &[Time]) -> Vec<bool> {
        if !has_leaders(self.lab()) {
            return vec![false; times.len()];
        }

        let mut run = self.run().snapshot();
        let has_candidate = |time: &Time| {
            run_until(&mut *run, *time);
            run.outline()
                .nodes
                .iter()
                .any(|it| it.condition == Condition::Up && it.view.look == Look::Candidate)
        };
        times.iter().map(has_candidate).collect()
    }
}
