//! Draws a pool's threads as slots, and its queue as a tray.

use faultline_sim::tr;

use super::{Call, Pool};
use crate::{Brush, Glyph, Key, Paint, Rect, Sheet, Tone, fill, palette, stroke};

/// Draws a call in the middle of its place.
pub type DrawCall<'a> = &'a dyn Fn(&mut Sheet, Rect, Call);

/// Draws a call as a plain dot.
pub fn draw_dot(sheet: &mut Sheet, place: Rect, call: Call) {
    let centre = place.centre();
    let size = place.width().min(place.height());
    if call.is_stuck && !call.is_abandoned {
        sheet.clock(centre, size / 2.0, Paint::DoubtLine)
    } else {
        sheet.request(centre, size, call.look())
    }
}

/// Draws calls that glide to their places, and makes them selectable by a click in `area`.
pub fn draw_calls(
    sheet: &mut Sheet,
    area: Rect,
    calls: &[(Rect, Call)],
    label: &str,
    draw: DrawCall,
) {
    let mut selectable = Vec::new();
    for &(place, call) in calls {
        let key = call.request.map_or(Key("held call", 0), |it| {
            Key("request", Key::node(it.node).1 << 40 | it.number)
        });
        sheet.keyed(key, |sheet| draw(sheet, place, call));
        selectable.extend(call.request.map(|request| (place, request)));
    }
    sheet.selectable_requests(area, &selectable, label);
}

/// Returns a grid of `count` cells in the middle of an area. No cell is higher than `side_max`, or more than `stretch`
/// times as wide as high.
pub fn squares(area: Rect, count: usize, side_max: f64, stretch: f64) -> Vec<Rect> {
    let rows = area.grid_for(count).1;
    let columns = count.div_ceil(rows).max(1);
    let width = area.width() / columns as f64;
    let height = width.min(area.height() / rows as f64).min(side_max);
    let width = width.min(height * stretch);
    let grid = Rect::from_centre_size(area.centre(), width * columns as f64, height * rows as f64);
    (0..count).map(|index| grid.cell(index, (columns, rows), 0.0).inset(height * 0.06)).collect()
}

impl Pool {
    /// Draws the part `threads`: a slot for each thread, up to `stretch` times as wide as high.
    pub fn draw_threads(&self, sheet: &mut Sheet, area: Rect, stretch: f64, draw: DrawCall) {
        sheet.part(&["threads"], area, |sheet| {
            let each = self.threads_per_slot();
            let room =
                if each > 1 { above_scale(sheet, area, &tr!("1 slot = {each}")) } else { area };
            let usable = self.threads.max(self.busy()).div_ceil(each) as usize;
            let count = usable.max((self.threads + self.lost).div_ceil(each) as usize);
            let slots = squares(room, count, sheet.pick(72.0, 48.0, 48.0), stretch);
            let side = slots.first().map_or(0.0, Rect::height);
            let radius = side * 0.24;
            let (slots, lost) = slots.split_at(usable);

            sheet.rects(slots, radius, fill(Paint::Surface).edge(Paint::Line, 1.0));
            sheet.rects(lost, radius, stroke(Paint::Bad, 1.2).dashed());
            for slot in lost {
                sheet.glyph(slot.centre(), side * 0.45, Glyph::Bolt, Paint::Bad);
            }

            let mut calls = self.assign(slots);
            let stuck = if self.is_stuck() { Tone::Bad } else { Tone::Doubt };
            for (slot, call) in &mut calls {
                let colours = palette(match () {
                    () if call.is_abandoned => Tone::Bad,
                    () if call.is_stuck => stuck,
                    () => Tone::Special,
                });
                sheet.rect(*slot, radius, fill(colours.tint).edge(colours.line, 1.5));
                *slot = Rect::around(slot.centre(), side * 0.33);
            }

            draw_calls(sheet, area, &calls, &self.threads_label().0, draw);
        });
    }

    /// Draws the part `queue`: a tray whose oldest call is on the right. A short queue shows its free places.
    pub fn draw_queue(&self, sheet: &mut Sheet, area: Rect, draw: DrawCall) {
        sheet.part(&["queue"], area, |sheet| {
            let each = self.calls_per_mark();
            let tray =
                if each > 1 { above_scale(sheet, area, &tr!("1 dot = {each}")) } else { area };
            sheet.rect(tray, sheet.pick(14.0, 8.0, 8.0), fill(Paint::Sunken));

            let bound =
                self.bound.filter(|bound| (self.waiting()..=self.marks_max).contains(bound));
            let count = bound.unwrap_or(self.marks_max) as usize;
            let mut places = squares(
                tray.inset(sheet.pick(6.0, 2.0, 2.0)),
                count,
                sheet.pick(38.0, 24.0, 24.0),
                1.0,
            );

            places.reverse();
            if bound.is_some() {
                let free: Vec<Rect> = places
                    .iter()
                    .skip(self.queued.len())
                    .map(|it| it.inset(it.width() * 0.12))
                    .collect();
                sheet.rects(&free, free.first().map_or(0.0, Rect::width) / 2.0, Brush::RESERVED);
            }

            let calls: Vec<_> = places.into_iter().zip(self.queue_marks()).collect();
            draw_calls(sheet, area, &calls, &self.queue_label().0, draw);
        });
    }

    /// Derives each call's slot from its number, so that it rarely moves while others come and go.
    fn assign(&self, slots: &[Rect]) -> Vec<(Rect, Call)> {
        let mut free: Vec<Option<Rect>> = slots.iter().copied().map(Some).collect();
        let place = |call: Call| {
            let own = call.request?.number.checked_rem(slots.len() as u64)? as usize;
            Some(((own..slots.len()).chain(0..own).find_map(|index| free[index].take())?, call))
        };
        self.thread_marks().filter_map(place).collect()
    }
}

/// Writes a scale at the bottom of an area, and returns the rest.
fn above_scale(sheet: &mut Sheet, area: Rect, scale: &str) -> Rect {
    let style = sheet.note_style(Tone::Quiet).centred();
    Rect { bottom: sheet.text(area.at(0.5, 1.0).moved(0.0, -3.0), scale, style).top - 1.0, ..area }
}
