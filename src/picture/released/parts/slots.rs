//! Slots for requests: threads, queues and rows of outcomes.

use faultline_sim::stage::{Dot, Key, Look, PlaceKind, Places, Tone};

use crate::Rect;
use crate::canvas::{Canvas, Pen};
use crate::glyphs::Glyph;
use crate::mark::{Anchor, Target};
use crate::palette::Paint;
use crate::released::frame::{Align, Frame, Tiles};
use crate::style::Style;

/// The sizes, in slots, at which an unbounded queue can be drawn. The queue grows in these steps, so that the layout
/// does not change with every request.
const QUEUE_DISPLAY_SIZES: [u64; 4] = [10, 30, 60, 100];

/// Returns the number of slots to draw, not counting the slots that were lost to a fault.
fn slot_count(places: &Places) -> usize {
    let taken = places.dots.len() as u64;
    let unbounded = match places.kind {
        PlaceKind::Queue => {
            QUEUE_DISPLAY_SIZES.into_iter().find(|step| taken <= *step).unwrap_or(taken)
        }
        PlaceKind::Slots | PlaceKind::Bare => taken,
    };
    places.places.map_or(unbounded, |all| all.div_ceil(places.each.max(1))).max(taken) as usize
}

impl<'a> Style<'a> {
    pub(super) fn slots_frame(self, key: Key, places: &'a Places) -> Frame<'a> {
        let count = slot_count(places) + places.lost as usize;
        let (side, rows) = match (places.kind, count) {
            (PlaceKind::Bare, ..=14) => (25.0, 1),
            (PlaceKind::Bare, _) => (20.0, count.div_ceil(20)),
            (PlaceKind::Slots, ..=2) => (56.0, 1),
            (PlaceKind::Slots, ..=6) => (44.0, 1),
            (PlaceKind::Slots, ..=12) => (38.0, self.by_orientation(2, 1)),
            // A short queue that is configured as a single row is the focus of its picture, so draw it larger.
            (PlaceKind::Queue, ..=10) if places.across >= count => {
                (self.by_orientation(42.0, 26.0), 1)
            }
            (PlaceKind::Queue, ..=10) => (26.0, 1),
            (_, ..=32) => (22.0, self.by_orientation(3, 2)),
            (_, ..=64) => (17.0, self.by_orientation(4, 3)),
            (_, _) => (13.0, self.by_orientation(5, 4)),
        };

        let across = if places.across > 0 { places.across } else { count.div_ceil(rows).max(1) };
        let side = self.scaled(side * self.by_orientation(1.0, 0.85)).max(7.0);
        let tiles =
            Tiles { count, cell_size: (side, side), gap: side * 0.2, preferred_columns: across };
        let pad = if places.kind == PlaceKind::Queue { self.scaled(10.0) } else { 0.0 };
        let has_wall = places.kind == PlaceKind::Queue && places.limit.is_some();
        let wall = if has_wall { self.scaled(16.0) } else { 0.0 };

        let grid = Frame::tiles(tiles, across.div_ceil(2).min(5)).pad([pad, pad, pad, pad + wall]);
        let grid = grid.with_background(move |canvas, area| {
            let tray = Rect { left: area.left + wall, ..area };
            if places.kind == PlaceKind::Queue {
                canvas.draw_rect(tray, canvas.scaled(16.0), Paint::Sunken, Pen::NONE);
            }

            if has_wall {
                let is_full =
                    places.places.is_some_and(|all| places.dots.len() as u64 * places.each >= all);
                let bar = Rect {
                    right: area.left + wall * 0.7,
                    top: area.top - 4.0,
                    bottom: area.bottom + 4.0,
                    ..area
                };

                canvas.draw_rect(
                    bar,
                    wall,
                    if is_full { Paint::Ink } else { Paint::Wire },
                    Pen::NONE,
                );
            }

            canvas.draw_requests(key, places, tiles, tray.inset(pad));
        });

        let wrap = grid.width.ideal.max(self.note_font(Tone::Plain).size * 13.0);
        let text =
            |text, tone| Frame::text(text, self.note_font(tone), Anchor::Start).wrap_at(wrap);
        let limit = places.limit.as_ref().map_or("", |(_, text)| text);
        let frames = vec![text(&places.text, places.tone), grid, text(limit, Tone::Quiet)];
        Frame::column(frames, self.scaled(7.0))
            .with_align(Align::Start)
            .round_width_up(self.scaled(30.0))
    }
}

impl Canvas<'_> {
    fn draw_requests(&mut self, key: Key, places: &Places, tiles: Tiles, area: Rect) {
        let (columns, rows) = tiles.grid_size(area.width());
        // The head of a queue is on the right, next to the threads.
        let cell = |place: usize| match places.kind {
            PlaceKind::Queue => tiles.cell_area(
                area,
                place % rows * columns + columns - 1 - (place / rows).min(columns - 1),
            ),
            PlaceKind::Slots | PlaceKind::Bare => tiles.cell_area(area, place),
        };

        let side = tiles.cell_size.0;
        let usable_slots = slot_count(places);
        let all: Vec<Rect> = (0..usable_slots).map(cell).collect();
        match places.kind {
            PlaceKind::Slots => {
                self.draw_rects(&all, side * 0.26, Paint::Ground, Pen::new(Paint::Line, 1.1))
            }
            PlaceKind::Queue if places.limit.is_none() => {}
            PlaceKind::Queue | PlaceKind::Bare => {
                let free: Vec<Rect> =
                    all[places.dots.len()..].iter().map(|place| place.inset(side * 0.12)).collect();
                self.draw_rects(&free, side, Paint::None, Pen::new(Paint::Line, 1.0).dashed(true));
            }
        }

        for lost in (usable_slots..tiles.count).map(cell) {
            self.draw_rect(lost, side * 0.26, Paint::None, Pen::thin(Paint::Bad).dashed(true));
            self.draw_glyph(lost.centre(), side * 0.45, Glyph::Bolt, Paint::Bad);
        }

        if let Some((after, _)) = places.limit.as_ref()
            && rows == 1
            && places.kind != PlaceKind::Queue
        {
            let x = (area.left + *after as f64 * (side + tiles.gap) - tiles.gap / 2.0)
                .min(area.right + tiles.gap / 2.0);
            self.draw_rect(
                Rect::from_origin_size(x - 1.2, area.top - 4.0, 2.4, area.height() + 8.0),
                1.0,
                Paint::Ink,
                Pen::NONE,
            );
        }

        let mut within = Vec::new();
        for dot in &places.dots {
            let place = cell(dot.place as usize);
            self.with_key(dot.key, |canvas| canvas.draw_request(places, dot, place));
            let relative =
                Rect::from_origin_size(place.left - area.left, place.top - area.top, side, side);
            within.extend(dot.touch.clone().map(|touch| (relative, touch)));
        }

        if let Some((_, first)) = within.first() {
            let area = Rect {
                right: area.right.max(area.left + 24.0),
                bottom: area.bottom.max(area.top + 24.0),
                ..area
            };

            let name = match places.text.as_str() {
                "" => "Select a request".into(),
                text => format!("{text}: select one"),
            };
            let target = Target::new(key, area, first, name);
            self.click_targets.push(Target { within, ..target });
        }
    }

    fn draw_request(&mut self, places: &Places, dot: &Dot, place: Rect) {
        let at = place.centre();
        let side = place.width();

        match (places.kind, dot.look) {
            (PlaceKind::Slots, Look::Waits) if places.tone == Tone::Bad => {
                self.draw_rect(place, side * 0.26, Paint::PaleBad, Pen::thin(Paint::Bad));
                match dot.letter {
                    Some(letter) if side >= 16.0 => self.draw_text(
                        at,
                        &letter.to_string(),
                        self.style.font(side * 0.5, true, Paint::BadInk),
                        Anchor::Middle,
                    ),
                    _ => self.draw_glyph(at, side * 0.55, Glyph::Pause, Paint::Bad),
                }
            }
            (PlaceKind::Slots, look) => {
                if look == Look::Waits {
                    self.draw_rect(place, side * 0.26, Paint::PaleBlue, Pen::thin(Paint::Blue));
                }
                self.draw_request_dot(
                    at,
                    side * if dot.letter.is_some() { 0.8 } else { 0.55 },
                    look,
                    dot.letter,
                );
            }
            (PlaceKind::Queue, Look::Waits) => {
                self.draw_disc(at, side * 0.45, Paint::Doubt, Pen::new(Paint::DoubtLine, 0.8))
            }
            (PlaceKind::Queue | PlaceKind::Bare, look) => {
                self.draw_request_dot(at, side * 0.94, look, dot.letter)
            }
        }
    }
}
