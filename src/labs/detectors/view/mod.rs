//! The picture: one node's heartbeats, and what the compared detectors make of each silence.

mod actions;
mod areas;
mod frame;
pub mod headlines;
pub mod panels;
mod silences;

use std::cmp::Reverse;
use std::rc::Rc;

use faultline_picture::heartbeats::{NodeState, draw_users};
use faultline_picture::{Sheet, Subject};
use faultline_sim::language::translate;
use faultline_sim::{NodeId, Service, Span, Time, World, tr};

use crate::LAB;
use crate::protocol::ensemble::DetectorKind;
use crate::protocol::node::{MONITOR, Node};
use crate::spec::trace::{AlarmKind, Silence, Trace};
use crate::spec::{has_helper, silent_nodes, suspecting_detector_count};

pub use actions::suggested_actions;

/// How long a finished silence draws attention to its node.
const RECENT: Span = Span::from_secs(10);

/// One detector's results so far, at the selected setting.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DetectorResult {
    pub kind: DetectorKind,
    /// The name in English.
    pub name: &'static str,
    pub false_alarms: u64,
    pub last_false_alarm_at: Option<Time>,
    /// Number of its suspicions of nodes that were alive, but silent. They do not count as false alarms.
    pub silent_alarms: u64,
    /// Mean detection time, or `None` before the first timed detection.
    pub mean_detection_time: Option<Span>,
    /// Whether the detector trusts a node whose link to the monitor is cut, because other nodes still reach it.
    pub hears_indirectly: bool,
}

#[derive(PartialEq)]
pub struct Facts {
    /// The compared detectors, in a fixed order.
    pub results: Vec<DetectorResult>,
    /// The detector whose suspicions affect users.
    acting: DetectorKind,
    pub nodes: Vec<Watched>,
    /// The node whose trace is shown unless another is selected.
    pub featured: NodeId,
    monitor: NodeState,
    setting: usize,
    interval: Span,
    /// The longest gap between two heartbeats that jitter and latency explain.
    ordinary_gap: Span,
    service: Service,
}

/// A monitored node.
#[derive(PartialEq)]
pub struct Watched {
    pub trace: Rc<Trace>,
    state: NodeState,
    /// Number of detectors that suspect it.
    suspicions: usize,
    has_helper: bool,
    /// The silence that each kind of detector tolerates, once the monitor measures the silence.
    patience: Option<[Span; 7]>,
}

/// What a detector makes of a silence.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Verdict {
    Waits,
    NoAlarm,
    Alarm(Time, AlarmKind),
    /// The suspicion began before the silence.
    SuspectedEarlier,
    /// Helpers reach the node, although its heartbeats do not arrive.
    Reaches,
}

impl Facts {
    /// Collects the facts. `reported` is the node that a decision of this instant is about.
    pub fn new(
        world: &World<Node>,
        results: Vec<DetectorResult>,
        traces: &[Rc<Trace>],
        reported: Option<NodeId>,
        service: Service,
    ) -> Facts {
        let config = world.config();
        let monitor = NodeState::of(world, MONITOR, MONITOR);
        let patience = |node| {
            let Node::Monitor(monitor) = world.node(MONITOR)? else { return None };
            let watched =
                monitor.monitored_node(node).filter(|it| it.newest_heartbeat.is_some())?;
            Some(DetectorKind::ALL.map(|kind| watched.ensemble.patience(kind, config)))
        };

        let watched = |trace: &Rc<Trace>| Watched {
            trace: trace.clone(),
            state: NodeState::of(world, trace.node, MONITOR),
            suspicions: if monitor.is_running() {
                suspecting_detector_count(world, trace.node)
            } else {
                0
            },
            has_helper: monitor == NodeState::Works && has_helper(world, trace.node),
            patience: patience(trace.node),
        };

        Facts {
            results,
            acting: config.kind,
            nodes: traces.iter().map(watched).collect(),
            featured: reported.unwrap_or_else(|| featured_node(world, traces)),
            monitor,
            setting: config.setting_index(),
            interval: config.interval,
            ordinary_gap: config.interval + config.jitter + config.network.latency.1,
            service,
        }
    }

    /// Returns whether a detector is the one that acts, among several.
    fn is_marked(&self, result: &DetectorResult) -> bool {
        result.kind == self.acting && self.results.len() > 1
    }

    fn is_only_node(&self) -> bool {
        self.nodes.len() == 1
    }

    fn kinds(&self) -> impl Iterator<Item = DetectorKind> {
        self.results.iter().map(|it| it.kind)
    }

    pub fn verdict(&self, node: &Watched, silence: &Silence, kind: DetectorKind) -> Verdict {
        let suspects = silence.suspecting.contains(kind, self.setting);
        let has_ended = silence.end.is_some();
        let is_reached =
            kind == DetectorKind::Probe && node.state == NodeState::CutOff && node.has_helper;

        match silence.alarm(kind, self.setting) {
            Some((at, alarm)) if suspects || has_ended => match alarm {
                // The length of the silence says nothing about a detector that had heard no heartbeat, lagged, or still
                // reached the node.
                AlarmKind::Detection(_)
                    if !silence.beats.iter().any(|(_, has_arrived)| *has_arrived)
                        || silence.is_late(at)
                        || silence.alarms.iter().any(|it| it.2 == AlarmKind::Stall)
                        || silence.was_relayed(kind, at) =>
                {
                    Verdict::Alarm(at, AlarmKind::Stall)
                }
                _ => Verdict::Alarm(at, alarm),
            },
            _ if suspects => Verdict::SuspectedEarlier,
            _ if has_ended => Verdict::NoAlarm,
            _ if is_reached => Verdict::Reaches,
            _ => Verdict::Waits,
        }
    }
}

impl Watched {
    /// Returns the two silences to show, in order. The latest crash is always one of them. The other is the latest long
    /// silence, unless the present one matters more or the node has been calm for a while.
    pub fn shown_silences(&self, now: Time) -> (Option<&Silence>, &Silence) {
        let Trace { current, earlier, crash, .. } = &*self.trace;
        let is_calm = current.fault.is_none() && self.suspicions == 0;
        match (crash.as_ref(), earlier.as_ref()) {
            (Some(crash), Some(long)) if is_calm && has_recent_silence(&self.trace, now) => {
                if crash.start < long.start { (Some(crash), long) } else { (Some(long), crash) }
            }
            (crash, long) if current.is_crash() => (long.or(crash), current),
            (crash, long) => (crash.or(long), current),
        }
    }
}

fn has_recent_silence(trace: &Trace, now: Time) -> bool {
    trace
        .earlier
        .iter()
        .chain(&trace.crash)
        .filter_map(|it| it.end)
        .any(|end| now.since(end) <= RECENT)
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = &areas::Areas::new(sheet, self.results.len());
        let find = |node| self.nodes.iter().find(|it| it.trace.node == node);
        let Some(shown) = sheet.selected_node().and_then(find).or(find(self.featured)) else {
            return;
        };

        frame::draw_monitor(sheet, self, areas);
        sheet.part(&["beats"], areas.trace, |sheet| {
            if self.monitor.is_running() {
                silences::draw(sheet, self, shown, areas)
            } else {
                frame::draw_stopped_monitor(sheet, self, areas)
            }
        });

        sheet.part(&["detectors"], areas.rows, |sheet| frame::draw_detectors(sheet, self, areas));
        sheet.part(&["bars"], areas.bars(), |_| {});
        frame::draw_nodes(sheet, self, shown, areas);
        frame::draw_stuck_heartbeats(sheet, self, shown, areas);

        // That a crashed node is unusable is obvious, but the harm of a suspicion is not.
        let crashed = self.nodes.iter().filter(|it| it.state == NodeState::Crashed).count();
        if self.service.failing as usize > crashed || sheet.is_upright() {
            draw_users(sheet, areas.users, self.service.clone());
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let node = |it: &Watched| {
            let state = it.state.label().0;
            let count = it.suspicions;
            (LAB.node_name(it.trace.node), tr!("{state}. Detectors that suspect it: {count}"))
        };

        let detector = |it: &DetectorResult| {
            let count = it.false_alarms;
            let text = match it.mean_detection_time.map(milliseconds) {
                Some(time) => tr!("False alarms: {count}. Mean time from fault to alarm: {time}"),
                None => tr!("False alarms: {count}"),
            };
            let name = translate(it.name);
            (if self.is_marked(it) { tr!("{name}, which acts") } else { name.into() }, text)
        };

        self.nodes.iter().map(node).chain(self.results.iter().map(detector)).collect()
    }
}

/// Returns the silent node that the fewest detectors suspect, as in the headline. If no node is silent, it is a slow
/// node, or else one that has had a long silence, preferably the one that crashed last.
fn featured_node(world: &World<Node>, traces: &[Rc<Trace>]) -> NodeId {
    let compared = world.config().compared_detectors().count();
    let silent = silent_nodes(world).into_iter().min_by_key(|node| {
        // Of the nodes that all suspect, the lanes usually show the one that fell silent first.
        let count = suspecting_detector_count(world, *node);
        let trace = traces.iter().find(|it| it.node == *node && count == compared);
        (count, trace.map(|it| it.current.start))
    });

    let calm = |trace: &&Rc<Trace>| {
        let crashed_at = trace.crash.as_ref().map(|it| it.start);
        (
            world.is_prompt(trace.node),
            !has_recent_silence(trace, world.now()),
            Reverse(crashed_at),
            trace.earlier.is_none(),
        )
    };

    silent.unwrap_or_else(|| traces.iter().min_by_key(calm).unwrap_or(&traces[0]).node)
}

/// Formats a time precisely enough to tell the detectors apart.
fn milliseconds(time: Span) -> String {
    if time < Span::from_secs(10) {
        format!("{} ms", time.us() / 1_000)
    } else {
        faultline_kit::detection::stage::brief(time)
    }
}
