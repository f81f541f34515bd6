//! Placement by remainder: the customers in the order of their hashes, and the way of one of them to its server.

use faultline_picture::{Paint, Point, Rect, Sheet, Tone, stroke};
use faultline_sim::tr;

use super::Cluster;
use crate::protocol::customers::CUSTOMERS;
use crate::protocol::placement::{SERVERS, members};

/// The hash of the customer whose way is drawn.
const EXAMPLE: usize = 123;
/// The columns and the rows of customers.
const GRID: (usize, usize) = (56, CUSTOMERS / 56);

impl Cluster {
    pub(super) fn draw_remainders(&self, sheet: &mut Sheet, area: Rect) {
        let band =
            |top, bottom| Rect { top: area.at(0.0, top).y, bottom: area.at(0.0, bottom).y, ..area };
        self.draw_count(sheet, area.at(0.3, 0.11));
        self.draw_moved_count(sheet, area.at(0.75, 0.12));

        let crowd = band(0.35, 0.7).inset(6.0);
        let places: Vec<Point> =
            (0..CUSTOMERS).map(|it| crowd.cell(it, GRID, 0.0).centre()).collect();
        self.draw_customers(sheet, &places, sheet.pick(2.4, 1.2, 1.2));

        let cell = |server| band(0.76, 0.92).cell(server, (SERVERS, 1), 0.0);
        let below = |server| cell(server).at(0.5, 1.0).moved(0.0, 0.025 * area.height());
        for server in 0..SERVERS {
            self.draw_server(sheet, server, cell(server).centre(), below(server));
        }

        let live: Vec<usize> = members(self.routes.live).collect();
        let Some(owner) = members(self.routes.current[EXAMPLE]).next() else { return };
        for (remainder, server) in live.iter().enumerate() {
            let tone = if *server == owner { Tone::Special } else { Tone::Quiet };
            let style = sheet.title_style(tone).centred();
            sheet.text_if_free(below(*server).moved(0.0, 5.0), &remainder.to_string(), style);
        }

        sheet.part(&["example"], band(0.24, 0.33).inset(4.0), |sheet| {
            let count = live.len();
            let text = tr!(
                "Hash {hash} modulo {count} is {remainder}",
                hash = EXAMPLE,
                remainder = EXAMPLE % count.max(1)
            );
            sheet.text_in(band(0.24, 0.33), &text, sheet.title_style(Tone::Special));

            let brush = stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0));
            sheet.circle(places[EXAMPLE], sheet.pick(7.0, 4.0, 4.0), brush);
            sheet.arrow(&[places[EXAMPLE], cell(owner).at(0.5, 0.08)], brush);
        });
    }
}
