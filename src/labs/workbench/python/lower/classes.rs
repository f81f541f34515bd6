//! Lowers bases, `super()`, decorated methods and nested classes.

use ruff_python_ast::{Decorator, Expr, Stmt, StmtClassDef, StmtFunctionDef, Suite};

use super::syntax::{
    Temporaries, call, identifier, is_generated, list, name, rewrite_expressions,
    rewrite_statements, statements, string, wrap,
};

pub fn lower(body: &mut Suite, temporaries: &Temporaries) {
    rewrite_statements(body, &mut |stmt, in_class| match stmt {
        Stmt::FunctionDef(function) if in_class => lower_method(function, temporaries),
        Stmt::FunctionDef(mut function) => {
            function.decorator_list.iter_mut().for_each(|it| wrap(&mut it.expression, "__fn"));
            [Stmt::FunctionDef(function)].into()
        }
        Stmt::ClassDef(it) => lower_class(it, temporaries),
        _ => [stmt].into(),
    });
}

/// Applies the decorators of a method by assignments.
fn lower_method(mut function: StmtFunctionDef, temporaries: &Temporaries) -> Suite {
    let (origin, own) = (function.range, name(&function.name));
    let (mut lowered, mut decorated) = (Suite::new(), own.clone());
    let decorators = std::mem::take(&mut function.decorator_list);
    // `@x.setter` has to be evaluated before `def x` replaces the property.
    for decorator in decorators.iter().rev() {
        let variable = temporaries.next();
        let template = format!("{variable} = __fn(_0)");
        lowered.extend(statements(
            origin,
            &template,
            std::slice::from_ref(&decorator.expression),
            vec![],
        ));
        decorated = call(&variable, [decorated]);
    }
    lowered.push(Stmt::FunctionDef(function));
    if !decorators.is_empty() {
        lowered.extend(statements(origin, "_0 = _1", &[own, decorated], vec![]));
    }
    lowered
}

fn lower_class(mut class: StmtClassDef, temporaries: &Temporaries) -> Suite {
    // The temporaries of different modules have the same names.
    let token = string(&format!("{}{}", class.name, temporaries.next().trim_matches('_')));
    let (mut lowered, mut members) = (Suite::new(), Vec::new());
    for mut stmt in std::mem::take(&mut class.body) {
        match &mut stmt {
            Stmt::FunctionDef(method) => resolve_super(method, &token),
            // The interpreter does not support nested classes, so define the inner class before the outer one.
            Stmt::ClassDef(inner) => {
                let (origin, member) = (inner.range, name(&inner.name));
                inner.name.id = temporaries.next().into();
                let alias = statements(origin, "_0 = _1", &[member, name(&inner.name)], vec![]);
                lowered.push(std::mem::replace(&mut stmt, alias[0].clone()));
            }
            _ => {}
        }
        let member = match &stmt {
            Stmt::FunctionDef(it) => Some(it.name.as_str()),
            Stmt::Assign(it) => identifier(&it.targets[0]),
            Stmt::AnnAssign(it) if it.value.is_some() => identifier(&it.target),
            _ => None,
        };
        members.extend(member.filter(|member| !is_generated(member)).map(string));
        class.body.push(stmt);
    }
    let bases = class.arguments.take().map(|arguments| arguments.args).unwrap_or_default();
    class.type_params = None;
    class.decorator_list.iter_mut().for_each(|it| wrap(&mut it.expression, "__fn"));
    class.decorator_list.push(Decorator {
        range: class.range,
        node_index: Default::default(),
        expression: call("__class", [string(&class.name), list(bases), list(members), token]),
    });
    lowered.push(Stmt::ClassDef(class));
    lowered
}

fn resolve_super(method: &mut StmtFunctionDef, token: &Expr) {
    let Some(owner) = method.parameters.iter().next().map(|first| name(first.name())) else {
        return;
    };
    rewrite_expressions(&mut method.body, &|expr| {
        if let Expr::Call(it) = expr
            && identifier(&it.func) == Some("super")
        {
            *expr = match &*it.arguments.args {
                [] => call("__super", [token.clone(), owner.clone()]),
                given => call("__super", given.to_vec()),
            };
        }
    });
}
