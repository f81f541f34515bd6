//! Tracks how long each customer has waited, and reports the requests to the log in groups.

use faultline_sim::{Condition, Outcome, Request, RequestLog, Service, Span, Time, World};

use super::router;
use crate::protocol::customers::{CUSTOMERS, Customers};
use crate::protocol::node::{Node, ROUND, ROUTER};
use crate::protocol::rules::Rule;

/// How long a customer can wait without being harmed.
const PATIENCE: Span = Span::from_secs(1);
const NOTICEABLE_WAIT: Span = Span::from_ms(250);
/// The log counts requests rather than customers, so deadlines are applied here, and the log's own never expire.
const LOG_TIMEOUT: Span = Span::from_secs(86_400);

/// Open requests that were sent together.
#[derive(Clone)]
struct Group {
    id: u64,
    sent_at: Time,
    deadline: Time,
    customers: Customers,
}

#[derive(Clone, Default)]
pub struct Requests {
    open: Vec<Group>,
    next_id: u64,
    /// The customers that have missed their deadline, and have had no answer since.
    pub harmed: Customers,
    pub ever_harmed: Customers,
    pub ever_answered: Customers,
    /// The customers whose last answer came after a noticeable wait.
    pub answered_late: Customers,
}

impl Requests {
    pub fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let now = world.now();
        let last_rule = world.fired().last();
        if last_rule == Some(Rule::ForwardAnswers)
            && let Some(router) = router(world)
        {
            let late = (self.waiting(now) | self.harmed) & router.answered;
            self.answered_late = (self.answered_late - router.answered) | late;
            self.answer(router.answered, log);
        }

        self.expire(now, log);
        let has_router_stopped =
            world.last().node == Some(ROUTER) && world.condition(ROUTER) != Some(Condition::Up);
        if last_rule == Some(Rule::SendRound) || has_router_stopped {
            self.send(now, log);
        }
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.open.iter().map(|group| group.deadline).min()
    }

    pub fn service(&self) -> Service {
        let failing = if self.harmed.is_empty() { 0 } else { self.harmed.len() };
        Service {
            users: "customers",
            failing,
            total: CUSTOMERS as u32,
            failed: failing > 0,
            unmet_need: None,
        }
    }

    /// Returns the customers that have waited noticeably, but are not harmed yet.
    pub fn waiting(&self, now: Time) -> Customers {
        let late = self.open.iter().filter(|group| now.since(group.sent_at) >= NOTICEABLE_WAIT);
        late.fold(Customers::NONE, |all, group| all | group.customers) - self.harmed
    }

    fn send(&mut self, now: Time, log: &mut RequestLog) {
        let idle = self.open.iter().fold(Customers::ALL, |idle, group| idle - group.customers);
        // Each further round that a harmed customer waits counts as another unanswered request.
        for (customers, patience) in [(idle - self.harmed, PATIENCE), (idle & self.harmed, ROUND)] {
            if !customers.is_empty() {
                log.send(Request::new(self.next_id, LOG_TIMEOUT).count(customers.len().into()));
                self.open.push(Group {
                    id: self.next_id,
                    sent_at: now,
                    deadline: now + patience,
                    customers,
                });
                self.next_id += 1;
            }
        }
    }

    fn answer(&mut self, answered: Customers, log: &mut RequestLog) {
        self.harmed = self.harmed - answered;
        self.ever_answered = self.ever_answered | answered;
        self.open.retain_mut(|group| {
            log.answer_some(group.id, (group.customers & answered).len().into(), Outcome::Correct);
            group.customers = group.customers - answered;
            !group.customers.is_empty()
        });
    }

    /// Applies the deadlines up to `until`, and reports the resulting state of the service.
    pub fn expire(&mut self, until: Time, log: &mut RequestLog) {
        while let Some(index) = self.open.iter().position(|group| group.deadline <= until) {
            let group = self.open.remove(index);
            log.answer(group.id, Outcome::Unanswered);
            self.harmed = self.harmed | group.customers;
            self.ever_harmed = self.ever_harmed | group.customers;
        }
        log.report(self.service());
    }
}
