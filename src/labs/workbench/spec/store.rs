//! Checks that a key-value store is linearizable.
//!
//! A write that gets no answer stays open forever, and the linearizability checker gives up if too many writes are
//! open. Every write has a unique value, so an unanswered write can safely be omitted if no client has read its value.
//! The history is then checked again without those writes.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_sim::linearizability::{Answer, OpId, RegisterOp, Store};
use faultline_sim::{Broken, NodeId, Phrase, SharedVec, Time, World, phrase};
use monty_types::MontyObject;

use super::whole_ms;
use super::workload::RequestProgress;
use crate::protocol::client::{Client, Operation};
use crate::protocol::node::Node;

/// Feeds the clients' operations to the linearizability checker.
#[derive(Clone, Default)]
pub struct StoreChecker {
    pub history: Store<char>,
    log: SharedVec<HistoryEntry>,
    /// The values of the writes that `history` leaves out.
    omitted_writes: Rc<BTreeSet<u64>>,
    /// The operation that each client has in flight, and its key.
    in_flight: BTreeMap<NodeId, (OpId, char)>,
}

#[derive(Clone, Copy)]
struct HistoryEntry {
    time: Time,
    op: OpId,
    /// The node that the client has asked.
    node: NodeId,
    key: char,
    event: Event,
}

/// An operation, with its positions in the log.
struct LoggedOperation {
    /// The value that was written or read.
    value: Option<u64>,
    began: usize,
    /// The response, if there was one.
    end: Option<(usize, HistoryEntry)>,
}

#[derive(Clone, Copy)]
enum Event {
    Invoke(RegisterOp),
    Respond(Answer),
    Abandon,
}

impl StoreChecker {
    pub fn observe(
        &mut self,
        id: NodeId,
        client: &Client,
        progress: RequestProgress,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let Some(request) = client.request else { return Ok(()) };
        let (key, operation) = match request.operation {
            Operation::Put(key, value) => (key, RegisterOp::Put(value)),
            Operation::Get(key) => (key, RegisterOp::Get),
            _ => return Ok(()),
        };

        let time = world.now();
        let op = OpId { client: id, number: request.id };
        let node = request.to;

        // A request that fails, or whose client crashes, may still take effect later.
        if let Some((op, key)) = self.in_flight.remove(&id)
            && progress != RequestProgress::Served
        {
            self.record(HistoryEntry { time, op, node, key, event: Event::Abandon })?;
        }

        let event = match (progress, operation, client.answer.as_ref().map(|it| it.value())) {
            (RequestProgress::Failed, ..) => return Ok(()),
            (RequestProgress::Sent, ..) => {
                self.in_flight.insert(id, (op, key));
                Event::Invoke(operation)
            }
            (_, RegisterOp::Get, Some(MontyObject::Int(value))) => {
                Event::Respond(Answer::Value(Some(*value as u64)))
            }
            (_, RegisterOp::Get, _) => Event::Respond(Answer::Value(None)),
            _ => Event::Respond(Answer::Done),
        };

        let result = self.record(HistoryEntry { time, op, node, key, event });
        result.map_err(|broken| Broken {
            why: self.explain_last_read().unwrap_or(broken.why),
            ..broken
        })
    }

    /// Explains why the read that has just ended is not linearizable.
    ///
    /// Every write has a unique value. A read of a value that was written is therefore wrong only if another value is
    /// provably newer, and had taken effect before the read began.
    fn explain_last_read(&self) -> Option<Phrase> {
        let read = *self.log.last()?;
        let value = read.value_read();
        let key = read.key;
        let client = read.op.client;
        let shown = value.map_or("None".into(), |value| value.to_string());
        let node = read.node;

        let is_its_put = |it: &&HistoryEntry| it.value_put().is_some_and(|put| Some(put) == value);
        match self.log.iter().find(is_its_put) {
            None if value.is_some() => {
                return Some(phrase!(
                    "{node} answered {client}'s get of {key} with {shown}, which no client has put"
                ));
            }
            Some(put) if put.key != key => {
                return Some(phrase!(
                    "{node} answered {client}'s get of {key} with {shown}, which {writer} put into {other_key}",
                    writer = put.op.client,
                    other_key = put.key
                ));
            }
            _ => {}
        }

        let operations = self.operations(key);
        let read_began = operations.get(&read.op)?.began;
        let of_value = |value| operations.values().filter(move |it| it.value == value);

        // The initial `None` is older than every write.
        let visible_since = match value {
            Some(_) => of_value(value).filter_map(|it| Some(it.end?.0)).min()?,
            None => 0,
        };
        let is_newer = |other: Option<u64>| {
            other.is_some() && other != value && of_value(other).any(|it| it.began >= visible_since)
        };
        let ended = operations.values().filter_map(|it| Some((it.end?, it.value)));
        let ((_, end), newer) = ended
            .filter(|((ended, _), other)| *ended < read_began && is_newer(*other))
            .max_by_key(|((ended, _), _)| *ended)?;
        let newer = newer?;

        let other = end.op.client;
        let time = whole_ms(end.time);
        let witness = end.node;
        Some(match end.value_read() {
            Some(_) => phrase!(
                "{node} answered {client}'s get of {key} with {shown}, which is stale: before {client} asked, {witness} had returned the newer value {newer} to {other}, at {time}"
            ),
            None => phrase!(
                "{node} answered {client}'s get of {key} with {shown}, which is stale: before {client} asked, {witness} had confirmed {other}'s put of the newer value {newer}, at {time}"
            ),
        })
    }

    /// Returns the operations on a key.
    fn operations(&self, key: char) -> BTreeMap<OpId, LoggedOperation> {
        let mut operations = BTreeMap::new();
        for (index, entry) in self.log.iter().enumerate().filter(|(_, it)| it.key == key) {
            let begun = LoggedOperation { value: entry.value_put(), began: index, end: None };
            let operation = operations.entry(entry.op).or_insert(begun);
            if let Event::Respond(_) = entry.event {
                operation.value = operation.value.or(entry.value_read());
                operation.end = Some((index, *entry));
            }
        }
        operations
    }

    /// Returns whether the linearizability checker still checks every key. It gives up on a key that has too many open
    /// operations.
    pub fn checks_all_keys(&self) -> bool {
        self.history.given_up().next().is_none()
    }

    fn record(&mut self, entry: HistoryEntry) -> Result<(), Broken> {
        self.log.push(entry);
        if entry.value_read().is_some_and(|value| self.omitted_writes.contains(&value)) {
            return self.recheck_without_unread_writes();
        }

        let was_complete = self.checks_all_keys();
        entry.apply(&mut self.history)?;
        if was_complete && !self.checks_all_keys() {
            self.recheck_without_unread_writes()
        } else {
            Ok(())
        }
    }

    /// Replays the log into a new history, omitting abandoned writes whose value was never read. Returns the result of
    /// checking the last entry.
    fn recheck_without_unread_writes(&mut self) -> Result<(), Broken> {
        let read: BTreeSet<u64> = self.log.iter().filter_map(HistoryEntry::value_read).collect();
        let abandoned = self.log.iter().filter(|entry| matches!(entry.event, Event::Abandon));
        let abandoned: BTreeSet<u64> = abandoned.map(|entry| entry.op.number).collect();
        let mut omitted = BTreeMap::new();
        let mut result = Ok(());
        self.history = Store::default();

        for entry in self.log.iter() {
            let number = entry.op.number;
            if let Some(value) = entry.value_put()
                && abandoned.contains(&number)
                && !read.contains(&value)
            {
                omitted.insert(number, value);
            }
            result =
                if omitted.contains_key(&number) { Ok(()) } else { entry.apply(&mut self.history) };
        }

        self.omitted_writes = Rc::new(omitted.into_values().collect());
        result
    }
}

impl HistoryEntry {
    fn value_put(&self) -> Option<u64> {
        if let Event::Invoke(RegisterOp::Put(value)) = self.event { Some(value) } else { None }
    }

    fn value_read(&self) -> Option<u64> {
        if let Event::Respond(Answer::Value(value)) = self.event { value } else { None }
    }

    fn apply(&self, history: &mut Store<char>) -> Result<(), Broken> {
        history.now = self.time;
        match self.event {
            Event::Invoke(operation) => history.invoke(self.op, self.key, operation),
            Event::Abandon => history.abandon(self.op, self.key),
            Event::Respond(answer) => {
                let result = history.respond(self.op, self.key, answer);
                result.map_err(|why| Broken { invariant: "linearizable", why })?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn abandoned_write_takes_effect_at_most_once() {
        let mut register = StoreChecker::default();
        let mut run = |number, operation, end| {
            let op = OpId { client: NodeId::client(1), number };
            let entry =
                |event| HistoryEntry { time: Time::ZERO, op, node: op.client, key: 'x', event };
            register
                .record(entry(Event::Invoke(operation)))
                .and(register.record(entry(end)))
                .is_ok()
        };

        assert!((1..100).all(|value| run(value, RegisterOp::Put(value), Event::Abandon)));
        let reads = [(100, 7), (101, 8), (102, 7)];
        let read = |(number, value)| {
            run(number, RegisterOp::Get, Event::Respond(Answer::Value(Some(value))))
        };
        assert_eq!(reads.map(read), [true, true, false]);
    }
}
