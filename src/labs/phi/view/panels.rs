//! Detail panels: the arrival distribution with the current silence, a phi gauge, and a table of all nodes.

use std::f64::consts::LN_10;

use faultline_kit::detection::phi::{Phi, Settings, Shape};
use faultline_sim::panel::{Curve, Mark, NOW, Scale};
use faultline_sim::{NodeId, Panel, Span, Value, World};

use crate::protocol::fields::{PHI_SCALE, format_phi, to_hundredths};
use crate::protocol::monitor::{Monitor, MonitoredNode};
use crate::protocol::node::Node;
use crate::spec::MONITOR;

/// Returns the panels for one node, from the monitor's point of view.
pub fn panels_for_node(world: &World<Node>, node: NodeId) -> Vec<Panel> {
    let Some((monitor, silence)) = monitor_with_silence(world) else { return Vec::new() };
    let Some(watched) = monitor.monitored_node(node) else { return Vec::new() };
    node_panels(world, watched, silence(watched))
}

/// Returns the run's panels: those of the node with the highest phi, and a table of all nodes.
pub fn panels_for_run(world: &World<Node>) -> Vec<Panel> {
    let Some((monitor, silence)) = monitor_with_silence(world) else {
        return as_printed_panels(world);
    };

    let mut panels = Vec::new();
    if let Some(watched) =
        node_with_highest_phi(world).and_then(|node| monitor.monitored_node(node))
    {
        panels = node_panels(world, watched, silence(watched));
    }

    panels.push(nodes_table(world, monitor, &silence));
    panels
}

/// Returns the node with the highest phi, or `None` if no node has a phi value yet.
pub fn node_with_highest_phi(world: &World<Node>) -> Option<NodeId> {
    let (monitor, silence) = monitor_with_silence(world)?;
    let settings = world.config().effective_phi_settings();
    let heard = monitor.nodes.iter().filter(|watched| watched.phi_detector.last().is_some());
    let phi = |watched: &&MonitoredNode| {
        to_thousandths(watched.phi_detector.phi_after(silence(watched), &settings))
    };
    heard.max_by_key(phi).map(|watched| watched.node)
}

/// Returns a short note on a node's phi, for the monitor's beliefs.
pub fn phi_note(world: &World<Node>, of: NodeId) -> String {
    let Some((monitor, silence)) = monitor_with_silence(world) else { return "as printed".into() };
    match monitor.monitored_node(of) {
        Some(watched) if watched.phi_detector.last().is_some() => {
            let settings = world.config().effective_phi_settings();
            let phi = watched.phi_detector.phi_after(silence(watched), &settings);
            format!("phi is {}", format_phi(phi))
        }
        Some(_) | None => "no heartbeat yet".into(),
    }
}

/// Returns the monitor, and a function that gives the time since each node's last heartbeat on the monitor's clock.
/// Returns `None` if the monitor is down or runs the course's code.
fn monitor_with_silence(
    world: &World<Node>,
) -> Option<(&Monitor, impl Fn(&MonitoredNode) -> Span)> {
    let now = world.clock(MONITOR)?;
    match world.node(MONITOR)? {
        Node::Monitor(monitor) => Some((monitor, move |watched: &MonitoredNode| {
            watched.phi_detector.last().map_or(Span::ZERO, |last| now.since(last))
        })),
        Node::Sender(_) | Node::AsPrintedMonitor(_) => None,
    }
}

/// Number of points in a curve.
const CURVE_POINTS: u64 = 48;

fn node_panels(world: &World<Node>, watched: &MonitoredNode, silence: Span) -> Vec<Panel> {
    if watched.phi_detector.last().is_none() {
        return Vec::new();
    }

    let config = world.config();
    let settings = world.config().effective_phi_settings();
    let phi = watched.phi_detector.phi_after(silence, &settings);
    let timeout = watched.phi_detector.timeout(config.threshold, &settings);

    let most = (config.threshold * 200.0) as u64;
    let gauge = Panel::Gauge {
        title: "Phi",
        scale: PHI_SCALE,
        value: to_hundredths(phi).min(most),
        max: most,
        marks: vec![Mark { name: "threshold", at: to_hundredths(config.threshold) }],
    };

    let end = timeout.max(config.fixed).0 * 5 / 4;
    let marks = vec![
        Mark { name: NOW, at: silence.0.min(end) / 1_000 },
        Mark { name: "suspected", at: timeout.0 / 1_000 },
        Mark { name: "fixed timeout", at: config.fixed.0 / 1_000 },
    ];

    let at = |index: u64| Span(end * index / CURVE_POINTS);
    let line = |name, height: &dyn Fn(Span) -> f64| {
        let point = |index| (at(index).0 / 1_000, (height(at(index)) * 1_000.0) as u64);
        Curve { name, points: (0..=CURVE_POINTS).map(point).collect() }
    };

    let curve = Panel::Curve {
        title: "When the next heartbeat should arrive",
        across: ("silence", Scale::whole("ms")),
        up: ("share of the peak", Scale::whole("‰")),
        curves: vec![
            line("expected now", &|silence| {
                relative_density(&watched.phi_detector, silence, &settings)
            }),
            line("still to come", &|silence| {
                libm::exp(-watched.phi_detector.phi_after(silence, &settings) * LN_10)
            }),
        ],
        marks,
    };
    vec![gauge, curve]
}

/// Returns the probability density of an arrival after `silence`, relative to its peak.
fn relative_density(phi: &Phi, silence: Span, settings: &Settings) -> f64 {
    let beyond = silence.0 as f64 - settings.pause.0 as f64;
    match settings.shape {
        Shape::Logistic | Shape::Normal => {
            let deviation = phi.deviation_us().max(settings.deviation_min.0 as f64);
            let y = (beyond - phi.mean_us()) / deviation;
            libm::exp(-y * y / 2.0)
        }
        Shape::Exponential => libm::exp(-(beyond / phi.mean_us()).max(0.0)),
    }
}

fn nodes_table(
    world: &World<Node>,
    monitor: &Monitor,
    silence: &impl Fn(&MonitoredNode) -> Span,
) -> Panel {
    let config = world.config();
    let settings = world.config().effective_phi_settings();
    let row = |watched: &MonitoredNode| {
        let word = |suspected| Value::Word(if suspected { "failed" } else { "up" });
        let mean = watched.phi_detector.mean_us();
        let deviation = watched.phi_detector.deviation_us();
        let phi = watched.phi_detector.phi_after(silence(watched), &settings);
        let known = watched.phi_detector.last().is_some();
        let text = |text: String| if known { Value::Text(text) } else { Value::None };
        vec![
            watched.node.into(),
            text(Span(mean as u64).to_string()),
            text(Span(deviation as u64).to_string()),
            text(watched.phi_detector.timeout(config.threshold, &settings).to_string()),
            text(format_phi(phi)),
            word(watched.is_suspected),
            word(watched.fixed_timeout_suspects),
        ]
    };

    Panel::Table {
        title: "What the monitor has learned",
        columns: vec![
            "node",
            "mean",
            "deviation",
            "timeout",
            "phi",
            "by phi",
            "by the fixed timeout",
        ],
        rows: monitor.nodes.iter().map(row).collect(),
    }
}

/// Returns a table of the intervals that the course's code has recorded. Because of its bug, every second entry is
/// really a time stamp.
fn as_printed_panels(world: &World<Node>) -> Vec<Panel> {
    let Some(Node::AsPrintedMonitor(printed)) = world.node(MONITOR) else { return Vec::new() };
    let row = |entry: &crate::protocol::printed::NodeEntry| {
        let skipped = entry.intervals.len().saturating_sub(4);
        let last: Vec<String> = entry
            .intervals
            .iter()
            .skip(skipped)
            .map(|seconds| {
                let ms = libm::round(seconds.abs() * 1_000.0) as u64;
                Scale { unit: "s", decimals: 3 }.text(ms)
            })
            .collect();

        vec![
            entry.node.into(),
            last.join(", ").into(),
            format_phi(entry.last_phi).into(),
            Value::Word(if entry.suspected { "failed" } else { "up" }),
        ]
    };

    vec![Panel::Table {
        title: "arrival_intervals",
        columns: vec!["node", "last four", "phi", "believed"],
        rows: printed.entries.iter().map(row).collect(),
    }]
}

fn to_thousandths(phi: f64) -> u64 {
    (phi.clamp(0.0, 1e9) * 1_000.0) as u64
}
