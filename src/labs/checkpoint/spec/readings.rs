//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::audit::{is_operational, live_branch, local_snapshots, snapshot_total};
use super::{CheckpointSpec, WORKER, is_bank, live_worker, pieces_done};
use crate::protocol::bank::{INITIAL_BALANCE, INITIATOR, LocalSnapshot};
use crate::protocol::node::Node;
use crate::protocol::writer::parse_complete_checkpoint;

readings! {
    |spec: &CheckpointSpec, world: &World<Node>|

    /// The worker's process is running. For a bank: every branch is up, and all continue from the same snapshot.
    goal "works" => if is_bank(world) { is_operational(world) } else { pieces_done(world).is_some() },
    /// No work is being repeated.
    goal "ahead" => {
        if is_bank(world) { is_operational(world) } else { pieces_done(world) >= Some(spec.max_pieces_done) }
    },
    /// At least 90 % of the time so far was spent on work that was not lost.
    goal "ninety" => if is_bank(world) { is_operational(world) } else { spec.useful_time_percent(world) >= 90 },
    /// There are no more files than the checkpoints to keep and the one being written.
    goal "few-files" => live_worker(world).map_or(0, |it| it.machine.disk.files().len()) <= world.config().keep + 1,

    /// The worker, while its process runs.
    selector "worker" => pieces_done(world).map(|_| WORKER),

    /// The number of the bank's last complete snapshot, or 0 while its initiator is down.
    metric count "cuts that are complete" if is_bank(world) => {
        live_branch(world, INITIATOR).map_or(0, |it| it.durable.last_complete_snapshot)
    },
    /// The pieces of work that the worker has repeated.
    metric count "pieces done again" if !is_bank(world) => spec.pieces_repeated,
    /// The share of the time so far that was not spent on work that is kept.
    metric count "time lost" in "%" if !is_bank(world) => 100 - spec.useful_time_percent(world),

    /// The worker runs the course's code.
    fact flag "as-printed" => world.config().is_printed(),
    /// The time that it takes to write a checkpoint.
    fact time "save-time" => world.config().save,
    /// The configured interval between checkpoints.
    fact time "interval" => world.config().interval,
    /// The worker's process had already failed when its machine lost power.
    fact flag "lost-power-while-down" => spec.history.has_lost_power_while_down(),
    /// The highest number of pieces that the worker has ever reached.
    fact count "most-pieces" => spec.max_pieces_done,
    /// The number of the newest piece whose result the customer has received.
    fact count "delivered-pieces" => spec.newest_delivered_piece,
    /// The results that never reached the customer, although later ones did.
    fact count "missed-results" => spec.skipped_results,
    /// The results that the customer lacked, and that were sent while it was unreachable.
    fact count "undeliverable-results" => spec.history.undeliverable_results,
    /// The pieces with which the running process started.
    fact count "restored-pieces" => spec.recovery.restored_pieces,
    /// The pieces in the checkpoint that the previous process was writing when it failed, or 0.
    fact count "interrupted-pieces" => spec.recovery.interrupted_pieces.unwrap_or(0),
    /// The newest file on the worker's disk is a complete checkpoint.
    fact flag "newest-file-complete" => {
        parse_complete_checkpoint(live_worker(world)?.machine.disk.files().last()?.1).is_some()
    },
    /// The money with which each branch starts.
    fact count "initial-balance" => INITIAL_BALANCE,
    /// The sum of the balances in the last complete snapshot.
    fact count "snapshot-balances" => last_snapshot(world)?.iter().map(|(_, it)| it.balance).sum::<u64>(),
    /// The money in the last complete snapshot, including the money in transit.
    fact count "snapshot-money" => snapshot_total(&last_snapshot(world)?),
    /// The branches that are recording a snapshot.
    fact count "open-snapshots" => world.living().filter(|(_, node)| {
        matches!(node, Node::Branch(branch) if branch.volatile.as_ref().is_some_and(|it| it.recording.is_some()))
    }).count(),
}

/// Returns each branch's part of the last complete snapshot.
fn last_snapshot(world: &World<Node>) -> Option<Vec<(NodeId, LocalSnapshot)>> {
    local_snapshots(world, live_branch(world, INITIATOR)?.durable.last_complete_snapshot)
}
