//! Selects the part to emphasize in a sentence that a lab wrote itself, without a `headlines.txt` that marks it.

use std::ops::Range;

/// Returns the byte range of a sentence's key clause. This is the clause after ", and" if the sentence has such a
/// clause, and otherwise the first clause.
pub fn key_phrase(sentence: &str) -> Range<usize> {
    let first = sentence.split(". ").next().unwrap_or_default();
    let start = first.find(", and ").map_or(0, |at| at + ", and ".len());
    let clause = &first[start..];

    // A comma between two names, as in "n1, n2 and n3", does not end the clause.
    let is_list = |at: usize| {
        clause[..at].ends_with(|c: char| c.is_ascii_digit()) && clause[at..].starts_with(',')
    };
    let ends = [": ", "; ", ", ", " (", " to replace "]
        .into_iter()
        .flat_map(|end| clause.match_indices(end));
    let end = ends.map(|(at, _)| at).filter(|at| !is_list(*at)).min();
    start..start + end.unwrap_or_else(|| clause.trim_end_matches(['.', '!', '?']).len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_key_clause_is_highlighted() {
        for (sentence, phrase) in [
            (
                "The leader is down, and n2 needs one more vote to replace it.",
                "n2 needs one more vote",
            ),
            ("The breaker is open: nobody waits for the service.", "The breaker is open"),
            ("n4 is the leader (term 1).", "n4 is the leader"),
            ("n1, n2 and n3 have crashed.", "n1, n2 and n3 have crashed"),
            (
                "The leader n4 has crashed. Nobody has noticed, and time passes.",
                "The leader n4 has crashed",
            ),
            ("It takes 1.5 s.", "It takes 1.5 s"),
            ("", ""),
        ] {
            assert_eq!(&sentence[key_phrase(sentence)], phrase);
        }
    }
}
