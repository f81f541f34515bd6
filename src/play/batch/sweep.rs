//! One parameter swept: each set-up with one value of it after another, so that a measure can be drawn as
//! curves over it.

use faultline_kit::{Formula, Lab, Param, Setup};

use super::chart::{Axis, SIDE, Tick};
use super::{Batch, Measure};

/// A sweep has at most so many values.
const VALUES_MAX: usize = 40;

/// A parameter and the values that it takes, from the least upward.
#[derive(Clone)]
pub struct Sweep {
    param: &'static Param,
    values: Vec<u64>,
}

impl Sweep {
    /// Reads `rate=10,20,50`. An error says what is wrong.
    pub fn read(text: &str, lab: &'static Lab) -> Result<Sweep, String> {
        let form = || format!("`{text}` is no sweep; write it like rate=10,20,50");
        let (name, list) = text.trim().split_once('=').ok_or_else(form)?;
        let param = lab
            .param(name.trim())
            .ok_or_else(|| format!("{} has no parameter `{}`", lab.id, name.trim()))?;
        let mut values = Vec::new();
        for value in list.split(',') {
            let value = param.read(value.trim())?;
            let place = values.partition_point(|known| *known < value);
            if values.get(place) != Some(&value) {
                values.insert(place, value);
            }
        }
        match values.len() {
            0..=1 => Err(form()),
            2..=VALUES_MAX => Ok(Sweep { param, values }),
            _ => Err(format!("a sweep has at most {VALUES_MAX} values")),
        }
    }

    pub fn param(&self) -> &'static Param {
        self.param
    }

    pub fn values(&self) -> &[u64] {
        &self.values
    }

    /// Each of these set-ups with each value, set-up by set-up.
    pub fn setups(&self, of: &[Setup]) -> Result<Vec<Setup>, String> {
        let mut all = Vec::new();
        for setup in of {
            for value in &self.values {
                let mut setup = setup.clone();
                setup.set_param(self.param.name, *value)?;
                all.push(setup);
            }
        }
        Ok(all)
    }
}

/// The medians of one measure over the values of a sweep, or over the medians of another measure there: one
/// line for each set-up. Everything is in thousandths of the picture's sides, as in [`Chart`](super::Chart).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Curves {
    pub lines: Vec<Curve>,
    /// What a formula of the lab says of the first set-up, and what it is called.
    pub expected: Option<(&'static str, Curve)>,
    /// The parameter's values, or values of the other measure, from left to right.
    pub across: Vec<Tick>,
    /// Values of the measure; the least is at the bottom, where `at` is [`SIDE`].
    pub up: Vec<Tick>,
}

/// One set-up's line.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// In the syntax of SVG. Over another measure there is a cross at each value of the parameter.
    pub path: String,
    /// The median at each value of the parameter; none if fewer than half of the runs got there.
    pub medians: Vec<Option<u64>>,
    /// What it stands over: the parameter's value, or the median of the other measure.
    pub over: Vec<Option<u64>>,
}

/// What goes up, and what goes across if that is no parameter.
pub type Axes<'a> = (&'a Measure, Option<&'a Measure>);

impl Curve {
    /// What a table says in the row of a value of the parameter.
    pub fn words(&self, row: usize, (up, across): Axes<'_>) -> String {
        let Some(median) = self.medians[row] else { return "never".to_string() };
        let over = across.zip(self.over[row]).map(|(across, over)| across.words(over));
        let over = over.map_or_else(String::new, |over| format!(" at {over}"));
        up.words(median) + &over
    }
}

impl Curves {
    /// What a batch has come to so far; none if it sweeps nothing. `over` is the other measure, if there is
    /// one.
    pub fn new(batch: &Batch, measure: usize, over: Option<usize>) -> Option<Curves> {
        let sweep = batch.sweep()?;
        let values = sweep.values();
        let medians = |measure: usize| -> Vec<Option<u64>> {
            let median = |setup| batch.spread(setup, measure).quantile(50);
            (0..batch.setups().len()).map(median).collect()
        };
        let heights = medians(measure);
        let places = match over {
            Some(other) => medians(other),
            None => heights.iter().zip(values.iter().cycle()).map(|(_, it)| Some(*it)).collect(),
        };
        let measures = batch.measures();
        let formula = formula(batch, &measures[measure]).filter(|_| over.is_none());
        let of_first = &batch.setups()[..values.len()];
        let expected: Vec<Option<u64>> = formula.map_or_else(Vec::new, |formula| {
            of_first.iter().map(|setup| Some((formula.value)(setup))).collect()
        });
        let up = axis(0, &[&heights[..], &expected].concat());
        let right = axis(if over.is_some() { 0 } else { *values.first()? }, &places);
        let line = |(heights, places): (&[Option<u64>], &[Option<u64>])| {
            let (mut path, mut crosses) = (String::new(), String::new());
            for (median, place) in heights.iter().zip(places) {
                let (Some(median), Some(place)) = (median, place) else { continue };
                let verb = if path.is_empty() { 'M' } else { 'L' };
                let (x, y) = (right.place(*place), SIDE - up.place(*median));
                path.push_str(&format!("{verb}{x} {y}"));
                if over.is_some() {
                    crosses.push_str(&format!("M{x} {y}m-6 0h12m-6 -15v30"));
                }
            }
            path.push_str(&crosses);
            Curve { path, medians: heights.to_vec(), over: places.to_vec() }
        };
        let lines = heights.chunks(values.len()).zip(places.chunks(values.len()));
        let named =
            |value: &u64| Tick { at: right.place(*value), label: sweep.param().text(*value) };
        Some(Curves {
            lines: lines.map(line).collect(),
            expected: formula.map(|it| (it.name, line((&expected, &places[..values.len()])))),
            across: match over {
                Some(other) => ticks(right, &measures[other], |at| at),
                None => values.iter().map(named).collect(),
            },
            up: ticks(up, &measures[measure], |at| SIDE - at),
        })
    }
}

/// What the lab knows of a measure beforehand.
fn formula(batch: &Batch, measure: &Measure) -> Option<&'static Formula> {
    let Measure::Figure(name, _) = measure else { return None };
    let formulas = batch.setups().first()?.lab().formulas;
    formulas.iter().find(|formula| formula.figure == *name)
}

/// An axis that ends with the greatest of these values.
fn axis(least: u64, values: &[Option<u64>]) -> Axis {
    let most = values.iter().flatten().copied().max().unwrap_or(0).max(least + 1);
    Axis { least, most, logarithmic: false }
}

/// Round values of a measure on its axis.
fn ticks(axis: Axis, measure: &Measure, at: impl Fn(u32) -> u32) -> Vec<Tick> {
    let tick = |value| Tick { at: at(axis.place(value)), label: measure.words(value) };
    axis.ticks().into_iter().map(tick).collect()
}
