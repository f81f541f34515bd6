//! Playback controls for one run or several. The player treats a lab as a comparison with one side.
//!
//! A single run advances event by event, and pauses at a script's `stop`. Several runs have only the clock in common,
//! so they advance by time: a step goes to the next time at which any run has an event.

use crate::{Halt, Session};
use faultline_sim::{NodeId, Span, StepIndex, Time};

use super::Runs;

/// A navigation command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Forward by one step.
    Step,
    /// Back by one step.
    Back,
    /// Forward to the next delivery or loss of a message.
    NextMessage,
    /// Back to the previous delivery or loss of a message.
    LastMessage,
    /// Forward to the next turning point.
    NextChange,
    /// Back to the previous turning point.
    LastChange,
}

impl Runs {
    /// Returns the session if there is only one side.
    pub fn single_session(&mut self) -> Option<&mut Session> {
        match self.sides.as_mut_slice() {
            [side] => Some(&mut side.session),
            _ => None,
        }
    }

    /// Returns whether there is only one side.
    pub fn has_single_side(&self) -> bool {
        self.sides.len() == 1
    }

    // ---- navigation ----

    /// Performs a navigation command. If `node` is given, `Move::NextMessage` and `Move::LastMessage` consider only
    /// that node's messages.
    pub fn go(&mut self, to: Move, node: Option<NodeId>) -> Halt {
        if let Some(session) = self.single_session() {
            if session.is_network_manual() {
                return match to {
                    Move::Step | Move::NextMessage | Move::NextChange => session.step_move(),
                    Move::Back | Move::LastMessage | Move::LastChange => session.step_move_back(),
                };
            }

            return match to {
                Move::Step => session.step(),
                Move::Back => session.step_back(),
                Move::NextMessage => session.step_to_delivery(node),
                Move::LastMessage => session.back_to_delivery(node),
                Move::NextChange => session.step_to_change(),
                Move::LastChange => session.back_to_change(),
            }
            .halt;
        }

        match to {
            Move::Step if !self.step() => return Halt::Quiet,
            Move::Step => {}
            Move::Back => self.back(),
            Move::NextMessage => self.next_message(node),
            Move::LastMessage => self.last_message(node),
            Move::NextChange => return self.next_change(),
            Move::LastChange => self.seek_previous_change(),
        }
        Halt::There
    }

    /// Advances the clock by `span`, running at most `max_steps` steps.
    pub fn play_for(&mut self, span: Span, max_steps: u64) -> Halt {
        if let Some(session) = self.single_session() {
            return session.play_for(span, max_steps).halt;
        }
        if self.next_at().is_none() {
            return Halt::Quiet;
        }
        if self.seek(self.clock() + span, max_steps) { Halt::There } else { Halt::Busy }
    }

    /// Seeks to `time`, clamped to the computed part of the runs.
    pub fn go_to(&mut self, time: Time) -> Halt {
        self.seek_extending_run(time.min(self.end()))
    }

    /// Seeks to `time`. A single run is simulated further if necessary. With several runs, the seek stops at the latest
    /// time computed so far, because recording their outcomes would make a long jump slow.
    pub fn seek_extending_run(&mut self, time: Time) -> Halt {
        if let Some(session) = self.single_session() {
            return session.seek_time(time).halt;
        }
        self.seek(time.min(self.end()), u64::MAX);
        Halt::There
    }

    /// Seeks to a position of the given side, clamped to the computed part of its run.
    pub fn go_to_step(&mut self, side: usize, position: StepIndex) -> Halt {
        if let Some(session) = self.single_session() {
            let position = position.min(session.end().0);
            return session.seek_step(position).halt;
        }

        let last = position.checked_sub(1);
        let mark = last.map(|last| self.sides[side].session.marks().get(last));
        self.go_to(match mark {
            None => Time::ZERO,
            Some(mark) => mark.map_or(Time(u64::MAX), |mark| mark.time),
        })
    }

    /// Advances to the next event of `node` on the given side.
    pub fn go_to_event_of(&mut self, side: usize, node: NodeId) -> Halt {
        match self.single_session() {
            Some(session) => session.step_to_event_of(node).halt,
            None => {
                self.next_event_of(side, node);
                Halt::There
            }
        }
    }

    /// Seeks back to the latest turning point in any run before the current time.
    fn seek_previous_change(&mut self) {
        let now = self.clock();
        let last = self.sides.iter().filter_map(|side| {
            let marks = side.session.marks();
            let before = marks.after(Time(now.0.checked_sub(1)?));
            let last = (0..before).rev().filter_map(|step| marks.get(step));
            last.into_iter().find(|mark| mark.turning).map(|mark| mark.time)
        });
        let last = last.max().unwrap_or(Time::ZERO);
        self.seek(last, u64::MAX);
    }
}
