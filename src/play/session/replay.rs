//! Plays a run's actions again, at the same times, with another setup.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_kit::Setup;
use faultline_sim::{Input, NodeId, StepIndex, Time, tr};

use super::history::Recorded;
use super::recast::{Cast, LEADER, Recast};
use super::runs::recording_line;
use super::{EditResult, REPLAY_MAX, RejectedAction, STEPS_MAX, ScheduledAction, Session};
use crate::script::progress::ScriptProgress;
use crate::script::run::{Recording, process_next_due};
use crate::script::{Action, Line, Script, TIME_MAX, Trigger};

/// An action of the earlier run.
#[derive(Clone, PartialEq)]
struct PastAction {
    action: ScheduledAction,
    /// The input and the leader before it, unless the action was rejected.
    applied: Option<(Input, Option<NodeId>)>,
}

/// The actions of a run, with what another run needs to repeat them.
#[derive(Clone, PartialEq)]
pub struct PastActions {
    cast: Cast,
    actions: VecDeque<PastAction>,
    end: Time,
}

impl PastActions {
    /// Returns the actions that a session's run has had.
    pub(crate) fn of(session: &Session) -> PastActions {
        let mut source = session.copy();
        let inputs: Vec<Recorded> = source.inputs().cloned().collect();
        let has_leader = session.lab().selector(LEADER).is_some();

        let past = |Recorded { step, time, input, .. }| {
            let leader = has_leader.then(|| source.history().run_at(step, time).find(LEADER));
            let message = input.message().and_then(|_| source.message_of_step(step));
            let action = ScheduledAction { time, text: input.to_string(), message };
            PastAction { action, applied: Some((input, leader.flatten())) }
        };
        let actions = inputs.into_iter().map(past).collect();
        PastActions { cast: Cast::of(session), actions, end: session.end().1 }
    }

    /// Returns the time up to which the run was computed.
    pub(crate) fn end(&self) -> Time {
        self.end
    }

    /// Leaves out the actions that set one of these parameters.
    pub(crate) fn without_settings(mut self, names: &[&str]) -> PastActions {
        self.actions.retain(|it| !it.applied.as_ref().is_some_and(|(input, _)| sets(input, names)));
        self
    }
}

fn sets(input: &Input, names: &[&str]) -> bool {
    matches!(input, Input::Set(name, _) if names.contains(&name.as_str()))
}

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

/// A replay that is under way.
pub(crate) struct Replay {
    recast: Recast,
    actions: VecDeque<PastAction>,
    /// The time and the text of each action that the new run has rejected, with the reason.
    pub skipped: Vec<(Time, String, String)>,
}

impl Replay {
    /// Prepares to repeat actions in a session, which is at its start.
    pub fn new(PastActions { cast, actions, .. }: PastActions, session: &Session) -> Replay {
        Replay { recast: Recast::new(&cast, &Cast::of(session)), actions, skipped: Vec::new() }
    }

    /// Plays up to the position `last`, and repeats the actions on the way. Returns whether all have been repeated.
    pub fn advance(&mut self, session: &mut Session, last: StepIndex) -> bool {
        while let Some(time) = self.actions.front().map(|it| it.action.time) {
            session.run_to(time, last);
            let is_due = session.clock() >= time && session.next_at().is_none_or(|it| it > time);
            if !is_due && last < STEPS_MAX {
                return false;
            }
            self.repeat_next(session);
        }
        true
    }

    fn repeat_next(&mut self, session: &mut Session) {
        let Some(PastAction { mut action, applied }) = self.actions.pop_front() else { return };
        let time = action.time;
        let original = action.text.clone();
        if let Some((input, leader)) = applied {
            self.recast.pair(leader, session.find(LEADER));
            action.text = self.recast.input(input).to_string();
            action.message = action.message.map(|it| self.recast.message(&it));
        }

        let refusal = session.reapply_or_reject(action);
        self.skipped.extend(refusal.map(|(_, reason)| (time, original, reason)));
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

    /// Opens a run with this setup, and repeats the actions, except for those that set a `changed` parameter. One undo
    /// returns to the earlier run.
    fn replay(&mut self, setup: Setup, changed: &[&str]) -> Result<EditResult, String> {
        let time = self.clock();
        let description = describe_changes(self.setup(), &setup, changed);
        let (mut lines, actions) = self.lines_and_actions();

        let inputs = self.inputs().map(|it| &it.input);
        let outdated: Vec<Action> =
            inputs.filter(|it| sets(it, changed)).cloned().map(Action::from).collect();
        lines
            .retain(|line| !matches!(line.act, Action::Expect(_)) && !outdated.contains(&line.act));

        let script = Script { setup, lines, digest: None };
        let kept = self.open_run(&script, description).map_err(|why| why.message)?;
        let mut replay = Replay::new(actions.without_settings(changed), self);
        while !replay.advance(self, REPLAY_MAX) {
            replay.repeat_next(self);
        }

        self.merge_actions_into_opening();
        self.seek_time(time);
        let refused = replay.skipped.into_iter().map(|(_, text, reason)| (text, reason)).collect();
        Ok(EditResult { kept, refused, chip: None })
    }

    /// Returns what a replay repeats. A scenario that waits for conditions is followed again, unless the learner has
    /// changed it. Any other run, such as that of a link, is a list of actions, including those still to come.
    fn lines_and_actions(&self) -> (Vec<Line>, PastActions) {
        let is_timed = |line: &Line| matches!(line.trigger, Trigger::At(_) | Trigger::Before(_));
        let lines = self.followed().map_or(&[][..], |script| &script.lines);
        if self.is_untouched() && !lines.iter().all(is_timed) {
            let none =
                PastActions { cast: Cast::of(self), actions: VecDeque::new(), end: Time::ZERO };
            return (self.timed_story().lines, none);
        }

        let mut source = self.copy();
        if lines.iter().all(is_timed) {
            source.follow_script(REPLAY_MAX);
        }

        // An action that the earlier setup rejected may apply again.
        let mut past = PastActions::of(&source);
        for RejectedAction { time, text, message, .. } in
            self.runs[self.current_index].rejected_actions.iter().cloned()
        {
            let index = past.actions.partition_point(|it| it.action.time <= time);
            let action = ScheduledAction { time, text, message };
            past.actions.insert(index, PastAction { action, applied: None });
        }
        (Vec::new(), past)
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
