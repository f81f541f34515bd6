//! The external observer of a run, which can compare the client's payments with the server's charges.

pub mod history;
mod readings;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, NodeId, Outcome, Phrase, Request, RequestLog, Span, Spec,
    World, phrase,
};

use crate::protocol::node::{CLIENT, Client, Node, SUSPECT_AFTER_ATTEMPTS};
use crate::protocol::rules::Rule;
use crate::view::headlines::{self, LatestPayment};
use crate::view::{Payment, actions};
use history::PaymentHistory;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "charged-once",
        means: "The card is never charged more often than there are payments.",
    },
    Definition {
        name: "confirmed-is-charged",
        means: "Every payment that the client considers confirmed has been charged.",
    },
];

/// Observes a run and checks its invariants. It counts payments and charges itself, because the nodes' own counts can
/// be wrong.
#[derive(Clone)]
pub struct RequestSpec {
    payments: u64,
    charges: u64,
    confirmed_payments: u64,
    retries: u64,
    latest_payment: PaymentHistory,
    headline_facts: LatestPayment,
}

impl Spec<Node> for RequestSpec {
    fn new(_: &World<Node>) -> RequestSpec {
        RequestSpec {
            payments: 0,
            charges: 0,
            confirmed_payments: 0,
            retries: 0,
            latest_payment: PaymentHistory::default(),
            headline_facts: LatestPayment::default(),
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.latest_payment.observe(world);
        self.headline_facts.observe(world, self.latest_payment.number);
        for rule in world.fired() {
            match rule {
                Rule::Pay => self.payments += 1,
                Rule::Charge => self.charges += 1,
                Rule::TakeReply => self.confirmed_payments += 1,
                Rule::AskAgain | Rule::GoOnAsking => self.retries += 1,
                Rule::SuspectServer
                | Rule::IgnoreOldReply
                | Rule::OneAtATime
                | Rule::ReplyAgain
                | Rule::IgnoreOldRequest => {}
            }
        }

        let RequestSpec { payments, charges, confirmed_payments: confirmed, .. } = *self;
        if charges > payments {
            let why = phrase!("charges: {charges}, payments: {payments}");
            return Err(Broken { invariant: "charged-once", why });
        }
        if charges < confirmed {
            let why = phrase!("confirmed: {confirmed}, charged: {charges}");
            return Err(Broken { invariant: "confirmed-is-charged", why });
        }
        Ok(())
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let number = client(world)?.latest_payment;
        is_payment_in_doubt(world).then(|| phrase!("payment {number} is in doubt"))
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("customers", 1)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        for rule in world.fired() {
            match rule {
                Rule::Pay => log
                    .send(Request::of(0, Span(world.config().timeout.0 * SUSPECT_AFTER_ATTEMPTS))),
                Rule::TakeReply => log.answer(0, Outcome::Correct),
                _ => {}
            }
        }

        let extra = self.charges.saturating_sub(self.payments);
        let missing = self.confirmed_payments.saturating_sub(self.charges);
        log.set_damage(extra + missing, || match extra {
            0 => phrase!("a confirmed payment was never charged"),
            1 => phrase!("the card was charged twice"),
            _ => phrase!([extra] "the card was charged {extra} extra times", "the card was charged {extra} extra times"),
        });

        log.set_wronged((extra + missing > 0).into());
    }

    /// Returns the time within which a fault must show its effect: one pause plus two timeouts, which covers the next
    /// payment.
    fn settle(&self, world: &World<Node>) -> Span {
        world.config().pause + world.config().timeout + world.config().timeout
    }

    /// Compares the number of charges known to the client with the true number.
    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        if node != CLIENT || client(world).is_none() {
            return Vec::new();
        }

        let knows = self.confirmed_payments;
        let charges = self.charges;
        vec![Belief {
            about: "charges",
            believes: knows.into(),
            truth: charges.into(),
            right: knows == charges,
            note: match charges {
                1 => "the card was charged once".into(),
                _ => format!("the card was charged {charges} times"),
            },
        }]
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: actions::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(Payment::new(
            world,
            &self.latest_payment,
            client(world),
            requests,
        )))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, &self.latest_payment, client(world))
    }
}

/// Returns the client, unless it is down.
fn client(world: &World<Node>) -> Option<&Client> {
    match world.node(CLIENT)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

/// Returns whether the client has timed out at least once and is still waiting.
fn is_payment_in_doubt(world: &World<Node>) -> bool {
    client(world).is_some_and(|it| it.is_waiting() && it.attempts > 1)
}
