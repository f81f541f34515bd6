//! Draws the clients' history, and which consistency models it meets.

use faultline_picture::{Paint, Rect, Sheet, Sign, Tone, bold, palette, xywh};
use faultline_sim::linearizability::Finding;
use faultline_sim::{tr, trn};

use super::Facts;
use crate::protocol::node::CLIENTS;

/// The card, and the bars within it.
const WIDE: [Rect; 2] = [xywh(4.0, 390.0, 1368.0, 139.0), xywh(26.0, 426.0, 1040.0, 96.0)];
const COMPACT: [Rect; 2] = [xywh(4.0, 217.0, 632.0, 96.0), xywh(14.0, 222.0, 612.0, 64.0)];
const UPRIGHT: [Rect; 2] = [xywh(4.0, 335.0, 350.0, 104.0), xywh(11.0, 341.0, 338.0, 70.0)];

pub fn draw(facts: &Facts, sheet: &mut Sheet) {
    let [card, bars] = sheet.pick(WIDE, COMPACT, UPRIGHT);
    let mut history = facts.timeline.history.clone();
    if !sheet.is_revealed() || !sheet.shows("linearizable") {
        history.finding = Finding::Undecided;
    }

    if sheet.is_upright() {
        history
            .bars
            .iter_mut()
            .zip(&facts.timeline.short_labels)
            .for_each(|(bar, short)| bar.label.clone_from(short));
    }

    sheet.part(&["history"], card, |sheet| {
        sheet.card(card, Tone::Plain);
        let shown = sheet.history_with_endings(bars, &history, &CLIENTS, &facts.timeline.endings);
        let total = history.total;
        let note = sheet.note_style(Tone::Quiet);

        let excerpt = (shown < total)
            .then(|| trn!(total, "{shown} of {total} requests", "{shown} of {total} requests"));
        if sheet.is_wide() {
            let title = sheet.text(
                bars.offset(0.0, -10.0),
                tr!("What Anna and Ben saw"),
                bold(16.0, Paint::Ink),
            );

            sheet.text(
                bars.offset(title.width() + 12.0, -10.0),
                &excerpt.unwrap_or_default(),
                note,
            );

            let hint = match &history.finding {
                Finding::Order(order) if !order.is_empty() => {
                    tr!("The green dots show an order that explains every answer")
                }
                Finding::Contradiction { since: Some(_), .. } => {
                    tr!("After the dashed line, a single copy would answer differently")
                }
                Finding::Contradiction { .. } => {
                    tr!("No order of the requests explains these answers")
                }
                _ => "",
            };

            sheet.text(bars.at(1.0, 0.0).moved(0.0, -10.0), hint, note.right());
        } else if let Some(excerpt) = excerpt
            && !sheet.is_upright()
        {
            sheet.text(bars.at(1.0, 1.0).moved(0.0, 17.0), &excerpt, note.right());
        }

        if sheet.is_revealed() {
            draw_verdicts(facts, sheet, bars);
        }
    });
}

fn draw_verdicts(facts: &Facts, sheet: &mut Sheet, bars: Rect) {
    let sequential = if sheet.is_wide() {
        [
            tr!("Sequentially consistent"),
            tr!("Not sequentially consistent"),
            tr!("Sequential: not checked"),
        ]
    } else {
        [tr!("Sequential"), tr!("Not sequential"), tr!("Sequential?")]
    };

    let has_converged = (facts.has_converged || facts.has_diverged).then_some(facts.has_converged);
    let apart = if facts.replicas[0].value == facts.replicas[1].value {
        tr!("Not in sync")
    } else {
        tr!("Diverged")
    };

    let pending = if facts.are_connected { tr!("Copying") } else { tr!("Not in sync") };
    let verdicts = [
        (
            "linearizable",
            facts.consistency.is_linearizable,
            [tr!("Linearizable"), tr!("Not linearizable"), tr!("Linearizable?")],
        ),
        ("sequential", facts.consistency.is_sequential, sequential),
        ("converged", has_converged, [tr!("Converged"), apart, pending]),
    ];

    let shown: Vec<_> = verdicts.into_iter().filter(|(name, ..)| sheet.shows(name)).collect();
    for (index, (_, holds, [yes, no, unknown])) in shown.into_iter().enumerate() {
        let (label, sign, tone) = match holds {
            Some(true) => (yes, Sign::Right, Tone::Good),
            Some(false) => (no, Sign::Wrong, Tone::Bad),
            None => (unknown, Sign::Unknown, Tone::Quiet),
        };

        let (at, size) = if sheet.is_wide() {
            (bars.at(1.0, 0.0).moved(34.0, 37.0 * index as f64 - 3.0), 22.0)
        } else {
            (
                bars.at(0.0, 1.0).moved(8.0 + sheet.pick(0.0, 140.0, 123.0) * index as f64, 13.0),
                14.0,
            )
        };

        sheet.sign(at, size, sign);
        sheet.text(
            at.moved(size * 0.72, size * 0.29),
            label,
            bold(sheet.pick(16.0, 12.0, 12.0), palette(tone).text),
        );
    }
}
