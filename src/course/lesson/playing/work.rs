//! The learner's work in a lesson player: handing it out, and restoring it on a later visit.

use std::collections::BTreeMap;

use faultline_play_core::script::Trigger;
use faultline_play_core::{Halt, REPLAY_MAX, Session};
use faultline_sim::Time;

use super::LessonPlayer;
use crate::lesson::judging::judge::{answer_key, script_end};
use crate::lesson::programs::check_run::DEFAULT_DURATION;
use crate::lesson::submission::{CardWork, TaskWork, Work, WorkRecorder};
use crate::lesson::{Card, Prompt};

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
    #[doc(hidden)]
    pub fn card_index(&self) -> usize {
        self.card_index
    }

    /// Returns the lab of the current card.
    #[doc(hidden)]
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
    /// The current task gets its moves back, and so does each unfinished one when it opens.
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
        self.earlier_work = self.recorder.work.clone();
        self.replay_moves(session);
        self.earlier_work.retain(|_, it| matches!(it, CardWork::Tried(it) if !it.was_reached));
    }

    /// Repeats the moves that an earlier visit made in the current task.
    pub(super) fn replay_moves(&mut self, session: &mut Session) {
        let Some(CardWork::Tried(TaskWork {
            was_shown: false, program: None, acts, until, ..
        })) = self.earlier_work.remove(&self.card_index)
        else {
            return;
        };

        let play_to = |session: &mut Session, time: Time| {
            if time > session.clock() {
                session.play_for(time.since(session.clock()), REPLAY_MAX);
            }
        };

        for action in acts {
            match action.line.trigger {
                Trigger::Before(step) => {
                    while session.seek_step(step.min(REPLAY_MAX)).halt == Halt::Busy {}
                }
                Trigger::At(time) => play_to(session, time),
                _ => return,
            }

            if action.apply(session).is_err() {
                return;
            }
        }

        play_to(session, until);
        self.follow(session);
    }

    /// If the attempt was judged at the time limit, truncates the recorded work at that time, so that a replay gets the
    /// same result.
    pub(super) fn end_work_at_limit(&mut self) {
        if let (Some(limit), Some(CardWork::Tried(tried))) =
            (self.judged_at, self.recorder.work.get_mut(&self.card_index))
        {
            tried.until = tried.until.min(limit);
        }
    }
}
