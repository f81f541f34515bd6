//! Writes a learner's desk as text, and reads it on another computer.
//!
//! ```text
//! [work: 1.q1YqzkgsSlWyUsrNT0lVslJKzs9LV6oFAA]
//! ```
//!
//! Only the lines in brackets are read. Together they are one [`SavedState`], with each key, the learner's name
//! and a checksum.

use faultline_play::script::{TEXT_MAX, TEXT_MAX_LABEL};
use faultline_sim::tr;

use super::key::{Kind, checksum};
use super::{Store, StoreKey, answers};
use crate::course::{Path, Record};
use crate::lesson::SavedState;
use crate::lesson::submission::normalize_name;

/// Email clients do not wrap lines of this length.
const LINE_LENGTH: usize = 60;

/// The key of the checksum. The compression has none, and may not notice a missing line.
const CHECKSUM: &str = "checksum";

/// The contents of a desk, on their way to another browser.
#[derive(Debug)]
pub struct Transfer {
    name: Option<String>,
    contents: Vec<(StoreKey, String)>,
}

impl Transfer {
    /// Returns the text, or an error if no browser could read it.
    pub fn write(&self) -> Result<String, String> {
        let mut state = SavedState::default();
        for (key, value) in &self.contents {
            state.0.insert(key.name().into(), value.clone());
        }
        state
            .0
            .extend(self.name.clone().map(|name| (StoreKey::submitted_name().name().into(), name)));

        state.0.insert(CHECKSUM.into(), checksum_of(&state));

        let size: usize = state.0.iter().map(|(key, value)| key.len() + value.len() + 2).sum();
        if size > TEXT_MAX {
            return Err(too_large());
        }

        // Editors turn `-` and `_` into dashes and italics.
        let packed = state.encode().replace('-', "+").replace('_', "/");
        let line = |bytes| format!("[work: {}]\n", String::from_utf8_lossy(bytes));
        Ok(packed.as_bytes().chunks(LINE_LENGTH).map(line).collect())
    }

    /// Finds the work in a text, which may have been quoted or wrapped. Returns `None` if it has none.
    pub fn read(text: &str) -> Result<Option<Transfer>, String> {
        if text.len() > 2 * TEXT_MAX {
            return Err(too_large());
        }

        let mut packed = String::new();
        for field in text.split('[').skip(1) {
            let field = field.split(']').next().unwrap_or_default().trim_start();
            if let Some((word, data)) = field.split_once(':')
                && word.eq_ignore_ascii_case("work")
            {
                packed.extend(
                    data.chars().filter(|it| it.is_ascii_alphanumeric() || "+/.".contains(*it)),
                );
            }
        }
        if packed.is_empty() {
            return Ok(None);
        }

        let state = SavedState::decode(&packed.replace('+', "-").replace('/', "_"));
        let state = state.filter(|it| it.0.get(CHECKSUM) == Some(&checksum_of(it)));
        let SavedState(mut values) = state.ok_or_else(|| {
            tr!("the lines that begin with “[work” are incomplete: copy the whole text again")
        })?;
        let name = values.remove(StoreKey::submitted_name().name());
        let contents =
            values.into_iter().filter_map(|(key, value)| Some((StoreKey::parse(&key)?, value)));
        Ok(Some(Transfer { name, contents: contents.collect() }))
    }
}

fn checksum_of(SavedState(values): &SavedState) -> String {
    let values = values.iter().filter(|(key, _)| *key != CHECKSUM);
    let text: String = values.flat_map(|(key, value)| [key.as_str(), value]).collect();
    // A saved state drops these characters.
    checksum(&text.replace('\0', ""))
}

fn too_large() -> String {
    tr!("the work is too large to move: the limit is {limit}", limit = TEXT_MAX_LABEL)
}

impl Store {
    /// Returns the current learner's work.
    pub fn export(&self) -> Transfer {
        let mut contents = self.contents(self.desk());
        contents.retain(|(key, value)| !is_foreign(key, value));
        Transfer { name: self.name(), contents }
    }

    /// Adds the work under its own name, or else to the current learner's. Only a browser without a name changes to
    /// that name. Returns false if the storage has refused any.
    pub fn import(&mut self, work: &Transfer) -> bool {
        let had_name = self.name().is_some();
        let mut learners = self.learners();
        let desk = match &work.name {
            Some(name) => self.claim_desk(&mut learners, name),
            None => learners.current,
        };
        // Other tabs open their task when the browser's name changes, so that comes last. Another desk is labelled at
        // once, or the next new name would get its work if the storage filled up.
        if desk != learners.current {
            self.set_learners(&learners);
        }

        for (key, value) in &work.contents {
            self.add(desk, key, value);
        }

        // A task opens as it was left in the other browser, unless this one has work that the other lacked.
        for (key, value) in work.contents.iter().filter(|(key, _)| key.kind() == Kind::Answers) {
            let position_key = key.position_of_answers();
            if let Some((_, position)) = work.contents.iter().find(|it| it.0 == position_key)
                && answers::are_same(self.get(desk, key).as_deref(), Some(value))
            {
                self.note(desk, &position_key, position);
            }
        }

        if !had_name {
            learners.current = desk;
        }
        self.set_learners(&learners);
        !self.has_unsaved_work()
    }

    /// Returns the name under which the work has been imported, in this browser's spelling.
    pub fn owner_of(&self, work: &Transfer) -> Option<String> {
        match &work.name {
            Some(name) => self.name_of(self.find_desk(&self.learners(), &normalize_name(name))?),
            None => self.name(),
        }
    }
}

/// Returns whether another application of the same origin may have written one of the two keys without a prefix.
fn is_foreign(key: &StoreKey, value: &str) -> bool {
    *key == StoreKey::path() && Path::find(value).is_none()
        || *key == StoreKey::latest() && Record::items().all(|it| it.id() != value)
}
