//! The scenario that a run follows, for a run with another setup.

use faultline_sim::Input;

use super::{REPLAY_MAX, Session};
use crate::script::{Action, Condition, Line, Script, Trigger};

impl Session {
    /// Returns the followed script, if it waits for conditions and the learner has not changed it. Any other run, such as
    /// that of a link, is a [list of actions](Session::past_actions).
    pub fn untouched_scenario(&self) -> Option<Script> {
        let is_timed = |line: &Line| matches!(line.trigger, Trigger::At(_) | Trigger::Before(_));
        let script =
            self.followed().filter(|it| self.is_untouched() && !it.lines.iter().all(is_timed))?;
        Some(Script { digest: None, ..script.clone() })
    }

    /// Returns the [untouched scenario](Session::untouched_scenario) for other settings, without its expectations and
    /// its changes of the `constant` settings. A condition might then hold later or never, so each line gets the time at
    /// which it runs here. `every` and `sent` triggers are kept.
    pub(super) fn timed_scenario(&self, constant: &[&str]) -> Option<Vec<Line>> {
        let scenario = self.untouched_scenario()?;
        let mut session = Session::play_script(&scenario).ok()?;
        session.follow_script(REPLAY_MAX);
        let progress = session.script_progress()?;

        let mut lines = scenario.lines;
        for (index, line) in lines.iter_mut().enumerate() {
            let waits =
                matches!(line.trigger, Trigger::Every(_) | Trigger::When(Condition::Sent(_)));
            if let Some((_, time)) = progress.completed_at(index).filter(|_| !waits) {
                line.trigger = Trigger::At(time);
            }
        }

        lines.retain(|line| match &line.act {
            Action::Input(template) => {
                !matches!(template.fixed(), Some(Input::Set(name, _)) if constant.contains(&name.as_str()))
            }
            Action::Expect(_) => false,
            Action::Say(_) | Action::Stop => true,
        });
        Some(lines)
    }
}
