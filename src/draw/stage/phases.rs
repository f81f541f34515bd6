//! The states of a mechanism as a row of pills, with the present one marked.

use faultline_sim::stage::{Key, Phases};

use super::layout::{beside, stack};
use super::letters;
use super::mark::{Anchor, Block, Box, Ink, Paint};
use crate::Point;

const HEIGHT: f64 = 26.0;
const ARROW: f64 = 16.0;
const GAP: f64 = 5.0;

pub(super) fn phases(key: Key, phases: &Phases, room: f64) -> Block {
    let pills: Vec<Block> = phases
        .names
        .iter()
        .enumerate()
        .map(|(index, name)| {
            let colours = match (index == phases.current, phases.is_normal) {
                (false, _) => (Paint::Sunken, Paint::None, Paint::Soft),
                (true, true) => (Paint::PaleBlue, Paint::Blue, Paint::Ink),
                (true, false) => (Paint::Lit, Paint::DoubtInk, Paint::Ink),
            };
            pill(key, name, colours)
        })
        .collect();
    let with_arrows = pills.iter().flat_map(|pill| [arrow(key), pill.clone()]).skip(1);
    let row = beside(with_arrows.collect(), GAP);
    if row.width <= room { row } else { stack(pills, GAP) }
}

fn pill(key: Key, name: &str, (fill, edge, paint): (Paint, Paint, Paint)) -> Block {
    let wide = letters::width(name, 13.0, true) + 20.0;
    let mut block = Block::sized(wide, HEIGHT);
    block.mark(
        key,
        0.0,
        0.0,
        Ink::Box(Box { round: HEIGHT / 2.0, ..Box::new(wide, HEIGHT, fill, edge) }),
    );
    let text =
        Ink::Text { text: name.into(), size: 13.0, bold: true, paint, anchor: Anchor::Middle };
    block.mark(key, wide / 2.0, HEIGHT / 2.0 + 4.6, text);
    block
}

fn arrow(key: Key) -> Block {
    let mut block = Block::sized(ARROW, 8.0);
    let through = vec![Point { x: 0.0, y: 4.0 }, Point { x: ARROW, y: 4.0 }];
    block.mark(
        key,
        0.0,
        4.0,
        Ink::Line { through, paint: Paint::Line, thick: 1.3, dashed: false, arrow: true },
    );
    block
}
