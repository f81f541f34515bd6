//! One request, from its input through the three versions and the checker to the user.

use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, bold, fill, palette, s_curve,
    stroke, xy, xywh,
};
use faultline_sim::{Condition, tr};

use super::{Ballot, Received, VersionView, stopped_note, tiles};
use crate::LAB;
use crate::protocol::guard::Decision;
use crate::protocol::node::{GUARD, USERS};

struct Areas {
    input: Rect,
    input_title: Point,
    versions: Rect,
    checker: Rect,
    user: Rect,
    person: Rect,
    result: Rect,
    user_title: Point,
}

const WIDE: Areas = Areas {
    input: xywh(4.0, 239.0, 236.0, 56.0),
    input_title: xy(122.0, 218.0),
    versions: xywh(320.0, 4.0, 570.0, 526.0),
    checker: xywh(960.0, 197.0, 140.0, 140.0),
    user: xywh(1132.0, 96.0, 240.0, 304.0),
    person: xywh(1204.0, 122.0, 96.0, 96.0),
    result: xywh(1144.0, 242.0, 216.0, 50.0),
    user_title: xy(1252.0, 332.0),
};

const COMPACT: Areas = Areas {
    input: xywh(4.0, 145.0, 108.0, 28.0),
    input_title: xy(58.0, 128.0),
    versions: xywh(136.0, 4.0, 276.0, 310.0),
    checker: xywh(438.0, 127.0, 64.0, 64.0),
    user: xywh(520.0, 68.0, 116.0, 200.0),
    person: xywh(554.0, 82.0, 48.0, 48.0),
    result: xywh(525.0, 145.0, 106.0, 28.0),
    user_title: xy(578.0, 200.0),
};

const UPRIGHT: Areas = Areas {
    input: xywh(34.0, 4.0, 170.0, 34.0),
    input_title: xy(274.0, 27.0),
    versions: xywh(34.0, 48.0, 290.0, 268.0),
    checker: xywh(264.0, 326.0, 60.0, 60.0),
    user: xywh(4.0, 328.0, 234.0, 114.0),
    person: xywh(18.0, 336.0, 40.0, 40.0),
    result: xywh(70.0, 339.0, 158.0, 34.0),
    user_title: xy(121.0, 398.0),
};

pub fn draw(sheet: &mut Sheet, ballot: &Ballot) {
    let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
    sheet.part(&["asked"], areas.input, |sheet| draw_input(sheet, areas, ballot));
    for (index, version) in ballot.versions.iter().enumerate() {
        let card = areas.versions.cell(index, (1, 3), sheet.pick(22.0, 9.0, 8.0));
        draw_wires(sheet, areas, (card, index as f64 - 1.0), version);
        sheet.part(&[["answer 1", "answer 2", "answer 3"][index]], card, |sheet| {
            sheet.node(version.id, card, |sheet| draw_version(sheet, card, ballot, version));
        });
    }

    sheet.node(GUARD, areas.checker, |sheet| draw_checker(sheet, areas.checker, ballot));
    let (ends, direction) = if sheet.is_upright() {
        ([areas.checker.left, areas.user.right + 3.0], -1.0)
    } else {
        ([areas.checker.right, areas.user.left - 3.0], 1.0)
    };

    let path = ends.map(|x| xy(x, areas.checker.centre().y));
    let is_delivered = ballot.is_user_connected && ballot.received.answer().is_some();
    let brush =
        if is_delivered { stroke(Paint::Blue, sheet.pick(4.0, 2.2, 2.2)) } else { Brush::RESERVED };
    sheet.lane((GUARD, USERS), &path, brush);

    // Until the checker has the request, a message on this lane travels towards it.
    if is_delivered || ballot.versions[0].is_asked {
        sheet.chevron(path[1], xy(direction, 0.0), brush);
    }
    sheet.part(&["result"], areas.user, |sheet| {
        sheet.node(USERS, areas.user, |sheet| draw_user(sheet, areas, ballot))
    });
}

fn draw_input(sheet: &mut Sheet, areas: &Areas, ballot: &Ballot) {
    let numbers: Vec<_> = ballot.input.as_slice().iter().map(|it| (Some(*it), false)).collect();
    let (title, numbers) = if numbers.is_empty() {
        (tr!("No request"), ballot.tiles(None))
    } else if ballot.is_outdated {
        (tr!("Last request"), numbers)
    } else if ballot.wants_median {
        (tr!("Find the median"), numbers)
    } else {
        (tr!("To be sorted"), numbers)
    };

    sheet.text(
        areas.input_title,
        title,
        sheet.title_style(Tone::Plain).centred().fit(areas.input.width()),
    );
    tiles::draw(sheet, areas.input, &numbers, Tone::Plain);
}

/// Draws the way to a version and back. `side` is -1, 0 or 1, from the first version to the last.
fn draw_wires(sheet: &mut Sheet, areas: &Areas, (card, side): (Rect, f64), version: &VersionView) {
    let inlet = card.at(0.0, 0.5);
    let outlet = card.at(1.0, 0.5);
    let checker = areas.checker;
    let around =
        |from: Point, x, to: Point| bezier_points([from, xy(x, from.y), xy(x, to.y), to], 20);
    let (request, reply) = if sheet.is_upright() {
        (
            around(areas.input.at(0.0, 0.5), 12.0 - 3.0 * side, inlet),
            around(outlet, 346.0 - 3.0 * side, checker.at(1.0, 0.5)),
        )
    } else {
        (
            s_curve(areas.input.at(1.02, 0.5), inlet, false, 20),
            s_curve(outlet, checker.at(0.12, 0.5 + 0.25 * side), false, 20),
        )
    };

    let width = sheet.pick(4.0, 2.2, 2.2);
    let [outward, back] = version.open_ways.map(|is_open| {
        if version.is_asked && is_open { stroke(Paint::Blue, width) } else { Brush::RESERVED }
    });
    sheet.one_way_link((GUARD, version.id), &request, outward);

    let brush = match version.verdict.1 {
        Tone::Good => back,
        Tone::Bad => stroke(Paint::Bad, width * 0.7).dashed(),
        _ => Brush::RESERVED,
    };
    sheet.one_way_link((version.id, GUARD), &reply, brush);
}

fn draw_version(sheet: &mut Sheet, card: Rect, ballot: &Ballot, version: &VersionView) {
    let answer = ballot.tiles(version.answer.as_ref());
    let (verdict, verdict_tone) = &version.verdict;
    let is_wrong = answer.iter().any(|(_, is_mistake)| *is_mistake);
    sheet.card(card, if is_wrong { Tone::Bad } else { Tone::Plain });

    let (note, tone) = version.note(sheet, ballot.input.as_slice().iter().any(|it| *it < 0));
    // A bug that this input does not trigger is not part of the story.
    let is_harmless = !is_wrong && stopped_note(sheet, version.id).is_none();
    let name = LAB.node_name(version.id);
    let tone = if is_harmless { Tone::Quiet } else { tone };
    let row = if sheet.is_wide() {
        let caption = sheet.caption(
            card.offset(24.0, 62.0),
            &name,
            bold(24.0, Paint::Ink).wrap(200.0),
            (&note, tone),
        );

        let at = xy(caption.left, caption.bottom + 20.0);
        let is_triggered =
            version.has_bug && version.program.sort(&ballot.input) != ballot.input.sorted();
        if is_wrong
            && !(is_triggered && stopped_note(sheet, version.id).is_none())
            && version.damaged_input.is_none()
        {
            // The note above does not explain this answer.
            sheet.text(at, tr!("Ran earlier with a bug"), sheet.note_style(Tone::Bad));
        } else if is_harmless
            && version.answer.is_some()
            && version.has_bug
            && !is_triggered
            && !ballot.is_outdated
        {
            sheet.text(at, tr!("Not triggered here"), sheet.note_style(Tone::Good));
        }

        xywh(card.left + 246.0, card.top + 30.0, 300.0, 70.0)
    } else {
        sheet.text(card.offset(14.0, 21.0), &name, bold(14.0, Paint::Ink));
        sheet.text(card.offset(card.width() - 10.0, 21.0), &note, sheet.note_style(tone).right());
        Rect { top: card.top + 29.0, bottom: card.bottom - 25.0, ..card.inset(14.0) }
    };

    if is_wrong && version.has_bug && version.damaged_input.is_none() && sheet.is_wide() {
        sheet.badge(card, Sign::Fault);
    }

    // Empty tiles would deny the answers that a crashed checker has forgotten.
    if ballot.is_forgotten {
        return;
    }

    let counts = *verdict_tone == Tone::Good;
    tiles::draw(sheet, row, &answer, if counts { Tone::Special } else { Tone::Plain });
    let (text, tone) = match &version.damaged_input {
        Some(input) if input.as_slice().len() < 5 => {
            (tr!("Got the damaged input {input}"), Tone::Bad)
        }
        Some(_) => (tr!("Got a damaged input").into(), Tone::Bad),
        None if ballot.test.is_some() && !sheet.is_revealed() => return,
        None if counts && version.open_ways != [true; 2] => {
            (tr!("Answered earlier").into(), Tone::Quiet)
        }
        None => (verdict.clone(), if counts { Tone::Special } else { *verdict_tone }),
    };

    sheet.text(
        row.at(0.5, 1.0).moved(0.0, sheet.pick(34.0, 17.0, 17.0)),
        &text,
        bold(sheet.pick(18.0, 13.0, 13.0), palette(tone).text).centred(),
    );
}

fn draw_checker(sheet: &mut Sheet, disc: Rect, ballot: &Ballot) {
    let is_voting = ballot.decision == Decision::Pending;
    let counted = ballot.versions.each_ref().map(|it| {
        it.verdict.1 == Tone::Good
            || is_voting && it.verdict.1 == Tone::Quiet && it.answer.is_some()
    });

    let (text, tone) = match ballot.decision {
        _ if stopped_note(sheet, GUARD).is_some() => ("?".into(), Tone::Plain),
        Decision::Pending => ("?".into(), Tone::Plain),
        Decision::NoAnswer => (tr!("None").into(), Tone::Bad),
        Decision::Answer(_) if ballot.test.is_some() => (tr!("OK").into(), Tone::Special),
        Decision::Answer(_) => {
            (tr!("{count} of 3", count = counted.iter().filter(|it| **it).count()), Tone::Special)
        }
    };

    let radius = disc.width() / 2.0;
    let paint = palette(tone).on_solid;
    sheet.process(disc.centre(), radius, tone, "");

    let style = sheet.title_style(Tone::Plain).centred().wrap(sheet.pick(130.0, 84.0, 100.0));
    sheet.caption(
        disc.at(0.56, 1.0).moved(0.0, sheet.pick(30.0, 18.0, 16.0)),
        &LAB.node_name(GUARD),
        style,
        ballot.checker_note(sheet),
    );

    if sheet.condition(GUARD) != Condition::Down {
        sheet.text(disc.at(0.5, 0.55), &text, bold(radius * 0.54, paint).centred());
        for (is_counted, x) in counted.into_iter().zip([0.34, 0.5, 0.66]) {
            sheet.circle(
                disc.at(x, 0.73),
                radius * 0.1,
                fill(if is_counted { paint } else { Paint::None }).edge(paint, 1.4),
            );
        }
    }
}

fn draw_user(sheet: &mut Sheet, areas: &Areas, ballot: &Ballot) {
    let (note, tone) = match &ballot.received {
        Received::Waiting if sheet.scene().service.failed => {
            (tr!("Waits; the last request failed").into(), Tone::Bad)
        }
        Received::Idle => (tr!("Is idle").into(), Tone::Quiet),
        Received::Waiting => (tr!("Waits").into(), Tone::Quiet),
        Received::NoAnswer => (tr!("Got no answer").into(), Tone::Bad),
        Received::Right(_) if ballot.is_outdated => {
            (tr!("Got this answer earlier").into(), Tone::Quiet)
        }
        Received::Right(_) => (tr!("Got the right answer").into(), Tone::Good),
        Received::Wrong(_) if ballot.wants_median => {
            (ballot.input.describe_median_range(), Tone::Bad)
        }
        Received::Wrong(_) if ballot.input.as_slice().len() > 5 => {
            (tr!("Got a wrong answer").into(), Tone::Bad)
        }
        Received::Wrong(_) => {
            (tr!("Wrong: should get {numbers}", numbers = ballot.input.sorted()), Tone::Bad)
        }
    };

    let is_harmed = tone == Tone::Bad || sheet.scene().service.failed;
    let sign =
        if is_harmed { Some(Sign::Wrong) } else { (tone == Tone::Good).then_some(Sign::Right) };
    sheet.panel(areas.user, tone);
    sheet.person(areas.person.centre(), areas.person.width(), Paint::Ink, sign);

    let style = sheet.title_style(Tone::Plain).centred().wrap(areas.user.width() - 12.0);
    sheet.caption(
        areas.user_title,
        &LAB.node_name(USERS),
        style,
        stopped_note(sheet, USERS).unwrap_or((&note, tone)),
    );

    if ballot.received != Received::Idle || ballot.decision == Decision::Pending {
        tiles::draw(sheet, areas.result, &ballot.tiles(ballot.received.answer()), Tone::Plain);
    }
}
