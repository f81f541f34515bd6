//! Applies an action to all compared runs at once.

use crate::replay::{Counterpart, Recast, paired_inputs};
use crate::{STEPS_PER_MOVE_MAX, Session};
use faultline_sim::{Input, InputError, StepIndex, Time, tr};

use super::{ComparisonKind, Runs, Side, Skipped};

/// The result of applying an action to all runs.
pub struct ActionResults {
    /// For each side, a description of what happened, or the reason why the action was rejected.
    pub told: Vec<Result<String, InputError>>,
    /// Whether the action forked a run, because it was applied before that run's end.
    pub changed_past: bool,
    /// Whether that has removed later actions of the learner.
    pub removed_actions: bool,
}

impl ActionResults {
    /// Returns whether every run rejected the action.
    pub fn is_refused(&self) -> bool {
        self.told.iter().all(Result::is_err)
    }
}

impl Runs {
    /// Applies `inputs` to all runs at the current time, as a single action. `side` is the index of the side on which
    /// the learner acted. The other runs apply it to their corresponding nodes and messages, so killing the leader kills
    /// each run's leader. If no input is valid in a run, that run's result gives the reason. In a manual network, the
    /// consequences of the action are played too.
    pub fn act(&mut self, side: usize, inputs: &[Input]) -> ActionResults {
        if inputs.iter().any(|input| self.would_erase_difference(input)) {
            let why = || Err(InputError(tr!("the runs differ in this setting").into()));
            let told = self.sides.iter().map(|_| why()).collect();
            return ActionResults { told, changed_past: false, removed_actions: false };
        }
        if let Some(session) = self.single_session() {
            session.begin_move();
        }

        let recast: Vec<_> =
            (0..self.sides.len()).map(|to| self.recast(side, to, inputs)).collect();
        let has_later_actions = self.sides.iter().any(|side| {
            let mut inputs = side.session.inputs();
            inputs.any(|it| !it.is_scripted() && it.step >= side.session.position())
        });
        let before: Vec<_> = self
            .sides
            .iter()
            .map(|side| (side.session.run_id(), side.session.position()))
            .collect();

        let (results, rejected): (Vec<_>, Vec<_>) =
            self.sides.iter_mut().zip(&recast).map(|(side, inputs)| side.act(inputs)).unzip();
        let mut changed_past = false;
        if results.iter().any(Result::is_ok) {
            self.action_count += 1;
            self.note_skipped(inputs, &rejected);
            for (side, &(run, step)) in self.sides.iter_mut().zip(&before) {
                side.session.record_action_number(
                    self.action_count,
                    (side.session.position() > step).then_some(step),
                );
                changed_past |= side.session.run_id() != run;
            }

            self.invalidate_differences(
                before.iter().map(|(_, step)| *step).min().unwrap_or_default(),
            );
            self.find_differences(u64::MAX);
            if let Some(session) = self.single_session() {
                session.finish_move();
            } else if self.sides[side].session.is_network_manual() {
                self.seek(self.clock() + Session::MOVE_INTERVAL, STEPS_PER_MOVE_MAX);
            }
        }

        ActionResults {
            told: results,
            changed_past,
            removed_actions: changed_past && has_later_actions,
        }
    }

    /// Returns whether an input would give all runs one value of a setting in which they differ.
    pub fn would_erase_difference(&self, input: &Input) -> bool {
        let Input::Set(name, _) = input else { return false };
        let sessions = self.sides.iter().map(|side| &side.session);
        let mut values = sessions.filter_map(|it| it.lab().param(name).map(|_| it.param(name)));
        self.kind != ComparisonKind::Runs
            && values.next().is_some_and(|first| values.any(|it| it != first))
    }

    /// Returns whether an action now gives the same runs as a replay would. It does not if a side has later actions, has
    /// skipped or postponed one, or has to wait for this one.
    pub fn can_act_at_once(&self, side: usize, inputs: &[Input]) -> bool {
        let has_later_inputs = |Side { session, .. }: &Side| {
            session.inputs().last().is_some_and(|it| it.step >= session.position())
        };
        let has_counterparts = |to| self.recast(side, to, inputs).iter().all(Result::is_ok);
        let is_behind = |side: &Side| {
            let pairs = paired_inputs(&self.sides[0].session, &side.session);
            pairs.iter().any(|[one, other]| one.time != other.time)
        };

        self.skipped().next().is_none()
            && !self.sides.iter().any(is_behind)
            && !self.sides.iter().any(has_later_inputs)
            && (0..self.sides.len()).all(has_counterparts)
    }

    /// Returns the inputs that do in `own`, the run that the sides replay, what these do in a side. `own` is moved on if
    /// it has to wait for them.
    pub fn inputs_for(
        &self,
        side: usize,
        inputs: &[Input],
        own: &mut Session,
    ) -> Result<Vec<Input>, String> {
        let source = &self.sides[side].session;
        let mut found = Recast::inputs_between(source, own, inputs);
        let wait: Option<Time> = found.iter().find_map(|it| it.as_ref().err()?.1);
        if let Some(time) = wait {
            own.play_through(time);
            found = Recast::inputs_between(source, own, inputs);
        }

        match found.first() {
            Some(Err((missing, _))) if found.iter().all(Result::is_err) => Err(missing.to_string()),
            _ => Ok(found.into_iter().flatten().collect()),
        }
    }

    /// Returns the inputs that do in the side `to` what these do in the side `from`.
    fn recast(&self, from: usize, to: usize, inputs: &[Input]) -> Vec<Counterpart> {
        let [source, target] = [from, to].map(|it| &self.sides[it].session);
        match self.kind {
            _ if from == to => inputs.iter().cloned().map(Ok).collect(),
            ComparisonKind::Runs => Recast::inputs_by_name(source, target, inputs),
            ComparisonKind::Setups | ComparisonKind::Labs(_) => {
                Recast::inputs_between(source, target, inputs)
            }
        }
    }

    /// Remembers each input of the latest action that only some sides have rejected.
    fn note_skipped(&mut self, inputs: &[Input], rejected: &[Vec<usize>]) {
        let is_shared = |index: &&usize| rejected.iter().all(|it| it.contains(index));
        for (side, indices) in rejected.iter().enumerate() {
            for index in indices.iter().filter(|it| !is_shared(it)) {
                let action = inputs[*index].to_string();
                let number = Some(self.action_count);
                self.skipped.push(Skipped { side, time: self.clock(), action, number });
            }
        }
    }

    /// Returns whether any run contains an action that the learner has performed and not undone.
    pub(super) fn has_actions(&self) -> bool {
        self.sides.iter().any(|side| side.session.inputs().any(|made| !made.is_scripted()))
    }

    /// Discards the differences found at or after the step `from`, so that they are recomputed.
    pub(super) fn invalidate_differences(&mut self, from: StepIndex) {
        for side in &mut self.sides {
            side.matching_steps = side.matching_steps.min(from);
            side.first_difference.take_if(|difference| difference.step >= from);
        }
    }
}

impl Side {
    /// Applies the valid inputs of an action. Returns a description of the result, and the indices of the others.
    fn act(&mut self, inputs: &[Counterpart]) -> (Result<String, InputError>, Vec<usize>) {
        let mut sentences = Vec::new();
        let mut refused = None;
        let mut rejected = Vec::new();
        for (index, input) in inputs.iter().enumerate() {
            let input = input.as_ref().map_err(|(missing, _)| InputError(missing.to_string()));
            match input.and_then(|input| Ok((input, self.session.act(input.clone())?))) {
                Ok((input, acted)) => {
                    if !sentences.is_empty() {
                        self.session.merge_into_previous_action(&input.to_string());
                    }
                    sentences.push(self.session.sentence(&acted.step));
                }
                Err(why) => {
                    refused = refused.or(Some(why));
                    rejected.push(index);
                }
            }
        }

        if let Some(why) = refused
            && sentences.is_empty()
        {
            return (Err(why), rejected);
        }
        (Ok(sentences.join(" ")), rejected)
    }
}
