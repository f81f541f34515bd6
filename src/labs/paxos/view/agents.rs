//! An agent, with the name that it wants and the name that it proposes.

use faultline_picture::{Brush, Paint, Rect, Sheet, Tone, regular, stroke, xywh};
use faultline_sim::{Condition, tr};

use super::{Sale, cell};
use crate::LAB;
use crate::protocol::message::Name;
use crate::protocol::proposer::Phase;

pub fn status(sale: &Sale, client: Name) -> String {
    let Some(agent) = sale.agents[client as usize] else {
        return if sale.told[client as usize].is_none() {
            tr!("Crashed, no result")
        } else {
            tr!("Crashed")
        }
        .into();
    };

    match agent.phase {
        Phase::Idle => tr!("No round yet").into(),
        Phase::Preparing { promises, .. } => {
            // Translators: the number of promises that have reached the agent, and the number that it needs.
            tr!(
                "Received {count} of {quorum}",
                count = promises.count(),
                quorum = sale.promise_quorum
            )
        }
        Phase::Prepared { name, .. } | Phase::Proposing { name, .. } => {
            if name == client { tr!("Proposes:") } else { tr!("Must propose:") }.into()
        }
        Phase::BackingOff { .. } => tr!("Will try again").into(),
        Phase::Answered { .. } if agent.proposal() != Some(client) => tr!("Had to use:").into(),
        Phase::Answered { .. } => tr!("Told {client}:"),
    }
}

/// Returns the place of an agent's proposal. A rival's name stands to the right of the name that the agent wanted.
pub fn proposal_area(sheet: &Sheet, agent: Rect, is_rival: bool) -> Rect {
    let own = sheet.pick(
        xywh(102.0, 54.0, 120.0, 38.0),
        xywh(168.0, 4.0, 70.0, 30.0),
        xywh(42.0, 39.0, 70.0, 25.0),
    );
    own.moved(agent.left + if is_rival { sheet.pick(124.0, 58.0, 56.0) } else { 0.0 }, agent.top)
}

pub fn draw(sheet: &mut Sheet, sale: &Sale, client: Name, area: Rect) {
    let id = client.agent();
    let agent = sale.agents[client as usize];
    let (radius, indent) = sheet.pick((42.0, 102.0), (19.0, 46.0), (18.0, 42.0));

    sheet.node(id, area, |sheet| {
        let tone = if agent.is_some_and(|it| it.is_in_round()) { Tone::Doubt } else { Tone::Plain };
        sheet.process(area.offset(radius, radius + 2.0), radius, tone, &id.to_string());
        let condition = sheet.condition(id);
        let title =
            sheet.title_style(if condition == Condition::Up { Tone::Plain } else { Tone::Bad });

        let status = if condition == Condition::Paused {
            tr!("Paused").into()
        } else {
            status(sale, client)
        };

        sheet.caption(
            area.offset(indent, sheet.pick(20.0, 14.0, 13.0)),
            &LAB.node_name(id),
            title,
            (&status, Tone::Quiet),
        );

        let Some(name) = agent.and_then(|it| it.proposal()) else { return };
        if name != client {
            let own = proposal_area(sheet, area, false);
            let wish = Rect { right: own.left + sheet.pick(84.0, 50.0, 50.0), ..own };
            sheet.rect(wish, 8.0, Brush::RESERVED);
            sheet.text_in(wish, client.text(), regular(sheet.pick(20.0, 14.0, 14.0), Paint::Soft));
            sheet.path(&[wish.at(0.12, 0.82), wish.at(0.88, 0.18)], stroke(Paint::Soft, 1.5));
            if sheet.is_wide() {
                sheet.arrow(&[wish.at(1.12, 0.5), wish.at(1.36, 0.5)], stroke(Paint::Soft, 2.0));
            }
        }

        let place = proposal_area(sheet, area, name != client);
        let tone = cell::name_tone(sheet, sale, name);
        cell::draw_name(sheet, place, name, tone);
    });
}
