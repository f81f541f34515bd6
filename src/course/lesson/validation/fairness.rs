//! Makes questions hard to guess: shuffles their choices, and detects right answers that stand out.

use std::hash::Hasher;

use faultline_play::script::ScriptError;
use faultline_sim::Digest;

use crate::lesson::judging::judge::answer_key;
use crate::lesson::{Card, Lesson, Offers, Prompt};

/// A right answer stands out if it is more than this many times longer or shorter than every other choice.
const GIVEAWAY_LENGTH_RATIO: usize = 2;

/// Returns the indexes of a question's choices in display order.
///
/// The order depends only on the texts, so it is the same for all learners and on the worksheet.
pub fn shuffled_order<'a>(question: &str, choices: impl Iterator<Item = &'a str>) -> Vec<usize> {
    let rank = |(index, choice): (usize, &str)| {
        let mut digest = Digest::default();
        [choice, question]
            .iter()
            .flat_map(|text| text.chars())
            .for_each(|letter| digest.write_u32(letter.into()));
        (digest.finish().wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32, index)
    };

    let mut ranks: Vec<(u64, usize)> = choices.enumerate().map(rank).collect();
    ranks.sort_unstable();
    ranks.into_iter().map(|(_, index)| index).collect()
}

/// A way to choose an answer without reading the question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuessingStrategy {
    /// Pick the first choice.
    First,
    /// Pick the last choice.
    Last,
    /// Pick the shortest choice.
    Shortest,
    /// Pick the longest choice.
    Longest,
    /// Pick a choice that gives no reason.
    WithoutReason,
}

impl GuessingStrategy {
    /// All guessing strategies.
    pub const ALL: [GuessingStrategy; 5] = [
        GuessingStrategy::First,
        GuessingStrategy::Last,
        GuessingStrategy::Shortest,
        GuessingStrategy::Longest,
        GuessingStrategy::WithoutReason,
    ];

    /// Returns the indexes of the choices that this strategy picks. If several choices tie, all of them are returned.
    pub fn picked_indexes(self, choices: &[&str]) -> Vec<usize> {
        let score = |index: usize| {
            let length = choices[index].chars().count() as i64;
            match self {
                GuessingStrategy::First => -(index as i64),
                GuessingStrategy::Last => index as i64,
                GuessingStrategy::Shortest => -length,
                GuessingStrategy::Longest => length,
                GuessingStrategy::WithoutReason => -i64::from(has_reason(choices[index])),
            }
        };

        let best = (0..choices.len()).map(score).max();
        (0..choices.len()).filter(|index| Some(score(*index)) == best).collect()
    }
}

fn has_reason(choice: &str) -> bool {
    [". ", ": ", " because ", " since it", ", since ", ", for "]
        .iter()
        .any(|mark| choice.contains(mark))
}

/// Returns a warning for each question whose right answer is recognizable by its form alone.
pub fn giveaway_warnings(lesson: &Lesson) -> Vec<ScriptError> {
    let warning = |card: &Card| {
        let Card { prompt: Prompt::Ask(question), .. } = card else { return None };
        let (Offers::Choices(choices), false) = (&question.offers, lesson.is_round()) else {
            return None;
        };
        let [right] = answer_key(card, question).ok()?.correct_indexes[..] else { return None };

        let right_text = &choices[right].text;
        let others = || {
            choices
                .iter()
                .enumerate()
                .filter(|(index, _)| *index != right)
                .map(|(_, choice)| &choice.text)
        };

        let length = |text: &String| text.chars().count();
        let message = match () {
            () if others().all(|other| has_reason(other) != has_reason(right_text)) => {
                format!(
                    "the right choice is the only one {} a reason: give all of them one, or none",
                    if has_reason(right_text) { "with" } else { "without" }
                )
            }
            () if others()
                .all(|other| length(other) * GIVEAWAY_LENGTH_RATIO < length(right_text)) =>
            {
                "the right choice is much longer than the others".into()
            }
            () if others()
                .all(|other| length(right_text) * GIVEAWAY_LENGTH_RATIO < length(other)) =>
            {
                "the right choice is much shorter than the others".into()
            }
            () => return None,
        };

        Some(ScriptError::new(choices[right].line, 1, message))
    };

    lesson.cards.iter().filter_map(warning).collect()
}
