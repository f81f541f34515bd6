//! The true causal history of the chat, and the recent journeys of its posts.

use std::collections::VecDeque;

use faultline_sim::view::DeliveryOutcome::{Travelling, Waiting};
use faultline_sim::world::{FlightKey, StepKind};
use faultline_sim::{Broken, Condition, SharedVec, Time, World, phrase};

use crate::protocol::node::{Msg, Phone};
use crate::protocol::post::{PHONES, Post, Vector, merged, phone_id, phone_index};
use crate::protocol::rules::Rule;

/// Maximum number of trips that are kept for the picture.
const TRIPS_MAX: usize = 64;

/// A post, with facts that no phone knows.
#[derive(Clone, Copy, PartialEq)]
pub struct Written {
    pub post: Post,
    pub at: Time,
    /// The posts that really happened before it, including itself.
    pub past: Vector,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Travelling,
    Delivered,
    Held,
    Duplicate,
    Lost,
}

/// The journey of one copy of a post.
#[derive(Clone, Copy, PartialEq)]
pub struct Trip {
    pub post: u64,
    pub from: usize,
    pub to: usize,
    pub sent_at: Time,
    /// When the link delivers the post, even if the receiver does not read it then.
    pub due_at: Time,
    pub ends_at: Time,
    pub fate: Fate,
    pub was_receiver_paused: bool,
}

#[derive(Clone, Default)]
pub struct History {
    /// All posts, oldest first.
    pub posts: SharedVec<Written>,
    pub trips: VecDeque<(FlightKey, Trip)>,
    /// Each person's causal past, and the highest Lamport stamp in it.
    pasts: [(Vector, u32); PHONES],
}

impl History {
    pub fn find(&self, id: u64) -> Option<&Written> {
        self.posts.get(self.posts.partition_point(|it| it.post.id < id))
    }

    /// Records a new post, and checks its stamps.
    pub fn write(&mut self, post: Post, at: Time) -> Result<(), Broken> {
        let (mut past, highest) = self.pasts[post.author];
        past[post.author] += 1;
        self.posts.push(Written { post, at, past });
        if post.lamport <= highest {
            let why = phrase!(
                "a post has Lamport clock {clock}, but one of its causes has {highest}",
                clock = post.lamport
            );
            return Err(Broken { invariant: "clock-condition", why });
        }

        if post.vector != past {
            let why = phrase!(
                "a post has the vector {vector:?} instead of {past:?}",
                vector = post.vector
            );
            return Err(Broken { invariant: "vectors-exact", why });
        }
        Ok(())
    }

    /// Records that a person sees a post. Returns the post's true past.
    pub fn read(&mut self, person: usize, post: &Post) -> Vector {
        let past = self.find(post.id).map_or(post.vector, |it| it.past);
        let (own, highest) = self.pasts[person];
        self.pasts[person] = (merged(own, past), highest.max(post.lamport));
        past
    }

    /// Returns the trips. A post that can no longer arrive counts as lost already.
    pub fn visible_trips(&self, world: &World<Phone>) -> impl Iterator<Item = Trip> {
        self.trips.iter().map(|&(key, trip)| {
            let is_lost = trip.fate == Fate::Travelling
                && world.flight(key).is_some_and(|it| !matches!(it.fate, Travelling | Waiting));
            if is_lost { Trip { fate: Fate::Lost, ..trip } } else { trip }
        })
    }

    pub fn follow_trips(&mut self, world: &World<Phone>) {
        let is_paused = |phone| world.condition(phone_id(phone)) == Some(Condition::Paused);
        for (key, trip) in self.trips.iter_mut().filter(|(_, trip)| trip.fate == Fate::Travelling) {
            trip.was_receiver_paused &= trip.due_at <= world.now();
            trip.was_receiver_paused |= is_paused(trip.to);
            (trip.ends_at, trip.fate) = match (world.flight(*key), world.fired().last()) {
                (Some(flight), _) => (world.arrival(flight), Fate::Travelling),
                _ if !matches!(world.last().happening, StepKind::Deliver { .. }) => {
                    (world.now(), Fate::Lost)
                }
                (_, Some(Rule::Hold)) => (world.now(), Fate::Held),
                (_, Some(Rule::IgnoreDuplicate)) => (world.now(), Fate::Duplicate),
                _ => (world.now(), Fate::Delivered),
            };
        }

        for (flight, msg) in world.last_sent() {
            let Msg::Post(post) = msg else { continue };
            let from = phone_index(flight.from);
            let to = phone_index(flight.to);
            let sent_at = flight.sent_at;

            let ends_at = flight.arrives_at;
            self.trips.push_front((
                flight.key(),
                Trip {
                    post: post.id,
                    from,
                    to,
                    sent_at,
                    due_at: ends_at,
                    ends_at,
                    fate: Fate::Travelling,
                    was_receiver_paused: is_paused(to),
                },
            ));
        }

        self.trips.truncate(TRIPS_MAX);
    }
}
