//! Parses a learner's source. Expression depth is limited, so that the recursive passes that follow cannot overflow the
//! stack.

use ruff_python_ast::token::TokenKind;
use ruff_python_ast::{Stmt, Suite};
use ruff_python_parser::{Mode, lexer, parse_module};
use ruff_text_size::{Ranged, TextSize};

use super::Failure;
use super::lower::syntax::{AstNode, inspect_all};

/// Maximum number of operators on any path from the root of an expression's syntax tree to a leaf.
const OPERATOR_CHAIN_MAX: usize = 400;

/// The offsets at which the lines of a text begin.
pub struct LineIndex(Vec<usize>);

impl LineIndex {
    /// Finds the lines of a text.
    pub fn new(text: &str) -> LineIndex {
        LineIndex([0].into_iter().chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect())
    }

    /// Returns the number of the line that contains `offset`. Lines are numbered from 1.
    pub fn line_number(&self, offset: TextSize) -> usize {
        self.0.partition_point(|start| *start <= offset.to_usize())
    }
}

/// Parses a program. Names that start with two underscores are mangled as Python does for private names, so that they
/// cannot collide with the runtime's names.
pub fn parse(text: &str) -> Result<(Suite, LineIndex), Failure> {
    if let Some(line) = find_overlong_expression(text) {
        let message = "SyntaxError: this expression is too long; split it into several statements";
        return Err(Failure::at(line, message.into()));
    }

    let read = |text: &str| {
        parse_module(text).map_err(|error| {
            let line = LineIndex::new(text).line_number(error.location.start());
            let last = text.trim_end().lines().count().max(1);
            Failure::at(line.min(last), format!("SyntaxError: {}", error.error))
        })
    };

    let parsed = read(text)?;
    let mut classes = Vec::new();
    inspect_all(parsed.suite(), &mut |node| {
        if let AstNode::Stmt(Stmt::ClassDef(class)) = node {
            classes.push(class);
        }
    });

    let mut renamed = String::new();
    let mut copied = 0;
    for token in parsed.tokens().iter().filter(|token| token.kind() == TokenKind::Name) {
        let name = &text[token.range()];
        // Python normalizes some non-ASCII characters to an underscore.
        let is_private =
            |rest: &str| rest.starts_with(|next: char| next == '_' || !next.is_ascii());
        if name.strip_prefix('_').is_some_and(is_private) && !name.ends_with("__") {
            let class =
                classes.iter().rfind(|it| it.name.end() < token.start() && token.end() <= it.end());
            let owner = class.map_or("module", |class| class.name.trim_start_matches('_'));
            renamed += &text[copied..token.start().to_usize()];
            renamed += &format!("_{}", if owner.is_empty() { "class" } else { owner });
            copied = token.start().to_usize();
        }
    }

    if renamed.is_empty() {
        return Ok((parsed.into_suite(), LineIndex::new(text)));
    }

    renamed += &text[copied..];
    Ok((read(&renamed)?.into_suite(), LineIndex::new(&renamed)))
}

/// Returns the line of the first expression whose syntax tree may be too deep. The parser only limits the nesting of
/// brackets, not chains of operators.
fn find_overlong_expression(text: &str) -> Option<usize> {
    let mut lexer = lexer::lex(text, Mode::Module);
    // For each open bracket: the number of operators since the last comma, and the maximum number between any two
    // earlier commas.
    let mut levels = vec![(0, 0)];
    let mut line = 1;

    loop {
        let token = lexer.next_token();
        let depth = levels.len() - 1;
        match token {
            TokenKind::EndOfFile => return None,
            TokenKind::Newline => {
                levels = vec![(0, 0)];
                line += 1;
            }
            TokenKind::NonLogicalNewline => line += 1,
            TokenKind::Lpar | TokenKind::Lsqb | TokenKind::Lbrace => levels.push((1, 0)),
            TokenKind::Rpar | TokenKind::Rsqb | TokenKind::Rbrace if depth > 0 => {
                let (last, most) = levels.remove(depth);
                levels[depth - 1].0 += last.max(most).max(1);
            }
            TokenKind::Comma | TokenKind::Semi => {
                levels[depth] = (0, levels[depth].0.max(levels[depth].1));
            }
            _ if token.is_operator() || token.is_keyword() => levels[depth].0 += 1,
            _ => {}
        }

        if levels.len() > OPERATOR_CHAIN_MAX
            || levels.iter().map(|level| level.0).sum::<usize>() > OPERATOR_CHAIN_MAX
        {
            return Some(line);
        }
    }
}
