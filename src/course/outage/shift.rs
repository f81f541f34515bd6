//! One attempt at an outage: the run, the operator's actions, and the monitoring of the run.

mod control;
mod status;

use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

use faultline_kit::Run;
use faultline_play::script::run::{PlaybackEvent, Recording, process_next_due};
use faultline_play::script::runner::ScriptRunner;
use faultline_play::script::{Action, Line, Script, Trigger};
use faultline_play::{Limits, Recorded};
use faultline_sim::requests::OutcomeCounts;
use faultline_sim::{Input, Ppm, Span, StepIndex, Time, tr};
use serde::{Deserialize, Serialize};

use super::dashboard::{IncidentMessage, Traffic};
use super::metric::MetricSamples;
use super::{Outage, Plan, PlanStep};

/// The alert must fire within this many seconds.
pub(super) const ALERT_DEADLINE_SECONDS: u64 = 120;

/// A shift ends this many seconds after the alert, even if some budget is left.
const SHIFT_SECONDS_MAX: u64 = 120;

/// Length of the window over which the alert averages the failure share, in seconds. The alert fires only if the
/// failure share reaches the threshold both over this window and in the last second.
const ALERT_WINDOW_SECONDS: usize = 5;

/// The alert fires when the share of failed requests reaches this multiple of the share that the availability goal
/// allows. The threshold is capped at 50 %.
const ALERT_BURN_RATE: u64 = 10;

/// The outage's hidden script lines are delayed by `seed % FAULT_DELAY_RANGE_SECONDS` seconds, so that the time of the
/// fault varies with the seed.
pub(super) const FAULT_DELAY_RANGE_SECONDS: u64 = 5;

/// Number of seconds between the lines of a log rule that keeps firing.
const LOG_INTERVAL_SECONDS: u64 = 6;

/// 100 %, in parts per million.
pub(super) const MILLION: u64 = Ppm::ALWAYS.0 as u64;

/// An action that the operator has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedAction {
    /// The index of the action.
    pub action: usize,
    /// The second at which the action was issued.
    pub at: u64,
}

/// The reason why an operator action cannot be issued. No reason depends on the state of the system, so an error cannot
/// reveal the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IssueActionError {
    /// The outage has no action with this index.
    UnknownAction,
    /// The alert has not fired yet, or the shift is over.
    OffDuty,
    /// The previous action is still in progress.
    Busy,
}

impl fmt::Display for IssueActionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            IssueActionError::UnknownAction => tr!("the outage has no such action"),
            IssueActionError::OffDuty => tr!("an action is outside the shift"),
            IssueActionError::Busy => tr!("an action begins before the previous one is done"),
        })
    }
}

impl std::error::Error for IssueActionError {}

/// The reason why an [`OnCallShift`] cannot be played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShiftError {
    /// The lab rejects the outage's combination of settings. The string gives the reason.
    Setup(String),
    /// An action of the plan cannot be issued.
    RejectedAction(IssueActionError),
}

impl fmt::Display for ShiftError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ShiftError::Setup(why) => f.write_str(why),
            ShiftError::RejectedAction(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ShiftError {}

impl From<ShiftError> for String {
    fn from(error: ShiftError) -> String {
        error.to_string()
    }
}

/// How a shift has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShiftEnd {
    /// The availability goal has been met for long enough, with no load being shed.
    Restored,
    /// The error budget is used up.
    BudgetSpent,
    /// The shift reached its time limit while the service was still down.
    TimeUp,
    /// The alert never fired.
    NoAlert,
}

/// An attempt at an outage. A shift cannot be rewound, and it does not expose its run until the shift has ended.
pub struct OnCallShift {
    pub(super) outage: Rc<Outage>,
    pub(super) run: Box<dyn Run>,
    /// The inputs so far, from which a recorder repeats the run.
    inputs: Vec<Recorded>,
    /// Whether only the action in progress has kept the service from counting as restored.
    is_restored_if_cancelled: bool,
    runner: ScriptRunner,
    /// The outage's hidden script lines and the lines of the issued actions, sorted by time.
    script: Script,
    /// The indexes of the lines that could not be applied, such as the restart of a running node.
    rejected_lines: Vec<usize>,
    /// The served and failed requests of each second so far.
    pub(super) traffic: Vec<Traffic>,
    previous_totals: OutcomeCounts,
    /// The number of requests that a design had turned away before the latest second.
    previously_turned_away: u64,
    /// The users' demand, and the part of that demand that is admitted, both in requests per second. Used only if the
    /// lab has a load parameter.
    demand_and_admitted_load: (u64, u64),
    /// The samples of each chart's metric, followed by the samples of each log rule's metric.
    pub(super) metric_samples: Vec<MetricSamples>,
    /// Each line of the logs in English, and the value for its placeholder.
    logs: Vec<(IncidentMessage, String)>,
    /// For each log rule, the second at which it last wrote a line.
    last_logged_at: Vec<Option<u64>>,
    /// The second and the step at which the alert fired.
    pub(super) alert: Option<(u64, StepIndex)>,
    pub(super) issued_actions: Vec<IssuedAction>,
    /// Recorded operator actions that are still to be replayed.
    actions_to_replay: VecDeque<IssuedAction>,
    pub(super) end: Option<ShiftEnd>,
}

impl OnCallShift {
    /// Starts the run. Fails if the lab rejects the setup's combination of settings.
    pub fn new(outage: Rc<Outage>) -> Result<OnCallShift, ShiftError> {
        let run = outage.setup.start().map_err(ShiftError::Setup)?;
        let delay = Span::from_secs(outage.setup.seed % FAULT_DELAY_RANGE_SECONDS);
        let lines = outage.hidden_lines.iter().map(|line| delayed_line(line, delay)).collect();
        let script = Script { setup: outage.setup.clone(), lines, digest: None };
        let runner = ScriptRunner::new(Rc::new(script.clone()), run.as_ref());
        let params = outage.setup.lab().params.iter();
        let mut loads = params.filter(|param| is_load_param(&outage, param.name));

        let demand = loads.next().map_or(0, |param| outage.setup.param(param.name));
        Ok(OnCallShift {
            run,
            inputs: Vec::new(),
            is_restored_if_cancelled: false,
            runner,
            script,
            rejected_lines: Vec::new(),
            traffic: Vec::new(),
            previous_totals: OutcomeCounts::default(),
            previously_turned_away: 0,
            demand_and_admitted_load: (demand, demand),
            metric_samples: vec![
                MetricSamples::default();
                outage.charts.len() + outage.log_rules.len()
            ],
            logs: Vec::new(),
            last_logged_at: vec![None; outage.log_rules.len()],
            alert: None,
            issued_actions: Vec::new(),
            actions_to_replay: VecDeque::new(),
            end: None,
            outage,
        })
    }

    /// Starts a shift that repeats these operator actions as it [catches up](OnCallShift::catch_up).
    pub fn replay(outage: Rc<Outage>, orders: &[IssuedAction]) -> Result<OnCallShift, ShiftError> {
        Ok(OnCallShift {
            actions_to_replay: orders.iter().copied().collect(),
            ..OnCallShift::new(outage)?
        })
    }

    /// Plays a whole shift according to a plan.
    pub fn play(outage: Rc<Outage>, plan: &Plan) -> Result<OnCallShift, ShiftError> {
        let mut shift = OnCallShift::new(outage)?;
        while shift.end.is_none() && shift.alert.is_none() {
            shift.advance();
        }

        for step in &plan.steps {
            let seconds = match *step {
                PlanStep::Wait(seconds) => seconds,
                PlanStep::Action(action) => match shift.issue_action(action) {
                    Ok(()) => shift.outage.actions[action].duration_seconds,
                    Err(IssueActionError::OffDuty) => break,
                    Err(error) => return Err(ShiftError::RejectedAction(error)),
                },
            };
            (0..seconds).for_each(|_| shift.advance());
        }

        while shift.end.is_none() {
            shift.advance();
        }
        Ok(shift)
    }

    /// Replays one second. Returns true if the shift has ended. Also returns true once all of the following hold: the
    /// alert has fired, all recorded actions have been issued, and second `until` has been reached.
    pub fn catch_up(&mut self, until: u64) -> Result<bool, IssueActionError> {
        while let Some(order) = self.actions_to_replay.front().copied()
            && (order.at <= self.now() || self.end.is_some())
        {
            self.actions_to_replay.pop_front();
            if order.at != self.now() {
                return Err(IssueActionError::OffDuty);
            }
            self.issue_action(order.action)?;
        }

        let has_caught_up =
            self.alert.is_some() && self.actions_to_replay.is_empty() && self.now() >= until;
        if has_caught_up || self.end.is_some() {
            return Ok(true);
        }

        self.advance();
        Ok(false)
    }

    /// Returns the number of seconds played.
    pub fn now(&self) -> u64 {
        self.traffic.len() as u64
    }

    /// Returns how the shift has ended, if it has.
    pub fn end(&self) -> Option<ShiftEnd> {
        self.end
    }

    /// Returns the actions that the operator has issued so far.
    pub fn issued_actions(&self) -> &[IssuedAction] {
        &self.issued_actions
    }

    /// Returns the digest of the run.
    pub fn digest(&self) -> String {
        self.run.digest()
    }

    /// Issues an operator action. The action takes effect once its duration has elapsed.
    pub fn issue_action(&mut self, action: usize) -> Result<(), IssueActionError> {
        self.outage.actions.get(action).ok_or(IssueActionError::UnknownAction)?;
        if self.alert.is_none() || self.end.is_some() {
            return Err(IssueActionError::OffDuty);
        }
        if self.is_action_in_progress() {
            return Err(IssueActionError::Busy);
        }

        self.issued_actions.push(IssuedAction { action, at: self.now() });
        self.is_restored_if_cancelled = false;
        for line in self.lines_of_latest_action() {
            let index = self
                .script
                .lines
                .partition_point(|other| time_of_line(other) <= time_of_line(&line));
            self.script.lines.insert(index, line);
        }

        self.runner.continue_with(Rc::new(self.script.clone()), self.run.as_ref());
        Ok(())
    }

    /// Plays one second. Does nothing once the shift has ended.
    pub fn advance(&mut self) {
        if self.end.is_some() {
            return;
        }

        self.previously_turned_away = self.turned_away_total();
        let until = Time::ZERO + Span::from_secs(self.now() + 1);
        while self.run.next_step() < Limits::default().steps {
            let step = self.run.next_step();
            match process_next_due(self.run.as_mut(), Some(&mut self.runner), until, Recording::Off)
            {
                PlaybackEvent::Idle | PlaybackEvent::Stop => break,
                PlaybackEvent::Problem(_) => {
                    self.rejected_lines.push(self.runner.state().next_line_index() - 1)
                }
                PlaybackEvent::Step { scripted: Some(done), .. } => {
                    self.observe_load(done.line, &done.input);
                    self.inputs.push(Recorded {
                        step,
                        time: self.run.now(),
                        input: done.input,
                        crowded: done.has_event_due,
                        line: Some(done.line),
                        joined: false,
                    });
                }
                PlaybackEvent::Step { .. }
                | PlaybackEvent::UnrecordedStep
                | PlaybackEvent::NoEffect => {}
            }
        }

        self.sample_metrics();
        self.write_logs();
        self.check_alert_and_end();
    }

    /// Returns the lines that were applied so far, each with its absolute time.
    pub(super) fn applied_lines(&self) -> impl Iterator<Item = &Line> {
        let lines = self.runner.completed_lines().iter().enumerate();
        lines.filter(|(index, _)| !self.rejected_lines.contains(index)).map(|(_, line)| line)
    }

    /// Returns the hidden lines that could not be applied.
    pub(super) fn rejected_hidden_lines(&self) -> impl Iterator<Item = &Line> {
        let refused = self.rejected_lines.iter().map(|index| &self.script.lines[*index]);
        refused.filter(|line| self.is_hidden_line(line))
    }

    /// Returns the used part of the error budget, in millionths of a second of complete outage.
    pub fn budget_spent(&self) -> u64 {
        self.traffic.iter().map(|second| second.failed_share).sum()
    }

    /// Returns the share of requests that the goal allows to fail, in parts per million.
    pub(super) fn allowed_failure_share(&self) -> u64 {
        MILLION - u64::from(self.outage.availability_goal.0)
    }

    /// Returns the mean share of failed requests in the last `seconds`, in parts per million.
    pub(super) fn failed_share(&self, seconds: usize) -> u64 {
        let latest = self.traffic.iter().rev().take(seconds);
        latest.map(|second| second.failed_share).sum::<u64>() / seconds as u64
    }

    pub(super) fn is_action_in_progress(&self) -> bool {
        let done_at =
            |order: &IssuedAction| order.at + self.outage.actions[order.action].duration_seconds;
        self.issued_actions.last().is_some_and(|order| self.now() < done_at(order))
    }

    fn is_hidden_line(&self, line: &Line) -> bool {
        self.outage.hidden_lines.iter().any(|hidden| hidden.number == line.number)
    }

    /// Records a change of the load. Only hidden script lines change the demand, so load that the operator sheds still
    /// counts as demand.
    fn observe_load(&mut self, line: usize, input: &Input) {
        if let Input::Set(name, rate) = input
            && is_load_param(&self.outage, name)
        {
            let is_demand = self.is_hidden_line(&self.script.lines[line]);
            self.demand_and_admitted_load =
                (if is_demand { *rate } else { self.demand_and_admitted_load.0 }, *rate);
        }
    }

    fn sample_metrics(&mut self) {
        let totals = self.run.requests().history().totals();
        let served = totals.served().saturating_sub(self.previous_totals.served());
        let shed = self.demand_and_admitted_load.0.saturating_sub(self.demand_and_admitted_load.1);
        let failed = totals.harmed().saturating_sub(self.previous_totals.harmed()) + shed;
        self.previous_totals = totals;

        // Clients that wait for a slow service may complete no request in a second. That is not a recovery, so the
        // previous failure share is carried over.
        let before = self.traffic.last().map_or(0, |second| second.failed_share);
        let share_without_requests = if self.run.service().failed { MILLION } else { before };
        let failed_share =
            (failed * MILLION).checked_div(served + failed).unwrap_or(share_without_requests);
        let traffic = Traffic { served, failed, failed_share };
        self.traffic.push(traffic);

        if self.metric_samples.is_empty() {
            return;
        }

        let scene = self.run.scene();
        let charts = self.outage.charts.iter().map(|chart| &chart.figure);
        let metrics = charts.chain(self.outage.log_rules.iter().map(|rule| &rule.metric));
        for (metric, reading) in metrics.zip(&mut self.metric_samples) {
            reading.record(metric, &*self.run, &scene, traffic);
        }
    }

    fn write_logs(&mut self) {
        let now = self.now();
        let readings = &self.metric_samples[self.outage.charts.len()..];
        for ((rule, reading), last) in
            self.outage.log_rules.iter().zip(readings).zip(&mut self.last_logged_at)
        {
            let Some(value) = reading.latest() else { continue };
            let fires = if rule.is_above { value > rule.threshold } else { value < rule.threshold };
            if fires && last.is_none_or(|last| now - last >= LOG_INTERVAL_SECONDS) {
                *last = Some(now);
                self.logs.push((IncidentMessage::new(now, &rule.text), value.to_string()));
            }
        }
    }

    pub(super) fn translated_logs(&self) -> Vec<IncidentMessage> {
        let fill = |(line, value): &(IncidentMessage, String)| {
            let IncidentMessage { at, from, text } = line.clone().translated();
            let [from, text] = [from, text].map(|it| it.replace("{}", value));
            IncidentMessage { at, from, text }
        };
        self.logs.iter().map(fill).collect()
    }

    fn check_alert_and_end(&mut self) {
        let Some((alert, _)) = self.alert else {
            let threshold = (self.allowed_failure_share() * ALERT_BURN_RATE).clamp(1, MILLION / 2);
            if self.failed_share(1).min(self.failed_share(ALERT_WINDOW_SECONDS)) >= threshold {
                self.alert = Some((self.now(), self.run.next_step()));
            } else if self.now() >= ALERT_DEADLINE_SECONDS {
                self.end = Some(ShiftEnd::NoAlert);
            }
            return;
        };

        let hold = self.outage.hold_seconds;
        // A pending action may take the service down again.
        let is_busy = self.is_action_in_progress();
        let cancellable = if is_busy { self.lines_of_latest_action() } else { Vec::new() };
        let (_, remaining) = self.runner.completed_and_remaining_lines();
        let is_settled =
            remaining.iter().all(|it| self.is_hidden_line(it) || cancellable.contains(it));
        let is_healthy = self.demand_and_admitted_load.1 >= self.demand_and_admitted_load.0
            && self.failed_share(hold as usize).max(self.failed_share(1))
                <= self.allowed_failure_share();
        let is_stable = is_settled && is_healthy && self.now() >= alert + hold;

        self.is_restored_if_cancelled |= is_stable;
        self.end = if self.budget_spent() >= self.outage.budget_seconds * MILLION {
            Some(ShiftEnd::BudgetSpent)
        } else if is_stable && !is_busy {
            Some(ShiftEnd::Restored)
        } else {
            (self.now() >= alert + SHIFT_SECONDS_MAX).then_some(ShiftEnd::TimeUp)
        };
    }
}

fn is_load_param(outage: &Outage, name: &str) -> bool {
    outage.setup.lab().param(name).is_some_and(|param| param.live && param.unit == "requests/s")
}

/// Returns the absolute time of an outage's script line. The parser has converted all triggers to absolute times.
pub(super) fn time_of_line(line: &Line) -> Time {
    if let Trigger::At(time) = line.trigger { time } else { Time::ZERO }
}

fn delayed_line(line: &Line, delay: Span) -> Line {
    Line { trigger: Trigger::At(time_of_line(line) + delay), ..line.clone() }
}

/// Returns a script line that runs at a whole second.
pub(crate) fn line_at(second: u64, act: Action) -> Line {
    Line { number: 0, trigger: Trigger::At(Time::ZERO + Span::from_secs(second)), act }
}
