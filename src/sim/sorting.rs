//! A stable sort that adds little code.
//!
//! The standard library compiles 3 kB of WebAssembly for each type and key that it sorts, which every visit downloads.

use std::cmp::Ordering;

/// Sorting for short lists on the page, where the size of the code matters more than its speed.
pub trait SharedSort<T> {
    /// Has the same result as [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let mut order = sorted_indexes(self.len(), &|a, b| key(&self[a]).cmp(&key(&self[b])));
        for place in 0..order.len() {
            // An item that was in an earlier place has been swapped to where that place's item came from.
            while order[place] < place {
                order[place] = order[order[place]];
            }
            self.swap(place, order[place]);
        }
    }
}

#[inline(never)]
fn sorted_indexes(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..count).collect();
    indexes.sort_by(|a, b| compare(*a, *b));
    indexes
}

#[cfg(test)]
mod tests {
    use super::SharedSort;
    use crate::rng::{Purpose, Rng};

    #[test]
    fn the_result_is_that_of_the_standard_stable_sort() {
        for length in 0..60 {
            let mut rng = Rng::new(length, Purpose::Outside(0), 0);
            let mut items: Vec<_> = (0..length).map(|index| (rng.below(8), index)).collect();
            let mut expected = items.clone();

            items.shared_sort_by_key(|it| it.0);
            expected.sort_by_key(|it| it.0);
            assert_eq!(items, expected);
        }
    }
}
