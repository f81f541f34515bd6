//! Draws what follows from a suspicion: the second opinions, the spare, and the shards in the store.

use faultline_picture::boxes::{self, Place};
use faultline_picture::heartbeats::NodeState;
use faultline_picture::{Brush, Paint, Rect, Sheet, Sign, Tone, bold, palette, stroke, xy};
use faultline_sim::{NodeId, tr, trn};

use super::{Areas, Facts, MONITOR, Row, TALL_ROW};
use crate::LAB;
use crate::protocol::node::{SPARE, STORE};

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    for (index, (peer, state, suspects)) in facts.peers.iter().enumerate() {
        let card = areas.peers.cell(index, (2, 1), sheet.pick(20.0, 10.0, 6.0));
        let top = card.at(0.85, 0.0);
        sheet.link(
            (MONITOR, *peer),
            &[xy(top.x, areas.monitor.bottom), top],
            stroke(Paint::Line, 1.4),
        );

        let note = match suspects[..] {
            [] => (tr!("Suspects none").into(), Tone::Quiet),
            [node] => (tr!("Suspects {name}", name = LAB.node_in_sentence(node)), Tone::Seen),
            _ => (
                trn!(suspects.len(), "{count} suspect", "{count} suspects", count = suspects.len()),
                Tone::Seen,
            ),
        };

        draw_small_card(sheet, *peer, card, *state, note);
    }

    if sheet.is_wide() && !facts.peers.is_empty() {
        draw_peer_caption(sheet, facts, areas);
    }

    if sheet.is_wide() && facts.peers.len() < 2 && sheet.shows("tokens") {
        let legend = tr!(
            "Each node writes one part of the store, its shard. A takeover gives the shard a higher token."
        );
        sheet.write(
            faultline_picture::xywh(550.0, 474.0, 440.0, 55.0),
            Place::Left,
            &[boxes::note(legend, Tone::Quiet)],
        );
    }

    draw_spare(sheet, facts, areas);
    sheet.node(STORE, areas.store, |sheet| {
        sheet.card(areas.store, Tone::Plain);
        let total = facts.rows.len();
        let served = facts.rows.iter().filter(|it| it.writer.is_some()).count();
        let note = sheet.pick(
            tr!("Shards active: {served} of {total}"),
            String::new(),
            tr!("{served} of {total}"),
        );

        let at = areas.store.offset(sheet.pick(24.0, 24.0, 19.0), sheet.pick(34.0, 21.0, 21.0));
        let tone = if facts.service.failed { Tone::Bad } else { Tone::Quiet };
        sheet.caption(at, &LAB.node_name(STORE), sheet.title_style(Tone::Plain), (&note, tone));
        if sheet.is_wide() && facts.store != NodeState::Works {
            let (state, tone) = facts.store.label();
            sheet.text(xy(areas.store.right - 20.0, at.y), state, sheet.note_style(tone).right());
        }
    });

    let column = Rect { left: areas.store.left, right: areas.store.right, ..areas.traces };
    for (row, cell) in facts.rows_in(column) {
        sheet.part(&["shard"], cell, |sheet| draw_shard(sheet, row, cell, facts.service.failed));
    }
}

/// Says what the other monitors are for, and which heartbeats cannot reach them.
fn draw_peer_caption(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let count = facts.peer_cuts.len();
    let note = match facts.peer_cuts[..] {
        [] => String::new(),
        [(node, _)] => tr!("Link from {name} cut", name = LAB.node_in_sentence(node)),
        _ => trn!(count, "{count} link from nodes cut", "{count} links from nodes cut"),
    };
    let at = areas.peers.at(0.0, if count == 0 { 0.6 } else { 0.4 }).moved(-58.0, 0.0);
    let style = bold(18.0, Paint::Ink).right().fit(204.0);
    sheet.caption(at, tr!("Second opinion"), style, (&note, Tone::Bad));
}

fn draw_spare(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let count = facts.rows.iter().filter(|it| it.writer == Some(SPARE)).count();
    let owned = facts.rows.iter().filter(|it| it.is_taken_over).count();
    let (brush, note, tone) = match () {
        () if owned == 0 => (Brush::RESERVED, tr!("Writes no shard").into(), Tone::Pending),
        () if count < owned => (
            stroke(Paint::Line, 1.4),
            trn!(owned, "Owns {count} shard", "Owns {count} shards", count = owned),
            Tone::Doubt,
        ),
        () => (
            stroke(Paint::Blue, 2.5),
            trn!(count, "Writes {count} shard", "Writes {count} shards"),
            Tone::Special,
        ),
    };

    let from = areas.monitor.at(0.88, 1.0);
    let top = areas.spare.at(0.65, 0.0);
    let to = if sheet.is_upright() { xy(from.x, top.y) } else { areas.spare.at(0.0, 0.5) };
    sheet.link((MONITOR, SPARE), &[from, xy(from.x, to.y), to], brush);
    sheet.link((SPARE, STORE), &[top, xy(top.x, areas.store.bottom)], brush);
    draw_small_card(sheet, SPARE, areas.spare, facts.spare, (note, tone));
}

/// Draws a node with its fault, or with a note if it has none.
fn draw_small_card(
    sheet: &mut Sheet,
    node: NodeId,
    card: Rect,
    state: NodeState,
    (note, tone): (String, Tone),
) {
    let (note, tone) =
        if state == NodeState::Works { (note.as_str(), tone) } else { state.label() };
    sheet.node(node, card, |sheet| {
        sheet.card(card, tone);
        let style = bold(sheet.pick(18.0, 13.0, 13.0), Paint::Ink).centred();
        sheet.caption(card.at(0.5, 0.4), &LAB.node_name(node), style, (note, tone));
    });
}

fn draw_shard(sheet: &mut Sheet, row: &Row, cell: Rect, has_failed: bool) {
    let (tone, sign) = match row.writer {
        Some(_) if row.has_late_writes => (Tone::Doubt, Sign::Right),
        Some(_) if row.is_locked_out => (Tone::Doubt, Sign::Alert),
        Some(SPARE) => (Tone::Special, Sign::Right),
        Some(_) => (Tone::Plain, Sign::Right),
        None if has_failed && !row.is_served => (Tone::Bad, Sign::Wrong),
        None => (Tone::Doubt, Sign::Alert),
    };

    let style = bold(sheet.pick(18.0, 13.0, 13.0), palette(tone).text);
    let label = match row.writer {
        Some(writer) if sheet.is_upright() && !row.is_locked_out => LAB.node_name(writer),
        _ => row.writer_label(),
    };

    if cell.height() < TALL_ROW {
        return sheet.text_in(cell, &label, style);
    }

    let text_height = sheet.pick(46.0, 34.0, 34.0);
    let side = (cell.height() - text_height - 12.0).min(sheet.pick(66.0, 60.0, 36.0));
    let drum =
        Rect::from_centre_size(cell.centre().moved(0.0, -text_height / 2.0), side * 1.3, side);
    sheet.drum(drum, tone);
    sheet.sign(drum.at(1.0, 0.3), sheet.pick(26.0, 17.0, 17.0), sign);

    let note = match row.token {
        _ if row.is_cut_from_store && row.writer.is_none() => tr!("Link cut").into(),
        token if token == 0 || !sheet.shows("tokens") => String::new(),
        token => tr!("Token {token}"),
    };

    sheet.caption(
        drum.at(0.5, 1.0).moved(0.0, text_height * 0.44),
        &label,
        style.centred(),
        (&note, Tone::Quiet),
    );
}
