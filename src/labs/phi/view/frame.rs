//! Draws the nodes, the monitor's card, and the verdicts of phi and the fixed timeout.

use faultline_picture::boxes::{self, Place};
use faultline_picture::heartbeats::{NodeState, draw_numbered_node};
use faultline_picture::{Paint, Rect, Sheet, Sign, Tone, stroke, xy};
use faultline_sim::{NodeId, tr, trn};

use super::areas::Areas;
use super::{Facts, Reading, Sender, phi_text};
use crate::LAB;
use crate::spec::{FalseAlarms, MONITOR};

/// Maximum number of nodes that have room for their full captions.
const CAPTIONED_NODES_MAX: usize = 5;

pub fn draw_monitor(sheet: &mut Sheet, shown: Option<&Sender>, areas: &Areas) {
    sheet.node(MONITOR, areas.monitor, |sheet| {
        let note = shown.map(|it| match LAB.node_in_sentence(it.node) {
            name if it.has_unread_heartbeats => tr!("Reads {name}'s heartbeats late"),
            name => tr!("How unusual is {name}'s silence?"),
        });
        let texts = [
            boxes::title(LAB.node_name(MONITOR), Tone::Plain),
            boxes::note(note.unwrap_or_default(), Tone::Quiet),
        ];
        sheet.titled_card(areas.monitor, Tone::Plain, &texts);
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
    let count = facts.nodes.len();
    let is_upright = sheet.is_upright();

    for (index, sender) in facts.nodes.iter().enumerate() {
        let cell = areas.nodes.cell(index, if is_upright { (count, 1) } else { (1, count) }, 0.0);
        let radius = (cell.height() * 0.44).min(sheet.pick(44.0, 18.0, 16.0));
        let centre =
            if is_upright { cell.at(0.5, 0.66) } else { cell.at(1.0, 0.5).moved(-radius, 0.0) };
        let link = if is_upright {
            [centre.moved(0.0, radius), xy(centre.x, areas.monitor.top)]
        } else {
            [centre.moved(radius, 0.0), xy(areas.monitor.left, centre.y)]
        };

        sheet.link((sender.node, MONITOR), &link, stroke(Paint::Line, 1.4));
        let tone = if sender.is_stalled {
            Tone::Bad
        } else if shown == Some(sender.node) {
            Tone::Special
        } else {
            Tone::Plain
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
    let (state, tone) = sender.label();
    let phi = if sheet.is_wide() && is_known && sheet.shows("suspicion") {
        sender.reading.as_ref().map(|it| tr!("phi {phi}", phi = phi_text(it.phi)))
    } else {
        None
    };

    let texts = [
        boxes::title(LAB.node_name(sender.node), Tone::Plain),
        boxes::note(state, tone),
        boxes::note(phi.unwrap_or_default(), Tone::Seen),
    ];

    match (sheet.is_upright(), has_room) {
        (true, false) => {}
        (true, true) => _ = sheet.write(cell, Place::Top, &texts[1..2]),
        (false, _) => {
            _ = sheet.write(cell, Place::Left, if has_room { &texts } else { &texts[1..2] })
        }
    }
}

/// Draws how long each detector waits, its verdict, and its false alarms about all nodes.
pub fn draw_verdicts(
    sheet: &mut Sheet,
    facts: &Facts,
    sender: &Sender,
    reading: &Reading,
    area: Rect,
) {
    let alarms = facts.false_alarms.map(FalseAlarms::shown);
    let name = LAB.node_in_sentence(sender.node);
    let detectors = [
        (
            tr!("Phi: {value}", value = phi_text(reading.phi)),
            facts.patience(reading),
            sender.is_suspected,
            Tone::Seen,
        ),
        (tr!("Fixed timeout").into(), facts.fixed_timeout, reading.has_timed_out, Tone::Doubt),
    ];

    for (index, (title, limit, suspects, tone)) in detectors.into_iter().enumerate() {
        let cell = area.cell(index, sheet.pick((1, 2), (1, 2), (2, 1)), sheet.gap());
        let verdict = if suspects {
            tr!("Suspects {name}")
        } else if reading.silence > limit && facts.monitor == NodeState::Slow {
            tr!("Check is late").into()
        } else {
            tr!("Trusts {name}")
        };

        let mut texts = vec![boxes::title(title, tone)];
        if sheet.is_revealed() || index == 1 {
            texts.push(boxes::note(tr!("Waits {time}", time = super::time_text(limit)), tone));
        }

        if let Some(count) = alarms.and_then(|it| it[index]) {
            let tone = if count > 0 { Tone::Bad } else { Tone::Good };
            // Translators: Stands under a large number.
            texts.extend([
                boxes::figure(count, tone),
                boxes::label(
                    trn!(count, "false alarm, all nodes", "false alarms, all nodes"),
                    tone,
                ),
            ]);
        }

        texts.push(boxes::note(verdict, Tone::Plain));
        sheet.part(&[["phi", "timeout"][index]], cell, |sheet| {
            sheet.panel(cell, if suspects { tone } else { Tone::Quiet });
            sheet.write(cell.inset(sheet.gap() / 2.0), Place::Centre, &texts);
        });
    }
}
