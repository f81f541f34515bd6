//! Switching between a session's runs, and exporting runs as scripts.

use faultline_kit::{Run, Setup};
use faultline_sim::{StepIndex, Time, msg};

use super::{Fork, Origin, RunEdit, RunId, RunTab, SavedRun, Session, UndoTarget};
use crate::script::progress::ScriptProgress;
use crate::script::run as runner;
use crate::script::{Action, Line, Script, ScriptError, Trigger};
use crate::session::history::{History, Recorded};

impl Session {
    /// Returns the id of the current run.
    pub fn run_id(&self) -> RunId {
        self.runs[self.current_index].id
    }

    /// Returns all stored runs, oldest first.
    pub fn runs(&self) -> Vec<RunTab> {
        let tab = |(index, saved): (usize, &SavedRun)| RunTab {
            id: saved.id,
            name: saved.id.name(),
            end: (saved.history.len(), saved.history.end()),
            current: index == self.current_index,
            origin: saved.origin.clone().map(|Origin { from, step, time, what }| Origin {
                from,
                step,
                time,
                what: what.to_string(),
            }),
        };

        self.runs.iter().enumerate().map(tab).collect()
    }

    /// Switches to another run, at the playback position that it had when it was last shown. Returns false if there is
    /// no such run.
    pub fn switch_run(&mut self, id: RunId) -> bool {
        let Some(index) = self.runs.iter().position(|saved| saved.id == id) else { return false };
        if index != self.current_index {
            self.runs[self.current_index].saved_position = self.current_position();
            let (position, clock) = self.runs[index].saved_position;
            let run = self.runs[index].history.run_at(position, clock);
            let left = std::mem::replace(&mut self.run, run);
            self.history_mut().save_tip(left);
            self.current_index = index;
            self.run.wait_until(clock);
        }
        true
    }

    /// Puts all runs into the current language. Their positions and the undo history stay as they are.
    pub fn retranslate(&mut self) {
        for saved in &mut self.runs {
            saved.history.retranslate();
        }
    }

    /// Adds a run that follows `script`, which must be for the same lab, and switches to the start of the new run.
    /// `description` names the script's source. Returns the previous run, which undo switches back to.
    pub fn open_run(&mut self, script: &Script, description: String) -> Result<RunId, ScriptError> {
        let run = runner::start_run(script)?;
        let script_progress = Some(ScriptProgress::new(script.clone(), run.as_ref()));
        let history = History::new(script.setup.clone(), run.as_ref());
        let here = self.current_position();
        let left = std::mem::replace(&mut self.run, run);
        self.history_mut().save_tip(left);

        let rejected_actions = Vec::new();
        let start = (0, Time::ZERO);
        let before = self.switch_to_fork(
            Fork { history, script_progress, rejected_actions },
            start,
            RunEdit::Named(description),
        );

        for saved in self.runs.iter_mut().filter(|saved| saved.id == before) {
            saved.saved_position = here;
        }
        self.runs[self.current_index].undo_target =
            Some(UndoTarget { run: before, first_step_after_edit: 0, edited_chip: None });
        self.redo_stack.clear();
        Ok(before)
    }

    /// Shows a new run with this setup, once it [works](Session::run_until_healthy). It takes the place of a session
    /// in which nothing has been done.
    pub fn begin_with(&mut self, setup: Setup) -> Result<(), String> {
        if self.runs.len() == 1 && self.inputs().len() == 0 {
            *self = Session::new(setup)?;
        } else {
            let script = Script { setup, lines: Vec::new(), digest: None };
            self.open_run(&script, msg!("Explore").into()).map_err(|why| why.message)?;
        }
        self.run_until_healthy();
        Ok(())
    }

    /// Returns a session with only the current run, in which the future can be played without recording it here.
    pub fn copy(&self) -> Session {
        Session {
            runs: vec![self.runs[self.current_index].clone()],
            current_index: 0,
            run: self.run.snapshot(),
            redo_stack: Vec::new(),
            action_filter: None,
            narrator: self.narrator.clone(),
            ..*self
        }
    }

    /// Returns whether the current run has exactly this setup and these inputs, and no more to come.
    pub(crate) fn is_run(&self, setup: &Setup, inputs: &[Recorded]) -> bool {
        self.runs[self.current_index].is(setup, inputs)
    }

    /// Shows the run with this setup and these inputs at `time`. Unless it is stored, the current run gets the inputs
    /// that it lacks, or else the run is played from its start.
    pub(crate) fn show_run(
        &mut self,
        setup: &Setup,
        inputs: &[Recorded],
        time: Time,
    ) -> Result<(), String> {
        let (known, missing) = inputs.split_at(self.inputs().len().min(inputs.len()));
        let mut runs = self.runs.iter().chain(&self.runs[self.current_index..=self.current_index]);

        if let Some(id) = runs.rfind(|it| it.is(setup, inputs)).map(|it| it.id) {
            self.switch_run(id);
        } else if self.is_run(setup, known) {
            self.repeat_inputs(missing)?;
        } else {
            let script = Script { setup: setup.clone(), lines: Vec::new(), digest: None };
            self.open_run(&script, msg!("Story").into()).map_err(|why| why.message)?;
            self.repeat_inputs(inputs)?;
            self.merge_actions_into_opening();
        }

        self.play_through(time);
        Ok(())
    }

    fn repeat_inputs(&mut self, inputs: &[Recorded]) -> Result<(), String> {
        for Recorded { step, time, input, joined, .. } in inputs.iter().cloned() {
            self.seek_far(step);
            self.run.wait_until(time);
            let acted = if joined { self.act_too(input) } else { self.act(input) };
            acted.map_err(|why| why.0)?;
        }
        Ok(())
    }

    /// Returns the exact script of the current run, up to the end of its computed part.
    pub fn script(&self) -> Script {
        self.recording_script(self.run_at_end(), self.end().1)
    }

    /// Returns the exact script of the current run, up to the playback position.
    pub fn script_to_here(&self) -> Script {
        self.recording_script(self.run.as_ref(), self.clock())
    }

    /// Returns the exact script of any stored run, up to the end of its computed part.
    pub(crate) fn script_of(&mut self, id: RunId) -> Option<Script> {
        let shown = self.runs[self.current_index].id;
        let here = self.current_position();
        let found = self.switch_run(id);
        let script = found.then(|| self.script());
        self.switch_run(shown);
        debug_assert_eq!(self.current_position(), here, "looking at another run leaves no trace");
        script
    }

    fn recording_script(&self, run: &dyn Run, time: Time) -> Script {
        let past = self.inputs().take_while(|recorded| recorded.step < run.next_step());
        let mut lines: Vec<Line> = past
            .map(|recorded| {
                let Recorded { step, time, crowded, .. } = *recorded;
                recording_line(step, time, crowded, Action::from(recorded.input.clone()))
            })
            .collect();

        let crowded = run.next_at().is_some_and(|next| next <= time);
        lines.push(recording_line(run.next_step(), time, crowded, Action::Stop));
        for (index, line) in lines.iter_mut().enumerate() {
            line.number = index + 2;
        }
        Script { setup: self.setup().clone(), lines, digest: Some(run.digest()) }
    }

    /// Returns the total weight of the current run's keyframes.
    #[cfg(test)]
    pub(crate) fn keyframe_weight(&self) -> usize {
        self.history().keyframe_weight()
    }

    /// Returns the current run's number of keyframes and of cached step blocks.
    #[cfg(test)]
    pub(crate) fn cache_sizes(&self) -> (usize, usize) {
        self.history().cache_sizes()
    }
}

impl SavedRun {
    fn is(&self, setup: &Setup, inputs: &[Recorded]) -> bool {
        let next = self.script_progress.as_ref().and_then(|it| it.runner.next_line());
        let own = self.history.inputs().iter().map(|it| (it.step, &it.input));
        self.history.setup() == setup
            && next.is_none_or(|line| line.act == Action::Stop)
            && own.eq(inputs.iter().map(|it| (it.step, &it.input)))
    }
}

/// Builds a line of a recording. The line's trigger is `time`. If other events share that time (`crowded`), the trigger
/// is the position `step` instead.
pub(crate) fn recording_line(step: StepIndex, time: Time, crowded: bool, act: Action) -> Line {
    let trigger = if crowded { Trigger::Before(step) } else { Trigger::At(time) };
    Line { number: 0, trigger, act }
}
