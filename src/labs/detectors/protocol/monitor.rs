//! The monitor, which feeds the same heartbeats and probe results to all detectors.

use faultline_kit::detection::beat::{Beat, BeatStatus};
use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::config::Config;
use super::ensemble::{DetectorEnsemble, DetectorKind, InstanceSet};
use super::message::{Command, Msg, Timer};
use super::mutations;
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

/// The monitor's state, shared by all detectors.
#[derive(Clone, Debug)]
pub struct Monitor {
    pub monitored: Vec<MonitoredNode>,
    last_tick_at: Time,
    probe_period: u64,
    period_started_at: Time,
    /// Suspicions that started in this step, for the spec: the node, and the detector instances that suspect it.
    pub new_suspicions: Vec<(NodeId, InstanceSet)>,
    /// The node that a sentence about this step would name, for the picture.
    pub reported_node: Option<NodeId>,
    /// Index of the selected detector's setting, as last read from the configuration.
    setting_index: usize,
    /// Whether the setting changed in this step.
    pub setting_changed: bool,
    /// Whether monitoring has stopped. Only the `watches-once` mutation sets this flag, and it does so when a suspected
    /// node is trusted again.
    stopped_watching: bool,
}

/// The monitor's view of one node.
#[derive(Clone, Debug)]
pub struct MonitoredNode {
    pub node: NodeId,
    pub newest_heartbeat: Option<Beat>,
    pub ensemble: DetectorEnsemble,
    /// The newest period whose probe was answered.
    pub last_answered_period: Option<u64>,
    /// Whether the probe of this period was answered.
    probe_answered: bool,
}

/// A detector that is the first or the last of the compared ones to suspect a node.
#[derive(Clone, Copy)]
enum Rank {
    First(DetectorKind),
    Last(DetectorKind),
}

impl MonitoredNode {
    /// Returns whether the `new` suspicions include the first or the last one at the selected setting.
    fn rank_of(&self, new: InstanceSet, config: &Config) -> Option<Rank> {
        let kinds = |set: InstanceSet| {
            config.compared_detectors().filter(move |it| set.contains(*it, config.setting_index()))
        };
        let detector = kinds(new).min_by_key(|it| *it != config.kind)?;

        let suspecting = kinds(self.ensemble.suspecting_instances()).count();
        let compared = config.compared_detectors().count();
        if compared == 1 {
            None
        } else if suspecting == kinds(new).count() {
            Some(Rank::First(detector))
        } else if suspecting == compared {
            Some(Rank::Last(detector))
        } else {
            None
        }
    }
}

impl NodeRole<Node> for Monitor {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Heartbeat(beat) => self.on_heartbeat(from, beat, cx),
            Msg::Ack { of: target, period } => self.on_ack(target, period, cx),

            _ => panic!("this node never receives this message"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Silent(node) => self.on_heartbeat_deadline(node, cx),
            Timer::Tick => self.tick(cx),
            Timer::Period => self.start_next_period(cx),
            Timer::Indirect => self.request_indirect_pings(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness);
    }
}

impl Monitor {
    pub fn start(cx: &mut Cx<'_, Node>) -> Monitor {
        let now = cx.now();
        let watched = |&node: &NodeId| MonitoredNode {
            node,
            newest_heartbeat: None,
            ensemble: DetectorEnsemble::new(now),
            last_answered_period: None,
            // No probe has been sent yet, so no answer is missing.
            probe_answered: true,
        };
        let watched: Vec<MonitoredNode> = cx.all('n').iter().map(watched).collect();
        fire!(cx, BeginListening);
        let due = exactly(cx.config().first_heartbeat_timeout());
        for it in &watched {
            cx.set_timer(Timer::Silent(it.node), due.clone());
        }
        let every = exactly(cx.config().interval);
        cx.set_timer(Timer::Tick, every.clone());
        cx.set_timer(Timer::Period, every);

        Monitor {
            monitored: watched,
            last_tick_at: now,
            // The clock keeps the number increasing across a crash of the monitor.
            probe_period: now.0,
            period_started_at: now,
            new_suspicions: Vec::new(),
            reported_node: None,
            setting_index: cx.config().setting_index(),
            setting_changed: false,
            stopped_watching: false,
        }
    }

    pub fn monitored_node(&self, node: NodeId) -> Option<&MonitoredNode> {
        self.monitored.iter().find(|watched| watched.node == node)
    }

    /// Returns whether the selected detector suspects the node.
    pub fn suspects(&self, watched: &MonitoredNode, config: &Config) -> bool {
        watched.ensemble.suspecting_instances().contains(config.kind, self.setting_index)
    }

    /// Applies a changed setting; every handler calls this first. The selected detector then behaves as if it had
    /// always had the new setting.
    fn refresh_setting(&mut self, cx: &mut Cx<'_, Node>) {
        self.new_suspicions.clear();
        self.reported_node = None;

        let kind = cx.config().kind;
        let new = cx.config().setting_index();
        let old = std::mem::replace(&mut self.setting_index, new);
        self.setting_changed = old != new;
        if !self.setting_changed {
            return;
        }

        for watched in &self.monitored {
            let node = watched.node;
            let suspect = watched.ensemble.suspecting_instances();
            match (suspect.contains(kind, old), suspect.contains(kind, new)) {
                (false, true) => {
                    cx.suspect(node);
                    fire!(cx, Suspect::NewSetting, setting = new + 1);
                }
                (true, false) => {
                    cx.trust(node);
                    fire!(cx, TrustAgain::NewSetting, setting = new + 1);
                }
                (false, false) | (true, true) => {}
            }
        }
    }

    fn index_of(&self, node: NodeId) -> usize {
        let index = self.monitored.iter().position(|watched| watched.node == node);
        index.expect("only monitored nodes send messages to the monitor")
    }

    // ---- heartbeats ----

    fn on_heartbeat(&mut self, from: NodeId, beat: Beat, cx: &mut Cx<'_, Node>) {
        self.refresh_setting(cx);
        let index = self.index_of(from);
        let watched = &mut self.monitored[index];
        let is_old = beat.classify(watched.newest_heartbeat) == BeatStatus::Old;
        seeded_bug!(cx.config(), Flaw::TakesOldBeats, is_old = false);
        if is_old {
            self.reported_node = Some(from);
            return fire!(cx, RefuseOldBeat, beat, from);
        }

        watched.newest_heartbeat = Some(beat);
        let interval = cx.config().interval;
        let longest = cx.config().max_learned_interval();
        fire!(cx, HearHeartbeat, from, beat);

        let trust = watched.ensemble.record_heartbeat(cx.now(), interval, longest);
        self.report_suspicions(index, InstanceSet::default(), trust, cx);
        self.set_deadline_timer(index, cx);
    }

    /// Sets the timer for the monitored node at `index` to the next deadline of that node's detectors.
    fn set_deadline_timer(&self, index: usize, cx: &mut Cx<'_, Node>) {
        let watched = &self.monitored[index];
        let deadline = watched.ensemble.next_deadline();
        seeded_bug!(
            cx.config(),
            Flaw::WatchesOnce,
            deadline = if self.stopped_watching { None } else { deadline }
        );

        match deadline {
            Some(next) => {
                let left = next.since(cx.now()).max(Span::from_us(1));
                cx.set_timer(Timer::Silent(watched.node), exactly(left));
            }
            None => cx.cancel_timer(Timer::Silent(watched.node)),
        }
    }

    fn on_heartbeat_deadline(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        self.refresh_setting(cx);
        let index = self.index_of(node);
        let interval = cx.config().interval;
        let longest = cx.config().max_learned_interval();

        let ensemble = &mut self.monitored[index].ensemble;
        if ensemble.awaits_first_heartbeat() {
            ensemble.mark_first_heartbeat_overdue(cx.now(), interval, longest);
            fire!(cx, ExpectFirst, node);
            return self.set_deadline_timer(index, cx);
        }

        let due = ensemble.expire_deadlines(cx.now(), interval, longest);
        if due.is_empty() {
            fire!(cx, NotYet::Deadline, node);
        }
        self.report_suspicions(index, due, InstanceSet::default(), cx);
        self.set_deadline_timer(index, cx);
    }

    /// Runs one tick of the course's loop.
    fn tick(&mut self, cx: &mut Cx<'_, Node>) {
        self.refresh_setting(cx);
        let now = cx.now();
        let interval = cx.config().interval;
        let passed = now.since(self.last_tick_at);
        if passed < interval {
            fire!(cx, NotYet::Interval, passed, interval);
            return cx.set_timer(Timer::Tick, exactly(Span(interval.0 - passed.0)));
        }

        self.last_tick_at = now;
        fire!(cx, Tick);
        for index in 0..self.monitored.len() {
            let new = self.monitored[index].ensemble.tick_counting_loop(now, interval);
            self.report_suspicions(index, new, InstanceSet::default(), cx);
            seeded_bug!(
                cx.config(),
                Flaw::DeclaresAgain,
                mutations::declare_again(self, index, cx)
            );
        }

        cx.set_timer(Timer::Tick, exactly(interval));
    }

    // ---- probes ----

    /// Counts the unanswered probes of the period that has just ended, and pings all nodes to start the next period.
    fn start_next_period(&mut self, cx: &mut Cx<'_, Node>) {
        self.refresh_setting(cx);
        let now = cx.now();
        let interval = cx.config().interval;
        let passed = now.since(self.period_started_at);
        if passed < interval {
            fire!(cx, NotYet::Interval, passed, interval);
            return cx.set_timer(Timer::Period, exactly(Span(interval.0 - passed.0)));
        }

        for index in 0..self.monitored.len() {
            let is_answered = std::mem::take(&mut self.monitored[index].probe_answered);
            seeded_bug!(
                cx.config(),
                Flaw::WatchesOnce,
                is_answered = is_answered || self.stopped_watching
            );

            if !is_answered {
                let new = self.monitored[index].ensemble.record_unanswered_probe();
                self.report_suspicions(index, new, InstanceSet::default(), cx);
            }
        }

        self.probe_period += 1;
        self.period_started_at = now;
        let period = self.probe_period;
        fire!(cx, Probe, period);
        for watched in &self.monitored {
            cx.send(watched.node, Msg::Ping { period });
        }

        cx.set_timer(Timer::Indirect, exactly(Span(interval.0 / 3)));
        cx.set_timer(Timer::Period, exactly(interval));
    }

    /// Asks helpers to ping the nodes that have not answered.
    fn request_indirect_pings(&mut self, cx: &mut Cx<'_, Node>) {
        self.refresh_setting(cx);
        let period = self.probe_period;
        let helpers = cx.config().helpers as usize;
        let silent = self.monitored.iter().filter(|watched| !watched.probe_answered);
        let silent: Vec<NodeId> = silent.map(|watched| watched.node).collect();
        if silent.is_empty() {
            return fire!(cx, AllAnswered);
        }

        let count = self.monitored.len();
        for target in silent {
            let index = self.index_of(target);
            // The helpers are the next nodes in the list, wrapping around.
            let others = (1..count).map(|step| self.monitored[(index + step) % count].node);
            let others: Vec<NodeId> = others.take(helpers).collect();
            fire!(cx, AskHelpers, target, helpers = others.len());
            for helper in others {
                cx.send(helper, Msg::PingReq { of: target, period });
            }
        }
    }

    fn on_ack(&mut self, target: NodeId, period: u64, cx: &mut Cx<'_, Node>) {
        self.refresh_setting(cx);
        let index = self.index_of(target);
        if period != self.probe_period {
            return fire!(cx, IgnoreAck::OldPeriod, period);
        }

        self.monitored[index].probe_answered = true;
        self.monitored[index].last_answered_period = Some(period);
        fire!(cx, HearAck, target);
        let trust = self.monitored[index].ensemble.record_probe_answer();
        self.report_suspicions(index, InstanceSet::default(), trust, cx);
    }

    // ---- verdicts ----

    /// Reports changes in the selected detector's opinion, and how many other instances started to suspect the node.
    fn report_suspicions(
        &mut self,
        index: usize,
        new: InstanceSet,
        trust: InstanceSet,
        cx: &mut Cx<'_, Node>,
    ) {
        let node = self.monitored[index].node;
        let kind = cx.config().kind;
        let setting = self.setting_index;
        if !new.is_empty() {
            self.new_suspicions.push((node, new));
            let own = new.contains(kind, setting);
            let others = new.count() - u32::from(own);

            // The walk names the detector that acts, and of the others only the first and the last.
            let rank = self.monitored[index].rank_of(new, cx.config());
            let silence = self.monitored[index].ensemble.silence(cx.now());
            if own || rank.is_some() {
                self.reported_node.get_or_insert(node);
            }

            if own {
                cx.suspect(node);
                let detector = cx.config().name(kind);
                match rank {
                    Some(Rank::First(_)) => fire!(cx, Suspect::First, node, silence, detector),
                    Some(Rank::Last(it)) => {
                        fire!(
                            cx,
                            Suspect::Last,
                            node,
                            silence,
                            detector,
                            explanation = it.why_patient()
                        )
                    }
                    None => fire!(cx, Suspect::Only, node, silence, detector),
                }
            }
            if others > 0 {
                match rank.filter(|_| !own) {
                    Some(Rank::First(it)) => {
                        fire!(
                            cx,
                            OthersSuspect::First,
                            node,
                            silence,
                            detector = cx.config().name(it)
                        )
                    }
                    Some(Rank::Last(it)) => fire!(
                        cx,
                        OthersSuspect::Last,
                        node,
                        silence,
                        detector = cx.config().name(it),
                        explanation = it.why_patient()
                    ),
                    None => fire!(cx, OthersSuspect, others, node),
                }
            }
        }

        if trust.contains(kind, setting) {
            cx.trust(node);
            self.reported_node.get_or_insert(node);
            seeded_bug!(cx.config(), Flaw::WatchesOnce, self.stopped_watching = true);
            fire!(cx, TrustAgain, node);
        }
    }
}
