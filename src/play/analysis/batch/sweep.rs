//! Parameter sweeps: each setup is run with several values of one parameter, and a measure is plotted against those
//! values.

use faultline_kit::{Formula, Lab, Param, Setup};
use faultline_sim::tr;

use super::chart::{Axis, SIDE, Tick};
use super::{Batch, Measure};

/// Maximum number of values in a sweep.
const MAX_SWEEP_VALUES: usize = 40;

/// A parameter and the values to try, in ascending order.
#[derive(Clone)]
pub struct Sweep {
    param: &'static Param,
    values: Vec<u64>,
}

impl Sweep {
    /// Parses a sweep such as `rate=10,20,50`.
    pub fn read(text: &str, lab: &'static Lab) -> Result<Sweep, String> {
        let form = || tr!("`{text}` is not a sweep; write it like rate=10,20,50");
        let (name, list) = text.trim().split_once('=').ok_or_else(form)?;
        let param = lab
            .param(name.trim())
            .ok_or_else(|| format!("{} has no parameter `{}`", lab.id, name.trim()))?;

        let mut values = Vec::new();
        for value in list.split(',') {
            let value = param.read(value.trim())?;
            let index = values.partition_point(|known| *known < value);
            if values.get(index) != Some(&value) {
                values.insert(index, value);
            }
        }

        match values.len() {
            0..=1 => Err(form()),
            2..=MAX_SWEEP_VALUES => Ok(Sweep { param, values }),
            _ => Err(tr!("a sweep has at most {MAX_SWEEP_VALUES} values")),
        }
    }

    /// Returns the swept parameter.
    pub fn param(&self) -> &'static Param {
        self.param
    }

    /// Returns the distinct values in ascending order.
    pub fn values(&self) -> &[u64] {
        &self.values
    }

    /// Returns every combination of a setup and a value, grouped by setup.
    pub fn setups(&self, bases: &[Setup]) -> Result<Vec<Setup>, String> {
        let mut all = Vec::new();
        for setup in bases {
            for value in &self.values {
                let mut setup = setup.clone();
                setup.set_param(self.param.name, *value)?;
                all.push(setup);
            }
        }
        Ok(all)
    }
}

/// A plot of one measure's medians against the swept parameter, or against the medians of a second measure. Coordinates
/// are thousandths of the width and height, as in [`Chart`](super::Chart).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Curves {
    /// One curve per setup.
    pub lines: Vec<Curve>,
    /// The name and curve of the lab's formula for this measure, or `None` if the lab has no such formula. The formula
    /// is evaluated for the first setup.
    pub expected: Option<(&'static str, Curve)>,
    /// Ticks of the x-axis, from left to right: values of the parameter or of the second measure.
    pub across: Vec<Tick>,
    /// Ticks of the y-axis. The smallest value is at the bottom, where `at` is [`SIDE`].
    pub up: Vec<Tick>,
}

/// The curve of one setup.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// SVG path data. If the x-axis shows a second measure, the path includes a cross at each parameter value.
    pub path: String,
    /// The median at each parameter value, or `None` if fewer than half of the runs have a value.
    pub medians: Vec<Option<u64>>,
    /// The x-value of each median: the parameter value, or the median of the second measure.
    pub over: Vec<Option<u64>>,
}

/// The measure on the y-axis, and the measure on the x-axis. The second is `None` if the x-axis shows the swept
/// parameter.
pub type Axes<'a> = (&'a Measure, Option<&'a Measure>);

impl Curve {
    /// Formats the table cell for the parameter value at index `row`.
    pub fn words(&self, row: usize, (up, across): Axes<'_>) -> String {
        let Some(median) = self.medians[row] else { return tr!("never").to_string() };
        let over = across.zip(self.over[row]).map(|(across, over)| across.words(over));
        let value = up.words(median);
        // Translators: a point of a curve, such as "20 ms at 5 %".
        over.map(|position| tr!("{value} at {position}")).unwrap_or(value)
    }
}

impl Curves {
    /// Plots a batch's results so far, or returns `None` if it has no sweep. `measure` is the index of the measure on
    /// the y-axis. `over` is the index of the measure on the x-axis, or `None` to plot against the parameter.
    pub fn new(batch: &Batch, measure: usize, over: Option<usize>) -> Option<Curves> {
        let sweep = batch.sweep()?;
        let values = sweep.values();
        let medians = |measure: usize| -> Vec<Option<u64>> {
            let median = |setup| batch.distribution(setup, measure).quantile(50);
            (0..batch.setups().len()).map(median).collect()
        };
        let y_values = medians(measure);
        let x_values = match over {
            Some(other) => medians(other),
            None => y_values.iter().zip(values.iter().cycle()).map(|(_, it)| Some(*it)).collect(),
        };

        let measures = batch.measures();
        let formula = if over.is_none() { find_formula(batch, &measures[measure]) } else { None };
        let of_first = &batch.setups()[..values.len()];
        let expected: Vec<Option<u64>> = formula.map_or_else(Vec::new, |formula| {
            of_first.iter().map(|setup| Some((formula.value)(setup))).collect()
        });
        let up = linear_axis(0, &[&y_values[..], &expected].concat());

        let right = linear_axis(if over.is_some() { 0 } else { *values.first()? }, &x_values);
        let line = |(y_values, x_values): (&[Option<u64>], &[Option<u64>])| {
            let mut path = String::new();
            let mut crosses = String::new();
            for (median, place) in y_values.iter().zip(x_values) {
                let (Some(median), Some(place)) = (median, place) else { continue };
                let verb = if path.is_empty() { 'M' } else { 'L' };
                let x = right.to_coordinate(*place);
                let y = SIDE - up.to_coordinate(*median);
                path.push_str(&format!("{verb}{x} {y}"));
                if over.is_some() {
                    crosses.push_str(&format!("M{x} {y}m-6 0h12m-6 -15v30"));
                }
            }

            path.push_str(&crosses);
            Curve { path, medians: y_values.to_vec(), over: x_values.to_vec() }
        };

        let lines = y_values.chunks(values.len()).zip(x_values.chunks(values.len()));
        let named = |value: &u64| Tick {
            at: right.to_coordinate(*value),
            label: sweep.param().text(*value),
        };

        Some(Curves {
            lines: lines.map(line).collect(),
            expected: formula.map(|it| (it.name, line((&expected, &x_values[..values.len()])))),
            across: match over {
                Some(other) => labelled_ticks(right, &measures[other], |at| at),
                None => values.iter().map(named).collect(),
            },
            up: labelled_ticks(up, &measures[measure], |at| SIDE - at),
        })
    }
}

/// Returns the lab's formula that predicts `measure`, if any.
fn find_formula(batch: &Batch, measure: &Measure) -> Option<&'static Formula> {
    let formulas = batch.setups().first()?.lab().formulas;
    formulas.iter().find(|formula| formula.figure == measure.term.reading.name)
}

/// Returns a linear axis from `least` to the largest of `values`.
fn linear_axis(least: u64, values: &[Option<u64>]) -> Axis {
    let max = values.iter().flatten().copied().max().unwrap_or(0).max(least + 1);
    Axis { min: least, max, logarithmic: false }
}

/// Returns ticks at round values, labelled in the measure's unit.
fn labelled_ticks(axis: Axis, measure: &Measure, at: impl Fn(u32) -> u32) -> Vec<Tick> {
    let tick = |value| Tick { at: at(axis.to_coordinate(value)), label: measure.words(value) };
    axis.tick_values().into_iter().map(tick).collect()
}
