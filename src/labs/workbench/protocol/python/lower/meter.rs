//! Charges for every loop iteration and call, and records the line that is running.

use ruff_python_ast::{Expr, Stmt, StmtAssign, Suite};
use ruff_text_size::Ranged;

use super::iteration::comprehension_clauses;
use super::syntax::{
    AstNode, as_identifier, expr_from_template, inspect, inspect_own_expressions,
    is_generated_name, nested_blocks, rewrite_expressions, rewrite_statements, stmts_from_template,
    take_expr, unbound_variable,
};
use crate::protocol::python::source::LineIndex;

/// Number of syntax nodes that count as one unit of work.
const AST_NODES_PER_WORK_UNIT: usize = 6;
/// A branch with at most this many syntax nodes is charged in advance, with its enclosing block. A larger branch is
/// charged only when it is taken.
const MAX_PREPAID_BRANCH_NODES: usize = 60;

/// Inserts code that records the current line number before each statement that may wait or fail.
pub fn insert_line_tracking(body: &mut Suite, lines: &LineIndex) {
    rewrite_statements(body, &mut |stmt, in_class| {
        // Only mark statements that contain the learner's own code, not those that other passes have generated.
        let mut is_marked = false;
        inspect_own_expressions(&stmt, &mut |expr| {
            let is_own =
                |id: &str| !is_generated_name(id) || id[2..].contains("__") || id == "__raised";
            is_marked |= as_identifier(expr).is_some_and(is_own) || expr.is_bin_op_expr();
        });

        let mut marked = Suite::new();
        if is_marked && !in_class && unbound_variable(&stmt).is_none() {
            let template = format!("__line[0] = {}", lines.line_number(stmt.start()));
            marked = stmts_from_template(stmt.range(), &template, &[], vec![]);
        }

        marked.push(stmt);
        marked
    });
}

/// Inserts calls of `__tick`, which charges work to the program's budget, into functions, loops and comprehensions.
pub fn insert_ticks(body: &mut Suite) {
    rewrite_expressions(body, &|expr| {
        if let Expr::Lambda(lambda) = expr {
            let tick = tick_call(node_count(&lambda.body));
            *lambda.body =
                expr_from_template(&format!("{tick} and _0"), [take_expr(&mut lambda.body)]);
        } else if !comprehension_clauses(expr).is_empty() {
            let tick = expr_from_template(&tick_call(node_count(expr)), []);
            comprehension_clauses(expr)
                .iter_mut()
                .for_each(|clause| clause.ifs.insert(0, tick.clone()));
        }
    });

    // The top level itself is not charged: it runs only once, and the length of a program is limited.
    body.iter_mut().for_each(|stmt| _ = meter_statement(stmt));
}

fn tick_call(nodes: usize) -> String {
    format!("__tick({})", 1 + nodes / AST_NODES_PER_WORK_UNIT)
}

fn node_count(expr: &Expr) -> usize {
    let mut nodes = 0;
    inspect(AstNode::Expr(expr), &mut |_| {
        nodes += 1;
        true
    });
    nodes
}

/// Inserts `__tick` calls into the blocks of a statement. Returns the number of syntax nodes that remain to be charged
/// by the enclosing block.
fn meter_statement(stmt: &mut Stmt) -> usize {
    let is_line_mark = |it: &StmtAssign| it.targets[0].is_subscript_expr();
    if stmt.as_assign_stmt().is_some_and(is_line_mark) {
        return 0;
    }

    let mut nodes = 1;
    inspect_own_expressions(stmt, &mut |_| nodes += 1);
    let origin = stmt.range();
    let header = nodes;
    let repeats = matches!(stmt, Stmt::FunctionDef(_) | Stmt::For(_) | Stmt::While(_));

    let is_class = stmt.is_class_def_stmt();
    for (index, block) in nested_blocks(stmt).into_iter().enumerate() {
        let inner: usize = block.iter_mut().map(meter_statement).sum();
        if (repeats && index == 0) || (inner > MAX_PREPAID_BRANCH_NODES && !is_class) {
            let origin = if repeats { origin } else { block[0].range() };
            block.insert(
                0,
                stmts_from_template(origin, &tick_call(header + inner), &[], vec![]).remove(0),
            );
        } else {
            nodes += inner;
        }
    }
    nodes
}
