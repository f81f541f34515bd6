//! Words and text comparison that several views share.

use faultline_sim::language::translate;
use faultline_sim::msg;
use yew::Html;

/// Returns whether two texts are equal, ignoring white space at the end of each line and at the end of the text.
pub fn is_same_text(one: &str, other: &str) -> bool {
    one.trim_end().lines().map(str::trim_end).eq(other.trim_end().lines().map(str::trim_end))
}

/// Returns `edited`, which was made from `base`, with the changes that `changed` has made to `base`. A line that both
/// have changed is merged word by word, and of a word that both have changed, `edited` keeps its own.
pub fn merge_lines(base: &str, edited: &str, changed: &str) -> String {
    let merge_words = |lines: [&str; 3]| {
        merge(lines.map(|it| it.split(' ').collect()), |[_, edited, _]| edited.into()).join(" ")
    };
    merge([base, edited, changed].map(|it| it.lines().collect()), merge_words).join("\n") + "\n"
}

/// Merges the lines or words of a base, an edit and a change. `resolve` merges one that both have replaced.
fn merge(
    [base, edited, changed]: [Vec<&str>; 3],
    resolve: impl Fn([&str; 3]) -> String,
) -> Vec<String> {
    /// The least share of its characters that a part keeps if it counts as replaced, and not as removed.
    const SIMILARITY_MIN: f64 = 0.5;

    // Each replacement by the edit, with the original and the change's replacement.
    let mut conflicts = Vec::new();
    for old in base.iter().filter(|it| !edited.contains(it) && !changed.contains(it)) {
        let [own, other] = [&edited, &changed].map(|parts| {
            let added = parts.iter().filter(|it| !base.contains(it));
            let scored = added.map(|it| (strsim::normalized_levenshtein(old, it), *it));
            let best = scored.max_by(|one, other| one.0.total_cmp(&other.0));
            best.filter(|it| it.0 >= SIMILARITY_MIN).map(|it| it.1)
        });
        conflicts.extend(own.zip(other).map(|(own, other)| [*old, own, other]));
    }

    let mut parts = edited.clone();
    parts.retain(|it| !base.contains(it) || changed.contains(it));
    let mut next = 0;
    for part in changed.iter().filter(|it| !it.trim().is_empty()) {
        let own = conflicts.iter().find(|it| it[2] == *part).map_or(*part, |it| it[1]);
        match parts.iter().position(|it| *it == own) {
            Some(index) => next = index + 1,
            None if base.contains(part) => {}
            None => {
                parts.insert(next, part);
                next += 1;
            }
        }
    }

    let resolved = |part: &str| conflicts.iter().find(|it| it[1] == part).map(|it| resolve(*it));
    parts.into_iter().map(|part| resolved(part).unwrap_or_else(|| part.into())).collect()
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

    #[test]
    fn a_line_that_both_have_changed_stays_one_line_and_can_be_changed_back() {
        let [base, changed] = [50, 120].map(|it| format!("users people rate={it}\nservice web\n"));
        for (typo, merged) in [
            ("usres people rate=50", "usres people rate=120"),
            ("users people rate=50 x", "users people rate=120 x"),
            ("users people rat=50", "users people rat=50"),
        ] {
            let [typo, merged] = [typo, merged].map(|it| format!("{it}\nservice web\n"));
            assert_eq!(merge_lines(&base, &typo, &changed), merged);
            assert_eq!(merge_lines(&changed, &merged, &base), typo);
        }
    }
}
