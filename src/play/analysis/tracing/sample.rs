//! Chooses the traces to keep from each second.

use super::TraceSpan;
use super::log::TraceKey;

/// Maximum number of traces per second and source.
const SAMPLE_SIZE: usize = 5;

/// A sample of the traces that ended in one second. For each source, it includes the first and the slowest of the
/// served traces, and the first and the slowest of the failed ones.
#[derive(Default)]
pub(super) struct Sample {
    roots: Vec<(TraceKey, TraceSpan)>,
}

impl Sample {
    /// Adds a trace whose root has ended. Returns the trace that has to make room, which may be the new one.
    pub fn offer(&mut self, key: TraceKey, root: TraceSpan) -> Option<TraceKey> {
        self.roots.push((key, root));
        let rivals = || self.roots.iter().filter(|(_, it)| it.node == root.node);
        if rivals().count() <= SAMPLE_SIZE {
            return None;
        }

        let is_notable = |(key, root): &(TraceKey, TraceSpan)| {
            let alike = || rivals().filter(|(_, it)| it.has_failed() == root.has_failed());
            let notable = [alike().next(), alike().max_by_key(|(_, it)| it.duration())];
            notable.into_iter().flatten().any(|(notable, _)| notable == key)
        };

        let index = self.roots.iter().rposition(|it| it.1.node == root.node && !is_notable(it))?;
        Some(self.roots.remove(index).0)
    }

    pub fn keys(&self) -> impl Iterator<Item = TraceKey> {
        self.roots.iter().map(|(key, _)| *key)
    }
}
