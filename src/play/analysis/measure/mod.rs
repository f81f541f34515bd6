//! Measures: a numeric reading, and the part of a run over which it is taken.
//!
//! | text | meaning |
//! |---|---|
//! | `elections`, `downtime`, `delay(s1)` | a reading at the end of the run |
//! | `MOMENT to MOMENT` | the time from the first [moment](Milestone) to the second, if both occurred |

mod growth;
mod milestone;
mod recorder;

use std::fmt;

use faultline_kit::Lab;
use faultline_kit::condition::Facts;
use faultline_sim::faults::FaultStage;
use faultline_sim::language::{number, translate};
use faultline_sim::{ReadingKind, Span, Unit};

use crate::explain::names::labels::reading_label;
use crate::script::{Condition, Script, Term};
pub use growth::{Baseline, Growth};
pub use milestone::Milestone;
pub(crate) use recorder::MeasureRecorder;

/// Old and new names of metrics renamed since version 0.1. Existing scripts and links still use the old names.
const RENAMED_METRICS: [(&str, &str); 6] = [
    ("waiting saved", "time saved by failing fast"),
    ("openings", "times opened"),
    ("calls that reach the database, of 100 requests", "retry amplification"),
    ("done for nobody", "wasted work"),
    ("calls of the operator", "operator paged"),
    ("messages a node and 100 periods", "messages per node and 100 periods"),
];

/// A number that can be taken from a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Measure {
    /// The reading, with its arguments.
    pub term: Term,
    /// The part of the run that counts.
    pub window: Window,
}

/// The part of a run that a [`Measure`] covers.
#[derive(Clone, Debug, PartialEq)]
pub enum Window {
    /// The run so far. The measure is the reading's present value.
    Run,
    /// The time from the first moment to the next occurrence of the second. The reading is the clock.
    Between(Milestone, Milestone),
}

impl Measure {
    /// Parses a measure. The error lists the lab's metrics.
    pub fn read(text: &str, lab: &'static Lab) -> Result<Measure, String> {
        let text = text.trim();
        let renamed = RENAMED_METRICS.iter().find(|(before, _)| *before == text);
        match Term::split(renamed.map_or(text, |(_, now)| now), lab) {
            Some((term, "")) => Measure::of(term?, Window::Run),
            _ if let Some((from, to)) = text.split_once(" to ") => {
                Ok(Measure::between(Milestone::read(from, lab)?, Milestone::read(to, lab)?))
            }
            _ => {
                let metrics = lab.all_readings().filter(|it| it.kind == ReadingKind::Metric);
                let names: Vec<String> = metrics.map(|it| format!("`{}`", it.name)).collect();
                let names = names.join(", ");
                Err(format!("`{text}` is not a measure; use one of {names}, or `MOMENT to MOMENT`"))
            }
        }
    }

    fn of(term: Term, window: Window) -> Result<Measure, String> {
        if !term.reading.is_numeric() {
            return Err(format!(
                "`{term}` is not a number; for the time until it holds, write `start to {term}`"
            ));
        }
        Ok(Measure { term, window })
    }

    fn between(from: Milestone, to: Milestone) -> Measure {
        Measure { term: Term::common("now"), window: Window::Between(from, to) }
    }

    /// Returns the number of violated invariants.
    pub fn violations() -> Measure {
        Measure { term: Term::common("violations"), window: Window::Run }
    }

    /// Returns the measures to suggest for a script. Fails if its setup is invalid.
    pub fn offered(script: &Script) -> Result<Vec<Measure>, String> {
        let lab = script.setup.lab();
        let to = |condition| Measure::between(Milestone::LastAct, Milestone::Holds(condition));
        let stage = |from, to| Measure::between(Milestone::Stage(from, 1), Milestone::Stage(to, 1));
        let mut offered = vec![
            stage(FaultStage::Introduced, FaultStage::Detected),
            stage(FaultStage::Introduced, FaultStage::Recovered),
            stage(FaultStage::Failure, FaultStage::Recovered),
        ];

        // A selector that only ranks nodes by the age of their data is not an event to wait for.
        let selectors = lab.selectors().filter(|it| !it.name.ends_with("oldest"));
        offered.extend(selectors.map(|it| to(Condition::Role(it, None))));
        offered.extend(lab.goals().map(|it| to(Condition::Goal(it))));

        let run = script.setup.start()?;
        let metrics = lab
            .readings
            .iter()
            .filter(|it| it.kind == ReadingKind::Metric && run.read(it, &[]).is_some());
        offered.extend(metrics.map(|it| Measure { term: it.into(), window: Window::Run }));
        offered.push(Measure::violations());
        Ok(offered)
    }

    /// Returns the reading's present value, or `None` if it has none or is negative.
    pub fn value(&self, facts: &Facts) -> Option<u64> {
        self.term.value(facts)?.amount()
    }

    /// Returns the English name under which learners see the reading.
    pub fn label(&self, lab: &Lab) -> &'static str {
        reading_label(lab, self.term.reading.name)
    }

    /// Returns the unit of the values, or an empty string for a plain number.
    pub fn unit(&self) -> &'static str {
        self.term.reading.unit.symbol()
    }

    /// Formats a value with its unit.
    pub fn words(&self, value: u64) -> String {
        match self.term.reading.unit {
            Unit::Time => number(Span(value)),
            Unit::Count(things) if !things.is_empty() => format!("{value} {}", translate(things)),
            _ => value.to_string(),
        }
    }
}

impl fmt::Display for Measure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.window {
            Window::Run => self.term.fmt(f),
            Window::Between(from, to) => write!(f, "{from} to {to}"),
        }
    }
}
