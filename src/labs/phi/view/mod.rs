//! The picture: the nodes, and for one of them the curve of phi above the gaps that the monitor has learned.

mod actions;
mod areas;
mod curve;
mod frame;
pub mod headlines;
pub mod panels;

use faultline_kit::detection::phi::{Phi, Settings};
use faultline_kit::detection::stage::{brief, has_backlog};
use faultline_picture::heartbeats::{NodeState, draw_users};
use faultline_picture::{Sheet, Subject, Tone};
use faultline_sim::{Input, NodeId, Service, Span, World, tr};

use crate::LAB;
use crate::protocol::monitor::{Monitor, MonitoredNode};
use crate::protocol::node::Node;
use crate::spec::{FalseAlarms, MONITOR, phi_opinion};

pub use actions::suggested_actions;

#[derive(PartialEq)]
pub struct Facts {
    pub nodes: Vec<Sender>,
    monitor: NodeState,
    is_printed: bool,
    settings: Settings,
    threshold: f64,
    fixed_timeout: Span,
    interval: Span,
    /// `None` while a node is paused, stalled or cut off. The counts leave such nodes out, so they would seem to deny
    /// a suspicion.
    pub false_alarms: Option<FalseAlarms>,
    service: Service,
}

/// A node, and the monitor's view of it.
#[derive(PartialEq)]
pub struct Sender {
    pub node: NodeId,
    state: NodeState,
    pub is_stalled: bool,
    has_altered_link: bool,
    has_unread_heartbeats: bool,
    is_suspected: bool,
    reading: Option<Reading>,
}

/// What a running monitor has measured about a node.
pub struct Reading {
    detector: Phi,
    silence: Span,
    phi: f64,
    has_timed_out: bool,
    /// Whether a heartbeat has arrived since the monitor started. Otherwise the silence began when one was due.
    has_heard: bool,
    /// Whether the silence counts from a heartbeat that the monitor has certainly read on arrival.
    is_exact: bool,
}

impl PartialEq for Reading {
    fn eq(&self, other: &Reading) -> bool {
        (self.silence, self.has_timed_out) == (other.silence, other.has_timed_out)
            && self.detector.intervals().eq(other.detector.intervals())
    }
}

/// A node's current silence and phi at the monitor.
pub struct PhiReading<'a> {
    pub watched: &'a MonitoredNode,
    pub silence: Span,
    phi: f64,
}

impl Sender {
    fn label(&self) -> (&'static str, Tone) {
        if self.is_stalled { (tr!("Stalled"), Tone::Bad) } else { self.state.label() }
    }
}

impl Facts {
    /// `stalled` lists the nodes that a stall keeps from sending heartbeats.
    pub fn new(
        world: &World<Node>,
        stalled: &[NodeId],
        alarms: FalseAlarms,
        service: Service,
    ) -> Facts {
        let config = world.config();
        let nodes = world.roster().all('n');
        let monitor = NodeState::of(world, MONITOR, MONITOR);
        let running = if monitor.is_running() { world.node(MONITOR) } else { None };
        let readings = match running {
            Some(Node::Monitor(monitor)) => phi_readings(world, monitor),
            _ => Vec::new(),
        };

        let has_lagged = monitor != NodeState::Works
            || world.ledger().faults_from(|it| *it == Input::Pause(MONITOR)).next().is_some();
        let sender = |&node: &NodeId| {
            let state = NodeState::of(world, node, MONITOR);
            let reading = readings.iter().find(|it| it.watched.node == node).map(|it| Reading {
                detector: it.watched.phi_detector.clone(),
                silence: it.silence,
                phi: it.phi,
                has_heard: it.watched.newest_heartbeat.is_some(),
                is_exact: it.watched.newest_heartbeat.is_some() && !has_lagged,
                has_timed_out: it.watched.fixed_timeout_suspects,
            });

            let is_suspected =
                running.and_then(|it| phi_opinion(it, node)).is_some_and(|it| it.suspected);
            Sender {
                node,
                state,
                is_stalled: state.is_running() && stalled.contains(&node),
                has_altered_link: world
                    .ledger()
                    .faults_from(|it| matches!(it, Input::Link(from, MONITOR, _) if *from == node))
                    .any(|it| it.present),
                has_unread_heartbeats: has_backlog(world, MONITOR, config.interval)
                    && !world.is_cut(node, MONITOR)
                    && world.flights().any(|(it, _)| it.from == node),
                is_suspected,
                reading,
            }
        };

        Facts {
            nodes: nodes.iter().map(sender).collect(),
            monitor,
            is_printed: matches!(running, Some(Node::AsPrintedMonitor(_))),
            settings: config.effective_phi_settings(),
            threshold: config.threshold,
            fixed_timeout: config.fixed,
            interval: config.interval,
            false_alarms: nodes
                .iter()
                .all(|it| !world.is_silent(*it, MONITOR) && !stalled.contains(it))
                .then_some(alarms),
            service,
        }
    }

    /// Returns the silence after which phi reaches its threshold.
    fn patience(&self, reading: &Reading) -> Span {
        reading.detector.timeout(self.threshold, &self.settings)
    }

    /// Returns the gaps in a reading's window, without the two assumed ones with which the window starts.
    pub fn measured_gaps(&self, reading: &Reading) -> Vec<u64> {
        let estimate = self.settings.estimate.us();
        let mut gaps = reading.detector.intervals().peekable();
        gaps.next_if_eq(&(estimate - estimate / 4));
        gaps.next_if_eq(&(estimate + estimate / 4));
        gaps.collect()
    }

    /// Returns the node whose curve is shown: the selected one, or else a suspected or a crashed one, as in the headline.
    pub fn shown(&self, selected: Option<NodeId>) -> Option<(&Sender, &Reading)> {
        let known = self.nodes.iter().rev().filter_map(|it| Some((it, it.reading.as_ref()?)));
        known.max_by_key(|(it, reading)| {
            (
                Some(it.node) == selected,
                it.is_suspected,
                it.state == NodeState::Crashed,
                it.state != NodeState::Works || it.is_stalled,
                reading.has_timed_out,
                it.has_altered_link,
                reading.detector.deviation_us() as u64 / 100_000,
            )
        })
    }
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&areas::WIDE, &areas::COMPACT, &areas::UPRIGHT);
        let shown = self.shown(sheet.selected_node());
        let node = shown.map(|(it, _)| it.node);
        frame::draw_monitor(sheet, shown.map(|(it, _)| it), areas);
        frame::draw_nodes(sheet, self, node, areas);
        draw_users(sheet, areas.users, self.service.clone());
        sheet.part(&["curve"], areas.plot.union(&areas.gaps), |sheet| match shown {
            Some((sender, reading)) => curve::draw(sheet, self, sender, reading, areas),
            None => frame::draw_missing_curve(sheet, self, areas),
        });

        if let Some((sender, reading)) = shown {
            frame::draw_verdicts(sheet, self, sender, reading, areas.verdicts);
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let row = |it: &Sender| {
            let state = it.label().0;
            let text = match it.reading.as_ref().map(|it| phi_text(it.phi)) {
                Some(phi) if it.is_suspected => tr!("{state}. Suspected, with phi {phi}"),
                Some(phi) => tr!("{state}. Trusted, with phi {phi}"),
                None => state.into(),
            };
            (LAB.node_name(it.node), text)
        };

        self.nodes.iter().map(row).collect()
    }
}

/// Formats a time precisely enough to compare it with the fixed timeout.
fn time_text(time: Span) -> String {
    if time < Span::from_secs(1) { format!("{} ms", time.us() / 1_000) } else { brief(time) }
}

fn phi_text(phi: f64) -> String {
    if phi >= 100.0 { "100+".into() } else { format!("{:.1}", phi.abs()) }
}

/// Returns a reading for each node that the monitor has heard from.
pub fn phi_readings<'a>(world: &World<Node>, monitor: &'a Monitor) -> Vec<PhiReading<'a>> {
    let now = world.clock(MONITOR).unwrap_or_default();
    let settings = world.config().effective_phi_settings();
    let of = |watched: &'a MonitoredNode| {
        let silence = watched.phi_detector.last().map_or(Span::ZERO, |last| now.since(last));
        PhiReading { watched, silence, phi: watched.phi_detector.phi_after(silence, &settings) }
    };
    monitor.nodes.iter().filter(|watched| watched.phi_detector.last().is_some()).map(of).collect()
}
