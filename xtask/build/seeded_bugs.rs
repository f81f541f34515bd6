//! Finds the `seeded_bug!` statements in a source file, so that the page can fold them away.

use std::ops::Range;

use rustc_lexer::TokenKind;

/// The start of a statement.
const START: &str = "seeded_bug!(";

/// One `seeded_bug!` statement.
#[derive(Debug, PartialEq)]
pub struct SeededBug {
    /// The name of the variant in which it takes effect, such as `two-votes`.
    pub variant: String,
    /// The indices of its lines.
    pub lines: Range<usize>,
}

/// Returns the statements of a file, in order.
pub fn find(code: &str) -> Vec<SeededBug> {
    let mut bugs = Vec::new();
    let mut rest = code;
    for (index, line) in code.split_inclusive('\n').enumerate() {
        if line.trim_start().starts_with(START) {
            let statement = up_to_closing_parenthesis(rest);
            let lines = index..index + statement.lines().count();
            bugs.push(SeededBug { variant: variant_name(statement), lines });
        }
        rest = &rest[line.len()..];
    }
    bugs
}

fn up_to_closing_parenthesis(code: &str) -> &str {
    let mut depth = 0;
    let mut length = 0;
    for token in rustc_lexer::tokenize(code) {
        length += token.len;
        match token.kind {
            TokenKind::OpenParen => depth += 1,
            TokenKind::CloseParen if depth == 1 => break,
            TokenKind::CloseParen => depth -= 1,
            _ => {}
        }
    }
    &code[..length]
}

/// Spells the second argument as a script does: `two-votes` for `Flaw::TwoVotes`, and `as-printed` for `as_printed`.
fn variant_name(statement: &str) -> String {
    let argument = statement.split(',').nth(1).unwrap_or_default();
    let mut name = String::new();
    for letter in argument.trim().trim_start_matches("Flaw::").chars() {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('-');
        }
        name.push(letter.to_ascii_lowercase());
    }
    name.replace('_', "-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_ends_with_its_own_parenthesis() {
        let code = "// seeded_bug!(\n  seeded_bug!(\n cx.config(),\n Flaw::NoNoOp,\n say(\")\")\n);\nvote();\n\
            seeded_bug!(self, as_printed, return);\n";
        let bugs: Vec<_> = find(code).into_iter().map(|bug| (bug.variant, bug.lines)).collect();

        assert_eq!(bugs, [("no-no-op".into(), 1..6), ("as-printed".into(), 7..8)]);
    }
}
