//! Performs one press of a story, and finds its point.

use faultline_kit::{Run, Setup};
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Span, Time, tr};

use super::StoryStep;
use crate::explain::headline::CheckedHeadline;
use crate::explain::placeholders::expand_placeholders;
use crate::script::Predicate;
use crate::script::runner::{resolve_input, triggering_messages};
use crate::script::{Action, any_input, change_setup, read_action, read_condition};
use crate::{Script, Session};

/// Maximum number of steps for which a press waits for its trigger.
const TRIGGER_STEPS_MAX: usize = 10_000;

/// The least time between two looks for the point, and the greatest number of looks.
const LOOK_INTERVAL: Span = Span::from_ms(10);
const LOOKS_MAX: usize = 3_000;

impl StoryStep {
    /// Returns the English label while its node is unknown: "Kill the leader" for "Kill {leader}, the leader".
    pub(crate) fn waiting_label(&self) -> Option<String> {
        Some(match self.label.split_once('{') {
            Some((before, rest)) => [before, rest.split_once("}, ")?.1].concat(),
            None => self.label.to_string(),
        })
    }

    /// Returns the label of the press's figure.
    pub fn result_label(&self) -> String {
        let label = self.result.map(String::from).or(self.waiting_label());
        translate(label.as_deref().unwrap_or(self.label)).into()
    }

    /// Returns the press's button. While a selector selects no node, the inputs are only of the right kind.
    pub(super) fn button(&self, session: &Session) -> SuggestedAction {
        let (label, inputs) = match self.inputs(session.setup(), session.run()) {
            Ok(inputs) => (expand_placeholders(translate(self.label), session.run()), inputs),
            Err(_) => {
                let input = |it: &&str| any_input(&it.replace(['{', '}'], ""), session.lab()).ok();
                let label = self
                    .waiting_label()
                    .map_or_else(|| self.result_label(), |it| translate(&it).into());
                (label, self.actions.iter().filter_map(input).collect())
            }
        };

        SuggestedAction::new(session.lab().with_node_names(&label), inputs)
    }

    /// Returns a setup with the press's own settings.
    pub(crate) fn applied_to(&self, setup: &Setup) -> Result<Setup, String> {
        let mut setup = setup.clone();
        change_setup(&mut setup, self.settings.unwrap_or_default())?;
        Ok(setup)
    }

    /// Resolves the actions in a run. `{others}` stands for all nodes that an action does not name.
    pub(crate) fn inputs(&self, setup: &Setup, run: &dyn Run) -> Result<Vec<Input>, String> {
        let input = |action: &&str| {
            let named = action.strip_suffix("{others}");
            let mut words = expand_placeholders(named.unwrap_or(action), run);
            for node in named.iter().flat_map(|_| run.outline().nodes).map(|it| it.id.to_string()) {
                if words.split(' ').all(|word| word != node) {
                    words = format!("{words} {node}");
                }
            }

            match read_action(&words, setup.lab())? {
                Action::Input(template) => resolve_input(&template, run),
                _ => Err(tr!("`{words}` is not an action on the run")),
            }
        };

        self.actions.iter().map(input).collect()
    }

    /// Begins a new run if the press has settings, waits for its trigger and its selectors, and acts. `setup` is the
    /// story's.
    pub(super) fn perform(&self, session: &mut Session, setup: &Setup) -> Result<(), String> {
        if self.settings.is_some() {
            let script = Script { setup: self.applied_to(setup)?, lines: Vec::new(), digest: None };
            session.open_run(&script, self.label.into()).map_err(|why| why.message)?;
            session.run_until_healthy();
            // A cluster agrees on its leader before its start-up elections are over.
            if session.clock().since(Time::ZERO) < Span::from_secs(1) {
                session.play_for(Span::from_secs(1), TRIGGER_STEPS_MAX as u64);
            }
        }

        self.wait_for_trigger(session)?;
        for _ in 0..TRIGGER_STEPS_MAX {
            if self.inputs(setup, session.run()).is_ok() {
                break;
            }
            session.step();
        }

        // A story also runs with the lab's defaults, so a press may repeat a setting of the story's own setup.
        let mut inputs = self.inputs(setup, session.run())?;
        let is_repetition = |input: &Input| matches!(input, Input::Set(name, value) if session.param(name) == *value);
        if !inputs.iter().all(is_repetition) {
            inputs.retain(|input| !is_repetition(input));
        }

        for (index, input) in inputs.into_iter().enumerate() {
            let acted = if index == 0 { session.act(input) } else { session.act_too(input) };
            acted.map_err(|why| why.0)?;
        }
        if self.settings.is_some() {
            session.merge_actions_into_opening();
        }
        Ok(())
    }

    fn wait_for_trigger(&self, session: &mut Session) -> Result<(), String> {
        let Some(trigger) = self.trigger else { return Ok(()) };
        let condition = Predicate::new(&read_condition(trigger, session.lab())?, session.lab());
        let fires = |_| {
            let position = session.step().from.0;
            let step = session.step_at(position);
            condition.holds(session.run())
                || step.is_some_and(|it| {
                    triggering_messages(&it).any(|it| condition.awaits(it, session.run()))
                })
        };

        if (0..TRIGGER_STEPS_MAX).any(fires) {
            Ok(())
        } else {
            Err(tr!("the moment for this action does not come in this run").into())
        }
    }

    /// Plays a copy of the run from the press to its point. If the point does not come, the copy ends after the least
    /// time, and shows what has happened instead.
    pub(super) fn at_point(&self, session: &Session) -> Session {
        let mut copy = session.copy();
        let earliest = session.clock() + self.after;
        copy.play_through(earliest);
        for _ in 0..LOOKS_MAX {
            if self
                .point
                .contains(&CheckedHeadline::of(copy.lab(), copy.run(), &copy.run().outline()).id)
            {
                return copy;
            }
            copy.play_through(copy.next_at().unwrap_or_default().max(copy.clock() + LOOK_INTERVAL));
        }

        copy.seek_time(earliest);
        copy
    }
}
