//! Plays a run's actions again, at the same times, with another setup.

use faultline_kit::{Setup, run_until};
use faultline_sim::{Input, NodeId, tr};

use super::history::Recorded;
use super::recast::Recast;
use super::{EditResult, REPLAY_MAX, RejectedAction, ScheduledAction, Session};
use crate::script::{Action, Line, Script, Trigger};

/// An action of the earlier run.
struct PastAction {
    action: ScheduledAction,
    /// The input and the leader before it, unless the action was rejected.
    applied: Option<(Input, Option<NodeId>)>,
}

impl Session {
    /// Replays the run up to the playhead, in a new run that has this setting throughout.
    pub fn replay_with(&mut self, name: &str, value: u64) -> Result<EditResult, String> {
        let mut setup = self.setup().clone();
        setup.set_param(name, value)?;
        self.replay(setup, &[name])
    }

    /// Replays the run with whatever `wanted` changes in the [current settings](Session::setup_now). Other settings
    /// start as before, and change at the same times.
    pub fn replay_with_setup(&mut self, wanted: &Setup) -> Result<EditResult, String> {
        let now = self.setup_now();
        let names = self.lab().params.iter().map(|param| param.name);
        let changed: Vec<&str> =
            names.filter(|name| wanted.param(name) != now.param(name)).collect();

        let mut setup = wanted.clone();
        for param in self.lab().params.iter().filter(|it| it.live && !changed.contains(&it.name)) {
            setup.set_param(param.name, self.setup().param(param.name))?;
        }
        self.replay(setup, &changed)
    }

    /// Opens a run with this setup, and repeats the actions, except for those that set a `changed` parameter. One undo
    /// returns to the earlier run.
    fn replay(&mut self, setup: Setup, changed: &[&str]) -> Result<EditResult, String> {
        let time = self.clock();
        let description = describe_changes(self.setup(), &setup, changed);
        let earlier_nodes = self.node_ids();
        let (mut lines, mut actions) = self.lines_and_actions();

        let is_changed = |input: &Input| matches!(input, Input::Set(name, _) if changed.contains(&name.as_str()));
        let outdated: Vec<Action> = self
            .inputs()
            .map(|it| &it.input)
            .filter(|it| is_changed(it))
            .cloned()
            .map(Action::from)
            .collect();
        lines
            .retain(|line| !matches!(line.act, Action::Expect(_)) && !outdated.contains(&line.act));
        actions.retain(|it| !it.applied.as_ref().is_some_and(|(input, _)| is_changed(input)));

        let script = Script { setup, lines, digest: None };
        let kept = self.open_run(&script, description).map_err(|why| why.message)?;
        let mut recast = Recast::new(earlier_nodes, self.node_ids());
        let mut refused = Vec::new();
        for PastAction { mut action, applied } in actions {
            self.run_to(action.time, REPLAY_MAX);
            if let Some((input, leader)) = applied {
                recast.pair_leaders(leader, self.find(LEADER));
                action.text = recast.input(input).to_string();
                if let Some(message) = &mut action.message {
                    [message.from, message.to] =
                        [message.from, message.to].map(|it| recast.node(it));
                }
            }
            refused.extend(self.reapply_or_reject(action));
        }

        self.merge_actions_into_opening();
        self.seek_time(time);
        Ok(EditResult { kept, refused, chip: None })
    }

    fn node_ids(&self) -> Vec<NodeId> {
        // A scene lists only the nodes that have started.
        let mut run = self.run().snapshot();
        run_until(&mut *run, self.clock());
        run.outline().nodes.iter().map(|node| node.id).collect()
    }

    /// Returns what a replay repeats. A scenario that waits for conditions is followed again, unless the learner has
    /// changed it. Any other run, such as that of a link, is a list of actions, including those still to come.
    fn lines_and_actions(&self) -> (Vec<Line>, Vec<PastAction>) {
        let is_timed = |line: &Line| matches!(line.trigger, Trigger::At(_) | Trigger::Before(_));
        let lines = self.followed().map_or(&[][..], |script| &script.lines);
        if self.is_untouched() && !lines.iter().all(is_timed) {
            return (self.timed_story().lines, Vec::new());
        }

        let mut source = self.copy();
        if lines.iter().all(is_timed) {
            source.follow_script(REPLAY_MAX);
        }

        let inputs: Vec<Recorded> = source.inputs().cloned().collect();
        let mut actions = Vec::new();
        for Recorded { step, time, input, .. } in inputs {
            let leader = source.history().run_at(step, time).find(LEADER);
            let message = source.message_of_step(step);
            let action = ScheduledAction { time, text: input.to_string(), message };
            actions.push(PastAction { action, applied: Some((input, leader)) });
        }

        // An action that the earlier setup rejected may apply again.
        for RejectedAction { time, text, message, .. } in
            self.runs[self.current_index].rejected_actions.iter().cloned()
        {
            let index = actions.partition_point(|it| it.action.time <= time);
            let action = ScheduledAction { time, text, message };
            actions.insert(index, PastAction { action, applied: None });
        }
        (Vec::new(), actions)
    }
}

/// The selector of the node whose role an action follows.
const LEADER: &str = "leader";

/// Names a replay in the list of runs: `with nodes=6`.
fn describe_changes(earlier: &Setup, setup: &Setup, params: &[&str]) -> String {
    let variant = setup.variant().name;
    let mut changes: Vec<_> =
        params.iter().map(|name| (*name, setup.text(name).unwrap_or_default())).collect();
    if variant != earlier.variant().name {
        changes.push(("variant", variant.into()));
    }
    if setup.seed != earlier.seed || changes.is_empty() {
        changes.push(("seed", setup.seed.to_string()));
    }

    let changes: Vec<_> =
        changes.iter().map(|(name, choice)| tr!("with {name}={choice}")).collect();
    changes.join(", ")
}
