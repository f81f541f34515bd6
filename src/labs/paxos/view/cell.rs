//! One acceptor's part in one round: its vote, and the messages, which are controls.

use std::cmp::Reverse;

use faultline_picture::{
    ClickAction, ENVELOPE, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke,
};
use faultline_sim::{NodeId, tr};

use super::{Letter, Sale};
use crate::LAB;
use crate::protocol::acceptor::Acceptor;
use crate::protocol::message::{Msg, Name};
use crate::protocol::proposer::Phase;
use crate::spec::history::Round;

/// Returns green for the first chosen name, red for a second one, and otherwise blue.
pub fn name_tone(sheet: &Sheet, sale: &Sale, name: Name) -> Tone {
    match sale.choices.iter().position(|it| it.name == name).filter(|_| sheet.is_revealed()) {
        Some(0) => Tone::Good,
        Some(_) => Tone::Bad,
        None => Tone::Special,
    }
}

pub fn draw_name(sheet: &mut Sheet, area: Rect, name: Name, tone: Tone) {
    let colours = palette(tone);
    let size = (area.height() * 0.54).min(sheet.pick(28.0, 18.0, 18.0));
    let style = bold(size, colours.on_solid);
    sheet.rect(area, size * 0.55, fill(colours.solid));

    let width = sheet.text_width(name.text(), style);
    if area.width() < width + size + 14.0 {
        return sheet.text_in(
            area,
            if area.width() < 44.0 { &name.text()[..1] } else { name.text() },
            style,
        );
    }

    sheet.person(area.centre().moved(-width / 2.0 - 2.0, 0.0), size, colours.on_solid, None);
    sheet.text_in(Rect { left: area.left + size, ..area }, name.text(), style);
}

/// Draws at most two items. Further messages appear once those in front of them are gone.
pub fn draw(
    sheet: &mut Sheet,
    sale: &Sale,
    (round, (id, acceptor)): (&Round, &(NodeId, Acceptor)),
    area: Rect,
) {
    let vote = round.vote_of(*id);
    let own = sale.letters.iter().filter(|it| it.acceptor == *id && it.msg.round() == round.number);
    let mut letters: Vec<_> =
        own.map(|letter| (is_needed(sale, letter.msg, acceptor), letter)).collect();
    letters.sort_by_key(|(is_needed, letter)| Reverse((*is_needed, letter.id)));
    letters.truncate(if vote.is_some() { 1 } else { 2 });

    let places = if letters.len() + usize::from(vote.is_some()) > 1 {
        split(sheet, area)
    } else {
        [area; 2]
    };

    match vote {
        Some(name)
            if round.erased.contains(*id)
                && acceptor.accepted.is_none_or(|it| it.round != round.number) =>
        {
            sheet.rect(places[1], 10.0, fill(Paint::PaleBad).edge(Paint::Bad, 1.4).dashed());
            if places[1].width() > 90.0 {
                sheet.text_in(places[1], &tr!("Forgot {name}"), sheet.title_style(Tone::Bad));
            }
        }
        Some(name) => {
            let tone = if round.chosen == Some(name) {
                name_tone(sheet, sale, name)
            } else {
                Tone::Special
            };
            draw_name(sheet, places[1], name, tone);
        }
        None if letters.is_empty()
            && (round.rejected.contains(*id) || round.promised.contains(*id)) =>
        {
            let text = if round.rejected.contains(*id) { tr!("Rejected") } else { tr!("Promised") };
            let backing =
                Rect::from_centre_size(area.centre(), sheet.pick(110.0, 80.0, 80.0), 24.0);
            if round.rejected.count() > 0 || round.accepted.iter().any(|it| it.count() > 0) {
                sheet.rect(backing, 12.0, fill(Paint::Sunken));
            }
            sheet.text_in(backing, text, sheet.note_style(Tone::Quiet));
        }
        None => {}
    }

    for ((is_needed, letter), place) in letters.into_iter().zip(places) {
        sheet.keyed(Key("letter", letter.id.0), |sheet| {
            draw_letter(sheet, letter, is_needed, place)
        });
    }
}

/// Divides a cell between its most important message and one other item.
fn split(sheet: &Sheet, area: Rect) -> [Rect; 2] {
    if area.height() >= 76.0 {
        let border = area.top + sheet.pick(0.5, 0.5, 0.42) * area.height();
        return [Rect { top: border + 0.5, ..area }, Rect { bottom: border - 0.5, ..area }];
    }
    let border = area.left
        + (area.width() - sheet.pick(170.0, 130.0, 130.0)).max(sheet.pick(38.0, 28.0, 28.0));
    [Rect { left: border + 2.0, ..area }, Rect { right: border, ..area }]
}

/// Returns whether delivering a message would still advance its round.
fn is_needed(sale: &Sale, msg: Msg, acceptor: &Acceptor) -> bool {
    let agent = sale.agent_in(msg.round());
    let is_open = msg.round() >= acceptor.promised;
    let is_preparing = agent.is_some_and(|it| matches!(it.phase, Phase::Preparing { .. }));
    match msg {
        Msg::Prepare { .. } => is_open && is_preparing,
        Msg::Promise { .. } => is_preparing,
        Msg::Accept { .. } => is_open,
        Msg::Accepted { .. } | Msg::Reject { .. } => agent.is_some_and(|it| it.is_in_round()),
    }
}

fn draw_letter(sheet: &mut Sheet, letter: &Letter, is_needed: bool, place: Rect) {
    let Letter { id, acceptor, msg, is_lost } = *letter;
    let (brush, ink) = match (is_lost, is_needed, msg.is_reply()) {
        (true, ..) => (fill(Paint::Surface).edge(Paint::Bad, 1.4).dashed(), Paint::BadInk),
        (_, false, _) => (fill(Paint::Surface).edge(Paint::Line, 1.2), Paint::Soft),
        (_, _, false) => (fill(Paint::Doubt), Paint::OnBright),
        (_, _, true) => (fill(Paint::Lit).edge(Paint::DoubtLine, 2.0), Paint::Ink),
    };

    let text = msg.caption();
    let style = bold(sheet.pick(17.0, 13.0, 13.0), ink);
    let icon = sheet.pick(30.0, 22.0, 22.0);
    let pill = Rect::from_centre_size(
        place.centre(),
        place.width().min(sheet.pick(200.0, 150.0, 150.0)),
        (place.height() - 2.0).min(44.0),
    );

    sheet.rect(pill, pill.height().min(pill.width()) / 2.0, brush);
    if pill.width() < (sheet.text_width(&text, style) + 10.0).min(96.0) {
        sheet.icon(ENVELOPE, pill.centre(), icon / 72.0, stroke(ink, 1.5));
    } else if sheet.text_width(&text, style) + icon + 12.0 <= pill.width() {
        sheet.icon(
            ENVELOPE,
            pill.at(0.0, 0.5).moved(icon * 0.72, 0.0),
            icon / 72.0,
            stroke(ink, 1.5),
        );
        sheet.text_in(Rect { left: pill.left + icon, ..pill }, &text, style);
    } else {
        sheet.text_in(pill.inset(2.0), &text, style);
    }

    let round = msg.round();
    let agent = LAB.node_name(Name::of_round(msg.round()).agent());
    let label = if msg.is_reply() {
        tr!("“{text}” from {acceptor} to {agent}, round {round}")
    } else {
        tr!("“{text}” from {agent} to {acceptor}, round {round}")
    };
    sheet.control(Key("message", id.0), place, ClickAction::Message(id), &label);
}
