//! The shop with its customer, and the payment service with the customer's card.

use faultline_picture::boxes::{self, Place};
use faultline_picture::{Emblem, Glyph, Paint, Rect, Sheet, Sign, Tone, fill, palette, stroke};
use faultline_sim::{Condition, NodeId, tr, trn};

use super::{Areas, Payment, ShopState};
use crate::LAB;
use crate::protocol::node::{CLIENT, SERVER};

/// Draws a node's card, with its name and whether it has stopped.
fn draw_machine(sheet: &mut Sheet, area: Rect, node: NodeId) {
    let name = LAB.node_name(node);
    let (title, tone) = match sheet.condition(node) {
        Condition::Up => (name, Tone::Plain),
        Condition::Paused => (tr!("{name} paused"), Tone::Bad),
        Condition::Down => (tr!("{name} crashed"), Tone::Bad),
    };
    sheet.titled_card(area, tone, &[boxes::title(title, tone)]);
}

pub fn shop_caption(payment: &Payment) -> (&'static str, &'static str, Tone) {
    match payment.shop {
        ShopState::Idle => (tr!("No payment"), tr!("Ready for one"), Tone::Quiet),
        ShopState::Waiting { .. } if payment.attempts[1].is_some() => {
            (tr!("Paid or not?"), tr!("It cannot know"), Tone::Doubt)
        }
        ShopState::Waiting { .. } => (tr!("Paid or not?"), tr!("Waits for the reply"), Tone::Quiet),
        ShopState::Confirmed => (tr!("Paid"), tr!("A reply confirms it"), Tone::Good),
        ShopState::Stopped => (tr!("Stopped"), "", Tone::Bad),
    }
}

pub fn draw_shop(sheet: &mut Sheet, areas: &Areas, payment: &Payment) {
    draw_machine(sheet, areas.shop, CLIENT);
    let centre = areas.timer.centre();
    let radius = areas.timer.width() / 2.0;
    let (title, note, tone) = shop_caption(payment);
    sheet.circle(centre, radius, fill(palette(tone).tint));

    let glyph = match payment.shop {
        ShopState::Waiting { since } => {
            let elapsed = sheet.scene().time.since(since).us() as f64 / payment.timeout.us() as f64;
            sheet.timer_arc(centre, radius, 1.0 - elapsed, stroke(Paint::Blue, radius * 0.08));
            Glyph::Question
        }
        ShopState::Confirmed => Glyph::Check,
        ShopState::Idle | ShopState::Stopped => Glyph::Emblem(Emblem::Card),
    };

    sheet.glyph(centre, radius * 1.1, glyph, palette(tone).text);
    sheet.write(
        areas.state,
        Place::Top,
        &[boxes::heading(title, Tone::Plain), boxes::note(note, tone)],
    );
    draw_customer(sheet, areas.customer, payment);
}

fn draw_customer(sheet: &mut Sheet, area: Rect, payment: &Payment) {
    let (note, tone, sign) = match payment.shop {
        _ if sheet.scene().damage.is_some() => (tr!("Wrong bill"), Tone::Bad, Some(Sign::Wrong)),
        _ if sheet.scene().service.failed => (tr!("Kept waiting"), Tone::Bad, Some(Sign::Wrong)),
        ShopState::Confirmed if !payment.is_served => (tr!("Has paid"), Tone::Quiet, None),
        ShopState::Confirmed => (tr!("Is served"), Tone::Good, Some(Sign::Right)),
        ShopState::Stopped => (tr!("Cannot pay"), Tone::Quiet, None),
        _ => (tr!("Waits"), Tone::Quiet, None),
    };

    sheet.panel(area, tone);
    let [face, words] = area.columns([3, 5], 0.0);
    sheet.person(face.centre(), area.height() * 0.54, Paint::Ink, sign);
    sheet.write(
        words,
        Place::Left,
        &[boxes::title(tr!("Customer"), Tone::Plain), boxes::note(note, tone)],
    );
}

pub fn card_label(charges: u64) -> String {
    match charges {
        0 => tr!("Not charged").into(),
        1 => tr!("Charged once").into(),
        2 => tr!("Charged twice").into(),
        _ => trn!(charges, "{charges} charges", "{charges} charges"),
    }
}

pub fn draw_service(sheet: &mut Sheet, areas: &Areas, payment: &Payment) {
    let [card, repeat] = areas.results;
    draw_machine(sheet, areas.service, SERVER);
    sheet.part(&["card"], card, |sheet| draw_bank_card(sheet, card, payment.charges));
    if let Some(stores) = &payment.stores {
        stores.draw(sheet, areas.stores);
    }

    let (title, note, tone) = match (payment.charges, payment.duplicate_detected) {
        (2.., _) => (tr!("Charged again"), tr!("It took a repeat for a new payment"), Tone::Bad),
        (1, true) if !payment.is_repeat_read => {
            (tr!("Not charged again"), tr!("It recognized an earlier repeat"), Tone::Quiet)
        }
        (1, true) => (tr!("Not charged again"), tr!("Same payment number"), Tone::Seen),
        (0, true) => (tr!("Taken for a repeat"), tr!("The number was used before"), Tone::Seen),
        _ if payment.has_older_repeats => ("", "", Tone::Pending),
        (0, _) if payment.attempt_count > 1 => (tr!("No repeat seen"), "", Tone::Pending),
        _ => (tr!("No repeat seen"), tr!("A repeat must not be charged"), Tone::Pending),
    };

    sheet.panel(repeat, tone);
    sheet.write(
        repeat.inset(sheet.gap()),
        Place::Centre,
        &[boxes::heading(title, tone), boxes::note(note, Tone::Quiet)],
    );
}

fn draw_bank_card(sheet: &mut Sheet, card: Rect, charges: u64) {
    let unit = card.height() / 10.0;
    sheet.rect(card, unit, fill(if charges > 1 { Paint::Bad } else { Paint::Ink }));
    sheet.rect(
        Rect::from_centre_size(card.at(0.17, 0.26), 2.7 * unit, 2.0 * unit),
        0.4 * unit,
        fill(Paint::Doubt),
    );

    let digit = |index: u32| {
        Rect::around(card.at(0.1 + 0.048 * f64::from(index + index / 4), 0.52), 0.22 * unit)
    };
    sheet.rects(&(0..12).map(digit).collect::<Vec<_>>(), 0.22 * unit, fill(Paint::Wire));

    let [_, words] = card.inset(unit).rows([5, 2], 0.0);
    sheet.write(
        words,
        Place::Left,
        &[boxes::figure(card_label(charges), Tone::Plain).paint(Paint::OnBlue)],
    );
}
