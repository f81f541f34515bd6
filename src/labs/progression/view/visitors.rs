//! The website with its threads, the second server, and the people.

use faultline_kit::scene::SceneExt;
use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Brush, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, regular, stroke, xy, xywh,
};
use faultline_sim::language::translate;
use faultline_sim::{msg, tr, trn};

use super::areas::Areas;
use super::{Shop, Spare, Visitor, pipe, stopped_note};
use crate::LAB;
use crate::protocol::node::{PEOPLE, SPARE_SERVICE, WEBSITE};
use crate::protocol::website::THREAD_COUNT;

const GROUP_SIZE: usize = 5;
/// The title and the members of each group.
const GROUPS: [(&str, [&str; GROUP_SIZE]); 2] = [
    (msg!("People who order"), ["Ben", "Dev", "Femi", "Jun", "Leo"]),
    (msg!("People who only browse"), ["Anna", "Eli", "Gus", "Ines", "Mia"]),
];

pub fn draw(sheet: &mut Sheet, areas: &Areas, shop: &Shop) {
    let Areas { website, spare, groups, .. } = *areas;
    sheet.node(WEBSITE, website, |sheet| draw_website(sheet, areas, shop));
    let (from, to) =
        if sheet.is_upright() { (website.top, spare.bottom) } else { (website.bottom, spare.top) };
    let brush = if shop.spare == Spare::Off { Brush::RESERVED } else { stroke(Paint::Blue, 3.0) };
    sheet.lane((WEBSITE, SPARE_SERVICE), &[from, to].map(|y| xy(spare.centre().x, y)), brush);
    sheet.node(SPARE_SERVICE, spare, |sheet| draw_spare(sheet, spare, shop));
    if shop.is_diverting {
        let x = spare.centre().x + sheet.pick(40.0, 26.0, 70.0);
        let area = Rect::around(xy(x, from.midpoint(to)), 22.0 * areas.scale);
        sheet.part(&["diverted"], area, |sheet| {
            pipe::draw_parcel(sheet, area.centre(), 0.9 * areas.scale, Tone::Special)
        });
        sheet.chevron(xy(spare.centre().x, to), xy(0.0, (to - from).signum()), brush);
    }

    sheet.node(PEOPLE, groups[0].union(&groups[1]), |sheet| {
        sheet.part(&["ordering"], groups[0], |sheet| draw_group(sheet, areas, shop, 0));
        sheet.part(&["browsing"], groups[1], |sheet| draw_group(sheet, areas, shop, 1));
    });
}

fn draw_website(sheet: &mut Sheet, areas: &Areas, shop: &Shop) {
    let Areas { website, threads, title, .. } = *areas;
    let busy = shop.busy_threads;
    let stuck = shop.service.stuck_threads;
    let has_spread = stuck == THREAD_COUNT && shop.service.hangs;
    let (note, tone) = match (stopped_note(sheet, WEBSITE), THREAD_COUNT - busy) {
        (Some(note), _) => (note.into(), Tone::Bad),
        _ if has_spread => (tr!("A new fault: all\u{a0}threads wait").into(), Tone::Bad),
        (_, 0) => (tr!("No thread is free").into(), Tone::Bad),
        (_, free) => (
            trn!(
                free,
                "1 of {THREAD_COUNT} threads is\u{a0}free",
                "{free} of {THREAD_COUNT} threads are\u{a0}free"
            ),
            Tone::Quiet,
        ),
    };

    sheet.card(website, Tone::Plain);
    let at = website.offset(title.x, title.y);
    let style = sheet.title_style(Tone::Plain);
    if sheet.is_upright() {
        sheet.text(at, &LAB.node_name(WEBSITE), style);
        sheet.text(xy(website.right - title.x, at.y), &note, sheet.note_style(tone).right());
    } else {
        sheet.caption(
            at,
            &LAB.node_name(WEBSITE),
            style.wrap(website.width() - 1.3 * title.x),
            (&note, tone),
        );
        if has_spread {
            sheet.badge(website, Sign::Fault);
        }
    }

    let mut threads = threads;
    if let Some(timeout) = shop.timeout {
        let row = if sheet.is_upright() {
            threads.right -= 118.0;
            xywh(threads.right + 6.0, threads.top + 3.0, 112.0, 24.0)
        } else {
            threads.bottom -= sheet.pick(44.0, 26.0, 0.0);
            Rect { top: threads.bottom + 8.0 * areas.scale, ..website.inset(8.0 * areas.scale) }
        };
        sheet.part(&["timeout"], row, |sheet| {
            sheet.rect(row, row.height() / 2.0, fill(Paint::Seen));
            let text = boxes::label(tr!("Timeout {timeout}"), Tone::Seen).paint(Paint::OnBlue);
            sheet.write(row, Place::Centre, &[text]);
        });
    }

    sheet.part(&["threads"], threads, |sheet| {
        for index in 0..THREAD_COUNT {
            let cell = threads.cell(index, sheet.pick((2, 5), (2, 5), (10, 1)), 7.0 * areas.scale);
            let radius = cell.height() * 0.3;
            if index >= busy {
                sheet.rect(cell, radius, fill(Paint::Sunken));
            } else if stuck > 0 || busy == THREAD_COUNT {
                sheet.rect(cell, radius, fill(Paint::Lit).edge(Paint::DoubtLine, 1.4));
                sheet.clock(cell.centre(), radius, Paint::DoubtLine);
            } else {
                sheet.rect(cell, radius, fill(Paint::PaleBlue).edge(Paint::Blue, 1.4));
                pipe::draw_parcel(sheet, cell.centre(), radius / 19.0, Tone::Special);
            }
        }
    });
}

fn draw_spare(sheet: &mut Sheet, area: Rect, shop: &Shop) {
    let (note, tone) = match (stopped_note(sheet, SPARE_SERVICE), shop.spare) {
        (Some(note), _) => (note, Tone::Bad),
        (_, Spare::Hangs) => (tr!("Hangs"), Tone::Bad),
        (_, Spare::Off) => (tr!("follows “Second server”" => "is unused"), Tone::Pending),
        (_, Spare::TakesOver) => (tr!("Takes over"), Tone::Good),
        (_, Spare::On) => (tr!("follows “Second server”" => "is on"), Tone::Quiet),
    };

    sheet.card(area, tone);
    let name = LAB.node_name(SPARE_SERVICE);
    let style = bold(
        sheet.pick(16.0, 13.0, 13.0),
        if tone == Tone::Pending { Paint::Soft } else { Paint::Ink },
    );

    if sheet.is_upright() {
        let width = sheet.text_width(&name, style) + sheet.text_width(note, sheet.note_style(tone));
        let right = sheet
            .text(area.offset(((area.width() - width) / 2.0).max(18.0), 16.0), &name, style)
            .right;
        sheet.text(xy(right + 5.0, area.top + 16.0), note, sheet.note_style(tone));
    } else {
        sheet.caption(area.at(0.5, 0.42), &name, style.centred(), (note, tone));
    }

    if let Some(defect) = shop.spare_defect {
        let height = sheet.pick(7.0, 5.0, 3.0);
        let bar = xywh(area.left + 16.0, area.bottom - 1.7 * height, area.width() - 32.0, height);
        sheet.meter(
            bar,
            defect.damage as f64 / defect.fault.kind().failure_threshold() as f64,
            Paint::Doubt,
            None,
        );
    }
}

fn group_note(sheet: &Sheet, states: &[Visitor], is_passable: bool) -> (String, Tone) {
    let count = |state| states.iter().filter(|it| **it == state).count();
    match (count(Visitor::Unserved), count(Visitor::Waiting)) {
        _ if stopped_note(sheet, PEOPLE).is_some() => {
            (tr!("Their browser stopped").into(), Tone::Bad)
        }
        // Translators: follows "People who order" or "People who only browse".
        (1.., _) if count(Visitor::Served) == 0 && !is_passable => {
            (tr!("get no page").into(), Tone::Bad)
        }
        (0, 0) if count(Visitor::Idle) > 0 => (String::new(), Tone::Quiet),
        // Translators: follows "People who order" or "People who only browse".
        (0, 0) => (tr!("get their page").into(), Tone::Good),
        (0, waiting) => (
            trn!(waiting, "{waiting} of {GROUP_SIZE} waiting", "{waiting} of {GROUP_SIZE} waiting"),
            Tone::Doubt,
        ),
        (count, _) => (trn!(count, "A visit has failed", "Visits have failed"), Tone::Bad),
    }
}

fn draw_group(sheet: &mut Sheet, areas: &Areas, shop: &Shop, group: usize) {
    let (title, names) = GROUPS[group];
    let area = areas.groups[group];
    let title = translate(title);

    // The people with odd numbers order.
    let states: [Visitor; GROUP_SIZE] =
        std::array::from_fn(|index| shop.visitors[2 * index + 1 - group]);
    let (mut note, tone) = group_note(sheet, &states, shop.is_passable[group]);
    if group == 1 && shop.outage.is_none() && shop.count(Visitor::Unserved) == 2 * GROUP_SIZE {
        // Translators: follows "People who only browse".
        note = tr!("get no page either").into();
    }

    if group == 0 && shop.is_only_oversold {
        // Translators: follows "People who order".
        note = tr!("got a wrong answer").into();
    }

    // The latest orders were served, but no further one will be.
    if group == 0 && tone == Tone::Good && shop.service.hangs && shop.spare != Spare::TakesOver {
        note.clear();
    }

    // Short waits come and go, and must not make the whole panel flash.
    let is_mostly_served = tone == Tone::Doubt && states.contains(&Visitor::Served);
    let panel_tone = if is_mostly_served { Tone::Good } else { tone };
    sheet.panel(area, panel_tone);

    let at = area.offset(sheet.pick(24.0, 10.0, area.width() / 2.0), areas.title.y);
    let note = if sheet.is_upright() { "" } else { &note };
    let style = bold(sheet.pick(20.0, 13.0, 13.0), Paint::Ink);
    sheet.caption(at, title, sheet.pick(style, style, style.centred()), (note, tone));

    let side = sheet.pick(60.0, 29.0, 30.0);
    let row = area.inset(sheet.pick(14.0, 4.0, 4.0));
    for (index, (name, state)) in names.into_iter().zip(states).enumerate() {
        let at = xy(
            row.cell(index, (GROUP_SIZE, 1), 0.0).centre().x,
            area.top + sheet.pick(125.0, 74.0, 44.0),
        );
        sheet.person(at, side, Paint::Ink, state.sign());

        if state == Visitor::Waiting {
            sheet.clock(at.moved(side * 0.28, side * 0.34), side * 0.23, Paint::DoubtLine);
        }

        let style = regular(sheet.pick(16.0, 12.0, 12.0), Paint::Ink);
        sheet.text(at.moved(0.0, side * 1.06), name, style.centred());
    }

    let margin = 7.0 * areas.scale;
    let website = areas.website;
    let y = area.centre().y.min(website.bottom - 60.0 * areas.scale);
    let path = match (sheet.is_upright(), group) {
        (true, 0) => return,
        (true, _) => [website.bottom + 8.0, area.top - 6.0].map(|y| xy(areas.valve, y)),
        (false, _) => [xy(website.right + margin, y), xy(area.left - margin, y)],
    };

    // The mark of a one-way cut has its own arrows.
    if sheet.scene().is_cut(PEOPLE, WEBSITE) == sheet.scene().is_cut(WEBSITE, PEOPLE) {
        sheet.arrow(&path, stroke(palette(panel_tone).line, 1.0 + 2.0 * areas.scale));
    }
    sheet.stream_lane((WEBSITE, PEOPLE), &path, fill(Paint::None), shop.service.order_rate as u64);
}
