//! A lab's entry in the catalogue, and its topics.

use faultline_sim::msg;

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
    /// For each name in [`BREAKS`], whether that topic is among the lab's [topics](Lab::topics).
    pub breaks: [bool; BREAKS.len()],
    /// See [`Lab::ring_only`].
    pub ring_only: bool,
}

/// A class of faults that a lab is about. Each lab's tests check that the topics that the lab
/// declares match what happens in its runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabTopic {
    /// At least one of the lab's scenarios crashes a node.
    Crashes,
    /// At least one of the lab's scenarios cuts a link or partitions the network.
    Partitions,
    /// The load, a parameter in `requests/s`, can be raised during a run.
    Overload,
}

/// The name of each [`LabTopic`], in the enum's order.
pub const BREAKS: [&str; 3] = [msg!("node crash"), msg!("network partition"), msg!("overload")];

impl Lab {
    /// Returns the lab's entry in the catalogue.
    pub const fn listing(&self) -> Listing {
        let Lab { id, title, section, summary, tagline, thumbnail, topics, ring_only, .. } = *self;
        let mut breaks = [false; BREAKS.len()];
        let mut index = 0;
        while index < topics.len() {
            breaks[topics[index] as usize] = true;
            index += 1;
        }
        let scenarios = self.scenarios.len();
        Listing { id, title, section, summary, tagline, thumbnail, scenarios, breaks, ring_only }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listing_marks_the_declared_topics() {
        let lab = Lab { topics: &[LabTopic::Overload, LabTopic::Crashes], ..Lab::EMPTY };
        assert_eq!(lab.listing().breaks, [true, false, true]);
        assert_eq!(Lab::EMPTY.listing().breaks, [false; 3]);
    }
}
