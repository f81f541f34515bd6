//! Replays a learner's work in a lesson to compute its score: right answers, goals reached and seeds passed.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::Hasher;
use std::rc::Rc;

use faultline_play::script::{Action, Template, Trigger};
use faultline_play::{Halt, Session};
use faultline_sim::language::in_english;
use faultline_sim::program::ProgramError;
use faultline_sim::{Digest, Span, Time};
use serde::{Deserialize, Serialize};

use super::LessonRef;
use super::revision::answered_choices;
use super::work::{CardWork, TaskWork, TimedAction, Work};
use crate::lesson::judging::judge::{
    AnswerKey, Attempt, action_filter, answer_key, latest_goal_deadline, open_session,
};
use crate::lesson::judging::trial::SeedTest;
use crate::lesson::programs::checks::AssignmentChecks;
use crate::lesson::{Card, Lesson, Prompt, Task};
use crate::outage::{OnCallShift, Outage, ShiftEnd};

/// Maximum number of steps per slice of work, before yielding to the caller.
const STEPS_PER_SLICE: u64 = 5_000;

/// A lesson and its answer key. Each answer is computed when it is first needed.
pub struct LessonKey {
    /// Identifies the lesson's text and seed.
    pub about: LessonRef,
    /// The parsed lesson.
    pub lesson: Lesson,
    answers: Vec<OnceCell<Result<AnswerKey, String>>>,
}

impl LessonKey {
    /// Creates a key without computing any answers yet.
    pub fn new(mut about: LessonRef, lesson: Lesson) -> LessonKey {
        if lesson.is_round() {
            about.sum = lesson.round_checksum();
        }
        let answers = lesson.cards.iter().map(|_| OnceCell::new()).collect();
        LessonKey { about, lesson, answers }
    }

    fn answer_key_of(&self, card_index: usize) -> Option<&Result<AnswerKey, String>> {
        let card = &self.lesson.cards[card_index];
        let Prompt::Ask(question) = &card.prompt else { return None };
        Some(self.answers[card_index].get_or_init(|| in_english(|| answer_key(card, question))))
    }

    /// Returns the line of the first question that has no right choice, if there is one.
    pub fn unanswerable_line(&self) -> Option<usize> {
        self.lesson.cards.iter().enumerate().find_map(|(index, card)| {
            let Prompt::Ask(question) = &card.prompt else { return None };
            let answer = self.answer_key_of(index)?.as_ref().ok()?;
            answer.correct_indexes.is_empty().then_some(question.line)
        })
    }

    /// Returns the text of a choice and whether it is right. `card_index` identifies the question's card.
    pub fn choice(&self, card_index: usize, choice: usize) -> Option<(&str, bool)> {
        let card_key = self.answer_key_of(card_index)?.as_ref().ok()?;
        Some((
            card_key.options.get(choice)?.text.as_str(),
            card_key.correct_indexes.contains(&choice),
        ))
    }
}

/// A count out of a total, such as 2 of 3.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fraction {
    /// The number achieved.
    pub got: u64,
    /// The maximum possible.
    pub of: u64,
}

/// A learner's first answer to a question.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FirstAnswer {
    /// The text of the question.
    pub question: String,
    /// The text of the learner's choice.
    pub choice: String,
    /// Whether the choice is right.
    pub is_right: bool,
}

/// The result of replaying a learner's work.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Score {
    /// The number of questions whose first answer was right, out of all questions.
    pub answers: Fraction,
    /// Goals reached with the lesson's own seed.
    pub goals: Fraction,
    /// Seeds with which the learner's actions reach all goals of their task.
    pub seeds: Fraction,
    /// Digest of all actions and their results.
    pub digest: String,
}

impl Score {
    /// Returns whether the score is the maximum possible.
    pub fn is_full(&self) -> bool {
        [self.answers, self.goals, self.seeds].iter().all(|share| share.got == share.of)
    }
}

/// A replay in progress. Drive it with [`Replay::advance`].
pub struct Replay {
    key: Rc<LessonKey>,
    work: Work,
    /// Index of the next card.
    card_index: usize,
    /// The task being replayed.
    task_replay: Option<TaskReplay>,
    /// The shift being replayed, if the task is an outage.
    shift: Option<OnCallShift>,
    score: Score,
    digest: Digest,
    /// The learner's actions with their times, used to detect copying. Actions from a displayed solution are excluded.
    timed_actions: Vec<String>,
    /// The points for tasks. One whose solution was shown earns none.
    task_points: Fraction,
    /// The first error that stopped one of the learner's programs.
    pub program_error: Option<ProgramError>,
    /// The points that copies of a solution have earned without being marked as shown, if there are such copies.
    pub copied_points: Option<u64>,
    /// The choice for each question's card, as numbered in the text that the learner had.
    submitted_choices: BTreeMap<usize, usize>,
    /// The cards whose attempts continue past their recorded end while a goal is open. A learner stops when the goals
    /// of their own text are reached, which may be too early for a corrected goal.
    pub continued_cards: BTreeSet<usize>,
}

impl Replay {
    /// Prepares to replay `work` against the lesson in `key`.
    pub fn new(key: Rc<LessonKey>, work: Work) -> Replay {
        Replay::of_version(&key.about.sum, &work, key.clone(), work.clone())
    }

    /// Like [`Replay::new`], for work that was `submitted` in the lesson's version with this checksum.
    pub fn of_version(sum: &str, submitted: &Work, key: Rc<LessonKey>, work: Work) -> Replay {
        let mut score = Score::default();
        let mut task_points = Fraction::default();
        for card in &key.lesson.cards {
            match &card.prompt {
                Prompt::Read => {}
                Prompt::Ask(_) => score.answers.of += 1,
                Prompt::Try(task) => {
                    score.goals.of += task.goals.len() as u64;
                    score.seeds.of += 1 + task.seeds;
                    task_points.of += task.points(task.goals.len() as u64, 1 + task.seeds);
                }
            }
        }

        let mut digest = Digest::default();
        digest.write(sum.as_bytes());
        digest.write_u64(key.about.seed.unwrap_or_default());
        Replay {
            key,
            work,
            card_index: 0,
            task_replay: None,
            shift: None,
            score,
            digest,
            timed_actions: Vec::new(),
            task_points,
            program_error: None,
            copied_points: None,
            submitted_choices: answered_choices(submitted).collect(),
            continued_cards: BTreeSet::new(),
        }
    }

    /// Does one slice of work. Returns `None` until the replay has finished, then the score or the reason why it
    /// failed.
    pub fn advance(&mut self) -> Option<Result<Score, String>> {
        match in_english(|| self.advance_card()) {
            Ok(true) => None,
            Ok(false) => {
                self.score.digest = self.digest_with(self.score.answers);
                Some(Ok(self.score.clone()))
            }
            Err(why) => Some(Err(why)),
        }
    }

    /// Returns the digest that the work has if the key counts this many answers as right.
    pub fn digest_with(&self, Fraction { got, of }: Fraction) -> String {
        let mut digest = self.digest.clone();
        [got, of].into_iter().for_each(|count| digest.write_u64(count));
        digest.text()
    }

    /// Returns the points so far: one for each right answer, and those for the tasks' goals and seeds. A task earns no
    /// points if its solution was shown. A round of *Be the node* has one for each mistake whose two answers are right.
    pub fn points(&self) -> Fraction {
        let lesson = &self.key.lesson;
        if lesson.is_round() {
            let answers = self.answers();
            let is_known = |title: &&String| {
                answers.iter().filter(|it| it.is_right && it.question == **title).count() == 2
            };
            return Fraction {
                got: lesson.steps.iter().filter(is_known).count() as u64,
                of: lesson.steps.len() as u64,
            };
        }

        let answers = self.score.answers;
        let tasks = self.task_points;
        Fraction { got: answers.got + tasks.got, of: answers.of + tasks.of }
    }

    /// Returns whether the learner has restored the service without the solution, and has named the cause. Returns
    /// `None` unless the task is an outage.
    pub fn is_outage_solved(&self) -> Option<bool> {
        self.key.lesson.outage.as_ref()?;
        Some(self.task_points.got > 0 && self.score.answers.got > 0)
    }

    /// Returns the learner's answers, in card order.
    pub fn answers(&self) -> Vec<FirstAnswer> {
        let answer = |(&card_index, done): (&usize, &CardWork)| {
            let (CardWork::Answered(choice), Prompt::Ask(question)) =
                (done, &self.key.lesson.cards.get(card_index)?.prompt)
            else {
                return None;
            };

            let (choice, is_right) = self.key.choice(card_index, *choice)?;
            let lesson = &self.key.lesson;
            let question = if lesson.is_round() {
                &lesson.steps[lesson.cards[card_index].step]
            } else {
                &question.text
            };
            Some(FirstAnswer { question: question.clone(), choice: choice.into(), is_right })
        };

        self.work.iter().filter_map(answer).collect()
    }

    /// Returns whether the learner attempted any task without viewing its solution.
    pub fn has_own_work(&self) -> bool {
        self.work.values().any(|done| matches!(done, CardWork::Tried(tried) if !tried.was_shown))
    }

    /// Returns the timed actions that can distinguish one learner from another. Actions at the very start of a task are
    /// omitted, because they have the same time for everyone.
    pub fn into_moments(self) -> Vec<String> {
        self.timed_actions
    }

    /// Runs the replay to completion.
    pub fn finish(mut self) -> Result<Score, String> {
        loop {
            if let Some(score) = self.advance() {
                return score;
            }
        }
    }

    /// Replays one second of an on-call shift. Reaching all of its goals also counts as one passed seed.
    fn advance_shift(&mut self, outage: &Outage, tried: &TaskWork) -> Result<(), String> {
        let mut shift = match self.shift.take() {
            Some(shift) => shift,
            None => OnCallShift::replay(Rc::new(outage.clone()), &tried.orders)?,
        };
        if !shift.catch_up(tried.until.0 / 1_000_000).map_err(|why| why.to_string())? {
            self.shift = Some(shift);
            return Ok(());
        }

        let reached = match self.key.lesson.par() {
            Some(par) => par.goals_reached(&shift).into_iter().map(u64::from).sum(),
            None => u64::from(shift.end() == Some(ShiftEnd::Restored)),
        };
        let seeds = u64::from(reached == self.score.goals.of);
        self.score.goals.got = reached;
        self.score.seeds.got = seeds;
        self.digest.write(shift.digest().as_bytes());
        self.digest.write_u8(u8::from(tried.was_shown));

        let orders = tried.orders.iter().map(|order| format!("{} {}", order.action, order.at));
        orders.clone().for_each(|order| self.digest.write(order.as_bytes()));
        if !tried.was_shown {
            self.task_points.got += reached + seeds;
            self.timed_actions.extend(orders);
        }

        self.card_index += 1;
        Ok(())
    }

    /// Does one slice of work, and returns whether more remains.
    fn advance_card(&mut self) -> Result<bool, String> {
        let key = self.key.clone();
        if let (Some(outage), 0, Some(CardWork::Tried(tried))) =
            (&key.lesson.outage, self.card_index, self.work.get(&0))
        {
            return self.advance_shift(outage, &tried.clone()).map(|()| true);
        }
        let Some(card) = self.key.lesson.cards.get(self.card_index) else { return Ok(false) };

        let heading = || format!("“{}”", self.key.lesson.steps[card.step]);
        match (self.task_replay.take(), self.work.get(&self.card_index), &card.prompt) {
            (Some(mut replay), done, Prompt::Try(_)) => {
                let over = replay.advance().map_err(|why| format!("{}: {why}", heading()))?;
                if !over {
                    self.task_replay = Some(replay);
                    return Ok(true);
                }

                let (reached, seeds) = replay.goals_and_seeds_passed();
                self.program_error = self.program_error.take().or_else(|| replay.program_error());
                self.score.goals.got += reached;
                self.score.seeds.got += seeds;
                if let Some(CardWork::Tried(tried @ TaskWork { was_shown: false, .. })) = done {
                    let points = replay.task.points(reached, seeds);
                    self.task_points.got += points;
                    if tried.program.as_ref().is_some_and(|it| card.is_copy_of_solution(it)) {
                        *self.copied_points.get_or_insert(0) += points;
                    }
                }

                let digest = replay.recorded_digest.unwrap_or_else(|| replay.session.digest());
                self.digest.write(digest.as_bytes());
                [reached, seeds].into_iter().for_each(|count| self.digest.write_u64(count));
            }
            (None, Some(CardWork::Tried(tried)), Prompt::Try(_)) => {
                self.digest.write_u8(u8::from(tried.was_shown));
                tried.program.iter().for_each(|text| self.digest.write(text.as_bytes()));
                let replay = TaskReplay::begin(card, tried.clone());
                let mut replay = replay.map_err(|why| format!("{}: {why}", heading()))?;
                replay.continues = self.continued_cards.contains(&self.card_index);
                if !tried.was_shown {
                    let time = replay.session.clock();
                    let step = replay.session.position();
                    let begin = [Trigger::At(time), Trigger::Before(step)];
                    let own =
                        tried.acts.iter().filter(|timed| !begin.contains(&timed.line.trigger));
                    self.timed_actions
                        .extend(own.map(|timed| format!("{} {}", self.card_index, timed.line)));
                    self.timed_actions.extend(tried.program.clone());
                }

                self.task_replay = Some(replay);
                return Ok(true);
            }
            (_, Some(CardWork::Answered(choice)), Prompt::Ask(_)) => {
                let Some((_, right)) = self.key.choice(self.card_index, *choice) else {
                    return Err(format!("{} has no answer {}", heading(), choice + 1));
                };
                self.score.answers.got += u64::from(right);
                self.digest.write_u64(self.card_index as u64);
                self.digest.write_u64(self.submitted_choices[&self.card_index] as u64);
            }
            _ => {}
        }

        self.card_index += 1;
        Ok(true)
    }
}

/// Returns whether a task still takes an attempt's program, or else each of its actions. It judges no goals.
pub(super) fn accepts(card: &Card, tried: &TaskWork) -> bool {
    // Starting a program would run the learner's code before the page can guard against it.
    if let Some(program) = &tried.program {
        return card.with_program(program).is_ok();
    }

    let Ok(mut replay) = TaskReplay::begin(card, tried.clone()) else { return false };
    while !replay.pending_actions.is_empty() {
        if replay.advance().is_err() {
            return false;
        }
    }
    true
}

/// The replay of one task.
struct TaskReplay {
    /// The task's card, with the learner's program if there is one.
    card: Card,
    task: Task,
    session: Session,
    attempt: Attempt,
    pending_actions: VecDeque<TimedAction>,
    until: Time,
    /// Whether the run continues past the recorded end while a goal is open.
    continues: bool,
    /// The run's digest at the recorded end, once it has continued.
    recorded_digest: Option<String>,
    /// The test with additional seeds, which starts once the goals are reached with the lesson's own seed.
    seed_test: Option<SeedTest>,
    /// The checks of a programming assignment. They cover the lesson's own seed as well as the additional seeds.
    checks: Option<AssignmentChecks>,
    /// The first error that stopped the program in the first run. A restart removes it from the run.
    first_error: Option<ProgramError>,
}

impl TaskReplay {
    fn begin(card: &Card, tried: TaskWork) -> Result<TaskReplay, String> {
        let card = card.with_optional_program(tried.program.as_deref())?;
        let Prompt::Try(task) = card.prompt.clone() else {
            return Err("this is not a task".into());
        };

        let mut session = open_session(&card, None)?;
        let attempt = Attempt::begin(&task, &mut session);
        session.forbid(action_filter(&task));

        // A program is graded on the whole run, even if the learner watched only part of that run.
        let until =
            tried.program.and(latest_goal_deadline(&task)).unwrap_or_default().max(tried.until);
        let pending_actions = tried.acts.into();
        Ok(TaskReplay {
            card,
            task,
            session,
            attempt,
            pending_actions,
            until,
            continues: false,
            recorded_digest: None,
            seed_test: None,
            checks: None,
            first_error: None,
        })
    }

    /// Does one slice of work, and returns whether the task is finished.
    fn advance(&mut self) -> Result<bool, String> {
        if let Some(checks) = &mut self.checks {
            return Ok(!checks.advance());
        }
        if let Some(seed_test) = &mut self.seed_test {
            seed_test.advance(&self.card);
            return Ok(seed_test.is_over());
        }

        if self.attempt.advance_audits() {
            return Ok(false);
        }

        let next = self.pending_actions.front().map(|timed| &timed.line.trigger);
        let halt = match next {
            Some(Trigger::Before(step)) => self.session.seek_step(*step).halt,
            Some(Trigger::At(time)) => self.play_to(*time),
            Some(_) => return Err("an action has no time".into()),
            None => self.play_to(self.until),
        };

        self.attempt.process_new_steps(&self.session);
        match (halt, self.pending_actions.pop_front()) {
            (Halt::Busy, timed) => {
                timed.into_iter().for_each(|timed| self.pending_actions.push_front(timed));
                Ok(false)
            }
            (Halt::Full, Some(_)) => Err("the run ends before its last action".into()),
            (_, Some(timed)) => timed.apply(&mut self.session).map(|()| false),
            (_, None) if self.task.counts_every_run() => {
                self.checks = AssignmentChecks::new(&self.card);
                Ok(self.checks.is_none())
            }
            (_, None)
                if self.attempt.has_reached_all_goals()
                    && AssignmentChecks::new(&self.card).is_some() =>
            {
                self.checks =
                    AssignmentChecks::new(&self.card).map(|it| it.fail_fast(0..=self.task.seeds));
                Ok(false)
            }
            (_, None) if self.attempt.has_reached_all_goals() && self.task.seeds > 0 => {
                let actions = self.attempt.learner_actions(&self.session);
                self.seed_test = Some(SeedTest::new(&self.task, actions));
                Ok(false)
            }
            (_, None)
                if self.continues
                    && !self.attempt.has_reached_all_goals()
                    && let Some(end) = self.attempt.last_chance(&self.session)
                    && self.until < end =>
            {
                self.recorded_digest.get_or_insert_with(|| self.session.digest());
                self.until = end.min(self.until + Span::from_secs(1));
                Ok(false)
            }
            (_, None) => Ok(true),
        }
    }

    /// Returns the first error that stopped the program, in the first run or in a check.
    fn program_error(&self) -> Option<ProgramError> {
        let stopped = self.first_error.clone().or_else(|| self.current_error());
        stopped.or_else(|| self.checks.as_ref()?.report.main_failure()?.error.clone())
    }

    fn current_error(&self) -> Option<ProgramError> {
        self.session.run().program()?.nodes.into_iter().find_map(|node| node.error)
    }

    fn play_to(&mut self, time: Time) -> Halt {
        let clock = self.session.clock();
        if time <= clock {
            return Halt::There;
        }

        // Look for a program's error once a second.
        let is_watched = self.first_error.is_none() && self.session.run().program().is_some();
        let end = if is_watched { time.min(clock + Span::from_secs(1)) } else { time };
        let halt = self.session.play_for(end.since(clock), STEPS_PER_SLICE).halt;
        self.first_error = self.first_error.take().or_else(|| self.current_error());
        let is_midway = end < time && self.session.clock() == end;
        if is_midway && matches!(halt, Halt::There | Halt::Quiet) { Halt::Busy } else { halt }
    }

    /// Returns the number of goals reached, and the number of seeds with which all goals were reached.
    fn goals_and_seeds_passed(&self) -> (u64, u64) {
        if self.task.has_served_nobody(self.session.run()) {
            return (0, 0);
        }

        self.attempt.goals_and_seeds_passed(self.seed_test.as_ref(), self.checks.as_ref())
    }
}

impl TimedAction {
    pub(crate) fn apply(&self, session: &mut Session) -> Result<(), String> {
        let words = match &self.line.act {
            Action::Input(act) => Template::to_string(act),
            Action::Expect(_) | Action::Say(_) | Action::Stop => {
                return Err(format!("`{}` is not an action", self.line.act));
            }
        };

        let done = if self.joined {
            session.input_of(&words).and_then(|input| session.act_too(input))
        } else {
            session.act_from_text(&words)
        };
        done.map(drop).map_err(|why| format!("{}: {}", self.line, why.0))
    }
}
