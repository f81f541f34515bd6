//! The conventions of the current language for numbers, spaces and contractions.

use super::current;

/// The longest text that counts as a quantity, in bytes. A longer one may be a user's own words.
const QUANTITY_LENGTH_MAX: usize = 24;

fn has_decimal_comma() -> bool {
    current().is_some_and(|catalogue| catalogue.has_decimal_comma)
}

/// Writes a quantity such as `2.5 s` or `+99.9%` with the language's decimal mark and spacing. Other text, including
/// a script's `2.5s`, stays as it is.
pub fn number(quantity: impl ToString) -> String {
    with_percent_spacing(with_decimal_mark(quantity.to_string()))
}

/// Chinese, Japanese and Korean write `58%`.
fn with_percent_spacing(text: String) -> String {
    let language = current().and_then(|catalogue| catalogue.language.split('-').next());
    match (language, text.strip_suffix(" %")) {
        (Some("zh" | "ja" | "ko"), Some(amount)) => [amount, "%"].concat(),
        _ => text,
    }
}

fn with_decimal_mark(text: String) -> String {
    let is_digit = |character: char| character.is_ascii_digit();
    if !has_decimal_comma()
        || text.len() > QUANTITY_LENGTH_MAX
        || !text
            .trim_start_matches(|character: char| !character.is_alphanumeric())
            .starts_with(is_digit)
    {
        return text;
    }

    let is_decimal_point = |at: usize| {
        let before = &text[..at];
        let after = &text[at + 1..];
        let continues = |character: char| character == '.' || character.is_ascii_alphabetic();
        before.ends_with(is_digit)
            && after.starts_with(is_digit)
            && !before.trim_end_matches(is_digit).ends_with(continues)
            && !after.trim_start_matches(is_digit).starts_with(continues)
    };

    text.char_indices()
        .map(|(at, c)| if c == '.' && is_decimal_point(at) { ',' } else { c })
        .collect()
}

/// Writes a whole number in groups of three digits: `12,500`, or `12 500` where the comma is the decimal mark.
pub fn grouped(number: u64) -> String {
    let separator = if has_decimal_comma() { '\u{a0}' } else { ',' };
    match number / 1_000 {
        0 => number.to_string(),
        thousands => format!("{}{separator}{:03}", grouped(thousands), number % 1_000),
    }
}

/// Returns whether a character is Chinese or Japanese, or their punctuation. These scripts put no spaces between words.
pub fn is_ideographic(character: char) -> bool {
    matches!(character, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ff60}')
}

/// Repairs the places where names or sentences were put together: applies the language's contractions, and removes
/// spaces between ideographs. English stays as it is.
pub fn polish(text: String) -> String {
    let Some(catalogue) = current() else { return text };
    let mut padded = [" ", &text].concat().replace("？。", "？");
    for (words, merged) in &catalogue.contractions {
        for before in [" ", "*"] {
            padded =
                padded.replace(&[before, words, " "].concat(), &[before, merged, " "].concat());
        }
    }

    let text = &padded[1..];
    let is_needless_space = |at: usize| {
        let before = text[..at].trim_end_matches('*');
        let after = text[at + 1..].trim_start_matches('*');
        before.trim_end_matches('”').ends_with(['。', '，', '：', '；', '？', '！', '、'])
            || (before.ends_with(is_ideographic) && after.starts_with(is_ideographic))
    };

    text.char_indices()
        .filter(|&(at, c)| c != ' ' || !is_needless_space(at))
        .map(|(_, c)| c)
        .collect()
}

/// Joins whole sentences, with a space if the language uses one. Empty ones are left out.
pub fn join_sentences(sentences: &[impl AsRef<str>]) -> String {
    let sentences: Vec<&str> =
        sentences.iter().map(AsRef::as_ref).filter(|text| !text.is_empty()).collect();
    polish(sentences.join(" "))
}
