//! Words and text comparison that several views share.

use faultline_sim::language::translate;
use faultline_sim::msg;
use yew::Html;

/// Returns whether two texts are equal, ignoring white space at the end of each line and at the end of the text.
pub fn is_same_text(one: &str, other: &str) -> bool {
    one.trim_end().lines().map(str::trim_end).eq(other.trim_end().lines().map(str::trim_end))
}

/// Returns `edited`, which was made from `base`, with the lines that `changed` has removed from and added to `base`.
pub fn merge_lines(base: &str, edited: &str, changed: &str) -> String {
    let has = |text: &str, line: &str| text.lines().any(|it| it == line);
    let mut lines: Vec<&str> =
        edited.lines().filter(|it| !has(base, it) || has(changed, it)).collect();

    let mut next = 0;
    for line in changed.lines().filter(|it| !it.trim().is_empty()) {
        match lines.iter().position(|it| *it == line) {
            Some(index) => next = index + 1,
            None if has(base, line) => {}
            None => {
                lines.insert(next, line);
                next += 1;
            }
        }
    }
    lines.join("\n") + "\n"
}

/// Translates `template`, and replaces each `{name}` in it with the part of that name.
pub fn with_markup(template: &str, parts: &[(&str, Html)]) -> Html {
    let mut pieces = Vec::new();
    for (index, piece) in translate(template).split(['{', '}']).enumerate() {
        match parts.iter().find(|(name, _)| index % 2 == 1 && *name == piece) {
            Some((_, part)) => pieces.push(part.clone()),
            None if piece.is_empty() => {}
            None => pieces.push(Html::from(piece.to_owned())),
        }
    }
    pieces.into_iter().collect()
}

/// Returns the `lang` attribute for showing `translate(english)`: English if there is no translation.
pub fn language_of(english: &str) -> Option<&'static str> {
    (translate(english) == english).then_some("en")
}

/// The tip at a waiting message on the stage.
pub const DELIVERY_TIP: &str = msg!("Click to deliver");

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merging_keeps_the_lines_of_both_edits() {
        let merged = merge_lines("a\nb 1\nc\nd", "a\nb 1\ntypo\nc", "a\nb 2\nc\nd\ne");
        assert_eq!(merged, "a\nb 2\ntypo\nc\ne\n");
    }
}
