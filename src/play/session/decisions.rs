//! Connects the rules that fire in a run to the lines of source code that decide them.

use std::panic::Location;

use faultline_sim::{Span, StepIndex, Time};

use super::{STEPS_PER_MOVE_MAX, Session};
use crate::script::run::{PlaybackEvent, Recording, process_next_due};

/// Maximum simulated time to look ahead for a firing.
const LOOKAHEAD: Span = Span::from_secs(60);

impl Session {
    /// Returns the line that decided each of [`Step::fired`](faultline_sim::Step::fired), by replaying the step.
    pub fn deciding_lines(&self, step: StepIndex) -> Vec<&'static Location<'static>> {
        if step >= self.history().len() {
            return Vec::new();
        }
        let mut run = self.history().run_at(step, self.marks().time_at(step));
        self.history().replay(run.as_mut());
        run.deciding_lines().to_vec()
    }

    /// Returns the index and time of the next step with a firing that `matches`, given its rule and the line that
    /// decided or reported it. The session does not move. The error is the time up to which the search looked in vain.
    pub fn next_firing(
        &self,
        matches: &dyn Fn(&str, &Location) -> bool,
    ) -> Result<(StepIndex, Time), Time> {
        let mut run = self.run.snapshot();
        let until = self.clock() + LOOKAHEAD;
        let mut runner = self.script_progress().map(|progress| progress.runner.clone());

        for _ in 0..STEPS_PER_MOVE_MAX {
            let step = if run.next_step() < self.history().len() {
                self.history().replay(run.as_mut())
            } else {
                match process_next_due(run.as_mut(), runner.as_mut(), until, Recording::Full) {
                    PlaybackEvent::Step { step, .. } => step,
                    PlaybackEvent::Idle => return Err(until),
                    PlaybackEvent::Stop if self.ends_at_stop => break,
                    _ => continue,
                }
            };

            let lines = [run.deciding_lines(), run.firing_lines()];
            let mut firings = lines.into_iter().flat_map(|lines| step.fired.iter().zip(lines));
            if firings.any(|(firing, line)| matches(firing.rule, line)) {
                return Ok((step.index, step.time));
            }
        }
        Err(run.now())
    }
}
