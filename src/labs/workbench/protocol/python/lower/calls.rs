//! Routes calls and attributes through helpers that meter built-ins and apply descriptors.

use ruff_python_ast::visitor::transformer::{self, Transformer};
use ruff_python_ast::{Expr, ExprAttribute, Suite};

use super::facts::ProgramFacts;
use super::syntax::{
    as_identifier, call_expr, is_generated_name, name_expr, string_expr, take_expr, wrap_in_call,
};

/// How the work of a built-in method is charged to the program's budget. See `runtime/calls.py`.
#[derive(Clone, Copy, PartialEq)]
pub enum Metering {
    /// The method takes constant time.
    Free,
    /// `runtime/calls.py` has a dedicated `__invoke_` function for the method.
    Custom,
    /// The named function in `runtime/calls.py` charges for the call, and returns the call's arguments.
    ChargedBy(&'static str),
}

/// How each built-in method is charged. The table covers the methods of the interpreter's types, and those that the
/// runtime adds.
pub const METHOD_METERING: [(Metering, &str); 6] = [
    (Metering::Free, "append appendleft popleft keys values items"),
    (
        Metering::Custom,
        "extend insert sort join format elements popitem move_to_end difference_update intersection_update \
         symmetric_difference_update union intersection difference bit_length is_integer now",
    ),
    (Metering::ChargedBy("__key_arguments"), "get setdefault add"),
    (Metering::ChargedBy("__search_arguments"), "index count remove discard pop"),
    (
        Metering::ChargedBy("__deep_arguments"),
        "issubset issuperset isdisjoint symmetric_difference most_common total",
    ),
    (
        Metering::ChargedBy("__method_arguments"),
        "reverse fromkeys clear copy update lower upper capitalize title swapcase casefold isalpha isdigit isalnum \
         isnumeric isspace islower isupper isascii isdecimal isidentifier istitle find rfind rindex startswith \
         endswith strip lstrip rstrip removeprefix removesuffix split rsplit splitlines partition rpartition replace \
         center ljust rjust zfill expandtabs encode decode hex fromhex extendleft rotate subtract _make _replace \
         _asdict match search fullmatch findall finditer sub group groups groupdict span start end total_seconds \
         isoformat strftime strptime fromisoformat weekday isoweekday timestamp date time timetz today utcoffset tzname",
    ),
];

fn method_metering(method: &str) -> Option<Metering> {
    let has = |names: &str| names.split(' ').any(|name| name == method);
    METHOD_METERING.iter().find(|(_, names)| has(names)).map(|(metering, _)| *metering)
}

pub fn lower(body: &mut Suite, facts: &ProgramFacts) {
    CallRewriter(facts).visit_body(body);
}

struct CallRewriter<'a>(&'a ProgramFacts);

impl CallRewriter<'_> {
    /// Returns whether the attribute needs the lookup helper `__attr` even if it is not a built-in method. That is the
    /// case if the attribute is reached through `super()`, starts with two underscores, or may be a descriptor.
    fn is_special_attribute(&self, attribute: &ExprAttribute) -> bool {
        let callee = attribute.value.as_call_expr().and_then(|call| as_identifier(&call.func));
        let name = attribute.attr.as_str();
        callee == Some("__super")
            || name.starts_with("__")
            || self.0.special_attributes.contains(name)
    }

    /// Returns whether calling this attribute needs no helper.
    fn can_call_directly(&self, method: &ExprAttribute) -> bool {
        let facts = self.0;
        let name = method.attr.as_str();
        let is_cheap = match method_metering(name) {
            Some(metering) => metering == Metering::Free,
            None => facts.uses_only_basic_features && facts.methods.contains(name),
        };
        is_cheap && !self.is_special_attribute(method) && !facts.assigned_attributes.contains(name)
    }
}

impl Transformer for CallRewriter<'_> {
    fn visit_annotation(&self, _: &mut Expr) {}

    fn visit_expr(&self, expr: &mut Expr) {
        match expr {
            Expr::Call(it) => {
                match &mut *it.func {
                    Expr::Attribute(method) if self.can_call_directly(method) => {
                        self.visit_expr(&mut method.value);
                    }
                    Expr::Name(function) if self.0.is_function(&function.id) => {}
                    // Runtime helpers (`__name`) are called directly. Module attributes (`__module__name`) contain a
                    // second pair of underscores, so this arm does not match them.
                    Expr::Name(it) if is_generated_name(&it.id) && !it.id[2..].contains("__") => {}
                    callee => {
                        self.visit_expr(callee);
                        wrap_in_call(callee, "__fn");
                    }
                }

                self.visit_arguments(&mut it.arguments);
            }
            Expr::Attribute(it) if it.ctx.is_load() => {
                let invoke =
                    method_metering(&it.attr).map(|_| name_expr(&format!("__invoke_{}", it.attr)));
                let is_routed = invoke.is_some() || self.is_special_attribute(it);
                self.visit_expr(&mut it.value);
                if is_routed {
                    let parts = [take_expr(&mut it.value), string_expr(&it.attr)];
                    *expr = call_expr("__attr", parts.into_iter().chain(invoke));
                }
            }
            _ => transformer::walk_expr(self, expr),
        }
    }
}
