//! The pseudo-locale: English with accents, and 40 % longer. It exposes unmarked text and tight layouts.

use faultline_language::{Catalogue, Message};

use crate::{Templates, plural};

/// The pseudo-locale's tag, from the range for private use.
pub const PSEUDO_TAG: &str = "qps";

const ACCENTED_ALPHABET: &str = "áƀçðéƒğĥíĵķĺṁñóþǫŕšţúṽŵẋýž";

/// Translates all messages into the pseudo-locale.
pub fn pseudo_catalogue(templates: &Templates) -> Catalogue {
    let entry = |message: &Message| {
        let forms = [&message.english, &message.plural].into_iter().filter(|form| !form.is_empty());
        (message.fingerprint(), forms.map(|form| accented(form)).collect())
    };
    let mut catalogue = Catalogue {
        language: PSEUDO_TAG.into(),
        has_decimal_comma: true,
        plural_forms: plural::table(plural::ENGLISH).unwrap_or_default(),
        entries: templates.values().flatten().map(entry).collect(),
        ..Default::default()
    };
    catalogue.entries.sort();
    catalogue
}

/// Accents all letters, except in placeholders, code, link targets and ids such as `n1`.
pub(crate) fn accented(english: &str) -> String {
    let mut text = String::new();
    let mut verbatim_until = None;
    let mut added = 0;

    for (at, character) in english.char_indices() {
        verbatim_until = match (verbatim_until, character) {
            (Some(end), _) => (character != end).then_some(end),
            (None, '{') => Some('}'),
            (None, '`') => Some('`'),
            (None, '(') if text.ends_with(']') => Some(')'),
            (None, _) => None,
        };

        let is_id = english.as_bytes().get(at + 1).is_some_and(u8::is_ascii_digit);
        let mut alphabet = ('a'..='z').zip(ACCENTED_ALPHABET.chars());
        match alphabet.find(|(plain, _)| plain.eq_ignore_ascii_case(&character)) {
            Some((plain, accented)) if verbatim_until.is_none() && !is_id => {
                text.extend(if plain == character {
                    Some(accented)
                } else {
                    accented.to_uppercase().next()
                });
                if (added + 1) * 5 <= (at + 1) * 2 {
                    text.push(accented);
                    added += 1;
                }
            }
            _ => text.push(character),
        }
    }
    text
}
