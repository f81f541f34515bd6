//! The seeded order of generated exercises.

use faultline_sim::rng::Rng;

pub fn shuffled<T>(items: impl IntoIterator<Item = T>, rng: &mut Rng) -> Vec<T> {
    let mut items: Vec<_> = items.into_iter().collect();
    (1..items.len()).for_each(|index| items.swap(index, rng.below(index as u64 + 1) as usize));
    items
}
