//! Draws the steps of the transfer with their compensations, and the service that requests them.

use faultline_picture::{
    Brush, ClickAction, Key, Paint, Rect, Sheet, Sign, Tone, bezier_points, bold, palette, stroke,
    xy,
};
use faultline_sim::{Condition, tr};

use super::{Areas, CREDIT, DEBIT, Facts, Progress, Step, Undo, account_owner};
use crate::LAB;
use crate::protocol::message::{COORDINATOR, STEP_COUNT};

pub fn title(index: usize, step: &Step) -> String {
    let owner = account_owner(step.node);
    match index {
        0 => tr!("verb, the first step of a transfer" => "Record").into(),
        DEBIT => tr!("Take from {owner}"),
        CREDIT => tr!("Give to {owner}"),
        _ => tr!("Fraud check").into(),
    }
}

pub fn status(step: &Step) -> (&'static str, Tone, Option<Sign>) {
    match step.progress {
        Progress::Unused => (tr!("Not used"), Tone::Pending, None),
        Progress::NotStarted => {
            (tr!("Not started"), Tone::Pending, step.refuses_step.then_some(Sign::Fault))
        }
        Progress::Requested => (tr!("Requested"), Tone::Special, Some(Sign::Unknown)),
        Progress::Failed => (tr!("Timed out"), Tone::Bad, Some(Sign::Wrong)),
        Progress::Refused => (tr!("Refused"), Tone::Bad, Some(Sign::Wrong)),
        Progress::Done => (tr!("state of a step" => "Done"), Tone::Quiet, Some(Sign::Right)),
        Progress::Confirmed => (tr!("Final"), Tone::Good, Some(Sign::Right)),
        Progress::Undone => (tr!("Undone"), Tone::Quiet, None),
    }
}

fn undo_label(undo: Undo) -> (&'static str, Tone) {
    match undo {
        Undo::Pending => (tr!("To undo"), Tone::Quiet),
        Undo::Running => (tr!("Undo now"), Tone::Doubt),
        Undo::Failing => (tr!("Undo fails"), Tone::Bad),
        Undo::Abandoned => (tr!("Not undone"), Tone::Bad),
        Undo::Done => (tr!("Undone"), Tone::Good),
    }
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let service = areas.service;
    let gap = sheet.pick(96.0, 20.0, 13.0);
    let card = |index| areas.steps.cell(index, (STEP_COUNT, 1), gap);
    sheet.node(COORDINATOR, service, |sheet| {
        sheet.card(service, Tone::Plain);
        let at = service.at(sheet.pick(0.49, 0.46, 0.43), 0.63);
        let (note, tone) = &facts.service_status;
        sheet.text(at, &LAB.node_name(COORDINATOR), sheet.title_style(Tone::Plain).right());
        sheet.text(at.moved(14.0, 0.0), note, sheet.note_style(*tone));
    });

    sheet.part(&["steps"], Rect { bottom: service.top, ..areas.steps }, |sheet| {
        for (index, step) in facts.steps.iter().enumerate() {
            let area = card(index);
            if index == DEBIT || index == CREDIT {
                sheet.part(&["step"], area, |sheet| draw_step(sheet, facts, index, area));
                sheet.control(
                    Key("step", index as u64),
                    area,
                    ClickAction::Node(step.node),
                    &title(index, step),
                );
            } else {
                sheet.node(step.node, area, |sheet| draw_step(sheet, facts, index, area));
            }

            if step.progress != Progress::Unused && (index == 0 || !facts.is_choreography) {
                let path = [xy(area.centre().x, service.top), area.at(0.5, 1.0)];
                sheet.link((COORDINATOR, step.node), &path, stroke(Paint::Wire, 2.4));
            }

            let Some(next) = facts.steps.get(index + 1) else { continue };
            let path = [0.15, 0.85].map(|share| area.at(1.0, 0.5).moved(gap * share, 0.0));
            let is_taken = step.progress != Progress::Unused && facts.has_passed(index);
            let brush = if is_taken {
                stroke(Paint::Blue, sheet.pick(2.8, 1.8, 1.4))
            } else {
                Brush::RESERVED
            };

            sheet.arrow(&path, brush);
            if facts.is_choreography {
                sheet.link((step.node, next.node), &path, brush);
            }

            if let Some(undo) = step.undo
                && is_taken
            {
                draw_undo(sheet, undo, card(index + 1), area);
            }
        }
    });
}

fn draw_step(sheet: &mut Sheet, facts: &Facts, index: usize, card: Rect) {
    let step = &facts.steps[index];
    let (note, tone, sign) = status(step);
    sheet.card(card, tone);

    // The banks show their faults on their own cards.
    let is_service = index != DEBIT && index != CREDIT;
    let note = match step.undo {
        Some(undo) if !facts.has_passed(index) => undo_label(undo),
        _ if is_service && sheet.condition(step.node) == Condition::Down => {
            (tr!("Is down"), Tone::Bad)
        }
        _ if is_service && sheet.condition(step.node) == Condition::Paused => {
            (tr!("Is paused"), Tone::Bad)
        }
        Some(undo) if sheet.is_upright() => undo_label(undo),
        _ => (note, tone),
    };

    let style = bold(
        sheet.pick(20.0, 13.0, 13.0),
        if tone == Tone::Pending { Paint::Soft } else { Paint::Ink },
    );
    let (icon, at, style) = sheet.pick(
        (card.offset(40.0, 39.0), card.offset(70.0, 35.0), style),
        (card.offset(19.0, 26.0), card.offset(34.0, 22.0), style),
        (card.at(0.5, 0.2), card.at(0.5, 0.5), style.centred().wrap(card.width() - 2.0)),
    );

    sheet.caption(at, &title(index, step), style, note);
    let size = sheet.pick(32.0, 19.0, 22.0);
    let is_aborted = facts.steps.iter().any(|it| it.undo.is_some() || status(it).1 == Tone::Bad);
    match sign.filter(|it| *it != Sign::Fault || !is_aborted) {
        Some(sign) => sheet.sign(icon, size, sign),
        None => sheet.circle(icon, size * 0.45, Brush::RESERVED),
    }

    if is_service && (step.refuses_step || step.refuses_undo) {
        sheet.badge(card, Sign::Fault);
    }
}

/// Draws a compensation as an arc from the following step back to the step that it undoes.
fn draw_undo(sheet: &mut Sheet, undo: Undo, following: Rect, card: Rect) {
    let (label, tone) = undo_label(undo);
    let depth = sheet.pick(52.0, 26.0, 24.0);
    let [from, to] = [following.at(0.36, 1.0), card.at(0.64, 1.0)].map(|it| it.moved(0.0, 7.0));
    let [first, second] = [0.15, 0.85].map(|share| from.towards(to, share).moved(0.0, depth));
    let brush = stroke(palette(tone).line, sheet.pick(3.0, 2.0, 2.0));
    let is_idle = matches!(undo, Undo::Pending | Undo::Abandoned);

    sheet.arrow(
        &bezier_points([from, first, second, to], 20),
        if is_idle { brush.dashed() } else { brush },
    );
    if !sheet.is_upright() {
        sheet.pill(from.towards(to, 0.5).moved(0.0, depth * 0.8), label, tone);
    }
}
