//! The invariants, checked after each step of a replica or a client.

use faultline_kit::Definition;
use faultline_sim::world::StepKind;
use faultline_sim::{Broken, NodeId, Time, World, phrase};

use super::{CompletedRead, ReplicationSpec, StaleRead};
use crate::protocol::client::Client;
use crate::protocol::log::Version;
use crate::protocol::message::Msg;
use crate::protocol::node::Node;
use crate::protocol::replica::Replica;
use crate::protocol::rules::Rule;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "one-writer-an-epoch",
        means: "In each epoch, at most one replica accepts writes.",
    },
    Definition {
        name: "confirmed-survives",
        means: "A failover loses no confirmed write if the replicas that have it must overlap \
                those that the manager asks. With synchronous replication they always do.",
    },
    Definition {
        name: "prefix-of-primary",
        means: "Each replica's log is a prefix of its primary's log.",
    },
    Definition {
        name: "reads-meet-writes",
        means: "If R + W is more than N, a read finds every write that was confirmed before it.",
    },
    Definition {
        name: "one-write-a-number",
        means: "If 2W is more than N, no two confirmed writes have the same number.",
    },
    Definition {
        name: "sessions-hold",
        means: "With sessions, no client reads anything older than what it has read or written before.",
    },
];

/// Number of recent confirmed writes that are kept in order to detect two writes with the same number.
const RECENT_WRITES_MAX: usize = 64;

impl ReplicationSpec {
    pub(super) fn observe_replica(
        &mut self,
        id: NodeId,
        replica: &Replica,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        if !world.config().primary {
            return Ok(());
        }

        let mut result = Ok(());
        for rule in world.fired() {
            let found = match rule {
                Rule::TakeOver => {
                    self.last_takeover_at = world.now();
                    self.epochs.record_takeover(id, replica)
                }
                Rule::TakeLog | Rule::HasLog => {
                    self.epochs.check_log_is_prefix_of_primary(id, replica)
                }
                _ => Ok(0),
            };

            result = result.and(found.map(|lost| self.record_lost_writes(lost, world.now())));
        }

        self.epochs.sync_primary_log(id, replica);
        // Skip a confirmation that is only being resent for a retried request. It was already recorded when it was
        // first sent.
        if !world.fired().any(|rule| rule == Rule::ConfirmWrites) {
            return result;
        }

        let writes_to = world.config().effective_write_quorum();
        for (_, message) in world.last_sent() {
            if let Msg::Written { version, .. } = message {
                self.record_confirmation(*version, writes_to);
                let found = self.epochs.record_confirmation(*version, writes_to);
                result = result.and(found.map(|lost| self.record_lost_writes(lost, world.now())));
            }
        }
        result
    }

    /// Records that `version` was confirmed by `replicas` replicas.
    fn record_confirmation(&mut self, version: Version, replicas: usize) {
        for held in &mut self.newest_confirmed_by_replica_count[..replicas] {
            if version.order_key() > held.order_key() {
                *held = version;
            }
        }
    }

    fn record_lost_writes(&mut self, writes: u64, now: Time) {
        if writes > 0 {
            self.lost_writes += writes;
            self.last_loss_at = Some(now);
        }
    }

    pub(super) fn observe_client(
        &mut self,
        id: NodeId,
        client: &Client,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let index = usize::from(id.number()) - 1;
        // A client that has lost its disk starts a new session.
        if world.last().happening == StepKind::Start
            && client.durable.newest_seen == Version::default()
        {
            self.read_histories[index].newest_seen = Version::default();
        }

        let mut result = Ok(());
        for rule in world.fired() {
            let found = match rule {
                Rule::HearWritten => {
                    let reader = &mut self.read_histories[index];
                    reader.newest_seen = reader.newest_seen.max(client.durable.last_written);
                    if world.config().primary {
                        // The write was already recorded when the primary confirmed it.
                        Ok(())
                    } else {
                        self.check_quorum_write(client, world)
                    }
                }
                Rule::ReadSome => {
                    let reader = &mut self.read_histories[index];
                    reader.confirmed_at_start = self.newest_confirmed_by_replica_count.clone();
                    reader.own_write_at_start = client.durable.last_written;
                    Ok(())
                }
                Rule::TakeNewest => self.check_read(id, client, world),
                _ => Ok(()),
            };

            result = result.and(found);
        }
        result
    }

    /// Records a write that has reached its quorum without a primary, and checks it for conflicts.
    fn check_quorum_write(&mut self, client: &Client, world: &World<Node>) -> Result<(), Broken> {
        let version = client.durable.last_written;
        let writes_to = world.config().effective_write_quorum();
        let same = |(other, _): &&(Version, usize)| {
            other.number == version.number && other.client != version.client
        };
        let other = self.recent_writes.iter().find(same).copied();

        if self.recent_writes.len() == RECENT_WRITES_MAX {
            self.recent_writes.remove(0);
        }
        self.recent_writes.push((version, writes_to));
        self.record_confirmation(version, writes_to);

        if let Some(write) = &client.latest_write {
            self.last_quorum_write = (version, write.acked_by.clone());
        }

        let Some((other, waited_for)) = other else {
            if self.conflict.is_some_and(|(one, _)| one.number < version.number) {
                self.conflict = None;
            }
            return Ok(());
        };

        self.conflict = Some((other, version));
        self.record_lost_writes(
            client.latest_write.as_ref().map_or(0, |write| write.write_count),
            world.now(),
        );

        let replicas = self.newest_confirmed_by_replica_count.len();
        if writes_to + waited_for <= replicas {
            return Ok(());
        }

        let why = phrase!(
            "writes {other} and {version} were both confirmed, and {waited_for} + {writes_to} is more than {replicas}",
            other = other.label(),
            version = version.label()
        );
        Err(Broken { invariant: "one-write-a-number", why })
    }

    /// Checks a completed read against the writes that were confirmed before it began.
    fn check_read(
        &mut self,
        id: NodeId,
        client: &Client,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let Some(read) = &client.latest_read else { return Ok(()) };
        let Some(result) = read.result else { return Ok(()) };

        let index = usize::from(id.number()) - 1;
        let reader = &mut self.read_histories[index];
        let newest = reader.confirmed_at_start[0];
        let is_older = |than: Version| result.order_key() < than.order_key();
        let own_is_lost = world.config().primary
            && self.epochs.is_missing_from_primary(reader.own_write_at_start);

        reader.was_last_read_stale = is_older(newest);
        reader.missed_own_write = is_older(reader.own_write_at_start) || own_is_lost;
        reader.violated_monotonic_reads = is_older(reader.last_result);
        reader.last_result = result;
        reader.last_read_end = (world.now(), newest);

        let known = reader.newest_seen;
        reader.newest_seen = known.max(result);

        // If more than N − R replicas had a write when it was confirmed, at least one of those replicas is in this
        // read's quorum.
        let asked = read.answers.len();
        let replicas = self.newest_confirmed_by_replica_count.len();
        let met = reader.confirmed_at_start[replicas - asked];
        self.read_count += 1;
        self.stale_read_count += u64::from(reader.was_last_read_stale);

        let last = CompletedRead {
            client: id,
            answers: read.answers.clone(),
            result,
            newest_confirmed_at_start: newest,
        };

        if reader.was_last_read_stale {
            self.last_stale_read = Some(StaleRead { at: world.now(), read: last.clone() });
        }
        self.last_read = Some(last);
        if is_older(met) {
            let waited_for = replicas - asked + 1;
            let why = phrase!(
                "{id} asked {asked} of {replicas} replicas and got {result}, although {waited_for} had confirmed {met}",
                result = result.label(),
                met = met.label()
            );
            return Err(Broken { invariant: "reads-meet-writes", why });
        }

        if world.config().session && is_older(known) {
            let why = phrase!(
                "{id} has read {result} after it had seen {known}",
                result = result.label(),
                known = known.label()
            );
            return Err(Broken { invariant: "sessions-hold", why });
        }
        Ok(())
    }
}
