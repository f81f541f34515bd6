//! Many requests: the last hundred results, and the failure rate beside that of a single version.

use faultline_picture::{
    Brush, Look, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, s_curve, stroke, xy, xywh,
};
use faultline_sim::tr;

use super::Ballot;
use crate::LAB;
use crate::protocol::node::{GUARD, USERS};
use crate::spec::{RequestResult, SAMPLE_SIZE_MIN, Tally};

/// The density of a stream that stands for many requests.
const STREAM_RATE: u64 = 40;

struct Areas {
    versions: Rect,
    checker: Rect,
    user: Rect,
    board: Rect,
    rates: Rect,
}

const WIDE: Areas = Areas {
    versions: xywh(4.0, 4.0, 310.0, 526.0),
    checker: xywh(450.0, 207.0, 120.0, 120.0),
    user: xywh(640.0, 4.0, 732.0, 526.0),
    board: xywh(664.0, 92.0, 684.0, 170.0),
    rates: xywh(664.0, 290.0, 684.0, 220.0),
};

const COMPACT: Areas = Areas {
    versions: xywh(4.0, 4.0, 150.0, 310.0),
    checker: xywh(210.0, 131.0, 56.0, 56.0),
    user: xywh(296.0, 4.0, 340.0, 310.0),
    board: xywh(310.0, 66.0, 312.0, 80.0),
    rates: xywh(310.0, 164.0, 312.0, 136.0),
};

const UPRIGHT: Areas = Areas {
    versions: xywh(4.0, 4.0, 206.0, 182.0),
    checker: xywh(260.0, 67.0, 56.0, 56.0),
    user: xywh(4.0, 198.0, 350.0, 242.0),
    board: xywh(18.0, 252.0, 322.0, 80.0),
    rates: xywh(18.0, 338.0, 322.0, 96.0),
};

pub fn draw(sheet: &mut Sheet, ballot: &Ballot, tally: &Tally) {
    let Areas { versions, checker, user, board, rates } = sheet.pick(WIDE, COMPACT, UPRIGHT);
    let (margin, dot) = sheet.pick((24.0, 15.0), (14.0, 9.0), (14.0, 9.0));
    let track = stroke(Paint::PaleBlue, dot * 1.5);
    for (index, version) in ballot.versions.iter().enumerate() {
        let card = versions.cell(index, (1, 3), margin * 0.7);
        let path =
            s_curve(card.at(1.0, 0.5), checker.at(0.2, 0.25 + 0.25 * index as f64), false, 20);
        sheet.lane((version.id, GUARD), &path, track);
        if ballot.has_traffic
            && version.is_connected
            && (ballot.test.is_none() || index == 0 || version.is_asked)
        {
            sheet.stream(&path, STREAM_RATE, dot, Look::Waits);
        }

        sheet.node(version.id, card, |sheet| {
            sheet.card(card, Tone::Plain);
            let (note, tone) = version.note(sheet, ballot.shared_percent == 100);
            let style = sheet.title_style(Tone::Plain).wrap(card.width() - margin * 1.4);
            sheet.caption(
                card.at(0.0, 0.44).moved(margin, 0.0),
                &LAB.node_name(version.id),
                style,
                (&note, tone),
            );
        });
    }

    let centre = checker.centre();
    let path =
        [centre, if sheet.is_upright() { xy(centre.x, user.top) } else { xy(user.left, centre.y) }];
    sheet.lane(
        (GUARD, USERS),
        &path,
        if ballot.is_user_connected { track } else { Brush::RESERVED },
    );

    if ballot.has_traffic && ballot.versions.iter().any(|it| it.is_connected) {
        sheet.stream(&path, STREAM_RATE, dot, Look::Waits);
    }

    sheet.node(GUARD, checker, |sheet| {
        let style = sheet.title_style(Tone::Plain).centred().wrap(sheet.pick(150.0, 94.0, 100.0));
        let at = centre.moved(6.0, sheet.pick(90.0, 48.0, -72.0));
        sheet.caption(at, &LAB.node_name(GUARD), style, ballot.checker_note(sheet));
        sheet.process(
            centre,
            checker.width() / 2.0,
            Tone::Special,
            if ballot.test.is_some() {
                tr!("tries each version in turn" => "Try")
            } else {
                tr!("Vote")
            },
        );
    });

    sheet.node(USERS, user, |sheet| {
        sheet.card(user, Tone::Plain);
        sheet.part(&["board"], board, |sheet| draw_board(sheet, board, tally));
        let sign = sheet.scene().service.failed.then_some(Sign::Wrong);
        sheet.person(
            user.at(1.0, 0.0).moved(-2.0 * margin, 1.7 * margin),
            2.0 * margin,
            Paint::Ink,
            sign,
        );

        sheet.part(&["failures"], rates, |sheet| {
            draw_rates(sheet, rates, tally, ballot.failures_alone)
        });
    });
}

fn draw_board(sheet: &mut Sheet, area: Rect, tally: &Tally) {
    let cells = |result| -> Vec<Rect> {
        let matching = tally.recent_results.iter().enumerate().filter(|(_, it)| **it == result);
        matching.map(|(index, _)| area.cell(index, (20, 5), area.width() / 140.0)).collect()
    };
    let [right, wrong, unanswered] =
        [RequestResult::Correct, RequestResult::Wrong, RequestResult::NoAnswer]
            .map(|it| cells(Some(it)));

    let note = tr!(
        "{right} right, {wrong} wrong, {unanswered} unanswered",
        right = right.len(),
        wrong = wrong.len(),
        unanswered = unanswered.len()
    );

    sheet.caption(
        area.offset(0.0, sheet.pick(-48.0, -34.0, -30.0)),
        tr!("The user's latest requests"),
        sheet.title_style(Tone::Plain),
        (
            if tally.requests == 0 { tr!("No result with these settings yet") } else { &note },
            Tone::Quiet,
        ),
    );

    let radius = area.width() / 90.0;
    sheet.rects(&cells(None), radius, Brush::RESERVED);
    sheet.rects(&right, radius, fill(Paint::PaleGood).edge(Paint::Good, 1.0));
    for cell in wrong {
        sheet.sign(cell.centre(), cell.width(), Sign::Wrong);
    }

    sheet.rects(&unanswered, radius, fill(Paint::PaleBad).edge(Paint::Bad, 2.0));
    // New results overwrite the oldest, so the last cell is not the newest.
    if let Some(index) = tally.newest_index() {
        sheet.rect(
            area.cell(index, (20, 5), area.width() / 140.0).inset(-1.5),
            radius,
            stroke(Paint::Ink, radius * 0.45),
        );
    }
}

fn draw_rates(sheet: &mut Sheet, area: Rect, tally: &Tally, alone: Option<u64>) {
    let together =
        (tally.requests > 0 && sheet.is_revealed()).then(|| tally.failures_per_thousand());
    // A bar without a second one to compare it with reads as a share of all requests.
    let end = alone.map_or(1000.0, |it| it.max(together.unwrap_or(0)).max(100) as f64 * 1.2);
    let rows = [
        (
            tr!("Failures for the user"),
            together,
            if together > Some(0) { Tone::Bad } else { Tone::Quiet },
        ),
        (tr!("Expected with one alone"), alone, Tone::Quiet),
    ];

    for (index, (label, rate, tone)) in rows.into_iter().enumerate() {
        let row = area.cell(index, (1, 2), 0.0);
        let colours = palette(tone);
        sheet.text(row.at(0.0, 0.48), label, sheet.title_style(tone));

        let text = match rate {
            None => "–".into(),
            Some(_) if tally.requests < SAMPLE_SIZE_MIN => tr!(
                "{failed} of {total}",
                failed = tally.wrong_answers + tally.unanswered,
                total = tally.requests
            ),
            Some(rate) => tr!("{rate} in 1000"),
        };

        sheet.text(
            row.at(1.0, 0.48),
            &text,
            bold(sheet.pick(46.0, 20.0, 20.0), colours.text).right(),
        );
        let bar = Rect { top: row.at(0.0, 0.63).y, bottom: row.at(0.0, 0.87).y, ..row };
        sheet.meter(bar, rate.unwrap_or(0) as f64 / end, colours.line, None);
    }
}
