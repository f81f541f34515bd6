//! Draws the two accounts as coins, and the pipe in which money is in neither of them.

use faultline_picture::{
    Brush, Key, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xy, xywh,
};
use faultline_sim::{Condition, tr};

use super::{Areas, DEBIT, Facts, Progress, Step, Undo, account_owner};
use crate::LAB;
use crate::protocol::message::{ANNAS_BANK, TRANSFER_AMOUNT};
use crate::spec::TOTAL_MONEY;

/// Value of one drawn coin, in dollars.
const COIN_VALUE: u64 = 10;
const COINS_PER_TRANSFER: u64 = TRANSFER_AMOUNT / COIN_VALUE;
const COINS_PER_BANK_MAX: u64 = 60;

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    // Coins are numbered from Anna's side to Ben's, so that each keeps its identity and glides when it moves.
    let [anna, ben] = facts.banks().map(|it| (it.balance / COIN_VALUE).min(COINS_PER_BANK_MAX));
    let pipe = areas.pipe;
    let between = facts.missing.max(0) as u64 / COIN_VALUE;
    let whole = if sheet.is_upright() {
        xywh(4.0, pipe.top - 6.0, 350.0, 112.0)
    } else {
        Rect { top: 4.0, bottom: areas.banks[0].bottom, ..pipe }
    };

    sheet.part(&["transit"], whole, |sheet| {
        if sheet.is_upright() {
            let top = areas.banks[0].bottom - 10.0;
            let y = pipe.centre().y;
            sheet.path(
                &[xy(36.0, top), xy(36.0, y), xy(322.0, y), xy(322.0, top)],
                stroke(Paint::Sunken, pipe.height()),
            );
        }

        sheet.rect(pipe, 0.0, fill(Paint::Sunken));
        draw_sum(sheet, facts, pipe);
        facts.banks().into_iter().for_each(|bank| draw_gate(sheet, facts, bank, pipe));

        let tray = Rect::from_centre_size(pipe.centre(), pipe.height() * 2.4, pipe.height() * 0.9);
        let lost = facts.lost.max(0) as u64 / COIN_VALUE;
        let coins =
            (0..between).map(|it| (anna + it, if it < lost { Tone::Bad } else { Tone::Doubt }));
        draw_coins(sheet, tray, &coins.collect::<Vec<_>>(), COINS_PER_TRANSFER, COINS_PER_TRANSFER);
    });

    for ((bank, card), count) in facts.banks().into_iter().zip(areas.banks).zip([anna, ben]) {
        sheet.node(bank.node, card, |sheet| {
            draw_bank(sheet, facts, bank, card);
            let id = |index| {
                if bank.node == ANNAS_BANK { index } else { anna + between + ben - 1 - index }
            };
            let coins: Vec<_> = (0..count).map(|it| (id(it), Tone::Special)).collect();
            let has_paid = bank.node == facts.steps[DEBIT].node && bank.progress == Progress::Done;
            let tray = Rect {
                top: card.at(0.0, sheet.pick(0.43, 0.5, 0.55)).y,
                ..card.inset(sheet.pick(20.0, 10.0, 7.0))
            };

            draw_coins(
                sheet,
                tray,
                &coins,
                count + if has_paid { COINS_PER_TRANSFER } else { 0 },
                10,
            );
        });
    }
}

/// Draws coins, then dashed places up to `reserved`, in a grid for at least `capacity` coins.
fn draw_coins(sheet: &mut Sheet, tray: Rect, coins: &[(u64, Tone)], reserved: u64, capacity: u64) {
    let count = coins.len().max(reserved as usize);
    let rows = tray.grid_for(count.max(capacity as usize)).1;
    let grid = (count.max(capacity as usize).div_ceil(rows), rows);
    for index in 0..count {
        let cell = tray.cell(index, grid, sheet.pick(8.0, 4.0, 3.0));
        let radius = cell.width().min(cell.height()) / 2.0;
        match coins.get(index) {
            Some((id, tone)) => sheet
                .keyed(Key("coin", *id), |sheet| draw_coin(sheet, cell.centre(), radius, *tone)),
            None => sheet.circle(cell.centre(), radius, Brush::RESERVED),
        }
    }
}

fn draw_coin(sheet: &mut Sheet, centre: Point, radius: f64, tone: Tone) {
    let colours = palette(tone);
    let (paint, ink) = if tone == Tone::Special {
        (colours.tint, colours.text)
    } else {
        (colours.solid, colours.on_solid)
    };

    sheet.circle(centre, radius, fill(paint).edge(colours.line, 1.8));
    if radius > sheet.pick(16.0, 12.0, 12.0) {
        sheet.text_in(
            Rect::around(centre, radius + 2.0),
            &COIN_VALUE.to_string(),
            bold(radius * 0.7, ink),
        );
    }
}

fn bank_status(sheet: &Sheet, facts: &Facts, bank: &Step) -> (String, Tone) {
    let owner = account_owner(bank.node);
    let is_payer = bank.node == facts.steps[DEBIT].node;

    match (sheet.condition(bank.node), bank.progress) {
        (Condition::Down, _) => (tr!("Is down").into(), Tone::Bad),
        (Condition::Paused, _) => (tr!("Is paused").into(), Tone::Bad),
        _ if bank.refuses_undo && matches!(bank.undo, Some(Undo::Failing | Undo::Abandoned)) => {
            (tr!("Refuses to undo").into(), Tone::Bad)
        }
        (_, Progress::Refused) if bank.refuses_step => (
            if is_payer { tr!("Refuses to pay") } else { tr!("Refuses the money") }.into(),
            Tone::Bad,
        ),
        _ if bank.refuses_step => (tr!("Set to refuse steps").into(), Tone::Quiet),
        _ if bank.refuses_undo => (tr!("Set to refuse undos").into(), Tone::Quiet),
        _ if bank.spent > 0 => (tr!("{owner} has spent ${spent}", spent = bank.spent), Tone::Doubt),
        (_, Progress::Done | Progress::Confirmed) if is_payer => {
            (tr!("{owner} has paid"), Tone::Quiet)
        }
        (_, Progress::Done) if facts.has_locks => {
            (tr!("${TRANSFER_AMOUNT} is locked"), Tone::Special)
        }
        (_, Progress::Done | Progress::Confirmed) => (tr!("{owner} was paid"), Tone::Quiet),
        (_, Progress::Undone) if is_payer => (tr!("{owner} was refunded"), Tone::Good),
        _ => (String::new(), Tone::Quiet),
    }
}

fn draw_bank(sheet: &mut Sheet, facts: &Facts, bank: &Step, card: Rect) {
    let is_faulty = bank.refuses_step || bank.refuses_undo;
    let (note, tone) = bank_status(sheet, facts, bank);
    sheet.card(card, if tone == Tone::Bad { Tone::Bad } else { Tone::Plain });
    let [person, name, amount, status] = sheet
        .pick(
            [(56.0, 56.0), (104.0, 58.0), (376.0, 58.0), (104.0, 85.0)],
            [(36.0, 29.0), (64.0, 22.0), (64.0, 48.0), (18.0, 69.0)],
            [(36.0, 29.0), (64.0, 22.0), (64.0, 48.0), (18.0, 69.0)],
        )
        .map(|(x, y)| card.offset(x, y));
    sheet.text(name, &LAB.node_name(bank.node), sheet.title_style(Tone::Plain));
    let style =
        if sheet.is_wide() { bold(48.0, Paint::Ink).right() } else { bold(25.0, Paint::Ink) };
    sheet.text(amount, &format!("${}", bank.balance), style);

    sheet.text(status, &note, sheet.note_style(tone));
    let sign = sheet.scene().service.failed.then_some(Sign::Wrong);
    sheet.person(person, sheet.pick(68.0, 38.0, 38.0), Paint::Ink, sign);
    if is_faulty {
        sheet.badge(card, Sign::Fault);
    }
}

/// Draws one end of the pipe: an arrow if the money moves there, or a barrier if the bank turns it away.
fn draw_gate(sheet: &mut Sheet, facts: &Facts, bank: &Step, pipe: Rect) {
    let at = |share: f64| pipe.at(if bank.node == ANNAS_BANK { share } else { 1.0 - share }, 0.5);
    let is_moving = facts.destination == Some(bank.node);
    let (label, tone) = match (bank.undo, bank.progress) {
        (Some(_), _) if is_moving => (tr!("Going back"), Tone::Doubt),
        _ if is_moving => (tr!("On its way"), Tone::Special),
        (Some(Undo::Failing), _) => (tr!("Undo fails"), Tone::Bad),
        (Some(Undo::Abandoned), _) => (tr!("Not undone"), Tone::Bad),
        (_, Progress::Refused) => (tr!("Refused"), Tone::Bad),
        (_, Progress::Failed) => (tr!("Timed out"), Tone::Bad),
        _ => return,
    };

    let size = pipe.height();
    let colours = palette(tone);
    if is_moving {
        sheet.arrow(&[at(0.26), at(0.05)], stroke(colours.line, sheet.pick(4.0, 2.6, 2.6)));
    } else {
        sheet.path(&[at(0.26), at(0.12)], Brush::RESERVED);
        sheet.rect(
            Rect::from_centre_size(at(0.035), size * 0.18, size * 1.24),
            size,
            fill(Paint::Bad),
        );
        sheet.sign(at(0.11), size * 0.4, Sign::Wrong);
    }

    let style = bold(sheet.pick(18.0, 13.0, 13.0), colours.text).centred();
    sheet.text(at(0.2).moved(0.0, size * 0.92), label, style);
}

fn draw_sum(sheet: &mut Sheet, facts: &Facts, pipe: Rect) {
    let amount = facts.missing.abs();
    let is_stuck = facts.banks().iter().any(|it| matches!(it.undo, Some(Undo::Failing)));
    let (title, tone) = match facts.missing {
        0 if is_stuck => (tr!("The refund is stuck").into(), Tone::Doubt),
        0 => (tr!("No money is missing").into(), Tone::Quiet),
        1.. if facts.lost == amount => (tr!("${amount} is lost"), Tone::Bad),
        1.. => (tr!("${amount} is in neither account"), Tone::Doubt),
        _ => (tr!("${amount} came from nowhere"), Tone::Bad),
    };

    let [anna, ben] = facts.banks();
    let sum = anna.balance + ben.balance;
    let total = TOTAL_MONEY.saturating_sub(anna.spent + ben.spent);
    let (size, y) = sheet.pick((38.0, 66.0), (18.0, 38.0), (18.0, 239.0));
    let at = xy(pipe.centre().x, y);
    sheet.text(at, &title, bold(size, palette(tone).text).centred().fit(pipe.width() - 16.0));

    if sheet.is_revealed() {
        let style = bold(sheet.pick(22.0, 13.0, 13.0), Paint::Ink).centred();
        sheet.text(at.moved(0.0, size), &tr!("The accounts show ${sum} of ${total}"), style);
    }
}
