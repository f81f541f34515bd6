//! Limits how much of its input an error message repeats.

/// Maximum number of characters in a quotation or a word.
const QUOTATION_MAX: usize = 100;

/// Maximum number of characters in a message. It applies when the quotation marks in an input split its quotation.
const MESSAGE_MAX: usize = 1_000;

/// Shortens each quotation and each word of a message to one line.
pub fn abridge(message: &str) -> String {
    let mut abridged = String::new();
    for (index, part) in message.split_inclusive(['`', '“', '”']).enumerate() {
        let is_quoted = index % 2 == 1;
        for piece in part.split_inclusive(|c: char| !is_quoted && c.is_whitespace()) {
            abridged += &without_middle(piece, QUOTATION_MAX);
        }
    }

    without_middle(&abridged, MESSAGE_MAX)
}

/// Replaces the middle of a text with an ellipsis, if the text has more than `max` characters.
fn without_middle(text: &str, max: usize) -> String {
    let offsets = || text.char_indices().map(|(offset, _)| offset);
    match (offsets().nth(max), offsets().nth(max * 3 / 4), offsets().nth_back(max / 4 - 2)) {
        (Some(_), Some(head), Some(tail)) => format!("{}…{}", &text[..head], &text[tail..]),
        _ => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_long_quotations_and_words_are_shortened() {
        let advice = "expected one of these ".repeat(10);
        let long = "ü".repeat(101);
        let short = format!("{}…{}", "ü".repeat(75), "ü".repeat(23));

        assert_eq!(abridge(&format!("`a b`; {advice}")), format!("`a b`; {advice}"));
        assert_eq!(abridge(&format!("`{long}`; {advice}")), format!("`{short}`; {advice}"));
        assert_eq!(abridge(&format!("{long} is wrong")), format!("{short} is wrong"));
        assert_eq!(abridge(&format!("“{}”", "a ".repeat(999))).chars().count(), 101);
        assert_eq!(abridge(&"`a".repeat(999)).chars().count(), MESSAGE_MAX);
    }
}
