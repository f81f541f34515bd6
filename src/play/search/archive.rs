//! Stores the shortest known trace to each coverage feature, and picks rare features to continue from.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use faultline_sim::rng::Rng;

use super::coverage::{Feature, TracePoint};
use super::trace::Trace;

/// Maximum number of features. Further ones are ignored, which bounds the memory of a long search.
const FEATURES_MAX: usize = 20_000;
/// Maximum number of actions in a stored trace. Longer traces are not worth replaying.
const ACTIONS_MAX: usize = 40;

/// A run, and the features that it reached with fewer actions than the other runs of its round.
#[derive(Serialize, Deserialize)]
pub(super) struct Discovery {
    pub trace: Trace,
    pub features: Vec<(Feature, TracePoint)>,
}

#[derive(Default)]
pub(super) struct Archive(BTreeMap<Feature, Entry>);

struct Entry {
    trace: Rc<Trace>,
    moment: TracePoint,
    /// The number of rounds that have reached the feature or continued from it.
    visits: u64,
}

impl Archive {
    pub fn add(&mut self, Discovery { trace, features }: Discovery) {
        let trace = Rc::new(trace);
        for (feature, moment) in
            features.into_iter().filter(|(_, moment)| moment.acts <= ACTIONS_MAX)
        {
            if let Some(entry) = self.0.get_mut(&feature) {
                entry.visits += 1;
                if moment.acts <= entry.moment.acts {
                    (entry.trace, entry.moment) = (trace.clone(), moment);
                }
            } else if self.0.len() < FEATURES_MAX {
                self.0.insert(feature, Entry { trace: trace.clone(), moment, visits: 1 });
            }
        }
    }

    /// Picks a random stored point, and returns it with the actions that lead to it. Points with few visits and few
    /// actions are more likely.
    pub fn pick(&mut self, rng: &mut Rng) -> Option<(Trace, TracePoint)> {
        let weight =
            |entry: &Entry| 1 + (1 << 32) / entry.visits / (2 + entry.moment.acts as u64).pow(2);
        let mut left = rng.below(self.0.values().map(weight).sum());
        let entry = self.0.values_mut().find(|entry| {
            let is_drawn = left < weight(entry);
            left = left.saturating_sub(weight(entry));
            is_drawn
        })?;
        entry.visits += 1;
        Some((
            entry.trace.with_actions(entry.trace.acts[..entry.moment.acts].to_vec()),
            entry.moment,
        ))
    }
}
