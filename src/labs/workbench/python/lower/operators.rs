//! Replaces operators, subscripts and truth tests by calls of helpers.

use ruff_python_ast::{CmpOp, Expr, ExprCompare, Keyword, Operator, Stmt, Suite, UnaryOp};

use super::facts::ProgramFacts;
use super::iteration::clauses_of;
use super::syntax::{
    Temporaries, call, expression, name, rewrite_expressions, rewrite_statements, string, take,
    wrap,
};

pub fn lower(body: &mut Suite, facts: &ProgramFacts, temporaries: &Temporaries) {
    if !facts.is_plain {
        lower_truth(body);
    }
    rewrite_expressions(body, &|expr| match expr {
        Expr::BinOp(it) => {
            let helper = format!("__{}", helper_name(it.op));
            *expr = call(&helper, [take(&mut it.left), take(&mut it.right)]);
        }
        Expr::UnaryOp(it) if it.op != UnaryOp::Not && !it.operand.is_number_literal_expr() => {
            let helper = match it.op {
                UnaryOp::USub => "neg",
                UnaryOp::UAdd => "pos",
                _ => "invert",
            };
            *expr = call("__unary", [string(helper), take(&mut it.operand)]);
        }
        Expr::Compare(it) => *expr = lower_comparison(it, facts, temporaries),
        Expr::Subscript(it)
            if it.ctx.is_load() && !(facts.is_plain && it.slice.is_string_literal_expr()) =>
        {
            *expr = call("__getitem", [take(&mut it.value), lower_slices(take(&mut it.slice))]);
        }
        Expr::Name(it) if it.ctx.is_load() && facts.deleted_variables.contains(it.id.as_str()) => {
            let variable = string(&it.id);
            *expr = call("__defined", [take(expr), variable]);
        }
        _ => meter_collection_literal(expr),
    });
}

/// Returns the name of an operator's special method, without the underscores.
pub fn helper_name(operator: Operator) -> &'static str {
    operator.dunder().trim_matches('_')
}

/// Returns a subscript as an expression that can be an argument.
pub fn lower_slices(mut key: Expr) -> Expr {
    match &mut key {
        Expr::Slice(it) => {
            let bounds = [&mut it.lower, &mut it.upper, &mut it.step];
            call(
                "__native_slice",
                bounds.map(|it| it.take().map_or_else(|| name("None"), |it| *it)),
            )
        }
        Expr::Tuple(it) => {
            it.elts.iter_mut().for_each(|part| *part = lower_slices(take(part)));
            key
        }
        _ => key,
    }
}

/// Charges for hashing keys and for unpacking with `*` and `**`.
fn meter_collection_literal(expr: &mut Expr) {
    let weigh = |key: &mut Expr| match key {
        Expr::Starred(it) => wrap(&mut it.value, "__weighed"),
        _ if key.is_literal_expr() => {}
        _ => wrap(key, "__weighed"),
    };
    let has_star = |items: &[Expr]| items.iter().any(Expr::is_starred_expr);
    match expr {
        Expr::Starred(it) if it.ctx.is_load() => wrap(&mut it.value, "__items"),
        Expr::List(it) if it.ctx.is_load() && has_star(&it.elts) => wrap(expr, "__made"),
        Expr::Tuple(it) if it.ctx.is_load() && has_star(&it.elts) => wrap(expr, "__made"),
        Expr::Set(it) => it.elts.iter_mut().for_each(weigh),
        Expr::SetComp(it) => weigh(&mut it.elt),
        Expr::DictComp(it) => it.key.iter_mut().for_each(|key| weigh(key)),
        Expr::Dict(it) => {
            for item in &mut it.items {
                match &mut item.key {
                    Some(key) => weigh(key),
                    None => wrap(&mut item.value, "__made"),
                }
            }
        }
        Expr::Call(it) => {
            // The interpreter takes only one `**` in a call.
            let is_unpacked = |keyword: &Keyword| keyword.arg.is_none();
            let (unpacked, named): (Vec<_>, Vec<_>) =
                std::mem::take(&mut it.arguments.keywords).into_iter().partition(is_unpacked);
            let merged = unpacked.into_iter().reduce(|mut first, second| {
                first.value = call("__or", [take(&mut first.value), second.value]);
                first
            });
            it.arguments.keywords.extend(named);
            if let Some(mut merged) = merged {
                wrap(&mut merged.value, "__made");
                it.arguments.keywords.push(merged);
            }
        }
        _ => {}
    }
}

fn lower_comparison(
    chain: &mut ExprCompare,
    facts: &ProgramFacts,
    temporaries: &Temporaries,
) -> Expr {
    let mut left = take(&mut chain.left);
    let mut tests = Vec::new();
    for (index, (operator, right)) in chain.ops.iter().zip(&mut chain.comparators).enumerate() {
        let (mut right, is_last) = (take(right), index + 1 == chain.ops.len());
        let mut next = name("None");
        if !is_last && (right.is_name_expr() || right.is_literal_expr()) {
            next = right.clone();
        } else if !is_last {
            let variable = temporaries.next();
            right = expression(&format!("({variable} := _0)"), [right]);
            next = name(&variable);
        }
        let has_literal = left.is_literal_expr() || right.is_literal_expr();
        let operands = [std::mem::replace(&mut left, next), right];
        tests.push(match operator {
            CmpOp::Is => expression("_0 is _1", operands),
            CmpOp::IsNot => expression("_0 is not _1", operands),
            CmpOp::Eq if has_literal => expression("_0 == _1", operands),
            CmpOp::NotEq if has_literal && facts.is_plain => expression("_0 != _1", operands),
            CmpOp::Eq => call("__eq", operands),
            CmpOp::NotEq => call("__ne", operands),
            CmpOp::Lt => call("__lt", operands),
            CmpOp::LtE => call("__le", operands),
            CmpOp::Gt => call("__gt", operands),
            CmpOp::GtE => call("__ge", operands),
            CmpOp::In => call("__in", operands),
            CmpOp::NotIn => call("__not_in", operands),
        });
    }
    let all = tests.into_iter().reduce(|first, second| expression("_0 and _1", [first, second]));
    all.expect("a comparison has an operator")
}

/// Lets every truth test call `__bool__` or `__len__`.
fn lower_truth(body: &mut Suite) {
    let is_boolean = |expr: &Expr| match expr {
        Expr::UnaryOp(it) => it.op == UnaryOp::Not,
        _ => expr.is_compare_expr() || expr.is_literal_expr(),
    };
    let test = |expr: &mut Expr| {
        if !is_boolean(expr) {
            wrap(expr, "__truth");
        }
    };
    rewrite_expressions(body, &|expr| match expr {
        Expr::If(it) => test(&mut it.test),
        Expr::UnaryOp(it) if it.op == UnaryOp::Not => test(&mut it.operand),
        Expr::BoolOp(it) if !it.values.iter().rev().skip(1).all(is_boolean) => {
            it.values.iter_mut().rev().skip(1).for_each(|value| wrap(value, "__box"));
            wrap(expr, "__unbox");
        }
        _ => clauses_of(expr).iter_mut().flat_map(|clause| &mut clause.ifs).for_each(test),
    });
    rewrite_statements(body, &mut |mut stmt, _| {
        match &mut stmt {
            Stmt::While(it) => test(&mut it.test),
            Stmt::Assert(it) => test(&mut it.test),
            Stmt::If(it) => {
                test(&mut it.test);
                it.elif_else_clauses.iter_mut().flat_map(|clause| &mut clause.test).for_each(test);
            }
            _ => {}
        }
        [stmt].into()
    });
}
