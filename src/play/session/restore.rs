//! Rebuilds a session after a reload: the learner's own actions, and the other saved runs.

use std::ops::RangeInclusive;

use super::{Origin, REPLAY_MAX, RUNS_MAX, RunEdit, RunId, Session};
use crate::script::{Action, Script, Trigger};

impl Session {
    /// Returns each of the learner's actions as the numbers of its inputs. The run's first input is number 1.
    pub fn own_actions(&self) -> Vec<RangeInclusive<usize>> {
        let mut actions: Vec<RangeInclusive<usize>> = Vec::new();
        for (number, input) in (1..).zip(self.inputs()).filter(|(_, it)| !it.is_scripted()) {
            let joined = actions.pop_if(|_| input.joined);
            actions.push(joined.map_or(number, |it| *it.start())..=number);
        }
        actions
    }

    /// Plays a [shared](Session::shared) script, and performs its [own actions](Session::own_actions) as the learner.
    ///
    /// Returns `None` unless that gives the recorded run within [`REPLAY_MAX`] steps.
    pub fn with_own_actions(script: &Script, own: &[RangeInclusive<usize>]) -> Option<Session> {
        let mut scripted = Script { setup: script.setup.clone(), lines: Vec::new(), digest: None };
        let mut session = Session::new(script.setup.clone()).ok()?;
        let is_recording_end = |act: &Action| *act == Action::Stop && script.digest.is_some();
        let input_count = own.iter().map(|it| it.clone().count()).fold(0, usize::saturating_add);
        if script.lines.iter().filter(|it| !is_recording_end(&it.act)).count() > input_count {
            session = Session::play_script(&scripted).ok()?;
        }

        let mut number = 0;
        for line in &script.lines {
            let is_input = matches!(line.act, Action::Input(_));
            number += usize::from(is_input);
            let action = own.get(own.partition_point(|it| *it.end() < number));
            let action = action.filter(|it| is_input && it.contains(&number));
            if action.is_none() && !is_recording_end(&line.act) {
                scripted.lines.push(line.clone());
                continue;
            }

            // The script gets no line before the actions above it, so that those of one instant keep their order.
            session.extend_script(&scripted);
            session.advance_to(&line.trigger)?;
            if let Some(action) = action {
                session.act_from_text(&line.act.to_string()).ok()?;
                if number > *action.start() {
                    session.history_mut().join_last_input();
                }
            } else if script.digest != Some(session.digest()) {
                return None;
            }
        }

        session.extend_script(&scripted);
        Some(session)
    }

    /// Makes the followed script's inputs the learner's `own` actions, if they are nothing else and all have been taken.
    pub fn claim_actions(&mut self, own: &[RangeInclusive<usize>]) {
        let lines = self.followed().map_or(&[][..], |it| &it.lines);
        let count = lines.iter().filter(|it| it.act != Action::Stop).count();
        let numbers = own.iter().cloned().flatten();
        if count == 0 || self.inputs().len() != count || !numbers.eq(1..=count) {
            return;
        }

        self.history_mut().attribute_inputs_to_learner(own);
        self.runs[self.current_index].script_progress = None;
    }

    fn extend_script(&mut self, script: &Script) {
        if self.followed().is_some_and(|it| it.lines.len() < script.lines.len()) {
            self.continue_with(script.clone());
        }
    }

    /// Plays up to the time or the position of a recorded line.
    fn advance_to(&mut self, trigger: &Trigger) -> Option<()> {
        let has_arrived = match *trigger {
            Trigger::At(time) => {
                self.play_for(time.since(self.clock()), REPLAY_MAX.saturating_sub(self.position()));
                self.clock() == time
            }
            Trigger::Before(step) => {
                self.seek_far(step.min(REPLAY_MAX));
                self.position() == step
            }
            Trigger::After(_) | Trigger::When(_) | Trigger::Every(_) => false,
        };
        has_arrived.then_some(())
    }

    /// Returns a session with only the saved run that has this id, at the position at which it was left.
    pub fn saved_run(&self, id: RunId) -> Option<Session> {
        let saved = self.runs.iter().find(|it| it.id == id)?;
        let (position, clock) = saved.saved_position;
        let mut run = saved.history.run_at(position, clock);
        run.wait_until(clock);
        Some(Session { runs: vec![saved.clone()], run, ..self.copy() })
    }

    /// Replaces the list of runs. Each entry has a run's id, its origin, and a session that shows it, except that the
    /// entry of the current run has no session. A list without that entry is ignored.
    pub fn restore_runs(&mut self, mut runs: Vec<(RunId, Option<Origin>, Option<Session>)>) {
        runs.truncate(RUNS_MAX);
        let Some(current) = runs.iter().position(|(.., session)| session.is_none()) else { return };

        let restored = runs.into_iter().map(|(id, origin, session)| {
            let session = session.as_ref().unwrap_or(self);
            let mut saved = session.runs[session.current_index].clone();
            if session.is_at_end() {
                saved.history.save_tip(session.run.snapshot());
            }

            saved.id = id;
            saved.saved_position = session.current_position();
            saved.undo_target = None;
            saved.origin = origin.map(|Origin { from, step, time, what }| Origin {
                from,
                step,
                time,
                what: RunEdit::Named(what),
            });
            saved
        });

        self.runs = restored.collect();
        self.current_index = current;
        self.runs_created = self.runs.iter().map(|it| it.id.0.saturating_add(1)).max().unwrap_or(1);
    }
}
