//! What is done to a learner's text before it runs: it gets its world, and its loops are counted.

use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{
    Alias, Comprehension, Expr, Operator, Stmt, StmtImport, StmtImportFrom, StmtReturn, StmtWhile,
};
use ruff_python_parser::parse_module;
use ruff_text_size::{Ranged, TextRange, TextSize};

use super::math;

/// What stands before the text: the clock, the luck and the network, as Python sees them.
const WORLD: &str = include_str!("world.py");
/// What stands after it: the program starts, and then serves messages for ever.
const MAIN: &str = include_str!("main.py");

/// The modules that are part of the world, and need no import.
const MODULES: [&str; 3] = ["time", "random", "signal"];

/// What this module gives has no end, and a built-in function would follow it for ever.
const ENDLESS: &str = "itertools";

/// The whole program: the learner's text in its world.
pub fn program(text: &str) -> String {
    [WORLD, &marked(text), MAIN].concat()
}

/// A line of the program as a line of the learner's text, if it is one.
pub fn own_line(line: u32, text: &str) -> Option<usize> {
    let own = usize::try_from(line).ok()?.checked_sub(WORLD.lines().count())?;
    (1..=text.lines().count()).contains(&own).then_some(own)
}

/// The text with the same lines, and these changes:
///
/// * Each loop says where it is, so that one that never waits can be found.
/// * Ranges, and whatever makes a text or a list longer, are checked for their length.
/// * Powers and the functions of [`math`] give the same result on every computer.
/// * The world's own modules are not imported.
///
/// A text that cannot be read is left as it is: the interpreter says what is wrong with it.
fn marked(text: &str) -> String {
    let mut marked = text.to_string();
    if let Ok(module) = parse_module(text) {
        let mut changes = Changes { text, math: "math", changes: Vec::new() };
        changes.visit_body(&module.syntax().body);
        changes.changes.sort_by_key(|(range, _)| range.start());
        for (range, new) in changes.changes.into_iter().rev() {
            marked.replace_range(std::ops::Range::<usize>::from(range), &new);
        }
    }
    // A text that ends within a comment or without a line break does not reach into what follows.
    marked.push('\n');
    marked
}

/// What is to be put in the place of what. Changes at one place stand in the order of the new text.
struct Changes<'a> {
    text: &'a str,
    /// The name under which `math` was imported.
    math: &'a str,
    changes: Vec<(TextRange, String)>,
}

impl<'a> Changes<'a> {
    fn insert(&mut self, at: TextSize, new: &str) {
        self.changes.push((TextRange::empty(at), new.to_string()));
    }

    /// Puts `open` before an expression, and `)` behind it.
    fn wrap(&mut self, open: &str, expr: &'a Expr, inside: impl FnOnce(&mut Self, &'a Expr)) {
        // As in `return"a" + b`, a keyword may touch the expression.
        if self.text[..expr.start().to_usize()].ends_with(char::is_alphanumeric) {
            self.insert(expr.start(), " ");
        }
        self.insert(expr.start(), open);
        inside(self, expr);
        self.insert(expr.end(), ")");
    }

    /// Calls a function of the world with the line of an expression, before that is evaluated.
    fn mark(&mut self, function: &str, expr: &'a Expr) {
        let line = self.text[..expr.start().to_usize()].matches('\n').count() + 1;
        self.wrap(&format!("{function}({line}) and ("), expr, Self::visit_expr);
    }

    /// Replaces an import by one statement for each name, on as many lines as it had.
    fn import(&mut self, stmt: &Stmt, from: Option<&str>, names: &'a [Alias]) {
        let statements = names.iter().map(|alias| {
            let (name, own) =
                (alias.name.as_str(), alias.asname.as_ref().unwrap_or(&alias.name).as_str());
            let written = &self.text[alias.range()];
            match from {
                _ if from.unwrap_or(name) == ENDLESS => {
                    format!("raise ImportError('there is no {ENDLESS} here')")
                }
                None if MODULES.contains(&name) => format!("{own} = _{name}"),
                None => format!("import {written}"),
                Some(module) if MODULES.contains(&module) => format!("{own} = _{module}.{name}"),
                Some("math") if math::has(name) => format!("{own} = _exact('{name}')"),
                Some(module) => format!("from {module} import {written}"),
            }
        });
        let breaks = "\n".repeat(self.text[stmt.range()].matches('\n').count());
        self.changes.push((stmt.range(), statements.collect::<Vec<_>>().join("; ") + &breaks));
        let math = names.iter().find(|alias| alias.name.as_str() == "math");
        self.math =
            math.and_then(|alias| alias.asname.as_ref()).map_or(self.math, |name| name.as_str());
    }
}

impl<'a> Visitor<'a> for Changes<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::While(StmtWhile { test, body, orelse, .. }) => {
                self.mark("_turn", test);
                self.visit_body(body);
                self.visit_body(orelse);
            }
            Stmt::For(it) => {
                self.mark("_at", &it.iter);
                self.visit_body(&it.body);
                self.visit_body(&it.orelse);
            }
            // A recursion that branches: `return f(n - 1) + f(n - 2)`.
            Stmt::Return(StmtReturn { value: Some(value), .. })
                if value.is_bin_op_expr() || value.is_if_expr() =>
            {
                self.mark("_at", value)
            }
            Stmt::Import(StmtImport { names, .. }) => self.import(stmt, None, names),
            Stmt::ImportFrom(StmtImportFrom { module: Some(module), names, .. }) => {
                self.import(stmt, Some(module.as_str()), names);
            }
            Stmt::AugAssign(assign) if assign.op == Operator::Pow => {
                let target = &self.text[assign.target.range()];
                let between = TextRange::new(assign.target.end(), assign.value.start());
                self.changes.push((
                    between,
                    self.text[between].replace("**=", &format!("= _power({target},")),
                ));
                self.visit_expr(&assign.value);
                self.insert(stmt.end(), ")");
            }
            Stmt::AugAssign(assign) if assign.op == Operator::Add && may_be_long(&assign.value) => {
                self.wrap("_small(", &assign.value, Self::visit_expr);
            }
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_comprehension(&mut self, it: &'a Comprehension) {
        self.mark("_at", &it.iter);
        it.ifs.iter().for_each(|test| self.visit_expr(test));
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        let is_name =
            |expr: &Expr, known: &str| matches!(expr, Expr::Name(name) if name.id == known);
        match expr {
            Expr::Call(call) if is_name(&call.func, "range") => {
                self.wrap("_short(", expr, walk_expr)
            }
            Expr::Call(call) if is_name(&call.func, "pow") => {
                self.changes.push((call.func.range(), "_power".into()));
                self.visit_arguments(&call.arguments);
            }
            Expr::Call(call) => match (
                call.func.as_attribute_expr().map(|it| it.attr.as_str()),
                &call.arguments.args[..],
            ) {
                (Some("join" | "replace"), _) => self.wrap("_small(", expr, walk_expr),
                (Some("extend"), [more]) if may_be_long(more) => {
                    self.wrap("_small(", more, Self::visit_expr)
                }
                _ => walk_expr(self, expr),
            },
            Expr::Attribute(it) if is_name(&it.value, self.math) && math::has(it.attr.as_str()) => {
                self.changes.push((expr.range(), format!("_exact('{}')", it.attr.as_str())));
            }
            Expr::BinOp(power) if power.op == Operator::Pow => {
                self.wrap("_power(", expr, |changes, _| {
                    changes.visit_expr(&power.left);
                    let between = TextRange::new(power.left.end(), power.right.start());
                    changes.changes.push((between, changes.text[between].replace("**", ",")));
                    changes.visit_expr(&power.right);
                })
            }
            Expr::BinOp(it)
                if it.op == Operator::Mult
                    || it.op == Operator::Add && !it.right.is_number_literal_expr() =>
            {
                self.wrap("_small(", expr, walk_expr);
            }
            Expr::FString(_) => self.wrap("_small(", expr, walk_expr),
            Expr::Starred(spread) if spread.ctx.is_load() => {
                self.wrap("_small(", &spread.value, Self::visit_expr)
            }
            _ => walk_expr(self, expr),
        }
    }
}

/// False for what is written out in the text, or checked where it is made.
fn may_be_long(expr: &Expr) -> bool {
    !matches!(expr, Expr::NumberLiteral(_) | Expr::Tuple(_) | Expr::Generator(_) | Expr::Starred(_))
}
