//! Guides a learner through a lesson: tracks the current card and the answers.

mod display;
mod jobs;
mod pacing;
mod review;
pub(super) mod round;
pub(super) mod shift;
mod work;

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

use faultline_play::explain::names::placeholders::expand_placeholders;
use faultline_play::script::{Condition, Script, Trigger};
use faultline_play::{ActionFilter, Session};
use faultline_sim::language::translate;
use faultline_sim::{Input, Span, StepIndex, Time, tr};

use super::guidance::Spotlight;
use super::judging::judge::{
    AnswerKey, Attempt, action_filter, answer_key, latest_goal_deadline, longest_hold_time,
    open_session, perform_all,
};
use super::judging::trial::SeedTest;
use super::programs::checks::AssignmentChecks;
use super::submission::{CardWork, TaskWork, Work, WorkRecorder};
use super::{Card, Lesson, Prompt, Screen, Task};

pub use pacing::ActionPlayback;

/// A lesson in progress. It controls a [`Session`], which the caller owns and displays.
pub struct LessonPlayer {
    lesson: Rc<Lesson>,
    /// Index of the current card.
    pub(super) card_index: usize,
    /// The current card. In an assignment, it includes the program being run.
    card: Card,
    /// The program in use, if it differs from the program that the lesson provides.
    program: Option<Arc<str>>,
    texts: Vec<String>,
    phase: Phase,
    recorder: WorkRecorder,
    /// The program that the learner last ran for each assignment, by card index.
    programs: BTreeMap<usize, String>,
    /// The answer or the moves that each card shows when it opens.
    shown: Work,
    /// Whether the summary is shown in place of the last card.
    shows_ending: bool,
    /// The position and the time of the run on display, unless the card opens there anyway.
    playhead: Option<(StepIndex, Time)>,
    /// Whether the learner's first answer to each question was correct, by card index.
    first_answer_results: BTreeMap<usize, bool>,
    /// The cards whose questions have been answered correctly at a later try.
    corrected: BTreeSet<usize>,
    /// The only cards to which *Next* leads while the learner repeats them.
    review: Option<Vec<usize>>,
    /// The elements that the card highlights, followed by the elements that each hint highlights.
    spotlights: Vec<Spotlight>,
    /// The number of hints that the learner has asked for on this card.
    hints_revealed: usize,
    is_showing_solution: bool,
    /// The checks of an assignment's program, once the learner has run a program.
    checks: Option<AssignmentChecks>,
    /// The goal whose failing run is displayed instead of the assignment's own run.
    displayed_failed_goal: Option<usize>,
    /// The time at which the attempt was judged, if the run has played past the task's time limit.
    judged_at: Option<Time>,
    /// The lesson whose solutions show how quickly actions must follow each other. Homework has none of its own.
    paced_lesson: Rc<Lesson>,
    /// Whether the current task can be solved with a pause after each action, once that has been tested.
    allows_pauses: OnceCell<bool>,
    /// The simulated time per real second at the start of the current task.
    task_tempo: Span,
}

enum Phase {
    Reading,
    /// The question is waiting for an answer.
    AwaitingAnswer(AnswerKey),
    /// The learner has chosen, and the run is playing up to the answer.
    PlayingToAnswer(AnswerKey, usize),
    Answered(AnswerKey, usize),
    Attempting(Attempt),
    /// The goals were reached with this seed, and the same actions are being tested with other seeds.
    TestingSeeds(Attempt, Box<SeedTest>),
    GoalsReached(Attempt),
}

/// A navigation command within a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Go to the next card.
    Next,
    /// Go to the previous card.
    Back,
    /// Go to the card with this index.
    To(usize),
    /// Restart the current card.
    Again,
    /// Restart the current task and play its solution.
    ShowHow,
    /// Show the run in which the learner's actions, repeated with another seed, missed the goals.
    Failed,
}

impl LessonPlayer {
    /// Starts the lesson at the step with this zero-based index. Returns the player and the session to display.
    pub fn begin(lesson: Lesson, step: usize) -> Result<(LessonPlayer, Session), String> {
        let screen = Screen::default().at_step(&lesson, step);
        LessonPlayer::resume(lesson, BTreeMap::new(), Work::new(), screen)
    }

    /// Continues an earlier visit, given its [programs](LessonPlayer::programs), its graded work and its
    /// [screen](LessonPlayer::screen).
    pub fn resume(
        lesson: Lesson,
        programs: BTreeMap<usize, String>,
        work: Work,
        screen: Screen,
    ) -> Result<(LessonPlayer, Session), String> {
        let card_index = screen.card.min(lesson.cards.len() - 1);
        let first_answer_results = work::answer_results(&lesson, &work);
        let mut recorder = WorkRecorder::default();
        recorder.work = work;

        let card = lesson.cards[card_index].clone();
        let lesson = Rc::new(lesson);
        let mut playing = LessonPlayer {
            lesson: lesson.clone(),
            card_index,
            card,
            program: None,
            texts: Vec::new(),
            phase: Phase::Reading,
            recorder,
            programs,
            shown: screen.shown,
            shows_ending: false,
            playhead: None,
            first_answer_results,
            corrected: screen.corrected,
            review: screen.review,
            spotlights: Vec::new(),
            hints_revealed: screen.hints,
            is_showing_solution: false,
            checks: None,
            displayed_failed_goal: None,
            judged_at: None,
            paced_lesson: lesson,
            allows_pauses: OnceCell::new(),
            task_tempo: Span::ZERO,
        };

        let mut session = playing.reopen_card()?;
        if let Some(playhead) = screen.playhead {
            session.back_to(playhead);
            playing.follow(&session);
        }
        playing.show_ending(screen.shows_ending);
        Ok((playing, session))
    }

    /// Performs a navigation command. Returns the new session to display, or `None` if the move is not possible.
    pub fn go(&mut self, to: Move) -> Result<Option<Session>, String> {
        match to {
            Move::Next | Move::Back | Move::To(_) => {
                let Some(index) = self.neighbour(to) else { return Ok(None) };
                self.review.take_if(|cards| !cards.contains(&index));
                self.card_index = index;
                self.hints_revealed = 0;
                return self.reopen_card().map(Some);
            }
            Move::Failed if self.checks.is_some() => {
                let goal = self.checks.as_ref().and_then(|it| it.report.view(None).explained_goal);
                return Ok(goal.and_then(|goal| self.failing_run(goal)));
            }
            Move::Failed => {
                let Phase::TestingSeeds(_, seed_test) = &mut self.phase else { return Ok(None) };
                let mut failed = seed_test.failed_run.take();
                if let Some(run) = &mut failed {
                    seed_test.failure_was_shown = true;
                    run.forbid(Rc::new(|_: &Input| {
                        Some(
                            tr!("this run is view-only: restart the task to try something else")
                                .into(),
                        )
                    }));
                }
                return Ok(failed);
            }
            Move::ShowHow if !self.has_solution() => {
                return Err(tr!("this task has no solution to show").into());
            }
            Move::Again | Move::ShowHow => {}
        }

        let mut session = self.open_card(to == Move::ShowHow)?;
        if let (Move::ShowHow, Some(task)) = (to, self.task()) {
            let solution = task.solution.clone();
            perform_all(&solution, &mut session).map_err(|(_, why)| why)?;
        }
        Ok(Some(session))
    }

    /// Returns the setup of the current card's run.
    pub fn setup(&self) -> &faultline_kit::Setup {
        &self.card.script.setup
    }

    /// Returns to the first card, and clears all cards. The graded work stays. Returns the new session to display.
    pub fn start_over(&mut self) -> Result<Option<Session>, String> {
        self.shown.clear();
        self.review = None;
        self.card_index = 0;
        self.hints_revealed = 0;
        self.go(Move::Again)
    }

    /// Shows the summary in place of the last card, or returns to that card.
    pub fn show_ending(&mut self, is_shown: bool) {
        if self.shows_ending && !is_shown {
            self.review = None;
        }
        self.shows_ending = is_shown && self.neighbour(Move::Next).is_none();
    }

    /// Returns whether the summary is shown in place of the last card.
    pub fn shows_ending(&self) -> bool {
        self.shows_ending
    }

    /// Restarts the assignment with the learner's program. Returns the new session to display.
    pub fn run_program(&mut self, text: &str) -> Result<Session, String> {
        self.card.with_program(text)?;
        // Running the unchanged solution counts as viewing it, and does not overwrite the learner's own program.
        let is_solution = self.card.is_solution(text);
        if !is_solution {
            self.programs.insert(self.card_index, text.to_string());
        }
        self.open_card(is_solution)
    }

    /// Puts the current card into the current language, and keeps all progress. Call
    /// [`follow`](LessonPlayer::follow) afterwards.
    pub fn retranslate(&mut self) -> Result<(), String> {
        let card = &self.card;
        let mut start = open_session(card, None)?;
        self.texts = card_texts(card, &start);
        match (&mut self.phase, &card.prompt) {
            (
                Phase::AwaitingAnswer(key)
                | Phase::PlayingToAnswer(key, _)
                | Phase::Answered(key, _),
                Prompt::Ask(question),
            ) => *key = answer_key(card, question)?,
            (Phase::Attempting(attempt), Prompt::Try(task))
                if self.displayed_failed_goal.is_none() =>
            {
                *attempt = Attempt::begin(task, &mut start);
                self.checks = self.checks.take().and_then(|_| AssignmentChecks::new(card));
            }
            _ => {}
        }
        Ok(())
    }

    /// Returns whether a hint of the task points at a part of the stage.
    pub fn is_pointing_hint(&self, index: usize) -> bool {
        let hint = self.task().and_then(|task| task.hints.get(index));
        hint.is_some_and(|hint| !hint.spotlight.is_empty())
    }

    /// Reveals the next hint of the task, if there is one.
    pub fn reveal_hint(&mut self) {
        self.hints_revealed =
            self.task().map_or(0, |task| task.hints.len()).min(self.hints_revealed + 1);
    }

    /// Records the learner's answer and lets the run continue to the outcome. Returns the simulated time that remains
    /// until the outcome, or `None` if no question is open or `choice` is out of range.
    pub fn choose(&mut self, choice: usize, session: &mut Session) -> Option<Span> {
        let Prompt::Ask(question) = &self.lesson.cards[self.card_index].prompt else { return None };
        let until = question.until.clone();

        match std::mem::replace(&mut self.phase, Phase::Reading) {
            Phase::AwaitingAnswer(key) if choice < key.options.len() => {
                let took = key.time_to_answer;
                self.continue_to_answer(until, session);

                // Record the choice by its index in the lesson's text, not in the shuffled order.
                let choice = key.display_order[choice];
                self.recorder.answered(self.card_index, choice);
                self.shown.insert(self.card_index, CardWork::Answered(choice));
                if let Some(CardWork::Answered(first)) = self.recorder.work.get(&self.card_index) {
                    let was_right = key.correct_indexes.contains(first);
                    let is_corrected = !was_right && key.correct_indexes.contains(&choice);
                    self.first_answer_results.insert(self.card_index, was_right);
                    self.corrected.extend(is_corrected.then_some(self.card_index));
                }

                self.phase = Phase::PlayingToAnswer(key, choice);
                Some(took)
            }
            other => {
                self.phase = other;
                None
            }
        }
    }

    /// Processes the session's new steps. Returns true if the card's view has changed.
    pub fn follow(&mut self, session: &Session) -> bool {
        let (phase, changed) = match std::mem::replace(&mut self.phase, Phase::Reading) {
            Phase::PlayingToAnswer(key, choice) if session.is_over() => {
                (Phase::Answered(key, choice), true)
            }
            Phase::Attempting(mut attempt) if self.displayed_failed_goal.is_none() => {
                let before = attempt.reached_goals();
                attempt.process_new_steps(session);
                self.judged_at = attempt.judge_at_limit(session);

                let changed = attempt.reached_goals() != before;
                let given = &self.lesson.cards[self.card_index].script.setup;
                self.recorder.tried(session, given);
                match (attempt.has_reached_all_goals(), self.task()) {
                    // An assignment is decided by its checks, not by the run on display.
                    _ if self.checks.is_some() => (Phase::Attempting(attempt), changed),
                    (true, Some(task)) if task.seeds > 0 => {
                        let seed_test =
                            Box::new(SeedTest::new(task, attempt.learner_actions(session)));
                        (Phase::TestingSeeds(attempt, seed_test), true)
                    }
                    (true, _) => {
                        self.recorder.reached(self.card_index);
                        (Phase::GoalsReached(attempt), true)
                    }
                    (false, _) => (Phase::Attempting(attempt), changed),
                }
            }
            other => (other, false),
        };

        self.phase = phase;
        self.record_points();
        self.note_run(session);
        changed
    }

    /// Continues checking the learner's design, or testing their actions with other seeds, for one slice. Returns true
    /// while work remains. Call [`follow`](LessonPlayer::follow) afterwards.
    pub fn examine(&mut self) -> bool {
        let more = self.checks.as_mut().is_some_and(AssignmentChecks::advance);
        let has_passed = self.checks.as_ref().is_some_and(|checks| checks.report.has_passed());

        match std::mem::replace(&mut self.phase, Phase::Reading) {
            Phase::Attempting(attempt) if has_passed => {
                self.recorder.reached(self.card_index);
                self.phase = Phase::GoalsReached(attempt);
                false
            }
            Phase::Attempting(mut attempt) => {
                let more = attempt.advance_audits() || more;
                self.phase = Phase::Attempting(attempt);
                self.record_points();
                more
            }
            Phase::TestingSeeds(attempt, mut seed_test) => {
                seed_test.advance(&self.card);
                let more = !seed_test.is_over();
                self.phase = if seed_test.passed_seeds == seed_test.total_seeds {
                    self.recorder.reached(self.card_index);
                    if let Some(CardWork::Tried(moves)) = self.shown.get_mut(&self.card_index) {
                        moves.was_reached = true;
                    }
                    Phase::GoalsReached(attempt)
                } else {
                    Phase::TestingSeeds(attempt, seed_test)
                };

                self.record_points();
                more
            }
            other => {
                self.phase = other;
                more
            }
        }
    }

    /// Returns the first run in which the learner's program missed this goal, positioned at the event that caused the
    /// miss.
    pub fn failing_run(&mut self, goal: usize) -> Option<Session> {
        let failure = self.checks.as_ref()?.report.goals.get(goal)?.first_failure.as_ref()?;
        let mut session = Session::play_script(&failure.script).ok()?;
        let position = failure.missed.event.as_ref().map_or(0, |(step, _)| step + 1);
        while session.seek_step(position).halt == faultline_play::Halt::Busy {}
        session.forbid(self.forbids());
        self.displayed_failed_goal = Some(goal);
        Some(session)
    }

    /// Returns whether the learner's design is waiting to be [examined](LessonPlayer::examine).
    pub fn is_auditing(&self) -> bool {
        matches!(&self.phase, Phase::Attempting(attempt) if attempt.is_auditing())
    }

    /// Returns whether the run is playing towards the answer to a question.
    pub fn is_under_way(&self) -> bool {
        matches!(self.phase, Phase::PlayingToAnswer(..))
    }

    /// Returns the task's time scale. This is the maximum of three values: the longest time for which a goal must hold,
    /// the latest deadline of a goal, and a fifth of the task's time limit.
    pub fn time_scale(&self) -> Span {
        let Some(task) = self.task() else { return Span::ZERO };
        let part = task.time.map(|time| Span(time.us() / 5));
        let named = latest_goal_deadline(task).unwrap_or_default().since(Time::ZERO);
        longest_hold_time(task).max(part.unwrap_or_default()).max(named)
    }

    fn has_solution(&self) -> bool {
        self.card.solution().is_some() || self.task().is_some_and(|task| !task.solution.is_empty())
    }

    /// Returns the action filter for the current card.
    pub fn forbids(&self) -> ActionFilter {
        match self.task() {
            Some(task) => action_filter(task),
            None => Rc::new(|_: &Input| {
                Some(
                    tr!("you cannot change the run yet: wait until the lesson gives you a task")
                        .into(),
                )
            }),
        }
    }

    /// Returns the zero-based index of the current step.
    pub fn step(&self) -> usize {
        self.lesson.cards[self.card_index].step
    }

    // ---- internals ----

    /// Lets the session follow a question's whole script, from which the answer key was computed. A trigger directly
    /// after the question can match events that the card's run has already passed, so the run is then played again.
    fn continue_to_answer(&self, script: Script, session: &mut Session) {
        let next = script.lines.get(self.card.script.lines.len().saturating_sub(1));
        if let Some(Trigger::Every(_) | Trigger::When(Condition::Sent(_))) =
            next.map(|line| &line.trigger)
            && let Ok(mut replayed) = Session::play_script(&script)
        {
            replayed.end_at_stop();
            replayed.forbid(self.forbids());
            replayed.play_for(session.clock().since(Time::ZERO), u64::MAX);
            *session = replayed;
        } else {
            session.continue_with(script);
        }
    }

    /// Resets the current card and returns a fresh session for it.
    fn open_card(&mut self, shows_solution: bool) -> Result<Session, String> {
        let given = &self.lesson.cards[self.card_index];
        let own = self.programs.get(&self.card_index).map(String::as_str);
        let program = if shows_solution { given.solution() } else { own };
        self.card = given.with_optional_program(program)?;
        self.program = program.map(Arc::from);
        self.checks = program.and_then(|_| AssignmentChecks::new(&self.card));
        self.displayed_failed_goal = None;

        // An earlier visit may have saved the solution as the learner's own program.
        let is_copy = |text| given.is_solution(text) || given.is_copy_of_solution(text);
        self.recorder.begin(shows_solution || program.is_some_and(is_copy));
        let card = &self.card;
        let mut session = open_session(card, None)?;
        self.texts = card_texts(card, &session);

        let hints =
            self.task().into_iter().flat_map(|task| &task.hints).map(|hint| &hint.spotlight);
        self.spotlights = [&card.spotlight]
            .into_iter()
            .chain(hints)
            .map(|targets| Spotlight::new(targets, session.run()))
            .collect();

        let solution = TaskWork { was_shown: true, ..TaskWork::default() };
        self.shown.remove(&self.card_index);
        self.shown.extend(shows_solution.then_some((self.card_index, CardWork::Tried(solution))));
        self.shows_ending = false;
        self.playhead = None;
        self.is_showing_solution = shows_solution;
        self.judged_at = None;
        self.phase = match &card.prompt {
            Prompt::Read => Phase::Reading,
            Prompt::Ask(question) => Phase::AwaitingAnswer(answer_key(card, question)?),
            Prompt::Try(task) => Phase::Attempting(Attempt::begin(task, &mut session)),
        };

        self.allows_pauses.take();
        if self.task().is_some_and(|task| task.assignment.is_none()) {
            self.task_tempo = self.tempo(&session).unwrap_or(Span::from_secs(1));
        }

        session.forbid(self.forbids());
        Ok(session)
    }

    fn task(&self) -> Option<&Task> {
        match &self.card.prompt {
            Prompt::Try(task) => Some(task),
            Prompt::Read | Prompt::Ask(_) => None,
        }
    }
}

/// Returns a card's paragraphs, given the run with which the card starts.
fn card_texts(card: &Card, start: &Session) -> Vec<String> {
    card.texts.iter().map(|text| expand_placeholders(translate(text), start.run())).collect()
}
