//! Draws the disk and its newest checkpoint files.

use faultline_picture::{
    Brush, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xy, xywh, zigzag,
};
use faultline_sim::{tr, trn};

use super::{Areas, Facts};
use crate::protocol::config::Config;
use crate::protocol::disk::{Block, Disk, FileName};
use crate::protocol::writer::{
    BLOCKS_PER_CHECKPOINT, newest_checkpoint_file, parse_complete_checkpoint,
};
use crate::spec::history::Activity;

const FILES_SHOWN_MAX: usize = 3;
const TILES_PER_FILE_MAX: u64 = 100;

#[derive(Clone, Copy, PartialEq)]
pub enum File {
    /// A complete file with this many pieces, which a restart would load.
    Current(u64),
    Other(u64),
    Unsynced(u64),
    /// A file that is being written or was never renamed, and has this many blocks.
    Growing(usize),
    Torn,
    /// A file whose blocks come from different states.
    Mixed,
}

pub fn newest_files(disk: &Disk, config: &Config, is_saving: bool) -> Vec<File> {
    let mut found = disk.files();
    // The directory lists the temporary file first, although it is the newest.
    if matches!(found.first(), Some((FileName::Temporary, _))) {
        found.rotate_left(1);
    }

    let newest = found.last().map(|(name, _)| *name);
    // The course's code loads the newest file even if it is incomplete.
    let loaded =
        if config.is_printed() { newest } else { newest_checkpoint_file(disk).map(|it| it.0) };
    let file = |(name, blocks): &(FileName, &[Option<Block>])| {
        let is_synced = matches!(disk.sync_state(*name), (BLOCKS_PER_CHECKPOINT.., true));
        match (parse_complete_checkpoint(blocks), blocks.iter().flatten().count()) {
            (None, BLOCKS_PER_CHECKPOINT) => File::Mixed,
            (None, count) if is_saving && newest == Some(*name) => File::Growing(count),
            (None, _) => File::Torn,
            (_, count) if *name == FileName::Temporary && !is_saving => File::Growing(count),
            (Some(file), _) if !is_synced => File::Unsynced(file.pieces_done),
            (Some(file), _) if loaded == Some(*name) => File::Current(file.pieces_done),
            (Some(file), _) => File::Other(file.pieces_done),
        }
    };

    found[found.len().saturating_sub(FILES_SHOWN_MAX)..].iter().map(file).collect()
}

pub fn status(facts: &Facts) -> Option<(String, Tone)> {
    let (text, tone) = match facts.files.last() {
        Some(File::Mixed) => (tr!("File mixes states"), Tone::Bad),
        Some(File::Torn) => (tr!("Incomplete file"), Tone::Bad),
        Some(File::Growing(_)) => (tr!("Unfinished file"), Tone::Doubt),
        Some(File::Unsynced(_)) => (tr!("File not synced"), Tone::Doubt),
        _ if facts.logged > 0 => {
            return Some((tr!("Log: piece {piece}", piece = facts.logged), Tone::Special));
        }
        None => (tr!("No checkpoint"), Tone::Quiet),
        Some(_) if facts.files.len() > 1 => (tr!("Checkpoints"), Tone::Quiet),
        Some(_) => return None,
    };

    Some((text.into(), tone))
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let drum = areas.disk;
    let status = status(facts);
    let (top, height, margin) =
        sheet.pick((100.0, 170.0, 10.0), (60.0, 86.0, 4.0), (44.0, 70.0, 8.0));
    let height = if status.is_none() { height + 20.0 } else { height };

    let width = if facts.files.len() > 1 {
        drum.width() - 2.0 * margin
    } else {
        sheet.pick(140.0, 84.0, 84.0)
    };

    let shelf = xywh(drum.centre().x - width / 2.0, drum.top + top, width, height);
    sheet.part(&["disk"], drum, |sheet| {
        sheet.drum(drum, Tone::Plain);
        let title = drum.at(0.5, 0.0).moved(0.0, sheet.pick(80.0, 50.0, 24.0));
        sheet.text(title, tr!("Disk"), sheet.title_style(Tone::Plain).centred());
        sheet.part(&["files", "file"], shelf, |sheet| {
            if facts.files.is_empty() {
                draw_paper(sheet, shelf, Brush::RESERVED);
            }

            for (index, file) in facts.files.iter().enumerate() {
                let cell = shelf.cell(index, (facts.files.len(), 1), margin * 0.7);
                let height = cell.height().min(cell.width() * 1.8);
                draw_file(
                    sheet,
                    *file,
                    Rect::from_centre_size(cell.centre(), cell.width(), height),
                );
            }
        });

        if let Some((note, tone)) = status {
            let at = shelf.at(0.5, 1.0).moved(0.0, sheet.pick(28.0, 18.0, 18.0));
            sheet.text(at, &note, sheet.note_style(tone).centred());
        }
    });

    let (near, far) = sheet.pick(
        (xy(218.0, 168.0), xy(322.0, 168.0)),
        (xy(124.0, 44.0), xy(144.0, 44.0)),
        (xy(84.0, 233.0), xy(84.0, 215.0)),
    );

    let (path, label) = match facts.phase.activity {
        activity if facts.is_saving && activity != Activity::Paused => ([far, near], tr!("Saving")),
        _ if facts.is_restored() => ([near, far], tr!("Restored")),
        _ => return sheet.path(&[near, far], Brush::RESERVED),
    };
    sheet.arrow(&path, stroke(Paint::Blue, sheet.pick(4.0, 2.4, 2.4)));

    if sheet.is_wide() {
        sheet.text(near.moved(50.0, -16.0), label, bold(16.0, Paint::Blue).centred());
    }
}

/// Draws a sheet of paper with a folded corner.
pub fn draw_paper(sheet: &mut Sheet, area: Rect, brush: Brush) {
    let (width, height) = (area.width(), area.height());
    let fold = width.min(height) * 0.2;
    let radius = fold * 0.3;
    let crease = width - fold;
    let right = width - radius;
    let bottom = height - radius;
    let outline = format!(
        "M{radius} 0H{crease}L{width} {fold}V{bottom}Q{width} {height} {right} {height}H{radius}\
         Q0 {height} 0 {bottom}V{radius}Q0 0 {radius} 0zM{crease} 0V{fold}H{width}"
    );
    sheet.icon(&outline, area.at(0.0, 0.0), 1.0, brush);
}

fn draw_file(sheet: &mut Sheet, file: File, area: Rect) {
    let side = (area.width() * 0.8).min(area.height() * 0.52);
    let content =
        Rect::from_centre_size(area.at(0.5, sheet.pick(0.5, 0.46, 0.46)), area.width() * 0.8, side);
    let (pieces, tone) = match file {
        File::Current(pieces) => (pieces, Tone::Special),
        File::Other(pieces) => (pieces, Tone::Quiet),
        File::Unsynced(pieces) => (pieces, Tone::Doubt),
        File::Growing(count) => {
            draw_paper(sheet, area, stroke(Paint::Blue, 1.6).dashed());
            for index in 0..BLOCKS_PER_CHECKPOINT {
                let paint = if index < count { Paint::Blue } else { Paint::Sunken };
                sheet.rect(content.cell(index, (1, BLOCKS_PER_CHECKPOINT), 3.0), 3.0, fill(paint));
            }
            return;
        }
        File::Torn | File::Mixed => {
            draw_paper(sheet, area, stroke(Paint::Bad, 1.2).dashed());
            let mut edge = zigzag(area.at(1.0, 0.55), area.at(0.0, 0.65), 3.5);
            edge.extend([area.at(0.0, 0.0), area.at(1.0, 0.0), area.at(1.0, 0.55)]);
            sheet.path(&edge, fill(Paint::PaleBad).edge(Paint::Bad, 2.0));
            return sheet.sign(area.at(0.5, 0.28), sheet.pick(32.0, 20.0, 20.0), Sign::Wrong);
        }
    };

    let paint = palette(tone).line;
    draw_paper(sheet, area, fill(Paint::Surface).edge(paint, 2.0));
    let count = pieces.min(TILES_PER_FILE_MAX) as usize;
    let columns = (count.saturating_sub(1).isqrt() + 1).max(4);
    let tiles: Vec<Rect> =
        (0..count).map(|it| content.cell(it, (columns, columns), side / 48.0)).collect();

    sheet.rects(&tiles, side / 34.0, fill(paint));
    if area.width() > 130.0 && !matches!(file, File::Unsynced(_)) {
        sheet.text(area.offset(14.0, 28.0), tr!("Checkpoint"), bold(16.0, palette(tone).text));
    }

    let style = bold(sheet.pick(18.0, 13.0, 13.0), Paint::Ink).centred();
    let labels = [trn!(pieces, "1 piece", "{pieces} pieces"), pieces.to_string()];
    if let Some(label) = labels.iter().find(|it| sheet.text_width(it, style) + 4.0 < area.width()) {
        sheet.text(area.at(0.5, 0.92), label, style);
    }
}
