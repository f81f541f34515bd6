//! Routes calls and attributes through helpers that meter built-ins and apply descriptors.

use ruff_python_ast::visitor::transformer::{self, Transformer};
use ruff_python_ast::{Expr, ExprAttribute, Suite};

use super::facts::ProgramFacts;
use super::syntax::{call, identifier, is_generated, name, string, take, wrap};

/// How a built-in method is charged. See `runtime/calls.py`.
#[derive(Clone, Copy, PartialEq)]
pub enum Metering {
    /// The method takes constant time.
    Free,
    /// `runtime/calls.py` has its own `__invoke_` function for it.
    Custom,
    /// This function of `runtime/calls.py` charges for it, and returns the arguments.
    ChargedBy(&'static str),
}

/// The methods of the interpreter's types, and those that the runtime adds.
pub const METHODS: [(Metering, &str); 6] = [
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

fn metering(method: &str) -> Option<Metering> {
    let has = |names: &str| names.split(' ').any(|name| name == method);
    METHODS.iter().find(|(_, names)| has(names)).map(|(metering, _)| *metering)
}

pub fn lower(body: &mut Suite, facts: &ProgramFacts) {
    CallRewriter(facts).visit_body(body);
}

struct CallRewriter<'a>(&'a ProgramFacts);

impl CallRewriter<'_> {
    /// Returns whether an attribute has to be read by `__attr`, unless it is a built-in method.
    fn is_special(&self, attribute: &ExprAttribute) -> bool {
        let callee = attribute.value.as_call_expr().and_then(|call| identifier(&call.func));
        let name = attribute.attr.as_str();
        callee == Some("__super")
            || name.starts_with("__")
            || self.0.special_attributes.contains(name)
    }

    /// Returns whether calling this attribute needs no helper.
    fn is_direct(&self, method: &ExprAttribute) -> bool {
        let (facts, name) = (self.0, method.attr.as_str());
        let is_cheap = match metering(name) {
            Some(metering) => metering == Metering::Free,
            None => facts.is_plain && facts.methods.contains(name),
        };
        is_cheap && !self.is_special(method) && !facts.assigned_attributes.contains(name)
    }
}

impl Transformer for CallRewriter<'_> {
    fn visit_annotation(&self, _: &mut Expr) {}

    fn visit_expr(&self, expr: &mut Expr) {
        match expr {
            Expr::Call(it) => {
                match &mut *it.func {
                    Expr::Attribute(method) if self.is_direct(method) => {
                        self.visit_expr(&mut method.value);
                    }
                    Expr::Name(function) if self.0.is_function(&function.id) => {}
                    // The attributes of modules have two pairs of underscores.
                    Expr::Name(it) if is_generated(&it.id) && !it.id[2..].contains("__") => {}
                    callee => {
                        self.visit_expr(callee);
                        wrap(callee, "__fn");
                    }
                }
                self.visit_arguments(&mut it.arguments);
            }
            Expr::Attribute(it) if it.ctx.is_load() => {
                let invoke = metering(&it.attr).map(|_| name(&format!("__invoke_{}", it.attr)));
                let is_routed = invoke.is_some() || self.is_special(it);
                self.visit_expr(&mut it.value);
                if is_routed {
                    let parts = [take(&mut it.value), string(&it.attr)];
                    *expr = call("__attr", parts.into_iter().chain(invoke));
                }
            }
            _ => transformer::walk_expr(self, expr),
        }
    }
}
