//! The one or two numbers by which compared runs differ, counted from the first action.

use faultline_kit::Run;
use faultline_kit::words::{capitalized, format_list};
use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::{Metric, Outcome, Scene, Span, Time, tr};

use super::metrics::{MetricUnit, format_value};
use super::{Runs, Side};
use crate::explain::names::labels::metric_label;

/// A cost of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// The requests that were refused, or have had no answer by their deadline. During a failure, those that still wait
    /// count too, or else the run that rejects at once would seem to serve fewer.
    NotServed,
    /// The wrong answers, and the confirmed results that were destroyed.
    Wrong,
    /// The mean time until a request has its answer or reaches its deadline.
    Wait,
    /// The time during which the service was failing.
    Downtime,
    /// The time during which no running node considered itself the leader.
    Leaderless,
    /// The suspicions of a node that could answer.
    FalseAlarms,
    /// The time from the latest fault to its detection.
    TimeToNotice,
    /// The messages between nodes.
    Messages,
    /// One of the lab's metrics, which must never fall.
    Metric(&'static str),
}

impl Quantity {
    /// Returns the quantity with this name in `story.txt`.
    pub(super) fn named(name: &'static str) -> Quantity {
        match name {
            "requests not served" => Quantity::NotServed,
            "wrong results" => Quantity::Wrong,
            "mean wait" => Quantity::Wait,
            "downtime" => Quantity::Downtime,
            "time without a leader" => Quantity::Leaderless,
            "false alarms" => Quantity::FalseAlarms,
            "time to notice" => Quantity::TimeToNotice,
            "messages" => Quantity::Messages,
            metric => Quantity::Metric(metric),
        }
    }

    fn title_and_unit(self, side: &Side, scene: &Scene) -> (String, MetricUnit) {
        let (title, unit) = match self {
            Quantity::NotServed => (tr!("Requests not served"), MetricUnit::Count),
            Quantity::Wrong => (tr!("Wrong results"), MetricUnit::Count),
            Quantity::Wait => (tr!("Mean wait"), MetricUnit::Time),
            Quantity::Downtime => (tr!("Downtime"), MetricUnit::Time),
            Quantity::Leaderless => (tr!("Time without a leader"), MetricUnit::Time),
            Quantity::FalseAlarms => (tr!("False alarms"), MetricUnit::Count),
            Quantity::TimeToNotice => (tr!("From fault to detection"), MetricUnit::Time),
            Quantity::Messages => (tr!("Messages"), MetricUnit::Count),
            Quantity::Metric(name) => {
                let metric = find_metric(scene, name);
                let label = metric.map_or(name, |it| metric_label(side.session.lab(), it));
                let is_time = metric.is_some_and(|it| it.unit == "µs");
                (translate(label), if is_time { MetricUnit::Time } else { MetricUnit::Count })
            }
        };
        (capitalized(title), unit)
    }

    /// Returns the total of a side's run so far, or `None` if it has none.
    fn read(self, side: &Side, run: &dyn Run, scene: &Scene) -> Option<Reading> {
        let outcomes = scene.requests.totals();
        let total = match self {
            Quantity::NotServed => {
                let failing = run.requests().filter(|_| scene.service.failed);
                let waiting = failing.map_or(0, |log| log.waiting_for(Span::ZERO, scene.time));
                outcomes[Outcome::Refused] + outcomes[Outcome::Unanswered] + u64::from(waiting)
            }
            Quantity::Wrong => outcomes[Outcome::Wrong],
            Quantity::Wait => {
                let (time, requests) = run.requests()?.waited();
                return Some(Reading { total: time.us(), requests });
            }
            Quantity::Downtime => scene.observations.failures.duration(scene.time).us(),
            Quantity::Leaderless => side.session.leadership().tally_at(scene.time).leaderless.us(),
            Quantity::FalseAlarms => scene.observations.false_alarms.count() as u64,
            Quantity::TimeToNotice => {
                let fault = scene.faults.last()?;
                fault.reached(FaultStage::Detected)?.time.since(fault.introduced().time).us()
            }
            Quantity::Messages => run.message_counts().0,
            Quantity::Metric(name) => find_metric(scene, name)?.value,
        };
        Some(Reading { total, requests: 0 })
    }

    /// Returns the value for the time between two readings.
    fn since(self, before: Reading, now: Reading) -> Option<u64> {
        let added = now.total.saturating_sub(before.total);
        match self {
            Quantity::Wait => added.checked_div(now.requests - before.requests),
            Quantity::TimeToNotice => Some(now.total),
            _ => Some(added),
        }
    }
}

fn find_metric<'a>(scene: &'a Scene, name: &str) -> Option<&'a Metric> {
    scene.metrics.iter().find(|it| it.name == name)
}

/// The total of a quantity, and for a mean the number of its requests.
#[derive(Clone, Copy, Default)]
struct Reading {
    total: u64,
    requests: u64,
}

/// The readings just before the first action, which no later action changes.
pub(super) struct Baseline {
    time: Time,
    /// For each measure, the reading of each side.
    readings: Vec<Vec<Reading>>,
}

/// The measures of all runs at the playhead.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Score {
    /// One row for each measure.
    pub rows: Vec<ScoreRow>,
    /// The statement of the first measure that differs, or of what the runs wait for.
    pub sentence: String,
    /// The sentences that name skipped actions. They are empty if the runs have had the same actions.
    pub skipped: String,
    /// The sentence that says where the latest action went, if that was another node in each run.
    pub redirected: String,
}

/// One measure of all runs.
#[derive(Clone, Debug, PartialEq)]
pub struct ScoreRow {
    /// The measure's name.
    pub title: String,
    /// Each run's value, as a count or in microseconds. It is `None` while there is nothing to measure.
    pub values: Vec<Option<u64>>,
    /// The same, as they are shown.
    pub texts: Vec<String>,
}

impl ScoreRow {
    /// Returns whether a run has the highest value, and another run shows a lower one.
    pub fn is_highest(&self, side: usize) -> bool {
        let mut others = self.values.iter().zip(&self.texts);
        self.values[side] == self.values.iter().copied().max().flatten()
            && others.any(|(value, text)| value.is_some() && *text != self.texts[side])
    }
}

impl Runs {
    /// Returns the measures at the playhead.
    pub fn score(&mut self) -> Score {
        let quantities = self.quantities();
        let has_failed = self.sides.iter().any(|side| !side.session.failures().is_empty());
        let first_action = self.first_action_time();
        // Without any action, a setting can still do harm.
        let start = first_action.or(has_failed.then_some(Time::ZERO));
        let start = start.filter(|it| *it <= self.clock());
        if let Some(time) = start.filter(|it| self.baseline.as_ref().is_none_or(|b| b.time != *it))
        {
            self.baseline = Some(self.baseline_at(time, &quantities));
        }

        let scenes: Vec<Scene> = self.sides.iter().map(|side| side.session.scene()).collect();
        let row = |(index, quantity): (usize, &Quantity)| {
            let value = |(number, (side, scene)): (usize, (&Side, &Scene))| {
                let before = start.and(self.baseline.as_ref())?.readings[index][number];
                quantity.since(before, quantity.read(side, side.session.run(), scene)?)
            };
            let values: Vec<_> = self.sides.iter().zip(&scenes).enumerate().map(value).collect();

            let (title, unit) = quantity.title_and_unit(&self.sides[0], &scenes[0]);
            let text = |it: &Option<u64>| it.map_or("–".into(), |it| format_value(it, unit));
            ScoreRow { title, texts: values.iter().map(text).collect(), values }
        };
        let rows: Vec<ScoreRow> = quantities.iter().enumerate().map(row).collect();

        let sentence = match (self.describe(&rows), first_action) {
            (Some(sentence), _) => sentence,
            (None, None) => tr!("Break something: each action goes to all runs.").into(),
            (None, Some(_)) => tr!("The count begins with the first action.").into(),
        };
        Score {
            rows,
            sentence,
            skipped: self.describe_skipped(),
            redirected: self.describe_redirected(),
        }
    }

    fn quantities(&self) -> Vec<Quantity> {
        let has_requests = |side: &Side| side.session.service().has_requests();
        match &self.question {
            Some(question) => question.measures.iter().map(|(quantity, _)| *quantity).collect(),
            None if self.has_leaders() => vec![Quantity::Downtime, Quantity::Leaderless],
            None if self.sides.iter().all(has_requests) => {
                vec![Quantity::NotServed, Quantity::Downtime]
            }
            None => vec![Quantity::Downtime],
        }
    }

    fn baseline_at(&self, time: Time, quantities: &[Quantity]) -> Baseline {
        let mut readings = vec![Vec::new(); quantities.len()];
        for side in &self.sides {
            let run = (time > Time::ZERO).then(|| side.session.run_at_time(time - Span(1)));
            let before = run.map(|run| (run.scene(), run));

            for (quantity, readings) in quantities.iter().zip(&mut readings) {
                let reading =
                    before.as_ref().and_then(|(scene, run)| quantity.read(side, &**run, scene));
                readings.push(reading.unwrap_or_default());
            }
        }
        Baseline { time, readings }
    }

    fn describe(&self, rows: &[ScoreRow]) -> Option<String> {
        let mut measured = rows.iter().filter(|row| row.values.iter().all(Option::is_some));
        let differs = |row: &&ScoreRow| row.texts.iter().any(|it| *it != row.texts[0]);
        let row = measured.clone().find(differs).or(measured.next())?;

        let values = row.texts.iter().zip(&self.sides).map(|(value, side)| {
            match self.phrase_of(side) {
                // Translators: {side} is a phrase such as "without a breaker".
                Some(side) => tr!("{value} {side}"),
                None => tr!("{value} in “{run}”", run = side.name),
            }
        });
        let values = format_list(&values.collect::<Vec<_>>());
        Some(tr!("{part}: {state}.", part = row.title, state = values))
    }
}
