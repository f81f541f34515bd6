//! The information that a learner may see during a shift.
//!
//! A [`Dashboard`] is made only from the metrics that the outage lists. It holds no scene, step or script line, so a
//! view that draws only the dashboard cannot reveal the cause of the outage.

use faultline_play::script::Action;
use faultline_sim::language::translate_in;
use faultline_sim::tr;

use super::shift::{MILLION, time_of_line};
use super::{CHANGE_AUTHOR, OnCallShift, ShiftEnd, translate_text};

/// The seconds over which a metric's baseline is averaged. The first seconds are skipped, while the system warms up.
const BASELINE_SECONDS: std::ops::Range<usize> = 3..10;

/// Number of seconds over which the budget's burn rate is estimated.
const BURN_RATE_WINDOW_SECONDS: usize = 3;

/// The context in which the author of a post or the source of a log line is translated.
pub(crate) const AUTHOR_CONTEXT: &str = "author of a message";

/// The author of the posts that record the learner's actions.
const LEARNER: &str = "You";

/// The state of an on-call shift, as its operator sees it. All times are in seconds since the start of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Dashboard {
    /// The displayed time of day at the start of the run, in minutes since midnight.
    pub start_minute: u64,
    /// The current second.
    pub now: u64,
    /// When the alert fired, and its text.
    pub alert: Option<(u64, String)>,
    /// Start of the period of failures that triggered the alert.
    pub failing_since: Option<u64>,
    /// Whether the share of served requests in the last second was below the availability goal.
    pub is_failing: bool,
    /// The served and failed requests of each second.
    pub traffic: Vec<Traffic>,
    /// The charts.
    pub charts: Vec<ChartSeries>,
    /// The error budget.
    pub budget: ErrorBudget,
    /// The label of each action, and the number of seconds that it takes.
    pub actions: Vec<(String, u64)>,
    /// The actions that the operator has issued so far.
    pub issued_actions: Vec<IssuedActionView>,
    /// Whether the most recently issued action is still in progress.
    pub is_action_in_progress: bool,
    /// The incident channel, oldest first.
    pub incident_channel: Vec<IncidentMessage>,
    /// The logs, oldest first.
    pub logs: Vec<IncidentMessage>,
    /// How the shift has ended, if it has.
    pub end: Option<ShiftEnd>,
}

/// The served and failed requests of one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// The number of requests served.
    pub served: u64,
    /// The number of requests that failed or were rejected.
    pub failed: u64,
    /// The share of failed requests, in parts per million.
    pub failed_share: u64,
}

/// The data of a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartSeries {
    /// The chart's heading.
    pub title: String,
    /// The unit of the chart's values, such as `%`, `/s` or `ms`. The unit may be empty.
    pub unit: String,
    /// Whether the chart plots the share of failed user requests.
    pub shows_failures: bool,
    /// One value for each second. A node that is down reports nothing.
    pub values: Vec<Option<u64>>,
    /// The baseline: the mean at the start of the run.
    pub baseline: Option<u64>,
    /// A horizontal reference line, such as a timeout: its value and its label.
    pub reference_line: Option<(u64, String)>,
}

/// An error budget, in seconds of complete outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorBudget {
    /// The budget at the start.
    pub total: u64,
    /// The remaining budget, rounded up.
    pub remaining: u64,
    /// The second at which the budget will run out at the current burn rate. `None` while the goal is met.
    pub exhausted_at: Option<u64>,
}

/// An action that the operator has issued, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IssuedActionView {
    /// The index of the action.
    pub action: usize,
    /// The second at which the action was issued.
    pub at: u64,
    /// The second at which the action takes effect.
    pub done_at: u64,
}

/// A line of the incident channel or of the logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IncidentMessage {
    /// The second at which the message was written.
    pub at: u64,
    /// The message's author, or an empty string.
    pub from: String,
    /// The message's content.
    pub text: String,
}

impl IncidentMessage {
    /// Returns the author in the reader's language. The field `from` stays as it is written, because it identifies the feed.
    pub fn author(&self) -> &str {
        match self.from.as_str() {
            LEARNER => tr!("author of a message" => "You"),
            CHANGE_AUTHOR => tr!("entry in the list of releases and other changes" => "Change"),
            from => translate_in(AUTHOR_CONTEXT, from),
        }
    }

    /// Returns the message with its text in the reader's language.
    pub(super) fn translated(self) -> IncidentMessage {
        let text = match self.text.strip_suffix('.').filter(|_| self.from == LEARNER) {
            Some(action) => tr!("{clause}.", clause = translate_text(action)),
            None => translate_text(&self.text),
        };
        IncidentMessage { text, ..self }
    }

    /// Splits `Support: Customers are calling` into author and content.
    pub(crate) fn new(at: u64, text: &str) -> IncidentMessage {
        let split = text
            .split_once(": ")
            .or_else(|| text.split_once("： "))
            .filter(|(from, _)| from.split(' ').count() <= 3);
        let (from, text) = split.unwrap_or(("", text));
        IncidentMessage { at, from: from.into(), text: text.replace("\\#", "#") }
    }
}

impl ChartSeries {
    /// Returns a value with the chart's unit.
    pub fn format_value(&self, value: u64) -> String {
        let space = if self.unit.is_empty() || self.unit.starts_with('/') { "" } else { " " };
        format!("{value}{space}{}", self.unit)
    }

    /// Returns the latest value with its unit, or `no data`.
    pub fn format_latest(&self) -> String {
        let latest = self.values.last().copied().flatten();
        latest.map_or(tr!("no data").into(), |value| self.format_value(value))
    }

    /// Returns the top of the vertical axis: a round, even number that covers the values and the reference line.
    pub fn axis_top(&self) -> u64 {
        let mark = self.reference_line.as_ref().map(|(value, _)| *value);
        let greatest = self.values.iter().flatten().copied().chain(mark).max().unwrap_or(0);
        let scale = 10_u64.pow(greatest.max(1).ilog10());
        let round = [1, 2, 4, 6, 8, 10].map(|digit| scale.saturating_mul(digit));
        round.into_iter().find(|top| *top >= greatest.max(2)).unwrap_or(greatest)
    }
}

impl Dashboard {
    /// Returns the displayed time of day at a second of the run.
    pub fn time_of_day(&self, second: u64) -> String {
        format_time_of_day(self.start_minute, second)
    }
}

/// Formats the displayed time of day, such as `02:41`. `start` is in minutes since midnight, and each simulated second
/// is displayed as one minute.
pub(crate) fn format_time_of_day(start: u64, second: u64) -> String {
    let minutes = (start + second) % (24 * 60);
    format!("{:02}:{:02}", minutes / 60, minutes % 60)
}

impl OnCallShift {
    /// Returns what the operator sees now.
    pub fn dashboard(&self) -> Dashboard {
        let outage = &self.outage;
        let misses = |second: &Traffic| second.failed_share > self.allowed_failure_share();
        let failing_since = self.alert.map(|(alert, _)| {
            let before = self.traffic[..alert as usize].iter().rev();
            alert + 1 - before.take_while(|second| misses(second)).count() as u64
        });

        let orders = self.issued_actions.iter().map(|order| IssuedActionView {
            action: order.action,
            at: order.at,
            done_at: order.at + outage.actions[order.action].duration_seconds,
        });

        Dashboard {
            start_minute: outage.start_minute,
            now: self.now(),
            alert: self.alert.map(|(at, _)| (at, translate_text(&outage.alert))),
            failing_since,
            is_failing: self.traffic.last().is_some_and(misses),
            traffic: self.traffic.clone(),
            charts: self.charts(),
            budget: self.budget(),
            actions: outage
                .actions
                .iter()
                .map(|it| (translate_text(&it.label), it.duration_seconds))
                .collect(),
            issued_actions: orders.collect(),
            is_action_in_progress: self.is_action_in_progress() && self.end.is_none(),
            incident_channel: self.incident_channel(),
            logs: self.translated_logs(),
            end: self.end,
        }
    }

    fn charts(&self) -> Vec<ChartSeries> {
        let series = self.outage.charts.iter().zip(&self.metric_samples).map(|(chart, reading)| {
            let early = reading
                .values
                .iter()
                .take(BASELINE_SECONDS.end)
                .skip(BASELINE_SECONDS.start)
                .flatten();

            let sum = early.clone().sum::<u64>();
            let count = early.count() as u64;
            ChartSeries {
                title: translate_text(&chart.title),
                unit: chart.figure.unit().into(),
                shows_failures: chart.figure.shows_failures(),
                values: reading.values.clone(),
                baseline: (sum + count / 2).checked_div(count),
                reference_line: chart
                    .mark
                    .as_ref()
                    .map(|(value, label)| (*value, translate_text(label))),
            }
        });
        series.collect()
    }

    pub(super) fn budget(&self) -> ErrorBudget {
        let left = (self.outage.budget_seconds * MILLION).saturating_sub(self.budget_spent());
        // While the failures rise, the mean still includes healthy seconds, and would promise too much time.
        let rate = self.failed_share(BURN_RATE_WINDOW_SECONDS).max(self.failed_share(1));
        let is_burning = rate > self.allowed_failure_share() && self.end.is_none();
        ErrorBudget {
            total: self.outage.budget_seconds,
            remaining: left.div_ceil(MILLION),
            exhausted_at: is_burning.then(|| self.now() + left.div_ceil(rate)),
        }
    }

    /// Iterates over the messages that others have posted so far.
    pub(super) fn posts(&self) -> impl Iterator<Item = IncidentMessage> {
        self.applied_lines().filter_map(|line| match &line.act {
            Action::Say(text) => {
                Some(IncidentMessage::new(time_of_line(line).0.div_ceil(1_000_000), text))
            }
            _ => None,
        })
    }

    fn incident_channel(&self) -> Vec<IncidentMessage> {
        let own = self.issued_actions.iter().map(|order| IncidentMessage {
            at: order.at,
            from: LEARNER.into(),
            text: format!("{}.", self.outage.actions[order.action].label),
        });
        let mut channel: Vec<IncidentMessage> =
            self.posts().chain(own).map(IncidentMessage::translated).collect();
        channel.sort_by_key(|message| message.at);
        channel
    }
}
