//! "Did you mean" suggestions for lesson lines that fail to parse.

use faultline_play::script::action::{ParseError, Word};
use faultline_play::script::suggest;

use super::read::{LESSON_KEYWORDS, TIMED_KEYWORDS};

/// Returns the lesson keyword that `typed` most likely means, if any is close enough.
pub(crate) fn nearest_keyword(typed: &str) -> Option<&'static str> {
    let typed = typed.to_lowercase();
    // Also match a three-letter keyword without its middle letter, such as `sy` for `say`.
    let is_short = |word: &&str| {
        typed.len() == 2
            && word.len() == 3
            && word.starts_with(&typed[..1])
            && word.ends_with(&typed[1..])
    };
    suggest::nearest_match(&typed, LESSON_KEYWORDS.into_iter())
        .or_else(|| typed.is_ascii().then(|| LESSON_KEYWORDS.into_iter().find(is_short))?)
}

/// Returns the best error for a line that is neither a lesson line nor a script line. `error` is the script parser's
/// error.
pub(crate) fn improve_line_error(words: &[Word<'_>], error: ParseError) -> ParseError {
    let first = words[0];
    if let Some(near) = nearest_keyword(first.text) {
        return unknown_line_error(first, &format!("; did you mean `{near}`?"));
    }

    // A script line begins with a trigger: a digit, a sign or a script keyword.
    let is_word = first.text.chars().all(char::is_alphabetic);
    if is_word
        && !["when", "every"].contains(&first.text)
        && !suggest::action_verbs().any(|verb| verb == first.text)
    {
        return unknown_line_error(
            first,
            &format!("; a line begins with {}, or a time", LESSON_KEYWORDS.join(", ")),
        );
    }

    let there = words.iter().find(|word| word.column == error.column);
    let near = there.and_then(|word| {
        Some((word, suggest::nearest_match(word.text, TIMED_KEYWORDS.into_iter())?))
    });
    match near {
        Some((word, near)) => ParseError {
            column: word.column,
            message: format!("`{}` is not an action; did you mean `{near}`?", word.text),
        },
        None => error,
    }
}

fn unknown_line_error(first: Word<'_>, more: &str) -> ParseError {
    let message = format!("`{}` is not a lesson keyword{more}", first.text);
    ParseError { column: first.column, message }
}
