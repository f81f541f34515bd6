//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, NodeId, RequestLog, Span, Spec, World, claim};

use crate::protocol::config::Ordering;
use crate::protocol::message::{Letter, QUEUE, SHOP, WAREHOUSE, WORKERS};
use crate::protocol::node::Node;
use crate::spec::orders::{DEADLINE, ORDERS_SHOWN, Order, Orders, Status};
use crate::spec::state::disk;
use crate::spec::{QueueSpec, is_path_blocked, is_up, stranded_order};

pub fn claims(spec: &QueueSpec, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    let orders = &spec.orders;
    let now = world.now();
    let queue = &disk(world, QUEUE).queue;
    let mut claims = Vec::new();

    let has_failed = requests.service().failed;
    if !has_failed
        && requests.damage().is_none()
        && spec.current_error(world).is_none()
        && !spec.has_missed_good_order
        && queue.dead.is_empty()
        && queue.next_poison.is_none()
    {
        claims.push(if skips_numbers(orders) { claim!(numbers_skipped) } else { claim!(flowing) });
    }

    if let Some(order) = orders.latest(&|it| it.status == Status::DeadLetter) {
        claims.push(if !order.is_recent(now) {
            claim!(dead_letter_waits, order = order.number)
        } else if queue.poison_fault(order.number).is_some()
            && world.ledger().faults().filter(|it| it.present).count() > 1
        {
            claim!(poison_set_aside, order = order.number)
        } else {
            claim!(set_aside, order = order.number)
        });
    }

    if !is_up(world, SHOP) {
        claims.push(claim!(shop_stopped));
    }

    let overdue = || orders.all.iter().filter(|it| it.has_waited(DEADLINE, now));
    let is_overdue = has_failed && overdue().next().is_some();
    if is_overdue {
        claims.push(claim!(overdue, count = overdue().count()));
    }

    let stranded = if !is_overdue { stranded_order(orders, world) } else { None };
    if can_take_over(world) {
        claims.extend(stranded.map(|(order, worker)| claim!(stranded, order, worker)));
    }

    let has_backlog =
        orders.all.iter().any(|it| !it.is_poison && it.has_waited(world.config().visibility, now));
    let patience = if is_overdue { DEADLINE } else { Span::from_secs(1) };
    let mut delayed = orders.all.iter().filter(|it| it.has_waited(patience, now)).peekable();
    if can_take_over(world) || delayed.peek().is_some() && delayed.all(|it| it.is_poison) {
        // A poison order does no harm until it is delivered to a running worker.
        let is_stranded = |order| stranded.is_some_and(|it| it.0 == order);
        let is_tried_poison =
            |it: Letter| it.is_poison && it.deliveries > u64::from(is_stranded(it.order));
        if let Some(index) = queue.entries.iter().position(|it| is_tried_poison(it.letter)) {
            let order = queue.entries[index].letter.order;
            let blocks = index == 0 && world.config().ordering == Ordering::Strict;
            if blocks {
                claims.push(claim!(blocked, order));
            } else if overdue().all(|it| it.is_poison) && (is_overdue || !has_backlog) {
                claims.push(claim!(poison, order));
            }
        }
    }

    if has_failed && !is_overdue && can_take_over(world) {
        let late = orders.latest(&|it| it.status == Status::Late && it.is_recent(now));
        claims.extend(late.map(|it| claim!(late, order = it.number)));
    }

    // A rescue is news only until the next fault, and not beside a poison order.
    let last_fault = world.ledger().faults().map(|it| it.introduced().time).max();
    let is_news = |it: &Order| {
        !has_failed
            && !has_backlog
            && is_up(world, SHOP)
            && can_take_over(world)
            && !queue.entries.iter().any(|it| it.letter.is_poison)
            && it.is_recent(now)
            && Some(it.changed_at) > last_fault
            && (it.is_deduplicated
                || it
                    .delivery
                    .is_some_and(|(it, _, at)| it.deliveries == 2 && Some(at) > last_fault))
    };

    claims.extend(orders.latest(&|it| is_news(it) && rescue(it).is_some()).and_then(rescue));
    claims.extend(orders.latest(&|it| it.is_recent(now) && it.status.is_damage()).map(damage));
    claims
}

pub fn skips_numbers(orders: &Orders) -> bool {
    orders.all.windows(2).rev().take(ORDERS_SHOWN - 1).any(|it| it[0].number + 1 < it[1].number)
}

/// Returns whether some worker can complete orders. Otherwise, the fate of a single order is not the news.
fn can_take_over(world: &World<Node>) -> bool {
    !is_path_blocked(world) && WORKERS.iter().any(|it| is_connected(world, *it))
}

/// Returns whether a worker exchanges messages with the queue and the warehouse.
fn is_connected(world: &World<Node>, worker: NodeId) -> bool {
    [QUEUE, WAREHOUSE].into_iter().all(|it| world.reaches(worker, it) && world.reaches(it, worker))
}

fn rescue(it: &Order) -> Option<Claim> {
    match it.redelivery {
        _ if it.status != Status::Shipped => None,
        _ if it.is_deduplicated => Some(claim!(deduplicated, order = it.number)),
        Some(again) if again.from != again.to && it.packers[0] == Some(again.to) => {
            Some(claim!(taken_over, order = it.number, first = again.from, second = again.to))
        }
        _ => None,
    }
}

fn damage(it: &Order) -> Claim {
    let order = it.number;
    let slow = it.redelivery.filter(|again| {
        again.was_slow
            && again.from != again.to
            && [again.from, again.to].iter().all(|worker| it.packers.contains(&Some(*worker)))
    });

    match (it.parcels, it.forgotten_by, slow) {
        (0, Some(SHOP), _) => claim!(lost_by_shop, order),
        (0, Some(worker), _) => claim!(lost_by_worker, order, worker),
        (0, None, _) => claim!(lost, order),
        (1, ..) => claim!(unordered, order),
        (2, _, Some(again)) => claim!(slow_not_dead, order, worker = again.from),
        (parcels, ..) => claim!(duplicated, order, parcels),
    }
}
