//! Applies an action to all compared runs at once.

use crate::session::Recast;
use crate::{STEPS_PER_MOVE_MAX, ScheduledAction, Session};
use faultline_sim::view::Envelope;
use faultline_sim::{Input, InputError, StepIndex, tr};

use super::{ComparisonKind, Runs, Side, Skipped};

/// The result of applying an action to all runs.
pub struct ActionResults {
    /// For each side, a description of what happened, or the reason why the action was rejected.
    pub told: Vec<Result<String, InputError>>,
    /// Whether the action forked a run, because it was applied before that run's end.
    pub changed_past: bool,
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
            return ActionResults { told, changed_past: false };
        }
        if let Some(session) = self.single_session() {
            session.begin_move();
        }

        let scene = self.sides[side].session.scene();
        let message = |input: &Input| {
            let id = input.message()?;
            let flight = scene.messages.iter().find(|flight| flight.message.id == id)?;
            Some(&flight.message)
        };

        let own: Vec<_> = inputs.iter().map(|it| (it.clone(), message(it).cloned())).collect();
        let recast: Vec<_> = (0..self.sides.len()).map(|to| self.recast(side, to, &own)).collect();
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

        ActionResults { told: results, changed_past }
    }

    /// Returns whether an input would give all runs one value of a setting in which they differ.
    pub fn would_erase_difference(&self, input: &Input) -> bool {
        let Input::Set(name, _) = input else { return false };
        let sessions = self.sides.iter().map(|side| &side.session);
        let mut values = sessions.filter_map(|it| it.lab().param(name).map(|_| it.param(name)));
        self.kind != ComparisonKind::Runs
            && values.next().is_some_and(|first| values.any(|it| it != first))
    }

    /// Returns the inputs that do in the side `to` what these do in the side `from`.
    fn recast(&self, from: usize, to: usize, inputs: &[Targeted]) -> Vec<Targeted> {
        // Forked runs differ in their actions, so a node's part in one says nothing about another.
        if from == to || self.kind == ComparisonKind::Runs {
            return inputs.to_vec();
        }

        let mut recast = Recast::between(&self.sides[from].session, &self.sides[to].session);
        let map = |(input, message): &Targeted| {
            (recast.input(input.clone()), message.as_ref().map(|it| recast.message(it)))
        };
        inputs.iter().map(map).collect()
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

    /// Returns each side's name and the actions that the learner has performed on that side, excluding undone actions.
    pub fn learner_actions(&mut self) -> Vec<(String, Vec<ScheduledAction>)> {
        self.sides
            .iter_mut()
            .map(|side| (side.name.clone(), side.session.learner_actions()))
            .collect()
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

/// An input, with the message that it targets, if any.
type Targeted = (Input, Option<Envelope>);

impl Side {
    /// Applies the valid inputs of an action. Returns a description of the result, and the indices of the others.
    fn act(&mut self, inputs: &[Targeted]) -> (Result<String, InputError>, Vec<usize>) {
        let mut sentences = Vec::new();
        let mut refused = None;
        let mut rejected = Vec::new();
        for (index, (input, message)) in inputs.iter().enumerate() {
            let acted = match message {
                Some(message) => self.session.act_like(input, message),
                None => self.session.act(input.clone()),
            };
            match acted {
                Ok(acted) => {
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
