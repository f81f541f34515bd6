//! Fields and panels for callers and the database.

use faultline_kit::budget::TOKEN;
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::{Field, Panel};

use super::config::is_database;
use super::retrier::Retrier;

pub fn fields(retrier: &Retrier) -> Vec<Field> {
    if is_database(retrier.me) {
        return vec![Field::new("done twice", retrier.store.duplicate_executions)];
    }
    vec![Field::new("retry tokens", retrier.budget.tokens() / TOKEN)]
}

pub fn panels(retrier: &Retrier) -> Vec<Panel> {
    if is_database(retrier.me) || retrier.budget.capacity() == 0 {
        return Vec::new();
    }

    vec![Panel::Gauge {
        title: "Retry budget",
        scale: Scale { unit: "tokens", decimals: 3 },
        value: retrier.budget.tokens(),
        max: retrier.budget.capacity(),
        marks: Vec::<Mark>::new(),
    }]
}
