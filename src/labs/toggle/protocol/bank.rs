//! The bank at the end of the request path. With idempotency keys, it charges each purchase only once.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::fire;
use faultline_kit::path::{Job, Key, Outcome, PathCx, Step, Validity};
use faultline_sim::Time;

use super::rules::reasons;
use super::shop::{CallPurpose, RequestState, Shop};

/// Number of purchases retained. A real bank would keep their keys for days.
const MAX_RETAINED_PURCHASES: usize = 4_096;

#[derive(Clone, Debug, Default)]
pub struct Bank {
    /// For each retained purchase, the time of its first charge and the idempotency keys under which it was charged.
    charged_purchases: BTreeMap<Key, (Time, Vec<Key>)>,
    purchase_order: VecDeque<Key>,
    /// Total number of charges, including duplicates.
    pub charge_count: u64,
    pub duplicate_charges: u64,
}

/// Offset that is added to a purchase's key to get a second key for the same purchase. The result cannot collide with
/// another purchase's key, because the last two digits of a key are the client's number, and there is only one client.
const ALTERNATE_KEY_OFFSET: u64 = 50;

impl Bank {
    /// Returns a different key for the same purchase, to model a buggy caller that does not reuse the purchase's key.
    pub fn alternate_key(key: Key) -> Key {
        Key(key.0 + ALTERNATE_KEY_OFFSET)
    }

    /// Returns the purchase that a key belongs to. A real bank could not know that two keys belong to the same
    /// purchase. The lab uses this mapping to detect duplicate charges.
    fn purchase_of(key: Key) -> Key {
        if key.0 % 100 > ALTERNATE_KEY_OFFSET { Key(key.0 - ALTERNATE_KEY_OFFSET) } else { key }
    }

    pub fn charge(&mut self, job: &Job<RequestState>, cx: PathCx<Shop>) -> Step<CallPurpose> {
        let key = job.key;
        if job.nature == Validity::Invalid {
            return Step::Answer(Outcome::Invalid);
        }

        let now = cx.now();
        let (charged_at, keys) = self
            .charged_purchases
            .entry(Bank::purchase_of(key))
            .or_insert_with(|| (now, Vec::new()));
        let charged_at = *charged_at;
        let first = keys.is_empty();

        if keys.contains(&key) && !cx.config().is_printed() {
            fire!(cx, KnowCharge, key, charged_at);
            return Step::Answer(Outcome::Ok);
        }

        if first {
            fire!(cx, Charge, key);
        } else if cx.config().is_printed() {
            fire!(cx, PrintedChargeAgain, key, charged_at);
        } else {
            fire!(cx, Charge::Again, key, charged_at);
        }

        self.charge_count += 1;
        self.duplicate_charges += u64::from(!first);
        if !keys.contains(&key) {
            keys.push(key);
        }

        if first {
            self.retain_purchase(Bank::purchase_of(key));
        }
        Step::Answer(Outcome::Ok)
    }

    fn retain_purchase(&mut self, purchase: Key) {
        self.purchase_order.push_back(purchase);
        if self.purchase_order.len() > MAX_RETAINED_PURCHASES
            && let Some(oldest) = self.purchase_order.pop_front()
        {
            self.charged_purchases.remove(&oldest);
        }
    }
}
