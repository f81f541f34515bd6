//! The database at the end of the request path. With idempotency keys, it executes each request only once.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::path::{Job, Key, Outcome, PathCx, Step};
use faultline_kit::{fire, seeded_bug};
use faultline_sim::Time;

use super::retrier::{CallContext, Retrier, RetryState, is_invalid_request};
use super::rules::reasons;
use super::variants::Flaw;

/// Number of idempotency keys retained. A real database would keep each key for as long as retries can arrive.
const MAX_IDEMPOTENCY_KEYS: usize = 4_096;

#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Number of executions for each retained key.
    executions: BTreeMap<Key, u32>,
    pub keys_in_insertion_order: VecDeque<Key>,
    /// Number of duplicate executions.
    pub duplicate_executions: u64,
    /// Time of the last write to the row, used to detect conflicts.
    last_write_at: Option<Time>,
    /// Whether the next request fails with a TimeoutError.
    pub next_request_times_out: bool,
}

impl Store {
    /// Completes a request and returns its outcome.
    pub fn execute_request(
        &mut self,
        job: &Job<RetryState>,
        cx: PathCx<Retrier>,
    ) -> Step<CallContext> {
        let key = job.key;
        if std::mem::take(&mut self.next_request_times_out) {
            fire!(cx, RaiseTimeout::Raised, key);
            return Step::Answer(Outcome::Expired);
        }
        if is_invalid_request(job) {
            return Step::Answer(Outcome::Invalid);
        }

        if self.executions.contains_key(&key) {
            let deduplicates = cx.config().keys;
            seeded_bug!(cx.config(), Flaw::ForgetsKeys, deduplicates = false);
            if deduplicates {
                fire!(cx, KnowKey, key);
                return Step::Answer(Outcome::Ok);
            }
            self.duplicate_executions += 1;
            fire!(cx, DoTwice, key);
        } else if cx.config().uses_optimistic_concurrency()
            && self.last_write_at.is_some_and(|at| at >= job.came)
        {
            fire!(cx, LoseRace, key);
            return Step::Answer(Outcome::Conflict);
        } else {
            fire!(cx, DoIt, key);
        }

        self.last_write_at = Some(cx.now());
        self.record_execution(key);
        Step::Answer(Outcome::Ok)
    }

    fn record_execution(&mut self, key: Key) {
        let times = self.executions.entry(key).or_insert(0);
        *times += 1;
        if *times > 1 {
            return;
        }

        self.keys_in_insertion_order.push_back(key);
        if self.keys_in_insertion_order.len() > MAX_IDEMPOTENCY_KEYS
            && let Some(oldest) = self.keys_in_insertion_order.pop_front()
        {
            self.executions.remove(&oldest);
        }
    }
}
