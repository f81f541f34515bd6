//! Grades work with a lesson that the teacher has corrected since.

use faultline_play_core::script::{Action, Script, Trigger};
use serde::{Deserialize, Serialize};

use super::text::without_brackets;
use super::{CardWork, Key, Submission, Work};
use crate::lesson::{Card, Lesson, Prompt};

/// The most characters of a choice that are compared.
const CHOICE_CHARS_MAX: usize = 300;

/// The words of a choice, in lower case and each followed by a space. In a submission, other words may follow them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct ChoiceText(String);

/// A quoted copy of a submission is the same submission, whatever has happened to the text outside its brackets.
impl PartialEq for ChoiceText {
    fn eq(&self, _: &ChoiceText) -> bool {
        true
    }
}

impl ChoiceText {
    fn new(text: &str) -> ChoiceText {
        let words = text.split_whitespace().flat_map(|word| word.chars().chain([' ']));
        ChoiceText(
            without_brackets(&words.take(CHOICE_CHARS_MAX).collect::<String>()).to_lowercase(),
        )
    }

    /// Reads `Right: Two of them.`
    pub fn after_answer(text: &str) -> ChoiceText {
        ChoiceText::new(text.split_once(':').unwrap_or_default().1)
    }

    /// Returns the choice with these words, or else the one at the same position if only a typo differs.
    fn find(&self, choices: &[ChoiceText], position: usize) -> Option<usize> {
        let same = (0..choices.len()).filter(|at| self.0.starts_with(&choices[*at].0));
        same.max_by_key(|at| choices[*at].0.len()).or_else(|| {
            let ChoiceText(now) = choices.get(position)?;
            let before = &self.0[..self.0.floor_char_boundary(now.len())];
            (strsim::osa_distance(before, now) <= now.chars().count() / 3).then_some(position)
        })
    }
}

/// Returns the work with each answer moved to its choice in another version, or `None` if that asks other questions.
pub(super) fn with_revised_choices(
    submission: &Submission,
    work: &Work,
    key: &Key,
) -> Option<Work> {
    let questions = key.lesson.cards.iter().filter(|it| matches!(it.then, Prompt::Ask(_))).count();
    let mut work = work.clone();
    let mut texts = submission.choice_texts.iter();
    for (card, done) in &mut work {
        if let CardWork::Answered(choice) = done {
            let choices = (0..).map_while(|at| Some(ChoiceText::new(key.choice(*card, at)?.0)));
            *choice = texts.next()?.find(&choices.into_iter().collect::<Vec<_>>(), *choice)?;
        }
    }

    (questions as u64 == submission.claims.answers.of).then_some(work)
}

/// Returns whether two versions of a lesson have the same runs and tasks, whatever their words and their key.
pub(super) fn has_same_runs(one: &Lesson, other: &Lesson) -> bool {
    let is_same_card = |(one, other): (&Card, &Card)| {
        is_same_run(&one.script, &other.script)
            && match (&one.then, &other.then) {
                (Prompt::Read, Prompt::Read) => true,
                (Prompt::Ask(one), Prompt::Ask(other)) => is_same_run(&one.until, &other.until),
                (Prompt::Try(one), Prompt::Try(other)) => {
                    is_same_run(&one.meanwhile, &other.meanwhile)
                        && (&one.allowed, one.acts, one.time)
                            == (&other.allowed, other.acts, other.time)
                        && one
                            .goals
                            .iter()
                            .map(|it| &it.proof)
                            .eq(other.goals.iter().map(|it| &it.proof))
                }
                _ => false,
            }
    };

    // The cards of an outage do not contain its run.
    one.outage.is_none()
        && one.cards.len() == other.cards.len()
        && one.cards.iter().zip(&other.cards).all(is_same_card)
}

fn is_same_run(one: &Script, other: &Script) -> bool {
    fn lines(script: &Script) -> impl Iterator<Item = (&Trigger, Option<&Action>)> {
        script
            .lines
            .iter()
            .map(|it| (&it.trigger, Some(&it.act).filter(|it| matches!(it, Action::Input(_)))))
    }
    one.setup == other.setup && lines(one).eq(lines(other))
}
