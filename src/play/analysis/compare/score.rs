//! The one or two numbers by which compared runs differ, counted from the first action.

use faultline_kit::words::{capitalized, format_list};
use faultline_sim::language::translate;
use faultline_sim::{Span, Time, tr};

use super::metrics::format_value;
use super::{Runs, Side};
use crate::analysis::measure::{Baseline, Measure};

/// The baselines just before the first action, which no later action changes.
pub(super) struct Baselines {
    time: Time,
    /// For each measure, the baseline of each side.
    of_measures: Vec<Vec<Baseline>>,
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

impl Side {
    /// Returns the measure of the same name in this side's lab, which may be another.
    fn counterpart(&self, measure: &Measure) -> Option<Measure> {
        Measure::since_baseline(measure.term.reading.name, self.session.lab()).ok()
    }
}

impl Runs {
    /// Returns the measures at the playhead.
    pub fn score(&mut self) -> Score {
        let measures = self.measures();
        let has_failed = self.sides.iter().any(|side| !side.session.failures().is_empty());
        let first_action = self.first_action_time();
        // Without any action, a setting can still do harm.
        let start = first_action.or(has_failed.then_some(Time::ZERO));
        let start = start.filter(|it| *it <= self.clock());
        if let Some(time) = start.filter(|it| self.baseline.as_ref().is_none_or(|b| b.time != *it))
        {
            self.baseline = Some(self.baselines_at(time, &measures));
        }

        let row = |(index, measure): (usize, &Measure)| {
            let value = |(number, side): (usize, &Side)| {
                let baseline = start.and(self.baseline.as_ref())?.of_measures[index][number];
                side.counterpart(measure)?.since(baseline, side.session.run())
            };
            let values: Vec<_> = self.sides.iter().enumerate().map(value).collect();

            let title = capitalized(translate(measure.label(self.sides[0].session.lab())));
            let unit = measure.term.reading.unit;
            let text = |it: &Option<u64>| it.map_or("–".into(), |it| format_value(it, unit));
            ScoreRow { title, texts: values.iter().map(text).collect(), values }
        };
        let rows: Vec<ScoreRow> = measures.iter().enumerate().map(row).collect();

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

    fn measures(&self) -> Vec<Measure> {
        let has_requests = |side: &Side| side.session.service().has_requests();
        let names: &[&str] = match &self.question {
            Some(question) => return question.measures.iter().map(|it| it.0.clone()).collect(),
            None if self.has_leaders() => &["downtime", "leaderless"],
            None if self.sides.iter().all(has_requests) => &["requests not served", "downtime"],
            None => &["downtime"],
        };

        let lab = self.sides[0].session.lab();
        names.iter().filter_map(|name| Measure::since_baseline(name, lab).ok()).collect()
    }

    fn baselines_at(&self, time: Time, measures: &[Measure]) -> Baselines {
        let mut of_measures = vec![Vec::new(); measures.len()];
        for side in &self.sides {
            let run = (time > Time::ZERO).then(|| side.session.run_at_time(time - Span(1)));
            for (measure, baselines) in measures.iter().zip(&mut of_measures) {
                let baseline =
                    side.counterpart(measure).zip(run.as_deref()).map(|(it, run)| it.baseline(run));
                baselines.push(baseline.unwrap_or_default());
            }
        }
        Baselines { time, of_measures }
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
