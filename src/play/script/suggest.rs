//! "Did you mean" suggestions for input that fails to parse. Each error gets at most one suggestion.

use faultline_kit::catalogue;
use faultline_kit::{Definition, Lab, Listing};
use faultline_sim::NodeId;
use faultline_sim::quotation::abridge;

use super::action::{ParseError, Word};
use super::parse::join_words;
use super::{ACTS, design, values};

/// Homoglyphs: an alphabet, its letters that look Latin, and the Latin letters that they resemble.
const HOMOGLYPHS: [(&str, &str, &str); 2] =
    [("Cyrillic", "асеорхуіјѕһԁ", "aceopxyijshd"), ("Greek", "ονικραετυ", "ovikpaetu")];

/// No name is longer than this, so a longer word is not compared with any.
const NAME_BYTES_MAX: usize = 200;

/// Common synonyms for actions, each with the script verb to suggest.
const VERB_SYNONYMS: &[(&str, &str)] = &[
    ("fail", "crash"),
    ("shutdown", "crash"),
    ("recover", "restart"),
    ("start", "restart"),
    ("revive", "restart"),
    ("reboot", "restart"),
    ("freeze", "pause"),
    ("continue", "resume"),
    ("disconnect", "cut"),
    ("reconnect", "heal"),
    ("repair", "heal"),
    ("split", "partition"),
    ("isolate", "partition"),
    ("lose", "drop"),
];

/// Returns the known word closest to `word`, ignoring case, dashes and spaces, and allowing up to two typos.
pub fn nearest_match<'a>(word: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    if word.len() > NAME_BYTES_MAX {
        return None;
    }

    let typed = normalize_name(word);
    let max_distance = match typed.chars().count() {
        0..=2 => 0,
        3..=5 => 1,
        _ => 2,
    };

    // Break ties by the longest common prefix, because typos are more frequent at the end of a word.
    let rank = |known: &'a str| {
        let suggestion = normalize_name(known);
        let alike = typed.chars().zip(suggestion.chars()).take_while(|(one, other)| one == other);
        (strsim::osa_distance(&typed, &suggestion), usize::MAX - alike.count(), known)
    };

    known
        .map(rank)
        .filter(|(distance, ..)| *distance <= max_distance)
        .min_by_key(|(distance, like, _)| (*distance, *like))
        .map(|(.., known)| known)
}

/// Returns a `; did you mean …?` suffix, or an empty string if there is no close match.
pub fn did_you_mean<'a>(word: &str, known: impl Iterator<Item = &'a str>) -> String {
    match (nearest_match(word, known), find_homoglyph(word)) {
        (Some(known), Some((script, letter))) => {
            format!(": `{letter}` is a {script} letter there; did you mean `{known}`?")
        }
        (Some(known), None) => format!("; did you mean `{known}`?"),
        (None, _) => String::new(),
    }
}

/// Returns whether two names are equal, ignoring case, spaces and dashes.
pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    normalize_name(one) == normalize_name(other)
}

/// Looks up a lab by id or title, ignoring case and punctuation: `raft`, `Raft`, `Phi accrual`.
pub fn lab_named(name: &str) -> Result<&'static Listing, String> {
    let name = values::clean_value(name);
    let found = catalogue::listing()
        .iter()
        .find(|lab| is_same_name(lab.id, &name) || is_same_name(lab.title, &name));
    found.ok_or_else(|| {
        let names = catalogue::listing().iter().flat_map(|lab| [lab.id, lab.title]);
        let near = nearest_match(&name, names);
        let near = near.and_then(|near| {
            catalogue::listing().iter().find(|lab| [lab.id, lab.title].contains(&near))
        });

        abridge(&match near {
            Some(lab) => format!("there is no lab `{name}`; did you mean `{}`?", lab.id),
            None => {
                let ids: Vec<&str> = catalogue::listing().iter().map(|lab| lab.id).collect();
                format!("there is no lab `{name}`; there are {}", ids.join(", "))
            }
        })
    })
}

/// Returns the error message for an unknown scenario.
pub fn no_scenario(lab: &Lab, id: &str) -> String {
    let ids = || lab.scenarios.iter().map(|scenario| scenario.id);
    match did_you_mean(id, ids()) {
        suggestion if suggestion.is_empty() => {
            let ids: Vec<&str> = ids().collect();
            format!("{} has no scenario `{id}`; it has {}", lab.title, ids.join(", "))
        }
        suggestion => format!("{} has no scenario `{id}`{suggestion}", lab.title),
    }
}

/// Returns the verb of every action.
pub fn action_verbs() -> impl Iterator<Item = &'static str> {
    ACTS.iter().filter_map(|act| act.name.split(' ').next())
}

/// Returns an error suffix for an unknown verb: a suggestion, or else the list of all verbs.
pub(super) fn unknown_verb_hint(word: &str) -> String {
    if let Some((_, verb)) = VERB_SYNONYMS.iter().find(|(other, _)| *other == word) {
        return format!("; did you mean `{verb}`?");
    }
    match did_you_mean(word, action_verbs()) {
        suggestion if suggestion.is_empty() => format!("; expected {ACTION_LIST}"),
        suggestion => suggestion,
    }
}

const ACTION_LIST: &str = "crash, restart, wipe, pause, resume, slow, slow-disk, skew, cut, heal, partition, link, drop, \
     duplicate, delay, deliver, hurry, corrupt, fire, command, fault, set, expect, say or stop";

/// Returns an error message for a text that does not begin like a script. Examples are a web page, a table or a script
/// without `lab`.
pub(super) fn diagnose_first_line(words: &[Word<'_>]) -> Option<String> {
    let first = words.first()?.text;
    if first.eq_ignore_ascii_case("lesson") {
        return Some("this is a lesson, not a script: `faultline check` reads it".into());
    }
    if first == "users" {
        return Some("this design has no calls; add a line such as `people -> web`".into());
    }
    if first.starts_with('<') {
        return Some(
            "this is the source of a web page; copy the script from the page itself".into(),
        );
    }

    if first.contains("time_us") || first.matches(',').count() > 1 {
        return Some("this is a table of a run, not a script; share the run as a script".into());
    }

    let lab = lab_named(first).ok()?;
    let more: String = words[1..].iter().map(|word| format!(" {}", word.text)).collect();
    Some(format!("expected a first line such as `lab raft`; did you mean `lab {}{more}`?", lab.id))
}

/// Diagnoses a line whose structure is wrong, such as its word order. Returns `None` if only a single word is wrong.
pub(super) fn diagnose_line(words: &[Word<'_>], lab: &Lab) -> Option<ParseError> {
    let first = words.first()?;
    let error_at = |column: usize, message: String| Some(ParseError { column, message });
    if ["--", "/*", ";", "%"].iter().any(|sign| first.text.starts_with(sign)) {
        return error_at(first.column, "comments begin with `#`".into());
    }
    if first.text == "lab" {
        return error_at(first.column, "the line with the lab must be the first one".into());
    }
    if ["if", "once", "whenever"].contains(&first.text) {
        let suggestion = format!("when {}", join_words(&words[1..]));
        return error_at(
            first.column,
            format!("`{}` is not a trigger; did you mean `{suggestion}`?", first.text),
        );
    }

    let is_verb = |word: &Word<'_>| action_verbs().any(|verb| verb == word.text);
    if ["when", "every"].contains(&first.text) && !words.iter().any(|word| word.text.contains(':'))
    {
        let (condition, act) = words.split_at(words.iter().position(is_verb)?);
        let mut condition = join_words(condition);
        for filler in [" then", ","] {
            condition.truncate(condition.trim_end_matches(filler).len());
        }

        let end = super::parse::end_column(words);
        return error_at(
            end,
            format!(
                "expected a `:` after the condition; did you mean `{condition}: {}`?",
                join_words(act)
            ),
        );
    }

    if is_verb(first) {
        let (last, before) = words.split_last()?;
        let suggestion = match values::time(last.text, "") {
            Ok(time) if before.len() > 1 => format!("{} {}", time.to_script(), join_words(before)),
            _ => format!("+0ms {}", join_words(words)),
        };
        return error_at(
            first.column,
            format!("expected a trigger such as a time first; did you mean `{suggestion}`?"),
        );
    }

    let colon = words.iter().position(|word| word.text.contains(':'));
    let at = colon.filter(|_| ["when", "every"].contains(&first.text)).map_or(1, |colon| colon + 1);
    diagnose_action(words.get(at..)?, lab)
}

/// Like [`diagnose_line()`], for an action without a trigger.
pub(super) fn diagnose_action(words: &[Word<'_>], lab: &Lab) -> Option<ParseError> {
    let first = words.first()?;
    let error_at = |column: usize, message: String| Some(ParseError { column, message });
    let is_node = |word: &str| {
        values::node(word).is_ok() || lab.all_selectors().any(|definition| definition.name == word)
    };
    let is_verb = |word: &str| action_verbs().any(|verb| verb == word);

    if let ("stop", Some(node)) = (first.text, words.get(1)) {
        return error_at(
            node.column,
            format!("`stop` ends the run; did you mean `crash {}`?", node.text),
        );
    }

    if let Some(next) = words.get(1) {
        let two = format!("{}{}", first.text, next.text);
        if let Some(verb) =
            action_verbs().find(|verb| verb.contains('-') && is_same_name(verb, &two))
        {
            let suggestion = format!("{verb} {}", join_words(&words[2..]));
            return error_at(first.column, format!("did you mean `{}`?", suggestion.trim_end()));
        }
    }

    if lab.designer.is_some()
        && let Some(error) = design::diagnose_action(words, lab)
    {
        return Some(error);
    }

    let client = lab.params.iter().any(|param| param.name == "clients");
    let command_index = words
        .iter()
        .take(2)
        .position(|word| definition_for_verb(lab.commands, word.text).is_some());

    if let Some(command_index) = command_index
        && !is_verb(first.text)
    {
        let named = first.text.trim_end_matches(':');
        let recipient = if command_index == 1 && is_node(named) {
            named
        } else if client {
            "c1"
        } else {
            "n1"
        };

        let suggestion = format!("command {recipient} {}", join_words(&words[command_index..]));
        return error_at(
            first.column,
            format!("`{}` is not an action; did you mean `{suggestion}`?", first.text),
        );
    }

    if is_node(first.text)
        && let Some(verb) = words.get(1).filter(|word| is_verb(word.text))
    {
        let more = join_words(&words[2..]);
        let suggestion = format!("{} {} {more}", verb.text, first.text);
        return error_at(
            first.column,
            format!("the action comes first; did you mean `{}`?", suggestion.trim_end()),
        );
    }

    diagnose_several_nodes(words)
}

/// Detects a single-node action that was given several nodes.
fn diagnose_several_nodes(words: &[Word<'_>]) -> Option<ParseError> {
    let first = words.first()?;
    let one = ["crash", "restart", "wipe", "pause", "resume"].contains(&first.text);
    let rest = join_words(words.get(1..)?).replace(" and ", " ").replace(',', " ");
    let nodes: Vec<NodeId> =
        rest.split_whitespace().map_while(|word| values::node(word).ok()).collect();
    if one && nodes.len() > 1 && nodes.len() == rest.split_whitespace().count() {
        let verb = first.text;
        let second = nodes[1];
        let column = words.get(2).unwrap_or(&words[1]).column;
        let message =
            format!("one node per action; write `+0ms {verb} {second}` on a line of its own");
        return Some(ParseError { column, message });
    }
    None
}

/// Returns the definition of the command or fault that begins with this word.
pub(super) fn definition_for_verb(
    definitions: &'static [Definition],
    word: &str,
) -> Option<&'static Definition> {
    definitions.iter().find(|definition| definition.name.split(' ').next() == Some(word))
}

/// Suggests the command or fault that was probably meant: `put x 1` for `write x 1`.
pub(super) fn suggest_command_or_fault(
    definitions: &'static [Definition],
    text: &str,
) -> Option<String> {
    let (verb, values) = text.split_once(' ').unwrap_or((text, ""));
    let count = |text: &str| text.split(' ').count();
    let verbs = definitions.iter().filter_map(|definition| definition.name.split(' ').next());
    let near = nearest_match(verb, verbs).and_then(|near| definition_for_verb(definitions, near));
    let definition = near
        .or_else(|| definitions.iter().find(|definition| count(definition.name) == count(text)))?;
    if count(definition.name) != count(text) {
        return Some(definition.example());
    }

    Some(format!("{} {values}", definition.name.split(' ').next()?).trim_end().to_string())
}

/// Returns the first homoglyph in a word, and the name of its alphabet.
fn find_homoglyph(word: &str) -> Option<(&'static str, char)> {
    word.chars().find_map(|c| {
        let (script, ..) = HOMOGLYPHS.iter().find(|(_, letters, _)| letters.contains(c))?;
        Some((*script, c))
    })
}

/// Reduces a word to lowercase letters and digits, replacing homoglyphs with Latin letters.
pub(super) fn normalize_name(word: &str) -> String {
    let twin = |c: char| {
        let latin_equivalent = |(_, letters, latin): &(&str, &str, &str)| {
            latin.chars().nth(letters.chars().position(|letter| letter == c)?)
        };
        HOMOGLYPHS.iter().find_map(latin_equivalent).unwrap_or(c)
    };
    word.to_lowercase().chars().map(twin).filter(|c| c.is_alphanumeric()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nearest_match_ignores_punctuation_and_tolerates_small_typos() {
        let known = || ["one-leader", "agreed", "up"].into_iter();
        for (word, suggestion) in [
            ("one_leader", Some("one-leader")),
            ("One Leader", Some("one-leader")),
            ("agred", Some("agreed")),
            ("аgreed", Some("agreed")),
            ("ip", None),
            ("everybody", None),
            ("", None),
        ] {
            assert_eq!(nearest_match(word, known()), suggestion, "{word}");
        }

        assert!(did_you_mean("аgreed", known()).contains("Cyrillic"));
    }
}
