//! Draws the supervisor's card, with a token for each restart.

use faultline_picture::{Brush, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, stroke, xy};
use faultline_sim::{Condition, NodeId, tr, trn};

use super::Facts;
use super::restarts::Sequence;
use crate::LAB;
use crate::protocol::node::SUPERVISOR;

pub fn status(facts: &Facts) -> (String, Tone) {
    let Facts { attempts_in_window: used, restarts_max: max, .. } = *facts;
    let latest = facts.focus.as_ref().and_then(|(_, outage)| outage.attempts.last());

    let failure = match facts.condition {
        Condition::Down => tr!("Has crashed").into(),
        Condition::Paused => tr!("Is paused").into(),
        // The failure that made it give up got none of the restarts.
        _ if facts.has_given_up && latest.is_none() && facts.obstacle.is_none() => {
            tr!("Restarts were already used up").into()
        }
        _ if facts.has_given_up => {
            let max = latest.map_or(max, |it| it.number.max(max));
            match facts.focus.as_ref().map_or(0, |it| max.saturating_sub(it.1.attempt_count)) {
                0 => trn!(max, "Gave up after 1 restart", "Gave up after {max} restarts"),
                others => tr!("Other outages used {others} of {max} restarts"),
            }
        }
        _ if used > max => {
            trn!(used, "{used} restarts; the limit is {max}", "{used} restarts; the limit is {max}")
        }
        // The number on the latest token includes restarts that have left the window since.
        _ if latest.is_some_and(|it| it.number > used) => {
            return (
                tr!("Restarts in the last {window}: {used}", window = facts.window),
                Tone::Doubt,
            );
        }
        _ => {
            return (
                tr!("Restarts used: {used} of {max}"),
                if used > 0 { Tone::Doubt } else { Tone::Quiet },
            );
        }
    };
    (failure, Tone::Bad)
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, card: Rect, focus: Option<&Sequence>) {
    let Facts { restarts_max: max, window, .. } = *facts;
    let (width, margin) = sheet.pick((144.0_f64, 280.0), (86.0, 100.0), (76.0, 20.0));
    let mut pitch = (card.width() - 2.0 * margin) / max as f64;
    let mut tokens: Vec<(f64, u64, bool)> = Vec::new();
    if let Some(sequence) = focus {
        let gaps = sequence.slots.windows(2).map(|it| it[1].centre.x - it[0].centre.x);
        let to_edge = sequence.slots.last().map_or(width, |it| card.right - it.centre.x);
        pitch = gaps.fold(2.0 * to_edge, f64::min);
        tokens
            .extend(sequence.slots.iter().map(|it| (it.centre.x, it.number, it.result.is_some())));
    } else {
        let is_used = |number| facts.has_given_up || number <= facts.attempts_in_window;
        tokens.extend(
            (1..=max).map(|it| (card.left + margin + (it as f64 - 0.5) * pitch, it, is_used(it))),
        );
    }

    sheet.card(card, Tone::Plain);
    let name = LAB.node_name(SUPERVISOR);
    let (note, tone) = status(facts);
    let limit =
        trn!(max, "At most 1 restart in any {window}", "At most {max} restarts in any {window}");
    let title_style = sheet.title_style(Tone::Plain);
    let limit_style = sheet.note_style(Tone::Quiet).right();
    let at = card.offset(24.0, sheet.pick(37.0, 22.0, 22.0));
    let note_end = at.x + sheet.text_width(&note, sheet.note_style(tone));
    let is_beside = |x: f64| {
        x - width.min(pitch) / 2.0 >= note_end && (focus.is_none() || (340.0..876.0).contains(&x))
    };

    let has_side_room = sheet.is_wide() && tokens.iter().all(|it| is_beside(it.0));
    if has_side_room {
        sheet.caption(at, &name, title_style, (&note, tone));
        // Translators: not shown. Its width sets where "At most 3 restarts in any 5 s" wraps.
        let width = sheet.text_width(tr!("At most 10 restarts"), limit_style);
        sheet.text(xy(card.right - 24.0, 54.0), &limit, limit_style.wrap(width));
    } else {
        let title = sheet.text(at, &name, title_style);
        sheet.text(xy(title.right + 12.0, at.y), &note, sheet.note_style(tone));
        sheet.text_if_free(xy(card.right - 16.0, at.y), &limit, limit_style);
    }

    let (y, height) = if has_side_room {
        (56.0, 60.0)
    } else {
        sheet.pick((76.0, 48.0), (46.0, 30.0), (46.0, 30.0))
    };

    for (x, number, is_used) in tokens {
        let area = Rect::from_centre_size(xy(x, card.top + y), width.min(pitch - 5.0), height);
        if is_used && let Some(sequence) = focus {
            sheet.path(
                &[area.at(0.5, 1.0), xy(x, sequence.card.top)],
                stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0)),
            );
        }
        draw_token(sheet, area, number, is_used);
    }
}

fn draw_token(sheet: &mut Sheet, mut area: Rect, number: u64, is_used: bool) {
    let (brush, ink) = if is_used {
        (fill(Paint::Lit).edge(Paint::DoubtLine, 1.5), Paint::Ink)
    } else {
        (Brush::RESERVED, Paint::Soft)
    };
    sheet.rect(area, area.height() * 0.27, brush);

    let style = bold(sheet.pick(18.0, 13.0, 13.0), ink);
    let icon = sheet.pick(32.0, 18.0, 18.0);

    // Translators: a noun: the first, second or third restart.
    let long = tr!("Restart {number}");
    // The digit 1 is narrow, but all tokens should get the same kind of label.
    let label = if sheet.text_width(&long.replace('1', "0"), style) + 4.0 < area.width() {
        long
    } else {
        number.to_string()
    };

    if is_used && sheet.text_width(&label, style) + icon * 1.3 + 8.0 < area.width() {
        sheet.sign(area.at(0.0, 0.5).moved(icon * 0.86, 0.0), icon, Sign::Retry);
        area.left += icon * 1.2;
    }
    sheet.text_in(area.inset(-2.0), &label, style);
}

/// Draws the link to a process, which is an order if the supervisor has stopped the process.
pub fn draw_link(sheet: &mut Sheet, node: NodeId, path: [Point; 2], is_stopped: bool) {
    let brush = stroke(if is_stopped { Paint::Ink } else { Paint::Wire }, 2.5);
    sheet.link((SUPERVISOR, node), &path, brush);
    if is_stopped {
        sheet.chevron(path[1], xy(0.0, 1.0), brush);
        if sheet.is_wide() {
            sheet.text(path[0].moved(14.0, 24.0), tr!("Stop"), bold(16.0, Paint::Ink));
        }
    }
}
