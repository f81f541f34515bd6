//! A learner's interactive session with one lab.

mod action_filter;
mod actions;
mod causes;
mod changes;
#[cfg(test)]
mod chip_tests;
mod chips;
mod decisions;
mod director;
mod edit;
mod export;
pub(crate) mod finder;
mod guided;
pub(crate) mod history;
pub(crate) mod leadership;
pub(crate) mod marks;
mod moves;
mod origins;
mod outcome;
mod pacing;
mod replay;
mod restore;
mod runs;
pub(crate) mod samples;
mod scenario;
mod seek;
mod tempo;
#[cfg(test)]
mod tests;
mod undo;

use std::ops::Range;
use std::rc::Rc;

use faultline_kit::{Lab, Run, Setup};
use faultline_sim::{Input, Metric, NodeId, Scene, Service, Step, StepIndex, Time};

use super::script::{Action, Line, Script, ScriptError, Trigger};
use crate::explain::narrate::Narrator;
use crate::replay::{MessageSignature, PastAction};
use crate::script::progress::ScriptProgress;
use crate::script::run as runner;
use crate::script::runner::{Problem, ProblemKind};
use crate::session::history::{History, Recorded};
use crate::session::leadership::Leadership;
use crate::session::marks::Marks;

pub use action_filter::ActionFilter;
pub use chips::ScheduledAction;
pub use edit::RunEdit;
pub use origins::WhySubject;
pub use outcome::{
    ActionResult, Chip, ChipEdit, EditResult, ExpectationResult, Halt, MoveResult, Origin, RunId,
    RunTab, UndoResult, WhyLink,
};
pub use pacing::{Rhythm, Segment};
pub use replay::KnownRun;
pub(crate) use runs::recording_line;
pub(crate) use seek::STEPS_PER_PRESS;
pub use seek::{CHANGE_MAX, REPLAY_MAX, STEPS_MAX, STEPS_PER_MOVE_MAX};
pub(crate) use undo::LearnerAction;

/// Maximum number of runs in a session. When the limit is exceeded, the oldest run other than the current run is
/// evicted.
pub const RUNS_MAX: usize = 8;

/// An interactive session with one lab: the current run, its history, and the runs forked from it.
pub struct Session {
    /// All stored runs, in creation order. Never empty.
    runs: Vec<SavedRun>,
    /// Index of the current run in `runs`.
    current_index: usize,
    /// Total number of runs created, which is also the next run's id.
    runs_created: u32,
    /// The current run at the playback position. Its clock is the session's clock.
    run: Box<dyn Run>,
    /// The redo stack: runs that still contain an undone action, most recent last.
    redo_stack: Vec<RunId>,
    /// The filter for the learner's actions, if they are restricted.
    action_filter: Option<ActionFilter>,
    /// Whether playback may not continue past the script's `stop`.
    ends_at_stop: bool,
    /// The position and time before which the run cannot be changed.
    fixed_until: (StepIndex, Time),
    pub(crate) narrator: Narrator,
}

/// A stored run and its metadata.
#[derive(Clone)]
struct SavedRun {
    id: RunId,
    history: History,
    /// The script that the run follows and its progress, if the run follows one.
    script_progress: Option<ScriptProgress>,
    /// The point at which this run forked from another.
    origin: Option<Origin<RunEdit>>,
    /// The playback position when the learner last switched away from this run.
    saved_position: (StepIndex, Time),
    /// The learner's actions from another run that were rejected in this one.
    rejected_actions: Vec<RejectedAction>,
    /// The run that undo returns to.
    undo_target: Option<UndoTarget>,
    /// The actions that a side-by-side comparison applied to this run, in order. Each entry holds the action's first
    /// step in this run, and the number that identifies the action across the compared sessions.
    action_numbers: Vec<(StepIndex, u32)>,
}

/// An action that was rejected during a replay.
#[derive(Clone)]
struct RejectedAction {
    time: Time,
    text: String,
    /// The message that the action targeted, if any.
    message: Option<MessageSignature>,
    reason: String,
    /// The action with the roles of its nodes, if it comes from a run with another setup.
    original: Option<PastAction>,
}

/// The run to which undo returns. The current run was created from that run by a single action or edit.
#[derive(Clone)]
struct UndoTarget {
    run: RunId,
    /// Inputs from this step on were applied after the edit.
    first_step_after_edit: StepIndex,
    /// Index of the edited chip, if any.
    edited_chip: Option<usize>,
}

/// The past of a run, copied as the start of a new one.
struct Fork {
    history: History,
    script_progress: Option<ScriptProgress>,
    rejected_actions: Vec<RejectedAction>,
}

impl Session {
    /// Creates a session at the start of a run. Fails if the setup is invalid.
    pub fn new(setup: Setup) -> Result<Session, String> {
        let run = setup.start()?;
        Ok(Session::from_started_run(setup, run, None))
    }

    /// Creates a session whose run follows a script, such as a scenario or a shared link. The learner may also act, and
    /// the script continues regardless.
    pub fn play_script(script: &Script) -> Result<Session, ScriptError> {
        let run = runner::start_run(script)?;
        let following = ScriptProgress::new(script.clone(), run.as_ref());
        Ok(Session::from_started_run(script.setup.clone(), run, Some(following)))
    }

    fn from_started_run(
        setup: Setup,
        run: Box<dyn Run>,
        following: Option<ScriptProgress>,
    ) -> Session {
        let narrator = Narrator::new(setup.lab());
        let history = History::new(setup, run.as_ref());
        let saved_position = (0, Time::ZERO);
        let rejected_actions = Vec::new();

        let id = RunId(0);
        let first = SavedRun {
            id,
            history,
            script_progress: following,
            origin: None,
            saved_position,
            rejected_actions,
            undo_target: None,
            action_numbers: Vec::new(),
        };

        Session {
            runs: vec![first],
            current_index: 0,
            runs_created: 1,
            run,
            redo_stack: Vec::new(),
            action_filter: None,
            ends_at_stop: false,
            fixed_until: (0, Time::ZERO),
            narrator,
        }
    }

    // ---- queries ----

    /// Returns the setup that the current run started with.
    pub fn setup(&self) -> &Setup {
        self.history().setup()
    }

    /// Returns a parameter's value at the current position, including changes made by `set`.
    pub fn param(&self, name: &str) -> u64 {
        let here = self.position();
        let set = self.inputs().take_while(|recorded| recorded.step < here);
        let set = set.filter_map(|recorded| match &recorded.input {
            Input::Set(param, value) if param == name => Some(*value),
            _ => None,
        });
        set.last().unwrap_or_else(|| self.setup().param(name))
    }

    /// Returns the setup with each live parameter at its current value. If those values make the setup invalid, returns
    /// the original setup.
    pub fn setup_now(&self) -> Setup {
        let mut setup = self.setup().clone();
        for param in self.lab().params.iter().filter(|param| param.live) {
            setup
                .set_param(param.name, self.param(param.name))
                .expect("the run accepted this value");
        }
        if setup.start().is_ok() { setup } else { self.setup().clone() }
    }

    /// Returns the session's lab.
    pub fn lab(&self) -> &'static Lab {
        self.setup().lab()
    }

    /// Returns the current playback time.
    pub fn clock(&self) -> Time {
        self.run.now()
    }

    /// Returns the index of the next step.
    pub fn position(&self) -> StepIndex {
        self.run.next_step()
    }

    /// Returns the position and time up to which the current run has been computed.
    pub fn end(&self) -> (StepIndex, Time) {
        (self.history().len(), self.history().end())
    }

    /// Returns whether the playback position is at the end of the computed run.
    pub fn is_at_end(&self) -> bool {
        self.position() == self.history().len()
    }

    /// Returns the time of the next known event or action, or `None` if there is none.
    pub fn next_at(&self) -> Option<Time> {
        if let Some(recorded) = self.history().input_at(self.position()) {
            return Some(recorded.time);
        }
        if let Some(progress) = self.script_progress()
            && self.is_at_end()
            && let Some(due) = progress.runner.next_due_time(self.run.as_ref())
        {
            return Some(due);
        }
        self.run.next_at()
    }

    /// Returns the problems that the followed script has had so far.
    pub fn problems(&self) -> impl Iterator<Item = &Problem> {
        self.script_progress().into_iter().flat_map(ScriptProgress::problems)
    }

    /// Returns the script that the current run follows, unmodified.
    pub fn followed(&self) -> Option<&Script> {
        self.script_progress().map(|following| following.runner.script())
    }

    /// Returns whether the followed script's digest differs from this run's digest, as happens when the script was
    /// recorded under other rules. A mismatch is known only once the script has ended, and only if the learner has
    /// changed nothing.
    pub fn has_digest_mismatch(&self) -> bool {
        self.is_untouched() && self.problems().any(|problem| problem.kind == ProblemKind::Digest)
    }

    /// Returns whether the learner has neither acted nor edited the script in the current run.
    pub fn is_untouched(&self) -> bool {
        let altered =
            self.script_progress().is_some_and(|following| following.runner.has_skipped_lines());
        !altered && self.inputs().all(Recorded::is_scripted)
    }

    /// Returns the followed script's next line as of the end of the current run, if any remains.
    pub fn waits_for(&self) -> Option<&Line> {
        self.script_progress()?.runner.next_line()
    }

    /// Returns the number of the followed script's expectations that have been met, and the total.
    pub fn expectations(&self) -> (u64, u64) {
        let all = self.followed().map_or(0, |script| one_time_expectations(&script.lines).count());
        (self.tried().iter().filter(|tried| tried.met).count() as u64, all as u64)
    }

    /// Returns the results of the expectations checked so far, in order. Expectations in `every` lines are excluded,
    /// because they may be checked any number of times.
    pub fn tried(&self) -> Vec<ExpectationResult> {
        let completed =
            self.script_progress().map_or(&[][..], |following| following.runner.completed_lines());
        let failed = |line: usize| {
            self.problems()
                .any(|problem| problem.kind == ProblemKind::Expectation && problem.line == line)
        };
        let tried =
            |line: &Line| ExpectationResult { line: line.number, met: !failed(line.number) };
        one_time_expectations(completed).map(tried).collect()
    }

    /// Returns the results of the expectations checked up to the playback position. The learner can still change later
    /// results by acting.
    pub fn tried_here(&self) -> Vec<ExpectationResult> {
        let Some(following) = self.script_progress() else { return Vec::new() };
        let lines = &following.runner.script().lines;
        let is_behind = |tried: &ExpectationResult| {
            let index = lines.iter().position(|line| line.number == tried.line);
            index
                .and_then(|index| following.completed_at(index))
                .is_some_and(|at| at <= self.current_position())
        };
        self.tried().into_iter().filter(is_behind).collect()
    }

    /// Returns the scene at the playback position.
    pub fn scene(&self) -> Scene {
        self.run.scene()
    }

    /// Returns the run at the playback position.
    pub fn run(&self) -> &dyn Run {
        &*self.run
    }

    /// Returns the state of the nodes' programs, if they run Python.
    pub fn program(&self) -> Option<faultline_sim::program::ProgramState> {
        self.run.program()
    }

    /// Returns the current state of the service to users.
    pub fn service(&self) -> Service {
        self.run.service()
    }

    /// Returns the intervals during which users were not served. The last one may be ongoing.
    pub fn failures(&self) -> &[(Time, Time)] {
        self.run.failures()
    }

    /// Returns whether a goal currently holds, or `None` if the lab has no such goal.
    pub fn holds(&self, goal: &str) -> Option<bool> {
        self.run.holds(goal)
    }

    /// Returns the node that a selector currently resolves to.
    pub fn find(&self, selector: &str) -> Option<NodeId> {
        self.run.find(selector)
    }

    /// Returns the digest of all steps up to the playback position.
    pub fn digest(&self) -> String {
        self.run.digest()
    }

    /// Returns the marks of all computed steps of the current run, including those after the playback position.
    pub fn marks(&self) -> &Marks {
        self.history().marks()
    }

    /// Returns the current run's inputs in order, from both the learner and the script.
    pub fn inputs(&self) -> impl ExactSizeIterator<Item = &Recorded> {
        self.history().inputs().iter()
    }

    /// Returns the full records of the computed steps in `range`. Uncached steps are replayed, so request small ranges.
    pub fn steps(&mut self, range: Range<StepIndex>) -> Vec<Rc<Step>> {
        self.history_mut().steps(range)
    }

    /// Returns the full record of one step, if it has been computed.
    pub fn step_at(&mut self, step: StepIndex) -> Option<Rc<Step>> {
        self.steps(step..step.saturating_add(1)).pop()
    }

    /// Describes a step in one plain sentence, in which nodes have their [display names](Lab::node_name).
    pub fn sentence(&self, step: &Step) -> String {
        self.lab().with_node_names(&self.narrator.sentence(step))
    }

    /// Like [`Session::sentence`], with the ids that scripts and exports use.
    pub fn sentence_with_ids(&self, step: &Step) -> String {
        self.narrator.sentence(step)
    }

    /// Returns the current run as it was just before one of its inputs.
    pub(crate) fn run_before(&self, input: &Recorded) -> Box<dyn Run> {
        let mut run = self.history().run_at(input.step, input.time);
        run.wait_until(input.time);
        run
    }

    /// Makes it quick to replay the steps that follow `run`, which is an earlier state of the current run.
    pub(crate) fn set_bookmark(&mut self, run: Box<dyn Run>) {
        self.history_mut().add_cursor(run);
    }

    /// Plays a computed step again with its text, and returns it with the run just after it. `previous` is the run that an
    /// earlier call has returned, which saves work.
    pub(crate) fn replayed_step(
        &self,
        step: StepIndex,
        previous: Option<Box<dyn Run>>,
    ) -> (Box<Step>, Box<dyn Run>) {
        let mut run = self.history().run_from(previous, step, self.marks().time_at(step + 1));
        (self.history().replay(run.as_mut()), run)
    }

    /// Returns the run as far as it has been computed.
    pub(crate) fn run_at_end(&self) -> &dyn Run {
        let is_later = |tip: &&dyn Run| (tip.next_step(), tip.now()) > self.current_position();
        self.history().tip().filter(is_later).unwrap_or(self.run())
    }

    /// Returns the leaders and violations of all computed steps.
    pub(crate) fn leadership(&self) -> &Leadership {
        &self.history().leadership
    }

    /// Returns the input that a step applied, if any.
    pub(crate) fn input_at(&self, step: StepIndex) -> Option<&Recorded> {
        self.history().input_at(step)
    }

    // ---- internals ----

    /// Returns the time and metrics of each keyframe, in order.
    pub fn metrics_known(&self) -> impl Iterator<Item = (Time, Vec<Metric>)> {
        self.history().snapshots().map(|run| (run.now(), run.metrics()))
    }

    /// Returns the run that the current one forked from, and the time of the fork.
    pub fn left(&self) -> Option<(RunId, Time)> {
        let tab = self.runs().into_iter().find(|run| run.current)?;
        tab.origin.map(|origin| (origin.from, origin.time))
    }

    fn history(&self) -> &History {
        &self.runs[self.current_index].history
    }

    fn history_mut(&mut self) -> &mut History {
        &mut self.runs[self.current_index].history
    }

    fn current_position(&self) -> (StepIndex, Time) {
        (self.position(), self.clock())
    }

    fn script_progress(&self) -> Option<&ScriptProgress> {
        self.runs[self.current_index].script_progress.as_ref()
    }

    fn push_step(&mut self, step: Box<Step>, recorded: Option<Recorded>) {
        let Session { runs, current_index, run, .. } = self;
        runs[*current_index].history.push(step, recorded, run.as_ref());
    }

    /// Moves to a computed position, with the clock at the previous step's time.
    fn move_to_step(&mut self, position: StepIndex) {
        self.move_to_computed(position, self.marks().time_at(position));
    }

    /// Moves to a position that has already been computed. The clock ends up between the previous step's time and
    /// `time`.
    fn move_to_computed(&mut self, position: StepIndex, time: Time) {
        if position == self.position() && self.clock() <= time {
            return;
        }
        let run = self.history().run_at(position, time);
        let left = std::mem::replace(&mut self.run, run);
        self.history_mut().save_tip(left);
    }
}

/// Returns the one-time expectations among these lines.
fn one_time_expectations(lines: &[Line]) -> impl Iterator<Item = &Line> {
    lines.iter().filter(|line| {
        matches!(line.act, Action::Expect(_)) && !matches!(line.trigger, Trigger::Every(_))
    })
}
