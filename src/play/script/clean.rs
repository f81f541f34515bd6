//! Cleans up pasted text: accepts all common line endings and removes invisible characters, while tracking the original
//! columns for error messages.

use std::borrow::Cow;

use super::action::{Word, words};

/// A cleaned line, ready for parsing.
pub struct CleanLine<'a> {
    /// Line number, starting at 1.
    pub number: usize,
    /// The line, cleaned for parsing.
    pub text: Cow<'a, str>,
    /// The line as a text for readers. Empty if it equals `text`.
    prose: String,
    /// The original column of each character of `text`, starting at 1. Empty if no character moved.
    columns: Vec<usize>,
    /// The line as it was typed.
    original: &'a str,
}

/// Splits a text into cleaned lines. Markdown code fences become empty lines.
pub fn lines(text: &str) -> impl Iterator<Item = CleanLine<'_>> {
    // A UTF-16 byte order mark that is decoded as UTF-8 becomes replacement characters.
    let mut rest = Some(text.trim_start_matches(['\u{feff}', '\u{fffd}']));
    let next = move || {
        let text = rest?;
        let Some((at, end)) = text.char_indices().find(|(_, c)| is_line_break(*c)) else {
            rest = None;
            return (!text.is_empty()).then_some(text);
        };
        let after = &text[at + end.len_utf8()..];
        rest = Some(if end == '\r' { after.strip_prefix('\n').unwrap_or(after) } else { after });
        Some(&text[..at])
    };

    std::iter::from_fn(next).enumerate().map(|(index, typed)| {
        let fence = typed.trim().strip_prefix("```").is_some_and(|kind| !kind.contains(['`', ' ']));
        let line = if fence { "" } else { typed };
        CleanLine { number: index + 1, original: typed, ..clean_line(line) }
    })
}

/// Cleans a single line, such as the value of a form field.
pub(super) fn clean_line(line: &str) -> CleanLine<'_> {
    if line.bytes().all(|byte| (b' '..=b'~').contains(&byte) || byte == b'\t') {
        return CleanLine {
            number: 1,
            text: Cow::Borrowed(line),
            prose: String::new(),
            columns: Vec::new(),
            original: line,
        };
    }

    let mut text = String::new();
    let mut columns = Vec::new();
    for (index, c) in line.chars().enumerate() {
        if !is_invisible(c) {
            text.push(to_half_width(c));
            columns.push(index + 1);
        }
    }

    let prose = line.chars().filter_map(in_prose).collect();
    CleanLine { number: 1, text: Cow::Owned(text), prose, columns, original: line }
}

impl<'a> CleanLine<'a> {
    /// If this line starts with `|`, returns the line of program text that follows the `|`. Whitespace is significant
    /// and is preserved. A list or quote marker may precede the `|`.
    pub fn program_line(&self) -> Option<String> {
        let (mark, line) = self.original.split_once('|')?;
        if mark.contains(char::is_alphabetic) {
            return None;
        }
        let blank = |c: char| if c == '\u{a0}' { ' ' } else { c };
        let line: String = line.chars().filter(|c| !is_invisible(*c)).map(blank).collect();
        Some(line.strip_prefix(' ').unwrap_or(&line).to_string())
    }
}

impl CleanLine<'_> {
    /// Returns the line as it was typed.
    pub fn original(&self) -> &str {
        self.original
    }

    /// Returns the words before any comment, each with its original column.
    pub fn words(&self) -> Vec<Word<'_>> {
        let mut words = words(without_comment(&self.text), 1);
        let mut prose =
            self.prose.split_whitespace().filter(|word| !word.chars().all(is_invisible));
        for word in &mut words {
            word.prose = prose.next().unwrap_or(word.text);
            word.column = self.columns.get(word.column - 1).copied().unwrap_or(word.column);
        }
        words
    }
}

/// Returns a line up to its comment. A `#` begins a comment at the start of a line or after a space.
pub fn without_comment(line: &str) -> &str {
    let begins = |&(offset, _): &(usize, &str)| {
        line[..offset].chars().next_back().is_none_or(char::is_whitespace)
    };
    let comment = line.match_indices('#').find(begins);
    comment.map_or(line, |(offset, _)| &line[..offset])
}

/// Returns whether `c` ends a line: line feed, Word's Shift+Enter, form feed, carriage return or a Unicode line break.
fn is_line_break(c: char) -> bool {
    matches!(c, '\n' | '\u{b}' | '\u{c}' | '\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// Returns whether `c` is a formatting or control character. This includes the NULs left over from misdecoded UTF-16.
pub fn is_invisible(c: char) -> bool {
    match c {
        '\t' => false,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{feff}' => true,
        '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' => true,
        '\u{fe00}'..='\u{fe0f}' => true,
        _ => c.is_control(),
    }
}

/// Returns the form that a character has in a text for readers, or `None` if it is dropped.
fn in_prose(c: char) -> Option<char> {
    match c {
        // Joiners, direction marks and variation selectors are part of the spelling of some languages, and of emoji.
        '\u{61c}' | '\u{180e}' | '\u{200c}'..='\u{200f}' | '\u{fe00}'..='\u{fe0f}' => Some(c),
        _ if is_invisible(c) => None,
        // These may belong to a placeholder, an escape or the name of a node.
        _ if c.is_alphanumeric() || "｛｝＼＃－".contains(c) => Some(to_half_width(c)),
        _ => Some(c),
    }
}

/// Converts the full-width characters of Chinese and Japanese keyboards to ASCII.
fn to_half_width(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        _ => c,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn string_and_char_lowercasing_agree_for_latin_greek_and_cyrillic() {
        for letter in (' '..='~').chain('Α'..='Ρ').chain('Σ'..='Ω').chain('Ѐ'..='я') {
            assert_eq!(letter.to_string().to_lowercase(), letter.to_lowercase().to_string());
        }
    }

    fn numbered_lines(text: &str) -> Vec<(usize, String)> {
        lines(text).map(|line| (line.number, line.text.into_owned())).collect()
    }

    #[test]
    fn every_common_line_ending_is_recognized() {
        for end in ["\n", "\r\n", "\r", "\u{b}", "\u{c}", "\u{85}", "\u{2028}", "\u{2029}"] {
            let text = format!("one # so{end}two{end}{end}four{end}");
            let lines = [(1, "one # so"), (2, "two"), (3, ""), (4, "four")];
            assert_eq!(
                numbered_lines(&text),
                lines.map(|(number, line)| (number, line.to_string()))
            );
        }
    }

    #[test]
    fn invisible_characters_are_removed_and_columns_preserved() {
        let line = clean_line("\u{200e}1s\u{a0}cra\u{ad}sh \u{200b}ｎ３ # x");
        let words: Vec<(usize, &str)> =
            line.words().iter().map(|word| (word.column, word.text)).collect();
        assert_eq!(words, [(2, "1s"), (5, "crash"), (13, "n3")]);
    }

    #[test]
    fn utf16_script_misdecoded_as_utf8_is_recovered() {
        let text = "\u{fffd}\u{fffd}l\0a\0b\0\n\0\u{31}\0s\0";
        assert_eq!(numbered_lines(text), [(1, "lab".to_string()), (2, "1s".to_string())]);
    }
}
