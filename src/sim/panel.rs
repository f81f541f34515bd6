//! Panels: tables, gauges and charts that show the state of a node or a lab. Labs choose from a fixed set of panel
//! kinds, so they need no drawing code.
//!
//! Every panel can be converted to a table ([`Panel::table`]), for screen readers and for users who want the numbers.

use serde::Serialize;

use crate::msg;

use super::time::{Span, Time};
use super::view::Value;

/// The data of one table, gauge or chart.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Panel {
    /// The latest entries of a replicated log, and how far the log is known to be committed and applied.
    Log {
        /// The panel's heading.
        title: &'static str,
        /// The log index of the first item in `entries`. Log indices start at 1.
        first: u64,
        /// The entries to show, oldest first.
        entries: Vec<LogEntry>,
        /// The highest log index that is known to be committed.
        committed: u64,
        /// The highest log index that has been applied to the state machine.
        applied: u64,
    },
    /// A table with column headings.
    Table {
        /// The panel's heading.
        title: &'static str,
        /// The column headings.
        columns: Vec<&'static str>,
        /// The rows, each with one value per column.
        rows: Vec<Vec<Value>>,
    },
    /// A single value between zero and a maximum, such as threads in use or phi.
    Gauge {
        /// The panel's heading.
        title: &'static str,
        /// The unit and precision of the values.
        scale: Scale,
        /// The current reading.
        value: u64,
        /// The upper end of the gauge.
        max: u64,
        /// Labelled values, such as thresholds.
        marks: Vec<Mark>,
    },
    /// Pools of threads or permits, with the requests that wait for them.
    Pools {
        /// The panel's heading.
        title: &'static str,
        /// The pools, in display order.
        pools: Vec<Pool>,
    },
    /// The contents of a queue.
    Queue {
        /// The panel's heading.
        title: &'static str,
        /// Total number of waiting items.
        total: u64,
        /// Number of waiting items that each entry of `items` represents. An entry shows the age and class of the first
        /// of those items.
        each: u64,
        /// Maximum length of the queue, if it is bounded.
        capacity: Option<u64>,
        /// The age at which the sender of an item stops waiting for the answer.
        deadline: Option<Span>,
        /// A sample of the waiting items, oldest first.
        items: Vec<Waiting>,
    },
    /// A histogram with buckets of equal width.
    Histogram {
        /// The panel's heading.
        title: &'static str,
        /// The unit and precision of the horizontal axis.
        scale: Scale,
        /// The label of the horizontal axis.
        across: &'static str,
        /// The label of the vertical axis, which names what is counted.
        up: &'static str,
        /// The lower bound of the first bucket.
        first: u64,
        /// The width of each bucket.
        width: u64,
        /// The count in each bucket, from left to right.
        counts: Vec<u64>,
        /// Whether the last bucket also counts all larger values.
        open: bool,
        /// Labelled values on the horizontal axis.
        marks: Vec<Mark>,
    },
    /// One or more time series.
    Series {
        /// The panel's heading.
        title: &'static str,
        /// The unit and precision of the values.
        scale: Scale,
        /// The series to plot.
        lines: Vec<Line>,
        /// Labelled values on the vertical axis, such as limits.
        marks: Vec<Mark>,
    },
    /// A circuit breaker between callers and a service.
    Switch {
        /// The panel's heading.
        title: &'static str,
        /// The breaker's current state.
        lever: BreakerState,
        /// When the breaker entered this state.
        since: Time,
        /// The reason for the state: "6 of 10 calls failed".
        note: String,
        /// The outcomes of the latest calls, oldest first.
        recent: Vec<Passage>,
    },
    /// A web page as users see it, in which some blocks may be degraded.
    Page {
        /// The panel's heading.
        title: &'static str,
        /// The blocks of the page, in display order.
        blocks: Vec<Block>,
    },
    /// A plot of one quantity against another, such as goodput against offered load.
    Curve {
        /// The panel's heading.
        title: &'static str,
        /// The label and scale of the horizontal axis.
        across: (&'static str, Scale),
        /// The label and scale of the vertical axis.
        up: (&'static str, Scale),
        /// The curves to plot.
        curves: Vec<Curve>,
        /// Labelled values on the horizontal axis, such as "now".
        marks: Vec<Mark>,
    },
}

/// The unit and precision of a fixed-point number: with two decimals and the unit `ms`, `1234` means 12.34 ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Scale {
    /// The unit, such as `messages` or `ms`. Empty for a plain number.
    pub unit: &'static str,
    /// Number of decimal places, from 0 to 6.
    pub decimals: u8,
}

impl Scale {
    /// Returns a scale without decimal places.
    pub const fn whole(unit: &'static str) -> Scale {
        Scale { unit, decimals: 0 }
    }

    /// Formats a value with its unit.
    pub fn text(self, value: u64) -> String {
        let mut text = self.digits(value);
        if !self.unit.is_empty() {
            text.push(' ');
            text.push_str(self.unit);
        }
        text
    }

    /// Formats a value without its unit.
    pub fn digits(self, value: u64) -> String {
        if self.decimals == 0 {
            return value.to_string();
        }
        let one = 10_u64.pow(u32::from(self.decimals));
        format!("{}.{:0width$}", value / one, value % one, width = usize::from(self.decimals))
    }
}

/// A labelled value on an axis, such as a limit, a threshold or "now".
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Mark {
    /// The label shown at the mark.
    pub name: &'static str,
    /// The value, in the scale of the axis.
    pub at: u64,
}

/// One pool in [`Panel::Pools`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Pool {
    /// The pool's label, which names its purpose (`A`) or its contents (`Threads`).
    pub name: &'static str,
    /// The pool's capacity, in slots.
    pub places: u64,
    /// Number of occupied slots for each class of request.
    pub taken: Vec<(&'static str, u64)>,
    /// Number of requests that are waiting for a slot.
    pub waiting: u64,
    /// The measured demand for the pool's slots, or `None` until it is known.
    pub demand: Option<Demand>,
}

impl Pool {
    /// Returns the total number of occupied slots.
    pub fn busy(&self) -> u64 {
        self.taken.iter().map(|(_, count)| count).sum()
    }
}

/// The measurements from which Little's law gives the number of slots that a pool needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Demand {
    /// Number of requests for a slot per ten seconds, including rejected ones.
    pub in_ten_seconds: u64,
    /// Average time for which a request holds its slot.
    pub held: Span,
}

impl Demand {
    const ARRIVAL_RATE_SCALE: Scale = Scale { unit: "a second", decimals: 1 };
    const SLOT_COUNT_SCALE: Scale = Scale { unit: "", decimals: 1 };

    /// Returns the number of slots needed, in tenths: the arrival rate times the holding time.
    pub fn tenths(self) -> u64 {
        (self.in_ten_seconds * self.held.us() + 500_000) / 1_000_000
    }

    /// Formats the calculation: `5.0 a second × 10 s = 50.0`.
    pub fn words(self) -> String {
        let arrivals = Demand::ARRIVAL_RATE_SCALE.text(self.in_ten_seconds);
        let needed = self.tenths();
        format!("{arrivals} × {} = {}", self.held, Demand::SLOT_COUNT_SCALE.digits(needed))
    }
}

/// The state of a [`Panel::Switch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum BreakerState {
    /// All calls pass.
    Closed,
    /// All calls are rejected.
    Open,
    /// A few trial calls pass.
    HalfOpen,
}

impl BreakerState {
    /// Returns the state's name as shown to users, such as `half-open`.
    pub fn word(self) -> &'static str {
        match self {
            BreakerState::Closed => msg!("closed"),
            BreakerState::Open => msg!("open"),
            BreakerState::HalfOpen => msg!("half-open"),
        }
    }
}

/// The outcome of a call at a [`Panel::Switch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Passage {
    /// The call passed the breaker and succeeded.
    Succeeded,
    /// The call passed the breaker and failed.
    Failed,
    /// The breaker rejected the call.
    Refused,
}

/// One block of a [`Panel::Page`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Block {
    /// The name of the feature that the block shows.
    pub name: &'static str,
    /// How much of the feature users get.
    pub form: Form,
    /// The content that users currently see in the block.
    pub shows: &'static str,
    /// A short reason for the current form.
    pub why: String,
    /// How much the block is worth to a user, as a pair: its worth in its current form, and its worth in its full form.
    pub worth: (u64, u64),
}

/// The level of service of a [`Block`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Form {
    /// The complete feature.
    Full,
    /// A simplified fallback.
    Simple,
    /// An error message instead of the feature.
    Gone,
}

impl Form {
    /// Returns the form's name as shown to users, such as `in full`.
    pub fn word(self) -> &'static str {
        match self {
            Form::Full => msg!("in full"),
            Form::Simple => msg!("simple"),
            Form::Gone => msg!("gone"),
        }
    }
}

/// An item in a [`Panel::Queue`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Waiting {
    /// How long the item has been waiting.
    pub age: Span,
    /// The item's class, such as its priority or its caller.
    pub class: &'static str,
}

/// One line of a [`Panel::Series`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Line {
    /// The line's label in the legend.
    pub name: &'static str,
    /// The values, in chronological order.
    pub points: Vec<(Time, u64)>,
    /// The interval that each point aggregates, if any. If two points are further apart than this interval, the line
    /// has a gap between them, because nothing was measured there.
    pub every: Option<Span>,
}

/// One line of a [`Panel::Curve`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Curve {
    /// The line's label in the legend.
    pub name: &'static str,
    /// The `(x, y)` points, from left to right.
    pub points: Vec<(u64, u64)>,
}

/// One entry of a [`Panel::Log`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogEntry {
    /// The term in which the entry was created.
    pub term: u64,
    /// The entry's content in one line.
    pub text: String,
}

/// The contents of a panel as a table.
#[derive(Clone, Debug, PartialEq)]
pub struct PanelTable {
    /// The column headings.
    pub columns: Vec<&'static str>,
    /// The rows, each with one value per column.
    pub rows: Vec<Vec<Value>>,
}

/// Formats a time for a table, rounded to the nearest millisecond.
pub fn format_time(time: Time) -> String {
    Time((time.0 + 500) / 1_000 * 1_000).to_string()
}

/// The name of a mark that moves with the clock, even if no event occurs.
pub const NOW: &str = "now";

impl Panel {
    /// Returns the panel's heading.
    pub fn title(&self) -> &'static str {
        match self {
            Panel::Log { title, .. }
            | Panel::Table { title, .. }
            | Panel::Gauge { title, .. }
            | Panel::Pools { title, .. }
            | Panel::Page { title, .. }
            | Panel::Queue { title, .. }
            | Panel::Histogram { title, .. }
            | Panel::Series { title, .. }
            | Panel::Switch { title, .. }
            | Panel::Curve { title, .. } => title,
        }
    }

    /// Converts the panel to a table.
    pub fn table(&self) -> PanelTable {
        let (columns, rows) = match self {
            Panel::Log { first, entries, committed, applied, .. } => {
                let state = |index: u64| match () {
                    () if index <= *applied => "applied",
                    () if index <= *committed => "committed",
                    () => "not committed",
                };

                let row = |(entry, index): (&LogEntry, u64)| {
                    vec![
                        index.into(),
                        entry.term.into(),
                        entry.text.clone().into(),
                        state(index).into(),
                    ]
                };

                (
                    vec!["index", "term", "entry", "state"],
                    entries.iter().zip(*first..).map(row).collect(),
                )
            }
            Panel::Table { columns, rows, .. } => (columns.clone(), rows.clone()),
            Panel::Gauge { scale, value, max, marks, .. } => {
                let mut rows = vec![labelled_row("now", scale.text(*value))];
                rows.extend(marks.iter().map(|mark| labelled_row(mark.name, scale.text(mark.at))));
                rows.push(labelled_row("at most", scale.text(*max)));
                (vec!["what", "value"], rows)
            }
            Panel::Pools { pools, .. } => {
                let none = || Value::Word("not known yet");
                let row = |pool: &Pool| {
                    vec![
                        pool.name.into(),
                        pool.busy().into(),
                        pool.places.into(),
                        pool.waiting.into(),
                        pool.demand.map_or_else(none, |demand| demand.words().into()),
                    ]
                };

                let columns = vec!["pool", "taken", "of", "waiting", "needed (L = λ × W)"];
                (columns, pools.iter().map(row).collect())
            }
            Panel::Queue { each, items, .. } => {
                let row = |(item, place): (&Waiting, u64)| {
                    let place = place * each + 1;
                    vec![place.into(), item.class.into(), item.age.to_string().into()]
                };
                (vec!["place", "class", "age"], items.iter().zip(0..).map(row).collect())
            }
            Panel::Histogram { scale, first, width, counts, open, .. } => {
                let last = counts.len() as u64;
                let row = |(count, bucket): (&u64, u64)| {
                    let from = first + bucket * width;
                    let range = if *open && bucket + 1 == last {
                        format!("{} and more", scale.text(from))
                    } else {
                        format!("{} to {}", scale.digits(from), scale.text(from + width))
                    };
                    vec![range.into(), (*count).into()]
                };

                (vec!["from … to", "times"], counts.iter().zip(0..).map(row).collect())
            }
            Panel::Series { scale, lines, .. } => {
                let row = |line: &Line| {
                    line.points
                        .iter()
                        .map(|(time, value)| {
                            vec![
                                line.name.into(),
                                format_time(*time).into(),
                                scale.text(*value).into(),
                            ]
                        })
                        .collect::<Vec<_>>()
                };

                (vec!["what", "time", "value"], lines.iter().flat_map(row).collect())
            }
            Panel::Switch { lever, since, note, recent, .. } => {
                let count = |what| recent.iter().filter(|it| **it == what).count() as u64;
                let row = vec![
                    lever.word().into(),
                    format_time(*since).into(),
                    note.clone().into(),
                    count(Passage::Succeeded).into(),
                    count(Passage::Failed).into(),
                    count(Passage::Refused).into(),
                ];

                let columns =
                    vec!["state", "since", "why", "last calls: succeeded", "failed", "rejected"];
                (columns, vec![row])
            }
            Panel::Page { blocks, .. } => {
                let row = |block: &Block| {
                    vec![
                        block.name.into(),
                        block.form.word().into(),
                        block.shows.into(),
                        block.why.clone().into(),
                        format!("{} of {}", block.worth.0, block.worth.1).into(),
                    ]
                };

                let columns = vec!["block", "form", "users see", "because", "worth"];
                (columns, blocks.iter().map(row).collect())
            }
            Panel::Curve { across, up, curves, .. } => {
                let row = |curve: &Curve| {
                    curve
                        .points
                        .iter()
                        .map(|(x, y)| {
                            vec![curve.name.into(), across.1.text(*x).into(), up.1.text(*y).into()]
                        })
                        .collect::<Vec<_>>()
                };

                (vec!["what", across.0, up.0], curves.iter().flat_map(row).collect())
            }
        };

        PanelTable { columns, rows }
    }
}

fn labelled_row(name: &'static str, value: String) -> Vec<Value> {
    vec![name.into(), value.into()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scale_formats_values_with_decimal_places_and_unit() {
        assert_eq!(Scale { unit: "ms", decimals: 2 }.text(1204), "12.04 ms");
        assert_eq!(Scale::whole("").text(7), "7");
    }

    #[test]
    fn histogram_converts_to_a_table_with_one_row_per_bucket() {
        let panel = Panel::Histogram {
            title: "waits",
            scale: Scale::whole("ms"),
            across: "latency",
            up: "users",
            first: 100,
            width: 50,
            counts: vec![3, 0],
            open: true,
            marks: vec![],
        };

        let rows = panel.table().rows;
        assert_eq!(rows[0], vec![Value::Text("100 to 150 ms".into()), Value::Number(3)]);
        assert_eq!(rows[1], vec![Value::Text("150 ms and more".into()), Value::Number(0)]);
    }

    #[test]
    fn demand_is_the_arrival_rate_times_the_holding_time() {
        let demand = Demand { in_ten_seconds: 50, held: Span::from_secs(10) };
        assert_eq!(demand.tenths(), 500);
        assert_eq!(demand.words(), "5.0 a second × 10 s = 50.0");
    }
}
