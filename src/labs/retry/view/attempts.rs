//! The replies to a single request, with the waits between its calls drawn to scale.

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::{Paint, Rect, Sheet, Tone, xy, xywh};
use faultline_sim::{Span, tr, trn};

use crate::spec::call_tree::Attempt;

/// Maximum number of replies that fit into the row.
pub const ATTEMPTS_MAX: usize = 8;

/// The row has room for this many replies from the start, so that it keeps its scale while they arrive.
const RESERVED_REPLIES: usize = 4;
/// The sum of the waits between those replies, as a multiple of the first, if each doubles the one before.
const RESERVED_FIRST_WAITS: u64 = 1 + 2 + 4;

pub fn draw_attempts(sheet: &mut Sheet, area: Rect, attempts: &[Attempt], executions: u32) {
    let area = area.inset(sheet.gap() / 2.0);
    let caption = boxes::note(tr!("Replies to one request, and its waits"), Tone::Quiet);
    let caption = sheet.write(area, Place::TopLeft, &[caption]);
    let room = area.under(caption, sheet.gap());

    // A good reply does not show whether the database did the work or only recognized the request.
    let executed = match executions {
        0 => tr!("Not executed").into(),
        count => trn!(count, "Executed once", "Executed {count} times"),
    };
    let tone = if executions > 1 { Tone::Bad } else { Tone::Plain };
    sheet.write(room, Place::BottomLeft, &[boxes::title(executed, tone)]);

    let size = sheet.pick(56.0, 26.0, 26.0);
    let count = attempts.len().max(RESERVED_REPLIES);
    let waits: Vec<u64> = attempts.iter().map(|it| it.wait.us()).collect();
    let reserved = RESERVED_FIRST_WAITS.saturating_mul(waits.first().copied().unwrap_or(0));
    let total = waits.iter().sum::<u64>().max(reserved).max(1);
    let width_per_us = (room.width() - count as f64 * size).max(0.0) / total as f64;

    let y = room.at(0.0, 0.4).y;
    let mut left = room.left;
    for attempt in attempts {
        sheet.request(xy(left + size / 2.0, y), size * 0.9, attempt.reply);

        let width = attempt.wait.us() as f64 * width_per_us;
        if attempt.wait > Span::ZERO {
            let bar = xywh(left + size, y - size * 0.15, width, size * 0.3);
            draw_wait(sheet, bar, size, attempt);
        }
        left += size + width;
    }
}

/// Draws a wait as a bar that fills as time passes. Its label may reach to the middle of the replies on both sides.
fn draw_wait(sheet: &mut Sheet, bar: Rect, reply_size: f64, attempt: &Attempt) {
    let share = attempt.waited.us() as f64 / attempt.wait.us() as f64;
    sheet.meter(bar, share, Paint::Doubt, None);

    let label = boxes::label(brief(attempt.wait), Tone::Doubt);
    let top = bar.centre().y + reply_size * 0.55;
    let area = xywh(bar.left - reply_size / 2.0, top, bar.width() + reply_size, 3.0 * sheet.gap());
    if sheet.width_of(&label) < area.width() {
        sheet.write(area, Place::Top, &[label]);
    }
}
