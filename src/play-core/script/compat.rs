//! Stores newer conditions in the released [`Condition`], which cannot gain variants, and reads them from it.
//!
//! An invariant is a `Goal`. The words of a message's content follow its `kind`. A comparison that does not begin with a
//! node is shown by [`WHOLE_RUN`].

use faultline_kit::Lab;
use faultline_sim::NodeId;

use super::message_pattern::MessagePattern;
use super::predicate::{Predicate, Test};
use super::{Condition, Party};

/// A node that no lab has.
pub(crate) const WHOLE_RUN: NodeId = NodeId::new('z', u8::MAX);

impl Predicate {
    /// Converts a condition of this lab.
    pub fn new(condition: &Condition, lab: &'static Lab) -> Predicate {
        let test = match *condition {
            Condition::Not(ref inner) => {
                let inner = Predicate::new(inner, lab);
                return Predicate { is_negated: !inner.is_negated, ..inner };
            }
            Condition::Sent { ref kind, from, to } => Test::Sent(message_pattern(kind, from, to)),
            Condition::Means(role, node) => Test::Role(role, Some(node)),
            Condition::MeansSome(role) => Test::Role(role, None),
            Condition::Goal(name) if lab.goals.iter().any(|it| it.name == name) => Test::Goal(name),
            Condition::Goal(name) => Test::Invariant(name),
            Condition::Verdict(verdict) => Test::Verdict(verdict),
            Condition::Shows(..) => Test::Comparison(condition.to_string(), Default::default()),
        };

        Predicate { lab, is_negated: false, test }
    }
}

pub(super) fn message_pattern(kind: &str, from: Party, to: Party) -> MessagePattern {
    let (kind, content) = kind.split_once(' ').unwrap_or((kind, ""));
    MessagePattern { kind: (kind != "*").then(|| kind.into()), from, to, content: content.into() }
}

pub(super) fn sent(MessagePattern { kind, from, to, content }: MessagePattern) -> Condition {
    let kind = format!("{} {content}", kind.as_deref().unwrap_or("*")).trim_end().into();
    Condition::Sent { kind, from, to }
}
