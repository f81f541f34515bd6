//! ShiViz's log format. Each event takes two lines: its description, then the node and its vector clock.
//!
//! ```text
//! 0.152 s: n3 becomes a candidate
//! n3 {"n1":1,"n3":4}
//! ```
//!
//! ShiViz's default parser is `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`. A vector clock counts, for each node, the
//! events that causally precede the current one (Fidge 1988; Mattern 1989).

use std::collections::BTreeMap;

use crate::explain::narrate::Narrator;
use faultline_sim::{Cause, MsgId, NodeId, Step};

/// A vector clock: the number of known events of each node.
type VectorClock = BTreeMap<NodeId, u64>;

/// The vector clocks of all nodes and of all messages in flight.
#[derive(Default)]
pub struct VectorClocks {
    nodes: BTreeMap<NodeId, VectorClock>,
    /// The sender's clock at the time each message was sent.
    messages: BTreeMap<MsgId, VectorClock>,
}

impl VectorClocks {
    /// Formats a step as a ShiViz event, or returns an empty string if no node took part in the step.
    pub(crate) fn format_event(&mut self, step: &Step, narrator: &Narrator) -> String {
        let clock = if is_node_event(&step.cause) {
            step.node.map(|node| self.tick(node, step))
        } else {
            None
        };

        self.track_messages(step);
        let (Some(node), Some(clock)) = (step.node, clock) else { return String::new() };

        let counts: Vec<String> =
            clock.iter().map(|(node, count)| format!("\"{node}\":{count}")).collect();
        let sentence = narrator.sentence(step);
        let sentence = sentence.trim_end_matches('.');
        format!("{}: {sentence}\n{node} {{{}}}\n", step.time, counts.join(","))
    }

    /// Increments a node's clock, and merges in the message's clock if the step is a delivery.
    fn tick(&mut self, node: NodeId, step: &Step) -> VectorClock {
        let clock = self.nodes.entry(node).or_default();
        *clock.entry(node).or_default() += 1;
        if let Cause::Deliver(message) = &step.cause {
            let known = self.messages.get(&message.id).into_iter().flatten();
            for (other, count) in known {
                let mine = clock.entry(*other).or_default();
                *mine = (*mine).max(*count);
            }
        }
        clock.clone()
    }

    /// Attaches clocks to the messages that a step sent, and drops the clock of a message that arrived or was lost.
    fn track_messages(&mut self, step: &Step) {
        for sent in &step.sent {
            let clock = match sent.copy_of {
                Some(original) => self.messages.get(&original).cloned(),
                None => self.nodes.get(&sent.message.from).cloned(),
            };
            self.messages.insert(sent.message.id, clock.unwrap_or_default());
        }

        match &step.cause {
            Cause::Deliver(message) | Cause::Undelivered { message, .. } => {
                self.messages.remove(&message.id);
            }
            Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_) => {}
        }
    }
}

/// Returns whether the node took part in the step. Lost messages and events held for a paused node do not count.
fn is_node_event(cause: &Cause) -> bool {
    match cause {
        Cause::Start | Cause::Deliver(_) | Cause::Timer(_) | Cause::Input { .. } => true,
        Cause::Undelivered { .. } | Cause::Held(_) => false,
    }
}
