//! Measures how long users wait for a reply, whether it is an answer or an error.

use std::collections::VecDeque;

use faultline_kit::path::PathNode;
use faultline_kit::path::flow::active_node;
use faultline_sim::requests::WINDOW;
use faultline_sim::{Span, Time, World};

use crate::protocol::guard::BreakerGuard;

/// The end of each recent request, with its duration and whether it was served.
#[derive(Clone, Default)]
pub struct Waits(VecDeque<(Time, (Span, bool))>);

impl Waits {
    pub fn observe(&mut self, world: &World<PathNode<BreakerGuard>>) {
        let Some((_, node)) = active_node(world) else { return };
        while self.0.pop_front_if(|(end, _)| *end + WINDOW <= world.now()).is_some() {}
        let outcomes = node.waits.just_changed.iter().filter_map(|(_, outcome)| *outcome);
        self.0.extend(outcomes.map(|it| (world.now(), (node.waits.last, it.is_good()))));
    }

    /// Returns the median wait of the requests that began in the last second and have ended, and whether that
    /// request was served. Older requests would tell of the breaker's earlier state.
    pub fn median(&self, now: Time) -> Option<(Span, bool)> {
        let recent = self.0.iter().filter(|(end, (wait, _))| *end + WINDOW > now + *wait);
        let mut waits: Vec<_> = recent.map(|(_, wait)| *wait).collect();
        waits.sort();
        waits.get(waits.len() / 2).copied()
    }
}
