//! One node's local knowledge at a decision. *Be the node* shows only this.

use serde::Serialize;

use crate::{NodeId, Protocol, Span, Time, tr};

/// A node and the event that it is about to handle. It has no access to the rest of the world.
pub struct Viewpoint<'a, P: Protocol> {
    /// The node's id.
    pub me: NodeId,
    /// The node's state.
    pub node: &'a P,
    /// The time of the event on the node's clock.
    pub now: Time,
    /// The settings.
    pub config: &'a P::Config,
    /// The arriving message and its sender, if the event is a message.
    pub message: Option<(NodeId, &'a P::Msg)>,
    /// The expiring timer, if the event is a timer.
    pub timer: Option<P::Timer>,
}

impl<P: Protocol> Viewpoint<'_, P> {
    /// Begins the facts of the decision that has this id in `practice.txt`.
    pub fn facts(&self, decision: &'static str) -> Facts {
        Facts {
            decision,
            me: self.me,
            from: self.message.map(|it| it.0),
            event: Vec::new(),
            memory: Vec::new(),
            panel: None,
        }
    }
}

/// The inputs of a decision, in the reader's language. They never include a conclusion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Facts {
    /// The id of the decision.
    pub decision: &'static str,
    /// The node that decides.
    pub me: NodeId,
    /// The sender of the message.
    pub from: Option<NodeId>,
    /// The labels and values of the event.
    pub event: Vec<(&'static str, String)>,
    /// The labels and values in the node's memory.
    pub memory: Vec<(&'static str, String)>,
    /// A title and its tiles. A tile has a value, a detail and a caption.
    pub panel: Option<(String, Vec<[String; 3]>)>,
}

impl Facts {
    /// Adds a field of the event.
    pub fn event(mut self, label: &'static str, value: impl ToString) -> Facts {
        self.event.push((label, value.to_string()));
        self
    }

    /// Adds a field of the node's memory.
    pub fn memory(mut self, label: &'static str, value: impl ToString) -> Facts {
        self.memory.push((label, value.to_string()));
        self
    }

    /// Sets the panel.
    pub fn panel(
        self,
        title: impl Into<String>,
        tiles: impl Iterator<Item = [String; 3]>,
    ) -> Facts {
        Facts { panel: Some((title.into(), tiles.collect())), ..self }
    }
}

/// Formats a duration in whole milliseconds, so that two facts are easy to compare.
pub fn ms(span: Span) -> String {
    format!("{} ms", span.us() / 1_000)
}

/// Formats the age of an event.
pub fn ago(span: Span) -> String {
    tr!("{time} ago", time = ms(span))
}
