//! The record of what clients get. Every verdict about the service derives from it.
//!
//! A lab [reports](crate::Spec::record) facts: a request was sent, it was answered in some way, data were destroyed.
//! The [`RequestLog`] applies the deadlines and decides whether the service is failing, by the same rules in all labs.
//! As in Avizienis et al. (2004), wrong content is a failure just as silence is, and one harmed request is enough.

mod outcome;
#[cfg(test)]
mod tests;
mod verdict;

pub use outcome::{INTERVALS_MAX, Outcome, OutcomeCounts, RequestHistory};

use std::collections::VecDeque;
use std::rc::Rc;

use crate::spec::Service;
use crate::time::{Span, Time};

/// How long a harmed request of a [crowd](Audience::Crowd), or new damage, counts as a current failure.
pub const WINDOW: Span = Span::from_secs(1);

/// The time between two requests that stand for a [dependent](Audience::Dependents) node.
const SAMPLE: Span = Span::from_ms(100);

/// Who uses the service. The name is a plural noun, such as `clients`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// This many clients. Each is failing from a harmed request until its next answer.
    Clients(&'static str, usize),
    /// One client that uses this many items. An item is failing from a wrong or refused answer until its next good
    /// one, and all items are failing while the client gets no answers.
    Items(&'static str, usize),
    /// Many anonymous users. The service is failing while a request of the last [`WINDOW`] was harmed.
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
    sent: Time,
    patience: Span,
    gives_up: bool,
}

impl Request {
    /// Returns a request of client 0, which waits for the answer even after `patience` has passed. No two open
    /// requests may have the same `id`.
    pub fn new(id: u64, patience: Span) -> Request {
        Request { id, client: 0, count: 1, sent: Time::ZERO, patience, gives_up: false }
    }

    /// Returns the request of a client that has only one at a time. Its id is the client's index.
    pub fn of(client: usize, patience: Span) -> Request {
        Request::new(client as u64, patience).client(client)
    }

    /// Sets the index of the client or item.
    pub fn client(self, client: usize) -> Request {
        Request { client, ..self }
    }

    /// Makes it a group of `count` requests.
    pub fn count(self, count: u64) -> Request {
        Request { count, ..self }
    }

    /// Makes the client ignore an answer that comes after the deadline.
    pub fn gives_up(self) -> Request {
        Request { gives_up: true, ..self }
    }

    /// Returns the first moment at which an answer is late.
    fn expires(&self) -> Time {
        self.sent + self.patience + Span(1)
    }
}

/// What one client or item has experienced.
#[derive(Clone, Copy, Debug, Default)]
struct Experience {
    /// Its latest outcome.
    last: Option<Outcome>,
    /// When it last got a good answer in time.
    served_at: Option<Time>,
    /// Whether its latest harm is due to the [design flaw](RequestLog::answer_flawed).
    is_flawed: bool,
}

/// The requests of a run and their outcomes.
#[derive(Clone, Debug)]
pub struct RequestLog {
    audience: Audience,
    now: Time,
    /// While the system starts up, deadlines do not run and nothing counts as harm.
    is_starting: bool,
    /// Requests within their deadline, oldest first.
    open: VecDeque<Request>,
    /// No open request expires before this.
    next_expiry: Option<Time>,
    /// Requests past their deadline that the client still waits for. They count as unanswered.
    overdue: VecDeque<Request>,
    /// One for each client or item.
    experiences: Vec<Experience>,
    /// The latest outcome of any request.
    latest: Experience,
    /// A crowd's outcomes in the last [`WINDOW`], and their sum.
    recent: VecDeque<(Time, Outcome, u64)>,
    recent_sum: OutcomeCounts,
    /// The latest harm: when it happened, when its request was sent, and how it ended.
    last_harm: Option<(Time, Time, Outcome)>,
    /// The state of the dependents, and when they are counted next.
    sampled: Option<Service>,
    next_sample: Time,
    /// The number of clients that have suffered harm which is not yet repaired.
    wronged: u32,
    damage: Option<Rc<str>>,
    /// The present and the greatest amount of damage, and when the greatest last grew.
    damage_amount: (u64, u64),
    damaged_at: Option<Time>,
    permanent_damage: Option<Rc<str>>,
    flaw: Option<Rc<str>>,
    history: RequestHistory,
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
            open: VecDeque::new(),
            next_expiry: None,
            overdue: VecDeque::new(),
            experiences: vec![Experience::default(); count],
            latest: Experience::default(),
            recent: VecDeque::new(),
            recent_sum: OutcomeCounts::default(),
            last_harm: None,
            sampled: None,
            next_sample: Time::ZERO,
            wronged: 0,
            damage: None,
            damage_amount: (0, 0),
            damaged_at: None,
            permanent_damage: None,
            flaw: None,
            history: RequestHistory::default(),
        }
    }

    /// Returns the outcomes so far.
    pub fn history(&self) -> &RequestHistory {
        &self.history
    }

    /// Returns the harm that stays after the service has resumed, in words.
    pub fn damage(&self) -> Option<&str> {
        self.damage.as_deref().or(self.permanent_damage.as_deref())
    }

    /// Records that a client sends a request.
    ///
    /// If one with this id is open, the new one replaces it and keeps its deadline: asking again makes nobody more
    /// patient. If that one is overdue, it stays unanswered.
    pub fn send(&mut self, request: Request) {
        if let Some(open) = self.open.iter_mut().find(|open| open.id == request.id) {
            open.client = request.client;
            return;
        }
        self.overdue.retain(|overdue| overdue.id != request.id);
        if request.count > 0 {
            self.push_open(Request { sent: self.now, ..request });
        }
    }

    /// Records the answer to a request. A good answer after the deadline counts as late. Unknown ids are ignored.
    pub fn answer(&mut self, id: u64, outcome: Outcome) {
        self.finish(id, u64::MAX, outcome, false);
    }

    /// Records the answer to `count` requests of a group.
    pub fn answer_some(&mut self, id: u64, count: u64, outcome: Outcome) {
        self.finish(id, count, outcome, false);
    }

    /// Records a wrong answer that the design itself allows, whatever faults were injected. `flaw` names the cause.
    pub fn answer_flawed(&mut self, id: u64, flaw: String) {
        self.flaw = Some(flaw.into());
        self.finish(id, u64::MAX, Outcome::Wrong, true);
    }

    /// Forgets a request that the client no longer wants. If it is overdue, it stays unanswered.
    pub fn withdraw(&mut self, id: u64) {
        self.open.retain(|open| open.id != id);
        self.overdue.retain(|overdue| overdue.id != id);
    }

    /// Forgets `count` open requests of a group.
    pub fn withdraw_some(&mut self, id: u64, count: u64) {
        take(&mut self.open, id, count);
    }

    /// Forgets the requests of a client that has crashed.
    pub fn withdraw_all(&mut self, client: usize) {
        self.open.retain(|open| open.client != client);
        self.overdue.retain(|overdue| overdue.client != client);
    }

    /// Reports how much lasting damage there is: lost writes, double charges. Each new unit counts as a wrong result.
    pub fn set_damage(&mut self, amount: u64, describe: impl FnOnce() -> String) {
        let (before, greatest) = self.damage_amount;
        if amount == before {
            return;
        }
        self.damage = (amount > 0).then(|| describe().into());
        self.damage_amount = (amount, greatest.max(amount));
        if amount > greatest {
            self.note_damage(amount - greatest);
        }
    }

    /// Reports one wrong result that nothing can repair.
    pub fn add_damage(&mut self, what: &str) {
        self.permanent_damage.get_or_insert_with(|| what.into());
        self.note_damage(1);
    }

    fn note_damage(&mut self, count: u64) {
        self.history.add(self.now, Outcome::Wrong, count);
        self.damaged_at = Some(self.now);
        self.last_harm = Some((self.now, self.now, Outcome::Wrong));
    }

    /// Reports how many clients are still owed a repair, such as a refund. They are failing whatever else they get.
    pub fn set_wronged(&mut self, clients: u32) {
        self.wronged = clients;
    }

    /// Reports the state of the [dependents](Audience::Dependents). While the service has failed, those that it does
    /// not serve get `harm`.
    pub fn sample(&mut self, mut service: Service, harm: Outcome) {
        service.failed &= service.failing > 0;
        let failed_before = self.sampled.as_ref().is_some_and(|before| before.failed);
        let is_due = self.now >= self.next_sample || service.failed != failed_before;
        if is_due && !self.is_starting {
            let harmed = if service.failed { service.failing } else { 0 };
            let served = service.total.saturating_sub(harmed);
            self.history.add(self.now, Outcome::Correct, served.into());
            self.history.add(self.now, harm, harmed.into());
            self.next_sample = self.now + SAMPLE;
        }
        self.sampled = Some(service);
    }

    /// Moves the clock to `now`, and counts the requests whose deadline has passed.
    pub fn advance(&mut self, now: Time, is_starting: bool) {
        if self.is_starting {
            self.open.iter_mut().for_each(|open| open.sent = now);
            self.next_expiry = self.open.iter().map(Request::expires).min();
        }
        (self.now, self.is_starting) = (now, is_starting);
        if self.next_expiry.is_some_and(|expiry| expiry <= now) {
            self.expire();
        }
        // Without a further request nothing shows that a failure is over, so the last harm stays.
        while let Some(&(time, outcome, count)) = self.recent.front()
            && now.since(time) >= WINDOW
            && (self.recent.len() > 1 || !outcome.is_harmful())
        {
            self.recent_sum.remove(outcome, count);
            self.recent.pop_front();
        }
    }

    fn push_open(&mut self, request: Request) {
        let expiry = request.expires();
        self.next_expiry = Some(self.next_expiry.map_or(expiry, |next| next.min(expiry)));
        self.open.push_back(request);
    }

    fn expire(&mut self) {
        self.next_expiry = None;
        for request in std::mem::take(&mut self.open) {
            if request.expires() > self.now {
                self.push_open(request);
                continue;
            }
            self.history.add(request.expires(), Outcome::Unanswered, request.count);
            self.note(&request, Outcome::Unanswered, false);
            if !request.gives_up {
                self.overdue.push_back(request);
            }
        }
    }

    fn finish(&mut self, id: u64, count: u64, outcome: Outcome, is_flawed: bool) {
        if let Some(request) = take(&mut self.open, id, count) {
            if self.is_starting && outcome.is_harmful() {
                return;
            }
            self.history.add(self.now, outcome, request.count);
            self.note(&request, outcome, is_flawed);
        } else if let Some(request) = take(&mut self.overdue, id, count) {
            let outcome = if outcome.is_harmful() { outcome } else { Outcome::Late };
            self.history.reclassify(request.expires(), outcome, request.count);
            self.note(&request, outcome, is_flawed);
        }
    }

    /// Updates what the request's client has experienced.
    fn note(&mut self, request: &Request, outcome: Outcome, is_flawed: bool) {
        let is_timing = matches!(outcome, Outcome::Late | Outcome::Unanswered);
        // For the other faults, an answer that only the design flaw spoils shows that the service works.
        let is_served = !outcome.is_harmful() || is_flawed;
        let now = self.now;
        let update = |experience: &mut Experience| {
            *experience =
                Experience { last: Some(outcome), served_at: is_served.then_some(now), is_flawed };
        };
        update(&mut self.latest);
        match self.audience {
            Audience::Items(..) if is_timing => {}
            Audience::Clients(..) | Audience::Items(..) => {
                update(&mut self.experiences[request.client]);
            }
            // A late answer was counted when its deadline passed.
            Audience::Crowd(_) if outcome != Outcome::Late => {
                self.recent.push_back((now, outcome, request.count));
                self.recent_sum.add(outcome, request.count);
            }
            Audience::Crowd(_) => self.recent.push_back((now, Outcome::Correct, 0)),
            Audience::Dependents => {}
        }
        if !is_served {
            self.last_harm = Some((now, request.sent, outcome));
        }
    }
}

/// Removes up to `count` requests with this id from a list, and returns them.
fn take(requests: &mut VecDeque<Request>, id: u64, count: u64) -> Option<Request> {
    let index = requests.iter().position(|request| request.id == id).filter(|_| count > 0)?;
    let request = &mut requests[index];
    if count < request.count {
        request.count -= count;
        return Some(Request { count, ..*request });
    }
    requests.remove(index)
}
