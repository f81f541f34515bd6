//! Causal chains, switching between a session's runs, and exporting runs as scripts.

use std::rc::Rc;

use faultline_kit::Run;
use faultline_sim::{Cause, Step, StepIndex, Time};

use super::{Fork, RunId, RunTab, SavedRun, Session, UndoTarget, WhyLink};
use crate::history::{History, Recorded};
use crate::marks::{Mark, MarkKind};
use crate::runner;
use crate::script::{Action, Line, Script, ScriptError, Trigger};
use crate::script_progress::ScriptProgress;

/// Maximum number of steps that "Why?" follows back.
const CAUSAL_CHAIN_STEPS_MAX: usize = 1_000;

impl Session {
    /// Returns the causal chain from a step back to its root cause: an input or a node's start. Consecutive repeats,
    /// such as heartbeats, become one link with a count. If the chain contains a cycle, such as a client that sends one
    /// request after another, only the last iteration is reported.
    pub fn why(&mut self, step: StepIndex) -> Vec<WhyLink> {
        let mut chain: Vec<WhyLink> = Vec::new();
        let mut reported: Vec<Rc<Step>> = Vec::new();
        let mut before = 0;
        let mut next = Some(step);
        for _ in 0..CAUSAL_CHAIN_STEPS_MAX {
            let Some((step, full)) = next.and_then(|step| Some((step, self.step_at(step)?))) else {
                break;
            };
            let sentence = self.sentence(&full);
            match chain.last() {
                Some(last) if last.sentence == sentence => before += 1,
                Some(_) if reported.iter().any(|known| is_same_cycle_phase(known, &full)) => {}
                Some(_) | None => {
                    append_repeat_count(&mut chain, std::mem::take(&mut before));
                    chain.push(WhyLink { step, time: full.time, node: full.node, sentence });
                    reported.push(Rc::clone(&full));
                }
            }
            let mut cause = full.blames.or(full.parent);
            if before > 0 {
                let skipped = self.timer_repeats_before(step);
                before += skipped.0;
                cause = skipped.1.or(cause);
            }
            let by_input = matches!(full.cause, Cause::Input { .. });
            next = cause.filter(|&cause| cause < step && !by_input);
        }
        append_repeat_count(&mut chain, before);
        chain
    }

    /// Counts the preceding steps in which the same node's timer re-armed itself at a constant interval. Also returns
    /// the step that caused the first step of that series. This reads only the steps' marks, so a long series of
    /// heartbeats needs no replay.
    fn timer_repeats_before(&self, step: StepIndex) -> (u32, Option<StepIndex>) {
        let marks = self.marks();
        let parent = |mark: &Mark| {
            let alone = mark.kind == MarkKind::Timer && mark.blames.is_none();
            let before = marks.get(mark.parent.filter(|_| alone)?).copied()?;
            (before.kind == MarkKind::Timer && before.node == mark.node).then_some(before)
        };
        let (mut count, mut cause) = (0, None);
        let mut interval = None;
        let mut next = marks.get(step).copied();
        while let Some(mark) = next {
            cause = mark.parent;
            next = parent(&mark).filter(|before| {
                let gap = mark.time.since(before.time);
                *interval.get_or_insert(gap) == gap && before.blames.is_none()
            });
            count += u32::from(next.is_some());
        }
        (count, cause)
    }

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
            origin: saved.origin.clone(),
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

    /// Adds a run that follows `script`, which must be for the same lab, and switches to the start of the new run.
    /// `description` names the script's source. Returns the previous run, which undo switches back to.
    pub fn open_run(&mut self, script: &Script, description: String) -> Result<RunId, ScriptError> {
        let run = runner::start_run(script)?;
        let following = Some(ScriptProgress::new(script.clone(), run.as_ref()));
        let history = History::new(script.setup.clone(), run.as_ref());
        let here = self.current_position();
        let left = std::mem::replace(&mut self.run, run);
        self.history_mut().save_tip(left);
        let refused = Vec::new();
        let start = (0, Time::ZERO);
        let before = self.switch_to_fork(
            Fork { history, script_progress: following, rejected_actions: refused },
            start,
            description,
        );
        for saved in self.runs.iter_mut().filter(|saved| saved.id == before) {
            saved.saved_position = here;
        }
        self.runs[self.current_index].undo_target =
            Some(UndoTarget { run: before, first_step_after_edit: 0, edited_chip: None });
        self.redo_stack.clear();
        Ok(before)
    }

    /// Returns the exact script of the current run, up to the end of its computed part.
    pub fn script(&self) -> Script {
        let tip = self.history().tip().filter(|_| !self.is_at_end());
        self.recording_script(tip.unwrap_or(self.run.as_ref()), self.end().1)
    }

    /// Returns the exact script of the current run, up to the playback position.
    pub fn script_to_here(&self) -> Script {
        self.recording_script(self.run.as_ref(), self.clock())
    }

    /// Returns the exact script of any stored run, up to the end of its computed part.
    pub fn script_of(&mut self, id: RunId) -> Option<Script> {
        let (shown, here) = (self.runs[self.current_index].id, self.current_position());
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

    /// Returns the total number of messages in the current run's keyframes.
    #[cfg(test)]
    pub(crate) fn keyframe_message_count(&self) -> usize {
        self.history().keyframe_message_count()
    }

    /// Returns the current run's number of keyframes and of cached step blocks.
    #[cfg(test)]
    pub(crate) fn cache_sizes(&self) -> (usize, usize) {
        self.history().cache_sizes()
    }
}

/// Returns whether two steps are the same phase of a cycle: the same node handled the same timer or kind of message,
/// and neither step was caused by a fault.
fn is_same_cycle_phase(one: &Step, other: &Step) -> bool {
    let same = match (&one.cause, &other.cause) {
        (Cause::Timer(one), Cause::Timer(other)) => one == other,
        (Cause::Deliver(one), Cause::Deliver(other)) => one.kind == other.kind,
        _ => false,
    };
    same && one.node == other.node && one.blames.is_none() && other.blames.is_none()
}

/// Appends the number of earlier repeats to the last link's sentence.
fn append_repeat_count(chain: &mut [WhyLink], before: u32) {
    if let (Some(last), true) = (chain.last_mut(), before > 0) {
        let times = if before == 1 { "once".into() } else { format!("{before} times") };
        last.sentence.push_str(&format!(" The same happened {times} before."));
    }
}

/// Builds a line of a recording. The line's trigger is `time`. If other events share that time (`crowded`), the trigger
/// is the position `step` instead.
fn recording_line(step: StepIndex, time: Time, crowded: bool, act: Action) -> Line {
    let trigger = if crowded { Trigger::Before(step) } else { Trigger::At(time) };
    Line { number: 0, trigger, act }
}
