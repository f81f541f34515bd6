//! The names that a program defines and uses. The passes skip code that these facts show to be simple.

use std::collections::{BTreeMap, BTreeSet};

use ruff_python_ast::{Expr, ExprContext, Parameters, Stmt};

use super::super::library;
use super::imports::PRELOADED_MODULES;
use super::syntax::{Node, inspect_all};

type Names = BTreeSet<String>;

/// Names whose use means that attributes are accessed dynamically.
const REFLECTION_NAMES: [&str; 6] = ["vars", "setattr", "delattr", "__dict__", "type", "property"];
/// Special methods that the interpreter calls by itself.
const PLAIN_METHODS: [&str; 3] = ["__init__", "__repr__", "__str__"];

/// Facts about a whole program. They go by names alone and ignore scopes, which errs on the safe side.
#[derive(Default)]
pub struct ProgramFacts {
    /// Every variable that is read.
    pub read_variables: Names,
    /// Every attribute name.
    pub attributes: Names,
    /// Variables that are bound other than by `import` or a plain `def`.
    pub variables: Names,
    /// Names that a plain `def` binds outside a class.
    pub functions: Names,
    /// Names that a plain `def` binds in a class.
    pub methods: Names,
    /// Attributes that are assigned to, and class variables.
    pub assigned_attributes: Names,
    /// Attributes that may be descriptors or deleted.
    pub special_attributes: Names,
    /// Variables that are deleted.
    pub deleted_variables: Names,
    /// The module that `import` binds to each name, or `None` if there are several.
    pub modules: BTreeMap<String, Option<String>>,
    /// Whether the program uses no inheritance, operator overloading or reflection, and imports only preloaded modules.
    pub is_plain: bool,
}

impl ProgramFacts {
    /// Collects the facts of a module.
    pub fn collect(body: &[Stmt]) -> ProgramFacts {
        let mut facts = ProgramFacts { is_plain: true, ..ProgramFacts::default() };
        let mut members = Vec::new();
        inspect_all(body, &mut |node| match node {
            Node::Expr(expr) => facts.add_expression(expr),
            Node::Stmt(stmt) if members.contains(&std::ptr::from_ref(stmt)) => {
                facts.add_member(stmt)
            }
            Node::Stmt(stmt) => {
                if let Stmt::ClassDef(class) = stmt {
                    members.extend(class.body.iter().map(std::ptr::from_ref));
                }
                facts.add_statement(stmt);
            }
        });
        let is_used =
            |name: &&str| facts.read_variables.contains(*name) || facts.attributes.contains(*name);
        facts.is_plain &= !REFLECTION_NAMES.iter().any(is_used);
        facts
    }

    /// Returns whether a name always refers to a function that is written in Python.
    pub fn is_function(&self, name: &str) -> bool {
        let is_defined = self.functions.contains(name) || library::is_builtin_function(name);
        is_defined && !self.variables.contains(name) && !self.modules.contains_key(name)
    }

    /// Returns whether a name always refers to the built-in of that name.
    pub fn is_builtin(&self, name: &str) -> bool {
        !self.variables.contains(name)
            && !self.functions.contains(name)
            && !self.modules.contains_key(name)
    }

    /// Returns the module that a name always refers to.
    pub fn module<'a>(&'a self, name: &'a str) -> Option<&'a str> {
        if self.variables.contains(name) || self.functions.contains(name) {
            return None;
        }
        match self.modules.get(name) {
            Some(module) => module.as_deref(),
            None => PRELOADED_MODULES.contains(&name).then_some(name),
        }
    }

    fn add_expression(&mut self, expr: &Expr) {
        match expr {
            Expr::Name(name) => {
                let names = match name.ctx {
                    ExprContext::Store => &mut self.variables,
                    ExprContext::Del => &mut self.deleted_variables,
                    ExprContext::Load | ExprContext::Invalid => &mut self.read_variables,
                };
                names.insert(name.id.to_string());
            }
            Expr::Attribute(attribute) => {
                let name = attribute.attr.to_string();
                match attribute.ctx {
                    ExprContext::Store => self.assigned_attributes.insert(name.clone()),
                    ExprContext::Del => self.special_attributes.insert(name.clone()),
                    ExprContext::Load | ExprContext::Invalid => false,
                };
                self.attributes.insert(name);
            }
            Expr::Lambda(lambda) => lambda.parameters.iter().for_each(|it| self.add_parameters(it)),
            _ => {}
        }
    }

    fn add_parameters(&mut self, parameters: &Parameters) {
        self.variables.extend(parameters.iter().map(|parameter| parameter.name().to_string()));
    }

    fn add_member(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::FunctionDef(method) => {
                let name = method.name.as_str();
                self.is_plain &= !name.starts_with("__") || PLAIN_METHODS.contains(&name);
                let is_decorated = !method.decorator_list.is_empty();
                let names =
                    if is_decorated { &mut self.special_attributes } else { &mut self.methods };
                names.insert(name.to_string());
                self.add_parameters(&method.parameters);
            }
            Stmt::Assign(assign) => {
                for name in assign.targets.iter().filter_map(Expr::as_name_expr) {
                    self.is_plain &= !name.id.starts_with("__");
                    self.assigned_attributes.insert(name.id.to_string());
                    if assign.value.is_call_expr() {
                        self.special_attributes.insert(name.id.to_string());
                    }
                }
            }
            Stmt::AnnAssign(assign) => {
                self.assigned_attributes
                    .extend(assign.target.as_name_expr().map(|name| name.id.to_string()));
            }
            _ => self.add_statement(stmt),
        }
    }

    fn add_statement(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::FunctionDef(function) => {
                let is_decorated = !function.decorator_list.is_empty();
                let names = if is_decorated { &mut self.variables } else { &mut self.functions };
                names.insert(function.name.to_string());
                self.add_parameters(&function.parameters);
            }
            Stmt::ClassDef(class) => {
                self.variables.insert(class.name.to_string());
                self.is_plain &= class.bases().is_empty() && class.decorator_list.is_empty();
            }
            Stmt::Import(import) => {
                for alias in &import.names {
                    let module = Some(alias.name.to_string());
                    let name = alias.asname.as_ref().unwrap_or(&alias.name).to_string();
                    let known = self.modules.entry(name).or_insert(module.clone());
                    *known = known.take().filter(|known| Some(known) == module.as_ref());
                    self.is_plain &= PRELOADED_MODULES.contains(&alias.name.as_str());
                }
            }
            Stmt::ImportFrom(import) => {
                let names = import.names.iter().map(|it| it.asname.as_ref().unwrap_or(&it.name));
                self.variables.extend(names.map(|name| name.to_string()));
                self.is_plain &=
                    PRELOADED_MODULES.contains(&import.module.as_deref().unwrap_or_default());
            }
            _ => {}
        }
    }
}
