//! Counts the calls that were sent to the databases in the last second, for the stage.

use std::collections::VecDeque;

use faultline_kit::path::{CallId, Msg, PathNode};
use faultline_sim::requests::WINDOW;
use faultline_sim::{NodeId, Time, World};

use super::config::is_database;
use super::retrier::Retrier;

type RetryWorld = World<PathNode<Retrier>>;

/// The times at which recent first tries and retries were sent, oldest first.
#[derive(Clone, Debug, Default)]
pub struct DatabaseCalls([VecDeque<Time>; 2]);

impl DatabaseCalls {
    /// Records the calls of the simulation's last step.
    pub fn observe(&mut self, world: &RetryWorld) {
        for (flight, msg) in world.last_sent().filter(|(flight, _)| is_database(flight.to)) {
            let Msg::Request(request) = msg else { continue };
            let is_retry =
                request.attempt > 1 || is_caused_by_retry(world, flight.from, request.call);
            let times = &mut self.0[usize::from(is_retry)];
            while times.pop_front_if(|sent| *sent + WINDOW <= world.now()).is_some() {}
            times.push_back(world.now());
        }
    }

    /// Returns the numbers of first tries and of retries in the last second.
    pub fn last_second(&self, now: Time) -> [u64; 2] {
        self.0
            .each_ref()
            .map(|times| (times.len() - times.partition_point(|sent| *sent + WINDOW <= now)) as u64)
    }
}

/// Returns whether a node makes a call because some node upstream has retried.
fn is_caused_by_retry(world: &RetryWorld, id: NodeId, call: CallId) -> bool {
    let job = world.node(id).and_then(|node| node.jobs.get(node.calls.get(call)?.job_id));
    job.is_some_and(|job| {
        job.attempt > 1
            || job.caller.is_some_and(|(caller, call)| is_caused_by_retry(world, caller, call))
    })
}
