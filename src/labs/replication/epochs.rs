//! What primaries have confirmed, epoch by epoch, and what a failover loses of it. Known to the spec alone.

use faultline_sim::{Broken, NodeId};

use super::log::{Log, Version};
use super::replica::Replica;

#[derive(Clone)]
pub struct Epochs {
    all: Vec<Epoch>,
    /// The newest epoch in which somebody leads.
    newest: u64,
    /// What its primary has.
    log: Log,
    /// At place k, up to which write of that log more than k replicas had confirmed when it was confirmed.
    held: Vec<u64>,
}

#[derive(Clone)]
struct Epoch {
    number: u64,
    /// How many replicas had said what they have when its primary was chosen.
    heard: usize,
    primary: Option<NodeId>,
    /// Up to which write its primary has confirmed.
    confirmed: u64,
}

impl Epochs {
    pub fn new(replicas: usize) -> Epochs {
        let first = Epoch { number: 1, heard: replicas, primary: None, confirmed: 0 };
        Epochs { all: vec![first], newest: 0, log: Log::default(), held: vec![0; replicas] }
    }

    fn epoch(&mut self, number: u64) -> &mut Epoch {
        let place = self.all.iter().rposition(|epoch| epoch.number == number);
        &mut self.all[place.expect("nobody leads in an epoch that was not begun")]
    }

    /// The manager has chosen a primary after so many answers.
    pub fn chosen(&mut self, number: u64, heard: usize) {
        if self.all.iter().all(|epoch| epoch.number != number) {
            self.all.push(Epoch { number, heard, primary: None, confirmed: 0 });
        }
    }

    /// Whether that replica is the primary of the newest epoch.
    pub fn leads(&self, id: NodeId) -> bool {
        self.all.iter().any(|epoch| epoch.number == self.newest && epoch.primary == Some(id))
    }

    /// Whether the primary has been replaced by another one.
    pub fn has_another_primary(&self) -> bool {
        let mut primaries = self.all.iter().rev().filter_map(|epoch| epoch.primary);
        let newest = primaries.next();
        primaries.next().is_some_and(|before| Some(before) != newest)
    }

    /// Whether the primary of the newest epoch does not have that write.
    pub fn is_lost(&self, version: Version) -> bool {
        !self.log.has(version)
    }

    /// How many confirmed writes would be lost if this log were that of the next primary.
    pub fn would_lose(&self, log: &Log) -> u64 {
        self.held[0].saturating_sub(self.log.in_common(log))
    }

    /// A replica begins to lead. Returns how many confirmed writes are lost with that.
    pub fn taken_over(&mut self, id: NodeId, replica: &Replica) -> Result<u64, Broken> {
        let number = replica.kept.epoch;
        let epoch = self.epoch(number);
        let (heard, before) = (epoch.heard, epoch.primary.replace(id));
        if let Some(other) = before.filter(|other| *other != id) {
            let why = format!("{other} leads epoch {number}, and so does {id}");
            return Err(Broken { invariant: "one-writer-an-epoch", why });
        }
        if number <= self.newest {
            return Ok(0);
        }
        let log = &replica.kept.log;
        let (lost, common) = (self.would_lose(log), self.log.in_common(log));
        let replicas = self.held.len();
        let surely_heard = self.held[replicas - heard];
        self.held.iter_mut().for_each(|held| *held = common.min(*held));
        (self.newest, self.log) = (number, log.clone());
        if surely_heard <= common {
            return Ok(lost);
        }
        let why = format!(
            "{} replicas had write {surely_heard}, {heard} of {replicas} were asked, and {id} has no more than {common}",
            replicas - heard + 1
        );
        Err(Broken { invariant: "confirmed-survives", why })
    }

    /// The primary of the newest epoch may have more now.
    pub fn follow(&mut self, id: NodeId, replica: &Replica) {
        if replica.leads.is_some() && replica.kept.epoch == self.newest && self.leads(id) {
            self.log = replica.kept.log.clone();
        }
    }

    /// A replica says that it has what its primary has sent.
    pub fn check_prefix(&self, id: NodeId, replica: &Replica) -> Result<u64, Broken> {
        let log = &replica.kept.log;
        if replica.kept.epoch != self.newest || log.is_prefix_of(&self.log) {
            return Ok(0);
        }
        let (has, common) = (log.number(), log.in_common(&self.log));
        let why = format!("{id} has {has} writes, and its primary has only {common} of them");
        Err(Broken { invariant: "prefix-of-primary", why })
    }

    /// A primary has confirmed a write, which so many replicas have. Returns how many are lost at once, since a newer
    /// primary does not have them.
    pub fn confirmed(&mut self, version: Version, replicas: usize) -> Result<u64, Broken> {
        let survives = self.log.end_of(version.epoch);
        let epoch = self.epoch(version.epoch);
        let new = version.number.saturating_sub(epoch.confirmed.max(survives));
        epoch.confirmed = epoch.confirmed.max(version.number);
        if version.epoch == self.newest || !self.is_lost(version) {
            let held = self.held[..replicas].iter_mut();
            held.for_each(|held| *held = version.number.max(*held));
            return Ok(0);
        }
        let (newest, all) = (self.newest, self.held.len());
        // What one epoch began without, those after it do not have either.
        let later = self.all.iter().filter(|it| it.number > version.epoch && it.primary.is_some());
        let heard = later.map(|epoch| epoch.heard).min().unwrap_or(all);
        if replicas + heard <= all {
            return Ok(new);
        }
        let why = format!(
            "{replicas} replicas have confirmed write {version}, and epoch {newest} has begun without it"
        );
        Err(Broken { invariant: "confirmed-survives", why })
    }
}
