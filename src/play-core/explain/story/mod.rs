//! A lab's story: the presses of the main button, and the stops that each leads to. `docs/stories.md` has the format.
//!
//! | module | job |
//! |---|---|
//! | `written` | reads and plays parts whose stops are the captions of a script |
//! | `walked` | reads and plays parts whose stops are the moments of the generated walk |
//! | `progress` | a learner's position among the stops |
//! | `figure` | the number by which parts are compared |

mod figure;
mod progress;
mod walked;
mod written;

use faultline_kit::{Lab, Setup};
use faultline_rulebook::keyed::{self, Line};
use faultline_sim::Span;
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;

use crate::script::{Action, Line as ScriptLine, Trigger, change_setup};
use crate::{Script, Session};

pub use figure::{Figure, Measure};
pub use progress::{NextMove, Stop, StoryAddress, StoryProgress};
pub use walked::WalkedPart;
pub use written::{Caption, WrittenPart};

/// A parsed `story.txt`.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Story {
    /// The settings of the opening that differ from the lab's defaults.
    pub settings: &'static str,
    /// The first sentence of the opening, in English. It is empty in a story without an opening.
    pub problem: &'static str,
    /// The second sentence, which says how the mechanism solves the problem.
    pub mechanism: &'static str,
    /// The measure by which parts are compared.
    pub measure: Measure,
    /// The runs of a written story.
    pub scripts: Vec<Script>,
    /// One part for each press.
    pub parts: Vec<Part>,
}

/// One press of the main button, and what follows it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Part {
    /// The button's text, in English.
    pub label: &'static str,
    /// The label of the part's figure.
    pub result: Option<&'static str>,
    /// A condition on `{figure}` and `{previous}`, which the lab's tests check at the part's last stop.
    pub expectation: Option<&'static str>,
    /// The actions and the stops.
    pub plot: Plot,
}

/// The two ways to tell a part. All parts of a story use the same.
#[derive(Clone, Debug, PartialEq)]
pub enum Plot {
    /// Lines of a script, with captions.
    Written(WrittenPart),
    /// Actions, followed by the generated walk.
    Walked(WalkedPart),
}

impl Story {
    /// Parses the text of a lab's `story.txt`. An error names the line.
    pub fn parse(text: &'static str, lab: &'static Lab) -> Result<Story, String> {
        let mut story = Story::default();
        let (head, runs) = written::split_at_first_run(text);
        for line in keyed::lines(head) {
            match line? {
                Line::Heading(heading) => return Err(heading.error("a story has no `[id]` lines")),
                Line::Field(field) => {
                    let key = if field.qualifier.is_empty() { field.key } else { "" };
                    story.read_line(key, field.value).map_err(|why| field.error(why))?;
                }
            }
        }

        story.read_runs(runs, head.matches('\n').count(), lab)?;
        story.parts.iter().try_for_each(Part::check)?;
        Ok(story)
    }

    fn read_line(&mut self, key: &str, value: &'static str) -> Result<(), String> {
        let count = self.parts.len();

        match (key, self.parts.last_mut()) {
            ("press", _) => self.parts.push(Part::new(value, Plot::Walked(WalkedPart::after(count)))),
            (_, Some(part)) => part.read_line(key, value, count)?,
            ("setup", None) => self.settings = value,
            ("problem", None) => self.problem = value,
            ("mechanism", None) => self.mechanism = value,
            ("figure", None) => self.measure.title = value,
            ("value", None) => self.measure.value = value,
            ("of", None) => self.measure.total = Some(value),
            ("unit", None) => self.measure.unit = Some(value),
            (_, None) => return Err("expected `setup:`, `problem:`, `mechanism:`, `figure:`, `value:`, `of:`, `unit:` or a line such as `lab raft seed=42`".into()),
        }
        Ok(())
    }

    /// Returns the story of a session's lab. A malformed file has no parts; every lab's tests rule that out.
    pub fn of(session: &Session) -> Story {
        Story::parse(session.run().story(), session.lab()).unwrap_or_default()
    }

    /// Returns the working system with which a lab's story begins.
    pub fn opening(lab: &'static Lab, seed: u64) -> Result<Session, String> {
        let mut setup = Setup::new(lab, seed);
        let story = Story::parse(setup.start()?.story(), lab)?;
        change_setup(&mut setup, story.settings)?;
        let mut session = Session::new(setup)?;
        session.run_until_healthy();
        Ok(session)
    }

    /// Plays a lab's whole story, and calls `visit` at each stop.
    pub fn visit_stops(
        lab: &'static Lab,
        mut visit: impl FnMut(&StoryProgress, &mut Session),
    ) -> Result<(), String> {
        let mut session = Story::opening(lab, 1)?;
        let mut progress = StoryProgress::begin(Story::of(&session), &session)
            .ok_or_else(|| format!("the lab `{}` has no story", lab.id))?;

        while progress.go_to_next(&mut session)? {
            visit(&progress, &mut session);
        }
        Ok(())
    }

    /// Returns the run of a written stop, with its captions, up to that stop. For the opening, it is the first run.
    pub fn script_to(&self, stop: usize) -> Option<Script> {
        let Some(index) = stop.checked_sub(1) else { return self.scripts.first().cloned() };
        let mut stops =
            self.parts.iter().flat_map(|part| part.captions().iter().map(move |it| (part, it)));
        let (part, caption) = stops.nth(index)?;

        let mut script = self.scripts[part.script()?].clone();
        script.lines.retain(|line| line.number <= caption.line);
        script.lines.push(ScriptLine {
            number: caption.line + 1,
            trigger: Trigger::After(Span::ZERO),
            act: Action::Stop,
        });
        Some(script)
    }

    /// Returns whether the stops are captions, in runs of the story's own.
    pub fn is_written(&self) -> bool {
        !self.scripts.is_empty()
    }

    /// Returns whether the headline with this id is the point of a part with `tone: good`.
    pub fn is_good_news(&self, headline: &str) -> bool {
        let mut walked = self.parts.iter().filter_map(Part::walked);
        walked.any(|part| part.is_good_news && part.point.contains(&headline))
    }
}

impl Part {
    fn new(label: &'static str, plot: Plot) -> Part {
        Part { label, result: None, expectation: None, plot }
    }

    /// Reads a `key: value` line of the part with this number.
    fn read_line(&mut self, key: &str, value: &'static str, number: usize) -> Result<(), String> {
        match (key, &mut self.plot) {
            ("result", _) => self.result = Some(value),
            ("true", _) => self.expectation = Some(value),
            (_, Plot::Walked(part)) => part.read_line(key, value, number)?,
            (_, Plot::Written(_)) => {
                return Err("expected `press:`, `result:`, `true:`, or a line of the script".into());
            }
        }
        Ok(())
    }

    fn check(&self) -> Result<(), String> {
        let missing = match &self.plot {
            Plot::Written(part) if part.captions.is_empty() => "a `say` line",
            Plot::Walked(part) if part.actions.is_empty() || part.point.is_empty() => {
                "a `do:` line and a `point:` line"
            }
            _ => return Ok(()),
        };
        Err(format!("“{}” needs {missing}", self.label))
    }

    /// Returns the plot of a part that plays the generated walk.
    pub fn walked(&self) -> Option<&WalkedPart> {
        match &self.plot {
            Plot::Walked(part) => Some(part),
            Plot::Written(_) => None,
        }
    }

    /// Returns the index of a written part's run in [`Story::scripts`].
    pub fn script(&self) -> Option<usize> {
        match &self.plot {
            Plot::Written(part) => Some(part.script),
            Plot::Walked(_) => None,
        }
    }

    /// Returns the written stops.
    pub fn captions(&self) -> &[Caption] {
        match &self.plot {
            Plot::Written(part) => &part.captions,
            Plot::Walked(_) => &[],
        }
    }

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

    /// Returns whether the part needs a run other than the one in which the story began.
    pub fn may_begin_run(&self) -> bool {
        self.walked().is_none_or(|it| it.settings.is_some())
    }

    /// Returns the button that begins the part.
    fn button(&self, session: &Session) -> SuggestedAction {
        let (label, inputs) = match &self.plot {
            Plot::Written(part) => (translate(self.label).into(), part.inputs.clone()),
            Plot::Walked(part) => part.button(self, session),
        };
        SuggestedAction::new(session.lab().with_node_names(&label), inputs)
    }
}

#[cfg(test)]
mod tests;
