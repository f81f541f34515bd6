//! Lowers bases, `super()`, decorated methods and nested classes.

use ruff_python_ast::{Decorator, Expr, Stmt, StmtClassDef, StmtFunctionDef, Suite};

use super::syntax::{
    TemporaryNames, as_identifier, call_expr, is_generated_name, list_expr, name_expr,
    rewrite_expressions, rewrite_statements, stmts_from_template, string_expr, wrap_in_call,
};

pub fn lower(body: &mut Suite, temporaries: &TemporaryNames) {
    rewrite_statements(body, &mut |stmt, in_class| match stmt {
        Stmt::FunctionDef(function) if in_class => lower_method(function, temporaries),
        Stmt::FunctionDef(mut function) => {
            function
                .decorator_list
                .iter_mut()
                .for_each(|it| wrap_in_call(&mut it.expression, "__fn"));
            [Stmt::FunctionDef(function)].into()
        }
        Stmt::ClassDef(it) => lower_class(it, temporaries),
        _ => [stmt].into(),
    });
}

/// Replaces a method's decorators with explicit calls, whose result is assigned to the method's name.
fn lower_method(mut function: StmtFunctionDef, temporaries: &TemporaryNames) -> Suite {
    let origin = function.range;
    let own = name_expr(&function.name);
    let mut lowered = Suite::new();
    let mut applied = Vec::new();

    let decorators = std::mem::take(&mut function.decorator_list);
    // `@x.setter` has to be evaluated before `def x` replaces the property.
    for decorator in decorators.iter().rev() {
        let variable = temporaries.fresh_name();
        let template = format!("{variable} = __fn(_0)");
        lowered.extend(stmts_from_template(
            origin,
            &template,
            std::slice::from_ref(&decorator.expression),
            vec![],
        ));
        applied.push(name_expr(&variable));
    }

    lowered.push(Stmt::FunctionDef(function));
    if !decorators.is_empty() {
        let parts = [own, list_expr(applied)];
        lowered.extend(stmts_from_template(origin, "_0 = __decorated(_0, _1)", &parts, vec![]));
    }
    lowered
}

fn lower_class(mut class: StmtClassDef, temporaries: &TemporaryNames) -> Suite {
    // The token identifies this class. It includes the class name, because temporary names are only unique within one
    // module.
    let token =
        string_expr(&format!("{}{}", class.name, temporaries.fresh_name().trim_matches('_')));
    let mut lowered = Suite::new();
    let mut members = Vec::new();
    for mut stmt in std::mem::take(&mut class.body) {
        match &mut stmt {
            Stmt::FunctionDef(method) => resolve_super(method, &token),
            // The interpreter does not support nested classes, so define the inner class before the outer one.
            Stmt::ClassDef(inner) => {
                let origin = inner.range;
                let member = name_expr(&inner.name);
                inner.name.id = temporaries.fresh_name().into();

                let alias = stmts_from_template(
                    origin,
                    "_0 = _1",
                    &[member, name_expr(&inner.name)],
                    vec![],
                );
                lowered.push(std::mem::replace(&mut stmt, alias[0].clone()));
            }
            _ => {}
        }

        let member = match &stmt {
            Stmt::FunctionDef(it) => Some(it.name.as_str()),
            Stmt::Assign(it) => as_identifier(&it.targets[0]),
            Stmt::AnnAssign(it) if it.value.is_some() => as_identifier(&it.target),
            _ => None,
        };
        members.extend(member.filter(|member| !is_generated_name(member)).map(string_expr));
        class.body.push(stmt);
    }

    let bases = class.arguments.take().map(|arguments| arguments.args).unwrap_or_default();
    class.type_params = None;
    class.decorator_list.iter_mut().for_each(|it| wrap_in_call(&mut it.expression, "__fn"));
    class.decorator_list.push(Decorator {
        range: class.range,
        node_index: Default::default(),
        expression: call_expr(
            "__class",
            [string_expr(&class.name), list_expr(bases), list_expr(members), token],
        ),
    });

    lowered.push(Stmt::ClassDef(class));
    lowered
}

fn resolve_super(method: &mut StmtFunctionDef, token: &Expr) {
    let Some(owner) = method.parameters.iter().next().map(|first| name_expr(first.name())) else {
        return;
    };

    rewrite_expressions(&mut method.body, &|expr| {
        if let Expr::Call(it) = expr
            && as_identifier(&it.func) == Some("super")
        {
            *expr = match &*it.arguments.args {
                [] => call_expr("__super", [token.clone(), owner.clone()]),
                given => call_expr("__super", given.to_vec()),
            };
        }
    });
}
