//! The one number by which a story's presses are compared.

use faultline_kit::Run;
use faultline_kit::headline::{Facts, Sentence};
use faultline_sim::{Claim, Fact, Scene, tr};

/// The definition of a story's figure. All fields but the title are expressions, as in `headlines.txt`.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Measure {
    /// The figure's name in English. It is empty in a story without a figure.
    pub title: &'static str,
    pub(super) value: &'static str,
    pub(super) total: Option<&'static str>,
    pub(super) unit: Option<&'static str>,
}

/// A measured figure.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Figure {
    /// A number or a duration.
    pub value: Fact,
    /// Whether the service was failing.
    pub is_failing: bool,
    total: Option<Fact>,
    unit: Option<Fact>,
}

impl Measure {
    /// Measures a run in its complete scene. Fails if there is nothing to measure, such as a share of no requests.
    pub fn read(&self, run: &dyn Run, scene: &Scene) -> Result<Figure, String> {
        let evaluate = |text| Facts::new(Some(run), scene).evaluate(text, Vec::new());
        Ok(Figure {
            value: evaluate(self.value)?,
            is_failing: scene.service.failed,
            total: self.total.map(evaluate).transpose()?,
            unit: self.unit.map(evaluate).transpose()?,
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
        self.unit.as_ref().map(in_words).unwrap_or_default()
    }
}

fn in_words(fact: &Fact) -> String {
    Sentence::fill("{fact}", &Claim::new("", vec![("fact", fact.clone())])).text
}
