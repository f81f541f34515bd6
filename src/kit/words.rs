//! Text helpers: converting Rust names to script keywords (`AdoptsLower` to `adopts-lower`), and formatting lists
//! and shares.

use faultline_sim::language::{number, translate};
use faultline_sim::tr;

/// Formats a list for a sentence: `n1`, `n1 and n2`, `n1, n2 and n3`. An empty list gives an empty string.
pub fn format_list<T: ToString>(items: &[T]) -> String {
    let words: Vec<String> = items.iter().map(T::to_string).collect();
    match &words[..] {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => tr!("{first} and {last}", first = comma_list(first)),
    }
}

/// Formats a share, given in parts per million. It is rounded down, so that a missed goal never looks met.
///
/// ```
/// let shares = [559_000, 945_000, 999_999, 1_000_000].map(faultline_kit::words::format_share);
/// assert_eq!(shares, ["55%", "94.5%", "99.99%", "100%"]);
/// ```
pub fn format_share(ppm: u64) -> String {
    let percent = ppm / 10_000;
    let hundredths = ppm % 10_000 / 100;
    number(match percent {
        99 if hundredths > 90 => format!("99.{hundredths}%"),
        90.. if hundredths >= 10 => format!("{percent}.{}%", hundredths / 10),
        _ => format!("{percent}%"),
    })
}

/// Converts a `CamelCase` identifier to its `kebab-case` script keyword at compile time.
#[macro_export]
macro_rules! script_word {
    ($name:ident) => {{
        const NAME: &str = stringify!($name);
        const WORD: [u8; $crate::words::keyword_length(NAME)] =
            $crate::words::to_keyword_bytes(NAME);
        match std::str::from_utf8(&WORD) {
            Ok(word) => word,
            Err(_) => panic!("names are written in ASCII"),
        }
    }};
}

/// Returns the length in bytes of a name's script keyword. Each capital except the first adds a hyphen.
pub const fn keyword_length(name: &str) -> usize {
    let name = name.as_bytes();
    let mut at = 0;
    let mut length = 0;
    while at < name.len() {
        length += if at > 0 && name[at].is_ascii_uppercase() { 2 } else { 1 };
        at += 1;
    }
    length
}

/// Converts a name to its script keyword. `LENGTH` must be the name's [`keyword_length`].
pub const fn to_keyword_bytes<const LENGTH: usize>(name: &str) -> [u8; LENGTH] {
    let name = name.as_bytes();
    let mut at = 0;
    let mut word = [0; LENGTH];
    let mut end = 0;
    while at < name.len() {
        if at > 0 && name[at].is_ascii_uppercase() {
            word[end] = b'-';
            end += 1;
        }
        word[end] = name[at].to_ascii_lowercase();
        at = at + 1;
        end = end + 1;
    }
    word
}

/// Returns the text with a capital first letter.
pub fn capitalized(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}

/// Joins items with the language's comma for lists: `n1, n2, n3`.
pub fn comma_list<T: ToString>(items: &[T]) -> String {
    // Translators: joins the items of a list.
    let join = |items: String, item: String| tr!("{items}, {item}");
    items.iter().map(T::to_string).reduce(join).unwrap_or_default()
}

/// Returns a sentence in any language without its final full stop.
pub fn without_full_stop(sentence: &str) -> &str {
    sentence.trim_end_matches(['.', '。'])
}

/// Splits a kind of message into English words: `not leader` for `NotLeader`.
pub fn kind_in_words(kind: &str) -> String {
    let mut words = String::new();
    let mut after_lowercase = false;
    for character in kind.chars() {
        if after_lowercase && character.is_uppercase() {
            words.push(' ');
        }
        after_lowercase = character.is_lowercase();
        words.push(if matches!(character, '-' | '_') {
            ' '
        } else {
            character.to_ascii_lowercase()
        });
    }
    words
}

/// Returns the translated label of a kind of message: "Ping req" for `PING-REQ`.
pub fn kind_label(kind: &str) -> String {
    match &*capitalized(&kind_in_words(kind)) {
        "Release" => tr!("message that frees a lock" => "Release").into(),
        "Share" => tr!("message that sets a share of the traffic" => "Share").into(),
        english => translate(english).into(),
    }
}

/// Names a kind of message in a sentence: by its label if that has a translation, and otherwise as the protocol does.
pub fn kind_name(kind: &str) -> String {
    // `ORDER` is a purchase in one lab and a command in another, so no translation fits both.
    let label = if kind != "ORDER" {
        faultline_sim::language::current().map(|_| kind_label(kind))
    } else {
        None
    };
    label.filter(|it| *it != capitalized(&kind_in_words(kind))).unwrap_or_else(|| kind.into())
}

#[cfg(test)]
mod tests {
    use super::format_list;

    #[test]
    fn format_list_uses_commas_and_a_final_conjunction() {
        let all = ["n1", "n2", "n3"];
        let lists: Vec<String> = (0..=3).map(|count| format_list(&all[..count])).collect();
        assert_eq!(lists, ["", "n1", "n1 and n2", "n1, n2 and n3"]);
    }

    #[test]
    fn script_word_converts_camel_case_to_kebab_case() {
        assert_eq!(script_word!(Bounded), "bounded");
        assert_eq!(script_word!(InARow), "in-a-row");
        assert_eq!(script_word!(Gradient2), "gradient2");
    }
}
