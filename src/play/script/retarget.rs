//! Carries a script's actions over to an edited design, whose nodes may have other names.

use faultline_kit::Setup;
use faultline_sim::view::SceneNode;
use faultline_sim::{Input, NodeId, Time};

use super::{Action, Script};

impl Script {
    /// Returns the script for another design, without its expectations. A fault of one server remains a fault of one
    /// server if its part is renamed, or gains or loses replicas.
    pub fn for_design(&self, setup: Setup) -> Script {
        let old = nodes(&self.setup);
        let new = nodes(&setup);
        let retarget = |node: &mut NodeId| *node = counterpart(*node, &old, &new).unwrap_or(*node);
        let mut lines = self.lines.clone();
        lines.retain(|line| !matches!(line.act, Action::Expect(_)));

        for line in &mut lines {
            let Action::Input(template) = &line.act else { continue };
            let Some(mut input) = template.fixed().cloned() else { continue };

            match &mut input {
                // A command for a part, such as a new setting, is meant for all of its replicas.
                Input::Command(node, _) if *node == node.group() => {
                    retarget(node);
                    *node = node.group();
                }
                Input::Crash(node)
                | Input::Restart(node)
                | Input::Wipe(node)
                | Input::Pause(node)
                | Input::Resume(node)
                | Input::Slow(node, _)
                | Input::SlowDisk(node, _)
                | Input::Skew(node, _)
                | Input::FireTimer(node, _)
                | Input::Command(node, _)
                | Input::Fault(node, _) => retarget(node),
                Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => {
                    [from, to].into_iter().for_each(retarget)
                }
                Input::Partition(groups) => groups.iter_mut().flatten().for_each(retarget),
                _ => {}
            }
            line.act = input.into();
        }

        Script { setup, lines, digest: None }
    }
}

fn nodes(setup: &Setup) -> Vec<SceneNode> {
    let Ok(mut run) = setup.start() else { return Vec::new() };
    // A node appears in the scene only once it has started.
    while run.next_at() == Some(Time::ZERO) && run.skip() {}
    run.outline().nodes
}

/// Returns the node or part among the `new` nodes that takes the place of `node`.
fn counterpart(node: NodeId, old: &[SceneNode], new: &[SceneNode]) -> Option<NodeId> {
    let has_part =
        |nodes: &[SceneNode], id: NodeId| nodes.iter().any(|it| it.id.group() == id.group());
    let mut part = node.group();
    if !has_part(new, part) {
        // A part counts as renamed if exactly one part of its kind is new.
        let role = old.iter().find(|it| part.covers(it.id))?.view.role;
        let mut added = new.iter().filter(|it| it.view.role == role && !has_part(old, it.id));
        part = added.next()?.id.group();
        if added.any(|it| !part.covers(it.id)) {
            return None;
        }
    }

    if node == node.group() && old.iter().all(|it| it.id != node) {
        return Some(part);
    }

    let replicas = new.iter().map(|it| it.id).filter(|it| part.covers(*it));
    replicas.take(node.number().max(1).into()).last()
}
