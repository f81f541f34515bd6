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
    split_at_spaces(text).flat_map(split_at_ideographs)
}

/// Follows the main rules of Unicode line breaking for ideographs: no line starts with closing punctuation, or ends with
/// opening punctuation.
fn split_at_ideographs(mut rest: &str) -> impl Iterator<Item = &str> {
    let may_break = |before: char, after: char| {
        (is_ideographic(before) || is_ideographic(after))
            && !"（《「『【“‘([ \u{a0}".contains(before)
            && !"。，、：；？！）》」』】”’…％)].,:;?!%/ \u{a0}".contains(after)
    };
    std::iter::from_fn(move || {
        let mut pairs = rest.chars().zip(rest.char_indices().skip(1));
        let found = pairs.find(|&(before, (_, after))| may_break(before, after));
        let (word, after) = rest.split_at(found.map_or(rest.len(), |(_, (at, _))| at));
        rest = after;
        (!word.is_empty()).then_some(word)
    })
}

fn split_at_spaces(text: &str) -> impl Iterator<Item = &str> {
    let may_break = move |at: &usize| {
        let ends_word = |it| matches!(it, ' ' | '.' | ',' | ':' | ';' | ')') || is_ideographic(it);
        let next = text[at + 1..].split(ends_word).next().unwrap_or_default();
        !matches!(
            (text.as_bytes()[..*at].last(), next.as_bytes()),
            (Some(b'0'..=b'9'), b"%" | b"s" | b"ms" | b"min" | b"MB")
                | (Some(b'='), _)
                | (_, b"=")
                | (Some(b'a'..=b'z'), [b'A'..=b'Z'])
        )
    };
    let ends = text.match_indices(' ').map(|(at, _)| at).filter(may_break).chain([text.len()]);
    let mut start = 0;
    ends.map(move |end| &text[std::mem::replace(&mut start, end + 1)..end])
        .filter(|word| !word.is_empty())
}

/// Wraps a text into lines no wider than `max_width`. A single long word may exceed that width.
pub fn wrap_lines(text: &str, size: f64, bold: bool, max_width: f64) -> Vec<String> {
    let (mut lines, mut used) = (Vec::<String>::new(), 0.0);
    for (index, word) in split_at_spaces(text).flat_map(|it| split_at_ideographs(it).enumerate()) {
        let separator = if index == 0 { " " } else { "" };
        let (space, wide) = (width(separator, size, bold), width(word, size, bold));
        match lines.last_mut() {
            Some(line) if used + space + wide <= max_width => {
                line.push_str(separator);
                line.push_str(word);
                used += space + wide;
            }
            Some(_) | None => {
                lines.push(word.to_string());
                used = wide;
            }
        }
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

/// The widths of the ASCII characters from space to `~`, in thousandths of the font size.
#[rustfmt::skip]
const REGULAR_WIDTHS: [u32; 95] = [
    282, 288, 466, 634, 642, 982, 645, 300, 365, 365, 501, 662, 289, 460, 289, 361, 631, 407, 610,
    618, 646, 594, 621, 566, 619, 621, 289, 302, 662, 662, 662, 512, 966, 690, 655, 731, 722, 602,
    591, 747, 744, 269, 571, 672, 566, 904, 754, 765, 639, 765, 644, 642, 646, 745, 690, 986, 683,
    679, 629, 365, 361, 365, 472, 457, 323, 562, 613, 572, 613, 584, 371, 614, 592, 243, 243, 549,
    243, 876, 591, 600, 613, 613, 377, 528, 328, 592, 563, 819, 546, 563, 553, 427, 333, 427, 662,
];

#[rustfmt::skip]
const BOLD_WIDTHS: [u32; 95] = [
    237, 338, 552, 649, 655, 1_016, 672, 339, 377, 377, 560, 679, 334, 468, 334, 389, 675, 432, 630,
    646, 677, 623, 650, 582, 651, 650, 334, 343, 679, 679, 679, 560, 1_017, 747, 662, 740, 723, 608,
    587, 751, 748, 281, 585, 720, 566, 932, 763, 771, 648, 777, 657, 655, 668, 732, 747, 1_038, 739,
    731, 665, 377, 389, 377, 487, 477, 366, 581, 631, 589, 631, 596, 398, 632, 623, 271, 271, 581,
    271, 913, 623, 614, 631, 631, 408, 561, 367, 623, 600, 851, 581, 603, 573, 469, 372, 469, 679,
];

/// The regular and bold widths from `À` to `ſ`, in hundredths of the font size, rounded up. They are the advances in
/// `@fontsource-variable/inter`, read with fontTools: `TTFont(file).getGlyphSet(location={"wght": 400})[glyph].width`.
#[rustfmt::skip]
const ACCENTED_WIDTHS: [[u8; 192]; 2] = [
    [
        69, 69, 69, 69, 69, 69, 100, 74, 61, 61, 61, 61, 27, 27, 27, 27, 74, 76, 77, 77, 77, 77, 77,
        67, 77, 75, 75, 75, 75, 68, 64, 62, 57, 57, 57, 57, 57, 57, 92, 58, 59, 59, 59, 59, 25, 25,
        25, 25, 59, 60, 60, 60, 60, 60, 60, 67, 60, 60, 60, 60, 60, 57, 62, 57, 69, 57, 69, 57, 69,
        57, 74, 58, 74, 58, 74, 58, 74, 58, 73, 71, 74, 62, 61, 59, 61, 59, 61, 59, 61, 59, 61, 59,
        75, 62, 75, 62, 75, 62, 75, 62, 75, 60, 78, 60, 27, 25, 27, 25, 27, 25, 27, 25, 27, 25, 84,
        49, 58, 25, 68, 55, 53, 57, 25, 57, 25, 57, 34, 57, 36, 60, 25, 76, 60, 76, 60, 76, 60, 100,
        76, 60, 77, 60, 77, 60, 77, 60, 101, 100, 65, 38, 65, 38, 65, 38, 65, 53, 65, 53, 65, 53,
        65, 53, 65, 33, 65, 38, 65, 33, 75, 60, 75, 60, 75, 60, 75, 60, 75, 60, 75, 60, 99, 82, 68,
        57, 68, 63, 56, 63, 56, 63, 56, 32,
    ],
    [
        75, 75, 75, 75, 75, 75, 103, 74, 61, 61, 61, 61, 29, 29, 29, 29, 76, 77, 78, 78, 78, 78, 78,
        68, 78, 74, 74, 74, 74, 74, 67, 66, 59, 59, 59, 59, 59, 59, 92, 59, 60, 60, 60, 60, 28, 28,
        28, 28, 60, 63, 62, 62, 62, 62, 62, 68, 62, 63, 63, 63, 63, 61, 64, 61, 75, 59, 75, 59, 75,
        59, 74, 59, 74, 59, 74, 59, 74, 59, 73, 76, 76, 64, 61, 60, 61, 60, 61, 60, 61, 60, 61, 60,
        76, 64, 76, 64, 76, 64, 76, 64, 75, 63, 81, 63, 29, 28, 29, 28, 29, 28, 29, 28, 29, 28, 87,
        55, 59, 28, 72, 58, 59, 57, 28, 57, 28, 57, 40, 58, 45, 61, 28, 77, 63, 77, 63, 77, 63, 100,
        77, 63, 78, 62, 78, 62, 78, 62, 102, 99, 66, 41, 66, 41, 66, 41, 66, 57, 66, 57, 66, 57, 66,
        57, 67, 37, 67, 45, 67, 37, 74, 63, 74, 63, 74, 63, 74, 63, 74, 63, 74, 63, 104, 86, 74, 61,
        74, 67, 58, 67, 58, 67, 58, 35,
    ],
];

/// Returns a character's width in thousandths of the font size. Ideographs and unknown characters are one em wide.
fn char_width(character: char, bold: bool) -> u32 {
    let table = if bold { &BOLD_WIDTHS } else { &REGULAR_WIDTHS };
    let character = match character {
        '×' | '−' | '≥' | '√' => '+',
        '’' | '·' => '.',
        '°' | '“' | '”' => '*',
        '\u{a0}' => ' ',
        // These letters of the pseudo-locale are beyond the table.
        'ƀ' | 'ǫ' | 'ṽ' | 'ẋ' | 'ƒ' => 'b',
        '¿' => '?',
        '¡' => '!',
        '«' | '»' => return if bold { 661 } else { 583 },
        'À'..='ſ' if character != '÷' => {
            return 10
                * u32::from(ACCENTED_WIDTHS[usize::from(bold)][character as usize - 'À' as usize]);
        }
        character => character,
    };
    let index = (character as usize).checked_sub(' ' as usize);
    index.and_then(|index| table.get(index)).copied().unwrap_or(1_000)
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
    fn accents_add_no_width() {
        assert!((width("¿áíñ", 13.0, false) - width("?ain", 13.0, false)).abs() < 0.5);
    }

    #[test]
    fn bold_letters_are_wider() {
        assert!(width("Service s1", 15.0, true) > width("Service s1", 15.0, false));
    }
}
