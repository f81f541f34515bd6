//! Reads a lab's `practice.txt`, whose format is in `docs/practice.md`.

use faultline_kit::{Lab, Setup};

/// A kind of decision.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Decision {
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
#[non_exhaustive]
pub struct Mistake {
    /// The name of the lab's variant.
    pub id: &'static str,
    pub decision: &'static str,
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
#[non_exhaustive]
pub struct Book {
    pub decisions: Vec<Decision>,
    pub mistakes: Vec<Mistake>,
    /// The id and the lines of each situation. One without a mistake only supplies look-alikes.
    pub(super) situations: Vec<(&'static str, Vec<&'static str>)>,
}

impl Book {
    /// Returns a lab's book, which is empty if the lab has no practice.
    pub fn of(lab: &'static Lab) -> Book {
        let text = Setup::new(lab, 1).start().map_or("", |run| run.practice());

        let mut book = Book::default();
        for (id, body) in text.split('[').filter_map(|section| section.split_once(']')) {
            let (mut decision, mut mistake) =
                (Decision { id, ..Decision::default() }, Mistake { id, ..Mistake::default() });
            let script = Vec::from_iter(body.lines().filter_map(|line| line.strip_prefix("| ")));
            for (head, value) in body.lines().filter_map(|line| line.split_once(": ")) {
                match head.split_once(' ').unwrap_or((head, "")) {
                    ("event", _) => decision.event = value,
                    ("say", _) => decision.say = value,
                    ("policy", _) => decision.policy = value,
                    ("rules", _) => decision.rules = value.split(' ').collect(),
                    ("choice", rules) => decision.choices.push((rules.split(' ').collect(), value)),
                    ("because", rule) => decision.reasons.push((rule, value)),
                    ("decision", _) => mistake.decision = value,
                    ("title", _) => mistake.title = value,
                    ("harm", measure) => (mistake.measure, mistake.harm) = (measure, value),
                    ("otherwise", _) => mistake.otherwise = value,
                    (key, _) => {
                        assert_eq!(key, "|", "practice.txt of {} has an unknown key", lab.id)
                    }
                }
            }
            book.decisions.extend((!decision.choices.is_empty()).then_some(decision));
            book.mistakes.extend((!mistake.harm.is_empty()).then_some(mistake));
            book.situations.extend((!script.is_empty()).then_some((id, script)));
        }
        book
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

    pub(super) fn decision(&self, id: &str) -> &Decision {
        self.decisions
            .iter()
            .find(|it| it.id == id)
            .expect("practice.txt has each decision of its lab")
    }
}
