//! The only source of randomness in a world.
//!
//! Each purpose has its own stream, indexed by a counter: the `n`th message on a link gets the same draws regardless of
//! the traffic on other links. Two variants of a protocol, or two forks of a run, can therefore be compared under the
//! same random conditions. The generator is the portable xoshiro256++ (Blackman and Vigna 2019), seeded by mixing the
//! world's seed with the purpose.

use std::ops::Range;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng as _, RngExt as _, SeedableRng as _};

use super::id::{NodeId, Ppm};
use super::time::Span;

/// Identifies a random stream. Streams with different purposes are independent.
#[derive(Clone, Copy, Debug)]
pub enum Purpose {
    /// Loss, duplication, corruption and latency of the messages on one directed link.
    Link(NodeId, NodeId),
    /// A node's timer delays and random choices.
    Node(NodeId),
    /// The requests that a node receives from its users.
    Users(NodeId),
    /// A consumer outside the world, such as the fault search.
    Outside(u64),
}

/// The generator for one position in one stream. It is cheap to create, so a world stores only counters.
pub struct Rng(Xoshiro256PlusPlus);

impl Rng {
    /// Creates the generator for position `position` in the stream that `seed` and `purpose` identify.
    #[inline(always)]
    pub fn new(seed: u64, purpose: Purpose, position: u64) -> Rng {
        let stream = match purpose {
            // The key of a named node has 48 bits, so two such keys do not fit side by side.
            Purpose::Link(from, to) if from.is_named() || to.is_named() => {
                mix(from.rng_key()) ^ to.rng_key()
            }
            Purpose::Link(from, to) => (1 << 48) | (from.rng_key() << 16) | to.rng_key(),
            Purpose::Node(node) => (2 << 48) | node.rng_key(),
            Purpose::Users(node) => (4 << 48) | node.rng_key(),
            Purpose::Outside(what) => (3 << 48) ^ what,
        };

        let mixed = mix(mix(mix(seed) ^ stream) ^ position);
        Rng(Xoshiro256PlusPlus::seed_from_u64(mixed))
    }

    /// Draws uniformly from `range`. Returns `range.start` if the range is empty.
    #[inline(always)]
    pub fn span(&mut self, range: &Range<Span>) -> Span {
        if range.end <= range.start {
            return range.start;
        }
        Span(self.0.random_range(range.start.0..range.end.0))
    }

    /// Draws uniformly from `0..n`. Returns 0 if `n` is 0.
    pub fn below(&mut self, n: u64) -> u64 {
        if n == 0 { 0 } else { self.0.random_range(0..n) }
    }

    /// Returns true with the given probability. Always consumes exactly one draw.
    #[inline(always)]
    pub fn chance(&mut self, share: Ppm) -> bool {
        let bits = self.0.next_u64() >> 11;
        // Scaling the top 53 bits to a million is exact and portable. Test for zero first: most probabilities are
        // zero, and WebAssembly has no wide multiplication.
        share != Ppm::NEVER && (((u128::from(bits) * 1_000_000) >> 53) as u32) < share.0
    }

    /// Draws uniformly from the open interval (0, 1).
    pub fn unit(&mut self) -> f64 {
        ((self.0.next_u64() >> 11) as f64 + 0.5) / (1u64 << 53) as f64
    }

    /// Draws from the standard normal distribution (Box and Muller 1958). Uses `libm`, because logarithms and cosines
    /// differ between platforms.
    pub fn normal(&mut self) -> f64 {
        let u = self.unit();
        let v = self.unit();
        (-2.0 * libm::log(u)).sqrt() * libm::cos(std::f64::consts::TAU * v)
    }
}

/// The finalizer of SplitMix64 (Steele, Lea and Flood 2014): a bijection in which every input bit affects every output
/// bit.
#[inline(always)]
pub fn mix(x: u64) -> u64 {
    let z = x.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_value_is_determined_by_stream_and_position() {
        let link = Purpose::Link(NodeId::server(1), NodeId::server(2));
        let draw = |purpose, position| Rng::new(7, purpose, position).below(u64::MAX);
        assert_eq!(draw(link, 3), draw(link, 3));
        assert_ne!(draw(link, 3), draw(link, 4));
        let back = Purpose::Link(NodeId::server(2), NodeId::server(1));
        assert_ne!(draw(link, 3), draw(back, 3));
    }

    #[test]
    fn every_link_between_named_nodes_has_its_own_stream() {
        let replicas = |name| (1..=8).map(move |number| format!("{name}{number}"));
        let names = ["web", "db", "cache", "lb"].into_iter().flat_map(replicas);
        let nodes: Vec<NodeId> =
            names.map(|name| NodeId::named(&name).expect("the name is valid")).collect();
        let links = nodes.iter().flat_map(|from| nodes.iter().map(|to| Purpose::Link(*from, *to)));
        let first_draws: std::collections::BTreeSet<u64> =
            links.map(|link| Rng::new(7, link, 0).below(u64::MAX)).collect();
        assert_eq!(first_draws.len(), nodes.len() * nodes.len());
    }

    #[test]
    fn the_generator_output_is_pinned() {
        // This value is pinned: changing the generator would change the run behind every shared URL.
        let mut rng = Rng::new(42, Purpose::Node(NodeId::server(1)), 0);
        assert_eq!(rng.below(1_000_000), 103_231);
    }

    #[test]
    fn chance_returns_true_with_the_given_probability() {
        let hits = (0..100_000)
            .filter(|&position| Rng::new(1, Purpose::Outside(0), position).chance(Ppm::percent(20)))
            .count();
        assert!((19_500..20_500).contains(&hits), "{hits}");
        let mut rng = Rng::new(1, Purpose::Outside(1), 0);
        assert!((0..1000).all(|_| rng.chance(Ppm::ALWAYS) && !rng.chance(Ppm::NEVER)));
    }
}
