//! The search for an order of the operations. It passes the responses one by one, and keeps every way of explaining them.

use super::{CONFIGURATIONS_MAX, Object, Operation};

/// An operation and its place in a history.
#[derive(Clone, Debug)]
pub(super) struct Entry<O: Object> {
    pub id: usize,
    /// The number of responses that precede the invocation.
    pub start: usize,
    pub operation: Operation<O>,
}

/// Why a search has ended early.
#[derive(Clone, Copy)]
pub(super) enum Stop {
    /// No order explains the response of the entry with this id.
    Unexplained(usize),
    TooManyOrders,
}

/// An operation that the search has applied.
pub(super) struct Move<S> {
    /// The index of the move before it.
    previous: Option<usize>,
    id: usize,
    pub state: S,
}

/// A state of the object, and the open operations that have taken effect.
#[derive(Clone, Debug, Default)]
struct Configuration<S> {
    state: S,
    answered: Vec<usize>,
    unanswered: Vec<usize>,
    last_move: Option<usize>,
    is_after_unanswered: bool,
}

impl<S: PartialEq> Configuration<S> {
    /// Returns whether this can do all that `other` can. An unanswered operation need never take effect.
    fn subsumes(&self, other: &Self) -> bool {
        self.state == other.state
            && self.answered == other.answered
            && self.unanswered.iter().all(|id| other.unanswered.binary_search(id).is_ok())
    }

    /// Returns the first unused operation of a group and the state after it, if it gives its recorded answer.
    fn try_next<'a, O: Object<State = S>>(
        &self,
        group: &[&'a Entry<O>],
    ) -> Option<(&'a Entry<O>, S)> {
        let Operation { act, answered, .. } = &group[0].operation;
        let used = if answered.is_some() { &self.answered } else { &self.unanswered };
        let entry = group.iter().find(|it| used.binary_search(&it.id).is_err())?;
        let (state, answer) = O::apply(&self.state, act);
        let fits = answered.as_ref().map_or(state != self.state, |(given, _)| *given == answer);
        fits.then_some((entry, state))
    }
}

/// Every configuration that explains the responses so far.
#[derive(Clone, Debug)]
pub(super) struct Frontier<O: Object> {
    /// The operations that have begun, and that some configuration can still apply.
    pub open: Vec<Entry<O>>,
    configurations: Vec<Configuration<O::State>>,
}

impl<O: Object> Frontier<O> {
    pub fn new() -> Self {
        Frontier { open: Vec::new(), configurations: vec![Configuration::default()] }
    }

    pub fn states(&self) -> impl Iterator<Item = &O::State> {
        self.configurations.iter().map(|it| &it.state)
    }

    /// Returns the ids in an order that explains the responses. `moves` must have been kept since the start.
    pub fn order(&self, moves: &[Move<O::State>]) -> Vec<usize> {
        let path =
            std::iter::successors(self.configurations[0].last_move, |it| moves[*it].previous);
        let mut order: Vec<_> = path.map(|it| moves[it].id).collect();
        order.reverse();
        order
    }

    /// Passes an invocation. A read without an answer constrains nothing.
    pub fn begin(&mut self, entry: &Entry<O>) {
        if entry.operation.answered.is_some() || !O::only_reads(&entry.operation.act) {
            self.open.push(entry.clone());
        }
    }

    /// Passes the response of the entry `id`, which must have taken effect by now.
    pub fn end(&mut self, id: usize, moves: &mut Vec<Move<O::State>>) -> Result<(), Stop> {
        let before = std::mem::take(&mut self.configurations);
        for next in self.explore(before, id, moves)? {
            if next.answered.contains(&id) {
                self.configurations.retain(|other| !next.subsumes(other));
                self.configurations.push(next);
            }
        }

        let mut settled =
            self.configurations.first().ok_or(Stop::Unexplained(id))?.unanswered.clone();
        settled.retain(|id| self.configurations.iter().all(|it| it.unanswered.contains(id)));
        self.open.retain(|it| it.id != id && !settled.contains(&it.id));
        for configuration in &mut self.configurations {
            configuration.answered.retain(|it| *it != id);
            configuration.unanswered.retain(|it| !settled.contains(it));
        }
        Ok(())
    }

    /// Extends each configuration in every useful way, until the entry `id` has taken effect.
    fn explore(
        &self,
        mut found: Vec<Configuration<O::State>>,
        id: usize,
        moves: &mut Vec<Move<O::State>>,
    ) -> Result<Vec<Configuration<O::State>>, Stop> {
        let (groups, observer_count) = self.groups();
        // An unanswered operation is useful only if the next one depends on it.
        let observers = &groups[..observer_count];

        for index in 0..CONFIGURATIONS_MAX {
            let Some(from) = found.get(index) else { return Ok(found) };
            if from.answered.contains(&id) {
                continue;
            }

            for group in if from.is_after_unanswered { observers } else { &groups } {
                let Some((entry, state)) = found[index].try_next(group) else { continue };
                let is_after_unanswered = entry.operation.answered.is_none();
                let mut next = Configuration { state, is_after_unanswered, ..found[index].clone() };
                let used =
                    if is_after_unanswered { &mut next.unanswered } else { &mut next.answered };
                used.insert(used.partition_point(|it| *it < entry.id), entry.id);

                let is_useful =
                    !is_after_unanswered || observers.iter().any(|it| next.try_next(it).is_some());
                if is_useful && !found.iter().any(|it| it.subsumes(&next)) {
                    let previous = next.last_move.replace(moves.len());
                    moves.push(Move { previous, id: entry.id, state: next.state.clone() });
                    found.push(next);
                }

                // A read that fits changes nothing, so delaying it cannot help.
                if O::only_reads(&entry.operation.act) {
                    break;
                }
            }

            if found.len() > CONFIGURATIONS_MAX {
                break;
            }
        }
        Err(Stop::TooManyOrders)
    }

    /// Groups identical unanswered operations, which are interchangeable. Reads come first and blind writes last. Also
    /// returns the number of groups before the blind writes.
    fn groups(&self) -> (Vec<Vec<&Entry<O>>>, usize) {
        let mut groups: Vec<Vec<&Entry<O>>> = Vec::new();
        for entry in &self.open {
            let is_twin = |other: &Operation<O>| {
                entry.operation.answered.is_none()
                    && other.answered.is_none()
                    && O::is_same(&entry.operation.act, &other.act)
            };
            match groups.iter_mut().find(|it| is_twin(&it[0].operation)) {
                Some(group) => group.push(entry),
                None => groups.push(vec![entry]),
            }
        }

        groups.sort_by_key(|it| {
            (O::only_writes(&it[0].operation.act), !O::only_reads(&it[0].operation.act))
        });
        let count = groups.partition_point(|it| !O::only_writes(&it[0].operation.act));
        (groups, count)
    }
}
