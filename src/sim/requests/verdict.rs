//! Verdicts derived from a [`RequestLog`]: whether the service is failing, and whether it has demonstrably recovered.

use crate::spec::Service;
use crate::time::{Span, Time};

use super::{Audience, ClientStatus, Outcome, Request, RequestLog, UserSet, WINDOW};

/// How many requests in a row must be served, and for how long none must be harmed, before a failure is fading.
const FADING_AFTER: (u64, Span) = (5, Span::from_ms(250));

/// With more outcomes in a crowd's window, the run's own events move the window often enough.
const RARE_OUTCOMES_MAX: usize = 4;

impl ClientStatus {
    /// Returns whether the client is currently failing. A late answer counts as harm, but the client is no longer
    /// waiting after it, and so is not failing.
    pub(super) fn is_failing(&self) -> bool {
        self.last_outcome.is_some_and(|last| last.is_harmful() && last != Outcome::Late)
    }
}

impl RequestLog {
    /// Returns how the clients are currently served.
    pub fn service(&self) -> Service {
        self.evaluate_service(true)
    }

    /// Returns how many users are waiting: they have had no answer for a whole [`WINDOW`], but their deadline has not
    /// passed. If a crowd has had no outcome in that time, all of its open requests count as soon as one of them
    /// is slow. Conditions use this count. The page also counts those who are [held up](RequestLog::held_up).
    pub fn waiting(&self, now: Time) -> u32 {
        self.waiting_for(WINDOW, now)
    }

    /// Returns the number of users who have had a request open for at least this long.
    pub fn waiting_for(&self, least: Span, now: Time) -> u32 {
        let is_old = |request: &&Request| now.since(request.sent_at) >= least;
        let open = self.open_requests.iter().filter(|request| !request.is_unattended);
        match self.audience {
            Audience::Clients(..) | Audience::Items(..) => {
                let waits = |client| open.clone().filter(is_old).any(|it| it.client == client);
                let clients = self.client_statuses.iter().enumerate();
                clients.filter(|(client, it)| !it.is_failing() && waits(*client)).count() as u32
            }
            Audience::Crowd(_) | Audience::Dependents => {
                let is_silent = self.service().total == 0 && self.has_slow_request(now);
                open.filter(|it| is_silent || is_old(it)).map(|it| it.count as u32).sum()
            }
        }
    }

    /// Returns whether the service is in use, and no user is failing or [waiting](RequestLog::waiting) for long.
    pub fn serves_in_time(&self, now: Time) -> bool {
        let Service { failing, total, .. } = self.service();
        total > 0 && failing == 0 && self.history.totals().served() > 0 && self.waiting(now) == 0
    }

    /// Like [`serves_in_time`](RequestLog::serves_in_time), and no request is [held up](RequestLog::held_up).
    pub fn serves_everybody(&self, now: Time) -> bool {
        self.serves_in_time(now) && self.held_up(now) == 0
    }

    /// Returns whether a crowd counts as failing only because of earlier requests that are still in its window.
    pub fn is_failure_fading(&self) -> bool {
        matches!(self.audience, Audience::Crowd(_))
            && self.served_since_harm >= FADING_AFTER.0
            && self.last_harm.is_some_and(|(at, ..)| self.now.since(at) >= FADING_AFTER.1)
            && self.overdue_requests.is_empty()
            && self.damage().is_none()
            && !self.is_backlog_growing()
            && !self.has_obstructed_request()
            && !self.has_slow_request(self.now)
            && self.service().failed
    }

    /// Returns whether a crowd counts as partly served only because of earlier requests that are still in its window.
    pub fn is_service_fading(&self, now: Time) -> bool {
        let outcomes = self.crowd_outcomes.iter().rev().filter(|it| it.2 > 0);
        let harmed: u64 = outcomes.take_while(|it| it.1.is_harmful()).map(|it| it.2).sum();
        harmed >= FADING_AFTER.0
            && self.last_served_at.is_some_and(|it| now.since(it) >= Span(WINDOW.0 / 2))
    }

    /// Returns whether no client has been served for a whole [`WINDOW`], nor since a request was sent that got no answer.
    /// A client that has not noticed this yet is not failing, but is not being served either.
    pub fn is_stalled(&self, now: Time) -> bool {
        let Some((_, sent, Outcome::Unanswered)) = self.last_harm else { return false };
        let is_old = |served: Time| served < sent && now.since(served) >= WINDOW;
        matches!(self.audience, Audience::Clients(..))
            && self.service().failed
            && self.client_statuses.iter().all(|it| it.served_at.is_none_or(is_old))
    }

    /// Returns whether every client has crashed since its latest outcome, so that no outcome describes the present.
    pub fn are_outcomes_outdated(&self) -> bool {
        matches!(self.audience, Audience::Clients(_, 1..))
            && self.client_statuses.iter().all(|it| it.is_outdated)
    }

    /// Returns whether a client has had an answer, and is neither failing nor overdue.
    pub fn serves_client(&self, client: usize) -> bool {
        let status = self.client_statuses.get(client);
        status.is_some_and(|it| it.last_outcome.is_some() && !it.is_failing())
            && self.overdue_requests.iter().all(|it| it.client != client)
    }

    /// Returns the time of the oldest answer on which a client or an item counts as served. For anonymous users, it is
    /// the time of the latest answer.
    pub fn served_as_of(&self) -> Option<Time> {
        self.client_statuses.iter().chain([&self.latest_status]).filter_map(|it| it.served_at).min()
    }

    /// Returns the time of the latest good answer to any user.
    pub fn last_served_at(&self) -> Option<Time> {
        self.last_served_at
    }

    /// Returns whether the latest outcome of any request is an answer after its deadline.
    pub(crate) fn is_latest_answer_late(&self) -> bool {
        self.latest_status.last_outcome == Some(Outcome::Late)
    }

    /// Returns the users of the service.
    pub fn audience(&self) -> Audience {
        self.audience
    }

    /// Returns how the clients would be served without the design flaw.
    pub(crate) fn service_without_flaw(&self) -> Service {
        self.evaluate_service(false)
    }

    /// Returns how long the service must work to count as recovered. This is non-zero only if the service's users are
    /// nodes that send no requests. Such nodes get no answers that could confirm a recovery.
    pub(crate) fn recovery_confirmation_time(&self) -> Span {
        if self.audience == Audience::Dependents { Span::from_ms(500) } else { Span::ZERO }
    }

    /// Returns the description of the design flaw, if some client's latest answer is wrong because of that flaw.
    pub(crate) fn active_design_flaw(&self) -> Option<&crate::Phrase> {
        if self.client_statuses.iter().any(|it| it.is_caused_by_design_flaw) {
            self.design_flaw.as_deref()
        } else {
            None
        }
    }

    /// Returns whether the design has allowed a wrong answer, and still does.
    pub(crate) fn has_design_flaw(&self) -> bool {
        self.design_flaw.is_some()
    }

    fn evaluate_service(&self, counts_flaw: bool) -> Service {
        let is_failing =
            |it: &ClientStatus| it.is_failing() && (counts_flaw || !it.is_caused_by_design_flaw);
        let waits = |client| {
            !self.overdue_requests.is_empty()
                && self.overdue_requests.iter().any(|it| it.client == client)
        };

        let (users, failing, total) = match self.audience {
            Audience::Clients(users, total) => {
                let clients = self.client_statuses.iter().enumerate();
                let failing = clients.filter(|(client, it)| is_failing(it) || waits(*client));
                (users, failing.count() as u32, total as u32)
            }
            Audience::Items(users, total) => {
                // If one request is stuck while others are served, only the stuck request's item counts as failing.
                let midway = self.last_harm.map(|(at, sent, _)| Time(sent.0.midpoint(at.0)));
                let is_silent = self.latest_status.last_outcome == Some(Outcome::Unanswered)
                    && midway.is_none_or(|it| self.last_served_at <= Some(it));
                let items = self.client_statuses.iter().enumerate();
                let failing =
                    items.filter(|(item, it)| is_silent || is_failing(it) || waits(*item));
                (users, failing.count() as u32, total as u32)
            }
            Audience::Crowd(users) => {
                let failing = self.crowd_counts.harmed().max(self.overdue_requests.len() as u64);
                (users, failing as u32, (failing + self.crowd_counts.served()) as u32)
            }
            Audience::Dependents => match &self.dependents_service {
                Some(service) if service.failed || self.damage_window_end().is_none() => {
                    return service.clone();
                }
                Some(service) => (service.users, 0, service.total),
                None => ("clients", 0, 0),
            },
        };

        let failing =
            failing.max(self.unrepaired_clients).max(self.damage_window_end().is_some().into());
        let unmet_need = self
            .dependents_service
            .as_ref()
            .filter(|it| it.users == users)
            .and_then(|it| it.unmet_need);
        Service { users, failing, total: total.max(failing), failed: failing > 0, unmet_need }
    }

    /// Returns the time at which the latest damage stops counting as a current failure. Returns `None` if that time has
    /// passed, or if there has been no damage.
    fn damage_window_end(&self) -> Option<Time> {
        self.damaged_at.map(|at| at + WINDOW).filter(|end| *end > self.now)
    }

    /// Returns the next time at which the verdict may change even if nothing is reported.
    pub fn next_change(&self) -> Option<Time> {
        let is_crowd = matches!(self.audience, Audience::Crowd(_));
        let harm_ends = if is_crowd { self.last_harm.map(|(at, ..)| at + WINDOW) } else { None };
        let harm_ends = harm_ends.filter(|end| *end > self.now);
        let oldest = if self.crowd_outcomes.len() <= RARE_OUTCOMES_MAX {
            self.crowd_outcomes.front()
        } else {
            None
        };

        let leaves_window = oldest.map(|(at, ..)| *at + WINDOW).filter(|end| *end > self.now);
        let harm_ends = Time::earliest(harm_ends, leaves_window);
        let expiry = if !self.are_deadlines_frozen { self.next_expiry } else { None };
        let next = Time::earliest(expiry, self.backlog.next_change());
        Time::earliest(next, Time::earliest(harm_ends, self.damage_window_end()))
    }

    /// Returns whether the [backlog](RequestLog::set_backlog) is growing.
    pub(crate) fn is_backlog_growing(&self) -> bool {
        self.backlog.is_growing()
    }

    /// Returns whether [`Service::failing`] counts users, rather than the requests in a sliding window.
    pub(crate) fn counts_users(&self) -> bool {
        match self.audience {
            Audience::Clients(..) | Audience::Items(..) => true,
            Audience::Crowd(_) => false,
            Audience::Dependents => !self.has_requests,
        }
    }

    /// Returns whether any request has been sent.
    pub(crate) fn has_requests(&self) -> bool {
        self.has_requests
    }

    /// Returns whether new damage was reported at the current instant.
    pub(crate) fn is_damaged_now(&self) -> bool {
        self.damaged_at == Some(self.now)
    }

    /// Returns whether clients are currently getting degraded answers.
    pub(crate) fn is_degraded(&self) -> bool {
        self.crowd_counts[Outcome::Degraded] > 0
    }

    /// If a request was harmed at the current instant, returns when it was sent and its outcome.
    pub(crate) fn harm_at_current_time(&self) -> Option<(Time, Outcome)> {
        let (at, sent, outcome) = self.last_harm?;
        (at == self.now).then_some((sent, outcome))
    }

    /// Returns the index of the client that was harmed last, in a lab with individual clients.
    pub(crate) fn last_harmed_client(&self) -> Option<usize> {
        if matches!(self.audience, Audience::Clients(..)) { self.last_harmed_unit } else { None }
    }

    /// Returns the individual clients that are failing.
    pub(crate) fn failing_users(&self) -> UserSet {
        if !matches!(self.audience, Audience::Clients(..)) {
            return UserSet::default();
        }
        let failing = self.client_statuses.iter().enumerate().filter(|(_, it)| it.is_failing());
        failing
            .map(|(client, _)| client)
            .chain(self.overdue_requests.iter().map(|it| it.client))
            .collect()
    }

    /// Returns whether a user is being harmed at this moment, and not only within the last [`WINDOW`].
    pub(crate) fn is_harm_lasting(&self) -> bool {
        let is_failing = match self.audience {
            Audience::Clients(..) | Audience::Items(..) => self
                .client_statuses
                .iter()
                .chain([&self.latest_status])
                .any(ClientStatus::is_failing),
            Audience::Crowd(_) => false,
            Audience::Dependents => self.dependents_service.as_ref().is_some_and(|it| it.failed),
        };
        is_failing || !self.overdue_requests.is_empty() || self.unrepaired_clients > 0
    }

    /// Returns when a request was last harmed, or damage was last done.
    pub(crate) fn last_harm_at(&self) -> Option<Time> {
        self.last_harm.map(|(at, ..)| at)
    }

    /// Returns the outcome of the latest harm.
    pub(crate) fn last_harm_outcome(&self) -> Option<Outcome> {
        self.last_harm.map(|(.., outcome)| outcome)
    }

    /// Returns whether a request has been served since the last harm, and no open request is at risk. New damage
    /// counts for its whole window, because a served request says nothing about it.
    pub(crate) fn serves_again(&self) -> bool {
        self.last_served_at > self.last_harm_at()
            && self.damage_window_end().is_none()
            && !self.is_harm_lasting()
            && self.hold_up(self.now).is_none()
            && !self.has_obstructed_request()
    }

    /// Returns whether a request sent before `time` is still open, and so could still be harmed.
    pub(crate) fn has_open_request_before(&self, time: Time) -> bool {
        self.open_requests.front().is_some_and(|open| open.sent_at < time)
    }

    /// Returns whether every client that has used the service has had a good, timely answer at or after `time`.
    pub(crate) fn has_served_all_since(&self, time: Time) -> bool {
        let is_served = |it: &ClientStatus| it.last_outcome.is_none() || it.served_at >= Some(time);
        match self.audience {
            Audience::Clients(..) => self.client_statuses.iter().all(is_served),
            Audience::Items(..) | Audience::Crowd(_) => is_served(&self.latest_status),
            Audience::Dependents => true,
        }
    }
}
