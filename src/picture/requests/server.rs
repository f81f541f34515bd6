//! A server's card, name and fault.

use faultline_kit::Lab;
use faultline_kit::detection::stage::brief;
use faultline_kit::path::stage::HANGS;
use faultline_kit::path::{Mechanism, PathNode};
use faultline_sim::{Condition, NodeId, Span, World, tr};

use crate::boxes::{self, Place};
use crate::{Rect, Sheet, Sign, Tone};

/// The most serious fault of a server.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Trouble {
    /// It is down.
    Crashed,
    /// It is paused.
    Paused,
    /// Its calls take many seconds.
    Hangs,
    /// Some or all of its calls fail.
    Fails,
    /// Each call takes this much longer.
    Slower(Span),
    /// It handles every event late.
    Sluggish,
    /// It has lost threads.
    Shrunk,
}

impl Trouble {
    /// Describes the fault in a few words.
    pub fn label(self) -> String {
        match self {
            Trouble::Crashed => tr!("Crashed").into(),
            Trouble::Paused => tr!("Paused").into(),
            Trouble::Hangs => tr!("Hangs").into(),
            Trouble::Fails => tr!("Fails calls").into(),
            Trouble::Slower(delay) => tr!("{delay} slower", delay = brief(delay)),
            Trouble::Sluggish => tr!("Slow").into(),
            Trouble::Shrunk => tr!("Lost threads").into(),
        }
    }
}

/// A node that answers calls.
#[derive(Clone, Debug, PartialEq)]
pub struct Server {
    /// The node.
    pub id: NodeId,
    /// Its name in the picture.
    pub name: String,
    /// Its fault, if it has one.
    pub trouble: Option<Trouble>,
}

impl Server {
    /// Collects the facts of a server.
    pub fn of<M: Mechanism>(world: &World<PathNode<M>>, lab: &Lab, id: NodeId) -> Server {
        let trouble = match (world.condition(id), world.node(id).map(|node| &node.health)) {
            (Some(Condition::Down), _) => Some(Trouble::Crashed),
            (Some(Condition::Paused), _) => Some(Trouble::Paused),
            (_, Some(health)) if health.slow >= HANGS => Some(Trouble::Hangs),
            // Calls time out before their errors can return.
            (_, Some(it)) if it.is_failing() && !world.is_prompt(id) => Some(Trouble::Sluggish),
            (_, Some(health)) if health.is_failing() => Some(Trouble::Fails),
            (_, Some(health)) if health.slow > Span::ZERO => Some(Trouble::Slower(health.slow)),
            (_, Some(health)) if !health.is_healthy() => Some(Trouble::Shrunk),
            (_, health) => (health.is_some() && !world.is_prompt(id)).then_some(Trouble::Sluggish),
        };

        Server { id, name: lab.node_name(id), trouble }
    }

    /// Returns whether the server is neither down nor paused.
    pub fn is_running(&self) -> bool {
        !matches!(self.trouble, Some(Trouble::Crashed | Trouble::Paused))
    }

    /// Returns the server's fault as a note, or else the given note.
    pub fn note_or(&self, note: &str, tone: Tone) -> (String, Tone) {
        self.trouble.map_or((note.into(), tone), |trouble| (trouble.label(), Tone::Bad))
    }

    /// Returns the server's row of a [table](crate::Subject::table).
    pub fn row(&self) -> (String, String) {
        (self.name.clone(), self.note_or(tr!("Healthy"), Tone::Good).0)
    }

    /// Draws the node as a card with these contents.
    pub fn draw_card(&self, sheet: &mut Sheet, area: Rect, contents: &dyn Fn(&mut Sheet)) {
        sheet.node(self.id, area, |sheet| {
            sheet.card(area, if self.trouble.is_some() { Tone::Bad } else { Tone::Plain });
            contents(sheet);
            if self.trouble.is_some_and(|trouble| trouble != Trouble::Paused) {
                let size = sheet.pick(28.0, 18.0, 18.0);
                let inset = size / 2.0 - 4.0;
                sheet.sign(area.at(1.0, 0.0).moved(-inset, inset), size, Sign::Fault);
            }
        });
    }

    /// Writes the name in the top left corner of an area, and below it the fault, or else a note.
    pub fn draw_heading(&self, sheet: &mut Sheet, area: Rect, (note, tone): (&str, Tone)) {
        self.heading(sheet, area, (note, tone));
    }

    /// Like [`draw_heading`](Server::draw_heading), but returns the body of the card.
    pub fn heading(&self, sheet: &mut Sheet, card: Rect, (note, tone): (&str, Tone)) -> Rect {
        let (note, tone) = self.note_or(note, tone);
        sheet.card_heading(card, &[boxes::title(&self.name, Tone::Plain), boxes::note(note, tone)])
    }

    /// Draws the node as a small card with its name, and with its fault if there is room.
    pub fn draw_chip(&self, sheet: &mut Sheet, area: Rect) {
        self.draw_card(sheet, area, &|sheet| {
            let (note, tone) = self.note_or("", Tone::Quiet);
            let texts = [boxes::label(&self.name, Tone::Plain), boxes::note(note, tone)];
            let has_room = area.height() > sheet.pick(54.0, 42.0, 42.0)
                && sheet.width_of(&texts[1]) + 2.0 * sheet.gap() < area.width();
            sheet.write(
                area.column_at(area.centre().x, area.width() - sheet.pick(32.0, 6.0, 6.0)),
                Place::Centre,
                &texts[..=usize::from(has_room)],
            );
        });
    }
}
