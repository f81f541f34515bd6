//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, Outcome, World, readings};

use super::ConflictsSpec;
use super::replicas::disk_of;
use crate::protocol::config::{Data, Policy};
use crate::protocol::node::{Node, REPLICAS, side_of};
use crate::protocol::shop::{Command, Shop};

readings! {
    |spec: &ConflictsSpec, world: &World<Node>|

    /// Both replicas have received the same changes and hold the same value.
    goal "converged" => spec.replicas.have_converged(),
    /// No merge has overwritten a change, and no crash has erased one that was confirmed to a client.
    goal "intact" => spec.replicas.lost() == 0,
    /// No answer is known to violate linearizability.
    goal "single-copy" => spec.history.consistency().is_linearizable != Some(false),
    /// No answer is known to violate sequential consistency. Histories of up to 200 requests are checked.
    goal "sequential" => spec.history.consistency().is_sequential != Some(false),
    /// No more tickets have been sold than exist.
    goal "not-oversold" => spec.oversold(world) == 0,
    /// Both replicas keep an item, because its last removal had not seen an earlier addition.
    goal "addition-wins" => {
        let first = &spec.replicas.now[0];
        spec.replicas.have_converged() && first.changes.survivor().is_some_and(|it| first.value.cart.has(it))
    },

    /// The first replica that lacks a change that the other one has.
    selector "behind" => REPLICAS.into_iter().find(|id| spec.is_behind(side_of(*id))),

    /// The requests that have ended, with or without an answer.
    metric count "finished requests" => spec.history.finished.len(),
    /// The reads that missed a change that was confirmed before they began.
    metric count "stale reads" => spec.history.stale_reads,
    /// The accepted changes that a merge has overwritten or a crash has erased.
    metric count "accepted changes lost" => spec.replicas.lost(),

    /// The policy for conflicts, such as `last-write`.
    fact text "policy" => Policy::WORDS[world.config().policy as usize],
    /// The replicated data: `cart` or `tickets`.
    fact text "data" => Data::WORDS[world.config().data as usize],
    /// The tickets that exist.
    fact count "stock" => world.config().stock,
    /// The tickets that both replicas have sold.
    fact count "sales" => spec.replicas.sales,
    /// The value on the replica's disk, in English.
    fact text "stored"(replica: NodeId) => stored(world, replica).read(world.config().data),
    /// The sales that the replica counts.
    fact count "counted-sales"(replica: NodeId) => stored(world, replica).sold,
    /// The replica's cart contains the item.
    fact flag "in-cart"(replica: NodeId, item: &str) => stored(world, replica).cart.has(item.parse().ok()?),
    /// The client has sent a request to add the item.
    fact flag "asked-to-add"(client: NodeId, item: &str) => spec.has_sent(client, Command::Add(item.parse().ok()?)),
    /// The client has sent a request to remove the item.
    fact flag "asked-to-remove"(client: NodeId, item: &str) => {
        spec.has_sent(client, Command::Remove(item.parse().ok()?))
    },
    /// The client's last request got no reply.
    fact flag "got-no-reply"(client: NodeId) => spec.history.outcomes[side_of(client)] == Some(Outcome::Unanswered),
    /// The client's last request was refused.
    fact flag "was-refused"(client: NodeId) => spec.history.outcomes[side_of(client)] == Some(Outcome::Refused),
    /// The client's last request for a change was refused.
    fact flag "change-refused"(client: NodeId) => spec.history.is_change_refused[side_of(client)],
    /// The client's last request was a stale read.
    fact flag "read-stale"(client: NodeId) => spec.history.outcomes[side_of(client)] == Some(Outcome::Degraded),
    /// The latest conflict was between concurrent changes.
    fact flag "merged-concurrent" => spec.forks.conflict.as_ref().is_some_and(|it| it.is_concurrent()),
}

impl ConflictsSpec {
    fn has_sent(&self, client: NodeId, command: Command) -> bool {
        self.history.operations().any(|it| it.op.client == client && it.act.command == command)
    }
}

/// Returns the value on a replica's disk.
fn stored(world: &World<Node>, replica: NodeId) -> Shop {
    disk_of(world, replica).map(|disk| disk.state.value()).unwrap_or_default()
}
