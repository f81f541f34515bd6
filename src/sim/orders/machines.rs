//! Calls a protocol's handlers without a world, and numbers the node states and messages that result.

use super::{History, Model, Move, Scope, Set};
use crate::protocol::{Effects, TimerEffect};
use crate::{Cx, Message, NodeId, Roster, Time, World};

/// The number of one node's state.
pub(super) type LocalId = u32;
/// The number of a message, including its sender and receiver.
pub(super) type LetterId = u32;

/// Something that happens to one node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Event {
    Deliver(LetterId),
    /// The pending timer with this index fires.
    Fire(usize),
    Reboot,
}

/// The result of one handler call.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct Reaction {
    pub local: LocalId,
    /// The messages, each with the slot of its receiver.
    pub sent: Vec<(usize, LetterId)>,
}

/// A lab's nodes with their types erased, so that the search is compiled only once.
pub(super) trait Machines {
    fn scope(&self) -> Scope;
    /// Sets the bound on rounds, and starts every node.
    fn start(&mut self, rounds: u8) -> Vec<Reaction>;
    /// Returns the events other than deliveries that can happen to a node.
    fn own_events(&self, local: LocalId) -> Vec<Event>;
    /// Calls the event's handler. Returns `None` if the node leaves the bounds.
    fn react(&mut self, local: LocalId, event: Event) -> Option<Reaction>;
    fn is_obsolete(&self, local: LocalId, letter: LetterId) -> bool;
    fn history(&self, local: LocalId) -> History;
    fn is_broken(&self, histories: &[History]) -> bool;
    fn describe(&self, local: LocalId, event: Event) -> Move;
}

/// The nodes and settings that a [`Search`](super::Search) explores.
pub struct System(pub(super) Box<dyn Machines>);

impl System {
    /// Takes the roster and the current settings of a world. The nodes start afresh.
    pub fn of<P: Model>(world: &World<P>) -> System {
        System(Box::new(Handlers::<P> {
            roster: world.roster().clone(),
            config: world.config().clone(),
            rounds: 0,
            locals: Set::default(),
            letters: Set::default(),
        }))
    }

    /// Returns what the search checks, and the bounds that it offers.
    pub fn scope(&self) -> Scope {
        self.0.scope()
    }
}

/// The complete state of one node.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Local<P: Model> {
    slot: usize,
    node: P,
    disk: P::Durable,
    /// The pending timers, sorted.
    timers: Vec<P::Timer>,
    history: History,
}

struct Handlers<P: Model> {
    roster: Roster,
    config: P::Config,
    rounds: u8,
    locals: Set<Local<P>>,
    /// The sender, receiver and content of each message.
    letters: Set<(NodeId, NodeId, P::Msg)>,
}

impl<P: Model> Handlers<P> {
    fn call<T>(&self, slot: usize, handler: impl FnOnce(&mut Cx<'_, P>) -> T) -> (T, Effects<P>) {
        let mut effects = Effects::new();

        let result = handler(&mut Cx {
            default_link: &crate::LinkSettings::reliable(crate::Latency::Constant(
                crate::Span::ZERO,
            )),
            link_overrides: &[],
            me: self.roster.ids()[slot],
            now: Time::ZERO,
            roster: &self.roster,
            slot,
            config: &self.config,
            seed: 0,
            draw_count: &mut 0,
            step: 0,
            restart_count: 0,
            world_time: Time::ZERO,
            origin: Time::ZERO,
            effects: &mut effects,
            is_recording: false,
        });
        (result, effects)
    }

    fn apply(&mut self, mut local: Local<P>, effects: Effects<P>) -> Reaction {
        local.disk = effects.saved_state.unwrap_or(local.disk);
        for effect in effects.timers {
            match effect {
                TimerEffect::Set(timer, _) => {
                    if let Err(index) = local.timers.binary_search(&timer) {
                        local.timers.insert(index, timer);
                    }
                }
                TimerEffect::Cancel(timer) => local.timers.retain(|pending| *pending != timer),
            }
        }

        local.history = local.node.record(local.history, &effects.sends);
        let from = self.roster.ids()[local.slot];
        let sent = effects.sends.into_iter().map(|(to, msg)| {
            let slot = self.roster.slot(to).expect("nodes send only to nodes of their world");
            (slot, self.letters.insert_full((from, to, msg)).0 as LetterId)
        });
        Reaction { sent: sent.collect(), local: self.locals.insert_full(local).0 as LocalId }
    }
}

impl<P: Model> Machines for Handlers<P> {
    fn scope(&self) -> Scope {
        P::SCOPE
    }

    fn start(&mut self, rounds: u8) -> Vec<Reaction> {
        self.rounds = rounds;
        let slots = 0..self.roster.ids().len();
        let start = |slot| {
            let disk = P::Durable::default();
            let (node, effects) = self.call(slot, |cx| P::start(disk.clone(), cx));
            self.apply(Local { slot, node, disk, timers: Vec::new(), history: 0 }, effects)
        };
        slots.map(start).collect()
    }

    fn own_events(&self, local: LocalId) -> Vec<Event> {
        let timers = &self.locals[local as usize].timers;
        let due = (0..timers.len()).filter(|index| P::may_fire(timers[*index]));
        due.map(Event::Fire).chain([Event::Reboot]).collect()
    }

    fn react(&mut self, local: LocalId, event: Event) -> Option<Reaction> {
        let mut local = self.locals[local as usize].clone();
        let ((), effects) = self.call(local.slot, |cx| match event {
            Event::Deliver(letter) => {
                let (from, _, msg) = &self.letters[letter as usize];
                local.node.on_message(*from, msg.clone(), cx);
            }
            Event::Fire(index) => local.node.on_timer(local.timers.remove(index), cx),
            Event::Reboot => {
                local.timers.clear();
                local.node = P::start(local.disk.clone(), cx);
            }
        });

        local.node.is_within(self.rounds).then(|| self.apply(local, effects))
    }

    fn is_obsolete(&self, local: LocalId, letter: LetterId) -> bool {
        let (_, _, msg) = &self.letters[letter as usize];
        self.locals[local as usize].node.is_obsolete(msg, &self.config, self.rounds)
    }

    fn history(&self, local: LocalId) -> History {
        self.locals[local as usize].history
    }

    fn is_broken(&self, histories: &[History]) -> bool {
        P::is_broken(histories, &self.config)
    }

    fn describe(&self, local: LocalId, event: Event) -> Move {
        let local = &self.locals[local as usize];
        let node = self.roster.ids()[local.slot];
        match event {
            Event::Deliver(letter) => {
                let (from, _, msg) = &self.letters[letter as usize];
                Move::Deliver { from: *from, to: node, kind: msg.kind(), content: msg.to_string() }
            }
            Event::Fire(index) => Move::Fire(node, local.timers[index].to_string()),
            Event::Reboot => Move::Reboot(node),
        }
    }
}
