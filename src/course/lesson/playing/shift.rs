//! A learner's shifts in one outage: the current shift, so that it can be resumed, and the best one, which is graded.

use faultline_sim::Time;

use crate::lesson::Screen;
use crate::lesson::submission::{CardWork, TaskWork, Work, is_settled, record_attempt};
use crate::outage::{IssuedAction, OnCallShift};

/// Indexes of an outage's cards: the task of restoring the service, and the question about its cause.
pub(crate) const SHIFT_CARD: usize = 0;
pub(crate) const CAUSE_CARD: usize = 1;

/// The graded work in an outage, and the state of its page.
#[derive(Debug, Default)]
pub struct ShiftRecord {
    work: Work,
    screen: Screen,
}

impl ShiftRecord {
    /// Continues an earlier visit.
    pub fn resume(work: Work, screen: Screen) -> ShiftRecord {
        ShiftRecord { work, screen }
    }

    /// Returns the work to grade.
    pub fn work(&self) -> &Work {
        &self.work
    }

    /// Returns the state of the page.
    pub fn screen(&self) -> &Screen {
        &self.screen
    }

    /// Returns the operator's actions in the current shift, and the second that it has reached.
    pub fn current_shift(&self) -> (Vec<IssuedAction>, u64) {
        let seconds = |time: Time| time.0 / 1_000_000;
        self.attempt().map(|it| (it.orders.clone(), seconds(it.until))).unwrap_or_default()
    }

    /// Returns whether the learner has ended the shift to see the possible causes.
    pub fn is_committed(&self) -> bool {
        self.screen.card == CAUSE_CARD || self.chosen_cause().is_some()
    }

    /// Returns the cause that the learner has named for the current shift. The debrief is then shown.
    pub fn chosen_cause(&self) -> Option<usize> {
        let CardWork::Answered(choice) = self.screen.shown.get(&CAUSE_CARD)? else { return None };
        Some(*choice)
    }

    /// Returns whether the learner has seen the solution or a debrief.
    pub fn knows_solution(&self) -> bool {
        self.work.contains_key(&CAUSE_CARD) || self.attempt().is_some_and(|it| it.was_shown)
    }

    /// Returns whether the learner has ever restored the service without the solution.
    pub fn is_solved(&self) -> bool {
        is_settled(&self.work, SHIFT_CARD)
    }

    /// Records the current shift, until its debrief begins.
    pub fn follow(&mut self, shift: &OnCallShift) {
        self.record(shift, self.knows_solution());
    }

    /// Reveals the next of the outage's `hint_count` hints. The solution follows the last one.
    pub fn reveal_hint(&mut self, hint_count: usize, shift: &OnCallShift) {
        self.screen.hints = self.screen.hints.min(hint_count) + 1;
        if self.screen.hints > hint_count && !self.attempt().is_some_and(|it| it.was_reached) {
            self.record(shift, true);
        }
    }

    /// Ends the shift, so that the possible causes can be shown.
    pub fn commit(&mut self, shift: &OnCallShift) {
        self.follow(shift);
        self.screen.card = CAUSE_CARD;
    }

    /// Records the cause that the learner names. Only the first answer is graded.
    pub fn name_cause(&mut self, choice: usize) {
        self.work.entry(CAUSE_CARD).or_insert(CardWork::Answered(choice));
        self.screen.shown.insert(CAUSE_CARD, CardWork::Answered(choice));
    }

    /// Makes a new shift the current one.
    pub fn restart(&mut self, shift: &OnCallShift) {
        self.screen.card = SHIFT_CARD;
        self.screen.shown.remove(&CAUSE_CARD);
        self.follow(shift);
    }

    fn record(&mut self, shift: &OnCallShift, was_shown: bool) {
        if self.chosen_cause().is_none() {
            let attempt = TaskWork::from_shift(shift, was_shown);
            record_attempt(&mut self.work, SHIFT_CARD, attempt.clone());
            self.screen.shown.insert(SHIFT_CARD, CardWork::Tried(attempt));
        }
    }

    fn attempt(&self) -> Option<&TaskWork> {
        let CardWork::Tried(attempt) = self.screen.shown.get(&SHIFT_CARD)? else { return None };
        Some(attempt)
    }
}
