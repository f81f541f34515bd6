//! Invariants for the selected detector, and the measurements that compare all detectors.

mod readings;
pub mod trace;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_kit::detection::beat::Beat;
use faultline_kit::detection::pairs::{self, Opinion, Pairs};
use faultline_kit::detection::stage::has_backlog;
use faultline_picture::heartbeats::NodeState;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Claim, Condition, NodeId, Panel, Phrase, RequestLog, Service, Span, Spec, Time,
    World, msg, phrase,
};

use crate::protocol::config::Config;
use crate::protocol::ensemble::{
    DetectorKind, INSTANCE_COUNT, SETTING_COUNT, instance_index, max_timeout,
};
use crate::protocol::message::Msg;
use crate::protocol::node::{MONITOR, Node};
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines;
pub use readings::READINGS;
use trace::{AlarmKind, Trace};

pub static INVARIANTS: &[Definition] =
    &[pairs::SUSPECTS_THE_DEAD, pairs::OLD_BEATS_REVIVE_NOBODY, pairs::ONE_EVENT_A_CHANGE];

/// Maximum number of monitored nodes.
const NODES_MAX: usize = 9;

/// Minimum length of a long outage, in intervals. It exceeds the timeout of the slowest detector at its slowest
/// setting.
pub const LONG_OUTAGE_INTERVALS: u64 = 60;

/// Observes a run, and scores every detector at every setting against the ground truth.
#[derive(Clone)]
pub struct DetectorsSpec {
    /// Tracks which nodes the selected detector suspects, and whether it is right.
    opinions: Pairs,
    /// The nodes that the monitor suspected when it last ran.
    last_suspects: Vec<NodeId>,
    pub scores: Vec<DetectorScore>,
    pub ground_truth: Vec<GroundTruth>,
    /// Number of heartbeats sent by all nodes.
    pub heartbeats_sent: u64,
    pub probe_messages: u64,
    /// Number of long outages that have ended.
    pub long_outages_ended: u64,
    /// Each node's latest heartbeats and silences, for the stage.
    traces: Vec<Rc<Trace>>,
    /// The latest decision that has a sentence: its time, and the node that it is about.
    last_report: Option<(Time, NodeId)>,
    /// The selected detector's setting, and its guaranteed detection time.
    detection_bound: (usize, Span),
}

/// The results of one detector at one setting, measured against the ground truth.
#[derive(Clone, Copy, Debug, Default)]
pub struct DetectorScore {
    /// Number of correct detections, that is, suspicions of nodes that were unreachable.
    pub detections: u64,
    /// Number of detections in the two times below, which leave out those that a second fault has shifted.
    pub timed_detections: u64,
    pub total_detection_time: Span,
    pub longest_detection_time: Span,
    /// Number of suspicions of reachable nodes.
    pub false_alarms: u64,
    pub last_false_alarm_at: Option<Time>,
    /// Number of suspicions of nodes that were alive, but paused, cut off or too slow.
    silent_alarms: u64,
    /// For each node, the last time at which it was suspected without having crashed. Following Chandra and Toueg, a
    /// paused or disconnected node does not count as crashed.
    pub last_wrong_suspicion_times: [Option<Time>; NODES_MAX],
    /// Number of long outages that were not detected before they ended.
    pub missed_outages: u64,
}

/// A node's true state. `unreachable_since` is the time since which it has been down, paused or cut off from the
/// monitor.
#[derive(Clone, Debug)]
pub struct GroundTruth {
    pub node: NodeId,
    unreachable_since: Option<Time>,
    /// Time of the node's crash, if it is down.
    pub down_since: Option<Time>,
    /// Whether the node was slow before its outage, or the monitor was stopped or slow during it.
    is_timing_skewed: bool,
}

impl DetectorScore {
    pub fn mean_detection_time(&self) -> Option<Span> {
        self.total_detection_time.0.checked_div(self.timed_detections).map(Span)
    }
}

impl Spec<Node> for DetectorsSpec {
    fn new(world: &World<Node>) -> DetectorsSpec {
        let truth = |&node: &NodeId| GroundTruth {
            node,
            unreachable_since: None,
            down_since: None,
            is_timing_skewed: false,
        };

        let mut pairs = Pairs::new(world, 'm', 'n');
        pairs.asks_others =
            world.config().kind == DetectorKind::Probe && world.config().helpers > 0;
        DetectorsSpec {
            opinions: pairs,
            last_suspects: Vec::new(),
            scores: vec![DetectorScore::default(); INSTANCE_COUNT],
            ground_truth: world.roster().all('n').iter().map(truth).collect(),
            heartbeats_sent: 0,
            probe_messages: 0,
            long_outages_ended: 0,
            traces: world
                .roster()
                .all('n')
                .iter()
                .map(|node| Rc::new(Trace::new(*node, world.now())))
                .collect(),
            last_report: None,
            detection_bound: (world.config().setting_index(), detection_bound(world.config())),
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.observe_ground_truth(world);
        self.score_new_suspicions(world);
        self.count_messages(world);
        self.observe_report(world);
        self.traces.iter_mut().for_each(|trace| Trace::observe(trace, world));

        let config = world.config();
        let verdict = |state: &Node, of: NodeId| selected_detector_opinion(state, of, config);
        if world.last().node == Some(MONITOR)
            && let Some(monitor) = world.node(MONITOR)
        {
            let is_suspected =
                |node: &NodeId| verdict(monitor, *node).is_some_and(|it| it.suspected);
            self.last_suspects =
                world.roster().all('n').iter().copied().filter(is_suspected).collect();
        }

        if self.detection_bound.0 != config.setting_index() {
            self.detection_bound = (config.setting_index(), detection_bound(config));
        }
        self.opinions.observe(world, Some(self.detection_bound.1), verdict)?;

        // When the setting changes, the detector may change its opinion of a node twice in one step. Skip the
        // comparison of opinion changes with fired rules in that case.
        if world.living().any(|(_, state)| matches!(state, Node::Monitor(it) if it.setting_changed))
        {
            return Ok(());
        }

        let fired = |rule| world.fired().filter(|fired| *fired == rule).count();
        self.opinions.check_events(fired(Rule::Suspect), fired(Rule::TrustAgain))
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        // The other detectors may disagree with the selected one.
        let detector = Phrase::key(world.config().english_name(world.config().kind));
        let Some(opinion) = self.opinions.first_wrong_opinion(world) else {
            return has_backlog(world, MONITOR, world.config().interval)
                .then(|| phrase!("{node} has fallen behind", node = MONITOR));
        };

        Some(match opinion {
            (_, node, true) => phrase!("{node} is up, but suspected ({detector})"),
            (monitor, node, false) if world.is_cut(node, monitor) => {
                phrase!("{monitor} cannot hear {node}")
            }
            (_, node, false) => phrase!("{node} is still trusted ({detector})"),
        })
    }

    /// The specification allows the suspicion of a silent node, so the ledger has no error. The belief is still wrong.
    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        let is_alive = |node: &&NodeId| world.condition(**node) == Some(Condition::Paused);
        let node = *self.last_suspects.iter().find(is_alive)?;
        Some(phrase!("{node} is suspected: it is alive, but silent"))
    }

    fn service(&self, world: &World<Node>) -> Service {
        let service = self.opinions.service(world);
        // Stopping the monitor does not bring back a suspected node that is still out of reach.
        let is_up = |node| world.condition(node) == Some(Condition::Up);
        let stays_out = |node: &&NodeId| {
            !is_up(MONITOR)
                && is_up(**node)
                && NodeState::of(world, **node, MONITOR) != NodeState::Works
        };

        let failing = service.failing + self.last_suspects.iter().filter(stays_out).count() as u32;
        Service { failing, failed: failing > 0, ..service }
    }

    fn settle(&self, _world: &World<Node>) -> Span {
        self.detection_bound.1
    }

    fn weakness(&self, world: &World<Node>) -> Option<&'static str> {
        // The default patience tolerates the default jitter and latency.
        let config = world.config();
        let spread = config.jitter + config.network.latency.1;
        let is_regular = config.network.link().weakness().is_none()
            && spread.us() * 10 <= config.interval.us() * 3;
        (!is_regular || config.nth_setting < 5).then_some(msg!("irregular or lost heartbeats"))
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        self.opinions.beliefs(world, node, |state, of| match state {
            Node::Member(_) => String::new(),
            Node::Monitor(monitor) => {
                let judges = monitor
                    .monitored_node(of)
                    .map_or(0, |watched| watched.ensemble.suspecting_instances().count());
                format!("suspected by {judges} of {INSTANCE_COUNT} detector settings")
            }
        })
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        let reported = self.last_report.filter(|(at, _)| *at == world.now()).map(|(_, node)| node);
        let facts = view::Facts::new(
            world,
            self.results(world),
            &self.traces,
            reported,
            requests.service(),
        );
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, self.results(world))
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        let mut panels = vec![self.detector_classes_panel(world)];
        if self.scores.iter().any(|score| score.timed_detections > 0) {
            panels.insert(0, self.tradeoff_panel(world.config()));
        }
        panels
    }
}

impl DetectorsSpec {
    /// Returns the results of the compared detectors at the selected setting.
    fn results(&self, world: &World<Node>) -> Vec<view::DetectorResult> {
        let setting = world.config().setting_index();
        let silent = silent_nodes(world);
        let record = |kind: DetectorKind| {
            let score = &self.scores[instance_index(kind, setting)];
            let is_reached = |node: &NodeId| {
                !detector_suspects(world, kind, setting, *node) && has_helper(world, *node)
            };
            let false_alarms = score.false_alarms;

            let mean_detection_time = score.mean_detection_time();
            view::DetectorResult {
                kind,
                name: world.config().english_name(kind),
                false_alarms,
                last_false_alarm_at: score.last_false_alarm_at,
                silent_alarms: score.silent_alarms,
                mean_detection_time,
                hears_indirectly: kind == DetectorKind::Probe && silent.iter().any(is_reached),
            }
        };

        world.config().compared_detectors().map(record).collect()
    }

    fn observe_ground_truth(&mut self, world: &World<Node>) {
        let last = world.last();
        if !matches!(last.happening, StepKind::Disturbed | StepKind::Start) {
            return;
        }

        let now = world.now();
        let long = Span(world.config().interval.0.saturating_mul(LONG_OUTAGE_INTERVALS));
        for truth in &mut self.ground_truth {
            let down = world.condition(truth.node) == Some(Condition::Down);
            let unreachable = world.condition(truth.node) != Some(Condition::Up)
                || world.is_cut(truth.node, MONITOR);
            truth.unreachable_since =
                if unreachable { truth.unreachable_since.or(Some(now)) } else { None };
            truth.is_timing_skewed = unreachable && truth.is_timing_skewed
                || NodeState::of(world, truth.node, MONITOR) == NodeState::Slow
                || NodeState::of(world, MONITOR, MONITOR) != NodeState::Works;

            let ended = if !down { truth.down_since } else { None };
            truth.down_since = if down { truth.down_since.or(Some(now)) } else { None };
            if ended.is_none_or(|since| now.since(since) < long) {
                continue;
            }

            self.long_outages_ended += 1;
            // The node's next heartbeat has not arrived yet, so any detector that does not suspect the node now has
            // missed the outage.
            if let Some(Node::Monitor(monitor)) = world.node(MONITOR)
                && let Some(watched) = monitor.monitored_node(truth.node)
                && watched.newest_heartbeat.is_some()
            {
                let suspect = watched.ensemble.suspecting_instances();
                for kind in DetectorKind::ALL {
                    for setting in 0..SETTING_COUNT {
                        let missed = !suspect.contains(kind, setting);
                        self.scores[instance_index(kind, setting)].missed_outages +=
                            u64::from(missed);
                    }
                }
            }
        }
    }

    /// Scores the suspicions that started in this step.
    fn score_new_suspicions(&mut self, world: &World<Node>) {
        let Some(Node::Monitor(monitor)) =
            world.last().node.filter(|id| *id == MONITOR).and_then(|id| world.node(id))
        else {
            return;
        };

        let is_suspicion = |rule: Rule| matches!(rule, Rule::Suspect | Rule::OthersSuspect);
        if !world.fired().any(is_suspicion) {
            return;
        }

        let now = world.now();
        for (node, new) in &monitor.new_suspicions {
            let truth = self.ground_truth.iter().find(|truth| truth.node == *node);
            let unreachable = truth.and_then(|truth| truth.unreachable_since);
            let is_alive = truth.is_some_and(|truth| truth.down_since.is_none());
            let silence = &self.traces[usize::from(node.number()) - 1].current;
            let is_disturbed = silence.lost > 0 || silence.is_monitor_late;
            let follows_outage = silence.fault.is_some_and(|(it, _)| {
                !it.is_running() || it == NodeState::CutOff && silence.lost > 0
            });

            let kind = match unreachable {
                Some(since) => AlarmKind::Detection(now.since(since)),
                None if silence.fault.is_none() && is_disturbed => AlarmKind::False,
                None if has_backlog(world, *node, world.config().interval) => AlarmKind::Stall,
                None if follows_outage || world.is_silent(*node, MONITOR) => AlarmKind::Stall,
                None => AlarmKind::False,
            };

            Rc::make_mut(&mut self.traces[usize::from(node.number()) - 1])
                .add_alarm(now, *new, kind);
            for instance in new.indexes() {
                let score = &mut self.scores[instance];
                if is_alive {
                    score.last_wrong_suspicion_times[usize::from(node.number()) - 1] = Some(now);
                    score.silent_alarms += u64::from(kind != AlarmKind::False);
                }

                match kind {
                    AlarmKind::Detection(_) if truth.is_some_and(|it| it.is_timing_skewed) => {
                        score.detections += 1;
                    }
                    AlarmKind::Detection(took) => {
                        score.detections += 1;
                        score.timed_detections += 1;
                        score.total_detection_time += took;
                        score.longest_detection_time = score.longest_detection_time.max(took);
                    }
                    AlarmKind::Stall => {}
                    AlarmKind::False => {
                        score.false_alarms += 1;
                        score.last_false_alarm_at = Some(now);
                    }
                }
            }
        }
    }

    fn observe_report(&mut self, world: &World<Node>) {
        let is_decision = |rule| {
            matches!(
                rule,
                Rule::Suspect | Rule::OthersSuspect | Rule::TrustAgain | Rule::RefuseOldBeat
            )
        };
        if world.fired().any(is_decision)
            && let Some(Node::Monitor(monitor)) = world.node(MONITOR)
            && let Some(node) = monitor.reported_node
        {
            self.last_report = Some((world.now(), node));
        }

        if world.fired().any(|rule| rule == Rule::PassAckOn)
            && let Some((_, Msg::Ack { of, .. })) = world.last_sent().next()
        {
            self.last_report = Some((world.now(), *of));
        }
    }

    fn count_messages(&mut self, world: &World<Node>) {
        for (_, msg) in world.last_sent() {
            match msg {
                Msg::Heartbeat(_) => self.heartbeats_sent += 1,
                Msg::Ping { .. } | Msg::Ack { .. } | Msg::PingReq { .. } => {
                    self.probe_messages += 1
                }
            }
        }
    }
}

/// Returns the selected detector's guaranteed detection time, measured from the last heartbeat or the monitor's start.
/// It includes 25 % slack for a slow clock.
fn detection_bound(config: &Config) -> Span {
    let interval = config.interval;
    let longest = config.specified_max_learned_interval();
    let most = max_timeout(config.kind, config.setting_index(), interval, longest);
    Span((config.first_heartbeat_timeout() + most).0 / 4 * 5 + 1_000)
}

/// Returns whether the detector `kind` at this setting currently suspects `node`.
pub fn detector_suspects(
    world: &World<Node>,
    kind: DetectorKind,
    setting: usize,
    node: NodeId,
) -> bool {
    match world.node(MONITOR) {
        Some(Node::Monitor(monitor)) => monitor
            .monitored_node(node)
            .is_some_and(|it| it.ensemble.suspecting_instances().contains(kind, setting)),
        Some(Node::Member(_)) | None => false,
    }
}

/// Returns how many of the compared detectors suspect `node` at the selected setting.
pub fn suspecting_detector_count(world: &World<Node>, node: NodeId) -> usize {
    let setting = world.config().setting_index();
    world
        .config()
        .compared_detectors()
        .filter(|kind| detector_suspects(world, *kind, setting, node))
        .count()
}

/// Returns the nodes that are stopped, or whose link to the monitor is cut.
pub fn silent_nodes(world: &World<Node>) -> Vec<NodeId> {
    let is_silent = |node: &NodeId| {
        world.condition(*node) != Some(Condition::Up) || world.is_cut(*node, MONITOR)
    };
    world.roster().all('n').iter().copied().filter(is_silent).collect()
}

/// Returns whether one of the helpers that the monitor asks to ping `node` can relay the ping and its answer.
pub fn has_helper(world: &World<Node>, node: NodeId) -> bool {
    let are_connected = |one, other| world.reaches(one, other) && world.reaches(other, one);
    let nodes = world.roster().all('n');
    let others = nodes.iter().cycle().skip(node.number().into()).take(nodes.len() - 1);
    let mut helpers = others.take(world.config().helpers as usize);
    helpers.any(|helper| are_connected(MONITOR, *helper) && are_connected(*helper, node))
}

fn selected_detector_opinion(state: &Node, of: NodeId, config: &Config) -> Option<Opinion> {
    match state {
        Node::Member(_) => None,
        Node::Monitor(monitor) => {
            let watched = monitor.monitored_node(of)?;
            // The probe detector ignores heartbeats; for this detector, new evidence that the node is up is an answer
            // to the probe of a later period.
            let answer = watched.last_answered_period.map(|number| Beat { incarnation: 0, number });
            let newest =
                if config.kind == DetectorKind::Probe { answer } else { watched.newest_heartbeat };
            // After a change of setting, the detector may change its opinion without new evidence.
            let newest = if !monitor.setting_changed { newest } else { None };
            Some(Opinion { suspected: monitor.suspects(watched, config), newest })
        }
    }
}
