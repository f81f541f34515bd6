//! The picture with a primary: the end of each replica's log, with one tile for each batch of writes.

use faultline_kit::scene::SceneExt;
use faultline_picture::{
    Brush, Emblem, Glyph, Paint, Point, Rect, Sheet, Tone, bezier_points, bold, fill, palette,
    s_curve, stroke, xy, xywh,
};
use faultline_sim::{Condition, NodeId, tr, trn};

use super::{Facts, ReplicaFacts, Role, clients, message_between};
use crate::LAB;
use crate::protocol::message::MANAGER;

struct Areas {
    /// The two clients and the failover manager.
    callers: Rect,
    replicas: Rect,
    style: Rect,
    outcome: Rect,
}

const WIDE: Areas = Areas {
    callers: xywh(8.0, 30.0, 190.0, 496.0),
    replicas: xywh(300.0, 52.0, 760.0, 472.0),
    style: xywh(300.0, 6.0, 760.0, 34.0),
    outcome: xywh(1_176.0, 190.0, 192.0, 190.0),
};
const COMPACT: Areas = Areas {
    callers: xywh(6.0, 24.0, 112.0, 290.0),
    replicas: xywh(170.0, 30.0, 420.0, 250.0),
    style: xywh(260.0, 4.0, 374.0, 20.0),
    outcome: xywh(170.0, 286.0, 464.0, 30.0),
};
const UPRIGHT: Areas = Areas {
    callers: xywh(6.0, 24.0, 346.0, 86.0),
    replicas: xywh(36.0, 140.0, 284.0, 234.0),
    style: xywh(6.0, 378.0, 346.0, 20.0),
    outcome: xywh(6.0, 400.0, 346.0, 42.0),
};

pub fn draw(sheet: &mut Sheet, facts: &Facts, batch: u64, assigned: Option<NodeId>) {
    let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
    let count = facts.replicas.len();
    let gap = sheet.pick(216.0, 153.0, 153.0) / (count * count).max(9) as f64;
    let rows: Vec<(Rect, &ReplicaFacts)> = (0..count)
        .map(|index| areas.replicas.cell(index, (1, count), gap))
        .zip(&facts.replicas)
        .collect();

    for (index, id) in [NodeId::client(1), NodeId::client(2), MANAGER].into_iter().enumerate() {
        let card = areas.callers.cell(
            index,
            sheet.pick((1, 3), (1, 3), (3, 1)),
            sheet.pick(24.0, 17.0, 8.0),
        );

        for (row, replica) in &rows {
            let is_usual =
                if id == MANAGER { assigned == Some(replica.id) } else { accepts_writes(replica) };
            if is_usual || message_between(sheet, id, replica.id).is_some() {
                let paint = if id == MANAGER { Paint::Seen } else { Paint::Line };
                sheet.link(
                    (id, replica.id),
                    &caller_path(card, *row, index as f64),
                    stroke(paint, 1.6),
                );
            }
        }

        match facts.clients.get(index) {
            Some(client) => clients::draw(sheet, card, *client),
            None => draw_manager(sheet, card, assigned),
        }
    }

    draw_copies(sheet, &rows);
    for (row, replica) in rows {
        sheet.node(replica.id, row, |sheet| {
            let tiles = draw_card(sheet, row, replica, facts.missing_writes(replica));
            draw_tiles(sheet, tiles, facts, replica, batch);
        });
    }

    let style = match facts.write_quorum {
        1 => tr!("Asynchronous: the primary confirms at once").into(),
        needed if needed == count => trn!(
            count,
            "Synchronous: a write waits for all {count} replicas",
            "Synchronous: a write waits for all {count} replicas"
        ),
        2 => tr!("Semi-synchronous: a write waits for one copy").into(),
        needed => trn!(
            count,
            "A write waits for {needed} of {count} replicas",
            "A write waits for {needed} of {count} replicas"
        ),
    };

    sheet.part(&["style"], areas.style, |sheet| {
        sheet.text_in(areas.style, &style, sheet.title_style(Tone::Plain))
    });
    sheet.part(&["outcome"], areas.outcome, |sheet| {
        draw_outcome(sheet, areas.outcome, facts, batch)
    });
}

fn accepts_writes(replica: &ReplicaFacts) -> bool {
    matches!(replica.role, Role::Primary | Role::OldPrimary)
}

fn caller_path(card: Rect, row: Rect, lane: f64) -> Vec<Point> {
    if card.right < row.left {
        return s_curve(card.at(1.0, 0.5), row.at(0.0, 0.3 + 0.2 * lane), false, 20);
    }
    let start = card.at(0.5, 1.0);
    let end = row.at(0.0, 0.7 - 0.2 * lane);
    let corner = xy(17.0 + 5.0 * lane, start.y + 5.0 + 3.0 * lane);
    vec![start, xy(start.x, corner.y), corner, xy(corner.x, end.y), end]
}

fn draw_copies(sheet: &mut Sheet, rows: &[(Rect, &ReplicaFacts)]) {
    for (from, source) in rows {
        for (to, target) in
            rows.iter().filter(|(_, it)| it.id != source.id && it.role != Role::Primary)
        {
            let has_message =
                source.id < target.id && message_between(sheet, source.id, target.id).is_some();
            if !accepts_writes(source) && !has_message {
                continue;
            }

            let start = from.at(1.0, 0.5);
            let end = to.at(1.0, 0.5).moved(3.0, 0.0);
            let bulge = sheet.pick(90.0, 36.0, 24.0)
                * (0.5 + (start.y - end.y).abs() / sheet.area().height());
            let path =
                bezier_points([start, start.moved(bulge, 0.0), end.moved(bulge, 0.0), end], 20);

            sheet.link((source.id, target.id), &path, Brush::RESERVED);
            if target.sources.contains(&source.id) {
                sheet.arrow(&path, stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0)));
            }
        }
    }
}

fn draw_manager(sheet: &mut Sheet, area: Rect, assigned: Option<NodeId>) {
    let (note, tone) = match (sheet.condition(MANAGER), assigned) {
        (Condition::Down, _) => (tr!("is down").into(), Tone::Bad),
        (Condition::Paused, _) => (tr!("is paused").into(), Tone::Bad),
        (_, Some(id)) => (tr!("chose {replica}", replica = LAB.node_in_sentence(id)), Tone::Seen),
        (_, None) => (tr!("seeks a primary").into(), Tone::Seen),
    };

    sheet.node(MANAGER, area, |sheet| {
        sheet.card(area, Tone::Plain);
        sheet.glyph(
            area.at(0.5, sheet.pick(0.3, 0.18, 0.18)),
            area.height() * 0.27,
            Glyph::Eye,
            Paint::Seen,
        );

        let style = sheet.title_style(Tone::Plain).centred().wrap(area.width() - 6.0);
        sheet.caption(
            area.at(0.5, sheet.pick(0.64, 0.47, 0.47)),
            &LAB.node_name(MANAGER),
            style,
            (&note, tone),
        );
    });
}

/// Draws a replica's card, name and state, and returns the area that is left for its log.
fn draw_card(sheet: &mut Sheet, area: Rect, replica: &ReplicaFacts, missing: u64) -> Rect {
    let lost = replica.lost;
    let (note, tone) = match replica.role {
        Role::Down if lost > 0 => (tr!("down, lost writes: {lost}"), Tone::Bad),
        Role::Down => (tr!("is down").into(), Tone::Bad),
        Role::Paused => (tr!("is paused").into(), Tone::Bad),
        Role::Primary => (tr!("Primary").into(), Tone::Special),
        Role::OldPrimary => (tr!("Old primary, still active").into(), Tone::Bad),
        Role::Replica if missing > 0 => {
            (trn!(missing, "1 write behind", "{missing} writes behind"), Tone::Doubt)
        }
        Role::Replica => (tr!("up to date").into(), Tone::Good),
    };

    sheet.card(area, if accepts_writes(replica) { tone } else { Tone::Plain });
    let (line, margin) = sheet.pick((44.0, 24.0), (27.0, 18.0), (27.0, 18.0));
    let is_low = area.height() < 2.0 * line;
    let at = area.offset(margin, if is_low { area.height() / 2.0 + 5.0 } else { line * 0.72 });
    let name = sheet.text(at, &LAB.node_name(replica.id), sheet.title_style(Tone::Plain));
    if accepts_writes(replica) {
        let crown = name.at(1.0, 0.5).moved(line * 0.45, 0.0);
        sheet.glyph(crown, line * 0.6, Glyph::Emblem(Emblem::Crown), palette(tone).line);
    }

    if is_low {
        return Rect { left: area.left + line * 4.0, ..area.inset(area.height() * 0.14) };
    }

    let style = bold(sheet.pick(20.0, 13.0, 13.0), palette(tone).text).right();
    sheet.text(xy(area.right - margin, at.y), &note, style);
    Rect { top: area.top + line + 2.0, ..area.inset(area.height() * 0.12) }
}

/// Draws the last batches of a log, aligned with the other logs. A log that ends far earlier is followed by a gap.
fn draw_tiles(sheet: &mut Sheet, area: Rect, facts: &Facts, replica: &ReplicaFacts, batch: u64) {
    let columns = (area.width() / sheet.pick(84.0, 52.0, 50.0)).max(3.0) as u64;
    let longest = facts.replicas.iter().map(|it| it.newest.number).fold(facts.confirmed, u64::max);
    let first = longest.div_ceil(batch).saturating_sub(columns) + 1;
    let expected = replica.shared + facts.missing_writes(replica);
    let own = replica.newest.number.div_ceil(batch);
    let gap = (first > 1 && own < first).then_some(own.min(columns.div_ceil(2)));

    for column in 0..columns {
        let tile = area.cell(column as usize, (columns as usize, 1), sheet.pick(8.0, 4.0, 3.0));
        let index = match gap {
            Some(gap) if column == gap => {
                sheet.text_in(tile, "…", sheet.title_style(Tone::Quiet));
                continue;
            }
            Some(gap) if column < gap => own + column + 1 - gap,
            _ => first + column,
        };

        let number =
            (index * batch).min(if index <= own { replica.newest.number } else { longest });
        let (brush, paint) = if index <= own {
            if number <= replica.shared.min(facts.confirmed) {
                (fill(Paint::Blue), Paint::OnBlue)
            } else if number > replica.shared && number <= replica.shared + replica.lost {
                (fill(Paint::Bad), Paint::OnBlue)
            } else {
                (fill(Paint::Surface).edge(Paint::Blue, 1.4), Paint::Blue)
            }
        } else if index > expected.div_ceil(batch) {
            (Brush::RESERVED, Paint::None)
        } else {
            (fill(Paint::Lit).edge(Paint::DoubtLine, 1.4).dashed(), Paint::DoubtInk)
        };

        sheet.rect(tile, tile.height() * 0.16, brush);
        if paint != Paint::None {
            let label = if number < 10_000 {
                format!("#{number}")
            } else {
                format!("…{:03}", number % 1_000)
            };
            sheet.text_in(tile, &label, bold(sheet.pick(20.0, 13.0, 13.0), paint));
        }
    }
}

fn draw_outcome(sheet: &mut Sheet, area: Rect, facts: &Facts, batch: u64) {
    let others = facts.replicas.iter().filter(|it| it.role != Role::Primary);
    let exposed = facts.confirmed.saturating_sub(others.map(|it| it.shared).max().unwrap_or(0));
    let primary = facts.replicas.iter().find(|it| it.role == Role::Primary);
    let is_connected =
        |it: &&ReplicaFacts| it.sources.iter().any(|source| !sheet.scene().is_cut(it.id, *source));
    let available = facts.replicas.iter().filter(is_connected).count() + 1;

    let needed = facts.write_quorum;
    let (figure, label, tone) = match facts.lost_writes {
        _ if !facts.replicas.iter().any(accepts_writes) => {
            ("0".into(), tr!("after a large number" => "replicas accept writes").into(), Tone::Bad)
        }
        _ if available < needed => (
            tr!("{available} of {needed}"),
            tr!("after a large number" => "required replicas can confirm a write").into(),
            Tone::Bad,
        ),
        lost @ 1.. => (
            lost.to_string(),
            trn!(lost, "confirmed write is lost", "confirmed writes are lost"),
            Tone::Bad,
        ),
        _ if !sheet.is_revealed() || primary.is_none() => (
            format!("#{}", facts.confirmed),
            tr!("after a large number" => "is the newest confirmed write").into(),
            Tone::Special,
        ),
        _ => (
            exposed.to_string(),
            trn!(
                exposed,
                "confirmed write is only on the primary",
                "confirmed writes are only on the primary"
            ),
            if exposed == 0 { Tone::Good } else { Tone::Doubt },
        ),
    };

    let style = bold(sheet.pick(56.0, 24.0, 26.0), palette(tone).text).fit(area.width());
    let figure = sheet.text(area.offset(0.0, sheet.pick(50.0, 22.0, 26.0)), &figure, style);
    let at = if sheet.is_wide() {
        area.offset(0.0, 86.0)
    } else {
        xy(figure.right + 10.0, area.top + 20.0)
    };

    let note = if sheet.is_wide() && batch > 1 {
        trn!(batch, "One tile is {batch} writes", "One tile is {batch} writes")
    } else {
        String::new()
    };

    sheet.caption(
        at,
        &label,
        sheet.title_style(tone).wrap(area.right - at.x),
        (&note, Tone::Quiet),
    );
}
