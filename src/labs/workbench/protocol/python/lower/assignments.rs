//! Lowers `del`, augmented assignment, and assignment to items, slices, attributes and several targets.

use ruff_python_ast::{Expr, ExprContext, Stmt, StmtAugAssign, Suite};
use ruff_text_size::TextRange;

use super::facts::ProgramFacts;
use super::operators::{lower_slices, operator_method_name};
use super::syntax::{
    TemporaryNames, call_expr, expr_from_template, name_expr, rewrite_statements,
    stmts_from_template, string_expr, unbound_variable,
};

pub fn lower(body: &mut Suite, facts: &ProgramFacts, temporaries: &TemporaryNames) {
    rewrite_statements(body, &mut |stmt, in_class| {
        let mut lowered = AssignmentLowerer {
            facts,
            temporaries,
            in_class,
            origin: TextRange::default(),
            body: Suite::new(),
        };

        match stmt {
            Stmt::Assign(it) => {
                lowered.origin = it.range;
                let value = if it.targets.len() > 1 {
                    lowered.store_in_temporary(*it.value)
                } else {
                    *it.value
                };
                it.targets
                    .into_iter()
                    .for_each(|target| lowered.lower_assignment(target, value.clone()));
            }
            Stmt::AnnAssign(it) if !in_class => {
                lowered.origin = it.range;
                match it.value {
                    Some(value) => lowered.lower_assignment(*it.target, *value),
                    None => lowered.push_template("pass", &[]),
                }
            }
            Stmt::AugAssign(it) => {
                lowered.origin = it.range;
                lowered.lower_augmented_assignment(it);
            }
            Stmt::Delete(it) => {
                lowered.origin = it.range;
                it.targets.into_iter().for_each(|target| lowered.lower_deletion(target));
            }
            Stmt::TypeAlias(it) => {
                lowered.origin = it.range;
                lowered.lower_assignment(*it.name, name_expr("__builtin_object"));
            }
            Stmt::FunctionDef(mut it) => {
                mark_unbound_locals(&mut it.body);
                lowered.body.push(Stmt::FunctionDef(it));
            }
            _ => lowered.body.push(stmt),
        }
        lowered.body
    });
}

/// Makes a function's deleted local variables raise `UnboundLocalError` instead of `NameError`.
fn mark_unbound_locals(body: &mut Suite) {
    let mut globals = Vec::new();
    rewrite_statements(body, &mut |mut stmt, _| {
        globals.extend(stmt.as_global_stmt().into_iter().flat_map(|it| it.names.clone()));

        let is_local = |name: &str| globals.iter().all(|global| global.as_str() != name);
        if unbound_variable(&stmt).is_some_and(is_local)
            && let Stmt::Assign(it) = &mut stmt
        {
            *it.value = name_expr("__UNBOUND");
        }
        [stmt].into()
    });
}

/// Builds the statements that replace one assignment or `del` statement.
struct AssignmentLowerer<'a> {
    facts: &'a ProgramFacts,
    temporaries: &'a TemporaryNames,
    in_class: bool,
    origin: TextRange,
    body: Suite,
}

impl AssignmentLowerer<'_> {
    fn push_template(&mut self, template: &str, parts: &[Expr]) {
        self.body.extend(stmts_from_template(self.origin, template, parts, vec![]));
    }

    /// Emits an assignment of `value` to a new temporary variable, so that `value` is evaluated only once. Returns that
    /// variable.
    fn store_in_temporary(&mut self, value: Expr) -> Expr {
        let variable = self.temporaries.fresh_name();
        self.push_template(&format!("{variable} = _0"), &[value]);
        name_expr(&variable)
    }

    fn lower_assignment(&mut self, target: Expr, value: Expr) {
        match target {
            Expr::Subscript(it) => {
                self.push_template(
                    "__setitem(_0, _1, _2)",
                    &[value, *it.value, lower_slices(*it.slice)],
                );
            }
            Expr::Attribute(it)
                if !self.facts.uses_only_basic_features
                    || self.facts.special_attributes.contains(it.attr.as_str()) =>
            {
                self.push_template(
                    "__store(_0, _1, _2)",
                    &[value, *it.value, string_expr(&it.attr)],
                );
            }
            Expr::Tuple(it) => self.lower_unpacking(it.elts, value),
            Expr::List(it) => self.lower_unpacking(it.elts, value),
            Expr::Starred(it) => self.lower_assignment(*it.value, value),
            _ => self.push_template("_0 = _1", &[target, value]),
        }
    }

    fn lower_unpacking(&mut self, targets: Vec<Expr>, value: Expr) {
        let star = targets.iter().position(Expr::is_starred_expr);
        let star = star.map_or("None".into(), |index| index.to_string());
        let values =
            expr_from_template(&format!("__unpack(_0, {}, {star})", targets.len()), [value]);
        if !self.in_class && !targets.is_empty() && targets.iter().all(Expr::is_name_expr) {
            return self.push_template("_0 = _1", &[super::syntax::list_expr(targets), values]);
        }

        let values = self.store_in_temporary(values);
        for (index, target) in targets.into_iter().enumerate() {
            self.lower_assignment(
                target,
                expr_from_template(&format!("_0[{index}]"), [values.clone()]),
            );
        }
    }

    fn lower_augmented_assignment(&mut self, stmt: StmtAugAssign) {
        let mut target = *stmt.target;
        let mut current = match &mut target {
            Expr::Attribute(it) if !it.value.is_name_expr() => {
                *it.value = self.store_in_temporary((*it.value).clone());
                target.clone()
            }
            Expr::Subscript(it) => {
                *it.value = self.store_in_temporary((*it.value).clone());
                *it.slice = self.store_in_temporary(lower_slices((*it.slice).clone()));
                target.clone()
            }
            _ => target.clone(),
        };

        set_load_context(&mut current);
        let operator = operator_method_name(stmt.op);
        let parts =
            [string_expr(operator), name_expr(&format!("__{operator}")), current, *stmt.value];
        self.lower_assignment(target, call_expr("__update", parts));
    }

    fn lower_deletion(&mut self, mut target: Expr) {
        match target {
            Expr::Subscript(it) => {
                self.push_template("__delitem(_0, _1)", &[*it.value, lower_slices(*it.slice)])
            }
            Expr::Attribute(it) => {
                self.push_template(
                    "__builtin_delattr(_0, _1)",
                    &[*it.value, string_expr(&it.attr)],
                );
            }
            Expr::Tuple(it) => it.elts.into_iter().for_each(|target| self.lower_deletion(target)),
            Expr::List(it) => it.elts.into_iter().for_each(|target| self.lower_deletion(target)),
            _ => {
                let variable = target.clone();
                set_load_context(&mut target);
                self.push_template("_0\n_1 = __DELETED", &[target, variable]);
            }
        }
    }
}

/// Turns an assignment target into an expression that reads the target's value.
fn set_load_context(target: &mut Expr) {
    match target {
        Expr::Name(it) => it.ctx = ExprContext::Load,
        Expr::Attribute(it) => it.ctx = ExprContext::Load,
        Expr::Subscript(it) => it.ctx = ExprContext::Load,
        _ => {}
    }
}
