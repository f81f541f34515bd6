//! Parameters of the lab, and the quorum sizes derived from them.

use faultline_kit::{Param, params, seeded_bug};
use faultline_sim::{NodeId, Phrase, Span, phrase};

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// The number of replicas. Fewer than a third may lie: one out of 4, 5 or 6, and two out of 7.
        nodes: u64 = Param::of("nodes", "Replicas", "", (4, 7), 4);
        /// The number of clients. Each has one request in progress at a time.
        clients: u8 = Param::of("clients", "Clients", "", (1, 2), 2).group(Param::USERS);
        /// How long a client waits after a reply before it sends its next request.
        pause: Span = Param::of("pause_ms", "Next request after", "ms", (100, 60_000), 4_000).live();
        /// How long a replica waits for a request to be executed before it asks for a new primary, and how long a
        /// client waits before it resends its request to all replicas. A replica's timeout doubles with each change of
        /// primary that does not help.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (100, 60_000), 2_000).live();
        /// The delay of each message.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (1, 1_000), 200).group(Param::LINKS);
        /// The number of requests after which the replicas compare their state and discard the older log entries.
        checkpoint: u64 = Param::of("checkpoint_every", "Checkpoint every", "requests", (1, 20), 5);
    }
}

impl Config {
    /// Returns the number of liars that are tolerated: *f* in the literature.
    pub fn max_faulty(&self) -> usize {
        (self.nodes as usize - 1) / 3
    }

    /// Returns the number of matching votes needed for a decision: 2f + 1 with 3f + 1 replicas. Any two groups of this
    /// size share an honest replica.
    pub fn quorum(&self) -> usize {
        seeded_bug!(self, Flaw::TooFewVotes, return self.max_faulty() + 1);
        (self.nodes as usize + self.max_faulty()) / 2 + 1
    }

    /// Returns the primary of `view`, which assigns the sequence numbers.
    pub fn primary(&self, view: u64) -> NodeId {
        NodeId::server((view % self.nodes) as u8 + 1)
    }

    /// Returns the distance between the low and the high water mark: how far a sequence number may exceed the last
    /// stable checkpoint.
    pub fn water_mark_window(&self) -> u64 {
        2 * self.checkpoint
    }

    /// Returns a warning if the timeout is too short for any reply to arrive.
    pub fn timing_warning(&self) -> Option<Phrase> {
        let answer = Span(5 * self.latency.0);
        (self.timeout <= answer).then(|| {
            phrase!(
                "the timeout is {timeout}, but an answer takes {answer}, so every primary counts as failed",
                timeout = self.timeout
            )
        })
    }
}
