//! Follows each request through the system, to find the faults that stand in its way.
//!
//! A request is identified by its *origin*, the time at which it began. Each step works for one origin, and passes it
//! on to the messages that it sends and the timers that it sets. A node that uses one timer for many requests says
//! which one it [resumes](crate::Cx::resume).

use crate::faults::{FaultKind, SIGNIFICANT_DELAY};
use crate::id::FaultId;
use crate::input::Input;
use crate::protocol::RequestTrace;
use crate::requests::RequestLog;
use crate::time::{Span, Time};
use crate::trace::Cause;

use super::core::Core;
use super::nodes::Nodes;
use super::suspicion::is_client;

/// The origin of work that belongs to no request.
pub(crate) const NO_ORIGIN: Time = Time::ZERO;

impl Core {
    /// Returns how the fault that `input` injects acts. `slot` is the node that the input targets, if any.
    pub fn fault_kind(&self, nodes: &dyn Nodes, input: &Input, slot: Option<usize>) -> FaultKind {
        match input {
            Input::Crash(_) | Input::Pause(_) if slot.is_some_and(|it| is_client(nodes, it)) => {
                FaultKind::ClientStop
            }
            Input::Crash(_) | Input::Pause(_) => FaultKind::Stop,
            Input::Cut(..) | Input::Partition(_) | Input::Drop(_) | Input::Corrupt(_) => {
                FaultKind::Loss
            }
            Input::Slow(_, delay) | Input::SlowDisk(_, delay) => FaultKind::Delay(*delay),
            // A skewed clock counts with the time that it gains or loses in a second.
            Input::Skew(_, ppm) => FaultKind::Delay(Span(ppm.unsigned_abs().into())),
            Input::Link(..) => FaultKind::Delay(Span::ZERO),
            Input::Fault(..) => {
                nodes.parsed_fault_delay().map_or(FaultKind::Other, FaultKind::Delay)
            }
            _ => FaultKind::Other,
        }
    }

    /// Makes the current step work for the request of `trace`. If a timer triggered the step, its parent becomes the
    /// step that began the wait.
    pub fn resume_request(&mut self, trace: RequestTrace) {
        self.origin = trace.origin;
        if let Some(record) = &mut self.record
            && matches!(record.cause, Cause::Timer(_))
            && trace.step < record.index
        {
            record.parent = Some(trace.step);
        }
    }

    /// Records that a fault delays the work of the current step.
    pub fn obstruct(&mut self, fault: FaultId, delay: Span) {
        self.ledger.record_delay(fault, delay);
        if self.origin != NO_ORIGIN && delay >= SIGNIFICANT_DELAY {
            self.obstructions.push((fault, delay));
        }
    }

    /// Like [`obstruct`](Core::obstruct), and makes the "why?" trace of an obstructed request lead to the fault.
    pub(crate) fn obstruct_and_blame(&mut self, fault: FaultId, delay: Span) {
        let before = self.obstructions.len();
        self.obstruct(fault, delay);
        if self.obstructions.len() > before {
            self.blame_step_on_fault(fault);
        }
    }

    /// Connects the last step with the log. If the step sent a request, its messages and timers now belong to that
    /// request.
    pub fn trace_requests(&mut self, log: &mut RequestLog) {
        if let Some(origin) = log.fresh_origin().filter(|origin| *origin != self.origin) {
            self.origin = origin;
            for &index in &self.last_step.sent {
                if let Some(flight) = self.flights.get_mut(index) {
                    flight.origin = origin;
                }
            }

            if let Some(slot) = self.last_step.node.and_then(|node| self.roster.slot(node)) {
                let timers = self.slots[slot].timers.iter_mut();
                let step = self.last_step.index;
                for it in timers.filter(|it| it.parent == step) {
                    it.origin = origin;
                }
            }
        }

        while let Some((fault, delay)) = self.obstructions.pop() {
            log.obstruct(self.origin, fault, delay);
        }
    }
}
