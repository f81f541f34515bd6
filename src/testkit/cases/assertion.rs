//! The `shows` and `never` lines of a case:
//!
//! ```text
//! shows [COUNT] [ADJECTIVE…] ("WORDS" | NOUN) [in PLACE]
//! never [ADJECTIVE…] ("WORDS" | NOUN) [in PLACE]
//! ```

use std::str::FromStr;

use faultline_picture::{Key, Mark};
use faultline_sim::Scene;

use super::elements::{Element, ElementKind, describe};
use super::played::PlayedCase;
use super::vocabulary::{Vocabulary, occurrences};
use crate::drawn::Drawn;

const QUOTES: [char; 3] = ['"', '“', '”'];

/// The parts that a picture has only while something travels. Any other place must be in the picture.
const MOVING_PARTS: [&str; 2] = ["message", "stream"];

/// Returns whether a line starts like an assertion.
pub fn has_keyword(line: &str) -> bool {
    matches!(line.split_whitespace().next(), Some("shows" | "never" | "tells"))
}

pub struct Assertion {
    line: String,
    /// The exact number of matches. Without it, any number above zero will do.
    count: Option<usize>,
    adjectives: Vec<&'static str>,
    subject: Subject,
    place: Place,
}

enum Subject {
    Words(String),
    Shape(ElementKind),
    Anything,
}

enum Place {
    Picture,
    /// The node with this id, or the parts whose key has this name, and this number if there is one.
    Part(String, Option<u64>),
    Section(String),
}

impl FromStr for Assertion {
    type Err = String;

    fn from_str(line: &str) -> Result<Assertion, String> {
        Assertion::read(line.trim()).map_err(|why| format!("`{}`: {why}", line.trim()))
    }
}

impl Assertion {
    fn read(line: &str) -> Result<Assertion, String> {
        let (before, subject, after) = split_at_subject(line)?;
        let (count, adjectives) = match before.as_slice() {
            ["never", adjectives @ ..] => (Some(0), adjectives),
            ["shows", count, adjectives @ ..] if count.parse::<usize>().is_ok() => {
                (count.parse().ok(), adjectives)
            }
            ["shows", adjectives @ ..] => (None, adjectives),
            _ => return Err("Start the line with `shows` or `never`.".into()),
        };

        let place = Place::read(&after)?;
        let known = match (&subject, &place) {
            (Subject::Anything, _) | (_, Place::Section(_)) => Vec::new(),
            (Subject::Words(_), _) => ElementKind::Text.adjectives(),
            (Subject::Shape(kind), _) => kind.adjectives(),
        };
        if matches!((&subject, &place), (Subject::Shape(_), Place::Section(_))) {
            return Err("A section has no shapes. Write words in quotes, or `anything`.".into());
        }

        let adjectives = adjectives.iter().map(|word| {
            known.iter().copied().find(|it| it == word).ok_or_else(|| match known.as_slice() {
                [] => format!("Remove `{word}`: no adjective applies here."),
                _ => format!("`{word}` does not apply here. Use {}.", known.join(", ")),
            })
        });
        let adjectives = adjectives.collect::<Result<_, _>>()?;
        Ok(Assertion { line: line.into(), count, adjectives, subject, place })
    }

    /// Fails if the assertion is false, or if it could never be false.
    pub fn check(&self, played: &PlayedCase, vocabulary: &Vocabulary) -> Result<(), String> {
        let Place::Section(name) = &self.place else {
            return self.check_picture(played.drawn(), vocabulary);
        };

        let lines = played.section(name).map_err(|why| format!("`{}`: {why}", self.line))?;
        let elements: Vec<_> = lines.into_iter().map(Element::plain_text).collect();
        self.check_elements(&elements, || format!("  {}", describe(&elements)), vocabulary)
    }

    /// Like [`check`](Assertion::check), for a picture alone.
    pub(crate) fn check_picture(
        &self,
        drawn: &Drawn,
        vocabulary: &Vocabulary,
    ) -> Result<(), String> {
        let elements =
            self.place.elements(drawn).map_err(|why| format!("`{}`: {why}", self.line))?;
        let contents = || match self.place {
            Place::Picture => describe_parts(drawn),
            _ => format!("  {}", describe(&elements)),
        };
        self.check_elements(&elements, contents, vocabulary)
    }

    fn check_elements(
        &self,
        elements: &[Element],
        contents: impl Fn() -> String,
        vocabulary: &Vocabulary,
    ) -> Result<(), String> {
        let line = &self.line;
        let found = self.count_matches(elements);
        if !self.count.map_or(found > 0, |count| found == count) {
            return Err(format!("`{line}` is false: it has {found} matches in\n{}", contents()));
        }

        match &self.subject {
            Subject::Words(words) if found == 0 && !vocabulary.can_say(words) => Err(format!(
                "`{line}` cannot fail, because no translatable text of the lab contains these words. \
                 Forbid today's wording, or state what is shown instead."
            )),
            _ => Ok(()),
        }
    }

    fn count_matches(&self, elements: &[Element]) -> usize {
        let has_adjectives =
            |element: &&Element| self.adjectives.iter().all(|it| element.adjectives.contains(it));
        let candidates = elements.iter().filter(has_adjectives);
        match &self.subject {
            Subject::Anything => candidates.count(),
            Subject::Shape(kind) => candidates.filter(|it| it.kind == *kind).count(),
            // The texts are joined, because a phrase may be wrapped over several lines.
            Subject::Words(words) => occurrences(
                words,
                &candidates.map(|it| it.text.as_str()).collect::<Vec<_>>().join(" "),
            ),
        }
    }
}

/// Returns the words before the quoted words or the noun, that subject, and the words after it.
fn split_at_subject(line: &str) -> Result<(Vec<&str>, Subject, Vec<&str>), String> {
    if let Some((before, rest)) = line.split_once(QUOTES) {
        let (words, after) = rest.rsplit_once(QUOTES).ok_or("Add the closing quotation mark.")?;
        if words.trim().is_empty() {
            return Err("Write some words between the quotation marks.".into());
        }
        let before = before.split_whitespace().collect();
        return Ok((before, Subject::Words(words.into()), after.split_whitespace().collect()));
    }

    let mut before: Vec<_> = line.split_whitespace().collect();
    let after = before.split_off(before.iter().position(|it| *it == "in").unwrap_or(before.len()));
    let noun = before.pop().unwrap_or_default();
    let is_named =
        |kind: &ElementKind| matches!(noun.strip_prefix(kind.noun()), Some("" | "s" | "es"));
    match ElementKind::ALL.into_iter().find(is_named) {
        Some(kind) => Ok((before, Subject::Shape(kind), after)),
        None if noun == "anything" => Ok((before, Subject::Anything, after)),
        None => Err(format!(
            "Put words in quotation marks, or name a shape: {} or anything.",
            ElementKind::ALL.map(ElementKind::noun).join(", ")
        )),
    }
}

impl Place {
    fn read(words: &[&str]) -> Result<Place, String> {
        match words {
            [] => Ok(Place::Picture),
            ["in", "section", name] => Ok(Place::Section(name.to_string())),
            ["in", name @ .., number]
                if !name.is_empty()
                    && let Ok(number) = number.parse() =>
            {
                Ok(Place::Part(name.join(" "), Some(number)))
            }
            ["in", name @ ..] if !name.is_empty() => Ok(Place::Part(name.join(" "), None)),
            _ => {
                Err("End the line with a place, such as `in n1`, `in queue` or `in section error`."
                    .into())
            }
        }
    }

    fn has(&self, key: Key, scene: &Scene) -> bool {
        match self {
            Place::Picture => true,
            Place::Part(name, None) if let Some(id) = node_id(key, scene) => id == *name,
            Place::Part(name, number) => key.0 == name && number.is_none_or(|it| it == key.1),
            Place::Section(_) => false,
        }
    }

    fn elements(&self, drawn: &Drawn) -> Result<Vec<Element>, String> {
        let marks: Vec<_> =
            drawn.marks().iter().filter(|mark| self.has(mark.key.0, &drawn.scene)).collect();
        let may_be_absent =
            matches!(self, Place::Part(name, _) if MOVING_PARTS.contains(&name.as_str()));
        if marks.is_empty() && !may_be_absent {
            return Err(format!(
                "The picture has no such place. It has\n{}",
                describe_parts(drawn)
            ));
        }
        Ok(marks.into_iter().flat_map(Element::of).collect())
    }
}

/// Returns the id of the node that a key stands for, if any.
fn node_id(key: Key, scene: &Scene) -> Option<String> {
    scene.nodes.iter().find(|node| Key::node(node.id) == key).map(|node| node.id.to_string())
}

/// Describes each part of the picture on one line, after the name that selects it.
fn describe_parts(drawn: &Drawn) -> String {
    let name = |mark: &Mark| {
        let key = mark.key.0;
        match node_id(key, &drawn.scene) {
            Some(id) => id,
            None if MOVING_PARTS.contains(&key.0) => key.0.into(),
            None => format!("{} {}", key.0, key.1),
        }
    };

    let mut parts: Vec<(String, Vec<Element>)> = Vec::new();
    for mark in drawn.marks() {
        let name = name(mark);
        match parts.iter_mut().find(|(own, _)| *own == name) {
            Some((_, elements)) => elements.extend(Element::of(mark)),
            None => parts.push((name, Element::of(mark))),
        }
    }

    let visible = parts.iter().filter(|(_, elements)| !elements.is_empty());
    visible
        .map(|(name, elements)| format!("  {name}: {}", describe(elements)))
        .collect::<Vec<_>>()
        .join("\n")
}
