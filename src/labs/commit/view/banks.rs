//! Draws the banks with their money and locks, and what lies between them.

use faultline_picture::{
    Brush, Glyph, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, palette, point_along, stroke,
    svg_path, xywh,
};
use faultline_sim::{Condition, tr, trn};

use super::{Areas, Branch, Facts};
use crate::LAB;
use crate::protocol::bank::{AMOUNT, State, TOTAL, payer};
use crate::protocol::message::{BANKS, COORDINATOR, Decision, Kind, Stance};
use crate::spec::history::Source;

const COIN: u64 = 10;
const COINS_MAX: u64 = 200;

pub fn draw(sheet: &mut Sheet, branch: &Branch, card: Rect) {
    let node = BANKS[branch.index];
    let is_wide = sheet.is_wide();
    let (vault, footer) = if is_wide {
        (xywh(18.0, 110.0, 320.0, 160.0), xywh(18.0, 286.0, 320.0, 42.0))
    } else {
        (xywh(7.0, 70.0, 156.0, 86.0), xywh(7.0, 163.0, 156.0, 28.0))
    };

    let [vault, footer] = [vault, footer].map(|it| it.moved(card.left, card.top));
    sheet.node(node, card, |sheet| {
        sheet.card(card, Tone::Plain);
        let name = LAB.node_name(node);
        let style = sheet.title_style(Tone::Plain);
        let balance = format!("${}", branch.account.balance);
        if is_wide {
            let (note, tone) = lock_note(sheet, branch);
            sheet.caption(card.offset(24.0, 38.0), &name, style, (&note, tone));
            sheet.text(
                card.offset(332.0, 54.0),
                &balance,
                bold(42.0, Paint::Ink).right().fit(130.0),
            );
        } else {
            sheet.text(card.offset(18.0, 26.0), &name, style);
            sheet.text(card.offset(18.0, 55.0), &balance, bold(25.0, Paint::Ink).fit(84.0));
        }

        if branch.refuses {
            sheet.badge(card, Sign::Fault);
        }
        sheet.part(&["accounts"], vault, |sheet| draw_vault(sheet, branch, vault));
        sheet.part(&["votes"], footer, |sheet| draw_footer(sheet, branch, footer));
        // A narrow footer has room only for the outcome.
        if !sheet.is_wide() && branch.account.is_locked() && !branch.is_behind {
            sheet.outlined_pill(card.at(0.74, 0.0).moved(0.0, -2.0), tr!("Voted yes"), Tone::Good);
        }
    });
}

fn lock_note(sheet: &Sheet, branch: &Branch) -> (String, Tone) {
    let seconds = sheet.scene().time.since(branch.part.voted_at).0 as f64 / 1e6;
    let is_timed =
        branch.part.vote.is_some() && seconds < 1_000.0 && !sheet.scene().is_network_manual();
    match (sheet.condition(BANKS[branch.index]), branch.account.is_locked()) {
        (Condition::Down, _) => (tr!("Down").into(), Tone::Bad),
        (Condition::Paused, _) => (tr!("Paused").into(), Tone::Bad),
        (_, true) if is_timed => (tr!("Locked {seconds:.1} s"), Tone::Doubt),
        (_, true) => (tr!("Locked").into(), Tone::Doubt),
        _ if branch.refuses => (tr!("Set to vote no").into(), Tone::Bad),
        _ => (tr!("Unlocked").into(), Tone::Quiet),
    }
}

fn draw_vault(sheet: &mut Sheet, branch: &Branch, vault: Rect) {
    let is_locked = branch.account.is_locked();
    let scale = sheet.pick(1.0, 0.66, 0.66);
    let (frame, body, ink, shackle) = if is_locked {
        (
            fill(Paint::Lit).edge(Paint::Ink, 3.2 * scale),
            Paint::Doubt,
            Paint::Ink,
            "M-15-22v-10a15 15 0 0 1 30 0v10",
        )
    } else {
        (Brush::RESERVED, Paint::Surface, Paint::Line, "M15-22v-10a15 15 0 0 1 30 0v6")
    };

    sheet.rect(vault, 20.0 * scale, frame);
    let lock = vault.at(sheet.pick(0.5, 0.76, 0.76), 0.0).moved(0.0, -2.0);
    sheet.icon(shackle, lock, scale, stroke(ink, 6.0 * scale));
    sheet.rect(
        Rect::from_centre_size(lock, 52.0 * scale, 44.0 * scale),
        9.0 * scale,
        fill(body).edge(ink, 3.0 * scale),
    );

    let keyhole = fill(if is_locked { Paint::OnBright } else { ink });
    sheet.icon("M-2.5 1a6 6 0 1 1 5 0v10h-5z", lock, scale, keyhole);
    draw_coins(
        sheet,
        branch,
        Rect { top: vault.top + 18.0 * scale, ..vault }.inset(sheet.pick(14.0, 5.0, 5.0)),
    );
}

/// Draws the balance. Coins that are promised to the other bank are amber, and expected ones are dashed.
fn draw_coins(sheet: &mut Sheet, Branch { account, index, .. }: &Branch, area: Rect) {
    let owned = (account.balance / COIN).min(COINS_MAX) as usize;
    let moving = if account.is_locked() { (AMOUNT / COIN) as usize } else { 0 };
    let (free, all) = if payer(account.transfer) == *index {
        (owned.saturating_sub(moving), owned)
    } else {
        (owned, owned + moving)
    };

    let grid = area.grid_for(all.max(10));
    for coin in 0..all {
        let cell = area.cell(coin, grid, sheet.pick(8.0, 3.0, 3.0));
        let radius = cell.width().min(cell.height()) / 2.0;
        let (brush, paint) = match coin {
            _ if coin < free => (fill(Paint::PaleBlue).edge(Paint::Blue, 1.8), Paint::Blue),
            _ if coin < owned => (fill(Paint::Doubt).edge(Paint::DoubtLine, 1.8), Paint::OnBright),
            _ => (Brush::RESERVED, Paint::None),
        };

        sheet.circle(cell.centre(), radius, brush);
        if coin < owned && radius >= sheet.pick(16.0, 11.5, 11.5) {
            sheet.text_in(cell, &COIN.to_string(), bold(radius * 0.72, paint));
        }
    }
}

type Chip = (&'static str, Tone, Option<Glyph>);

fn outcome_chip(Branch { account, part, is_behind, is_decided, is_wrong, .. }: &Branch) -> Chip {
    let (text, tone, glyph) = match (part.outcome, part.source) {
        _ if *is_behind => return (tr!("Earlier transfer"), Tone::Doubt, Some(Glyph::Question)),
        _ if account.state == State::Precommitted => {
            return (tr!("Precommitted"), Tone::Doubt, Some(Glyph::Question));
        }
        _ if account.is_locked() => {
            return (tr!("Commit or abort?"), Tone::Doubt, Some(Glyph::Question));
        }
        (None, _) if part.vote == Some(Kind::Yes) => {
            return (tr!("Forgot its vote"), Tone::Bad, Some(Glyph::Alert));
        }
        (None, _) if *is_decided => return (tr!("Has not heard"), Tone::Pending, None),
        (None, _) => return (tr!("No outcome yet"), Tone::Pending, None),
        (Some(Decision::Commit), Source::Guess) => {
            (tr!("Guessed commit"), Tone::Doubt, Glyph::Alert)
        }
        (Some(Decision::Abort), Source::Guess) => (tr!("Guessed abort"), Tone::Doubt, Glyph::Alert),
        (Some(Decision::Commit), Source::Timeout) => {
            (tr!("Committed alone"), Tone::Good, Glyph::Check)
        }
        (Some(Decision::Abort), Source::Timeout) => {
            (tr!("Aborted alone"), Tone::Plain, Glyph::Cross)
        }
        (Some(Decision::Commit), _) => (tr!("Committed"), Tone::Good, Glyph::Check),
        (Some(Decision::Abort), _) => (tr!("Aborted"), Tone::Plain, Glyph::Cross),
    };

    (text, if *is_wrong { Tone::Bad } else { tone }, Some(glyph))
}

fn draw_footer(sheet: &mut Sheet, branch: &Branch, area: Rect) {
    let vote = match branch.part.vote {
        Some(Kind::No) => (tr!("Voted no"), Tone::Bad, Some(Glyph::Cross)),
        None if !branch.account.is_locked() => (tr!("No vote"), Tone::Pending, None),
        _ => (tr!("Voted yes"), Tone::Good, Some(Glyph::Check)),
    };

    if branch.is_idle {
        draw_chip(sheet, area, (tr!("No open transfer"), Tone::Pending, None));
    } else if sheet.is_wide() && !branch.is_behind {
        draw_chip(sheet, Rect { right: area.left + 124.0, ..area }, vote);
        draw_chip(sheet, Rect { left: area.left + 130.0, ..area }, outcome_chip(branch));
    } else {
        draw_chip(
            sheet,
            area,
            if branch.part.vote == Some(Kind::No) { vote } else { outcome_chip(branch) },
        );
    }
}

fn draw_chip(sheet: &mut Sheet, mut area: Rect, (text, tone, glyph): Chip) {
    let colours = palette(tone);
    let radius = sheet.pick(11.0, 9.0, 9.0);
    let is_open = matches!(tone, Tone::Pending | Tone::Doubt);
    sheet.rect(
        area,
        radius,
        if is_open { stroke(colours.line, 1.4).dashed() } else { fill(colours.tint) },
    );

    if let Some(glyph) = glyph {
        let at = area.at(0.0, 0.5).moved(radius + 8.0, 0.0);
        sheet.circle(at, radius, fill(colours.solid));
        sheet.glyph(at, radius * 1.35, glyph, colours.on_solid);
        area.left = at.x + radius;
    }
    sheet.text_in(area, text, bold(sheet.pick(16.0, 13.4, 13.4), colours.text));
}

/// Draws the links between the banks, with the latest question and its answer.
pub fn draw_exchange(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let paths = areas.exchange.map(svg_path);
    let is_current = |it: &&Branch| it.account.is_locked() || it.part.source == Source::OtherBank;
    let exchange =
        facts.branches.iter().filter(is_current).find_map(|it| Some((it, it.part.answer?)));
    let exchange = exchange.filter(|(asker, _)| facts.can_banks_talk && !asker.is_idle);
    let brush = stroke(if exchange.is_some() { Paint::Blue } else { Paint::Wire }, 2.2);
    for (from, path) in paths.iter().enumerate() {
        sheet.one_way_link((BANKS[from], BANKS[1 - from]), path, brush);
        let (tip, direction) = point_along(path, 1.0);
        sheet.chevron(tip, direction, brush);
    }

    let Some((asker, answer)) = exchange else { return };
    let middles = paths.map(|path| point_along(&path, 0.5).0);
    let mut ends = sheet.scene().messages.iter().map(|it| [it.message.from, it.message.to]);

    // Messages in flight have their own labels.
    if ends.all(|it| it.contains(&COORDINATOR)) && !sheet.scene().is_network_manual() {
        sheet.pill(middles[asker.index], Kind::Ask(Stance::Waiting).label(), Tone::Special);
        sheet.outlined_pill(middles[1 - asker.index], answer.label(), Tone::Special);
    }

    if asker.part.questions > 1 && !sheet.is_upright() {
        let at = middles[1].moved(0.0, sheet.pick(54.0, 36.0, 0.0));
        let style = sheet.note_style(Tone::Quiet).centred();
        sheet.text(
            at,
            &trn!(
                asker.part.questions,
                "Asked {count} times",
                "Asked {count} times",
                count = asker.part.questions
            ),
            style,
        );
    }
}

pub fn draw_total(sheet: &mut Sheet, facts: &Facts, at: Point) {
    let total: u64 = facts.branches.iter().map(|it| it.account.balance).sum();
    let (note, tone) = match facts.surplus {
        _ if total as i64 != TOTAL as i64 + facts.surplus => {
            (tr!("Half committed").into(), Tone::Doubt)
        }
        0 => (tr!("In total").into(), Tone::Quiet),
        surplus @ 1.. => (tr!("${surplus} too much"), Tone::Bad),
        surplus => (tr!("${amount} is lost", amount = -surplus), Tone::Bad),
    };

    let style = bold(sheet.pick(46.0, 26.0, 14.0), palette(tone).text).centred();
    if !sheet.is_upright() {
        sheet.caption(at, &format!("${total}"), style, (&note, tone))
    } else if tone == Tone::Bad {
        sheet.text(at, &note, style)
    } else {
        sheet.text(at, &tr!("Total: ${total}"), style)
    };
}
