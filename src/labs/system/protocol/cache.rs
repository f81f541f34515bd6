//! A read-through cache.

use std::collections::BTreeMap;

use faultline_kit::fire;
use faultline_sim::tracing::{SpanKind, SpanOutcome};
use faultline_sim::{Span, StepIndex, Time, phrase};

use super::caller::FinishedCall;
use super::language::settings::SettingValues;
use super::rules::reasons;
use super::variants::Flaw;
use super::{BaseState, CONNECTIONS_MAX, Context, Outcome, Request};

/// The entries of a cache.
#[derive(Clone, Debug)]
pub struct Cache {
    /// How long an entry is served.
    pub ttl: Span,
    /// When each key was stored, in microseconds. The initial entries were stored before the run, at negative times.
    stored_at: Vec<Option<i64>>,
    /// Age of the entry that was served by the latest hit.
    pub last_hit_age: Span,
    merges_misses: bool,
    /// The step of the latest flush, until a call times out.
    flushed_in: Option<StepIndex>,
    /// How many more keys must be stored until the cache is half full after a flush.
    keys_to_refill: usize,
    /// The misses that wait for the call of an earlier miss.
    pub merged: MergedMisses,
}

/// The calls in progress that later misses of the same key may wait for.
#[derive(Clone, Debug, Default)]
pub struct MergedMisses {
    /// The number of waiting requests.
    pub count: usize,
    call_by_key: BTreeMap<usize, u64>,
    /// The key and the waiting requests of each call.
    by_call: BTreeMap<u64, (usize, Vec<Request>)>,
}

impl Cache {
    /// Returns an empty cache, or a full cache if `is_full` is true. The entries of a full cache expire at times that
    /// are spread evenly over the `ttl`.
    pub fn new(values: &SettingValues, is_full: bool) -> Cache {
        let keys = values.count("keys");
        let ttl = values.span("ttl");
        let stored_at =
            (0..keys).map(|key| is_full.then(|| -((ttl.us() * key / keys) as i64))).collect();

        let merges_misses = values.has_keyword("misses", "merged");
        Cache {
            ttl,
            stored_at,
            last_hit_age: Span::ZERO,
            merges_misses,
            flushed_in: None,
            keys_to_refill: 0,
            merged: MergedMisses::default(),
        }
    }

    /// Applies changed settings. Changing the number of keys empties the cache.
    pub fn configure(&mut self, values: &SettingValues) {
        self.ttl = values.span("ttl");
        self.merges_misses = values.has_keyword("misses", "merged");
        if values.count("keys") != self.stored_at.len() as u64 {
            self.stored_at = Cache::new(values, false).stored_at;
            self.keys_to_refill = 0;
            self.merged.call_by_key = BTreeMap::default();
        }
    }

    /// Answers a request from memory, lets it wait for a call for the same key, or makes a call.
    pub fn on_request(&mut self, request: Request, base: &mut BaseState, cx: &mut Context<'_>) {
        let key = self.key(request.item);
        let keeps_all = cx.config().flaw == Some(Flaw::ServesExpired);
        let merged = &self.merged;
        let call = if merged.count < CONNECTIONS_MAX {
            merged.call_by_key.get(&key).copied()
        } else {
            None
        };

        if let Some(age) = self.age(key, cx.now()).filter(|age| *age < self.ttl || keeps_all) {
            self.last_hit_age = age;
            base.meter.record(cx.now(), |counts| counts.hits += 1);
            fire!(cx, Hit, key, age);
            base.answer_as(request, Outcome::Good, SpanOutcome::CacheHit, cx);
        } else if let Some((_, waiting)) = call.and_then(|call| self.merged.by_call.get_mut(&call))
        {
            fire!(cx, MergeMiss, key);
            base.caller.tracer.begin_phase(SpanKind::Waiting, &request);
            base.caller.tracer.need(request.origin, base.caller.routes[0].callee);
            waiting.push(request);
            self.merged.count += 1;
        } else {
            fire!(cx, Miss, key);
            if let Some(call) = base.forward(request, cx)
                && self.merges_misses
            {
                self.merged.call_by_key.insert(key, call);
                self.merged.by_call.insert(call, (key, Vec::new()));
            }
        }
    }

    /// Stores a good answer, and passes any answer on to the requests that have waited for it.
    pub fn on_call_finished(
        &mut self,
        call: FinishedCall,
        base: &mut BaseState,
        cx: &mut Context<'_>,
    ) {
        if call.outcome == Outcome::Good {
            let key = self.key(call.request.item);
            if self.stored_at[key].replace(cx.now().0 as i64).is_none() {
                self.keys_to_refill = self.keys_to_refill.saturating_sub(1);
            }
        } else if call.outcome == Outcome::TimedOut
            && let Some(flush) = self.flushed_in.take()
        {
            // The misses explain the timeout only if the callee has answered some, and the cache is still cold.
            let (fresh, keys) = self.occupancy(cx.now());
            if (1..keys / 2).contains(&fresh) {
                let by = cx.me();
                let suspect_id = base.caller.routes[0].callee;
                cx.detect_fault(Some(flush), phrase!("{by} times out waiting for {suspect_id}"));
            }
        }

        base.relay(call.request, call.outcome, cx);
        let Some((key, waiting)) = self.merged.by_call.remove(&call.call_id) else { return };

        if self.merged.call_by_key.get(&key) == Some(&call.call_id) {
            self.merged.call_by_key.remove(&key);
        }
        self.merged.count -= waiting.len();
        for request in waiting {
            base.caller.tracer.end(request.phase(SpanKind::Waiting), SpanOutcome::Done);
            base.relay(request, call.outcome, cx);
        }
    }

    /// Returns the cache key to which a requested item maps.
    fn key(&self, item: u32) -> usize {
        item as usize % self.stored_at.len()
    }

    /// Returns the age of a key's entry, even if the entry has expired.
    fn age(&self, key: usize, now: Time) -> Option<Span> {
        self.stored_at[key].map(|stored_at| Span((now.0 as i64 - stored_at) as u64))
    }

    /// Removes all entries.
    pub fn flush(&mut self, step: StepIndex) {
        self.flushed_in = Some(step);
        self.stored_at.fill(None);
        self.keys_to_refill = self.stored_at.len().div_ceil(2);
    }

    /// Returns whether most keys have been missing since a flush.
    pub fn is_cold(&self) -> bool {
        self.keys_to_refill > 0
    }

    /// Returns the number of fresh entries, and the number of keys.
    pub fn occupancy(&self, now: Time) -> (usize, usize) {
        let is_fresh = |key: &usize| self.age(*key, now).is_some_and(|age| age < self.ttl);
        ((0..self.stored_at.len()).filter(is_fresh).count(), self.stored_at.len())
    }
}
