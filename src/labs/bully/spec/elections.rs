//! Statistics for each election: message counts by kind, outcome and duration.
//!
//! An election is counted cluster-wide. It starts as soon as any node holds an election, and ends when no node is
//! electing and no election message is in flight. Overlapping elections count as one.

use std::rc::Rc;

use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Message, NodeId, Panel, Time, Value, World};

use super::{ElectionParticipant, Rule, leaders, live_members};

/// Maximum number of recent elections stored.
const MAX_RECENT_ELECTIONS: usize = 32;

/// All elections of a run.
#[derive(Clone, Debug, Default)]
pub struct ElectionHistory {
    recent: Rc<Vec<ElectionStats>>,
    count: u64,
    /// Whether the latest election is still in progress.
    in_progress: bool,
    /// Whether there has ever been a leader.
    had_leader: bool,
}

/// Statistics of one election.
#[derive(Clone, Debug)]
pub struct ElectionStats {
    number: u64,
    /// The node that started the election.
    initiator: NodeId,
    started_at: Time,
    /// Time of the latest change of a node's role or leader.
    pub settled_at: Time,
    election_messages: u64,
    ok_messages: u64,
    coordinator_messages: u64,
    /// The highest leader after the election, if any.
    leader: Option<NodeId>,
    /// Sender and receiver of each ELECTION message, and whether the receiver was reachable, without duplicates.
    pub election_pairs: Vec<(NodeId, NodeId, bool)>,
}

impl ElectionHistory {
    /// Returns the total number of elections.
    pub fn count(&self) -> u64 {
        self.count
    }

    pub fn last(&self) -> Option<&ElectionStats> {
        self.recent.last()
    }

    /// Returns whether there has ever been a leader.
    pub fn had_leader(&self) -> bool {
        self.had_leader
    }

    /// Records the last step. `changed` is true if that step changed a node's role or leader.
    pub fn observe<P: ElectionParticipant>(&mut self, world: &World<P>, changed: bool) {
        let last = world.last();
        if !self.in_progress
            && world.fired().any(Rule::begins_election)
            && let Some(by) = last.node
        {
            self.record_election_start(by, world.now());
        }

        self.had_leader |= leaders(world).next().is_some();
        if !self.in_progress {
            return;
        }

        let election =
            Rc::make_mut(&mut self.recent).last_mut().expect("an election is in progress");
        for (flight, msg) in world.last_sent() {
            let (count, pairs) = match msg.kind() {
                "ELECTION" => (&mut election.election_messages, Some(&mut election.election_pairs)),
                "OK" => (&mut election.ok_messages, None),
                "COORDINATOR" => (&mut election.coordinator_messages, None),
                _ => continue,
            };

            *count += 1;
            let pair = (flight.from, flight.to, world.reaches(flight.from, flight.to));
            pairs
                .into_iter()
                .filter(|pairs| !pairs.contains(&pair))
                .for_each(|pairs| pairs.push(pair));
        }

        if changed {
            election.settled_at = world.now();
        }
        election.leader = leaders(world).last();
        self.in_progress = !has_no_election_activity(world);
    }

    fn record_election_start(&mut self, initiator: NodeId, now: Time) {
        self.count += 1;
        self.in_progress = true;
        let newest = Rc::make_mut(&mut self.recent);
        if newest.len() == MAX_RECENT_ELECTIONS {
            newest.remove(0);
        }

        newest.push(ElectionStats {
            number: self.count,
            initiator,
            started_at: now,
            settled_at: now,
            election_messages: 0,
            ok_messages: 0,
            coordinator_messages: 0,
            leader: None,
            election_pairs: Vec::new(),
        });
    }

    /// Returns a table of the latest elections, newest first.
    pub fn panel(&self) -> Panel {
        let columns =
            vec!["#", "begun by", "ELECTION", "OK", "COORDI\u{ad}NATOR", "all", "leader", "took"];
        let rows = self.recent.iter().rev().take(8).map(ElectionStats::table_row).collect();
        Panel::Table { title: "Elections", columns, rows }
    }
}

impl ElectionStats {
    /// Returns the total number of ELECTION, OK and COORDINATOR messages.
    pub fn message_count(&self) -> u64 {
        self.election_messages + self.ok_messages + self.coordinator_messages
    }

    /// Returns the number of ELECTION, OK and COORDINATOR messages, in that order.
    #[cfg(test)]
    pub fn counts_by_kind(&self) -> (u64, u64, u64) {
        (self.election_messages, self.ok_messages, self.coordinator_messages)
    }

    fn table_row(&self) -> Vec<Value> {
        vec![
            self.number.into(),
            self.initiator.into(),
            self.election_messages.into(),
            self.ok_messages.into(),
            self.coordinator_messages.into(),
            self.message_count().into(),
            self.leader.into(),
            self.settled_at.since(self.started_at).to_string().into(),
        ]
    }
}

/// Returns whether no live node is electing and no election message is in flight. Messages queued at a paused node are
/// ignored.
pub fn has_no_election_activity<P: ElectionParticipant>(world: &World<P>) -> bool {
    let of_election = |kind: &str| matches!(kind, "ELECTION" | "OK" | "COORDINATOR");
    !live_members(world).any(|(_, node)| node.is_electing_or_announcing())
        && !world
            .flights()
            .any(|(flight, msg)| flight.fate != DeliveryOutcome::Waiting && of_election(msg.kind()))
}
