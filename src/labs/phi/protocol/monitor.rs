//! The monitor, which computes phi from the heartbeats that it receives.
//!
//! The monitor does not poll. At each heartbeat it computes when phi will reach the threshold if nothing more arrives,
//! and sets a timer for that time. When the timer fires, it checks phi again.

use faultline_kit::detection::beat::{Beat, BeatStatus};
use faultline_kit::detection::pairs::Opinion;
use faultline_kit::detection::phi::Phi;
use faultline_kit::detection::remaining_wait;
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::config::TimerSettings;
use super::message::{Command, Fault, Heartbeat, Timer};
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;
use super::{fields, mutations};

/// The node that receives heartbeats and computes phi.
#[derive(Clone, Debug)]
pub struct Monitor {
    /// The monitored nodes, ordered by id.
    pub nodes: Vec<MonitoredNode>,
    /// The settings for which the timers were set.
    timer_settings: TimerSettings,
}

/// The monitor's view of one node.
#[derive(Clone, Debug)]
pub struct MonitoredNode {
    pub node: NodeId,
    pub newest_heartbeat: Option<Beat>,
    pub phi_detector: Phi,
    pub is_suspected: bool,
    /// Whether the fixed timeout, which runs alongside phi for comparison, suspects the node.
    pub fixed_timeout_suspects: bool,
    /// Name of the simulated Python exception that ended the monitoring of this node. Only the deliberately broken
    /// variants raise one.
    pub exception: Option<&'static str>,
}

impl NodeRole<Node> for Monitor {
    fn on_message(&mut self, from: NodeId, msg: Heartbeat, cx: &mut Cx<'_, Node>) {
        self.on_heartbeat(from, msg.0, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Suspect(node) => self.on_suspect_timer(node, cx),
            Timer::Fixed(node) => self.on_fixed_timeout(node, cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, OnlyListens);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, OnlyListens);
    }
}

impl Monitor {
    pub fn start(cx: &mut Cx<'_, Node>) -> Monitor {
        let watched = |&node: &NodeId| MonitoredNode {
            node,
            newest_heartbeat: None,
            phi_detector: Phi::default(),
            is_suspected: false,
            fixed_timeout_suspects: false,
            exception: None,
        };

        let watched: Vec<MonitoredNode> = cx.all('n').iter().map(watched).collect();
        let due = cx.config().first_heartbeat_timeout();
        fire!(cx, BeginListening);
        if !cx.config().has(Flaw::NoFirstEstimate) {
            watched.iter().for_each(|it| cx.set_timer(Timer::Suspect(it.node), exactly(due)));
        }
        Monitor { nodes: watched, timer_settings: cx.config().timer_settings() }
    }

    /// Returns the monitor's view of `node`.
    pub fn monitored_node(&self, node: NodeId) -> Option<&MonitoredNode> {
        self.nodes.iter().find(|watched| watched.node == node)
    }

    fn monitored_node_mut(&mut self, node: NodeId) -> &mut MonitoredNode {
        let found = self.nodes.iter_mut().find(|watched| watched.node == node);
        found.expect("only listed nodes send heartbeats")
    }

    /// Resets all timers if the settings have changed since the timers were set. Returns true if the timers were reset.
    fn refresh_settings(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        let waits = cx.config().timer_settings();
        if std::mem::replace(&mut self.timer_settings, waits) == waits {
            return false;
        }
        fire!(cx, NewSettings, threshold = waits.0);
        self.nodes.iter_mut().for_each(|watched| watched.set_timers(cx));
        true
    }

    fn on_heartbeat(&mut self, from: NodeId, beat: Beat, cx: &mut Cx<'_, Node>) {
        self.refresh_settings(cx);
        let watched = self.monitored_node_mut(from);
        let status = beat.classify(watched.newest_heartbeat);
        if status == BeatStatus::Old && !cx.config().has(Flaw::TakesOldBeats) {
            let newest =
                watched.newest_heartbeat.expect("an outdated heartbeat implies an earlier one");
            return fire!(cx, RefuseOldBeat, beat, newest);
        }

        watched.newest_heartbeat = Some(beat);
        // If no heartbeat is missing, the node was only slow and may remain slow, so the monitor should record the
        // interval.
        let outage = watched.is_suspected && status != BeatStatus::Next;
        if watched.is_suspected {
            watched.clear_suspicion(status, cx);
        }

        watched.fixed_timeout_suspects = false;
        watched.record_interval(status, outage, cx);
        watched.set_timers(cx);
    }

    fn on_suspect_timer(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        let changed = self.refresh_settings(cx);
        let watched = self.monitored_node_mut(node);
        if watched.phi_detector.last().is_none() {
            return watched.mark_first_heartbeat_overdue(cx);
        }
        if changed && !watched.is_suspected {
            return;
        }

        let threshold = cx.config().threshold;
        let settings = cx.config().effective_phi_settings();
        let phi = watched.phi_detector.phi(cx.now(), &settings);
        if phi < threshold && !cx.config().has(Flaw::TrustsTimer) {
            fire!(cx, NotYet::Phi, node, threshold, phi = fields::format_phi(phi));
            return watched.set_timers(cx);
        }

        watched.is_suspected = true;
        cx.suspect(node);
        fire!(cx, Suspect, node, threshold, silence = watched.silence_duration(cx));
        if cx.config().has(Flaw::DeclaresAgain) {
            cx.set_timer(Timer::Suspect(node), exactly(cx.config().interval));
        }
    }

    fn on_fixed_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        if self.refresh_settings(cx) {
            return;
        }

        let fixed = cx.config().fixed;
        let watched = self.monitored_node_mut(node);
        let silence = watched.silence_duration(cx);
        if silence < fixed {
            fire!(cx, NotYet::FixedTimeout, node, silence, fixed);
            return watched.set_timers(cx);
        }

        watched.fixed_timeout_suspects = true;
        if cx.config().has(Flaw::CountsSilence) {
            watched.phi_detector.record(silence.0, &cx.config().configured_phi_settings());
        }
        fire!(cx, TwinSuspects, node, fixed);
    }
}

impl MonitoredNode {
    pub fn opinion(&self) -> Opinion {
        Opinion { suspected: self.is_suspected, newest: self.newest_heartbeat }
    }

    /// Returns the fixed timeout's opinion of the node.
    pub fn fixed_timeout_opinion(&self) -> Opinion {
        Opinion { suspected: self.fixed_timeout_suspects, newest: self.newest_heartbeat }
    }

    /// Starts measuring the silence, because the first heartbeat is overdue.
    fn mark_first_heartbeat_overdue(&mut self, cx: &mut Cx<'_, Node>) {
        let node = self.node;
        let settings = cx.config().configured_phi_settings();
        self.phi_detector.expect(cx.now(), &settings);
        fire!(cx, ExpectFirst, node);
        self.set_timers(cx);
    }

    fn clear_suspicion(&mut self, status: BeatStatus, cx: &mut Cx<'_, Node>) {
        let node = self.node;
        self.is_suspected = false;
        cx.trust(node);
        match status {
            BeatStatus::NewLife => fire!(cx, TrustAgain::Restarted, node),
            BeatStatus::Missed(missed) => fire!(cx, TrustAgain::Missed, node, missed),
            BeatStatus::Next => fire!(cx, TrustAgain::Slow, node),
            BeatStatus::First => fire!(cx, TrustAgain::FirstHeartbeat, node),
            BeatStatus::Old => fire!(cx, TrustAgain::Outdated, node),
        }
    }

    /// Adds the interval to the window, unless it was an outage.
    fn record_interval(&mut self, status: BeatStatus, outage: bool, cx: &mut Cx<'_, Node>) {
        let node = self.node;
        let now = cx.now();
        let config = cx.config().clone();
        let mut settings = config.configured_phi_settings();
        let Some(last) = self.phi_detector.last().filter(|_| status != BeatStatus::First) else {
            if config.has(Flaw::NoFirstEstimate) {
                settings.window = 0;
            }
            fire!(cx, FirstHeartbeat, node, estimate = settings.estimate);
            return self.phi_detector.beat(now, outage, &settings);
        };

        let interval = now.since(last);
        let counts = config.has(Flaw::CountsOutages);
        if counts {
            settings.longest = Span(u64::MAX);
        }

        let skip = !counts && (outage || interval > settings.longest);
        if skip {
            fire!(cx, SkipOutage, interval);
        } else if outage {
            fire!(cx, RecordOutage, node, interval);
        } else {
            fire!(cx, RecordInterval, node, interval);
        }

        self.phi_detector.beat(now, outage && !counts, &settings);
    }

    /// Returns the time since the last heartbeat. Returns zero until the first heartbeat has arrived or is overdue.
    fn silence_duration(&self, cx: &Cx<'_, Node>) -> Span {
        self.phi_detector.last().map_or(Span::ZERO, |last| cx.now().since(last))
    }

    /// Sets the timers for when phi will reach the threshold and when the fixed timeout expires.
    fn set_timers(&mut self, cx: &mut Cx<'_, Node>) {
        if self.phi_detector.last().is_none() {
            return;
        }

        let node = self.node;
        let silence = self.silence_duration(cx);
        let config = cx.config().clone();
        let left = |timeout: Span| exactly(remaining_wait(timeout, silence));
        if !self.fixed_timeout_suspects {
            cx.set_timer(Timer::Fixed(node), left(config.fixed));
        }

        if self.is_suspected {
            return;
        }

        let settings = config.effective_phi_settings();
        if mutations::cannot_compute_phi(self, cx) {
            return cx.cancel_timer(Timer::Suspect(node));
        }

        let timeout = self.phi_detector.timeout(config.threshold, &settings);
        cx.set_timer(Timer::Suspect(node), left(timeout));
    }
}
