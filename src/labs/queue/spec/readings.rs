//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::QueueSpec;
use super::orders::{DEADLINE, Order, Status};
use super::state::{disk, job};
use crate::protocol::config::Ordering;
use crate::protocol::message::{QUEUE, WAREHOUSE};
use crate::protocol::node::Node;
use crate::protocol::worker::Phase;
use crate::view::headlines::skips_numbers;

readings! {
    |spec: &QueueSpec, world: &World<Node>|

    /// No confirmed order has been lost.
    goal "nothing-lost" => spec.lost == 0,
    /// No order has been shipped twice.
    goal "no-duplicates" => spec.duplicated == 0,
    /// No order has been waiting for more than 5 s, apart from dead letters.
    goal "caught-up" => !spec.orders.all.iter().any(|it| it.has_waited(DEADLINE, world.now())),
    /// No order, apart from poison orders, has been late, lost or set aside.
    goal "on-time" => !spec.has_missed_good_order,
    /// The worker with the newest delivery is packing.
    goal "packing" => spec.orders.holder.and_then(|it| job(world, it)).is_some_and(|it| it.phase == Phase::Packing),

    /// The worker with the newest delivery.
    selector "holder" => spec.orders.holder,

    /// The parcels that the warehouse has shipped.
    metric count "parcels" => disk(world, WAREHOUSE).warehouse.parcels,
    /// The confirmed orders that were lost.
    metric count "lost orders" => spec.lost,
    /// The orders that were shipped more than once.
    metric count "duplicated orders" => spec.duplicated,
    /// The dead letters in the queue.
    metric count "dead letters" => disk(world, QUEUE).queue.dead.len(),

    /// The shop has skipped some order numbers.
    fact flag "skips-numbers" => skips_numbers(&spec.orders),
    /// The orders that have been waiting for more than 5 s.
    fact count "overdue-orders" => spec.orders.all.iter().filter(|it| it.has_waited(DEADLINE, world.now())).count(),
    /// The queue uses strict ordering.
    fact flag "strict" => world.config().ordering == Ordering::Strict,
    /// The number of the first order in the queue, or 0 if the queue is empty.
    fact count "oldest" => disk(world, QUEUE).queue.entries.first().map_or(0, |it| it.letter.order),
    /// This order is in the queue.
    fact flag "queued"(number: u64) => disk(world, QUEUE).queue.entries.iter().any(|it| it.letter.order == number),
    /// The workers that hold a lease on this order.
    fact nodes "hidden-for"(number: u64) => {
        let entries = disk(world, QUEUE).queue.entries.iter().filter(|it| it.letter.order == number);
        entries.filter_map(|it| Some(it.lease?.worker))
    },
    /// This order is a dead letter.
    fact flag "dead"(number: u64) => disk(world, QUEUE).queue.dead.iter().any(|it| it.order == number),
    /// This order is poison.
    fact flag "poison"(number: u64) => disk(world, QUEUE).queue.poison_fault(number).is_some(),
    /// The shop has confirmed this order.
    fact flag "confirmed"(number: u64) => order(spec, number).confirmed_at.is_some(),
    /// This order was shipped late.
    fact flag "late"(number: u64) => order(spec, number).status == Status::Late,
    /// The parcels of this order.
    fact count "parcels"(number: u64) => order(spec, number).parcels,
    /// The workers that packed the first two parcels of this order.
    fact nodes "packers"(number: u64) => order(spec, number).packers.into_iter().flatten(),
    /// The warehouse has ignored a duplicate of this order.
    fact flag "deduplicated"(number: u64) => order(spec, number).is_deduplicated,
    /// The node that crashed while only its memory held this order, if any.
    fact nodes "forgotten-by"(number: u64) => order(spec, number).forgotten_by,
    /// The worker that did not acknowledge this order in time, if any.
    fact nodes "timed-out"(number: u64) => order(spec, number).redelivery.map(|it| it.from),
    /// This order was delivered again while its worker was paused or slow.
    fact flag "was-slow"(number: u64) => order(spec, number).redelivery.is_some_and(|it| it.was_slow),
}

/// Returns the order with this number, or a default order if it is unknown.
fn order(spec: &QueueSpec, number: u64) -> Order {
    spec.orders.get(number).copied().unwrap_or_default()
}
