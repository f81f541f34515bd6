//! Parses one line of a script: a trigger and an action.

use faultline_kit::Lab;
use faultline_sim::{Input, Span, StepIndex, Time};

use super::condition::{parse_condition, parse_condition_and_rest};
use super::names::StaticNames;
use super::words::{
    end_column, error_at_column, join_prose, reject_extra_words, require_words,
    without_slash_comment,
};
use crate::script::action::{ParseError, ParseResult, Template, Word, locate_error_at_word, words};
use crate::script::{
    Action, Condition, Line, TIME_MAX, Trigger, clean, normalize, suggest, values,
};

pub(crate) fn parse_single_action(text: &str, lab: &'static Lab) -> Result<Action, String> {
    let line = clean::clean_line(text);
    let words = without_slash_comment(&line.words()).to_vec();
    if words.is_empty() {
        return Err("expected an action such as `crash n1`".into());
    }

    let read = parse_action(&words, lab, false).or_else(|_| {
        let normalized = normalize::normalize_action(&words, lab);
        let words = normalized.words();
        require_words(&words, "expected an action such as `crash n1`")?;
        parse_action(&words, lab, false).map_err(|parse_error| {
            suggest::diagnose_action(&words, lab)
                .map_or(parse_error, |it| verify_suggestion(it, lab))
        })
    });

    read.map_err(|parse_error| parse_error.message)
}

pub(crate) fn parse_representative_input(text: &str, lab: &'static Lab) -> Result<Input, String> {
    let names = StaticNames { lab, has_trigger_message: true };
    let input = |words: &[Word<'_>]| {
        let template = Template::read(words, &names).map_err(|parse_error| parse_error.message)?;
        template.input(&names)
    };
    let words = words(text, 1);
    input(&words).or_else(|_| input(&normalize::normalize_action(&words, lab).words()))
}

pub(crate) fn parse_single_line(text: &str, lab: &'static Lab) -> Result<Line, String> {
    let line = clean::clean_line(text);
    let words = line.words();
    if words.is_empty() {
        return Err("expected a line such as `1s crash n1`".into());
    }
    let (trigger, act) =
        parse_line_leniently(&words, lab).map_err(|parse_error| parse_error.message)?;
    Ok(Line { number: 1, trigger, act })
}

/// Parses a line as written, or else in its normalized form.
pub fn parse_line_leniently(
    words: &[Word<'_>],
    lab: &'static Lab,
) -> ParseResult<(Trigger, Action)> {
    if let Some((trigger, verb_index)) = match_text_statement(words, &["say"], lab) {
        return Ok((trigger, Action::Say(join_prose(&words[verb_index + 1..]))));
    }

    let words = without_slash_comment(words);
    require_words(words, "expected a line such as `1s crash n1`")?;
    parse_line(words, lab).or_else(|_| {
        let normalized = normalize::normalize_line(words, lab);
        let words = normalized.words();
        require_words(&words, "expected a line such as `1s crash n1`")?;
        parse_line(&words, lab).map_err(|parse_error| {
            suggest::diagnose_line(&words, lab).map_or(parse_error, |it| verify_suggestion(it, lab))
        })
    })
}

/// Removes the "did you mean" suggestion from an error, unless the suggested text parses as a line or as an action.
fn verify_suggestion(mut error: ParseError, lab: &'static Lab) -> ParseError {
    let Some((problem, rest)) = error.message.split_once("did you mean `") else { return error };
    let suggestion = words(rest.trim_end_matches("`?"), 1);
    let as_line = || parse_line(&normalize::normalize_line(&suggestion, lab).words(), lab).is_ok();
    let as_action =
        || parse_action(&normalize::normalize_action(&suggestion, lab).words(), lab, true).is_ok();
    if match_text_statement(&suggestion, &["say"], lab).is_none() && !as_line() && !as_action() {
        error.message = match problem.trim_end_matches([';', ' ']) {
            "" => "expected an action such as `crash n1`".into(),
            problem => problem.into(),
        };
    }
    error
}

/// Matches a line of the form `TRIGGER VERB TEXT` for one of `verbs`, and returns the trigger and the verb's index. The
/// text is never normalized.
pub fn match_text_statement(
    words: &[Word<'_>],
    verbs: &[&str],
    lab: &'static Lab,
) -> Option<(Trigger, usize)> {
    let is_verb = |word: &Word<'_>| verbs.iter().any(|verb| word.text.eq_ignore_ascii_case(verb));
    let verb_index = words.iter().position(is_verb)?;
    if verb_index == 0 || verb_index + 1 == words.len() {
        return None;
    }

    // Parse the trigger by substituting `stop`, an action without arguments, for the rest of the line.
    let stop = Word::new(words[verb_index].column, "stop");
    let bare: Vec<Word<'_>> = words[..verb_index].iter().copied().chain([stop]).collect();
    match parse_line_leniently(&bare, lab) {
        Ok((trigger, Action::Stop)) => Some((trigger, verb_index)),
        Ok(_) | Err(_) => None,
    }
}

fn parse_line(words: &[Word<'_>], lab: &'static Lab) -> ParseResult<(Trigger, Action)> {
    let first = words[0];
    let (trigger, rest) = match first.text {
        "when" => {
            let (condition, rest) = parse_condition_and_rest(words, lab)?;
            (Trigger::When(condition), rest)
        }
        "every" => {
            let (condition, rest) = parse_condition_and_rest(words, lab)?;
            (Trigger::Every(condition), rest)
        }
        _ => (locate_error_at_word(first, parse_timed_trigger(first.text))?, words[1..].to_vec()),
    };

    if rest.is_empty() {
        return error_at_column(
            end_column(words),
            "expected an action such as `crash n1` on the same line",
        );
    }
    let (Trigger::When(condition) | Trigger::Every(condition)) = &trigger else {
        return Ok((trigger, parse_action(&rest, lab, false)?));
    };

    let message = matches!(condition, Condition::Sent(_));
    let act = parse_action(&rest, lab, message)?;
    Ok((trigger, act))
}

pub(crate) fn parse_timed_trigger(word: &str) -> Result<Trigger, String> {
    if let Some(step) = word.strip_prefix('@') {
        let digits = step.bytes().all(|byte| byte.is_ascii_digit());
        let step = if digits { step.parse::<StepIndex>().ok() } else { None };
        return step
            .map(Trigger::Before)
            .ok_or_else(|| format!("`{word}` is not a position such as @54"));
    }
    if let Some(wait) = word.strip_prefix('+') {
        return parse_canonical_time(wait).map(Trigger::After);
    }

    if word.starts_with(|c: char| c.is_ascii_digit()) {
        return parse_canonical_time(word).map(|span| Trigger::At(Time(span.0)));
    }

    Err(values::time_suggestion(word).unwrap_or_else(|| {
        format!(
            "`{word}` is not a trigger; expected a time such as 1.250s, +200ms or @54, or `when …:` or \
             `every …:`"
        )
    }))
}

/// Parses a time in canonical syntax. The error suggests a correction where possible.
fn parse_canonical_time(word: &str) -> Result<Span, String> {
    match word.parse::<Span>() {
        Ok(span) if Time(span.0) <= TIME_MAX => Ok(span),
        Ok(_) => Err(format!("`{word}` is too late; the limit is one day")),
        Err(why) => {
            Err(values::time_suggestion(word).or(values::time(word, "").err()).unwrap_or(why))
        }
    }
}

fn parse_action(words: &[Word<'_>], lab: &'static Lab, message: bool) -> ParseResult<Action> {
    match words[0].text {
        "stop" => {
            reject_extra_words(words, 1)?;
            Ok(Action::Stop)
        }
        "say" => error_at_column(end_column(words), "expected a text after `say`"),
        "expect" => {
            let condition = parse_condition(&words[1..], end_column(&words[..1]), lab)?;
            if let Condition::Sent(_) = condition {
                return error_at_column(
                    words[1].column,
                    "expected a goal or a selector after `expect`",
                );
            }
            Ok(Action::Expect(condition))
        }
        _ => Template::read(words, &StaticNames { lab, has_trigger_message: message })
            .map(Action::Input),
    }
}
