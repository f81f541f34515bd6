//! Compares answers by their words: with a lesson that the teacher has corrected since, and with their own numbers.

use faultline_play::script::{Action, Script, Trigger};
use serde::{Deserialize, Serialize};

use super::text::without_brackets;
use super::{CardWork, LessonKey, Submission, Work};
use crate::lesson::{Card, Lesson, Offers, Prompt};

/// The most characters of a choice that are compared.
const CHOICE_CHARS_MAX: usize = 300;

/// The text beside an answer.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChoiceText {
    /// The words of the choice, in lower case and each followed by a space. In a submission, other words may follow.
    words: String,
    /// Whether the submission calls the answer right, if it says so.
    is_right: Option<bool>,
}

/// A quoted copy of a submission is the same submission, whatever has happened to the text outside its brackets.
impl PartialEq for ChoiceText {
    fn eq(&self, _: &ChoiceText) -> bool {
        true
    }
}

impl ChoiceText {
    fn new(text: &str) -> ChoiceText {
        let words = text.split_whitespace().flat_map(|word| word.chars().chain([' ']));
        let words = without_brackets(&words.take(CHOICE_CHARS_MAX).collect::<String>());
        ChoiceText { words: words.to_lowercase(), is_right: None }
    }

    /// Reads `Right: Two of them.`
    pub(crate) fn after_answer(text: &str) -> ChoiceText {
        let (verdict, words) = text.split_once(':').unwrap_or_default();
        let is_right = match verdict.trim() {
            "Right" => Some(true),
            "Wrong" => Some(false),
            _ => None,
        };
        ChoiceText { is_right, ..ChoiceText::new(words) }
    }

    fn begins_with(&self, choice: &ChoiceText) -> bool {
        self.words.starts_with(&choice.words)
    }

    /// Returns the choice with these words, or else the one at the same position if only a typo differs.
    fn find(&self, choices: &[ChoiceText], position: usize) -> Option<usize> {
        let same = (0..choices.len()).filter(|at| self.begins_with(&choices[*at]));
        same.max_by_key(|at| choices[*at].words.len()).or_else(|| {
            let now = &choices.get(position)?.words;
            let before = &self.words[..self.words.floor_char_boundary(now.len())];
            (strsim::osa_distance(before, now) <= now.chars().count() / 3).then_some(position)
        })
    }
}

/// Returns the index of each answered question's card, with the index of the choice.
pub(super) fn answered_choices(work: &Work) -> impl Iterator<Item = (usize, usize)> {
    work.iter().filter_map(|(card, done)| match done {
        CardWork::Answered(choice) => Some((*card, *choice)),
        CardWork::Tried(_) => None,
    })
}

fn offered_choices(key: &LessonKey, card: usize) -> Vec<ChoiceText> {
    (0..).map_while(|at| Some(ChoiceText::new(key.choice(card, at)?.0))).collect()
}

/// Returns the words of each answer in the text that the student had.
pub fn choice_texts(work: &Work, key: &LessonKey) -> Option<Vec<ChoiceText>> {
    let text = |(card, choice)| Some(ChoiceText::new(key.choice(card, choice)?.0));
    answered_choices(work).map(text).collect()
}

/// Returns the work with each answer moved to the choice with its text in another version, or `None` if that asks other
/// questions. `own_key` is that of the student's text, if it is known.
pub fn with_revised_choices(
    submission: &Submission,
    work: &Work,
    texts: &[ChoiceText],
    key: &LessonKey,
    own_key: Option<&LessonKey>,
) -> Option<Work> {
    let questions =
        key.lesson.cards.iter().filter(|it| matches!(it.prompt, Prompt::Ask(_))).count();
    let mut revised = work.clone();
    let mut texts = texts.iter();
    for (card, choice) in answered_choices(work) {
        // A choice with wholly new words is safe to keep if it is as right or as wrong as before.
        let is_right = |key: &LessonKey| Some(key.choice(card, choice)?.1);
        let reworded = || (own_key.and_then(is_right)? == is_right(key)?).then_some(choice);

        let choice = texts.next()?.find(&offered_choices(key, card), choice).or_else(reworded)?;
        revised.insert(card, CardWork::Answered(choice));
    }

    (questions as u64 == submission.claims.answers.of).then_some(revised)
}

/// Describes how the words beside the answers contradict their numbers or their total, if they do. `key` is that of the
/// student's own text.
pub fn contradicted_answer(
    submission: &Submission,
    work: &Work,
    key: Option<&LessonKey>,
) -> Option<String> {
    let texts = &submission.choice_texts;
    let has_other_words = |((card, choice), text): ((usize, usize), &ChoiceText)| {
        // The rules that a question offers come from its run, and so may differ between releases.
        let key = key.filter(|key| {
            matches!(&key.lesson.cards[card].prompt, Prompt::Ask(it) if matches!(it.offers, Offers::Choices(_)))
        })?;
        let choices = offered_choices(key, card);
        let other = choices.iter().position(|it| text.begins_with(it))?;

        (!text.begins_with(choices.get(choice)?)).then(|| {
            format!("answer {} stands beside the words of answer {}", choice + 1, other + 1)
        })
    };

    answered_choices(work).zip(texts).find_map(has_other_words).or_else(|| {
        let right: u64 = texts.iter().map(|it| it.is_right.map(u64::from)).sum::<Option<_>>()?;
        let claimed = submission.claims.answers.got;
        (right != claimed)
            .then(|| format!("it calls {right} of its answers right, but its total is {claimed}"))
    })
}

/// Returns whether two versions of a lesson have the same runs and tasks, whatever their words, their key and their
/// goals' conditions.
pub fn has_same_runs(one: &Lesson, other: &Lesson) -> bool {
    let is_same_card = |(one, other): (&Card, &Card)| {
        is_same_run(&one.script, &other.script)
            && match (&one.prompt, &other.prompt) {
                (Prompt::Read, Prompt::Read) => true,
                (Prompt::Ask(one), Prompt::Ask(other)) => is_same_run(&one.until, &other.until),
                (Prompt::Try(one), Prompt::Try(other)) => {
                    is_same_run(&one.background_script, &other.background_script)
                        && (&one.allowed, one.acts, one.time)
                            == (&other.allowed, other.acts, other.time)
                        && one.goals.len() == other.goals.len()
                }
                _ => false,
            }
    };

    // The cards of an outage do not contain its run.
    one.outage.is_none()
        && one.cards.len() == other.cards.len()
        && one.cards.iter().zip(&other.cards).all(is_same_card)
}

/// Returns whether two versions of a card have the same conditions for their goals, if they have any.
pub fn has_same_goals(one: &Card, other: &Card) -> bool {
    let (Prompt::Try(one), Prompt::Try(other)) = (&one.prompt, &other.prompt) else { return true };
    one.goals.iter().map(|it| &it.criterion).eq(other.goals.iter().map(|it| &it.criterion))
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
