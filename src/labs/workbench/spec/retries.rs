//! Checks how a retry program spaces its attempts, using the times at which the failing payment service sees them.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_sim::{Span, Time, tr};

use crate::protocol::node::PAYMENT_SERVICE;

/// Number of retried orders that are needed to judge random pauses.
pub const ORDERS_MIN: usize = 6;
/// Number of recent orders that are remembered.
pub const ORDERS_MAX: usize = 64;

/// The pauses between the failed attempts at each recent order.
#[derive(Clone, Default)]
pub struct RetryPauses(Rc<BTreeMap<u64, Attempts>>);

#[derive(Clone, Copy)]
struct Attempts {
    latest_at: Time,
    /// The first and the latest pause, once the order has been retried.
    pauses: Option<(Span, Span)>,
}

impl RetryPauses {
    /// Records that the service has answered an attempt at `order` with an error.
    pub fn record_failure(&mut self, order: u64, now: Time) {
        let orders = Rc::make_mut(&mut self.0);
        let pauses = orders.get(&order).map(|earlier| {
            let pause = now.since(earlier.latest_at);
            (earlier.pauses.map_or(pause, |(first, _)| first), pause)
        });
        orders.insert(order, Attempts { latest_at: now, pauses });
        if orders.len() > ORDERS_MAX {
            orders.pop_first();
        }
    }

    /// Describes what is wrong with the pauses. Returns `None` if they grow and vary, or if there are too few to judge.
    pub fn describe_flaw(&self) -> Option<String> {
        let pauses: Vec<(Span, Span)> = self.0.values().filter_map(|it| it.pauses).collect();
        let count = pauses.len();
        if count < ORDERS_MIN {
            return None;
        }

        let mean_ms = |pick: fn(&(Span, Span)) -> Span| {
            pauses.iter().map(|it| pick(it).us()).sum::<u64>() / count as u64 / 1_000
        };
        let first = mean_ms(|it| it.0);

        let last = mean_ms(|it| it.1);
        if last <= first + first / 10 {
            return Some(tr!(
                "the pauses do not grow: on average, an order's first retry reaches {PAYMENT_SERVICE} after a pause of {first} ms, and its last retry after {last} ms"
            ));
        }

        // Orders that are still being retried have reached different pauses of the same schedule.
        let schedules: BTreeSet<_> =
            pauses.iter().map(|(first, last)| (rounded_ms(*first), rounded_ms(*last))).collect();
        (schedules.len() <= count / 2).then(|| {
            tr!("the pauses have no jitter: the retries of {count} orders reached {PAYMENT_SERVICE} on the same schedule")
        })
    }
}

/// Rounds away the microseconds by which equal sleeps can differ.
pub fn rounded_ms(span: Span) -> u64 {
    (span.us() + 500) / 1_000
}
