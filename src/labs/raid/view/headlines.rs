//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use super::{is_backlogged, is_connected};
use crate::protocol::message::{ARRAY, Stripe};
use crate::protocol::node::Node;
use crate::spec::health::{ArrayHealth, StripeSafety};
use crate::spec::running_array;

pub fn claim(world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    let is_connected = |node| is_connected(world, node);
    let durable = &running_array(world).filter(|_| is_connected(NodeId::client(1)))?.durable;
    let health = ArrayHealth { world, durable };
    let config = world.config();
    let all = || world.roster().all('d').iter().copied();
    let disks: Vec<NodeId> =
        all().filter(|disk| health.disk_condition(*disk) == Condition::Down).collect();
    let is_behind = |disk: &NodeId| {
        let known = health.disk_state(*disk);
        known.is_up && known.stale_stripes.contains(&true)
    };
    let rebuilding = all().find(is_behind).filter(|disk| is_connected(*disk));

    let safety = health.worst_stripe_safety();
    let survives = |lost: &[NodeId]| config.survives_loss_of(config.code(), lost);
    let lost = durable.lost_records.iter().filter(|lost| **lost).count();
    if lost == 0 && is_backlogged(world, requests.last_served_at()) {
        return None;
    }

    // If no record can be read, "some records" would be an understatement.
    if requests.service().failed && !disks.is_empty() && health.readable_records() > 0 {
        let is_needed = |it: &Stripe| health.stripe_safety(*it) == StripeSafety::Unreadable;
        let is_damaged = |disk: &NodeId| {
            (0..config.stripes).filter(is_needed).any(|it| health.has_corrupt_chunk(*disk, it))
        };
        if let Some(disk) = disks.iter().copied().find(is_damaged) {
            return Some(claim!(damaged_and_down, disk));
        }
        if !survives(&disks) {
            return Some(claim!(too_many_failed, disks));
        }

        if let Some(disk) = rebuilding.filter(|it| world.is_prompt(*it))
            && all().filter(is_behind).count() == 1
            && requests.service().failing < requests.service().total
            && safety == StripeSafety::Unreadable
            && !survives(&[&disks[..], &[disk]].concat())
        {
            return Some(claim!(failed_during_rebuild, disks, disk));
        }
    }

    if lost > 0 {
        return Some(claim!(records_lost, lost));
    }
    if safety != StripeSafety::Unreadable && requests.service().failed && !all().all(is_connected) {
        // A slow disk holds its chunks, but may not deliver them in time.
        let are_prompt = all().all(|it| {
            world.is_prompt(it)
                || !is_connected(it)
                || (0..config.stripes).all(|stripe| !holds_chunk(world, it, stripe))
        });
        return are_prompt.then(|| claim!(enough_disks));
    }

    let outdated: Vec<NodeId> =
        all().filter(|it| is_behind(it) && is_connected(*it) && world.is_prompt(*it)).collect();
    if safety == StripeSafety::Unreadable
        && requests.service().failed
        && !outdated.is_empty()
        && world.is_prompt(ARRAY)
    {
        return Some(claim!(not_rebuilt, disks = outdated));
    }

    let is_stuck = |it| health.is_read_only(it) && !requests.serves_client(usize::from(it) - 1);
    let has_stuck_write = (1..=config.record_count()).any(is_stuck);
    if requests.service().failed && world.is_prompt(ARRAY) && has_stuck_write {
        return Some(claim!(read_only));
    }

    let late: Vec<NodeId> =
        all().filter(|it| !is_connected(*it) || !world.is_prompt(*it)).collect();
    let is_readable = safety != StripeSafety::Unreadable && survives(&late);
    if !is_readable || !requests.serves_everybody(world.now()) {
        return None;
    }

    let is_complete =
        |disk: &NodeId| (0..config.stripes).all(|stripe| health.has_usable_chunk(*disk, stripe));
    let is_in_use = |disk| is_connected(disk) && health.disk_state(disk).is_up;
    let unreachable: Vec<NodeId> = all().filter(|disk| !is_in_use(*disk)).collect();

    let impaired: Vec<NodeId> = all().filter(|it| !is_in_use(*it) || is_behind(it)).collect();
    match rebuilding {
        // The array may drop a slow disk again before it has rebuilt anything.
        Some(disk) if impaired == [disk] && !world.is_prompt(disk) => None,
        Some(_)
            if safety == StripeSafety::AtRisk
                && all().all(|it| is_in_use(it) || disks.contains(&it)) =>
        {
            let disks: Vec<NodeId> = all().filter(|disk| !is_complete(disk)).collect();
            Some(claim!(rebuilding_at_risk, disks))
        }
        _ if !unreachable.is_empty() && impaired != unreachable => {
            Some(claim!(disks_impaired, impaired))
        }
        _ if unreachable != disks => {
            has_impaired_disk(&health).then(|| claim!(disks_unreachable, unreachable))
        }
        _ if !disks.is_empty() => Some(claim!(disks_failed, disks)),
        Some(disk) => (impaired.len() == 1).then(|| claim!(rebuilding, disk)),
        None => match all().find(|disk| !is_complete(disk)) {
            Some(disk) => Some(claim!(chunk_unusable, disk)),
            None => world.ledger().faults().all(|it| !it.present).then(|| claim!(whole)),
        },
    }
}

/// Returns whether a disk is stopped, dropped or outdated. A cut is not an error until the array notices it.
fn has_impaired_disk(health: &ArrayHealth) -> bool {
    health.world.roster().all('d').iter().any(|disk| {
        health.disk_condition(*disk) != Condition::Up
            || !health.disk_state(*disk).is_up
            || health.disk_state(*disk).stale_stripes.contains(&true)
    })
}

/// Returns whether a disk that the array uses has an intact and current chunk of `stripe`.
pub fn holds_chunk(world: &World<Node>, disk: NodeId, stripe: Stripe) -> bool {
    let (Some(Node::Disk(state)), Some(array)) = (world.node(disk), running_array(world)) else {
        return false;
    };

    let index = usize::from(stripe);
    let known = &array.durable.disks[usize::from(disk.number()) - 1];
    let slot = state.slots[index];
    known.is_up
        && !known.stale_stripes[index]
        && (slot.version >= known.newest_versions[index] || array.durable.is_writing(stripe))
        && slot
            .sector
            .is_some_and(|it| world.config().checksummed_sector(stripe, disk, it.chunk) == it)
}
