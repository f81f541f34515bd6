//! Computes and caches what one node can do with the messages that were sent to it.
//!
//! A step is *silent* if it sends nothing and leaves the node's history unchanged. No other node can notice such a step,
//! and its message stays available, so it can always be postponed until just before the node's next step. The search
//! therefore moves in *turns*: any number of silent steps of one node, and then one step that is not silent.

use std::collections::BTreeSet;
use std::ops::Add;
use std::rc::Rc;

use super::machines::{Event, LetterId, LocalId, Machines, Reaction};
use super::{History, Map, Move};

/// The number of a *place*: one node's state, together with the messages that can reach it.
pub(super) type PlaceId = u32;

// The memory of one entry in each table, including the spare capacity of a growing table.
const PLACE_BYTES: usize = 320;
const TURN_BYTES: usize = 160;
const REACTION_BYTES: usize = 200;
const ARRIVAL_BYTES: usize = 64;

/// The length of a run. Runs are compared by these fields, in this order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cost {
    pub deliveries: u16,
    pub crashes: u8,
    timers: u8,
}

impl Cost {
    fn of(event: Event) -> Cost {
        match event {
            Event::Deliver(_) => Cost { deliveries: 1, ..Cost::default() },
            Event::Reboot => Cost { crashes: 1, ..Cost::default() },
            Event::Fire(_) => Cost { timers: 1, ..Cost::default() },
        }
    }
}

impl Add for Cost {
    type Output = Cost;

    fn add(self, other: Cost) -> Cost {
        Cost {
            deliveries: self.deliveries.saturating_add(other.deliveries),
            crashes: self.crashes + other.crashes,
            timers: self.timers.saturating_add(other.timers),
        }
    }
}

pub(super) struct Turn {
    pub cost: Cost,
    /// The node's place afterwards.
    pub place: PlaceId,
    /// The result of the last step.
    pub reaction: Rc<Reaction>,
    steps: Vec<(LocalId, Event)>,
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct Place {
    local: LocalId,
    /// The messages, sorted. A delivered message stays here, because the network may duplicate it.
    inbox: Vec<LetterId>,
}

pub(super) struct Turns {
    pub machines: Box<dyn Machines>,
    pub is_reduced: bool,
    pub crashes_max: u8,
    /// Every place so far, with its turns once they are needed.
    places: Map<Place, Option<Rc<[Turn]>>>,
    reactions: Map<(LocalId, Event), Option<Rc<Reaction>>>,
    /// The place that results when a message is sent to a place.
    arrivals: Map<(PlaceId, LetterId), PlaceId>,
    turn_count: usize,
}

impl Turns {
    pub fn new(machines: Box<dyn Machines>, crashes_max: u8, is_reduced: bool) -> Turns {
        let (places, reactions, arrivals) = Default::default();
        Turns { machines, is_reduced, crashes_max, places, reactions, arrivals, turn_count: 0 }
    }

    pub fn bytes(&self) -> usize {
        self.places.len() * PLACE_BYTES
            + self.turn_count * TURN_BYTES
            + self.reactions.len() * REACTION_BYTES
            + self.arrivals.len() * ARRIVAL_BYTES
    }

    pub fn place(&mut self, local: LocalId, mut inbox: Vec<LetterId>) -> PlaceId {
        if self.is_reduced {
            inbox.retain(|letter| !self.machines.is_obsolete(local, *letter));
        }
        let entry = self.places.entry(Place { local, inbox });
        let id = entry.index() as PlaceId;
        entry.or_default();
        id
    }

    pub fn history(&self, place: PlaceId) -> History {
        self.machines.history(self.places.keys()[place as usize].local)
    }

    /// Returns the place with one more message in its inbox.
    pub fn with_letter(&mut self, place: PlaceId, letter: LetterId) -> PlaceId {
        if let Some(known) = self.arrivals.get(&(place, letter)) {
            return *known;
        }

        let Place { local, mut inbox } = self.places.keys()[place as usize].clone();
        if let Err(index) = inbox.binary_search(&letter) {
            inbox.insert(index, letter);
        }

        let next = self.place(local, inbox);
        self.arrivals.insert((place, letter), next);
        next
    }

    pub fn of(&mut self, place: PlaceId) -> Rc<[Turn]> {
        if let Some(known) = &self.places[place as usize] {
            return known.clone();
        }
        let turns = self.find_turns(self.places.keys()[place as usize].clone());
        self.turn_count += turns.len();
        self.places[place as usize].insert(turns.into()).clone()
    }

    pub fn moves(&self, turn: &Turn) -> Vec<Move> {
        turn.steps.iter().map(|(local, event)| self.machines.describe(*local, *event)).collect()
    }

    fn react(&mut self, local: LocalId, event: Event) -> Option<Rc<Reaction>> {
        let entry = self.reactions.entry((local, event));
        entry.or_insert_with(|| self.machines.react(local, event).map(Rc::new)).clone()
    }

    /// Follows silent steps, cheapest first. Of two ways to the same result, the dearer one is kept only if it needs
    /// fewer crashes.
    fn find_turns(&mut self, Place { local: first, inbox }: Place) -> Vec<Turn> {
        let history = self.machines.history(first);
        let mut turns = Vec::<Turn>::new();
        let mut costs = Map::<LocalId, Vec<Cost>>::from_iter([(first, vec![Cost::default()])]);
        let mut queue = BTreeSet::from([(Cost::default(), first, Vec::new())]);

        let beats = |one: Cost, other: Cost| one <= other && one.crashes <= other.crashes;
        while let Some((before, local, steps)) = queue.pop_first() {
            let deliveries = inbox.iter().copied().map(Event::Deliver);
            for event in deliveries.chain(self.machines.own_events(local)) {
                let cost = before + Cost::of(event);
                if cost.crashes > self.crashes_max {
                    continue;
                }
                let Some(reaction) = self.react(local, event) else { continue };

                let steps = || [&steps[..], &[(local, event)]].concat();
                let is_silent =
                    reaction.sent.is_empty() && self.machines.history(reaction.local) == history;
                if is_silent && self.is_reduced {
                    let known = costs.entry(reaction.local).or_default();
                    if !known.iter().any(|known| beats(*known, cost)) {
                        known.push(cost);
                        queue.insert((cost, reaction.local, steps()));
                    }
                } else if !turns.iter().any(|it| it.reaction == reaction && beats(it.cost, cost)) {
                    let place = self.place(reaction.local, inbox.clone());
                    turns.push(Turn { cost, place, reaction, steps: steps() });
                }
            }
        }
        turns
    }
}
