//! A replay in a run that keeps no history, and so is several times faster than a session.

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, InputError, StepIndex, Time, tr};

use super::{PastAction, PastActions, Replay, ReplayTarget};
use crate::STEPS_MAX;
use crate::explain::names::labels::action_label;
use crate::script::runner::resolve_input;
use crate::script::{Action, ActionWords, Line, Script, Trigger, read_action};

/// A run that repeats the actions of another.
pub struct ReplayedRun {
    replay: Replay,
    recording: Recording,
    /// See [`ReplayedRun::window_start`].
    window_start: Option<Time>,
}

/// A run, and the inputs that it has had.
struct Recording {
    setup: Setup,
    run: Box<dyn Run>,
    inputs: Vec<(Time, Input)>,
}

/// The result of [`ReplayedRun::advance`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The run has had an event, or an action was postponed or skipped.
    Event,
    /// The run has had an action.
    Action,
    /// Nothing more is due, and the clock is at the given time.
    Done,
}

impl ReplayTarget for Recording {
    fn run(&self) -> &dyn Run {
        &*self.run
    }

    fn apply(&mut self, input: Input) -> Result<(), InputError> {
        // The input may come from another lab, and must be a valid line in a script of this one.
        let lab = self.setup.lab();
        let Action::Input(template) = read_action(&input.to_string(), lab).map_err(InputError)?
        else {
            unreachable!("an input is written as an input");
        };
        let input = resolve_input(&template, &*self.run, lab).map_err(InputError)?;

        self.run.apply(&input)?;
        self.inputs.push((self.run.now(), input));
        Ok(())
    }
}

impl ReplayedRun {
    /// Starts the run. Fails if the setup is invalid.
    pub fn new(setup: &Setup, past: PastActions) -> Result<ReplayedRun, String> {
        let recording = Recording { setup: setup.clone(), run: setup.start()?, inputs: Vec::new() };
        Ok(ReplayedRun { window_start: past.start, replay: Replay::new(past), recording })
    }

    /// Returns the run.
    pub fn run(&self) -> &dyn Run {
        self.recording.run()
    }

    /// Processes the next event or action, if it is due by `until`.
    pub fn advance(&mut self, until: Time) -> Progress {
        let due = self.replay.next_at().filter(|it| *it <= until);
        let limit = due.unwrap_or(until);
        let run = &mut self.recording.run;
        if run.next_at().is_some_and(|it| it <= limit) {
            run.skip();
            return Progress::Event;
        }

        run.wait_until(limit.max(run.now()));
        if due.is_none() {
            return Progress::Done;
        }

        let count = self.recording.inputs.len();
        self.replay.repeat_next(&mut self.recording);
        if self.replay.next == 0 && self.window_start == due {
            self.window_start = self.replay.next_at();
        }
        if self.recording.inputs.len() > count { Progress::Action } else { Progress::Event }
    }

    /// Plays up to the last action, or up to the position `last`. Returns whether no action is left. Those beyond the
    /// size limit of a run are skipped.
    pub fn repeat_actions(&mut self, last: StepIndex) -> bool {
        while let Some(time) = self.replay.next_at() {
            match self.run().next_step() {
                STEPS_MAX.. => self.replay.skip_rest(tr!("the run has reached its size limit")),
                position if position >= last => return false,
                _ => _ = self.advance(time),
            }
        }
        true
    }

    /// Returns the time of the earlier run's first action, or the later time to which this run has postponed it.
    pub(crate) fn window_start(&self) -> Option<Time> {
        self.window_start
    }

    /// Returns the time that corresponds to the end of the earlier run, as far as the delays are known.
    pub(crate) fn end(&self) -> Time {
        self.replay.past.end + self.replay.delay
    }

    /// Returns the time that corresponds to the earlier run's last action, as far as the delays are known.
    pub(crate) fn last_action_at(&self) -> Time {
        self.replay.past.actions.last().map_or(Time::ZERO, |it| it.time) + self.replay.delay
    }

    /// Returns the actions that the run could not take, each with the reason.
    pub(crate) fn skipped(&self) -> &[(PastAction, String)] {
        &self.replay.skipped
    }

    /// Returns the script of the actions so far, which stops at `end` or at the last of them.
    pub fn script_until(&self, end: Time) -> Script {
        let last = self.recording.inputs.last().map_or(Time::ZERO, |(time, _)| *time);
        self.script_with(vec![(end.max(last), Action::Stop)])
    }

    /// Returns the script of the actions so far, in which those that were skipped are visible too.
    pub fn script_with_skipped(&self) -> Script {
        let skipped = self.replay.skipped.iter();
        self.script_with(
            skipped.map(|(action, _)| (action.time, self.placeholder(action))).collect(),
        )
    }

    fn script_with(&self, further: Vec<(Time, Action)>) -> Script {
        let inputs =
            self.recording.inputs.iter().map(|(time, input)| (*time, input.clone().into()));
        let mut actions: Vec<(Time, Action)> = inputs.chain(further).collect();
        actions.sort_by_key(|(time, _)| *time);

        let line = |((time, act), number)| Line { number, trigger: Trigger::At(time), act };
        let lines = actions.into_iter().zip(2..).map(line).collect();
        Script { setup: self.recording.setup.clone(), lines, digest: None }
    }

    /// Returns a line that names a skipped action without taking it. If the run is sure to refuse the action, the line
    /// is the action itself, so that a later edit can try it again.
    fn placeholder(&self, action: &PastAction) -> Action {
        let lab = self.recording.setup.lab();
        let Some(input) = action.template.fixed() else {
            return Action::Input(action.template.clone());
        };

        let nodes = self.run().outline().nodes;
        if input.nodes().iter().any(|node| nodes.iter().all(|it| !node.covers(it.id))) {
            return input.clone().into();
        }

        let mut words = ActionWords::from(input);
        let leads = input.node().and_then(|it| action.cast.part(it)).is_some_and(|it| it.leads);
        if leads {
            words.arguments[0] = "leader".into();
        }
        let by_role = read_action(&words.to_string(), lab).ok().filter(|_| leads);
        by_role.unwrap_or_else(|| {
            Action::Say(tr!(
                "This run could not take the action “{action}”.",
                action = action_label(lab, &input.to_string())
            ))
        })
    }
}
