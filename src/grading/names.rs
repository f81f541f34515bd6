//! Compares the names of learners.

use faultline_course::lesson::submission::names::{lowercase_alphanumerics, to_nfc};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Maximum number of words of a name that are compared with a file name.
const NAME_WORDS_MAX: usize = 12;

/// Returns what two spellings of the same name share: its words in order, without case and punctuation. `Li, Yang` is
/// `Yang Li`.
pub fn name_key(name: &str) -> String {
    let name = to_nfc(name);
    let words =
        name.rsplit(',').flat_map(|part| part.split(|it: char| it.is_whitespace() || it == '-'));
    let words = words.map(|word| lowercase_alphanumerics(word).collect::<String>());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Like [`name_key`], but without accents and word order. Two people may share it.
pub(crate) fn loose_name_key(name: &str) -> String {
    let mut words: Vec<_> = name_key(name).split(' ').map(squash).collect();
    words.sort();
    words.concat()
}

/// Returns a listed name without what teachers write beside it: text in brackets, email addresses, and words with
/// digits. `3. Li, Yang (s1234)` becomes `Li, Yang`.
pub fn bare_name(listed: &str) -> String {
    let mut depth = 0_usize;
    let mut outside = String::new();
    for c in listed.chars() {
        match c {
            '(' | '[' | '<' => depth += 1,
            ')' | ']' | '>' => depth = depth.saturating_sub(1),
            _ if depth > 0 => {}
            ';' | '|' | '"' => outside.push(' '),
            ',' => outside.push_str(", "),
            _ => outside.push(c),
        }
    }

    let words = outside.split_whitespace().filter(|word| !word.contains('@'));
    let words = words.flat_map(|word| word.split(['-', '_']));
    let words: Vec<&str> = words
        .filter(|word| word.contains(char::is_alphabetic) && !word.contains(char::is_numeric))
        .collect();
    words.join(" ").trim_end_matches(',').into()
}

/// Returns the authors in a submission's name: `Ada & Ben`, `Ada and Ben`, `Ada + Ben` or `Ada; Ben`. A comma does not
/// separate authors, because it occurs in `Lovelace, Ada`.
pub fn authors(name: &str) -> Vec<&str> {
    let parts = name.split(['&', '+', ';']).flat_map(|part| part.split(" and "));
    parts.map(str::trim).filter(|part| part.contains(char::is_alphanumeric)).collect()
}

/// Reduces a name to its lower-case letters and digits, without accents.
pub fn squash(name: &str) -> String {
    let letters: String = name.nfd().filter(|c| !is_combining_mark(*c)).collect();
    let mut squashed = String::new();
    for letter in lowercase_alphanumerics(&letters) {
        match PLAIN_SPELLINGS.iter().find(|it| it.0 == letter) {
            Some((_, plain)) => squashed.push_str(plain),
            None => squashed.push(letter),
        }
    }
    squashed
}

/// The Latin letters that Unicode does not decompose, as they are typed without accents.
const PLAIN_SPELLINGS: [(char, &str); 10] = [
    ('æ', "ae"),
    ('ð', "d"),
    ('đ', "d"),
    ('ħ', "h"),
    ('ı', "i"),
    ('ł', "l"),
    ('ø', "o"),
    ('œ', "oe"),
    ('ß', "ss"),
    ('þ', "th"),
];

/// Returns the [squashed](squash) forms of a name that begin with each of its words, so that the family name may come
/// first or last.
pub(crate) fn squashed_spellings(name: &str) -> impl Iterator<Item = String> {
    let words = name.split(|c: char| c.is_whitespace() || c == ',').filter(|it| !it.is_empty());
    let words: Vec<String> = words.take(NAME_WORDS_MAX).map(squash).collect();
    (0..words.len()).map(move |first| words[first..].concat() + &words[..first].concat())
}

/// Returns whether `file_name`, the name in a platform's file name, is one of the authors in `name`.
pub(crate) fn is_name_in_file_name(name: &str, file_name: &str) -> bool {
    let file_name = squash(file_name);
    authors(name).into_iter().flat_map(squashed_spellings).any(|name| name == file_name)
}
