//! The reader of a lab's files with `[id]` and `key: value` lines: its rules, headlines, story and practice.
//!
//! ```text
//! # A comment.
//! [grant_vote]
//! key: value
//! key with a qualifier: value
//! code:
//!   Each indented line below `code:` is a value of that key.
//! | A line after a bar is a value of the key `|`.
//! ```

use std::fmt::Display;

/// The key whose values are the indented lines below it.
pub(crate) const CODE: &str = "code";

/// The key of a line of a script.
pub const SCRIPT: &str = "|";

/// A line that is neither blank nor a comment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Line<'a> {
    /// `[id]`
    Heading(Heading<'a>),
    /// `key: value`
    Field(Field<'a>),
}

/// The line that begins a section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heading<'a> {
    /// The line's number, from 1.
    pub number: usize,
    /// The text between the brackets.
    pub id: &'a str,
}

/// A key and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field<'a> {
    /// The line's number, from 1.
    pub number: usize,
    /// The id of the last heading. It is empty before the first.
    pub section: &'a str,
    /// The line's first word.
    pub key: &'a str,
    /// The other words before the colon.
    pub qualifier: &'a str,
    /// The text after the first colon.
    pub value: &'a str,
}

/// A heading and the fields below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section<'a> {
    /// The section's first line.
    pub heading: Heading<'a>,
    /// The fields, in order.
    pub fields: Vec<Field<'a>>,
}

impl Heading<'_> {
    /// Returns an error that names this line.
    pub fn error(&self, why: impl Display) -> String {
        error_in_line(self.number, &why)
    }
}

impl Field<'_> {
    /// Returns an error that names this line.
    pub fn error(&self, why: impl Display) -> String {
        error_in_line(self.number, &why)
    }
}

fn error_in_line(number: usize, why: &dyn Display) -> String {
    format!("line {number}: {why}")
}

/// Iterates over the lines of a file. A malformed line is an error that names it.
pub fn lines(text: &str) -> impl Iterator<Item = Result<Line<'_>, String>> {
    let mut reader = Reader::default();
    let lines = text.trim_start_matches('\u{feff}').lines();
    (1..).zip(lines).filter_map(move |(number, line)| reader.read(number, line).transpose())
}

/// Iterates over the well-formed fields of a file, for a caller that wants only some keys of a checked file.
pub fn fields(text: &str) -> impl Iterator<Item = Field<'_>> {
    lines(text).filter_map(|line| match line {
        Ok(Line::Field(field)) => Some(field),
        Ok(Line::Heading(_)) | Err(_) => None,
    })
}

/// Returns the sections of a file in which each field has a section, and each section its own id.
pub fn sections(text: &str) -> Result<Vec<Section<'_>>, String> {
    let mut sections: Vec<Section> = Vec::new();
    for line in lines(text) {
        match line? {
            Line::Heading(heading) => {
                if sections.iter().any(|known| known.heading.id == heading.id) {
                    return Err(heading.error(format_args!("[{}] is defined twice", heading.id)));
                }
                sections.push(Section { heading, fields: Vec::new() });
            }
            Line::Field(field) => match sections.last_mut() {
                Some(section) => section.fields.push(field),
                None => return Err(field.error("expected an `[id]` line before this one")),
            },
        }
    }
    Ok(sections)
}

#[derive(Default)]
struct Reader<'a> {
    section: &'a str,
    is_in_code: bool,
}

impl<'a> Reader<'a> {
    fn read(&mut self, number: usize, line: &'a str) -> Result<Option<Line<'a>>, String> {
        let section = self.section;
        let field = |key, qualifier, value| {
            Ok(Some(Line::Field(Field { number, section, key, qualifier, value })))
        };

        let text = line.trim();
        if text.is_empty() {
            return Ok(None);
        }
        if self.is_in_code
            && let Some(code) = line.strip_prefix("  ")
        {
            return field(CODE, "", code);
        }
        if text.starts_with('#') {
            return Ok(None);
        }

        self.is_in_code = false;
        if let Some(rest) = text.strip_prefix('[') {
            let id =
                rest.strip_suffix(']').ok_or_else(|| error_in_line(number, &"`]` is missing"))?;
            self.section = id;
            return Ok(Some(Line::Heading(Heading { number, id })));
        }
        if let Some(script) = text.strip_prefix(SCRIPT) {
            return field(SCRIPT, "", script.trim_start());
        }

        let Some((head, value)) = text.split_once(':') else {
            return Err(error_in_line(number, &"expected a line of the form `key: value`"));
        };
        let (key, qualifier) = head.split_once(char::is_whitespace).unwrap_or((head, ""));
        if key == CODE && value.is_empty() {
            self.is_in_code = true;
            return Ok(None);
        }
        field(key, qualifier.trim(), value.trim_start())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{ProptestConfig, proptest};
    use proptest::test_runner::RngSeed;

    use super::*;

    fn summary(text: &str) -> Vec<(usize, &str, &str, &str, &str)> {
        fields(text).map(|it| (it.number, it.section, it.key, it.qualifier, it.value)).collect()
    }

    #[test]
    fn each_field_has_its_line_and_its_section() {
        let text = "# Why.\n[a]\nsay: x[0]: y\n\ncode:\n  # kept\n    [z]\nbecause too_old: no\n[b]\n| 1s stop: now";
        let expected = [
            (3, "a", "say", "", "x[0]: y"),
            (6, "a", CODE, "", "# kept"),
            (7, "a", CODE, "", "  [z]"),
            (8, "a", "because", "too_old", "no"),
            (10, "b", SCRIPT, "", "1s stop: now"),
        ];

        assert_eq!(summary(text), expected);
    }

    #[test]
    fn an_error_names_its_line() {
        for (text, line) in [("[a", 1), ("\nsay: x", 2), ("[a]\nsay x", 2), ("[a]\n\n[a]", 3)] {
            let error = sections(text).unwrap_err();
            assert!(error.starts_with(&format!("line {line}: ")), "{text}: {error}");
        }
    }

    proptest! {
        #![
            proptest_config(
                ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() }
            )
        ]

        #[test]
        fn a_file_means_the_same_however_it_is_saved(text in "((\\[[ab]\\]?|[ké]( q)?:? ?[v:#\\[]{0,3}|\\| s|# c|)\n){0,8}") {
            let saved = format!("\u{feff}{}", text.replace('\n', " \r\n\t"));

            assert_eq!(lines(&saved).collect::<Vec<_>>(), lines(&text).collect::<Vec<_>>());
        }
    }
}
