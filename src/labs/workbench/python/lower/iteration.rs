//! Makes generator expressions lazy, and lets loops pull from lazy iterators.

use ruff_python_ast::{Comprehension, Expr, ExprGenerator, Stmt, StmtFor, Suite};

use super::facts::ProgramFacts;
use super::syntax::{
    Temporaries, call, contains, expression, identifier, rewrite_expressions, rewrite_statements,
    statements, wrap,
};

/// Built-ins that consume every item. Their generator argument can be replaced by a list, which is faster.
const EXHAUSTING_BUILTINS: [&str; 7] = ["sum", "list", "set", "tuple", "sorted", "min", "max"];

pub fn lower(body: &mut Suite, facts: &ProgramFacts, temporaries: &Temporaries) {
    rewrite_expressions(body, &|expr| {
        if let Expr::Call(it) = expr
            && identifier(&it.func)
                .is_some_and(|id| EXHAUSTING_BUILTINS.contains(&id) && facts.is_builtin(id))
            && let [first] = &mut *it.arguments.args
            && let Expr::Generator(generator) = first
        {
            *first = comprehension((*generator.elt).clone(), generator.generators.clone());
        }
    });
    rewrite_expressions(body, &|expr| {
        if let Expr::Generator(generator) = expr {
            *expr = lower_generator(generator.clone(), temporaries);
        }
    });
    rewrite_expressions(body, &|expr| {
        for clause in clauses_of(expr) {
            if !clause.iter.is_list_expr() {
                wrap(&mut clause.iter, "__items");
            }
            // `for first, *rest in rows` copies every row.
            if contains(&clause.target, Expr::is_starred_expr) {
                wrap(&mut clause.iter, "__weighed");
            }
        }
    });
    rewrite_statements(body, &mut |stmt, _| match stmt {
        Stmt::For(it) => lower_for_loop(it, temporaries),
        _ => [stmt].into(),
    });
}

/// Returns the `for` clauses of a comprehension.
pub fn clauses_of(expr: &mut Expr) -> &mut [Comprehension] {
    match expr {
        Expr::ListComp(it) => &mut it.generators,
        Expr::SetComp(it) => &mut it.generators,
        Expr::DictComp(it) => &mut it.generators,
        _ => &mut [],
    }
}

fn comprehension(element: Expr, clauses: Vec<Comprehension>) -> Expr {
    let mut list = expression("[_0 for x in y]", [element]);
    if let Expr::ListComp(it) = &mut list {
        it.generators = clauses;
    }
    list
}

fn lower_generator(generator: ExprGenerator, temporaries: &Temporaries) -> Expr {
    // `:=` assigns in the enclosing scope, which a lambda cannot do, so such a generator is evaluated eagerly.
    if contains(&Expr::Generator(generator.clone()), Expr::is_named_expr) {
        return call("__iter", [comprehension(*generator.elt, generator.generators)]);
    }
    let mut result = *generator.elt;
    for (depth, mut clause) in generator.generators.into_iter().rev().enumerate() {
        let item = temporaries.next();
        let source = std::mem::replace(&mut clause.iter, expression(&format!("[{item}]"), []));
        let step = comprehension(result, vec![clause]);
        result = expression(&format!("__generate(_0, lambda {item}: _1)"), [source, step]);
        if depth > 0 {
            wrap(&mut result, "__flatten");
        }
    }
    result
}

fn lower_for_loop(stmt: StmtFor, temporaries: &Temporaries) -> Suite {
    let item = temporaries.next();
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
    statements(stmt.range, &template, &[*stmt.iter, *stmt.target], vec![stmt.body, stmt.orelse])
}
