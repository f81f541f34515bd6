//! Draws the worker: a tile for each piece of work, and the jump back after a crash.

use faultline_picture::{
    Key, Paint, Rect, Sheet, Sign, Tone, bezier_points, bold, fill, palette, stroke, xy,
};
use faultline_sim::round::smallest_round;
use faultline_sim::{tr, trn};

use super::disk::File;
use super::{Areas, Facts};
use crate::LAB;
use crate::spec::WORKER;
use crate::spec::history::Activity;

pub fn status(facts: &Facts) -> (String, Tone) {
    let piece = facts.done + 1;
    match facts.phase.activity {
        Activity::Unpowered => (tr!("Has no power").into(), Tone::Bad),
        Activity::Restarting => (tr!("The process has died").into(), Tone::Bad),
        Activity::Paused => (tr!("Is paused").into(), Tone::Bad),
        Activity::Saving => (tr!("Stops to save").into(), Tone::Special),
        _ if facts.is_saving => (tr!("Saves while it works").into(), Tone::Special),
        Activity::Repeating => (tr!("Repeats piece {piece}"), Tone::Doubt),
        Activity::Working => (tr!("Works on piece {piece}"), Tone::Quiet),
    }
}

/// The visible tiles. Saved rows scroll away, and a tile stands for several pieces if the rest would not fit.
struct Tiles {
    area: Rect,
    columns: u64,
    rows: u64,
    gap: f64,
    pieces_per_tile: u64,
    first_row: u64,
}

impl Tiles {
    fn new(sheet: &Sheet, facts: &Facts, area: Rect) -> Tiles {
        let (columns, rows, gap) = sheet.pick((12, 8, 5.0), (7, 7, 3.0), (6, 6, 3.0));
        let oldest = facts.crash.map_or(facts.saved, |it| it.1.min(facts.saved)).saturating_sub(1);
        let pieces_per_tile =
            smallest_round(|scale| facts.most / scale / columns - oldest / scale / columns < rows);
        let first_row = (facts.most / pieces_per_tile / columns + 1).saturating_sub(rows);
        Tiles { area, columns, rows, gap, pieces_per_tile, first_row }
    }

    /// Returns the visible tile that is nearest to a piece.
    fn of_piece(&self, piece: u64) -> Rect {
        let index = (piece.saturating_sub(1) / self.pieces_per_tile)
            .saturating_sub(self.first_row * self.columns);
        let index = index.min(self.columns * self.rows - 1) as usize;
        self.area.cell(index, (self.columns as usize, self.rows as usize), self.gap)
    }
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let card = areas.worker;
    let tiles = Tiles::new(sheet, facts, areas.tiles);
    sheet.node(WORKER, card, |sheet| {
        sheet.card(card, if facts.phase.activity.is_down() { Tone::Bad } else { Tone::Plain });
        let at = xy(tiles.area.left, sheet.pick(41.0, 27.0, 27.0));
        let (mut note, tone) = status(facts);
        if sheet.is_wide() && facts.phase.activity == Activity::Repeating && !facts.is_saving {
            note = tr!("Restarted, and repeating piece {piece}", piece = facts.done + 1);
        }
        sheet.caption(at, &LAB.node_name(WORKER), sheet.title_style(Tone::Plain), (&note, tone));
    });

    if let count @ 2.. = tiles.pieces_per_tile {
        let at = xy(card.right - sheet.pick(24.0, 10.0, 10.0), sheet.pick(64.0, 45.0, 45.0));
        sheet.text(
            at,
            &trn!(count, "{count} pieces per tile", "{count} pieces per tile"),
            sheet.note_style(Tone::Quiet).right(),
        );
    }

    sheet.part(&["pieces"], Rect { right: card.right - 4.0, ..tiles.area }, |sheet| {
        draw_tiles(sheet, facts, &tiles);
        draw_totals(sheet, facts, &tiles, card.right);
    });
    sheet.keyed(Key("crash", 0), |sheet| draw_crash(sheet, facts, &tiles, card));
}

fn draw_tiles(sheet: &mut Sheet, facts: &Facts, tiles: &Tiles) {
    let scale = tiles.pieces_per_tile;
    let first = tiles.first_row * tiles.columns;
    let (size, radius) = sheet.pick((15.0, 7.0), (12.0, 5.0), (12.0, 5.0));
    let digit_width = sheet.text_width("0", bold(size, Paint::Ink));
    let has_numbers =
        digit_width * facts.most.to_string().len() as f64 <= tiles.of_piece(1).width();
    for index in first..first + tiles.columns * tiles.rows {
        let area = tiles.of_piece(index * scale + 1);
        let last = ((index + 1) * scale).min(facts.most);
        let (brush, ink) = match last {
            _ if last <= index * scale => (fill(Paint::Sunken), Paint::None),
            _ if last <= facts.saved => (fill(Paint::Blue), Paint::OnBlue),
            _ if last <= facts.done => (fill(Paint::Doubt), Paint::OnBright),
            _ => (fill(Paint::PaleBad).edge(Paint::Bad, 1.3).dashed(), Paint::BadInk),
        };

        sheet.keyed(Key("tile", index - first), |sheet| {
            sheet.rect(area, radius, brush);
            if has_numbers && ink != Paint::None {
                sheet.text_in(area.inset(-4.0), &last.to_string(), bold(size, ink));
            }
        });
    }

    if matches!(facts.phase.activity, Activity::Working | Activity::Repeating) {
        sheet.rect(
            tiles.of_piece(facts.done + 1).inset(sheet.pick(-2.0, -1.5, -1.5)),
            radius + 2.0,
            stroke(Paint::Ink, sheet.pick(3.0, 2.4, 2.4)),
        );
    }
}

/// Draws a bracket and a count beside the saved, the unsaved and the lost rows.
fn draw_totals(sheet: &mut Sheet, facts: &Facts, tiles: &Tiles, right: f64) {
    let Facts { saved, done, most, .. } = *facts;
    let unsaved = done - saved;
    let lost = most - done;
    let origin = if facts.is_restored() {
        tr!("They came back from the disk")
    } else {
        tr!("They are safe on the disk")
    };

    let middle = if lost > 0 {
        trn!(unsaved, "{unsaved} repeated", "{unsaved} repeated")
    } else {
        trn!(unsaved, "{unsaved} unsaved", "{unsaved} unsaved")
    };

    let mut groups = vec![
        (0..saved, trn!(saved, "{saved} saved", "{saved} saved"), origin, Tone::Special),
        (saved..done, middle, tr!("Only in memory"), Tone::Doubt),
        (
            done..most,
            trn!(lost, "{lost} still lost", "{lost} still lost"),
            tr!("They were only in memory"),
            Tone::Bad,
        ),
    ];

    let is_partly_written =
        matches!(facts.files.last(), Some(File::Growing(1..) | File::Unsynced(_)));
    groups.retain(|(pieces, ..)| !pieces.is_empty());

    let per_row = tiles.pieces_per_tile * tiles.columns;
    let mut top = 0;
    let pitch = (tiles.area.height() + tiles.gap) / tiles.rows as f64;
    for (index, (pieces, title, note, tone)) in groups.iter().enumerate() {
        let later = (groups.len() - index - 1) as u64;
        let end = (pieces.end + if later == 0 { per_row - 1 } else { per_row / 2 }) / per_row;
        let bottom = end.saturating_sub(tiles.first_row).max(top + 1).min(tiles.rows - later);
        let from =
            xy(tiles.area.right + 2.0 * tiles.gap, tiles.area.top + top as f64 * pitch + 1.0);
        let width = sheet.pick(9.0, 4.0, 4.0);
        let height = (bottom - top) as f64 * pitch - tiles.gap - 2.0;

        let corners = [(0.0, 0.0), (width, 0.0), (width, height), (0.0, height)];
        if (tiles.first_row + top) * per_row < most {
            sheet.path(&corners.map(|(x, y)| from.moved(x, y)), stroke(palette(*tone).line, 2.0));
        }

        let has_note = sheet.is_wide()
            && sheet.is_revealed()
            && (pieces.end <= saved || !is_partly_written)
            && bottom - top > 1
            && pieces.end - pieces.start > 1;

        let at = from.moved(2.3 * width, height / 2.0 + if has_note { -14.0 } else { 5.5 });
        let style = sheet
            .title_style(*tone)
            .fit(right - at.x - sheet.pick(if *tone == Tone::Bad { 25.0 } else { 14.0 }, 3.0, 3.0));
        sheet.caption(at, title, style, (if has_note { note } else { "" }, Tone::Quiet));
        top = bottom;
    }
}

fn draw_crash(sheet: &mut Sheet, facts: &Facts, tiles: &Tiles, card: Rect) {
    let Some((piece, back_to)) = facts.crash else { return };
    let from = xy(card.left, tiles.of_piece(piece).centre().y);
    let to = xy(tiles.area.left - 8.0, tiles.of_piece(back_to).centre().y);
    let has_gone_back = !facts.phase.activity.is_down() && back_to < piece;
    if has_gone_back && to.y < from.y {
        // In the upper rows, the loop must leave room for the label of the disk's arrow.
        let wide = if to.y < 180.0 || from.y - to.y < 60.0 { (12.0, 36.0) } else { (18.0, 62.0) };
        let (near, far) = sheet.pick(wide, (0.0, 28.0), (0.0, 23.0));
        let corners = [(near, from.y), (far, from.y), (far, to.y), (near, to.y)];
        let mut path = bezier_points(corners.map(|(by, y)| xy(card.left - by, y)), 24);
        path.push(to);
        sheet.arrow(&path, stroke(Paint::Bad, sheet.pick(4.0, 2.4, 2.4)));
    }

    sheet.circle(from, sheet.pick(20.0, 12.5, 12.5), fill(Paint::Surface));
    sheet.sign(from, sheet.pick(34.0, 22.0, 22.0), Sign::Fault);
    let note = match back_to {
        _ if !has_gone_back || !sheet.is_wide() => String::new(),
        0 => tr!("It went back to the start").into(),
        _ => tr!("It went back to piece {back_to}"),
    };

    let (at, width) =
        sheet.pick((xy(268.0, 372.0), 264.0), (xy(118.0, 218.0), 100.0), (xy(344.0, 27.0), 200.0));
    let style = bold(sheet.pick(18.0, 14.0, 14.0), Paint::BadInk).right().wrap(width);
    let title = if piece == 0 {
        return;
    } else if facts.has_crashed_again && sheet.is_wide() {
        tr!("Crashed again at piece {piece}")
    } else {
        tr!("Crashed at piece {piece}")
    };

    sheet.caption(at, &title, style, (&note, Tone::Quiet));
}
