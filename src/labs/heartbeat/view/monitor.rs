//! Draws the first monitor: the heartbeats that it hears, and its verdicts.

use faultline_kit::detection::stage::brief;
use faultline_picture::heartbeats::{
    BASELINE, NodeState, draw_heartbeats, draw_lost_heartbeats, draw_silence,
};
use faultline_picture::{
    Key, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xy, xywh,
};
use faultline_sim::{Span, tr};

use super::{Areas, Facts, MONITOR, Row, TALL_ROW};
use crate::LAB;

/// The greatest share of a trace that a silence takes. The trace then stops, and the last heartbeats stay in view.
const SILENCE_SHARE: f64 = 0.7;

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let card = areas.monitor;
    sheet.node(MONITOR, card, |sheet| {
        sheet.card(card, Tone::Plain);
        let at = card.offset(24.0, sheet.pick(34.0, 21.0, 21.0));
        sheet.text(at, &LAB.node_name(MONITOR), sheet.title_style(Tone::Plain));

        let timeout = Span::from_ms(facts.timeout.us() / 1_000);
        let (note, tone) = match facts.monitor {
            state if state != NodeState::Works => (state.label().0.into(), Tone::Bad),
            _ if !sheet.is_revealed() => (String::new(), Tone::Seen),
            _ if sheet.is_upright() => (tr!("Timeout: {timeout}"), Tone::Seen),
            _ => (tr!("Suspects after {timeout} of silence"), Tone::Seen),
        };

        sheet.text(
            at.moved(sheet.pick(0.0, 84.0, 0.0), sheet.pick(24.0, 0.0, 17.0)),
            &note,
            sheet.note_style(tone),
        );

        if sheet.is_wide() {
            sheet.text(
                xy(areas.verdicts.left + 6.0, at.y),
                tr!("Its verdict"),
                sheet.title_style(Tone::Plain),
            );
            sheet.pill(areas.traces.at(1.0, 0.0).moved(0.0, -12.0), tr!("now"), Tone::Quiet);
        }

        sheet.path(
            &[areas.traces.at(1.0, 0.01), areas.traces.at(1.0, 0.99)],
            stroke(Paint::Ink, 1.5),
        );
    });

    for (row, cell) in facts.rows_in(areas.traces) {
        sheet.part(&["beats"], cell, |sheet| draw_trace(sheet, facts, row, cell));
    }
    for (row, cell) in facts.rows_in(areas.verdicts) {
        sheet.part(&["belief"], cell, |sheet| draw_verdict(sheet, facts, row, cell));
    }
}

fn draw_trace(sheet: &mut Sheet, facts: &Facts, row: &Row, cell: Rect) {
    let is_tall = cell.height() >= TALL_ROW;
    let height =
        (cell.height() * if is_tall { 0.42 } else { 0.64 }).min(sheet.pick(130.0, 80.0, 70.0));
    let area = xywh(cell.left, cell.centre().y - height * BASELINE, cell.width(), height);
    let (Some(oldest), Some(&silence)) = (row.heard.first(), row.heard.last()) else {
        return draw_silence(sheet, area);
    };

    let us = |span: Span| span.us() as f64;
    let limit = row.suspected_after.unwrap_or(facts.timeout);
    let span = (us(facts.interval) * sheet.pick(12.0, 9.0, 8.0)).max(us(limit) * 1.7);
    let skipped = (us(silence) - span * SILENCE_SHARE).max(0.0);
    let x = |age: &Span| area.right - (us(*age) - skipped) / span * area.width();
    let reach = (us(facts.interval) / span * area.width() * 0.26).min(height * 0.3);
    let is_late = us(silence) > us(facts.interval) * 1.5 || row.suspected_after.is_some();
    let right = if is_late { (x(&silence) + reach).min(area.right) } else { area.right };

    let alarm_x = row.suspected_after.map(|it| x(&Span(silence.0.saturating_sub(it.0))));
    if is_late {
        let colours = palette(if alarm_x.is_some() { Tone::Seen } else { Tone::Doubt });
        sheet.rect(
            Rect { left: x(&silence), right: alarm_x.unwrap_or(area.right), ..area },
            6.0,
            fill(colours.tint),
        );

        draw_silence(sheet, Rect { left: right, ..area });
        if is_tall && (facts.monitor == NodeState::Works || skipped > 0.0) {
            let size = sheet.pick(20.0, 13.0, 13.0);
            let time = brief(silence);
            // Heartbeats may be waiting unread at a slow monitor.
            let text = if facts.monitor == NodeState::Works {
                tr!("{time} of silence")
            } else {
                tr!("Last read {time} ago")
            };

            sheet.text(
                area.at(1.0, 1.0).moved(-8.0, size + 6.0),
                &text,
                bold(size, colours.text).right(),
            );
        }
    }

    let left = (x(oldest) - reach).max(area.left);
    sheet.path(&[area.at(0.0, BASELINE), xy(left, cell.centre().y)], stroke(Paint::Wire, 1.5));

    // A cut link looks exactly like a crash, as it does to the monitor.
    // On a trace that has stopped, old losses would look recent.
    if row.state != NodeState::CutOff && (row.state.is_running() || skipped == 0.0) {
        draw_lost_heartbeats(sheet, area, &row.lost.iter().map(x).collect::<Vec<_>>(), reach);
    }

    draw_heartbeats(
        sheet,
        Rect { left, right, ..area },
        &row.heard.iter().map(x).collect::<Vec<_>>(),
        reach,
    );

    if skipped > 0.0 {
        // This trace no longer shares the time axis of the others.
        let at = area.at(0.94, BASELINE);
        let scale = sheet.pick(1.6, 0.9, 0.9);
        sheet.keyed(Key("break", row.node.number().into()), |sheet| {
            sheet.icon("M-6 7l5-14M1 7l5-14", at, scale, stroke(Paint::Ink, 1.6))
        });
    }

    if let Some(x) = alarm_x {
        sheet.sign(xy(x, cell.centre().y), sheet.pick(32.0, 18.0, 18.0), Sign::Seen);
    }
}

fn draw_verdict(sheet: &mut Sheet, facts: &Facts, row: &Row, cell: Rect) {
    let radius = (cell.height() * 0.44).min(sheet.pick(26.0, 14.0, 14.0));
    let centre = cell.at(0.0, 0.5).moved(radius, 0.0);
    let (title, tone) = row.verdict();
    let sign =
        row.is_suspected.map_or(Sign::Unknown, |it| if it { Sign::Seen } else { Sign::Right });
    sheet.sign(centre, radius * 1.5, sign);

    if let (Some(false), Some(silence)) = (row.is_suspected, row.heard.last()) {
        sheet.circle(centre, radius, stroke(Paint::Sunken, radius / 6.0));
        sheet.timer_arc(
            centre,
            radius,
            silence.us() as f64 / facts.timeout.us() as f64,
            stroke(Paint::Seen, radius / 6.0),
        );
    }

    let note = match (row.is_suspected, row.state) {
        _ if cell.height() < TALL_ROW => "",
        (Some(true), state) if state.is_running() => tr!("But it runs"),
        (Some(true), NodeState::Paused) => tr!("It is paused"),
        (Some(false), NodeState::Crashed) => tr!("But it is down"),
        (Some(false), NodeState::Paused) => tr!("But it is paused"),
        (Some(false), _)
            if facts.monitor == NodeState::Slow && row.heard.last() > Some(&facts.timeout) =>
        {
            tr!("Check is late")
        }
        _ => "",
    };

    if !sheet.is_upright() {
        let at = centre.moved(radius * 1.5, if note.is_empty() { 6.0 } else { -3.0 });
        sheet.caption(at, title, sheet.title_style(tone), (note, Tone::Bad));
    } else if cell.height() > 100.0 {
        let above = (cell.height() * 0.35).min(60.0);
        sheet.text(centre.moved(-26.0, -above), title, bold(13.0, palette(tone).text).right());
    }
}
