//! The clients' history as plain data: a bar for each request, and the reason why it is or is not linearizable.

use std::fmt::Display;

use super::search::{Entry, Frontier, Stop};
use super::{Answer, Object, OpId, Operation, Register, RegisterOp, Store, Verdict};
use crate::Time;
use crate::stage::Tone;

/// Maximum number of bars in a [`ClientHistory`].
const BARS_MAX: usize = 12;

/// One request, from its invocation to its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The client, and its number for the request.
    pub op: OpId,
    /// The request and its answer, in a few words.
    pub label: String,
    /// The bar's colour.
    pub tone: Tone,
    /// Time of the invocation.
    pub begun: Time,
    /// Time of the response. A request without one may take effect at any later time, or never.
    pub ended: Option<Time>,
}

impl Bar {
    /// Returns numbers that sort the ends of all bars. A bar without a response ends at `u64::MAX`.
    pub fn interval(&self) -> (u64, u64) {
        interval(self.begun, self.ended)
    }
}

/// What the check of a whole history has shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The history is linearizable, with the bars in this order. Bars that need not take effect are left out.
    Order(Vec<OpId>),
    /// The history is not linearizable.
    Contradiction {
        /// The first request whose answer no order explains.
        answer: OpId,
        /// The earlier response after which that answer was impossible, if there is one.
        since: Option<OpId>,
    },
    /// There were too many possible orders to check.
    Undecided,
}

/// An excerpt of the requests to one object, with the result of checking all of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientHistory {
    /// The key, if the object is one key of a store.
    pub key: Option<String>,
    /// The bars, the most important first: the evidence for a contradiction, and then the latest requests.
    pub bars: Vec<Bar>,
    /// The number of requests, including those that have no bar.
    pub total: usize,
    /// The result of the check.
    pub finding: Finding,
}

impl ClientHistory {
    /// Checks all operations on one object. `label` names an operation and its answer.
    pub fn check<O: Object>(
        mut all: Vec<&Operation<O>>,
        label: &dyn Fn(&Operation<O>) -> String,
    ) -> ClientHistory {
        all.sort_by_key(|it| interval_of(it).1);
        let starts: Vec<u64> = all.iter().map(|it| interval_of(it).0).collect();
        let search = find_order(&all, &starts, all.partition_point(|it| it.answered.is_some()));
        let mut shown = match search {
            Err(Stop::Unexplained(answer)) => evidence(&all, starts.clone(), answer),
            Ok(_) | Err(Stop::TooManyOrders) => Vec::new(),
        };
        let wrong = shown.first().copied();
        let since = shown.get(1).map(|index| all[*index].op);
        let mut others: Vec<usize> = (0..all.len()).filter(|it| !shown.contains(it)).collect();

        others.sort_by_key(|index| starts[*index]);
        shown.extend(others.into_iter().rev());
        shown.truncate(BARS_MAX);

        let finding = match search {
            Ok(order) => Finding::Order(
                order.into_iter().filter(|it| shown.contains(it)).map(|it| all[it].op).collect(),
            ),
            Err(Stop::Unexplained(answer)) => {
                Finding::Contradiction { answer: all[answer].op, since }
            }
            Err(Stop::TooManyOrders) => Finding::Undecided,
        };

        let bar = |index: usize| {
            let it = all[index];
            let ended = it.answered.as_ref().map(|(_, time)| *time);
            let tone = match ended {
                None => Tone::Pending,
                Some(_) if wrong == Some(index) => Tone::Bad,
                Some(_) if O::only_reads(&it.act) => Tone::Plain,
                Some(_) => Tone::Special,
            };
            Bar { op: it.op, label: label(it), tone, begun: it.begun, ended }
        };

        let bars = shown.into_iter().map(bar).collect();
        ClientHistory { key: None, bars, total: all.len(), finding }
    }

    /// Returns the bar of a request, if it has one.
    pub fn bar(&self, op: OpId) -> Option<&Bar> {
        self.bars.iter().find(|bar| bar.op == op)
    }
}

/// Returns the positions of an operation's ends. A response precedes another operation's invocation at the same instant.
fn interval(begun: Time, ended: Option<Time>) -> (u64, u64) {
    let start = 3 * begun.0 + 1;
    (start, ended.map_or(u64::MAX, |ended| (3 * ended.0).max(start + 1)))
}

fn interval_of<O: Object>(operation: &Operation<O>) -> (u64, u64) {
    interval(operation.begun, operation.answered.as_ref().map(|(_, time)| *time))
}

/// Returns an order that explains the first `count` operations. They are sorted by their ends, and begin at `starts`.
fn find_order<O: Object>(
    all: &[&Operation<O>],
    starts: &[u64],
    count: usize,
) -> Result<Vec<usize>, Stop> {
    let mut waiting: Vec<_> = (0..all.len()).collect();
    waiting.sort_by_key(|id| std::cmp::Reverse((starts[*id], *id)));
    let mut frontier = Frontier::new();
    let mut moves = Vec::new();
    for response in 0..count {
        while let Some(id) = waiting.pop_if(|id| starts[*id] < interval_of(all[response]).1) {
            frontier.begin(&Entry { id, start: response, operation: all[id].clone() });
        }
        frontier.end(response, &mut moves)?;
    }

    Ok(frontier.order(&moves))
}

/// Returns an unexplained answer, the response that it contradicts, and the writes between which it would have fitted.
/// That response is the last one before which the request would have had to begin, and bisection finds it.
fn evidence<O: Object>(all: &[&Operation<O>], mut starts: Vec<u64>, answer: usize) -> Vec<usize> {
    let mut earlier = 0..all.partition_point(|it| interval_of(it).1 < starts[answer]);
    let mut found = vec![answer];

    while !earlier.is_empty() {
        let since = earlier.start.midpoint(earlier.end);
        starts[answer] = interval_of(all[since]).1 - 1;
        match find_order(all, &starts, answer + 1) {
            Ok(order) => {
                let (before, after) =
                    order.split_at(order.iter().take_while(|it| **it != answer).count());
                let writes = |it: &&usize| **it != answer && !O::only_reads(&all[**it].act);
                let around = [after.iter().find(writes), before.iter().rfind(writes)];

                // Of several responses at one instant, the answer contradicts the one that it has to precede.
                let is_tied = |it: &usize| interval_of(all[*it]).1 == interval_of(all[since]).1;
                let missed = after.iter().copied().find(is_tied).unwrap_or(since);
                found = vec![answer, missed];
                found.extend(around.into_iter().flatten().filter(|it| **it != missed));
                earlier.start = since + 1;
            }
            Err(Stop::Unexplained(_)) => earlier.end = since,
            Err(Stop::TooManyOrders) => return vec![answer],
        }
    }
    found
}

impl<K: Ord + Clone + Display> Store<K> {
    /// Returns the history of the key with the first violation, or else of the key with the latest answer.
    pub fn client_history(&self) -> Option<ClientHistory> {
        let (key, checked) =
            self.histories.iter().max_by_key(|(_, history)| match history.verdict() {
                Verdict::Broken => {
                    history.operations().last().map(|it| u64::MAX - interval_of(it).1)
                }
                Verdict::Explained | Verdict::Unknown => {
                    history.operations().filter_map(|it| it.answered).map(|(_, time)| time.0).max()
                }
            })?;

        let all: Vec<_> = checked.operations().collect();
        let answer = all.last()?.op;
        let history = ClientHistory::check(all, &register_label);
        let finding = match (checked.verdict(), history.finding) {
            (Verdict::Explained, found @ Finding::Order(_))
            | (Verdict::Broken, found @ Finding::Contradiction { .. }) => found,
            (Verdict::Broken, _) => Finding::Contradiction { answer, since: None },
            (Verdict::Explained | Verdict::Unknown, _) => Finding::Undecided,
        };

        Some(ClientHistory { key: Some(key.to_string()), finding, ..history })
    }
}

fn register_label(operation: &Operation<Register>) -> String {
    let act: RegisterOp = operation.act;
    match operation.answered {
        None | Some((Answer::Done, _)) => act.to_string(),
        Some((answer, _)) => format!("{act}: {answer}"),
    }
}
