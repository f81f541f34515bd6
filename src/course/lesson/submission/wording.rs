//! Recognizes the questions and tasks of a teacher's lesson in an edited text, so that stored work follows them.

use std::collections::BTreeMap;
use std::hash::Hasher;
use std::rc::Rc;

use faultline_sim::Digest;
use serde::{Deserialize, Serialize};

use super::stored::check;
use super::text::WorkEntry;
use super::{CardWork, LessonKey, Submission, Work};
use crate::lesson::{Card, Lesson, Offers, Prompt};

/// Checksums of the words of a lesson's questions and tasks, each in their order.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Wording {
    questions: Vec<CardWording>,
    tasks: Vec<CardWording>,
}

#[derive(Debug, Serialize, Deserialize)]
struct CardWording {
    card: usize,
    text: u32,
    /// The written choices of a question.
    choices: Vec<u32>,
}

/// Stored work on the cards of an edited text.
#[derive(Default)]
pub struct MovedWork {
    pub work: Work,
    /// The new index of each task's card, by its earlier one.
    pub task_cards: BTreeMap<usize, usize>,
}

impl Wording {
    pub fn of(lesson: &Lesson) -> Wording {
        let mut wording = Wording::default();
        for (card, Card { prompt, .. }) in lesson.cards.iter().enumerate() {
            match prompt {
                Prompt::Read => {}
                Prompt::Ask(question) => {
                    let choices = match &question.offers {
                        Offers::Choices(all) => all.iter().map(|it| checksum(&it.text)).collect(),
                        Offers::Rule(_) => Vec::new(),
                    };
                    let text = checksum(&question.text);
                    wording.questions.push(CardWording { card, text, choices });
                }
                Prompt::Try(task) => {
                    let text = checksum(&task.text);
                    wording.tasks.push(CardWording { card, text, choices: Vec::new() });
                }
            }
        }
        wording
    }

    /// Moves work that was saved with this wording to the text of `key`. An answer follows the words of its question
    /// and of its choice. An attempt follows its task's words, or else its number, and is replayed.
    pub fn move_work(&self, saved: &Submission, key: &Rc<LessonKey>) -> MovedWork {
        let now = Wording::of(&key.lesson);
        let mut moved = MovedWork::default();
        for entries in saved.cards() {
            let Some((first, rest)) = entries.0.split_first() else { continue };
            let Some(first) = self.renumber(first, &now) else { continue };
            let card = Submission { done: [&[first], rest].concat(), ..Submission::default() };
            let Some((index, done)) = card.work(&key.lesson).ok().and_then(|mut it| it.pop_first())
            else {
                continue;
            };

            if let (WorkEntry::Task { number, .. }, CardWork::Tried(_)) = (&entries.0[0], &done) {
                moved.task_cards.insert(self.tasks[number - 1].card, index);
            }
            moved.work.extend(check(key, index, done, true).map(|it| (index, it)));
        }
        moved
    }

    /// Returns the first entry of a card with the numbers that it has in another text.
    fn renumber(&self, entry: &WorkEntry, now: &Wording) -> Option<WorkEntry> {
        let mut entry = entry.clone();
        match &mut entry {
            WorkEntry::Answer { question, choice } => {
                let index = find(&self.questions, *question - 1, &now.questions)?;
                if let Some(words) = self.questions[*question - 1].choices.get(*choice - 1) {
                    *choice = 1 + now.questions[index].choices.iter().position(|it| it == words)?;
                }
                *question = index + 1;
            }
            WorkEntry::Task { number, .. } => {
                let is_new = |it: &CardWording| self.tasks.iter().all(|old| old.text != it.text);
                let is_reworded = *number <= self.tasks.len()
                    && self.tasks.len() == now.tasks.len()
                    && is_new(&now.tasks[*number - 1]);
                let same = find(&self.tasks, *number - 1, &now.tasks);
                *number = 1 + same.or(is_reworded.then_some(*number - 1))?;
            }
            _ => return None,
        }
        Some(entry)
    }
}

/// Returns the index in `now` of the card with this index in `then`. Cards with the same words keep their order, and
/// are not recognized if their number has changed.
fn find(then: &[CardWording], index: usize, now: &[CardWording]) -> Option<usize> {
    let text = then.get(index)?.text;
    let [then, now] = [then, now]
        .map(|cards| (0..cards.len()).filter(|at| cards[*at].text == text).collect::<Vec<_>>());

    let rank = then.iter().position(|at| *at == index)?;
    (then.len() == now.len()).then(|| now[rank])
}

/// Returns a checksum that ignores case, spacing and the punctuation at the end of words.
fn checksum(text: &str) -> u32 {
    let mut digest = Digest::default();
    for word in text.split_whitespace() {
        let word = word.trim_end_matches(['.', ',', '?', '!', ':', ';']).to_lowercase();
        digest.write(word.as_bytes());
    }
    digest.value() as u32
}
