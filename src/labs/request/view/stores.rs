//! The service's memory and its disk, with the payment number that each holds.

use faultline_picture::boxes::{self, Place};
use faultline_picture::{Rect, Sheet, Tone, fill, palette, stroke};
use faultline_sim::{World, tr};

use crate::protocol::node::{Disk, Node, SERVER};
use crate::protocol::variants::Flaw;

/// The number of the last payment in each store. Zero means none.
#[derive(PartialEq)]
pub struct Stores {
    /// `None` while the service is down.
    memory: Option<u64>,
    disk: u64,
}

impl Stores {
    /// Returns `None` for a service that does not recognize numbers.
    pub fn of(world: &World<Node>) -> Option<Stores> {
        let memory = match world.node(SERVER) {
            Some(Node::Server(server)) => Some(server.last_request),
            _ => None,
        };
        let disk = match world.durable(SERVER) {
            Some(Disk::Server { last_request, .. }) => *last_request,
            _ => 0,
        };
        (!world.config().has(Flaw::ForgetsNumbers)).then_some(Stores { memory, disk })
    }

    /// Returns the name, the content and the tone of the memory, and then of the disk.
    pub fn contents(&self) -> [(&'static str, String, Tone); 2] {
        [(tr!("Memory"), self.memory), (tr!("Disk"), Some(self.disk))].map(|(name, it)| match it {
            None => (name, tr!("Erased").into(), Tone::Bad),
            Some(0) => (name, tr!("No number").into(), Tone::Quiet),
            Some(number) => (name, tr!("Payment {number}"), Tone::Seen),
        })
    }

    pub fn draw(&self, sheet: &mut Sheet, area: Rect) {
        let places = area.columns([1, 1], sheet.gap() / 2.0);

        for (index, (name, content, tone)) in self.contents().into_iter().enumerate() {
            let ([icon, words], place) = if sheet.is_upright() {
                (places[index].columns([1, 3], 6.0), Place::Left)
            } else {
                (places[index].rows([1, 1], 3.0), Place::Centre)
            };

            sheet.part(&[["memory", "disk"][index]], places[index], |sheet| {
                let icon = icon.column_at(icon.centre().x, icon.height() * 1.1);
                if index == 0 {
                    draw_chip(sheet, icon, tone)
                } else {
                    sheet.drum(icon, tone)
                }
                sheet.write(
                    words,
                    place,
                    &[boxes::note(name, Tone::Plain), boxes::label(content, tone)],
                );
            });
        }
    }
}

fn draw_chip(sheet: &mut Sheet, area: Rect, tone: Tone) {
    let colours = palette(tone);
    for share in [0.28, 0.5, 0.72] {
        sheet.path(&[area.at(share, 0.04), area.at(share, 0.96)], stroke(colours.line, 2.0));
    }

    let [_, body, _] = area.rows([1, 4, 1], 0.0);
    sheet.rect(body, 4.0, fill(colours.tint).edge(colours.line, 1.8));
}
