//! Recognizes a copy of a Python program, whatever its comments, texts, layout, names and added statements.

use std::collections::{BTreeMap, BTreeSet};

/// Minimum number of lines of code that a solution must add to the starting program before a match is evidence of
/// copying. A learner may well arrive at exactly the same smaller correction.
const NEW_LINES_MIN: usize = 8;

/// Returns whether `program` can only be a copy of `solution`: it has all of its statements, in their order. Both began
/// as `start`.
pub(super) fn is_copy(program: &str, solution: &str, start: &str) -> bool {
    let given: BTreeSet<_> = code_lines(start).into_iter().collect();
    let solution = code_lines(solution);
    let new_lines = solution.iter().filter(|line| !given.contains(*line)).count();

    let mut own_lines = code_lines(program).into_iter().map(|line| numbered(&line));
    let mut solution_lines = solution.iter().map(|line| numbered(line));
    new_lines >= NEW_LINES_MIN && solution_lines.all(|line| own_lines.any(|own| own == line))
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Token<Name> {
    Name(Name),
    /// A string literal, with any content.
    Text,
    /// A digit, an operator or a bracket.
    Symbol(char),
}

/// Returns the tokens of each logical line that has more than a comment, a docstring or `pass`.
fn code_lines(program: &str) -> Vec<Vec<Token<&str>>> {
    let mut lines = vec![Vec::new()];
    let mut open_brackets = 0_usize;
    let mut rest = program;
    while let Some(first) = rest.chars().next() {
        let length_until = |is_end: fn(char) -> bool| rest.find(is_end).unwrap_or(rest.len());
        let (length, token) = match first {
            '#' => (length_until(|c| c == '\n'), None),
            '"' | '\'' => (literal_length(rest), Some(Token::Text)),
            _ if first.is_alphabetic() || first == '_' => {
                let length = length_until(|c| !c.is_alphanumeric() && c != '_');
                (length, Some(Token::Name(&rest[..length])))
            }
            '\\' => (1 + rest[1..].find('\n').map_or(0, |it| it + 1), None),
            _ if first.is_whitespace() || first == ';' => (first.len_utf8(), None),
            _ => (first.len_utf8(), Some(Token::Symbol(first))),
        };

        match first {
            '(' | '[' | '{' => open_brackets += 1,
            ')' | ']' | '}' => open_brackets = open_brackets.saturating_sub(1),
            '\n' | ';' if open_brackets == 0 => lines.push(Vec::new()),
            _ => {}
        }
        lines.last_mut().expect("there is a first line").extend(token);
        rest = &rest[length..];
    }

    lines.retain(|line| !matches!(line[..], [] | [Token::Text | Token::Name("pass")]));
    lines
}

/// Returns the length in bytes of the string literal with which `text` begins.
fn literal_length(text: &str) -> usize {
    let quote = ["\"\"\"", "'''"].into_iter().find(|it| text.starts_with(it)).unwrap_or(&text[..1]);
    let bytes = text.as_bytes();

    let mut at = quote.len();
    while at < bytes.len() && !bytes[at..].starts_with(quote.as_bytes()) {
        at += if bytes[at] == b'\\' { 2 } else { 1 };
    }
    bytes.len().min(at + quote.len())
}

/// Numbers the names of a line in the order of their first use.
fn numbered(line: &[Token<&str>]) -> Vec<Token<usize>> {
    let mut numbers = BTreeMap::new();
    let number = |token: &Token<_>| match *token {
        Token::Name(name) => {
            let next = numbers.len();
            Token::Name(*numbers.entry(name).or_insert(next))
        }
        Token::Text => Token::Text,
        Token::Symbol(symbol) => Token::Symbol(symbol),
    };
    line.iter().map(number).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: &str = "def start():\n    send(1, 'hello')\n";

    fn solution(new_lines: usize) -> String {
        let added = (0..new_lines).map(|it| format!("    save(votes + {it}, \"#\\\"é\")\n"));
        START.to_string() + &added.collect::<String>()
    }

    #[test]
    fn comments_texts_layout_names_and_padding_do_not_disguise_a_solution() {
        let solution = solution(NEW_LINES_MIN);
        for copy in [
            format!("# Ben's own\n{solution}\n\npass"),
            solution.replace(":\n", ":  # it's mine\n    \"\"\"A \"docstring\".\n    \"\"\"\n"),
            solution.replace("votes", "ballots").replace("'hello'", "\"hi\""),
            solution.replace(", ", ",\r\n\t"),
            format!("{solution}x = 0\n"),
            solution.replace(")\n", "); x = 0\n    log(x)\n").replace(" + ", " \\\n + "),
        ] {
            assert!(is_copy(&copy, &solution, START), "{copy}");
        }

        assert!(!is_copy(&solution.replace("+ 3", "- 3"), &solution, START));
        assert!(!is_copy("x = 'unfinished \\", &solution, START));
    }

    #[test]
    fn the_same_small_correction_is_no_copy() {
        let solution = solution(NEW_LINES_MIN - 1);
        assert!(!is_copy(&solution, &solution, START));
    }
}
