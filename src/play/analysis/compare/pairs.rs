//! Pairs of labs that solve the same problem and can be compared side by side, declared as plain data.
//!
//! The results of a comparison are measured by running both labs; see [`compare`](super).

use faultline_kit::{Lab, catalogue};
use faultline_sim::msg;

/// All pairs.
pub static PAIRS: &[&Pair] = &[&BULLY_RAFT, &SAGA_COMMIT];

/// Two labs that solve the same problem.
pub struct Pair {
    /// Identifier in links: `bully-raft`.
    pub id: &'static str,
    /// The ids of the two labs.
    pub labs: [&'static str; 2],
    /// One-sentence description of the comparison.
    pub summary: &'static str,
    /// For each lab, the invariants that forbid losing an acknowledged write, or `None` if the lab has no writes.
    pub writes: [Option<&'static [&'static str]>; 2],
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
    /// Finds the pair's two labs in `labs`. Returns `None` if either is missing.
    pub fn both(&self, labs: &[&'static Lab]) -> Option<[&'static Lab; 2]> {
        let find = |id: &str| labs.iter().copied().find(|lab| lab.id == id);
        Some([find(self.labs[0])?, find(self.labs[1])?])
    }

    /// Returns the scenario with this id.
    pub fn story(&self, id: &str) -> Option<&'static PairScenario> {
        self.stories.iter().find(|story| story.id == id)
    }
}

impl PartialEq for Pair {
    fn eq(&self, other: &Pair) -> bool {
        self.id == other.id
    }
}

/// Returns the pairs whose labs are both in the catalogue.
pub fn available_pairs() -> impl Iterator<Item = &'static Pair> {
    let is_listed = |id: &&str| catalogue::listing().iter().any(|lab| lab.id == *id);
    PAIRS.iter().copied().filter(move |pair| pair.labs.iter().all(is_listed))
}

/// Returns the pair with this id.
pub fn find_pair(id: &str) -> Option<&'static Pair> {
    PAIRS.iter().copied().find(|pair| pair.id == id)
}

static BULLY_RAFT: Pair = Pair {
    id: "bully-raft",
    labs: ["bully", "raft"],
    summary: msg!("The same faults, two leader elections, side by side."),
    writes: [
        None,
        Some(&["linearizable", "leader-completeness", "state-machine-safety", "applied-stays"]),
    ],
    stories: &[
        PairScenario {
            id: "leader-crash",
            title: msg!("The leader crashes"),
            shows: msg!(
                "Both elect a new leader soon. Which one is faster depends on the timeouts, not \
                    on the algorithm."
            ),
            seed: 5,
            script: "2s crash n5\n5s stop\n",
        },
        PairScenario {
            id: "minority-cut",
            title: msg!("Two of five are cut off"),
            shows: msg!(
                "In Bully the two elect a second leader. In Raft two of five are not a \
                    majority, so they elect none."
            ),
            seed: 5,
            script: "2s partition n1 n2 | n3 n4 n5\n5s heal all\n8s stop\n",
        },
        PairScenario {
            id: "leader-cut-off",
            title: msg!("The leader is cut off with one other node"),
            shows: msg!(
                "Both end up with two leaders. In Raft the old one can commit nothing, and it \
                    steps down when the network heals."
            ),
            seed: 5,
            script: "2s partition n1 n2 n3 | n4 n5\n5s heal all\n8s stop\n",
        },
        PairScenario {
            id: "flapping-top-node",
            title: msg!("The highest node keeps restarting"),
            shows: msg!(
                "Bully makes n5 the leader again after each restart. Raft keeps the leader it \
                    has."
            ),
            seed: 5,
            script: "2s crash n5\n4s restart n5\n6s crash n5\n8s restart n5\n10s crash n5\n12s \
                     restart n5\n14s stop\n",
        },
        PairScenario {
            id: "one-way-cut",
            title: msg!("A one-way cut"),
            shows: msg!(
                "n1 cannot hear the leader, but the leader hears n1. In both algorithms one \
                    election follows another."
            ),
            seed: 5,
            script: "2s cut n5 n1\n5s heal all\n8s stop\n",
        },
        PairScenario {
            id: "majority-gone",
            title: msg!("Three of five crash"),
            shows: msg!(
                "Bully continues with the remaining nodes. Raft has no majority, so nothing can \
                    be committed, and clients wait instead of getting wrong answers."
            ),
            seed: 5,
            script: "2s crash n5\n4s crash n4\n6s crash n3\n9s restart n3\n12s stop\n",
        },
    ],
    table: &[
        Aspect {
            name: msg!("Complexity"),
            words: [msg!("Simple"), msg!("Moderate")],
            measures: &[AspectTest::Machinery],
            reason: "",
        },
        Aspect {
            name: msg!("Fault Tolerance"),
            words: [msg!("Basic"), msg!("Strong")],
            measures: &[AspectTest::CrashesBorne],
            reason: "",
        },
        Aspect {
            name: msg!("Consistency"),
            words: [msg!("Eventual"), msg!("Strong")],
            measures: &[AspectTest::LeadersInCuts, AspectTest::WritesLost],
            reason: "",
        },
        Aspect {
            name: msg!("Network Messages"),
            words: [msg!("High during election"), msg!("Moderate")],
            measures: &[
                AspectTest::Messages { nodes: 3 },
                AspectTest::Messages { nodes: 5 },
                AspectTest::Messages { nodes: 7 },
                AspectTest::Messages { nodes: 9 },
            ],
            reason: "",
        },
        Aspect {
            name: msg!("Use Cases"),
            words: [msg!("Simple coordination"), msg!("Critical consensus")],
            measures: &[],
            reason: "",
        },
        Aspect {
            name: msg!("Recovery Time"),
            words: [msg!("Fast"), msg!("Moderate")],
            measures: &[
                AspectTest::Recovery { alike: false },
                AspectTest::Recovery { alike: true },
            ],
            reason: msg!(
                "A node in Bully waits for the answer of every higher node before it leads, and the crashed leader \
                     never answers. A candidate in Raft leads as soon as it has a majority of the votes. Shorter \
                     timeouts make both faster."
            ),
        },
    ],
    source: msg!("the course, “Comparison: Bully vs Raft”"),
};

static SAGA_COMMIT: Pair = Pair {
    id: "saga-commit",
    labs: ["saga", "commit"],
    summary: msg!("The same transfer and the same faults, with and without locks."),
    writes: [None, None],
    stories: &[
        PairScenario {
            id: "service-crash",
            title: msg!("The transfer service crashes"),
            shows: msg!(
                "In the saga, $30 is in neither account for 7 s. Two-phase commit keeps all \
                    $150, but locks both customers out."
            ),
            seed: 1,
            script: "3450ms crash o1\n10s restart o1\n12s stop\n",
        },
        PairScenario {
            id: "bank-refuses",
            title: msg!("Ben's bank refuses"),
            shows: msg!(
                "The saga takes Anna's money and refunds it. Two-phase commit asks first, so \
                    her balance never changes."
            ),
            seed: 1,
            script: "2s fault s3 refuse\n6s stop\n",
        },
    ],
    table: &[],
    source: "",
};
