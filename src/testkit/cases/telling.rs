//! The lines of a case that are about its walk:
//!
//! ```text
//! tells NAME…
//! tells once NAME…
//! never tells NAME…
//! ```
//!
//! A name is a source such as `outcome`, an id such as `adopt_term`, or a pair: `outcome.leader`, `adopt_term.step_down`.

use faultline_kit::headline::HeadlineFile;
use faultline_play::explain::headline::GENERAL_HEADLINES;
use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::walk::{Moment, Topic};
use faultline_rulebook::sentences;

use super::played::PlayedCase;

/// The names that belong to no rule and no claim.
const GENERAL_NAMES: [&str; 13] = [
    "action",
    "caption",
    "decision",
    "claim",
    "users",
    "outcome",
    "trace",
    "say",
    "harmed",
    "served_again",
    "keeps_happening",
    "more_changes",
    "nothing_new",
];

/// How often a walk must have each name.
#[derive(Clone, Copy)]
enum Frequency {
    InOrder,
    Once,
    Never,
}

pub struct Telling {
    line: String,
    frequency: Frequency,
    names: Vec<String>,
}

impl Telling {
    /// Returns `None` for a line of another kind.
    pub fn read(line: &str) -> Option<Telling> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (frequency, names) = match words.as_slice() {
            ["tells", "once", names @ ..] => (Frequency::Once, names),
            ["tells", names @ ..] => (Frequency::InOrder, names),
            ["never", "tells", names @ ..] => (Frequency::Never, names),
            _ => return None,
        };

        let names = names.iter().flat_map(|it| it.split(',')).filter(|it| !it.is_empty());
        Some(Telling {
            line: line.trim().into(),
            frequency,
            names: names.map(String::from).collect(),
        })
    }

    /// Fails if the line is false, or if it could never be false.
    pub fn check(&self, played: &PlayedCase) -> Result<(), String> {
        let line = &self.line;
        if self.names.is_empty() {
            return Err(format!("`{line}`: name a rule, a claim or a source."));
        }
        let mut words = self.names.iter().flat_map(|name| name.split('.'));
        if let Some(word) = words.find(|word| !can_be_told(word, played)) {
            return Err(format!(
                "`{line}`: the lab has no claim, and no rule with a sentence, called `{word}`."
            ));
        }

        let walk = played.walk();
        let mut topics = walk.iter().flat_map(|moment| &moment.topics);
        let all = topics.clone();
        let count = |name: &str| all.clone().filter(|topic| has_name(topic, name)).count();
        let wrong = self.names.iter().find(|name| match self.frequency {
            Frequency::InOrder => !topics.any(|topic| has_name(topic, name)),
            Frequency::Once => count(name) != 1,
            Frequency::Never => count(name) > 0,
        });

        match wrong {
            None => Ok(()),
            Some(name) => {
                let lines: Vec<String> = walk.iter().map(describe_moment).collect();
                Err(format!("`{line}` is false at `{name}`. The walk is\n  {}", lines.join("\n  ")))
            }
        }
    }
}

fn has_name(topic: &Topic, name: &str) -> bool {
    match name.split_once('.') {
        None => [topic.id, topic.source.word()].contains(&name),
        Some(pair) => {
            pair == (topic.source.word(), topic.id)
                || Some(pair) == topic.reason.map(|it| (topic.id, it))
        }
    }
}

fn can_be_told(word: &str, played: &PlayedCase) -> bool {
    let lines = sentences::parse(played.lab.rules);
    let mut lines = lines.iter().filter(|it| it.forms.is_some());
    let files = [GENERAL_HEADLINES, played.lab.headlines]
        .map(|text| HeadlineFile::cached(text, played.lab.readings));

    GENERAL_NAMES.contains(&word)
        || lines.any(|it| it.rule == word || it.reasons.split_whitespace().any(|it| it == word))
        || files.iter().any(|file| file.entries.iter().any(|entry| entry.id == word))
}

/// Describes a moment on one line: its time, its text and its names.
pub fn describe_moment(moment: &Moment) -> String {
    let name = |topic: &Topic| match topic.reason {
        Some(reason) => format!("{}.{reason}", topic.id),
        None => format!("{}.{}", topic.source.word(), topic.id),
    };
    let names: Vec<String> = moment.topics.iter().map(name).collect();
    format!("{}  {}  [{}]", format_clock(moment.time), moment.headline.claim(), names.join(" "))
}
