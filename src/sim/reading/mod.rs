//! Readings: the named values of a run. A lab declares its own with [`readings!`](crate::readings), and every lab has
//! the [common](COMMON) ones.

mod common;
mod declaration;

pub use common::{Observers, READINGS as COMMON};
pub use declaration::expansion;

use crate::{Fact, Metric};

/// The declaration of a value that can be read from a run.
#[derive(Debug)]
pub struct Reading {
    /// The name in scripts, headlines and measures.
    pub name: &'static str,
    /// One or two sentences on what the value is.
    pub means: &'static str,
    /// Where the page shows the value of its own accord.
    pub kind: ReadingKind,
    /// The type of the value.
    pub unit: Unit,
    /// The types of the arguments.
    pub parameters: &'static [Unit],
    /// How a comparison takes a number over a part of the run.
    pub aggregation: Aggregation,
}

/// The rule for a numeric reading's value over a part of a run. The texts are the names of other readings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aggregation {
    /// A running total, whose growth counts.
    Total,
    /// A total of outcomes. The cases whose outcome is not known yet are shown beside it.
    Outcomes {
        /// The number of those cases.
        pending: &'static str,
    },
    /// The growth of one total, divided by that of another.
    Mean {
        /// The sum of the values.
        sum: &'static str,
        /// The number of the values.
        count: &'static str,
    },
    /// The present value.
    Latest,
}

/// The purpose of a [`Reading`]. A reading of any kind can be used wherever a value is wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadingKind {
    /// A property that tasks wait for, and that the fault search attacks.
    Goal,
    /// A node in a role, which an action can name.
    Selector,
    /// A number for charts, tables and exports.
    Metric,
    /// Any other value, such as one that checks a headline.
    Fact,
}

/// The type of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// True or false.
    Flag,
    /// A number of these things, such as `requests` or `%`. A plain number has an empty text.
    Count(&'static str),
    /// A duration.
    Time,
    /// A name or a sentence.
    Text,
    /// A set of nodes.
    Nodes,
}

/// The code of a list of readings. [`readings!`](crate::readings) implements it. `W` is the type of the world.
pub trait Readings<W: ?Sized> {
    /// Returns the declarations.
    fn list() -> &'static [Reading];

    /// Computes the reading at this index of [`list`](Readings::list), or returns `None` if it has no value now.
    fn read_at(&self, index: usize, arguments: &[Fact], world: &W) -> Option<Fact>;

    /// Computes a reading. Returns `None` if it has no value now, or is not in the list.
    fn read(&self, reading: &Reading, arguments: &[Fact], world: &W) -> Option<Fact> {
        self.read_at(Self::list().element_offset(reading)?, arguments, world)
    }
}

impl Reading {
    /// Returns whether the value is a number or a duration.
    pub fn is_numeric(&self) -> bool {
        matches!(self.unit, Unit::Count(_) | Unit::Time)
    }

    /// Returns a value of this reading as a metric, unless it is negative or no number.
    pub fn metric(&self, value: &Fact) -> Option<Metric> {
        Some(Metric { name: self.name, unit: self.unit.symbol(), value: value.amount()? })
    }
}

/// Each reading is declared once, so two readings are equal only if they are the same declaration.
impl PartialEq for Reading {
    fn eq(&self, other: &Reading) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Reading {}

impl Unit {
    /// Returns the unit of a [`Metric`]: `µs`, `requests`, or an empty text.
    pub fn symbol(self) -> &'static str {
        match self {
            Unit::Count(things) => things,
            Unit::Time => "µs",
            Unit::Flag | Unit::Text | Unit::Nodes => "",
        }
    }

    /// Returns the word with which [`readings!`](crate::readings) declares the type.
    pub fn word(self) -> &'static str {
        match self {
            Unit::Flag => "flag",
            Unit::Count(_) => "count",
            Unit::Time => "time",
            Unit::Text => "text",
            Unit::Nodes => "nodes",
        }
    }

    /// Returns whether a value has this type.
    pub fn admits(self, value: &Fact) -> bool {
        matches!(
            (self, value),
            (Unit::Flag, Fact::Flag(_))
                | (Unit::Count(_), Fact::Number(_))
                | (Unit::Time, Fact::Span(_))
                | (Unit::Text, Fact::Text(_))
                | (Unit::Nodes, Fact::Nodes(_))
        )
    }
}
