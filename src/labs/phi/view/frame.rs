//! Draws the nodes, the monitor's card, and the verdicts of phi and the fixed timeout.

use faultline_picture::heartbeats::{NodeState, draw_numbered_node};
use faultline_picture::{Paint, Rect, Sheet, Sign, Tone, bold, palette, stroke, xy};
use faultline_sim::{NodeId, tr};

use super::areas::Areas;
use super::{Facts, Reading, Sender, phi_text};
use crate::LAB;
use crate::spec::{FalseAlarms, MONITOR};

/// Maximum number of nodes that have room for their full captions.
const CAPTIONED_NODES_MAX: usize = 5;

pub fn draw_monitor(sheet: &mut Sheet, shown: Option<&Sender>, areas: &Areas) {
    sheet.node(MONITOR, areas.monitor, |sheet| {
        sheet.card(areas.monitor, Tone::Plain);
        let note = shown.map(|it| match LAB.node_in_sentence(it.node) {
            name if it.has_unread_heartbeats => tr!("Reads {name}'s heartbeats late"),
            name => tr!("How unusual is {name}'s silence?"),
        });
        let at = areas.monitor.offset(24.0, sheet.pick(34.0, 20.0, 20.0));
        sheet.caption(
            at,
            &LAB.node_name(MONITOR),
            sheet.title_style(Tone::Plain),
            (&note.unwrap_or_default(), Tone::Quiet),
        );
    });
}

pub fn draw_missing_curve(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let (text, tone) = match facts.monitor {
        NodeState::Paused => (tr!("The monitor is paused, so no node is monitored."), Tone::Bad),
        NodeState::Crashed => (tr!("The monitor has crashed, so no node is monitored."), Tone::Bad),
        _ if facts.is_printed => {
            (tr!("As printed, it computes phi from time stamps, not from intervals."), Tone::Doubt)
        }
        _ => (tr!("No heartbeat has arrived yet."), Tone::Quiet),
    };
    let area = Rect { top: areas.plot.top, ..areas.monitor.inset(20.0) };
    sheet.panel(area, Tone::Pending);
    sheet.text_in(area.inset(10.0), text, sheet.title_style(tone));
}

pub fn draw_nodes(sheet: &mut Sheet, facts: &Facts, shown: Option<NodeId>, areas: &Areas) {
    let (count, is_upright) = (facts.nodes.len(), sheet.is_upright());
    for (index, sender) in facts.nodes.iter().enumerate() {
        let cell = areas.nodes.cell(index, if is_upright { (count, 1) } else { (1, count) }, 0.0);
        let radius = (cell.height() * 0.44).min(sheet.pick(44.0, 18.0, 16.0));
        let centre =
            if is_upright { cell.at(0.5, 0.66) } else { cell.at(1.0, 0.5).moved(-radius, 0.0) };
        let link = match is_upright {
            true => [centre.moved(0.0, radius), xy(centre.x, areas.monitor.top)],
            false => [centre.moved(radius, 0.0), xy(areas.monitor.left, centre.y)],
        };
        sheet.link((sender.node, MONITOR), &link, stroke(Paint::Line, 1.4));
        let tone = match sender.is_stalled {
            true => Tone::Bad,
            false if shown == Some(sender.node) => Tone::Special,
            false => Tone::Plain,
        };
        draw_numbered_node(sheet, sender.node, centre, radius, tone);
        if sender.is_suspected {
            sheet.sign(
                centre.moved(radius * 0.9, radius * 0.7),
                (radius * 0.66).max(14.0),
                Sign::Seen,
            );
        }
        draw_node_caption(sheet, facts, sender, cell);
    }
}

fn draw_node_caption(sheet: &mut Sheet, facts: &Facts, sender: &Sender, cell: Rect) {
    let has_room = facts.nodes.len() <= CAPTIONED_NODES_MAX;
    // A slow monitor has not computed this value yet.
    let is_known = sender.is_suspected || facts.monitor == NodeState::Works;
    let ((state, tone), left) = (sender.label(), cell.at(0.0, 0.5));
    match (sheet.is_upright(), has_room) {
        (true, false) => {}
        (true, true) => _ = sheet.text(cell.at(0.5, 0.2), state, sheet.note_style(tone).centred()),
        (false, false) => _ = sheet.text(left.moved(0.0, 5.0), state, sheet.note_style(tone)),
        (false, true) => {
            let at = left.moved(0.0, sheet.pick(-16.0, -3.0, 0.0));
            sheet.caption(
                at,
                &LAB.node_name(sender.node),
                sheet.title_style(Tone::Plain),
                (state, tone),
            );
            if let Some(phi) = sender
                .reading
                .as_ref()
                .filter(|_| sheet.is_wide() && is_known)
                .map(|it| phi_text(it.phi))
            {
                sheet.text(left.moved(0.0, 30.0), &tr!("phi {phi}"), sheet.note_style(Tone::Seen));
            }
        }
    }
}

/// Draws each detector's measurement beside its limit, with its verdict and its false alarms.
pub fn draw_verdicts(
    sheet: &mut Sheet,
    facts: &Facts,
    sender: &Sender,
    reading: &Reading,
    area: Rect,
) {
    let alarms = facts.false_alarms.map(FalseAlarms::shown);
    let detectors = [
        (
            tr!("Phi"),
            phi_text(reading.phi),
            tr!("Limit: {limit}", limit = facts.threshold),
            sender.is_suspected,
            Tone::Seen,
        ),
        (
            tr!("Fixed timeout"),
            facts.fixed_timeout.to_string(),
            reading.silence_note(),
            reading.has_timed_out,
            Tone::Doubt,
        ),
    ];
    for (index, (title, value, note, suspects, tone)) in detectors.into_iter().enumerate() {
        let cell = area.cell(index, sheet.pick((1, 2), (1, 2), (2, 1)), sheet.pick(16.0, 8.0, 8.0));
        sheet.panel(cell, if suspects { tone } else { Tone::Quiet });
        let [top, middle, bottom] = sheet
            .pick([0.17, 0.68, 0.82], [0.17, 0.72, 0.88], [0.3, 0.57, 0.83])
            .map(|y| cell.at(0.5, y));
        let title =
            if sheet.is_upright() && index == 0 { tr!("Phi: {value}") } else { title.into() };
        sheet.text(top, &title, sheet.title_style(tone).centred());
        if !sheet.is_upright() {
            let style = bold(sheet.pick(50.0, 26.0, 26.0), palette(tone).text)
                .centred()
                .fit(cell.width() - 8.0);
            sheet.caption(cell.at(0.5, 0.4), &value, style, (&note, Tone::Quiet));
        }
        let name = LAB.node_in_sentence(sender.node);
        let is_over_limit =
            [reading.phi > facts.threshold, reading.silence > facts.fixed_timeout][index];
        let verdict = match suspects {
            true => tr!("Suspects {name}"),
            false if is_over_limit && facts.monitor == NodeState::Slow => {
                tr!("Check is late").into()
            }
            false => tr!("Trusts {name}"),
        };
        sheet.text(
            middle,
            &verdict,
            sheet.title_style(Tone::Plain).centred().fit(cell.width() - 6.0),
        );
        if let Some(count) = alarms.and_then(|it| it[index]) {
            let tone = if count > 0 { Tone::Bad } else { Tone::Quiet };
            let scope = if count > 0 && sheet.is_wide() { tr!("Total for all nodes") } else { "" };
            let style = sheet.note_style(tone).centred();
            sheet.caption(bottom, &tr!("False alarms: {count}"), style, (scope, Tone::Quiet));
        }
    }
}
