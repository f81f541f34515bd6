//! Remembers why an answer to the latest request is missing. The fault may end long before the next request.

use faultline_sim::world::StepKind;
use faultline_sim::{Condition, NodeId, World};

use crate::protocol::guard::VersionAttempt;
use crate::protocol::node::{GUARD, Node, USERS, VERSIONS, version_index};
use crate::spec::{guard_state, users_state};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Absence {
    Down,
    Paused,
    CutOff,
}

#[derive(Clone, Copy, Default)]
pub struct Absences {
    /// For each version, the first obstacle that it met while the checker waited for its answer.
    versions: [Option<Absence>; 3],
    /// For each version, whether it has received a call since the user's latest request.
    pub was_called: [bool; 3],
    /// The sequence number of the user's latest request.
    pub request_id: u64,
    /// The cut, or the crash of the checker, that has lost the user's pending request, or its answer.
    pub request_loss: Option<Absence>,
}

impl Absences {
    pub fn observe(&mut self, world: &World<Node>) {
        let attempts = guard_state(world).map(|guard| &guard.attempts);
        for (flight, _) in world.last_sent() {
            if flight.from == USERS || flight.to == USERS {
                self.request_loss = world.is_cut(flight.from, flight.to).then_some(Absence::CutOff);
            } else if flight.from == GUARD {
                self.request_loss = None;
            }
        }

        let is_down = world.condition(GUARD) == Some(Condition::Down);
        let crash = (is_down && !is_in_flight(world, GUARD, USERS)).then_some(Absence::Down);
        let pending = users_state(world).and_then(|users| users.pending.as_ref());
        self.request_id = pending.map_or(self.request_id, |it| it.0);
        self.request_loss = self.request_loss.or(crash).filter(|_| pending.is_some());

        let is_new_request = world.last_sent().any(|(flight, _)| flight.from == USERS);
        let receiver = if matches!(world.last().happening, StepKind::Deliver { .. }) {
            world.last().node
        } else {
            None
        };

        for (id, absence) in VERSIONS.into_iter().zip(&mut self.versions) {
            let was_called = &mut self.was_called[version_index(id)];
            *was_called = *was_called && !is_new_request || receiver == Some(id);
            *absence = match attempts.map(|it| &it[version_index(id)]) {
                _ if world.last_sent().any(|(flight, _)| flight.to == id) => obstacle(world, id),
                Some(VersionAttempt::Working) if is_in_flight(world, id, GUARD) => *absence,
                Some(VersionAttempt::Working) => absence.or_else(|| obstacle(world, id)),
                Some(VersionAttempt::TimedOut) => *absence,
                _ => None,
            };
        }
    }

    pub fn of(self, version: NodeId) -> Option<Absence> {
        self.versions[version_index(version)]
    }
}

/// Returns whether a message is on its way, or waits at its receiver.
pub fn is_in_flight(world: &World<Node>, from: NodeId, to: NodeId) -> bool {
    world.flights().any(|(it, _)| (it.from, it.to) == (from, to))
}

fn obstacle(world: &World<Node>, version: NodeId) -> Option<Absence> {
    match world.condition(version)? {
        Condition::Down => Some(Absence::Down),
        _ if world.is_cut(GUARD, version) => Some(Absence::CutOff),
        Condition::Paused => Some(Absence::Paused),
        Condition::Up => world.is_cut(version, GUARD).then_some(Absence::CutOff),
    }
}
