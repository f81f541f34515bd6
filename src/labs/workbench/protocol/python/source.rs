//! Parses a learner's source. Its depth is limited, so that the recursive passes that follow cannot overflow the stack.

use ruff_python_ast::token::TokenKind;
use ruff_python_ast::{Stmt, Suite};
use ruff_python_parser::{Mode, lexer, parse_module};
use ruff_text_size::{Ranged, TextSize};

use super::Failure;
use super::lower::syntax::{AstNode, inspect_all};

/// Maximum number of operators on any path from the root of an expression's syntax tree to a leaf.
const OPERATOR_CHAIN_MAX: usize = 400;

/// Maximum depth of nested blocks, as in CPython.
const NESTED_BLOCKS_MAX: usize = 100;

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
    check_depth(text)?;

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

/// The operators inside an open bracket, or in a statement outside all brackets.
#[derive(Default)]
struct Level {
    /// Number of operators since the last comma.
    current: usize,
    /// Maximum number of operators between any two earlier commas.
    longest: usize,
    /// Whether a `for` awaits its `in`. A comma between them ends no expression.
    is_in_target: bool,
}

/// Fails at the first line whose syntax tree may be too deep. The parser does not limit what only becomes deep when
/// it is lowered: chains of operators, clauses of a generator, and items of a `with`.
fn check_depth(text: &str) -> Result<(), Failure> {
    let mut lexer = lexer::lex(text, Mode::Module);
    let mut levels = vec![Level::default()];
    let mut line = 1;

    // How many blocks each open indentation and the latest statement open. Each item of a `with` opens one.
    let mut indentations = Vec::new();
    let mut opened_blocks = 1;
    let mut is_with = false;

    loop {
        let token = lexer.next_token();
        let depth = levels.len() - 1;
        let level = &mut levels[depth];
        match token {
            TokenKind::EndOfFile => return Ok(()),
            TokenKind::Newline => {
                levels = vec![Level::default()];
                line += 1;
                is_with = false;
            }
            TokenKind::NonLogicalNewline => line += 1,
            TokenKind::Indent => indentations.push(std::mem::replace(&mut opened_blocks, 1)),
            TokenKind::Dedent => _ = indentations.pop(),
            TokenKind::With => (is_with, opened_blocks) = (true, 1),
            TokenKind::Lpar | TokenKind::Lsqb | TokenKind::Lbrace => {
                levels.push(Level { current: 1, ..Level::default() })
            }
            TokenKind::Rpar | TokenKind::Rsqb | TokenKind::Rbrace if depth > 0 => {
                let closed = levels.remove(depth);
                levels[depth - 1].current += closed.current.max(closed.longest).max(1);
            }
            TokenKind::Comma if level.is_in_target => {}
            TokenKind::Comma | TokenKind::Semi => {
                level.longest = level.longest.max(std::mem::take(&mut level.current));
                opened_blocks += usize::from(is_with && depth <= 1);
            }
            _ if token.is_operator() || token.is_keyword() => {
                level.current += 1;
                if matches!(token, TokenKind::For | TokenKind::In) {
                    level.is_in_target = token == TokenKind::For;
                }
            }
            _ => {}
        }

        let error = |problem| Err(Failure::at(line, format!("SyntaxError: {problem}")));
        if indentations.iter().sum::<usize>() + opened_blocks > NESTED_BLOCKS_MAX {
            return error("too many nested blocks; move some of them into a function");
        }
        if levels.len() > OPERATOR_CHAIN_MAX
            || levels.iter().map(|level| level.current).sum::<usize>() > OPERATOR_CHAIN_MAX
        {
            return error("this expression is too long; split it into several statements");
        }
    }
}
