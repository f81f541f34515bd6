//! The one or two numbers by which compared runs differ, counted from the first action.

use faultline_kit::words::{capitalized, format_list};
use faultline_kit::{Lab, Run};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Fact, Span, Time, Unit, tr, trn};

use super::metrics::format_value;
use super::{Alternative, ComparisonKind, Runs, Side};
use crate::STEPS_MAX;
use crate::analysis::measure::{Baseline, Growth};
use crate::explain::names::words::format_clock;
use crate::replay::paired_inputs;

/// The measures of one side. Another lab may lack one.
pub(super) type Measures = Vec<Option<Growth>>;

/// The state of a run just before its first action. The default is the start of the run.
#[derive(Default)]
pub(super) struct WindowStart {
    baselines: Vec<Baseline>,
    has_worked: bool,
}

impl WindowStart {
    /// The time by which the state precedes the action, and so all events of that instant.
    pub const LEAD: Span = Span(1);

    pub fn of(run: &dyn Run, lab: &Lab, measures: &Measures) -> WindowStart {
        let baselines = measures.iter().map(|it| it.map(|it| it.baseline(run)).unwrap_or_default());
        WindowStart { baselines: baselines.collect(), has_worked: has_worked(run, lab) }
    }

    /// Returns the result of each measure since then, or `None` if the run has never worked.
    pub fn results(
        &self,
        run: &dyn Run,
        lab: &Lab,
        measures: &Measures,
    ) -> Option<Vec<Option<Amount>>> {
        let result = |(index, measure): (usize, &Option<Growth>)| {
            let measure = measure.as_ref()?;
            let value =
                measure.since(self.baselines.get(index).copied().unwrap_or_default(), run)?;
            Some(Amount { value, waiting: measure.pending(run) })
        };
        (self.has_worked || has_worked(run, lab))
            .then(|| measures.iter().enumerate().map(result).collect())
    }
}

/// The value of a measure, and the number of requests that may still add to it.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Amount {
    pub value: u64,
    pub waiting: u64,
}

impl Amount {
    /// Leaves out the waiting requests unless one of the compared runs `is_failing`. Some are always under way.
    pub fn shown(self, is_failing: bool) -> Amount {
        Amount { waiting: if is_failing { self.waiting } else { 0 }, ..self }
    }

    /// Returns whether this is visibly higher than `other`, however its waiting requests end. Otherwise the run that
    /// rejects at once would seem to serve fewer.
    pub fn exceeds(self, other: Amount, unit: Unit) -> bool {
        self.value > other.value + other.waiting
            && format_value(self.value, unit) != format_value(other.value, unit)
    }
}

fn has_worked(run: &dyn Run, lab: &Lab) -> bool {
    lab.reading("has-worked").and_then(|it| run.read(it, &[])) == Some(Fact::Flag(true))
}

/// The measures of all runs at the playhead.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Score {
    /// One row for each measure.
    pub rows: Vec<ScoreRow>,
    /// The statement of each measure that differs, of the reason why a run has no numbers, or of what the runs wait for.
    pub sentence: String,
    /// Whether a run has no numbers, because it has never worked or has reached its size limit.
    pub has_invalid_run: bool,
    /// The sentences that name skipped actions. They are empty if the runs have had the same actions.
    pub skipped: String,
    /// The sentence that says where or when the latest action went, if that differs between the runs.
    pub redirected: String,
    /// The sentence that says how the runs depart from the learner's own, if that is not among them.
    pub departure: String,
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
    /// The number of each run's requests that the value leaves out, because they still wait.
    pub waiting: Vec<u64>,
    pub(super) unit: Unit,
}

impl ScoreRow {
    /// Returns whether a run has the highest value, and another run shows a lower one.
    pub fn is_highest(&self, side: usize) -> bool {
        let exceeds = |other| {
            self.amount(side)
                .zip(self.amount(other))
                .is_some_and(|(own, it)| own.exceeds(it, self.unit))
        };
        self.values[side] == self.values.iter().copied().max().flatten()
            && (0..self.values.len()).any(exceeds)
    }

    pub(super) fn amount(&self, side: usize) -> Option<Amount> {
        Some(Amount { value: self.values[side]?, waiting: self.waiting[side] })
    }

    /// Returns whether all runs have a value.
    pub fn is_measured(&self) -> bool {
        self.values.iter().all(Option::is_some)
    }

    pub(super) fn differs(&self) -> bool {
        self.is_measured() && (0..self.values.len()).any(|side| self.is_highest(side))
    }
}

impl Runs {
    /// Returns the measures at the playhead.
    pub fn score(&mut self) -> Score {
        let measures = self.measures();
        let of_sides: Vec<Measures> = self.sides.iter().map(|it| it.measures(&measures)).collect();
        let has_begun = self.update_window_starts(&of_sides);

        let mut obstacles = Vec::new();
        let mut results = Vec::new();
        for (side, measures) in of_sides.iter().enumerate() {
            let measured = if has_begun { self.results(side, measures) } else { Ok(Vec::new()) };
            obstacles.extend(measured.as_ref().err().cloned());
            results.push(measured.unwrap_or_default());
        }

        let is_failing = self.sides.iter().any(|it| it.session.service().failed);
        let row = |(index, measure): (usize, &Growth)| {
            let amounts = results.iter().map(|it| Some((*it.get(index)?)?.shown(is_failing)));
            let waiting = amounts.clone().map(|it| it.map_or(0, |it| it.waiting)).collect();
            let values: Vec<_> = amounts.map(|it| Some(it?.value)).collect();

            let title = capitalized(translate(measure.label(self.sides[0].session.lab())));
            let unit = measure.reading.unit;
            let text = |it: &Option<u64>| it.map_or("–".into(), |it| format_value(it, unit));
            ScoreRow { title, texts: values.iter().map(text).collect(), values, waiting, unit }
        };
        let rows: Vec<ScoreRow> = measures.iter().enumerate().map(row).collect();

        let sentence = match self.describe(&rows) {
            _ if !obstacles.is_empty() => join_sentences(&obstacles),
            Some(sentence) => sentence,
            None if self.first_action_time().is_none() => {
                tr!("Break something: each action goes to all runs.").into()
            }
            None if has_begun => tr!("There is nothing to compare yet.").into(),
            None => tr!("The count begins with the first action.").into(),
        };
        Score {
            rows,
            sentence,
            has_invalid_run: !obstacles.is_empty(),
            skipped: self.describe_skipped(),
            redirected: self.describe_redirected(),
            departure: self
                .alternative
                .as_ref()
                .map(Alternative::describe_departure)
                .unwrap_or_default(),
        }
    }

    /// Returns the measures, as the first side's lab declares them.
    pub(super) fn measures(&self) -> Vec<Growth> {
        let has_requests = |side: &Side| side.session.service().has_requests();
        let names: &[&str] = match &self.question {
            Some(question) => return question.measures.iter().map(|it| it.0).collect(),
            None if self.has_leaders() => &["downtime", "time without a leader"],
            None if self.sides.iter().all(has_requests) => &["requests not served", "downtime"],
            None => &["downtime"],
        };

        let lab = self.sides[0].session.lab();
        names.iter().filter_map(|name| Growth::named(name, lab).ok()).collect()
    }

    /// Records each side's state before its first action. Returns whether the playhead has passed the first of these.
    fn update_window_starts(&mut self, measures: &[Measures]) -> bool {
        let has_failed = self.sides.iter().any(|side| !side.session.failures().is_empty());
        // Without any action, a setting can still do harm.
        let start = self.first_action_time().or(has_failed.then_some(Time::ZERO));
        let Some(start) = start.filter(|it| *it <= self.clock()) else { return false };

        // A side may have had to wait for that action.
        let own_start = |side: &Side| {
            let pairs = paired_inputs(&self.sides[0].session, &side.session);
            let first = pairs.first().filter(|[one, other]| one.time.min(other.time) == start);
            first.filter(|_| self.kind != ComparisonKind::Runs).map_or(start, |[_, own]| own.time)
        };
        let starts: Vec<Time> = self.sides.iter().map(own_start).collect();
        let is_current =
            |((time, known), (start, measures)): (&(Time, WindowStart), (&Time, &Measures))| {
                time == start && (*start == Time::ZERO || known.baselines.len() == measures.len())
            };
        let known = self.window_starts.iter().zip(starts.iter().zip(measures));

        if self.window_starts.is_empty() || !known.into_iter().all(is_current) {
            let state = |((side, time), measures): ((&Side, Time), &Measures)| {
                let session = &side.session;
                let run =
                    (time > Time::ZERO).then(|| session.run_at_time(time - WindowStart::LEAD));
                (
                    time,
                    run.map(|it| WindowStart::of(&*it, session.lab(), measures))
                        .unwrap_or_default(),
                )
            };
            self.window_starts = self.sides.iter().zip(starts).zip(measures).map(state).collect();
        }
        true
    }

    /// Returns a side's results, which are none before its first action, or a sentence that says why it cannot have any.
    fn results(&self, side: usize, measures: &Measures) -> Result<Vec<Option<Amount>>, String> {
        let Side { name, session, .. } = &self.sides[side];
        let (time, start) = &self.window_starts[side];
        if session.position() >= STEPS_MAX {
            return Err(tr!(
                "“{run}” reached the size limit of a run at {time}, so it has no numbers.",
                run = name,
                time = format_clock(session.clock())
            ));
        }

        match start.results(session.run(), session.lab(), measures) {
            _ if *time > self.clock() => Ok(Vec::new()),
            Some(values) => Ok(values),
            None => Err(tr!(
                "“{run}” has never worked, not even before the first action, so it has no numbers.",
                run = name
            )),
        }
    }

    /// Returns a side's name as it follows a number: `without a breaker`.
    pub(super) fn qualifier_of(&self, side: &Side) -> String {
        self.phrase_of(side).map_or_else(|| tr!("in “{run}”", run = side.name), String::from)
    }

    fn describe(&self, rows: &[ScoreRow]) -> Option<String> {
        // For example, only one of the detectors has noticed a crash.
        let have_all_begun = self.window_starts.iter().all(|(time, _)| *time <= self.clock());
        let is_partial = |row: &ScoreRow| {
            have_all_begun && !row.is_measured() && row.values.iter().any(Option::is_some)
        };

        let mut stated: Vec<&ScoreRow> =
            rows.iter().filter(|it| it.differs() || is_partial(it)).collect();
        if stated.is_empty() {
            stated.push(rows.iter().find(|it| it.is_measured())?);
        }

        let statement = |row: &ScoreRow| {
            let values = self.sides.iter().enumerate().map(|(index, side)| {
                let value = &row.texts[index];
                let value = match (row.values[index], row.waiting[index]) {
                    (None, _) => tr!("a measure's value" => "none yet").into(),
                    (_, 0) => value.clone(),
                    (_, count) => {
                        trn!(count, "{value} (+{count} waiting)", "{value} (+{count} waiting)")
                    }
                };
                // Translators: {side} is a phrase such as "without a breaker".
                tr!("{value} {side}", side = self.qualifier_of(side))
            });
            let values = format_list(&values.collect::<Vec<_>>());
            tr!("{part}: {state}.", part = row.title, state = values)
        };
        let mut sentences: Vec<String> = stated.into_iter().map(statement).collect();

        sentences.extend(self.describe_outlook(rows));
        Some(join_sentences(&sentences))
    }

    /// Names the only run that still fails, or else another in which more requests wait, and which may yet do worse.
    fn describe_outlook(&self, rows: &[ScoreRow]) -> Option<String> {
        let sides = 0..self.sides.len();
        let mut failing = sides.clone().filter(|it| self.sides[*it].session.service().failed);
        let only = failing.next().filter(|_| failing.next().is_none())?;

        let has_more_waiting =
            |side: &usize| rows.iter().any(|it| it.waiting[*side] > it.waiting[only]);
        Some(match sides.into_iter().find(has_more_waiting) {
            Some(side) => {
                tr!("More requests still wait in “{run}”, so play on.", run = self.sides[side].name)
            }
            None => tr!("Only “{run}” is still failing.", run = self.sides[only].name),
        })
    }
}

impl Side {
    /// Returns the measures of the same names in this side's lab, which may be another.
    pub(super) fn measures(&self, measures: &[Growth]) -> Measures {
        measures.iter().map(|it| Growth::named(it.reading.name, self.session.lab()).ok()).collect()
    }
}
