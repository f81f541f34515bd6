//! A learner's finished and mastered items, and their text format for export and import.
//!
//! ```text
//! # What I have done in Faultline
//! story-raft: done  # Raft
//! leader-in-the-minority: done, mastered  # The leader in the minority
//! slow-or-wrong: step 3  # Slow or wrong
//! ```

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use faultline_kit::catalogue;
use faultline_play::script::clean;
use faultline_sim::tr;

use super::{Item, Path, Place};

/// A learner's progress, by [`Item::id`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The position in each item that has been begun.
    pub places: BTreeMap<String, Place>,
    /// The items in which every question and task has been got right, at any attempt.
    pub mastered: BTreeSet<String>,
    /// The item on which the learner worked last. It is not exported.
    pub latest: Option<String>,
}

impl Record {
    /// Returns everything that has progress: the course, followed by the outages.
    pub fn items() -> impl Iterator<Item = Item> {
        Path::all()
            .items()
            .into_iter()
            .chain(catalogue::outages().into_iter().map(|it| Item::Task(&it.exercise)))
    }

    /// Returns whether the learner has ever reached the end of an item.
    pub fn is_finished(&self, item: Item) -> bool {
        self.places.get(&item.id()).is_some_and(|place| place.is_done)
    }

    /// Returns whether the learner has begun an item, and not finished it.
    pub fn is_begun(&self, item: Item) -> bool {
        self.places.get(&item.id()).is_some_and(|place| !place.is_done)
    }

    /// Returns the address at which the learner continues an item. A task finds its place by itself.
    pub fn address(&self, item: Item) -> String {
        match (item, self.places.get(&item.id())) {
            (Item::Story(_), Some(&Place { is_done: false, step: stop @ 1.. })) => {
                format!("{}?stop={stop}", item.address())
            }
            _ => item.address(),
        }
    }

    /// Returns whether an item is finished, and has no question left to get right.
    pub fn is_mastered(&self, item: Item) -> bool {
        self.is_finished(item) && (!item.has_questions() || self.mastered.contains(&item.id()))
    }

    /// Parses exported progress, ignoring any surrounding text. The error is a one-sentence message.
    pub fn read(text: &str) -> Result<Record, String> {
        let mut record = Record::default();
        let ids: Vec<_> = Record::items().map(Item::id).collect();
        for line in clean::lines(text) {
            let words = line.words();
            let mut words = words.iter().map(|word| word.text.to_lowercase());
            let Some(id) =
                words.find_map(|word| ids.iter().find(|id| *id == word.trim_end_matches(':')))
            else {
                continue;
            };

            let rest = words.collect::<Vec<_>>().join(" ");
            let place = rest.replace("mastered", "done").parse().map_err(|()| {
                tr!("line {number}: expected `{id}: done` or `{id}: step 2`", number = line.number)
            })?;
            record.places.entry(id.clone()).or_default().add(place);
            record.mastered.extend(rest.contains("mastered").then(|| id.clone()));
        }

        if record.places.is_empty() {
            Err(tr!("this text names no lesson or challenge: expected lines such as \
                `leader-in-the-minority: done`")
            .into())
        } else {
            Ok(record)
        }
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "# What I have done in Faultline")?;
        for (id, title) in Record::items().map(|it| (it.id(), it.title())) {
            if let Some(place) = self.places.get(&id) {
                let mastered =
                    if place.is_done && self.mastered.contains(&id) { ", mastered" } else { "" };
                writeln!(f, "{id}: {place}{mastered}  # {title}")?;
            }
        }
        Ok(())
    }
}
