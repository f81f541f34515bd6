//! Where everything stands: parts beside each other, below each other, and in tables.

use std::collections::BTreeMap;

use faultline_sim::stage::{Key, Part, Size, Tone, What};
use faultline_sim::view::Flight;
use faultline_sim::{Scene, Time};

use super::mark::{Block, Ink, Paint, Picture, Target};
use super::parts::centred;

/// Between parts that stand beside each other, and between those below each other.
pub(super) const ASIDE: f64 = 16.0;
pub(super) const BELOW: f64 = 12.0;

/// From the edge of the stage.
const MARGIN: f64 = 12.0;

/// No part is made narrower than this to find room beside others.
pub(super) const NARROWEST: f64 = 110.0;

/// A part that takes the room that is left takes no more than this, or the eye loses the way.
const WIDEST: f64 = 760.0;

/// How things are drawn on a stage of some size.
pub(super) struct Sheet<'a> {
    pub now: Time,
    pub messages: &'a [Flight],
    /// The stage's outermost parts.
    pub top: &'a [Part],
    /// Whether time runs.
    pub runs: bool,
    pub grain: Grain,
    /// Whether the many small things are drawn, too, or only room is made for them: to find out what fits.
    pub draws: bool,
}

/// How fine the picture is. The words are always as large.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grain {
    /// The side of a place for one request.
    pub dot: f64,
    /// How many times as wide as high a group of places is, about.
    pub flat: f64,
    /// A table with many rows stands in so many pieces beside each other.
    pub folds: usize,
}

/// From coarse to fine: the first that fits is taken, or the lowest if none does.
const GRAINS: [Grain; 9] = [
    Grain { dot: 24.0, flat: 1.6, folds: 1 },
    Grain { dot: 20.0, flat: 2.0, folds: 1 },
    Grain { dot: 20.0, flat: 4.0, folds: 1 },
    Grain { dot: 17.0, flat: 3.0, folds: 1 },
    Grain { dot: 17.0, flat: 6.0, folds: 2 },
    Grain { dot: 14.0, flat: 4.0, folds: 2 },
    Grain { dot: 14.0, flat: 8.0, folds: 2 },
    Grain { dot: 12.0, flat: 5.0, folds: 3 },
    Grain { dot: 10.0, flat: 6.0, folds: 4 },
];

/// A stage that is narrower is on a phone. There the page scrolls, and dots are no smaller than this.
const PHONE: f64 = 480.0;
const SMALLEST: f64 = 17.0;

/// How far a picture may be enlarged to fill its room, the largest first.
const ZOOMS: [f64; 5] = [1.6, 1.45, 1.3, 1.2, 1.1];

/// How far it is reduced, and laid out wider, if it does not fit.
const REDUCTIONS: [f64; 2] = [0.9, 0.8];

/// How far from the centre a picture may drift before it is moved back.
const DRIFT_MAX: f64 = 48.0;

/// So small may a picture be drawn whose room is too low. What does not fit then is scrolled.
pub const SHRINKS_TO: f64 = 0.7;

/// The stage of a scene in a room of this size, in CSS pixels. What finds no room makes the picture higher.
pub fn picture(scene: &Scene, width: f64, height: f64) -> Picture {
    let sheet = |grain, draws| Sheet::new(scene, false, grain, draws);
    drawn(
        &sheet(finest(scene, &sheet, (width, height)), true),
        &scene.stage.parts,
        (width, height),
        None,
    )
}

/// The same while time runs, after the `last` one. Messages that take a moment only are not drawn one by one. As long
/// as all has room, it is as fine as before: it does not jump, and costs less.
pub fn next_picture(scene: &Scene, last: &Picture, width: f64, height: f64) -> Picture {
    let sheet = |grain, draws| Sheet::new(scene, true, grain, draws);
    if last.room == (width, height) {
        let next =
            drawn(&sheet(last.grain, true), &scene.stage.parts, (width, height), Some(last.left));
        if next.height <= last.height {
            return next;
        }
    }
    drawn(
        &sheet(finest(scene, &sheet, (width, height)), true),
        &scene.stage.parts,
        (width, height),
        None,
    )
}

/// Returns the picture as large as it fits into this room, in CSS pixels; see [`Picture::zoom`].
///
/// While time runs, pass the `last` picture: its zoom is kept for as long as everything fits.
pub fn filling(scene: &Scene, last: Option<&Picture>, (width, height): (f64, f64)) -> Picture {
    let fits = |picture: &Picture| {
        picture.width <= picture.room.0 + 0.5 && picture.height <= picture.room.1 + 0.5
    };
    if let Some(last) = last.filter(|last| last.room == (width / last.zoom, height / last.zoom)) {
        let next = next_picture(scene, last, last.room.0, last.room.1);
        if fits(&next) || last.zoom == SHRINKS_TO {
            return Picture { zoom: last.zoom, ..next };
        }
    }
    let sheet = Sheet::new(scene, false, GRAINS[1], false);
    let high = |zoom: f64| {
        sheet.column(&scene.stage.parts, inside(width / zoom), true).height + 2.0 * MARGIN
    };
    // A zoom that breaks a row in two makes the picture harder to read, not easier.
    let unbroken = high(1.0) * 1.25;
    let zooms = ZOOMS
        .into_iter()
        .filter(|&zoom| width / zoom >= PHONE && high(zoom) <= unbroken.min(height / zoom));
    let at = |zoom: f64| Picture { zoom, ..picture(scene, width / zoom, height / zoom) };
    zooms.chain([1.0]).chain(REDUCTIONS).map(at).find(fits).unwrap_or_else(|| at(SHRINKS_TO))
}

/// The coarsest grain by which all has room, or the one that makes the picture lowest.
fn finest<'a>(
    scene: &'a Scene,
    sheet: &impl Fn(Grain, bool) -> Sheet<'a>,
    (width, height): (f64, f64),
) -> Grain {
    let smallest = if width < PHONE { SMALLEST } else { 0.0 };
    let (mut chosen, mut least) = (GRAINS[0], f64::MAX);
    for grain in GRAINS.into_iter().filter(|grain| grain.dot >= smallest) {
        let high = sheet(grain, false).column(&scene.stage.parts, inside(width), true).height;
        if high < least {
            (chosen, least) = (grain, high);
        }
        if high + 2.0 * MARGIN <= height {
            break;
        }
    }
    chosen
}

/// The room between the margins.
fn inside(width: f64) -> f64 {
    (width - 2.0 * MARGIN).max(200.0)
}

/// `left` is the margin of the previous picture. It is kept while it is nearly right, so that a changing figure does not
/// shake the whole.
fn drawn(
    sheet: &Sheet<'_>,
    parts: &[Part],
    (width, height): (f64, f64),
    left: Option<f64>,
) -> Picture {
    let block = sheet.column(parts, inside(width), true);
    let mut whole =
        Block::sized(width.max(block.width + 2.0 * MARGIN), block.height + 2.0 * MARGIN);
    let (spare, high) = ((whole.height.max(height) - whole.height) / 2.0, whole.height.max(height));
    let centred = (whole.width - block.width) / 2.0;
    let is_near =
        |left: &f64| (left - centred).abs() < DRIFT_MAX && left + block.width <= whole.width;
    let left = left.filter(is_near).unwrap_or(centred);
    whole.put(block, left, MARGIN + spare);
    number(&mut whole);
    Picture {
        width: whole.width,
        height: high,
        marks: whole.marks,
        touches: whole.touches,
        room: (width, height),
        grain: sheet.grain,
        needed_height: whole.height,
        zoom: 1.0,
        left,
    }
}

/// Tells the marks of each part from each other.
fn number(block: &mut Block) {
    let mut seen: BTreeMap<Key, u16> = BTreeMap::new();
    for mark in &mut block.marks {
        let next = match seen.get_mut(&mark.key.0) {
            Some(next) => next,
            None => {
                seen.insert(mark.key.0, 0);
                seen.get_mut(&mark.key.0).expect("it was just put there")
            }
        };
        mark.key.1 = *next;
        *next += 1;
    }
}

/// The least width of a part that takes whatever room is left; `None` if it is as wide as it needs to be.
pub(super) fn grows(part: &Part) -> Option<f64> {
    match &part.what {
        What::Lane(lane) => Some(super::parts::lane_least(lane)),
        What::Ticks(_) => Some(170.0),
        What::Timeline(_) | What::Plot(_) | What::Ranges(_) => Some(220.0),
        What::Tank(tank) if !tank.upright => Some(super::parts::tank_least(tank)),
        What::Row(_)
        | What::Column(_)
        | What::Table { .. }
        | What::Tank(_)
        | What::Text(_)
        | What::Users { .. }
        | What::Places(_)
        | What::Cells(_)
        | What::Grid(_)
        | What::Machine(_)
        | What::Lever(..)
        | What::Gate { .. }
        | What::Toggle { .. }
        | What::Card(_)
        | What::Chain(_)
        | What::Bracketed { .. }
        | What::Phases(_)
        | What::Wall
        | What::Says { .. } => None,
    }
}

/// A part that has its size already, or one that waits for the room that is left.
#[derive(Clone)]
pub(super) enum Item<'a> {
    Sized(Block),
    Grows(&'a Part, f64),
}

impl Item<'_> {
    pub fn least(&self) -> f64 {
        match self {
            Item::Sized(block) => block.width,
            Item::Grows(_, least) => *least,
        }
    }
}

impl<'a> Sheet<'a> {
    fn new(scene: &'a Scene, runs: bool, grain: Grain, draws: bool) -> Sheet<'a> {
        Sheet {
            now: scene.time,
            messages: &scene.messages,
            top: &scene.stage.parts,
            runs,
            grain,
            draws,
        }
    }
}

impl Sheet<'_> {
    /// A part no wider than `room`, if it can help it. With `fill` it takes all of it, if it is one that does.
    pub fn part(&self, part: &Part, room: f64, fill: bool) -> Block {
        let mut block = match &part.what {
            What::Row(parts) => self.row(parts, room, fill),
            What::Column(parts) => self.column(parts, room, fill),
            What::Table { heads, rows } => self.table(part.key, heads, rows, room, fill),
            What::Bracketed { parts, brackets } => self.bracketed(part.key, parts, brackets, room),
            _ => self.leaf(part, room, fill),
        };
        if let Some(touch) = &part.touch {
            let target = Target::new(part.key, block.area(), touch, part.words());
            block.touches.insert(0, target);
        }
        block
    }

    pub fn column(&self, parts: &[Part], room: f64, fill: bool) -> Block {
        let mut blocks: Vec<Block> = parts.iter().map(|part| self.part(part, room, fill)).collect();
        // A wall is as long as what it parts.
        let wide = blocks.iter().map(|block| block.width).fold(0.0, f64::max);
        for (part, block) in parts.iter().zip(&mut blocks) {
            if part.what == What::Wall {
                *block = super::parts::wall(part.key, wide);
            }
        }
        // The rows of the stage itself are centred, and stand further apart.
        if fill && std::ptr::eq(parts, self.top) {
            centred(blocks, self.grain.dot)
        } else {
            stack(blocks, BELOW)
        }
    }

    pub fn row(&self, parts: &[Part], room: f64, fill: bool) -> Block {
        let item = |part| match grows(part) {
            Some(least) => Item::Grows(part, least.min(room)),
            None => Item::Sized(self.part(part, room, false)),
        };
        let items: Vec<Item<'_>> = parts.iter().map(item).collect();
        let narrow = if fill { self.narrowed(parts, &items, room) } else { None };
        let wrapped = self.wrapped(parts, items, room, fill);
        match narrow.map(|items| self.wrapped(parts, items, room, fill)) {
            Some(narrow) if narrow.height <= wrapped.height => narrow,
            _ => wrapped,
        }
    }

    /// Parts that need a little more than one line: with one of them made narrower, so that all fit. Of those that
    /// can be, the one that gets least high by it.
    fn narrowed<'a>(
        &self,
        parts: &'a [Part],
        items: &[Item<'a>],
        room: f64,
    ) -> Option<Vec<Item<'a>>> {
        let gaps = ASIDE * (parts.len().max(1) - 1) as f64;
        let excess = items.iter().map(Item::least).sum::<f64>() + gaps - room;
        if excess <= 0.5 {
            return None;
        }
        let mut best: Option<(usize, Block)> = None;
        for (place, (part, item)) in parts.iter().zip(items).enumerate() {
            let Item::Sized(block) = item else { continue };
            let most = block.width - excess;
            if most < NARROWEST {
                continue;
            }
            let narrow = self.part(part, most, false);
            let fits = narrow.width <= most + 0.5 && narrow.broken == block.broken;
            if fits && best.as_ref().is_none_or(|(_, best)| narrow.height < best.height) {
                best = Some((place, narrow));
            }
        }
        let Some((place, narrow)) = best else { return self.levelled(parts, items, room - gaps) };
        let mut items = items.to_vec();
        items[place] = Item::Sized(narrow);
        Some(items)
    }

    /// Where one part cannot give all the room that is missing: the widest are all made equally wide.
    fn levelled<'a>(
        &self,
        parts: &'a [Part],
        items: &[Item<'a>],
        room: f64,
    ) -> Option<Vec<Item<'a>>> {
        let mut widths: Vec<f64> = items.iter().map(Item::least).collect();
        widths.sort_by(f64::total_cmp);
        let (mut left, mut most) = (room, 0.0);
        for (place, width) in widths.iter().enumerate() {
            most = left / (widths.len() - place) as f64;
            if *width > most {
                break;
            }
            left -= width;
        }
        if most < NARROWEST {
            return None;
        }
        let mut items = items.to_vec();
        for (part, item) in parts.iter().zip(&mut items) {
            if let Item::Sized(block) = item
                && block.width > most
            {
                let narrow = self.part(part, most, false);
                if narrow.broken != block.broken {
                    return None;
                }
                *block = narrow;
            }
        }
        (items.iter().map(Item::least).sum::<f64>() <= room + 0.5).then_some(items)
    }

    /// As many on a line as fit.
    fn wrapped(&self, parts: &[Part], items: Vec<Item<'_>>, room: f64, fill: bool) -> Block {
        let mut lines: Vec<(f64, Vec<Item<'_>>)> = Vec::new();
        for item in items {
            let needed = item.least() + ASIDE;
            match lines.last_mut() {
                Some((used, line)) if *used + needed <= room + 0.5 => {
                    *used += needed;
                    line.push(item);
                }
                Some(_) | None => lines.push((item.least(), vec![item])),
            }
        }
        let grids = parts.iter().all(|part| matches!(part.what, What::Places(_)));
        let blocks = lines.into_iter().map(|(used, line)| {
            let free = if fill { (room - used).max(0.0) } else { 0.0 };
            self.line(line, free, grids)
        });
        stack(blocks.collect(), BELOW)
    }

    /// Parts on one line, at half height, or with their grids at one height. Those that grow share what is free.
    fn line(&self, line: Vec<Item<'_>>, free: f64, grids: bool) -> Block {
        let growing = line.iter().filter(|item| matches!(item, Item::Grows(..))).count();
        let share = free / growing.max(1) as f64;
        let sized = line.into_iter().map(|item| match item {
            Item::Sized(block) => block,
            Item::Grows(part, least) => self.part(part, (least + share).min(WIDEST), true),
        });
        let sized: Vec<Block> = sized.collect();
        if !grids {
            return beside(sized, ASIDE);
        }
        let head = sized.iter().map(|block| block.head).fold(0.0, f64::max);
        let lowered = sized.into_iter().map(|block| {
            let lower = head - block.head;
            let mut whole = Block::sized(block.width, block.height + lower);
            whole.put(block, 0.0, lower);
            whole
        });
        beside_from_top(lowered.collect(), ASIDE)
    }

    /// Words that stand for themselves, on as many lines as they need.
    pub fn words(
        &self,
        key: Key,
        text: &str,
        size: Size,
        tone: Tone,
        bold: bool,
        room: f64,
    ) -> Block {
        let (size, high) = match size {
            Size::Small => (13.0, 17.0),
            Size::Normal => (15.0, 20.0),
            Size::Large => (24.0, 30.0),
        };
        let bold = bold || size > 20.0;
        let paint = match tone {
            Tone::Plain | Tone::Special => Paint::Ink,
            Tone::Quiet | Tone::Gone | Tone::Pending => Paint::Soft,
            Tone::Good => Paint::GoodInk,
            Tone::Bad => Paint::BadInk,
        };
        let mut block = Block::default();
        for line in super::letters::lines(text, size, bold, room) {
            let wide = super::letters::width(&line, size, bold);
            block.width = block.width.max(wide);
            let ink = Ink::Text { text: line, size, bold, paint, anchor: super::Anchor::Start };
            block.mark(key, 0.0, block.height + high * 0.76, ink);
            block.height += high;
        }
        block
    }
}

/// Blocks one below the other.
pub(super) fn stack(blocks: Vec<Block>, gap: f64) -> Block {
    let mut whole = Block::default();
    for block in blocks.into_iter().filter(|block| block.height > 0.0) {
        let top = if whole.height > 0.0 { whole.height + gap } else { 0.0 };
        whole.width = whole.width.max(block.width);
        whole.height = top + block.height;
        whole.put(block, 0.0, top);
    }
    whole
}

/// Blocks beside each other, their middles on one line.
pub(super) fn beside(blocks: Vec<Block>, gap: f64) -> Block {
    let tall = blocks.iter().map(|block| block.height).fold(0.0, f64::max);
    let mut whole = Block::sized(0.0, tall);
    for block in blocks {
        let left = if whole.width > 0.0 { whole.width + gap } else { 0.0 };
        whole.width = left + block.width;
        let top = (tall - block.height) / 2.0;
        whole.put(block, left, top);
    }
    whole
}

pub(super) fn beside_from_top(blocks: Vec<Block>, gap: f64) -> Block {
    let mut whole = Block::default();
    for block in blocks {
        let left = if whole.width > 0.0 { whole.width + gap } else { 0.0 };
        whole.width = left + block.width;
        whole.height = whole.height.max(block.height);
        whole.put(block, left, 0.0);
    }
    whole
}
