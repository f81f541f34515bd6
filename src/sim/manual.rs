//! The manual network, in which the learner decides the order of events.
//!
//! While a protocol's [network is manual](crate::Protocol::is_network_manual), a message waits until
//! [`Input::Hurry`] delivers it or [`Input::Drop`] drops it, and a timer waits until [`Input::FireTimer`] fires it.
//! The messages and timers that the protocol exempts take no time, so a move and its consequences share one instant.
//! When the network becomes automatic again, everything that waits takes the time that it had left.

use crate::view::Envelope;
use crate::{Input, MsgId, NodeId, Scene};

/// Everything that waits for the learner.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Waiting {
    /// The numbers of the messages, sorted.
    pub messages: Vec<u64>,
    pub timers: Vec<WaitingTimer>,
}

/// A timer that waits until it is fired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingTimer {
    /// The node that has set the timer.
    pub node: NodeId,
    /// The timer's name in scripts.
    pub name: String,
    /// See [`Protocol::timer_label`](crate::Protocol::timer_label).
    pub label: Option<&'static str>,
}

impl WaitingTimer {
    /// Returns the input that fires the timer.
    pub fn fire(&self) -> Input {
        Input::FireTimer(self.node, self.name.clone())
    }
}

impl Scene {
    /// Returns whether the network is [manual](crate::manual).
    pub fn is_network_manual(&self) -> bool {
        self.waiting.is_some()
    }

    /// Returns whether a message waits in the manual network.
    pub fn is_waiting(&self, id: MsgId) -> bool {
        self.waiting.as_ref().is_some_and(|it| it.messages.binary_search(&id.0).is_ok())
    }

    /// Returns the messages that wait in the manual network, oldest first.
    pub fn waiting_messages(&self) -> impl Iterator<Item = &Envelope> {
        self.messages.iter().map(|flight| &flight.message).filter(|it| self.is_waiting(it.id))
    }

    /// Returns the timers that wait in the manual network. Those of a paused node cannot be fired, and are left out.
    pub fn waiting_timers(&self) -> &[WaitingTimer] {
        self.waiting.as_ref().map_or(&[], |it| &it.timers)
    }

    /// Returns where to draw a waiting message, as a share of the way from its sender to its receiver. The messages
    /// between two nodes are spread evenly, and the oldest of each direction is ahead.
    pub fn waiting_place(&self, message: &Envelope) -> Option<f64> {
        if !self.is_waiting(message.id) {
            return None;
        }

        let mut behind = 0.0;
        let mut count = 0.0;
        for other in self.waiting_messages() {
            let is_parallel = (other.from, other.to) == (message.from, message.to);
            count += f64::from(is_parallel || (other.to, other.from) == (message.from, message.to));
            behind += f64::from(is_parallel && other.id > message.id);
        }
        Some((behind + 1.0) / (count + 1.0))
    }
}
