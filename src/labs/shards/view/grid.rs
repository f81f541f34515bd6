//! The shards, as one cell each. Shuffled pairs form a triangle, with each cell in line with its two servers.

use faultline_picture::{Paint, Point, Rect, Sheet, Tone, fill, stroke};
use faultline_sim::{tr, trn};

use super::Cluster;
use crate::protocol::customers::Customers;
use crate::protocol::placement::{SERVERS, Scheme, Servers, includes, members};

impl Cluster {
    pub(super) fn draw_grid(&self, sheet: &mut Sheet, area: Rect) {
        let shards: Vec<&[Servers]> = self.routes.original.chunk_by(|a, b| a == b).collect();
        let is_triangle = self.routes.scheme == Scheme::Shuffle { size: 2 }
            && shards.iter().all(|it| it[0].count_ones() == 2);
        let cells = if is_triangle {
            self.draw_triangle_frame(sheet, area, &shards)
        } else {
            self.draw_row_frame(sheet, area, shards.len())
        };

        let mut places = Vec::new();
        let mut pips = [const { Vec::new() }; 3];
        for (shard, cell) in shards.iter().zip(cells) {
            let brush = match shard[0] & self.down {
                0 => fill(Paint::Surface).edge(Paint::Wire, 1.0),
                down if down == shard[0] => fill(Paint::PaleBad).edge(Paint::Bad, 2.0),
                _ => fill(Paint::Lit),
            };
            sheet.rect(cell, sheet.pick(10.0, 5.0, 5.0), brush);

            let mut inner = cell.inset(sheet.pick(6.0, 3.0, 2.0));
            // Where a cell's position does not name its servers, a row of eight pips does.
            if !is_triangle && shards.len() > SERVERS {
                let row = Rect { bottom: inner.top + sheet.pick(6.0, 3.0, 3.0), ..inner };
                inner.top = row.bottom + 2.0;
                for server in 0..SERVERS {
                    let kind = usize::from(includes(shard[0], server))
                        + usize::from(includes(shard[0] & self.down, server));
                    pips[kind].push(row.cell(server, (SERVERS, 1), 1.0));
                }
            }

            let grid = inner.grid_for(shard.len());
            places.extend((0..shard.len()).map(|index| inner.cell(index, grid, 0.0).centre()));
        }

        for (pips, paint) in pips.iter().zip([Paint::Sunken, Paint::Blue, Paint::Bad]) {
            sheet.rects(pips, 1.0, fill(paint));
        }
        self.draw_customers(sheet, &places, sheet.pick(2.4, 1.3, 1.3));
    }

    /// Draws the servers on the diagonal and the counts above it. Returns the cells.
    fn draw_triangle_frame(
        &self,
        sheet: &mut Sheet,
        area: Rect,
        shards: &[&[Servers]],
    ) -> Vec<Rect> {
        let gap = sheet.pick(8.0, 3.0, 3.0);
        let aside = sheet.pick(44.0, 28.0, 28.0);
        let cell =
            |column: usize, row: usize| area.cell(row * SERVERS + column, (SERVERS, SERVERS), gap);
        self.draw_count(sheet, area.at(0.76, 0.11));

        if sheet.is_wide() {
            self.draw_survivors(sheet, area.at(0.76, 0.25));
        }

        for server in 0..SERVERS {
            let centre = cell(server, server).centre();
            let paint = if includes(self.down, server) { Paint::Bad } else { Paint::Line };
            sheet.path(
                &[cell(0, server).centre(), centre, cell(server, SERVERS - 1).centre()],
                stroke(paint, 1.2),
            );

            let label = if server + 1 < SERVERS {
                centre.moved(aside, -8.0)
            } else {
                centre.moved(8.0, -0.85 * aside)
            };
            self.draw_server(sheet, server, centre, label);
        }

        let of_pair = |pair: Servers| {
            cell(members(pair).min().unwrap_or(0), members(pair).max().unwrap_or(0))
        };
        shards.iter().map(|shard| of_pair(shard[0])).collect()
    }

    fn draw_survivors(&self, sheet: &mut Sheet, at: Point) {
        if self.down == 0 {
            let style = sheet.note_style(Tone::Quiet).centred().wrap(250.0);
            sheet.text(at, tr!("Each cell is a shard: 30 customers on two servers"), style);
            return;
        }

        let unusable = self.down | self.suspected;
        let having_lost = |count| {
            Customers::matching(|it| (self.routes.original[it] & unusable).count_ones() == count)
                .len()
        };

        // Translators: This and the next message count customers.
        let one = trn!(
            having_lost(1),
            "{count} have one server left",
            "{count} have one server left",
            count = having_lost(1)
        );

        let both = trn!(
            having_lost(0),
            "{count} still have both",
            "{count} still have both",
            count = having_lost(0)
        );

        sheet.text(at, &one, sheet.title_style(Tone::Doubt).centred());
        sheet.text(at.moved(0.0, 30.0), &both, sheet.title_style(Tone::Good).centred());
    }

    /// Draws the count, and the servers in a row below it. Returns the cells.
    fn draw_row_frame(&self, sheet: &mut Sheet, area: Rect, count: usize) -> Vec<Rect> {
        let unit = sheet.pick(46.0, 26.0, 25.0);
        let gap = sheet.pick(8.0, 3.0, 3.0);
        self.draw_count(sheet, area.at(0.5, 0.0).moved(0.0, unit));

        let body = Rect { top: area.top + 4.1 * unit, ..area };
        for server in 0..SERVERS {
            let foot = body.cell(server, (SERVERS, 1), gap).at(0.5, 0.0);
            let centre = foot.moved(0.0, -0.8 * unit);
            if count <= SERVERS {
                sheet.path(&[centre, foot], stroke(Paint::Line, 1.2));
            }
            self.draw_server(sheet, server, centre, centre.moved(4.0, -unit));
        }

        let grid = if count <= SERVERS { (count, 1) } else { body.grid_for(count) };
        (0..count).map(|index| body.cell(index, grid, gap)).collect()
    }
}
