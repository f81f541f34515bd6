//! The attempts between the shop and the service: each is a request, the service's decision, and a reply.

use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Brush, ClickAction, Key, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, s_curve, stroke,
    xy,
};
use faultline_sim::{Condition, tr};

use super::{Areas, Payment, ShopState};
use crate::protocol::node::{CLIENT, SERVER};
use crate::spec::history::{Attempt, Fate, Transit};

/// The share of its way at which a lost message ends.
const LOSS_SHARE: f64 = 0.66;

pub fn draw(sheet: &mut Sheet, areas: &Areas, payment: &Payment) {
    if sheet.is_upright() {
        let start = xy(areas.exchange.left - 4.0, areas.shop.bottom);
        sheet.path(&[start, xy(start.x, areas.exchange.bottom - 14.0)], stroke(Paint::Wire, 4.0));
    }

    for (index, attempt) in payment.attempts.iter().enumerate() {
        let row = areas.exchange.cell(index, (1, 2), 0.0);
        let there = [row.at(0.0, 0.34), row.at(1.0, 0.34)];
        let back = [row.at(1.0, 0.72), row.at(0.0, 0.72)];
        for path in [there, back] {
            sheet.arrow(&path, Brush::RESERVED);
            sheet.link_target((CLIENT, SERVER), &path);
        }

        let timeout = payment.timeout;
        let (title, tone) = match attempt.map(|it| it.ordinal) {
            None if payment.shop == ShopState::Stopped => continue,
            None if index > 0 => (tr!("Timeout before a retry: {timeout}"), Tone::Quiet),
            Some(1) if payment.shop == ShopState::Stopped => {
                (tr!("Before the shop stopped").into(), Tone::Quiet)
            }
            None | Some(1) => (tr!("First attempt").into(), Tone::Plain),
            Some(ordinal) if payment.shop == ShopState::Stopped => {
                (tr!("Attempt {ordinal}, before the shop stopped"), Tone::Quiet)
            }
            Some(ordinal) if index > 0 && ordinal < payment.attempt_count => {
                let total = payment.attempt_count;
                (tr!("Attempt {ordinal} of {total} sent so far"), Tone::Doubt)
            }
            Some(ordinal)
                if payment.attempts[0]
                    .and_then(|it| it.reply)
                    .is_some_and(|it| matches!(it.fate, Fate::Delivered | Fate::Travelling)) =>
            {
                (tr!("Attempt {ordinal}, after a timeout"), Tone::Doubt)
            }
            Some(ordinal) => (tr!("Attempt {ordinal}, because no reply came"), Tone::Doubt),
        };

        let [head, _] = row.rows([2, 7], 0.0);
        sheet.write(head.inset(3.0), Place::Left, &[boxes::title(title, tone)]);
        let Some(attempt) = attempt else { continue };

        draw_message(
            sheet,
            there,
            &attempt.request,
            &tr!("Charge payment {number}", number = attempt.number),
        );

        if let Some(reply) = &attempt.reply {
            draw_decision(sheet, areas, [there[1], back[0]], attempt);
            draw_message(sheet, back, reply, tr!("reply to a request" => "Done"));
        }
    }
}

fn draw_message(sheet: &mut Sheet, [from, to]: [Point; 2], transit: &Transit, label: &str) {
    let brush = stroke(Paint::Blue, sheet.pick(4.0, 2.4, 2.4));
    let is_reply = transit.to == CLIENT;
    let elapsed = sheet.scene().time.since(transit.sent_at).us() as f64;
    let progress =
        (elapsed / transit.arrives_at.since(transit.sent_at).us().max(1) as f64).min(1.0);

    let is_queued = transit.arrives_at < sheet.scene().time && !sheet.scene().is_network_manual();
    let (share, note) = match transit.fate {
        Fate::Travelling if is_queued || sheet.condition(transit.to) == Condition::Paused => {
            (progress, tr!("Not read yet"))
        }
        Fate::Travelling => (progress, ""),
        Fate::Delivered => (1.0, ""),
        Fate::Lost => (LOSS_SHARE, if is_reply { tr!("Reply lost") } else { tr!("Request lost") }),
        Fate::NeverSent => (0.05, tr!("Never sent")),
        Fate::NeverRead => (0.95, tr!("Never read")),
        Fate::ReceiverDown => {
            (0.95, if is_reply { tr!("Shop was down") } else { tr!("Service was down") })
        }
    };

    let tip = from.towards(to, share.max(0.01));
    let size = sheet.pick(44.0, 22.0, 22.0);
    sheet.arrow(&[from, tip], brush);
    if !matches!(transit.fate, Fate::Travelling | Fate::Delivered) {
        sheet.sign(tip, size, Sign::Wrong);
    }

    let loss = Rect::from_centre_size(from.towards(to, LOSS_SHARE), 0.6 * from.distance(to), size);
    sheet.write(loss.below(size), Place::Centre, &[boxes::label(note, Tone::Bad)]);
    let at = from.towards(to, (share - 0.5).max(0.3));
    let pill = if is_reply {
        sheet.outlined_pill(at, label, Tone::Special)
    } else {
        sheet.pill(at, label, Tone::Special)
    };

    if transit.fate == Fate::Travelling {
        sheet.control(Key("message", transit.id.0), pill, ClickAction::Message(transit.id), label);
    }
}

/// Draws the turn from a request to its reply, and an arrow to what the service did.
fn draw_decision(sheet: &mut Sheet, areas: &Areas, [from, to]: [Point; 2], attempt: &Attempt) {
    let (sign, paint, result) = match attempt.charge {
        Some(1) => (Sign::Right, Paint::Blue, areas.results[0]),
        Some(_) => (Sign::Wrong, Paint::Bad, areas.results[1]),
        None => (Sign::Seen, Paint::Seen, areas.results[1]),
    };

    let (reach, width) = sheet.pick((100.0, 4.0), (40.0, 2.4), (28.0, 2.4));
    sheet.path(
        &bezier_points([from, from.moved(reach, 0.0), to.moved(reach, 0.0), to], 16),
        stroke(Paint::Blue, width),
    );

    let turn = from.towards(to, 0.5).moved(reach * 0.75, 0.0);
    let path = match (sheet.is_upright(), attempt.charge) {
        (true, Some(1)) => vec![turn, turn.moved(17.0, 17.0), xy(turn.x + 17.0, result.top - 3.0)],
        (true, _) => vec![turn, xy(turn.x, areas.service.top - 3.0)],
        (false, _) => s_curve(turn, result.at(-0.03, 0.5), false, 24),
    };
    sheet.arrow(&path, stroke(paint, width));
    sheet.sign(turn, width * 10.0, sign);
}
