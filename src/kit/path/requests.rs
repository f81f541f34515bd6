//! Reports the users' requests of a request-path lab to the request log.

use faultline_sim::world::{StepKind, World};
use faultline_sim::{Audience, Outcome as Verdict, Request, RequestLog, Span};

use super::flow::active_node;
use super::mechanism::Mechanism;
use super::message::Outcome;
use super::node::PathNode;

/// The description of every request-path lab's users for the request log. The users are an anonymous crowd, and their
/// service is measured by the requests of the last second.
pub const USERS: Audience = Audience::Crowd("requests of the last second");

/// The users' deadline. A slower answer is late, even if the client's timeout is longer or absent.
pub const USER_DEADLINE: Span = Span::from_secs(5);

/// Reports the requests that began or ended in the last step, and those that wait in queues.
pub fn record_requests<M: Mechanism>(world: &World<PathNode<M>>, log: &mut RequestLog) {
    let pools = world.living().flat_map(|(_, node)| &node.pools);
    log.set_backlog(pools.map(|pool| pool.queue.len() as u64).sum());
    let Some(node) = world.last().node.filter(|node| node.is_client()) else { return };

    let client = usize::from(node.number());
    if world.node(node).is_none() || world.last().happening == StepKind::Start {
        log.withdraw_all(client);
    }

    let Some((_, path_node)) = active_node(world) else { return };
    for &(key, outcome) in &path_node.waits.just_changed {
        match outcome {
            None => log.send(Request::new(key.0, USER_DEADLINE).client(client)),
            Some(outcome) => log.answer(key.0, to_log_outcome(outcome)),
        }
    }
}

fn to_log_outcome(outcome: Outcome) -> Verdict {
    match outcome {
        // Rejecting an invalid request is the right answer to it.
        Outcome::Ok | Outcome::Invalid => Verdict::Correct,
        Outcome::Degraded => Verdict::Degraded,
        Outcome::TimedOut => Verdict::Unanswered,
        Outcome::Failed
        | Outcome::Refused
        | Outcome::Expired
        | Outcome::Conflict
        | Outcome::Cancelled => Verdict::Refused,
    }
}
