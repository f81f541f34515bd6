//! Records the clients' reads and writes, to show whether they are linearizable.

use std::collections::BTreeSet;
use std::fmt;

use faultline_sim::linearizability::{
    ClientHistory, Finding, Object, OpId, Operation, RequestRecord,
};
use faultline_sim::world::StepKind;
use faultline_sim::{NodeId, SharedVec, Time, World, tr};

use crate::protocol::client::Client;
use crate::protocol::log::{Log, Version};
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;

/// An operation on a register that holds the newest write.
#[derive(Clone, Copy, Debug)]
enum Access {
    Read,
    Write(Version),
}

impl fmt::Display for Access {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Access::Read => f.write_str("read"),
            Access::Write(version) => write!(f, "write {value}", value = describe(*version)),
        }
    }
}

impl Object for Access {
    type State = Version;
    type Act = Access;
    type Answer = Version;

    fn apply(state: &Version, act: &Access) -> (Version, Version) {
        let version = if let Access::Write(version) = act { *version } else { *state };
        (version, version)
    }

    fn only_reads(act: &Access) -> bool {
        matches!(act, Access::Read)
    }

    fn only_writes(act: &Access) -> bool {
        !Self::only_reads(act)
    }
}

/// Names a write. Its number alone is ambiguous after a failover, or with two writers.
fn describe(Version { epoch, number, client }: Version) -> String {
    match (epoch, client) {
        (2.., _) => tr!("{number} (epoch {epoch})"),
        (_, 2..) => tr!("{number} (client {client})"),
        _ => number.to_string(),
    }
}

#[derive(Clone, Default)]
pub struct AccessHistory {
    /// The answered requests, and an unanswered write for each version that was created. A retry can create another.
    operations: SharedVec<Operation<Access>>,
    /// The version with which each primary began its epoch, and the earlier write for which it stands.
    inherited: SharedVec<(Version, Version)>,
    reads_begun: [Time; 2],
    writes_begun: [Time; 2],
}

impl AccessHistory {
    pub fn observe(&mut self, world: &World<Node>) {
        let Some(id) = world.last().node else { return };
        match world.node(id) {
            Some(Node::Client(client)) => self.observe_client(id, client, world),
            Some(Node::Replica(replica)) if replica.primary_state.is_some() => {
                self.observe_primary(&replica.durable.log, world)
            }
            _ => {}
        }
    }

    /// Returns the requests that matter for linearizability.
    fn relevant(&self) -> Vec<&Operation<Access>> {
        let answers = |reads: bool| -> BTreeSet<Version> {
            let of_kind = self.operations.iter().filter(|it| Access::only_reads(&it.act) == reads);
            of_kind.filter_map(|it| Some(it.answered?.0)).collect()
        };

        // An unconfirmed write matters only if somebody has read it.
        let mut unconfirmed = &answers(true) - &answers(false);
        let matters = |it: &&Operation<Access>| {
            it.answered.is_some()
                || matches!(it.act, Access::Write(version) if unconfirmed.remove(&version))
        };
        self.operations.iter().filter(matters).collect()
    }

    pub fn records(&self) -> Vec<RequestRecord> {
        let record = |it: &Operation<Access>| {
            let mut record = RequestRecord::from(it);
            record.answer = it.answered.map(|(version, _)| describe(version));
            record
        };
        self.relevant().into_iter().map(record).collect()
    }

    /// Checks the requests up to the first answer that is not linearizable.
    pub fn check(&self) -> Option<ClientHistory> {
        let mut all = self.relevant();
        let label = |it: &Operation<Access>| match (it.act, it.answered) {
            (Access::Read, Some((version, _))) => {
                tr!("read: {value}", value = describe(version))
            }
            (Access::Read, None) => tr!("a client's request" => "read").into(),
            (Access::Write(version), _) => tr!("write {value}", value = describe(version)),
        };

        let history = ClientHistory::check(all.clone(), &label);
        let Finding::Contradiction { answer, .. } = history.finding else {
            return (history.total > 0).then_some(history);
        };

        let end = history.bar(answer)?.ended?;
        all.retain(|it| it.begun <= end);
        Some(ClientHistory::check(all, &label))
    }

    fn observe_client(&mut self, id: NodeId, client: &Client, world: &World<Node>) {
        let index = usize::from(id.number() == 2);
        let now = world.now();

        for rule in world.fired() {
            match (rule, &client.latest_write, client.latest_read.as_ref().and_then(|it| it.result))
            {
                (Rule::ReadSome, ..) => self.reads_begun[index] = now,
                (Rule::AskPrimary, ..) => self.writes_begun[index] = now,
                (Rule::PutToSome, Some(write), _) => {
                    if !world.fired().any(|rule| rule == Rule::NumberAnew) {
                        self.writes_begun[index] = now;
                    }
                    self.push(id, Access::Write(write.version), None);
                }
                (Rule::HearWritten, ..) => {
                    let version = client.durable.last_written;
                    self.push(id, Access::Write(version), Some((version, now)));
                }
                (Rule::TakeNewest, _, Some(version)) => {
                    self.push(
                        id,
                        Access::Read,
                        Some((self.inherited_write(version).unwrap_or(version), now)),
                    );
                }
                _ => {}
            }
        }
    }

    fn observe_primary(&mut self, log: &Log, world: &World<Node>) {
        let newest = log.newest_version();
        if newest.number > 0 && log.contains(newest) {
            if let StepKind::Deliver { from, .. } = world.last().happening
                && from.is_client()
            {
                self.push(from, Access::Write(newest), None);
            }
        } else if self.inherited_write(newest).is_none() {
            let write = (0..newest.epoch)
                .map(|epoch| Version { epoch, ..newest })
                .find(|it| log.contains(*it));
            self.inherited.push((newest, write.unwrap_or_default()));
        }
    }

    fn inherited_write(&self, version: Version) -> Option<Version> {
        self.inherited.iter().rfind(|(first, _)| *first == version).map(|(_, write)| *write)
    }

    fn push(&mut self, client: NodeId, act: Access, answered: Option<(Version, Time)>) {
        let begun = if Access::only_reads(&act) { self.reads_begun } else { self.writes_begun };
        let op = OpId { client, number: self.operations.len() as u64 };
        self.operations.push(Operation {
            op,
            act,
            begun: begun[usize::from(client.number() == 2)],
            answered,
        });
    }
}

#[cfg(test)]
mod tests {
    use faultline_kit::{Setup, run_until};
    use faultline_sim::Input;

    use super::*;

    fn finding(settings: &[(&str, u64)], crash_ms: u64) -> Finding {
        let mut setup = Setup::new(&crate::LAB, 12);
        settings.iter().for_each(|(name, value)| setup.set_param(name, *value).unwrap());
        let mut run = setup.start().unwrap();
        run_until(&mut *run, Time(1_000 * crash_ms));
        run.apply(&Input::Crash(NodeId::server(1))).unwrap();
        run_until(&mut *run, Time(20_000_000));
        run.client_history().unwrap().finding
    }

    #[test]
    fn history_is_linearizable_only_with_overlapping_quorums() {
        let stale = finding(&[("read_quorum", 1)], 19_000);
        assert!(matches!(stale, Finding::Contradiction { since: Some(_), .. }), "{stale:?}");
        let repaired = finding(
            &[("read_quorum", 3), ("read_repair", 1), ("write_ms", 70), ("read_ms", 50)],
            4_000,
        );
        assert!(matches!(repaired, Finding::Order(_)), "{repaired:?}");
    }

    #[test]
    fn history_is_linearizable_after_a_failover_only_if_nothing_is_lost() {
        let settings = [
            ("primary", 1),
            ("nodes", 2),
            ("write_quorum", 1),
            ("read_quorum", 1),
            ("write_ms", 8_000),
        ];

        assert!(matches!(
            finding(&[&settings[..], &[("lag_ms", 0)]].concat(), 8_200),
            Finding::Order(_)
        ));
        assert!(matches!(finding(&settings, 8_200), Finding::Contradiction { since: Some(_), .. }));
    }
}
