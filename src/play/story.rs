//! A lab's story: the presses of the main button that make the lab's point, in order. `docs/stories.md` has the format.
//!
//! Progress is not stored. It follows from the run's inputs, so it survives undo, rewinding and shared links.

use faultline_kit::Setup;
use faultline_sim::Scene;
use faultline_sim::stage::SuggestedAction;

use crate::headline::suggested_actions;
use crate::lesson::expand_placeholders;
use crate::{Recorded, Session};

/// The steps of a story, in order.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Story {
    /// One step for each press.
    pub steps: Vec<StoryStep>,
}

/// One press of the main button, and what it is meant to show.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct StoryStep {
    /// The button's text. A selector in braces stands for the node that it selects.
    pub label: &'static str,
    /// The actions in script syntax, with selectors in braces.
    pub actions: Vec<&'static str>,
    /// The ids of the headlines that make the point. Any one of them is enough.
    pub point: Vec<&'static str>,
}

impl Story {
    /// Parses the text of a `story.txt`.
    pub fn parse(text: &'static str) -> Result<Story, String> {
        let mut steps: Vec<StoryStep> = Vec::new();
        for line in text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#'))
        {
            let entry = line.split_once(':').map(|(key, value)| (key, value.trim()));
            match (entry, steps.last_mut()) {
                (Some(("press", label)), _) => {
                    steps.push(StoryStep { label, actions: Vec::new(), point: Vec::new() });
                }
                (Some(("do", action)), Some(step)) => step.actions.push(action),
                (Some(("point", ids)), Some(step)) => {
                    step.point.extend(ids.split('|').map(str::trim));
                }
                _ => {
                    return Err(format!("`{line}`: write `press:`, then `do:` and `point:` lines"));
                }
            }
        }
        match steps.iter().find(|step| step.actions.is_empty() || step.point.is_empty()) {
            Some(step) => Err(format!("“{}” needs a `do:` line and a `point:` line", step.label)),
            None => Ok(Story { steps }),
        }
    }

    /// Returns the story of a session's lab. It is empty unless the run has the lab's default setup, with any seed.
    pub fn of(session: &Session) -> Story {
        let is_default = *session.setup() == Setup::new(session.lab(), session.setup().seed);
        Story::parse(if is_default { session.run().story() } else { "" }).unwrap_or_default()
    }

    /// Returns the press that continues the story, if the run has followed the story up to the playhead and accepts
    /// that press now.
    pub fn next_press(&self, session: &Session) -> Option<SuggestedAction> {
        let step = self.steps.get(self.presses_made(session)?)?;
        let expand = |text: &str| expand_placeholders(text, session.run());
        let inputs = step.actions.iter().map(|action| session.input_of(&expand(action)).ok());
        let label = session.lab().with_node_names(&expand(step.label));
        Some(SuggestedAction::new(label, inputs.collect::<Option<_>>()?))
    }

    /// Returns the actions to offer, and whether the first one continues the story. The lab's suggestions follow it.
    pub fn offered_actions(session: &Session, scene: &Scene) -> (Vec<SuggestedAction>, bool) {
        let mut actions = suggested_actions(session.lab(), scene);
        let Some(next) = Story::of(session).next_press(session) else { return (actions, false) };
        actions.retain(|action| action.inputs != next.inputs && action.label != next.label);
        actions.insert(0, next);
        (actions, true)
    }

    /// Returns the step of the latest press before the playhead, if the run has followed the story so far.
    pub fn current_step(&self, session: &Session) -> Option<&StoryStep> {
        self.steps.get(self.presses_made(session)?.checked_sub(1)?)
    }

    /// Returns the steps with which a run's inputs begin, each with the first of its inputs.
    pub(crate) fn followed_steps<'a>(
        &self,
        session: &'a Session,
    ) -> Vec<(&StoryStep, &'a Recorded)> {
        let is_same = |(action, recorded): (&&str, &&Recorded)| match action.contains('{') {
            // The selector may select another node by now.
            true => action.split(' ').next() == recorded.input.to_string().split(' ').next(),
            false => session.input_of(action).is_ok_and(|input| input == recorded.input),
        };
        let mut inputs = session.inputs();
        let followed = self.steps.iter().map_while(|step| {
            let own: Vec<&Recorded> = inputs.by_ref().take(step.actions.len()).collect();
            let is_one_press = own.len() == step.actions.len()
                && own.iter().all(|recorded| recorded.time == own[0].time);
            (is_one_press && step.actions.iter().zip(&own).all(is_same)).then(|| (step, own[0]))
        });
        followed.collect()
    }

    /// Counts the story's presses before the playhead. Returns `None` after any other action, and while a script has
    /// actions to come.
    fn presses_made(&self, session: &Session) -> Option<usize> {
        let is_past = |recorded: &Recorded| recorded.step < session.position();
        let mut followed = self.followed_steps(session);
        followed.retain(|(_, first)| is_past(first));
        let own: usize = followed.iter().map(|(step, _)| step.actions.len()).sum();
        let all = session.inputs().take_while(|recorded| is_past(recorded)).count();
        (own == all && session.waits_for().is_none()).then_some(followed.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_has_a_label_actions_and_alternative_points() {
        let story =
            Story::parse("# Why.\r\npress: A: b\ndo: crash n1\ndo: heal all\npoint: x | y\n");
        let (actions, point) = (vec!["crash n1", "heal all"], vec!["x", "y"]);
        assert_eq!(story, Ok(Story { steps: vec![StoryStep { label: "A: b", actions, point }] }));
    }

    #[test]
    fn an_incomplete_step_is_rejected() {
        for text in ["do: crash n1", "press: A\ndo: crash n1", "press: A\npoint: x", "press A"] {
            assert!(Story::parse(text).is_err(), "{text}");
        }
    }
}
