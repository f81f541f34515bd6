//! The order in which a program's messages and disk writes take effect.
//!
//! The simulation makes a step's disk write durable before it sends any of the step's messages. That hides a classic
//! mistake: announcing something before saving it. With thorough checks, a `save` that follows a `send` therefore takes
//! effect in a step of its own, at the same simulated time, together with everything that follows it. A script can
//! crash the node in between.

use faultline_sim::{NodeId, Span, exactly};

use super::Computer;
use crate::protocol::config::CheckStrictness;
use crate::protocol::message::Msg;
use crate::protocol::node::{Context, Timer};

impl Computer {
    /// Returns whether the node has sent a message and has yet to complete the `save` that followed it.
    pub fn is_saving(&self) -> bool {
        self.sent_after_save.is_some()
    }

    /// Sends a message. A message to this node itself arrives without delay, in a step of its own.
    pub(super) fn transmit(&mut self, to: NodeId, msg: Msg, cx: Context<'_, '_>) {
        if to == self.me {
            self.loopback.push_back(msg);
            cx.set_timer(Timer::Loopback, exactly(Span::ZERO));
        } else if let Some(held) = &mut self.sent_after_save {
            held.push((to, msg));
        } else {
            self.last_sent_in = Some(cx.unique());
            cx.send(to, msg);
        }
    }

    pub(super) fn deliver_loopback(&mut self, cx: Context<'_, '_>) {
        let Some(msg) = self.loopback.pop_front() else { return };
        if !self.loopback.is_empty() {
            cx.set_timer(Timer::Loopback, exactly(Span::ZERO));
        }
        self.receive(self.me, msg, cx);
    }

    /// Writes the value that the program has just saved.
    pub(super) fn begin_save(&mut self, cx: Context<'_, '_>) {
        if cx.config().checks == CheckStrictness::Thorough && self.last_sent_in == Some(cx.unique())
        {
            self.sent_after_save.get_or_insert_default();
            cx.set_timer(Timer::Saved, exactly(Span::ZERO));
        }
        self.write_disk(cx);
    }

    /// Makes the node's disk durable, unless an unfinished `save` will do so.
    pub(super) fn write_disk(&self, cx: Context<'_, '_>) {
        if !self.is_saving() {
            cx.save(self.disk.clone());
        }
    }

    /// Completes an unfinished `save`, and sends the messages that followed it. Every event begins with this.
    pub(super) fn finish_save(&mut self, cx: Context<'_, '_>) {
        let Some(held) = self.sent_after_save.take() else { return };
        cx.cancel_timer(Timer::Saved);
        self.write_disk(cx);
        for (to, msg) in held {
            cx.send(to, msg);
        }
    }
}
