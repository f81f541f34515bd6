//! The learner's work in a lesson player: handing it out, and restoring it on a later visit.

use std::collections::BTreeMap;

use faultline_play::script::Trigger;
use faultline_play::{Halt, REPLAY_MAX, Session};
use faultline_sim::Time;

use super::{LessonPlayer, Phase};
use crate::lesson::judging::judge::{answer_key, script_end};
use crate::lesson::programs::check_run::DEFAULT_DURATION;
use crate::lesson::submission::{CardWork, TaskWork, Work, WorkRecorder};
use crate::lesson::{Lesson, Prompt, Screen};

impl LessonPlayer {
    /// Returns the learner's work so far, for submitting or saving.
    pub fn record(&mut self) -> &mut WorkRecorder {
        &mut self.recorder
    }

    /// Returns the program that the learner last ran for each assignment, by card index.
    pub fn programs(&self) -> &BTreeMap<usize, String> {
        &self.programs
    }

    /// Returns the index of the current card.
    pub fn card_index(&self) -> usize {
        self.card_index
    }

    /// Returns the lab of the current card.
    pub fn lab(&self) -> &'static faultline_kit::Lab {
        self.lesson.cards[self.card_index].script.setup.lab()
    }

    /// Returns the learner's work with `text` as the program of the current assignment, whether or not it has been run.
    /// The starting program and the solution do not replace the recorded work.
    pub fn work_with_program(&self, text: &str) -> Work {
        let given = &self.lesson.cards[self.card_index];
        let mut work = self.recorder.work.clone();
        let is_same = |other: &str| {
            other
                .trim_end()
                .lines()
                .map(str::trim_end)
                .eq(text.trim_end().lines().map(str::trim_end))
        };

        let is_recorded = matches!(
            work.get(&self.card_index), Some(CardWork::Tried(it)) if it.program.as_deref().is_some_and(is_same)
        );
        let is_given =
            given.is_solution(text) || given.script.setup.program().is_some_and(|it| is_same(&it));
        if let Some(task) =
            self.task().filter(|task| task.assignment.is_some() && !is_recorded && !is_given)
        {
            // A replay always plays up to the goals' deadlines. A goal without one may be reached at any time.
            let is_open_ended = task.goals.iter().any(|goal| goal.criterion.deadline().is_none());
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

    /// Returns the state of the page, from which the lesson can [resume](LessonPlayer::resume).
    pub fn screen(&self) -> Screen {
        Screen {
            card: self.card_index,
            shows_ending: self.shows_ending,
            is_finished: self.is_finished(),
            shown: self.shown.clone(),
            hints: self.hints_revealed,
            playhead: self.playhead,
            review: self.review.clone(),
            corrected: self.corrected.clone(),
        }
    }

    /// Notes the moves and the playhead of the run on display. A program's run always opens at its start.
    pub(super) fn note_run(&mut self, session: &Session) {
        let is_other_run =
            matches!(&self.phase, Phase::TestingSeeds(_, test) if test.failure_was_shown);
        if is_other_run || self.task().is_some_and(|task| task.assignment.is_some()) {
            return;
        }

        let mut is_moved = (session.position(), session.clock()) != session.end();
        if self.task().is_some() {
            let was_shown = self.is_showing_solution;
            let was_reached = matches!(self.phase, Phase::GoalsReached(_));
            let moves = TaskWork::of(session, &self.card.script.setup, was_shown);

            // Only moves record how far the run was played.
            if let Phase::Attempting(attempt)
            | Phase::TestingSeeds(attempt, _)
            | Phase::GoalsReached(attempt) = &self.phase
            {
                is_moved |= moves.is_none() && attempt.has_advanced(session);
            }

            self.shown.remove(&self.card_index);
            if moves.is_some() || was_shown || was_reached {
                let moves = TaskWork { was_reached, was_shown, ..moves.unwrap_or_default() };
                self.shown.insert(self.card_index, CardWork::Tried(moves));
            }
        }

        self.playhead = is_moved.then(|| (session.position(), session.clock()));
    }

    /// Opens the current card with the answer or the moves with which it was left.
    pub(super) fn reopen_card(&mut self) -> Result<Session, String> {
        let shown = self.shown.remove(&self.card_index);
        self.card = self.lesson.cards[self.card_index].clone();
        let was_shown = matches!(&shown, Some(CardWork::Tried(it)) if it.was_shown);
        let mut session = self.open_card(was_shown && self.has_solution())?;

        match (shown, &self.phase) {
            (Some(CardWork::Answered(choice)), Phase::AwaitingAnswer(key)) => {
                if let Some(offer) = key.display_order.iter().position(|it| *it == choice) {
                    self.choose(offer, &mut session);
                    session.follow_script(REPLAY_MAX);
                    self.follow(&session);
                }
            }
            (Some(CardWork::Tried(moves)), Phase::Attempting(_))
                if moves.was_shown == self.is_showing_solution =>
            {
                let is_complete = repeat_moves(&moves, &mut session);
                self.follow(&session);
                if moves.was_reached && is_complete {
                    self.skip_to_success();
                    self.note_run(&session);
                }
            }
            _ => {}
        }
        Ok(session)
    }

    /// Shows the task as solved, without testing the other seeds again.
    fn skip_to_success(&mut self) {
        self.phase = match std::mem::replace(&mut self.phase, Phase::Reading) {
            Phase::Attempting(attempt) | Phase::TestingSeeds(attempt, _) => {
                Phase::GoalsReached(attempt)
            }
            other => other,
        };
    }

    /// Records the points of an unfinished attempt. If it was judged at the time limit, its work ends at that time, so
    /// that a replay gets the same result.
    pub(super) fn record_points(&mut self) {
        let unfinished = match &self.phase {
            Phase::Attempting(attempt) => Some((attempt, None)),
            Phase::TestingSeeds(attempt, test) => Some((attempt, Some(&**test))),
            _ => None,
        };
        if let (Some((attempt, seed_test)), Some(task)) = (unfinished, self.task()) {
            let (goals, seeds) = attempt.goals_and_seeds_passed(seed_test, self.checks.as_ref());
            let is_judged = self.checks.as_ref().is_none_or(|it| it.report.is_complete());
            let points = if is_judged { task.points(goals, seeds) } else { 0 };
            self.recorder.earned(self.card_index, points);
        }

        if let (Some(limit), Some(CardWork::Tried(tried))) =
            (self.judged_at, self.recorder.work.get_mut(&self.card_index))
        {
            tried.until = tried.until.min(limit);
        }
    }
}

/// Returns whether each of the answers is right, by card index.
pub(super) fn answer_results(lesson: &Lesson, work: &Work) -> BTreeMap<usize, bool> {
    let result = |(&index, done): (&usize, &CardWork)| {
        let card = lesson.cards.get(index)?;
        let (CardWork::Answered(choice), Prompt::Ask(question)) = (done, &card.prompt) else {
            return None;
        };
        Some((index, answer_key(card, question).ok()?.correct_indexes.contains(choice)))
    };
    work.iter().filter_map(result).collect()
}

/// Repeats a learner's moves, and plays as far as they did. Returns false if the run rejects a move.
fn repeat_moves(moves: &TaskWork, session: &mut Session) -> bool {
    let play_to = |session: &mut Session, time: Time| {
        if time > session.clock() {
            session.play_for(time.since(session.clock()), REPLAY_MAX);
        }
    };

    for action in &moves.acts {
        match action.line.trigger {
            Trigger::Before(step) => {
                while session.seek_step(step.min(REPLAY_MAX)).halt == Halt::Busy {}
            }
            Trigger::At(time) => play_to(session, time),
            _ => return false,
        }

        if action.apply(session).is_err() {
            return false;
        }
    }

    play_to(session, moves.until);
    true
}
