//! The parser of `headlines.txt`.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_rulebook::keyed::{self, Field, Section};
use faultline_sim::language::{Message, translate, translate_plural};
use faultline_sim::stage::Priority;
use faultline_sim::{Claim, Fact, Reading};

use super::sentence::{Sentence, placeholders};
use crate::condition::{Expression, Facts};

/// The keys of an entry.
const KEYS: [&str; 9] =
    ["priority", "say", "say-one", "more", "more-one", "count", "true", "harm", "lasting"];

/// A parsed `headlines.txt`.
#[derive(Debug, Default)]
pub struct HeadlineFile {
    /// The entries, in the file's order.
    pub entries: Vec<Entry>,
}

/// One headline: its words, and the condition under which they are true.
#[derive(Debug)]
pub struct Entry {
    /// The id by which a [`Claim`] refers to this entry.
    pub id: &'static str,
    /// The headline's priority over the other candidates.
    pub priority: Priority,
    /// How the words relate to a failure. If this is `None`, the headline is not shown while users are not served.
    pub harm: Option<HarmWording>,
    /// Whether the words describe a lasting state, and so do not have to expire once all faults are over.
    pub is_lasting: bool,
    say: Template,
    more: Template,
    /// The argument, a number or a list, that selects the singular form.
    count: Option<&'static str>,
    /// Each `true:` line, with its text. All of them must hold.
    conditions: Vec<(&'static str, Expression)>,
}

/// How a headline that can be shown during a failure says that users are not served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HarmWording {
    /// Its own words say so.
    Stated,
    /// The count says so, or else a sentence that follows its words.
    Added,
}

/// The words of a sentence, and their singular form if it differs.
#[derive(Debug)]
struct Template {
    other: &'static str,
    one: Option<&'static str>,
}

impl HeadlineFile {
    /// Parses a file with a lab's own readings. An error names the line.
    pub fn parse(text: &'static str, readings: &'static [Reading]) -> Result<HeadlineFile, String> {
        let sections = keyed::sections(text)?;
        let entries = sections.iter().map(|section| Entry::parse(section, readings));
        Ok(HeadlineFile { entries: entries.collect::<Result<_, _>>()? })
    }

    /// Parses a file once per lab and thread. A malformed file has no entries; every lab's tests rule that out.
    pub fn cached(text: &'static str, readings: &'static [Reading]) -> Rc<HeadlineFile> {
        type Parsed = (&'static str, &'static [Reading], Rc<HeadlineFile>);
        thread_local! {
            static FILES: RefCell<Vec<Parsed>> = const { RefCell::new(Vec::new()) };
        }

        FILES.with_borrow_mut(|files| {
            let known = files
                .iter()
                .position(|it| std::ptr::eq(it.0, text) && std::ptr::eq(it.1, readings));
            let index = known.unwrap_or_else(|| {
                files.push((
                    text,
                    readings,
                    Rc::new(HeadlineFile::parse(text, readings).unwrap_or_default()),
                ));
                files.len() - 1
            });
            files[index].2.clone()
        })
    }

    /// Returns the entry with this id, if any.
    pub fn entry(&self, id: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.id == id)
    }
}

impl Entry {
    fn parse(section: &Section<'static>, readings: &'static [Reading]) -> Result<Entry, String> {
        let is_known = |field: &Field| KEYS.contains(&field.key) && field.qualifier.is_empty();
        if let Some(field) = section.fields.iter().find(|field| !is_known(field)) {
            return Err(field.error(format_args!("expected `[id]`, or a key of {KEYS:?}")));
        }

        let id = section.heading.id;
        let all = |key: &'static str| section.fields.iter().filter(move |field| field.key == key);
        let value = |key: &'static str| all(key).next().map(|field| field.value);
        let expression = |field: &Field<'static>| {
            Expression::parse(field.value, readings).map_err(|why| field.error(why))
        };
        let invalid = |why: &str| Err(section.heading.error(format_args!("`{id}` {why}")));

        let priority = match value("priority") {
            Some("calm") => Priority::Calm,
            Some("notable") => Priority::Notable,
            Some("wrong") => Priority::Wrong,
            Some("failing") => Priority::Failing,
            Some("point") => Priority::Point,
            _ => return invalid("needs a priority: calm, notable, wrong, failing or point"),
        };
        let harm = match value("harm") {
            None => None,
            Some("stated") => Some(HarmWording::Stated),
            Some("added") => Some(HarmWording::Added),
            Some(_) => return invalid("has a `harm:` that is neither `stated` nor `added`"),
        };
        let (Some(say), Some(_)) = (value("say"), value("true")) else {
            return invalid("needs a `say:` line and a `true:` line");
        };
        if value("count").is_some() != (value("say-one").or(value("more-one")).is_some()) {
            return invalid("needs `count:` together with `say-one:` or `more-one:`");
        }
        let entry = Entry {
            id,
            priority,
            harm,
            is_lasting: value("lasting") == Some("yes"),
            say: Template { other: say, one: value("say-one") },
            more: Template { other: value("more").unwrap_or_default(), one: value("more-one") },
            count: value("count").map(|name| name.trim_matches(['{', '}'])),
            conditions: all("true")
                .map(|field| Ok((field.value, expression(field)?)))
                .collect::<Result<_, String>>()?,
        };
        let is_checked = |name: &str| {
            all("true").any(|field| placeholders(field.value).any(|checked| checked == name))
        };
        match entry.placeholders().find(|name| !is_checked(name)) {
            Some(name) => {
                invalid(&format!("shows {{{name}}}, but its condition does not check it"))
            }
            None => Ok(entry),
        }
    }

    fn placeholders(&self) -> impl Iterator<Item = &'static str> + use<> {
        let templates = [Some(self.say.other), self.say.one, Some(self.more.other), self.more.one];
        templates.into_iter().flatten().flat_map(placeholders)
    }

    /// Returns the entry's texts for translators.
    pub fn messages(&self) -> Vec<Message> {
        let message = |(template, kind): (&Template, &str)| {
            let note = format!("{kind} {}", self.id);
            match template.one {
                Some(one) => Message::new(one, &note).with_plural(template.other),
                None => Message::new(template.other, &note),
            }
        };

        let messages =
            [(&self.say, "headline"), (&self.more, "sentence under headline")].map(message);
        messages.into_iter().filter(|it| !it.english.is_empty()).collect()
    }

    /// Returns the headline's words, with node ids.
    pub fn say(&self, claim: &Claim) -> Sentence {
        self.fill(&self.say, claim)
    }

    /// Returns the supporting sentence, with node ids. May be empty.
    pub fn more(&self, claim: &Claim) -> String {
        self.fill(&self.more, claim).text
    }

    fn fill(&self, template: &Template, claim: &Claim) -> Sentence {
        let count = match self.count.and_then(|name| claim.argument(name)) {
            Some(Fact::Number(number)) => u64::try_from(*number).unwrap_or(0),
            other => other.map_or(0, |fact| fact.nodes().len() as u64),
        };
        match (template.one, claim.argument("audience").and_then(Fact::text)) {
            (Some(one), _) => Sentence::fill(translate_plural(one, template.other, count), claim),
            // Other words agree with this noun, so each noun has its own translation of the sentence.
            (None, Some(noun)) => {
                Sentence::fill(translate(&template.other.replace("{audience}", noun)), claim)
            }
            (None, None) => Sentence::fill(translate(template.other), claim),
        }
    }

    /// Checks the claim against the facts. The error quotes the line of the condition that does not hold.
    pub fn check(&self, claim: &Claim, facts: &Facts) -> Result<(), String> {
        for (text, condition) in &self.conditions {
            match condition.holds(facts, &claim.arguments) {
                Ok(true) => {}
                Ok(false) => return Err(format!("`{text}` is false")),
                Err(why) => return Err(format!("`{text}`: {why}")),
            }
        }
        Ok(())
    }

    /// Returns whether the claim is true, and may be the headline in the current state of the service.
    pub fn may_be_shown(&self, claim: &Claim, facts: &Facts) -> bool {
        (self.harm.is_some() || !facts.is_failing()) && self.check(claim, facts).is_ok()
    }

    /// Returns whether the condition uses a fact or a text that contains `word`. The words cannot state anything that
    /// the condition leaves out.
    pub fn checks(&self, word: &str) -> bool {
        self.conditions.iter().any(|(text, _)| text.contains(word))
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::claim;

    use super::*;

    #[test]
    fn the_count_selects_the_singular_form() {
        let file = HeadlineFile::parse(
            "[down]\npriority: calm\ncount: {nodes}\nsay: {nodes} are down.\nsay-one: {nodes} is down.\ntrue: down({nodes})",
            &[],
        );
        let say = |count| {
            let nodes: Vec<_> = (1..=count).map(faultline_sim::NodeId::server).collect();
            file.as_ref().unwrap().entries[0].say(&claim!(down, nodes)).text
        };

        assert_eq!(say(1), "n1 is down.");
        assert_eq!(say(2), "n1 and n2 are down.");
        assert_eq!(say(6), "n1, n2, n3 and 3 others are down.");
    }

    #[test]
    fn the_count_may_name_its_argument_without_braces() {
        let file = HeadlineFile::parse(
            "[down]\npriority: calm\ncount: nodes\nsay: {nodes} are down.\nsay-one: {nodes} is down.\ntrue: down({nodes})",
            &[],
        );
        let claim = claim!(down, nodes = vec![faultline_sim::NodeId::server(1)]);
        assert_eq!(file.unwrap().entries[0].say(&claim).text, "n1 is down.");
    }

    #[test]
    fn a_malformed_entry_is_reported_with_its_line() {
        for (text, line) in [
            ("say: Early.", 1),
            ("[a]\npriority: calm\nsays: Typo.", 3),
            ("\n[a]\npriority: calm\nsay: No condition.", 2),
            ("[a]\npriority: high\nsay: A.\ntrue: failed", 1),
            ("[a]\npriority: calm\nsay: A.\ntrue: failed and", 4),
            ("[a]\npriority: calm\nsay: A.\ntrue: faild", 4),
            ("[a]\npriority: calm\nsay: {unchecked}.\ntrue: failed", 1),
            ("[a]\npriority: calm\nsay: A.\ntrue: failed\n[a]", 5),
        ] {
            let error = HeadlineFile::parse(text, &[]).unwrap_err();
            assert!(error.starts_with(&format!("line {line}:")), "{text}: {error}");
        }
    }
}
