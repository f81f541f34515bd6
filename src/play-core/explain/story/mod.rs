//! A lab's story: the presses of the main button that make the lab's point, in order. `docs/stage.md` has the format.

mod figure;
mod progress;
mod step;

use faultline_kit::{Lab, Setup};
use faultline_rulebook::keyed::{self, Line};
use faultline_sim::Span;

use crate::Session;
use crate::script::{change_setup, values};

pub use figure::{Figure, Measure};
pub use progress::{NextMove, StoryProgress};

/// A parsed `story.txt`.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Story {
    /// The settings of the whole story that differ from the lab's defaults.
    pub settings: &'static str,
    /// The first sentence of the opening, in English. It is empty in a story without an opening.
    pub problem: &'static str,
    /// The second sentence, which says how the mechanism solves the problem.
    pub mechanism: &'static str,
    /// The measure by which the presses are compared.
    pub measure: Measure,
    /// One step for each press.
    pub steps: Vec<StoryStep>,
}

/// One press of the main button, and what it is meant to show.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StoryStep {
    /// The button's text. A selector in braces stands for the node that it selects.
    pub label: &'static str,
    /// If set, the press begins a new run. The text lists the settings that differ from the story's.
    pub settings: Option<&'static str>,
    /// The number of the press whose point this one continues. Zero is the opening.
    pub from: usize,
    /// The condition for which the actions wait, in script syntax.
    pub trigger: Option<&'static str>,
    /// The actions in script syntax, with selectors in braces.
    pub actions: Vec<&'static str>,
    /// The least time from the actions to the point.
    pub after: Span,
    /// The ids of the headlines that make the point. Any one of them is enough.
    pub point: Vec<&'static str>,
    /// The label of the press's figure.
    pub result: Option<&'static str>,
    /// A condition on `{figure}` and `{previous}`, which the lab's tests check at the point.
    pub expectation: Option<&'static str>,
    /// Whether the point is that the mechanism works.
    pub is_good_news: bool,
}

impl Story {
    /// Parses the text of a `story.txt`. An error names the line.
    pub fn parse(text: &'static str) -> Result<Story, String> {
        let mut story = Story::default();
        for line in keyed::lines(text) {
            match line? {
                Line::Heading(heading) => return Err(heading.error("a story has no `[id]` lines")),
                Line::Field(field) => {
                    let key = if field.qualifier.is_empty() { field.key } else { "" };
                    story.read_line(key, field.value).map_err(|why| field.error(why))?;
                }
            }
        }

        match story.steps.iter().find(|step| step.actions.is_empty() || step.point.is_empty()) {
            Some(step) => Err(format!("“{}” needs a `do:` line and a `point:` line", step.label)),
            None => Ok(story),
        }
    }

    fn read_line(&mut self, key: &str, value: &'static str) -> Result<(), String> {
        let count = self.steps.len();

        match (key, self.steps.last_mut()) {
            ("press", _) => self.steps.push(StoryStep { label: value, from: count, ..StoryStep::default() }),
            ("setup", None) => self.settings = value,
            ("problem", None) => self.problem = value,
            ("mechanism", None) => self.mechanism = value,
            ("figure", None) => self.measure.title = value,
            ("value", None) => self.measure.value = value,
            ("of", None) => self.measure.total = Some(value),
            ("unit", None) => self.measure.unit = Some(value),
            (_, None) => return Err("expected `setup:`, `problem:`, `mechanism:`, `figure:`, `value:`, `of:`, `unit:` or `press:`".into()),
            ("with", Some(step)) => step.settings = Some(value),
            ("from", Some(step)) => {
                let earlier = value.parse().ok().filter(|it| (1..count).contains(it));
                step.from = earlier.ok_or("`from:` needs the number of an earlier press")?;
            }
            ("when", Some(step)) => step.trigger = Some(value),
            ("do", Some(step)) => step.actions.push(value),
            ("after", Some(step)) => step.after = Span(values::time(value, "")?.0),
            ("point", Some(step)) => step.point.extend(value.split('|').map(str::trim)),
            ("result", Some(step)) => step.result = Some(value),
            ("true", Some(step)) => step.expectation = Some(value),
            ("tone", Some(step)) if value == "good" => step.is_good_news = true,
            _ => return Err("expected `with:`, `from:`, `when:`, `do:`, `after:`, `point:`, `result:`, `true:` or `tone: good`".into()),
        }
        Ok(())
    }

    /// Returns the story of a session's lab. A malformed file has no steps; every lab's tests rule that out.
    pub fn of(session: &Session) -> Story {
        Story::parse(session.run().story()).unwrap_or_default()
    }

    /// Returns the working system with which a lab's story begins.
    pub fn opening(lab: &'static Lab, seed: u64) -> Result<Session, String> {
        let mut setup = Setup::new(lab, seed);
        let story = Story::parse(setup.start()?.story())?;
        change_setup(&mut setup, story.settings)?;
        let mut session = Session::new(setup)?;
        session.run_until_healthy();
        Ok(session)
    }

    /// Returns whether the headline with this id is the point of a step with `tone: good`.
    pub fn is_good_news(&self, headline: &str) -> bool {
        self.steps.iter().any(|step| step.is_good_news && step.point.contains(&headline))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{ProptestConfig, proptest};
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn a_step_has_a_label_actions_and_alternative_points() {
        let text =
            "# Why.\r\npress: A: b\ndo: crash n1\ndo: heal all\nafter: 1.5 s\npoint: x | y\n";
        let actions = vec!["crash n1", "heal all"];
        let point = vec!["x", "y"];
        let after = Span::from_ms(1_500);
        let step = StoryStep { label: "A: b", actions, point, after, ..StoryStep::default() };
        assert_eq!(Story::parse(text).unwrap().steps, [step]);
    }

    #[test]
    fn an_incomplete_step_is_rejected() {
        for text in ["do: crash n1", "press: A\ndo: crash n1", "press: A\npoint: x", "press A"] {
            assert!(Story::parse(text).is_err(), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn an_accepted_press_continues_an_earlier_one(text in "(press: A\ndo: x\npoint: y\n((from|after): [0-3é]s?\n)?){1,4}") {
            let steps = Story::parse(text.leak()).unwrap_or_default().steps;
            assert!(steps.iter().enumerate().all(|(index, step)| step.from <= index));
        }
    }
}
