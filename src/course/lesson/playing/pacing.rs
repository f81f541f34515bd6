//! Paces a learner's try, so that its verdict comes within seconds.

use faultline_play_core::{Rhythm, Segment, Session};
use faultline_sim::{Span, StepIndex, Time};

use super::{LessonPlayer, Phase};
use crate::lesson::judging::judge::Attempt;
use crate::lesson::judging::trial::TaskTrial;
use crate::lesson::programs::random_faults::RECOVERY_GOALS;
use crate::lesson::{SolutionStep, Task};

/// Maximum real microseconds of playback from the last action of a try to its verdict. The verdict is due within 5 s,
/// which must also cover computing the try in advance, and frames that fall behind under heavy traffic.
const VERDICT_US: u64 = 2_500_000;

/// The seconds after the last fault in which a design's recovery is looked for. A goal covers the last five seconds, so
/// it may still be met just after a fault that will make it fail.
const RECOVERY_SECONDS: std::ops::Range<u64> = 6..30;

impl LessonPlayer {
    /// Returns whether the run should start playing after the learner's latest action. It stays paused if the next action
    /// may have to come at the same instant.
    pub fn plays_after_action(&self, session: &Session) -> bool {
        !session.is_network_manual()
            && self.current_try(session).is_some_and(|(task, attempt, actions)| {
                let next = task.solution.get(actions.len());
                is_finished(task, attempt, session)
                    || next.is_some_and(|next| next.after > Span::ZERO)
            })
    }

    /// Returns the pacing that plays a try to its verdict, if it is too slow at `tempo`, the simulated time per real
    /// second. A try that would fail is not hurried while the learner may still be adding actions.
    pub fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        let (task, attempt, _) = self.current_try(session)?;
        let (is_right, rhythm) = self.pace_to_verdict(session, tempo)?;
        (is_right || is_finished(task, attempt, session)).then_some(rhythm)
    }

    /// Like [`direct`](LessonPlayer::direct), for a try that the learner has declared finished.
    pub fn direct_finished_try(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        self.pace_to_verdict(session, tempo).map(|(_, rhythm)| rhythm)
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
        ahead.follow_script(faultline_play_core::REPLAY_MAX);
        let last_action = ahead.inputs().last()?.time;
        let mut times = RECOVERY_SECONDS.map(|seconds| last_action + Span::from_secs(seconds));
        let recovery =
            times.find(|time| ahead.seek_time_fully(*time).is_ok() && !ahead.service().failed);
        recovery.filter(|time| *time > session.clock())
    }

    /// Returns the last moment at which the task's goals require a program to have recovered. The script may inject more
    /// faults from the goals' deadline on, so this is one millisecond earlier.
    #[doc(hidden)]
    pub fn program_recovery(&self) -> Option<Time> {
        let criteria = self.task()?.goals.iter().map(|goal| &goal.proof);
        let recoveries =
            criteria.filter(|it| it.lab_goal().is_some_and(|name| RECOVERY_GOALS.contains(&name)));
        let deadline = recoveries.filter_map(|it| it.deadline()).max()?;
        Some(Time(deadline.0.saturating_sub(1_000)))
    }

    /// Returns whether the try will succeed, and the pacing that shortens the wait for that verdict.
    fn pace_to_verdict(&self, session: &Session, tempo: Span) -> Option<(bool, Rhythm)> {
        let (task, _, actions) = self.current_try(session)?;
        // The trial would count each input of one gesture as an action.
        let task = Task { acts: None, ..task.clone() };
        let (is_right, until) = TaskTrial::new(&self.card, &task, &actions).ok()?.verdict()?;
        let from = session.clock();
        let is_slow = until.since(from).us() * 1_000_000 / tempo.us().max(1) > VERDICT_US;
        let hurry = Rhythm::from_segments(vec![Segment { from, until, playback_us: VERDICT_US }])?;
        is_slow.then_some((is_right, hurry))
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

/// Returns whether the learner has used every allowed action, or as many as the solution needs.
fn is_finished(task: &Task, attempt: &Attempt, session: &Session) -> bool {
    let used = attempt.learner_steps(session).count();
    task.acts.is_some_and(|acts| used as u64 >= acts)
        || (1..=attempt.learner_actions(session).len()).contains(&task.solution.len())
}
