//! An ordered map for keys that are inserted in increasing order, such as the ids of requests in progress.
//!
//! Thousands of entries come and go per simulated second, mostly first in, first out. The keys are therefore kept
//! sorted in a ring buffer, while the values stay in place in a slab.

use std::collections::VecDeque;

use slab::Slab;

/// A map whose keys must be inserted in increasing order. It iterates from the oldest entry to the newest.
#[derive(Clone, Debug)]
pub struct SequenceMap<K, V> {
    /// The sorted keys, each with the slab index of its value.
    keys: VecDeque<(K, usize)>,
    entries: Slab<V>,
}

impl<K, V> Default for SequenceMap<K, V> {
    fn default() -> SequenceMap<K, V> {
        SequenceMap { keys: VecDeque::new(), entries: Slab::new() }
    }
}

impl<K: Ord + Copy, V> SequenceMap<K, V> {
    /// Adds an entry. Panics unless its key is greater than all keys in the map.
    pub fn push(&mut self, key: K, value: V) {
        assert!(self.keys.back().is_none_or(|(last, _)| *last < key), "keys must increase");
        self.keys.push_back((key, self.entries.insert(value)));
    }

    /// Removes the entry with this key, and returns its value.
    pub fn remove(&mut self, key: K) -> Option<V> {
        let (_, slot) = self.keys.remove(self.position_of(key)?)?;
        Some(self.entries.remove(slot))
    }

    /// Returns the value for this key, if any.
    pub fn get(&self, key: K) -> Option<&V> {
        self.entries.get(self.keys[self.position_of(key)?].1)
    }

    /// Returns the value for this key mutably, if any.
    pub fn get_mut(&mut self, key: K) -> Option<&mut V> {
        self.entries.get_mut(self.keys[self.position_of(key)?].1)
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.keys.len()
    }

    /// Returns whether there are no entries.
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// Iterates over the keys in increasing order.
    pub fn numbers(&self) -> impl Iterator<Item = K> {
        self.keys.iter().map(|(key, _)| *key)
    }

    /// Iterates over the entries, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (K, &V)> + Clone {
        self.keys.iter().map(|(key, slot)| (*key, &self.entries[*slot]))
    }

    /// Iterates over the values, oldest first.
    pub fn values(&self) -> impl Iterator<Item = &V> + Clone {
        self.iter().map(|(_, value)| value)
    }

    fn position_of(&self, key: K) -> Option<usize> {
        self.keys.binary_search_by_key(&key, |(other, _)| *other).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removal_preserves_the_keys_and_order_of_other_entries() {
        let mut entries = SequenceMap::default();
        for key in 1..=6 {
            entries.push(key, key * 10);
        }
        assert_eq!(
            (entries.remove(3), entries.remove(3), entries.remove(1)),
            (Some(30), None, Some(10))
        );

        entries.push(7, 70);
        *entries.get_mut(5).unwrap() += 1;
        assert_eq!((entries.get(5), entries.get(1), entries.len()), (Some(&51), None, 5));
        assert_eq!(entries.numbers().collect::<Vec<_>>(), [2, 4, 5, 6, 7]);
        assert_eq!(entries.values().copied().collect::<Vec<_>>(), [20, 40, 51, 60, 70]);
    }

    #[test]
    #[should_panic(expected = "keys must increase")]
    fn pushing_a_duplicate_key_panics() {
        let mut entries = SequenceMap::default();
        entries.push(2, ());
        entries.push(2, ());
    }
}
