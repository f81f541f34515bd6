//! [Replays](crate::replay) a session's run with another setup.

use std::rc::Rc;

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, InputError, StepIndex, Time, tr};

use super::runs::recording_line;
use super::{EditResult, REPLAY_MAX, RejectedAction, Session};
use crate::replay::{PastAction, PastActions, Replay, ReplayTarget, ReplayedRun};
use crate::script::progress::ScriptProgress;
use crate::script::run::{Recording, process_next_due};
use crate::script::{Action, Line, Script, TIME_MAX};

/// A run that has been computed, and that another session can show without computing it again.
#[derive(Clone)]
pub struct KnownRun(Rc<Session>);

impl PartialEq for KnownRun {
    fn eq(&self, other: &KnownRun) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl KnownRun {
    pub(crate) fn new(session: Session) -> KnownRun {
        KnownRun(Rc::new(session))
    }

    /// Returns the session that following the run's [exact script](Session::script_until) would give, at its start.
    pub(crate) fn session(&self) -> Session {
        let source = &*self.0;
        let start = source.history().run_at(0, Time::ZERO);
        let mut progress = ScriptProgress::new(source.script_until(source.end().1), &*start);
        for input in source.inputs() {
            let mut run = source.run_before(input);
            process_next_due(&mut *run, Some(&mut progress.runner), TIME_MAX, Recording::Off);
            progress.record_state(&*run);
        }

        let mut session = Session::from_started_run(source.setup().clone(), start, Some(progress));
        let history = session.history_mut();
        history.clone_from(source.history());
        history.attribute_inputs_to_lines();
        history.save_tip(source.run.snapshot());
        session
    }
}

impl ReplayTarget for Session {
    fn run(&self) -> &dyn Run {
        &*self.run
    }

    fn apply(&mut self, input: Input) -> Result<(), InputError> {
        self.act(input).map(drop)
    }
}

impl Session {
    /// Replays the run up to the playhead, in a new run that has this setting throughout.
    pub fn replay_with(&mut self, name: &str, value: u64) -> Result<EditResult, String> {
        let mut setup = self.setup().clone();
        setup.set_param(name, value)?;
        self.replay(setup, &[name])
    }

    /// Replays the run with whatever `wanted` changes in the [current settings](Session::setup_now). Other settings
    /// start as before, and change at the same times.
    pub fn replay_with_setup(&mut self, wanted: &Setup) -> Result<EditResult, String> {
        let (setup, changed) = self.setup_for(wanted)?;
        self.replay(setup, &changed)
    }

    /// Returns the setup that starts with whatever `wanted` changes in the current settings, and the names of those.
    pub(crate) fn setup_for(&self, wanted: &Setup) -> Result<(Setup, Vec<&'static str>), String> {
        let now = self.setup_now();
        let names = self.lab().params.iter().map(|param| param.name);
        let changed: Vec<&str> =
            names.filter(|name| wanted.param(name) != now.param(name)).collect();

        let mut setup = wanted.clone();
        for param in self.lab().params.iter().filter(|it| it.live && !changed.contains(&it.name)) {
            setup.set_param(param.name, self.setup().param(param.name))?;
        }
        Ok((setup, changed))
    }

    /// Returns a copy of the current run, in which the followed script's remaining actions have happened too.
    pub(crate) fn completed(&self) -> Session {
        let mut source = self.copy();
        let remaining =
            self.script_progress().map(|it| it.runner.completed_and_remaining_lines().1);
        let last = remaining.into_iter().flatten().rfind(|it| matches!(it.act, Action::Input(_)));
        let mut lines = self.followed().into_iter().flat_map(|it| &it.lines);
        if let Some(index) = last.and_then(|last| lines.position(|it| it.number == last.number)) {
            source.play_to_line(index);
        }
        source
    }

    /// Returns a script that repeats exactly the current run's inputs, and stops at `end`.
    pub(crate) fn script_until(&self, end: Time) -> Script {
        let inputs = self
            .inputs()
            .map(|it| recording_line(it.step, it.time, it.crowded, Action::from(it.input.clone())));
        let stop = recording_line(0, end, false, Action::Stop);
        let lines = inputs.chain([stop]).zip(2..).map(|(line, number)| Line { number, ..line });
        Script { setup: self.setup().clone(), lines: lines.collect(), digest: None }
    }

    /// Returns the actions of the current run, including those that its script has still to take.
    pub fn past_actions(&self) -> PastActions {
        let source = self.completed();
        PastActions::new(self.setup().clone(), source.taken_actions(), source.end().1)
    }

    /// Returns the script that repeats the run with an edited program or design.
    pub fn script_for(&self, setup: Setup) -> Result<Script, String> {
        // An edited design may have other nodes than its scenario names.
        if let Some(lines) = self.timed_scenario(&[]).filter(|_| self.lab().designer.is_none()) {
            return Ok(Script { setup, lines, digest: None });
        }

        let mut run = ReplayedRun::new(&setup, self.attempted_actions())?;
        run.repeat_actions(StepIndex::MAX);
        Ok(run.script_with_skipped())
    }

    fn taken_actions(&self) -> Vec<PastAction> {
        let mut known = None;
        let action = |recorded: &super::Recorded| {
            let mut run = self.history().run_from(known.take(), recorded.step, recorded.time);
            run.wait_until(recorded.time);
            PastAction::of(&recorded.input, &**known.insert(run))
        };
        self.inputs().map(action).collect()
    }

    /// Like [`past_actions`](Session::past_actions), but with those that this setup has rejected and another may take.
    pub(crate) fn attempted_actions(&self) -> PastActions {
        let source = self.completed();
        let mut actions = source.taken_actions();

        let rejected = source.runs[source.current_index].rejected_actions.iter().cloned();
        actions.extend(rejected.filter_map(
            |RejectedAction { time, text, message, original, .. }| {
                original.or_else(|| {
                    Some(PastAction::by_name(time, self.read_input(&text).ok()?, message))
                })
            },
        ));
        let refused = source.refused_lines();
        actions.extend(
            refused.map(|(time, template)| PastAction::by_name(time, template.clone(), None)),
        );

        actions.sort_by_key(|it| it.time);
        PastActions::new(self.setup().clone(), actions, source.end().1)
    }

    /// Returns the time and the action of each line of the followed script that the run has refused.
    pub(crate) fn refused_lines(&self) -> impl Iterator<Item = (Time, &crate::script::Template)> {
        let refused = self.problems().filter(|it| it.kind == crate::ProblemKind::Refused);
        refused.filter_map(|problem| {
            let line = self.followed()?.lines.iter().find(|it| it.number == problem.line)?;
            let Action::Input(template) = &line.act else { return None };
            Some((problem.time, template))
        })
    }

    /// Opens a run with this setup, and repeats the actions, except for those that set a `changed` parameter. One undo
    /// returns to the earlier run.
    fn replay(&mut self, setup: Setup, changed: &[&str]) -> Result<EditResult, String> {
        let time = self.clock();
        let description = describe_changes(self.setup(), &setup, changed);
        let (lines, actions) = match self.timed_scenario(changed) {
            Some(lines) => (lines, PastActions::new(setup.clone(), Vec::new(), Time::ZERO)),
            None => (Vec::new(), self.attempted_actions().without_settings(changed)),
        };

        let script = Script { setup, lines, digest: None };
        let kept = self.open_run(&script, description).map_err(|why| why.message)?;
        let mut replay = Replay::new(actions);
        while let Some(due) = replay.next_at() {
            self.run_to(due, REPLAY_MAX);
            if self.clock() < due {
                replay.skip_rest(tr!("it is too far ahead to be replayed at once"));
            } else {
                replay.repeat_next(self);
            }
        }

        self.merge_actions_into_opening();
        self.seek_time(time);

        let rejected = replay.skipped.into_iter().map(|(action, reason)| RejectedAction {
            time: action.time,
            text: action.template.to_string(),
            message: action.message.clone(),
            reason,
            original: Some(action),
        });
        let rejected: Vec<RejectedAction> = rejected.collect();
        let refused = rejected.iter().map(|it| (it.text.clone(), it.reason.clone())).collect();
        self.runs[self.current_index].rejected_actions = rejected;
        Ok(EditResult { kept, refused, chip: None })
    }
}

/// Names a replay in the list of runs: `with nodes=6`.
fn describe_changes(earlier: &Setup, setup: &Setup, params: &[&str]) -> String {
    let variant = setup.variant().name;
    let mut changes: Vec<_> =
        params.iter().map(|name| (*name, setup.text(name).unwrap_or_default())).collect();
    if variant != earlier.variant().name {
        changes.push(("variant", variant.into()));
    }
    if setup.seed != earlier.seed || changes.is_empty() {
        changes.push(("seed", setup.seed.to_string()));
    }

    let changes: Vec<_> =
        changes.iter().map(|(name, choice)| tr!("with {name}={choice}")).collect();
    changes.join(", ")
}
