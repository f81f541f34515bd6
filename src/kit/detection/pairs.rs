//! Compares each monitor's opinion of each node with the truth, and checks the invariants that all detectors share.
//!
//! This module is for specs only: it reads the true state of the world, which no node can see.

use std::ops::Range;

use crate::Definition;
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Condition, NodeId, Phrase, Protocol, Service, Span, Time, World, msg, phrase,
};

use super::beat::Beat;

/// Invariant: every unreachable node is suspected within a time bound (completeness).
pub const SUSPECTS_THE_DEAD: Definition = Definition {
    name: "suspects-the-dead",
    means: "A node that is down, paused or cut off is suspected by every node that monitors it \
            within the stated time after its last message, and stays suspected.",
};

/// Invariant: a stale heartbeat never ends a suspicion.
pub const OLD_BEATS_REVIVE_NOBODY: Definition = Definition {
    name: "old-beats-revive-nobody",
    means: "A suspected node is trusted again only after a message that is newer than all of its \
            earlier ones.",
};

/// Invariant: each change of opinion is reported exactly once.
pub const ONE_EVENT_A_CHANGE: Definition = Definition {
    name: "one-event-a-change",
    means: "Every suspicion is reported once when it begins and withdrawn once when it ends.",
};

/// Invariant: a monitor never stops monitoring.
pub const KEEPS_JUDGING: Definition = Definition {
    name: "keeps-judging",
    means: "A monitor that is up keeps monitoring: no error stops it.",
};

/// A monitor's opinion of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Opinion {
    /// Whether the monitor considers the node failed.
    pub suspected: bool,
    /// The newest heartbeat that the monitor has accepted, or `None` if the monitor does not use sequence numbers.
    pub newest: Option<Beat>,
}

/// Tracks every pair of a monitor and a monitored node.
#[derive(Clone)]
pub struct Pairs {
    pairs: Vec<MonitoringPair>,
    tally: Tally,
    /// Numbers of suspicions that began and that ended in the last step.
    suspicion_changes: (u32, u32),
    /// The node that became suspected in the last step, if any.
    newly_suspected: Option<NodeId>,
    /// The current upper bound on a monitor's timeout, or `None` if there is no bound.
    timeout_bound: Option<Span>,
    /// Number of pairs per monitor. `pairs` is grouped by monitor, in id order.
    pairs_per_watcher: usize,
    watcher_letter: char,
    watched_letter: char,
    /// Whether any node is suspected or unreachable. If not, most checks can be skipped.
    has_suspected_or_unreachable_node: bool,
    /// Whether monitors probe indirectly when they get no answer. If so, a node counts as unreachable only if both a
    /// direct probe and a probe relayed by another node would fail.
    pub asks_others: bool,
}

#[derive(Clone, Debug)]
struct MonitoringPair {
    watcher: NodeId,
    watched: NodeId,
    suspected: bool,
    newest: Option<Beat>,
    /// The time since which the monitored node has been unreachable, because it is not up or its link to the monitor is
    /// cut. With indirect probes, the node is unreachable only if no relayed round trip is possible either.
    unreachable_since: Option<Time>,
    /// The start of the monitor's current wait. This is when the monitor last heard from the node, directly or through
    /// a relay. If it has heard nothing yet, this is when the monitor started.
    silent_since: Option<Time>,
    /// If a parameter change has replaced the timeout bound during the current wait, this is the longest of the earlier
    /// bounds. The monitor's running timer may still use that bound.
    previous_bound: Span,
}

/// Statistics on the correctness and speed of the suspicions so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Number of suspicions of a node that was reachable.
    pub false_alarms: u64,
    /// Number of suspicions of a node that was unreachable.
    pub detections: u64,
    /// The duration of the latest detection: the time from the node becoming unreachable until it was suspected.
    pub last: Span,
    /// The longest detection time.
    pub longest: Span,
    /// The sum of all detection times.
    pub total: Span,
}

impl Tally {
    /// Returns the mean detection time, or `None` before the first detection.
    pub fn mean(&self) -> Option<Span> {
        (self.detections > 0).then(|| Span(self.total.0 / self.detections))
    }
}

impl Pairs {
    /// Creates a pair for each monitor and each other node that it monitors. `watchers` and `watched` are the letters
    /// with which the monitors' ids and the monitored nodes' ids start.
    pub fn new<P: Protocol>(world: &World<P>, watchers: char, watched: char) -> Pairs {
        let roster = world.roster();
        let pair = |watcher: NodeId| {
            let others = roster.all(watched).iter().filter(move |of| **of != watcher);
            others.map(move |&of| MonitoringPair {
                watcher,
                watched: of,
                suspected: false,
                newest: None,
                unreachable_since: None,
                silent_since: None,
                previous_bound: Span::ZERO,
            })
        };

        let list: Vec<MonitoringPair> =
            roster.all(watchers).iter().copied().flat_map(pair).collect();
        let pairs_per_watcher = list.len() / roster.all(watchers).len().max(1);
        let suspicion_changes = (0, 0);
        Pairs {
            pairs: list,
            tally: Tally::default(),
            suspicion_changes,
            newly_suspected: None,
            timeout_bound: None,
            pairs_per_watcher,
            watcher_letter: watchers,
            watched_letter: watched,
            has_suspected_or_unreachable_node: false,
            asks_others: false,
        }
    }

    /// Returns the range of a monitor's entries in `pairs`. The range is empty for a node that is not a monitor.
    fn watcher_range(&self, watcher: NodeId) -> Range<usize> {
        if watcher.letter() != self.watcher_letter {
            return 0..0;
        }
        let first = (usize::from(watcher.number()) - 1) * self.pairs_per_watcher;
        first..first + self.pairs_per_watcher
    }

    /// Returns the statistics so far.
    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// Updates the pairs after a step and checks the invariants.
    ///
    /// `verdict` returns a monitor's opinion of a node, or `None` while it has none. `bound` is the upper bound on a
    /// monitor's timeout, or `None` if there is no bound.
    pub fn observe<P: Protocol>(
        &mut self,
        world: &World<P>,
        bound: Option<Span>,
        verdict: impl Fn(&P, NodeId) -> Option<Opinion>,
    ) -> Result<(), Broken> {
        let last = world.last();
        let now = world.now();
        self.set_timeout_bound(bound);
        match last.happening {
            StepKind::Disturbed | StepKind::Start | StepKind::Asked => {
                self.update_reachability(world, last.node);
            }
            StepKind::Deliver { from, .. } => self.record_message(last.node, from, now),
            StepKind::Timer | StepKind::Undelivered | StepKind::Held => {}
        }

        let mut broken = Ok(());
        self.suspicion_changes = (0, 0);
        self.newly_suspected = None;

        let Some(id) = last.node else {
            self.update_suspected_or_unreachable_flag();
            return self.check_completeness(world);
        };

        if let Some(node) = world.node(id) {
            let prompt = world.is_prompt(id);
            let own = self.watcher_range(id);
            let asks_others = self.asks_others;

            for pair in &mut self.pairs[own] {
                let Some(verdict) = verdict(node, pair.watched) else {
                    pair.silent_since = None;
                    continue;
                };

                if !prompt {
                    // A slow monitor may handle its timeout late, so restart the wait.
                    pair.silent_since = pair.silent_since.map(|_| now);
                }

                let before = pair.suspected;
                let of = pair.watched;
                let begins = !before && verdict.suspected;

                // It is correct to suspect a node that is unreachable or hanging.
                let right = begins
                    && (pair.unreachable_since.is_some()
                        || if asks_others {
                            !world.is_prompt(of)
                        } else {
                            world.is_silent(of, id)
                        });

                broken = broken.and(pair.update(verdict, now, right, &mut self.tally));
                if !before && pair.suspected {
                    self.suspicion_changes.0 += 1;
                    self.newly_suspected = Some(pair.watched);
                }
                self.suspicion_changes.1 += u32::from(before && !pair.suspected);
            }
        }

        let touched =
            matches!(last.happening, StepKind::Disturbed | StepKind::Start | StepKind::Asked);
        if touched || self.suspicion_changes != (0, 0) {
            self.update_suspected_or_unreachable_flag();
        }
        broken.and_then(|()| self.check_completeness(world))
    }

    fn update_suspected_or_unreachable_flag(&mut self) {
        self.has_suspected_or_unreachable_node =
            self.pairs.iter().any(|pair| pair.suspected || pair.unreachable_since.is_some());
    }

    /// Returns how many of the monitored nodes are serving their users. A node serves its users unless it is down,
    /// paused, or suspected by a majority of the monitors, which then send it no traffic.
    pub fn service<P: Protocol>(&self, world: &World<P>) -> Service {
        let watched = world.roster().all(self.watched_letter);
        let up = |id: NodeId| world.condition(id) == Some(Condition::Up);
        let mut suspecting = [0_usize; 256];
        if self.has_suspected_or_unreachable_node {
            for pair in self.pairs.iter().filter(|pair| pair.suspected && up(pair.watcher)) {
                suspecting[usize::from(pair.watched.number())] += 1;
            }
        }

        let watchers = world.roster().all(self.watcher_letter).iter().filter(|id| up(**id)).count();
        let serves =
            |id: &&NodeId| up(**id) && suspecting[usize::from(id.number())] * 2 <= watchers;
        let total = watched.len() as u32;
        let failing = total - watched.iter().filter(serves).count() as u32;
        Service {
            users: msg!("users of the nodes"),
            failing,
            total,
            failed: failing > 0,
            unmet_need: Some(msg!("users have lost a node, which is stopped or suspected")),
        }
    }

    /// Sets the timeout bound. Waits that are already in progress may still use the previous bound.
    fn set_timeout_bound(&mut self, bound: Option<Span>) {
        if bound == self.timeout_bound {
            return;
        }
        if let Some(before) = std::mem::replace(&mut self.timeout_bound, bound) {
            self.pairs
                .iter_mut()
                .for_each(|pair| pair.previous_bound = pair.previous_bound.max(before));
        }
    }

    /// Returns the node that became suspected in the last step, if any.
    pub fn just_suspected(&self) -> Option<NodeId> {
        self.newly_suspected
    }

    /// Checks that the last step reported as many new and withdrawn suspicions as actually began and ended.
    pub fn check_events(&self, reported: usize, withdrawn: usize) -> Result<(), Broken> {
        let began = self.suspicion_changes.0 as usize;
        let ended = self.suspicion_changes.1 as usize;
        // One message can both begin and end a suspicion. The step then reports two events, although the opinion is the
        // same as before.
        if reported >= began && reported - began == withdrawn.saturating_sub(ended) {
            return Ok(());
        }

        let why = phrase!([reported]
            "{reported} suspicions reported although {began} began, {withdrawn} withdrawn \
             although {ended} ended",
            "{reported} suspicions reported although {began} began, {withdrawn} withdrawn \
             although {ended} ended"
        );
        Err(Broken { invariant: ONE_EVENT_A_CHANGE.name, why })
    }

    /// Updates which nodes are unreachable, after an input or the start of a node.
    fn update_reachability<P: Protocol>(&mut self, world: &World<P>, touched: Option<NodeId>) {
        let now = world.now();
        for pair in &mut self.pairs {
            let heard = if self.asks_others {
                can_probe(world, pair.watcher, pair.watched)
            } else {
                !world.is_cut(pair.watched, pair.watcher)
            };

            let lost = world.condition(pair.watched) != Some(Condition::Up) || !heard;
            pair.unreachable_since = match (lost, pair.unreachable_since) {
                (true, since) => since.or(Some(now)),
                (false, _) => None,
            };

            if touched == Some(pair.watcher) {
                pair.silent_since = pair.silent_since.map(|_| now);
                if world.last().happening == StepKind::Start {
                    pair.suspected = false;
                    pair.newest = None;
                    pair.silent_since = Some(now);
                } else if world.node(pair.watcher).is_none() {
                    pair.suspected = false;
                    pair.newest = None;
                    pair.silent_since = None;
                }
            }
        }
    }

    fn record_message(&mut self, to: Option<NodeId>, from: NodeId, now: Time) {
        let own = to.map_or(0..0, |to| self.watcher_range(to));
        if let Some(pair) = self.pairs[own].iter_mut().find(|pair| pair.watched == from) {
            pair.silent_since = Some(now);
            pair.previous_bound = Span::ZERO;
        }
    }

    /// Checks completeness: a node must be suspected once it has been unreachable and silent for longer than the
    /// timeout bound.
    fn check_completeness<P: Protocol>(&self, world: &World<P>) -> Result<(), Broken> {
        let Some(bound) = self.timeout_bound else { return Ok(()) };
        let now = world.now();
        let missed = |pair: &&MonitoringPair| {
            let over = |since: Time| now.since(since) > bound.max(pair.previous_bound);
            let silent = pair.silent_since.is_some_and(over);
            !pair.suspected
                && silent
                && pair.unreachable_since.is_some_and(over)
                && world.condition(pair.watcher) == Some(Condition::Up)
        };

        // After a monitor's step, check only that monitor's pairs. After any other step, check all pairs.
        let own = world.last().node.map_or(0..0, |id| self.watcher_range(id));
        let checked = if own.is_empty() { &self.pairs[..] } else { &self.pairs[own] };
        match checked.iter().find(missed) {
            None => Ok(()),
            Some(MonitoringPair { watcher, watched: of, .. }) => {
                let why = phrase!(
                    "{of} has been silent for more than {bound}, but {watcher} still trusts it"
                );
                Err(Broken { invariant: SUSPECTS_THE_DEAD.name, why })
            }
        }
    }

    /// Returns whether every monitor that is up has the correct opinion of every node that it monitors.
    pub fn all_opinions_correct<P: Protocol>(&self, world: &World<P>) -> bool {
        self.count_wrong_opinions(world).0 == 0
    }

    /// Returns the number of wrong opinions and the total number of opinions, among the monitors that are up.
    pub(crate) fn count_wrong_opinions<P: Protocol>(&self, world: &World<P>) -> (u32, u32) {
        let up = |pair: &&MonitoringPair| world.condition(pair.watcher) == Some(Condition::Up);
        let all = self.pairs.iter().filter(up);
        let wrong = all.clone().filter(|pair| pair.is_wrong(world)).count();
        (wrong as u32, all.count() as u32)
    }

    /// Returns one wrong opinion, if there is any: the monitor, the monitored node, and whether it is suspected.
    pub fn first_wrong_opinion<P: Protocol>(
        &self,
        world: &World<P>,
    ) -> Option<(NodeId, NodeId, bool)> {
        if !self.has_suspected_or_unreachable_node {
            return None;
        }
        // Few opinions are wrong, so that test comes first.
        let mut wrong = self.pairs.iter().filter(|pair| pair.is_wrong(world));
        let pair = wrong.find(|pair| world.condition(pair.watcher) == Some(Condition::Up))?;
        Some((pair.watcher, pair.watched, pair.suspected))
    }

    /// Describes one wrong opinion, if there is any.
    pub fn current_error<P: Protocol>(&self, world: &World<P>) -> Option<Phrase> {
        let (watcher, of, is_suspected) = self.first_wrong_opinion(world)?;
        Some(if !is_suspected {
            phrase!("{watcher} still trusts {of}, which it cannot hear")
        } else if !world.reaches(watcher, of) {
            phrase!("{watcher} suspects {of}, which is up")
        } else {
            phrase!("{watcher} suspects {of}, which is up and reachable")
        })
    }

    /// Returns the first node that any monitor suspects.
    pub fn suspected(&self) -> Option<NodeId> {
        self.pairs.iter().find(|pair| pair.suspected).map(|pair| pair.watched)
    }

    /// Returns a monitor's beliefs about the nodes that it monitors, each compared with the truth.
    pub fn beliefs<P: Protocol>(
        &self,
        world: &World<P>,
        watcher: NodeId,
        note: impl Fn(&P, NodeId) -> String,
    ) -> Vec<Belief> {
        let Some(node) = world.node(watcher) else { return Vec::new() };
        let own = self.pairs[self.watcher_range(watcher)].iter();
        own.map(|pair| Belief {
            about: name(pair.watched),
            believes: if pair.suspected { "failed" } else { "up" }.into(),
            truth: match pair.unreachable_since {
                // With indirect probes, the state of the direct link does not matter.
                None if self.asks_others => "up".into(),
                None | Some(_) => truth(world, pair.watched, watcher).into(),
            },
            right: !pair.is_wrong(world),
            note: note(node, pair.watched),
        })
        .collect()
    }
}

impl MonitoringPair {
    /// Returns whether the opinion is wrong. Either opinion is acceptable for a hanging node, which has not answered
    /// yet.
    fn is_wrong<P: Protocol>(&self, world: &World<P>) -> bool {
        if self.suspected {
            self.unreachable_since.is_none() && world.is_prompt(self.watched)
        } else {
            self.unreachable_since.is_some()
        }
    }

    /// Records the monitor's opinion after its step. `is_correct_suspicion` is true if a suspicion that begins now is
    /// correct.
    fn update(
        &mut self,
        verdict: Opinion,
        now: Time,
        is_correct_suspicion: bool,
        tally: &mut Tally,
    ) -> Result<(), Broken> {
        let Opinion { suspected, newest } = verdict;
        let before = std::mem::replace(&mut self.suspected, suspected);
        let newer = newest > self.newest;
        let revived = before && !suspected;
        let stale = revived && newest.is_some() && !newer;

        if newer {
            self.newest = newest;
            self.silent_since = self.silent_since.map(|_| now);
        }

        match (before, suspected, is_correct_suspicion) {
            (false, true, true) => {
                let took = now.since(self.unreachable_since.or(self.silent_since).unwrap_or(now));
                tally.detections += 1;
                tally.last = took;
                tally.longest = tally.longest.max(took);
                tally.total += took;
            }
            (false, true, false) => tally.false_alarms += 1,
            (true, _, _) | (false, false, _) => {}
        }

        if stale {
            let MonitoringPair { watcher, watched: of, .. } = *self;
            let why = phrase!("{watcher} trusts {of} again without a newer message");
            return Err(Broken { invariant: OLD_BEATS_REVIVE_NOBODY.name, why });
        }
        Ok(())
    }
}

/// Returns whether a probe can reach a node and return, either directly or through one other node that is up.
fn can_probe<P: Protocol>(world: &World<P>, watcher: NodeId, target: NodeId) -> bool {
    let linked =
        |one: NodeId, other: NodeId| !world.is_cut(one, other) && !world.is_cut(other, one);
    let helps = |helper: &NodeId| {
        let up = world.condition(*helper) == Some(Condition::Up);
        up && linked(watcher, *helper) && linked(*helper, target)
    };
    linked(watcher, target) || world.roster().all(target.letter()).iter().any(helps)
}

/// Describes a node's true state, including whether it can communicate with the monitor.
pub fn truth<P: Protocol>(world: &World<P>, node: NodeId, watcher: NodeId) -> &'static str {
    match world.condition(node) {
        Some(Condition::Down) | None => "down",
        Some(Condition::Paused) => "paused",
        Some(Condition::Up) => match (world.is_cut(node, watcher), world.is_cut(watcher, node)) {
            (true, true) => "up, cut off",
            (true, false) => "up, cannot be heard",
            (false, true) => "up, hears nothing",
            (false, false) if !world.is_prompt(node) => "up, slow",
            (false, false) => "up",
        },
    }
}

/// Returns a node's name as a static string, for a [`Belief`]. All nodes beyond `n50` share one name.
pub fn name(node: NodeId) -> &'static str {
    const NAMES: [&str; 50] = [
        "n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9", "n10", "n11", "n12", "n13", "n14",
        "n15", "n16", "n17", "n18", "n19", "n20", "n21", "n22", "n23", "n24", "n25", "n26", "n27",
        "n28", "n29", "n30", "n31", "n32", "n33", "n34", "n35", "n36", "n37", "n38", "n39", "n40",
        "n41", "n42", "n43", "n44", "n45", "n46", "n47", "n48", "n49", "n50",
    ];
    NAMES.get(usize::from(node.number()) - 1).copied().unwrap_or("another node")
}
