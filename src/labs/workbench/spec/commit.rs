//! Checks atomic commit, using the logs of the participants' databases and the answers that clients receive.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::{Broken, Condition, NodeId, Phrase, Span, Time, World, phrase, tr};

use super::whole_ms;
use super::workload::RequestProgress;
use crate::protocol::client::Client;
use crate::protocol::database::TransactionStatus;
use crate::protocol::node::{COMPUTER_PREFIX, Node};

/// How long a transaction may stay in doubt.
const IN_DOUBT_TIME_MAX: Span = Span::from_secs(3);

#[derive(Clone, Default)]
pub struct CommitChecker {
    transactions: Rc<BTreeMap<u64, Transaction>>,
    /// For each participant, the number of its log records that have been checked.
    checked_records: BTreeMap<NodeId, usize>,
    /// The time since which each transaction has been in doubt at each participant.
    in_doubt_since: BTreeMap<(u64, NodeId), Time>,
}

#[derive(Clone, Copy, Default)]
struct Transaction {
    /// The number of participants that have prepared the transaction.
    prepared_count: usize,
    /// The first participant or client that saw the transaction commit.
    committed_by: Option<NodeId>,
    aborted_by: Option<NodeId>,
}

impl CommitChecker {
    pub fn observe(
        &mut self,
        progress: Option<(NodeId, &Client, RequestProgress)>,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        if let Some((id, Client { request: Some(request), answer: Some(answer), .. }, _)) = progress
        {
            return match () {
                () if answer.eq_ignore_case("committed") => {
                    self.record_status(id, request.id, TransactionStatus::Committed, world)
                }
                () if answer.eq_ignore_case("aborted") => {
                    self.record_status(id, request.id, TransactionStatus::Aborted, world)
                }
                () => Ok(()),
            };
        }

        let is_participant = |node: &NodeId| node.letter() == COMPUTER_PREFIX && node.number() > 1;
        let Some(node) = world.last().node.filter(is_participant) else { return Ok(()) };
        let Some(Node::Computer(computer)) = world.node(node) else { return Ok(()) };

        let log = computer.transactions();
        let checked =
            self.checked_records.insert(node, log.len()).unwrap_or_default().min(log.len());
        let mut result = Ok(());
        for (transaction, status) in (checked..log.len()).filter_map(|index| log.get(index)) {
            result = result.and(self.record_status(node, *transaction, *status, world));
        }
        result
    }

    /// Records that a participant or a client has seen a transaction in this state.
    fn record_status(
        &mut self,
        node: NodeId,
        id: u64,
        status: TransactionStatus,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let transaction = Rc::make_mut(&mut self.transactions).entry(id).or_default();
        self.in_doubt_since.remove(&(id, node));
        match status {
            TransactionStatus::Prepared => {
                transaction.prepared_count += 1;
                self.in_doubt_since.insert((id, node), world.now());
            }
            TransactionStatus::Committed => _ = transaction.committed_by.get_or_insert(node),
            TransactionStatus::Aborted => _ = transaction.aborted_by.get_or_insert(node),
        }

        let participants = world.roster().all(COMPUTER_PREFIX).len() - 1;
        let why = match *transaction {
            Transaction { committed_by: Some(one), aborted_by: Some(other), .. } => {
                phrase!("{one} saw transaction {id} commit, and {other} saw it abort")
            }
            Transaction { committed_by: Some(one), prepared_count: prepared, .. }
                if prepared < participants =>
            {
                phrase!(
                    [prepared]
                    "{one} saw transaction {id} commit, but only {prepared} of {participants} participants have prepared it",
                    "{one} saw transaction {id} commit, but only {prepared} of {participants} participants have prepared it"
                )
            }
            _ => return Ok(()),
        };

        Err(Broken { invariant: "atomic", why })
    }

    /// Returns a participant that is up, a transaction that has been in doubt there for too long, and since when.
    fn blocked_participant(&self, world: &World<Node>) -> Option<(NodeId, u64, Time)> {
        let ((id, node), since) = self.in_doubt_since.iter().find(|((_, node), since)| {
            world.now().since(**since) > IN_DOUBT_TIME_MAX
                && world.condition(*node) == Some(Condition::Up)
        })?;
        Some((*node, *id, *since))
    }

    pub fn describe_blocked_participant(&self, world: &World<Node>) -> Option<Phrase> {
        let (node, ..) = self.blocked_participant(world)?;
        Some(phrase!("{node} is blocked in doubt"))
    }

    /// Explains why the goal `settled` is unmet.
    pub fn explain(&self, world: &World<Node>) -> Option<String> {
        let (node, id, since) = self.blocked_participant(world)?;
        let since = whole_ms(since);
        Some(tr!(
            "{node} prepared transaction {id} at {since}, and has neither committed nor aborted it"
        ))
    }
}
