//! The pipe in which orders pass the defect, and the drops that they shed.

use faultline_picture::{
    Brush, Glyph, Key, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, bold, fill, palette,
    point_along, stroke, svg_path, xy,
};
use faultline_sim::{tr, trn};

use super::areas::Areas;
use super::{FaultProgress, ServiceView, stopped_note};
use crate::LAB;
use crate::protocol::faults::{ActivationCondition, FailureEffect};
use crate::protocol::node::{ORDER_SERVICE, WEBSITE};

/// The speed of the orders, in places on the belt.
const PLACES_PER_SECOND: f64 = 3.0;

const PARCEL: &str = "M-20-8L-15-18H15L20-8V15q0 3-3 3H-17q-3 0-3-3zM-20-8H20";
const TAPE: &str = "M-3-18h6l1 10h-8z";
const DROP: &str = "M0-17C4-10 10-5 10 2A10 10 0 0 1-10 2C-10-5-4-10 0-17z";
const TORN_EDGES: &str = "M-66 0H-52l14 12M66 0H52l-10 6";

pub fn draw(sheet: &mut Sheet, areas: &Areas, service: &ServiceView) {
    let Areas { pipe, scale, title, .. } = *areas;
    let at = areas.service.offset(title.x, title.y);
    sheet.text(at, &LAB.node_name(ORDER_SERVICE), sheet.title_style(Tone::Plain));

    let (status, tone) = status(sheet, service);
    let style = match tone {
        Tone::Bad => bold(sheet.pick(18.0, 13.0, 14.0), Paint::BadInk),
        _ => sheet.note_style(tone),
    };

    if service.hangs && sheet.is_wide() {
        sheet.text(xy(areas.valve, at.y), &status, style.centred())
    } else {
        sheet.text(xy(areas.service.right - title.x, at.y), &status, style.right())
    };

    sheet.rect(pipe, 0.0, fill(Paint::Sunken));
    let wall = stroke(Paint::Ink, 1.5 + scale);
    let hole = if service.has_unfixed_defect() { 56.0 * scale } else { 0.0 };
    sheet.path(&[pipe.at(0.0, 0.0), pipe.at(1.0, 0.0)], wall);
    sheet.path(&[pipe.at(0.0, 1.0), xy(areas.leak.x - hole, pipe.bottom)], wall);
    sheet.path(&[xy(areas.leak.x + hole, pipe.bottom), pipe.at(1.0, 1.0)], wall);

    if service.hangs {
        sheet.part(&["jam"], Rect { right: areas.valve + 16.0 * scale, ..pipe }, |sheet| {
            draw_jam(sheet, areas, service.stuck_threads)
        });
    } else {
        draw_orders(sheet, areas, service, tone);
    }

    draw_outlet(sheet, areas, service);
    sheet.part(&["fault"], Rect::around(areas.leak, 32.0 * scale), |sheet| {
        draw_leak(sheet, areas, service)
    });
}

fn status(sheet: &Sheet, service: &ServiceView) -> (String, Tone) {
    let rate = service.order_rate;
    let kind = service.measured_kind();
    let effect = (service.progress == FaultProgress::Failure).then_some(kind.effect);
    let problem = match (stopped_note(sheet, ORDER_SERVICE), effect) {
        (Some(note), _) => note,
        // The compact layout does not say how much each order leaks.
        _ if service.hangs && rate > 1.0 && sheet.pick(false, true, false) => {
            return (
                trn!(rate as u64, "Hung at {rate} orders/s", "Hung at {rate} orders/s"),
                Tone::Bad,
            );
        }
        _ if service.hangs && kind.name == "memory-leak" => tr!("Full, so it hangs"),
        _ if service.hangs => tr!("At its limit, so it hangs"),
        _ if rate == 0.0 && service.is_slow => tr!("Is slow"),
        _ if rate == 0.0 => return (tr!("No orders arrive").into(), Tone::Quiet),
        _ if !service.is_heard => tr!("Its answers are lost"),
        (_, Some(FailureEffect::SellsTwice)) if service.has_unfixed_defect() => {
            tr!("Sold articles twice")
        }
        (_, Some(FailureEffect::RefusesDamaged | FailureEffect::RefusesWhenFull)) => {
            tr!("Refuses orders")
        }
        _ if rate == 1.0 => return (tr!("Takes 1 order/s").into(), Tone::Good),
        _ if sheet.is_wide() => {
            return (
                trn!(
                    rate as u64,
                    "Confirms {rate} orders per second",
                    "Confirms {rate} orders per second"
                ),
                Tone::Good,
            );
        }
        _ => {
            return (
                trn!(rate as u64, "Confirms {rate} orders/s", "Confirms {rate} orders/s"),
                Tone::Good,
            );
        }
    };

    (problem.into(), Tone::Bad)
}

pub fn draw_parcel(sheet: &mut Sheet, at: Point, scale: f64, tone: Tone) {
    let colours = palette(tone);
    sheet.icon(PARCEL, at, scale, fill(colours.tint).edge(colours.line, 0.7 + scale));
    sheet.icon(TAPE, at, scale, fill(colours.line));
}

/// Draws the moving orders. Beyond the defect, they show the service's answer.
fn draw_orders(sheet: &mut Sheet, areas: &Areas, service: &ServiceView, status: Tone) {
    let Areas { pipe, scale, .. } = *areas;
    let end = if service.is_heard { pipe.right } else { areas.valve };
    let start = pipe.at(0.0, 0.46);
    let refuses_all =
        service.measured_kind().condition == ActivationCondition::Restart && service.damage() > 0;
    let answer = match status {
        _ if refuses_all => Some((Tone::Bad, Glyph::Cross)),
        Tone::Good => Some((Tone::Good, Glyph::Check)),
        // A race spoils only some of the orders.
        _ if service.measured_kind().effect == FailureEffect::SellsTwice => None,
        _ => service.is_heard.then_some((Tone::Doubt, Glyph::Alert)),
    };

    // The belt moves at a constant speed, and a higher rate fills more of its places.
    let stride = match service.order_rate.ceil() as u64 {
        0 => return,
        1 if sheet.is_wide() => 12,
        1..4 => 6,
        4..8 => 3,
        8..14 => 2,
        _ => 1,
    };

    let travelled = sheet.seconds() * PLACES_PER_SECOND;
    let pitch = 60.0 * scale;
    for place in 0..=(pipe.width() / pitch) as u64 {
        let id = travelled as u64 + 60 - place;
        let at = start.moved((place as f64 + travelled.fract() + 0.4) * pitch, 0.0);
        if !id.is_multiple_of(stride) || at.x > end - 0.4 * pitch {
            continue;
        }

        let answer = if at.x > areas.leak.x { answer } else { None };
        sheet.keyed(Key("stream", id), |sheet| {
            draw_parcel(sheet, at, 1.08 * scale, answer.map_or(Tone::Special, |it| it.0));
            if let Some((tone, glyph)) = answer {
                sheet.glyph(at.moved(0.0, 5.0 * scale), 20.0 * scale, glyph, palette(tone).line);
            }
        });
    }
}

/// Draws the shut valve, and the orders that wait before it.
fn draw_jam(sheet: &mut Sheet, areas: &Areas, stuck: usize) {
    let Areas { pipe, scale, valve, .. } = *areas;
    let pitch = (valve - pipe.left) / 10.6;
    for index in 0..stuck {
        let at = xy(valve - pitch * (index as f64 + 0.8), pipe.at(0.0, 0.46).y);
        draw_parcel(sheet, at, 1.08 * scale, Tone::Special);
    }

    let bar = Rect::from_centre_size(
        xy(valve, pipe.centre().y),
        16.0 * scale,
        pipe.height() + 18.0 * scale,
    );
    sheet.rect(bar, 8.0 * scale, fill(Paint::Bad));

    let cause = [xy(valve, areas.tank.top - 10.0 * scale), xy(valve, bar.bottom + 10.0 * scale)];
    sheet.arrow(&cause, stroke(Paint::Bad, 1.0 + 2.5 * scale));
    if sheet.is_wide() && stuck > 0 {
        let trail = [24.0, 48.0].map(|x| bar.centre().moved(x, 0.0));
        sheet.path(&trail, stroke(Paint::Line, 2.0).dashed());
        let text = trn!(stuck, "1 order is stuck", "{stuck} orders are stuck");
        sheet.text(
            areas.service.offset(183.0, areas.title.y),
            &text,
            sheet.note_style(Tone::Special),
        );
    }
}

/// Draws the link to the website.
fn draw_outlet(sheet: &mut Sheet, areas: &Areas, service: &ServiceView) {
    let end = areas.pipe.at(1.0, 0.5);
    let path = sheet.pick(
        [end.moved(-34.0, 0.0), end.moved(-13.0, 0.0)],
        [end.moved(-28.0, 0.0), end.moved(-8.0, 0.0)],
        [areas.service.bottom + 8.0, areas.website.top - 6.0].map(|y| xy(areas.valve, y)),
    );

    if service.hangs
        || !service.is_heard && service.is_needed && stopped_note(sheet, WEBSITE).is_none()
    {
        sheet.arrow(&path, stroke(Paint::Bad, 2.0 + areas.scale));
        if let Some((x, y)) = sheet.pick(Some((-8.0, 6.0)), None, Some((-16.0, 18.0))) {
            let style = bold(sheet.pick(16.0, 13.0, 13.0), Paint::BadInk).right();
            sheet.text(path[0].moved(x, y), tr!("No answers"), style);
        }
    } else if sheet.is_upright() {
        sheet.arrow(&path, stroke(Paint::Line, 2.2));
    }

    sheet.stream_lane(
        (ORDER_SERVICE, WEBSITE),
        &path,
        fill(Paint::None),
        service.order_rate as u64,
    );
}

fn draw_leak(sheet: &mut Sheet, areas: &Areas, service: &ServiceView) {
    let Areas { leak, scale, tank, .. } = *areas;
    sheet.circle(leak, 31.0 * scale, fill(Paint::Surface));
    if !service.has_unfixed_defect() {
        sheet.circle(leak, 28.0 * scale, Brush::RESERVED);
        sheet.glyph(leak, 32.0 * scale, Glyph::Bolt, Paint::Line);
        return;
    }

    sheet.sign(leak, 56.0 * scale, Sign::Fault);
    sheet.icon(TORN_EDGES, xy(leak.x, areas.pipe.bottom), scale, stroke(Paint::Bad, 5.0 * scale));
    let from = leak.moved(42.0 * scale, 10.0 * scale);
    let to = tank.offset(66.0 * scale, sheet.pick(12.0, 12.0, -4.0) * scale);
    let arc = bezier_points(
        [from, from.moved(60.0 * scale, 8.0 * scale), to.moved(-40.0 * scale, -36.0 * scale), to],
        12,
    );
    // After a hang the drops stand still, so that the cause stays visible.
    let (count, phase) = match (service.hangs, service.is_leaking) {
        (true, _) => (5, 0.1),
        (_, true) => ((service.order_rate.ceil() as u32).min(5), sheet.seconds()),
        _ => return,
    };
    for index in 0..count {
        let share = (phase + f64::from(index) / f64::from(count)).fract();
        draw_drop(sheet, point_along(&arc, share), scale * (0.74 + 0.4 * share));
    }
}

/// Draws a drop that falls along a unit vector.
pub fn draw_drop(sheet: &mut Sheet, (at, along): (Point, Point), scale: f64) {
    let turned = |it: Point| {
        at.moved(
            (it.x * along.y + it.y * along.x) * scale,
            (it.y * along.y - it.x * along.x) * scale,
        )
    };
    let outline: Vec<Point> = svg_path(DROP).into_iter().map(turned).collect();
    sheet.path(&outline, fill(Paint::Doubt).edge(Paint::DoubtLine, 1.2));
}
