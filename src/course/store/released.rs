//! Moves what releases up to 0.4.0 stored. They kept a name for each task, and several formats of drafts.
//!
//! If all their work has one name, that name gets the first desk, with everything on it. Otherwise each name gets its
//! own work, and a copy of the marks and texts that all could see.

use faultline_sim::SharedSort;

use super::key::{Kind, before_program};
use super::learners::LEARNERS;
use super::{Desk, Store, StoreKey};
use crate::lesson::submission::Submission;

/// The releases that stored the last submission's name under a key of its own.
const RELEASES_WITH_NAME_KEY: [&str; 4] = ["0.1.", "0.2.", "0.3.", "0.4."];

/// A value that is in the wrong place, or may be.
struct Move {
    from: String,
    /// The learner's name, which is in lower case unless it comes from answers. It is empty for work without one.
    name: String,
    key: StoreKey,
    value: String,
}

impl Store {
    pub(super) fn move_released_work(&mut self) {
        let places = self.memory.places();
        let drafts: Vec<Move> = places.iter().filter_map(|it| self.old_draft(it)).collect();
        for draft in drafts {
            self.carry_out(&draft, Desk(0));
        }

        let mut moves: Vec<Move> = places.iter().filter_map(|it| self.named_work(it)).collect();
        // Answers have the name's spelling. An open task's keys must be free before other work arrives there.
        moves.shared_sort_by_key(|it| (it.from.contains('@'), it.key.kind() != Kind::Answers));

        let is_first_time = self.memory.get(LEARNERS).is_none();
        let mut learners = self.learners();
        let mut spellings: Vec<&Move> = moves.iter().collect();
        spellings.shared_sort_by_key(|it| it.key.kind() != Kind::Answers);
        for Move { name, .. } in spellings {
            self.find_or_add_desk(&mut learners, name);
        }
        if is_first_time {
            if let Some(name) = self.released_name() {
                self.find_or_add_desk(&mut learners, &name);
            }
            if learners.names.len() == 2 {
                learners.names.remove(0);
            }
        }
        self.set_learners(&learners);

        for work in &moves {
            let desk = self.find_or_add_desk(&mut learners, &work.name);
            self.carry_out(work, desk);
        }
        if is_first_time {
            self.share_nameless_work(learners.names.len());
        }
    }

    /// Returns the name of the last submission. Other applications of the same origin may use its key, so it counts
    /// only beside the answers of a release that wrote it.
    fn released_name(&self) -> Option<String> {
        let name = self.get(Desk(0), &StoreKey::submitted_name())?;
        let is_released = |(key, value): &(StoreKey, String)| {
            key.kind() == Kind::Answers
                && Submission::from_saved(value).is_some_and(|answers| {
                    RELEASES_WITH_NAME_KEY.iter().any(|it| answers.version.starts_with(it))
                })
        };
        self.contents(Desk(0)).iter().any(is_released).then_some(name)
    }

    fn carry_out(&mut self, Move { from, key, value, .. }: &Move, desk: Desk) {
        if *from != self.place(desk, key) && self.add(desk, key, value) {
            self.memory.remove(from);
        }
    }

    fn share_nameless_work(&mut self, desk_count: usize) {
        let is_shared = |key: &StoreKey| {
            let is_mark = ["done-", "mastered-"].iter().any(|it| key.name().starts_with(it));
            is_mark || key.kind() == Kind::Text && !key.name().contains('@')
        };
        for desk in (1..desk_count).map(Desk) {
            for (key, value) in self.contents(Desk(0)) {
                if is_shared(&key) && self.get(desk, &key).is_none() {
                    self.add(desk, &key, &value);
                }
            }
        }
    }

    /// Recognizes `design draft`, whose value begins with its base, and `program LAB …`, whose first line is a checksum.
    fn old_draft(&self, place: &str) -> Option<Move> {
        let lab = place.strip_prefix("program ").and_then(|rest| rest.split(' ').next());
        if lab != Some("workbench") && place != "design draft" {
            return None;
        }

        let stored = self.memory.get(place)?;
        let (key, draft) = if let Some(lab) = lab {
            let (checksum, draft) = stored.split_once('\n')?;
            (StoreKey::parse(&format!("draft {lab} {checksum}"))?, draft)
        } else {
            let (base, draft) = stored.split_once('\0')?;
            (StoreKey::draft("system", base), draft)
        };
        Some(Move { from: place.into(), name: String::new(), key, value: draft.into() })
    }

    /// Recognizes the keys of the open learner, whose name is in the answers, and those with `@` and a name.
    fn named_work(&self, place: &str) -> Option<Move> {
        let (head, suffix) = place.split_once('@').unzip();
        let head = head.unwrap_or(place);
        let answers_place = head.strip_suffix("-step").unwrap_or(head);
        let is_assigned = head.starts_with("lesson-")
            && (answers_place.ends_with("-named") || answers_place.ends_with("-homework"));

        let (key, name) = if is_assigned {
            let suffix = suffix.map(|name| format!("@{name}")).unwrap_or_default();
            let saved = self.memory.get(&format!("{answers_place}{suffix}"))?;
            (head, Submission::from_saved(&saved)?.name)
        } else if head.starts_with("draft ") {
            (head, suffix?.into())
        } else {
            (place, before_program(place)?.split_once('@')?.1.into())
        };
        Some(Move {
            from: place.into(),
            name,
            key: StoreKey::parse(key)?,
            value: self.memory.get(place)?,
        })
    }
}
