//! Guides a learner through a round of *Be the node*: tracks the current turn and the answers.

use crate::lesson::Screen;
use crate::lesson::submission::{CardWork, Work};
use crate::practice::{Round, Turn};

/// A round in progress.
#[derive(Debug)]
pub struct RoundPlayer {
    turns: Vec<Turn>,
    /// The answer to each graded question, by its index in the round.
    work: Work,
    screen: Screen,
}

impl RoundPlayer {
    /// Continues an earlier visit.
    pub fn resume(round: &Round, work: Work, mut screen: Screen) -> RoundPlayer {
        let turns = round.turns();
        let is_open = |turn: &Turn| turn.index.is_some_and(|it| !work.contains_key(&it));
        screen.card = screen.card.min(turns.iter().position(is_open).unwrap_or(turns.len()));
        screen.shown.extend(work.clone());
        RoundPlayer { turns, work, screen }
    }

    /// Returns the work to grade.
    pub fn work(&self) -> &Work {
        &self.work
    }

    /// Returns the state of the page.
    pub fn screen(&self) -> &Screen {
        &self.screen
    }

    /// Returns what the learner is asked, in order.
    pub fn turns(&self) -> &[Turn] {
        &self.turns
    }

    /// Returns the index of the current turn, or the number of turns at the end.
    pub fn position(&self) -> usize {
        self.screen.card
    }

    /// Returns the answer to the turn at this position.
    pub fn chosen(&self, position: usize) -> Option<usize> {
        let turn = self.turns.get(position)?;
        let CardWork::Answered(choice) = self.screen.shown.get(&self.card_of(turn))? else {
            return None;
        };
        Some(*choice).filter(|it| *it < turn.question.decision.choices.len())
    }

    /// Answers the current turn. Returns false if it has an answer already, or no such choice.
    pub fn answer(&mut self, choice: usize) -> bool {
        let is_open = |turn: &&Turn| {
            choice < turn.question.decision.choices.len() && self.chosen(self.position()).is_none()
        };
        let Some(turn) = self.turns.get(self.position()).filter(is_open) else { return false };

        self.screen.shown.insert(self.card_of(turn), CardWork::Answered(choice));
        self.work.extend(turn.index.map(|index| (index, CardWork::Answered(choice))));
        true
    }

    /// Moves to the turn at this position, or to the end.
    pub fn go_to(&mut self, position: usize) {
        self.screen.card = position.min(self.turns.len());
    }

    /// Returns the index under which a turn's answer is shown. The ungraded turn comes after all graded questions.
    fn card_of(&self, turn: &Turn) -> usize {
        turn.index.unwrap_or(self.turns.len() - 1)
    }
}
