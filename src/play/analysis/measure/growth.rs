//! A reading over the time since a comparison's first action.

use faultline_kit::condition::Facts;
use faultline_kit::{Lab, Run};
use faultline_sim::{Aggregation, Reading};

use crate::explain::names::labels::reading_label;

/// A numeric reading, and the readings from which its [`Aggregation`] takes its value since a [`Baseline`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Growth {
    /// The reading.
    pub reading: &'static Reading,
    /// The total whose growth counts, unless the present value does.
    total: Option<&'static Reading>,
    /// For a mean, the total by whose growth that is divided.
    count: Option<&'static Reading>,
    pending: Option<&'static Reading>,
}

/// A run's totals at the start of a window. The default is the start of the run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Baseline {
    total: u64,
    count: u64,
}

impl Growth {
    /// Finds the lab's reading with this name. Fails unless it is a number.
    pub fn named(name: &str, lab: &Lab) -> Result<Growth, String> {
        let find = |name: &str| {
            let reading =
                lab.reading(name).filter(|it| it.is_numeric() && it.parameters.is_empty());
            reading.ok_or_else(|| format!("the lab has no numeric reading `{name}`"))
        };

        let reading = find(name)?;
        let (total, count, pending) = match reading.aggregation {
            Aggregation::Total => (Some(reading), None, None),
            Aggregation::Outcomes { pending } => (Some(reading), None, Some(find(pending)?)),
            Aggregation::Mean { sum, count } => (Some(find(sum)?), Some(find(count)?), None),
            Aggregation::Latest => (None, None, None),
        };
        Ok(Growth { reading, total, count, pending })
    }

    /// Records a run's present totals.
    pub fn baseline(&self, run: &dyn Run) -> Baseline {
        let [total, count] = [self.total, self.count].map(|it| amount(it?, run));
        Baseline { total: total.unwrap_or(0), count: count.unwrap_or(0) }
    }

    /// Returns the value for the time since a baseline, or `None` if there is nothing to measure.
    pub fn since(&self, baseline: Baseline, run: &dyn Run) -> Option<u64> {
        let Some(total) = self.total else { return amount(self.reading, run) };
        let growth = amount(total, run)?.saturating_sub(baseline.total);
        match self.count {
            Some(count) => growth.checked_div(amount(count, run)?.saturating_sub(baseline.count)),
            None => Some(growth),
        }
    }

    /// Returns the number of cases whose outcome is not known yet.
    pub fn pending(&self, run: &dyn Run) -> u64 {
        self.pending.and_then(|it| amount(it, run)).unwrap_or(0)
    }

    /// Returns the English name under which learners see the reading.
    pub fn label(&self, lab: &Lab) -> &'static str {
        reading_label(lab, self.reading.name)
    }
}

fn amount(reading: &'static Reading, run: &dyn Run) -> Option<u64> {
    crate::script::Term::from(reading).value(&Facts::of(run))?.amount()
}
