//! The history of the latest payment. The observer records it, because no node knows all of it.

use faultline_sim::view::DeliveryOutcome;
use faultline_sim::world::{FlightKey, StepKind};
use faultline_sim::{Condition, MsgId, NodeId, Time, World};

use crate::protocol::node::{Msg, Node, SERVER};
use crate::protocol::rules::Rule;

/// Maximum number of attempts that are remembered.
const ATTEMPTS_MAX: usize = 24;

#[derive(Clone, Default)]
pub struct PaymentHistory {
    /// The number in the payment's first request. Lower numbers belong to earlier payments.
    pub number: u64,
    pub attempts: Vec<Attempt>,
    in_flight: Vec<(MsgId, FlightKey)>,
    pub charges: u64,
    pub is_confirmed: bool,
    /// Whether the service has recognized a repeated request.
    pub duplicate_detected: bool,
    /// Whether the service has meanwhile answered a repeat of an earlier payment.
    pub has_older_repeats: bool,
    /// Whether the service has restarted since it first charged the card.
    pub has_service_restarted: bool,
}

/// One request, and the reply to it.
#[derive(Clone, Copy, PartialEq)]
pub struct Attempt {
    /// The position among the payment's attempts, from 1.
    pub ordinal: u64,
    pub number: u64,
    pub request: Transit,
    pub reply: Option<Transit>,
    /// Which of the payment's charges this request caused, from 1.
    pub charge: Option<u64>,
}

/// The journey of one message.
#[derive(Clone, Copy, PartialEq)]
pub struct Transit {
    pub id: MsgId,
    pub to: NodeId,
    pub sent_at: Time,
    pub arrives_at: Time,
    pub fate: Fate,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fate {
    Travelling,
    Delivered,
    Lost,
    ReceiverDown,
    /// It had arrived, but the receiver crashed before reading it.
    NeverRead,
    /// The slow sender crashed before the message left.
    NeverSent,
}

impl PaymentHistory {
    /// Updates the history with the events of the simulation's last step.
    pub fn observe(&mut self, world: &World<Node>) {
        let fired = |rule| world.fired().any(|fired| fired == rule);
        if fired(Rule::Pay) {
            *self = PaymentHistory::default();
        }
        self.is_confirmed |= fired(Rule::TakeReply);
        self.has_service_restarted |= self.charges > 0
            && world.last().node == Some(SERVER)
            && world.last().happening == StepKind::Start;

        for (flight, msg) in world.last_sent() {
            let id = flight.id;
            let to = flight.to;
            let sent_at = flight.sent_at;
            let transit = Transit {
                id,
                to,
                sent_at,
                arrives_at: world.arrival(flight),
                fate: Fate::Travelling,
            };

            self.in_flight.push((id, flight.key()));
            match *msg {
                Msg::Request(number) => self.add_attempt(number, transit),
                Msg::Reply(number) if number < self.number => self.has_older_repeats = true,
                Msg::Reply(_) => self.add_reply(world, transit, fired(Rule::Charge)),
            }
        }

        self.in_flight.retain(|(id, key)| {
            let mut transits = self
                .attempts
                .iter_mut()
                .flat_map(|it| it.reply.iter_mut().chain([&mut it.request]));
            transits
                .find(|it| it.id == *id)
                .is_some_and(|it| it.update(world, *key) == Fate::Travelling)
        });
    }

    fn add_attempt(&mut self, number: u64, request: Transit) {
        let ordinal = self.attempts.last().map_or(1, |it| it.ordinal + 1);
        match self.attempts.len() {
            0 => self.number = number,
            // The first attempt and the first two charges explain the rest, so they are kept. So is the oldest unread
            // request, which may yet be charged.
            ATTEMPTS_MAX => {
                let unread = self.attempts.iter().find(|it| it.request.fate == Fate::Travelling);
                let kept = self.attempts[1..]
                    .iter()
                    .take_while(|it| matches!(it.charge, Some(1 | 2)) || Some(*it) == unread)
                    .count();
                self.attempts.remove(1 + kept);
            }
            _ => {}
        }

        self.attempts.push(Attempt { ordinal, number, request, reply: None, charge: None });
    }

    fn add_reply(&mut self, world: &World<Node>, reply: Transit, is_charged: bool) {
        self.charges += u64::from(is_charged);
        self.duplicate_detected |= !is_charged;
        if let Some(attempt) =
            self.attempts.iter_mut().find(|it| it.request.has_just_arrived(world))
        {
            attempt.reply = Some(reply);
            attempt.charge = is_charged.then_some(self.charges);
        }
    }
}

impl Transit {
    fn has_just_arrived(&self, world: &World<Node>) -> bool {
        matches!(world.last().happening, StepKind::Deliver { msg, .. } if msg == self.id)
    }

    fn update(&mut self, world: &World<Node>, key: FlightKey) -> Fate {
        match world.flight(key) {
            _ if self.has_just_arrived(world) => self.fate = Fate::Delivered,
            Some(flight)
                if matches!(
                    flight.fate,
                    DeliveryOutcome::Travelling | DeliveryOutcome::Waiting
                ) =>
            {
                // Waiting for a busy receiver is not part of the journey.
                if self.arrives_at > world.now() {
                    self.arrives_at = flight.arrives_at;
                }
            }
            None if self.sent_at > world.now() => self.fate = Fate::NeverSent,
            None if world.condition(self.to) == Some(Condition::Down) => {
                let had_arrived = self.arrives_at < world.now();
                self.fate = if had_arrived { Fate::NeverRead } else { Fate::ReceiverDown }
            }
            _ => self.fate = Fate::Lost,
        }
        self.fate
    }
}
