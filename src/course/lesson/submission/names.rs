//! Derives seeds from learners' names.
//!
//! With a seed derived from the name, each learner gets a different run, so copied actions may not work. The lesson
//! must then be valid with any seed, which [`name_seed_error`] tests with a sample of seeds.

use std::hash::Hasher;
use std::rc::Rc;

use faultline_play::Session;
use faultline_play::script::ScriptError;
use faultline_sim::language::in_english;
use faultline_sim::{Digest, NodeId, tr};
use unicode_normalization::UnicodeNormalization;

use crate::lesson::judging::judge::open_session;
use crate::lesson::validation::claims::check_parsed_lesson;
use crate::lesson::{Card, Lesson, Offers, Prompt};
use crate::outage::{OnCallShift, Plan, ShiftEnd};

/// Number of candidate seeds derived from each name. The first candidate with which the lesson passes its checks is
/// used.
const CANDIDATE_SEED_COUNT: usize = 10;

/// The largest derived seed, small enough to read and type.
const SEED_MAX: u64 = 999_999;

/// Sample seeds. A lesson may derive its seed from the learner's name only if it passes its checks with all of these
/// seeds.
pub const SEEDS_TRIED: [u64; 5] = [11, 22, 33, 44, 55];

/// Normalizes a name to Unicode NFC, the form that most keyboards produce.
pub fn to_nfc(name: &str) -> String {
    name.nfc().collect()
}

/// Returns a name's letters and digits, in lower case.
pub fn lowercase_alphanumerics(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase)
}

fn candidate_seeds(name: &str) -> impl Iterator<Item = u64> {
    let mut digest = Digest::default();
    lowercase_alphanumerics(name).for_each(|c| digest.write_u32(u32::from(c)));
    let next = move || {
        digest.write_u8(1);
        Some(1 + digest.value() % SEED_MAX)
    };
    std::iter::from_fn(next).take(CANDIDATE_SEED_COUNT)
}

/// Returns whether `seed` is one of the candidate seeds of `name`.
pub fn is_seed_of_name(name: &str, seed: u64) -> bool {
    spellings(name).iter().any(|name| is_seed_of_spelling(name, seed))
}

/// Returns the forms that a name may have had before its accents were composed or decomposed in transit.
pub(super) fn spellings(name: &str) -> [String; 3] {
    [name.to_string(), to_nfc(name), name.nfd().collect()]
}

/// Returns whether `seed` is a candidate seed of exactly these code points. It needs no Unicode tables.
pub fn is_seed_of_spelling(name: &str, seed: u64) -> bool {
    candidate_seeds(name).any(|given| given == seed)
}

/// Derives a seed from a name, and returns it with the reseeded lesson. Fails if no candidate seed works.
///
/// The text of a teacher's own homework has no solutions, so its tasks are assumed to be solvable with any seed. The
/// teacher's page tests this with a sample of seeds, and the grader tests it for each learner who missed a goal.
pub fn for_name(lesson: &Lesson, name: &str) -> Result<(u64, Lesson), String> {
    if lowercase_alphanumerics(name).next().is_none() {
        return Err(tr!("expected a name with letters in it").into());
    }

    let mut why = String::new();
    for seed in candidate_seeds(name) {
        let seeded = lesson.clone().with_seed(seed);
        let error = || {
            verifiable_error(&seeded)
                .or_else(|| Some(hard_coded_node_error(lesson, &seeded)?.message))
        };
        match in_english(error) {
            None => return Ok((seed, seeded)),
            Some(error) => why = format!("with seed {seed}, {error}"),
        }
    }

    Err(tr!("this task cannot take its seed from a name: {why}"))
}

/// Returns a lesson's first error. A task without a solution only has to start.
pub fn verifiable_error(lesson: &Lesson) -> Option<String> {
    if let Some(outage) = lesson.outage.as_ref().filter(|outage| outage.solutions.is_empty()) {
        let shift = OnCallShift::play(Rc::new((**outage).clone()), &Plan::default());
        return match shift.map(|shift| shift.end()) {
            Ok(Some(ShiftEnd::NoAlert)) => Some("the alert does not fire".into()),
            Ok(Some(ShiftEnd::Restored)) => Some("the service recovers without any action".into()),
            Ok(_) => None,
            Err(why) => Some(why.to_string()),
        };
    }

    let mut lesson = lesson.clone();
    for card in &mut lesson.cards {
        if matches!(&card.prompt, Prompt::Try(task) if task.solution.is_empty())
            && card.solution().is_none()
        {
            card.prompt = Prompt::Read;
        }
    }

    check_parsed_lesson(&lesson).into_iter().next().map(|error| error.message)
}

/// Returns the reason why a lesson cannot derive its seed from names, or `None` if it can.
pub fn name_seed_error(lesson: &Lesson) -> Option<ScriptError> {
    SEEDS_TRIED.into_iter().find_map(|seed| {
        let ScriptError { line, column, message } = name_seed_error_with(lesson, seed)?;
        let message = format!("the seed of this lesson cannot come from names: {message}");
        Some(ScriptError { line, column, message })
    })
}

/// Returns the first error that the lesson has with this seed, if any.
pub(crate) fn name_seed_error_with(lesson: &Lesson, seed: u64) -> Option<ScriptError> {
    let other = lesson.clone().with_seed(seed);
    let broken = check_parsed_lesson(&other).into_iter().next();
    let ScriptError { line, column, message } =
        broken.or_else(|| hard_coded_node_error(lesson, &other))?;
    Some(ScriptError { line, column, message: format!("with seed {seed}, {message}") })
}

/// Returns an error if a card's text hard-codes the id of the node that has a role, such as the leader, but a different
/// node has that role in `other`. `other` is the same lesson with another seed.
fn hard_coded_node_error(lesson: &Lesson, other: &Lesson) -> Option<ScriptError> {
    lesson.cards.iter().zip(&other.cards).find_map(|(card, other_card)| {
        let role = card.script.setup.lab().selectors().next()?.name;
        let node_with_role =
            |card: &Card| open_session(card, None).ok().and_then(|run: Session| run.find(role));
        let here = node_with_role(card)?;

        let there = node_with_role(other_card)?;
        (here != there && mentions_node(card, here)).then(|| ScriptError {
            line: card.line,
            column: 1,
            message: format!("{there} is the {role}, but the text names {here}; write {{{role}}}"),
        })
    })
}

/// Returns whether a card's text mentions this node.
fn mentions_node(card: &Card, node: NodeId) -> bool {
    let mut texts: Vec<&String> = card.texts.iter().collect();
    match &card.prompt {
        Prompt::Read => {}
        Prompt::Ask(question) => {
            texts.push(&question.text);
            if let Offers::Choices(choices) = &question.offers {
                texts.extend(choices.iter().map(|choice| &choice.text));
            }
        }
        Prompt::Try(task) => {
            texts.push(&task.text);
            texts.extend(task.goals.iter().map(|goal| &goal.text));
        }
    }

    let name = node.to_string();
    texts.iter().any(|text| text.split(|c: char| !c.is_alphanumeric()).any(|word| word == name))
}
