//! The picture: a value forks at two replicas and merges again, above the clients' history.

mod actions;
mod fork;
mod goods;
pub mod headlines;
mod history;
mod labels;

use std::rc::Rc;

use faultline_picture::{Sheet, Subject};
use faultline_sim::{Condition, Outcome, RequestLog, Time, UserState, World, tr};

use crate::LAB;
use crate::protocol::client::TIMEOUT;
use crate::protocol::config::{Data, Policy};
use crate::protocol::node::{CLIENTS, Node, REPLICAS, side_of};
use crate::protocol::shop::Command;
use crate::protocol::state::State;
use crate::spec::ConflictsSpec;
use crate::spec::fork::Fork;
use crate::spec::history::{Consistency, Timeline};
use crate::spec::replicas::Snapshot;
pub use actions::suggested_actions;

#[derive(PartialEq)]
pub struct Facts {
    policy: Policy,
    data: Data,
    stock: u32,
    sales: u32,
    /// How far n2's clock is behind n1's, in tenths of a second, if timestamps decide the merge.
    clock_gap: i64,
    pub fork: Fork,
    pub replicas: [Snapshot; 2],
    /// The value that both replicas hold, or that they held before a change that is still on its way.
    pub common: Option<Snapshot>,
    are_running: [bool; 2],
    /// Whether both replicas run and can exchange messages.
    are_connected: bool,
    /// Whether at least one replica has the changes of both sides.
    is_half_merged: bool,
    clients: [Option<Condition>; 2],
    has_converged: bool,
    has_diverged: bool,
    /// The last outcome of each client that is not served.
    pub failures: [Option<Outcome>; 2],
    is_request_lost: [bool; 2],
    is_change_refused: [bool; 2],
    /// Each client's last request, if it has ended and its effect cannot be part of the fork's base.
    last_commands: [Option<Command>; 2],
    consistency: Rc<Consistency>,
    timeline: Timeline,
}

impl Facts {
    pub fn new(spec: &ConflictsSpec, world: &World<Node>, requests: &RequestLog) -> Facts {
        let config = world.config();
        let mut latest = spec.forks.latest.clone();

        // The winner of a merge need not receive the losing value for the replicas to be identical.
        let [one, other] = &spec.replicas.now;
        let complete = spec.replicas.most_complete();
        if latest.merged.is_none() && one.state == other.state {
            latest.merged = complete.map(|it| (Time::ZERO, it.clone()));
        }

        let links = [0, 1].map(|side| world.reaches(REPLICAS[side], REPLICAS[1 - side]));
        let is_copying = !spec.has_diverged && links == [true; 2];
        let common =
            latest.merged.as_ref().map(|(_, merged)| merged).or(is_copying.then_some(&latest.base));
        let [first, second] = REPLICAS.map(|id| world.clock(id).unwrap_or_default().0 as i64);
        let is_failing = |side: usize| world.user_states(requests)[side] == UserState::Failed;

        // A paused client does not end its overdue request.
        let outcome = |side: usize| match &spec.history.pending[side] {
            Some(it) if it.operation.begun + TIMEOUT <= world.now() => Some(Outcome::Unanswered),
            _ => spec.history.outcomes[side],
        };

        let fork = spec.forks.conflict.as_ref().unwrap_or(&latest);
        Facts {
            policy: config.policy,
            data: config.data,
            stock: config.stock,
            sales: spec.replicas.sales,
            clock_gap: if config.policy == Policy::LastWrite {
                (first - second) / 100_000
            } else {
                0
            },
            fork: fork.clone(),
            replicas: spec.replicas.now.clone(),
            common: common.cloned(),
            are_running: REPLICAS.map(|id| world.condition(id) == Some(Condition::Up)),
            are_connected: links == [true; 2],
            is_half_merged: latest.is_concurrent() && complete.is_some(),
            clients: CLIENTS.map(|id| world.condition(id)),
            has_converged: latest.merged.is_some() || spec.replicas.have_converged(),
            // A replica that only copies the other can be behind, but not in conflict.
            has_diverged: spec.has_diverged && config.policy != Policy::Refuse,
            failures: [0, 1].map(|side| outcome(side).filter(|_| is_failing(side))),
            is_request_lost: [0, 1].map(|side| {
                let pending = spec.history.pending[side].as_ref();
                pending.is_some_and(|it| it.operation.op.number > spec.history.received[side])
                    && world.flights().all(|(it, _)| it.from != CLIENTS[side])
            }),
            is_change_refused: spec.history.is_change_refused,
            last_commands: CLIENTS.map(|id| {
                let last = spec.history.finished.iter().rfind(|it| it.operation.op.client == id);
                let is_idle = spec.history.pending[side_of(id)].is_none();
                if is_idle {
                    last.map(|it| it.operation.act.command).filter(|it| match *it {
                        _ if fork.commands[side_of(id)].contains(it) => true,
                        Command::Add(item) => !fork.base.value.cart.has(item),
                        Command::Remove(item) => fork.base.value.cart.has(item),
                        other => other == Command::Read,
                    })
                } else {
                    None
                }
            }),
            consistency: spec.history.consistency().clone(),
            timeline: spec.history.timeline(),
        }
    }

    /// Returns whether the branches show the replicas as they were before a merge.
    fn shows_past(&self) -> bool {
        self.fork.merged.is_some() && self.fork.is_concurrent()
    }

    /// Returns the side that won a merge of two equal timestamps.
    pub fn tie_winner(&self) -> Option<usize> {
        let (State::Stamped(first, _), State::Stamped(second, _)) =
            (&*self.branch(0).state, &*self.branch(1).state)
        else {
            return None;
        };
        (self.shows_past() && first.0 == second.0 && first != second)
            .then_some(usize::from(second > first))
    }

    fn branch(&self, side: usize) -> &Snapshot {
        self.fork.branches[side]
            .as_ref()
            .filter(|_| self.shows_past())
            .unwrap_or(&self.replicas[side])
    }
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        fork::draw(self, sheet);
        history::draw(self, sheet);
    }

    fn table(&self) -> Vec<(String, String)> {
        let value = |side: usize| self.replicas[side].value.read(self.data).label();
        let mut rows =
            vec![(tr!("Last shared value").into(), self.fork.base.value.read(self.data).label())];
        for side in [0, 1] {
            rows.push((LAB.node_name(CLIENTS[side]), self.client_label(side)));
            rows.push((LAB.node_name(REPLICAS[side]), value(side)));
        }
        rows
    }
}
