//! The history of one object, checked at each response.

use std::fmt::{Debug, Display};

use super::OpId;
use super::search::{Entry, Frontier, Move, Stop};
use crate::Phrase;
use crate::{SharedVec, Time, phrase};

/// Maximum number of unanswered writes to one object that may still take effect.
pub const PENDING_MAX: usize = 128;

/// Maximum number of configurations that are explored to check one response.
pub const CONFIGURATIONS_MAX: usize = 1_024;

/// The sequential specification of an object: how it behaves when operations are applied one at a time.
pub trait Object: Clone + Debug {
    /// The object's state. `Default` is the initial state.
    type State: Clone + Debug + Default + PartialEq;
    /// An operation that a client can invoke.
    type Act: Clone + Debug + Display;
    /// The response to an operation.
    type Answer: Clone + Debug + Display + PartialEq;

    /// Applies an operation, and returns the new state and the response.
    fn apply(state: &Self::State, act: &Self::Act) -> (Self::State, Self::Answer);

    /// Returns whether the operation never changes the state.
    fn only_reads(act: &Self::Act) -> bool;

    /// Returns whether the operation is a blind write: neither its response nor the new state depends on the old state.
    fn only_writes(act: &Self::Act) -> bool;

    /// Returns whether two operations are identical. The check of many unanswered operations is then much faster.
    fn is_same(_one: &Self::Act, _other: &Self::Act) -> bool {
        false
    }
}

/// The result of checking an object's history so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history is linearizable: some order explains all responses.
    Explained,
    /// The history is not linearizable. The violation has been reported, and later operations are not checked.
    Broken,
    /// The checker could not decide, because too many operations were concurrent. Later operations are not checked.
    Unknown,
}

/// The operations on one object.
#[derive(Clone, Debug)]
pub struct History<O: Object> {
    verdict: Verdict,
    frontier: Frontier<O>,
    awaited: Vec<Awaited<O>>,
    abandoned: SharedVec<Entry<O>>,
    /// In the order of their responses.
    answered: SharedVec<Entry<O>>,
    /// The operations as they were when checking stopped.
    checked: Option<SharedVec<Operation<O>>>,
}

/// An operation whose client is waiting. It counts as unanswered until the search is repeated from its invocation.
#[derive(Clone, Debug)]
struct Awaited<O: Object> {
    entry: Entry<O>,
    frontier_before: Frontier<O>,
    abandoned_before: usize,
}

/// One operation on the object.
#[derive(Clone, Debug)]
pub struct Operation<O: Object> {
    /// The operation's identifier.
    pub op: OpId,
    /// The operation that the client invoked.
    pub act: O::Act,
    /// Time of the invocation.
    pub begun: Time,
    /// The response and its time, if the operation was answered.
    pub answered: Option<(O::Answer, Time)>,
}

impl<O: Object> Default for History<O> {
    fn default() -> History<O> {
        let (awaited, abandoned, answered, checked) = Default::default();
        History {
            verdict: Verdict::Explained,
            frontier: Frontier::new(),
            awaited,
            abandoned,
            answered,
            checked,
        }
    }
}

impl<O: Object> History<O> {
    /// Returns the result of the check so far.
    pub fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Records an invocation. Does nothing if the operation is already pending.
    pub fn invoke(&mut self, op: OpId, act: O::Act, now: Time) {
        let mut pending = self.awaited.iter().map(|it| &it.entry).chain(&self.frontier.open);
        if pending.any(|it| it.operation.op == op) {
            return;
        }

        let start = self.answered.len();
        let abandoned_before = self.abandoned.len();
        let operation = Operation { op, act, begun: now, answered: None };
        let entry = Entry { id: start + abandoned_before + self.awaited.len(), start, operation };
        let frontier_before = self.frontier.clone();

        if self.verdict == Verdict::Explained {
            self.frontier.begin(&entry);
        }
        self.awaited.push(Awaited { entry, frontier_before, abandoned_before });
        if self.frontier.open.len() > PENDING_MAX {
            self.stop_checking(Verdict::Unknown);
        }
    }

    /// Records that the client of an operation has given up.
    pub fn abandon(&mut self, op: OpId) {
        if let Some(awaited) = self.take_awaited(op) {
            self.abandoned.push(awaited.entry);
        }
    }

    /// Records a response. Returns an explanation if the response violates linearizability. `object` is the object's
    /// name in that explanation.
    pub fn respond(
        &mut self,
        op: OpId,
        answer: &O::Answer,
        now: Time,
        object: &impl Display,
    ) -> Result<(), Phrase> {
        let Some(mut ended) = self.take_awaited(op) else { return Ok(()) };
        ended.entry.operation.answered = Some((answer.clone(), now));
        self.answered.push(ended.entry.clone());
        if self.verdict != Verdict::Explained {
            return Ok(());
        }

        let mut moves = Vec::new();
        match self.search_again(&ended, &mut moves) {
            Ok(frontier) => self.frontier = frontier,
            Err(Stop::TooManyOrders) => self.stop_checking(Verdict::Unknown),
            Err(Stop::Unexplained(_)) => {
                let possible =
                    self.possible_answers(ended.clone(), &moves).into_iter().map(Phrase::verbatim);
                self.stop_checking(Verdict::Broken);
                return Err(phrase!(
                    "no order of the operations on {object} explains that {client}'s {act} answered {answer}: it \
                     could only answer {possible}",
                    client = op.client,
                    object = object.to_string(),
                    answer = answer.to_string(),
                    act = ended.entry.operation.act.to_string(),
                    possible = possible
                        .reduce(|one, other| phrase!("{one} or {other}"))
                        .unwrap_or_default(),
                ));
            }
        }
        Ok(())
    }

    /// Returns every checked operation: first those without a response, then the others in the order in which they
    /// ended.
    pub fn operations(&self) -> impl Iterator<Item = &Operation<O>> {
        let all = self.recorded().take_while(|_| self.checked.is_none());
        all.chain(self.checked.iter().flat_map(SharedVec::iter))
    }

    /// Returns every operation, including those after checking has stopped.
    pub(super) fn recorded(&self) -> impl Iterator<Item = &Operation<O>> {
        let awaited = self.awaited.iter().map(|it| &it.entry);
        awaited.chain(self.abandoned.iter()).chain(self.answered.iter()).map(|it| &it.operation)
    }

    /// Returns the number of pending writes and of configurations, which together determine the cost of checking.
    pub fn width(&self) -> (usize, usize) {
        (self.frontier.open.len(), self.frontier.states().count())
    }

    fn take_awaited(&mut self, op: OpId) -> Option<Awaited<O>> {
        let index = self.awaited.iter().position(|it| it.entry.operation.op == op)?;
        Some(self.awaited.remove(index))
    }

    /// Repeats the search from the invocation of the operation that has ended last.
    fn search_again(
        &mut self,
        ended: &Awaited<O>,
        moves: &mut Vec<Move<O::State>>,
    ) -> Result<Frontier<O>, Stop> {
        let responses = ended.entry.start..self.answered.len();
        let past = self.abandoned.range(ended.abandoned_before..self.abandoned.len());
        let past = past.chain(self.answered.range(responses.clone())).map(|it| (it, None));
        let awaited = self.awaited.iter_mut().map(|it| (&it.entry, Some(&mut it.frontier_before)));
        let mut later: Vec<_> = past.chain(awaited).filter(|it| it.0.id > ended.entry.id).collect();
        later.sort_by_key(|(entry, _)| std::cmp::Reverse(entry.id));

        let mut frontier = ended.frontier_before.clone();
        frontier.begin(&ended.entry);
        for (answered, position) in self.answered.range(responses.clone()).zip(responses) {
            while let Some((entry, before)) = later.pop_if(|it| it.0.start <= position) {
                if let Some(before) = before {
                    before.clone_from(&frontier);
                }
                frontier.begin(entry);
            }
            frontier.end(answered.id, moves)?;
        }
        Ok(frontier)
    }

    /// Returns the answers that some order would have explained. `moves` are those of the search that has failed.
    fn possible_answers(&mut self, mut ended: Awaited<O>, moves: &[Move<O::State>]) -> Vec<String> {
        let mut answers = Vec::new();
        for state in ended.frontier_before.states().chain(moves.iter().map(|it| &it.state)) {
            let writes = self.frontier.open.iter().map(|it| O::apply(state, &it.operation.act).0);
            for state in std::iter::once(state.clone()).chain(writes) {
                let (_, answer) = O::apply(&state, &ended.entry.operation.act);
                answers.extend((!answers.contains(&answer)).then_some(answer));
            }
        }

        answers.retain(|answer| {
            ended.entry.operation.answered = Some((answer.clone(), Time::ZERO));
            self.search_again(&ended, &mut Vec::new()).is_ok()
        });
        answers.iter().map(O::Answer::to_string).collect()
    }

    fn stop_checking(&mut self, verdict: Verdict) {
        let mut checked = SharedVec::default();
        self.recorded().for_each(|it| checked.push(it.clone()));
        self.verdict = verdict;
        self.checked = Some(checked);
        self.frontier = Frontier::new();
    }
}
