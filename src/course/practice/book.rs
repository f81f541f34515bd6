//! Reads a lab's `practice.txt`, whose format is in `docs/practice.md`.

use faultline_kit::Lab;
use faultline_rulebook::keyed::{self, Field, Section};

/// A kind of decision.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DecisionKind {
    /// The name by which mistakes refer to the decision.
    pub id: &'static str,
    /// The heading of the message or the timer.
    pub event: &'static str,
    /// The sentence that says what happens.
    pub say: &'static str,
    /// The assumptions that are shown with the question.
    pub policy: &'static str,
    /// The rules that the learner may look up.
    pub rules: Vec<&'static str>,
    /// The rules and the label of each choice. The first choice with a fired rule applies.
    pub choices: Vec<(Vec<&'static str>, &'static str)>,
    /// Each rule whose own reason does not name the fact that decides, with a clause that does.
    pub(super) reasons: Vec<(&'static str, &'static str)>,
}

/// A seeded bug that a learner may share.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Mistake {
    /// The name of the lab's variant.
    pub id: &'static str,
    /// The id of the decision that the bug changes.
    pub decision: &'static str,
    /// The mistake's name for the learner.
    pub title: &'static str,
    /// The invariant, goal or metric that shows the harm.
    pub measure: &'static str,
    /// The sentence about the run with the bug, in which the harm is between asterisks.
    pub harm: &'static str,
    /// The sentence about the correct run. A metric needs none.
    pub otherwise: &'static str,
}

/// The contents of a `practice.txt`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Book {
    /// The kinds of decision.
    pub decisions: Vec<DecisionKind>,
    /// The mistakes.
    pub mistakes: Vec<Mistake>,
    /// The id and the lines of each situation. One without a mistake only supplies look-alikes.
    pub(super) situations: Vec<(&'static str, Vec<&'static str>)>,
}

impl Book {
    /// Returns a lab's book, which is empty if the lab has no practice. A malformed file is empty too; the tests rule
    /// that out.
    pub fn of(lab: &'static Lab) -> Book {
        Book::try_of(lab).unwrap_or_default()
    }

    /// Returns a lab's book, or an error that names a line of its file.
    pub fn try_of(lab: &'static Lab) -> Result<Book, String> {
        Book::parse(lab.practice)
    }

    fn parse(text: &'static str) -> Result<Book, String> {
        let mut book = Book::default();
        for section in keyed::sections(text)? {
            book.add(&section)?;
        }
        Ok(book)
    }

    fn add(&mut self, section: &Section<'static>) -> Result<(), String> {
        let id = section.heading.id;
        let mut decision = DecisionKind { id, ..DecisionKind::default() };
        let mut mistake = Mistake { id, ..Mistake::default() };
        let mut script = Vec::new();
        for field in &section.fields {
            let Field { key, qualifier, value, .. } = *field;
            match key {
                "event" => decision.event = value,
                "say" => decision.say = value,
                "policy" => decision.policy = value,
                "rules" => decision.rules = value.split(' ').collect(),
                "choice" => decision.choices.push((qualifier.split(' ').collect(), value)),
                "because" => decision.reasons.push((qualifier, value)),
                "decision" => mistake.decision = value,
                "title" => mistake.title = value,
                "harm" => {
                    mistake.measure = qualifier;
                    mistake.harm = value;
                }
                "otherwise" => mistake.otherwise = value,
                keyed::SCRIPT => script.push(value),
                _ => {
                    return Err(
                        field.error(format_args!("`{key}` is no key in `docs/practice.md`"))
                    );
                }
            }
        }

        if !decision.choices.is_empty() {
            self.decisions.push(decision);
        }
        if !mistake.harm.is_empty() {
            self.mistakes.push(mistake);
        }
        if !script.is_empty() {
            self.situations.push((id, script));
        }
        Ok(())
    }

    /// Iterates over the displayed texts.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &'static str> {
        let decisions = self.decisions.iter().flat_map(|it| {
            let labels = it.choices.iter().map(|(_, label)| *label);
            let reasons = it.reasons.iter().map(|(_, reason)| *reason);
            [it.event, it.say, it.policy].into_iter().chain(labels).chain(reasons)
        });
        decisions.chain(self.mistakes.iter().flat_map(|it| [it.title, it.harm, it.otherwise]))
    }

    pub(super) fn decision(&self, id: &str) -> &DecisionKind {
        self.decisions
            .iter()
            .find(|it| it.id == id)
            .expect("practice.txt has each decision of its lab")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bracket_in_a_sentence_begins_no_section() {
        let book = Book::parse("[vote]\nsay: Is log[3] kept?\nchoice grant_vote: Yes").unwrap();

        assert_eq!(book.decision("vote").say, "Is log[3] kept?");
    }

    #[test]
    fn an_unknown_key_is_reported_with_its_line() {
        let error = Book::parse("[vote]\nsays: Typo.").unwrap_err();

        assert!(error.starts_with("line 2: `says`"), "{error}");
    }
}
