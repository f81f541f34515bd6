//! Looks up and fills in translated text. Labs use it through `faultline_sim::language`, which adds the macros.

mod catalogue;
pub mod markup;
mod template;
mod typography;

use std::cell::Cell;

pub use catalogue::{Catalogue, Message, PLURAL_TABLE_LENGTH, fingerprint};
pub use template::{Piece, fill, pieces, placeholders};
pub use template::{format, format_plural};
pub use typography::{grouped, is_ideographic, join_sentences, number, polish};

thread_local! {
    static CURRENT: Cell<Option<&'static Catalogue>> = const { Cell::new(None) };
}

/// Returns this thread's catalogue, or `None` for English.
pub fn current() -> Option<&'static Catalogue> {
    CURRENT.get()
}

/// Sets this thread's language. `None` is English.
pub fn set(catalogue: Option<&'static Catalogue>) {
    CURRENT.set(catalogue);
}

/// Does some work in another language.
pub fn with<T>(catalogue: Option<&'static Catalogue>, work: impl FnOnce() -> T) -> T {
    let previous = CURRENT.replace(catalogue);
    let result = work();
    CURRENT.set(previous);
    result
}

/// Does some work in English, for text that is saved or that a program reads.
pub fn in_english<T>(work: impl FnOnce() -> T) -> T {
    with(None, work)
}

/// Translates a text that is marked with `msg!`, or that comes from a lab's declarations or files. Any
/// other text is returned as it is.
#[inline(never)]
pub fn translate(english: &str) -> &str {
    translate_in("", english)
}

/// Translates a text that has several meanings, of which `context` names one.
#[inline(never)]
pub fn translate_in<'a>(context: &str, english: &'a str) -> &'a str {
    current().and_then(|catalogue| catalogue.text(context, english)).unwrap_or(english)
}

/// Returns the translated form for `count` items, with its placeholders still in it.
pub fn translate_plural<'a>(one: &'a str, other: &'a str, count: u64) -> &'a str {
    let english = if count == 1 { one } else { other };
    current().and_then(|catalogue| catalogue.plural(one, other, count)).unwrap_or(english)
}
