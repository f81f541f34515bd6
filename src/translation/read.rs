//! Reads and checks one PO file.

use std::collections::BTreeMap;
use std::fmt;

use faultline_language::{Catalogue, fingerprint, pieces, placeholders};
use ferrocat_po::{PoFile, PoItem};

use crate::{plural, primary_subtag};

/// The size limit of a PO file, in bytes.
pub const FILE_SIZE_MAX: usize = 5_000_000;

/// The length limit of one translation, in characters.
const TEXT_LENGTH_MAX: usize = 4_000;

/// The languages that write `0,5`. The header `X-Decimal-Mark` overrides this list.
const DECIMAL_COMMA_LANGUAGES: &str = "af az be bg bs ca cs da de el eo es et eu fi fr gl hr hu hy id is it ka kk lt lv mk \
    nb nl nn no pl pt ro ru sk sl sq sr sv tr uk uz vi";

/// An error in a file or in one of its entries, with its fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line in the file, starting at 1.
    pub line: usize,
    /// One or two sentences, in English.
    pub message: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Line {}: {}", self.line, self.message)
    }
}

fn problem(line: usize, message: impl Into<String>) -> Problem {
    Problem { line, message: message.into() }
}

/// The contents of a PO file.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Translation {
    /// The language's BCP 47 tag.
    pub language: String,
    /// The entries that fall back to English because of a mistake.
    pub problems: Vec<Problem>,
    /// The number of usable entries.
    pub translated: usize,
    /// An entry without forms falls back to English.
    entries: Vec<(u64, Vec<String>)>,
    has_decimal_comma: bool,
    plural_forms: Option<Vec<u8>>,
    contractions: Vec<(String, String)>,
}

impl Translation {
    /// Replaces a catalogue's entries and conventions with those that this file has.
    pub fn apply_to(&self, catalogue: &mut Catalogue) {
        catalogue.language.clone_from(&self.language);
        catalogue.has_decimal_comma = self.has_decimal_comma;
        if let Some(forms) = &self.plural_forms {
            catalogue.plural_forms.clone_from(forms);
        }

        if !self.contractions.is_empty() {
            catalogue.contractions.clone_from(&self.contractions);
        }

        let merged: BTreeMap<_, _> =
            catalogue.entries.drain(..).chain(self.entries.clone()).collect();
        catalogue.entries = merged.into_iter().filter(|(_, forms)| !forms.is_empty()).collect();
    }
}

/// Reads a PO file. Empty, fuzzy and faulty entries fall back to English.
///
/// # Errors
///
/// Returns the first problem that makes the whole file unusable.
pub fn read(bytes: &[u8]) -> Result<Translation, Problem> {
    let text = decode(bytes)?;
    if text.trim().is_empty() {
        return Err(problem(1, "The file is empty. Save it again."));
    }

    let file = parse(&text)?;
    let mut translation = read_header(&file, &text)?;
    let form_count =
        translation.plural_forms.iter().flatten().max().map(|last| usize::from(*last) + 1);

    // The library keeps no positions, but each entry after the header has one first `msgstr`.
    let is_first_form = |line: &str| line.starts_with("msgstr") && form_index(line) == Some(0);
    let mut lines = numbered_lines(&text).filter(|(_, line)| is_first_form(line)).skip(1);
    for item in file.items.iter().filter(|item| !item.obsolete) {
        let line = lines.next().map_or(1, |(number, _)| number);
        let forms = usable_forms(item, form_count).unwrap_or_else(|message| {
            translation.problems.push(problem(line, message));
            Vec::new()
        });
        translation.translated += usize::from(!forms.is_empty());
        translation.entries.push((key_of(item), forms));
    }
    Ok(translation)
}

pub(crate) fn key_of(item: &PoItem) -> u64 {
    let [context, plural] =
        [&item.msgctxt, &item.msgid_plural].map(|text| text.as_deref().unwrap_or(""));
    fingerprint(context, &item.msgid, plural)
}

fn numbered_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..).zip(text.lines().map(str::trim))
}

/// Returns the number in `msgstr[1]`, or 0 for any other keyword.
fn form_index(line: &str) -> Option<u8> {
    line.strip_prefix("msgstr[").map_or(Some(0), |rest| rest.split_once(']')?.0.parse().ok())
}

/// Returns a file's text, with line feeds for line ends.
pub(crate) fn decode(bytes: &[u8]) -> Result<String, Problem> {
    if bytes.len() > FILE_SIZE_MAX {
        return Err(problem(1, "The file is larger than 5 MB. Split it into several files."));
    }

    let text = encoding_rs::UTF_8.decode(bytes).0.replace("\r\n", "\n").replace('\r', "\n");
    if let Some((line, _)) = numbered_lines(&text).find(|(_, line)| line.contains('\u{fffd}')) {
        return Err(problem(line, "This is not UTF-8 text. Save the PO file as UTF-8."));
    }
    Ok(text)
}

pub(crate) fn parse(text: &str) -> Result<PoFile, Problem> {
    const NOT_PO: &str = "Expected a line such as msgstr \"…\". Put the text between straight quotes, and write \
        \\\" for a quote within it.";

    // The library reads an unclosed string as an empty one, and reserves as many forms as a file asks for.
    let mut has_translation = true;
    let mut strings = String::new();
    for (number, line) in numbered_lines(text) {
        let entry = line.trim_start_matches("#~").trim_start();
        if entry.is_empty() || entry.starts_with(['#', '|']) {
            continue;
        }

        let (keyword, rest) = entry.split_once('"').unwrap_or_default();
        strings += rest.strip_suffix('"').ok_or_else(|| problem(number, NOT_PO))?;
        if form_index(entry).is_none_or(|index| index >= plural::FORMS_MAX) {
            return Err(problem(
                number,
                "Number the plural forms from msgstr[0] to at most msgstr[5].",
            ));
        }
        if keyword.trim() == "msgid" && !std::mem::take(&mut has_translation) {
            return Err(problem(number, "The entry before this one has no msgstr line. Add one."));
        }

        has_translation |= keyword.starts_with("msgstr");
    }

    let is_many = |rest: &str| {
        rest.bytes().take_while(|byte| *byte != b';').filter(u8::is_ascii_digit).count() > 1
    };
    if strings.split("nplurals").skip(1).any(is_many) {
        return Err(plural_problem(text));
    }

    ferrocat_po::parse_po(text)
        .map_err(|error| problem(error.position().map_or(1, |at| at.line()), NOT_PO))
}

fn header_line(text: &str, key: &str) -> usize {
    numbered_lines(text).find(|(_, line)| line.contains(key)).map_or(1, |(number, _)| number)
}

fn plural_problem(text: &str) -> Problem {
    let message = format!("The plural rule cannot be read. Write it like “{}”.", plural::ENGLISH);
    problem(header_line(text, "Plural-Forms:"), message)
}

fn read_header(file: &PoFile, text: &str) -> Result<Translation, Problem> {
    let header = |key: &str| {
        file.headers
            .iter()
            .find(|header| header.key.eq_ignore_ascii_case(key))
            .map(|header| header.value.trim())
    };

    let language = header("Language").unwrap_or_default().replace(['_', '@', '.'], "-");
    let primary = primary_subtag(&language).to_ascii_lowercase();
    let is_tag =
        language.len() <= 35 && language.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    if !is_tag || !(2..=3).contains(&primary.len()) {
        let message = "The header has no language code. Set one, such as “Language: es”.";
        return Err(problem(header_line(text, "Language:"), message));
    }

    let contraction = |rule: &str| {
        let (words, merged) = rule.split_once('=')?;
        let words = words.trim();
        let merged = merged.trim();
        (merged.len() < words.len() && !rule.contains(char::is_control))
            .then(|| (words.into(), merged.into()))
    };

    Ok(Translation {
        has_decimal_comma: match header("X-Decimal-Mark") {
            Some(mark) => mark == ",",
            None => DECIMAL_COMMA_LANGUAGES.split(' ').any(|tag| tag == primary),
        },
        plural_forms: header("Plural-Forms")
            .map(|rule| plural::table(rule).ok_or_else(|| plural_problem(text)))
            .transpose()?,
        contractions: header("X-Contractions")
            .unwrap_or_default()
            .split(';')
            .filter_map(contraction)
            .take(50)
            .collect(),
        language,
        ..Translation::default()
    })
}

/// Returns an entry's translated forms, or none if it has not been translated.
fn usable_forms(item: &PoItem, plural_form_count: Option<usize>) -> Result<Vec<String>, String> {
    let is_blank = |form: &str| form.trim().is_empty();
    if item.msgstr.iter().all(is_blank) || item.flags.iter().any(|flag| flag == "fuzzy") {
        return Ok(Vec::new());
    }

    let count = match item.msgid_plural {
        Some(_) => plural_form_count
            .ok_or("Plural forms need a “Plural-Forms” line in the header. Add one.")?,
        None => 1,
    };

    let form = |index| {
        let form = item.msgstr.get(index).filter(|form| !is_blank(form));
        let form =
            form.ok_or_else(|| format!("msgstr[{index}] is empty. Fill in every plural form."))?;
        check_form(form, item).map(|()| form.to_string())
    };
    (0..count).map(form).collect()
}

fn check_form(form: &str, item: &PoItem) -> Result<(), String> {
    let one = item.msgid.as_str();
    let other = item.msgid_plural.as_ref().unwrap_or(&item.msgid);
    let has = |text: &str, name: &str| placeholders(text).any(|known| known == name);
    let has_stray_brace = |text: &str| pieces(text).any(|piece| piece.text.contains(['{', '}']));
    let is_unpaired = |text: &str, mark: char| text.matches(mark).count() % 2 == 1;

    // A plural form may put the count into words.
    let mut missing = placeholders(one)
        .filter(|name| has(other, name) && !has(form, name))
        .skip(usize::from(item.msgid_plural.is_some()));
    Err(if form.chars().count().max(one.len()).max(other.len()) > TEXT_LENGTH_MAX {
        format!("The text is longer than {TEXT_LENGTH_MAX} characters. Shorten it.")
    } else if form.contains(|c: char| c.is_control() && !c.is_ascii_whitespace()) {
        "The translation contains a control character. Remove it.".into()
    } else if has_stray_brace(form) && !has_stray_brace(one) {
        "A brace has no partner. Copy each placeholder with both of its braces.".into()
    } else if let Some(name) = placeholders(form).find(|name| !has(one, name) && !has(other, name))
    {
        format!(
            "{{{name}}} is not a placeholder of “{other}”. Copy the placeholders without translating them."
        )
    } else if let Some(name) = missing.next() {
        format!("The placeholder {{{name}}} is missing. Add it to the translation.")
    } else if let Some(mark) =
        ['*', '`'].into_iter().find(|mark| is_unpaired(form, *mark) && !is_unpaired(one, *mark))
    {
        format!("A {mark} has no partner. Put one on each side of the marked words.")
    } else {
        return Ok(());
    })
}
