//! Invariants, goals and metrics. The invariants check that faults, errors and failures occur in that order.

pub mod history;
mod readings;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, NodeId, Outcome, Phrase, Request, RequestLog, Span, Spec,
    World, phrase,
};

use crate::protocol::message::PERSON_COUNT;
use crate::protocol::node::{Node, ORDER_SERVICE, PEOPLE, SPARE_SERVICE, WEBSITE};
use crate::protocol::rules::Rule;
use crate::protocol::website::THREAD_COUNT;
use crate::protocol::{people, service};
use crate::view::headlines;
use crate::view::{ServiceView, Shop, actions};
use history::ServiceHistory;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "condition-first",
        means: "No fault takes effect at the moment it is introduced: its condition occurs later.",
    },
    Definition {
        name: "error-has-a-fault",
        means: "The state of an order service is wrong only after a fault has taken effect in it.",
    },
    Definition {
        name: "failure-has-an-error",
        means: "An order service refuses or ignores an order only if its state is wrong.",
    },
];

/// Observer that checks the invariants and counts served and failed visits.
#[derive(Clone)]
pub struct ProgressionSpec {
    /// For each order service, whether a fault has been activated since the service started.
    has_activated_fault: [bool; 2],
    history: ServiceHistory,
    /// Number of visits that got a page.
    served_visits: u64,
    failed_visits: u64,
    /// Number of visits that got a page since the last refusal or break in the path.
    served_in_a_row: u64,
    /// For each person, the last visit whose article was already sold.
    last_oversold_visits: [Option<u64>; PERSON_COUNT],
    /// Number of confirmed orders whose article was already sold.
    oversold_count: u64,
}

impl Spec<Node> for ProgressionSpec {
    fn new(_: &World<Node>) -> ProgressionSpec {
        ProgressionSpec {
            has_activated_fault: [false; 2],
            history: ServiceHistory::default(),
            served_visits: 0,
            failed_visits: 0,
            served_in_a_row: 0,
            last_oversold_visits: [None; PERSON_COUNT],
            oversold_count: 0,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.history.observe(world);
        if !crate::view::can_get_page(world, 1) {
            self.served_in_a_row = 0;
        }

        let Some(node) = world.last().node else { return Ok(()) };
        let mut injected = false;
        let mut activated = false;
        let mut refused = false;
        for rule in world.fired() {
            match rule {
                Rule::StartService => self.has_activated_fault[service_index(node)] = false,
                Rule::AddFault => injected = true,
                Rule::TakeEffect => {
                    activated = true;
                    self.has_activated_fault[service_index(node)] = true;
                }
                Rule::RefuseOrder | Rule::NoAnswer | Rule::StandStill => refused = true,
                Rule::GetPage => {
                    self.served_visits += 1;
                    self.served_in_a_row += 1;
                }
                Rule::GiveUp => self.failed_visits += 1,
                Rule::GetNothing => {
                    self.failed_visits += 1;
                    self.served_in_a_row = 0;
                }
                _ => {}
            }
        }

        let Some(Node::Service(service)) = world.node(node) else { return Ok(()) };
        let broken = |invariant, why| Err(Broken { invariant, why });
        if injected && activated {
            return broken(
                "condition-first",
                phrase!("{node} got a fault that took effect at once"),
            );
        }

        match service.most_damaging_defect() {
            None if refused => {
                broken("failure-has-an-error", phrase!("{node} refused an order for no reason"))
            }
            Some(_) if !self.has_activated_fault[service_index(node)] => broken(
                "error-has-a-fault",
                phrase!("{node} is in a wrong state, but no fault has taken effect"),
            ),
            Some(_) | None => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let wrong = |node| {
            Some(match service(world, node)?.most_damaging_defect()?.fault.kind().name {
                "memory-leak" if node == ORDER_SERVICE => phrase!("memory has leaked"),
                _ => phrase!("{node}'s state is wrong"),
            })
        };
        let full = || all_threads_blocked(world).then(|| phrase!("the website has no free thread"));
        wrong(ORDER_SERVICE).or_else(|| wrong(SPARE_SERVICE)).or_else(full)
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("people", PERSON_COUNT)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let Some(node) = world.last().node else { return };
        if node == PEOPLE && people(world).is_none() {
            (0..PERSON_COUNT).for_each(|person| log.withdraw_all(person));
        }

        let visit = match service(world, node) {
            Some(service) => service.last_accepted_order,
            None => people(world).and_then(|people| people.latest_visit),
        };
        let Some(visit) = visit else { return };

        let person = visit.person_index();
        let id = visit.person_index() as u64;
        for rule in world.fired() {
            match rule {
                Rule::Visit => log.send(Request::of(person, people::PAGE_TIMEOUT)),
                Rule::SellTwice => self.last_oversold_visits[person] = Some(visit.number),
                Rule::GetNothing => log.answer(id, Outcome::Refused),
                Rule::GetPage if self.last_oversold_visits[person] == Some(visit.number) => {
                    self.oversold_count += 1;
                    // `set_damage` below reports this visit as damage, so the visit must not also count as an answered
                    // request.
                    log.withdraw(id);
                }
                Rule::GetPage => log.answer(id, Outcome::Correct),
                _ => {}
            }
        }

        // The first person only browses, so a double sale harms the second.
        log.set_damaged_unit(1);
        log.set_damage(self.oversold_count, || {
            phrase!([self.oversold_count] "a double sale reached a user", "double sales reached users")
        });
    }

    /// At a steady load, damage becomes an error within a few seconds.
    fn settle(&self, _: &World<Node>) -> Span {
        Span::from_secs(5)
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(Node::Website(website)) = world.node(node) else { return Vec::new() };
        let silent = world.is_silent(ORDER_SERVICE, WEBSITE);
        vec![Belief {
            about: "the order service works",
            believes: (!website.suspects_service).into(),
            truth: (!silent).into(),
            right: website.suspects_service == silent,
            note: format!(
                "{ORDER_SERVICE} {}",
                if silent { "cannot answer" } else { "can answer" }
            ),
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claim(world, requests, &self.history, self.served_in_a_row).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        // The actions are the same whether or not an error has reached the users.
        let service = ServiceView::new(world, false, &self.history);
        Stage { acts: actions::suggested_actions(world, &service) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(Shop::new(world, requests, &self.history)))
    }
}

fn service_index(node: NodeId) -> usize {
    usize::from(node == SPARE_SERVICE)
}

pub fn people(world: &World<Node>) -> Option<&people::People> {
    match world.node(PEOPLE)? {
        Node::People(people) => Some(people),
        Node::Website(_) | Node::Service(_) => None,
    }
}

pub fn service(world: &World<Node>, node: NodeId) -> Option<&service::OrderService> {
    match world.node(node)? {
        Node::Service(service) => Some(service),
        Node::Website(_) | Node::People(_) => None,
    }
}

/// Returns the number of website threads that are waiting for the order service.
pub fn blocked_thread_count(world: &World<Node>) -> usize {
    match world.node(WEBSITE) {
        Some(Node::Website(website)) => website.blocked_threads.len(),
        _ => 0,
    }
}

fn all_threads_blocked(world: &World<Node>) -> bool {
    blocked_thread_count(world) == THREAD_COUNT
}
