//! Pairs of labs that can be compared side by side. All results of a comparison are measured by running both labs.

use crate::Lab;

/// The part of a [`Pair`] that the catalogue lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PairName {
    /// Identifier in links: `bully-raft`.
    pub id: &'static str,
    /// The ids of the two labs.
    pub labs: [&'static str; 2],
}

/// Two labs that solve the same problem. The first one declares the pair as [`Lab::pair`].
pub struct Pair {
    /// The pair's id and its labs.
    pub name: PairName,
    /// One-sentence description of the comparison.
    pub summary: &'static str,
    /// Prepared scenarios. The first is the default.
    pub stories: &'static [PairScenario],
    /// The course's comparison table, with the measures that test each row. Empty if the course has none.
    pub table: &'static [Aspect],
    /// Citation for the table.
    pub source: &'static str,
}

/// A fault scenario that runs in both labs.
pub struct PairScenario {
    /// Identifier in links: `minority-cut`.
    pub id: &'static str,
    /// Display title.
    pub title: &'static str,
    /// One or two sentences on what the scenario demonstrates.
    pub shows: &'static str,
    /// The default seed for both labs.
    pub seed: u64,
    /// The script without its setup line. A line that is invalid in one of the labs is skipped in that lab.
    pub script: &'static str,
}

/// One row of the course's comparison table, and the measures that test it.
pub struct Aspect {
    /// The row's heading, such as "Recovery Time".
    pub name: &'static str,
    /// The course's assessment of each lab in this respect, such as "Fast".
    pub words: [&'static str; 2],
    /// The measures for this row. Empty if it cannot be measured.
    pub measures: &'static [AspectTest],
    /// Explanation shown when the measurements contradict the course's assessment.
    pub reason: &'static str,
}

/// Something that can be measured on runs of both labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AspectTest {
    /// Protocol complexity: the number of distinct rules fired and message kinds sent, over all runs of the table.
    Machinery,
    /// How many of five nodes can crash, one after another, while the rest still agree.
    CrashesBorne,
    /// The number of partitions that end with two leaders, out of the ten partitions that isolate two of five nodes.
    LeadersInCuts,
    /// The number of partitions that lose an acknowledged write, out of the ten partitions that isolate two of five
    /// nodes.
    WritesLost,
    /// The number of messages between the leader's crash and the next agreement.
    Messages {
        /// The cluster size.
        nodes: u8,
    },
    /// The time between the leader's crash and the next agreement.
    Recovery {
        /// Whether both labs use the same timeouts instead of their defaults.
        alike: bool,
    },
}

impl Pair {
    /// Returns the pair with this id and its two labs, if both are among `labs`.
    pub fn find(id: &str, labs: &[&'static Lab]) -> Option<(&'static Pair, [&'static Lab; 2])> {
        let pair = labs.iter().find_map(|lab| lab.pair.filter(|it| it.name.id == id))?;
        let [first, second] =
            pair.name.labs.map(|id| labs.iter().copied().find(|lab| lab.id == id));
        Some((pair, [first?, second?]))
    }

    /// Returns the scenario with this id.
    pub fn story(&self, id: &str) -> Option<&'static PairScenario> {
        self.stories.iter().find(|story| story.id == id)
    }
}

impl PartialEq for Pair {
    fn eq(&self, other: &Pair) -> bool {
        self.name == other.name
    }
}
