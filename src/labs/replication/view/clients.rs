//! Draws a client, and what it has got.

use faultline_picture::{Paint, Rect, Sheet, Sign, Tone};
use faultline_sim::{NodeId, tr};

use super::ClientState;
use crate::LAB;

impl ClientState {
    pub(crate) fn note(self) -> (String, Tone, Option<Sign>) {
        let wrong = Some(Sign::Wrong);
        let right = Some(Sign::Right);

        match self {
            ClientState::Down => (tr!("is down").into(), Tone::Bad, None),
            ClientState::Paused => (tr!("is paused").into(), Tone::Bad, None),
            ClientState::Unanswered => (tr!("is not served").into(), Tone::Bad, wrong),
            ClientState::LostWrite { is_served: true } => {
                (tr!("lost a write").into(), Tone::Doubt, None)
            }
            ClientState::LostWrite { .. } => (tr!("lost a write").into(), Tone::Bad, wrong),
            ClientState::Stale { read, newest, is_served } => {
                // A failover can reuse the numbers of lost writes.
                let note = if read < newest {
                    tr!("read #{read}, not #{newest}")
                } else {
                    tr!("read stale data").into()
                };
                if is_served { (note, Tone::Doubt, None) } else { (note, Tone::Bad, wrong) }
            }
            // With a primary, a write has no number until the primary has given it one.
            ClientState::Writing(0) => (tr!("is writing").into(), Tone::Quiet, None),
            ClientState::Writing(number) => (tr!("is writing #{number}"), Tone::Quiet, None),
            ClientState::Reading => (tr!("is reading").into(), Tone::Quiet, None),
            ClientState::CutOff => (tr!("is cut off").into(), Tone::Doubt, None),
            ClientState::Idle => (tr!("is idle").into(), Tone::Quiet, None),
            // Translators: past tense: the client has read the write with this number.
            ClientState::Read(number) => (tr!("read #{number}"), Tone::Quiet, right),
            ClientState::ReadEarlier(number) => (tr!("read #{number} earlier"), Tone::Quiet, right),
            ClientState::Wrote(number) => (tr!("wrote #{number}"), Tone::Quiet, right),
        }
    }
}

pub fn draw(sheet: &mut Sheet, area: Rect, (id, state): (NodeId, ClientState)) {
    let (note, tone, sign) = state.note();
    let title = sheet.title_style(Tone::Plain);
    let (person, side, at, title) = if area.height() < 60.0 {
        (area.offset(40.0, 25.0), 36.0, area.offset(72.0, 23.0), title)
    } else {
        let side = (area.height() - sheet.pick(100.0, 68.0, 68.0)).min(area.width() * 0.45);
        let person = area.at(0.5, 0.07).moved(0.0, side / 2.0);
        let at = person.moved(0.0, side / 2.0 + sheet.pick(32.0, 20.0, 20.0));
        (person, side, at, title.centred().fit(area.width() - 8.0))
    };

    sheet.node(id, area, |sheet| {
        sheet.panel(area, tone);
        sheet.person(person, side, Paint::Ink, sign);
        sheet.caption(at, &LAB.node_name(id), title, (&note, tone));
    });
}
