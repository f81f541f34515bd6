//! Tracks the writes that each epoch's primary has confirmed, and the writes that were lost in failovers. Only the
//! invariant checks use this history; the nodes cannot see it.

use faultline_sim::{Broken, NodeId, phrase};

use crate::protocol::log::{Log, Version};
use crate::protocol::replica::Replica;

#[derive(Clone)]
pub struct EpochHistory {
    epochs: Vec<Epoch>,
    /// The newest epoch in which a primary has taken over.
    newest_epoch: u64,
    /// The log of the newest epoch's primary.
    primary_log: Log,
    /// Element k is the highest write number in the primary's log among the writes that more than k replicas had stored
    /// at the time of confirmation.
    last_confirmed_by_replica_count: Vec<u64>,
}

#[derive(Clone)]
struct Epoch {
    number: u64,
    /// Number of replicas that had reported their state when the primary was chosen.
    state_report_count: usize,
    primary: Option<NodeId>,
    /// Number of the last write that the primary has confirmed.
    last_confirmed: u64,
}

impl EpochHistory {
    pub fn new(replicas: usize) -> EpochHistory {
        let first =
            Epoch { number: 1, state_report_count: replicas, primary: None, last_confirmed: 0 };
        EpochHistory {
            epochs: vec![first],
            newest_epoch: 0,
            primary_log: Log::default(),
            last_confirmed_by_replica_count: vec![0; replicas],
        }
    }

    fn epoch_mut(&mut self, number: u64) -> &mut Epoch {
        let index = self.epochs.iter().rposition(|epoch| epoch.number == number);
        &mut self.epochs[index.expect("an epoch is recorded before its primary takes over")]
    }

    /// Records that the manager has chosen a primary for epoch `number`, after answers from `reports` replicas.
    pub fn record_primary_chosen(&mut self, number: u64, reports: usize) {
        if self.epochs.iter().all(|epoch| epoch.number != number) {
            self.epochs.push(Epoch {
                number,
                state_report_count: reports,
                primary: None,
                last_confirmed: 0,
            });
        }
    }

    /// Returns whether `id` is the primary of the newest epoch.
    pub fn is_current_primary(&self, id: NodeId) -> bool {
        self.epochs
            .iter()
            .any(|epoch| epoch.number == self.newest_epoch && epoch.primary == Some(id))
    }

    /// Returns whether the latest failover moved the primary role to a different replica.
    pub fn has_primary_changed(&self) -> bool {
        let mut primaries = self.epochs.iter().rev().filter_map(|epoch| epoch.primary);
        let newest = primaries.next();
        primaries.next().is_some_and(|before| Some(before) != newest)
    }

    /// Returns whether the primary of the newest epoch lacks `version`.
    pub fn is_missing_from_primary(&self, version: Version) -> bool {
        !self.primary_log.contains(version)
    }

    /// Returns the number of confirmed writes that would be lost if the next primary had `log` as its log.
    pub fn writes_lost_if_promoted(&self, log: &Log) -> u64 {
        self.last_confirmed_by_replica_count[0]
            .saturating_sub(self.primary_log.common_prefix_len(log))
    }

    /// Returns the number of confirmed writes in the newest primary's log.
    pub fn confirmed_count(&self) -> u64 {
        self.last_confirmed_by_replica_count[0]
    }

    /// Returns how many writes `log` shares with the newest primary, and how many of its later writes were confirmed.
    pub fn shared_and_lost_writes(&self, log: &Log) -> (u64, u64) {
        let shared = self.primary_log.common_prefix_len(log);
        let confirmed = |it: &Epoch| it.last_confirmed.min(log.last_write_of_epoch(it.number));
        (shared, self.epochs.iter().map(confirmed).max().unwrap_or(0).saturating_sub(shared))
    }

    /// Records that a replica has become primary. Returns the number of confirmed writes that the takeover loses.
    pub fn record_takeover(&mut self, id: NodeId, replica: &Replica) -> Result<u64, Broken> {
        let number = replica.durable.epoch;
        let epoch = self.epoch_mut(number);
        let reports = epoch.state_report_count;
        let before = epoch.primary.replace(id);
        if let Some(other) = before.filter(|other| *other != id) {
            let why = phrase!("{other} leads epoch {number}, and so does {id}");
            return Err(Broken { invariant: "one-writer-an-epoch", why });
        }
        if number <= self.newest_epoch {
            return Ok(0);
        }

        let log = &replica.durable.log;
        let lost = self.writes_lost_if_promoted(log);
        let common = self.primary_log.common_prefix_len(log);
        let replicas = self.last_confirmed_by_replica_count.len();
        let must_survive = self.last_confirmed_by_replica_count[replicas - reports];
        self.last_confirmed_by_replica_count.iter_mut().for_each(|held| *held = common.min(*held));
        self.newest_epoch = number;
        self.primary_log = log.clone();

        if must_survive <= common {
            return Ok(lost);
        }

        let why = phrase!(
            [replicas - reports + 1]
            "{holders} replicas had write {must_survive}, {reports} of {replicas} were asked, but {id} \
             has only {common}",
            "{holders} replicas had write {must_survive}, {reports} of {replicas} were asked, but {id} \
             has only {common}",
            holders = replicas - reports + 1
        );

        Err(Broken { invariant: "confirmed-survives", why })
    }

    /// Updates the tracked log if `replica` is the primary of the newest epoch.
    pub fn sync_primary_log(&mut self, id: NodeId, replica: &Replica) {
        if replica.primary_state.is_some()
            && replica.durable.epoch == self.newest_epoch
            && self.is_current_primary(id)
        {
            self.primary_log = replica.durable.log.clone();
        }
    }

    /// Checks that the log that a replica has acknowledged is a prefix of its primary's log.
    pub fn check_log_is_prefix_of_primary(
        &self,
        id: NodeId,
        replica: &Replica,
    ) -> Result<u64, Broken> {
        let log = &replica.durable.log;
        if replica.durable.epoch != self.newest_epoch || log.is_prefix_of(&self.primary_log) {
            return Ok(0);
        }

        let has = log.write_count();
        let common = log.common_prefix_len(&self.primary_log);
        let why = phrase!(
            [has]
            "{id} has {has} writes, and its primary has only {common} of them",
            "{id} has {has} writes, and its primary has only {common} of them"
        );
        Err(Broken { invariant: "prefix-of-primary", why })
    }

    /// Records that a primary has confirmed `version`. `replicas` is the number of replicas that have stored that
    /// version. Returns the number of writes that are lost immediately because a newer primary lacks them.
    pub fn record_confirmation(
        &mut self,
        version: Version,
        replicas: usize,
    ) -> Result<u64, Broken> {
        let survives = self.primary_log.last_write_of_epoch(version.epoch);
        let epoch = self.epoch_mut(version.epoch);
        let new = version.number.saturating_sub(epoch.last_confirmed.max(survives));
        epoch.last_confirmed = epoch.last_confirmed.max(version.number);
        if version.epoch == self.newest_epoch || !self.is_missing_from_primary(version) {
            let held = self.last_confirmed_by_replica_count[..replicas].iter_mut();
            held.for_each(|held| *held = version.number.max(*held));
            return Ok(0);
        }

        let newest = self.newest_epoch;
        let all = self.last_confirmed_by_replica_count.len();

        // A write that is missing at the start of one epoch is also missing from all later ones.
        let later =
            self.epochs.iter().filter(|it| it.number > version.epoch && it.primary.is_some());
        let reports = later.map(|epoch| epoch.state_report_count).min().unwrap_or(all);
        if replicas + reports <= all {
            return Ok(new);
        }

        let why = phrase!(
            [replicas]
            "{replicas} replicas have confirmed write {version}, and epoch {newest} has begun without it",
            "{replicas} replicas have confirmed write {version}, and epoch {newest} has begun without it",
            version = version.label()
        );
        Err(Broken { invariant: "confirmed-survives", why })
    }
}
