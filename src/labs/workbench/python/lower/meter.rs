//! Charges for every loop iteration and call, and records the line that is running.

use ruff_python_ast::{Expr, Stmt, StmtAssign, Suite};
use ruff_text_size::Ranged;

use super::super::source::LineIndex;
use super::iteration::clauses_of;
use super::syntax::{
    Node, blocks_of, expression, identifier, inspect, inspect_header, is_generated,
    rewrite_expressions, rewrite_statements, statements, take,
};

/// Number of syntax nodes that count as one unit of work.
const NODES_PER_UNIT: usize = 6;
/// A branch with more nodes than this is charged only when it is taken.
const BRANCH_NODES_MAX: usize = 60;

/// Stores the line number before each statement that may wait or fail.
pub fn mark_lines(body: &mut Suite, lines: &LineIndex) {
    rewrite_statements(body, &mut |stmt, in_class| {
        // The statements that the other passes have added do not count.
        let mut is_marked = false;
        inspect_header(&stmt, &mut |expr| {
            let is_own = |id: &str| !is_generated(id) || id[2..].contains("__") || id == "__raised";
            is_marked |= identifier(expr).is_some_and(is_own) || expr.is_bin_op_expr();
        });
        let mut marked = Suite::new();
        if is_marked && !in_class {
            let template = format!("__line[0] = {}", lines.line_number(stmt.start()));
            marked = statements(stmt.range(), &template, &[], vec![]);
        }
        marked.push(stmt);
        marked
    });
}

/// Inserts the calls of `__tick`.
pub fn insert_ticks(body: &mut Suite) {
    rewrite_expressions(body, &|expr| {
        if let Expr::Lambda(lambda) = expr {
            let tick = tick_call(node_count(&lambda.body));
            *lambda.body = expression(&format!("{tick} and _0"), [take(&mut lambda.body)]);
        } else if !clauses_of(expr).is_empty() {
            let tick = expression(&tick_call(node_count(expr)), []);
            clauses_of(expr).iter_mut().for_each(|clause| clause.ifs.insert(0, tick.clone()));
        }
    });
    // The top level runs once, and the length of a program is limited.
    body.iter_mut().for_each(|stmt| _ = meter_statement(stmt));
}

fn tick_call(nodes: usize) -> String {
    format!("__tick({})", 1 + nodes / NODES_PER_UNIT)
}

fn node_count(expr: &Expr) -> usize {
    let mut nodes = 0;
    inspect(Node::Expr(expr), &mut |_| {
        nodes += 1;
        true
    });
    nodes
}

/// Meters the blocks of a statement, and returns the number of nodes that the enclosing block is charged for.
fn meter_statement(stmt: &mut Stmt) -> usize {
    let is_line_mark = |it: &StmtAssign| it.targets[0].is_subscript_expr();
    if stmt.as_assign_stmt().is_some_and(is_line_mark) {
        return 0;
    }
    let mut nodes = 1;
    inspect_header(stmt, &mut |_| nodes += 1);
    let (origin, header) = (stmt.range(), nodes);
    let repeats = matches!(stmt, Stmt::FunctionDef(_) | Stmt::For(_) | Stmt::While(_));
    let is_class = stmt.is_class_def_stmt();
    for (index, block) in blocks_of(stmt).into_iter().enumerate() {
        let inner: usize = block.iter_mut().map(meter_statement).sum();
        if (repeats && index == 0) || (inner > BRANCH_NODES_MAX && !is_class) {
            let origin = if repeats { origin } else { block[0].range() };
            block.insert(0, statements(origin, &tick_call(header + inner), &[], vec![]).remove(0));
        } else {
            nodes += inner;
        }
    }
    nodes
}
