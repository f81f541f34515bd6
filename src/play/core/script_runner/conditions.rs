//! Evaluates a script's conditions against a run and the messages that it sends.

use faultline_kit::Run;
use faultline_sim::{Cause, MsgId, NodeId, Step, Value};

use crate::script::{Condition, Party};

#[derive(Clone, Copy, Debug)]
pub(super) struct SentMessage {
    pub id: MsgId,
    kind: &'static str,
    from: NodeId,
    to: NodeId,
}

/// Returns the messages of a step that can match a `sent` trigger. Copies made by a `duplicate` action are excluded,
/// because a line that duplicates every message would otherwise trigger itself forever.
pub(super) fn triggering_messages(step: &Step) -> impl Iterator<Item = SentMessage> {
    let by_input = matches!(step.cause, Cause::Input { .. });
    let own = move |sent: &&faultline_sim::SentMessage| !(by_input && sent.copy_of.is_some());
    step.sent.iter().filter(own).map(|sent| {
        let faultline_sim::view::Envelope { id, from, to, kind, .. } = sent.message;
        SentMessage { id, kind, from, to }
    })
}

/// Returns whether a step sends a message that matches a `sent` condition.
pub(crate) fn sends_matching_message(step: &Step, condition: &Condition, run: &dyn Run) -> bool {
    triggering_messages(step).any(|message| message.matches(condition, run))
}

impl SentMessage {
    pub fn matches(&self, condition: &Condition, run: &dyn Run) -> bool {
        let Condition::Sent { kind, from, to } = condition else { return false };
        let fits = |party: &Party, node: NodeId| match party {
            Party::Anybody => true,
            Party::Node(known) => known.covers(node),
            Party::Selector(selector) => run.find(selector) == Some(node),
        };
        run.is_kind(self.kind, kind) && fits(from, self.from) && fits(to, self.to)
    }
}

/// Returns whether a condition on the state currently holds.
pub fn condition_holds(condition: &Condition, run: &dyn Run) -> bool {
    match condition {
        Condition::Sent { .. } => false,
        Condition::Means(selector, node) => {
            run.find(selector).is_some_and(|found| node.covers(found))
        }
        Condition::MeansSome(selector) => run.find(selector).is_some(),
        Condition::Goal(goal) => run.holds(goal) == Some(true),
        Condition::Shows(node, what) => field_matches(*node, what, run) == Some(true),
        Condition::Verdict(verdict) => verdict.holds(run),
        Condition::Not(condition) => !condition_holds(condition, run),
    }
}

/// Returns whether a node's field matches `pattern`. The pattern is a field name, optionally followed by a value. A
/// field name alone matches any non-empty value. Returns `None` if the node has no such field.
pub fn field_matches(node: NodeId, pattern: &str, run: &dyn Run) -> Option<bool> {
    let scene = run.scene();
    scene.nodes.iter().find(|shown| node.covers(shown.id))?.view.fields.iter().find_map(|field| {
        match pattern.strip_prefix(field.name)? {
            "" => Some(match &field.value {
                Value::None | Value::Flag(false) | Value::Number(0) => false,
                Value::Nodes(nodes) => !nodes.is_empty(),
                Value::Flag(true)
                | Value::Number(_)
                | Value::Word(_)
                | Value::Node(_)
                | Value::Text(_) => true,
            }),
            value => {
                // A pasted line is converted to lower case.
                let shown = field.value.to_string();
                Some(value.strip_prefix(' ')?.eq_ignore_ascii_case(shown.trim_end_matches('.')))
            }
        }
    })
}

/// Describes the actual state after a failed expectation, as a clause that begins with "but".
pub(super) fn describe_actual_state(condition: &Condition, run: &dyn Run) -> String {
    match condition {
        Condition::Means(selector, _) | Condition::MeansSome(selector) => {
            match run.find(selector) {
                Some(node) => format!("but `{selector}` is {node}"),
                None => format!("but there is no `{selector}`"),
            }
        }
        Condition::Sent { .. } | Condition::Goal(_) => "but it does not hold".into(),
        Condition::Shows(node, _) => format!("but {node} shows something else"),
        Condition::Verdict(verdict) => format!("but {}", verdict.describe_actual(run)),
        Condition::Not(condition) => match **condition {
            Condition::Verdict(_) => describe_actual_state(condition, run),
            Condition::MeansSome(selector) => {
                describe_actual_state(&Condition::MeansSome(selector), run)
            }
            _ => "but it holds".into(),
        },
    }
}
