//! Things by rising numbers: what is in hand, oldest first.
//!
//! Thousands come and go in a simulated second, and who comes first mostly goes first. So the numbers stand in
//! a ring, in order, and the things lie where there is room, and stay there.

use std::collections::VecDeque;

use slab::Slab;

#[derive(Clone, Debug)]
pub struct Numbered<K, V> {
    /// Each with the place of its thing.
    numbers: VecDeque<(K, usize)>,
    things: Slab<V>,
}

impl<K, V> Default for Numbered<K, V> {
    fn default() -> Numbered<K, V> {
        Numbered { numbers: VecDeque::new(), things: Slab::new() }
    }
}

impl<K: Ord + Copy, V> Numbered<K, V> {
    /// Adds a thing. Panics if its number is not above all that are here.
    pub fn push(&mut self, number: K, thing: V) {
        assert!(self.numbers.back().is_none_or(|(last, _)| *last < number), "numbers rise");
        self.numbers.push_back((number, self.things.insert(thing)));
    }

    pub fn remove(&mut self, number: K) -> Option<V> {
        let (_, place) = self.numbers.remove(self.find(number)?)?;
        Some(self.things.remove(place))
    }

    pub fn get(&self, number: K) -> Option<&V> {
        self.things.get(self.numbers[self.find(number)?].1)
    }

    pub fn get_mut(&mut self, number: K) -> Option<&mut V> {
        self.things.get_mut(self.numbers[self.find(number)?].1)
    }

    pub fn len(&self) -> usize {
        self.numbers.len()
    }

    pub fn is_empty(&self) -> bool {
        self.numbers.is_empty()
    }

    pub fn numbers(&self) -> impl Iterator<Item = K> {
        self.numbers.iter().map(|(number, _)| *number)
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (K, &V)> + Clone {
        self.numbers.iter().map(|(number, place)| (*number, &self.things[*place]))
    }

    pub fn values(&self) -> impl Iterator<Item = &V> + Clone {
        self.iter().map(|(_, thing)| thing)
    }

    fn find(&self, number: K) -> Option<usize> {
        self.numbers.binary_search_by_key(&number, |(other, _)| *other).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_stays_keeps_its_number_and_its_turn() {
        let mut things = Numbered::default();
        (1..=6).for_each(|number| things.push(number, number * 10));
        assert_eq!(
            (things.remove(3), things.remove(3), things.remove(1)),
            (Some(30), None, Some(10))
        );
        things.push(7, 70);
        *things.get_mut(5).unwrap() += 1;
        assert_eq!((things.get(5), things.get(1), things.len()), (Some(&51), None, 5));
        assert_eq!(things.numbers().collect::<Vec<_>>(), [2, 4, 5, 6, 7]);
        assert_eq!(things.values().copied().collect::<Vec<_>>(), [20, 40, 51, 60, 70]);
    }

    #[test]
    #[should_panic(expected = "numbers rise")]
    fn a_number_is_given_once() {
        let mut things = Numbered::default();
        things.push(2, ());
        things.push(2, ());
    }
}
