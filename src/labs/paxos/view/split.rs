//! A partition into two sides: a jagged line between neighbours that it separates, and the name of each side.

use faultline_kit::scene::{SceneExt, partition_groups};
use faultline_picture::{Key, Paint, Point, Rect, Sheet, bold, fill, stroke, xy, zigzag};
use faultline_sim::{NodeId, tr};

use super::Areas;
use super::board::Board;
use crate::protocol::message::Name;

pub fn draw(sheet: &mut Sheet, board: &Board, areas: &Areas) {
    let mut groups = partition_groups(sheet.scene());
    groups.sort();
    let side_of = |node: NodeId| groups.iter().find(|it| it.0 == node).map(|it| it.1);
    let members = |side| groups.iter().filter(|it| it.1 == side).map(|it| it.0).collect::<Vec<_>>();
    let sides = ['A', 'B'].map(members);

    // Any other partition gets the usual badges.
    let agents = Name::BOTH.map(Name::agent);
    let acceptors: Vec<_> = groups.iter().filter(|it| !agents.contains(&it.0)).copied().collect();
    let changes: Vec<_> = acceptors.windows(2).filter(|it| it[0].1 != it[1].1).collect();
    let [[(above, _), (below, _)]] = changes[..] else { return };
    let is_whole = sides.concat().len() == sheet.scene().nodes.len();
    if !is_whole || !sheet.scene().is_severed(agents[0], agents[1]) {
        return;
    }

    sheet.record_rift(&sides[0], &sides[1]);
    sheet.keyed(Key("split", 0), |sheet| {
        let x = areas.agents[0].right.midpoint(areas.agents[1].left);
        draw_rift(sheet, xy(x, areas.agents[0].top), xy(x, areas.agents[0].bottom));
        let y = board.row(*above).bottom.midpoint(board.row(*below).top);
        draw_rift(sheet, xy(4.0, y), xy(areas.board.right, y));

        let mut name = |node, at: Point, is_short: bool| {
            let side = side_of(node).unwrap_or_default();
            let text = if is_short { side.to_string() } else { tr!("Side {side}") };
            let size = if is_short { 13.0 } else { 18.0 };
            let style = bold(size, Paint::BadInk).right();

            // On the board, a name may lie across the edge of a round.
            let left = at.x - sheet.text_width(&text, style) - 3.0;
            let plate =
                Rect { left, top: at.y - size, right: at.x + 3.0, bottom: at.y + 0.3 * size };
            sheet.rect(plate, 4.0, fill(Paint::Ground));
            sheet.text(at, &text, style);
        };

        let is_small = areas.columns < super::COLUMNS_MAX;
        for (agent, area) in agents.into_iter().zip(areas.agents) {
            name(
                agent,
                area.at(1.0, 0.0).moved(-6.0, if is_small { 13.0 } else { 20.0 }),
                is_small,
            );
        }
        let x = areas.board.right - 6.0;
        name(*above, xy(x, y - 10.0), is_small);
        name(*below, xy(x, y + if is_small { 19.0 } else { 24.0 }), is_small);
    });
}

fn draw_rift(sheet: &mut Sheet, from: Point, to: Point) {
    let line = zigzag(from, to, sheet.pick(4.0, 2.5, 2.5));
    sheet.path(&line, stroke(Paint::Bad, sheet.pick(3.0, 2.0, 2.0)));
}
