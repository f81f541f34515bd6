//! A read-through cache.

use faultline_sim::{Span, Time};

use crate::language::settings::SettingValues;

/// The entries of a cache.
#[derive(Clone, Debug)]
pub struct Cache {
    /// How long an entry is served.
    pub ttl: Span,
    /// When each key was stored, in microseconds. The initial entries were stored before the run, at negative times.
    stored_at: Vec<Option<i64>>,
    /// Age of the entry that was served by the latest hit.
    pub last_hit_age: Span,
}

impl Cache {
    /// Returns an empty cache, or a full cache if `is_full` is true. The entries of a full cache expire at times that
    /// are spread evenly over the `ttl`.
    pub fn new(values: &SettingValues, is_full: bool) -> Cache {
        let (keys, ttl) = (values.count("keys"), values.span("ttl"));
        let stored_at =
            (0..keys).map(|key| is_full.then(|| -((ttl.us() * key / keys) as i64))).collect();
        Cache { ttl, stored_at, last_hit_age: Span::ZERO }
    }

    /// Applies changed settings. Changing the number of keys empties the cache.
    pub fn configure(&mut self, values: &SettingValues) {
        self.ttl = values.span("ttl");
        if values.count("keys") != self.stored_at.len() as u64 {
            *self = Cache::new(values, false);
        }
    }

    /// Returns the cache key to which a requested item maps.
    pub fn key(&self, item: u32) -> usize {
        item as usize % self.stored_at.len()
    }

    /// Returns the age of a key's entry, even if the entry has expired.
    pub fn age(&self, key: usize, now: Time) -> Option<Span> {
        self.stored_at[key].map(|stored_at| Span((now.0 as i64 - stored_at) as u64))
    }

    /// Stores an item.
    pub fn store(&mut self, item: u32, now: Time) {
        let key = self.key(item);
        self.stored_at[key] = Some(now.0 as i64);
    }

    /// Removes all entries.
    pub fn flush(&mut self) {
        self.stored_at.fill(None);
    }

    /// Returns the number of fresh entries, and the number of keys.
    pub fn occupancy(&self, now: Time) -> (usize, usize) {
        let is_fresh = |key: &usize| self.age(*key, now).is_some_and(|age| age < self.ttl);
        ((0..self.stored_at.len()).filter(is_fresh).count(), self.stored_at.len())
    }
}
