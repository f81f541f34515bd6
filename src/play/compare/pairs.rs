//! Labs that solve the same problem, to be seen beside each other: plain data, as a lab's own table is.
//!
//! What is said of them is measured on runs of both; see [`compare`](super).

use faultline_kit::{Lab, catalogue};

/// Every pair, in the order of the catalogue.
pub static PAIRS: &[&Pair] = &[&BULLY_RAFT];

/// Two labs that solve one problem.
pub struct Pair {
    /// Its name in links: `bully-raft`.
    pub id: &'static str,
    /// The ids of the two.
    pub labs: [&'static str; 2],
    /// What there is to see, in one sentence.
    pub summary: &'static str,
    /// For each of the two: the invariants that forbid the loss of an acknowledged write; `None` if
    /// nobody writes there.
    pub writes: [Option<&'static [&'static str]>; 2],
    pub stories: &'static [Story],
    /// The course's own comparison, with what can be measured of it.
    pub table: &'static [Aspect],
    /// Where that table stands.
    pub source: &'static str,
}

/// One fault script for both.
pub struct Story {
    /// Its name in links: `minority-cut`.
    pub id: &'static str,
    pub title: &'static str,
    /// What there is to see, in one or two sentences.
    pub shows: &'static str,
    pub seed: u64,
    /// The script without its first line. A lab leaves out the lines that make no sense in it.
    pub script: &'static str,
}

/// One line of a comparison in words, and the measurements that speak to it.
pub struct Aspect {
    pub name: &'static str,
    /// The words of the source for each of the two.
    pub words: [&'static str; 2],
    /// Empty if it cannot be measured.
    pub measures: &'static [Measure],
    /// Why the runs can contradict the words: told where they do.
    pub reason: &'static str,
}

/// Something that can be measured on runs of both labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// How many rules fire and how many kinds of messages there are, in all runs of the table.
    Machinery,
    /// How many of five nodes can crash, one after the other, until the rest no longer agree.
    CrashesBorne,
    /// In how many of the ten ways to cut two of five nodes off there are two leaders in the end.
    LeadersInCuts,
    /// In how many of those cuts an acknowledged write was lost.
    WritesLost,
    /// Messages from the leader's crash to the next agreement, in a cluster of so many nodes.
    Messages { nodes: u8 },
    /// Time from the leader's crash to the next agreement; `alike` if both have the same timeouts.
    Recovery { alike: bool },
}

impl Pair {
    /// The two, if they are among these.
    pub fn both(&self, labs: &[&'static Lab]) -> Option<[&'static Lab; 2]> {
        let find = |id: &str| labs.iter().copied().find(|lab| lab.id == id);
        Some([find(self.labs[0])?, find(self.labs[1])?])
    }

    pub fn story(&self, id: &str) -> Option<&'static Story> {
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

/// The pair of this name.
pub fn find_pair(id: &str) -> Option<&'static Pair> {
    PAIRS.iter().copied().find(|pair| pair.id == id)
}

static BULLY_RAFT: Pair = Pair {
    id: "bully-raft",
    labs: ["bully", "raft"],
    summary: "The same faults, two leader elections, side by side.",
    writes: [
        None,
        Some(&["linearizable", "leader-completeness", "state-machine-safety", "applied-stays"]),
    ],
    stories: &[
        Story {
            id: "leader-crash",
            title: "The leader crashes",
            shows: "Both elect a new leader soon. Which one is faster depends on the timeouts, not \
                    on the algorithm.",
            seed: 5,
            script: "2s crash n5\n5s stop\n",
        },
        Story {
            id: "minority-cut",
            title: "Two of five are cut off",
            shows: "In Bully the two elect a second leader. In Raft two of five are not a \
                    majority, so they elect none.",
            seed: 5,
            script: "2s partition n1 n2 | n3 n4 n5\n5s heal all\n8s stop\n",
        },
        Story {
            id: "leader-cut-off",
            title: "The leader is cut off with one other node",
            shows: "Both end up with two leaders. In Raft the old one can commit nothing, and it \
                    steps down when the network heals.",
            seed: 5,
            script: "2s partition n1 n2 n3 | n4 n5\n5s heal all\n8s stop\n",
        },
        Story {
            id: "flapping-top-node",
            title: "The highest node keeps restarting",
            shows: "Bully makes n5 the leader again after each restart. Raft keeps the leader it \
                    has.",
            seed: 5,
            script: "2s crash n5\n4s restart n5\n6s crash n5\n8s restart n5\n10s crash n5\n12s \
                     restart n5\n14s stop\n",
        },
        Story {
            id: "one-way-cut",
            title: "A one-way cut",
            shows: "n1 cannot hear the leader, but the leader hears n1. In both algorithms one \
                    election follows another.",
            seed: 5,
            script: "2s cut n5 n1\n5s heal all\n8s stop\n",
        },
        Story {
            id: "majority-gone",
            title: "Three of five crash",
            shows: "Bully continues with the remaining nodes. Raft has no majority, so nothing can \
                    be committed, and clients wait instead of getting wrong answers.",
            seed: 5,
            script: "2s crash n5\n4s crash n4\n6s crash n3\n9s restart n3\n12s stop\n",
        },
    ],
    table: &[
        Aspect {
            name: "Complexity",
            words: ["Simple", "Moderate"],
            measures: &[Measure::Machinery],
            reason: "",
        },
        Aspect {
            name: "Fault Tolerance",
            words: ["Basic", "Strong"],
            measures: &[Measure::CrashesBorne],
            reason: "",
        },
        Aspect {
            name: "Consistency",
            words: ["Eventual", "Strong"],
            measures: &[Measure::LeadersInCuts, Measure::WritesLost],
            reason: "",
        },
        Aspect {
            name: "Network Messages",
            words: ["High during election", "Moderate"],
            measures: &[
                Measure::Messages { nodes: 3 },
                Measure::Messages { nodes: 5 },
                Measure::Messages { nodes: 7 },
                Measure::Messages { nodes: 9 },
            ],
            reason: "",
        },
        Aspect {
            name: "Use Cases",
            words: ["Simple coordination", "Critical consensus"],
            measures: &[],
            reason: "",
        },
        Aspect {
            name: "Recovery Time",
            words: ["Fast", "Moderate"],
            measures: &[Measure::Recovery { alike: false }, Measure::Recovery { alike: true }],
            reason: "A node in Bully waits for the answer of every higher node before it leads, and the crashed leader \
                     never answers. A candidate in Raft leads as soon as it has a majority of the votes. Shorter \
                     timeouts make both faster.",
        },
    ],
    source: "the course, “Comparison: Bully vs Raft”",
};
