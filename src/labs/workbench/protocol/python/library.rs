//! The Python code that comes with the lab, and the linker, which adds to a program only the library definitions that
//! the program uses.
//!
//! The files in `runtime/` are written in the subset of Python that the interpreter supports, and share one namespace.
//! `modules/` is ordinary Python that is lowered like a program; the attribute `sleep` of the module `time` becomes the
//! global `__time__sleep`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use ruff_python_ast::{Expr, Stmt, Suite};
use ruff_python_codegen::{Generator, Indentation};
use ruff_python_parser::parse_module;
use ruff_source_file::LineEnding;

use super::lower::syntax::{as_identifier, rewrite_expressions};
use super::lower::{self, METHOD_METERING, Metering};

/// The runtime, in the order in which its definitions run.
const RUNTIME_SOURCES: [&str; 10] = [
    include_str!("runtime/meter.py"),
    include_str!("runtime/iteration.py"),
    include_str!("runtime/operators.py"),
    include_str!("runtime/items.py"),
    include_str!("runtime/objects.py"),
    include_str!("runtime/text.py"),
    include_str!("runtime/builtins.py"),
    include_str!("runtime/calls.py"),
    include_str!("runtime/exceptions.py"),
    include_str!("runtime/world.py"),
];

/// The interpreter's built-ins that the library uses. The library refers to them as `__native_NAME`, because a program
/// may redefine the plain names.
const NATIVE_BUILTINS: &str = "abs all any bin bool bytes chr dict enumerate float frozenset getattr hasattr hash id int \
    isinstance iter len list max min next pow print range repr round set setattr slice sorted str sum tuple type zip \
    AttributeError BaseException Exception ImportError IndexError KeyError MemoryError NameError OSError \
    OverflowError RecursionError RuntimeError StopIteration SystemExit TimeoutError TypeError ValueError";

macro_rules! modules {
    ($($name:literal)*) => {
        [$(Module::new($name, include_str!(concat!("modules/", $name, ".py")))),*]
    };
}

static MODULES: [Module; 30] = modules!(
    "abc" "asyncio" "base64" "binascii" "bisect" "collections" "copy" "dataclasses" "datetime" "enum" "functools"
    "heapq" "itertools" "json" "logging" "math" "operator" "pprint" "queue" "random" "re" "signal" "statistics" "sys"
    "threading" "time" "traceback" "typing" "unicodedata" "uuid"
);
/// Modules that can be imported but are empty.
static EMPTY_MODULES: [Module; 2] = [Module::new("os", ""), Module::new("pathlib", "")];

/// One top-level statement of the library.
struct Definition {
    name: String,
    code: String,
    is_function: bool,
}

/// A module that programs can import.
pub struct Module {
    /// The name after `import`.
    pub name: &'static str,
    source: &'static str,
    definitions: OnceLock<Vec<Definition>>,
}

/// Returns the module with this name.
pub fn find_module(name: &str) -> Option<&'static Module> {
    let name = if name == "collections.abc" { "typing" } else { name };
    MODULES.iter().chain(&EMPTY_MODULES).find(|module| module.name == name)
}

/// Lists the modules for an error message.
pub fn module_names() -> String {
    MODULES.iter().map(|module| module.name).collect::<Vec<_>>().join(", ")
}

/// Returns whether the runtime defines the built-in `name` as a function.
pub fn is_builtin_function(name: &str) -> bool {
    find_builtin(name).is_some_and(|definition| definition.is_function)
}

/// Returns whether the runtime defines or replaces this built-in.
pub fn has_builtin(name: &str) -> bool {
    find_builtin(name).is_some()
}

fn find_builtin(name: &str) -> Option<&'static Definition> {
    runtime_definitions()
        .iter()
        .find(|definition| definition.name.strip_prefix("__builtin_") == Some(name))
}

impl Module {
    const fn new(name: &'static str, source: &'static str) -> Module {
        Module { name, source, definitions: OnceLock::new() }
    }

    /// Returns the names of the module's public attributes.
    pub fn exports(&self) -> impl Iterator<Item = &str> {
        let prefix = self.prefixed_name("").len();
        let names = self.definitions().iter().map(move |definition| &definition.name[prefix..]);
        names.filter(|name| !name.starts_with('_'))
    }

    /// Returns the global variable that holds a public attribute.
    pub fn attribute_global(&self, attribute: &str) -> Option<String> {
        self.exports().any(|name| name == attribute).then(|| self.prefixed_name(attribute))
    }

    /// Returns whether the module defines `global` as a function written in Python.
    pub fn is_function(&self, global: &str) -> bool {
        self.definitions().iter().any(|it| it.name == global && it.is_function)
    }

    /// Returns the global variable that holds the module itself.
    pub fn module_global(&self) -> String {
        format!("__module_{}", self.name)
    }

    fn prefixed_name(&self, name: &str) -> String {
        format!("__{}__{name}", self.name)
    }

    fn definitions(&self) -> &[Definition] {
        self.definitions.get_or_init(|| {
            let mut body = parse_library_source(self.source);
            let facts = lower::lower_library(&mut body);
            let defined_names: Vec<String> =
                body.iter_mut().filter_map(defined_name).map(|it| it.to_string()).collect();
            let rename = |name: &str| match name {
                _ if defined_names.iter().any(|defined_names| defined_names == name) => {
                    Some(self.prefixed_name(name))
                }
                _ if facts.bound_variables.contains(name) => None,
                _ if has_builtin(name) => Some(format!("__builtin_{name}")),
                _ => native_alias(name),
            };

            to_definitions(body, &rename)
        })
    }
}

fn runtime_definitions() -> &'static [Definition] {
    static DEFINITIONS: OnceLock<Vec<Definition>> = OnceLock::new();
    DEFINITIONS.get_or_init(|| {
        let mut source = RUNTIME_SOURCES.concat();
        let mut methods = String::new();
        for (metering, names) in METHOD_METERING {
            for name in names.split(' ') {
                methods += &format!("'{name}', ");
                let arguments = match metering {
                    Metering::Custom => continue,
                    Metering::Free => "args".to_string(),
                    Metering::ChargedBy(charge) => format!("{charge}(owner, args, kwargs)"),
                };

                // Methods such as `get` and `pop` return an existing value, so only methods that create a value have
                // their result checked by `__made`.
                let is_new = matches!(metering, Metering::ChargedBy("__method_arguments" | "__deep_arguments"));
                let check = if is_new { "__made" } else { "" };
                source += &format!(
                    "def __invoke_{name}(owner, args, kwargs):\n args = {arguments}\n \
                     return {check}(owner.{name}(*args, **kwargs) if kwargs else owner.{name}(*args))\n"
                );
            }
        }

        source += &format!("__METHODS = {{{methods}}}\n");
        to_definitions(parse_library_source(&source), &native_alias)
    })
}

fn native_alias(name: &str) -> Option<String> {
    NATIVE_BUILTINS
        .split_whitespace()
        .any(|known| known == name)
        .then(|| format!("__native_{name}"))
}

/// Parses library code into statements, each of which defines a single name.
fn parse_library_source(source: &str) -> Suite {
    let mut body = Suite::new();
    for stmt in parse_module(source).expect("the library is valid Python").into_suite() {
        let Stmt::ImportFrom(import) = stmt else {
            body.push(stmt);
            continue;
        };

        for mut alias in import.names.clone() {
            alias.asname.get_or_insert(alias.name.clone());
            let names = vec![alias];
            body.push(Stmt::ImportFrom(ruff_python_ast::StmtImportFrom {
                names,
                ..import.clone()
            }));
        }
    }
    body
}

fn defined_name(stmt: &mut Stmt) -> Option<&mut ruff_python_ast::name::Name> {
    match stmt {
        Stmt::FunctionDef(it) => Some(&mut it.name.id),
        Stmt::ClassDef(it) => Some(&mut it.name.id),
        Stmt::Assign(it) => it.targets[0].as_name_expr_mut().map(|name| &mut name.id),
        Stmt::ImportFrom(it) => it.names[0].asname.as_mut().map(|name| &mut name.id),
        _ => None,
    }
}

fn to_definitions(mut body: Suite, rename: &dyn Fn(&str) -> Option<String>) -> Vec<Definition> {
    rewrite_expressions(&mut body, &|expr| {
        if let (Some(renamed), Expr::Name(name)) = (as_identifier(expr).and_then(rename), expr) {
            name.id = renamed.into();
        }
    });

    let define = |mut stmt: Stmt| {
        let name = defined_name(&mut stmt).expect("each statement of the library defines a name");
        if let Some(renamed) = rename(name) {
            *name = renamed.into();
        }

        let name = name.to_string();
        Definition {
            name,
            code: statement_to_source(&stmt),
            is_function: stmt.is_function_def_stmt(),
        }
    };

    body.into_iter().map(define).collect()
}

/// Prints a statement as source code that ends with a line break.
pub fn statement_to_source(stmt: &Stmt) -> String {
    Generator::new(&Indentation::new(" ".into()), LineEnding::Lf).stmt(stmt) + "\n"
}

/// Returns the library code that has to run before `program`.
///
/// If the program uses a module as a value, the module object contains only the attributes for which `is_wanted`
/// returns true.
pub fn link(program: &str, is_wanted: &dyn Fn(&str) -> bool) -> String {
    // The keys sort the definitions into execution order: native built-ins, the runtime, module contents, and then
    // module objects.
    let mut linked: BTreeMap<(usize, &str, usize), String> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    let mut pending = vec![program.to_string()];
    while let Some(code) = pending.pop() {
        let words = code.split(|character: char| !character.is_alphanumeric() && character != '_');
        for word in words.filter(|word| word.starts_with("__") && seen.insert(word.to_string())) {
            if let Some((order, code)) = resolve_definition(word, is_wanted) {
                pending.push(code.clone());
                linked.insert(order, code);
            }
        }
    }

    linked.into_values().collect()
}

fn resolve_definition(
    name: &str,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Option<((usize, &'static str, usize), String)> {
    let find = |stage, owner, definitions: &[Definition]| {
        let index = definitions.iter().position(|definition| definition.name == name)?;
        Some(((stage, owner, index), definitions[index].code.clone()))
    };
    if let Some(builtin) = name.strip_prefix("__native_") {
        let builtin = NATIVE_BUILTINS.split_whitespace().find(|known| *known == builtin)?;
        return Some(((0, builtin, 0), format!("{name} = {builtin}\n")));
    }
    if let Some(module) = name.strip_prefix("__module_").and_then(find_module) {
        let member = |export: &str| format!("'{export}': {}, ", module.prefixed_name(export));
        let members: String = module.exports().filter(|it| is_wanted(it)).map(member).collect();
        let code = format!("{name} = __module('{}', {{{members}}})\n", module.name);
        return Some(((3, module.name, 0), code));
    }

    match name[2..].split_once("__").and_then(|(owner, _)| find_module(owner)) {
        Some(module) => find(2, module.name, module.definitions()),
        None => find(1, "", runtime_definitions()),
    }
}
