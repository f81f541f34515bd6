//! The database at the end of the request path. With idempotency keys, it executes each request only once.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::path::{Job, Key, Outcome, PathCx, Step};
use faultline_sim::Time;

use super::retrier::{CallTicket, Retrier, RetryState, fire, is_invalid};
use super::rules::Rule;
use super::variants::Flaw;

/// Number of idempotency keys retained. A real database would keep each key for as long as retries can arrive.
const MAX_KEYS: usize = 4_096;

#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Number of executions for each retained key.
    executions: BTreeMap<Key, u32>,
    key_order: VecDeque<Key>,
    /// Number of duplicate executions.
    pub duplicates: u64,
    /// Time of the last write to the row, used to detect conflicts.
    last_write_at: Option<Time>,
    /// Whether the next request fails with a TimeoutError.
    pub next_request_times_out: bool,
}

impl Store {
    /// Completes a request and returns its outcome.
    pub fn finish(&mut self, job: &Job<RetryState>, cx: PathCx<Retrier>) -> Step<CallTicket> {
        let key = job.key;
        if std::mem::take(&mut self.next_request_times_out) {
            fire(cx, Rule::RaiseTimeout, || format!("the database itself timed out on {key}"));
            return Step::Answer(Outcome::Expired);
        }
        if is_invalid(job) {
            return Step::Answer(Outcome::Invalid);
        }
        if self.executions.contains_key(&key) {
            if cx.config().keys && !cx.config().has(Flaw::ForgetsKeys) {
                fire(cx, Rule::KnowKey, || format!("{key} was already executed"));
                return Step::Answer(Outcome::Ok);
            }
            self.duplicates += 1;
            fire(cx, Rule::DoTwice, || {
                format!("{key} was already executed, but its key is ignored")
            });
        } else if cx.config().is_optimistic() && self.last_write_at.is_some_and(|at| at >= job.came)
        {
            fire(cx, Rule::LoseRace, || format!("the row was written after {key} arrived"));
            return Step::Answer(Outcome::Conflict);
        } else {
            fire(cx, Rule::DoIt, || format!("{key} is new"));
        }
        self.last_write_at = Some(cx.now());
        self.remember(key);
        Step::Answer(Outcome::Ok)
    }

    fn remember(&mut self, key: Key) {
        let times = self.executions.entry(key).or_insert(0);
        *times += 1;
        if *times > 1 {
            return;
        }
        self.key_order.push_back(key);
        if self.key_order.len() > MAX_KEYS
            && let Some(oldest) = self.key_order.pop_front()
        {
            self.executions.remove(&oldest);
        }
    }
}
