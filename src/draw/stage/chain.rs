//! Steps that follow from each other, in boxes of one size.

use faultline_sim::stage::{Chain, Key, Size, Step, Tone, Touch, Way};

use super::layout::{BELOW, Sheet, beside, stack};
use super::mark::{Block, Box, Ink, Paint, Target};
use super::parts::boxed;

/// The room for an arrow, and the length of its point.
const ARROW: f64 = 34.0;

/// A box is at least so wide, or there are fewer on a line; and at most so wide.
const NARROWEST: f64 = 152.0;
const WIDEST: f64 = 240.0;

const PAD: f64 = 10.0;

impl Sheet<'_> {
    pub fn chain(&self, key: Key, chain: &Chain, room: f64) -> Block {
        let count = chain.steps.len().max(1);
        let fit = (((room + ARROW) / (NARROWEST + ARROW)) as usize).clamp(1, count);
        let across = count.div_ceil(count.div_ceil(fit));
        let wide = ((room - ARROW * (across - 1) as f64) / across as f64).min(WIDEST);
        let lines = chain.steps.chunks(across).map(|steps| {
            let insides: Vec<Block> = steps.iter().map(|step| self.inside(step, wide)).collect();
            let high = insides.iter().map(|block| block.height).fold(0.0, f64::max) + 2.0 * PAD;
            let mut line = Block::sized(0.0, high + 3.0);
            for (place, (step, inside)) in steps.iter().zip(insides).enumerate() {
                if place > 0 {
                    arrow(&mut line, key, step.way, high / 2.0, chain.back);
                }
                let x = line.width;
                line.put(framed(step, inside, wide, high), x, 0.0);
                line.width = x + wide;
            }
            line
        });
        stack(lines.collect(), BELOW)
    }

    /// What stands in a box that is so wide.
    fn inside(&self, step: &Step, wide: f64) -> Block {
        let sign = step.sign.map(|sign| {
            let mut disc = Block::sized(20.0, 20.0);
            disc.mark(step.key, 0.0, 0.0, Ink::Sign { size: 20.0, sign });
            disc
        });
        let inner = wide - 2.0 * PAD;
        let room = inner - if sign.is_some() { 28.0 } else { 0.0 };
        let tone = if step.tone == Tone::Pending { Tone::Quiet } else { Tone::Plain };
        let head = self.words(step.key, &step.head, Size::Normal, tone, true, room);
        let head = beside(sign.into_iter().chain([head]).collect(), 8.0);
        stack(vec![head, self.column(&step.inside, inner, true)], 8.0)
    }
}

fn framed(step: &Step, inside: Block, wide: f64, high: f64) -> Block {
    let mut whole = Block::sized(wide, high);
    if matches!(step.touch, Some(Touch::Do(_))) {
        // What can be pressed has a thick lower edge.
        let edge = Box { round: 8.0, ..Box::new(wide, high, Paint::Line, Paint::Line) };
        whole.mark(step.key, 0.0, 3.0, Ink::Box(edge));
    }
    whole.mark(step.key, 0.0, 0.0, Ink::Box(boxed(wide, high, 8.0, step.tone)));
    if let Some(touch) = &step.touch {
        let target = Target::new(step.key, whole.area(), touch, step.head.clone());
        whole.touches.push(target);
    }
    whole.put(inside, PAD, PAD);
    whole
}

/// Draws the arrow to the next box, and makes room for it.
fn arrow(line: &mut Block, key: Key, way: Way, y: f64, back: bool) {
    let (near, far) = (line.width + 4.0, line.width + ARROW - 4.0);
    let (from, to) = if back { (far, near) } else { (near, far) };
    let (paint, dashed) = match way {
        Way::Taken => (Paint::Ink, false),
        Way::Open => (Paint::Line, true),
        Way::None => (Paint::None, false),
    };
    if way != Way::None {
        let through = vec![crate::Point { x: from, y }, crate::Point { x: to, y }];
        line.mark(key, from, y, Ink::Line { through, paint, thick: 2.5, dashed, arrow: true });
    }
    line.width += ARROW;
}
