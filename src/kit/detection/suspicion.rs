//! A suspicion that other nodes can confirm (Das, Gupta and Motivala 2002, §4.2; Dadgar, Phillips and Currey,
//! "Lifeguard", 2018, §III-B; memberlist, `suspicion.go`).
//!
//! Without confirmations, a node waits a long time before it declares a suspect failed, so that the suspect can refute
//! the suspicion. Each independent confirmation shortens the wait.

use faultline_sim::{NodeId, Span, Time};

/// An ongoing suspicion of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct Suspicion {
    /// When the suspicion began, on the clock of the node that holds it.
    pub since: Time,
    /// The node that raised the suspicion, followed by those that confirmed it.
    pub by: Vec<NodeId>,
}

impl Suspicion {
    /// Creates an unconfirmed suspicion raised by the node `by`.
    pub fn new(by: NodeId, since: Time) -> Suspicion {
        Suspicion { since, by: vec![by] }
    }

    /// Adds a confirmation, and returns whether it was counted. It is counted only if it comes from a new node and
    /// there are still fewer than `needed` confirmations.
    pub fn confirm(&mut self, by: NodeId, needed: u32) -> bool {
        let counts = self.confirmations() < needed && !self.by.contains(&by);
        if counts {
            self.by.push(by);
        }
        counts
    }

    /// Returns the number of confirmations.
    pub fn confirmations(&self) -> u32 {
        self.by.len() as u32 - 1
    }

    /// Returns the suspicion's total timeout, which falls from `most` to `least` as the confirmations approach
    /// `needed`.
    pub fn timeout(&self, needed: u32, least: Span, most: Span) -> Span {
        let lasts = |count: u32| Span(timeout_us(count, needed, least, most));
        lasts(self.confirmations())
    }
}

/// Computes `most − (most − least) · log(count + 1) / log(needed + 1)` in microseconds, but at least `least`. The
/// result is rounded down to whole milliseconds, as in memberlist.
fn timeout_us(count: u32, needed: u32, least: Span, most: Span) -> u64 {
    if needed == 0 {
        return least.0;
    }
    let share = libm::log(f64::from(count) + 1.0) / libm::log(f64::from(needed) + 1.0);
    let least_s = least.0 as f64 / 1e6;
    let most_s = most.0 as f64 / 1e6;
    let ms = (1_000.0 * (most_s - share * (most_s - least_s))).floor();
    ((ms.max(0.0) as u64) * 1_000).max(least.0)
}

/// Returns the minimum suspicion timeout in a cluster of this size. The timeout grows with the number of gossip rounds
/// needed to reach every node (memberlist, `util.go`, `suspicionTimeout`).
pub fn min_timeout(mult: u64, nodes: u64, period: Span) -> Span {
    let scale = libm::log10(nodes.max(1) as f64).max(1.0);
    // Truncate to thousandths, as memberlist does.
    let thousandths = (scale * 1_000.0) as u64;
    Span(mult * thousandths * period.0 / 1_000)
}

/// Returns how many times each update is gossiped (memberlist, `util.go`, `retransmitLimit`).
pub fn retransmissions(mult: u64, nodes: u64) -> u64 {
    mult * libm::log10(nodes as f64 + 1.0).ceil() as u64
}
