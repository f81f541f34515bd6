//! Parses the condition after `when`, `every` or `expect`.

use faultline_kit::Lab;

use super::names::{parse_node_id, parse_party};
use super::words::{end_column, error_at_column, join_words, reject_extra_words};
use crate::script::action::{ParseResult, Word, locate_error_at_word};
use crate::script::comparison::Comparison;
use crate::script::message_pattern::MessagePattern;
use crate::script::{Condition, VERDICTS, VerdictCondition, clean, comparison, normalize, suggest};

pub(crate) fn parse_single_condition(text: &str, lab: &'static Lab) -> Result<Condition, String> {
    let line = clean::clean_line(text);
    let words = line.words();
    parse_condition_leniently(&words, 1, lab).map_err(|parse_error| parse_error.message)
}

/// Parses a condition as written, or else in its normalized form. If `words` is empty, the error is reported at
/// `column`.
pub fn parse_condition_leniently(
    words: &[Word<'_>],
    column: usize,
    lab: &'static Lab,
) -> ParseResult<Condition> {
    parse_condition(words, column, lab)
        .or_else(|_| parse_condition(&normalize::normalize_condition(words).words(), column, lab))
}

/// Parses the condition between the first word and the colon. Also returns the words after the colon.
pub(super) fn parse_condition_and_rest<'a>(
    words: &[Word<'a>],
    lab: &'static Lab,
) -> ParseResult<(Condition, Vec<Word<'a>>)> {
    let Some(last) = words.iter().position(|word| word.text.contains(':')) else {
        return error_at_column(end_column(words), "expected a `:` after the condition");
    };

    let colon = words[last];
    let (before, after) = colon.text.split_once(':').expect("the word contains a colon");
    let mut inside = words[1..last.max(1)].to_vec();
    if last > 0 && !before.is_empty() {
        inside.push(Word::new(colon.column, before));
    }

    let mut rest = Vec::new();
    if !after.is_empty() {
        let column = colon.column + before.chars().count() + 1;
        let (_, prose) = colon.prose.split_once([':', '：']).unwrap_or_default();
        rest.push(Word { column, text: after, prose });
    }

    rest.extend_from_slice(&words[last + 1..]);
    let column = words[0].column + words[0].text.chars().count() + 1;
    Ok((parse_condition(&inside, column, lab)?, rest))
}

/// Parses all of `words` as one condition. If `words` is empty, the error is reported at `column`.
pub(super) fn parse_condition(
    words: &[Word<'_>],
    column: usize,
    lab: &'static Lab,
) -> ParseResult<Condition> {
    let parts: Vec<&[Word]> = words.split(|word| word.text == "and").collect();
    if parts.len() == 1 {
        return parse_simple_condition(words, column, lab);
    }

    let parse_part = |part: &[Word]| match part.first() {
        Some(first) if first.text == "sent" => {
            error_at_column(first.column, "`sent` has no duration, so `and` cannot join it")
        }
        _ => parse_simple_condition(part, end_column(words), lab),
    };
    let all: ParseResult<Vec<Condition>> = parts.into_iter().map(parse_part).collect();

    // The word may also be part of a field's value or of a message's content.
    all.map(Condition::All)
        .or_else(|error| parse_simple_condition(words, column, lab).map_err(|_| error))
}

/// Parses a condition without looking for `and`.
fn parse_simple_condition(
    words: &[Word<'_>],
    column: usize,
    lab: &'static Lab,
) -> ParseResult<Condition> {
    let Some(&first) = words.first() else {
        return error_at_column(column, format!("expected a condition: {}", list_conditions(lab)));
    };

    match first.text {
        "not" => match words.get(1) {
            Some(next) if ["not", "sent"].contains(&next.text) => {
                error_at_column(next.column, "expected a goal or a selector after `not`")
            }
            _ => parse_simple_condition(&words[1..], end_column(&words[..1]), lab)
                .map(|inner| Condition::Not(Box::new(inner))),
        },
        "sent" => MessagePattern::parse(words, |name| parse_party(name, lab)).map(Condition::Sent),
        _ => parse_declared_condition(words, lab).or_else(|error| {
            let text = join_words(words);
            let reading = Comparison::of_reading(&text, lab).ok().filter(Comparison::is_condition);
            if reading.as_ref().is_some_and(Comparison::has_free_text) {
                return Ok(Condition::Comparison(None, text));
            }

            // Fields are known only in a run. A loosely typed line is normalized first.
            let is_comparison = match lab.selector(first.text) {
                Some(_) => words[1].text.chars().take(2).all(char::is_alphabetic),
                None => comparison::is_quantity(&text) || reading.is_some(),
            };

            if is_comparison && text == join_words(&normalize::normalize_condition(words).words()) {
                Ok(Condition::Comparison(None, text))
            } else {
                Err(error)
            }
        }),
    }
}

/// Parses a condition that begins with a selector, a goal, a verdict, an invariant or a node.
fn parse_declared_condition(words: &[Word<'_>], lab: &'static Lab) -> ParseResult<Condition> {
    let name = words[0].text;
    if let Some(selector) = lab.selector(name) {
        reject_extra_words(words, 2)?;
        let node = words.get(1).map(|it| locate_error_at_word(*it, parse_node_id(lab, it.text)));
        return Ok(Condition::Role(selector, node.transpose()?));
    }

    if let Some(goal) = lab.goal(name) {
        return reject_extra_words(words, 1).map(|()| Condition::Goal(goal));
    }
    if let Some(verdict) = VerdictCondition::read(words)? {
        return Ok(Condition::Verdict(verdict));
    }

    match (parse_node_id(lab, name), &words[1..]) {
        (_, []) if let Some(it) = lab.invariants.iter().find(|it| it.name == name) => {
            Ok(Condition::Invariant(it.name))
        }
        // A final full stop is punctuation, not part of the field's value.
        (Ok(node), rest @ [_, ..]) => Ok(Condition::Comparison(
            Some(node),
            join_words(rest).trim_end_matches(['.', ' ']).into(),
        )),
        (Ok(node), []) if !node.is_named() => error_at_column(
            end_column(words),
            format!("expected what {node} shows, such as `{node} term 2`"),
        ),
        _ => error_at_column(words[0].column, unknown_condition_error(words, lab)),
    }
}

/// Returns the error for an unknown condition, with a suggestion if there is a close match.
fn unknown_condition_error(words: &[Word<'_>], lab: &Lab) -> String {
    let verdicts = || VERDICTS.iter().filter(|definition| !definition.name.contains(' '));
    let definitions = || {
        let readings = lab.goals().chain(lab.all_selectors()).map(|it| it.name);
        readings.chain(verdicts().chain(lab.invariants).map(|it| it.name))
    };

    let typed = join_words(words);
    let (not, rest) = match typed.strip_prefix('!').or_else(|| typed.strip_prefix("no ")) {
        Some(rest) => ("not ", rest.trim_start()),
        None => ("", typed.as_str()),
    };

    let first = words.first().map_or("", |word| word.text);
    match suggest::nearest_match(rest, definitions())
        .or_else(|| suggest::nearest_match(first, definitions()))
    {
        Some(suggestion) => {
            format!("`{typed}` is not a condition; did you mean `{not}{suggestion}`?")
        }
        None => format!("`{first}` is not a condition; expected {}", list_conditions(lab)),
    }
}

/// Lists the conditions that this lab's scripts accept, for an error message.
fn list_conditions(lab: &Lab) -> String {
    let mut names = vec!["`sent KIND FROM TO`".to_string()];
    names.extend(lab.all_selectors().map(|definition| format!("`{}`", definition.name)));
    names.extend(lab.goals().map(|goal| format!("`{}`", goal.name)));
    names.extend(lab.invariants.iter().map(|definition| format!("`{}`", definition.name)));
    format!(
        "{}, a node's field, a metric with a number, or a verdict such as `failure`",
        names.join(", ")
    )
}
