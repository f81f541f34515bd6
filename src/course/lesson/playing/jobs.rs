//! The runs that a lesson player can hand to a job, as [`LessonCheck`](crate::lesson::LessonCheck)s.

use super::{LessonPlayer, Phase};
use crate::lesson::judging::jobs::{CardSource, CheckKind, LessonSource, OutcomeKind};

impl LessonPlayer {
    pub(in crate::lesson) fn upcoming_checks<'a>(
        &'a self,
        source: &'a LessonSource,
    ) -> Box<dyn Iterator<Item = CheckKind> + 'a> {
        let card = || CardSource {
            card_index: self.card_index,
            program: self.program.clone(),
            lesson: source.clone(),
        };

        match (&self.phase, &self.checks) {
            (_, Some(checks)) => Box::new(
                checks
                    .upcoming_seed_offsets()
                    .map(move |offset| CheckKind::Program(offset, card())),
            ),
            (Phase::TestingSeeds(_, test), _) => Box::new(
                test.upcoming_seed_offsets()
                    .map(move |offset| CheckKind::Actions(offset, test.actions.clone(), card())),
            ),
            (Phase::Attempting(attempt), _) => {
                Box::new(attempt.upcoming_trials().map(CheckKind::Design))
            }
            _ => Box::new(std::iter::empty()),
        }
    }

    pub(in crate::lesson) fn accept_check(&mut self, outcome: OutcomeKind) {
        match (outcome, &mut self.phase, &mut self.checks) {
            (OutcomeKind::Program(result), _, Some(checks)) => {
                checks.accept_run_result(result.map(|it| *it))
            }
            (OutcomeKind::Actions(has_passed), Phase::TestingSeeds(_, test), _) => {
                test.accept_seed_result(has_passed)
            }
            (OutcomeKind::Design(result), Phase::Attempting(attempt), _) => {
                attempt.accept_trial(&result)
            }
            _ => unreachable!("a job gets the output of the task that it asked for"),
        }
    }
}
