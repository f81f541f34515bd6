//! The values that a node's field can have, against which conditions are checked.

use crate::Value;

/// The type of a [field](crate::Field).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldType {
    /// `yes` or `no`.
    Flag,
    /// A whole number, or `none`.
    Number,
    /// A whole number, this word, or `none`.
    NumberOr(&'static str),
    /// Any number of nodes.
    Nodes,
    /// One of these words.
    Words(&'static [&'static str]),
    /// Any text, or `none`.
    Text,
    /// Any value, because the type is not known.
    Any,
}

/// Field names with their types. See [`Spec::FIELD_TYPES`](crate::Spec::FIELD_TYPES).
pub type FieldTypes = &'static [(&'static str, FieldType)];

impl FieldType {
    /// Returns the type of a field from the lab's declarations, or else from its current value.
    pub fn of(name: &str, value: &Value, declared: FieldTypes) -> FieldType {
        match value {
            _ if let Some((_, kind)) = declared.iter().find(|it| it.0 == name) => *kind,
            Value::Flag(_) => FieldType::Flag,
            Value::Number(_) => FieldType::Number,
            Value::Node(_) | Value::Nodes(_) => FieldType::Nodes,
            Value::None | Value::Word(_) | Value::Text(_) => FieldType::Any,
        }
    }
}
