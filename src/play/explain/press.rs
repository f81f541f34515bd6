//! Recovers the presses of buttons from a run's inputs.
//!
//! One button can apply several inputs, and a script or a link records only the inputs. The presses are therefore
//! derived from the run: inputs at one instant form a press if they equal an action that the
//! lab suggested just before, or if they change several links in the same way.

use faultline_kit::{Lab, Run};
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, StepIndex};

use crate::explain::names::labels;
use crate::{Recorded, Session};

/// Number of presses per run for which scripted inputs are compared with the lab's suggestions. Each comparison replays
/// a part of the run, and a script can repeat an input thousands of times.
const SCRIPTED_LOOKUPS_MAX: usize = 100;

/// The inputs that one press of a button applies.
#[derive(Clone, Debug, PartialEq)]
pub struct Press {
    /// The inputs, in order. Never empty.
    pub inputs: Vec<Recorded>,
    /// The text of the lab's button, if the inputs equal a suggested action.
    pub button: Option<String>,
}

impl Press {
    /// Returns the button's text, or else a description of the inputs: "Cut 3 links".
    pub fn label(&self, lab: &Lab) -> String {
        let inputs: Vec<&Input> = self.inputs.iter().map(|recorded| &recorded.input).collect();
        self.button.clone().unwrap_or_else(|| labels::inputs_label(lab, &inputs))
    }

    /// Returns whether this step applied one of the inputs.
    pub fn contains(&self, step: StepIndex) -> bool {
        self.inputs.iter().any(|recorded| recorded.step == step)
    }
}

/// The presses of a run, in order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Presses(Vec<Press>);

impl Presses {
    /// Returns the presses of a session's current run.
    pub fn of(session: &Session) -> Presses {
        Presses::default().updated(session).unwrap_or_default()
    }

    /// Returns the presses of a session's current run, or `None` if they equal these. Reuses the presses that precede
    /// the first changed input, so the session must have the setup from which these presses were derived.
    pub fn updated(&self, session: &Session) -> Option<Presses> {
        let known: Vec<&Recorded> = self.0.iter().flat_map(|press| &press.inputs).collect();
        let inputs: Vec<&Recorded> = session.inputs().collect();
        let same = known.iter().zip(&inputs).take_while(|(old, new)| old == new).count();
        let changes = [known.get(same), inputs.get(same)];
        let changed_at = changes.into_iter().flatten().map(|recorded| recorded.time).min()?;
        let kept = self.0.iter().take_while(|press| press.inputs[0].time < changed_at);
        let mut presses: Vec<Press> = kept.cloned().collect();
        let new = &inputs[inputs.partition_point(|recorded| recorded.time < changed_at)..];

        for mut instant in new.chunk_by(|one, next| one.time == next.time) {
            while let Some(first) = instant.first() {
                let is_looked_up = !first.is_scripted() || presses.len() < SCRIPTED_LOOKUPS_MAX;
                let before = is_looked_up.then(|| session.run_before(first));
                let suggested = || {
                    let (count, label) = match_suggestion(before.as_deref()?, instant)?;
                    Some((count, label.map(|it| session.lab().with_node_names(&it))))
                };

                let (count, button) = suggested().unwrap_or_else(|| (count_alike(instant), None));
                let inputs = instant[..count].iter().copied().cloned().collect();
                presses.push(Press { inputs, button });
                instant = &instant[count..];
            }
        }
        Some(Presses(presses))
    }

    /// Returns all presses.
    pub fn all(&self) -> &[Press] {
        &self.0
    }

    /// Returns the press whose input was applied in this step.
    pub fn at_step(&self, step: StepIndex) -> Option<&Press> {
        let later = self.0.partition_point(|press| press.inputs[0].step <= step);
        self.0[..later].last().filter(|press| press.contains(step))
    }
}

/// Finds the longest action that `before` suggests and that `inputs` begin with. Returns its input count, and its
/// label unless a stopped node has missed one of its faults.
fn match_suggestion(before: &dyn Run, inputs: &[&Recorded]) -> Option<(usize, Option<String>)> {
    let scene = before.scene();
    let is_missed = |input: &Input| {
        let Input::Fault(node, _) = input else { return false };
        scene.nodes.iter().any(|it| it.id == *node && it.condition != Condition::Up)
    };

    let matched = |action: &SuggestedAction| {
        let mut run = before.snapshot();
        let mut count = 0;
        let mut is_whole = true;

        // A press skips the inputs that the run rejects, such as the crash of a node that is already down.
        for input in &action.inputs {
            if run.apply(input).is_err() {
                is_whole &= !is_missed(input);
                continue;
            }
            inputs.get(count).filter(|recorded| recorded.input == *input)?;
            count += 1;
        }

        (count > 0).then(|| (count, is_whole.then(|| action.label.clone())))
    };

    let suggested = scene.stage.acts.iter().rev();
    let candidates = suggested.filter(|action| action.inputs.contains(&inputs[0].input));
    candidates.filter_map(matched).max_by_key(|(count, label)| (*count, label.is_some()))
}

/// Counts the leading inputs that change links in the same way, as the controls for links and partitions do.
fn count_alike(inputs: &[&Recorded]) -> usize {
    let is_alike = |next: &Input| match (&inputs[0].input, next) {
        (Input::Cut(..), Input::Cut(..)) | (Input::Heal(..), Input::Heal(..)) => true,
        (Input::Link(.., one), Input::Link(.., other)) => one == other,
        (Input::Partition(one), Input::Partition(other)) => {
            let is_pair = |groups: &[Vec<NodeId>]| groups.len() == 2 && groups.concat().len() == 2;
            is_pair(one) && is_pair(other) && one[0] == other[0]
        }
        _ => false,
    };

    1 + inputs[1..].iter().take_while(|recorded| is_alike(&recorded.input)).count()
}
