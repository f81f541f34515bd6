//! The calls that one request causes, as a tree through the layers.

use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::{CLIENT, squares};
use faultline_picture::{
    Brush, Look, Paint, Point, Rect, Sheet, Sign, Tone, fill, s_curve, stroke, xy,
};
use faultline_sim::language::grouped;
use faultline_sim::{tr, trn};

use super::Facts;
use super::callers::draw_try;
use crate::spec::call_tree::Call;

/// The relative lengths of a caller's card, of the gap after it, and of the database's card.
const CALLER: f64 = 1.2;
const GAP: f64 = 0.6;
const DATABASE: f64 = 1.9;

/// The geometry of one layer.
struct Layer {
    card: Rect,
    /// The part of the card for its calls.
    room: Rect,
    is_last: bool,
    is_upright: bool,
}

impl Layer {
    fn new(sheet: &Sheet, area: Rect, index: usize, last: usize) -> Layer {
        let is_last = index == last;
        let is_upright = sheet.is_upright();
        let total = last as f64 * (CALLER + GAP) + DATABASE;
        let from = index as f64 * (CALLER + GAP) / total;
        let to = from + if is_last { DATABASE } else { CALLER } / total;
        let from = area.at(from, from);

        let to = area.at(to, to);
        let card = if is_upright {
            Rect { top: from.y, bottom: to.y, ..area }
        } else {
            Rect { left: from.x, right: to.x, ..area }
        };

        let mut room = card.inset(sheet.pick(18.0, 8.0, 6.0));
        room.top += sheet.pick(116.0, 80.0, 0.0);
        room.left += sheet.pick(0.0, 0.0, 126.0);
        Layer { card, room, is_last, is_upright }
    }

    /// Returns the point at which the line of one of `count` calls ends.
    fn entry(&self, call: usize, count: usize) -> Point {
        let share = (call as f64 + 0.5) / count.max(1) as f64;
        let spread = self.room.at(share, share);
        let depth = if self.is_last { self.card.at(0.0, 0.0) } else { self.room.centre() };
        if self.is_upright { xy(spread.x, depth.y) } else { xy(depth.x, spread.y) }
    }

    fn draw_caption(&self, sheet: &mut Sheet, name: &str, count: &str, (note, tone): (&str, Tone)) {
        let inside = self.card.inset(sheet.gap());
        let area = if self.is_upright {
            inside.moved(sheet.gap(), 0.0).before(self.room, sheet.gap())
        } else {
            // A large title would reach the badge in the corner.
            let width = inside.width() - sheet.pick(40.0, 0.0, 0.0);
            inside.column_at(inside.centre().x, width).over(self.room, sheet.gap())
        };

        let count_tone = if tone == Tone::Bad { tone } else { Tone::Plain };
        let (count, note) = if self.is_last {
            (boxes::figure(count, count_tone), note)
        } else {
            (boxes::heading(count, count_tone), "")
        };

        sheet.write(
            area,
            Place::Top,
            &[boxes::title(name, Tone::Plain), count, boxes::note(note, tone)],
        );
    }
}

impl Facts {
    pub(super) fn draw_tree(&self, sheet: &mut Sheet, area: Rect, calls: &[Vec<Call>]) {
        let layers: Vec<Layer> =
            (0..calls.len()).map(|index| Layer::new(sheet, area, index, self.hops.len())).collect();
        sheet.node(CLIENT, layers[0].card, |sheet| {
            sheet.card(layers[0].card, Tone::Plain);
            let count = trn!(
                calls[0].len(),
                "1 request",
                "{count} requests",
                count = grouped(calls[0].len() as u64)
            );
            layers[0].draw_caption(sheet, tr!("Users"), &count, ("", self.users.label().1));
        });

        for ((hop, pair), calls) in self.hops.iter().zip(layers.windows(2)).zip(calls.windows(2)) {
            let (note, tone) = hop.server.note_or("", Tone::Quiet);
            let count = trn!(
                calls[1].len(),
                "1 call",
                "{count} calls",
                count = grouped(calls[1].len() as u64)
            );

            hop.server.draw_card(sheet, pair[1].card, &|sheet| {
                pair[1].draw_caption(sheet, &hop.server.name, &count, (&note, tone))
            });
            draw_branches(sheet, pair, calls);

            let brush =
                if calls[1].is_empty() { Brush::RESERVED } else { stroke(Paint::None, 1.0) };
            sheet.lane(
                (hop.caller, hop.server.id),
                &[pair[0].entry(0, 1), pair[1].entry(0, 1)],
                brush,
            );
        }

        for (layer, calls) in layers.iter().zip(calls).skip(1) {
            draw_layer_calls(sheet, layer, calls);
        }

        let sign = calls[0].first().and_then(|request| match request.look {
            Look::Served => Some(Sign::Right),
            Look::Failed | Look::Rejected => Some(Sign::Wrong),
            Look::Waits | Look::Abandoned => None,
        });

        let at = layers[0].entry(0, 1);
        let side = sheet.pick(76.0, 44.0, 36.0);
        sheet.circle(at, side * 0.66, fill(Paint::Surface));
        sheet.person(at, side, Paint::Ink, sign);
    }
}

/// Draws the calls from one layer to the next, and the factor by which they multiply if it is whole.
fn draw_branches(sheet: &mut Sheet, pair: &[Layer], calls: &[Vec<Call>]) {
    let parents = calls[0].len();
    let count = calls[1].len();
    let width = (sheet.pick(9.0, 6.0, 6.0) / (count as f64).sqrt()).clamp(0.8, 4.5);
    for (index, call) in calls[1].iter().enumerate() {
        let line = s_curve(
            pair[0].entry(call.parent, parents),
            pair[1].entry(index, count),
            sheet.is_upright(),
            12,
        );
        sheet.path(&line, stroke(if call.is_retry { Paint::Doubt } else { Paint::Blue }, width));
    }

    if count > parents && count.is_multiple_of(parents) {
        let from = pair[0].card;
        let to = pair[1].card;
        let gap = if sheet.is_upright() {
            Rect { top: from.bottom + 3.0, bottom: to.top, right: from.left + 140.0, ..from }
        } else {
            Rect { left: from.right, right: to.left, bottom: pair[0].room.top, ..from }
        };

        sheet.write(
            gap,
            Place::Centre,
            &[boxes::heading(format!("×{}", count / parents), Tone::Doubt)],
        );
    }
}

fn draw_layer_calls(sheet: &mut Sheet, layer: &Layer, calls: &[Call]) {
    if layer.is_last {
        for (place, call) in squares(layer.room, calls.len().max(64), 48.0, 1.0).iter().zip(calls) {
            sheet.request(place.centre(), place.width(), call.look);
        }
        return;
    }

    let size = (layer.room.width().max(layer.room.height()) / calls.len() as f64 * 0.85)
        .min(sheet.pick(56.0, 32.0, 28.0));
    for (index, call) in calls.iter().enumerate() {
        draw_try(sheet, layer.entry(index, calls.len()), size, call.is_retry);
    }
}
