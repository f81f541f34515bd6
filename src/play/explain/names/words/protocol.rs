//! The protocols' names for timers and fields, in the reader's language. A name without a translation stays as it is.

use faultline_sim::language::{translate, translate_in};
use faultline_sim::{Value, tr};

pub(crate) const TIMER_CONTEXT: &str = "name of a timer";

/// Returns the name of a timer. An id at its end, as in `suspect-n2`, is kept.
pub fn timer_name(timer: &str) -> String {
    let id_start =
        if timer.ends_with(|c: char| c.is_ascii_digit()) { timer.rfind('-') } else { None };
    let (name, id) = timer.split_at(id_start.unwrap_or(timer.len()));
    format!("{}{id}", translate_in(TIMER_CONTEXT, name))
}

/// Returns the name of a field, which labs mark with the context `field`.
pub(crate) fn field_name(field: &str) -> &str {
    translate_in("field", field)
}

/// Returns a field's name and value: `term 4`.
pub fn describe_field(field: &str, value: &Value) -> String {
    let text = value.to_string();
    let value = match value {
        Value::None => tr!("value of a field" => "none"),
        Value::Flag(true) => tr!("yes"),
        Value::Flag(false) => tr!("no"),
        Value::Nodes(nodes) if nodes.is_empty() => tr!("nobody"),
        _ => translate(&text),
    };
    format!("{} {value}", field_name(field))
}
