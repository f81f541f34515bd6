//! The nodes that send heartbeats, and the monitor that receives them.
//!
//! The monitor does not poll. At each heartbeat it computes when phi will reach the threshold if nothing more arrives,
//! and sets a timer for that time. When the timer fires, it checks phi again.

use faultline_kit::detection::beat::{Beat, BeatStatus, next_incarnation};
use faultline_kit::detection::pairs::Opinion;
use faultline_kit::detection::phi::Phi;
use faultline_kit::detection::remaining_wait;
use faultline_kit::fire;
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Protocol, Span, exactly};

use super::config::{Config, TimerSettings};
use super::message::{Command, Fault, Heartbeat, Timer};
use super::panels;
use super::printed::PrintedMonitor;
use super::rules::{Rule, reasons};
use super::variants::Flaw;
use super::view;

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Sender(Sender),
    Monitor(Monitor),
    AsPrintedMonitor(PrintedMonitor),
}

/// A monitored node, which sends heartbeats.
#[derive(Clone, Debug)]
pub struct Sender {
    pub me: NodeId,
    pub last_heartbeat: Beat,
}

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

/// State that survives a crash: the node's incarnation number.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Durable {
    pub incarnation: u64,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Heartbeat;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'n' => Node::Sender(Sender::start(durable, cx)),
            _ if cx.config().is_printed() => Node::AsPrintedMonitor(PrintedMonitor::start(cx)),
            _ => Node::Monitor(Monitor::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Heartbeat, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Sender(_) => panic!("only the monitor receives heartbeats"),
            Node::Monitor(monitor) => monitor.on_heartbeat(from, msg.0, cx),
            Node::AsPrintedMonitor(printed) => printed.on_heartbeat(from, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Sender(sender), Timer::Beat) => sender.send_heartbeat(cx),
            (Node::Monitor(monitor), Timer::Suspect(node)) => monitor.on_suspect_timer(node, cx),
            (Node::Monitor(monitor), Timer::Fixed(node)) => monitor.on_fixed_timeout(node, cx),
            (Node::AsPrintedMonitor(printed), Timer::Poll) => printed.poll(cx),
            (Node::Sender(_) | Node::Monitor(_) | Node::AsPrintedMonitor(_), _) => {
                panic!("this node never sets this timer")
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (self, command) {
            (Node::Sender(sender), Command::Beat) => sender.send_heartbeat(cx),
            (Node::Monitor(_) | Node::AsPrintedMonitor(_), Command::Beat) => {
                fire!(cx, OnlyListens);
            }
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        let Fault::Stall(span) = fault;
        match self {
            Node::Sender(sender) => {
                fire!(cx, Stall, span);
                cx.set_timer(Timer::Beat, exactly(span));
            }
            Node::Monitor(_) | Node::AsPrintedMonitor(_) => {
                fire!(cx, OnlyListens);
            }
        }
    }

    fn view(&self) -> NodeView {
        view::node_view(self)
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set_live_param(name, value)
    }
}

impl Sender {
    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Sender {
        let me = cx.me();
        let incarnation = next_incarnation(durable.incarnation, cx.now());
        cx.save(Durable { incarnation });
        fire!(cx, BeginLife, incarnation);
        let every = cx.config().interval;
        cx.set_timer(Timer::Beat, Span::ZERO..every);
        Sender { me, last_heartbeat: Beat { incarnation, number: 0 } }
    }

    fn send_heartbeat(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_heartbeat = self.last_heartbeat.next();
        let last = self.last_heartbeat;
        fire!(cx, SendHeartbeat, last);
        for monitor in cx.all('m').to_vec() {
            cx.send(monitor, Heartbeat(last));
        }
        let wait = draw_heartbeat_interval(cx);
        cx.set_timer(Timer::Beat, exactly(wait));
    }
}

/// Returns the time until the next heartbeat. The jitter is derived from the sum of four uniform random numbers, so the
/// result is approximately normally distributed around the configured interval.
fn draw_heartbeat_interval(cx: &mut Cx<'_, Node>) -> Span {
    let Config { interval, jitter, .. } = *cx.config();
    if jitter == Span::ZERO {
        return interval;
    }
    let sum: u64 = (0..4).map(|_| cx.pick(1_001)).sum();
    // The sum has a mean of 2000 and a standard deviation of 578.
    let wait = interval.0 as i64 + jitter.0 as i64 * (sum as i64 - 2_000) / 578;
    Span(wait.max(1) as u64)
}

impl Monitor {
    fn start(cx: &mut Cx<'_, Node>) -> Monitor {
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
        fire!(cx, NewSettings, waits = waits.0);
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
        let (threshold, settings) = (cx.config().threshold, cx.config().effective_phi_settings());
        let phi = watched.phi_detector.phi(cx.now(), &settings);
        if phi < threshold && !cx.config().has(Flaw::TrustsTimer) {
            fire!(cx, NotYet, node, threshold, phi = panels::format_phi(phi));
            return watched.set_timers(cx);
        }
        let silence = watched.silence_duration(cx);
        watched.is_suspected = true;
        cx.suspect(node);
        fire!(cx, Suspect, node, threshold, silence);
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
            fire!(cx, NotYet::Case2, node, silence, fixed);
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
        let (node, settings) = (self.node, cx.config().configured_phi_settings());
        self.phi_detector.expect(cx.now(), &settings);
        fire!(cx, ExpectFirst, node);
        self.set_timers(cx);
    }

    fn clear_suspicion(&mut self, status: BeatStatus, cx: &mut Cx<'_, Node>) {
        let node = self.node;
        self.is_suspected = false;
        cx.trust(node);
        match status {
            BeatStatus::NewLife => fire!(cx, TrustAgain, node),
            BeatStatus::Missed(missed) => fire!(cx, TrustAgain::Case2, node, missed),
            BeatStatus::Next => fire!(cx, TrustAgain::Case3, node),
            BeatStatus::First => fire!(cx, TrustAgain::Case4, node),
            BeatStatus::Old => fire!(cx, TrustAgain::Case5, node),
        }
    }

    /// Adds the interval to the window, unless it was an outage.
    fn record_interval(&mut self, status: BeatStatus, outage: bool, cx: &mut Cx<'_, Node>) {
        let (node, now, config) = (self.node, cx.now(), cx.config().clone());
        let mut settings = config.configured_phi_settings();
        let Some(last) = self.phi_detector.last().filter(|_| status != BeatStatus::First) else {
            let estimate = settings.estimate;
            if config.has(Flaw::NoFirstEstimate) {
                settings.window = 0;
            }
            fire!(cx, FirstHeartbeat, node, estimate);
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
        } else {
            let rule = if outage { Rule::RecordOutage } else { Rule::RecordInterval };
            cx.fire(rule, || format!("the last heartbeat of {node} came {interval} ago"));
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
        let (node, silence, config) = (self.node, self.silence_duration(cx), cx.config().clone());
        let left = |timeout: Span| exactly(remaining_wait(timeout, silence));
        if !self.fixed_timeout_suspects {
            cx.set_timer(Timer::Fixed(node), left(config.fixed));
        }
        if self.is_suspected {
            return;
        }
        let settings = config.effective_phi_settings();
        if config.has(Flaw::NoLeastDeviation) && self.phi_detector.deviation_us() == 0.0 {
            self.exception = Some("ZeroDivisionError");
            cx.cancel_timer(Timer::Suspect(node));
            return fire!(cx, DivideByZero, node);
        }
        if config.has(Flaw::NoFirstEstimate) && self.phi_detector.intervals().count() < 2 {
            cx.cancel_timer(Timer::Suspect(node));
            return fire!(cx, NoOpinion, node);
        }
        if config.has(Flaw::OneMinusCdf) && config.threshold > MAX_PHI_FROM_CDF {
            cx.cancel_timer(Timer::Suspect(node));
            self.exception = Some("ValueError: math domain error");
            return fire!(cx, LogOfZero, threshold = config.threshold);
        }
        let timeout = self.phi_detector.timeout(config.threshold, &settings);
        cx.set_timer(Timer::Suspect(node), left(timeout));
    }
}

/// The largest phi that `−log10(1 − cdf)` can produce in double precision. The smallest positive value of `1 − cdf` is
/// 2⁻⁵³.
const MAX_PHI_FROM_CDF: f64 = 15.95;
