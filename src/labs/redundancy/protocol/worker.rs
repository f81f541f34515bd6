//! A server in the active-active arrangement. It answers requests one at a time and queues the rest in memory.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{Command, Fault, Msg, RequestGroup, Timer};
use super::node::{BALANCER, Node};
use super::rules::reasons;

/// Time that a process takes to restart.
const RESTART_TIME: std::ops::Range<Span> = Span::from_secs(2)..Span::from_secs(4);

#[derive(Clone, Debug, Default)]
pub struct Worker {
    /// Queued groups, oldest first.
    queued_groups: VecDeque<RequestGroup>,
    /// Total number of requests in `queued_groups`.
    pub queued_requests: u64,
    /// Whether the server is falling behind. Set when the queue is more than half full, and cleared when the queue has
    /// drained to a quarter of its limit.
    pub is_falling_behind: bool,
    /// Whether the process has run out of memory and is restarting.
    pub is_restarting: bool,
    pub is_half_speed: bool,
}

impl NodeRole<Node> for Worker {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Check => self.on_health_check(cx),
            Msg::Requests(group) => self.on_requests(group, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Work => self.finish_request_group(cx),
            Timer::Start => self.finish_restart(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        if !self.is_half_speed {
            return fire!(cx, NothingToMend);
        }
        self.is_half_speed = false;
        fire!(cx, Mend);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        self.is_half_speed = true;
        fire!(cx, SlowDown, speed = self.requests_per_second(cx.config().capacity));
    }

    fn has_active_fault(&self) -> bool {
        self.is_half_speed
    }

    fn overloaded(&self) -> bool {
        self.is_restarting
    }
}

impl Worker {
    /// Returns the number of requests that this server can answer per second.
    pub fn requests_per_second(&self, capacity: u64) -> u64 {
        if self.is_half_speed { capacity / 2 } else { capacity }
    }

    fn on_health_check(&self, cx: &mut Cx<'_, Node>) {
        if self.is_restarting { fire!(cx, NoProcess) } else { cx.send(BALANCER, Msg::Ready(true)) }
    }

    fn on_requests(&mut self, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        if self.is_restarting {
            return fire!(cx, NoProcess);
        }

        // The queue holds one second of work for a healthy server.
        let queue_max = cx.config().capacity;
        if self.queued_requests + group.count > queue_max {
            let waiting = self.queued_requests;
            *self = Worker {
                is_restarting: true,
                is_half_speed: self.is_half_speed,
                ..Worker::default()
            };
            cx.cancel_timer(Timer::Work);
            cx.set_timer(Timer::Start, RESTART_TIME);
            return fire!(cx, RunOut, waiting, queue_max);
        }

        fire!(cx, TakeRequests, queued = self.queued_requests);
        self.queued_groups.push_back(group);
        self.queued_requests += group.count;
        self.is_falling_behind |= self.queued_requests * 2 > queue_max;
        if self.queued_groups.len() == 1 {
            self.start_request_group(group, cx);
        }
    }

    fn start_request_group(&self, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        let speed = self.requests_per_second(cx.config().capacity);
        cx.activate_fault("half-speed");
        cx.set_timer(Timer::Work, exactly(Span(group.count * 1_000_000 / speed)));
    }

    /// Answers the oldest group of requests and starts work on the next group.
    fn finish_request_group(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(group) = self.queued_groups.pop_front() else { return };
        self.queued_requests -= group.count;
        self.is_falling_behind &= self.queued_requests * 4 > cx.config().capacity;
        fire!(cx, AnswerRequests, queued = self.queued_requests);
        cx.send(BALANCER, Msg::Answers { server: cx.me(), group });
        if let Some(next) = self.queued_groups.front() {
            self.start_request_group(*next, cx);
        }
    }

    fn finish_restart(&mut self, cx: &mut Cx<'_, Node>) {
        self.is_restarting = false;
        fire!(cx, StartAgain);
        cx.send(BALANCER, Msg::Ready(true));
    }
}
