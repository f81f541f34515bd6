//! Compares a node's views before and after a step.

use std::mem::replace;

use crate::trace::Change;
use crate::view::{Look, NodeView, Value};

/// Appends the differences between two views of a node to `changes`.
pub(crate) fn diff_views(mut before: NodeView, after: &NodeView, changes: &mut Vec<Change>) {
    if !is_same_name(before.role, after.role) {
        changes.push(Change {
            field: "role",
            old: before.role.into(),
            new: after.role.into(),
            // Role changes are turning points of the run, except for a client, whose role only shows its current
            // activity.
            notable: after.look != Look::Client,
        });
    }

    for (index, new) in after.fields.iter().enumerate() {
        let old = match before.fields.get_mut(index) {
            Some(old)
                if is_same_name(old.name, new.name) && is_same_value(&old.value, &new.value) =>
            {
                continue;
            }
            Some(old) if is_same_name(old.name, new.name) => replace(&mut old.value, Value::None),
            // Searching by name is rarely needed, because only a program written by a learner can add or remove fields.
            Some(_) | None => {
                let old = before.fields.iter().find(|old| old.name == new.name);
                old.map_or(Value::None, |old| old.value.clone())
            }
        };

        if !is_same_value(&old, &new.value) {
            changes.push(Change {
                field: new.name,
                old,
                new: new.value.clone(),
                notable: new.notable,
            });
        }
    }
}

/// Compares two values, with an inlined fast path for the most common variants.
#[inline(always)]
fn is_same_value(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Number(one), Value::Number(other)) => one == other,
        (Value::Node(one), Value::Node(other)) => one == other,
        (Value::None, Value::None) => true,
        _ => one == other,
    }
}

/// Compares two names. Both almost always point to the same string literal, in which case their bytes need not be
/// compared.
#[inline(always)]
fn is_same_name(one: &str, other: &str) -> bool {
    std::ptr::eq(one, other) || one == other
}
