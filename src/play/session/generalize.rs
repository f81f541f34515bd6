//! Generalizes a run into a script that also works with other seeds and settings.

use crate::script::{Action, ActionWords, Condition, Line, Script, Trigger, read_action};
use crate::session::history::Recorded;
use faultline_sim::{Input, NodeId, Reading, Time};

use super::{REPLAY_MAX, Session};

impl Session {
    /// Returns the current run as a script for other seeds.
    ///
    /// If the learner changed nothing, this is the followed script. Otherwise each action keeps its delay after the
    /// previous one. An action on a node with a role, such as the leader, targets that role instead. Actions on single
    /// messages are omitted, because another seed produces different messages.
    pub fn story(&self) -> Script {
        match self.followed() {
            Some(script) if self.is_untouched() => Script { digest: None, ..script.clone() },
            _ => self.generalized_actions(),
        }
    }

    /// Returns [`Session::story`] with its triggers replaced by the times at which they fire in this run. This is
    /// useful because, with other settings, a trigger's condition might become true later or never. `every` and `sent`
    /// triggers are kept.
    pub fn timed_story(&self) -> Script {
        let mut story = self.story();
        let Ok(mut session) = Session::play_script(&story) else { return story };

        session.follow_script(REPLAY_MAX);
        let Some(following) = session.script_progress() else { return story };

        for (index, line) in story.lines.iter_mut().enumerate() {
            let waits =
                matches!(line.trigger, Trigger::Every(_) | Trigger::When(Condition::Sent(_)));
            if let Some((_, time)) = following.completed_at(index)
                && !waits
            {
                line.trigger = Trigger::At(time);
            }
        }
        story
    }

    fn generalized_actions(&self) -> Script {
        let mut lines: Vec<Line> = Vec::new();
        let mut last = Time::ZERO;
        for recorded in self.inputs().filter(|recorded| !targets_message(&recorded.input)) {
            let role = replaceable_node(&recorded.input)
                .and_then(|node| self.role_of_node(recorded, node));
            let act = role.and_then(|role| with_selector(&recorded.input, role.name, self.lab()));

            // Before the first action, wait until some node has the role.
            if let Some(_) = &act
                && let Some(role) = role
                && lines.is_empty()
            {
                last = self.first_resolved_at(role.name).unwrap_or(last);
                let some = Condition::Role(role, None);
                lines.push(unnumbered_line(Trigger::When(some.clone()), Action::Expect(some)));
            }

            let act = act.unwrap_or_else(|| Action::from(recorded.input.clone()));
            lines.push(unnumbered_line(Trigger::After(recorded.time.since(last)), act));
            last = recorded.time;
        }

        for (index, line) in lines.iter_mut().enumerate() {
            line.number = index + 2;
        }
        Script { setup: self.setup().clone(), lines, digest: None }
    }

    /// Returns the selector that resolved to `node` just before an input, if any.
    fn role_of_node(&self, recorded: &Recorded, node: NodeId) -> Option<&'static Reading> {
        let run = self.history().run_at(recorded.step, recorded.time);
        let mut selectors = self.lab().all_selectors();
        selectors.find(|selector| run.selected(selector) == Some(node))
    }

    /// Returns the time at which a selector first resolved to a node. Roles change only at turning points, so only the
    /// turning points are checked.
    fn first_resolved_at(&self, role: &str) -> Option<Time> {
        let mut from = 0;
        while let Some(step) = self.marks().turning_from(from) {
            let time = self.marks().get(step)?.time;
            if self.history().run_at(step + 1, time).find(role).is_some() {
                return Some(time);
            }
            from = step + 1;
        }
        None
    }
}

fn unnumbered_line(trigger: Trigger, act: Action) -> Line {
    Line { number: 0, trigger, act }
}

fn targets_message(input: &Input) -> bool {
    match input {
        Input::Drop(_)
        | Input::Duplicate(_)
        | Input::Delay(..)
        | Input::Hurry(_)
        | Input::Corrupt(_) => true,
        Input::Crash(_)
        | Input::Restart(_)
        | Input::Wipe(_)
        | Input::Pause(_)
        | Input::Resume(_)
        | Input::Slow(..)
        | Input::SlowDisk(..)
        | Input::Skew(..)
        | Input::Cut(..)
        | Input::Heal(..)
        | Input::HealAll
        | Input::Partition(_)
        | Input::Link(..)
        | Input::FireTimer(..)
        | Input::Command(..)
        | Input::Fault(..)
        | Input::Set(..) => false,
    }
}

/// Returns the single node that an input targets, if a role could replace it.
fn replaceable_node(input: &Input) -> Option<NodeId> {
    match input {
        Input::Crash(node)
        | Input::Wipe(node)
        | Input::Pause(node)
        | Input::Slow(node, _)
        | Input::SlowDisk(node, _)
        | Input::Skew(node, _)
        | Input::FireTimer(node, _)
        | Input::Command(node, _)
        | Input::Fault(node, _) => Some(*node),
        Input::Restart(_)
        | Input::Resume(_)
        | Input::Cut(..)
        | Input::Heal(..)
        | Input::HealAll
        | Input::Partition(_)
        | Input::Link(..)
        | Input::Drop(_)
        | Input::Duplicate(_)
        | Input::Delay(..)
        | Input::Hurry(_)
        | Input::Corrupt(_)
        | Input::Set(..) => None,
    }
}

/// Returns the same action with its node replaced by the selector `role`.
fn with_selector(input: &Input, role: &str, lab: &'static faultline_kit::Lab) -> Option<Action> {
    let mut action = ActionWords::from(input);
    *action.arguments.first_mut()? = role.into();
    read_action(&action.to_string(), lab).ok()
}
