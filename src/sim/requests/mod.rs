//! The log of client requests and their outcomes. Every verdict about the service derives from this log.
//!
//! A lab only [reports](crate::Spec::record) facts: a request was sent, a request was answered, data was destroyed. The
//! [`RequestLog`] applies the deadlines and decides whether the service is failing, by the same rules in all labs. As
//! in Avizienis et al. (2004), a wrong answer is as much a failure as a missing answer, and a single harmed request
//! counts as a failure.

mod backlog;
mod count;
mod obstacles;
mod outcome;
#[cfg(test)]
mod tests;
mod verdict;
mod waiting;
mod window;

pub use count::{UserCount, UserState};
pub use outcome::{INTERVALS_MAX, Outcome, OutcomeCounts, RequestHistory};
pub use waiting::UserSet;

pub(crate) use obstacles::Obstacles;
pub(crate) use waiting::{HoldUp, Trouble};

use std::collections::VecDeque;
use std::rc::Rc;

use crate::Phrase;
use crate::spec::Service;
use crate::time::{Span, Time};

use backlog::Backlog;
use waiting::UsualTime;

/// How long new damage, or a harmed request of a [crowd](Audience::Crowd), counts as an ongoing failure.
pub const WINDOW: Span = Span::from_secs(1);

/// Sampling interval for [nodes that depend on the service](Audience::Dependents) without sending requests. Each sample
/// counts as one request per node.
const SAMPLE_INTERVAL: Span = Span::from_ms(100);

/// The users of the service. The string is a plural noun for display, such as `clients`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// Individual clients, with their number. After a failed request, a client counts as failing until it gets its next
    /// answer.
    Clients(&'static str, usize),
    /// One client that uses the given number of items. After a wrong or refused answer for an item, that item counts as
    /// failing until the next good answer for it. All items are failing while the client gets no answers.
    Items(&'static str, usize),
    /// Many anonymous users. The service is failing if any request was harmed within the last [`WINDOW`].
    Crowd(&'static str),
    /// Nodes that send no requests but need the service all the time, such as the followers of a leader. The lab
    /// reports their state with [`RequestLog::sample`].
    Dependents,
}

/// One request, or a group of requests that were sent together.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    id: u64,
    client: usize,
    count: u64,
    sent_at: Time,
    timeout: Span,
    gives_up: bool,
    /// When the request was first sent. Unlike `sent_at`, this does not move during start-up.
    origin: Time,
    obstacles: Obstacles,
    /// Whether the rest of this request's group is still open.
    is_part: bool,
    is_unattended: bool,
    is_background: bool,
}

impl Request {
    /// Creates a request from client 0. The deadline is `timeout` after the request is sent. By default the client
    /// keeps waiting after the deadline. No two open requests may have the same `id`.
    pub fn new(id: u64, timeout: Span) -> Request {
        Request {
            id,
            client: 0,
            count: 1,
            sent_at: Time::ZERO,
            timeout,
            gives_up: false,
            origin: Time::ZERO,
            obstacles: Obstacles::default(),
            is_part: false,
            is_unattended: false,
            is_background: false,
        }
    }

    /// Creates a request of a client that has only one open request at a time. The request's id is the client's index.
    pub fn of(client: usize, timeout: Span) -> Request {
        Request::new(client as u64, timeout).client(client)
    }

    /// Sets the index of the client or item.
    pub fn client(self, client: usize) -> Request {
        Request { client, ..self }
    }

    /// Turns the request into a group of `count` requests.
    pub fn count(self, count: u64) -> Request {
        Request { count, ..self }
    }

    /// Makes the client ignore an answer that arrives after the deadline.
    pub fn gives_up(self) -> Request {
        Request { gives_up: true, ..self }
    }

    /// Marks a request that has a deadline, but whose client does not count as [waiting](RequestLog::waiting).
    pub fn unattended(self) -> Request {
        Request { is_unattended: true, ..self }
    }

    /// Marks a job that runs beside the users' requests. Its success serves no user, so it counts in the
    /// [totals](RequestHistory::totals), but in no [interval](RequestHistory::intervals).
    pub fn in_background(self) -> Request {
        Request { is_background: true, ..self }
    }

    fn is_obstructed(&self) -> bool {
        self.obstacles[0].is_some()
    }

    /// Returns the first instant at which an answer is late.
    fn expires_at(&self) -> Time {
        self.sent_at + self.timeout + Span(1)
    }
}

/// The latest results of one client or item.
#[derive(Clone, Copy, Debug, Default)]
struct ClientStatus {
    /// The outcome of the latest request.
    last_outcome: Option<Outcome>,
    /// When the latest request was served, or `None` if it was not served in time.
    served_at: Option<Time>,
    /// Whether the latest harm was caused by the [design flaw](RequestLog::answer_flawed).
    is_caused_by_design_flaw: bool,
    /// Whether the client has crashed since its latest outcome.
    is_outdated: bool,
}

/// The requests of a run and their outcomes.
#[derive(Clone, Debug)]
pub struct RequestLog {
    audience: Audience,
    now: Time,
    /// Whether the system is starting up. Deadlines are suspended meanwhile, and no outcome counts as harm.
    is_starting: bool,
    pub(crate) are_deadlines_frozen: bool,
    /// Requests within their deadline, oldest first.
    open_requests: VecDeque<Request>,
    /// A lower bound on the expiry times of the open requests.
    next_expiry: Option<Time>,
    /// Requests that are past their deadline, but for which the client is still waiting. They count as unanswered.
    overdue_requests: VecDeque<Request>,
    /// One entry per client or item.
    client_statuses: Vec<ClientStatus>,
    /// The latest outcome of any request.
    latest_status: ClientStatus,
    /// A crowd's outcomes in the last [`WINDOW`], and their sum.
    crowd_outcomes: VecDeque<(Time, Outcome, u64, Obstacles)>,
    crowd_counts: OutcomeCounts,
    /// The latest harm: its time, the time at which the request was sent, and the outcome.
    last_harm: Option<(Time, Time, Outcome)>,
    /// The client or item of the latest harm, unless that was damage.
    last_harmed_unit: Option<usize>,
    /// The obstacles of the latest harmed request.
    last_harm_obstacles: Obstacles,
    /// Number of requests that have been served since then.
    served_since_harm: u64,
    last_served_at: Option<Time>,
    /// The shortest time in which a request has been served.
    quickest_answer: Option<Span>,
    usual_time: Option<UsualTime>,
    pub(crate) trouble: Trouble,
    /// See [`RequestLog::set_dependents_waiting`].
    are_dependents_waiting: Option<bool>,
    /// The requests that were held up just before the clock reached its present time.
    pub(crate) earlier_hold_up: Option<HoldUp>,
    /// Whether a crowd's failure is known to be over, although its last harm is still within the [`WINDOW`].
    pub(crate) is_failure_over: bool,
    /// The latest state of the service for nodes that depend on it without sending requests.
    dependents_service: Option<Service>,
    next_sample: Time,
    /// Number of clients whose harm has not been repaired yet.
    unrepaired_clients: u32,
    damage: Option<Rc<Phrase>>,
    /// The current and the peak amount of lasting damage, such as the number of lost writes.
    damage_amount: (u64, u64),
    damaged_at: Option<Time>,
    /// The client or item that damage harms, if the lab has named one.
    damaged_unit: Option<usize>,
    permanent_damage: Option<Rc<Phrase>>,
    design_flaw: Option<Rc<Phrase>>,
    history: RequestHistory,
    /// See [`RequestLog::waited`].
    waited: (Span, u64),
    backlog: Backlog,
    /// Whether any request has been sent.
    has_requests: bool,
    fresh_origin: Option<Time>,
    fresh_outcomes: Vec<(Obstacles, bool)>,
}

impl RequestLog {
    /// Returns an empty log.
    pub fn new(audience: Audience) -> RequestLog {
        let count = match audience {
            Audience::Clients(_, count) | Audience::Items(_, count) => count,
            Audience::Crowd(_) | Audience::Dependents => 0,
        };
        RequestLog {
            audience,
            now: Time::ZERO,
            is_starting: false,
            are_deadlines_frozen: false,
            open_requests: VecDeque::new(),
            next_expiry: None,
            overdue_requests: VecDeque::new(),
            client_statuses: vec![ClientStatus::default(); count],
            latest_status: ClientStatus::default(),
            crowd_outcomes: VecDeque::new(),
            crowd_counts: OutcomeCounts::default(),
            last_harm: None,
            last_harmed_unit: None,
            last_harm_obstacles: Obstacles::default(),
            served_since_harm: 0,
            last_served_at: None,
            quickest_answer: None,
            usual_time: None,
            trouble: Trouble::None,
            are_dependents_waiting: None,
            earlier_hold_up: None,
            is_failure_over: false,
            dependents_service: None,
            next_sample: Time::ZERO,
            unrepaired_clients: 0,
            damage: None,
            damage_amount: (0, 0),
            damaged_at: None,
            damaged_unit: None,
            permanent_damage: None,
            design_flaw: None,
            history: RequestHistory::default(),
            waited: (Span::ZERO, 0),
            backlog: Backlog::default(),
            has_requests: false,
            fresh_origin: None,
            fresh_outcomes: Vec::new(),
        }
    }

    /// Returns the outcomes so far.
    pub fn history(&self) -> &RequestHistory {
        &self.history
    }

    /// Returns the total time that users have waited for an answer or a deadline, and the number of those requests.
    pub fn waited(&self) -> (Span, u64) {
        self.waited
    }

    /// Returns a description of the damage that remains after the service has resumed, if any.
    pub fn damage(&self) -> Option<&Phrase> {
        self.damage.as_deref().or(self.permanent_damage.as_deref())
    }

    /// Records that a client sends a request.
    ///
    /// If a request with this id is open, the new request replaces it but keeps the original deadline, because a retry
    /// does not extend the time that the user is willing to wait. If the earlier request is overdue, it remains counted
    /// as unanswered.
    pub fn send(&mut self, request: Request) {
        if let Some(open) = self.open_requests.iter_mut().find(|open| open.id == request.id) {
            open.client = request.client;
            self.fresh_origin = Some(open.origin);
            return;
        }

        self.overdue_requests.retain(|overdue| overdue.id != request.id);
        if request.count > 0 {
            self.has_requests = true;
            self.fresh_origin = Some(self.now);
            self.push_open(Request { sent_at: self.now, origin: self.now, ..request });
        }
    }

    /// Records the answer to a request. A good answer after the deadline counts as late. Unknown ids are ignored.
    pub fn answer(&mut self, id: u64, outcome: Outcome) {
        self.complete_request(id, u64::MAX, outcome, false);
    }

    /// Records the answer to `count` requests of a group.
    pub fn answer_some(&mut self, id: u64, count: u64, outcome: Outcome) {
        self.complete_request(id, count, outcome, false);
    }

    /// Records a wrong answer that the design itself allows, regardless of injected faults. `flaw` names the cause.
    pub fn answer_flawed(&mut self, id: u64, flaw: Phrase) {
        self.design_flaw = Some(flaw.into());
        self.complete_request(id, u64::MAX, Outcome::Wrong, true);
    }

    /// Reports that the settings no longer allow [flawed answers](RequestLog::answer_flawed).
    pub fn remove_design_flaw(&mut self) {
        self.design_flaw = None;
    }

    /// Forgets a request that the client no longer wants. If the request is overdue, it remains counted as unanswered.
    pub fn withdraw(&mut self, id: u64) {
        self.open_requests.retain(|open| open.id != id);
        self.overdue_requests.retain(|overdue| overdue.id != id);
    }

    /// Forgets `count` open requests of a group.
    pub fn withdraw_some(&mut self, id: u64, count: u64) {
        take_requests(&mut self.open_requests, id, count);
    }

    /// Forgets the requests of a client that has crashed.
    pub fn withdraw_all(&mut self, client: usize) {
        if let Some(status) = self.client_statuses.get_mut(client) {
            status.is_outdated = true;
        }
        self.open_requests.retain(|open| open.client != client);
        self.overdue_requests.retain(|overdue| overdue.client != client);
    }

    /// Reports how much lasting damage there is: lost writes, double charges. Each additional unit of `amount` counts
    /// as a wrong result.
    pub fn set_damage(&mut self, amount: u64, describe: impl FnOnce() -> Phrase) {
        let (before, greatest) = self.damage_amount;
        if amount == before {
            return;
        }
        self.damage = (amount > 0).then(|| describe().into());
        self.damage_amount = (amount, greatest.max(amount));
        if amount > greatest {
            self.record_damage(amount - greatest);
        }
    }

    /// Reports one wrong result that cannot be repaired.
    pub fn add_damage(&mut self, description: Phrase) {
        self.permanent_damage.get_or_insert_with(|| description.into());
        self.record_damage(1);
    }

    /// Describes lasting damage without counting a wrong result, for a lab that decides by itself what a failure is.
    pub fn report_damage(&mut self, description: Phrase) {
        self.damage = Some(description.into());
    }

    /// Withdraws the description of [`report_damage`](Self::report_damage), because the damage has been repaired.
    pub fn clear_damage(&mut self) {
        self.damage = None;
    }

    /// Names the client or item that counts as failing after damage. By default, that is the one that is worst off.
    pub fn set_damaged_unit(&mut self, unit: usize) {
        self.damaged_unit = Some(unit);
    }

    /// Reports how many requests or jobs are waiting in the system's queues. While this backlog keeps growing, no fault
    /// counts as recovered or masked.
    pub fn set_backlog(&mut self, size: u64) {
        self.backlog.set(size);
    }

    fn record_damage(&mut self, count: u64) {
        self.fresh_outcomes.push((Obstacles::default(), true));
        self.history.add(self.now, Outcome::Wrong, count);
        self.damaged_at = Some(self.now);
        self.last_harm = Some((self.now, self.now, Outcome::Wrong));
        self.last_harmed_unit = None;
        self.last_harm_obstacles = Obstacles::default();
    }

    /// Reports how many clients are still owed a repair, such as a refund. They count as failing even if their other
    /// requests succeed.
    pub fn set_wronged(&mut self, clients: u32) {
        self.unrepaired_clients = clients;
    }

    /// Reports the state of the service for [nodes that depend on it](Audience::Dependents) without sending requests.
    /// While the service is failing, each unserved node is counted with the outcome `harm`.
    pub fn sample(&mut self, mut service: Service, harm: Outcome) {
        service.failed &= service.failing > 0;
        let failed_before = self.dependents_service.as_ref().is_some_and(|before| before.failed);
        let is_due = self.now >= self.next_sample || service.failed != failed_before;
        if is_due && !self.is_starting {
            let harmed = if service.failed { service.failing } else { 0 };
            let served = service.total.saturating_sub(harmed);
            self.history.add(self.now, Outcome::Correct, served.into());
            self.history.add(self.now, harm, harmed.into());
            self.next_sample = self.now + SAMPLE_INTERVAL;
        }

        self.dependents_service = Some(service);
    }

    /// Declares that the [reported](RequestLog::report) service covers this period.
    pub fn set_goal_window(&mut self, window: Span) {
        self.history.goal_window = Some(window);
    }

    /// Reports the state of the service without counting anything, for a lab that counts its requests itself.
    pub fn report(&mut self, service: Service) {
        self.dependents_service = Some(service);
    }

    /// Advances the clock to `now`, and counts the requests whose deadline has passed.
    pub fn advance(&mut self, now: Time, is_starting: bool) {
        self.earlier_hold_up = self.hold_up(now);
        if self.is_starting {
            for open in &mut self.open_requests {
                open.sent_at = now;
            }
            self.next_expiry = self.open_requests.iter().map(Request::expires_at).min();
        } else if self.are_deadlines_frozen {
            let elapsed = now.since(self.now);
            for open in &mut self.open_requests {
                open.timeout += elapsed;
            }
            self.next_expiry = self.next_expiry.map(|expiry| expiry + elapsed);
        }

        self.now = now;
        self.is_starting = is_starting;
        self.fresh_origin = None;
        self.fresh_outcomes.clear();
        self.backlog.advance(now);

        if self.next_expiry.is_some_and(|expiry| expiry <= now) {
            self.expire_requests();
        }

        // Keep the last harmful outcome: only a later request can show that the failure is over.
        self.forget_outcomes(now, |log, outcome, _| {
            log.crowd_outcomes.len() == 1 && outcome.is_harmful()
        });
    }

    /// Sets whether open requests keep the time that they have left, as they do in a [manual network](crate::manual).
    pub fn freeze_deadlines(&mut self, are_frozen: bool) {
        self.are_deadlines_frozen = are_frozen;
    }

    fn push_open(&mut self, request: Request) {
        let expiry = request.expires_at();
        self.next_expiry = Some(self.next_expiry.map_or(expiry, |next| next.min(expiry)));
        self.open_requests.push_back(request);
    }

    fn expire_requests(&mut self) {
        let mut open = std::mem::take(&mut self.open_requests);
        open.retain(|request| {
            if request.expires_at() > self.now {
                return true;
            }
            self.history.add(request.expires_at(), Outcome::Unanswered, request.count);
            self.record_wait(request, request.timeout);
            self.record_outcome(request, Outcome::Unanswered, false);
            if !request.gives_up {
                self.overdue_requests.push_back(*request);
            }
            false
        });

        self.next_expiry = open.iter().map(Request::expires_at).min();
        self.open_requests = open;
    }

    fn complete_request(&mut self, id: u64, count: u64, outcome: Outcome, is_flawed: bool) {
        if let Some(request) = take_requests(&mut self.open_requests, id, count) {
            if self.is_starting && outcome.is_harmful() {
                return;
            }
            if request.is_background && !outcome.is_harmful() {
                self.history.add_to_totals(outcome, request.count);
            } else {
                self.history.add(self.now, outcome, request.count);
            }
            self.record_wait(&request, self.now.since(request.sent_at));
            self.record_outcome(&request, outcome, is_flawed);
        } else if let Some(request) = take_requests(&mut self.overdue_requests, id, count) {
            let outcome = if outcome.is_harmful() { outcome } else { Outcome::Late };
            self.history.reclassify(request.expires_at(), outcome, request.count);
            if outcome != Outcome::Late {
                self.uncount_expiry(&request);
            }
            self.record_outcome(&request, outcome, is_flawed);
        }
    }

    fn record_wait(&mut self, request: &Request, wait: Span) {
        if !request.is_background {
            self.waited.0.0 =
                self.waited.0.0.saturating_add(wait.us().saturating_mul(request.count));
            self.waited.1 += request.count;
        }
    }

    /// Records an outcome for the request's client.
    fn record_outcome(&mut self, request: &Request, outcome: Outcome, is_flawed: bool) {
        let is_timing = matches!(outcome, Outcome::Late | Outcome::Unanswered);
        // An answer that is wrong only because of the design flaw still confirms the recovery from other faults.
        let is_served = !outcome.is_harmful() || is_flawed;
        let now = self.now;
        let update = |experience: &mut ClientStatus| {
            *experience = ClientStatus {
                last_outcome: Some(outcome),
                served_at: is_served.then_some(now),
                is_caused_by_design_flaw: is_flawed,
                is_outdated: false,
            };
        };

        update(&mut self.latest_status);
        match self.audience {
            Audience::Items(..) if is_timing => {}
            Audience::Clients(..) | Audience::Items(..) => {
                update(&mut self.client_statuses[request.client]);
            }
            // A late answer was already counted when its deadline passed.
            Audience::Crowd(_) if outcome != Outcome::Late => {
                self.crowd_outcomes.push_back((now, outcome, request.count, request.obstacles));
                self.crowd_counts.add(outcome, request.count);
                self.move_window(now);
            }
            Audience::Crowd(_) => {
                self.crowd_outcomes.push_back((now, Outcome::Correct, 0, request.obstacles))
            }
            Audience::Dependents => {}
        }

        // A late answer was already counted when its deadline passed, and a served part says nothing about its group.
        let is_obstructed = request.is_obstructed() && !request.is_part;
        if outcome != Outcome::Late && (!is_served || is_obstructed) {
            self.fresh_outcomes.push((request.obstacles, !is_served));
        }

        if is_served {
            self.served_since_harm += request.count;
            self.last_served_at = Some(now);
            // During start-up, `sent_at` follows the clock.
            let took = now.since(request.origin);
            self.quickest_answer = Some(self.quickest_answer.map_or(took, |it| it.min(took)));
            self.learn_usual_time(request);
        } else {
            self.last_harm_obstacles = request.obstacles;
            self.served_since_harm = 0;
            self.last_harm = Some((now, request.sent_at, outcome));
            self.last_harmed_unit = Some(request.client);
        }
    }
}

/// Removes up to `count` requests with this id from a list, and returns them.
fn take_requests(requests: &mut VecDeque<Request>, id: u64, count: u64) -> Option<Request> {
    if count == 0 {
        return None;
    }

    let index = requests.iter().position(|request| request.id == id)?;
    let request = &mut requests[index];
    if count < request.count {
        request.count -= count;
        return Some(Request { count, is_part: true, ..*request });
    }
    requests.remove(index)
}
