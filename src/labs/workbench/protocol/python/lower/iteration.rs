//! Makes generator expressions lazy, and lets loops pull from lazy iterators.

use ruff_python_ast::{Comprehension, Expr, ExprGenerator, Stmt, StmtFor, Suite};

use super::facts::ProgramFacts;
use super::syntax::{
    TemporaryNames, any_subexpression, as_identifier, call_expr, expr_from_template,
    rewrite_expressions, rewrite_statements, stmts_from_template, wrap_in_call,
};

/// Built-ins that consume every item. A generator that is passed to such a built-in can be replaced by a list, which is
/// faster.
const EXHAUSTING_BUILTINS: [&str; 7] = ["sum", "list", "set", "tuple", "sorted", "min", "max"];

pub fn lower(body: &mut Suite, facts: &ProgramFacts, temporaries: &TemporaryNames) {
    rewrite_expressions(body, &|expr| {
        if let Expr::Call(it) = expr
            && as_identifier(&it.func)
                .is_some_and(|id| EXHAUSTING_BUILTINS.contains(&id) && facts.is_builtin(id))
            && let [first] = &mut *it.arguments.args
            && let Expr::Generator(generator) = first
        {
            *first = list_comprehension((*generator.elt).clone(), generator.generators.clone());
        }
    });

    rewrite_expressions(body, &|expr| {
        if let Expr::Generator(generator) = expr {
            *expr = lower_generator(generator.clone(), temporaries);
        }
    });

    rewrite_expressions(body, &|expr| {
        for clause in comprehension_clauses(expr) {
            if !clause.iter.is_list_expr() {
                wrap_in_call(&mut clause.iter, "__items");
            }
            // A starred target, as in `for first, *rest in rows`, copies every row, so charge for the size of the
            // rows.
            if any_subexpression(&clause.target, Expr::is_starred_expr) {
                wrap_in_call(&mut clause.iter, "__weighed");
            }
        }
    });

    rewrite_statements(body, &mut |stmt, _| match stmt {
        Stmt::For(it) => lower_for_loop(it, temporaries),
        _ => [stmt].into(),
    });
}

/// Returns the `for` clauses of a comprehension.
pub fn comprehension_clauses(expr: &mut Expr) -> &mut [Comprehension] {
    match expr {
        Expr::ListComp(it) => &mut it.generators,
        Expr::SetComp(it) => &mut it.generators,
        Expr::DictComp(it) => &mut it.generators,
        _ => &mut [],
    }
}

fn list_comprehension(element: Expr, clauses: Vec<Comprehension>) -> Expr {
    let mut list = expr_from_template("[_0 for x in y]", [element]);
    if let Expr::ListComp(it) = &mut list {
        it.generators = clauses;
    }
    list
}

fn lower_generator(generator: ExprGenerator, temporaries: &TemporaryNames) -> Expr {
    // `:=` assigns in the enclosing scope, which a lambda cannot do, so such a generator is evaluated eagerly.
    if any_subexpression(&Expr::Generator(generator.clone()), Expr::is_named_expr) {
        return call_expr("__iter", [list_comprehension(*generator.elt, generator.generators)]);
    }

    let mut result = *generator.elt;
    for (depth, mut clause) in generator.generators.into_iter().rev().enumerate() {
        let item = temporaries.fresh_name();
        let source =
            std::mem::replace(&mut clause.iter, expr_from_template(&format!("[{item}]"), []));
        let step = list_comprehension(result, vec![clause]);
        result = expr_from_template(&format!("__generate(_0, lambda {item}: _1)"), [source, step]);
        if depth > 0 {
            wrap_in_call(&mut result, "__flatten");
        }
    }
    result
}

fn lower_for_loop(stmt: StmtFor, temporaries: &TemporaryNames) -> Suite {
    let item = temporaries.fresh_name();
    let mut template = format!(
        "for {item} in __each(_0):
    if __native_type({item}) is __Pending:
        {item} = __pull({item})
        if {item} is __END:
            break
    _1 = {item}
    BLOCK0\n"
    );

    if !stmt.orelse.is_empty() {
        template += &format!("else:\n    {item} = __END\nif {item} is __END:\n    BLOCK1");
    }

    stmts_from_template(
        stmt.range,
        &template,
        &[*stmt.iter, *stmt.target],
        vec![stmt.body, stmt.orelse],
    )
}
