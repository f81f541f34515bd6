//! Draws the generals and what they tell each other. Clicking a message turns it into a lie.

use std::f64::consts::{FRAC_PI_2, TAU};

use faultline_kit::words::capitalized;
use faultline_picture::{
    Brush, ClickAction, Emblem, Glyph, Key, Paint, Point, Rect, Sheet, Sign, Tone, arc_points,
    bold, fill, offset_sideways, palette, point_along, stroke, xy,
};
use faultline_sim::language::translate;
use faultline_sim::{NodeId, tr};

use super::{Facts, Report, State, lie_input, order_tone};
use crate::LAB;
use crate::protocol::battle::{COMMANDER, Order};
use crate::spec::general_index;

impl State {
    pub(super) fn label(self) -> (&'static str, Tone) {
        match self {
            State::Reserve => (tr!("not in use"), Tone::Quiet),
            State::Down => (tr!("is down"), Tone::Bad),
            State::Paused => (tr!("is paused"), Tone::Bad),
            State::Traitor => (tr!("is a traitor"), Tone::Bad),
            State::Lied => (tr!("has lied"), Tone::Quiet),
            State::LeftOut(order) => (tr!("military command" => "old plan"), order_tone(order)),
            State::TimedOut => State::Decided(Order::Retreat).label(),
            State::Waits => (tr!("waits"), Tone::Quiet),
            State::Decided(Order::Attack) => (tr!("attacks"), Tone::Special),
            State::Decided(Order::Retreat) => (tr!("retreats"), Tone::Doubt),
        }
    }
}

pub fn draw(sheet: &mut Sheet, area: Rect, facts: &Facts) {
    let seats = seats(sheet, area, facts);
    let mut labelled = Vec::new();
    for report in &facts.reports {
        let (from, to) = report.ends;
        let is_in_flight =
            sheet.scene().messages.iter().any(|it| (it.message.from, it.message.to) == report.ends);
        if seats.len() > 4 && !report.is_prominent && !is_in_flight {
            continue;
        }

        let is_paired = facts.reports.iter().any(|it| it.ends == (to, from));
        let shift = if seats.len() > 4 { 4.0 } else { sheet.pick(21.0, 14.0, 16.0) };
        let path = path_between(
            seats[general_index(from)],
            seats[general_index(to)],
            shift * f64::from(is_paired),
        );

        let brush = match report.order {
            _ if !report.is_prominent => stroke(Paint::Wire, 1.2),
            None if report.is_lie => stroke(Paint::Bad, 2.0).dashed(),
            None => Brush::RESERVED,
            Some(order) => stroke(palette(tone(report, order)).line, sheet.pick(3.5, 2.2, 2.2)),
        };

        sheet.one_way_link(report.ends, &path, brush);
        if let Some(order) = report.order
            && report.is_prominent
        {
            sheet.chevron(path[1], point_along(&path, 1.0).1, brush);
            labelled.push((report, order, path));
        }
    }

    for (seat, (id, state)) in seats.iter().zip(&facts.generals) {
        sheet.node(*id, *seat, |sheet| {
            draw_general(sheet, *seat, *id, *state);
            if facts.misled.contains(id) && *state != State::Waits {
                sheet.badge(*seat, Sign::Wrong);
            }
        });
    }

    // Lies get the first choice of places.
    labelled.sort_by_key(|(report, ..)| !report.is_lie);
    let mut taken = seats;
    for (report, order, path) in labelled {
        let Some(label) = draw_label(sheet, report, order, path, &mut taken) else { continue };

        // A lying commander may have signed both orders, so a lie is then not known to be a forgery.
        let is_signed = !report.is_lie || report.ends.0 == COMMANDER;
        if facts.heard.needs_signatures && (is_signed || facts.generals[0].1 != State::Traitor) {
            draw_seal(sheet, label, is_signed);
        }
    }
}

/// Draws the commander's seal on the corner of an order, or the empty place where it belongs.
pub fn draw_seal(sheet: &mut Sheet, order: Rect, is_signed: bool) {
    let radius = sheet.pick(15.0, 8.0, 8.0);
    let centre = order.at(1.0, 0.0).moved(0.0, -radius * 0.1);
    sheet.keyed(Key("seal", 0), |sheet| {
        if is_signed {
            sheet.circle(centre, radius, fill(Paint::Seen).edge(Paint::Surface, 1.5));
            sheet.glyph(centre, radius * 1.2, Glyph::Emblem(Emblem::Crown), Paint::OnBlue);
        } else {
            sheet.circle(centre, radius, fill(Paint::Surface).edge(Paint::Bad, 1.5).dashed());
        }
    });
}

fn tone(report: &Report, order: Order) -> Tone {
    if report.is_lie { Tone::Bad } else { order_tone(order) }
}

/// Returns the generals' places: a triangle beside the reserve, a square, or a circle.
fn seats(sheet: &Sheet, area: Rect, facts: &Facts) -> Vec<Rect> {
    let count = facts.generals.len();
    let (width, height) = match count {
        ..=4 => sheet.pick((152.0, 144.0), (92.0, 78.0), (90.0, 70.0)),
        _ => sheet.pick((124.0, 100.0), (92.0, 42.0), (90.0, 42.0)),
    };
    let centres =
        Rect::from_centre_size(area.centre(), area.width() - width, area.height() - height);
    let commander = if facts.participants().count() == 3 { 0.5 } else { 0.0 };

    let circle = arc_points(xy(0.5, 0.5), (-0.5, 0.5), -FRAC_PI_2, TAU - FRAC_PI_2);
    let seat = |index: usize| {
        let at = match count {
            ..=4 => [xy(commander, 0.0), xy(0.0, 1.0), xy(1.0, 1.0), xy(1.0, 0.0)][index],
            _ => point_along(&circle, index as f64 / count as f64).0,
        };
        Rect::from_centre_size(centres.at(at.x, at.y), width, height)
    };

    (0..count).map(seat).collect()
}

/// Returns the line between the edges of two seats, moved to the right by `shift`.
fn path_between(from: Rect, to: Rect, shift: f64) -> [Point; 2] {
    let centres = (from.centre(), to.centre());
    let [start, end] = [centres.0, centres.1].map(|at| offset_sideways(at, centres, shift));
    let exit = |seat: Rect, inside: Point, outside: Point| {
        let mut points = (0..100).map(|step| inside.towards(outside, f64::from(step) / 100.0));
        points.find(|at| !seat.overlaps(&Rect::around(*at, 5.0))).unwrap_or(inside)
    };
    [exit(from, start, end), exit(to, end, start)]
}

fn draw_general(sheet: &mut Sheet, seat: Rect, id: NodeId, state: State) {
    let (note, tone) = state.label();
    let (emblem, paint) = match state {
        State::Traitor => (Emblem::Mask, Paint::Bad),
        State::Reserve | State::Down | State::Paused => (Emblem::Person, Paint::Wire),
        _ if id == COMMANDER => (Emblem::Crown, Paint::Blue),
        _ => (Emblem::Person, Paint::Ink),
    };

    sheet.card(seat, if state == State::Reserve { Tone::Pending } else { tone });
    let text_height = sheet.pick(58.0, 38.0, 38.0);
    let room = seat.height() - text_height;
    if room > 20.0 {
        sheet.glyph(
            seat.at(0.5, 0.0).moved(0.0, room * 0.56),
            room * 0.78,
            Glyph::Emblem(emblem),
            paint,
        );
    }

    let style = bold(
        sheet.pick(20.0, 13.0, 13.0),
        if state == State::Reserve { Paint::Soft } else { Paint::Ink },
    );
    sheet.caption(
        seat.at(0.5, 1.0).moved(0.0, -0.64 * text_height),
        &LAB.node_name(id),
        style.centred(),
        (note, tone),
    );
}

/// Labels a message in the first free place on its path. If there is no room for a word, an initial stands for it.
fn draw_label(
    sheet: &mut Sheet,
    report: &Report,
    order: Order,
    [start, end]: [Point; 2],
    taken: &mut Vec<Rect>,
) -> Option<Rect> {
    let (from, to) = report.ends;
    let word = translate(order.as_str());
    // Translators: {word} is the order, "attack" or "retreat".
    let short = if report.is_planned { tr!("Next: {word}") } else { capitalized(word) };
    let is_relayed = from != COMMANDER && !report.is_planned && sheet.is_wide() && start.y == end.y;
    let long = if is_relayed { tr!("“The order was {word}”") } else { short.clone() };
    let colours = palette(tone(report, order));
    let style = bold(sheet.pick(18.0, 13.0, 13.0), colours.on_solid);
    let height = sheet.pick(36.0, 25.0, 25.0);

    let initial = capitalized(word).chars().take(1).collect();
    let place = [long, short, initial].into_iter().find_map(|text| {
        let width = (sheet.text_width(&text, style) + height * 0.6).max(height);
        let places = [0.5, 0.35, 0.65, 0.22, 0.78]
            .map(|share| Rect::from_centre_size(start.towards(end, share), width, height));
        let is_free = |it: &Rect| {
            it.is_within(sheet.area().right, sheet.area().bottom)
                && !taken.iter().any(|other| other.overlaps(it))
        };
        Some((places.into_iter().find(is_free)?, text))
    });

    let (area, text) = place?;
    taken.push(area);
    let key = Key("order", u64::from(from.number()) << 8 | u64::from(to.number()));
    sheet.keyed(key, |sheet| {
        sheet.rect(area, height / 2.0, fill(colours.solid));
        sheet.text_in(area, &text, style);
    });

    let label = LAB.with_node_names(&tr!(
        "Let {from} tell {to} “{order}”",
        order = translate(order.opposite().as_str())
    ));
    sheet.control(key, area, ClickAction::Do(lie_input(from, to, order.opposite())), &label);
    Some(area)
}
