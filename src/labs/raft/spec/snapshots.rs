//! The snapshot invariant: a snapshot equals the state after the committed entries that it replaces (Raft §7).

use crate::protocol::kv::Store;
use crate::protocol::log::{Index, Payload};
use crate::protocol::node::Server;
use faultline_sim::{NodeId, phrase};

use super::{CheckResult, RaftSpec, SNAPSHOT_IS_PREFIX, apply_payload_once, violation};

impl RaftSpec {
    /// Checks a snapshot that a server has just taken or installed.
    pub(super) fn check_snapshot(&mut self, id: NodeId, server: &Server) -> CheckResult {
        let Some(snapshot) = server.disk.snapshot.clone() else { return Ok(()) };
        let index = snapshot.last_included.index;
        if self.committed_log.fingerprint(index) != Some(snapshot.fingerprint) {
            let why =
                phrase!("{id}'s snapshot up to entry {index} differs from the committed entries");
            return violation(SNAPSHOT_IS_PREFIX, why);
        }

        self.replay_committed_up_to(index);
        let (_, store, members) = &self.replay_cache;
        if Store::from_snapshot_items(&snapshot.items) == *store
            && snapshot.members == members.unwrap_or(server.initial_members)
        {
            return Ok(());
        }

        let why = phrase!("{id}'s snapshot up to entry {index} is not the state after that entry");
        violation(SNAPSHOT_IS_PREFIX, why)
    }

    /// Replays the committed entries up to `index`, applying each request once.
    fn replay_committed_up_to(&mut self, index: Index) {
        if self.replay_cache.0 > index {
            self.replay_cache = Default::default();
        }

        let (mut at, mut store, mut members) = std::mem::take(&mut self.replay_cache);
        while at < index {
            at = at.next();
            if let Some(entry) = self.committed_log.get(at) {
                if let Payload::Members(now) = entry.payload {
                    members = Some(now);
                }
                apply_payload_once(entry.payload, &mut store);
            }
        }

        self.replay_cache = (at, store, members);
    }
}
