//! What the pictures of the failure detectors share: a trace of heartbeats, and the true state of a monitored node.

use faultline_sim::{Condition, NodeId, Protocol, Service, World, tr};

use crate::{Brush, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, stroke, xy};

/// The height of a trace's baseline, as a share of the trace's area from the top.
pub const BASELINE: f64 = 0.74;

/// The true state of a node, which its monitor cannot see.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeState {
    /// The node responds without delay, and can reach the monitor.
    Works,
    /// The node runs, but its link to the monitor is cut.
    CutOff,
    /// The node runs, but responds late.
    Slow,
    /// The node is paused.
    Paused,
    /// The node is down.
    Crashed,
}

impl NodeState {
    /// Returns the state of `node`, as it affects `monitor`.
    pub fn of<P: Protocol>(world: &World<P>, node: NodeId, monitor: NodeId) -> NodeState {
        match world.condition(node) {
            Some(Condition::Down) => NodeState::Crashed,
            Some(Condition::Paused) => NodeState::Paused,
            _ if node != monitor && world.is_cut(node, monitor) => NodeState::CutOff,
            Some(Condition::Up) if !world.is_prompt(node) => NodeState::Slow,
            _ => NodeState::Works,
        }
    }

    /// Returns whether the node is neither paused nor down.
    pub fn is_running(self) -> bool {
        !matches!(self, NodeState::Paused | NodeState::Crashed)
    }

    /// Returns a label of at most seven letters, and its tone.
    pub fn label(self) -> (&'static str, Tone) {
        match self {
            NodeState::Works => (tr!("Works"), Tone::Quiet),
            NodeState::CutOff => (tr!("Link cut"), Tone::Bad),
            NodeState::Slow => (tr!("Slow"), Tone::Bad),
            NodeState::Paused => (tr!("Paused"), Tone::Bad),
            NodeState::Crashed => (tr!("Crashed"), Tone::Bad),
        }
    }
}

/// Draws a node as a disc with its number. Any tone but [`Tone::Plain`] tints the disc.
pub fn draw_numbered_node(sheet: &mut Sheet, node: NodeId, centre: Point, radius: f64, tone: Tone) {
    let colours = crate::palette(tone);
    sheet.node(node, Rect::around(centre, radius.max(12.0)), |sheet| {
        sheet.process(centre, radius, Tone::Plain, "");
        if sheet.condition(node) == Condition::Down {
            return;
        }
        if tone != Tone::Plain {
            sheet.circle(centre, radius, fill(colours.tint).edge(colours.line, 2.2));
        }
        let style = bold((radius * 0.85).min(30.0), colours.text);
        sheet.text_in(Rect::around(centre, radius), &node.number().to_string(), style);
    });
}

/// Draws a user at the left of `area`, beside the number of nodes that are usable: both running and trusted.
pub fn draw_users(sheet: &mut Sheet, area: Rect, service: Service) {
    let Service { failing, total, failed, .. } = service;
    let side = sheet.pick(50.0, 26.0, 26.0);
    let served = total.saturating_sub(failing);
    let (sign, tone) = if failed { (Sign::Wrong, Tone::Bad) } else { (Sign::Right, Tone::Plain) };
    let is_measured =
        failed || sheet.seconds() > 0.0 && sheet.scene().requests.totals().served() > 0;
    let count = if is_measured { tr!("{served} of {total}") } else { "–".into() };

    sheet.person(
        area.offset(side / 2.0, side / 2.0),
        side,
        Paint::Ink,
        is_measured.then_some(sign),
    );

    let style = sheet.title_style(tone).fit(area.width() - side * 1.25);
    // Translators: {served} of {total} nodes are both running and trusted.
    let label = if sheet.is_wide() { tr!("Nodes usable") } else { tr!("Usable") };
    sheet.caption(area.offset(side * 1.25, side * 0.46), &count, style, (label, Tone::Quiet));
}

/// Draws a line across `area` with a spike at each of the ascending x coordinates. A spike extends up to `reach` to
/// each side.
pub fn draw_heartbeats(sheet: &mut Sheet, area: Rect, beats: &[f64], reach: f64) {
    let mut line = vec![area.at(0.0, BASELINE)];
    for point in beats.iter().flat_map(|x| spike(area, *x, reach)) {
        // Heartbeats that arrive together must not make the line run backwards.
        let earliest = line.last().map_or(area.left, |it| it.x);
        line.push(xy(point.x.max(earliest), point.y));
    }
    line.push(area.at(1.0, BASELINE));
    sheet.path(&line, stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0)));
}

/// Draws a dashed spike for each heartbeat that was sent but lost.
pub fn draw_lost_heartbeats(sheet: &mut Sheet, area: Rect, beats: &[f64], reach: f64) {
    for line in beats.iter().map(|x| spike(area, *x, reach)).filter(|it| !it.is_empty()) {
        sheet.path(&line, Brush::RESERVED);
    }
}

/// Draws a dotted baseline across `area`, for a silence.
pub fn draw_silence(sheet: &mut Sheet, area: Rect) {
    let dot =
        |index| Rect::around(area.at(1.0, BASELINE).moved(f64::from(index) * -9.0 - 2.0, 0.0), 1.4);
    let dots: Vec<Rect> = (0..(area.width() / 9.0) as u32).rev().map(dot).collect();
    if !dots.is_empty() {
        sheet.rects(&dots, 1.4, fill(Paint::Line));
    }
}

/// Returns the corners of a spike, or none if its peak is outside the area.
fn spike(area: Rect, x: f64, reach: f64) -> Vec<Point> {
    if x < area.left || x > area.right {
        return Vec::new();
    }
    let corner = |(across, down): (f64, f64)| {
        xy((x + across * reach).max(area.left).min(area.right), area.at(0.0, down).y)
    };
    [(-0.7, BASELINE), (0.0, 0.0), (0.6, 1.0), (1.0, BASELINE)].map(corner).into()
}
