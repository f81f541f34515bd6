//! Draws the clients, and a row for each replica under the four phases. The links run to the left of the rows.

use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, fill, palette, s_curve, stroke,
    xy, xywh,
};
use faultline_sim::{NodeId, tr, trn};

use super::{ClientState, Facts, ReplicaFacts, Role, ballots};
use crate::LAB;

struct Areas {
    clients: Rect,
    /// The column of the replicas' discs.
    discs: Rect,
    table: Rect,
}

const WIDE: Areas = Areas {
    clients: xywh(8.0, 190.0, 216.0, 220.0),
    discs: xywh(340.0, 76.0, 70.0, 452.0),
    table: xywh(424.0, 76.0, 946.0, 452.0),
};
const COMPACT: Areas = Areas {
    clients: xywh(8.0, 8.0, 400.0, 38.0),
    discs: xywh(40.0, 90.0, 32.0, 224.0),
    table: xywh(82.0, 90.0, 554.0, 224.0),
};
const UPRIGHT: Areas = Areas {
    clients: xywh(8.0, 8.0, 344.0, 38.0),
    discs: xywh(30.0, 94.0, 32.0, 346.0),
    table: xywh(72.0, 94.0, 282.0, 346.0),
};

pub fn draw(sheet: &mut Sheet, facts: &Facts) {
    let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
    let count = facts.replicas.len();
    let gap = sheet.gap();
    let row = |area: Rect, id: NodeId| {
        area.cell(usize::from(id.number()) - 1, (1, count), 3.0 * gap / count as f64)
    };
    let disc = |id| {
        let cell = row(areas.discs, id);
        Rect::around(cell.centre(), (cell.width() / 2.0).min(cell.height() * 0.44))
    };

    let bulge = sheet.pick(110.0, 30.0, 18.0);
    let wire = stroke(Paint::Wire, 1.2);
    let arc = |start: Point, end: Point| {
        let reach = bulge * (0.25 + (start.y - end.y).abs() / areas.discs.height()).min(1.0);
        bezier_points([start, start.moved(-reach, 0.0), end.moved(-reach, 0.0), end], 24)
    };

    for (index, (client, state)) in facts.clients.iter().enumerate() {
        let card = areas.clients.cell(
            index,
            sheet.pick((1, 2), (2, 1), (2, 1)),
            sheet.pick(100.0, gap, gap),
        );

        for replica in &facts.replicas {
            let ends = [(*client, replica.id), (replica.id, *client)];
            let mut messages =
                sheet.scene().messages.iter().map(|it| (it.message.from, it.message.to));
            if messages.any(|it| ends.contains(&it))
                || matches!(replica.role, Role::Primary | Role::LyingPrimary)
            {
                let end = disc(replica.id).at(0.0, 0.5);
                let corner = xy(areas.discs.left, card.bottom + 4.0);
                let path = if sheet.is_wide() {
                    s_curve(card.at(1.0, 0.5), end, false, 24)
                } else {
                    [vec![card.at(0.3, 1.0)], arc(corner, end)].concat()
                };
                sheet.link(ends[0], &path, wire);
            }
        }

        draw_client(sheet, (*client, card), *state, facts);
        if sheet.is_wide() {
            draw_replies(sheet, card.below(80.0).moved(0.0, 6.0), &facts.replies[index], facts);
        } else if facts.clients.len() == 1 {
            draw_replies(sheet, areas.clients.after(card, gap), &facts.replies[index], facts);
        }
    }

    for (index, one) in facts.replicas.iter().enumerate() {
        for other in &facts.replicas[index + 1..] {
            sheet.link(
                (one.id, other.id),
                &arc(disc(one.id).at(0.0, 0.5), disc(other.id).at(0.0, 0.5)),
                wire,
            );
        }
    }

    let head = areas.table.above(sheet.pick(68.0, 38.0, 40.0));
    sheet.part(&["phases"], head, |sheet| ballots::draw_phases(sheet, head, facts));
    for replica in &facts.replicas {
        let card = row(areas.table, replica.id);
        sheet
            .part(&["votes", "vote"], card, |sheet| ballots::draw_row(sheet, card, replica, facts));
        draw_disc(sheet, disc(replica.id), replica);
    }
    ballots::name_columns(sheet, areas.table);
}

/// Draws a tile for each reply that a client has received, and for each that it still needs.
fn draw_replies(sheet: &mut Sheet, area: Rect, replies: &[u64], facts: &Facts) {
    let needed = facts.replies_needed;
    let equal = |result: &u64| replies.iter().filter(|it| *it == result).count();
    let missing = needed.saturating_sub(replies.iter().map(equal).max().unwrap_or(0));
    let count = replies.len() + missing;
    let [words, tiles] = area.rows([4, 5], 1.0);

    sheet.part(&["replies"], area, |sheet| {
        let rule = trn!(needed, "Needs {needed} reply", "Needs {needed} equal replies");
        sheet.write(words, Place::Left, &[boxes::note(rule, Tone::Quiet)]);
        for index in 0..count {
            let tile = tiles.cell(index, (count.max(3), 1), 4.0);
            let Some(result) = replies.get(index) else {
                sheet.rect(tile, 6.0, Brush::RESERVED);
                continue;
            };

            let tone = if equal(result) >= needed { Tone::Good } else { Tone::Doubt };
            sheet.rect(tile, 6.0, fill(palette(tone).tint).edge(palette(tone).line, 1.4));
            sheet.write(tile, Place::Centre, &[boxes::label(result, tone)]);
        }
    });
}

fn draw_disc(sheet: &mut Sheet, area: Rect, replica: &ReplicaFacts) {
    let tone = match replica.role {
        Role::Liar | Role::LyingPrimary => Tone::Bad,
        Role::Primary => Tone::Special,
        Role::ChangingView | Role::JoiningView => Tone::Doubt,
        _ => Tone::Plain,
    };
    sheet.node(replica.id, area, |sheet| {
        sheet.process(area.centre(), area.width() / 2.0, tone, &replica.id.number().to_string())
    });
}

impl ClientState {
    pub(super) fn note(self) -> (String, Tone, Option<Sign>) {
        let wrong = |note: &str| (note.into(), Tone::Bad, Some(Sign::Wrong));
        match self {
            ClientState::Down => (tr!("is down").into(), Tone::Bad, None),
            ClientState::Paused => (tr!("is paused").into(), Tone::Bad, None),
            ClientState::CutOff => (tr!("is cut off").into(), Tone::Doubt, None),
            ClientState::Idle => (tr!("is idle").into(), Tone::Quiet, None),
            ClientState::Deceived => wrong(tr!("got a false result")),
            ClientState::Unanswered => wrong(tr!("answer is overdue")),
            ClientState::Doubtful => wrong(tr!("result is unsafe")),
            ClientState::Asks(amount) => (tr!("asks to add {amount}"), Tone::Quiet, None),
            ClientState::Served(result) => {
                (tr!("got balance {result}"), Tone::Good, Some(Sign::Right))
            }
        }
    }
}

fn draw_client(sheet: &mut Sheet, (id, card): (NodeId, Rect), state: ClientState, facts: &Facts) {
    let (_, bars) = sheet.scene().requests.intervals();
    let has_harm_followed =
        bars.iter().rfind(|it| it.served() + it.harmed() > 0).is_some_and(|it| it.served() == 0);
    let is_old = |sum| facts.replicas.iter().any(|it| it.role == Role::Behind && it.balance == sum);
    let (note, tone, sign) = match state {
        ClientState::Served(result) if has_harm_followed || !facts.can_decide || is_old(result) => {
            (tr!("got {result} earlier"), Tone::Quiet, None)
        }
        _ => state.note(),
    };

    sheet.node(id, card, |sheet| {
        sheet.panel(card, tone);
        let [face, words] = card.columns([1, 3], 3.0);
        sheet.person(face.centre(), face.height() * 0.66, Paint::Ink, sign);
        sheet.write(
            words,
            Place::Left,
            &[boxes::label(LAB.node_name(id), Tone::Plain), boxes::note(note, tone)],
        );
    });
}
