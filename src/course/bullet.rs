//! Bullets, which a word processor may put before the lines of a lesson or an outage.

use faultline_play::script::action::Word;

/// Strips a leading bullet from a line's words.
pub(crate) fn strip_bullet<'a, 'b>(words: &'a [Word<'b>]) -> &'a [Word<'b>] {
    let marks = ["-", "*", "•", "◦", "▪", "‣", "·", "–", ">"];
    match words {
        [first, rest @ ..] if marks.contains(&first.text) => rest,
        _ => words,
    }
}
