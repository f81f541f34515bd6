//! Counts the calls of the last second on the first and the last link of the path, for the stage.

use std::collections::VecDeque;

use faultline_kit::path::{CallId, Msg, PathNode};
use faultline_sim::requests::WINDOW;
use faultline_sim::{NodeId, Time, World};

use super::config::is_database;
use super::retrier::Retrier;

type RetryWorld = World<PathNode<Retrier>>;

/// The times at which recent first tries and retries were sent, oldest first: by the users to a service, and to the
/// databases.
#[derive(Clone, Debug, Default)]
pub struct RecentCalls([[VecDeque<Time>; 2]; 2]);

impl RecentCalls {
    /// Records the calls of the simulation's last step.
    pub fn observe(&mut self, world: &RetryWorld) {
        for (flight, msg) in world.last_sent() {
            let is_last_link = is_database(flight.to);
            if !is_last_link && flight.from != NodeId::client(1) {
                continue;
            }
            let Msg::Request(request) = msg else { continue };
            let is_retry =
                request.attempt > 1 || is_caused_by_retry(world, flight.from, request.call);
            let times = &mut self.0[usize::from(is_last_link)][usize::from(is_retry)];
            while times.pop_front_if(|sent| *sent + WINDOW <= world.now()).is_some() {}
            times.push_back(world.now());
        }
    }

    /// Returns the numbers of first tries and of retries in the last second, for both links.
    pub fn last_second(&self, now: Time) -> [[u64; 2]; 2] {
        let count = |times: &VecDeque<Time>| {
            (times.len() - times.partition_point(|sent| *sent + WINDOW <= now)) as u64
        };
        self.0.each_ref().map(|[first, retries]| [count(first), count(retries)])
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
