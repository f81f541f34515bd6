//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::health::ArrayHealth;
use super::{RaidSpec, is_up_and_rebuilt, running_array};
use crate::protocol::array::DiskState;
use crate::protocol::node::Node;
use crate::view::headlines::holds_chunk;
use crate::view::is_connected;

readings! {
    |spec: &RaidSpec, world: &World<Node>|

    /// No record is lost, or every lost one has been written again.
    goal "all-there" => running_array(world).is_some_and(|it| !it.durable.lost_records.contains(&true)),
    /// Every disk is up and has all of its chunks.
    goal "whole" => running_array(world).is_some_and(|array| {
        array.durable.disks.iter().all(|it| it.is_up && !it.stale_stripes.contains(&true))
    }),
    /// If any one rack fails, every record can still be read from the other disks.
    goal "bears-a-rack" => (1..=world.config().racks).all(|rack| {
        let config = world.config();
        let is_gone = |disk: &NodeId| config.rack_of(*disk) == rack || !is_up_and_rebuilt(world, *disk);
        let gone: Vec<NodeId> = world.roster().all('d').iter().copied().filter(is_gone).collect();
        config.survives_loss_of(config.code(), &gone)
    }),
    /// The client gets every record that it reads.
    goal "served" => !spec.expected_values.service(world.now(), world.config().client_settings().patience).failed,

    /// The first disk that the array has marked as failed.
    selector "out" => first_disk(world, |it| !it.is_up),
    /// The first disk that is up and still lacks chunks.
    selector "rebuilding" => first_disk(world, |it| it.is_up && it.stale_stripes.contains(&true)),

    /// The records that the array has marked as lost. It has no value while the array is down.
    metric count "records lost" => running_array(world)?.durable.lost_records.iter().filter(|it| **it).count(),
    /// The chunks that the array knows to be outdated. It has no value while the array is down.
    metric count "chunks to rebuild" => {
        running_array(world)?.durable.disks.iter().flat_map(|it| it.stale_stripes.iter()).filter(|it| **it).count()
    },
    /// The chunks that the array has reconstructed from others. It has no value while the array is down.
    metric count "chunks computed" => running_array(world)?.reconstruction_count,

    /// A record can be read, but not written.
    fact flag "has-read-only-record" => {
        let health = health(world)?;
        (1..=world.config().record_count()).any(|record| health.is_read_only(record))
    },
    /// The intact, current chunks on these disks are enough to compute every record.
    fact flag "hold-every-record"(disks: &[NodeId]) => hold_every_record(world, disks.iter()),
    /// Without one of these disks, the others would not be enough to compute every record.
    fact flag "one-is-needed"(disks: &[NodeId]) => {
        disks.iter().any(|gone| !hold_every_record(world, disks.iter().filter(|it| *it != gone)))
    },
    /// Each of the nodes that is connected to the array. Unlike `reaches-among`, this does not keep a cut from being
    /// appended to the headline.
    fact nodes "connected-among"(nodes: &[NodeId]) => nodes.iter().copied().filter(|it| is_connected(world, *it)),
    /// Each of the disks that the array has not marked as failed.
    fact nodes "used-among"(disks: &[NodeId]) => {
        let health = health(world)?;
        disks.iter().copied().filter(move |it| health.disk_state(*it).is_up)
    },
    /// A chunk on the disk is corrupt.
    fact flag "has-corrupt-chunk"(disk: NodeId) => {
        let health = health(world)?;
        (0..world.config().stripes).any(|stripe| health.has_corrupt_chunk(disk, stripe))
    },
    /// The array uses each of the disks, and all of their chunks are intact and current.
    fact flag "complete"(disks: &[NodeId]) => {
        disks.iter().all(|disk| (0..world.config().stripes).all(|stripe| holds_chunk(world, *disk, stripe)))
    },
    /// The code tolerates the loss of these disks.
    fact flag "code-tolerates"(disks: &[NodeId]) => world.config().survives_loss_of(world.config().code(), disks),
}

fn health(world: &World<Node>) -> Option<ArrayHealth<'_>> {
    Some(ArrayHealth { world, durable: &running_array(world)?.durable })
}

/// Returns the first disk whose state in the running array passes a test.
fn first_disk(world: &World<Node>, test: fn(&DiskState) -> bool) -> Option<NodeId> {
    let index = running_array(world)?.durable.disks.iter().position(test)?;
    Some(NodeId::new('d', index as u8 + 1))
}

fn hold_every_record<'a>(
    world: &World<Node>,
    disks: impl Iterator<Item = &'a NodeId> + Clone,
) -> bool {
    let config = world.config();
    (0..config.stripes).all(|stripe| {
        let holders = disks.clone().filter(|disk| holds_chunk(world, **disk, stripe));
        let chunks: Vec<usize> = holders.map(|disk| config.chunk_index(stripe, *disk)).collect();
        config.code().can_recover_all_blocks(&chunks)
    })
}
