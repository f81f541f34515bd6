//! The ways through the course, and the rule for *Next*.

use faultline_kit::Listing;
use faultline_sim::msg;

use super::item::{CHAPTERS, Item};
use super::{Record, sections};

/// A sequence of labs for one purpose.
#[derive(Debug, PartialEq, Eq)]
pub struct Path {
    /// Its name in addresses, which no lab has.
    pub id: &'static str,
    /// The path's name.
    pub title: &'static str,
    /// One sentence about what it covers.
    pub summary: &'static str,
    /// The title and the ids of the labs of each group, in order. An empty list means all sections.
    outline: &'static [(&'static str, &'static [&'static str])],
}

/// Consecutive labs of a path that share a heading.
#[derive(Debug)]
pub struct Group {
    /// The heading in English.
    pub title: &'static str,
    /// The labs, in order.
    pub labs: Vec<&'static Listing>,
}

/// The paths that the front page offers.
pub static PATHS: [Path; 4] = [
    Path {
        id: "first-hour",
        title: msg!("A first hour"),
        summary: msg!("See how a fault becomes a failure, and what stops it."),
        outline: &[
            (msg!("Faults and failures"), &["progression"]),
            (msg!("Leaders"), &["bully", "raft"]),
            (msg!("Overload"), &["breaker", "retry", "shed"]),
            (msg!("Detection"), &["detectors"]),
        ],
    },
    Path {
        id: "university",
        title: msg!("A university course"),
        summary: msg!("Time, consistency, failure detection and consensus."),
        outline: &[
            (msg!("Messages and time"), &["request", "clocks", "checkpoint"]),
            (msg!("Detection"), &["heartbeat", "swim"]),
            (msg!("Replicated data"), &["replication", "conflicts", "shards"]),
            (msg!("Leaders and consensus"), &["bully", "paxos", "raft"]),
            (msg!("Transactions"), &["commit", "saga"]),
            (msg!("Byzantine faults"), &["generals", "pbft"]),
        ],
    },
    Path {
        id: "reliability",
        title: msg!("Reliability engineering"),
        summary: msg!("Releases, overload, isolation and recovery in production."),
        outline: &[
            (msg!("Faults and failures"), &["progression", "prevention"]),
            (msg!("Spare servers and safe retries"), &["redundancy", "health", "request"]),
            (msg!("Overload"), &["retry", "breaker", "bulkhead", "shed", "toggle"]),
            (msg!("Containment and recovery"), &["queue", "shards", "supervisor", "system"]),
        ],
    },
    Path {
        id: "all",
        title: msg!("All labs"),
        summary: msg!("The whole course, section by section."),
        outline: &[],
    },
];

impl Path {
    /// Returns the path through all labs.
    pub fn all() -> &'static Path {
        &PATHS[3]
    }

    /// Returns the path with this id.
    pub fn find(id: &str) -> Option<&'static Path> {
        PATHS.iter().find(|it| it.id == id)
    }

    /// Returns the groups, with those of their labs that are in the catalogue.
    pub fn groups(&self) -> Vec<Group> {
        if self.outline.is_empty() {
            let group = |labs: &'static [Listing]| Group {
                title: labs[0].section,
                labs: labs.iter().collect(),
            };
            return sections().map(group).collect();
        }

        let groups = self.outline.iter().map(|(title, ids)| Group {
            title,
            labs: ids.iter().filter_map(|id| Item::Story(id).lab()).collect(),
        });
        groups.filter(|group| !group.labs.is_empty()).collect()
    }

    /// Returns those of the path's labs that are in the catalogue.
    pub fn labs(&self) -> Vec<&'static Listing> {
        self.groups().into_iter().flat_map(|group| group.labs).collect()
    }

    /// Returns the required items, in order.
    pub fn steps(&self) -> Vec<Item> {
        self.items().into_iter().filter(|it| it.is_required()).collect()
    }

    /// Returns the expected duration of the required items, in minutes.
    pub fn minutes(&self) -> u64 {
        self.steps().into_iter().filter_map(Item::minutes).sum()
    }

    /// Returns what the path offers with a group's labs, but does not require.
    pub fn optional_items(&self, group: &Group) -> Vec<Item> {
        let mut is_in_group = false;
        let mut items = self.items();
        items.retain(|item| {
            // A chapter belongs to the lab that it follows.
            if let Some(lab) = item.lab() {
                is_in_group = group.labs.iter().any(|it| it.id == lab.id);
            }
            is_in_group && !item.is_required()
        });
        items
    }

    /// Returns everything on the path, required or not, in order.
    pub fn items(&self) -> Vec<Item> {
        let labs = self.labs();
        let mut items = Vec::new();
        for lab in &labs {
            let closing = CHAPTERS.iter().filter(|chapter| {
                labs.iter()
                    .rfind(|it| chapter.labs.contains(&it.id))
                    .is_some_and(|it| it.id == lab.id)
            });
            items.extend(Item::of_lab(lab.id).chain(closing.map(Item::Chapter)));
        }
        items
    }

    /// Returns this path if it has the item, and otherwise the path through all labs.
    pub fn through(&self, item: Item) -> &Path {
        if self.items().contains(&item) { self } else { Path::all() }
    }

    /// Returns the required items after an item. *Next* leads to the first of these.
    pub fn after(&self, item: Item) -> impl Iterator<Item = Item> + use<> {
        let items = self.through(item).items().into_iter();
        items.skip_while(move |it| *it != item).skip(1).filter(|it| it.is_required())
    }

    /// Returns the item to which *Continue* leads: the learner's latest work if that is unfinished, on any path. Otherwise
    /// it is a step that they have begun, or else the next one.
    pub fn resume(&self, record: &Record) -> Option<Item> {
        let latest = Path::all().items().into_iter().find(|it| record.latest == Some(it.id()));
        let remaining = self.remaining(record);
        let mut candidates = latest.into_iter().chain(remaining.iter().copied());
        candidates.find(|it| record.is_begun(*it)).or(remaining.first().copied())
    }

    /// Returns the unfinished steps, from where the learner last worked on this path.
    pub fn remaining(&self, record: &Record) -> Vec<Item> {
        let mut items = self.items();
        let latest = items.iter().position(|it| record.latest == Some(it.id()));
        let start =
            latest.or_else(|| items.iter().rposition(|it| record.places.contains_key(&it.id())));
        items.rotate_left(start.unwrap_or(0));
        items.retain(|it| it.is_required() && !record.is_finished(*it));
        items
    }
}
