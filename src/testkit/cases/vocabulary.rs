//! The phrases that a lab can say. A `never` line that forbids any other phrase could not fail.

use std::cell::OnceCell;
use std::path::{Path, PathBuf};

use faultline_sim::language::pieces;
use faultline_translation::extract;

use crate::languages::SOURCES;

/// The crates that put words into a lab's picture and its error.
const SHARED_CRATES: [&str; 3] = ["sim", "picture", "kit"];

/// Stands for a number in a phrase, and for a placeholder in a message.
const ANY_VALUE: &str = "0";

/// The translatable texts in the sources of a lab and of the crates that it draws with.
pub struct Vocabulary {
    lab_folder: PathBuf,
    messages: OnceCell<Vec<String>>,
}

impl Vocabulary {
    /// Returns the vocabulary of the lab in this folder. The sources are read when they are first needed.
    pub fn of(lab_folder: &Path) -> Vocabulary {
        Vocabulary { lab_folder: lab_folder.into(), messages: OnceCell::new() }
    }

    /// Returns whether one message contains the phrase, with a placeholder or a number wherever the phrase has a number.
    /// A phrase without letters needs no message.
    pub(super) fn can_say(&self, phrase: &str) -> bool {
        let phrase = without_values(phrase);
        let mut messages = self.messages.get_or_init(|| self.read_messages()).iter();
        !phrase.contains(char::is_alphabetic) || messages.any(|it| occurrences(&phrase, it) > 0)
    }

    fn read_messages(&self) -> Vec<String> {
        let shared = SHARED_CRATES.map(|name| Path::new(SOURCES).join(name));
        let templates = shared.iter().chain([&self.lab_folder]).flat_map(|folder| {
            extract::templates(folder, Vec::new()).expect("the sources can be read").into_values()
        });
        let forms = templates.flatten().flat_map(|message| [message.english, message.plural]);
        forms.map(|form| without_values(&fill_placeholders(&form))).collect()
    }
}

fn fill_placeholders(template: &str) -> String {
    pieces(template).flat_map(|it| [it.text, it.placeholder.map_or("", |_| ANY_VALUE)]).collect()
}

/// Replaces each number, and each id such as `n1`, with [`ANY_VALUE`]. Drops capitals, which a picture may add.
fn without_values(text: &str) -> String {
    let replace = |word: &str| {
        let bare = word.trim_matches(|it: char| !it.is_alphanumeric());
        if bare.contains(char::is_numeric) { word.replace(bare, ANY_VALUE) } else { word.into() }
    };
    text.split_whitespace().map(replace).collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Counts the places where a text has the phrase as whole words and whole numbers. All white space is alike.
pub(super) fn occurrences(phrase: &str, text: &str) -> usize {
    let phrase = tokens(phrase);
    tokens(text).windows(phrase.len()).filter(|window| *window == phrase).count()
}

/// Splits a text into words, numbers such as `1,200.5`, and single other characters.
fn tokens(text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        let is_inside_number = |at: usize| {
            rest[..at].ends_with(char::is_numeric)
                && rest[at..]
                    .strip_prefix(['.', ','])
                    .is_some_and(|it| it.starts_with(char::is_numeric))
        };
        let end =
            rest.char_indices().find(|&(at, it)| !it.is_alphanumeric() && !is_inside_number(at));
        let length = end.map_or(rest.len(), |(at, _)| at).max(first.len_utf8());

        tokens.push(&rest[..length]);
        rest = rest[length..].trim_start();
    }
    tokens
}
