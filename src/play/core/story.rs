//! A lab's story: the presses of the main button that make the lab's point, in order. `docs/stories.md` has the format.
//!
//! Progress is not stored. It follows from the run's inputs, so it survives undo, rewinding and shared links.

use faultline_kit::Setup;
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Scene, Span, Time, tr};

use crate::headline::suggested_actions;
use crate::placeholders::expand_placeholders;
use crate::script::{any_input, change_setup, read_condition};
use crate::script_runner::{condition_holds, sends_matching_message};
use crate::{Recorded, Script, Session};

/// Maximum number of steps for which a press waits for its trigger.
const TRIGGER_STEPS_MAX: usize = 10_000;

/// The steps of a story, in order.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Story {
    /// One step for each press.
    pub steps: Vec<StoryStep>,
}

/// One press of the main button, and what it is meant to show.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StoryStep {
    /// The button's text. A selector in braces stands for the node that it selects.
    pub label: &'static str,
    /// If set, the press begins a new run. The text lists the settings that differ from the lab's defaults.
    pub settings: Option<&'static str>,
    /// The condition for which the actions wait, in script syntax.
    pub trigger: Option<&'static str>,
    /// The actions in script syntax, with selectors in braces.
    pub actions: Vec<&'static str>,
    /// The ids of the headlines that make the point. Any one of them is enough.
    pub point: Vec<&'static str>,
    /// Whether the point is that the mechanism works.
    pub is_good_news: bool,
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
                    steps.push(StoryStep { label, ..StoryStep::default() });
                }
                (Some(("with", settings)), Some(step)) => step.settings = Some(settings),
                (Some(("when", trigger)), Some(step)) => step.trigger = Some(trigger),
                (Some(("do", action)), Some(step)) => step.actions.push(action),
                (Some(("tone", "good")), Some(step)) => step.is_good_news = true,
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

    /// Returns whether the headline with this id is the point of a step with `tone: good`.
    pub fn is_good_news(&self, headline: &str) -> bool {
        self.steps.iter().any(|step| step.is_good_news && step.point.contains(&headline))
    }

    /// Returns the part of the lab's story that begins with the session's current run. It is empty unless the run has
    /// the lab's default setup, or was begun by a press. The seed does not matter, nor does a choice in the dock that
    /// replays the run.
    pub fn of(session: &Session) -> Story {
        let Story { steps } = Story::parse(session.run().story()).unwrap_or_default();
        let begins_run = |index: &usize| *index == 0 || steps[*index].settings.is_some();
        let rest = |index: usize| {
            let rest = Story { steps: steps[index..].to_vec() };
            let has_begun = index == 0 || !rest.followed_steps(session).is_empty();
            (has_begun && steps[index].setup(session).as_ref() == Ok(session.setup()))
                .then_some(rest)
        };
        (0..steps.len()).rev().filter(begins_run).find_map(rest).unwrap_or_default()
    }

    /// Returns the step that continues the story, if the run has followed the story up to the playhead.
    pub fn next_step(&self, session: &Session) -> Option<&StoryStep> {
        let made = self.presses_made(session)?;
        // The press that began this run has already changed the settings.
        self.steps.get(made).filter(|step| made > 0 || step.settings.is_none())
    }

    /// Returns the button that continues the story, if its actions are permitted. While the press would have to wait,
    /// only [`StoryStep::prepare`] knows on which nodes it acts.
    pub fn next_press(&self, session: &Session) -> Option<SuggestedAction> {
        let step = self.next_step(session)?;
        let (label, inputs) = match step.inputs(session) {
            Ok(inputs) => (expand_placeholders(translate(step.label), session.run()), inputs),
            Err(_) => step.waiting_press(session)?,
        };
        Some(SuggestedAction::new(session.lab().with_node_names(&label), inputs))
    }

    /// Returns the actions to offer, and whether the first one continues the story. The lab's suggestions follow it.
    pub fn offered_actions(
        &self,
        session: &Session,
        scene: &Scene,
    ) -> (Vec<SuggestedAction>, bool) {
        let mut actions = suggested_actions(session.lab(), scene);
        let Some(next) = self.next_press(session) else { return (actions, false) };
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
        let of_this_run = self.steps.chunk_by(|_, next| next.settings.is_none()).next();
        let followed = of_this_run.unwrap_or_default().iter().map_while(|step| {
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

impl StoryStep {
    /// Returns the English label while its node is unknown: "Kill the leader" for "Kill {leader}, the leader".
    pub(crate) fn waiting_label(&self) -> Option<String> {
        Some(match self.label.split_once('{') {
            Some((before, rest)) => [before, rest.split_once("}, ")?.1].concat(),
            None => self.label.to_string(),
        })
    }

    /// Brings the session to the moment of this press, and returns the inputs to apply. This begins a new run if the
    /// step has settings, and then advances to the step's trigger, and until each selector selects a node.
    pub fn prepare(&self, session: &mut Session) -> Result<Vec<Input>, String> {
        if self.settings.is_some() {
            let script = Script { setup: self.setup(session)?, lines: Vec::new(), digest: None };
            session.open_run(&script, self.label.into()).map_err(|why| why.message)?;
            session.run_until_healthy();
            // A cluster agrees on its leader before its start-up elections are over.
            if session.clock().since(Time::ZERO) < Span::from_secs(1) {
                session.play_for(Span::from_secs(1), TRIGGER_STEPS_MAX as u64);
            }
        }
        if let Some(trigger) = self.trigger {
            let condition = read_condition(trigger, session.lab())?;
            let fires = |_| {
                let position = session.step().from.0;
                let step = session.step_at(position);
                condition_holds(&condition, session.run())
                    || step.is_some_and(|it| sends_matching_message(&it, &condition, session.run()))
            };
            if !(0..TRIGGER_STEPS_MAX).any(fires) {
                return Err(tr!("the moment for this action does not come in this run").into());
            }
        }
        for _ in 0..TRIGGER_STEPS_MAX {
            if self.inputs(session).is_ok() || self.waiting_press(session).is_none() {
                break;
            }
            session.step();
        }
        self.inputs(session)
    }

    /// Returns the label and inputs of the right kind for a press whose selectors select no node yet. The label must be
    /// complete without its selector, like `Kill {leader}, the leader`.
    fn waiting_press(&self, session: &Session) -> Option<(String, Vec<Input>)> {
        let label = translate(&self.waiting_label()?).to_string();
        let input = |action: &&str| {
            let input = any_input(&action.replace(['{', '}'], ""), session.lab()).ok();
            input.filter(|input| session.permits(input))
        };
        Some((label, self.actions.iter().map(input).collect::<Option<Vec<Input>>>()?))
    }

    /// Returns the setup of a run that begins with this step, with the session's seed.
    fn setup(&self, session: &Session) -> Result<Setup, String> {
        let mut setup = Setup::new(session.lab(), session.setup().seed);
        for name in session.lab().beside_stage {
            if self.settings.is_none() && session.lab().param(name).is_some_and(|it| !it.live) {
                setup.set_param(name, session.setup().param(name))?;
            }
        }
        change_setup(&mut setup, self.settings.unwrap_or_default())?;
        Ok(setup)
    }

    fn inputs(&self, session: &Session) -> Result<Vec<Input>, String> {
        let input = |action: &&str| session.input_of(&expand_placeholders(action, session.run()));
        self.actions.iter().map(|action| input(action).map_err(|why| why.0)).collect()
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
        let step = StoryStep { label: "A: b", actions, point, ..StoryStep::default() };
        assert_eq!(story, Ok(Story { steps: vec![step] }));
    }

    #[test]
    fn an_incomplete_step_is_rejected() {
        for text in ["do: crash n1", "press: A\ndo: crash n1", "press: A\npoint: x", "press A"] {
            assert!(Story::parse(text).is_err(), "{text}");
        }
    }
}
