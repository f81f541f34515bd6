//! Parts without captions, whose stops are the moments of the generated walk.
//!
//! The first press acts at the playhead, and each later one continues from the end of a part. The time of the first
//! press therefore determines the whole story.

use faultline_kit::{Run, Setup};
use faultline_sim::language::translate;
use faultline_sim::{Input, Span, Time, tr};

use super::{Measure, Part, Stop};
use crate::explain::headline::CheckedHeadline;
use crate::explain::moments::{Moment, Moments, Source};
use crate::explain::placeholders::expand_placeholders;
use crate::script::Predicate;
use crate::script::runner::{resolve_input, triggering_messages};
use crate::script::{Action, any_input, change_setup, read_action, read_condition, values};
use crate::{Script, Session};

/// Maximum number of steps for which a press waits for its trigger.
const TRIGGER_STEPS_MAX: usize = 10_000;

/// The least time between two looks for the point, and the greatest number of looks.
const LOOK_INTERVAL: Span = Span::from_ms(10);
const LOOKS_MAX: usize = 3_000;

/// The actions of a press, and the headline up to which their walk is told.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct WalkedPart {
    /// If set, the press begins a new run. The text lists the settings that differ from the story's.
    pub settings: Option<&'static str>,
    /// The number of the part that this one continues. Zero is the opening.
    pub from: usize,
    /// The condition for which the actions wait, in script syntax.
    pub trigger: Option<&'static str>,
    /// The actions in script syntax, with selectors in braces.
    pub actions: Vec<&'static str>,
    /// The least time from the actions to the point.
    pub after: Span,
    /// The ids of the headlines that make the point. Any one of them is enough.
    pub point: Vec<&'static str>,
    /// Whether the point is that the mechanism works.
    pub is_good_news: bool,
}

impl WalkedPart {
    /// Returns an empty part that continues the one with this number.
    pub(super) fn after(from: usize) -> WalkedPart {
        WalkedPart { from, ..WalkedPart::default() }
    }

    /// Reads a `key: value` line of the part with this number.
    pub(super) fn read_line(
        &mut self,
        key: &str,
        value: &'static str,
        number: usize,
    ) -> Result<(), String> {
        match key {
            "with" => self.settings = Some(value),
            "from" => {
                let earlier = value.parse().ok().filter(|it| (1..number).contains(it));
                self.from = earlier.ok_or("`from:` needs the number of an earlier press")?;
            }
            "when" => self.trigger = Some(value),
            "do" => self.actions.push(value),
            "after" => self.after = Span(values::time(value, "")?.0),
            "point" => self.point.extend(value.split('|').map(str::trim)),
            "tone" if value == "good" => self.is_good_news = true,
            _ => return Err("expected `with:`, `from:`, `when:`, `do:`, `after:`, `point:`, `result:`, `true:` or `tone: good`".into()),
        }
        Ok(())
    }

    /// Returns the button's label and inputs. While a selector selects no node, the inputs are only of the right kind.
    pub(super) fn button(&self, part: &Part, session: &Session) -> (String, Vec<Input>) {
        match self.inputs(session.setup(), session.run()) {
            Ok(inputs) => (expand_placeholders(translate(part.label), session.run()), inputs),
            Err(_) => {
                let input = |it: &&str| any_input(&it.replace(['{', '}'], ""), session.lab()).ok();
                (part.title(), self.actions.iter().filter_map(input).collect())
            }
        }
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
    pub(super) fn perform(
        &self,
        label: &str,
        session: &mut Session,
        setup: &Setup,
    ) -> Result<(), String> {
        if self.settings.is_some() {
            let script = Script { setup: self.applied_to(setup)?, lines: Vec::new(), digest: None };
            session.open_run(&script, label.into()).map_err(|why| why.message)?;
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

    /// Returns the stops of the part with this number, whose actions the session has just performed.
    pub(super) fn stops(&self, part: usize, measure: &Measure, session: &Session) -> Vec<Stop> {
        let pressed = session.clock();
        let end = self.at_point(session);
        let is_told = |it: &&Moment| {
            (pressed..end.clock()).contains(&it.time)
                && !matches!(it.source, Source::Trace | Source::Outcome)
        };

        let mut moments = Moments::default();
        let mut told: Vec<_> = moments.up_to(session, end.clock()).iter().filter(is_told).collect();
        told.pop_if(|it| it.source == Source::Claim && self.point.contains(&it.headline.id));

        let mut start = pressed;
        let stop = |time| Stop {
            part,
            time,
            caption: None,
            start: std::mem::replace(&mut start, time),
            setup: end.setup().clone(),
            inputs: end.inputs().cloned().collect(),
            figure: (time == end.clock())
                .then(|| measure.read(end.run(), &end.scene()).ok())
                .flatten(),
        };
        told.iter().map(|it| it.time).chain([end.clock()]).map(stop).collect()
    }

    /// Plays a copy of the run from the press to its point. If the point does not come, the copy ends after the least
    /// time, and shows what has happened instead.
    fn at_point(&self, session: &Session) -> Session {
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
