//! Draws the operator with her phone, and the client with his line to each process.

use faultline_picture::{
    Brush, Look, Paint, Rect, Sheet, Sign, Tone, bold, fill, point_along, stroke, xy, xywh,
};
use faultline_sim::{Condition, NodeId, tr};

use super::Facts;
use crate::protocol::node::{CLIENT, OPERATOR, SUPERVISOR};

fn stopped_note(sheet: &Sheet, node: NodeId) -> Option<(&'static str, Tone)> {
    match sheet.condition(node) {
        Condition::Up => None,
        Condition::Paused => Some((tr!("Is paused"), Tone::Bad)),
        Condition::Down => Some((tr!("Has crashed"), Tone::Bad)),
    }
}

fn crash_sign(sheet: &Sheet, node: NodeId) -> Option<Sign> {
    (sheet.condition(node) == Condition::Down).then_some(Sign::Fault)
}

pub fn draw_operator(sheet: &mut Sheet, facts: &Facts) {
    let (area, phone) = sheet.pick(
        (xywh(1190.0, 4.0, 180.0, 344.0), xywh(1216.0, 6.0, 124.0, 186.0)),
        (xywh(548.0, 4.0, 88.0, 190.0), xywh(568.0, 6.0, 50.0, 78.0)),
        (xywh(76.0, 4.0, 270.0, 60.0), xywh(96.0, 6.0, 36.0, 56.0)),
    );

    let (person, caption) = sheet.pick(
        (xy(1278.0, 248.0), xy(1278.0, 316.0)),
        (xy(592.0, 114.0), xy(592.0, 153.0)),
        (xy(176.0, 34.0), xy(268.0, 30.0)),
    );

    sheet.node(OPERATOR, area, |sheet| {
        let (title, tone) = if facts.is_page_open {
            (if facts.can_page { tr!("Olga is paged") } else { tr!("Olga was paged") }, Tone::Bad)
        } else {
            ("Olga", Tone::Plain)
        };

        let note = stopped_note(sheet, OPERATOR).unwrap_or((
            sheet.pick(tr!("She is the operator"), tr!("Operator"), tr!("Operator")),
            Tone::Quiet,
        ));
        sheet.caption(caption, title, sheet.title_style(tone).centred().wrap(area.width()), note);
        sheet.person(person, sheet.pick(82.0, 44.0, 46.0), Paint::Ink, crash_sign(sheet, OPERATOR));
        draw_phone(sheet, phone, facts.is_page_open);
    });

    let path = &sheet.pick(
        vec![xy(1146.0, 60.0), xy(1204.0, 60.0)],
        vec![xy(544.0, 40.0), xy(563.0, 40.0)],
        vec![xy(44.0, 72.0), xy(44.0, 36.0), xy(88.0, 36.0)],
    );

    let brush = if facts.is_page_open && facts.can_page {
        stroke(Paint::Bad, sheet.pick(4.0, 2.4, 2.4))
    } else {
        Brush::RESERVED
    };
    sheet.link((SUPERVISOR, OPERATOR), path, brush);

    if facts.is_page_open && facts.can_page {
        sheet.chevron(point_along(path, 1.0).0, xy(1.0, 0.0), brush);
    }
}

fn draw_phone(sheet: &mut Sheet, phone: Rect, is_ringing: bool) {
    const BELL: &str = "M-12 8Q-9 4-9-3a9 9 0 0 1 18 0Q9 4 12 8zM-2 13H2";
    let scale = phone.width() / 124.0;
    let line = sheet.pick(4.0, 2.0, 2.0);
    sheet.rect(phone, 20.0 * scale, fill(Paint::Surface).edge(Paint::Ink, line));
    sheet.path(&[phone.at(0.39, 0.08), phone.at(0.61, 0.08)], stroke(Paint::Ink, line));

    let bell = phone.at(0.5, sheet.pick(0.37, 0.5, 0.5));
    let size = sheet.pick(1.0, 0.62, 0.48);
    let (disc, ink) =
        if is_ringing { (Paint::Bad, Paint::OnBlue) } else { (Paint::Sunken, Paint::Soft) };
    sheet.circle(bell, 28.0 * size, fill(disc));
    sheet.icon(BELL, bell, size, stroke(ink, 3.0 * size));

    if is_ringing {
        let waves = "M14-28Q24 0 14 28M25-38Q37 0 25 38";
        sheet.icon(waves, xy(phone.right, bell.y), scale, stroke(Paint::Bad, line * 0.8));
    }

    if sheet.is_wide() {
        let (text, ink) = if is_ringing {
            (tr!("Supervisor gave up"), Paint::Ink)
        } else {
            (tr!("No alert"), Paint::Soft)
        };
        sheet.text(phone.at(0.5, 0.69), text, bold(16.0, ink).centred().wrap(104.0));
    }
}

pub fn draw_client(sheet: &mut Sheet, facts: &Facts, cards: &[Rect]) {
    let (area, person, caption) = sheet.pick(
        (xywh(1164.0, 452.0, 208.0, 80.0), xy(1200.0, 495.0), xy(1240.0, 494.0)),
        (xywh(544.0, 206.0, 92.0, 110.0), xy(592.0, 292.0), xy(594.0, 244.0)),
        (xywh(140.0, 402.0, 200.0, 40.0), xy(179.0, 422.0), xy(208.0, 420.0)),
    );

    let (y, size) = sheet.pick((514.0, 26.0), (305.0, 19.0), (387.0, 19.0));
    let start = xy(person.x - sheet.pick(32.0, 22.0, 0.0), y);
    let brush = stroke(Paint::Line, 2.0);
    if sheet.is_upright() {
        sheet.path(&[start, start.moved(0.0, 15.0)], brush);
    }

    for (process, card) in facts.processes.iter().zip(cards) {
        let path = [start, xy(card.centre().x, y), card.at(0.5, 1.0).moved(0.0, 3.0)];
        sheet.path(&path, brush);
        sheet.link_target((CLIENT, process.node), &path);
    }

    let places =
        facts.processes.iter().zip(cards).map(|(it, card)| (it.service, xy(card.centre().x, y)));
    let mut served = places.clone().filter(|it| it.0 == Some(Sign::Right)).map(|it| it.1);
    let leftmost = served.clone().find(|end| end.x < start.x - size);
    for end in leftmost.into_iter().chain(served.rfind(|end| end.x > start.x + size)) {
        sheet.stream(&[start, end], facts.request_rate, size * 0.4, Look::Waits);
    }

    for (sign, at) in places {
        sheet.circle(at, size * 0.62, fill(Paint::Ground));
        match sign {
            Some(sign) => sheet.sign(at, size, sign),
            None => sheet.circle(at, size * 0.4, fill(Paint::Ground).edge(Paint::Line, 1.6)),
        }
    }

    let all = |sign| facts.processes.iter().all(|it| it.service == Some(sign));
    let is_any_served = facts.processes.iter().any(|it| it.service == Some(Sign::Right));
    let has_failed = sheet.scene().service.failed;
    let note = stopped_note(sheet, CLIENT).unwrap_or(if has_failed {
        if is_any_served {
            (tr!("Partly served"), Tone::Bad)
        } else if sheet.is_wide() {
            (tr!("His requests fail"), Tone::Quiet)
        } else {
            (tr!("Requests fail"), Tone::Bad)
        }
    } else if all(Sign::Right) {
        (tr!("Is served"), Tone::Good)
    } else {
        (tr!("Waits"), Tone::Quiet)
    });

    // The crosses on his line already show a total outage.
    let sign = (has_failed && is_any_served).then_some(Sign::Wrong);
    let name = if all(Sign::Wrong) { "Ben" } else { tr!("Ben, the client") };
    sheet.node(CLIENT, area, |sheet| {
        let style = sheet.title_style(Tone::Plain);
        sheet.caption(
            caption,
            sheet.pick(name, "Ben", name),
            sheet.pick(style.fit(135.0), style.centred(), style),
            note,
        );

        sheet.person(
            person,
            sheet.pick(71.0, 42.0, 36.0),
            Paint::Ink,
            crash_sign(sheet, CLIENT).or(sign),
        );
    });
}
