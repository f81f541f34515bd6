//! Building and rewriting syntax trees.

use std::cell::Cell;

use ruff_python_ast::visitor::transformer::{self, Transformer};
use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{
    Arguments, AtomicNodeIndex, ExceptHandler, Expr, ExprCall, ExprContext, ExprName,
    ExprStringLiteral, Stmt, StringLiteral, StringLiteralFlags, Suite,
};
use ruff_python_parser::{parse_expression, parse_module};
use ruff_text_size::{TextRange, TextSize};

/// Supplies names for intermediate values.
#[derive(Default)]
pub struct TemporaryNames(Cell<u32>);

impl TemporaryNames {
    /// Returns a variable name that is unique in the module.
    pub fn fresh_name(&self) -> String {
        self.0.set(self.0.get() + 1);
        format!("__t{}", self.0.get())
    }
}

/// Returns whether a name belongs to the runtime or was generated. Such a name starts with two underscores, but does
/// not end with two underscores. The program's own names of this form were renamed during parsing, so they cannot
/// match.
pub fn is_generated_name(name: &str) -> bool {
    name.starts_with("__") && !name.ends_with("__")
}

/// Returns the name if `expr` is a plain identifier.
pub fn as_identifier(expr: &Expr) -> Option<&str> {
    expr.as_name_expr().map(|name| name.id.as_str())
}

/// Returns the variable that a generated statement unbinds, if it is such a statement.
pub fn unbound_variable(stmt: &Stmt) -> Option<&str> {
    let assign = stmt.as_assign_stmt()?;
    let is_unbinding = matches!(as_identifier(&assign.value), Some("__DELETED" | "__UNBOUND"));
    as_identifier(&assign.targets[0]).filter(|_| is_unbinding)
}

/// Builds a reference to a variable.
pub fn name_expr(id: &str) -> Expr {
    Expr::Name(ExprName {
        node_index: AtomicNodeIndex::default(),
        range: TextRange::default(),
        id: id.into(),
        ctx: ExprContext::Load,
    })
}

/// Builds a string literal.
pub fn string_expr(text: &str) -> Expr {
    let range = TextRange::default();
    let node_index = AtomicNodeIndex::default;
    let flags = StringLiteralFlags::empty();
    let literal = StringLiteral { range, node_index: node_index(), value: text.into(), flags };
    let value = ruff_python_ast::StringLiteralValue::single(literal);
    Expr::StringLiteral(ExprStringLiteral { node_index: node_index(), range, value })
}

/// Builds a call of a helper.
pub fn call_expr(function: &str, args: impl IntoIterator<Item = Expr>) -> Expr {
    let arguments = Arguments {
        range: TextRange::default(),
        node_index: AtomicNodeIndex::default(),
        args: args.into_iter().collect(),
        keywords: Default::default(),
    };

    let func = Box::new(name_expr(function));
    Expr::Call(ExprCall {
        node_index: AtomicNodeIndex::default(),
        range_start: TextSize::default(),
        func,
        arguments,
    })
}

/// Builds a list literal.
pub fn list_expr(items: impl IntoIterator<Item = Expr>) -> Expr {
    let mut list = expr_from_template("[]", []);
    if let Expr::List(list) = &mut list {
        list.elts.extend(items);
    }
    list
}

/// Moves an expression out of the tree.
pub fn take_expr(expr: &mut Expr) -> Expr {
    std::mem::replace(expr, name_expr("None"))
}

/// Replaces `expr` with the call `function(expr)`.
pub fn wrap_in_call(expr: &mut Expr, function: &str) {
    *expr = call_expr(function, [take_expr(expr)]);
}

/// Builds an expression from a template in which `_0`, `_1`, … stand for `parts`.
pub fn expr_from_template<const N: usize>(template: &str, parts: [Expr; N]) -> Expr {
    let mut built = parse_expression(template).expect("a template is valid").into_expr();
    Rewriter(&|expr| fill_placeholder(expr, &parts)).visit_expr(&mut built);
    built
}

fn fill_placeholder(expr: &mut Expr, parts: &[Expr]) {
    let index = as_identifier(expr).and_then(|id| id.strip_prefix('_')?.parse::<usize>().ok());
    if let Some(part) = index.and_then(|index| parts.get(index)) {
        *expr = part.clone();
    }
}

/// Builds statements from a template, and gives them the source range `origin`. In the template, `_0`, `_1`, … stand
/// for `parts`, and the statements `BLOCK0`, `BLOCK1`, … stand for `blocks`.
pub fn stmts_from_template(
    origin: TextRange,
    template: &str,
    parts: &[Expr],
    mut blocks: Vec<Suite>,
) -> Suite {
    let mut built = parse_module(template).expect("a template is valid").into_suite();
    let mut holes = Vec::new();
    rewrite_statements(&mut built, &mut |mut stmt, _| {
        match &mut stmt {
            Stmt::Assign(it) => it.range = origin,
            Stmt::Break(it) => it.range = origin,
            Stmt::Expr(it) => {
                it.range = origin;
                holes.push(
                    as_identifier(&it.value).and_then(|id| id.strip_prefix("BLOCK")?.parse().ok()),
                );
            }
            Stmt::For(it) => it.range = origin,
            Stmt::If(it) => {
                it.range = origin;
                it.elif_else_clauses.iter_mut().for_each(|clause| clause.range = origin);
            }
            Stmt::Pass(it) => it.range = origin,
            Stmt::Raise(it) => it.range = origin,
            Stmt::Try(it) => it.range = origin,
            _ => unreachable!("no template has such a statement"),
        }
        [stmt].into()
    });

    rewrite_expressions(&mut built, &|expr| fill_placeholder(expr, parts));
    let mut holes = holes.into_iter();
    rewrite_statements(&mut built, &mut |stmt, _| {
        let hole: Option<usize> = if stmt.is_expr_stmt() { holes.next().flatten() } else { None };
        hole.map_or_else(|| [stmt].into(), |index| std::mem::take(&mut blocks[index]))
    });
    built
}

/// Builds an `if` statement with one branch for each test and body. If the last test is `None`, its body becomes the
/// `else` branch.
pub fn if_chain(cases: Vec<(TextRange, Option<Expr>, Suite)>) -> Suite {
    let mut cases = cases.into_iter();
    let Some((origin, test, body)) = cases.next() else { return Suite::new() };
    let Some(test) = test else { return body };

    let mut built = stmts_from_template(origin, "if _0: BLOCK0", &[test], vec![body]);
    if let Stmt::If(first) = &mut built[0] {
        first.elif_else_clauses.extend(cases.map(|(range, test, body)| {
            ruff_python_ast::ElifElseClause { range, node_index: Default::default(), test, body }
        }));
    }
    built
}

/// Returns the blocks directly inside a statement.
pub fn nested_blocks(stmt: &mut Stmt) -> Vec<&mut Suite> {
    match stmt {
        Stmt::FunctionDef(it) => vec![&mut it.body],
        Stmt::ClassDef(it) => vec![&mut it.body],
        Stmt::With(it) => vec![&mut it.body],
        Stmt::For(it) => vec![&mut it.body, &mut it.orelse],
        Stmt::While(it) => vec![&mut it.body, &mut it.orelse],
        Stmt::Match(it) => it.cases.iter_mut().map(|case| &mut case.body).collect(),
        Stmt::If(it) => {
            let clauses = it.elif_else_clauses.iter_mut().map(|clause| &mut clause.body);
            [&mut it.body].into_iter().chain(clauses).collect()
        }
        Stmt::Try(it) => {
            let handlers =
                it.handlers.iter_mut().map(|ExceptHandler::ExceptHandler(it)| &mut it.body);
            let rest = [&mut it.orelse, &mut it.finalbody];
            [&mut it.body].into_iter().chain(handlers).chain(rest).collect()
        }
        _ => Vec::new(),
    }
}

/// Replaces every statement with the result of `rewrite`, innermost first. The second argument of `rewrite` is true if
/// the statement is directly in a class body.
pub fn rewrite_statements(body: &mut Suite, rewrite: &mut dyn FnMut(Stmt, bool) -> Suite) {
    rewrite_block(body, false, rewrite);
}

fn rewrite_block(body: &mut Suite, in_class: bool, rewrite: &mut dyn FnMut(Stmt, bool) -> Suite) {
    for mut stmt in std::mem::take(body) {
        let is_class = stmt.is_class_def_stmt();
        for block in nested_blocks(&mut stmt) {
            rewrite_block(block, is_class, rewrite);
        }
        body.extend(rewrite(stmt, in_class));
    }
}

/// Changes every expression outside type hints, innermost first.
pub fn rewrite_expressions(body: &mut [Stmt], rewrite: &dyn Fn(&mut Expr)) {
    Rewriter(rewrite).visit_body(body);
}

struct Rewriter<'a>(&'a dyn Fn(&mut Expr));

impl Transformer for Rewriter<'_> {
    fn visit_annotation(&self, _: &mut Expr) {}

    fn visit_expr(&self, expr: &mut Expr) {
        transformer::walk_expr(self, expr);
        self.0(expr);
    }
}

/// A statement or an expression.
#[derive(Clone, Copy)]
pub enum AstNode<'a> {
    Stmt(&'a Stmt),
    Expr(&'a Expr),
}

/// Visits `node` and all its descendants, outermost first, but skips type hints. `visit` returns whether to descend.
pub fn inspect<'a>(node: AstNode<'a>, visit: &mut dyn FnMut(AstNode<'a>) -> bool) {
    match node {
        AstNode::Stmt(stmt) => Inspector(visit).visit_stmt(stmt),
        AstNode::Expr(expr) => Inspector(visit).visit_expr(expr),
    }
}

/// Visits every node of a block.
pub fn inspect_all<'a>(body: &'a [Stmt], visit: &mut dyn FnMut(AstNode<'a>)) {
    for stmt in body {
        inspect(AstNode::Stmt(stmt), &mut |node| {
            visit(node);
            true
        });
    }
}

/// Visits the expressions of a statement, but not those of the statements inside it.
pub fn inspect_own_expressions<'a>(stmt: &'a Stmt, visit: &mut dyn FnMut(&'a Expr)) {
    inspect(AstNode::Stmt(stmt), &mut |node| match node {
        AstNode::Stmt(inner) => std::ptr::eq(inner, stmt),
        AstNode::Expr(expr) => {
            visit(expr);
            true
        }
    });
}

/// Returns whether `test` is true for `expr` or for any of its subexpressions.
pub fn any_subexpression(expr: &Expr, test: fn(&Expr) -> bool) -> bool {
    let mut is_found = false;
    inspect(AstNode::Expr(expr), &mut |node| {
        is_found |= matches!(node, AstNode::Expr(expr) if test(expr));
        !is_found
    });
    is_found
}

struct Inspector<'a, 'b>(&'b mut dyn FnMut(AstNode<'a>) -> bool);

impl<'a> Visitor<'a> for Inspector<'a, '_> {
    fn visit_annotation(&mut self, _: &'a Expr) {}

    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        if self.0(AstNode::Stmt(stmt)) {
            visitor::walk_stmt(self, stmt);
        }
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        if self.0(AstNode::Expr(expr)) {
            visitor::walk_expr(self, expr);
        }
    }
}
