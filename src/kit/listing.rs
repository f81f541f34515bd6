//! A lab's entry in the catalogue.

use crate::Lab;

/// A lab's entry in the catalogue, which is available without loading the lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listing {
    /// See [`Lab::id`].
    pub id: &'static str,
    /// See [`Lab::title`].
    pub title: &'static str,
    /// See [`Lab::section`].
    pub section: &'static str,
    /// See [`Lab::summary`].
    pub summary: &'static str,
    /// See [`Lab::tagline`].
    pub tagline: &'static str,
    /// See [`Lab::thumbnail`].
    pub thumbnail: &'static str,
    /// Number of scenarios.
    pub scenarios: usize,
    /// See [`Lab::ring_only`].
    pub ring_only: bool,
    /// See [`Lab::pair`].
    pub pair: Option<crate::pair::PairName>,
}

impl Lab {
    /// Returns the lab's entry in the catalogue.
    pub const fn listing(&self) -> Listing {
        let Lab { id, title, section, summary, tagline, thumbnail, ring_only, .. } = *self;
        let scenarios = self.scenarios.len();
        let pair = match self.pair {
            Some(pair) => Some(pair.name),
            None => None,
        };
        Listing { id, title, section, summary, tagline, thumbnail, scenarios, ring_only, pair }
    }
}
