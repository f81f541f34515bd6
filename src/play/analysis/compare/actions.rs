//! Applies an action to all compared runs at once.

use crate::{RunId, STEPS_PER_MOVE_MAX, ScheduledAction, Session};
use faultline_sim::view::Envelope;
use faultline_sim::{Input, InputError, StepIndex, Time};

use super::{Runs, Side};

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
    /// the learner acted. If an input targets a message of that side, the other runs apply the input to their
    /// corresponding message. If no input is valid in a run, that run's result gives the reason. In a manual network,
    /// the consequences of the action are played too.
    pub fn act(&mut self, side: usize, inputs: &[Input]) -> ActionResults {
        if let Some(session) = self.single_session() {
            session.begin_move();
        }

        let scene = self.sides[side].session.scene();
        let message = |input: &Input| {
            let id = input.message()?;
            let flight = scene.messages.iter().find(|flight| flight.message.id == id)?;
            Some(&flight.message)
        };

        let inputs: Vec<_> = inputs.iter().map(|input| (input, message(input))).collect();
        let before: Vec<_> = self
            .sides
            .iter()
            .map(|side| (side.session.run_id(), side.session.position()))
            .collect();

        let results: Vec<_> = self.sides.iter_mut().map(|side| side.act(&inputs)).collect();
        let mut changed_past = false;
        if results.iter().any(Result::is_ok) {
            self.action_count += 1;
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
            self.find_differences();
            if let Some(session) = self.single_session() {
                session.finish_move();
            } else if self.sides[side].session.is_network_manual() {
                self.seek(self.clock() + Session::MOVE_INTERVAL, STEPS_PER_MOVE_MAX);
            }
        }

        ActionResults { told: results, changed_past }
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

impl Side {
    /// Applies the valid inputs of an action, and describes the result. Each input is paired with the message that it
    /// targets, if any.
    fn act(&mut self, inputs: &[(&Input, Option<&Envelope>)]) -> Result<String, InputError> {
        let run = self.session.run_id();
        let fork_point = (self.session.position(), self.session.clock());
        let mut sentences = Vec::new();
        let mut refused = None;
        for (input, message) in inputs {
            let acted = match message {
                Some(message) => self.session.act_like(input, message),
                None => self.session.act((*input).clone()),
            };
            match acted {
                Ok(acted) => {
                    if !sentences.is_empty() {
                        self.session.merge_into_previous_action(&input.to_string());
                    }
                    sentences.push(self.session.sentence(&acted.step));
                }
                Err(why) => refused = refused.or(Some(why)),
            }
        }

        if let Some(why) = refused
            && sentences.is_empty()
        {
            return Err(why);
        }

        self.switch_track(run, fork_point);
        if self.track.position() > 0 {
            self.record_steps();
        }
        Ok(sentences.join(" "))
    }

    /// Switches to the outcome history (track) of the session's current run, after an action, an undo or a redo at
    /// `fork_point`. The old track is stored under `previous_run`. If the current run has no track yet, that run gets a
    /// copy of the old track up to `fork_point`.
    pub(super) fn switch_track(&mut self, previous_run: RunId, fork_point: (StepIndex, Time)) {
        let current = self.session.run_id();
        let track = match self.other_tracks.iter().position(|(run, _)| *run == current) {
            Some(index) => self.other_tracks.swap_remove(index).1,
            None => self.track.fork_at(fork_point),
        };
        self.other_tracks.push((previous_run, std::mem::replace(&mut self.track, track)));
        let stored = self.session.runs();
        self.other_tracks
            .retain(|(run, _)| *run != current && stored.iter().any(|it| it.id == *run));
    }
}
