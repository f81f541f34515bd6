//! Stores the shortest known trace to each coverage feature, and picks rare features to continue from.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use faultline_sim::rng::Rng;

use super::coverage::{Feature, TracePoint};
use super::trace::Trace;

/// Maximum number of features. Further features are ignored, which bounds the memory of a long search.
const FEATURES_MAX: usize = 20_000;
/// Maximum number of actions in a stored trace. Longer traces are not worth replaying.
const TRACE_ACTIONS_MAX: usize = 40;

/// A run, and the features that it reached with fewer actions than the other runs of its round.
#[derive(Serialize, Deserialize)]
pub(super) struct CoverageDiscovery {
    pub trace: Trace,
    pub features: Vec<(Feature, TracePoint)>,
}

#[derive(Default)]
pub(super) struct CoverageArchive(BTreeMap<Feature, ArchiveEntry>);

struct ArchiveEntry {
    trace: Rc<Trace>,
    point: TracePoint,
    /// The number of rounds that have reached the feature or continued from it.
    visits: u64,
}

impl CoverageArchive {
    pub fn add(&mut self, CoverageDiscovery { trace, features }: CoverageDiscovery) {
        let trace = Rc::new(trace);
        for (feature, point) in
            features.into_iter().filter(|(_, point)| point.action_count <= TRACE_ACTIONS_MAX)
        {
            if let Some(entry) = self.0.get_mut(&feature) {
                entry.visits += 1;
                if point.action_count <= entry.point.action_count {
                    entry.trace = trace.clone();
                    entry.point = point;
                }
            } else if self.0.len() < FEATURES_MAX {
                self.0.insert(feature, ArchiveEntry { trace: trace.clone(), point, visits: 1 });
            }
        }
    }

    /// Picks a random stored point, and returns it with the actions that lead to it. Points with few visits and few
    /// actions are more likely to be picked.
    pub(crate) fn pick_starting_point(&mut self, rng: &mut Rng) -> Option<(Trace, TracePoint)> {
        let weight = |entry: &ArchiveEntry| {
            1 + (1 << 32) / entry.visits / (2 + entry.point.action_count as u64).pow(2)
        };
        let mut left = rng.below(self.0.values().map(weight).sum());
        let entry = self.0.values_mut().find(|entry| {
            let is_drawn = left < weight(entry);
            left = left.saturating_sub(weight(entry));
            is_drawn
        })?;

        entry.visits += 1;
        Some((
            entry.trace.with_actions(entry.trace.acts[..entry.point.action_count].to_vec()),
            entry.point,
        ))
    }
}
