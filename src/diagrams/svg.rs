//! The space–time diagram as a standalone SVG, for slides, paper and previews.
//!
//! The image needs no style sheet, script or font. It loses no information in black and white, because every state has
//! its own line style and every message outcome has its own shape. A *blank* diagram has the lifelines and the actions
//! but no messages, so that learners can draw the messages themselves.

use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

use crate::{ArrowEnd, Diagram, DiagramReader, Lane, LaneState, MessageArrow, PointKind};
use faultline_play::Session;
use faultline_sim::faults::FaultStage;
use faultline_sim::language::markup::escape_html;
use faultline_sim::round::smallest_round;
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Look, NodeId, Span, Step, StepIndex, Time};

/// The width of the image, in SVG units.
pub const WIDTH: i64 = 1_200;

/// The left margin, for the nodes' names.
const MARGIN_LEFT: i64 = 56;
/// The top margin, which holds the title.
const MARGIN_TOP: i64 = 44;
const MARGIN_BOTTOM: i64 = 40;
/// The distance between two lifelines.
const LANE_PITCH: i64 = 58;

/// Maximum number of steps drawn. The latest are kept.
const DRAWN_STEPS_MAX: u64 = 4_000;

/// The options for exporting a diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct DiagramOptions {
    /// The heading above the diagram.
    pub title: String,
    /// The start of the time window.
    pub from: Time,
    /// The end of the time window.
    pub to: Time,
    /// Whether to omit the messages, so that they can be drawn by hand.
    pub blank: bool,
}

/// Returns the SVG diagram of a window of a session's run. The session's position is unchanged afterwards.
pub fn diagram(session: &mut Session, options: &DiagramOptions) -> String {
    let mut steps = session.marks().between(options.from, options.to);
    steps.start = steps.start.max(steps.end.saturating_sub(DRAWN_STEPS_MAX));
    let here = (session.position(), session.clock());
    let diagram = read_diagram(session, steps, options);
    session.back_to(here);
    render_document(&diagram, options)
}

fn read_diagram(
    session: &mut Session,
    range: Range<StepIndex>,
    options: &DiagramOptions,
) -> Diagram {
    session.seek_step(range.end);
    let scene = session.scene();
    let window = (options.from, options.to);
    DiagramReader::default().read_each(session, &scene, window, range)
}

/// The colour of each kind of line.
struct Colours {
    leader: &'static str,
    candidate: &'static str,
    message: &'static str,
    lost_message: &'static str,
    action: &'static str,
    text: &'static str,
    violation: &'static str,
    failure: &'static str,
}

const COLOURS: Colours = Colours {
    leader: "#2450d8",
    candidate: "#b87c00",
    message: "#565b67",
    lost_message: "#bd340c",
    action: "#d43c0c",
    text: "#bd340c",
    violation: "#b3002d",
    failure: "#d43c0c",
};

/// Colours for a black-and-white printer.
const MONOCHROME_COLOURS: Colours = Colours {
    leader: "#000",
    candidate: "#000",
    message: "#333",
    lost_message: "#000",
    action: "#000",
    text: "#000",
    violation: "#000",
    failure: "#555",
};

/// The mapping from times and lanes to image coordinates.
struct Axes {
    from: Time,
    duration: Span,
    width: i64,
    top: i64,
    /// The distance between two lifelines.
    lane_pitch: i64,
    lane_count: usize,
    /// Everything after this time is left blank.
    blank_after: Time,
    colours: &'static Colours,
}

impl Axes {
    /// Returns the x coordinate of a time, in tenths of a unit.
    fn x_in_tenths(&self, time: Time) -> i64 {
        let along = time.0 as i128 - self.from.0 as i128;
        let room = i128::from((self.width - MARGIN_LEFT - 16) * 10);
        let x = along * room / i128::from(self.duration.us().max(1));
        MARGIN_LEFT * 10 + x.clamp(-400, room + 400) as i64
    }

    fn y_in_tenths(&self, row: usize) -> i64 {
        (self.top + self.lane_pitch / 2 + self.lane_pitch * row as i64) * 10
    }

    /// Returns the y coordinate of the bottom of the last lane. The time labels go below it.
    fn bottom(&self) -> i64 {
        self.top + self.lane_pitch * self.lane_count.max(1) as i64
    }

    fn height(&self) -> i64 {
        self.bottom() + MARGIN_BOTTOM
    }
}

/// Formats a coordinate that is given in tenths.
fn format_tenths(tenths: i64) -> String {
    let sign = if tenths < 0 { "-" } else { "" };
    let whole = tenths.abs() / 10;
    let rest = tenths.abs() % 10;
    if rest == 0 { format!("{sign}{whole}") } else { format!("{sign}{whole}.{rest}") }
}

fn render_document(diagram: &Diagram, options: &DiagramOptions) -> String {
    let axes = Axes {
        from: diagram.from,
        duration: diagram.to.since(diagram.from),
        width: WIDTH,
        top: MARGIN_TOP,
        lane_pitch: LANE_PITCH,
        lane_count: diagram.lanes.len(),
        blank_after: diagram.to,
        colours: &COLOURS,
    };

    let height = axes.height();
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {height}\" width=\"{WIDTH}\" \
         height=\"{height}\" role=\"img\" font-family=\"system-ui,sans-serif\" font-size=\"13\" \
         fill=\"#171a21\">\n<title>{}</title>\n<rect width=\"{WIDTH}\" height=\"{height}\" \
         fill=\"#fff\"/>\n<text x=\"16\" y=\"26\" font-size=\"17\" font-weight=\"600\">{}</text>\n",
        escape_html(&options.title),
        escape_html(&options.title),
    );

    draw_contents(diagram, &axes, options.blank, &mut svg);
    svg.push_str("</svg>\n");
    svg
}

/// Returns a black-and-white diagram for a printed page. Everything after `until` is left blank, to be drawn by hand.
pub(crate) fn on_paper(diagram: &Diagram, until: Time) -> String {
    let lanes = diagram.lanes.len();
    let axes = Axes {
        from: diagram.from,
        duration: diagram.to.since(diagram.from),
        width: PRINT_SIZE.0,
        top: 24,
        lane_pitch: (PRINT_SIZE.1 / lanes.max(1) as i64).clamp(26, 50),
        lane_count: lanes,
        blank_after: until,
        colours: &MONOCHROME_COLOURS,
    };

    let (width, height) = (PRINT_SIZE.0, axes.height());
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" role=\"img\" \
         font-family=\"system-ui,sans-serif\" font-size=\"13\" fill=\"#000\">\n\
         <title>Space–time diagram from {} to {}</title>\n",
        diagram.from, diagram.to,
    );

    draw_contents(diagram, &axes, false, &mut svg);
    if until < diagram.to {
        let x = format_tenths(axes.x_in_tenths(until));
        let foot = axes.bottom();
        svg.push_str(&format!(
            "<path d=\"M{x} 16V{foot}\" stroke=\"#000\" stroke-width=\"2\"/>\n\
             <text x=\"{x}\" y=\"12\" text-anchor=\"middle\" font-weight=\"600\">now</text>\n"
        ));
    }

    svg.push_str("</svg>\n");
    svg
}

/// The width of a printed diagram and the approximate height of all its lanes, in CSS pixels. A4 and Letter pages have
/// space for 700 by 960.
const PRINT_SIZE: (i64, i64) = (700, 300);

fn draw_contents(diagram: &Diagram, axes: &Axes, blank: bool, svg: &mut String) {
    draw_failures(diagram, axes, svg);
    draw_time_axis(axes, svg);
    for (row, lane) in diagram.lanes.iter().enumerate() {
        draw_lifeline(lane, row, axes, svg);
    }

    draw_density(diagram, axes, svg);
    if !blank {
        // Label only one message of each broadcast.
        let mut named: BTreeSet<(NodeId, &'static str, Time)> = BTreeSet::new();
        let is_labelled = diagram.slants.len() <= axes.width as usize / 15;
        for arrow in &diagram.slants {
            let first = named.insert((arrow.from, arrow.kind, arrow.sent_at));
            draw_message(arrow, diagram, axes, is_labelled && first, svg);
        }
    }

    draw_points(diagram, axes, svg);
}

/// Draws the message counts of a dense diagram: arrivals above each lifeline, and losses below it.
fn draw_density(diagram: &Diagram, axes: &Axes, svg: &mut String) {
    let Some(density) = &diagram.density else { return };
    let most = i64::from(density.most.max(1));
    let high = |count: u32| i64::from(count) * (axes.lane_pitch / 2 - 2) * 10 / most;

    for (row, bins) in density.lanes.iter().enumerate() {
        let y = axes.y_in_tenths(row);
        for bin in bins.iter().filter(|bin| bin.at < axes.blank_after) {
            let x = axes.x_in_tenths(bin.at).max(MARGIN_LEFT * 10);
            let end = axes.x_in_tenths(bin.at + density.stretch);
            let up = high(bin.arrived);
            let down = high(bin.lost);

            let wide = format_tenths((end - x - 10).max(10));
            svg.push_str(&format!(
                "<path d=\"M{} {}h{wide}v{}h-{wide}z\" fill=\"#999\"/>",
                format_tenths(x),
                format_tenths(y - up),
                format_tenths(up),
            ));

            if down > 0 {
                svg.push_str(&format!(
                    "<path d=\"M{} {}h{wide}v{}h-{wide}z\"/>",
                    format_tenths(x),
                    format_tenths(y),
                    format_tenths(down)
                ));
            }
        }
    }
}

/// Shades and labels the intervals in which users were not served.
fn draw_failures(diagram: &Diagram, axes: &Axes, svg: &mut String) {
    for stretch in &diagram.failing {
        let from = axes.x_in_tenths(stretch.from);
        let to = axes.x_in_tenths(stretch.to);
        let top = axes.top;
        let Colours { failure: failing, text: words, .. } = axes.colours;
        svg.push_str(&format!(
            "<rect x=\"{}\" y=\"{top}\" width=\"{}\" height=\"{}\" fill=\"{failing}\" \
             fill-opacity=\"0.14\"/>\n<text x=\"{}\" y=\"{}\" font-size=\"12\" \
             fill=\"{words}\">{}</text>\n",
            format_tenths(from),
            format_tenths((to - from).max(10)),
            axes.bottom() - top,
            format_tenths(from + 40),
            top - 4,
            escape_html(&stretch.text),
        ));
    }
}

/// Draws ticks at round times along the bottom, far enough apart for their labels.
fn draw_time_axis(axes: &Axes, svg: &mut String) {
    let tick = smallest_round(|tick| axes.duration.us() / tick <= axes.width as u64 / 100);
    let top = axes.top;
    let foot = axes.bottom();
    let mut time = axes.from.0.div_ceil(tick) * tick;
    while time <= axes.from.0 + axes.duration.us() {
        let x = format_tenths(axes.x_in_tenths(Time(time)));
        svg.push_str(&format!(
            "<path d=\"M{x} {top}V{foot}\" stroke=\"#e5e3dc\"/>\n<text x=\"{x}\" y=\"{}\" \
             text-anchor=\"middle\" font-size=\"12\" fill=\"#565b67\">{}</text>\n",
            foot + 20,
            Time(time),
        ));
        time = time.saturating_add(tick);
    }
}

fn draw_lifeline(lane: &Lane, row: usize, axes: &Axes, svg: &mut String) {
    let y = axes.y_in_tenths(row);
    svg.push_str(&format!(
        "<text x=\"{}\" y=\"{}\" text-anchor=\"end\" font-weight=\"600\">{}</text>\n",
        MARGIN_LEFT - 12,
        format_tenths(y + 45),
        lane.id,
    ));

    if axes.blank_after < axes.from + axes.duration {
        let from = format_tenths(axes.x_in_tenths(axes.blank_after));
        let to = format_tenths(axes.x_in_tenths(axes.from + axes.duration));
        svg.push_str(&format!("<path d=\"M{from} {}H{to}\" stroke=\"#bbb\"/>\n", format_tenths(y)));
    }

    for (from, to, state) in lane.states.iter().filter(|(from, ..)| *from < axes.blank_after) {
        let start = axes.x_in_tenths(*from);
        let from = format_tenths(start);
        let to = format_tenths(axes.x_in_tenths((*to).min(axes.blank_after)));
        let mut line = |y: i64, style: &str| {
            svg.push_str(&format!("<path d=\"M{from} {}H{to}\" {style}/>\n", format_tenths(y)));
        };

        match state {
            LaneState::Role(Look::Leader) => {
                let style = format!("stroke=\"{}\" stroke-width=\"2.6\"", axes.colours.leader);
                line(y - 26, &style);
                line(y + 26, &style);
            }
            LaneState::Role(Look::Candidate) => {
                let ink = axes.colours.candidate;
                line(y, &format!("stroke=\"{ink}\" stroke-width=\"5\" stroke-dasharray=\"7 5\""));
            }
            LaneState::Role(Look::Follower | Look::Server | Look::Store | Look::Relay) => {
                line(y, "stroke=\"#565b67\" stroke-width=\"2\"");
            }
            LaneState::Role(Look::Client) => line(y, "stroke=\"#828792\" stroke-width=\"1.5\""),
            LaneState::Paused => {
                line(y, "stroke=\"#828792\" stroke-width=\"2\" stroke-dasharray=\"2 5\"");
            }
            LaneState::Down => {
                line(y, "stroke=\"#d3d1ca\" stroke-width=\"1\" stroke-dasharray=\"1 7\"");
                svg.push_str(&cross_path(start, y, 7));
            }
        }
    }

    let busy = lane.badges.len() > 20;
    for (time, badge) in lane.badges.iter().filter(|(time, _)| !busy && *time <= axes.blank_after) {
        let x = format_tenths(axes.x_in_tenths(*time) + 30);
        let y = format_tenths(y - 80);
        svg.push_str(&format!(
            "<text x=\"{x}\" y=\"{y}\" font-size=\"11\" fill=\"#565b67\">{}</text>\n",
            escape_html(badge)
        ));
    }
}

fn draw_message(
    arrow: &MessageArrow,
    diagram: &Diagram,
    axes: &Axes,
    is_labelled: bool,
    svg: &mut String,
) {
    if arrow.sent_at > axes.blank_after {
        return;
    }

    let x1 = axes.x_in_tenths(arrow.sent_at);
    let y1 = axes.y_in_tenths(diagram.row(arrow.from));
    let mut x2 = axes.x_in_tenths(arrow.ends_at);
    let mut y2 = axes.y_in_tenths(diagram.row(arrow.to));

    // If the message is still in flight where the blank part of the diagram begins, hide its outcome.
    let open = arrow.ends_at > axes.blank_after;
    if open {
        let known = axes.x_in_tenths(axes.blank_after);
        (x2, y2) = (known, y1 + (y2 - y1) * (known - x1) / (x2 - x1).max(1));
    }

    let dead = !open
        && match arrow.end {
            ArrowEnd::Arrived => false,
            ArrowEnd::Lost(_) => true,
            ArrowEnd::Flying(fate) => {
                !matches!(fate, DeliveryOutcome::Travelling | DeliveryOutcome::Waiting)
            }
        };

    if dead {
        // End a lost message short of its receiver.
        x2 = x1 + (x2 - x1) * 8 / 10;
        y2 = y1 + (y2 - y1) * 8 / 10;
    }

    let stroke = if dead { axes.colours.lost_message } else { axes.colours.message };
    svg.push_str(&format!(
        "<g><title>{} {} to {}: {}</title><path d=\"M{} {}L{} {}\" stroke=\"{stroke}\"/>",
        arrow.kind,
        arrow.from,
        arrow.to,
        escape_html(&arrow.text),
        format_tenths(x1),
        format_tenths(y1),
        format_tenths(x2),
        format_tenths(y2),
    ));

    if dead {
        svg.push_str(&cross_path(x2, y2, 5));
    } else if !open {
        svg.push_str(&format!(
            "<circle cx=\"{}\" cy=\"{}\" r=\"2.5\"/>",
            format_tenths(x2),
            format_tenths(y2)
        ));
    }

    if is_labelled {
        let x = x1 + (x2 - x1) * 3 / 10;
        let y = y1 + (y2 - y1) * 3 / 10;
        svg.push_str(&format!(
            "<text x=\"{}\" y=\"{}\" font-size=\"10\" stroke=\"#fff\" stroke-width=\"3\" \
             paint-order=\"stroke\">{}</text>",
            format_tenths(x + 30),
            format_tenths(y),
            arrow.kind,
        ));
    }
    svg.push_str("</g>\n");
}

/// Draws the inputs and violations, each as a marker at its node or as a line across all lanes.
fn draw_points(diagram: &Diagram, axes: &Axes, svg: &mut String) {
    let top_of_all = axes.top;
    let foot = axes.bottom();

    for point in diagram.points.iter().filter(|point| point.time <= axes.blank_after) {
        let fill = match point.kind {
            PointKind::Input => axes.colours.action,
            PointKind::Violation => axes.colours.violation,
            PointKind::Timer | PointKind::Start | PointKind::Held | PointKind::Arrival => continue,
        };

        let x = format_tenths(axes.x_in_tenths(point.time));
        let (mark, words) = match point.node {
            Some(node) => {
                let y = axes.y_in_tenths(diagram.row(node));
                let top = format_tenths(y - 60);
                (format!("M{x} {top}l6 6l-6 6l-6 -6z\" fill=\"{fill}"), y + 200)
            }
            None => (format!("M{x} {top_of_all}V{foot}\" stroke-dasharray=\"5 4"), foot * 10 - 40),
        };

        svg.push_str(&format!(
            "<g><title>{}: {}</title><path d=\"{mark}\" stroke=\"{fill}\"/><text x=\"{}\" y=\"{}\" \
             font-size=\"11\" fill=\"{}\" stroke=\"#fff\" stroke-width=\"3\" \
             paint-order=\"stroke\">{}</text></g>\n",
            point.time,
            escape_html(&point.text),
            format_tenths(axes.x_in_tenths(point.time) + 40),
            format_tenths(words),
            axes.colours.text,
            escape_html(&point.text),
        ));
    }
}

/// Returns a cross centred on a point, with arms of length `arm`.
fn cross_path(x: i64, y: i64, arm: i64) -> String {
    let left = format_tenths(x - arm * 10);
    let top = format_tenths(y - arm * 10);
    let right = format_tenths(x + arm * 10);
    let across = 2 * arm;
    format!(
        "<path d=\"M{left} {top}l{across} {across}M{right} {top}l-{across} {across}\" \
         stroke=\"#171a21\" stroke-width=\"2\"/>"
    )
}

/// Returns the most informative window of a run. The window starts shortly before the first fault, or at the beginning
/// of the run if there is no fault. The window ends at the first recovery, or once `messages` messages have been sent.
pub fn most_informative_window(steps: &[Rc<Step>], messages: usize) -> (Time, Time) {
    let comes_to = |step: &Step, stage| step.faults.iter().any(|change| change.stage == stage);
    let first =
        steps.iter().position(|step| comes_to(step, FaultStage::Introduced)).unwrap_or_default();
    let mut sent = 0;

    let mut over = false;
    let included = steps[first..].iter().take_while(|step| {
        let before = !over && sent <= messages;
        sent += step.sent.len();
        over |= comes_to(step, FaultStage::Recovered);
        before
    });

    let fault = steps.get(first).map_or(Time::ZERO, |step| step.time);
    let span =
        included.last().map_or(Span::ZERO, |step| step.time.since(fault)).max(MIN_WINDOW_LENGTH);
    let around = Span(span.us() / 6);
    (Time(fault.0.saturating_sub(around.us())), fault + span + around)
}

/// The minimum length of the window that `most_informative_window` returns. A shorter window would show nothing.
const MIN_WINDOW_LENGTH: Span = Span::from_ms(20);
