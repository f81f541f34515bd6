//! Collects the names that a program defines and uses. The lowering passes use these names to skip rewrites that the
//! program does not need.

use std::collections::{BTreeMap, BTreeSet};

use ruff_python_ast::{Expr, ExprContext, Parameters, Stmt};

use super::imports::PRELOADED_MODULES;
use super::syntax::{AstNode, inspect_all, unbound_variable};
use crate::protocol::python::library;

type Names = BTreeSet<String>;

/// Names that indicate reflection: a program that uses any of them may access attributes dynamically.
const REFLECTION_NAMES: [&str; 6] = ["vars", "setattr", "delattr", "__dict__", "type", "property"];
/// Special methods that the interpreter calls by itself.
const NATIVELY_SUPPORTED_METHODS: [&str; 3] = ["__init__", "__repr__", "__str__"];

/// The names that a whole program defines and uses. Scopes are ignored, which is conservative: it can only cause
/// unnecessary rewrites.
#[derive(Default)]
pub struct ProgramFacts {
    /// Every variable that is read.
    pub read_variables: Names,
    /// Every attribute name.
    pub attributes: Names,
    /// Variables that are bound by anything other than `import` or an undecorated `def`.
    pub bound_variables: Names,
    /// Names that an undecorated `def` binds outside a class.
    pub functions: Names,
    /// Names that an undecorated `def` binds in a class.
    pub methods: Names,
    /// Attributes that are assigned to, and class variables.
    pub assigned_attributes: Names,
    /// Attributes that may be descriptors or deleted.
    pub special_attributes: Names,
    /// Variables that are deleted.
    pub deleted_variables: Names,
    /// The module that `import` binds to each name, or `None` if different imports bind different modules to the name.
    pub modules: BTreeMap<String, Option<String>>,
    /// Whether the program uses no inheritance, operator overloading or reflection, and imports only preloaded modules.
    pub uses_only_basic_features: bool,
}

impl ProgramFacts {
    /// Collects the facts of a module.
    pub fn collect(body: &[Stmt]) -> ProgramFacts {
        let mut facts = ProgramFacts { uses_only_basic_features: true, ..ProgramFacts::default() };
        let mut members = Vec::new();
        inspect_all(body, &mut |node| match node {
            AstNode::Expr(expr) => facts.add_expression(expr),
            AstNode::Stmt(stmt) if members.contains(&std::ptr::from_ref(stmt)) => {
                facts.add_class_member(stmt)
            }
            AstNode::Stmt(stmt) => {
                if let Stmt::ClassDef(class) = stmt {
                    members.extend(class.body.iter().map(std::ptr::from_ref));
                }
                facts.add_statement(stmt);
            }
        });

        let is_used =
            |name: &&str| facts.read_variables.contains(*name) || facts.attributes.contains(*name);
        facts.uses_only_basic_features &= !REFLECTION_NAMES.iter().any(is_used);
        facts
    }

    /// Returns whether a name always refers to a function that is written in Python.
    pub fn is_function(&self, name: &str) -> bool {
        let is_defined = self.functions.contains(name) || library::is_builtin_function(name);
        is_defined && !self.bound_variables.contains(name) && !self.modules.contains_key(name)
    }

    /// Returns whether a name always refers to the built-in of that name.
    pub fn is_builtin(&self, name: &str) -> bool {
        !self.bound_variables.contains(name)
            && !self.functions.contains(name)
            && !self.modules.contains_key(name)
    }

    /// Returns the module that a name always refers to.
    pub fn resolve_module<'a>(&'a self, name: &'a str) -> Option<&'a str> {
        if self.bound_variables.contains(name) || self.functions.contains(name) {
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
                    ExprContext::Store => &mut self.bound_variables,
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
        self.bound_variables
            .extend(parameters.iter().map(|parameter| parameter.name().to_string()));
    }

    fn add_class_member(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::FunctionDef(method) => {
                let name = method.name.as_str();
                self.uses_only_basic_features &=
                    !name.starts_with("__") || NATIVELY_SUPPORTED_METHODS.contains(&name);
                let is_decorated = !method.decorator_list.is_empty();
                let names =
                    if is_decorated { &mut self.special_attributes } else { &mut self.methods };
                names.insert(name.to_string());
                self.add_parameters(&method.parameters);
            }
            Stmt::Assign(assign) => {
                for name in assign.targets.iter().filter_map(Expr::as_name_expr) {
                    self.uses_only_basic_features &= !name.id.starts_with("__");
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
        self.deleted_variables.extend(unbound_variable(stmt).map(str::to_string));

        match stmt {
            Stmt::FunctionDef(function) => {
                let is_decorated = !function.decorator_list.is_empty();
                let names =
                    if is_decorated { &mut self.bound_variables } else { &mut self.functions };
                names.insert(function.name.to_string());
                self.add_parameters(&function.parameters);
            }
            Stmt::ClassDef(class) => {
                self.bound_variables.insert(class.name.to_string());
                self.uses_only_basic_features &=
                    class.bases().is_empty() && class.decorator_list.is_empty();
            }
            Stmt::Import(import) => {
                for alias in &import.names {
                    let module = Some(alias.name.to_string());
                    let name = alias.asname.as_ref().unwrap_or(&alias.name).to_string();
                    let known = self.modules.entry(name).or_insert(module.clone());
                    *known = known.take().filter(|known| Some(known) == module.as_ref());
                    self.uses_only_basic_features &=
                        PRELOADED_MODULES.contains(&alias.name.as_str());
                }
            }
            Stmt::ImportFrom(import) => {
                let names = import.names.iter().map(|it| it.asname.as_ref().unwrap_or(&it.name));
                self.bound_variables.extend(names.map(|name| name.to_string()));
                self.uses_only_basic_features &=
                    PRELOADED_MODULES.contains(&import.module.as_deref().unwrap_or_default());
            }
            _ => {}
        }
    }
}
