//! Detects unsupported Python before the run, and suggests an alternative for each construct.

use ruff_python_ast::{Expr, Number, Stmt, StmtClassDef};
use ruff_text_size::{Ranged, TextRange, TextSize};

use super::syntax::{AstNode, any_subexpression, as_identifier, inspect_all};
use crate::protocol::python::library::{self, Module};

/// Special methods and attributes that work in a class, besides the operators.
const SUPPORTED_SPECIAL_NAMES: &str = "init post_init repr str format eq ne lt le gt ge hash bool len contains iter next reversed \
    getitem setitem delitem call enter exit int float index abs neg pos invert round doc slots match_args";
const OPERATOR_METHOD_NAMES: &str =
    "add sub mul matmul truediv floordiv mod pow lshift rshift and or xor";

/// Built-ins that are not available, each with advice on what to use instead.
const MISSING_BUILTINS: [(&str, &str); 5] = [
    ("open", "there are no files: use save(value), and `saved` after a restart"),
    ("input", "there is no keyboard: `command n1 ask WORD` sends a word to receive()"),
    ("eval exec compile globals locals __import__", "use a dictionary of functions or values"),
    ("bytearray memoryview", "use bytes or a list of numbers"),
    ("complex", "use a pair of floats"),
];

/// Modules that are missing or empty, each with advice on what to use instead.
const MISSING_MODULES: [(&str, &str); 7] = [
    ("hashlib hmac zlib", "use hash(value), which is the same on every node here"),
    ("socket requests http urllib", "use send(node, kind, value) or call(node, kind, value)"),
    ("os pathlib pickle shelve sqlite3 io", "there are no files: use save(value) and `saved`"),
    ("contextlib", "write a class with __enter__ and __exit__, or use try and finally"),
    ("secrets", "use the module random"),
    ("decimal fractions numpy", "use integers, floats and lists"),
    (
        "threading asyncio multiprocessing concurrent sched subprocess",
        "use time.sleep(seconds) to wait, and set_timer(name, seconds, function) for work in the background",
    ),
];

/// A construct that cannot run.
pub struct UnsupportedConstruct {
    /// Offset of the refused construct in the source.
    pub offset: TextSize,
    /// The error message, including advice on what to use instead.
    pub message: String,
}

fn find_alternative(table: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    table.iter().find(|(names, _)| is_listed(name, names)).map(|(_, instead)| *instead)
}

fn is_listed(name: &str, names: &str) -> bool {
    names.split_whitespace().any(|known| known == name)
}

/// Returns the error message for importing a module that is not available.
pub fn missing_module_message(name: &str) -> String {
    let instead = find_alternative(&MISSING_MODULES, name.split('.').next().unwrap_or(name));
    let known =
        || format!("write what you need yourself, or use one of {}", library::module_names());
    format!("there is no module '{name}' here; {}", instead.map_or_else(known, str::to_string))
}

/// Returns the error message for an attribute that the lab's version of `module` lacks.
pub fn missing_attribute_message(module: &Module, attribute: &str) -> String {
    let instead = find_alternative(&MISSING_MODULES, module.name).map_or_else(
        || format!("use one of {}", module.exports().collect::<Vec<_>>().join(", ")),
        str::to_string,
    );
    format!("module '{}' has no attribute '{attribute}' here; {instead}", module.name)
}

/// Checks that a program uses only supported Python. The error describes the first unsupported construct.
pub fn check_supported(body: &[Stmt]) -> Result<(), UnsupportedConstruct> {
    let facts = super::facts::ProgramFacts::collect(body);
    let mut found = Vec::new();
    let mut guarded = Vec::<TextRange>::new();
    inspect_all(body, &mut |node| match node {
        AstNode::Stmt(Stmt::Try(it)) if !it.is_star => {
            guarded.extend(it.body.iter().map(Ranged::range))
        }
        AstNode::Stmt(Stmt::ClassDef(class)) => found.extend(check_class(class)),
        AstNode::Stmt(stmt) => {
            let is_optional = guarded.contains(&stmt.range());
            let message =
                check_statement(stmt).or_else(|| check_import(stmt).filter(|_| !is_optional));
            found.extend(
                message.map(|message| UnsupportedConstruct { offset: stmt.start(), message }),
            );
        }
        AstNode::Expr(expr) => {
            let builtin = as_identifier(expr).filter(|id| facts.is_builtin(id));
            let missing =
                builtin.and_then(|id| Some((id, find_alternative(&MISSING_BUILTINS, id)?)));
            let message =
                missing.map(|(id, instead)| unsupported_message(&format!("`{id}`"), instead));
            let message = message.or_else(|| check_expression(expr));
            found.extend(
                message.map(|message| UnsupportedConstruct { offset: expr.start(), message }),
            );
        }
    });

    found.into_iter().min_by_key(|refusal| refusal.offset).map_or(Ok(()), Err)
}

fn unsupported_message(construct: &str, instead: &str) -> String {
    format!("NotImplementedError: {construct} does not work here; {instead}")
}

fn check_import(stmt: &Stmt) -> Option<String> {
    let message = match stmt {
        Stmt::Import(it) => missing_module_message(
            &it.names.iter().find(|it| library::find_module(&it.name).is_none())?.name,
        ),
        Stmt::ImportFrom(it) => {
            let name =
                Some(it.module.as_deref().unwrap_or(".")).filter(|it| *it != "__future__")?;
            let Some(module) = library::find_module(name) else {
                return Some(format!("ImportError: {}", missing_module_message(name)));
            };

            let mut names = it.names.iter().map(|alias| alias.name.as_str());
            missing_attribute_message(
                module,
                names.find(|it| *it != "*" && module.attribute_global(it).is_none())?,
            )
        }
        _ => return None,
    };

    Some(format!("ImportError: {message}"))
}

fn check_statement(stmt: &Stmt) -> Option<String> {
    Some(match stmt {
        Stmt::Try(_) => unsupported_message("`except*`", "use `except`"),
        Stmt::For(it) if it.is_async => unsupported_message("`async for`", "use `for`"),
        Stmt::With(it) if it.is_async => unsupported_message("`async with`", "use `with`"),
        _ => return None,
    })
}

fn check_class(class: &StmtClassDef) -> Option<UnsupportedConstruct> {
    let refuse = |at, construct: &str, instead| {
        Some(UnsupportedConstruct { offset: at, message: unsupported_message(construct, instead) })
    };
    let is_harmless = |keyword: &ruff_python_ast::Keyword| keyword.arg.as_deref() == Some("total");
    if !class.keywords().iter().all(is_harmless) {
        return refuse(class.name.start(), "a metaclass", "use a plain base class, such as ABC");
    }

    let bases: Vec<&str> = class.bases().iter().filter_map(as_identifier).collect();
    let collections = "list dict set tuple float deque defaultdict Counter OrderedDict";
    if let Some(base) = bases.iter().find(|base| is_listed(base, collections)) {
        let construct = format!("inheriting from `{base}`");
        return refuse(class.name.start(), &construct, "keep such a value in an attribute");
    }

    class.body.iter().find_map(|stmt| {
        let member = match stmt {
            Stmt::FunctionDef(method) => method.name.as_str(),
            Stmt::Assign(assign) => as_identifier(&assign.targets[0])?,
            Stmt::AnnAssign(_) | Stmt::AugAssign(_) | Stmt::ClassDef(_) | Stmt::Pass(_) => {
                return None;
            }
            Stmt::Expr(it) if it.value.is_literal_expr() => return None,
            _ => {
                return refuse(
                    stmt.start(),
                    "this statement in a class body",
                    "move it into a method",
                );
            }
        };

        let special = member.strip_prefix("__")?.strip_suffix("__")?;
        let operator = special.strip_prefix(['r', 'i']).unwrap_or(special);
        if is_listed(special, SUPPORTED_SPECIAL_NAMES)
            || is_listed(special, OPERATOR_METHOD_NAMES)
            || is_listed(operator, OPERATOR_METHOD_NAMES)
        {
            return None;
        }

        let instead =
            "Python would call it by itself: give it an ordinary name and call it yourself";
        refuse(stmt.start(), &format!("the special method `{member}`"), instead)
    })
}

fn check_expression(expr: &Expr) -> Option<String> {
    let is_dict = |expr: &Expr| match expr {
        Expr::Attribute(it) => it.attr.as_str() == "__dict__",
        Expr::Call(it) => as_identifier(&it.func) == Some("vars"),
        _ => false,
    };

    let changing_dict =
        || unsupported_message("changing `__dict__`", "use setattr(object, name, value)");
    Some(match expr {
        Expr::Yield(_) | Expr::YieldFrom(_) => unsupported_message(
            "`yield`",
            "append the values to a list and return it, or write a generator expression",
        ),
        Expr::TString(_) => unsupported_message("a t-string", "use an f-string"),
        Expr::NumberLiteral(it) => match it.value {
            Number::Complex { .. } => {
                unsupported_message("a complex number", "use a pair of floats")
            }
            _ if it.range.len() > TextSize::new(1_000) => {
                unsupported_message("a number with over 1,000 digits", "use a smaller one")
            }
            _ => return None,
        },
        Expr::Subscript(it) if !it.ctx.is_load() && is_dict(&it.value) => changing_dict(),
        Expr::Attribute(it)
            if is_dict(&it.value) && is_listed(&it.attr, "update pop clear setdefault") =>
        {
            changing_dict()
        }
        Expr::Attribute(it) if !it.ctx.is_load() && is_listed(&it.attr, "__dict__ __class__") => {
            unsupported_message(
                &format!("assigning to `{}`", it.attr),
                "set the attributes one by one",
            )
        }
        Expr::Call(it) if is_listed(as_identifier(&it.func)?, "any all next") => {
            let first = it.arguments.args.first().filter(|first| first.is_generator_expr())?;
            let instead = "write a `for` loop with `break`";
            any_subexpression(first, Expr::is_named_expr)
                .then(|| unsupported_message("`:=` in this generator", instead))?
        }
        _ => return None,
    })
}
