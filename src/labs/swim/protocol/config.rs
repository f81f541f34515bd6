//! The lab's parameters, and the settings derived from them.

use faultline_kit::Param;
use faultline_kit::detection::network::Network;
use faultline_kit::detection::{next_beat_within, suspicion};
use faultline_kit::params;
use faultline_sim::{Phrase, Span, phrase, tr};

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// Number of members, named n1, n2 and so on.
        nodes: u64 = Param::of("members", "Members", "", (5, 50), 8);
        /// SWIM, or for comparison a heartbeat from every member to every other in each period.
        all_to_all: bool = Param::words("detector", "Detector", &["swim", "all-to-all"], 0);
        /// Order in which members are probed. "In turn" shuffles the members in each round, so none is left out for
        /// longer than two rounds. "Random" picks a new random target in each period.
        random: bool = Param::words("probing", "Probe order", &["in-turn", "random"], 0);
        /// The time between two probes that a node sends.
        period: Span = Param::of("period_ms", "Period", "ms", (20, 10_000), 200).live();
        /// How long a node waits for a direct answer before it asks other members to probe.
        timeout: Span = Param::of("timeout_ms", "Ping timeout", "ms", (5, 5_000), 40).live();
        /// How many other members are asked to probe.
        helpers: u64 = Param::of("helpers", "Helpers", "", (0, 5), 3).live();
        /// The shortest time that a suspect has to refute the suspicion.
        suspicion_mult: u64 =
            Param::of("suspicion_mult", "Minimum suspicion", "× log₁₀ n periods", (1, 20), 4).live();
        /// Factor by which a suspicion outlasts the minimum if no other member confirms it.
        most_mult: u64 =
            Param::of("most_mult", "Unconfirmed suspicion", "× minimum", (1, 10), 3).live();
        /// Only for all-to-all heartbeats: after how many missed heartbeats a node is declared failed.
        missed: u64 =
            Param::of("missed", "All-to-all: failed after", "missed heartbeats", (2, 20), 4).live();
        /// The loss and latency of every link.
        network: Network =
            Network::LOSS,
            Network::LATENCY_MIN,
            Param {
                default: 5,
                meaning: "The longest time that a message takes to arrive. An answer through a \
                          helper takes up to four times as long.",
                ..Network::LATENCY_MAX
            };
        /// The longest former period, if the period was shortened during the run. A member may still use the former
        /// period until its next message arrives.
        slowest: Span;
    }
}

/// The settings that determine a member's timers, apart from the ping timeout: the period, the minimum and maximum
/// suspicion timeout, and the heartbeat timeout.
pub type TimerSettings = [Span; 4];

impl Config {
    /// Returns the minimum and maximum duration of a suspicion.
    pub fn suspicion_range(&self) -> (Span, Span) {
        let least = suspicion::min_timeout(self.suspicion_mult, self.nodes, self.period);
        (least, Span(least.0 * self.most_mult))
    }

    /// Returns the number of confirmations that shorten a suspicion to its minimum (memberlist, `suspectNode`). The
    /// number is the suspicion multiplier minus two, because a period may pass before other members probe the suspect.
    /// If the cluster has too few members to provide that many confirmations, the number is zero.
    pub fn required_confirmations(&self) -> u32 {
        let wanted = self.suspicion_mult.saturating_sub(2);
        if self.nodes < wanted + 2 { 0 } else { wanted as u32 }
    }

    /// Returns how long a node must be silent before the all-to-all detector declares it failed: `missed` periods plus
    /// the maximum latency. A heartbeat that arrives at the last moment is still in time.
    pub fn heartbeat_timeout(&self) -> Span {
        Span(self.period.0 * self.missed) + self.network.latency.1 + Span::from_us(1)
    }

    /// Returns a warning if members would suspect healthy nodes, because an answer may take longer than a period.
    pub fn warning(&self) -> Option<Phrase> {
        let latency = self.network.latency.1;
        let period = self.period;
        let answer = latency + latency;
        (!self.all_to_all && period <= answer).then(|| {
            phrase!(
                "the period is {period}, but with a latency of up to {latency} an answer may take \
                 {answer}"
            )
        })
    }

    /// Returns the current [`TimerSettings`].
    pub fn timer_settings(&self) -> TimerSettings {
        let (least, most) = self.suspicion_range();
        [self.period, least, most, self.heartbeat_timeout()]
    }

    /// Returns the number of times each update is gossiped.
    pub fn retransmission_limit(&self) -> u64 {
        suspicion::retransmissions(4, self.nodes)
    }

    /// Returns the guaranteed detection time, or `None` with random probing, which has no bound. A failed node is
    /// probed within two rounds, and is then suspected for at most the maximum suspicion timeout. The bound is twice
    /// the sum of these times, to allow for outdated updates in flight. For the all-to-all detector, the bound is the
    /// heartbeat timeout with similar slack added.
    pub fn detection_bound(&self) -> Option<Span> {
        let most = self.suspicion_range().1;
        let rounds = Span(self.period.0 * 2 * (self.nodes + 1));
        match (self.all_to_all, self.random) {
            (true, _) => Some(Span((self.heartbeat_timeout() + self.period + self.slowest).0 * 3)),
            (false, true) => None,
            (false, false) => Some(Span((rounds.0 + most.0) * 2)),
        }
    }

    /// Changes a live parameter. If the change shortens the period, the old period is recorded in `slowest`.
    pub fn set_live_param(&mut self, name: &str, value: u64) -> Result<(), String> {
        let before = self.period;
        self.set(name, value)?;
        check_timeout(self.timeout, self.period)?;
        self.slowest = self.slowest.max(next_beat_within(before, self.period));
        Ok(())
    }
}

/// Checks that the ping timeout leaves time for indirect probes within the period.
pub fn check_timeout(timeout: Span, period: Span) -> Result<(), String> {
    let fits = timeout < period;
    fits.then_some(()).ok_or(
        tr!("the ping timeout must be shorter than the period, or there is no time to ask other members").into(),
    )
}
