//! The result of a program's `show()`.

use std::rc::Rc;

use faultline_sim::{NodeId, Value, msg};
use monty_types::MontyObject;

use super::computer::node_to_python;
use super::message::format_truncated;
use super::names::NameInterner;

/// Maximum length of a field as text, in characters.
const MAX_FIELD_CHARS: usize = 200;
/// Field names that the node's own view already uses.
const RESERVED_FIELDS: [&str; 5] = ["error", "printed", "warning", "role", "condition"];

/// The fields that a program shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReportedState {
    pub leader: Option<NodeId>,
    pub term: Option<u64>,
    pub state: Option<String>,
    /// All entries as (field name, key, value). The field name is `None` if the key is `leader`, `term` or `state`, or
    /// if the key is invalid.
    entries: Rc<Vec<(Option<&'static str>, MontyObject, MontyObject)>>,
}

/// The state of a circuit breaker.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum BreakerState {
    #[default]
    Closed,
    Open,
    HalfOpen,
}

impl ReportedState {
    /// Parses the result of `show()`. The second value is a warning if the result, or one of its entries, is invalid.
    pub fn parse(
        result: MontyObject,
        nodes: &[NodeId],
        names: &mut NameInterner,
    ) -> (ReportedState, Option<String>) {
        let mut state = ReportedState::default();
        let mut entries = Vec::new();
        let mut error = None;
        let MontyObject::Dict(pairs) = result else {
            let found = format_truncated(&result, 40);
            return (state, Some(format!("show() has to return a dictionary, not {found}")));
        };

        for (key, value) in pairs {
            let name = format_truncated(&key, MAX_FIELD_CHARS);
            let mut expect = |what: &str| {
                let found = format_truncated(&value, 40);
                error = Some(format!("the \"{name}\" of show() has to be {what}, not {found}"));
                None
            };

            let mut field = None;
            match (name.as_str(), &value) {
                ("leader" | "term" | "state", MontyObject::None) => {}
                ("leader", _) => {
                    let is_meant = |node: &&NodeId| match &value {
                        MontyObject::String(name) => *name == node.to_string(),
                        _ => node_to_python(**node) == value,
                    };
                    state.leader = nodes.iter().find(is_meant).copied();
                    if state.leader.is_none() {
                        field = expect("one of `nodes`, or None");
                    }
                }
                ("term", MontyObject::Int(term @ 0..)) => state.term = Some(*term as u64),
                ("term", _) => field = expect("a whole number"),
                ("state", _) => state.state = Some(format_truncated(&value, MAX_FIELD_CHARS)),
                (name, _) if RESERVED_FIELDS.contains(&name) => {
                    field = names.intern(&format!("own_{name}"))
                }
                (name, _) => {
                    field = names.intern(&name.replace(' ', "_"));
                    if field.is_none() {
                        error = Some(format!(
                            "\"{name}\" cannot be a field of show(): use at most 64 fixed names, each a short word"
                        ));
                    }
                }
            }

            entries.push((field, key, value));
        }

        state.entries = Rc::new(entries);
        (state, error)
    }

    /// Returns whether the dictionary has this key, whatever its value is.
    pub fn has_key(&self, name: &str) -> bool {
        self.entries.iter().any(|(_, key, _)| matches!(key, MontyObject::String(it) if it == name))
    }

    /// Returns the fields other than `leader`, `term` and `state`.
    pub fn custom_fields(&self) -> impl Iterator<Item = (&'static str, Value)> {
        self.entries.iter().filter_map(|(field, _, value)| {
            let name = (*field)?;
            Some(match value {
                MontyObject::None => (name, Value::None),
                MontyObject::Bool(flag) => (name, Value::Flag(*flag)),
                MontyObject::Int(number @ 0..) => (name, Value::Number(*number as u64)),
                _ => (name, Value::Text(format_truncated(value, MAX_FIELD_CHARS))),
            })
        })
    }

    /// Returns the dictionary as the program has built it.
    pub fn to_python(&self) -> MontyObject {
        MontyObject::Dict(
            self.entries.iter().map(|(_, key, value)| (key.clone(), value.clone())).collect(),
        )
    }

    /// Interprets the `state` field as the state of a circuit breaker. Returns `None` if it is missing or has another
    /// value.
    pub fn breaker_state(&self) -> Option<BreakerState> {
        match self.state.as_deref()?.to_ascii_lowercase().replace(['_', '-', ' '], "").as_str() {
            "closed" => Some(BreakerState::Closed),
            "open" => Some(BreakerState::Open),
            "halfopen" => Some(BreakerState::HalfOpen),
            _ => None,
        }
    }
}

impl BreakerState {
    pub fn name(self) -> &'static str {
        match self {
            BreakerState::Closed => msg!("closed"),
            BreakerState::Open => msg!("open"),
            BreakerState::HalfOpen => msg!("half-open"),
        }
    }
}
