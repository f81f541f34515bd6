//! Decides how the run plays after a learner's action.
//!
//! An action plays far enough to show its effect, and then the run waits. It plays on to the verdict only if the goals
//! are being reached, or if no action is left.
//!
//! An action plays for at most a quarter of the time until the script's next action or the time limit. If the `solution`
//! would fail with such pauses, it plays no longer than the solution waits at that point. Without a solution, the run
//! waits at each action until the goals are being reached.

use std::rc::Rc;

use faultline_play::explain::walk::Moments;
use faultline_play::{Rhythm, Segment, Session};
use faultline_sim::{Span, StepIndex, Time};

use super::{LessonPlayer, Phase};
use crate::lesson::judging::judge::{Attempt, open_session, perform_all};
use crate::lesson::judging::trial::{Forecast, SeedTest, TaskTrial, reaches_goals};
use crate::lesson::programs::random_faults::RECOVERY_GOALS;
use crate::lesson::{Lesson, Prompt, SolutionStep, Task};

/// Maximum real microseconds of playback from the last action of a try to its verdict. The verdict is due within 5 s,
/// which must also cover computing the try in advance, and frames that fall behind under heavy traffic.
const VERDICT_US: u64 = 2_500_000;

/// The seconds after the last fault in which a design's recovery is looked for. A goal covers the last five seconds, so
/// it may still be met just after a fault that will make it fail.
const RECOVERY_SECONDS: std::ops::Range<u64> = 6..30;

/// Maximum real microseconds of playback for the effect of an action, and for each of its moments.
const EFFECT_US: u64 = 3_000_000;
const MOMENT_US: u64 = 1_000_000;

/// Maximum length of an effect, in real seconds at the task's speed.
const EFFECT_SECONDS_MAX: u64 = 5;

/// An effect takes at most one part in this many of the time until the script's next action or the verdict, so that
/// time remains for further actions.
const TIME_LEFT_PARTS: u64 = 4;

/// Approximate real seconds that playback should take for a task's [time scale](LessonPlayer::time_scale).
const TIME_SCALE_SECONDS: u64 = 6;

/// How the run plays after a learner's action.
#[derive(Clone, Debug, PartialEq)]
pub enum ActionPlayback {
    /// It waits at once, because the next action may have to come at the same instant.
    Wait,
    /// It plays to the end of this pacing, and then waits.
    Effect(Rhythm),
    /// It plays to the verdict.
    Verdict {
        /// A time just after the verdict.
        until: Time,
        /// The pacing, if the usual speed is too slow.
        rhythm: Option<Rhythm>,
    },
}

impl LessonPlayer {
    /// Returns how the run plays after the learner's latest action, or `None` if there is no undecided try or the
    /// network is manual. `tempo` is the simulated time per real second.
    pub fn playback_after_action(&self, session: &Session, tempo: Span) -> Option<ActionPlayback> {
        let (task, attempt, actions) = self.current_try(session)?;
        if session.is_network_manual() || attempt.exceeded_limits(session).1 {
            return None;
        }

        let forecast = self.forecast(task, &actions)?;
        if !attempt.can_continue(session) || forecast.is_solved && self.passes_seeds(task, &actions)
        {
            let rhythm = hurry(session.clock(), forecast.until, tempo);
            return Some(ActionPlayback::Verdict { until: forecast.until, rhythm });
        }

        let mut end = self.latest_effect_end(session, &forecast);
        if !self.allows_pauses(task) {
            let next = self.solution().get(actions.len());
            end = end.min(session.clock() + next.map_or(Span::ZERO, |next| next.after));
        }
        Some(self.effect(session, end).map_or(ActionPlayback::Wait, ActionPlayback::Effect))
    }

    /// Returns whether the run should start playing after the learner's latest action. It stays paused if the next action
    /// may have to come at the same instant.
    pub fn plays_after_action(&self, session: &Session) -> bool {
        let playback = self.playback_after_action(session, self.task_tempo);
        playback.is_some_and(|it| it != ActionPlayback::Wait)
    }

    /// Returns the pacing that plays a try to its verdict, if it is too slow at `tempo`, the simulated time per real
    /// second. A try that would fail is not hurried while the learner may still add actions.
    pub fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        let (task, attempt, actions) = self.current_try(session)?;
        let forecast = self.forecast(task, &actions)?;
        let is_decided = forecast.is_solved || !attempt.can_continue(session);
        hurry(session.clock(), forecast.until, tempo).filter(|_| is_decided)
    }

    /// Like [`direct`](LessonPlayer::direct), for a try that the learner has declared finished.
    pub fn direct_finished_try(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        let (task, _, actions) = self.current_try(session)?;
        hurry(session.clock(), self.forecast(task, &actions)?.until, tempo)
    }

    /// Returns whether further actions could still solve the current task.
    pub fn can_continue(&self, session: &Session) -> bool {
        matches!(&self.phase, Phase::Attempting(attempt) if attempt.can_continue(session))
    }

    /// Returns the simulated time per real second that suits the current card and its run.
    pub fn tempo(&self, session: &Session) -> Option<Span> {
        let needed = Span(self.time_scale().us() / TIME_SCALE_SECONDS);
        session.tempo().max((needed > Span::ZERO).then_some(needed))
    }

    /// Paces homework like `lesson`, which is the same lesson with its solutions. They are never shown.
    pub fn pace_like(&mut self, lesson: Lesson) {
        self.paced_lesson = Rc::new(lesson);
        self.allows_pauses.take();
    }

    /// Returns the position at which the learner's actions reached the last goal. Playback should stop there, because
    /// a goal may hold for less than a frame.
    pub fn solved_position(&self) -> Option<StepIndex> {
        let (Phase::TestingSeeds(attempt, _) | Phase::GoalsReached(attempt)) = &self.phase else {
            return None;
        };
        if self.task().is_some_and(|it| it.assignment.is_none()) {
            attempt.solved_position()
        } else {
            None
        }
    }

    /// Returns when the run of a design that solves its task has recovered from the task's faults, unless `session` is
    /// already past that time. The checks often finish while the run still shows the outage.
    pub fn design_recovery(&self, session: &Session) -> Option<Time> {
        session.lab().designer?;
        let is_design_task = self.task()?.assignment.is_some();
        if !is_design_task || !matches!(self.phase, Phase::GoalsReached(_)) {
            return None;
        }

        let mut ahead = Session::play_script(session.followed()?).ok()?;
        ahead.follow_script(faultline_play::REPLAY_MAX);
        let last_action = ahead.inputs().last()?.time;
        let mut times = RECOVERY_SECONDS.map(|seconds| last_action + Span::from_secs(seconds));
        let recovery =
            times.find(|time| ahead.seek_time_fully(*time).is_ok() && !ahead.service().failed);
        recovery.filter(|time| *time > session.clock())
    }

    /// Returns the last moment at which the task's goals require a program to have recovered. The script may inject more
    /// faults from the goals' deadline on, so this is one millisecond earlier.
    pub fn program_recovery(&self) -> Option<Time> {
        let criteria = self.task()?.goals.iter().map(|goal| &goal.criterion);
        let recoveries =
            criteria.filter(|it| it.lab_goal().is_some_and(|name| RECOVERY_GOALS.contains(&name)));
        let deadline = recoveries.filter_map(|it| it.deadline()).max()?;
        Some(Time(deadline.0.saturating_sub(1_000)))
    }

    /// Plays the actions in advance, with no further action after them.
    fn forecast(&self, task: &Task, actions: &[SolutionStep]) -> Option<Forecast> {
        // The trial would count each input of one gesture as an action.
        let task = Task { acts: None, ..task.clone() };
        TaskTrial::new(&self.card, &task, actions).ok()?.forecast()
    }

    /// Returns whether the actions also work with the task's other seeds. If not, another action is still needed.
    fn passes_seeds(&self, task: &Task, actions: &[SolutionStep]) -> bool {
        let mut test = SeedTest::new(task, actions.to_vec());
        while !test.is_over() {
            test.advance(&self.card);
        }
        test.passed_seeds == test.total_seeds
    }

    /// Returns the time by which the effect of the latest action must have been shown.
    fn latest_effect_end(&self, session: &Session, forecast: &Forecast) -> Time {
        let now = session.clock();
        let next = forecast.scripted_times.iter().find(|time| **time > now);
        let left = next.unwrap_or(&forecast.until).since(now);
        now + Span((left.us() / TIME_LEFT_PARTS).min(self.task_tempo.us() * EFFECT_SECONDS_MAX))
    }

    /// Returns the pacing that shows each moment after the latest action and one more second, up to `end`.
    fn effect(&self, session: &Session, end: Time) -> Option<Rhythm> {
        let now = session.clock();
        let mut moments = Moments::default();
        let mut times = vec![now];
        times.extend(moments.up_to(session, end).iter().map(|it| it.time).filter(|it| *it > now));
        times.push(end.min(times[times.len() - 1] + self.task_tempo));
        times.dedup();

        let playback_us = MOMENT_US.min(EFFECT_US / times.len() as u64);
        let segment = |pair: &[Time]| Segment { from: pair[0], until: pair[1], playback_us };
        Rhythm::from_segments(times.windows(2).map(segment).collect())
    }

    /// Returns whether the solution still works if the effect of each action plays before the next one. Without a
    /// solution that is unknown, and the answer is no.
    fn allows_pauses(&self, task: &Task) -> bool {
        *self.allows_pauses.get_or_init(|| match self.solution() {
            [] => false,
            [_] => true,
            solution => self
                .with_pauses(task, solution)
                .is_some_and(|actions| reaches_goals(&self.card, task, &actions) == Ok(true)),
        })
    }

    /// Delays each action until the effect of the previous one has played.
    fn with_pauses(&self, task: &Task, actions: &[SolutionStep]) -> Option<Vec<SolutionStep>> {
        let mut session = open_session(&self.card, None).ok()?;
        Attempt::begin(task, &mut session);

        let mut actions = actions.to_vec();
        for next in 1..actions.len() {
            perform_all(&actions[next - 1..next], &mut session).ok()?;
            let end = self.latest_effect_end(&session, &self.forecast(task, &actions[..next])?);
            let pause = self.effect(&session, end).map(|it| it.end().since(session.clock()));
            actions[next].after = actions[next].after.max(pause.unwrap_or_default());
        }
        Some(actions)
    }

    fn solution(&self) -> &[SolutionStep] {
        match self.paced_lesson.cards.get(self.card_index).map(|card| &card.prompt) {
            Some(Prompt::Try(task)) => &task.solution,
            Some(Prompt::Read | Prompt::Ask(_)) | None => &[],
        }
    }

    /// Returns the undecided try and its actions, if the learner has acted.
    fn current_try(&self, session: &Session) -> Option<(&Task, &Attempt, Vec<SolutionStep>)> {
        let (Some(task), Phase::Attempting(attempt)) = (self.task(), &self.phase) else {
            return None;
        };
        let actions = attempt.learner_actions(session);
        (!actions.is_empty() && !attempt.has_failed_goal()).then_some((task, attempt, actions))
    }
}

/// Returns the pacing that shortens the wait for a verdict, if that is too long at `tempo`.
fn hurry(from: Time, until: Time, tempo: Span) -> Option<Rhythm> {
    let is_slow = until.since(from).us() * 1_000_000 / tempo.us().max(1) > VERDICT_US;
    Rhythm::from_segments(vec![Segment { from, until, playback_us: VERDICT_US }])
        .filter(|_| is_slow)
}
