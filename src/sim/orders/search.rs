//! Visits the states of a whole system, those with the fewest deliveries first (Dijkstra's algorithm).

use std::collections::{BTreeMap, VecDeque};
use std::hash::{Hash, Hasher};

use crate::tr;

use super::turns::{Cost, PlaceId, Turns};
use super::{Bounds, CRASHES_MAX, History, Map, Move, System};

/// The memory at which a search gives up, in megabytes. The search computes its memory from the number of entries in its
/// tables, so it stops at the same state on every platform.
pub const MEMORY_MAX_MB: usize = 400;
/// The memory of one state, including the spare capacity of a growing table.
const STATE_BYTES: usize = 160;
const NODES_MAX: usize = 9;

/// How a search ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// This run violates the invariant, and no run within the bounds does so with fewer deliveries.
    Broken(Vec<Move>),
    /// No run within the bounds violates the invariant.
    Safe,
    /// The search reached its [memory limit](MEMORY_MAX_MB) first.
    Incomplete,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct State {
    places: [PlaceId; NODES_MAX],
    crashes: u8,
}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let fold = |sum: u64, place: &PlaceId| sum.wrapping_mul(1_000_003) ^ u64::from(*place);
        hasher.write_u64(self.places.iter().fold(u64::from(self.crashes), fold));
    }
}

/// The cheapest known way to a state.
#[derive(Clone, Copy, Default)]
struct Route {
    cost: Cost,
    parent: u32,
    /// The place of the node that moved, and the index of its turn.
    turn: (PlaceId, u32),
}

/// An exhaustive search in progress. Dropping it cancels it.
pub struct Search {
    turns: Turns,
    node_count: usize,
    /// Every state so far. The first is the initial state.
    states: Map<State, Route>,
    /// The states to visit, by cost. An entry is outdated if its state has since got a cheaper route.
    queue: BTreeMap<Cost, VecDeque<u32>>,
    checked: u64,
    deliveries: u16,
    bytes_max: usize,
}

impl Search {
    /// Starts a search. The error states which bounds are allowed.
    pub fn new(system: System, bounds: Bounds) -> Result<Search, String> {
        Search::start(system, bounds, true)
    }

    /// Starts a search that takes single steps and keeps every message. Tests compare the reduced search with it.
    pub fn without_reductions(system: System, bounds: Bounds) -> Result<Search, String> {
        Search::start(system, bounds, false)
    }

    fn start(mut system: System, bounds: Bounds, is_reduced: bool) -> Result<Search, String> {
        let super::Scope { rounds_label, rounds_max, .. } = system.scope();
        if !(1..=rounds_max).contains(&bounds.rounds) {
            return Err(tr!("the bound “{rounds_label}” must be from 1 to {rounds_max}"));
        }
        if bounds.crashes > CRASHES_MAX {
            return Err(tr!("the bound “Crashes” must be from 0 to {CRASHES_MAX}"));
        }

        let starts = system.0.start(bounds.rounds);
        if starts.len() > NODES_MAX {
            return Err(tr!("this setup is too large: use at most {NODES_MAX} nodes"));
        }

        let mut turns = Turns::new(system.0, bounds.crashes, is_reduced);
        let mut places = [0; NODES_MAX];
        for (place, start) in places.iter_mut().zip(&starts) {
            *place = turns.place(start.local, Vec::new());
        }

        for &(to, letter) in starts.iter().flat_map(|start| &start.sent) {
            places[to] = turns.with_letter(places[to], letter);
        }

        Ok(Search {
            turns,
            node_count: starts.len(),
            states: Map::from_iter([(State { places, crashes: 0 }, Route::default())]),
            queue: BTreeMap::from([(Cost::default(), VecDeque::from([0]))]),
            checked: 0,
            deliveries: 0,
            bytes_max: MEMORY_MAX_MB * 1_000_000,
        })
    }

    /// Lowers the memory limit to this many megabytes.
    pub fn limit_memory(&mut self, megabytes: usize) {
        self.bytes_max = megabytes.min(MEMORY_MAX_MB) * 1_000_000;
    }

    /// Returns the number of states checked so far.
    pub fn states(&self) -> u64 {
        self.checked
    }

    /// Returns the depth of the search: no run with fewer deliveries violates the invariant.
    pub fn deliveries(&self) -> u16 {
        self.deliveries
    }

    /// Checks up to `count` more states. Returns the verdict if the search has ended; do not call it again after that.
    pub fn advance(&mut self, count: usize) -> Option<Verdict> {
        for _ in 0..count {
            let Some(index) = self.take_cheapest() else { return Some(Verdict::Safe) };
            if self.turns.machines.is_broken(&self.histories(index)) {
                return Some(Verdict::Broken(self.moves_to(index)));
            }
            if self.is_full() {
                return Some(Verdict::Incomplete);
            }
            self.expand(index);
        }
        None
    }

    /// Visits every state, also beyond a violation. Returns each reachable combination of histories with the fewest
    /// deliveries that reach it, or `None` at the memory limit.
    pub fn reachable_histories(mut self) -> Option<BTreeMap<Vec<History>, u16>> {
        let mut reached = BTreeMap::new();
        while let Some(index) = self.take_cheapest() {
            if self.is_full() {
                return None;
            }
            reached.entry(self.histories(index)).or_insert(self.deliveries);
            self.expand(index);
        }
        Some(reached)
    }

    fn is_full(&self) -> bool {
        self.states.len() * STATE_BYTES + self.turns.bytes() > self.bytes_max
    }

    fn histories(&self, index: usize) -> Vec<History> {
        let places = self.states.keys()[index].places;
        places[..self.node_count].iter().map(|place| self.turns.history(*place)).collect()
    }

    fn take_cheapest(&mut self) -> Option<usize> {
        loop {
            let mut cheapest = self.queue.first_entry()?;
            let cost = *cheapest.key();
            let Some(index) = cheapest.get_mut().pop_front().map(|index| index as usize) else {
                cheapest.remove();
                continue;
            };
            if self.states[index].cost == cost && !self.is_beaten(self.states.keys()[index], cost) {
                self.checked += 1;
                self.deliveries = cost.deliveries;
                return Some(index);
            }
        }
    }

    /// Returns whether the same places can be reached at no higher cost with fewer crashes.
    fn is_beaten(&self, State { places, crashes }: State, cost: Cost) -> bool {
        let mut rivals =
            (0..crashes).filter_map(|crashes| self.states.get(&State { places, crashes }));
        self.turns.is_reduced && rivals.any(|rival| rival.cost <= cost)
    }

    fn expand(&mut self, index: usize) {
        let state = self.states.keys()[index];
        let before = self.states[index].cost;
        for (slot, &place) in state.places[..self.node_count].iter().enumerate() {
            for (number, turn) in (0..).zip(self.turns.of(place).iter()) {
                let cost = before + turn.cost;
                if cost.crashes > self.turns.crashes_max {
                    continue;
                }

                let mut places = state.places;
                places[slot] = turn.place;
                for &(to, letter) in &turn.reaction.sent {
                    places[to] = self.turns.with_letter(places[to], letter);
                }

                if places != state.places {
                    let route = Route { cost, parent: index as u32, turn: (place, number) };
                    self.offer(State { places, crashes: cost.crashes }, route);
                }
            }
        }
    }

    fn offer(&mut self, state: State, route: Route) {
        let is_cheaper = self.states.get(&state).is_none_or(|known| route.cost < known.cost);
        if is_cheaper && !self.is_beaten(state, route.cost) {
            let (index, _) = self.states.insert_full(state, route);
            self.queue.entry(route.cost).or_default().push_back(index as u32);
        }
    }

    fn moves_to(&mut self, mut index: usize) -> Vec<Move> {
        let mut moves = Vec::new();
        while index > 0 {
            let Route { parent, turn: (place, number), .. } = self.states[index];
            let turns = self.turns.of(place);
            moves.extend(self.turns.moves(&turns[number as usize]).into_iter().rev());
            index = parent as usize;
        }
        moves.reverse();
        moves
    }
}
