//! The ways through the course, and the rule for *Next*.

use faultline_kit::Listing;
use faultline_kit::catalogue;
use faultline_sim::msg;

use super::Record;
use super::item::{CHAPTERS, Item};

/// A sequence of labs for one purpose.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Path {
    /// Its name in addresses, which no lab has.
    pub id: &'static str,
    /// The path's name.
    pub title: &'static str,
    /// One sentence about what it covers.
    pub summary: &'static str,
    /// The ids of its labs, in order. An empty list means all labs.
    pub lab_ids: &'static [&'static str],
}

/// The paths that the front page offers.
#[rustfmt::skip]
pub static PATHS: [Path; 4] = [
    Path {
        id: "first-hour",
        title: msg!("A first hour"),
        summary: msg!("Elect a leader, survive overload and detect failures."),
        lab_ids: &["bully", "raft", "breaker", "retry", "shed", "detectors"],
    },
    Path {
        id: "university",
        title: msg!("A university course"),
        summary: msg!("Time, consistency, failure detection and consensus."),
        lab_ids: &[
            "request", "clocks", "checkpoint", "heartbeat", "swim", "replication", "conflicts", "shards", "bully",
            "paxos", "raft", "commit", "saga", "generals", "pbft",
        ],
    },
    Path {
        id: "reliability",
        title: msg!("Reliability engineering"),
        summary: msg!("Releases, overload, isolation and recovery in production."),
        lab_ids: &[
            "progression", "prevention", "redundancy", "health", "request", "retry", "breaker", "bulkhead", "shed",
            "toggle", "queue", "shards", "supervisor", "system",
        ],
    },
    Path { id: "all", title: msg!("All labs"), summary: msg!("The whole course, section by section."), lab_ids: &[] },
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

    /// Returns those of the path's labs that are in the catalogue.
    pub fn labs(&self) -> Vec<&'static Listing> {
        match self.lab_ids {
            [] => catalogue::listing().iter().collect(),
            ids => ids.iter().filter_map(|id| Item::Story(id).lab()).collect(),
        }
    }

    /// Returns everything on the path, in order.
    pub fn items(&self) -> Vec<Item> {
        let (labs, mut items) = (self.labs(), Vec::new());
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

    /// Returns what follows an item. *Next* leads to the first of these.
    pub fn after(&self, item: Item) -> impl Iterator<Item = Item> + use<> {
        self.through(item).items().into_iter().skip_while(move |it| *it != item).skip(1)
    }

    /// Returns the unfinished items, from where the learner last worked on this path. *Continue* leads to the first.
    pub fn remaining(&self, record: &Record) -> Vec<Item> {
        let mut items = self.items();
        let latest = items.iter().position(|it| record.latest == Some(it.id()));
        let start =
            latest.or_else(|| items.iter().rposition(|it| record.places.contains_key(&it.id())));
        items.rotate_left(start.unwrap_or(0));
        items.retain(|it| !record.is_finished(*it));
        items
    }
}
