//! Draws the disks with one row of chunks for each stripe, and their cables to the array.

use faultline_picture::{
    ClickAction, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, regular, stroke, xy,
};
use faultline_sim::{Input, NodeId, tr};

use super::stripe::ChunkState;
use super::{Areas, Block, Disk, Facts};
use crate::LAB;
use crate::protocol::message::ARRAY;

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let all = areas.disks;
    let count = facts.disks.len();
    let gap = all.width() / count as f64 * 0.1;
    let drum = |index| all.cell(index, (count, 1), gap);
    let lid = (drum(0).width() * 0.13).min(sheet.pick(24.0, 18.0, 18.0));
    let rows = Rect { top: all.top + 2.0 * lid + 6.0, bottom: all.bottom - lid, ..all };

    let labelled = Rect {
        right: all.right + sheet.pick(130.0, 28.0, 28.0),
        bottom: all.bottom + sheet.pick(56.0, 38.0, 38.0),
        ..all
    };

    let (bus, plug) = sheet.pick((14.0, all.top), (12.0, all.top), (274.0, labelled.bottom + 2.0));
    let cable = stroke(Paint::Wire, 2.4);
    let end =
        if sheet.is_upright() { areas.array.at(0.5, 0.0) } else { xy(areas.array.left + 4.0, bus) };
    for (index, disk) in facts.disks.iter().enumerate() {
        let x = drum(index).centre().x;
        sheet.path(&[xy(x, bus), xy(end.x, bus), end], cable);
        sheet.link((ARRAY, disk.node), &[xy(x, bus), xy(x, plug)], cable);
    }

    sheet.part(&["disks", "chunk"], labelled, |sheet| {
        for (index, disk) in facts.disks.iter().enumerate() {
            let area = Rect { bottom: labelled.bottom, ..drum(index) };
            sheet.node(disk.node, area, |sheet| draw_disk(sheet, disk, drum(index)));
        }

        for stripe in 0..facts.stripes.len() {
            let row = rows.cell(stripe, (1, facts.stripes.len()), 0.0);
            let height = row.height().min(sheet.pick(112.0, 62.0, 56.0));
            let row = Rect::from_centre_size(row.centre(), row.width(), height);
            for disk in 0..count {
                draw_chunk(sheet, facts, (stripe, disk), row.cell(disk, (count, 1), gap));
            }
            draw_safety(sheet, facts, stripe, row, areas.array);
        }
    });
}

fn draw_disk(sheet: &mut Sheet, disk: &Disk, drum: Rect) {
    sheet.drum(drum, Tone::Plain);
    let name = LAB.node_name(disk.node);
    let (note, tone) = disk.status();
    let style =
        sheet.title_style(if disk.trouble.is_some() { tone } else { Tone::Plain }).centred();
    let name = if sheet.text_width(&LAB.node_name(NodeId::new('d', 10)), style) < drum.width() * 1.1
    {
        name
    } else {
        disk.node.number().to_string()
    };

    let has_note = sheet.text_width(&note, sheet.note_style(tone)) < drum.width() * 1.08;
    let at = drum.at(0.5, 1.0).moved(0.0, sheet.pick(26.0, 17.0, 17.0));
    sheet.caption(at, &name, style, (if has_note { &note } else { "" }, tone));
}

/// Returns the formula of a chunk, such as `A` or `3A+2B`.
fn formula(facts: &Facts, stripe: usize, chunk: usize) -> String {
    let term = |(block, factor): (usize, &u8)| match factor {
        0 => None,
        1 => Some(facts.block_name(stripe, block)),
        _ => Some(format!("{factor}{}", facts.block_name(stripe, block))),
    };
    facts.code.factors(chunk).iter().enumerate().filter_map(term).collect::<Vec<_>>().join("+")
}

fn draw_chunk(sheet: &mut Sheet, facts: &Facts, (stripe, disk): (usize, usize), cell: Rect) {
    let chunk = &facts.stripes[stripe].chunks[disk];
    let node = facts.disks[disk].node;
    let is_parity = facts.code.is_parity(chunk.index);
    let height = (cell.height() * 0.72).max(18.0);
    let width = (cell.width() * 0.86).min(height * if is_parity { 3.2 } else { 1.45 });
    let area = Rect::from_centre_size(cell.centre(), width, height);
    if is_parity {
        sheet.part(&["parity"], area, |_| {});
    }

    let is_source = facts.is_serving
        && stripe == facts.focus
        && facts.stripes[stripe].blocks.contains(&Block::Computable);

    let kind = if is_parity { tr!("parity") } else { tr!("data") };
    let (brush, ink, note) = match chunk.state {
        ChunkState::Usable if is_source => (fill(Paint::Blue), Paint::OnBlue, kind),
        ChunkState::Usable if is_parity => {
            (fill(Paint::PaleBlue).edge(Paint::Blue, 1.4), Paint::Blue, kind)
        }
        ChunkState::Usable => (fill(Paint::Surface).edge(Paint::Line, 1.4), Paint::Ink, kind),
        ChunkState::Unavailable => (
            fill(Paint::Lit).edge(Paint::DoubtLine, 1.4).dashed(),
            Paint::DoubtInk,
            tr!("unusable"),
        ),
        ChunkState::Damaged => (fill(Paint::Bad), Paint::OnBlue, tr!("damaged")),
        ChunkState::OnFailedDisk | ChunkState::Absent => {
            (fill(Paint::PaleBad).edge(Paint::Bad, 1.4).dashed(), Paint::BadInk, tr!("missing"))
        }
    };

    let mut text = formula(facts, stripe, chunk.index);
    if is_parity && sheet.text_width(&text, bold(12.0, ink)) + 6.0 > width {
        text = format!("P{}", chunk.index + 1 - facts.code.data_block_count());
    }

    let key = Key("sector", (disk << 8 | stripe) as u64);
    sheet.keyed(key, |sheet| {
        sheet.rect(area, height.min(width) * if is_parity { 0.5 } else { 0.2 }, brush);
        let has_note = height > 60.0 && width > 80.0;
        let middle = area.at(0.5, if has_note { 0.35 } else { 0.5 });
        let room = (width * 0.86).max(sheet.text_width(&text, bold(12.0, ink)) + 7.0);
        sheet.text_in(
            Rect::from_centre_size(middle, room, height),
            &text,
            bold((height * 0.4).min(28.0), ink),
        );

        if has_note {
            sheet.text(area.at(0.5, 0.83), note, regular(15.0, ink).centred());
        }
    });

    // Where the chunks are too small for a finger, a press selects the disk, whose actions include the flip.
    if chunk.can_flip && (cell.width() * 1.1).min(cell.height()) >= sheet.pick(37.0, 28.0, 28.0) {
        let number = stripe + 1;
        let disk = LAB.node_in_sentence(node);
        let action = ClickAction::Do(Input::Fault(node, format!("flip {number} 3")));
        sheet.control(key, area, action, &tr!("Flip a bit of stripe {number} on {disk}"));
    }
}

/// Draws the sign at the end of a row, and frames the row that the array's card explains.
fn draw_safety(sheet: &mut Sheet, facts: &Facts, stripe: usize, row: Rect, array: Rect) {
    let (word, tone, sign) = facts.stripes[stripe].status();
    let at = row.at(1.0, 0.5).moved(sheet.pick(28.0, 18.0, 18.0), 0.0);
    if stripe == facts.focus {
        let brush = stroke(if tone == Tone::Bad { Paint::Bad } else { Paint::Blue }, 2.4);
        let margin = sheet.pick(8.0, 4.0, 3.0);
        let frame = Rect { left: row.left - margin, right: row.right + margin, ..row };
        sheet.rect(frame, row.height() / 4.0, brush);

        let y = row.top + row.height() * 0.2;
        if facts.is_serving
            && !sheet.is_upright()
            && row.height() > sheet.pick(80.0, 50.0, 50.0)
            && y < array.bottom - 16.0
        {
            sheet.arrow(&[xy(frame.right, y), xy(array.left - 5.0, y)], brush);
        }
    }

    sheet.sign(at, sheet.pick(26.0, 18.0, 18.0), sign);
    if sheet.is_wide() {
        sheet.text(at.moved(18.0, 6.0), word, bold(16.0, palette(tone).text));
    }
}
