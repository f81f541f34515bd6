//! Estimates that the labs with overloaded servers share: the time that a request still needs, and a chain's capacity.

use faultline_sim::{NodeId, Span, World};

use super::mechanism::{Config, Job, Mechanism, PathCx};
use super::node::PathNode;

/// The time that a server expects to need for a request: the longest time for which a recent request held a thread.
/// It falls by a sixteenth with each request, so that it follows a server that becomes faster again.
#[derive(Clone, Copy, Debug, Default)]
pub struct TimeNeeded(Span);

impl TimeNeeded {
    /// Records how long a finished request held its thread.
    pub fn record(&mut self, thread_time: Span) {
        self.0 = thread_time.max(Span(self.0.us() * 15 / 16));
    }

    /// Returns whether a request with this much time left would be answered too late.
    pub fn exceeds(self, time_left: Span) -> bool {
        self.0 >= time_left
    }
}

/// Returns the time within which a request must be answered, if it has a deadline. A deadline arrives as a duration,
/// so the trips from and to the caller are subtracted here.
pub fn time_to_answer<M: Mechanism>(job: &Job<M::Note>, cx: PathCx<M>) -> Option<Span> {
    let trips = job.caller.map_or(Span::ZERO, |(caller, _)| cx.round_trip(caller, cx.me()));
    job.left(cx.now() + trips)
}

/// Returns how many requests per second a chain of servers can answer with its present threads, slowdowns and links.
/// Each server holds a thread during its own work, and while it waits for the rest of the chain.
pub fn chain_capacity<M: Mechanism>(world: &World<PathNode<M>>, chain: &[NodeId]) -> u64 {
    let mut capacity = u64::MAX;
    let mut thread_time = Span::ZERO;
    for (index, &server) in chain.iter().enumerate().rev() {
        let (_, work) = world.config().work(server);
        let health = world.node(server).map(|node| node.health.clone()).unwrap_or_default();
        let trips = chain.get(index + 1).map_or(Span::ZERO, |next| world.round_trip(server, *next));
        thread_time += work + health.slow + trips;

        let threads = health.threads(world.config().pool(server, 0).threads);
        capacity = capacity.min(u64::from(threads) * 1_000_000 / thread_time.us().max(1));
    }
    capacity
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_needed_rises_at_once_and_falls_slowly() {
        let mut needed = TimeNeeded::default();
        needed.record(Span::from_ms(160));
        assert!(needed.exceeds(Span::from_ms(160)) && !needed.exceeds(Span::from_ms(161)));

        needed.record(Span::from_ms(40));
        assert!(needed.exceeds(Span::from_ms(150)) && !needed.exceeds(Span::from_ms(151)));
    }
}
