//! Draws the nodes, and the monitor's card with its detectors and their false alarms.

use faultline_picture::boxes::{self, Place};
use faultline_picture::heartbeats::{BASELINE, NodeState, draw_numbered_node};
use faultline_picture::{Paint, Point, Rect, Sheet, Sign, Tone, fill, palette, stroke, xy};
use faultline_sim::language::translate;
use faultline_sim::stage::{ClickAction, Key};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{tr, trn};

use super::areas::Areas;
use super::{DetectorResult, Facts, Watched, milliseconds};
use crate::LAB;
use crate::protocol::ensemble::DetectorKind;
use crate::protocol::node::MONITOR;

/// Number of crosses in each of the two lines of a detector's false alarms.
const CROSSES_PER_LINE: u64 = 10;

pub fn draw_nodes(sheet: &mut Sheet, facts: &Facts, shown: &Watched, areas: &Areas) {
    let node = shown.trace.node;
    let centre = areas.node.centre();
    let radius = areas.node.width() / 2.0;
    let end = areas.trace.at(0.0, BASELINE);
    let link = [xy(areas.node.right + 3.0, end.y), end];

    let brush = stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0));
    let has_crashed_in_trace = shown.state == NodeState::Crashed
        && shown.trace.current.is_crash()
        && facts.monitor.is_running();
    if has_crashed_in_trace {
        sheet.path(&link, brush);
        sheet.cut_mark((node, MONITOR), &link);
    } else {
        sheet.link((node, MONITOR), &link, brush);
    }
    sheet.link_target((node, MONITOR), &[end, areas.trace.at(1.0, BASELINE)]);

    if facts.is_only_node() && !has_crashed_in_trace {
        draw_numbered_node(sheet, node, centre, radius, Tone::Special);
    } else {
        // The node itself is drawn in the row, or where it crashed, so this disc only labels its trace.
        let tone = if shown.state == NodeState::Crashed { Tone::Bad } else { Tone::Special };
        let colours = palette(tone);
        sheet.circle(centre, radius, fill(colours.tint).edge(colours.line, 2.5));
        sheet.write(areas.node, Place::Centre, &[boxes::title(node.number(), tone)]);
    }

    if !facts.is_only_node() {
        draw_row(sheet, facts, areas);
        sheet.control(Key("trace", 0), areas.node, ClickAction::Node(node), &LAB.node_name(node));
    }
    if let Some(area) = areas.caption {
        draw_caption(sheet, facts, shown, area);
    }
}

/// Counts the heartbeats of a node that take longer than any ordinary gap.
pub fn draw_stuck_heartbeats(sheet: &mut Sheet, facts: &Facts, shown: &Watched, areas: &Areas) {
    let scene = sheet.scene();
    let travelling = scene.messages.iter().filter(|it| it.fate == DeliveryOutcome::Travelling);
    let count = travelling
        .map(|it| &it.message)
        .filter(|it| it.from == shown.trace.node && it.kind == "HEARTBEAT")
        .filter(|it| {
            it.arrives_at > scene.time && it.arrives_at.since(it.sent_at) > facts.ordinary_gap
        })
        .count();

    // The label needs the room above a flat line.
    let is_silent = shown.state == NodeState::Works
        && scene.time.since(shown.trace.current.start) > facts.ordinary_gap;
    if count > 0 && is_silent && areas.has_high_rows() {
        let at = xy(areas.current.centre().x, areas.trace.at(0.0, BASELINE / 2.0).y);
        let text = trn!(count, "{count} heartbeat stuck", "{count} heartbeats stuck");
        sheet.keyed(Key("stuck", 0), |sheet| {
            sheet.pill(at, &text, Tone::Special);
        });
    }
}

/// Draws every node in a place of its own, which it keeps when its trace is shown.
fn draw_row(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let count = facts.nodes.len();
    let grid = if count > 4 { (count.div_ceil(2).max(4), 2) } else { (count.max(3), 1) };
    let grid = if sheet.is_upright() { (count.max(7), 1) } else { grid };

    for (index, node) in facts.nodes.iter().enumerate() {
        let cell = areas.nodes.cell(index, grid, 3.0);
        let is_level = grid.1 == 1 && !sheet.is_upright();
        let y = if is_level { areas.node.centre().y } else { cell.centre().y };
        let radius = (cell.width() / 2.0).min(sheet.pick(18.0, 13.0, 13.0));
        let tone = if node.suspicions > 0 { Tone::Seen } else { Tone::Plain };
        draw_numbered_node(sheet, node.trace.node, xy(cell.centre().x, y), radius, tone);
    }
}

fn draw_caption(sheet: &mut Sheet, facts: &Facts, shown: &Watched, area: Rect) {
    let count = facts.nodes.len();
    let title = boxes::title(trn!(count, "One node", "{count} nodes"), Tone::Plain);
    let traces = || facts.nodes.iter().map(|it| &it.trace);
    let (lost, sent) = traces().fold((0, 0), |(lost, sent), it| (lost + it.lost, sent + it.sent));
    let is_lossy = lost > 0 && !traces().any(|it| it.was_cut);
    let is_beating = facts.nodes.iter().all(|it| it.state != NodeState::Slow)
        && !shown.trace.earlier.iter().any(|it| matches!(it.fault, Some((NodeState::Slow, _))))
        && facts.nodes.iter().any(|it| matches!(it.state, NodeState::Works | NodeState::CutOff));

    let percent = ((100 * lost + sent / 2) / sent.max(1)).max(1);
    let notes = [
        is_beating.then(|| tr!("A heartbeat every {interval}", interval = facts.interval)),
        // Translators: the share of all heartbeats.
        is_lossy.then(|| tr!("Network loss so far: {percent} %")),
    ];

    let [beats, loss] = notes.map(|it| boxes::note(it.unwrap_or_default(), Tone::Quiet));
    sheet.write(area, Place::TopLeft, &[title, beats, loss]);
}

pub fn draw_monitor(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    sheet.node(MONITOR, areas.monitor, |sheet| {
        sheet.card(areas.monitor, Tone::Plain);
        let head = Rect {
            left: if facts.monitor == NodeState::Works { 25.0 } else { 31.0 },
            ..areas.headings()
        };

        let title =
            sheet.write(head, Place::Left, &[boxes::title(LAB.node_name(MONITOR), Tone::Plain)]);
        if facts.monitor == NodeState::Slow {
            let (state, tone) = facts.monitor.label();
            sheet.write(head.after(title, sheet.gap()), Place::Left, &[boxes::note(state, tone)]);
        }

        for (index, result) in facts.results.iter().enumerate() {
            let row = areas.row(index);
            if facts.is_marked(result) {
                let mark = Rect { left: row.left - 8.0, right: row.left - 4.0, ..row };
                sheet.rect(mark, 2.0, fill(Paint::Seen));
            }
            sheet.path(&[row.at(0.0, 0.0), row.at(1.0, 0.0)], stroke(Paint::Wire, 0.7));
        }
    });
}

/// Draws the results that remain while the monitor measures no silence.
pub fn draw_stopped_monitor(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let title = match facts.monitor {
        NodeState::Paused => tr!("The monitor is paused"),
        _ => tr!("The monitor has crashed"),
    };
    sheet.write(areas.trace, Place::Centre, &[boxes::title(title, Tone::Bad)]);

    for (index, result) in facts.results.iter().enumerate() {
        let Some(time) = result.mean_detection_time.map(milliseconds) else { continue };
        let line = Rect { left: areas.earlier.left, ..areas.lines(sheet, index)[1] };
        sheet.write(
            line,
            Place::Left,
            &[boxes::note(tr!("Mean time from fault to alarm: {time}"), Tone::Quiet)],
        );
    }
}

pub fn draw_detectors(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let left = sheet.pick(1_108.0, 540.0, 258.0);
    let heading = if sheet.is_wide() && facts.nodes.len() > 1 {
        tr!("False alarms, all nodes")
    } else {
        tr!("False alarms")
    };
    sheet.write(
        Rect { left, ..areas.headings() },
        Place::Left,
        &[boxes::label(heading, Tone::Plain)],
    );

    let mut beside_acting = None;
    for (index, result) in facts.results.iter().enumerate() {
        let [line, _] = areas.lines(sheet, index);
        let count = result.false_alarms;
        let name = draw_name(sheet, facts, result, line);
        if facts.is_marked(result) {
            beside_acting = Some(line.after(name, sheet.gap()));
        }

        let tone = match (count, result.silent_alarms) {
            (1.., _) => Tone::Bad,
            (0, 1..) => Tone::Doubt,
            (0, 0) => Tone::Good,
        };
        let number = Rect { right: left + sheet.pick(24.0, 54.0, 64.0), ..line };
        sheet.write(number, Place::Right, &[boxes::title(count, tone)]);

        let end = number.at(1.0, 0.5);
        match (count, sheet.is_wide()) {
            (0, true) => {
                // The stronger words need a working monitor, and a detector that has done worse.
                let stands_out = facts.monitor == NodeState::Works
                    && facts.results.iter().any(|it| it.false_alarms > 0);
                let note = match result.silent_alarms {
                    0 if stands_out => tr!("Never fooled").into(),
                    0 => tr!("false alarms" => "None").into(),
                    count => tr!("Alive, but silent: {count}"),
                };

                sheet.write(
                    Rect { right: areas.monitor.right, ..line }.after(number, sheet.gap()),
                    Place::Left,
                    &[boxes::note(note, tone)],
                );
            }
            (0, false) if result.silent_alarms > 0 && areas.has_room_below_rows() => {
                let note = tr!("Alive, but silent: {count}", count = result.silent_alarms);
                let place = Rect { top: areas.lane(sheet, index).bottom + 6.0, ..areas.row(index) };
                sheet.write(place, Place::TopRight, &[boxes::note(note, tone)]);
            }
            (0, false) => {}
            (_, true) => draw_crosses(sheet, end.moved(22.0, 0.0), count),
            (_, false) => sheet.sign(end.moved(12.0, 0.0), 14.0, Sign::Wrong),
        }
    }

    // In the compact layout, a long name leaves no room for the word, and the coloured mark remains.
    let right = sheet.pick(areas.earlier.left, 166.0, left);
    let note =
        boxes::note(tr!("marks the detector whose suspicions affect users" => "acts"), Tone::Seen);
    if let Some(area) = beside_acting.filter(|it| it.left + sheet.width_of(&note) < right) {
        sheet.write(area, Place::Left, &[note]);
    }
}

/// Draws a detector's name, and returns its place. A click on one that does not act replays the run with it.
fn draw_name(sheet: &mut Sheet, facts: &Facts, result: &DetectorResult, line: Rect) -> Rect {
    let name = translate(result.name);
    let tone = if facts.is_marked(result) { Tone::Seen } else { Tone::Plain };
    let words = sheet.write(line, Place::Left, &[boxes::label(name, tone)]);

    if result.kind != facts.acting {
        let index = result.kind as u64;
        let area = Rect { left: line.left - 6.0, right: words.right + 12.0, ..line };
        let label = tr!("Let “{name}” act");
        sheet.control(Key("acting", index), area, ClickAction::Replay("detector", index), &label);
    }
    words
}

fn draw_crosses(sheet: &mut Sheet, first: Point, count: u64) {
    let top = if count > CROSSES_PER_LINE { -10.0 } else { 0.0 };
    let most = 2 * CROSSES_PER_LINE;
    for index in 0..count.min(most) {
        let column = (index % CROSSES_PER_LINE) as f64;
        let line = (index / CROSSES_PER_LINE) as f64;
        let at = first.moved(column * 20.5, top + line * 20.0);
        if count > most && index + 1 == most {
            sheet.icon("M-5 0H5M0-5V5", at, 1.0, stroke(Paint::Bad, 2.4))
        } else {
            sheet.sign(at, 18.0, Sign::Wrong)
        }
    }
}

/// Explains each detector, in the place that a finished silence will take.
pub fn draw_methods(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let left = sheet.pick(areas.earlier.left, 168.0, areas.rows.left);
    if !sheet.is_upright() {
        sheet.write(
            Rect { left, ..areas.headings() },
            Place::Left,
            &[boxes::label(tr!("How does it decide?"), Tone::Plain)],
        );
    }

    for (index, result) in facts.results.iter().enumerate() {
        let method = match result.kind {
            DetectorKind::CountingLoop => tr!("Counts missed heartbeats"),
            DetectorKind::Timeout => tr!("Waits for a fixed time"),
            DetectorKind::ExpectedArrival => tr!("Mean gap plus a margin"),
            DetectorKind::PhiLogistic | DetectorKind::PhiNormal => tr!("Learns how the gaps vary"),
            DetectorKind::PhiExponential => tr!("Multiple of the mean gap"),
            DetectorKind::Probe => tr!("Counts unanswered pings"),
        };

        sheet.write(
            Rect { left, ..areas.lines(sheet, index)[1] },
            Place::Left,
            &[boxes::note(method, Tone::Quiet)],
        );
    }
}
