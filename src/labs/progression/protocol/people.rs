//! The people who use the website.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time};

use super::message::{Msg, PERSON_COUNT, Timer, Visit};
use super::node::{Node, WEBSITE};
use super::rules::reasons;

/// How long a person waits for a page.
pub const PAGE_TIMEOUT: Span = Span::from_secs(1);

#[derive(Clone, Debug)]
pub struct People {
    /// Sequence number of the latest visit.
    pub last_visit_number: u64,
    pub persons: [Person; PERSON_COUNT],
    /// The visit that most recently began or ended.
    pub latest_visit: Option<Visit>,
    /// Position in the random number stream that decides which visits are unusual.
    rng_position: u64,
}

#[derive(Clone, Copy, Debug)]
pub struct Person {
    /// Number and start time of the visit that this person is waiting for.
    pub pending_visit: Option<(u64, Time)>,
    /// Whether this person's last visit succeeded.
    pub was_served: bool,
}

impl NodeRole<Node> for Box<People> {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Page(visit) => self.on_page(visit, true, cx),
            Msg::Sorry(visit) => self.on_page(visit, false, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.send_next_visit(cx);
    }
}

impl People {
    pub fn start(cx: &mut Cx<'_, Node>) -> People {
        // Start the visit numbers at the current time in milliseconds. There is less than one visit per millisecond on
        // average, so no number is reused after a restart.
        let last_visit_number = cx.now().0 / 1_000;
        let persons = [Person { pending_visit: None, was_served: true }; PERSON_COUNT];
        let people =
            People { last_visit_number, persons, latest_visit: None, rng_position: cx.now().0 };
        people.schedule_visit(cx);
        people
    }

    fn schedule_visit(&self, cx: &mut Cx<'_, Node>) {
        let mean = 1_000_000 / cx.config().rate;
        cx.set_timer(Timer::Visit, Span(1)..Span(2 * mean));
    }

    /// Expires overdue visits and sends the next visit.
    fn send_next_visit(&mut self, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        for person in &mut self.persons {
            if person.pending_visit.is_some_and(|(_, since)| now.since(since) >= PAGE_TIMEOUT) {
                *person = Person { pending_visit: None, was_served: false };
                fire!(cx, GiveUp, timeout = PAGE_TIMEOUT);
            }
        }

        self.last_visit_number += 1;
        let drawn = cx.pick_for_users(&mut self.rng_position, 100);
        let visit =
            Visit { number: self.last_visit_number, is_unusual: drawn < cx.config().unusual };
        let person = &mut self.persons[visit.person_index()];

        // A person who is still waiting sends a new request, but keeps the original deadline.
        let since = person.pending_visit.map_or(now, |(_, since)| since);
        person.pending_visit = Some((visit.number, since));
        self.latest_visit = Some(visit);
        fire!(cx, Visit, number = visit.number);
        cx.send(WEBSITE, Msg::Visit(visit));
        self.schedule_visit(cx);
    }

    fn on_page(&mut self, visit: Visit, good: bool, cx: &mut Cx<'_, Node>) {
        let person = &mut self.persons[visit.person_index()];
        if person.pending_visit.is_none_or(|(number, _)| number != visit.number) {
            return fire!(cx, LatePage, number = visit.number);
        }

        *person = Person { pending_visit: None, was_served: good };
        self.latest_visit = Some(visit);
        if good {
            fire!(cx, GetPage, number = visit.number)
        } else {
            fire!(cx, GetNothing, number = visit.number)
        }
    }

    pub fn unserved_count(&self) -> usize {
        self.persons.iter().filter(|person| !person.was_served).count()
    }
}
