//! Session methods for lessons: ending a run at `stop`, extending its script, captions, and replaying its steps.

use std::rc::Rc;

use crate::script::{Action, Script};
use faultline_kit::Run;
use faultline_sim::language::translate;
use faultline_sim::{Step, StepIndex, Time};

use super::{Halt, REPLAY_MAX, Session};

impl Session {
    /// Makes the followed script's `stop` a hard end, so that the learner cannot play beyond it.
    pub fn end_at_stop(&mut self) {
        self.ends_at_stop = true;
    }

    /// Returns whether the run has reached the hard end set by [`Session::end_at_stop`].
    pub fn is_over(&self) -> bool {
        let stopped =
            self.script_progress().is_some_and(|following| following.runner.has_stopped());
        self.ends_at_stop && stopped && self.is_at_end()
    }

    /// Replaces the followed script with `script`, which must begin with the lines that have already run, and continues
    /// where the old script stopped. The computed part of the run is kept.
    pub fn continue_with(&mut self, script: Script) {
        let (end, time) = self.end();
        self.move_to_computed(end, time);
        let Session { runs, current_index, run, .. } = self;
        if let Some(following) = &mut runs[*current_index].script_progress {
            following.runner.continue_with(Rc::new(script), run.as_ref());
            following.record_state(run.as_ref());
        }
    }

    /// Returns the followed script's latest caption at the current position. `comments` holds the script's comments.
    /// Each comment also becomes a caption when the line below that comment runs.
    pub fn caption<'a>(&'a self, comments: &'a [(usize, String)]) -> Option<&'a str> {
        let following = self.script_progress()?;
        let completed = following.runner.completed_lines().iter().enumerate().rev();
        let passed =
            |index| following.completed_at(index).is_some_and(|at| at <= self.current_position());
        completed.filter(|(index, _)| passed(*index)).find_map(|(index, line)| match &line.act {
            Action::Say(text) => following.expanded_caption(index).or(Some(translate(text))),
            Action::Input(_) | Action::Expect(_) | Action::Stop => {
                let above = comments.iter().find(|(number, _)| *number == line.number);
                above.map(|(_, text)| translate(text))
            }
        })
    }

    /// Returns the followed script's `say` lines that have run so far, each with its position and time.
    pub fn captions(&self) -> Vec<((StepIndex, Time), String)> {
        let Some(following) = self.script_progress() else { return Vec::new() };
        let completed = following.runner.completed_lines().iter().enumerate();
        let captions = completed.filter_map(|(index, line)| match &line.act {
            Action::Say(text) => Some((
                following.completed_at(index)?,
                following.expanded_caption(index).unwrap_or(text).into(),
            )),
            Action::Input(_) | Action::Expect(_) | Action::Stop => None,
        });
        captions.collect()
    }

    /// Returns the time of the first `say` line after the playhead, if it comes within [`REPLAY_MAX`] steps.
    pub fn next_caption_time(&self) -> Option<Time> {
        let progress = self.script_progress()?;
        let is_ahead =
            |index| progress.completed_at(index).is_none_or(|at| at > self.current_position());

        let mut lines = self.followed()?.lines.iter().enumerate();
        let (index, _) =
            lines.find(|(index, line)| matches!(line.act, Action::Say(_)) && is_ahead(*index))?;
        self.time_of_line(index)
    }

    /// Returns the time of the `stop` that ends the followed script, if it comes within [`REPLAY_MAX`] steps.
    pub fn stop_time(&self) -> Option<Time> {
        let lines = &self.followed()?.lines;
        let index = lines.len().checked_sub(1).filter(|last| lines[*last].act == Action::Stop)?;
        self.time_of_line(index)
    }

    /// Returns the time at which a line of the followed script runs. It plays ahead on a copy.
    fn time_of_line(&self, index: usize) -> Option<Time> {
        self.copy().play_to_line(index)
    }

    /// Plays until a line of the followed script has run, for at most [`REPLAY_MAX`] steps, and returns the line's time.
    /// The playhead may end one step later.
    pub(crate) fn play_to_line(&mut self, index: usize) -> Option<Time> {
        let limit = self.position() + REPLAY_MAX;

        while self.line_completed_at(index).is_none() && self.position() < limit {
            if self.step().halt != Halt::There {
                break;
            }
        }
        self.line_completed_at(index)
    }

    /// Returns the time at which the followed script's line with this index has run, if it has.
    pub(crate) fn line_completed_at(&self, index: usize) -> Option<Time> {
        Some(self.script_progress()?.completed_at(index)?.1)
    }

    /// Returns a snapshot of the current state, which can be advanced with [`Session::replay_step`].
    pub fn snapshot(&self) -> Box<dyn Run> {
        self.run.snapshot()
    }

    /// Returns a snapshot of the recorded run after all events up to `time`.
    pub fn run_at_time(&self, time: Time) -> Box<dyn Run> {
        let mut run = self.history().run_at(self.marks().after(time), time);
        run.wait_until(time);
        run
    }

    /// Advances a [snapshot](Session::snapshot) by one step of the recorded run. Returns `None` at the end.
    pub fn replay_step(&self, copy: &mut dyn Run) -> Option<Box<Step>> {
        (copy.next_step() < self.end().0).then(|| self.history().replay(copy))
    }
}
