//! How each kind of part is drawn, from its left top corner.

use crate::{Point, Rect};
use faultline_sim::panel::Lever;
use faultline_sim::stage::{
    Card, Cell, Cells, Key, Lane, Look, Machine, Part, PlaceKind, Places, Sign, Size, Tank, Tone,
    Touch, What,
};
use faultline_sim::view::Flight;
use faultline_sim::{NodeId, Span};

use super::layout::{ASIDE, Sheet, beside, stack};
use super::letters;
use super::mark::{Anchor, Block, Box, Ink, Paint, Target};

/// The height of a lane's strip for one stream.
const STRIP: f64 = 24.0;

/// At most so many dots move in one stream, so that they can be counted.
const MOVING_MAX: u64 = 8;

/// A message that takes so long can be seen while time runs.
const SEEN: Span = Span::from_ms(100);

/// How long a dot takes to cross a lane when it stands for a stream, in microseconds of simulated time.
const CROSSING_US: u64 = 1_000_000;

/// The least width of a lane: its words stand above it.
pub(super) fn lane_least(lane: &Lane) -> f64 {
    let words = lane.streams.iter().map(|stream| letters::width(&stream.text, 13.0, true));
    words.fold(80.0, f64::max)
}

/// With a limit its words stand above it and below it, otherwise behind it.
pub(super) fn tank_least(tank: &Tank) -> f64 {
    let text = letters::width(&tank.text, 13.0, true);
    match &tank.limit {
        Some((_, limit)) => text.max(letters::width(limit, 13.0, false)).max(120.0),
        None => text + 70.0,
    }
}

pub(super) fn path(points: &[(f64, f64)], paint: Paint, thick: f64, dashed: bool) -> Ink {
    let through = points.iter().map(|(x, y)| Point { x: *x, y: *y }).collect();
    Ink::Line { through, paint, thick, dashed, arrow: false }
}

pub(super) fn wall(key: Key, wide: f64) -> Block {
    let mut block = Block::sized(wide, 5.0);
    block.mark(key, 0.0, 0.0, Ink::Box(Box::new(wide, 5.0, Paint::Ink, Paint::None)));
    block
}

fn edge(tone: Tone) -> (Paint, Paint) {
    match tone {
        Tone::Plain | Tone::Quiet => (Paint::Surface, Paint::Line),
        Tone::Good => (Paint::Surface, Paint::Good),
        Tone::Bad => (Paint::Surface, Paint::Bad),
        Tone::Special => (Paint::PaleBlue, Paint::Blue),
        Tone::Gone => (Paint::Gone, Paint::Line),
        Tone::Pending => (Paint::None, Paint::Line),
    }
}

/// A box in the look of its tone: what is gone is hatched, what is not there yet dashed.
pub(super) fn boxed(width: f64, height: f64, round: f64, tone: Tone) -> Box {
    let (fill, edge) = edge(tone);
    let thick = if tone == Tone::Bad { 1.8 } else { 1.1 };
    let (hatched, dashed) = (tone == Tone::Gone, tone == Tone::Pending);
    Box { width, height, round, fill, edge, thick, dashed, hatched }
}

/// The thick lower edge of what can be pressed: it lies under it, a little lower.
pub(super) fn pressed(width: f64, height: f64, round: f64) -> Box {
    Box { round, ..Box::new(width, height, Paint::Line, Paint::Line) }
}

impl Sheet<'_> {
    /// A part that is no arrangement of others.
    pub fn leaf(&self, part: &Part, room: f64, fill: bool) -> Block {
        let key = part.key;
        match &part.what {
            What::Text(text) => self.words(key, &text.text, text.size, text.tone, false, room),
            What::Users { text, note } => self.users(key, text, note, room),
            What::Lane(lane) => self.lane(key, lane, room),
            What::Places(places) => self.places(key, places, room),
            What::Cells(cells) => self.cells(key, cells, room),
            What::Grid(grid) => self.grid(key, grid, room),
            What::Machine(machine) => self.machine(key, machine, room),
            What::Lever(lever, text) => self.lever(key, *lever, text, room),
            What::Wall => wall(key, 40.0),
            What::Gate { open, text } => self.gate(key, *open, text),
            What::Toggle { on, text, note } => self.toggle(key, *on, text, note, room),
            What::Tank(tank) => self.tank(key, tank, if fill { room } else { tank_least(tank) }),
            What::Chain(chain) => self.chain(key, chain, room),
            What::Card(card) => self.card(key, card, part.touch.as_ref(), room),
            What::Ticks(ticks) => self.ticks(key, ticks, room),
            What::Timeline(timeline) => self.timeline(key, timeline, room),
            What::Plot(plot) => self.plot(key, plot, room),
            What::Ranges(ranges) => self.ranges(key, ranges, room),
            What::Phases(phases) => super::phases::phases(key, phases, room),
            What::Says { says, truth, right } => self.says(key, says, truth, *right, room),
            What::Row(_) | What::Column(_) | What::Table { .. } | What::Bracketed { .. } => {
                unreachable!("it arranges others")
            }
        }
    }

    fn users(&self, key: Key, text: &str, note: &str, room: f64) -> Block {
        let words = [(text, Tone::Plain, true), (note, Tone::Quiet, false)];
        let words = words.map(|(text, tone, bold)| {
            self.words(key, text, Size::Small, tone, bold, room.min(130.0))
        });
        let mut people = Block::sized(52.0, 34.0);
        people.mark(key, 0.0, 0.0, Ink::Users { size: 52.0 });
        let mut blocks = vec![people];
        blocks.extend(words);
        centred(blocks, 2.0)
    }

    /// Streams one above the other, each with its words, drawn by dots that cross in a second. Messages are drawn
    /// where they are, and can be selected, if they can be seen: all while time stands still, otherwise slow ones.
    fn lane(&self, key: Key, lane: &Lane, room: f64) -> Block {
        const DOT: f64 = 14.0;
        let mut blocks = Vec::new();
        let most = lane.streams.iter().map(|stream| stream.a_second).max().unwrap_or(0).max(1);
        for (place, stream) in lane.streams.iter().enumerate() {
            let tone = match stream.look {
                _ if stream.a_second == 0 => Tone::Quiet,
                Look::Waits => Tone::Plain,
                Look::Abandoned => Tone::Quiet,
                Look::Served => Tone::Good,
                Look::Failed | Look::Rejected => Tone::Bad,
            };
            let words = self.words(key, &stream.text, Size::Small, tone, true, room);
            let wide = 4.0 + 6.0 * stream.a_second as f64 / most as f64;
            let mut strip = Block::sized(room, STRIP);
            let mut band = Box::new(room, STRIP - 10.0 + wide, Paint::Sunken, Paint::None);
            band.round = STRIP / 2.0;
            if lane.cut {
                (band.fill, band.edge, band.thick, band.dashed) =
                    (Paint::None, Paint::Line, 1.5, true);
            }
            strip.mark(key, 0.0, (10.0 - wide) / 2.0, Ink::Box(band));
            if place == 0
                && let Some((one, other)) = lane.between
            {
                self.flights(&mut strip, one, other);
            }
            let count = match strip.touches.is_empty() {
                true => {
                    stream.a_second.div_ceil(4).min(MOVING_MAX).min(((room - DOT) / 18.0) as u64)
                }
                // Messages that can be seen stand for themselves.
                false => 0,
            };
            for number in 0..count {
                let phase = (self.now.0 % CROSSING_US) as f64 / CROSSING_US as f64;
                let along = (phase + number as f64 / count as f64) % 1.0;
                let along = if stream.back { 1.0 - along } else { along };
                let ink = Ink::Dot { size: DOT, look: stream.look, letter: None };
                let of = Key(key.0, key.1 << 16 | (place as u64 + 1) << 8 | number);
                strip.mark(of, 4.0 + (room - DOT - 8.0) * along, (STRIP - DOT) / 2.0, ink);
            }
            blocks.push(stack(
                if stream.back { vec![strip, words] } else { vec![words, strip] },
                3.0,
            ));
        }
        stack(blocks, 10.0)
    }

    /// The messages on their way between two nodes, where they are.
    fn flights(&self, strip: &mut Block, one: NodeId, other: NodeId) {
        const SIZE: f64 = 18.0;
        let flights = self.messages.iter().filter(|Flight { message, .. }| {
            let ends = (message.from, message.to);
            let slow = message.arrives_at.since(message.sent_at) >= SEEN;
            (ends == (one, other) || ends == (other, one)) && (slow || !self.runs)
        });
        for Flight { message, .. } in flights.take(MOVING_MAX as usize) {
            let way = message.arrives_at.since(message.sent_at).us().max(1) as f64;
            let gone = (self.now.since(message.sent_at).us() as f64 / way).min(1.0);
            let along = if message.from == one { gone } else { 1.0 - gone };
            let key = Key("message", message.id.0);
            let look = match message.kind {
                "Error" => Look::Failed,
                _ if message.from == one => Look::Waits,
                _ => Look::Served,
            };
            let (x, y) = ((strip.width - SIZE) * along, (STRIP - SIZE) / 2.0);
            strip.mark(key, x, y, Ink::Dot { size: SIZE, look, letter: None });
            let area = Rect { left: x, top: y, right: x + SIZE, bottom: y + SIZE };
            let words = format!(
                "{} from {} to {}: {}",
                message.kind, message.from, message.to, message.text
            );
            strip.touches.push(Target::new(key, area, &Touch::Message(message.id), words));
        }
    }

    /// Places in rows. In a queue the oldest stand at the right, next to the threads, and the wall at the left.
    fn places(&self, key: Key, places: &Places, room: f64) -> Block {
        let side = match places.kind {
            PlaceKind::Slots => self.grain.dot,
            PlaceKind::Queue => self.grain.dot * 0.8,
            PlaceKind::Bare => (self.grain.dot * 0.9).max(16.0),
        };
        let pitch = side + 3.0;
        let taken = places.dots.len() as u64;
        let open =
            places.places.map(|all| all.div_ceil(places.each)).unwrap_or(match places.kind {
                // A queue without a bound has room for more, in steps, so that it does not jump.
                PlaceKind::Queue => {
                    [20, 50, 100].into_iter().find(|room| taken <= *room).unwrap_or(taken)
                }
                PlaceKind::Slots | PlaceKind::Bare => taken,
            });
        let count = (open.max(taken) + places.lost) as usize;
        let pad = if places.kind == PlaceKind::Queue { 5.0 } else { 0.0 };
        let most = (((room - 2.0 * pad + 3.0) / pitch) as usize).max(1);
        let single = places.kind == PlaceKind::Bare && places.across == 0;
        let wanted = match places.across {
            0 if single => count,
            0 => libm::ceil(libm::sqrt(count as f64 * self.grain.flat)) as usize,
            across => across,
        };
        let across = wanted.clamp(1, most).min(count.max(1));
        let rows = count.div_ceil(across).max(1);
        // Fewer columns may do for as many rows.
        let across = if places.across == 0 { count.div_ceil(rows).max(1) } else { across };
        let (wide, high) =
            (across as f64 * pitch - 3.0 + 2.0 * pad, rows as f64 * pitch - 3.0 + 2.0 * pad);
        let mut grid = Block::sized(wide, if count == 0 { 0.0 } else { high });
        if places.kind == PlaceKind::Queue {
            let tray = Box { round: 8.0, ..Box::new(wide, high, Paint::Sunken, Paint::None) };
            grid.mark(key, 0.0, 0.0, Ink::Box(tray));
        }
        let at = |place: usize| match places.kind {
            PlaceKind::Queue => {
                let column = across - 1 - (place / rows).min(across - 1);
                (pad + column as f64 * pitch, pad + (place % rows) as f64 * pitch)
            }
            PlaceKind::Slots | PlaceKind::Bare => {
                (((place % across) as f64) * pitch, ((place / across) as f64) * pitch)
            }
        };
        if places.kind == PlaceKind::Slots && self.draws {
            // Those that are there first, then those that are lost.
            let there = open.max(taken) as usize;
            for (places, tone) in [(0..there, Tone::Quiet), (there..count, Tone::Gone)] {
                let at: Vec<Point> = places.map(at).map(|(x, y)| Point { x, y }).collect();
                let mut slot = boxed(side, side, side / 4.0, tone);
                (slot.edge, slot.thick) = (Paint::Line, 1.0);
                if !at.is_empty() {
                    grid.mark(key, 0.0, 0.0, Ink::Boxes(slot, at));
                }
            }
        }
        for dot in places.dots.iter().filter(|_| self.draws) {
            let (x, y) = at(dot.place as usize);
            let inset = if places.kind == PlaceKind::Slots { 2.5 } else { 0.0 };
            let size = side - 2.0 * inset;
            let ink = Ink::Dot { size, look: dot.look, letter: dot.letter };
            grid.mark(dot.key, x + inset, y + inset, ink);
            if let Some(touch) = &dot.touch {
                let area = Rect { left: x, top: y, right: x + side, bottom: y + side };
                grid.touches.push(Target::new(dot.key, area, touch, String::new()));
            }
        }
        let wide = match places.kind {
            PlaceKind::Bare if single => room,
            PlaceKind::Bare => grid.width.max(130.0),
            PlaceKind::Slots | PlaceKind::Queue => grid.width.max(180.0),
        };
        let text = self.words(key, &places.text, Size::Small, places.tone, true, wide.min(room));
        let head = text.height;
        let mut whole = vec![text];
        match &places.limit {
            Some((after, text)) if rows == 1 && places.kind != PlaceKind::Queue => {
                let x = (*after as f64 * pitch - 1.5).min(grid.width + 1.5);
                let line = [(x, -4.0), (x, grid.height + 4.0)];
                grid.mark(key, x, -4.0, path(&line, Paint::Ink, 3.0, false));
                let words = self.words(key, text, Size::Small, Tone::Quiet, false, room);
                grid.height += 4.0;
                whole.extend([grid, words]);
            }
            Some(_) if places.kind == PlaceKind::Queue => {
                let mut wall = Box::new(5.0, grid.height + 8.0, Paint::Ink, Paint::None);
                wall.round = 1.0;
                grid.mark(key, -6.0, -4.0, Ink::Box(wall));
                let mut moved = Block::sized(grid.width + 6.0, grid.height + 8.0);
                moved.put(grid, 6.0, 4.0);
                whole.push(moved);
            }
            Some((_, text)) => {
                let words = self.words(key, text, Size::Small, Tone::Quiet, false, room);
                whole.extend([grid, words]);
            }
            None => whole.push(grid),
        }
        let mut whole = stack(whole, 5.0);
        whole.head = head;
        // Each dot has moved with the grid; from here on they are one control.
        let dots = std::mem::take(&mut whole.touches);
        if let Some(first) = dots.first() {
            let words = format!("{}: select one", places.text);
            let mut all = Target::new(key, whole.area(), &first.touch, words);
            all.within = dots.into_iter().map(|dot| (dot.area, dot.touch)).collect();
            whole.touches.push(all);
        }
        whole
    }

    fn cells(&self, key: Key, cells: &Cells, room: f64) -> Block {
        let words = cells.cells.iter().map(|cell| letters::width(&cell.value, 13.0, true));
        let high = (self.grain.dot * 1.25).max(22.0);
        let wide = words.fold(high, |most, width| most.max(width + 10.0));
        let pitch = (wide + 4.0, high + 4.0);
        let most = (((room + 4.0) / pitch.0) as usize).max(1);
        let count = cells.cells.len().max(1);
        let across = if cells.across == 0 { count } else { cells.across }.min(most).min(count);
        let rows = count.div_ceil(across);
        let mut grid = Block::sized(across as f64 * pitch.0 - 4.0, rows as f64 * pitch.1 - 4.0);
        for (place, cell) in cells.cells.iter().enumerate().filter(|_| self.draws) {
            let (x, y) = ((place % across) as f64 * pitch.0, (place / across) as f64 * pitch.1);
            self.cell(&mut grid, cell, (x, y), (wide, high), Paint::Surface, cell.value.clone());
        }
        if cells.cells.is_empty() {
            grid = Block::default();
        }
        stack(vec![self.words(key, &cells.text, Size::Small, Tone::Plain, true, room), grid], 5.0)
    }

    /// `round` is the fill of a computed one that is nothing special, and `words` say what a click does.
    pub(super) fn cell(
        &self,
        grid: &mut Block,
        cell: &Cell,
        (x, y): (f64, f64),
        (wide, high): (f64, f64),
        round: Paint,
        words: String,
    ) {
        let corner = if cell.computed { high / 2.0 } else { 4.0 };
        let mut frame = boxed(wide, high, corner, cell.tone);
        let dark = cell.tone == Tone::Special;
        if cell.computed && cell.tone == Tone::Plain {
            frame.fill = round;
        }
        if matches!(cell.touch, Some(Touch::Do(_))) && cell.tone != Tone::Pending {
            grid.mark(cell.key, x, y + 3.0, Ink::Box(pressed(wide, high, corner)));
        }
        if dark {
            (frame.fill, frame.edge) = (Paint::Blue, Paint::Blue);
        }
        grid.mark(cell.key, x, y, Ink::Box(frame));
        let paint = if dark { Paint::OnBlue } else { Paint::Ink };
        let (text, middle) = (cell.value.clone(), (x + wide / 2.0, y + high / 2.0 + 4.6));
        let ink = Ink::Text { text, size: 13.0, bold: true, paint, anchor: Anchor::Middle };
        grid.mark(cell.key, middle.0, middle.1, ink);
        if let Some(sign) = cell.sign {
            grid.mark(cell.key, x + wide - 8.0, y - 6.0, Ink::Sign { size: 14.0, sign });
        }
        if let Some(touch) = &cell.touch {
            let area = Rect { left: x, top: y, right: x + wide, bottom: y + high };
            grid.touches.push(Target::new(cell.key, area, touch, words));
        }
    }

    fn machine(&self, key: Key, machine: &Machine, room: f64) -> Block {
        const PAD: f64 = 14.0;
        let inner = (room - 2.0 * PAD).max(80.0);
        let title = self.words(key, &machine.title, Size::Normal, Tone::Plain, true, inner);
        let note = self.words(key, &machine.note, Size::Small, machine.tone, true, inner);
        let inside = self.column(&machine.inside, inner, false);
        let least = title.width + 18.0 + note.width;
        let aside = least <= inner && note.height <= 18.0;
        let wide = inside.width.max(if aside { least } else { title.width.max(note.width) });
        let (note_at, head) = match (note.height > 0.0, aside) {
            (false, _) => ((0.0, 0.0), title.height),
            (true, true) => ((wide - note.width, 2.0), title.height),
            (true, false) => ((0.0, title.height), title.height + note.height),
        };
        let gap = if inside.height > 0.0 { 8.0 } else { 0.0 };
        let high = head + gap + inside.height;
        let mut whole = Block::sized(wide + 2.0 * PAD, high + 2.0 * PAD - 2.0);
        let mut frame = boxed(whole.width, whole.height, 15.0, machine.tone);
        if matches!(machine.tone, Tone::Plain | Tone::Quiet) {
            frame.edge = Paint::Wire;
        }
        whole.mark(key, 0.0, 0.0, Ink::Box(frame));
        whole.put(title, PAD, PAD - 2.0);
        whole.put(note, PAD + note_at.0, PAD - 2.0 + note_at.1);
        whole.put(inside, PAD, PAD - 2.0 + head + gap);
        whole
    }

    /// A knife switch: flat it conducts, raised it does not. Its wires reach the parts beside it.
    fn lever(&self, key: Key, lever: Lever, text: &str, room: f64) -> Block {
        let (wide, high) = (room.min(200.0), self.grain.dot * 4.4);
        let (left, right, low) = (wide * 0.17, wide * 0.78, high - 13.0);
        let (tip, fill) = match lever {
            Lever::Closed => ((right, low), Paint::Good),
            Lever::HalfOpen => ((right - 5.0, low - high * 0.32), Paint::Doubt),
            Lever::Open => ((right - wide * 0.15, 14.0), Paint::Doubt),
        };
        let reach = ASIDE - 5.0;
        let beyond = if lever == Lever::Closed { Paint::Ink } else { Paint::Line };
        let mut knife = Block::sized(wide, high);
        knife.mark(key, -reach, low, path(&[(-reach, low), (left, low)], Paint::Ink, 5.0, false));
        knife.mark(key, right, low, path(&[(right, low), (wide + reach, low)], beyond, 5.0, false));
        knife.mark(key, left, low, path(&[(left, low), (right, low)], Paint::Line, 1.3, true));
        let knob = |knife: &mut Block, (x, y): (f64, f64), radius: f64, fill, edge, thick| {
            let ring =
                Box { round: radius, thick, ..Box::new(2.0 * radius, 2.0 * radius, fill, edge) };
            knife.mark(key, x - radius, y - radius, Ink::Box(ring));
        };
        knob(&mut knife, (right, low), 9.0, Paint::Surface, beyond, 4.0);
        knife.mark(key, left, low, path(&[(left, low), tip], Paint::Ink, 9.0, false));
        knob(&mut knife, (left, low), 8.0, Paint::Surface, Paint::Ink, 7.0);
        knob(&mut knife, tip, 12.0, fill, Paint::Ink, 3.5);
        let (head, rest) = text.split_once(": ").unwrap_or((text, ""));
        let head = self.words(key, head, Size::Normal, Tone::Plain, true, wide);
        let rest = self.words(key, rest, Size::Small, Tone::Quiet, false, wide);
        centred(vec![head, rest, knife], 2.0)
    }

    fn gate(&self, key: Key, open: bool, text: &str) -> Block {
        let mut gate = Block::sized(40.0, 30.0);
        let way = [(0.0, 15.0), (40.0, 15.0)];
        if open {
            gate.mark(key, 0.0, 15.0, path(&way, Paint::Blue, 4.0, false));
            gate.mark(key, 20.0, 0.0, path(&[(20.0, 0.0), (20.0, 7.0)], Paint::Ink, 5.0, false));
            gate.mark(key, 20.0, 23.0, path(&[(20.0, 23.0), (20.0, 30.0)], Paint::Ink, 5.0, false));
        } else {
            gate.mark(key, 0.0, 15.0, path(&[(0.0, 15.0), (16.0, 15.0)], Paint::Line, 4.0, false));
            gate.mark(key, 20.0, 0.0, path(&[(20.0, 0.0), (20.0, 30.0)], Paint::Ink, 6.0, false));
        }
        let tone = if open { Tone::Plain } else { Tone::Bad };
        beside(vec![gate, self.words(key, text, Size::Small, tone, true, 120.0)], 6.0)
    }

    fn toggle(&self, key: Key, on: bool, text: &str, note: &str, room: f64) -> Block {
        let mut switch = Block::sized(34.0, 20.0);
        let (fill, edge) = if on { (Paint::Blue, Paint::None) } else { (Paint::Line, Paint::None) };
        switch.mark(
            key,
            0.0,
            0.0,
            Ink::Box(Box { round: 10.0, ..Box::new(34.0, 20.0, fill, edge) }),
        );
        let knob = Box { round: 7.0, ..Box::new(14.0, 14.0, Paint::Surface, Paint::None) };
        switch.mark(key, if on { 17.0 } else { 3.0 }, 3.0, Ink::Box(knob));
        let room = (room - 44.0).max(60.0);
        let words = [(text, Tone::Plain, true), (note, Tone::Quiet, false)];
        let words =
            words.map(|(text, tone, bold)| self.words(key, text, Size::Small, tone, bold, room));
        let mut whole = beside(vec![switch, stack(words.into(), 0.0)], 10.0);
        // High enough for a finger, where the picture is drawn at its smallest, too.
        whole.height = whole.height.max(36.0);
        whole
    }

    fn tank(&self, key: Key, tank: &Tank, room: f64) -> Block {
        let share = |value: u64| (value as f64 / tank.max.max(1) as f64).min(1.0);
        let fill = match tank.tone {
            Tone::Bad => Paint::Bad,
            Tone::Good => Paint::Good,
            Tone::Plain | Tone::Quiet | Tone::Special | Tone::Gone | Tone::Pending => Paint::Blue,
        };
        if tank.limit.is_none() && !tank.upright {
            // A bar, and its words behind it.
            let text = self.words(key, &tank.text, Size::Small, tank.tone, true, room);
            let long = (room - text.width.max(90.0) - 8.0).max(10.0) * share(tank.value);
            let mut bar = Block::sized(room, text.height.max(17.0));
            if long > 0.0 {
                bar.mark(key, 0.0, 1.5, Ink::Box(Box::new(long.max(2.0), 14.0, fill, Paint::None)));
            }
            bar.put(text, if long > 0.0 { long.max(2.0) + 8.0 } else { 0.0 }, 0.0);
            return bar;
        }
        let (wide, high) = if tank.upright { (84.0, 130.0) } else { (room, 16.0) };
        let mut body = Block::sized(wide, high);
        body.mark(key, 0.0, 0.0, Ink::Box(Box::new(wide, high, Paint::Surface, Paint::Line)));
        let level = share(tank.value);
        let (x, y, w, h) = match tank.upright {
            true => (0.0, high * (1.0 - level), wide, high * level),
            false => (0.0, 0.0, wide * level, high),
        };
        if level > 0.0 {
            body.mark(key, x, y, Ink::Box(Box::new(w, h, fill, Paint::None)));
        }
        let mut blocks =
            vec![self.words(key, &tank.text, Size::Small, tank.tone, true, room.max(wide)), body];
        if let Some((at, text)) = &tank.limit {
            let at = share(*at);
            let line = match tank.upright {
                true => [(-5.0, high * (1.0 - at)), (wide + 5.0, high * (1.0 - at))],
                false => [(wide * at, -4.0), (wide * at, high + 4.0)],
            };
            blocks[1].mark(key, line[0].0, line[0].1, path(&line, Paint::Ink, 3.0, false));
            blocks.push(self.words(key, text, Size::Small, Tone::Quiet, false, room.max(wide)));
        }
        stack(blocks, 6.0)
    }

    fn card(&self, key: Key, card: &Card, touch: Option<&Touch>, room: f64) -> Block {
        const PAD: f64 = 10.0;
        let sign = if card.sign.is_some() { 24.0 } else { 0.0 };
        let inner = (room - 2.0 * PAD - sign).clamp(60.0, 230.0);
        let mut words = vec![self.words(key, &card.head, Size::Normal, Tone::Plain, true, inner)];
        let lines = card.lines.iter();
        words.extend(lines.map(|line| self.words(key, line, Size::Small, card.tone, false, inner)));
        let words = stack(words, 1.0);
        let (wide, high) = (words.width + 2.0 * PAD + sign, words.height + 2.0 * PAD - 4.0);
        let mut whole = Block::sized(wide, high + 3.0);
        if matches!(touch, Some(Touch::Do(_))) {
            whole.mark(key, 0.0, 3.0, Ink::Box(pressed(wide, high, 8.0)));
        }
        whole.mark(key, 0.0, 0.0, Ink::Box(boxed(wide, high, 8.0, card.tone)));
        if let Some(sign) = card.sign {
            whole.mark(key, PAD, PAD, Ink::Sign { size: 18.0, sign });
        }
        whole.put(words, PAD + sign, PAD - 2.0);
        whole
    }

    fn says(&self, key: Key, says: &str, truth: &str, right: bool, room: f64) -> Block {
        let sign = if right { Sign::Right } else { Sign::Wrong };
        let tone = if right { Tone::Good } else { Tone::Bad };
        let mut disc = Block::sized(20.0, 20.0);
        disc.mark(key, 0.0, 0.0, Ink::Sign { size: 20.0, sign });
        let room = (room - 28.0).max(60.0);
        let says = self.words(key, says, Size::Normal, tone, true, room);
        let truth = self.words(key, truth, Size::Small, Tone::Quiet, false, room);
        beside(vec![disc, stack(vec![says, truth], 0.0)], 8.0)
    }
}

/// Blocks one below the other, their middles on one line.
pub(super) fn centred(blocks: Vec<Block>, gap: f64) -> Block {
    let wide = blocks.iter().map(|block| block.width).fold(0.0, f64::max);
    let padded = blocks.into_iter().map(|block| {
        let mut line = Block::sized(wide, block.height);
        let left = (wide - block.width) / 2.0;
        line.put(block, left, 0.0);
        line
    });
    stack(padded.collect(), gap)
}
