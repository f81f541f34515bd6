//! Puts arguments into the `{placeholders}` of a text. An argument is never read as a template itself.

use std::fmt::{Display, Write as _};

use super::{current, is_ideographic, number, polish, translate, translate_plural};

/// Some literal text, and the placeholder that follows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Piece<'a> {
    /// The literal text.
    pub text: &'a str,
    /// The name between the braces. The last piece has none.
    pub placeholder: Option<&'a str>,
}

/// Splits a template at its placeholders.
pub fn pieces(template: &str) -> impl Iterator<Item = Piece<'_>> {
    let mut rest = Some(template);
    std::iter::from_fn(move || {
        let text = rest.take()?;
        let split = text.split_once('{').and_then(|(text, end)| Some((text, end.split_once('}')?)));
        let Some((text, (name, end))) = split else {
            return Some(Piece { text, placeholder: None });
        };
        rest = Some(end);
        Some(Piece { text, placeholder: Some(name) })
    })
}

/// Returns the names of a template's placeholders, in order and with repetitions.
pub fn placeholders(template: &str) -> impl Iterator<Item = &str> {
    pieces(template).filter_map(|piece| piece.placeholder)
}

/// Fills a template that is already translated, and applies the language's conventions. A placeholder without a value
/// stays as it is.
pub fn fill(template: &str, value: &dyn Fn(&str) -> Option<String>) -> String {
    let mut filled = String::new();
    for Piece { text, placeholder } in pieces(template) {
        filled += text;
        if let Some(name) = placeholder {
            filled += &value(name).map_or_else(|| ["{", name, "}"].concat(), number);
        }
    }
    polish(filled)
}

/// Translates and fills a template. `arguments` has one value for each of its [`placeholders`].
#[inline(never)]
pub fn format(english: &str, arguments: &[&dyn Display]) -> String {
    if current().is_some() {
        return fill_by_position(translate(english), [english, ""], arguments);
    }

    let mut filled = String::with_capacity(english.len() + 16);
    let mut arguments = arguments.iter();
    for piece in pieces(english) {
        filled += piece.text;
        if let Some(argument) = arguments.next() {
            let _ = write!(filled, "{argument}");
        }
    }
    filled
}

/// Like [`format()`]. `arguments` has the values for `one`, followed by those for `other`.
#[inline(never)]
pub fn format_plural(count: u64, one: &str, other: &str, arguments: &[&dyn Display]) -> String {
    fill_by_position(translate_plural(one, other, count), [one, other], arguments)
}

fn fill_by_position(template: &str, english: [&str; 2], arguments: &[&dyn Display]) -> String {
    let filled = fill(template, &|name| {
        let index = english.into_iter().flat_map(placeholders).position(|known| known == name)?;
        Some(arguments.get(index)?.to_string())
    });

    // A translator may move a name such as "the database" to the start of a sentence. An id such as `n1` stays as it is,
    // and so does the name of a design's part. Ideographic sentences have no capitals.
    let is_moved = template.starts_with('{')
        && !template.starts_with("{part}")
        && !template.contains(is_ideographic)
        && !english.contains(&template)
        && english[0].starts_with(char::is_uppercase);

    let mut characters = filled.chars();
    match characters.next() {
        Some(first) if is_moved && characters.as_str().starts_with(char::is_alphabetic) => {
            first.to_uppercase().chain(characters).collect()
        }
        _ => filled,
    }
}
