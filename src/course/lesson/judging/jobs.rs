//! Background jobs that check a learner's solution with additional seeds, or check a learner's design with the fault
//! search.

use std::sync::Arc;

use faultline_kit::catalogue;
use faultline_play::analysis::search::DesignTrial;
use faultline_play::jobs::{Job, Task, pause};
use serde::{Deserialize, Serialize};

use super::trial::SeedTest;
use crate::lesson::programs::check_run::{CheckRun, RunResult};
use crate::lesson::submission::{SEEDS_TRIED, name_seed_error_with};
use crate::lesson::validation::assigning;
use crate::lesson::{Card, Lesson, LessonPlayer, Prompt, SolutionStep};
use crate::lesson::{outline, read};

/// The data from which a worker rebuilds a lesson.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct LessonSource {
    /// The lesson's text.
    pub text: Arc<str>,
    /// The seed that replaces the lesson's own.
    pub seed: Option<u64>,
}

impl LessonSource {
    fn parse_lesson(&self) -> Result<Lesson, String> {
        let lesson = read(&self.text, &catalogue::labs()).map_err(|why| why.to_string())?;
        Ok(match self.seed {
            Some(seed) => lesson.with_seed(seed),
            None => lesson,
        })
    }
}

/// The expensive part of [`LessonPlayer::examine`], as a job. Call `examine` whenever this job has nothing to do.
/// `examine` applies the job's results, and replays a failed run for display.
pub struct SolutionCheckJob<'a> {
    /// The lesson in progress.
    pub player: &'a mut LessonPlayer,
    /// The source from which workers rebuild the player's lesson.
    pub source: &'a LessonSource,
}

/// Checks whether a lesson works with other seeds, so that its seed can come from each learner's name.
pub struct NameSeedCheck {
    text: Arc<str>,
    /// The number of [seeds](SEEDS_TRIED) that have passed.
    pub passed_seeds: usize,
    /// The error that the lesson produced with the first failing seed, or `None` if no seed has failed.
    pub error: Option<String>,
}

/// One run that checks a solution or a lesson.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct LessonCheck(pub(crate) CheckKind);

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum CheckKind {
    /// Repeats the learner's actions with the seed at this offset.
    Actions(u64, Vec<SolutionStep>, CardSource),
    /// Checks the learner's program with the seed at this offset.
    Program(u64, CardSource),
    Design(DesignTrial),
    Lesson(LessonSource),
    /// Finds the errors of a lesson that is about to be assigned.
    Errors(Arc<str>),
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct CardSource {
    pub card_index: usize,
    pub program: Option<Arc<str>>,
    pub lesson: LessonSource,
}

/// The output of a [`LessonCheck`].
#[derive(Serialize, Deserialize)]
pub struct CheckOutcome(pub(crate) OutcomeKind);

#[derive(Serialize, Deserialize)]
pub(crate) enum OutcomeKind {
    /// Whether the actions reached the goals.
    Actions(bool),
    /// How each goal was missed, or `None` if the run could not start.
    Program(Option<Box<RunResult>>),
    Design(Vec<u64>),
    /// The lesson's first error.
    Lesson(Option<String>),
    Errors(Vec<String>),
}

impl Task for LessonCheck {
    type Output = CheckOutcome;

    fn labs(&self) -> Vec<&'static str> {
        match &self.0 {
            CheckKind::Actions(.., CardSource { lesson, .. })
            | CheckKind::Program(_, CardSource { lesson, .. })
            | CheckKind::Lesson(lesson) => outline(&lesson.text).labs,
            CheckKind::Design(trial) => trial.labs(),
            CheckKind::Errors(text) => outline(text).labs,
        }
    }

    async fn run(self) -> CheckOutcome {
        CheckOutcome(match self.0 {
            CheckKind::Actions(offset, actions, card) => OutcomeKind::Actions(
                card.passes_with_seed_offset(actions, offset).await == Some(true),
            ),
            CheckKind::Program(offset, card) => {
                OutcomeKind::Program(card.failures_with_seed_offset(offset).await)
            }
            CheckKind::Design(trial) => OutcomeKind::Design(trial.run().await),
            CheckKind::Errors(text) => OutcomeKind::Errors(assigning::errors(&text)),
            CheckKind::Lesson(LessonSource { text, seed }) => {
                OutcomeKind::Lesson(match (LessonSource { text, seed: None }).parse_lesson() {
                    Ok(lesson) => seed
                        .and_then(|seed| name_seed_error_with(&lesson, seed))
                        .map(|why| why.message),
                    Err(why) => Some(why),
                })
            }
        })
    }
}

impl CardSource {
    fn load_card(&self) -> Option<Card> {
        self.lesson
            .parse_lesson()
            .ok()?
            .cards
            .get(self.card_index)?
            .with_optional_program(self.program.as_deref())
            .ok()
    }

    async fn passes_with_seed_offset(
        &self,
        actions: Vec<SolutionStep>,
        offset: u64,
    ) -> Option<bool> {
        let card = self.load_card()?;
        let Prompt::Try(task) = &card.prompt else { return None };

        let mut test = SeedTest::new(task, actions);
        test.tested_seeds = offset - 1;
        test.total_seeds = offset;
        while !test.is_over() {
            test.advance(&card);
            pause().await;
        }
        Some(test.passed_seeds == 1)
    }

    async fn failures_with_seed_offset(&self, offset: u64) -> Option<Box<RunResult>> {
        let card = self.load_card()?;
        let Prompt::Try(task) = &card.prompt else { return None };
        let mut run = CheckRun::new(&card, task, offset).ok()?;
        loop {
            match run.advance(true) {
                Some(result) => return Some(Box::new(result)),
                None => pause().await,
            }
        }
    }
}

impl Job for SolutionCheckJob<'_> {
    type Task = LessonCheck;

    fn upcoming(&self) -> impl Iterator<Item = LessonCheck> {
        self.player.upcoming_checks(self.source).map(LessonCheck)
    }

    fn accept(&mut self, outcome: CheckOutcome) {
        self.player.accept_check(outcome.0);
    }
}

impl NameSeedCheck {
    /// Prepares the check of a lesson's text.
    pub fn new(text: &str) -> NameSeedCheck {
        NameSeedCheck { text: text.into(), passed_seeds: 0, error: None }
    }
}

impl Job for NameSeedCheck {
    type Task = LessonCheck;

    fn upcoming(&self) -> impl Iterator<Item = LessonCheck> {
        let seeds =
            SEEDS_TRIED.into_iter().skip(self.passed_seeds).filter(|_| self.error.is_none());
        seeds.map(|seed| {
            LessonCheck(CheckKind::Lesson(LessonSource {
                text: self.text.clone(),
                seed: Some(seed),
            }))
        })
    }

    fn accept(&mut self, outcome: CheckOutcome) {
        match outcome.0 {
            OutcomeKind::Lesson(Some(error)) => self.error = Some(error),
            _ => self.passed_seeds += 1,
        }
    }
}
