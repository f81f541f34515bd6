//! Converts from released types, and keeps the released items that Faultline no longer uses.

use std::borrow::Cow;

use faultline_sim::{Protocol, World};

use crate::LabelKey;
use crate::jobs::JobView;

/// Reads a key of [`Lab::labels`](crate::Lab::labels). `Lab` cannot gain a field for each table.
pub(crate) fn label_key(key: &str) -> LabelKey<'_> {
    match key.split_once('=') {
        Some(("node", id)) => LabelKey::Node(id),
        Some(("metric", name)) => LabelKey::Metric(name),
        Some(("done", keyword)) => LabelKey::Done(keyword),
        Some((param, word)) => LabelKey::Choice(param, word),
        None => LabelKey::Action(key),
    }
}

impl crate::detection::pairs::Pairs {
    /// Returns the text of [`current_error`](Self::current_error).
    pub fn first_error<P: Protocol>(&self, world: &World<P>) -> Option<String> {
        Some(self.current_error(world)?.to_string())
    }
}

impl crate::jobs::JobMonitor {
    /// Returns the text of [`current_error`](Self::current_error).
    pub fn error<P: JobView>(&self, world: &World<P>) -> Option<Cow<'static, str>> {
        Some(self.current_error(world)?.to_string().into())
    }
}

#[deprecated(note = "use `slice::sort_by_key` and `BTreeMap`")]
#[doc(hidden)]
#[allow(deprecated)]
pub mod sorted {
    use std::cmp::Ordering;
    use std::ops::Index;

    pub fn sort_by_key<T, K: PartialOrd>(items: &mut [T], key: impl Fn(&T) -> K) {
        items.sort_by(|a, b| key(a).partial_cmp(&key(b)).unwrap_or(Ordering::Equal));
    }

    /// A map that keeps its entries in a sorted list, because `iter` returns the iterator of a slice.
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
}
