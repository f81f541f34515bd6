//! A vector whose clones share their common prefix.
//!
//! A snapshot copies the whole history of a run, and a run of 100,000 steps has hundreds of snapshots. Items are
//! therefore stored in reference-counted chunks. Clones share the chunks, and appending copies only the last chunk.

use std::ops::{Index, Range};
use std::rc::Rc;

/// Number of items per chunk. All chunks except the last are full.
const CHUNK_LEN: usize = 128;

/// A vector that is cheap to clone, because clones share their chunks.
#[derive(Clone, Debug, PartialEq)]
pub struct SharedVec<T> {
    chunks: Vec<Rc<Vec<T>>>,
    len: usize,
}

impl<T: Clone> SharedVec<T> {
    /// Returns the number of items.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether there are no items.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the item at this index, or `None` if it is out of bounds.
    pub fn get(&self, index: usize) -> Option<&T> {
        self.chunks.get(index / CHUNK_LEN)?.get(index % CHUNK_LEN)
    }

    /// Returns the last item, if any.
    pub fn last(&self) -> Option<&T> {
        self.chunks.last()?.last()
    }

    /// Iterates over the items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        self.range(0..self.len)
    }

    /// Iterates over the items in an index range. The iterator panics at an index that is out of bounds.
    pub fn range(
        &self,
        indices: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        indices.map(|index| &self[index])
    }

    /// Returns the index of the first item for which `is_before` is false. As in [`slice::partition_point`], all items
    /// for which it is true must come first.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let mut start = 0;
        let mut end = self.len;
        while start < end {
            let middle = start + (end - start) / 2;
            if is_before(&self[middle]) { start = middle + 1 } else { end = middle }
        }
        start
    }

    /// Appends an item.
    pub fn push(&mut self, item: T) {
        match self.chunks.last_mut() {
            Some(last) if last.len() < CHUNK_LEN => Rc::make_mut(last).push(item),
            Some(_) | None => self.chunks.push(Rc::new(vec![item])),
        }
        self.len += 1;
    }

    /// Inserts an item and shifts the later items. Shifting copies those items, so the index should be near the end.
    pub fn insert(&mut self, index: usize, item: T) {
        let after: Vec<T> = self.range(index..self.len).cloned().collect();
        self.truncate(index);
        self.push(item);
        for item in after {
            self.push(item);
        }
    }

    /// Removes the last item, if any.
    pub fn pop(&mut self) {
        self.truncate(self.len.saturating_sub(1));
    }

    /// Shortens the vector to at most `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }

        self.chunks.truncate(len.div_ceil(CHUNK_LEN));
        self.len = len;
        if let Some(last) = self.chunks.last_mut()
            && !len.is_multiple_of(CHUNK_LEN)
        {
            Rc::make_mut(last).truncate(len % CHUNK_LEN);
        }
    }
}

impl<T> Default for SharedVec<T> {
    fn default() -> SharedVec<T> {
        SharedVec { chunks: Vec::new(), len: 0 }
    }
}

impl<T: Clone> Index<usize> for SharedVec<T> {
    type Output = T;
    fn index(&self, index: usize) -> &T {
        &self.chunks[index / CHUNK_LEN][index % CHUNK_LEN]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::{Purpose, Rng};

    fn to_vec(list: &SharedVec<u64>) -> Vec<u64> {
        list.iter().copied().collect()
    }

    #[test]
    fn shared_vec_matches_std_vec_and_clones_are_independent() {
        let mut lists = vec![(SharedVec::default(), Vec::new())];
        for index in 0..3_000 {
            let mut rng = Rng::new(5, Purpose::Outside(0), index);
            let count = lists.len();
            let which = rng.below(count as u64) as usize;
            let (list, plain) = &mut lists[which];
            match rng.below(20) {
                0 => {
                    let len = plain.len() - plain.len().min(rng.below(300) as usize);
                    list.truncate(len);
                    plain.truncate(len);
                }
                1 => {
                    let at = plain.len() - plain.len().min(rng.below(200) as usize);
                    list.insert(at, index);
                    plain.insert(at, index);
                }
                2 => {
                    list.pop();
                    plain.pop();
                }
                3 if count < 8 => {
                    let copy = (list.clone(), plain.clone());
                    lists.push(copy);
                }
                _ => {
                    for item in 0..rng.below(20) {
                        list.push(item);
                        plain.push(item);
                    }
                }
            }

            let (list, plain) = &lists[which];
            assert_eq!((list.len(), list.last()), (plain.len(), plain.last()));
        }

        assert!(lists.iter().any(|(list, _)| list.len() > 3 * CHUNK_LEN));
        for (list, plain) in &lists {
            assert_eq!(&to_vec(list), plain);
            assert_eq!(list.get(plain.len()), None);
        }
    }

    #[test]
    fn clone_shares_full_chunks_with_the_original() {
        let mut list = SharedVec::default();
        (0..3 * CHUNK_LEN as u64 + 1).for_each(|item| list.push(item));
        let mut copy = list.clone();
        copy.push(0);
        let shared = |at: usize| Rc::ptr_eq(&list.chunks[at], &copy.chunks[at]);
        assert!(shared(0) && shared(1) && shared(2) && !shared(3));
        assert_eq!(list.len() + 1, copy.len());
    }

    #[test]
    fn partition_point_is_the_first_index_that_fails_the_predicate() {
        let mut list = SharedVec::default();
        (0..500_u64).for_each(|item| list.push(item / 2));
        assert_eq!(list.partition_point(|item| *item < 100), 200);
        assert_eq!(list.partition_point(|_| true), 500);
        assert_eq!(list.partition_point(|_| false), 0);
    }
}
