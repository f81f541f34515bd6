//! A chart of when calls reached the database. Users who retry together make separate waves, and jitter merges them.

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::{Paint, Rect, Sheet, Tone, fill, stroke, xywh};
use faultline_sim::language::grouped;
use faultline_sim::{Span, trn};

use crate::spec::ARRIVAL_BUCKET_WIDTH;

/// The chart has room for this many intervals from the start, so that short runs can be compared on one scale.
const RESERVED_INTERVALS: usize = 20;

/// Returns the counts without the empty intervals at both ends.
pub fn trimmed(counts: &[u64]) -> Vec<u64> {
    let end = counts.iter().rposition(|count| *count > 0).map_or(0, |last| last + 1);
    counts[..end].iter().copied().skip_while(|count| *count == 0).collect()
}

pub fn draw_arrivals(sheet: &mut Sheet, area: Rect, counts: &[u64]) {
    let total: u64 = counts.iter().sum();
    let time = brief(Span(ARRIVAL_BUCKET_WIDTH.us() * counts.len() as u64));
    let caption = trn!(
        total,
        "1 call arrived within {time}",
        "{count} calls arrived within {time}",
        count = grouped(total)
    );
    let caption = sheet.write(area, Place::TopLeft, &[boxes::label(caption, Tone::Plain)]);

    let label_height = sheet.pick(28.0, 18.0, 18.0);
    let plot = area.under(caption, label_height).inset(sheet.gap() / 2.0);
    let width = plot.width() / counts.len().max(RESERVED_INTERVALS) as f64;
    let peak = counts.iter().copied().max().unwrap_or(0).max(1);
    sheet.path(&[plot.at(0.0, 1.0), plot.at(1.0, 1.0)], stroke(Paint::Line, 1.0));

    for (index, &count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
        let height = plot.height() * count as f64 / peak as f64;
        let bar =
            xywh(plot.left + index as f64 * width, plot.bottom - height, width * 0.85, height);
        sheet.rect(bar, 0.0, fill(Paint::Soft));

        // Only a bar that stands alone has room for its number.
        let neighbourhood = counts.iter().take(index + 2).skip(index.saturating_sub(1));
        if neighbourhood.sum::<u64>() == count {
            let label = boxes::note(grouped(count), Tone::Plain);
            let room = bar.above(label_height).column_at(bar.centre().x, 2.0 * label_height);
            if sheet.width_of(&label) < 2.0 * width {
                sheet.write(room, Place::Centre, &[label]);
            }
        }
    }
}
