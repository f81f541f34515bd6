//! Paces a learner's try, so that its verdict comes within seconds.

use faultline_sim::Span;

use super::{LessonPlayer, Phase};
use crate::lesson::judge::Attempt;
use crate::lesson::trial::TaskTrial;
use crate::lesson::{SolutionStep, Task};
use crate::session::Segment;
use crate::{Rhythm, Session};

/// Maximum real microseconds from the last action of a try to its verdict.
const VERDICT_US: u64 = 4_000_000;

impl LessonPlayer {
    /// Returns whether the run should start playing after the learner's latest action. It stays paused if the next action
    /// may have to come at the same instant.
    pub fn plays_after_action(&self, session: &Session) -> bool {
        self.current_try(session).is_some_and(|(task, attempt, actions)| {
            let next = task.solution.get(actions.len());
            is_finished(task, attempt, session) || next.is_some_and(|next| next.after > Span::ZERO)
        })
    }

    /// Returns the pacing that plays a try to its verdict, if it is too slow at `tempo`, the simulated time per real
    /// second. A try that would fail is not hurried while the learner may still be adding actions.
    pub fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        let (task, attempt, actions) = self.current_try(session)?;
        let (is_right, until) = TaskTrial::new(&self.card, task, &actions).ok()?.verdict()?;
        let from = session.clock();
        let is_slow = until.since(from).us() * 1_000_000 / tempo.us().max(1) > VERDICT_US;
        let hurry = Segment { from, until, playback_us: VERDICT_US };
        Rhythm::from_segments(vec![hurry])
            .filter(|_| is_slow && (is_right || is_finished(task, attempt, session)))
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
