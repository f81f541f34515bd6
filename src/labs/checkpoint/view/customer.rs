//! Draws the customer and the results that she receives.

use faultline_picture::{
    Brush, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, point_along, stroke, xy,
};
use faultline_sim::{Condition, RequestLog, World, tr, trn};

use super::{Areas, Facts};
use crate::protocol::node::Node;
use crate::protocol::worker::CUSTOMER;
use crate::spec::history::Activity;
use crate::spec::{CheckpointSpec, WORKER};

/// How the customer is served.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Delivery {
    Flowing,
    Waiting,
    Overdue,
    /// Some results never arrived, although later ones did.
    Missed,
    Paused,
    Crashed,
}

impl Delivery {
    pub(super) fn new(
        spec: &CheckpointSpec,
        world: &World<Node>,
        requests: &RequestLog,
    ) -> Delivery {
        let is_sent =
            matches!(spec.history.current.activity, Activity::Working | Activity::Repeating)
                && spec.history.pieces_done >= Some(spec.newest_delivered_piece)
                && !spec.history.is_losing_results
                && world.reaches(WORKER, CUSTOMER)
                && !requests.are_outcomes_outdated();

        match (world.condition(CUSTOMER), requests.service().failed) {
            (Some(Condition::Down), _) => Delivery::Crashed,
            (Some(Condition::Paused), _) => Delivery::Paused,
            (_, true) if is_sent && spec.skipped_results > 0 => Delivery::Missed,
            (_, true) => Delivery::Overdue,
            _ if is_sent && world.user_count(requests).served > 0 => Delivery::Flowing,
            _ => Delivery::Waiting,
        }
    }
}

pub fn status(facts: &Facts) -> (String, Tone, Option<Sign>) {
    let waits = || match facts.newest_result + 1 {
        // The worker does not resend a lost result.
        next if next + u64::from(facts.is_connected) <= facts.done => {
            tr!("Waits for a result").into()
        }
        next => tr!("Waits for result {next}"),
    };

    match facts.delivery {
        Delivery::Flowing => (tr!("Gets new results").into(), Tone::Good, Some(Sign::Right)),
        Delivery::Waiting => (waits(), Tone::Doubt, None),
        Delivery::Overdue => (waits(), Tone::Bad, Some(Sign::Wrong)),
        Delivery::Missed => (tr!("Has missed results").into(), Tone::Bad, Some(Sign::Wrong)),
        Delivery::Paused => (tr!("Is paused").into(), Tone::Bad, None),
        Delivery::Crashed => (tr!("Has crashed").into(), Tone::Bad, None),
    }
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let card = areas.customer;
    let (note, tone, sign) = status(facts);
    sheet.node(CUSTOMER, card, |sheet| {
        sheet.card(card, Tone::Plain);
        let at =
            sheet.pick(card.offset(24.0, 37.0), card.offset(20.0, 23.0), card.offset(20.0, 23.0));
        let role = sheet.pick(tr!("The customer"), tr!("Customer"), "");
        sheet.caption(at, "Anna", sheet.title_style(Tone::Plain), (role, Tone::Quiet));

        let at = sheet.pick(card.at(0.5, 0.29), card.at(0.5, 0.3), card.at(0.25, 0.42));
        sheet.person(at, sheet.pick(76.0, 46.0, 52.0), Paint::Ink, sign);
        let style = bold(sheet.pick(17.0, 13.0, 13.0), palette(tone).text).centred();
        sheet.text(
            card.at(0.5, sheet.pick(0.455, 0.49, 0.78)),
            &note,
            style.wrap(card.width() - 12.0),
        );
        draw_envelopes(sheet, facts, card);
    });

    let path = sheet.pick(
        [xy(1106.0, 284.0), xy(1169.0, 284.0)],
        [xy(507.0, 188.0), xy(527.0, 188.0)],
        [xy(296.0, 214.0), xy(296.0, 233.0)],
    );

    let paint = match facts.phase.activity {
        _ if matches!(facts.delivery, Delivery::Flowing | Delivery::Missed) => Paint::Blue,
        Activity::Repeating if facts.is_connected => Paint::DoubtLine,
        _ => return sheet.link((WORKER, CUSTOMER), &path, Brush::RESERVED),
    };

    let brush = stroke(paint, sheet.pick(4.0, 2.4, 2.4));
    sheet.link((WORKER, CUSTOMER), &path, brush);
    sheet.chevron(path[1], point_along(&path, 1.0).1, brush);
}

fn draw_envelopes(sheet: &mut Sheet, facts: &Facts, card: Rect) {
    let centre = sheet.pick(card.at(0.46, 0.685), card.at(0.46, 0.755), card.at(0.68, 0.44));
    let width = sheet.pick(104.0, 62.0, 66.0);
    let front = Rect::from_centre_size(centre, width, width * 0.73);
    let is_duplicate = facts.last_received.is_some_and(|piece| piece < facts.newest_result);
    let (brush, edge, ink) = if facts.newest_result == 0 {
        (Brush::RESERVED, Paint::Wire, Paint::Ink)
    } else if is_duplicate {
        (fill(Paint::Doubt).edge(Paint::DoubtLine, 1.8), Paint::DoubtLine, Paint::OnBright)
    } else {
        (fill(Paint::PaleBlue).edge(Paint::Blue, 1.8), Paint::Blue, Paint::Blue)
    };

    let count = if is_duplicate { facts.duplicates } else { facts.newest_result };
    for depth in (0..count.clamp(1, 3)).rev() {
        let shift = depth as f64 * width * 0.077;
        sheet.rect(front.moved(shift, -shift), width * 0.09, brush);
    }

    sheet.path(
        &[front.at(0.06, 0.08), front.at(0.5, 0.44), front.at(0.94, 0.08)],
        stroke(edge, 1.8),
    );
    if let Some(piece) = facts.last_received {
        sheet.text(
            front.at(0.5, 0.85),
            &piece.to_string(),
            bold(width / 4.0, ink).centred().fit(width - 8.0),
        );
    }

    let (title, note, tone) = match facts.duplicates {
        _ if facts.missed > 0 && !is_duplicate => {
            let count = facts.missed;
            // Translators: the number of results that the customer has missed.
            (trn!(count, "{count} missed", "{count} missed"), "", Tone::Bad)
        }
        0 if facts.newest_result == 0 => (tr!("No result yet").into(), "", Tone::Quiet),
        0 => (tr!("Latest result").into(), "", Tone::Quiet),
        // Translators: the customer ignored a duplicate result.
        1 => (tr!("1 duplicate").into(), tr!("She ignored it"), Tone::Doubt),
        count => (
            trn!(count, "{count} duplicates", "{count} duplicates"),
            tr!("She ignored them"),
            Tone::Doubt,
        ),
    };

    let style =
        bold(sheet.pick(20.0, 13.0, 13.0), palette(tone).text).centred().fit(card.width() - 8.0);
    let at = card.at(0.5, sheet.pick(0.872, 0.915, 0.91));
    sheet.caption(at, &title, style, (sheet.pick(note, "", ""), Tone::Quiet));
}
