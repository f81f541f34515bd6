//! Draws a customer, and the reads that wait in front of the bank.

use faultline_picture::{Anchor, Brush, Paint, Sheet, Sign, Tone, fill};
use faultline_sim::tr;

use super::{Areas, Branch, Experience, on_side};
use crate::spec::customers::WAITING_MAX;

pub const NAMES: [&str; 2] = ["Anna", "Ben"];

pub fn status(branch: &Branch) -> &'static str {
    match branch.experience {
        Experience::New => tr!("Customer"),
        Experience::Served => tr!("Sees the balance"),
        Experience::Waiting => tr!("Is waiting"),
        Experience::LockedOut => tr!("Is locked out"),
        Experience::Refused => tr!("Could not pay"),
        Experience::Unanswered => tr!("Got no answer"),
        Experience::Unpaid => tr!("Was not paid"),
        Experience::Wronged => tr!("Wrong result"),
    }
}

pub fn draw(sheet: &mut Sheet, branch: &Branch, areas: &Areas) {
    let index = branch.index;
    let side = branch.index as f64;
    let [card, queue, barrier] =
        [areas.customer, areas.queue, areas.barrier].map(|it| on_side(sheet, it, index));

    sheet.part(&["customers"], card.union(&barrier), |sheet| {
        sheet.rect(queue, 4.0, fill(Paint::Sunken));
        sheet.rect(barrier, 6.0, if branch.is_closed { fill(Paint::Ink) } else { Brush::RESERVED });
        for place in 0..branch.waiting_reads {
            let share = (place as f64 + 0.5) / WAITING_MAX as f64;
            let at = if sheet.is_upright() {
                queue.at(0.5, share)
            } else {
                queue.at([1.0 - share, share][index], 0.5)
            };
            sheet.clock(at, sheet.pick(12.0, 6.5, 6.5), Paint::DoubtLine);
        }

        sheet.card(card, Tone::Plain);
        sheet.person(card.centre(), card.width() * 0.62, Paint::Ink, None);
        let corner = card.at(0.94 - 0.88 * side, 0.02);
        let size = sheet.pick(26.0, 17.0, 18.0);
        match (branch.tone(), branch.experience) {
            (Tone::Bad, _) => sheet.sign(corner, size, Sign::Wrong),
            (_, Experience::Served) => sheet.sign(corner, size, Sign::Right),
            _ => {}
        }

        let at = if sheet.is_upright() {
            card.at(1.2 - 1.4 * side, 0.55)
        } else {
            card.at(side, 1.0).moved(0.0, sheet.pick(34.0, 22.0, 0.0))
        };

        let style = sheet.title_style(branch.tone()).anchor([Anchor::Start, Anchor::End][index]);
        sheet.caption(
            at,
            NAMES[index],
            style.wrap(sheet.pick(190.0, 76.0, 117.0)),
            (status(branch), Tone::Quiet),
        );
    });
}
