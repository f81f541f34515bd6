//! A lab's story: the presses of the main button, and the stops that each leads to. `docs/stories.md` has the format.
//!
//! | module | job |
//! |---|---|
//! | `written` | reads and plays the parts, whose stops are the captions of a script |
//! | `progress` | a learner's position among the stops |
//! | `figure` | the number by which parts are compared |

mod figure;
mod progress;
mod written;

use faultline_kit::condition::Expression;
use faultline_kit::{Lab, Setup};
use faultline_rulebook::keyed::{self, Line};
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Span};

use crate::analysis::compare::Question;
use crate::script::{Action, Line as ScriptLine, Trigger, change_setup};
use crate::{Script, Session};

pub use figure::{Figure, FigureDefinition};
pub use progress::{NextMove, Stop, StoryAddress, StoryProgress};
pub use written::Caption;

/// A parsed `story.txt`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Story {
    /// The settings of the opening that differ from the lab's defaults.
    pub settings: &'static str,
    /// The further settings with which *Explore* begins.
    pub playground: &'static str,
    /// The names of the parts of the picture that the story never shows.
    pub without: Vec<&'static str>,
    /// The questions of *What if…*.
    pub questions: Vec<Question>,
    /// The first sentence of the opening, in English. It is empty in a story without an opening.
    pub problem: &'static str,
    /// The second sentence, which says how the mechanism solves the problem.
    pub mechanism: &'static str,
    /// The number by which parts are compared.
    pub figure: FigureDefinition,
    /// The story's runs.
    pub scripts: Vec<Script>,
    /// One part for each press.
    pub parts: Vec<Part>,
}

/// One press of the main button, and what follows it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Part {
    /// The button's text, in English.
    pub label: &'static str,
    /// The label of the part's figure.
    pub result: Option<&'static str>,
    /// A condition on `{figure}` and `{previous}`, which the lab's tests check at the part's last stop.
    pub expectation: Option<&'static str>,
    /// The index of the part's run in [`Story::scripts`].
    pub script: usize,
    /// The stops, in order.
    pub captions: Vec<Caption>,
    /// Inputs of the same kinds as the part's actions, by which a host decides whether it permits the part.
    inputs: Vec<Input>,
}

impl Story {
    /// Parses the text of a lab's `story.txt`. An error names the line.
    pub fn parse(text: &'static str, lab: &'static Lab) -> Result<Story, String> {
        let mut story = Story::parse_head(text, lab)?;
        let (head, runs) = written::split_at_first_run(text);
        story.read_runs(runs, head.matches('\n').count(), lab)?;
        match story.parts.iter().find(|part| part.captions.is_empty()) {
            Some(part) => Err(format!("“{}” needs a `say` line", part.label)),
            None => Ok(story),
        }
    }

    /// Parses only the lines above the first run.
    pub(crate) fn parse_head(text: &'static str, lab: &Lab) -> Result<Story, String> {
        let mut story = Story::default();
        for line in keyed::lines(written::split_at_first_run(text).0) {
            match (line?, story.questions.last_mut()) {
                (Line::Heading(heading), _) => story.questions.push(Question::new(heading)),
                (Line::Field(field), Some(question)) => {
                    question.read_field(&field, lab).map_err(|why| field.error(why))?;
                }
                (Line::Field(field), None) => {
                    let key = if field.qualifier.is_empty() { field.key } else { "" };
                    story.read_line(key, field.value, lab).map_err(|why| field.error(why))?;
                }
            }
        }

        story.questions.iter().try_for_each(Question::check)?;
        Ok(story)
    }

    fn read_line(&mut self, key: &str, value: &'static str, lab: &Lab) -> Result<(), String> {
        let expression = || Expression::parse(value, lab.readings).map(Some);
        match key {
            "press" => return Err("add a line such as `lab raft seed=42` above the first press".into()),
            "setup" => self.settings = value,
            "explore" => self.playground = value,
            "without" => self.without.extend(written::words(value)),
            "problem" => self.problem = value,
            "mechanism" => self.mechanism = value,
            "figure" => self.figure.title = value,
            "value" => self.figure.value = expression()?,
            "of" => self.figure.total = expression()?,
            "unit" if let Some(forms) = value.split_once(" | ") => self.figure.noun = Some(forms.into()),
"unit" => self.figure.unit = expression()?,
            _ => return Err("expected `setup:`, `explore:`, `without:`, `problem:`, `mechanism:`, `figure:`, `value:`, `of:`, `unit:`, `[question]` or a line such as `lab raft seed=42`".into()),
        }
        Ok(())
    }

    /// Returns the story of a lab. A malformed file has no parts; every lab's tests rule that out.
    pub fn of(lab: &'static Lab) -> Story {
        Story::parse(lab.story, lab).unwrap_or_default()
    }

    /// Returns the working system with which a lab's story begins.
    pub fn opening(lab: &'static Lab, seed: u64) -> Result<Session, String> {
        let mut setup = Setup::new(lab, seed);
        let story = Story::parse_head(lab.story, lab)?;
        change_setup(&mut setup, story.settings)?;
        let mut session = Session::new(setup)?;
        session.run_until_healthy();
        Ok(session)
    }

    /// Returns the setup with which *Explore* begins.
    pub fn playground(&self, lab: &'static Lab, seed: u64) -> Result<Setup, String> {
        let mut setup = Setup::new(lab, seed);
        change_setup(&mut setup, self.settings)?;
        change_setup(&mut setup, self.playground)?;
        Ok(setup)
    }

    /// Plays a lab's whole story, and calls `visit` at each stop.
    pub fn visit_stops(
        lab: &'static Lab,
        mut visit: impl FnMut(&StoryProgress, &mut Session),
    ) -> Result<(), String> {
        let mut session = Story::opening(lab, 1)?;
        let mut progress = StoryProgress::begin(Story::of(lab), &session)
            .ok_or_else(|| format!("the lab `{}` has no story", lab.id))?;

        while progress.go_to_next(&mut session)? {
            visit(&progress, &mut session);
        }
        Ok(())
    }

    /// Returns the names of the lanes and parts that are hidden at a stop, where zero is the opening.
    pub fn hidden_at(&self, stop: usize) -> Vec<&'static str> {
        let later = self.parts.iter().flat_map(|it| &it.captions).skip(stop);
        later.flat_map(|it| &it.introduces).chain(&self.without).copied().collect()
    }

    /// Returns the run of a stop, with its captions, up to that stop. For the opening, it is the first run.
    pub(crate) fn script_to(&self, stop: usize) -> Option<Script> {
        let Some(index) = stop.checked_sub(1) else { return self.scripts.first().cloned() };
        let mut stops =
            self.parts.iter().flat_map(|part| part.captions.iter().map(move |it| (part, it)));
        let (part, caption) = stops.nth(index)?;

        let mut script = self.scripts[part.script].clone();
        script.lines.retain(|line| line.number <= caption.line);
        script.lines.push(ScriptLine {
            number: caption.line + 1,
            trigger: Trigger::After(Span::ZERO),
            act: Action::Stop,
        });
        Some(script)
    }
}

impl Part {
    /// Returns the English label while its node is unknown: "Kill the leader" for "Kill {leader}, the leader".
    pub(crate) fn waiting_label(&self) -> Option<String> {
        Some(match self.label.split_once('{') {
            Some((before, rest)) => [before, rest.split_once("}, ")?.1].concat(),
            None => self.label.to_string(),
        })
    }

    /// Returns the button's text, without the node that it may name.
    pub fn title(&self) -> String {
        self.waiting_label().map_or_else(|| self.name(), |it| translate(&it).into())
    }

    /// Returns the label of the part's figure.
    pub fn name(&self) -> String {
        let label = self.result.map(String::from).or(self.waiting_label());
        translate(label.as_deref().unwrap_or(self.label)).into()
    }

    /// Returns the button that begins the part.
    fn button(&self, session: &Session) -> SuggestedAction {
        SuggestedAction::new(
            session.lab().with_node_names(translate(self.label)),
            self.inputs.clone(),
        )
    }
}

#[cfg(test)]
mod tests;
