//! Submissions: texts that record a learner's work in a lesson, with everything needed to replay it.
//!
//! ```text
//! [Faultline 0.8.0 hand-in]
//! [name: Ada Lovelace]
//! [time: 2027-01-15T09:30:00Z]
//! [lesson: leader-in-the-minority 8f3a21c0] The leader in the minority
//!
//! How many can fail?
//! [task 1]
//! [3.412s crash n2]
//! [until 6.300s]
//!
//! Two sides
//! [question 1: answer 3] Right: Two of them.
//!
//! [right answers: 1 of 4] [goals: 0 of 3] [seeds: 0 of 2]
//! [digest: 1f2e3d4c5b6a7988 9c0b785941d2]
//! ```
//!
//! Only the parts in brackets are parsed; the rest is for human readers. A submission therefore survives being wrapped,
//! quoted, stripped of its line breaks or surrounded by other text.
//!
//! A [`Replay`] repeats the recorded work. The score in the text is itself computed by a replay, so an unmodified
//! submission always matches. The seal after the digest reveals an edit even if the lesson or the simulation has
//! been corrected since. Neither verifies the identity of the author.

pub mod names;
mod program;
pub mod replay;
pub mod revision;
mod seal;
mod stored;
pub mod text;
mod wording;
mod work;

use std::hash::Hasher;

use faultline_play::script::clean;
use faultline_sim::Digest;
use serde::{Deserialize, Serialize};

use super::{Lesson, Prompt, outline};
use crate::outage::incident::wording::{QUESTION, RELEASED_QUESTION};
use crate::practice::{PracticeLine, Round};

pub use names::is_seed_of_spelling;
pub(crate) use names::name_seed_error_with;
pub use names::{SEEDS_TRIED, for_name, name_seed_error};
pub use program::submit_program;
pub use replay::{FirstAnswer, Fraction, LessonKey, Replay, Score};
pub(crate) use stored::restore;
pub use stored::{Invalidation, Restored};
pub use text::{
    InvalidSubmission, Submission, find_in_plain, normalize_name, saved_work, with_time, write,
};
pub(crate) use wording::Wording;
pub(crate) use work::without_points;
pub use work::{CardWork, TaskWork, TimedAction, Work, WorkRecorder};
pub use work::{is_settled, record_attempt};

/// Identifies the lesson or challenge that a submission belongs to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonRef {
    /// The id used in links. For a custom lesson it is derived from the title: `two-bosses`.
    pub id: String,
    /// Checksum of the lesson's text, as eight hexadecimal digits.
    pub sum: String,
    /// The seed derived from the learner's name, which replaces the lesson's own seed.
    pub seed: Option<u64>,
    /// The name from which the seed was derived, if the learner has corrected it since.
    pub earlier_name: Option<String>,
}

impl LessonRef {
    /// Creates a reference to the lesson `text`. `id` is the id of a built-in lesson, or `None` for a custom lesson.
    pub fn new(id: Option<&str>, text: &str) -> LessonRef {
        let outline = outline(text);
        let id = id.map_or_else(
            || PracticeLine::read(text).map_or_else(|_| slug(&outline.title), |it| it.id()),
            str::to_string,
        );
        let sum = outline.homework.unwrap_or_else(|| lesson_checksum(text));
        LessonRef { id, sum, ..LessonRef::default() }
    }

    /// Returns the text of this built-in lesson from an earlier release, if the checksum of such a text equals `sum`.
    pub fn earlier_text(&self) -> Option<&'static str> {
        super::earlier_texts(&self.id).find(|text| lesson_checksum(text) == self.sum)
    }

    /// Returns whether work saved under this reference is valid for `current`, which may be a revised text.
    pub fn is_compatible_with(&self, current: &LessonRef) -> bool {
        let is_same_text = self.sum == current.sum || self.earlier_text().is_some();
        (&self.id, self.seed) == (&current.id, current.seed) && is_same_text
    }
}

/// Converts a title to lowercase alphanumeric words joined by `-`.
pub fn slug(title: &str) -> String {
    let title: String = title.chars().filter(|c| !clean::is_invisible(*c)).collect();
    let words = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_lowercase()
}

/// Computes a lesson's checksum. The checksum ignores what a word processor may change, such as spacing, case and
/// bullets. It also ignores hints and other help, so adding them keeps earlier submissions valid, and the line
/// `released` that a text gains when it is archived.
fn lesson_checksum(text: &str) -> String {
    // Work on a generated incident is stored and submitted under the checksum of its released wording.
    let text = text.replace(&format!("\nask {QUESTION}"), &format!("\nask {RELEASED_QUESTION}"));

    let mut digest = Digest::default();
    for line in clean::lines(&text) {
        let first = crate::bullet::strip_bullet(&line.words())
            .first()
            .map(|word| word.text.trim_end_matches(':').to_lowercase());
        let is_ignored =
            |it: &str| it == "released" || super::guidance::HELP_KEYWORDS.contains(&it);
        if first.as_deref().is_some_and(is_ignored) {
            continue;
        }
        let words: String = line.words().iter().map(|word| word.text).collect();
        let counts = words.chars().filter(|c| c.is_alphanumeric() || *c == '|');
        counts.flat_map(char::to_lowercase).for_each(|c| digest.write_u32(u32::from(c)));
    }

    digest.text()[..8].to_string()
}

impl Lesson {
    /// Returns the lesson with the seed of all its runs replaced.
    pub fn with_seed(mut self, seed: u64) -> Lesson {
        if self.is_round() {
            let round = Round::read(&self.title, &[self.cards[0].script.setup.lab()], Some(seed));
            return round.map_or(self, |it| Lesson::from_round(&it));
        }

        self.outage = self.outage.map(|outage| Box::new(outage.with_seed(seed)));
        for card in &mut self.cards {
            card.script.setup.seed = seed;
            match &mut card.prompt {
                Prompt::Read => {}
                Prompt::Ask(question) => question.until.setup.seed = seed,
                Prompt::Try(task) => task.background_script.setup.seed = seed,
            }
        }
        self
    }
}
