//! Replaces operators, subscripts and truth tests by calls of helpers.

use ruff_python_ast::{CmpOp, Expr, ExprCompare, Keyword, Operator, Stmt, Suite, UnaryOp};

use super::facts::ProgramFacts;
use super::iteration::comprehension_clauses;
use super::syntax::{
    TemporaryNames, call_expr, expr_from_template, list_expr, name_expr, rewrite_expressions,
    rewrite_statements, string_expr, take_expr, wrap_in_call,
};

pub fn lower(body: &mut Suite, facts: &ProgramFacts, temporaries: &TemporaryNames) {
    if !facts.uses_only_basic_features {
        lower_truth_tests(body);
    }

    rewrite_expressions(body, &|expr| match expr {
        Expr::BinOp(it) => {
            let helper = format!("__{}", operator_method_name(it.op));
            *expr = call_expr(&helper, [take_expr(&mut it.left), take_expr(&mut it.right)]);
        }
        Expr::UnaryOp(it) if it.op != UnaryOp::Not && !it.operand.is_number_literal_expr() => {
            let helper = match it.op {
                UnaryOp::USub => "neg",
                UnaryOp::UAdd => "pos",
                _ => "invert",
            };
            *expr = call_expr("__unary", [string_expr(helper), take_expr(&mut it.operand)]);
        }
        Expr::Compare(it) => *expr = lower_comparison(it, facts, temporaries),
        Expr::Subscript(it)
            if it.ctx.is_load()
                && !(facts.uses_only_basic_features && it.slice.is_string_literal_expr()) =>
        {
            *expr = call_expr(
                "__getitem",
                [take_expr(&mut it.value), lower_slices(take_expr(&mut it.slice))],
            );
        }
        Expr::Name(it) if it.ctx.is_load() && facts.deleted_variables.contains(it.id.as_str()) => {
            let variable = string_expr(&it.id);
            *expr = call_expr("__defined", [take_expr(expr), variable]);
        }
        _ => meter_collection_literal(expr),
    });
}

/// Returns the name of an operator's special method, without the underscores.
pub fn operator_method_name(operator: Operator) -> &'static str {
    operator.dunder().trim_matches('_')
}

/// Replaces slice syntax (`a:b`) in a subscript with calls of `slice`, so that the subscript can be passed as an
/// argument.
pub fn lower_slices(mut key: Expr) -> Expr {
    match &mut key {
        Expr::Slice(it) => {
            let bounds = [&mut it.lower, &mut it.upper, &mut it.step];
            call_expr(
                "__native_slice",
                bounds.map(|it| it.take().map_or_else(|| name_expr("None"), |it| *it)),
            )
        }
        Expr::Tuple(it) => {
            it.elts.iter_mut().for_each(|part| *part = lower_slices(take_expr(part)));
            key
        }
        _ => key,
    }
}

/// Charges for hashing keys and for unpacking with `*` and `**`.
fn meter_collection_literal(expr: &mut Expr) {
    let weigh = |key: &mut Expr| match key {
        Expr::Starred(it) => wrap_in_call(&mut it.value, "__weighed"),
        _ if key.is_literal_expr() => {}
        _ => wrap_in_call(key, "__weighed"),
    };

    let has_star = |items: &[Expr]| items.iter().any(Expr::is_starred_expr);
    match expr {
        Expr::Starred(it) if it.ctx.is_load() => wrap_in_call(&mut it.value, "__items"),
        Expr::List(it) if it.ctx.is_load() && has_star(&it.elts) => wrap_in_call(expr, "__made"),
        Expr::Tuple(it) if it.ctx.is_load() && has_star(&it.elts) => wrap_in_call(expr, "__made"),
        Expr::Set(it) => it.elts.iter_mut().for_each(weigh),
        Expr::SetComp(it) => weigh(&mut it.elt),
        Expr::DictComp(it) => it.key.iter_mut().for_each(|key| weigh(key)),
        Expr::Dict(it) => {
            for item in &mut it.items {
                match &mut item.key {
                    Some(key) => weigh(key),
                    None => wrap_in_call(&mut item.value, "__made"),
                }
            }
        }
        Expr::Call(it) => {
            // The interpreter accepts only one `**` argument per call, so merge all `**` arguments into a single
            // argument.
            let is_unpacked = |keyword: &Keyword| keyword.arg.is_none();
            let (unpacked, named): (Vec<_>, Vec<_>) =
                std::mem::take(&mut it.arguments.keywords).into_iter().partition(is_unpacked);

            it.arguments.keywords.extend(named);
            if let Some(first) = unpacked.first().cloned() {
                let value =
                    call_expr("__merged", [list_expr(unpacked.into_iter().map(|it| it.value))]);
                it.arguments.keywords.push(Keyword { value, ..first });
            }
        }
        _ => {}
    }
}

fn lower_comparison(
    chain: &mut ExprCompare,
    facts: &ProgramFacts,
    temporaries: &TemporaryNames,
) -> Expr {
    let mut left = take_expr(&mut chain.left);
    let mut tests = Vec::new();
    for (index, (operator, right)) in chain.ops.iter().zip(&mut chain.comparators).enumerate() {
        let mut right = take_expr(right);
        let is_last = index + 1 == chain.ops.len();
        let mut next = name_expr("None");
        if !is_last && (right.is_name_expr() || right.is_literal_expr()) {
            next = right.clone();
        } else if !is_last {
            let variable = temporaries.fresh_name();
            right = expr_from_template(&format!("({variable} := _0)"), [right]);
            next = name_expr(&variable);
        }

        let has_literal = left.is_literal_expr() || right.is_literal_expr();
        let operands = [std::mem::replace(&mut left, next), right];
        tests.push(match operator {
            CmpOp::Is => expr_from_template("_0 is _1", operands),
            CmpOp::IsNot => expr_from_template("_0 is not _1", operands),
            CmpOp::Eq if has_literal => expr_from_template("_0 == _1", operands),
            CmpOp::NotEq if has_literal && facts.uses_only_basic_features => {
                expr_from_template("_0 != _1", operands)
            }
            CmpOp::Eq => call_expr("__eq", operands),
            CmpOp::NotEq => call_expr("__ne", operands),
            CmpOp::Lt => call_expr("__lt", operands),
            CmpOp::LtE => call_expr("__le", operands),
            CmpOp::Gt => call_expr("__gt", operands),
            CmpOp::GtE => call_expr("__ge", operands),
            CmpOp::In => call_expr("__in", operands),
            CmpOp::NotIn => call_expr("__not_in", operands),
        });
    }

    let all =
        tests.into_iter().reduce(|first, second| expr_from_template("_0 and _1", [first, second]));
    all.expect("a comparison has an operator")
}

/// Wraps every truth test in a helper that honours a class's `__bool__` or `__len__` method.
fn lower_truth_tests(body: &mut Suite) {
    let is_boolean = |expr: &Expr| match expr {
        Expr::UnaryOp(it) => it.op == UnaryOp::Not,
        _ => expr.is_compare_expr() || expr.is_literal_expr(),
    };
    let test = |expr: &mut Expr| {
        if !is_boolean(expr) {
            wrap_in_call(expr, "__truth");
        }
    };

    rewrite_expressions(body, &|expr| match expr {
        Expr::If(it) => test(&mut it.test),
        Expr::UnaryOp(it) if it.op == UnaryOp::Not => test(&mut it.operand),
        Expr::BoolOp(it) if !it.values.iter().rev().skip(1).all(is_boolean) => {
            it.values.iter_mut().rev().skip(1).for_each(|value| wrap_in_call(value, "__box"));
            wrap_in_call(expr, "__unbox");
        }
        _ => {
            comprehension_clauses(expr).iter_mut().flat_map(|clause| &mut clause.ifs).for_each(test)
        }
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
