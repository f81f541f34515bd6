//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use crate::protocol::bank;
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;
use crate::protocol::worker::{CUSTOMER, WorkerEvent};
use crate::protocol::writer::BLOCKS_PER_CHECKPOINT;
use crate::spec::audit;
use crate::spec::history::Activity;
use crate::spec::{CheckpointSpec, WORKER, live_worker};

/// How the worker's process last ended and started.
#[derive(Clone, Copy, Debug, Default)]
pub struct Recovery {
    /// Number of pieces in the checkpoint that the process is writing, or was writing when it failed.
    saving_pieces: Option<u64>,
    /// The value of `saving_pieces` when the running process started.
    pub(crate) interrupted_pieces: Option<u64>,
    /// Number of pieces with which the running process started.
    pub(crate) restored_pieces: u64,
    has_found_checkpoint: bool,
}

impl Recovery {
    /// Updates the record after a step of the worker.
    pub fn observe(&mut self, world: &World<Node>) {
        let Some(worker) = live_worker(world) else { return };
        if let WorkerEvent::Restored { pieces_done, .. } = worker.last_event
            && let Some(rule) =
                world.fired().find(|it| matches!(it, Rule::Restore | Rule::BeginAnew))
        {
            self.interrupted_pieces = self.saving_pieces;
            self.restored_pieces = pieces_done;
            self.has_found_checkpoint = rule == Rule::Restore;
        }

        if let Some(process) = worker.process {
            self.saving_pieces = process.pending_checkpoint.map(|it| it.pieces_done);
        }
    }
}

pub fn worker_claim(
    spec: &CheckpointSpec,
    world: &World<Node>,
    requests: &RequestLog,
) -> Option<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let is_only_saving = is_up(WORKER)
        && live_worker(world).and_then(|it| it.process).is_some_and(|it| {
            it.pending_checkpoint.is_some() && it.pieces_done <= spec.newest_delivered_piece
        });

    // Behind a cut, the state of the worker is not the only reason why no results arrive.
    if world.is_cut(WORKER, CUSTOMER) && is_up(CUSTOMER) && !is_only_saving {
        return (spec.history.current.activity == Activity::Repeating).then(|| claim!(repeating));
    }

    // A stopped customer would get no results from a running worker either.
    if !is_up(CUSTOMER) && spec.history.current.activity.is_down() {
        return None;
    }
    if world.condition(WORKER) == Some(Condition::Down) {
        return Some(if spec.history.has_lost_power_while_down() {
            claim!(power_lost_while_down)
        } else {
            claim!(power_lost)
        });
    }

    let worker = live_worker(world)?;
    if !is_up(WORKER) {
        return None;
    }

    let is_printed = world.config().is_printed();
    let Some(process) = worker.process else {
        let files = worker.machine.disk.files();
        let is_torn =
            files.last().is_some_and(|(_, it)| it.iter().flatten().count() < BLOCKS_PER_CHECKPOINT);
        return Some(if is_printed && is_torn {
            claim!(cannot_start)
        } else {
            claim!(process_failed)
        });
    };

    if process.pieces_done < spec.max_pieces_done {
        if spec.history.current.activity == Activity::Saving {
            return (is_up(CUSTOMER) && is_only_saving).then(|| claim!(saving_while_behind));
        }

        let Recovery { interrupted_pieces, restored_pieces, has_found_checkpoint, .. } =
            spec.recovery;
        let pieces = spec.max_pieces_done - process.pieces_done;
        let claim = match (has_found_checkpoint, restored_pieces) {
            (false, 0) => claim!(from_scratch, pieces),
            (true, 1..) if interrupted_pieces > Some(restored_pieces) => {
                claim!(from_earlier_checkpoint, pieces)
            }
            (true, 1..) => claim!(from_checkpoint, pieces),
            (true, 0) | (false, 1..) => return None,
        };

        let gets_only_duplicates = is_up(CUSTOMER)
            && matches!(world.node(CUSTOMER), Some(Node::Customer(it)) if it.newest_piece > process.pieces_done);
        return if gets_only_duplicates {
            Some(claim)
        } else if spec.skipped_results > 0 && requests.service().failed {
            None
        } else {
            process.pending_checkpoint.is_none().then(|| claim!(repeating))
        };
    }

    if process.pending_checkpoint.is_some() && !is_printed {
        // A general headline would blame the wait on a fault.
        let is_waiting = requests.waiting(world.now()) > 0 || requests.service().failed;
        if is_waiting && is_up(CUSTOMER) && world.ledger().faults().any(|it| it.present) {
            return Some(claim!(saving_delays));
        }
        let is_too_often = world.config().save > world.config().interval;
        return Some(if is_too_often { claim!(saves_too_often) } else { claim!(saving) });
    }

    let is_connected = world.reaches(WORKER, CUSTOMER) && !requests.are_outcomes_outdated();
    let has_just_repeated =
        spec.history.finished.last().is_some_and(|it| it.activity == Activity::Repeating)
            && spec.history.crashed_at >= Some(spec.newest_delivered_piece)
            && spec.newest_delivered_piece + 1 >= process.pieces_done;

    let is_served = requests.serves_everybody(world.now());
    if is_connected && has_just_repeated && !is_served {
        return Some(claim!(caught_up));
    }

    let is_current = spec.newest_delivered_piece + 1 >= process.pieces_done;
    if is_connected && is_current && spec.skipped_results > 0 {
        return Some(missed_results_claim(spec));
    }
    (is_connected && is_served).then(|| claim!(working))
}

fn missed_results_claim(spec: &CheckpointSpec) -> Claim {
    let count = spec.skipped_results;
    // One result may have been on its way when the customer became unreachable.
    if spec.history.undeliverable_results + 1 >= count.max(2) {
        claim!(missed_while_unreachable, count)
    } else {
        claim!(results_missed, count)
    }
}

pub fn bank_claims(world: &World<Node>) -> Vec<Claim> {
    let branches = world.roster().all('b');
    let is_up = |id: &NodeId| world.condition(*id) == Some(Condition::Up);
    let mut claims = Vec::new();
    let works = branches.iter().all(is_up) && audit::is_operational(world);
    claims.extend(works.then(|| claim!(transferring)));

    let snapshot = audit::live_branch(world, bank::INITIATOR)
        .map(|initiator| initiator.durable.last_complete_snapshot)
        .filter(|snapshot| *snapshot > 0);
    if let Some(shares) = snapshot.and_then(|snapshot| audit::local_snapshots(world, snapshot)) {
        let money = audit::snapshot_total(&shares);
        let total = audit::expected_bank_total(world);
        let in_transit: u64 = shares.iter().map(|(_, share)| share.total() - share.balance).sum();
        claims.push(if money == total {
            claim!(snapshot_consistent, total, in_transit)
        } else {
            claim!(snapshot_inconsistent, money, total)
        });
    }

    let is_recording = |id: &NodeId| {
        let state = audit::live_branch(world, *id).and_then(|branch| branch.volatile.as_ref());
        state.is_some_and(|state| state.recording.is_some())
    };
    claims.extend((works && branches.iter().any(is_recording)).then(|| claim!(taking_snapshot)));

    let lost = audit::branches_without_balance(world);
    let (down, running): (Vec<NodeId>, Vec<NodeId>) =
        lost.iter().partition(|id| world.condition(**id) == Some(Condition::Down));
    let has_started = |id: &NodeId| is_up(id) && world.node(*id).is_some();
    let running: Vec<NodeId> = running.into_iter().filter(has_started).collect();
    claims.extend((!down.is_empty()).then(|| claim!(branch_crashed, nodes = down)));
    claims.extend((!running.is_empty()).then(|| claim!(awaiting_rollback, nodes = running)));

    if audit::is_operational(world) && !works {
        let paused: Vec<NodeId> = branches.iter().copied().filter(|id| !is_up(id)).collect();
        claims.push(claim!(branch_paused, nodes = paused));
    }
    claims
}
