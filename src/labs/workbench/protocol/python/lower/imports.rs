//! Binds imports to the modules of the library, and checks their attributes before the run.

use std::cell::RefCell;

use ruff_python_ast::{Alias, Expr, Stmt, Suite};
use ruff_text_size::{Ranged, TextRange};

use super::facts::ProgramFacts;
use super::syntax::{
    as_identifier, name_expr, rewrite_expressions, rewrite_statements, stmts_from_template,
    string_expr,
};
use super::unsupported::{UnsupportedConstruct, missing_attribute_message, missing_module_message};
use crate::protocol::python::library::{self, Module};

/// Modules that need no import.
pub const PRELOADED_MODULES: [&str; 3] = ["time", "random", "signal"];

pub fn lower(body: &mut Suite, facts: &mut ProgramFacts) -> Result<(), UnsupportedConstruct> {
    let mut starred = Vec::new();
    rewrite_statements(body, &mut |stmt, _| match &stmt {
        Stmt::Import(it) => {
            it.names.iter().flat_map(|alias| lower_import(alias, it.range)).collect()
        }
        Stmt::ImportFrom(it) => {
            let module = it.module.as_deref().unwrap_or_default();
            let mut bindings = Vec::new();
            for alias in &it.names {
                if alias.name.as_str() == "*" {
                    let exports =
                        library::find_module(module).into_iter().flat_map(Module::exports);
                    let used: Vec<&str> =
                        exports.filter(|it| facts.read_variables.contains(*it)).collect();
                    starred.extend(used.iter().map(|name| name.to_string()));
                    bindings.extend(used.into_iter().map(|name| (name, name)));
                } else if module != "__future__" {
                    bindings.push((&alias.name, alias.asname.as_ref().unwrap_or(&alias.name)));
                }
            }

            let bind = |(export, name)| lower_import_from(module, export, name, it.range);
            let pass = stmts_from_template(it.range, "pass", &[], vec![]);
            pass.into_iter().chain(bindings.into_iter().flat_map(bind)).collect()
        }
        _ => [stmt].into(),
    });

    facts.bound_variables.extend(starred);
    resolve_attributes(body, facts)
}

fn lower_import(alias: &Alias, origin: TextRange) -> Suite {
    let bound = name_expr(alias.asname.as_ref().unwrap_or(&alias.name));
    match library::find_module(&alias.name) {
        Some(module) => stmts_from_template(
            origin,
            "_0 = _1",
            &[bound, name_expr(&module.module_global())],
            vec![],
        ),
        None => raise_import_error(&missing_module_message(&alias.name), origin),
    }
}

fn lower_import_from(module: &str, export: &str, bound: &str, origin: TextRange) -> Suite {
    let Some(module) = library::find_module(module) else {
        return raise_import_error(&missing_module_message(module), origin);
    };
    match module.attribute_global(export) {
        Some(global) => {
            stmts_from_template(origin, "_0 = _1", &[name_expr(bound), name_expr(&global)], vec![])
        }
        None => raise_import_error(&missing_attribute_message(module, export), origin),
    }
}

/// Builds a statement that raises `ImportError`. Only a failing import inside `try` needs this statement, because all
/// other failing imports are rejected earlier.
fn raise_import_error(message: &str, origin: TextRange) -> Suite {
    stmts_from_template(origin, "raise __native_ImportError(_0)", &[string_expr(message)], vec![])
}

/// Replaces a module attribute such as `time.sleep` with the global variable that holds it, wherever `time` can only
/// refer to the module.
fn resolve_attributes(
    body: &mut Suite,
    facts: &mut ProgramFacts,
) -> Result<(), UnsupportedConstruct> {
    let refusals = RefCell::new(Vec::new());
    let functions = RefCell::new(Vec::new());
    rewrite_expressions(body, &|expr| {
        let Expr::Attribute(it) = &*expr else { return };
        let module =
            as_identifier(&it.value).and_then(|id| library::find_module(facts.resolve_module(id)?));
        let Some(module) = module else {
            return;
        };
        if facts.assigned_attributes.contains(it.attr.as_str()) {
            return;
        }

        match module.attribute_global(&it.attr) {
            Some(global) => {
                functions.borrow_mut().extend(module.is_function(&global).then(|| global.clone()));
                *expr = name_expr(&global);
            }
            None => {
                let message =
                    format!("AttributeError: {}", missing_attribute_message(module, &it.attr));
                refusals.borrow_mut().push(UnsupportedConstruct { offset: expr.start(), message });
            }
        }
    });

    facts.functions.extend(functions.into_inner());
    refusals.into_inner().into_iter().next().map_or(Ok(()), Err)
}
