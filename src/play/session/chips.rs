//! The script bar, which shows each action of the current run as an editable chip.
//!
//! An edit replays the run from the earliest moment that it affects. The learner's later actions are reapplied at their
//! original times, and any followed script continues by itself. An action that is no longer valid is kept, together
//! with the reason for its rejection, and is retried after the next edit. The replay stops at most [`REPLAY_MAX`] steps
//! after the edit, even if the playback position was later. Actions beyond that point are kept and retried in the same
//! way.

use faultline_sim::{Cause, InputError, MsgId, StepIndex, Time, msg, tr};

use super::seek::{REPLAY_MAX, SeekControl};
use super::{
    Chip, ChipEdit, EditResult, Halt, RejectedAction, RunEdit, RunId, Session, UndoTarget,
};
use crate::explain::press::Press;
use crate::replay::MessageSignature;
use crate::script::{Action, ActionWords, TIME_MAX, Template};
use crate::session::history::Recorded;
use crate::{Problem, ProblemKind};

/// A chip and the data needed to reapply its action.
struct ChipEntry {
    /// The step that applied the action, or `None` if the action was rejected.
    step: Option<StepIndex>,
    time: Time,
    text: String,
    /// Index of the script line that issued the action, if any.
    script_line: Option<usize>,
    /// The message that the action targeted, if any.
    message: Option<MessageSignature>,
    rejection: Option<String>,
}

/// The reason for replaying a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RerunKind {
    /// An edit. Undo returns to the old run.
    Edit,
    /// The learner is undoing an action.
    Undo,
}

/// An action to reapply at a given time, possibly in a different run.
#[derive(Clone, Debug, PartialEq)]
pub struct ScheduledAction {
    time: Time,
    text: String,
    /// The message that the action targeted, if any.
    message: Option<MessageSignature>,
}

impl Session {
    /// Returns the current run's actions in order, from both the learner and the script, including rejected ones.
    pub fn chips(&self) -> Vec<Chip> {
        let here = self.current_position();
        let chip = |entry: ChipEntry| Chip {
            time: entry.time,
            step: entry.step,
            ahead: entry.step.map_or(entry.time > here.1, |step| step >= here.0),
            words: entry.text,
            scripted: entry.script_line.is_some(),
            refused: entry.rejection,
        };

        self.chip_entries().into_iter().map(chip).collect()
    }

    /// Edits the chip at this index of [`Session::chips`]. The edit creates a new run, which is replayed up to the
    /// current time. The old run is kept, unless this is a repeated edit of the same chip. Text that does not parse is
    /// an error and changes nothing. An action that is invalid at its time becomes a rejected chip.
    pub fn edit_chip(&mut self, index: usize, edit: &ChipEdit) -> Result<EditResult, InputError> {
        let mut entries = self.chip_entries();
        if index >= entries.len() {
            return Err(InputError(tr!("there is no action {number}", number = index + 1)));
        }

        let old = entries.swap_remove(index);
        let description = RunEdit::Without(RunEdit::Action(old.text.clone()).into());
        let ChipEdit::Change { time, words } = edit else {
            return self.rerun_with_edits(&[index], Vec::new(), description, RerunKind::Edit);
        };

        // Show the action in canonical syntax, however it was typed.
        let words = &self.read_input(words)?.to_string();
        let message = old.message.or_else(|| self.message_of_step(old.step?));
        let message = if message_id_in(&old.text) == message_id_in(words) { message } else { None };

        // If the time is unchanged, keep the action's position among the events at that time.
        let at = if *time == old.time { old.step } else { None };
        let action = ScheduledAction { time: *time, text: words.clone(), message };
        self.rerun_with_edits(
            &[index],
            vec![(action, at)],
            RunEdit::Action(words.clone()).at(*time),
            RerunKind::Edit,
        )
    }

    /// Moves all inputs of a press to another time, like an [edit](Session::edit_chip) of a single chip.
    pub fn move_press(&mut self, press: &Press, time: Time) -> Result<EditResult, InputError> {
        let mut dropped = Vec::new();
        let mut added = Vec::new();
        for recorded in &press.inputs {
            let text = recorded.input.to_string();
            let index = self.chip_index_of_step(recorded.step);
            dropped.push(index.ok_or_else(|| InputError(tr!("`{text}` is not in this run")))?);

            added.push((
                ScheduledAction { time, text, message: self.message_of_step(recorded.step) },
                None,
            ));
        }

        let description = RunEdit::of(press.inputs.iter().map(|it| &it.input)).at(time);
        self.rerun_with_edits(&dropped, added, description, RerunKind::Edit)
    }

    /// Inserts an action at any time in the run, and replays from there.
    pub fn add_chip(&mut self, time: Time, words: &str) -> Result<EditResult, InputError> {
        let words = self.read_input(words)?.to_string();
        self.add_actions(vec![ScheduledAction { time, text: words, message: None }])
    }

    /// Returns the learner's actions in the current run, so that they can be [added](Session::add_actions) to another
    /// run.
    pub fn learner_actions(&mut self) -> Vec<ScheduledAction> {
        self.actions_after(0, Time::ZERO, &[])
    }

    /// Inserts all of these actions at their times, creating a single new run. An action on a message is applied to the
    /// corresponding message in this run.
    pub fn add_actions(&mut self, actions: Vec<ScheduledAction>) -> Result<EditResult, InputError> {
        let mut description = Vec::new();
        for ScheduledAction { time, text: words, .. } in &actions {
            self.read_input(words)?;
            description.push(RunEdit::Action(words.clone()).at(*time));
        }
        let added = actions.into_iter().map(|action| (action, None)).collect();
        self.rerun_with_edits(&[], added, RunEdit::All(description), RerunKind::Edit)
    }

    /// Replays the run up to the current time without the learner's faults.
    pub fn clear_faults(&mut self) -> Result<EditResult, InputError> {
        let recorded: Vec<Recorded> =
            self.inputs().filter(|recorded| !recorded.is_scripted()).cloned().collect();
        let faults =
            recorded.into_iter().filter(|recorded| self.was_fault(recorded)).collect::<Vec<_>>();
        let indexes: Vec<usize> =
            faults.iter().filter_map(|fault| self.chip_index_of_step(fault.step)).collect();
        if indexes.is_empty() {
            return Err(InputError(tr!("you have not injected a fault in this run").into()));
        }

        self.rerun_with_edits(
            &indexes,
            Vec::new(),
            RunEdit::Named(msg!("without the faults").into()),
            RerunKind::Edit,
        )
    }

    /// Replays the run without these chips, as an undo. `description` names the undone actions.
    pub(super) fn undo_chips(
        &mut self,
        indexes: &[usize],
        description: &RunEdit,
    ) -> Result<EditResult, InputError> {
        let redo = std::mem::take(&mut self.redo_stack);
        let changed = self.rerun_with_edits(
            indexes,
            Vec::new(),
            RunEdit::Without(description.clone().into()),
            RerunKind::Undo,
        );
        self.redo_stack = redo;
        changed
    }

    /// Returns the index of the chip for the input at this step.
    pub(super) fn chip_index_of_step(&self, step: StepIndex) -> Option<usize> {
        self.chip_entries().iter().position(|entry| entry.step == Some(step))
    }

    // ---- internals ----

    fn chip_entries(&self) -> Vec<ChipEntry> {
        let kept = &self.runs[self.current_index];
        let mut entries: Vec<ChipEntry> =
            self.inputs().map(|recorded| self.chip_entry_of_input(recorded)).collect();
        let by_learner = kept.rejected_actions.iter().map(|refused| ChipEntry {
            step: None,
            time: refused.time,
            text: refused.text.clone(),
            script_line: None,
            message: refused.message.clone(),
            rejection: Some(refused.reason.clone()),
        });

        let by_script = self.problems().filter_map(|problem| self.rejected_line_entry(problem));
        let mut refused: Vec<ChipEntry> = by_learner.collect();
        refused.extend(by_script);
        for entry in refused {
            // Rejected actions are rare, so insert each one by a linear search on its time.
            let index = entries.iter().position(|other| other.time > entry.time);
            entries.insert(index.unwrap_or(entries.len()), entry);
        }
        entries
    }

    fn chip_entry_of_input(&self, recorded: &Recorded) -> ChipEntry {
        ChipEntry {
            step: Some(recorded.step),
            time: recorded.time,
            text: recorded.input.to_string(),
            script_line: recorded.line,
            message: None,
            rejection: None,
        }
    }

    /// Returns the chip for a script line whose action was rejected.
    fn rejected_line_entry(&self, problem: &Problem) -> Option<ChipEntry> {
        let script = self.script_progress()?.runner.script();
        let line = script.lines.iter().position(|line| line.number == problem.line)?;
        let Action::Input(words) = &script.lines[line].act else { return None };

        (problem.kind == ProblemKind::Refused).then(|| ChipEntry {
            step: None,
            time: problem.time,
            text: words.to_string(),
            script_line: Some(line),
            message: None,
            rejection: Some(problem.message.clone()),
        })
    }

    /// Replays the run without the chips in `dropped` and with the actions in `added`. An added action with a step
    /// index is applied just before that step, and an added action without a step index is applied at its time. The
    /// result reports the chip of the last added action.
    fn rerun_with_edits(
        &mut self,
        dropped: &[usize],
        added: Vec<(ScheduledAction, Option<StepIndex>)>,
        description: RunEdit,
        rerun_kind: RerunKind,
    ) -> Result<EditResult, InputError> {
        if added.iter().any(|(action, _)| action.time > TIME_MAX) {
            return Err(InputError(tr!("an action cannot be later than {TIME_MAX}")));
        }

        // Everything that can fail comes before the first change, so a refused edit leaves the session as it was.
        let entries = self.chip_entries();
        let words = dropped.iter().map(|&index| &entries[index].text);
        words
            .chain(added.iter().map(|(action, _)| &action.text))
            .try_for_each(|words| self.check_text_permitted(words))?;

        // `dropped` holds indices of this run's chips, so read all that they refer to before switching to the fork.
        let here = self.current_position();
        let clock = here.1;
        let again = self.run_before_repeated_edit(dropped);
        let from = self.earliest_affected_position(dropped, &added);
        self.check_changeable(from.0)?;
        let mut actions = self.actions_after(from.0, from.1, dropped);
        let mut own = None;
        for (action, at) in added {
            let exact = at.is_some();
            own = Some((insert_by_time(&mut actions, action, exact), exact));
        }
        let skipped_lines = self.script_lines_of_chips(dropped);

        // Switching saves the present position in the old run, but undo must return to where the learner was.
        self.move_to_computed(from.0, from.1);
        self.run.wait_until(from.1);
        let fork = self.fork_at(from);
        let refused_before = |entry: &RejectedAction| entry.time < from.1;
        let left_run = self.runs[self.current_index].id;
        self.switch_to_fork(fork, from, description);
        let old = self.runs.iter_mut().find(|run| run.id == left_run);
        old.expect("the previous run is still stored").saved_position = here;

        // Later actions are tried again below, and the script's dropped lines must be gone before the run moves on.
        self.runs[self.current_index].rejected_actions.retain(refused_before);
        self.skip_lines(skipped_lines);

        let last = from.0 + REPLAY_MAX;
        let mut refused = Vec::new();
        let mut own_time = None;
        for (index, action) in actions.into_iter().enumerate() {
            let is_own = own.map(|(own, _)| own) == Some(index);
            if !(is_own && own.is_some_and(|(_, exact)| exact)) {
                self.run_to(action.time, last);
            }
            own_time = own_time.or(is_own.then(|| (self.position(), action.time)));

            refused.extend(self.reapply_or_reject(action));
        }

        // Record the edit at the new run's end, which tells undo whether the learner has acted since. Then seek back.
        self.run_to(clock.max(self.clock()), last);
        let chip = own_time.and_then(|(step, time)| self.chip_index_at(step, time));
        let kept = again.unwrap_or(left_run);
        match rerun_kind {
            RerunKind::Edit => self.record_edit(left_run, kept, chip),
            RerunKind::Undo => self.record_undo(left_run, from.0),
        }
        self.seek_time(clock.min(self.end().1));
        self.redo_stack.clear();
        Ok(EditResult { kept, refused, chip })
    }

    /// Records the run that undo returns to. If the same chip is edited repeatedly, only the run from before the first
    /// edit is kept, not one run per edit.
    fn record_edit(&mut self, old: RunId, kept: RunId, chip: Option<usize>) {
        let first_step_after_edit = self.end().0;
        if old != kept
            && let Some(index) = self.runs.iter().position(|run| run.id == old)
        {
            let between = self.runs.remove(index);
            self.current_index -= usize::from(index < self.current_index);
            if let (Some(origin), Some(earlier)) =
                (&mut self.runs[self.current_index].origin, between.origin)
            {
                origin.from = kept;
                (origin.step, origin.time) =
                    (origin.step, origin.time).min((earlier.step, earlier.time));
            }
        }

        self.runs[self.current_index].undo_target =
            Some(UndoTarget { run: kept, first_step_after_edit, edited_chip: chip });
    }

    /// After an undo, copies the undo target of the run `old` to the current run. `from` is the first step that the
    /// undo changed. If `from` is before the target's `first_step_after_edit`, the current run gets no undo target.
    fn record_undo(&mut self, old: RunId, from: StepIndex) {
        let left =
            self.runs.iter().find(|run| run.id == old).and_then(|run| run.undo_target.clone());
        self.runs[self.current_index].undo_target =
            left.filter(|left| left.first_step_after_edit <= from);
    }

    /// Returns the run from before the last edit, if that edit was to the same chip and nothing has been done since.
    fn run_before_repeated_edit(&self, dropped: &[usize]) -> Option<RunId> {
        let left = self.runs[self.current_index].undo_target.as_ref()?;
        let same = left.edited_chip.is_some() && dropped == left.edited_chip.as_slice();
        let since = self
            .inputs()
            .any(|recorded| recorded.step >= left.first_step_after_edit && !recorded.is_scripted());
        let there = self.runs.iter().any(|kept| kept.id == left.run);
        (same && !since && there).then_some(left.run)
    }

    /// Returns the earliest position and time that an edit affects.
    fn earliest_affected_position(
        &self,
        dropped: &[usize],
        added: &[(ScheduledAction, Option<StepIndex>)],
    ) -> (StepIndex, Time) {
        let end = self.end();
        let at = |step: Option<StepIndex>, time: Time| {
            let time = time.min(end.1);
            (step.unwrap_or_else(|| self.marks().after(time)), time)
        };
        let entries = self.chip_entries();
        let indexes = dropped.iter().map(|&index| at(entries[index].step, entries[index].time));
        let own = added.iter().map(|(action, step)| at(*step, action.time));
        indexes.chain(own).min().unwrap_or(end)
    }

    /// Returns the learner's actions from this position on, except the dropped chips.
    fn actions_after(
        &mut self,
        step: StepIndex,
        time: Time,
        dropped: &[usize],
    ) -> Vec<ScheduledAction> {
        let mut actions = Vec::new();
        for (index, entry) in self.chip_entries().into_iter().enumerate() {
            let later = entry.step.map_or(entry.time >= time, |own| own >= step);
            if dropped.contains(&index) || entry.script_line.is_some() || !later {
                continue;
            }
            let message = entry.message.or_else(|| self.message_of_step(entry.step?));
            actions.push(ScheduledAction { time: entry.time, text: entry.text, message });
        }
        actions
    }

    /// Returns the message that the input at this step targeted, if any.
    fn message_of_step(&mut self, step: StepIndex) -> Option<MessageSignature> {
        match &self.step_at(step)?.cause {
            Cause::Input { message, .. } => message.as_ref().map(MessageSignature::of),
            Cause::Start | Cause::Deliver(_) | Cause::Timer(_) => None,
            Cause::Undelivered { .. } | Cause::Held(_) => None,
        }
    }

    /// Makes the followed script skip these lines. For a line that was already rejected, removes its problem instead.
    fn skip_lines(&mut self, dropped: Vec<(usize, Time)>) {
        let Session { runs, current_index, run, .. } = self;
        let Some(following) = &mut runs[*current_index].script_progress else { return };
        for (line, time) in dropped {
            if !following.remove_problem(line, time) {
                following.runner.skip_line(line);
            }
        }
        following.record_state(run.as_ref());
    }

    /// Returns the script line and time of each of these chips that came from the script.
    fn script_lines_of_chips(&self, indexes: &[usize]) -> Vec<(usize, Time)> {
        let entries = self.chip_entries();
        let line = |&index: &usize| Some((entries[index].script_line?, entries[index].time));
        indexes.iter().filter_map(line).collect()
    }

    /// Advances to `time`, ignoring any `stop`, but not beyond the position `last`.
    pub(super) fn run_to(&mut self, time: Time, last: StepIndex) {
        loop {
            let left = last.saturating_sub(self.position());
            if self.step_forward_until(time, left, |_| SeekControl::Continue).halt != Halt::Stop {
                return;
            }
        }
    }

    /// Reapplies an action. If it is invalid, keeps it as a rejected chip, and returns its text and the reason.
    fn reapply_or_reject(&mut self, action: ScheduledAction) -> Option<(String, String)> {
        let InputError(reason) = self.reapply(&action).err()?;
        let ScheduledAction { time, text, message } = action;
        let refusal = (text.clone(), reason.clone());
        self.runs[self.current_index].rejected_actions.push(RejectedAction {
            time,
            text,
            message,
            reason,
            original: None,
        });
        Some(refusal)
    }

    /// Reapplies an action from another run, retargeting it to the corresponding message if necessary.
    fn reapply(&mut self, action: &ScheduledAction) -> Result<(), InputError> {
        if self.clock() < action.time {
            return Err(InputError(tr!("it is too far ahead to be replayed at once").into()));
        }
        let template = match &action.message {
            Some(message) => self.retarget_message(&action.text, message)?,
            None => self.read_input(&action.text)?,
        };
        self.apply_template(&template).map(|_| ())
    }

    /// Retargets an action to the nearest message like `original`.
    fn retarget_message(
        &self,
        words: &str,
        original: &MessageSignature,
    ) -> Result<Template, InputError> {
        let Some(id) = original.nearest_in(self.run()) else {
            let MessageSignature { kind, from, to, .. } = original;
            return Err(InputError(tr!("no {kind} from {from} to {to} is in flight at that time")));
        };

        match ActionWords::parse(words) {
            Some(mut action) if action.message_id().is_some() => {
                action.arguments[0] = id.to_string();
                self.read_input(&action.to_string())
            }
            _ => self.read_input(words),
        }
    }

    /// Returns the index of the chip that was applied at this step, or rejected at this time.
    fn chip_index_at(&self, step: StepIndex, time: Time) -> Option<usize> {
        let entries = self.chip_entries();
        let recorded = entries
            .iter()
            .position(|entry| entry.step == Some(step) && entry.script_line.is_none());
        let refused = |entry: &ChipEntry| entry.rejection.is_some() && entry.time == time;
        recorded
            .filter(|&index| entries[index].time == time)
            .or_else(|| entries.iter().rposition(refused))
    }
}

/// Inserts an action in time order and returns its index. If `first` is true, the action is placed before other actions
/// with the same time.
fn insert_by_time(
    actions: &mut Vec<ScheduledAction>,
    action: ScheduledAction,
    first: bool,
) -> usize {
    let index = actions
        .iter()
        .position(|other| if first { other.time >= action.time } else { other.time > action.time });
    let index = index.unwrap_or(actions.len());
    actions.insert(index, action);
    index
}

/// Returns the message id in an action's text, if any.
fn message_id_in(words: &str) -> Option<MsgId> {
    ActionWords::parse(words)?.message_id()
}
