//! A lab's written questions, which `story.txt` has above its first run:
//!
//! ```text
//! [no-breaker]
//! side breaker=on:  with a breaker
//! side breaker=off: without a breaker
//! more: requests not served
//! case: Make the service hang; 4s; Resume; 20s
//! ```

use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Setup, catalogue};
use faultline_rulebook::keyed::{Field, Heading};
use faultline_sim::language::translate;
use faultline_sim::{Input, tr};

use crate::Session;
use crate::analysis::measure::Growth;
use crate::script::choose;
use crate::story::Story;

/// Maximum number of measures of a question.
const MEASURES_MAX: usize = 2;

/// Two setups, and the measures by which they are compared.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    /// The name in links.
    pub id: &'static str,
    /// The side that the learner usually has, and the side that the question asks about.
    pub sides: Vec<QuestionSide>,
    /// The settings that both sides get, so that they differ in one thing only.
    shared: Vec<(&'static str, &'static str)>,
    /// The measures, each with the way in which the second side differs after [the case](Question::case).
    pub measures: Vec<(Growth, Option<ExpectedChange>)>,
    /// The buttons, actions and waits after which the lab's tests check the measures.
    pub case: &'static str,
}

/// The way in which a measure differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedChange {
    /// The second side has more.
    More,
    /// The second side has less.
    Less,
}

/// One of a question's two setups.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionSide {
    /// The name within a sentence, in English: `without a breaker`.
    pub phrase: &'static str,
    /// The id of the side's lab.
    pub lab: &'static str,
    /// The names and values of the settings that make the name true.
    settings: Vec<(&'static str, &'static str)>,
    /// In a design, the other side's line, and the line that this side has instead.
    design_lines: Option<(&'static str, &'static str)>,
}

impl Question {
    /// Returns the questions of a lab.
    pub fn all(lab: &Lab) -> Vec<Question> {
        Story::parse_head(lab.story, lab).unwrap_or_default().questions
    }

    /// Returns the lab's question that compares a session's run with exactly this setup, if there is one.
    pub fn about(session: &Session, other: &Setup) -> Option<Question> {
        Question::all(session.lab()).into_iter().find(|question| {
            let [asked, own] = question.asked_and_own(session);
            asked.lab == session.lab().id
                && own.describes(session)
                && asked.applied_to(session.setup()).as_ref() == Ok(other)
        })
    }

    /// Returns a setup with those of the shared settings that its lab has.
    pub(super) fn with_shared_settings(&self, setup: &Setup) -> Result<Setup, String> {
        let lab = setup.lab();
        let mut setup = setup.clone();
        let mut known = self.shared.iter().filter(|(name, _)| lab.param(name).is_some());
        known.try_for_each(|(name, value)| choose(&mut setup, name, value))?;
        Ok(setup)
    }

    pub(super) fn shared_names(&self) -> Vec<&'static str> {
        self.shared.iter().map(|(name, _)| *name).collect()
    }

    pub(crate) fn new(heading: Heading<'static>) -> Question {
        Question { id: heading.id, ..Question::default() }
    }

    pub(crate) fn read_field(&mut self, field: &Field<'static>, lab: &Lab) -> Result<(), String> {
        let measure = |change| Growth::named(field.value, lab).map(|it| (it, change));
        match (field.key, field.qualifier) {
            ("side", settings) => self.sides.push(QuestionSide::parse(field.value, settings, lab)?),
            ("both", "") => self.shared = QuestionSide::parse("", field.value, lab)?.settings,
            ("more", "") => self.measures.push(measure(Some(ExpectedChange::More))?),
            ("less", "") => self.measures.push(measure(Some(ExpectedChange::Less))?),
            ("also", "") => self.measures.push(measure(None)?),
            ("design", "") => {
                let lines = field.value.split_once(" | ").zip(self.sides.as_mut_array());
                let ((one, other), [first, second]) =
                    lines.ok_or("write `design: LINE | LINE` below both sides")?;
                first.design_lines = Some((other, one));
                second.design_lines = Some((one, other));
            }
            ("case", "") => self.case = field.value,
            _ => {
                return Err(
                    "expected `side SETTINGS:`, `both:`, `design:`, `more:`, `less:`, `also:` or `case:`"
                        .into(),
                );
            }
        }
        Ok(())
    }

    /// Fails unless the question has all its lines.
    pub(crate) fn check(&self) -> Result<(), String> {
        let is_whole = self.sides.len() == 2 && (1..=MEASURES_MAX).contains(&self.measures.len());
        let id = self.id;
        is_whole.ok_or(format!("[{id}] needs two `side` lines, and one or two measures"))
    }

    /// Returns the side to show beside a session's run, and the other one. A run that is already the second side
    /// asks for the first.
    pub fn asked_and_own(&self, session: &Session) -> [&QuestionSide; 2] {
        let asked = usize::from(!self.sides[1].describes(session));
        [&self.sides[asked], &self.sides[1 - asked]]
    }

    /// Returns the text of the button that asks the question.
    pub fn title(&self, session: &Session) -> String {
        capitalized(translate(self.asked_and_own(session)[0].phrase))
    }

    /// Returns whether the question can be asked about a session's run.
    pub fn applies_to(&self, session: &Session) -> bool {
        match self.asked_and_own(session)[0] {
            asked if asked.lab == session.lab().id => asked.applied_to(session.setup()).is_ok(),
            asked => catalogue::listing().iter().any(|it| it.id == asked.lab),
        }
    }
}

impl QuestionSide {
    fn parse(phrase: &'static str, words: &'static str, lab: &Lab) -> Result<QuestionSide, String> {
        let mut side =
            QuestionSide { phrase, lab: lab.id, settings: Vec::new(), design_lines: None };
        for word in words.split_whitespace() {
            match word.split_once('=').ok_or(format!("expected name=value, not `{word}`"))? {
                ("lab", id) => side.lab = id,
                setting => side.settings.push(setting),
            }
        }
        Ok(side)
    }

    /// Returns a setup with the side's settings.
    pub(super) fn applied_to(&self, setup: &Setup) -> Result<Setup, String> {
        let mut setup = setup.clone();
        self.settings.iter().try_for_each(|(name, value)| choose(&mut setup, name, value))?;

        if let Some(((other, own), design)) = self.design_lines.zip(setup.program()) {
            let lines: Vec<&str> =
                design.lines().map(|it| if it == other { own } else { it }).collect();
            if !lines.contains(&own) {
                return Err(tr!("the design has no line “{line}”", line = other));
            }
            if design.lines().any(|it| it == other) {
                setup.set_program(&(lines.join("\n") + "\n"))?;
            }
        }
        Ok(setup)
    }

    /// Returns the names of the side's settings.
    pub(super) fn names(&self) -> Vec<&'static str> {
        self.settings.iter().map(|(name, _)| *name).collect()
    }

    /// Returns whether a session's run has the side's settings throughout.
    pub(super) fn describes(&self, session: &Session) -> bool {
        let is_changed =
            |input: &Input| matches!(input, Input::Set(name, _) if self.names().contains(&&**name));
        self.lab == session.lab().id
            && self.applied_to(session.setup()).is_ok_and(|it| it == *session.setup())
            && !session.inputs().any(|it| is_changed(&it.input))
    }
}
