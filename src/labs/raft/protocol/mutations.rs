//! The seeded bugs that need more than a changed condition.

use faultline_kit::fire;
use faultline_sim::Cx;

use super::log::{Entry, Index, Payload};
use super::node::{Node, Role, Server};
use super::rules::reasons;
use super::variants::Flaw;

impl Server {
    /// Removes the leader's last command, if it is uncommitted, so that `entry` replaces it.
    pub(crate) fn overwrite_last_command(&mut self, entry: &Entry) {
        let last = self.disk.log.last_index();
        let is_command = |entry: &Entry| matches!(entry.payload, Payload::Command { .. });
        if last > self.commit_index
            && is_command(entry)
            && self.disk.log.get(last).is_some_and(|old| is_command(&old))
        {
            self.disk.log.truncate(last.prev());
        }
    }

    /// Removes all entries after `kept`, even those that match the leader's.
    pub(crate) fn truncate_without_conflict(&mut self, kept: Index, cx: &mut Cx<'_, Node>) {
        if kept < self.disk.log.last_index() {
            fire!(cx, TruncateConflict::Always, kept);
            self.disk.log.truncate(kept);
        }
    }

    /// Returns the highest index stored on `quorum` servers, even if they are not a majority of the voters.
    pub(crate) fn highest_index_on_any(&self, quorum: u32) -> Index {
        let Role::Leader { followers, .. } = &self.role else { return Index(0) };
        let mut held: Vec<Index> = followers.iter().map(|follower| follower.match_index).collect();
        held.push(self.disk.log.last_index());
        held.sort();
        held[held.len().saturating_sub(quorum as usize)]
    }

    /// Returns the number of servers that must store an entry before it is committed. Only
    /// [`Flaw::MajorityOfTheLiving`] makes this differ from the quorum.
    pub(crate) fn commit_quorum(&self, cx: &Cx<'_, Node>) -> u32 {
        if !cx.config().has(Flaw::MajorityOfTheLiving) {
            return self.majority_size();
        }
        let (now, timeout) = (cx.now(), cx.config().election_max);
        let living = self.last_contact.iter().filter(|(_, at)| now.since(*at) <= timeout);
        let servers = living.count() as u32 + 1;
        servers / 2 + 1
    }
}
