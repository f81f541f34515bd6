//! A second try at the missed questions. The recorded work keeps the first answers, so marks do not change.

use faultline_play::Session;

use super::{LessonPlayer, Move};
use crate::lesson::Prompt;

impl LessonPlayer {
    /// Returns the indexes of the cards whose questions have not been answered correctly yet.
    pub fn missed_questions(&self) -> Vec<usize> {
        let is_missed = |index: &usize| {
            matches!(self.lesson.cards[*index].prompt, Prompt::Ask(_))
                && self.first_answer_results.get(index) != Some(&true)
                && !self.corrected.contains(index)
        };
        (0..self.lesson.cards.len()).filter(is_missed).collect()
    }

    /// Leads through the missed questions, until the learner goes to another card. Returns the session of the first, if
    /// there is one.
    pub fn review(&mut self) -> Result<Option<Session>, String> {
        let missed = self.missed_questions();
        let Some(&first) = missed.first() else { return Ok(None) };
        self.shown.retain(|card, _| !missed.contains(card));
        self.card_index = first;
        self.review = Some(missed);
        self.go(Move::Again)
    }

    /// Returns the index of the card to which a move leads.
    pub(super) fn neighbour(&self, to: Move) -> Option<usize> {
        let is_visited = |index: &usize| self.review.as_ref().is_none_or(|it| it.contains(index));
        match to {
            Move::To(index) => (index < self.lesson.cards.len()).then_some(index),
            Move::Back => self.card_index.checked_sub(1),
            _ => (self.card_index + 1..self.lesson.cards.len()).find(is_visited),
        }
    }
}
