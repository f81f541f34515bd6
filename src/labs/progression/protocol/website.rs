//! The website, which serves pages and forwards orders to the order service. Each order blocks one of the website's
//! threads until the answer arrives.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Msg, Timer, Visit};
use super::node::{Node, ORDER_SERVICE, PEOPLE, SPARE_SERVICE};
use super::rules::reasons;
use super::variants::Flaw;

pub const THREAD_COUNT: usize = 10;

/// Time without an answer after which the website also sends an order to the second server.
const FAILOVER_AFTER: Span = Span::from_ms(100);
/// Time without an answer after which the website suspects the order service.
const SUSPECT_AFTER: Span = Span::from_secs(1);

/// Interval at which the website checks its waiting threads.
const CHECK_INTERVAL: Span = Span::from_ms(50);

#[derive(Clone, Debug, Default)]
pub struct Website {
    /// The blocked threads, oldest first.
    pub blocked_threads: Vec<BlockedThread>,
    pub suspects_service: bool,
}

/// A thread that waits for the order service.
#[derive(Clone, Copy, Debug)]
pub struct BlockedThread {
    visit: Visit,
    pub blocked_since: Time,
    /// Whether the order has also been sent to the second server.
    is_sent_to_spare: bool,
}

impl NodeRole<Node> for Website {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Visit(visit) => self.on_visit(visit, cx),
            Msg::Done(visit) => self.on_answer(from, visit, true, cx),
            Msg::Error(visit) => self.on_answer(from, visit, false, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.check_timeouts(cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.restart(cx);
    }
}

impl Website {
    fn on_visit(&mut self, visit: Visit, cx: &mut Cx<'_, Node>) {
        if self.blocked_threads.len() == THREAD_COUNT {
            fire!(cx, NoThread, threads = THREAD_COUNT);
            return cx.send(PEOPLE, Msg::Sorry(visit));
        }
        if !visit.has_order() {
            fire!(cx, ShowPage, number = visit.number);
            return cx.send(PEOPLE, Msg::Page(visit));
        }

        fire!(cx, PassOrder, number = visit.number);
        cx.send(ORDER_SERVICE, Msg::Order(visit));
        if self.blocked_threads.is_empty() {
            cx.set_timer(Timer::Wait, exactly(CHECK_INTERVAL));
        }

        self.blocked_threads.push(BlockedThread {
            visit,
            blocked_since: cx.now(),
            is_sent_to_spare: false,
        });
    }

    fn on_answer(&mut self, from: NodeId, visit: Visit, good: bool, cx: &mut Cx<'_, Node>) {
        cx.trust(from);
        self.suspects_service &= from != ORDER_SERVICE;
        let Some(index) = self.blocked_threads.iter().position(|it| it.visit == visit) else {
            return fire!(cx, LateAnswer, number = visit.number);
        };
        if good {
            self.blocked_threads.remove(index);
            fire!(cx, ConfirmOrder, number = visit.number);
            return cx.send(PEOPLE, Msg::Page(visit));
        }

        if cx.config().spare && from == ORDER_SERVICE {
            return self.blocked_threads[index].fail_over_to_spare(cx);
        }

        self.blocked_threads.remove(index);
        fire!(cx, OrderFailed, number = visit.number);
        cx.send(PEOPLE, Msg::Sorry(visit));
    }

    /// Checks how long each thread has waited for the order service. Depending on the wait, suspects the service, sends
    /// the order to the second server, or fails the order.
    fn check_timeouts(&mut self, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let timeout = cx.config().timeout;
        let longest =
            self.blocked_threads.first().map_or(Span::ZERO, |it| now.since(it.blocked_since));
        if longest >= SUSPECT_AFTER.min(timeout) || cx.config().spare && longest >= FAILOVER_AFTER {
            cx.time_out(ORDER_SERVICE, longest);
        }

        if !self.suspects_service && longest >= SUSPECT_AFTER {
            self.suspects_service = true;
            fire!(cx, SuspectService, silence = SUSPECT_AFTER);
            cx.suspect(ORDER_SERVICE);
        }

        for waiting in &mut self.blocked_threads {
            if cx.config().spare && now.since(waiting.blocked_since) >= FAILOVER_AFTER {
                waiting.fail_over_to_spare(cx);
            }
        }

        if !cx.config().has(Flaw::WaitsForEver) {
            let is_expired = |it: &BlockedThread| now.since(it.blocked_since) >= timeout;
            for it in self.blocked_threads.iter().filter(|it| is_expired(it)) {
                fire!(cx, StopWaiting, timeout, number = it.visit.number);
                cx.send(PEOPLE, Msg::Sorry(it.visit));
            }
            self.blocked_threads.retain(|it| !is_expired(it));
        }

        if !self.blocked_threads.is_empty() {
            cx.set_timer(Timer::Wait, exactly(CHECK_INTERVAL));
        }
    }

    /// Restarts the process, which frees all threads.
    fn restart(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, FreeThreads, freed = self.blocked_threads.len());
        cx.cancel_timer(Timer::Wait);
        self.blocked_threads.clear();
    }
}

impl BlockedThread {
    fn fail_over_to_spare(&mut self, cx: &mut Cx<'_, Node>) {
        if !self.is_sent_to_spare {
            self.is_sent_to_spare = true;
            fire!(cx, AskSpare, service = ORDER_SERVICE, number = self.visit.number);
            cx.send(SPARE_SERVICE, Msg::Order(self.visit));
        }
    }
}
