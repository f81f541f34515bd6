//! Designs in scripts: recognizes their lines without the `|`, and suggests actions on their parts.

use faultline_kit::{Lab, Setup};
use faultline_sim::{NodeId, Time};

use super::action::{ParseError, Word};
use super::clean::{self, CleanLine};
use super::parse::{join_words, parse_representative_input, without_slash_comment};
use super::suggest::{action_verbs, definition_for_verb};

/// The lab that runs a design without a `lab` line.
pub(super) const LAB_ID: &str = "system";

/// The words that begin a declaration or a goal.
const KEYWORDS: [&str; 7] = ["users", "balancer", "service", "cache", "queue", "database", "goal"];

/// Stands for the part in a suggestion until [`fill_in_part`] has found one.
const PLACEHOLDER: &str = "PART";

/// Returns whether a line has the form `web -> db`, with or without `|`.
fn is_call(line: &CleanLine<'_>) -> bool {
    let text = line.text.trim_start_matches(['|', ' ', '\t']);
    let rest = text.trim_start_matches(char::is_alphanumeric);
    text.starts_with(char::is_alphabetic)
        && rest.trim_start().trim_start_matches(['-', '–', '=']).starts_with(['>', '→', '⟶'])
}

/// Returns whether a line is a declaration, a goal or a call, with or without `|`.
pub(super) fn is_statement(line: &CleanLine<'_>) -> bool {
    let first = line.text.trim_start_matches(['|', ' ', '\t']).split_whitespace().next();
    KEYWORDS.iter().any(|word| first.is_some_and(|it| it.eq_ignore_ascii_case(word)))
        || is_call(line)
}

/// Returns whether a text is a design without a `lab` line. It must contain a call, because prose and Python can also
/// begin with a word such as `queue`.
pub(super) fn lacks_lab_line(text: &str) -> bool {
    let has_code = |line: &CleanLine<'_>| {
        without_slash_comment(&line.words()).iter().any(|word| word.text != "|")
    };
    clean::lines(text).find(has_code).is_some_and(|line| is_statement(&line))
        && clean::lines(text).any(|line| is_call(&line))
}

/// Returns whether an invalid line that begins with `word` was more likely meant for the design than as an action.
pub(super) fn may_begin_statement(word: &str, lab: &Lab) -> bool {
    let word = word.to_ascii_lowercase();
    let starters = ["lab", "at", "when", "every", "if", "once", "whenever", "kill"];
    word.starts_with(char::is_alphabetic)
        && !action_verbs().chain(starters).any(|starter| starter == word)
        && request_verb(&word, lab).is_none()
}

/// Returns `command` or `fault` if `word` begins one of the lab's own commands or faults.
fn request_verb(word: &str, lab: &Lab) -> Option<&'static str> {
    let command = definition_for_verb(lab.commands, word).map(|_| "command");
    command.or(definition_for_verb(lab.faults, word).map(|_| "fault"))
}

/// Diagnoses `set rate 100`, and a command or fault without its verb, such as `mend db` or `cache flush`.
pub(super) fn diagnose_action(words: &[Word<'_>], lab: &Lab) -> Option<ParseError> {
    let first = words.first()?;
    let (problem, suggestion) = if first.text == "set" {
        let setting = join_words(&words[1..]).replacen(' ', "=", 1);
        let setting = if words.len() == 3 { &setting } else { "NAME=VALUE" };
        ("does not apply to a design", format!("command {PLACEHOLDER} change {setting}"))
    } else if action_verbs().any(|verb| verb == first.text) {
        return None;
    } else {
        let mut rest = words.to_vec();
        let (index, verb) = (0..words.len().min(2))
            .find_map(|index| Some((index, request_verb(words[index].text, lab)?)))?;
        let is_part = |word: &Word<'_>| word.text != "all" && NodeId::named(word.text).is_some();
        let has_part = words.get(1 - index).is_some_and(is_part);
        let part = if has_part { rest.remove(1 - index).text } else { PLACEHOLDER };
        let request = join_words(&rest[if has_part { 0 } else { index }..]);
        ("is not an action", format!("{verb} {part} {request}"))
    };

    let message = format!("`{}` {problem}; did you mean `{suggestion}`?", first.text);
    Some(ParseError { column: first.column, message })
}

/// Replaces the placeholder in an error's suggestion with the first part of the design that accepts the action.
pub(super) fn fill_in_part(message: &str, setup: &Setup) -> Option<String> {
    let suggestion = message.rsplit('`').nth(1).filter(|it| it.contains(PLACEHOLDER))?;
    let mut run = setup.start().ok()?;
    while run.next_at() == Some(Time::ZERO) {
        run.skip();
    }

    run.scene().nodes.iter().find_map(|node| {
        let name = node.id.to_string();
        let action = suggestion.replacen(PLACEHOLDER, name.trim_end_matches(char::is_numeric), 1);
        run.snapshot().apply(&parse_representative_input(&action, setup.lab()).ok()?).ok()?;
        Some(message.replace(suggestion, &action))
    })
}
