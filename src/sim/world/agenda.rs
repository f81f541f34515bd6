//! A priority queue that is fast for the few dozen events of a typical world.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::queue::Event;

/// Maximum length of the sorted list. Inserting into a longer list would be slower than using the heap.
const MAX_SORTED_EVENTS: usize = 48;

/// Events, earliest first.
#[derive(Clone, Debug, Default)]
pub struct Agenda {
    /// The earliest events, sorted in reverse so that the next one can be popped from the end. This list is empty only
    /// if the heap is empty too.
    sorted: Vec<Event>,
    /// The remaining events. None is earlier than any event in `sorted`.
    overflow_heap: BinaryHeap<Reverse<Event>>,
}

impl Agenda {
    #[inline(always)]
    pub fn peek(&self) -> Option<Event> {
        self.sorted.last().copied()
    }

    #[inline(always)]
    pub fn pop(&mut self) -> Option<Event> {
        let first = self.sorted.pop();
        if self.sorted.is_empty() {
            self.refill_from_heap();
        }
        first
    }

    pub fn push(&mut self, event: Event) {
        if self.overflow_heap.peek().is_some_and(|Reverse(first)| *first <= event) {
            return self.overflow_heap.push(Reverse(event));
        }

        self.sorted.push(event);
        // Shift the earlier events towards the end, until the gap is where the new event belongs.
        let mut slots = self.sorted.iter_mut().rev();
        let mut gap = slots.next().expect("an event was just pushed");
        for slot in slots {
            if slot.time >= event.time && (slot.time > event.time || slot.seq > event.seq) {
                break;
            }
            *gap = *slot;
            gap = slot;
        }

        *gap = event;
        if self.sorted.len() > MAX_SORTED_EVENTS {
            self.spill_to_heap();
        }
    }

    /// Moves the later half of the sorted list to the heap.
    #[cold]
    fn spill_to_heap(&mut self) {
        self.overflow_heap.extend(self.sorted.drain(..MAX_SORTED_EVENTS / 2).map(Reverse));
    }

    /// Refills the sorted list, which must be empty, with the heap's earliest events, up to half of the list's maximum
    /// length.
    #[cold]
    fn refill_from_heap(&mut self) {
        let earliest = std::iter::from_fn(|| self.overflow_heap.pop()).take(MAX_SORTED_EVENTS / 2);
        self.sorted.extend(earliest.map(|Reverse(event)| event));
        self.sorted.reverse();
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::option::weighted;
    use proptest::prelude::{ProptestConfig, proptest};
    use proptest::test_runner::RngSeed;

    use super::super::queue::EventKind;
    use super::*;
    use crate::time::Time;

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        /// In `operations`, `Some(time)` pushes an event at that time, and `None` pops an event.
        #[test]
        fn agenda_pops_events_in_binary_heap_order(operations in vec(weighted(0.7, 0..60_u64), 0..400)) {
            let mut agenda = Agenda::default();
            let mut heap = BinaryHeap::new();
            let drain = std::iter::repeat_n(None, operations.len());
            for (seq, operation) in (0..).zip(operations.into_iter().chain(drain)) {
                match operation {
                    Some(time) => {
                        let event = Event { time: Time(time), seq, kind: EventKind::Start(0) };
                        agenda.push(event);
                        heap.push(Reverse(event));
                    }
                    None => assert_eq!(agenda.pop(), heap.pop().map(|Reverse(event)| event)),
                }
                assert_eq!(agenda.peek(), heap.peek().map(|Reverse(event)| *event));
            }
        }
    }
}
