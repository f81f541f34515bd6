//! Lowers `match` to `if`.

use ruff_python_ast::{Expr, Identifier, Pattern, Singleton, Stmt, Suite};

use super::syntax::{
    TemporaryNames, call_expr, expr_from_template, if_chain, list_expr, name_expr,
    rewrite_statements, stmts_from_template, string_expr,
};

pub fn lower(body: &mut Suite, temporaries: &TemporaryNames) {
    rewrite_statements(body, &mut |stmt, _| {
        let Stmt::Match(it) = stmt else { return [stmt].into() };
        let subject = temporaries.fresh_name();
        let mut lowered =
            stmts_from_template(it.range, &format!("{subject} = _0"), &[*it.subject], vec![]);
        let cases = it.cases.into_iter().map(|case| {
            let tests = [match_condition(&case.pattern, name_expr(&subject), temporaries)];
            let tests = tests.into_iter().chain(case.guard.map(|guard| *guard));
            (case.range, Some(join_conditions("and", tests)), case.body)
        });
        lowered.extend(if_chain(cases.collect()));
        lowered
    });
}

/// Returns an expression that is true if `subject` matches, and that binds the pattern's names.
fn match_condition(pattern: &Pattern, subject: Expr, temporaries: &TemporaryNames) -> Expr {
    // `parts` is a Python call that returns one value for each inner pattern, or `None` if the subject does not match.
    let destructure = |parts: Expr, inner: Vec<&Pattern>, rest: Option<&Identifier>| {
        let values = temporaries.fresh_name();
        let value = |index: usize| expr_from_template(&format!("{values}[{index}]"), []);
        let mut tests = vec![expr_from_template(&format!("({values} := _0) is not None"), [parts])];
        tests.extend(
            inner.iter().enumerate().map(|(i, it)| match_condition(it, value(i), temporaries)),
        );
        tests.extend(rest.map(|rest| bind_capture(Some(rest), value(inner.len()))));
        join_conditions("and", tests)
    };

    match pattern {
        Pattern::MatchValue(it) => expr_from_template("_0 == _1", [subject, (*it.value).clone()]),
        Pattern::MatchSingleton(it) => match it.value {
            Singleton::None => expr_from_template("_0 is None", [subject]),
            Singleton::True => expr_from_template("_0 is True", [subject]),
            Singleton::False => expr_from_template("_0 is False", [subject]),
        },
        Pattern::MatchStar(it) => bind_capture(it.name.as_ref(), subject),
        Pattern::MatchAs(it) => {
            let inner = it
                .pattern
                .as_ref()
                .map(|inner| match_condition(inner, subject.clone(), temporaries));
            join_conditions(
                "and",
                inner.into_iter().chain([bind_capture(it.name.as_ref(), subject)]),
            )
        }
        Pattern::MatchOr(it) => join_conditions(
            "or",
            it.patterns.iter().map(|one| match_condition(one, subject.clone(), temporaries)),
        ),
        Pattern::MatchSequence(it) => {
            let star = it.patterns.iter().position(Pattern::is_match_star);
            let star = star.map_or("None".into(), |index| index.to_string());
            let parts = format!("__match_sequence(_0, {}, {star})", it.patterns.len());
            destructure(expr_from_template(&parts, [subject]), it.patterns.iter().collect(), None)
        }
        Pattern::MatchMapping(it) => {
            let parts = call_expr("__match_mapping", [subject, list_expr(it.keys.iter().cloned())]);
            destructure(parts, it.patterns.iter().collect(), it.rest.as_ref())
        }
        Pattern::MatchClass(it) => {
            let positional = &it.arguments.patterns;
            let keywords = &it.arguments.keywords;
            let names = list_expr(keywords.iter().map(|keyword| string_expr(&keyword.attr)));
            let parts = format!("__match_class(_0, _1, {}, _2)", positional.len());
            let inner = positional.iter().chain(keywords.iter().map(|keyword| &keyword.pattern));
            let parts = expr_from_template(&parts, [subject, (*it.cls).clone(), names]);
            destructure(parts, inner.collect(), None)
        }
    }
}

fn bind_capture(target: Option<&Identifier>, value: Expr) -> Expr {
    let Some(target) = target else { return expr_from_template("True", []) };
    let mut bound = expr_from_template("[(target := _0)]", [value]);
    if let Expr::List(list) = &mut bound
        && let Expr::Named(named) = &mut list.elts[0]
        && let Expr::Name(name) = &mut *named.target
    {
        name.id = target.id.clone();
    }
    bound
}

fn join_conditions(operator: &str, tests: impl IntoIterator<Item = Expr>) -> Expr {
    let mut tests: Vec<Expr> = tests.into_iter().collect();
    if tests.len() == 1 {
        return tests.remove(0);
    }
    let mut joined = expr_from_template(&format!("a {operator} b"), []);
    if let Expr::BoolOp(it) = &mut joined {
        it.values = tests;
    }
    joined
}
