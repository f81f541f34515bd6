//! Records the clients' requests, and checks them for linearizability and sequential consistency.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_sim::linearizability::{ClientHistory, Finding, Object, OpId, Operation};
use faultline_sim::stage::Tone;
use faultline_sim::{Outcome, SharedVec, Time, World, tr};

use super::changes::Changes;
use super::replicas::Snapshot;
use crate::protocol::client::TIMEOUT;
use crate::protocol::node::{CLIENTS, Node, Request, side_of};
use crate::protocol::shop::{Answer, Call, Shop};

/// Maximum number of requests whose interleavings are searched.
const SEQUENTIAL_REQUESTS_MAX: usize = 200;

#[derive(Clone)]
pub struct Entry {
    pub operation: Operation<Shop>,
    /// The outcome under eventual consistency, where a stale read is degraded.
    pub outcome: Outcome,
    /// The changes that were confirmed before the request began, or, once it is executed, that its answer is based on.
    pub changes: Rc<Changes>,
    /// When the client stopped waiting.
    ended: Time,
}

/// The results of the checks. `None` means that the history is too large to decide.
#[derive(PartialEq)]
pub struct Consistency {
    /// Its bars have no labels, because a snapshot must hold no translated text.
    history: ClientHistory,
    pub is_linearizable: Option<bool>,
    pub is_sequential: Option<bool>,
}

/// The checked history, labelled in the reader's language.
#[derive(PartialEq)]
pub struct Timeline {
    pub history: ClientHistory,
    /// For each bar, a label without the word "read".
    pub short_labels: Vec<String>,
    pub endings: Vec<(OpId, Time)>,
}

#[derive(Clone, Default)]
pub struct History {
    pub pending: [Option<Entry>; 2],
    pub finished: SharedVec<Entry>,
    /// The outcome of each client's last request.
    pub outcomes: [Option<Outcome>; 2],
    /// Whether each client's last request for a change was refused.
    pub is_change_refused: [bool; 2],
    /// The number of each client's latest request that has reached its replica.
    pub received: [u64; 2],
    pub stale_reads: u64,
    checked: OnceCell<Rc<Consistency>>,
}

impl History {
    pub fn begin(
        &mut self,
        Request { client, number, command }: Request,
        confirmed: Rc<Changes>,
        world: &World<Node>,
    ) {
        let act = Call::new(command, world.config());
        let operation =
            Operation { op: OpId { client, number }, act, begun: world.now(), answered: None };
        self.pending[side_of(client)] = Some(Entry {
            operation,
            outcome: Outcome::Correct,
            changes: confirmed,
            ended: Time::ZERO,
        });
        self.checked.take();
    }

    /// Judges the answer that a replica has just given.
    pub fn judge(
        &mut self,
        (request, answer): (Request, Answer),
        replica: &Snapshot,
        is_oversold: bool,
    ) {
        let pending = self.pending[side_of(request.client)].as_mut();
        let Some(entry) = pending.filter(|it| it.operation.op.number == request.number) else {
            return;
        };

        let differs =
            |changes: &Changes| Shop::apply(&changes.expected(), &entry.operation.act).1 != answer;
        entry.outcome = match answer {
            Answer::Done if is_oversold => Outcome::Wrong,
            Answer::Done => Outcome::Correct,
            _ if differs(&replica.changes) => Outcome::Wrong,
            _ if differs(&replica.changes.union(&entry.changes)) => Outcome::Degraded,
            _ => Outcome::Correct,
        };

        entry.changes = replica.changes.clone();
    }

    /// Ends a client's request with an answer, or with the outcome of its failure.
    pub fn end(
        &mut self,
        side: usize,
        result: Result<Answer, Outcome>,
        now: Time,
    ) -> Option<&Entry> {
        let mut entry = self.pending[side].take()?;
        entry.operation.answered = result.ok().map(|it| (it, now));
        entry.outcome = result.err().unwrap_or(entry.outcome);
        entry.ended = now;
        self.outcomes[side] = Some(entry.outcome);

        if !Shop::only_reads(&entry.operation.act) {
            self.is_change_refused[side] = entry.outcome == Outcome::Refused;
        }
        self.stale_reads += u64::from(entry.outcome == Outcome::Degraded);
        self.finished.push(entry);
        self.checked.take();
        self.finished.last()
    }

    pub fn consistency(&self) -> &Rc<Consistency> {
        self.checked.get_or_init(|| Rc::new(self.check()))
    }

    pub fn operations(&self) -> impl Iterator<Item = &Operation<Shop>> {
        self.finished.iter().chain(self.pending.iter().flatten()).map(|it| &it.operation)
    }

    pub fn timeline(&self) -> Timeline {
        let mut history = self.consistency().history.clone();
        let mut short_labels = Vec::new();
        let mut endings = Vec::new();
        for bar in &mut history.bars {
            let entry = self.finished.iter().rfind(|it| it.operation.op == bar.op);
            endings.extend(entry.map(|it| (bar.op, it.ended)));
            let answer = entry
                .and_then(|it| Some(it.operation.answered?.0))
                .filter(|it| *it != Answer::Done)
                .map(Answer::label);
            let request = entry.or_else(|| self.pending[side_of(bar.op.client)].as_ref());
            let command = request.map(|it| it.operation.act.command.label()).unwrap_or_default();

            short_labels.push(answer.as_ref().unwrap_or(&command).clone());
            let label =
                answer.as_ref().map_or(command.clone(), |answer| tr!("{command}: {answer}"));
            (bar.label, bar.tone) = match (entry.map(|it| it.outcome), answer) {
                (Some(Outcome::Degraded), Some(answer)) => {
                    (tr!("stale read: {answer}"), Tone::Doubt)
                }
                (Some(Outcome::Refused), _) => (tr!("{command}: failed"), Tone::Bad),
                // The client may have crashed before the reply was due.
                (Some(Outcome::Unanswered), _)
                    if entry.is_some_and(|it| it.ended >= bar.begun + TIMEOUT) =>
                {
                    (tr!("{command}: timeout"), Tone::Bad)
                }
                (Some(Outcome::Wrong), _) => (label, Tone::Bad),
                _ => (label, bar.tone),
            };
        }

        Timeline { history, short_labels, endings }
    }

    fn check(&self) -> Consistency {
        let all: Vec<_> = self.operations().collect();
        let history = ClientHistory::check(all.clone(), &|_| String::new());
        let is_linearizable = match history.finding {
            Finding::Order(_) => Some(true),
            Finding::Contradiction { .. } => Some(false),
            _ => None,
        };

        let is_sequential = match is_linearizable {
            Some(true) => Some(true),
            _ => (all.len() <= SEQUENTIAL_REQUESTS_MAX).then(|| is_sequential(&all)),
        };
        Consistency { history, is_linearizable, is_sequential }
    }
}

/// Returns whether some interleaving of the two clients' requests explains every answer. A request without an answer
/// may be left out.
fn is_sequential(all: &[&Operation<Shop>]) -> bool {
    let own =
        CLIENTS.map(|client| all.iter().filter(|it| it.op.client == client).collect::<Vec<_>>());
    let mut stack = vec![([0, 0], Shop::default())];
    let mut seen = BTreeSet::new();

    while let Some((done, shop)) = stack.pop() {
        if done[0] + done[1] == all.len() {
            return true;
        }
        if !seen.insert((done, shop)) {
            continue;
        }

        for (side, requests) in own.iter().enumerate() {
            let Some(operation) = requests.get(done[side]) else { continue };
            let mut next = done;
            let (after, answer) = Shop::apply(&shop, &operation.act);
            next[side] += 1;
            match operation.answered {
                Some((given, _)) => stack.extend((given == answer).then_some((next, after))),
                None => stack.extend([(next, shop), (next, after)]),
            }
        }
    }
    false
}
