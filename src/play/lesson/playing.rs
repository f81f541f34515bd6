//! Guides a learner through a lesson: tracks the current card and the answers, and produces the data to display.

mod checks;
mod pacing;

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::embed::options::Action;
use crate::script::{Condition, Script, Trigger};
use crate::{ActionFilter, Session, labels};
use faultline_sim::{Input, Span, StepIndex, Time};

use super::check_run::DEFAULT_DURATION;
use super::checks::{AssignmentChecks, ChecksView};
use super::guidance::{Guidance, LessonSummary, Spotlight};
use super::judge::{
    AnswerKey, Attempt, action_filter, answer_key, expand_placeholders, latest_goal_deadline,
    longest_hold_time, open_session, perform_all, script_end,
};
use super::submission::{CardWork, TaskWork, Work, WorkRecorder};
use super::trial::SeedTest;
use super::{Card, Lesson, Prompt, Task};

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
    /// The choice made for each question in this visit, by card index. It is restored when the learner returns to the
    /// card.
    answers: BTreeMap<usize, usize>,
    /// Whether the learner's first answer to each question was correct, by card index.
    first_answer_results: BTreeMap<usize, bool>,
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
    /// Restart the current card.
    Again,
    /// Restart the current task and play its solution.
    ShowHow,
    /// Show the run in which the learner's actions, repeated with another seed, missed the goals.
    Failed,
}

/// The current state of a card, as plain data for display.
#[derive(Clone, Debug, PartialEq)]
pub struct CardView {
    /// The lesson's title.
    pub title: String,
    /// The number of the current step, starting at 1.
    pub step: usize,
    /// The number of steps in the lesson.
    pub steps: usize,
    /// The current step's title.
    pub heading: String,
    /// The card's paragraphs, with placeholders expanded.
    pub texts: Vec<String>,
    /// The card's question, if it has one.
    pub question: Option<QuestionView>,
    /// The card's task, if it has one.
    pub task: Option<TaskView>,
    /// Whether there is nothing left to do on this card.
    pub is_done: bool,
    /// Whether this is the lesson's first card.
    pub is_first: bool,
    /// Whether this is the lesson's last card.
    pub is_last: bool,
    /// The panel that the card opens.
    pub panel: Option<&'static str>,
    /// The recap and score, once the last card is done.
    pub ending: Option<LessonSummary>,
}

/// The current state of a question, for display.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionView {
    /// The question, with placeholders expanded.
    pub text: String,
    /// The choices in display order, each as its text and, for a rule, its code.
    pub offers: Vec<(String, Vec<String>)>,
    /// The learner's choice, as an index into `offers`.
    pub chosen: Option<usize>,
    /// The result, once the run has reached the answer.
    pub outcome: Option<Outcome>,
}

/// The result of an answered question.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// Whether the learner's choice was right.
    pub is_right: bool,
    /// The text of the learner's choice.
    pub said: String,
    /// The text of the right choice.
    pub so: String,
    /// Feedback on a wrong choice, if the lesson has any.
    pub reply: Option<String>,
    /// The paragraphs of the explanation.
    pub answer: Vec<String>,
    /// The position in the run at which the learner's answer was refuted. `None` if the answer was right.
    pub turned: Option<StepIndex>,
}

/// The current state of a task, for display.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskView {
    /// The instructions, with placeholders expanded.
    pub text: String,
    /// The allowed actions, in script syntax.
    pub allowed: Vec<String>,
    /// The category of each allowed action.
    pub kinds: Vec<Action>,
    /// Whether the learner edits the program instead of performing actions.
    pub is_assignment: bool,
    /// The parameters that the learner may set, with their current values.
    pub settings: Vec<(&'static str, u64)>,
    /// Whether the learner's design is still being checked.
    pub is_auditing: bool,
    /// The goals and their status.
    pub goals: Vec<GoalView>,
    /// Progress of the test with other seeds, while it is running or after it has failed.
    pub seeds: Option<SeedsView>,
    /// The checks of an assignment, once the learner has run a program.
    pub checks: Option<ChecksView>,
    /// The closing paragraphs. Empty until the goals are reached.
    pub done: Vec<String>,
    /// A message if the attempt has exceeded the task's time or action limit.
    pub trouble: Option<String>,
    /// The goal that was missed, once it can no longer be reached.
    pub missed: Option<MissedGoal>,
    /// The hints revealed so far.
    pub hints: Vec<String>,
    /// The total number of hints.
    pub hint_count: usize,
    /// Descriptions of the solution's steps, while the solution is being shown.
    pub solution: Option<Vec<String>>,
    /// Whether there is a solution to show. Homework has none.
    pub has_solution: bool,
    /// Whether the task offers buttons for its actions.
    pub has_buttons: bool,
}

/// Progress of testing the learner's actions with other seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct SeedsView {
    /// The number of seeds passed so far.
    pub passed: u64,
    /// The total number of seeds to test.
    pub of: u64,
    /// Whether a seed has failed.
    pub has_failed: bool,
    /// The goal that was missed in the run that failed.
    pub missed: Option<MissedGoal>,
}

/// A goal that was not reached.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MissedGoal {
    /// The goal's description.
    pub goal: String,
    /// The index of the step that decided the goal, and a description of that step, including its time. `None` if no
    /// event affected the goal.
    pub event: Option<(StepIndex, String)>,
    /// Why the learner's actions or design miss the goal. `None` for a program, whose `event` has the reason.
    pub reason: Option<String>,
}

/// A goal and its status, for display.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalView {
    /// The goal's description.
    pub text: String,
    /// Whether the learner has reached the goal.
    pub is_reached: bool,
}

impl LessonPlayer {
    /// Starts the lesson at the step with this zero-based index. Returns the player and the session to display.
    pub fn begin(lesson: Lesson, step: usize) -> Result<(LessonPlayer, Session), String> {
        LessonPlayer::resume(lesson, step, BTreeMap::new())
    }

    /// Like `begin`, but restores the [programs](LessonPlayer::programs) of an earlier visit.
    pub fn resume(
        lesson: Lesson,
        step: usize,
        programs: BTreeMap<usize, String>,
    ) -> Result<(LessonPlayer, Session), String> {
        let card_index = lesson.cards.iter().position(|card| card.step >= step).unwrap_or(0);
        let (texts, phase) = (Vec::new(), Phase::Reading);
        let record = WorkRecorder::default();
        let card = lesson.cards[card_index].clone();
        let mut playing = LessonPlayer {
            lesson: Rc::new(lesson),
            card_index,
            card,
            program: None,
            texts,
            phase,
            recorder: record,
            programs,
            answers: BTreeMap::new(),
            first_answer_results: BTreeMap::new(),
            spotlights: Vec::new(),
            hints_revealed: 0,
            is_showing_solution: false,
            checks: None,
            displayed_failed_goal: None,
            judged_at: None,
        };
        let session = playing.open_card(false)?;
        Ok((playing, session))
    }

    /// Performs a navigation command. Returns the new session to display, or `None` if the move is not possible.
    pub fn go(&mut self, to: Move) -> Result<Option<Session>, String> {
        match to {
            Move::Next if self.card_index + 1 < self.lesson.cards.len() => self.card_index += 1,
            Move::Back if self.card_index > 0 => self.card_index -= 1,
            Move::Next | Move::Back => return Ok(None),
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
                        Some("this run is view-only: restart the task to try something else".into())
                    }));
                }
                return Ok(failed);
            }
            Move::ShowHow if !self.has_solution() => {
                return Err("this task has no solution to show".into());
            }
            Move::Again | Move::ShowHow => {}
        }
        let is_new_card = matches!(to, Move::Next | Move::Back);
        self.hints_revealed = if is_new_card { 0 } else { self.hints_revealed };
        let mut session = self.open_card(to == Move::ShowHow)?;
        if is_new_card {
            self.replay_answer(&mut session);
        }
        if let (Move::ShowHow, Some(task)) = (to, self.task()) {
            let solution = task.solution.clone();
            perform_all(&solution, &mut session).map_err(|(_, why)| why)?;
        }
        Ok(Some(session))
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

    /// Returns the program that the learner last ran for each assignment, by card index.
    pub fn programs(&self) -> &BTreeMap<usize, String> {
        &self.programs
    }

    /// Reveals the next hint of the task, if there is one.
    pub fn reveal_hint(&mut self) {
        self.hints_revealed =
            self.task().map_or(0, |task| task.hints.len()).min(self.hints_revealed + 1);
    }

    /// Returns the highlights and buttons that the player must show, and whether it must conceal the outcome.
    pub fn guidance(&self) -> Guidance {
        let lab = self.card.script.setup.lab();
        let named = |button: &super::Button| super::Button {
            label: lab.with_node_names(&button.label),
            ..button.clone()
        };
        let mut spotlights = self.spotlights.iter().take(self.hints_revealed + 1);
        Guidance {
            spotlight: spotlights
                .rfind(|it| **it != Spotlight::default())
                .cloned()
                .unwrap_or_default(),
            buttons: self.task().into_iter().flat_map(|task| &task.buttons).map(named).collect(),
            conceals_outcome: matches!(self.phase, Phase::AwaitingAnswer(_)),
        }
    }

    /// Records the learner's answer and lets the run continue to the outcome. Returns the simulated time that remains
    /// until the outcome, or `None` if no question is open or `choice` is out of range.
    pub fn choose(&mut self, choice: usize, session: &mut Session) -> Option<Span> {
        let Prompt::Ask(question) = &self.lesson.cards[self.card_index].then else { return None };
        let until = question.until.clone();
        match std::mem::replace(&mut self.phase, Phase::Reading) {
            Phase::AwaitingAnswer(key) if choice < key.options.len() => {
                let took = key.time_to_answer;
                self.continue_to_answer(until, session);
                self.answers.insert(self.card_index, choice);
                // Record the choice by its index in the lesson's text, not in the shuffled order.
                let choice = key.display_order[choice];
                self.recorder.answered(self.card_index, choice);
                if let Some(CardWork::Answered(first)) = self.recorder.work.get(&self.card_index) {
                    self.first_answer_results
                        .insert(self.card_index, key.correct_indexes.contains(first));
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
                self.recorder.tried(self.card_index, session, given);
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
        self.end_work_at_limit();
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
                more
            }
            Phase::TestingSeeds(attempt, mut seed_test) => {
                seed_test.advance(&self.card);
                let more = !seed_test.is_over();
                self.phase = match seed_test.passed_seeds == seed_test.total_seeds {
                    true => {
                        self.recorder.reached(self.card_index);
                        Phase::GoalsReached(attempt)
                    }
                    false => Phase::TestingSeeds(attempt, seed_test),
                };
                self.end_work_at_limit();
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
        while session.seek_step(position).halt == crate::Halt::Busy {}
        session.forbid(self.forbids());
        self.displayed_failed_goal = Some(goal);
        Some(session)
    }

    /// Returns the learner's work so far, for submitting or saving.
    pub fn record(&mut self) -> &mut WorkRecorder {
        &mut self.recorder
    }

    /// Returns the learner's work with `text` as the program of the current assignment, whether or not it has been run.
    /// The starting program and the solution do not replace the recorded work.
    pub fn work_with_program(&self, text: &str) -> Work {
        let (given, mut work) = (&self.lesson.cards[self.card_index], self.recorder.work.clone());
        let is_same = |other: &str| {
            other
                .trim_end()
                .lines()
                .map(str::trim_end)
                .eq(text.trim_end().lines().map(str::trim_end))
        };
        let is_recorded = matches!(work.get(&self.card_index), Some(CardWork::Tried(it)) if it.program.as_deref().is_some_and(is_same));
        let is_given =
            given.is_solution(text) || given.script.setup.program().is_some_and(|it| is_same(&it));
        if let Some(task) =
            self.task().filter(|task| task.assignment.is_some() && !is_recorded && !is_given)
        {
            // A replay always plays up to the goals' deadlines. A goal without one may be reached at any time.
            let is_open_ended = task.goals.iter().any(|goal| goal.proof.deadline().is_none());
            let begin = script_end(&given.script).map_or(Time::ZERO, |(time, _)| time);
            let until =
                if is_open_ended { begin + task.time.unwrap_or(DEFAULT_DURATION) } else { begin };
            let program = Some(format!("{}\n", text.trim_end()));
            work.insert(
                self.card_index,
                CardWork::Tried(TaskWork { program, until, ..TaskWork::default() }),
            );
        }
        work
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

    #[doc(hidden)]
    #[deprecated(note = "renamed to `time_scale`")]
    pub fn lasts(&self) -> Span {
        self.time_scale()
    }

    fn has_solution(&self) -> bool {
        self.card.solution().is_some() || self.task().is_some_and(|task| !task.solution.is_empty())
    }

    /// Returns the action filter for the current card.
    pub fn forbids(&self) -> ActionFilter {
        match self.task() {
            Some(task) => action_filter(task),
            None => Rc::new(|_: &Input| {
                Some("you cannot change the run yet: wait until the lesson gives you a task".into())
            }),
        }
    }

    /// Returns the zero-based index of the current step.
    pub fn step(&self) -> usize {
        self.lesson.cards[self.card_index].step
    }

    /// Returns the view of the current card. `session` must be the session on display.
    pub fn card_view(&self, session: &Session) -> CardView {
        let card = &self.lesson.cards[self.card_index];
        let is_done =
            matches!(self.phase, Phase::Reading | Phase::Answered(..) | Phase::GoalsReached(_));
        let is_last = self.card_index + 1 == self.lesson.cards.len();
        CardView {
            title: self.lesson.title.clone(),
            step: card.step + 1,
            steps: self.lesson.steps.len(),
            heading: self.lesson.steps[card.step].clone(),
            texts: self.texts.clone(),
            question: self.question_view(),
            task: self.task_view(session),
            is_done,
            is_first: self.card_index == 0,
            is_last,
            panel: card.panel,
            ending: (is_last && is_done).then(|| self.final_summary()),
        }
        .with_node_names(session.lab())
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `card_view`")]
    pub fn shown(&self, session: &Session) -> CardView {
        self.card_view(session)
    }

    /// Restores the work of an earlier visit, and evaluates its answers for the final score.
    pub fn restore(&mut self, work: Work) {
        for (&card_index, done) in &work {
            if let (
                CardWork::Answered(choice),
                Some(card @ Card { then: Prompt::Ask(question), .. }),
            ) = (done, self.lesson.cards.get(card_index))
            {
                self.first_answer_results.extend(
                    answer_key(card, question)
                        .map(|key| (card_index, key.correct_indexes.contains(choice))),
                );
            }
        }
        self.recorder.work = work;
    }

    /// Shows the questions up to the current step as answered, with the [restored](LessonPlayer::restore) answers.
    pub fn show_restored_answers(&mut self, session: &mut Session) {
        for (&index, done) in &self.recorder.work {
            if let (CardWork::Answered(choice), Some(card)) = (done, self.lesson.cards.get(index))
                && let Prompt::Ask(question) = &card.then
                && card.step <= self.card.step
                && let Ok(key) = answer_key(card, question)
            {
                let shown = key.display_order.iter().position(|it| it == choice);
                self.answers.extend(shown.map(|shown| (index, shown)));
            }
        }
        self.replay_answer(session);
    }

    // ---- internals ----

    /// Plays the current question to its outcome, if it has been answered before.
    fn replay_answer(&mut self, session: &mut Session) {
        if let Some(&choice) = self.answers.get(&self.card_index) {
            self.choose(choice, session);
            session.follow_script(crate::REPLAY_MAX);
            self.follow(session);
        }
    }

    /// Lets the session follow a question's whole script, from which the answer key was computed. A trigger directly
    /// after the question can match events that the card's run has already passed, so the run is then played again.
    fn continue_to_answer(&self, script: Script, session: &mut Session) {
        let next = script.lines.get(self.card.script.lines.len().saturating_sub(1));
        if let Some(Trigger::Every(_) | Trigger::When(Condition::Sent { .. })) =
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

    /// If the attempt was judged at the time limit, truncates the recorded work at that time, so that a replay gets the
    /// same result.
    fn end_work_at_limit(&mut self) {
        if let (Some(limit), Some(CardWork::Tried(tried))) =
            (self.judged_at, self.recorder.work.get_mut(&self.card_index))
        {
            tried.until = tried.until.min(limit);
        }
    }

    fn final_summary(&self) -> LessonSummary {
        let count = |is_it: fn(&Prompt) -> bool| {
            self.lesson.cards.iter().filter(|card| is_it(&card.then)).count()
        };
        let reached = |was_shown: bool| {
            self.recorder.work.values().filter(|done| matches!(done, CardWork::Tried(it) if it.was_reached && it.was_shown == was_shown)).count()
        };
        LessonSummary {
            recap: self.lesson.recap.clone(),
            question_count: count(|then| matches!(then, Prompt::Ask(_))),
            right_answers: self.first_answer_results.values().filter(|is_right| **is_right).count(),
            task_count: count(|then| matches!(then, Prompt::Try(_))),
            solved_tasks: reached(false),
            solutions_shown: reached(true),
        }
    }

    /// Resets the current card and returns a fresh session for it.
    fn open_card(&mut self, shows_solution: bool) -> Result<Session, String> {
        let given = &self.lesson.cards[self.card_index];
        let own = self.programs.get(&self.card_index).map(String::as_str);
        let program = if shows_solution { given.solution() } else { own };
        self.card = given.with_optional_program(program)?;
        self.program = program.map(Arc::from);
        (self.checks, self.displayed_failed_goal) =
            (program.and_then(|_| AssignmentChecks::new(&self.card)), None);
        // An earlier visit may have saved the solution as the learner's own program.
        self.recorder.begin(shows_solution || program.is_some_and(|text| given.is_solution(text)));
        let card = &self.card;
        let mut session = open_session(card, None)?;
        let name = |text: &String| expand_placeholders(text, session.current_run());
        self.texts = card.texts.iter().map(name).collect();
        let hints =
            self.task().into_iter().flat_map(|task| &task.hints).map(|hint| &hint.spotlight);
        self.spotlights = [&card.spotlight]
            .into_iter()
            .chain(hints)
            .map(|targets| Spotlight::new(targets, session.current_run()))
            .collect();
        (self.is_showing_solution, self.judged_at) = (shows_solution, None);
        self.phase = match &card.then {
            Prompt::Read => Phase::Reading,
            Prompt::Ask(question) => Phase::AwaitingAnswer(answer_key(card, question)?),
            Prompt::Try(task) => Phase::Attempting(Attempt::begin(task, &mut session)),
        };
        session.forbid(self.forbids());
        Ok(session)
    }

    fn task(&self) -> Option<&Task> {
        match &self.card.then {
            Prompt::Try(task) => Some(task),
            Prompt::Read | Prompt::Ask(_) => None,
        }
    }

    fn question_view(&self) -> Option<QuestionView> {
        let (key, chosen, over) = match &self.phase {
            Phase::AwaitingAnswer(key) => (key, None, false),
            Phase::PlayingToAnswer(key, choice) => (key, Some(*choice), false),
            Phase::Answered(key, choice) => (key, Some(*choice), true),
            Phase::Reading
            | Phase::Attempting(_)
            | Phase::TestingSeeds(..)
            | Phase::GoalsReached(_) => {
                return None;
            }
        };
        let offer = |offer: &super::judge::AnswerOption| (offer.text.clone(), offer.code.clone());
        Some(QuestionView {
            text: key.text.clone(),
            offers: key.display_order.iter().map(|index| offer(&key.options[*index])).collect(),
            chosen: chosen
                .and_then(|chosen| key.display_order.iter().position(|index| *index == chosen)),
            outcome: chosen.filter(|_| over).map(|chosen| question_outcome(key, chosen)),
        })
    }

    fn task_view(&self, session: &Session) -> Option<TaskView> {
        let task = self.task()?;
        let (attempt, seed_test, reached) = match &self.phase {
            Phase::Attempting(attempt) => (attempt, None, false),
            Phase::TestingSeeds(attempt, seed_test) => (attempt, Some(seed_test.as_ref()), false),
            Phase::GoalsReached(attempt) => (attempt, None, true),
            Phase::Reading
            | Phase::AwaitingAnswer(_)
            | Phase::PlayingToAnswer(..)
            | Phase::Answered(..) => {
                return None;
            }
        };
        let goals = task.goals.iter().zip(attempt.reached_goals());
        let goals =
            goals.map(|(goal, is_reached)| GoalView { text: goal.text.clone(), is_reached });
        let limit_message = match attempt.exceeded_limits(session) {
            _ if reached || seed_test.is_some() => None,
            (0, false) => None,
            (0, true) => Some("The time is up.".to_string()),
            (more, _) => {
                let acts = task.acts.unwrap_or_default();
                let only = if acts == 1 {
                    "Only 1 action counts".to_string()
                } else {
                    format!("Only {acts} actions count")
                };
                Some(format!("{only}: undo {more} of your actions, or try again."))
            }
        };
        let is_late = seed_test.is_none()
            && !reached
            && !attempt.is_auditing()
            && (attempt.exceeded_limits(session).1
                || attempt.has_failed_goal()
                || attempt.is_overdue(session));
        let name = |text: &String| expand_placeholders(text, session.current_run());
        Some(TaskView {
            text: name(&task.text),
            hints: task
                .hints
                .iter()
                .take(self.hints_revealed)
                .map(|hint| name(&hint.text))
                .collect(),
            hint_count: task.hints.len(),
            solution: self.is_showing_solution.then(|| describe_solution(task, session)),
            has_solution: self.has_solution(),
            has_buttons: !task.buttons.is_empty(),
            allowed: task.allowed.clone(),
            kinds: allowed_action_kinds(task),
            is_assignment: task.assignment.is_some(),
            settings: settable_params(task, session),
            is_auditing: attempt.is_auditing(),
            goals: goals.collect(),
            seeds: seed_test.map(SeedTest::view),
            checks: self
                .checks
                .as_ref()
                .map(|checks| checks.report.view(self.displayed_failed_goal)),
            done: task.done.iter().filter(|_| reached).map(name).collect(),
            trouble: limit_message,
            missed: if is_late { attempt.missed_goal(session) } else { None },
        })
    }
}

/// Describes each step of a task's solution.
fn describe_solution(task: &Task, session: &Session) -> Vec<String> {
    let step = |solution_step: &super::SolutionStep| {
        let setting =
            solution_step.words.strip_prefix("set ").and_then(|rest| rest.split_once(' '));
        let setting = setting.and_then(|(name, value)| Some((session.lab().param(name)?, value)));
        let action = match (
            task.buttons.iter().find(|button| button.action == solution_step.words),
            setting,
        ) {
            (Some(button), _) => button.label.clone(),
            (None, Some((param, value))) => {
                let value = value.parse().map_or(value.to_string(), |value| param.text(value));
                let value = labels::choice_label(session.lab(), param, &value);
                format!("Set “{}” to {value} {}", param.label, param.unit).trim_end().into()
            }
            (None, None) => labels::detailed_action_label(session.lab(), &solution_step.words),
        };
        if solution_step.after > Span::ZERO {
            format!("After {}: {action}", solution_step.after)
        } else {
            action
        }
    };
    task.solution.iter().map(step).collect()
}

/// Returns the category of each action that a task allows.
fn allowed_action_kinds(task: &Task) -> Vec<Action> {
    let kind = |act: &String| match act.split(' ').next().unwrap_or_default() {
        "cut" | "heal" | "link" => Action::Cut,
        "partition" => Action::Partition,
        "drop" | "duplicate" | "delay" | "hurry" | "corrupt" | "fire" => Action::Message,
        "command" | "fault" | "set" => Action::Load,
        _ => Action::Kill,
    };
    task.allowed.iter().map(kind).collect()
}

/// Returns the parameters that a task lets the learner set, with their values. A bare `set` allows all tunable
/// parameters.
fn settable_params(task: &Task, session: &Session) -> Vec<(&'static str, u64)> {
    let lab = session.lab();
    let set = |act: &String| act.split(' ').next() == Some("set");
    let named =
        task.allowed.iter().filter(|act| set(act)).flat_map(|act| match act.split_once(' ') {
            Some((_, name)) => lab.param(name).into_iter().collect(),
            None => lab.tunable_params().collect::<Vec<_>>(),
        });
    named.map(|param| (param.name, session.param(param.name))).collect()
}

fn question_outcome(key: &AnswerKey, chosen: usize) -> Outcome {
    let is_right = key.correct_indexes.contains(&chosen);
    let picked = &key.options[chosen];
    let right_option = key.correct_indexes.first().map_or(picked, |right| &key.options[*right]);
    Outcome {
        is_right,
        said: picked.text.clone(),
        so: right_option.text.clone(),
        reply: picked.feedback.clone().filter(|_| !is_right),
        answer: key.explanation.clone(),
        // If the picked choice's condition never held, the choice counts as refuted at the step where the right choice
        // became true.
        turned: (!is_right).then(|| picked.deciding_step.max(right_option.deciding_step)),
    }
}
