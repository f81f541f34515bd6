//! Sorting and maps for short lists. The standard ones add several kilobytes to the page for each type that uses them.

use std::ops::Index;

/// Sorts by insertion. Items with equal keys keep their order.
pub fn sort_by_key<T, K: PartialOrd>(items: &mut [T], key: impl Fn(&T) -> K) {
    for next in 1..items.len() {
        let own = key(&items[next]);
        let place = items[..next].partition_point(|other| key(other) <= own);
        (place..next).rev().for_each(|at| items.swap(at, at + 1));
    }
}

/// A map that keeps its entries in a sorted list.
#[derive(Clone, Debug)]
pub struct SortedMap<K, V>(Vec<(K, V)>);

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        SortedMap(Vec::new())
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    fn find(&self, key: &K) -> Result<usize, usize> {
        self.0.binary_search_by(|(other, _)| other.cmp(key))
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        self.find(key).ok().map(|index| &self.0[index].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.find(key).ok().map(|index| &mut self.0[index].1)
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.find(key).is_ok()
    }

    pub fn insert(&mut self, key: K, value: V) {
        match self.find(&key) {
            Ok(index) => self.0[index].1 = value,
            Err(index) => self.0.insert(index, (key, value)),
        }
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        self.find(key).ok().map(|index| self.0.remove(index).1)
    }

    /// Iterates over the entries in the order of their keys.
    pub fn iter(&self) -> std::slice::Iter<'_, (K, V)> {
        self.0.iter()
    }
}

impl<K: Ord, V> Index<&K> for SortedMap<K, V> {
    type Output = V;

    fn index(&self, key: &K) -> &V {
        self.get(key).expect("the key is in the map")
    }
}

#[cfg(test)]
proptest::proptest! {
    #![proptest_config(proptest::test_runner::Config {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        failure_persistence: None,
        ..Default::default()
    })]

    #[test]
    fn both_agree_with_the_standard_library(pairs in proptest::collection::vec((0..8_u8, 0..50_u8), 0..30)) {
        let (mut own, mut standard) = (pairs.clone(), pairs.clone());
        sort_by_key(&mut own, |it| it.0);
        standard.sort_by_key(|it| it.0);
        assert_eq!(own, standard);
        let (mut own, mut standard) = (SortedMap::default(), std::collections::BTreeMap::new());
        for (key, value) in pairs {
            if value < 10 {
                assert_eq!(own.remove(&key), standard.remove(&key));
            } else {
                own.insert(key, value);
                standard.insert(key, value);
            }
        }
        assert!(own.iter().copied().eq(standard));
    }
}
