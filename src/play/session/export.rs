//! Exports a run, together with the rest of its script, so that it can be shared and resumed elsewhere.

use crate::script::{Action, Line, Script, Trigger};
use faultline_sim::{StepIndex, Time};

use super::Session;

impl Session {
    /// Returns a script that resumes the current run where its computed part ends: the recorded inputs, then the
    /// followed script's remaining lines.
    ///
    /// Expectations that were already checked stay in the script, so that an exercise keeps its grade. Past firings of
    /// `every` lines appear as plain actions, and the `every` lines are reactivated after them.
    pub fn resumable(&self) -> Script {
        let mut script = self.script();
        let Some(following) = self.script_progress() else { return script };

        // Drop the recording's final `stop`.
        script.lines.pop();
        let (completed, left) = following.runner.completed_and_remaining_lines();
        let mut lines = self.with_expectations(script.lines);
        let every_lines = completed.iter().filter(|line| matches!(line.trigger, Trigger::Every(_)));
        lines.extend(every_lines.cloned());
        lines.extend(left.iter().cloned());

        // If the first pending line has a relative delay, make its time absolute. The delay must count from the
        // preceding script line, but in the exported script a relative delay would count from the last recorded action.
        if let (Some(first), Some(line)) =
            (left.first(), lines.iter_mut().rev().nth(left.len().saturating_sub(1)))
            && let Trigger::After(span) = first.trigger
        {
            line.trigger = Trigger::At(following.runner.previous_line_time() + span);
        }

        renumber_lines(&mut lines);
        Script { lines, digest: None, ..script }
    }

    /// Returns the current run as a script for sharing, with all past and pending actions.
    ///
    /// Once the followed script's last action has run, the result is the exact recording with its digest. It includes
    /// the script's expectations, so that an exercise keeps its grade. While actions remain, the result is the followed
    /// script itself if the learner has changed nothing. Otherwise it is the result of [`Session::resumable`], which
    /// has no digest because the end of the run is not yet known.
    pub fn shared(&self) -> Script {
        let following =
            self.script_progress().filter(|following| following.runner.next_line().is_some());
        if let Some(following) = following
            && following
                .runner
                .completed_and_remaining_lines()
                .1
                .iter()
                .any(|line| line.act != Action::Stop)
        {
            return if self.is_untouched() {
                following.runner.script().clone()
            } else {
                self.resumable()
            };
        }

        let mut script = self.script();
        script.lines = self.with_expectations(script.lines);
        renumber_lines(&mut script.lines);
        script
    }

    /// Merges the followed script's past expectations and captions into the lines of a recording.
    fn with_expectations(&self, record: Vec<Line>) -> Vec<Line> {
        let Some(following) = self.script_progress() else { return record };
        let completed = following.runner.completed_lines().iter().enumerate();
        // Keep each line's original time or condition as its trigger where possible. A step index would refer to a
        // different time when the exercise is attempted again with other actions.
        let timed = completed.scan(Some(Time::ZERO), |before, (index, line)| {
            *before = match line.trigger {
                Trigger::At(time) => Some(time),
                Trigger::After(span) => before.map(|before| before + span),
                Trigger::Every(_) => *before,
                Trigger::Before(_) | Trigger::When(_) => None,
            };
            Some((index, line, *before))
        });

        let annotations = timed.filter(|(_, line, _)| line.is_expectation_or_caption()).filter_map(
            |(index, line, time)| {
                let at = following.completed_position(index)?;
                let trigger = match (&line.trigger, time) {
                    (Trigger::At(_) | Trigger::After(_), Some(time)) => Trigger::At(time),
                    (Trigger::When(_), _) => line.trigger.clone(),
                    _ => Trigger::Before(at),
                };
                Some((at, Line { trigger, ..line.clone() }))
            },
        );

        // The final `stop` comes after all expectations and captions.
        let steps = self.inputs().map(|recorded| recorded.step).chain([StepIndex::MAX]);
        merge_by_position(annotations, steps.zip(record))
    }
}

/// Numbers the lines from 2, because line 1 of a script is its setup.
fn renumber_lines(lines: &mut [Line]) {
    for (index, line) in lines.iter_mut().enumerate() {
        line.number = index + 2;
    }
}

/// Merges two lists by position. At the same position, expectations and captions precede inputs.
fn merge_by_position(
    annotations: impl Iterator<Item = (StepIndex, Line)>,
    inputs: impl Iterator<Item = (StepIndex, Line)>,
) -> Vec<Line> {
    let mut annotations = annotations.peekable();
    let mut lines = Vec::new();
    for (step, input) in inputs {
        while let Some((_, annotation)) = annotations.next_if(|(at, _)| *at <= step) {
            lines.push(annotation);
        }
        lines.push(input);
    }

    lines.extend(annotations.map(|(_, annotation)| annotation));
    lines
}
