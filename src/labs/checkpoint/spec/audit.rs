//! The observer's checks of the bank: every snapshot must contain exactly the bank's total.

use faultline_sim::{Broken, Condition, NodeId, World, phrase};

use crate::protocol::bank::{Branch, BranchEvent, INITIAL_BALANCE, LocalSnapshot, SnapshotId};
use crate::protocol::node::{Durable, Node};

/// Returns the branch `id`, or `None` if it is down.
pub fn live_branch(world: &World<Node>, id: NodeId) -> Option<&Branch> {
    match world.node(id)? {
        Node::Branch(branch) if world.condition(id) != Some(Condition::Down) => Some(branch),
        Node::Branch(_) | Node::Worker(_) | Node::Customer(_) => None,
    }
}

/// Returns the total amount of money in the bank.
pub fn expected_bank_total(world: &World<Node>) -> u64 {
    INITIAL_BALANCE * world.roster().all('b').len() as u64
}

/// Returns every branch's part of the given snapshot, or `None` if any part is missing.
pub fn local_snapshots(
    world: &World<Node>,
    snapshot_id: SnapshotId,
) -> Option<Vec<(NodeId, LocalSnapshot)>> {
    let share = |&id: &NodeId| match world.durable(id)? {
        Durable::Branch(durable) => {
            Some((id, durable.snapshots.iter().find(|share| share.id == snapshot_id)?.clone()))
        }
        Durable::Empty | Durable::Machine(_) | Durable::Customer(_) => None,
    };
    world.roster().all('b').iter().map(share).collect()
}

/// Returns the total amount of money in a snapshot.
pub fn snapshot_total(snapshots: &[(NodeId, LocalSnapshot)]) -> u64 {
    snapshots.iter().map(|(_, snapshot)| snapshot.total()).sum()
}

/// Returns the branches that are down or have lost their balance.
pub fn branches_without_balance(world: &World<Node>) -> Vec<NodeId> {
    let is_lost =
        |id: &NodeId| live_branch(world, *id).is_none_or(|branch| branch.volatile.is_none());
    world.roster().all('b').iter().copied().filter(is_lost).collect()
}

/// Returns whether all branches know their balance and are in the same epoch.
pub fn is_operational(world: &World<Node>) -> bool {
    let epoch = |id: &NodeId| live_branch(world, *id).map(|branch| branch.durable.epoch);
    let mut epochs = world.roster().all('b').iter().map(epoch);
    let first = epochs.next().flatten();
    branches_without_balance(world).is_empty() && epochs.all(|epoch| epoch == first)
}

/// Checks the total of a snapshot that branch `id` has just completed or rolled back to.
pub fn check_snapshot_total(world: &World<Node>, id: NodeId) -> Result<(), Broken> {
    let snapshot_id = match live_branch(world, id).map(|branch| branch.last_event) {
        Some(BranchEvent::SnapshotComplete(snapshot_id) | BranchEvent::RolledBack(snapshot_id)) => {
            snapshot_id
        }
        Some(BranchEvent::Other) | None => return Ok(()),
    };

    // A branch's part may be missing because its disk was wiped. The total cannot be checked then.
    let Some(snapshots) = local_snapshots(world, snapshot_id) else { return Ok(()) };
    let found = snapshot_total(&snapshots);
    let total = expected_bank_total(world);
    if found == total {
        return Ok(());
    }

    let why =
        phrase!("snapshot {snapshot_id} contains ${found}, but the bank should have ${total}");
    Err(Broken { invariant: "money-kept", why })
}
