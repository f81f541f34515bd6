//! Turning points: their kinds, and which of them share a moment.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_kit::scene::SceneExt;
use faultline_kit::{Lab, Run};
use faultline_sim::{Cause, Fact, NodeId, Step};

use super::INTERVAL;
use crate::explain::narrate::{moment_templates, routine_rules};

/// The rule that has a sentence of its own, or else all rules that fired.
pub(super) type Kind = Vec<&'static str>;

type Arguments = Vec<(&'static str, Fact)>;

/// A notable change of one kind, on one or more nodes.
pub(super) struct Turn {
    /// The latest of the steps.
    pub step: Rc<Step>,
    pub kind: Kind,
    pub nodes: BTreeSet<NodeId>,
    /// The rule's sentence for one node and for several, and the values that it shows.
    pub own_sentence: Option<([&'static str; 2], Arguments)>,
}

/// The `moment:` lines of a lab's rules.
pub(super) struct Rules {
    sentences: Vec<(&'static str, [&'static str; 2])>,
    routine: Vec<&'static str>,
}

impl Rules {
    pub fn of(lab: &Lab) -> Rules {
        Rules { sentences: moment_templates(lab), routine: routine_rules(lab) }
    }

    /// Returns the turning point of a step that `run` has just taken, if it has one.
    pub fn turn(&self, step: &Rc<Step>, run: &dyn Run) -> Option<Turn> {
        let node = step.node.filter(|_| step.changes.iter().any(|it| it.notable))?;
        let fired: Kind =
            step.fired.iter().map(|it| it.rule).filter(|it| !self.routine.contains(it)).collect();
        let own = fired.iter().find_map(|rule| self.sentences.iter().find(|it| it.0 == *rule));
        (fired.is_empty() == step.fired.is_empty()).then(|| Turn {
            step: step.clone(),
            kind: own.map_or(fired, |(rule, _)| vec![rule]),
            nodes: [node].into(),
            own_sentence: own.map(|(_, forms)| (*forms, arguments(forms[0], step, node, run))),
        })
    }
}

impl Turn {
    /// Returns whether one sentence describes this turning point and an earlier one.
    pub fn joins(&self, earlier: &Turn) -> bool {
        (&self.kind, &self.own_sentence) == (&earlier.kind, &earlier.own_sentence)
            && self.nodes.is_disjoint(&earlier.nodes)
            && self.step.time <= earlier.step.time + INTERVAL
    }
}

fn arguments(template: &str, step: &Step, node: NodeId, run: &dyn Run) -> Arguments {
    let scene = run.outline();
    let fields = scene.node(node).into_iter().flat_map(|it| &it.view.fields);
    let mut all = Arguments::from_iter(fields.map(|it| (it.name, it.value.clone().into())));
    if let Cause::Deliver(message) = &step.cause {
        all.push(("sender", message.from.into()));
    }
    all.retain(|(name, _)| template.contains(&format!("{{{name}}}")));
    all
}
