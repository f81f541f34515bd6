//! What may be chosen, and what follows from the number of replicas.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::{NodeId, Span};

use super::variants::Flaw;

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// How many replicas there are. Less than a third of them may lie: one of 4, 5 or 6, and two of 7.
        nodes: u64 = Param::of("nodes", "Replicas", "", (4, 7), 4);
        /// How many clients ask, each for one thing at a time.
        clients: u8 = Param::of("clients", "Clients", "", (1, 2), 2);
        /// How long a client waits after an answer before it asks again.
        pause: Span = Param::of("pause_ms", "Next request after", "ms", (100, 60_000), 4_000).live();
        /// How long a replica waits for a request to be carried out before it wants another primary, and a client for
        /// its answer before it asks everybody. Doubles as long as a change of the primary does not help.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (100, 60_000), 2_000).live();
        /// How long a message takes.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (1, 1_000), 200);
        /// After how many requests the replicas compare their state, and forget the log before it.
        checkpoint: u64 = Param::of("checkpoint_every", "Checkpoint every", "requests", (1, 20), 5);
    }
}

impl Config {
    /// How many replicas may lie: *f* in the literature.
    pub fn liars(&self) -> usize {
        (self.nodes as usize - 1) / 3
    }

    /// How many equal votes decide: any two groups of this size have an honest replica in common. With 3f + 1 replicas
    /// it is 2f + 1.
    pub fn quorum(&self) -> usize {
        match self.has(Flaw::TooFewVotes) {
            true => self.liars() + 1,
            false => (self.nodes as usize + self.liars()) / 2 + 1,
        }
    }

    /// Who gives requests their numbers in this view.
    pub fn primary(&self, view: u64) -> NodeId {
        NodeId::server((view % self.nodes) as u8 + 1)
    }

    /// How far numbers may be above the last stable checkpoint: what lies between the two water marks.
    pub fn window(&self) -> u64 {
        2 * self.checkpoint
    }

    /// What is wrong with the times, if no answer can come in time.
    pub fn too_impatient(&self) -> Option<String> {
        let answer = Span(5 * self.latency.0);
        (self.timeout <= answer).then(|| {
            format!(
                "timeout_ms is {}: an answer takes {answer}, so every primary counts as failed",
                self.timeout
            )
        })
    }
}
