//! The catalogues for tests in other languages. They are read from Faultline's repository.

use std::path::Path;
use std::sync::LazyLock;

use faultline_sim::language::Catalogue;
use faultline_translation::{extract, load, pseudo_catalogue};

pub(crate) const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// Symbols and names that are the same in every language.
const UNTRANSLATED_WORDS: [&str; 4] = ["min", "ppm", "rps", "Faultline"];

/// The first names of the people in pictures.
const FIRST_NAMES: [&str; 12] =
    ["Anna", "Ben", "Cara", "Dev", "Eli", "Femi", "Gus", "Ines", "Jun", "Leo", "Mia", "Olga"];

fn shipped(tag: &str) -> Catalogue {
    load(&Path::new(SOURCES).join("../translations").join(tag))
        .unwrap_or_else(|error| panic!("{error}"))
}

/// Returns Spanish, Simplified Chinese and the pseudo-locale.
pub fn all() -> [&'static Catalogue; 3] {
    static SPANISH: LazyLock<Catalogue> = LazyLock::new(|| shipped("es"));
    [&SPANISH, chinese(), pseudo()]
}

/// Returns Simplified Chinese.
pub fn chinese() -> &'static Catalogue {
    static CHINESE: LazyLock<Catalogue> = LazyLock::new(|| shipped("zh-CN"));
    &CHINESE
}

/// Returns the pseudo-locale, which has exactly the messages that translators get.
pub fn pseudo() -> &'static Catalogue {
    static PSEUDO: LazyLock<Catalogue> = LazyLock::new(|| {
        let templates =
            extract::templates(Path::new(SOURCES), faultline_course::messages::by_file());
        pseudo_catalogue(&templates.expect("the sources can be read"))
    });
    &PSEUDO
}

/// Returns the English words in a text from the pseudo-locale. Code, ids, units and capitals such as `PING` do not count.
pub fn unmarked_words(text: &str) -> Vec<&str> {
    let is_english = |word: &&str| {
        (word.len() > 2
            || "an as at by if in is it no of on or to up"
                .split(' ')
                .any(|short| short.eq_ignore_ascii_case(word)))
            && word.chars().all(|c| c.is_ascii_alphabetic())
            && word.contains(char::is_lowercase)
            && !UNTRANSLATED_WORDS.contains(word)
            && !FIRST_NAMES.contains(word)
    };

    let prose = text.split('`').step_by(2);
    prose
        .flat_map(|part| part.split(|c: char| !c.is_alphanumeric() && c != '_'))
        .filter(is_english)
        .collect()
}
