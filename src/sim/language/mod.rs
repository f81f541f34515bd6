//! Text in the reader's language, after the model of gettext: the English text is the key, and a missing entry falls
//! back to English.
//!
//! | to | use |
//! |---|---|
//! | translate a literal, with or without arguments | [`tr!`](crate::tr) |
//! | choose a plural form | [`trn!`](crate::trn) |
//! | keep or compare a text with arguments before it is shown | [`phrase!`](crate::phrase!) |
//! | mark a constant or a key, and translate it where it is shown | [`msg!`](crate::msg), then [`translate`] |
//!
//! The language belongs to the thread. A run must not depend on it, so never compare, parse or hash translated text.

mod phrase;
#[cfg(test)]
mod tests;

pub use faultline_language::*;
#[doc(hidden)]
pub use faultline_macros::translated;
pub use phrase::deferred::Argument;
pub use phrase::{Phrase, deferred};

/// Translates a literal. Without placeholders the result is a `&'static str`, and otherwise a `String`.
///
/// Placeholders work as in `format!`, but must have names. A word with several meanings can be given a context.
///
/// ```
/// use faultline_sim::tr;
///
/// let node = "n1";
/// assert_eq!(tr!("{node} waits for {seconds:.1} s", seconds = 0.52), "n1 waits for 0.5 s");
/// assert_eq!(tr!("state of a breaker" => "Open"), "Open");
/// ```
#[macro_export]
macro_rules! tr {
    ($context:literal => $english:literal $(,)?) => { $crate::language::translate_in($context, $english) };
    ($($input:tt)+) => { $crate::language::translated!(($crate::language) $($input)+) };
}

/// Like [`tr!`](crate::tr), with the forms for one item and for any other number. The count is an integer of any type.
///
/// ```
/// let waiting = |count: usize| faultline_sim::trn!(count, "One call waits", "{count} calls wait");
/// assert_eq!([0, 1].map(waiting), ["0 calls wait", "One call waits"]);
/// ```
#[macro_export]
macro_rules! trn {
    ($count:expr, $($input:tt)+) => { $crate::language::translated!(($crate::language) [$count] $($input)+) };
}

/// Marks a literal for translators, and returns it in English. Pass it to [`translate`](crate::language::translate)
/// where it is shown, or to [`translate_in`](crate::language::translate_in) if it has a context.
#[macro_export]
macro_rules! msg {
    ($context:literal => $english:literal $(,)?) => {
        $english
    };
    ($english:literal $(,)?) => {
        $english
    };
}

/// Converts the count of [`trn!`](crate::trn).
pub fn count(count: impl TryInto<u64>) -> u64 {
    count.try_into().unwrap_or(0)
}
