//! One attempt at an outage: the run, the operator's orders, and the monitoring that watches it.

use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use faultline_kit::Run;
use faultline_sim::requests::OutcomeCounts;
use faultline_sim::{Input, Ppm, Span, StepIndex, Time};

use super::dashboard::{Message, Traffic};
use super::metric::MetricSamples;
use super::{Outage, Plan, PlanStep};
use crate::runner::{Limits, Turn, turn};
use crate::script::{Action, Line, Script, Trigger};
use crate::script_runner::ScriptRunner;

/// The alert must fire within this many seconds.
pub(super) const ALERT_DEADLINE: u64 = 120;

/// A shift ends this many seconds after the alert, even if some budget is left.
const DURATION_MAX: u64 = 120;

/// The long window of the alert, in seconds. The short one is a single second.
const ALERT_WINDOW: usize = 5;

/// The alert fires when the share of failed requests reaches this multiple of the share that the goal allows, or 50 %.
const BURN_RATE: u64 = 10;

/// Exclusive upper bound of the seed-dependent delay of the hidden lines, in seconds.
const START_DELAY_SPREAD: u64 = 5;

/// A log rule that keeps firing writes a line once in this many seconds.
const LOG_INTERVAL: u64 = 6;

/// 100 %, in parts per million.
pub(super) const MILLION: u64 = Ppm::ALWAYS.0 as u64;

/// An action that the operator has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// The index of the action.
    pub action: usize,
    /// The second at which it was ordered.
    pub at: u64,
}

/// Why an action cannot be ordered. No reason depends on the state of the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderError {
    /// The outage has no action with this index.
    Unknown,
    /// The alert has not fired yet, or the shift is over.
    OffDuty,
    /// The previous action is still in progress.
    Busy,
}

impl fmt::Display for OrderError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            OrderError::Unknown => "the outage has no such action",
            OrderError::OffDuty => "an action is outside the shift",
            OrderError::Busy => "an action begins before the previous one is done",
        })
    }
}

impl std::error::Error for OrderError {}

/// The reason why a [`Shift`] cannot be played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShiftError {
    /// The lab rejects the outage's combination of settings, for this reason.
    Setup(String),
    /// An action of the plan cannot be ordered.
    Order(OrderError),
}

impl fmt::Display for ShiftError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ShiftError::Setup(why) => f.write_str(why),
            ShiftError::Order(error) => error.fmt(f),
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
    /// The goal has held for long enough, at full demand.
    Restored,
    /// The error budget is used up.
    BudgetSpent,
    /// The shift reached its time limit while the service was still down.
    TimeUp,
    /// The alert never fired.
    NoAlert,
}

/// An attempt at an outage. It cannot be rewound, and does not expose its run until it ends.
pub struct Shift {
    pub(super) outage: Rc<Outage>,
    run: Box<dyn Run>,
    runner: ScriptRunner,
    /// The hidden lines and the effects of the orders, sorted by time.
    script: Script,
    /// The indexes of the lines that could not be applied, such as the restart of a running node.
    rejected_lines: Vec<usize>,
    /// The served and failed requests of each second so far.
    pub(super) traffic: Vec<Traffic>,
    totals: OutcomeCounts,
    /// In a lab with a load parameter: the users' demand and the admitted part of it, in requests per second.
    load: (u64, u64),
    /// One reading for each chart, followed by one for each log rule.
    pub(super) readings: Vec<MetricSamples>,
    pub(super) logs: Vec<Message>,
    /// For each log rule, the second at which it last wrote a line.
    last_logged_at: Vec<Option<u64>>,
    /// The second and the step at which the alert fired.
    pub(super) alert: Option<(u64, StepIndex)>,
    pub(super) orders: Vec<Order>,
    /// Recorded orders that are still to be replayed.
    pending: VecDeque<Order>,
    pub(super) end: Option<ShiftEnd>,
}

impl Shift {
    /// Starts the run. Fails if the setup is invalid as a whole.
    pub fn new(outage: Rc<Outage>) -> Result<Shift, ShiftError> {
        let run = outage.setup.start().map_err(ShiftError::Setup)?;
        let delay = Span::from_secs(outage.setup.seed % START_DELAY_SPREAD);
        let lines = outage.hidden_lines.iter().map(|line| delayed(line, delay)).collect();
        let script = Script { setup: outage.setup.clone(), lines, digest: None };
        let runner = ScriptRunner::new(Rc::new(script.clone()), run.as_ref());
        let params = outage.setup.lab().params.iter();
        let mut loads = params.filter(|param| is_load(&outage, param.name));
        let demand = loads.next().map_or(0, |param| outage.setup.param(param.name));
        Ok(Shift {
            run,
            runner,
            script,
            rejected_lines: Vec::new(),
            traffic: Vec::new(),
            totals: OutcomeCounts::default(),
            load: (demand, demand),
            readings: vec![MetricSamples::default(); outage.charts.len() + outage.logs.len()],
            logs: Vec::new(),
            last_logged_at: vec![None; outage.logs.len()],
            alert: None,
            orders: Vec::new(),
            pending: VecDeque::new(),
            end: None,
            outage,
        })
    }

    /// Starts a shift that repeats these orders as it [catches up](Shift::catch_up).
    pub fn replay(outage: Rc<Outage>, orders: &[Order]) -> Result<Shift, ShiftError> {
        Ok(Shift { pending: orders.iter().copied().collect(), ..Shift::new(outage)? })
    }

    /// Plays a whole shift according to a plan.
    pub fn play(outage: Rc<Outage>, plan: &Plan) -> Result<Shift, ShiftError> {
        let mut shift = Shift::new(outage)?;
        while shift.end.is_none() && shift.alert.is_none() {
            shift.advance();
        }
        for step in &plan.steps {
            let seconds = match *step {
                PlanStep::Wait(seconds) => seconds,
                PlanStep::Do(action) => match shift.order(action) {
                    Ok(()) => shift.outage.actions[action].duration_seconds,
                    Err(OrderError::OffDuty) => break,
                    Err(error) => return Err(ShiftError::Order(error)),
                },
            };
            (0..seconds).for_each(|_| shift.advance());
        }
        while shift.end.is_none() {
            shift.advance();
        }
        Ok(shift)
    }

    /// Replays one second, and returns whether the shift has reached the alert, its last order and `until`.
    pub fn catch_up(&mut self, until: u64) -> Result<bool, OrderError> {
        while let Some(order) = self.pending.front().copied()
            && (order.at <= self.now() || self.end.is_some())
        {
            self.pending.pop_front();
            if order.at != self.now() {
                return Err(OrderError::OffDuty);
            }
            self.order(order.action)?;
        }
        let has_caught_up = self.alert.is_some() && self.pending.is_empty() && self.now() >= until;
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

    /// Returns the operator's orders so far.
    pub fn orders(&self) -> &[Order] {
        &self.orders
    }

    /// Returns the digest of the run.
    pub fn digest(&self) -> String {
        self.run.digest()
    }

    /// Begins an action, which takes effect when its time is up.
    pub fn order(&mut self, action: usize) -> Result<(), OrderError> {
        let outage = self.outage.clone();
        let chosen = outage.actions.get(action).ok_or(OrderError::Unknown)?;
        if self.alert.is_none() || self.end.is_some() {
            return Err(OrderError::OffDuty);
        }
        if self.is_busy() {
            return Err(OrderError::Busy);
        }
        self.orders.push(Order { action, at: self.now() });
        for line in &chosen.lines {
            let line = delayed(line, Span::from_secs(self.now() + chosen.duration_seconds));
            let index = self.script.lines.partition_point(|other| time_of(other) <= time_of(&line));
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
        let until = Time::ZERO + Span::from_secs(self.now() + 1);
        while self.run.next_step() < Limits::default().steps {
            match turn(self.run.as_mut(), Some(&mut self.runner), until, false) {
                Turn::Quiet | Turn::Stop => break,
                Turn::Problem(_) => self.rejected_lines.push(self.runner.state().line() - 1),
                Turn::Step { scripted: Some(done), .. } => {
                    self.observe_load(done.line, &done.input)
                }
                Turn::Step { .. } | Turn::Skipped | Turn::Nothing => {}
            }
        }
        self.measure();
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
        refused.filter(|line| self.is_hidden(line))
    }

    /// Returns the used part of the error budget, in millionths of a second of complete outage.
    pub(super) fn budget_spent(&self) -> u64 {
        self.traffic.iter().map(|second| second.failed_share).sum()
    }

    /// Returns the share of requests that the goal allows to fail, in parts per million.
    pub(super) fn allowed_failure_share(&self) -> u64 {
        MILLION - u64::from(self.outage.goal.0)
    }

    /// Returns the mean share of failed requests in the last `seconds`, in parts per million.
    pub(super) fn failed_share(&self, seconds: usize) -> u64 {
        let latest = self.traffic.iter().rev().take(seconds);
        latest.map(|second| second.failed_share).sum::<u64>() / seconds as u64
    }

    pub(super) fn is_busy(&self) -> bool {
        let done_at = |order: &Order| order.at + self.outage.actions[order.action].duration_seconds;
        self.orders.last().is_some_and(|order| self.now() < done_at(order))
    }

    fn is_hidden(&self, line: &Line) -> bool {
        self.outage.hidden_lines.iter().any(|hidden| hidden.number == line.number)
    }

    /// Records a change of the load. Users that the operator sheds still count as demand.
    fn observe_load(&mut self, line: usize, input: &Input) {
        if let Input::Set(name, rate) = input
            && is_load(&self.outage, name)
        {
            let is_demand = self.is_hidden(&self.script.lines[line]);
            self.load = (if is_demand { *rate } else { self.load.0 }, *rate);
        }
    }

    fn measure(&mut self) {
        let totals = self.run.requests().map(|log| log.history().totals()).unwrap_or_default();
        let served = totals.served().saturating_sub(self.totals.served());
        let shed = self.load.0.saturating_sub(self.load.1);
        let failed = totals.harmed().saturating_sub(self.totals.harmed()) + shed;
        self.totals = totals;
        // Clients that wait for a slow service may finish no request in a second, which is no sign of recovery.
        let before = self.traffic.last().map_or(0, |second| second.failed_share);
        let silence = if self.run.service().failed { MILLION } else { before };
        let failed_share = (failed * MILLION).checked_div(served + failed).unwrap_or(silence);
        let traffic = Traffic { served, failed, failed_share };
        self.traffic.push(traffic);

        let scene = self.run.scene();
        let charts = self.outage.charts.iter().map(|chart| &chart.figure);
        let figures = charts.chain(self.outage.logs.iter().map(|rule| &rule.metric));
        for (figure, reading) in figures.zip(&mut self.readings) {
            reading.record(figure, &scene, traffic);
        }
    }

    fn write_logs(&mut self) {
        let (now, readings) = (self.now(), &self.readings[self.outage.charts.len()..]);
        for ((rule, reading), last) in
            self.outage.logs.iter().zip(readings).zip(&mut self.last_logged_at)
        {
            let Some(value) = reading.latest() else { continue };
            let fires = if rule.is_above { value > rule.threshold } else { value < rule.threshold };
            if fires && last.is_none_or(|last| now - last >= LOG_INTERVAL) {
                *last = Some(now);
                self.logs.push(Message::new(now, &rule.text.replace("{}", &value.to_string())));
            }
        }
    }

    fn check_alert_and_end(&mut self) {
        let Some((alert, _)) = self.alert else {
            let threshold = (self.allowed_failure_share() * BURN_RATE).clamp(1, MILLION / 2);
            if self.failed_share(1).min(self.failed_share(ALERT_WINDOW)) >= threshold {
                self.alert = Some((self.now(), self.run.next_step()));
            } else if self.now() >= ALERT_DEADLINE {
                self.end = Some(ShiftEnd::NoAlert);
            }
            return;
        };
        let hold = self.outage.hold_seconds;
        // A pending action may take the service down again.
        let is_settled =
            !self.is_busy() && self.runner.lines().1.iter().all(|it| self.is_hidden(it));
        let is_healthy = self.load.1 >= self.load.0
            && self.failed_share(hold as usize).max(self.failed_share(1))
                <= self.allowed_failure_share();
        self.end = if self.budget_spent() >= self.outage.budget * MILLION {
            Some(ShiftEnd::BudgetSpent)
        } else if is_settled && is_healthy && self.now() >= alert + hold {
            Some(ShiftEnd::Restored)
        } else {
            (self.now() >= alert + DURATION_MAX).then_some(ShiftEnd::TimeUp)
        };
    }
}

fn is_load(outage: &Outage, name: &str) -> bool {
    outage.setup.lab().param(name).is_some_and(|param| param.live && param.unit == "requests/s")
}

/// Returns the time of a line of an outage. Reading the file has made all of them absolute.
pub(super) fn time_of(line: &Line) -> Time {
    if let Trigger::At(time) = line.trigger { time } else { Time::ZERO }
}

fn delayed(line: &Line, delay: Span) -> Line {
    Line { trigger: Trigger::At(time_of(line) + delay), ..line.clone() }
}

/// Returns a script line that runs at a whole second.
pub(super) fn line_at(second: u64, act: Action) -> Line {
    Line { number: 0, trigger: Trigger::At(Time::ZERO + Span::from_secs(second)), act }
}
