//! Joins the words of a line, and locates errors among them.

use crate::script::action::{ParseError, ParseResult, Word};

/// Returns the words before a `//` comment. Such comments are not stripped earlier, when the line is cleaned, because
/// `//` is ordinary text in a `say` caption.
pub(crate) fn without_slash_comment<'a, 'b>(words: &'a [Word<'b>]) -> &'a [Word<'b>] {
    words.split(|word| word.text.starts_with("//")).next().unwrap_or_default()
}

/// Joins words with single spaces.
pub fn join_words(words: &[Word<'_>]) -> String {
    words.iter().map(|word| word.text).collect::<Vec<_>>().join(" ")
}

/// Joins words into a text for readers, which keeps the punctuation and joiners of its language.
pub fn join_prose(words: &[Word<'_>]) -> String {
    words.iter().map(|word| word.prose).collect::<Vec<_>>().join(" ")
}

pub(crate) fn require_words(words: &[Word<'_>], expected: &str) -> ParseResult<()> {
    if words.is_empty() { error_at_column(1, expected) } else { Ok(()) }
}

/// Returns an error at this column.
pub fn error_at_column<T>(column: usize, message: impl Into<String>) -> ParseResult<T> {
    Err(ParseError { column, message: message.into() })
}

/// Returns the column after the last word.
pub fn end_column(words: &[Word<'_>]) -> usize {
    words.last().map_or(1, |word| word.column + word.text.chars().count() + 1)
}

pub(crate) fn reject_extra_words(words: &[Word<'_>], count: usize) -> ParseResult<()> {
    match words.get(count) {
        None => Ok(()),
        Some(word) => error_at_column(word.column, format!("unexpected `{}`", word.text)),
    }
}
