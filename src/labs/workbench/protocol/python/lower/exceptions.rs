//! Lowers `raise`, `except` and `with`, so that a program can define its own exception classes.

use ruff_python_ast::{ExceptHandler, Expr, ExprContext, Stmt, StmtTry, Suite, WithItem};
use ruff_text_size::TextRange;

use super::syntax::{
    TemporaryNames, call_expr, if_chain, name_expr, rewrite_statements, stmts_from_template,
    take_expr, wrap_in_call,
};

pub fn lower(body: &mut Suite, temporaries: &TemporaryNames) {
    rewrite_statements(body, &mut |mut stmt, _| {
        match &mut stmt {
            Stmt::Raise(it) => {
                if let Some(error) = &mut it.exc {
                    let cause = it.cause.take().map(|cause| *cause);
                    **error = call_expr("__raised", [take_expr(error)].into_iter().chain(cause));
                }
            }
            Stmt::Assert(it) => {
                it.msg.iter_mut().for_each(|message| wrap_in_call(message, "__text"))
            }
            Stmt::Try(it) => merge_handlers(it, temporaries),
            Stmt::With(it) => {
                let origin = it.range;
                let body = std::mem::take(&mut it.body);
                let guard = |body, item: &WithItem| lower_with(item, body, origin, temporaries);
                return it.items.iter().rev().fold(body, guard);
            }
            _ => {}
        }
        [stmt].into()
    });
}

/// Replaces all `except` clauses with a single one that catches everything, and then tests the exception against each
/// original clause's class.
fn merge_handlers(stmt: &mut StmtTry, temporaries: &TemporaryNames) {
    let origin = stmt.range;
    let error = temporaries.fresh_name();
    let mut cases = Vec::new();
    for ExceptHandler::ExceptHandler(handler) in std::mem::take(&mut stmt.handlers) {
        let mut body = handler.body;
        if let Some(bound) = &handler.name {
            let parts = [store_target(bound), name_expr(&error)];

            // A further error loses its line in `finally`, unless it is caught first.
            let further = temporaries.fresh_name();
            let template = format!(
                "_0 = _1\ntry: BLOCK0\nexcept __native_BaseException as {further}:\n __caught({further})\n raise\n\
                 finally: _0 = __DELETED"
            );
            body = stmts_from_template(handler.range, &template, &parts, vec![body]);
        }

        let class =
            handler.type_.map_or_else(|| name_expr("__native_BaseException"), |class| *class);
        cases.push((handler.range, Some(call_expr("__matches", [name_expr(&error), class])), body));
    }

    cases.push((origin, None, stmts_from_template(origin, "raise", &[], vec![])));
    let native = temporaries.fresh_name();
    let template = format!(
        "try: pass\nexcept __native_BaseException as {native}:\n {error} = __caught({native})\n BLOCK0"
    );

    if let Stmt::Try(merged) =
        stmts_from_template(origin, &template, &[], vec![if_chain(cases)]).remove(0)
    {
        stmt.handlers = merged.handlers;
    }
}

fn store_target(id: &str) -> Expr {
    let mut target = name_expr(id);
    if let Expr::Name(name) = &mut target {
        name.ctx = ExprContext::Store;
    }
    target
}

fn lower_with(
    item: &WithItem,
    body: Suite,
    origin: TextRange,
    temporaries: &TemporaryNames,
) -> Suite {
    let [manager, is_open, error, unused] = [(); 4].map(|()| temporaries.fresh_name());
    let template = format!(
        "{manager} = _0
_1 = __enter({manager})
{is_open} = True
try:
    BLOCK0
except __native_BaseException as {error}:
    {is_open} = False
    if not __exit({manager}, __caught({error})):
        raise
finally:
    if {is_open}:
        __exit({manager}, None)"
    );

    let bound = item.optional_vars.as_deref().cloned().unwrap_or_else(|| store_target(&unused));
    stmts_from_template(origin, &template, &[item.context_expr.clone(), bound], vec![body])
}
