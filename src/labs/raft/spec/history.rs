//! Records the clients' operations and checks them for linearizability.

use std::rc::Rc;

use crate::protocol::client::Client;
use crate::protocol::kv::{Answer, Command};
use crate::protocol::log::{Entry, Index, Payload, Term};
use crate::protocol::node::{Node, Server};
use faultline_sim::linearizability::{self as history, OpId, Operation, Register, RegisterOp};
use faultline_sim::{Broken, NodeId, Outcome, Request, RequestLog, Time, Value, World};

use super::{CheckResult, LINEARIZABLE, RaftSpec, node_index};
use crate::protocol::rules::Rule;

impl RaftSpec {
    pub(super) fn check_client_step(
        &mut self,
        id: NodeId,
        client: &Client,
        world: &World<Node>,
    ) -> CheckResult {
        let seen = &mut self.clients[node_index(id)];
        let mut verdict = Ok(());
        if client.completed_count > seen.completed_count {
            seen.completed_count = client.completed_count;
            self.requests_answered += 1;
            if let (Some((op, key, _)), Some(finished)) =
                (seen.pending_op.take(), client.last_completed)
            {
                let answer = match finished.answer {
                    Answer::Done => history::Answer::Done,
                    Answer::Value(value) => history::Answer::Value(value),
                };
                verdict = self.history.respond(op, key, answer).map_err(|why| {
                    let all: Vec<_> = self.history.operations(&key).collect();
                    self.linearizability_violation_rows = Rc::new(violation_rows(&all));
                    Broken { invariant: LINEARIZABLE, why }
                });
            }
        }

        let number = client.pending.map(|request| request.number.to_bits());
        if number == seen.pending_op.map(|(op, _, _)| op.number) {
            return verdict;
        }

        if let Some((op, key, _)) = seen.pending_op.take() {
            self.history.abandon(op, key);
        }

        if let Some(request) = client.pending {
            let op = OpId { client: id, number: request.number.to_bits() };
            let (key, act) = match request.command {
                Command::Put { key, value } => (key, RegisterOp::Put(value)),
                Command::Get { key } => (key, RegisterOp::Get),
            };
            self.history.invoke(op, key, act);
            seen.pending_op = Some((op, key, world.now()));
        }
        verdict
    }

    /// Reports the requests that a client sent or completed in the last step.
    pub(super) fn record_client_requests(&self, world: &World<Node>, log: &mut RequestLog) {
        let Some(id) = world.last().node.filter(|id| id.is_client()) else { return };
        let client = node_index(id);
        if world.node(id).is_none() {
            log.withdraw_all(client);
        }

        let outcome = if self.last_reply_violated_linearizability {
            Outcome::Wrong
        } else {
            Outcome::Correct
        };

        for rule in world.fired() {
            match rule {
                Rule::ClientAnswered => log.answer(client as u64, outcome),
                Rule::ClientAsk => log.send(Request::of(client, world.config().client_timeout)),
                _ => {}
            }
        }
    }

    /// Records a write given directly to a leader, outside any session. The operation completes when its entry is
    /// committed.
    pub(super) fn record_direct_write(&mut self, id: NodeId, server: &Server) {
        let index = server.log().last_index();
        if let Some(Entry { term, payload }) = server.log().uncompacted().get(index)
            && let Payload::Command { command: Command::Put { key, value }, request: None } =
                payload
        {
            self.history.invoke(direct_write_id(id, index, term), key, RegisterOp::Put(value));
        }
    }

    pub(super) fn complete_direct_write(&mut self, index: Index, Entry { term, payload }: Entry) {
        if let Payload::Command { command: Command::Put { key, .. }, request: None } = payload
            && let (_, Some(leader)) = self.leader_of(term)
        {
            // A write returns no value, so its response cannot violate linearizability.
            let _ = self.history.respond(
                direct_write_id(leader, index, term),
                key,
                history::Answer::Done,
            );
        }
    }
}

/// Returns table rows with the operations that prove that the last operation in `all`, a read, is not linearizable:
///
/// * the read itself,
/// * the first completed operation that wrote or saw the read's value,
/// * the latest operation between those two that wrote or saw another value,
/// * the writes of both values.
fn violation_rows(all: &[&Operation<Register>]) -> Vec<Vec<Value>> {
    let Some((read, others)) = all.split_last() else { return Vec::new() };
    let first = others
        .iter()
        .find(|it| operation_value(it) == operation_value(read) && it.answered.is_some());
    let since = first.and_then(|it| it.answered).map_or(Time::ZERO, |(_, ended)| ended);
    let other = others
        .iter()
        .filter(|it| it.begun >= since && operation_value(it) != operation_value(read));
    let missed = other.max_by_key(|it| {
        let before = it.answered.is_some_and(|(_, ended)| ended <= read.begun);
        (before, matches!(it.act, RegisterOp::Put(_)))
    });

    let missed = missed.unwrap_or(read);
    let shown = |it: &&&Operation<Register>| match it.act {
        RegisterOp::Put(_) => {
            [operation_value(read), operation_value(missed)].contains(&operation_value(it))
        }
        RegisterOp::Get | RegisterOp::Delete | RegisterOp::Cas { .. } => {
            [read.op, missed.op, first.unwrap_or(read).op].contains(&it.op)
        }
    };

    let row = |it: &&Operation<Register>| -> Vec<Value> {
        let (answer, ended) = it.answered.map_or((Value::None, Value::None), |(answer, ended)| {
            (answer.to_string().into(), ended.to_string().into())
        });
        let begun = it.begun.to_string().into();
        vec![it.op.client.into(), it.act.to_string().into(), answer, begun, ended]
    };
    all.iter().filter(shown).map(row).collect()
}

/// Returns the value that an operation wrote or read.
fn operation_value(it: &Operation<Register>) -> Option<u64> {
    match (it.act, it.answered) {
        (RegisterOp::Put(value), _) => Some(value),
        (_, Some((history::Answer::Value(value), _))) => value,
        (_, Some((history::Answer::Done | history::Answer::Swapped(_), _)) | None) => None,
    }
}

/// Returns the id of a write given directly to a leader. The index and term of the write's log entry make the id
/// unique.
fn direct_write_id(leader: NodeId, index: Index, term: Term) -> OpId {
    OpId { client: leader, number: term.0 << 32 | index.0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Event::{Invoke, Respond};

    /// The start or end of a client's single operation.
    enum Event {
        Invoke(RegisterOp),
        Respond(history::Answer),
    }

    fn violation_lines(events: &[(u8, Event)]) -> Vec<String> {
        let mut store = history::Store::default();
        let mut broken = false;
        for (time, (client, event)) in (1..).zip(events) {
            store.now = Time(time);
            let op = OpId { client: NodeId::client(*client), number: 1 };
            match event {
                Invoke(act) => store.invoke(op, 'x', *act),
                Respond(answer) => broken = store.respond(op, 'x', *answer).is_err(),
            }
        }

        assert!(broken, "the last answer violates linearizability");
        let all: Vec<_> = store.operations(&'x').collect();
        let words = |row: &Vec<Value>| format!("{} {} {}", row[0], row[1], row[2]);
        violation_rows(&all).iter().map(words).collect()
    }

    #[test]
    fn the_clients_history_is_shown_with_an_order() {
        let mut run = faultline_kit::Setup::new(&crate::LAB, 1).start().unwrap();
        faultline_kit::run_until(&mut *run, Time(10_000_000));
        let finding = run.client_history().unwrap().finding;
        assert!(matches!(finding, history::Finding::Order(order) if !order.is_empty()));
    }

    #[test]
    fn violation_report_includes_a_pending_write_and_the_observing_read() {
        let one = [(1, Invoke(RegisterOp::Put(1))), (1, Respond(history::Answer::Done))];
        let two = [(2, Invoke(RegisterOp::Put(2)))];
        let read = |client, value| {
            [
                (client, Invoke(RegisterOp::Get)),
                (client, Respond(history::Answer::Value(Some(value)))),
            ]
        };

        let events = one.into_iter().chain(two).chain(read(3, 2)).chain(read(4, 1));
        let rows = violation_lines(&events.collect::<Vec<_>>());
        assert_eq!(rows, ["c2 put 2 none", "c1 put 1 done", "c3 get 2", "c4 get 1"]);
    }

    /// The unanswered write could take effect at any time, but the first read proves that the write has already taken
    /// effect.
    #[test]
    fn violation_report_includes_the_first_read_of_a_pending_write() {
        let gets_one = || Respond(history::Answer::Value(Some(1)));
        let rows = violation_lines(&[
            (1, Invoke(RegisterOp::Put(1))),
            (2, Invoke(RegisterOp::Get)),
            (2, gets_one()),
            (3, Invoke(RegisterOp::Put(2))),
            (3, Respond(history::Answer::Done)),
            (4, Invoke(RegisterOp::Get)),
            (4, gets_one()),
        ]);

        assert_eq!(rows, ["c1 put 1 none", "c2 get 1", "c3 put 2 done", "c4 get 1"]);
    }

    #[test]
    fn violation_report_includes_a_lost_write_and_the_empty_read() {
        let rows = violation_lines(&[
            (1, Invoke(RegisterOp::Put(1))),
            (1, Respond(history::Answer::Done)),
            (2, Invoke(RegisterOp::Get)),
            (2, Respond(history::Answer::Value(None))),
        ]);
        assert_eq!(rows, ["c1 put 1 done", "c2 get nothing"]);
    }
}
