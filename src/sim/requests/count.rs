//! The one count of users, which the page, the pictures and the headline all read.

use crate::spec::Service;
use crate::time::{Span, Time};

use super::{Audience, Outcome, RequestLog, WINDOW};

/// How the latest request of a client or item has fared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UserState {
    /// [`Service::failing`] counts it, and the failure is not known to be over.
    Failed,
    /// A fault [holds up](RequestLog::held_up) its request, or that has been open for a whole [`WINDOW`].
    Waiting,
    /// Its latest answer missed the deadline.
    Late,
    /// Its latest answer was good.
    Served,
    /// Its node is down or paused, or it has had no answer yet.
    Idle,
}

/// The number of an [`Audience`]'s units in each [`UserState`]. It reports the past, and predicts nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UserCount {
    /// See [`UserState::Served`].
    pub served: u32,
    /// See [`UserState::Late`].
    pub late: u32,
    /// See [`UserState::Waiting`].
    pub waiting: u32,
    /// See [`UserState::Failed`].
    pub failed: u32,
    /// See [`UserState::Idle`].
    pub idle: u32,
    /// The time since the last good or late answer, if that is a whole [`WINDOW`] or more.
    pub silence: Option<Span>,
    /// Whether the lab has client nodes, and all of them are down or paused.
    pub are_clients_stopped: bool,
    /// Whether the last request to end was harmed, a whole [`WINDOW`] ago or more, and none has been sent since.
    pub is_unused_since_harm: bool,
}

impl UserCount {
    /// Returns the number of all units.
    pub fn total(&self) -> u32 {
        self.served + self.late + self.waiting + self.failed + self.idle
    }
}

impl From<&Service> for UserCount {
    fn from(service: &Service) -> UserCount {
        let served = service.total.saturating_sub(service.failing);
        UserCount { served, failed: service.failing, ..UserCount::default() }
    }
}

impl RequestLog {
    /// Like [`service`](RequestLog::service), but without the harm of a failure that is known to be over. Pictures show
    /// this.
    pub fn present_service(&self) -> Service {
        let service = self.service();
        if !self.is_failure_over {
            return service;
        }

        Service { failing: 0, total: service.total - service.failing, failed: false, ..service }
    }

    /// Returns the state of each client or item. `is_stopped` has an entry for each client node. Unless every unit has
    /// its own node, the units stop with the last node.
    pub(crate) fn states(&self, now: Time, is_stopped: &[bool]) -> Vec<UserState> {
        let has_own_node = is_stopped.len() == self.client_statuses.len();
        let are_items = matches!(self.audience, Audience::Items(..));
        let state = |unit: usize| {
            let status = &self.client_statuses[unit];
            let mut open =
                self.open_requests.iter().filter(|it| it.client == unit && !it.is_unattended);
            if status.is_failing() || self.overdue_requests.iter().any(|it| it.client == unit) {
                UserState::Failed
            } else if self.held_up_requests(now).any(|(_, it)| it.client == unit) {
                UserState::Waiting
            } else if has_own_node && is_stopped[unit] || are_all_stopped(is_stopped) {
                UserState::Idle
            } else if open.any(|it| now.since(it.sent_at) >= WINDOW) {
                UserState::Waiting
            } else {
                match status.last_outcome {
                    Some(Outcome::Late) => UserState::Late,
                    // Items share one client, whose delays the log does not assign to an item.
                    Some(_) if are_items && self.is_latest_answer_late() => UserState::Late,
                    Some(_) => UserState::Served,
                    None => UserState::Idle,
                }
            }
        };

        let mut states: Vec<_> = (0..self.client_statuses.len()).map(state).collect();
        // Damage counts as a failure. It goes to the unit that the lab has named, or else to those that are worst off.
        let mut worst_first: Vec<_> = states.iter_mut().enumerate().collect();
        worst_first.sort_by_key(|(unit, state)| {
            (**state != UserState::Failed, Some(*unit) != self.damaged_unit, **state)
        });
        for (_, state) in worst_first.into_iter().take(self.service().failing as usize) {
            *state = UserState::Failed;
        }
        states
    }

    pub(crate) fn count(&self, now: Time, is_stopped: &[bool]) -> UserCount {
        let mut count = UserCount::from(&self.present_service());
        // A late answer ends its user's failure, and so the silence too.
        let late_answer = self.last_harm.filter(|(.., outcome)| *outcome == Outcome::Late);
        let answered_at = self.last_served_at.max(late_answer.map(|(at, ..)| at));
        count.silence = answered_at.map(|it| now.since(it)).filter(|it| *it >= WINDOW);
        count.are_clients_stopped = are_all_stopped(is_stopped);
        count.is_unused_since_harm = self.open_requests.is_empty()
            && self.overdue_requests.is_empty()
            && self
                .last_harm
                .is_some_and(|(at, ..)| self.last_served_at < Some(at) && now.since(at) >= WINDOW);
        match self.audience {
            Audience::Crowd(_) | Audience::Dependents => {
                count.waiting = self.waiting(now).max(self.held_up(now))
            }
            Audience::Clients(..) | Audience::Items(..) => {
                let states = self.states(now, is_stopped);
                [count.served, count.late, count.waiting, count.idle] =
                    [UserState::Served, UserState::Late, UserState::Waiting, UserState::Idle]
                        .map(|state| states.iter().filter(|it| **it == state).count() as u32);
            }
        }
        count
    }
}

fn are_all_stopped(is_stopped: &[bool]) -> bool {
    !is_stopped.is_empty() && !is_stopped.contains(&false)
}
