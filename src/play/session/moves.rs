//! Navigation in a [manual network](faultline_sim::manual). A move is the inputs of one instant, with all that follows
//! from them without a further input.

use faultline_sim::{Span, Time};

use super::{Halt, STEPS_PER_MOVE_MAX, Session};

impl Session {
    /// The simulated time between two of the learner's moves, however long the learner thinks.
    pub(crate) const MOVE_INTERVAL: Span = Span::from_ms(10);

    /// Returns whether the network is manual at the playback position.
    pub fn is_network_manual(&self) -> bool {
        self.run.is_network_manual()
    }

    /// Advances to an instant of its own for the learner's next move. Does nothing if the network is automatic.
    pub fn begin_move(&mut self) {
        self.rest_after_move(Session::MOVE_INTERVAL);
    }

    /// Plays the consequences of the learner's move. The clock ends just after them, so that a replay up to that time
    /// includes them. Does nothing if the network is automatic.
    pub fn finish_move(&mut self) {
        self.rest_after_move(Span::from_ms(1));
    }

    /// Plays the next recorded or scripted move.
    pub fn step_move(&mut self) -> Halt {
        match self.next_at() {
            Some(time) => self.play_with_consequences(time),
            None if self.is_over() => Halt::Stop,
            None => Halt::Quiet,
        }
    }

    /// Goes back to just before the latest move.
    pub fn step_move_back(&mut self) -> Halt {
        let latest = self.inputs().take_while(|it| it.step < self.position()).last();
        let first = latest.and_then(|latest| self.inputs().find(|it| it.time == latest.time));
        match first.map(|it| it.step) {
            Some(step) => self.seek_step(step),
            None => self.seek_time(Time::ZERO),
        };
        Halt::There
    }

    /// Plays everything up to `time`, and then the events that a slow node still owes, unless a move comes first.
    fn play_with_consequences(&mut self, mut time: Time) -> Halt {
        loop {
            let halt = self.play_for(time.since(self.clock()), STEPS_PER_MOVE_MAX).halt;
            if !matches!(halt, Halt::There | Halt::Quiet) {
                return halt;
            }

            match self.run.next_at() {
                Some(next)
                    if self.is_network_manual() && self.next_at() == Some(next) && next > time =>
                {
                    time = next
                }
                _ => return Halt::There,
            }
        }
    }

    /// Completes the latest move, and lets `rest` pass after it, but at most half of the time until the next move.
    fn rest_after_move(&mut self, rest: Span) {
        if !self.is_network_manual() {
            return;
        }
        self.play_with_consequences(self.clock());
        let last = self.marks().time_at(self.position());
        let rest = self.next_at().map_or(rest, |next| rest.min(Span(next.since(last).us() / 2)));
        self.play_for((last + rest).since(self.clock()), STEPS_PER_MOVE_MAX);
    }
}
