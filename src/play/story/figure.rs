//! The one number by which a story's presses are compared.

use faultline_kit::Run;
use faultline_kit::condition::{Expression, Facts};
use faultline_kit::headline::Sentence;
use faultline_sim::language::translate_plural;
use faultline_sim::{Claim, Fact, tr};

/// The definition of a story's figure.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FigureDefinition {
    /// The figure's name in English. It is empty in a story without a figure.
    pub title: &'static str,
    pub(super) value: Option<Expression>,
    pub(super) total: Option<Expression>,
    pub(super) unit: Option<Expression>,
    /// The singular and the plural of the unit, if it is written as `leader | leaders` instead of an expression.
    pub noun: Option<[&'static str; 2]>,
}

/// A measured figure.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// A number or a duration.
    pub value: Fact,
    total: Option<Fact>,
    unit: Option<Fact>,
    noun: Option<[&'static str; 2]>,
}

impl FigureDefinition {
    /// Measures a run. Returns `None` if there is nothing to measure, such as a share of no requests.
    pub fn read(&self, run: &dyn Run) -> Option<Figure> {
        let facts = Facts::of(run);
        let evaluate = |it: &Option<Expression>| {
            it.as_ref().map(|it| it.evaluate(&facts, &[])).transpose().ok()
        };
        Some(Figure {
            value: evaluate(&self.value)??,
            total: evaluate(&self.total)?,
            unit: evaluate(&self.unit)?,
            noun: self.noun,
        })
    }
}

impl Figure {
    /// Returns the number: "4 of 5" or "504 ms".
    pub fn number(&self) -> String {
        let count = in_words(&self.value);
        self.total
            .as_ref()
            .map(|it| tr!("{count} of {total}", total = in_words(it)))
            .unwrap_or(count)
    }

    /// Returns the words that follow the number, which may be empty.
    pub fn unit(&self) -> String {
        let Some([one, several]) = self.noun else {
            return self.unit.as_ref().map(in_words).unwrap_or_default();
        };
        let count = self.total.as_ref().unwrap_or(&self.value).number().unwrap_or_default();
        translate_plural(one, several, count.unsigned_abs()).into()
    }
}

fn in_words(fact: &Fact) -> String {
    Sentence::fill("{fact}", &Claim::new("", vec![("fact", fact.clone())])).text
}
