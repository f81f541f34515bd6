//! Draws what the messages lead to: one general's tally, the armies at the city, and the search for lies.

use faultline_kit::words::format_list;
use faultline_picture::{
    Brush, Emblem, Glyph, Key, Paint, Rect, STANDING_PERSON, Sheet, Sign, Tone, bold, fill,
    palette, stroke, xywh,
};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use super::{Facts, Outcome, Premise, State, order_tone};
use crate::LAB;
use crate::protocol::battle::Order;
use crate::protocol::lies::LieSearchResult;

impl Outcome {
    pub(super) fn caption(self) -> (&'static str, &'static str, Tone) {
        match self {
            Outcome::Undecided => (tr!("The city"), tr!("No decision yet"), Tone::Plain),
            Outcome::Outdated => (tr!("Last battle"), tr!("Began before a fault"), Tone::Quiet),
            Outcome::Superseded => (tr!("Last battle"), tr!("A new order was sent"), Tone::Plain),
            Outcome::Unheard => (tr!("Last battle"), tr!("New order not heard"), Tone::Plain),
            Outcome::Incomplete => (tr!("The city"), tr!("Not all take part"), Tone::Plain),
            Outcome::Alone => (tr!("The city"), tr!("Only one is loyal"), Tone::Plain),
            Outcome::Together(Order::Attack) => {
                (tr!("They act together"), tr!("Loyal armies attack"), Tone::Good)
            }
            Outcome::Together(Order::Retreat) => {
                (tr!("They act together"), tr!("Loyal armies retreat"), Tone::Good)
            }
            Outcome::Lost => (tr!("Last battle lost"), tr!("The loyal armies split"), Tone::Bad),
        }
    }
}

/// Mentions the cut links, without offering them as the reason why a stopped general is silent.
fn cut_links_note(silent: usize) -> String {
    match silent {
        0 => tr!("At least one link is cut").into(),
        _ => tr!("Also, at least one link is cut").into(),
    }
}

pub fn draw_traitor_count(sheet: &mut Sheet, area: Rect, facts: &Facts) {
    let silent =
        facts.participants().filter(|(_, it)| matches!(it, State::Down | State::Paused)).count();
    let faulty = silent + facts.participants().filter(|(_, it)| *it == State::Traitor).count();
    let all = facts.participants().count();
    let tone = if faulty > 0 { Tone::Bad } else { Tone::Plain };
    sheet.text(area.offset(0.0, 52.0), &tr!("{faulty} of {all}"), bold(50.0, palette(tone).text));

    let needed = 3 * faulty + 1;
    let note = match faulty {
        _ if facts.premise == Premise::CutLinks => cut_links_note(silent),
        _ if facts.premise == Premise::Signed => tr!("Orders are signed").into(),
        _ if facts.premise == Premise::SignedLater => tr!("New orders will be signed").into(),
        // The bound is for liars, and a lying commander alone splits nobody.
        _ if faulty == 0 || silent > 0 || !sheet.is_revealed() => String::new(),
        _ if facts.outcome == Outcome::Lost && !facts.was_lie_heard => String::new(),
        1 if facts.generals[0].1 == State::Traitor => String::new(),
        1 => tr!("Without signatures, it takes {needed} generals to outvote one"),
        _ => tr!("Without signatures, it takes {needed} generals to outvote {faulty}"),
    };

    let title = match (faulty, silent) {
        // Translators: these five continue a large "1 of 3" on the line above.
        (1, 0) => tr!("generals is a traitor"),
        (_, 0) => tr!("generals are traitors"),
        (1, _) => tr!("generals is silent"),
        _ if faulty == silent => tr!("generals are silent"),
        _ => tr!("generals lie or are silent"),
    };

    sheet.caption(
        area.offset(0.0, 84.0),
        title,
        sheet.title_style(tone).wrap(area.width()),
        (&note, Tone::Quiet),
    );
}

pub fn draw_heard(sheet: &mut Sheet, area: Rect, facts: &Facts) {
    let heard = &facts.heard;
    let title = sheet.title_style(Tone::Plain);
    let (line, margin, footer) =
        sheet.pick((52.0, 20.0, 112.0), (25.0, 10.0, 23.0), (25.0, 10.0, 23.0));
    sheet.card(area, Tone::Plain);

    let name = LAB.node_in_sentence(heard.general);
    let heading =
        if heard.is_deciding { tr!("What {name} counts") } else { tr!("What {name} counted") };
    sheet.text_in(Rect { bottom: area.top + line + 2.0, ..area }, &heading, title);

    let list = Rect { top: area.top + line, bottom: area.bottom - footer, ..area.inset(margin) };
    for (index, (speaker, order)) in heard.orders.iter().enumerate() {
        let row = list.cell(index, (1, heard.orders.len()), 0.0);
        let share = if heard.corrected.is_empty() { 0.52 } else { 0.33 };
        let ballot = Rect::from_centre_size(
            row.at(1.0 - share / 2.0, 0.5),
            row.width() * share,
            (row.height() * 0.92).min(line * 1.2),
        );

        let colours = palette(order.map_or(Tone::Quiet, order_tone));
        let word = match order {
            Some(order) => translate(order.as_str()),
            None if heard.forger == Some(*speaker) => tr!("forged"),
            None if heard.is_deciding && (index > 0 || heard.tally.is_none()) => tr!("not yet"),
            None if heard.needs_signatures => tr!("none valid"),
            None => tr!("nothing"),
        };

        sheet.text(
            row.at(0.0, 0.5).moved(0.0, 5.0),
            &LAB.node_name(*speaker),
            sheet.note_style(Tone::Plain),
        );

        if row.height() > 56.0 && heard.earlier.contains(speaker) {
            let style = sheet.note_style(Tone::Quiet).fit(row.width() * 0.46);
            sheet.text(row.at(0.0, 0.5).moved(0.0, 25.0), tr!("arrived earlier"), style);
        }

        sheet.rect(
            ballot,
            ballot.height() * 0.25,
            if order.is_some() { fill(colours.solid) } else { Brush::RESERVED },
        );
        sheet.text_in(ballot, word, bold(sheet.pick(20.0, 13.0, 13.0), colours.on_solid));
        if heard.needs_signatures && order.is_some() {
            super::camp::draw_seal(sheet, ballot, true);
        }

        if let Some((_, said)) = heard.corrected.iter().find(|it| it.0 == *speaker) {
            let place = ballot.moved(-ballot.width(), 0.0);
            sheet.keyed(Key("corrected", speaker.number().into()), |sheet| {
                sheet.text_in(place, translate(said.as_str()), sheet.note_style(Tone::Bad));
                sheet.path(&[place.at(0.1, 0.54), place.at(0.9, 0.54)], stroke(Paint::Bad, 1.2));
            });
        }
    }

    let is_misled = facts.misled.contains(&heard.general) && !heard.is_deciding;
    let paint = if is_misled { Paint::BadInk } else { Paint::Ink };
    if let Some((attack, retreat)) = heard.tally
        && sheet.is_wide()
    {
        sheet.text(
            list.at(0.5, 1.0).moved(0.0, 54.0),
            &format!("{attack} : {retreat}"),
            bold(50.0, paint).centred(),
        );
    }

    sheet.text_in(
        Rect { top: area.bottom - line, ..area },
        heard.rule,
        bold(sheet.pick(20.0, 13.0, 13.0), paint),
    );
}

pub fn draw_city(sheet: &mut Sheet, area: Rect, facts: &Facts) {
    let (title, note, tone) = facts.outcome.caption();
    sheet.panel(area, tone);
    let style = sheet.title_style(tone).centred().fit(area.width() - 6.0);
    sheet.caption(
        area.at(0.5, 0.0).moved(0.0, sheet.pick(36.0, 19.0, 19.0)),
        title,
        style,
        (note, tone),
    );

    let city = area.at(0.5, sheet.pick(0.29, 0.41, 0.41));
    let side = sheet.pick(190.0, 50.0, 50.0);
    sheet.glyph(city, side, Glyph::Emblem(Emblem::City), Paint::Line);

    let field = Rect { top: city.y + side * 0.42, ..area.inset(sheet.pick(12.0, 5.0, 5.0)) };
    let count = facts.participants().count();
    for (index, (id, state)) in facts.participants().enumerate() {
        let mut lane = field.cell(index, (count, 1), 0.0);
        if sheet.is_wide() {
            let name = if count == 3 { LAB.node_name(*id) } else { id.number().to_string() };
            sheet.text(lane.at(0.5, 0.98), &name, sheet.note_style(Tone::Plain).centred());
            lane.bottom -= 34.0;
        }
        draw_army(sheet, lane, facts.army((*id, *state)));
    }
}

/// Draws an army that marches up to the city, marches away from it, or stands still.
fn draw_army(sheet: &mut Sheet, lane: Rect, state: State) {
    let scale = (lane.width() / 58.0).min(lane.height() / 100.0);
    let (place, paint) = match state {
        State::Traitor => return sheet.sign(lane.centre(), (scale * 32.0).max(16.0), Sign::Liar),
        State::Decided(order) => {
            let (place, tail, tip) =
                if order == Order::Attack { (0.46, 0.28, 0.02) } else { (0.54, 0.72, 0.98) };
            let paint = palette(order_tone(order)).line;
            sheet.arrow(&[lane.at(0.5, tail), lane.at(0.5, tip)], stroke(paint, scale * 5.0));
            (place, paint)
        }
        _ => (0.5, Paint::Line),
    };

    let soldiers = [-17.0, 0.0, 17.0].map(|x| lane.at(0.5, place).moved(x * scale, 0.0));
    sheet.icons(STANDING_PERSON, &soldiers, scale, fill(paint));
}

pub fn describe_search(search: &LieSearchResult) -> String {
    let lost = search.battles_lost.iter().filter(|lost| **lost).count();
    let liars = format_list(&search.liars);

    if search.liars.is_empty() {
        trn!(
            search.battle_count,
            "Nobody lies: {count} battles, {lost} lost",
            "Nobody lies: {count} battles, {lost} lost",
            count = search.battle_count
        )
    } else if search.battles_lost.is_empty() {
        trn!(
            search.liars.len(),
            "{liars} could lie in {count} ways: too many to try",
            "{liars} could lie in {count} ways: too many to try",
            count = search.battle_count
        )
    } else {
        trn!(
            search.battle_count,
            "Every lie of {liars}: {count} battles, {lost} lost",
            "Every lie of {liars}: {count} battles, {lost} lost",
            count = search.battle_count
        )
    }
}

/// Draws a sign for each battle of the latest search for lies.
pub fn draw_search(sheet: &mut Sheet, area: Rect, (summary, battles): &(String, Vec<bool>)) {
    let style = bold(sheet.pick(18.0, 13.0, 13.0), Paint::Ink).wrap(area.width());
    let top = sheet.text(area.offset(0.0, 18.0), summary, style).bottom + 8.0;
    let grid = xywh(area.left, top, area.width(), area.bottom - top);
    let shape = grid.grid_for(battles.len());
    for (index, is_lost) in battles.iter().enumerate() {
        let cell = grid.cell(index, shape, 2.0);
        sheet.sign(
            cell.centre(),
            cell.width().min(cell.height()).min(40.0),
            if *is_lost { Sign::Wrong } else { Sign::Right },
        );
    }
}

#[cfg(test)]
mod tests {
    use super::cut_links_note;

    #[test]
    fn cut_links_do_not_explain_the_silence_of_a_stopped_general() {
        assert_ne!(cut_links_note(1), cut_links_note(0));
        assert_eq!(cut_links_note(1), cut_links_note(2));
    }
}
