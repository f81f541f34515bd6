//! The bank at the end of the request path. With idempotency keys, it charges each purchase only once.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::path::{Job, Key, Outcome, PathCx, Step, Validity};
use faultline_sim::Time;

use super::rules::Rule;
use super::shop::{CallPurpose, RequestState, Shop, fire};

/// Number of purchases retained. A real bank would keep their keys for days.
const MAX_KEYS: usize = 4_096;

#[derive(Clone, Debug, Default)]
pub struct Bank {
    /// For each retained purchase, the time of its first charge and the keys it was charged under.
    charged: BTreeMap<Key, (Time, Vec<Key>)>,
    purchase_order: VecDeque<Key>,
    /// Total number of charges. `duplicate_charges` counts those that repeat an earlier charge.
    pub charges: u64,
    pub duplicate_charges: u64,
}

/// Offset that turns a purchase's key into a second key. It cannot collide, because keys end with the client's number
/// and there is only one client.
const OTHER_KEY_OFFSET: u64 = 50;

impl Bank {
    /// Returns a different key for the same purchase, as a buggy caller would create.
    pub fn other_key(key: Key) -> Key {
        Key(key.0 + OTHER_KEY_OFFSET)
    }

    /// Returns the purchase that a key belongs to. A real bank could not know this; the lab uses it to detect
    /// duplicates.
    fn purchase_of(key: Key) -> Key {
        if key.0 % 100 > OTHER_KEY_OFFSET { Key(key.0 - OTHER_KEY_OFFSET) } else { key }
    }

    pub fn charge(&mut self, job: &Job<RequestState>, cx: PathCx<Shop>) -> Step<CallPurpose> {
        let key = job.key;
        if job.nature == Validity::Invalid {
            return Step::Answer(Outcome::Invalid);
        }
        let now = cx.now();
        let (since, keys) =
            self.charged.entry(Bank::purchase_of(key)).or_insert_with(|| (now, Vec::new()));
        let (since, first) = (*since, keys.is_empty());
        if keys.contains(&key) && !cx.config().is_printed() {
            fire(cx, Rule::KnowCharge, || format!("{key} was charged at {since}"));
            return Step::Answer(Outcome::Ok);
        }
        let rule = if cx.config().is_printed() && !first {
            Rule::PrintedChargeAgain
        } else {
            Rule::Charge
        };
        fire(cx, rule, || match first {
            true => format!("{key} was not charged before"),
            false => format!("the purchase of {key} was first charged at {since}"),
        });
        self.charges += 1;
        self.duplicate_charges += u64::from(!first);
        if !keys.contains(&key) {
            keys.push(key);
        }
        if first {
            self.remember(Bank::purchase_of(key));
        }
        Step::Answer(Outcome::Ok)
    }

    fn remember(&mut self, purchase: Key) {
        self.purchase_order.push_back(purchase);
        if self.purchase_order.len() > MAX_KEYS
            && let Some(oldest) = self.purchase_order.pop_front()
        {
            self.charged.remove(&oldest);
        }
    }
}
