//! Draws the transfer service, its disk, and its links to the banks.

use faultline_picture::{
    Brush, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, point_along, s_curve, stroke,
};
use faultline_sim::{Condition, tr};

use super::{Areas, Facts, on_side};
use crate::protocol::bank::{AMOUNT, payer};
use crate::protocol::coordinator::Phase;
use crate::protocol::message::{ABORT, BANKS, COMMIT, COORDINATOR, Decision, Kind};

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let disc = areas.service;
    let condition = sheet.condition(COORDINATOR);
    (0..2).for_each(|bank| draw_link(sheet, facts, areas, bank));

    let cable = disc.at(1.08, 0.5);
    sheet.path(&[cable, cable.moved(areas.disk.left - cable.x, 0.0)], stroke(Paint::Line, 2.0));
    sheet.node(COORDINATOR, disc, |sheet| {
        let (title, tone) = match condition {
            Condition::Up => (tr!("Transfer service"), Tone::Plain),
            Condition::Paused => (tr!("Transfer service is paused"), Tone::Bad),
            Condition::Down => (tr!("Transfer service is down"), Tone::Bad),
        };

        let at = disc.offset(sheet.pick(-28.0, -16.0, -13.0), sheet.pick(48.0, 22.0, 14.0));
        let style = sheet.title_style(tone).right().wrap(at.x - 4.0);
        let note = if sheet.is_revealed() { activity(facts, condition) } else { "" };
        sheet.caption(at, title, style, (note, Tone::Quiet));
        draw_process(sheet, facts, disc);

        if facts.will_crash {
            sheet.sign(disc.at(0.88, 0.12), sheet.pick(28.0, 18.0, 18.0), Sign::Fault);
        }
    });

    sheet.part(&["disk"], areas.disk, |sheet| draw_disk(sheet, facts, areas.disk));
}

/// Draws the service with the amount and the direction of its current transfer.
fn draw_process(sheet: &mut Sheet, facts: &Facts, disc: Rect) {
    let is_idle = facts.phase == Some(Phase::Idle);
    let tone = if is_idle { Tone::Plain } else { Tone::Special };
    sheet.process(disc.centre(), disc.width() / 2.0, tone, &format!("${AMOUNT}"));
    if facts.phase.is_some() && !is_idle {
        let from = [0.35, 0.65][payer(facts.transfer.number)];
        let brush = stroke(palette(tone).on_solid, disc.width() / 45.0);
        sheet.arrow(&[disc.at(from, 0.76), disc.at(1.0 - from, 0.76)], brush);
    }
}

fn activity(facts: &Facts, condition: Condition) -> &'static str {
    let is_awaited = facts.branches.iter().any(|it| it.account.awaits(facts.transfer.number));
    match facts.phase.filter(|_| condition == Condition::Up) {
        None if facts.record == Some(COMMIT) => tr!("It had decided"),
        None if facts.transfer.number > 0 && facts.transfer.decision.is_none() => {
            tr!("It had not decided")
        }
        None if is_awaited && facts.transfer.decision == Some(Decision::Abort) => {
            tr!("It chose to abort")
        }
        None => tr!("No transfer starts"),
        Some(Phase::Idle) if facts.will_crash => tr!("Will crash after the next votes"),
        Some(Phase::Idle) => tr!("Waits for the next transfer"),
        Some(Phase::Voting) => tr!("Collects the votes"),
        Some(Phase::Recovering) => tr!("Asks the banks what happened"),
        Some(Phase::Announcing(_, 2)) => tr!("Waits for confirmation"),
        Some(Phase::Announcing(COMMIT, _)) => tr!("Tells the banks to commit"),
        Some(Phase::Announcing(ABORT, _)) => tr!("Tells the banks to abort"),
        Some(Phase::Announcing(..)) => tr!("Announces that it will commit"),
    }
}

fn draw_link(sheet: &mut Sheet, facts: &Facts, areas: &Areas, bank: usize) {
    let end = on_side(sheet, areas.bank, bank).at(0.5, 0.0).moved(0.0, -3.0);
    let path = s_curve(areas.service.at([0.27, 0.73][bank], 0.97), end, true, 20);
    sheet.link((COORDINATOR, BANKS[bank]), &path, stroke(Paint::Wire, 2.4));

    let branch = &facts.branches[bank];
    let is_unsent =
        facts.record == Some(COMMIT) && branch.account.is_locked() && !branch.part.is_told;
    if is_unsent
        && facts.phase.is_none()
        && !sheet.is_upright()
        && !sheet.scene().links.iter().any(|it| it.cut)
    {
        let (width, height) = if sheet.is_wide() { (118.0, 30.0) } else { (84.0, 22.0) };
        let tag = Rect::from_centre_size(point_along(&path, 0.5).0, width, height);
        sheet.rect(tag, height / 2.0, fill(Paint::Ground));
        sheet.rect(tag, height / 2.0, Brush::RESERVED);
        sheet.text_in(tag, tr!("Never sent"), bold(height / 2.0, Paint::Soft));
    }
}

fn draw_disk(sheet: &mut Sheet, facts: &Facts, disk: Rect) {
    if !sheet.is_revealed() {
        sheet.drum(disk, Tone::Plain);
        return sheet.sign(disk.at(0.5, 0.62), disk.height() * 0.4, Sign::Unknown);
    }

    let (tone, paint) = if facts.record.is_some() {
        (Tone::Special, Paint::Blue)
    } else {
        (Tone::Plain, Paint::Soft)
    };
    sheet.drum(disk, tone);

    let face = Rect { top: disk.at(0.0, 0.25).y, ..disk }.inset(sheet.pick(6.0, 1.0, 3.0));
    sheet.text_in(
        face,
        facts.record.map_or(tr!("No record"), Kind::label),
        bold(sheet.pick(23.0, 16.0, 17.0), paint),
    );

    let is_secret =
        facts.transfer.parts.iter().all(|it| !it.is_told && it.outcome != facts.transfer.decision);
    let (title, note) = match facts.record {
        Some(COMMIT) if is_secret => (tr!("The only copy"), tr!("No bank knows the decision")),
        Some(COMMIT) => (tr!("The decision"), tr!("Kept until both banks confirm")),
        Some(_) => (tr!("Its plan"), tr!("This is not a decision yet")),
        None if facts.transfer.decision.is_some() => {
            (tr!("Its disk"), tr!("Keeps only open commits"))
        }
        None => (tr!("Its disk"), tr!("Survives a crash")),
    };

    if sheet.is_upright() {
        sheet.text(
            disk.at(0.5, 1.0).moved(0.0, 17.0),
            title,
            sheet.note_style(Tone::Plain).centred(),
        );
    } else {
        let at = disk.at(1.15, 0.44);
        let style = sheet.title_style(Tone::Plain).wrap(sheet.area().right - at.x - 4.0);
        sheet.caption(at, title, style, (note, Tone::Quiet));
    }
}
