//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{Protocol, World, readings};

use super::{PbftSpec, first_liar, has_honest_primary, live_replicas};
use crate::protocol::node::Node;
use crate::view::headlines::running_replicas;

readings! {
    |spec: &PbftSpec, world: &World<Node>|

    /// No client has timed out or accepted a false result.
    goal "served" => spec.serves_all_clients(world),
    /// No client waits for an answer.
    goal "answered" => spec.waiting_since == [None; 2],
    /// Enough honest replicas follow an honest primary.
    goal "led" => has_honest_primary(world),
    /// A replica lies, but no client notices.
    goal "outvoted" => spec.serves_all_clients(world) && spec.divergence.is_none() && first_liar(world).is_some(),
    /// Two honest replicas have different histories.
    goal "split" => spec.divergence.is_some(),
    /// All replicas have carried out the same requests.
    goal "level" => {
        let mut states = live_replicas(world).map(|(_, it)| (it.state.last_executed, it.state.account));
        let first = states.next();
        spec.divergence.is_none() && states.all(|it| Some(it) == first)
    },

    /// A client that is not waiting for an answer.
    selector "idle-client" => {
        world.living().find(|(_, node)| matches!(node, Node::Client(it) if !it.is_waiting)).map(|(id, _)| id)
    },
    /// The primary of the latest view that has begun.
    selector "primary" => Some(world.config().primary(spec.latest_view)),
    /// The primary of the view after that.
    selector "next-primary" => Some(world.config().primary(spec.latest_view + 1)),
    /// The lying replica with the lowest number.
    selector "liar" => first_liar(world),

    /// The requests for which a client has accepted a result.
    metric count "requests answered" => spec.requests_answered,
    /// The messages that have been sent.
    metric count "messages" => world.messages_sent(),
    /// The number of the latest view that has begun.
    metric count "changes of the primary" => spec.latest_view,

    /// The replicas that lie, and are not down.
    fact nodes "liars" => {
        world.roster().all('n').iter().copied().filter(|it| world.node(*it).is_some_and(Node::has_active_fault))
    },
    /// The running replicas that lag behind an honest one by more than the usual delay.
    fact nodes "behind" => running_replicas(world, |it| spec.is_behind(it, world)),
    /// The number of replicas in a quorum.
    fact count "quorum" => world.config().quorum(),
    /// The time for which a client waits before it is overdue.
    fact time "timeout" => world.config().timeout,
    /// The time since a replica last executed a request.
    fact time "since-execution" => world.now().since(spec.last_execution_at),
    /// The first two honest replicas that executed different requests under the same number.
    fact nodes "diverged" => spec.divergence.map(|(_, one, other)| [one, other])?,
    /// The first sequence number under which honest replicas executed different requests.
    fact count "diverged-at" => spec.divergence?.0,
}
