//! Lowers `del`, augmented assignment, and assignment to items, slices, attributes and several targets.

use ruff_python_ast::{Expr, ExprContext, Stmt, StmtAugAssign, Suite};
use ruff_text_size::TextRange;

use super::facts::ProgramFacts;
use super::operators::{helper_name, lower_slices};
use super::syntax::{Temporaries, call, expression, name, rewrite_statements, statements, string};

pub fn lower(body: &mut Suite, facts: &ProgramFacts, temporaries: &Temporaries) {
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
                it.targets.into_iter().for_each(|target| lowered.assign(target, value.clone()));
            }
            Stmt::AnnAssign(it) if !in_class => {
                lowered.origin = it.range;
                match it.value {
                    Some(value) => lowered.assign(*it.target, *value),
                    None => lowered.push("pass", &[]),
                }
            }
            Stmt::AugAssign(it) => {
                lowered.origin = it.range;
                lowered.augmented_assign(it);
            }
            Stmt::Delete(it) => {
                lowered.origin = it.range;
                it.targets.into_iter().for_each(|target| lowered.delete(target));
            }
            Stmt::TypeAlias(it) => {
                lowered.origin = it.range;
                lowered.assign(*it.name, name("__builtin_object"));
            }
            _ => lowered.body.push(stmt),
        }
        lowered.body
    });
}

/// The statements that replace one statement.
struct AssignmentLowerer<'a> {
    facts: &'a ProgramFacts,
    temporaries: &'a Temporaries,
    in_class: bool,
    origin: TextRange,
    body: Suite,
}

impl AssignmentLowerer<'_> {
    fn push(&mut self, template: &str, parts: &[Expr]) {
        self.body.extend(statements(self.origin, template, parts, vec![]));
    }

    /// Evaluates an expression now, and returns a variable with its value.
    fn store_in_temporary(&mut self, value: Expr) -> Expr {
        let variable = self.temporaries.next();
        self.push(&format!("{variable} = _0"), &[value]);
        name(&variable)
    }

    fn assign(&mut self, target: Expr, value: Expr) {
        match target {
            Expr::Subscript(it) => {
                self.push("__setitem(_0, _1, _2)", &[value, *it.value, lower_slices(*it.slice)]);
            }
            Expr::Attribute(it)
                if !self.facts.is_plain
                    || self.facts.special_attributes.contains(it.attr.as_str()) =>
            {
                self.push("__store(_0, _1, _2)", &[value, *it.value, string(&it.attr)]);
            }
            Expr::Tuple(it) => self.unpack(it.elts, value),
            Expr::List(it) => self.unpack(it.elts, value),
            Expr::Starred(it) => self.assign(*it.value, value),
            _ => self.push("_0 = _1", &[target, value]),
        }
    }

    fn unpack(&mut self, targets: Vec<Expr>, value: Expr) {
        let star = targets.iter().position(Expr::is_starred_expr);
        let star = star.map_or("None".into(), |index| index.to_string());
        let values = expression(&format!("__unpack(_0, {}, {star})", targets.len()), [value]);
        if !self.in_class && !targets.is_empty() && targets.iter().all(Expr::is_name_expr) {
            return self.push("_0 = _1", &[super::syntax::list(targets), values]);
        }
        let values = self.store_in_temporary(values);
        for (index, target) in targets.into_iter().enumerate() {
            self.assign(target, expression(&format!("_0[{index}]"), [values.clone()]));
        }
    }

    fn augmented_assign(&mut self, stmt: StmtAugAssign) {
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
        let operator = helper_name(stmt.op);
        let parts = [string(operator), name(&format!("__{operator}")), current, *stmt.value];
        self.assign(target, call("__update", parts));
    }

    fn delete(&mut self, mut target: Expr) {
        match target {
            Expr::Subscript(it) => {
                self.push("__delitem(_0, _1)", &[*it.value, lower_slices(*it.slice)])
            }
            Expr::Attribute(it) => {
                self.push("__builtin_delattr(_0, _1)", &[*it.value, string(&it.attr)]);
            }
            Expr::Tuple(it) => it.elts.into_iter().for_each(|target| self.delete(target)),
            Expr::List(it) => it.elts.into_iter().for_each(|target| self.delete(target)),
            _ => {
                let variable = target.clone();
                set_load_context(&mut target);
                self.push("_0\n_1 = __DELETED", &[target, variable]);
            }
        }
    }
}

/// Turns a target into an expression that reads it.
fn set_load_context(target: &mut Expr) {
    match target {
        Expr::Name(it) => it.ctx = ExprContext::Load,
        Expr::Attribute(it) => it.ctx = ExprContext::Load,
        Expr::Subscript(it) => it.ctx = ExprContext::Load,
        _ => {}
    }
}
