//! Measures text without a browser, using the advance widths of Inter at optical size 14 in the weights 400 and 700.
//!
//! The results are upper bounds: text is narrower at Inter's larger optical sizes. It is also narrower in Arial, which
//! is the fallback font outside the web page.

use faultline_sim::language::is_ideographic;

/// Returns the width of one line of text, in CSS pixels.
pub fn width(text: &str, size: f64, bold: bool) -> f64 {
    let thousandths: u32 = text.chars().map(|character| char_width(character, bold)).sum();
    f64::from(thousandths) * size / 1_000.0
}

/// Returns the length of a text in average Latin letters. An ideograph counts as two.
pub fn columns(text: &str) -> usize {
    text.chars().map(|character| 1 + usize::from(is_ideographic(character))).sum()
}

/// Splits a text where a line may end: at spaces, and next to ideographs. A unit stays with its number, and a letter
/// with its noun.
pub fn unbreakable_words(text: &str) -> impl Iterator<Item = &str> {
    segments(text).map(|it| it.trim_end_matches(' ')).filter(|it| !it.is_empty())
}

/// Returns the words with the spaces that follow them. A label is too short to use all of Unicode's line breaks, such as
/// those in `half-open` and `30/s`.
fn segments(text: &str) -> impl Iterator<Item = &str> {
    let is_wanted = |at: &usize| match text.split_at(*at) {
        (_, "") => true,
        (before, after) if let Some(word) = before.strip_suffix(' ') => {
            !belongs_together(word, after)
        }
        (before, after) => before.ends_with(is_ideographic) || after.starts_with(is_ideographic),
    };

    let mut start = 0;
    let ends = unicode_linebreak::linebreaks(text).map(|(at, _)| at).filter(is_wanted);
    ends.map(move |end| &text[std::mem::replace(&mut start, end)..end])
}

fn belongs_together(before: &str, after: &str) -> bool {
    let ends_word = |it| matches!(it, ' ' | '.' | ',' | ':' | ';' | ')') || is_ideographic(it);
    let next = after.split(ends_word).next().unwrap_or_default();
    matches!(
        (before.as_bytes().last(), next.as_bytes()),
        (Some(b'0'..=b'9'), b"%" | b"s" | b"ms" | b"min" | b"MB")
            | (Some(b'='), _)
            | (_, b"=")
            | (Some(b'a'..=b'z'), [b'A'..=b'Z'])
    )
}

/// Wraps a text into lines no wider than `max_width`. A single long word may exceed that width.
pub fn wrap_lines(text: &str, size: f64, bold: bool, max_width: f64) -> Vec<String> {
    let text = text.trim_matches(' ');
    if !text.is_empty() && width(text, size, bold) <= max_width {
        return vec![text.into()];
    }

    let mut lines = Vec::<String>::new();
    let mut used = 0.0;
    let mut separator = "";
    for segment in segments(text) {
        let word = segment.trim_end_matches(' ');
        let space = width(separator, size, bold);
        let wide = width(word, size, bold);
        match lines.last_mut() {
            Some(line) if used + space + wide <= max_width => {
                line.extend([separator, word]);
                used += space + wide;
            }
            Some(_) | None => {
                lines.push(word.to_string());
                used = wide;
            }
        }

        separator = if word == segment { "" } else { " " };
    }

    if let [.., previous, last] = &mut lines[..]
        && let Some(length) = length_to_move_down(previous, last)
    {
        let end = previous.len() - length;
        let longer = [&previous[end..], last.as_str()].concat();
        if text.ends_with(&longer) && width(&longer, size, bold) <= max_width {
            previous.truncate(previous[..end].trim_end().len());
            *last = longer;
        }
    }
    lines
}

/// A last line must not be a single ideograph. Returns the number of bytes that it takes from the line before it.
fn length_to_move_down(previous: &str, last: &str) -> Option<usize> {
    let letters = |line: &str| line.matches(char::is_alphanumeric).count();
    if !last.starts_with(is_ideographic) || letters(last) > 1 {
        return None;
    }
    let word = unbreakable_words(previous).last()?;
    (letters(previous) > letters(word) + 1).then_some(word.len())
}

/// The regular and the bold width of each code point, as little-endian `u16`. `xtask/site/glyph_widths.rs` writes them.
static WIDTHS: &[[u8; 2]] = include_bytes!("glyph_widths.bin").as_chunks().0;

/// Returns a character's width in thousandths of the font size. Ideographs and unknown characters are one em wide.
fn char_width(character: char, bold: bool) -> u32 {
    WIDTHS
        .get(2 * character as usize + usize::from(bold))
        .map_or(1_000, |it| u16::from_le_bytes(*it).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapping_keeps_words_whole_and_lines_within_the_width() {
        let text = "3 calls may try in 0.4 s";
        let lines = wrap_lines(text, 13.0, false, 90.0);
        assert!(lines.len() > 1 && lines.join(" ") == text);
        assert!(lines.iter().all(|line| width(line, 13.0, false) <= 90.0), "{lines:?}");
    }

    #[test]
    fn units_and_letters_stay_with_the_word_before_them() {
        let lines = wrap_lines("88 % of  service A. A call × 2 s, ", 13.0, false, 1.0);
        assert_eq!(lines, ["88 %", "of", "service A.", "A", "call", "×", "2 s,"]);
    }

    #[test]
    fn ideographs_wrap_without_spaces_and_keep_their_punctuation() {
        let text = "等待 2 s，节点（n1）停止。";
        assert_eq!(
            wrap_lines(text, 13.0, false, 1.0).join("|"),
            "等|待|2 s，|节|点|（n1）|停|止。"
        );
        assert_eq!(wrap_lines(text, 13.0, false, 500.0), [text]);
    }

    #[test]
    fn no_ideograph_is_alone_on_the_last_line() {
        assert_eq!(wrap_lines("座位已被选定。", 10.0, false, 50.0), ["座位已被", "选定。"]);
        assert_eq!(wrap_lines("座位已被选定", 10.0, false, 40.0), ["座位已被", "选定"]);
        assert_eq!(wrap_lines("已选定", 10.0, false, 20.0), ["已选", "定"]);
    }

    #[test]
    fn letters_of_one_shape_have_one_width_in_every_alphabet() {
        assert_eq!(
            ["o", "ó", "\u{3bf}", "\u{43e}"].map(|it| width(it, 100.0, false).round()),
            [60.0; 4]
        );
    }

    #[test]
    fn bold_letters_are_wider() {
        assert!(width("Service s1", 15.0, true) > width("Service s1", 15.0, false));
    }
}
