//! Parts in rows and columns, and parts under brackets.

use faultline_sim::stage::{Bracket, Key, Part, Size, Tone};

use super::layout::{ASIDE, BELOW, Item, NARROWEST, Sheet, beside_from_top, grows, stack};
use super::mark::{Block, Paint};

/// The head of a column is not made narrower than this.
const HEAD: f64 = 90.0;

/// Rows of parts that know their sizes.
struct Grid<'a> {
    lines: Vec<Vec<Item<'a>>>,
    /// The least width of each column, and whether it takes whatever room is left.
    columns: Vec<(f64, bool)>,
}

impl Grid<'_> {
    fn measure(&mut self) {
        for (place, column) in self.columns.iter_mut().enumerate() {
            let items = self.lines.iter().filter_map(|line| line.get(place));
            column.0 = items.clone().map(Item::least).fold(0.0, f64::max);
            column.1 = items.clone().any(|item| matches!(item, Item::Grows(..)));
        }
    }

    /// How much wider it is than the room, with these heads above it.
    fn excess(&self, heads: &[Block], room: f64) -> f64 {
        let head = |place: usize| heads.get(place).map_or(0.0, |head| head.width);
        let columns = self.columns.iter().enumerate().map(|(place, it)| it.0.max(head(place)));
        columns.sum::<f64>() + self.gaps() - room
    }

    fn gaps(&self) -> f64 {
        ASIDE * (self.columns.len().max(1) - 1) as f64
    }
}

impl Sheet<'_> {
    /// Without `fill` it is as narrow as it can be.
    pub fn table(
        &self,
        key: Key,
        heads: &[&'static str],
        rows: &[Vec<Part>],
        room: f64,
        fill: bool,
    ) -> Block {
        let across = rows.iter().map(Vec::len).max().unwrap_or(0).max(heads.len());
        let item = |part| match grows(part) {
            Some(least) => Item::Grows(part, least),
            None => Item::Sized(self.part(part, room, false)),
        };
        let lines = rows.iter().map(|row| row.iter().map(item).collect()).collect();
        let mut grid = Grid { lines, columns: vec![(0.0, false); across] };
        grid.measure();
        let head = |head: &str, room| self.words(key, head, Size::Small, Tone::Quiet, true, room);
        let texts = heads;
        let mut heads: Vec<Block> = texts.iter().map(|it| head(it, room)).collect();
        if grid.excess(&heads, room) > 0.0 {
            // Heads that are longer than what is below them take several lines.
            let widths = grid.columns.iter().map(|column| column.0.max(HEAD));
            heads = texts.iter().zip(widths).map(|(text, wide)| head(text, wide)).collect();
            let excess = grid.excess(&heads, room);
            if excess > 0.0 {
                self.narrow(&mut grid, rows, excess);
            }
            if grid.excess(&heads, room) > 0.5 {
                return self.paragraphs(rows, room);
            }
        }
        for (column, head) in grid.columns.iter_mut().zip(&heads) {
            column.0 = column.0.max(head.width);
        }
        self.columns(grid, &heads, room, fill)
    }

    /// Makes the widest column narrower by so much, if its parts can be.
    fn narrow(&self, grid: &mut Grid<'_>, rows: &[Vec<Part>], excess: f64) {
        let sized = grid.columns.iter().enumerate().filter(|(_, column)| !column.1);
        let Some((place, (wide, _))) = sized.max_by(|one, other| one.1.0.total_cmp(&other.1.0))
        else {
            return;
        };
        let most = wide - excess;
        if most < NARROWEST {
            return;
        }
        for (line, row) in grid.lines.iter_mut().zip(rows) {
            if let (Some(Item::Sized(block)), Some(part)) = (line.get_mut(place), row.get(place))
                && block.width > most
            {
                *block = self.part(part, most, false);
            }
        }
        grid.measure();
    }

    /// Where there is no room for columns, each row is a paragraph. What grows has a line of its own, so that all
    /// of a kind have one scale.
    fn paragraphs(&self, rows: &[Vec<Part>], room: f64) -> Block {
        let paragraph = |row: &Vec<Part>| {
            let (grown, others): (Vec<Part>, Vec<Part>) =
                row.iter().cloned().partition(|part| grows(part).is_some());
            let grown = grown.iter().map(|part| self.part(part, room, true));
            let lines = [self.row(&others, room, true)].into_iter().chain(grown);
            stack(lines.collect(), 6.0)
        };
        let mut whole = stack(rows.iter().map(paragraph).collect(), BELOW);
        whole.broken = true;
        whole
    }

    /// A table with many rows stands in several pieces beside each other.
    fn columns(&self, grid: Grid<'_>, heads: &[Block], room: f64, fill: bool) -> Block {
        let (gaps, least) = (grid.gaps(), grid.excess(&[], 0.0));
        let Grid { lines, mut columns } = grid;
        let fit = ((room + 2.0 * ASIDE) / (least + 2.0 * ASIDE)) as usize;
        let folds = self.grain.folds.min(fit).min(lines.len()).max(1);
        let room =
            if fill { (room - 2.0 * ASIDE * (folds - 1) as f64) / folds as f64 } else { least };
        let growing = columns.iter().filter(|column| column.1).count();
        let share = (room - least).max(0.0) / growing.max(1) as f64;
        for (wide, grows) in &mut columns {
            *wide += if *grows { share } else { 0.0 };
        }
        let high = lines.len().div_ceil(folds);
        let mut lines = lines.into_iter();
        let mut pieces = Vec::new();
        for fold in 0..folds {
            let mut piece = Block::sized(columns.iter().map(|it| it.0).sum::<f64>() + gaps, 0.0);
            if fold == 0 {
                let tall = heads.iter().map(|head| head.height).fold(0.0, f64::max);
                let mut x = 0.0;
                for (head, (wide, _)) in heads.iter().zip(&columns) {
                    piece.height = piece.height.max(head.height + 4.0);
                    piece.put(head.clone(), x, tall - head.height);
                    x += wide + ASIDE;
                }
            } else {
                piece.height = heads.iter().map(|head| head.height + 4.0).fold(0.0, f64::max);
            }
            for line in lines.by_ref().take(high) {
                let sized: Vec<Block> = line
                    .into_iter()
                    .zip(&columns)
                    .map(|(item, (wide, _))| match item {
                        Item::Sized(block) => block,
                        Item::Grows(part, _) => self.part(part, *wide, true),
                    })
                    .collect();
                let tall = sized.iter().map(|block| block.height).fold(0.0, f64::max);
                let mut x = 0.0;
                for (block, (wide, _)) in sized.into_iter().zip(&columns) {
                    let y = piece.height + (tall - block.height) / 2.0;
                    piece.put(block, x, y);
                    x += wide + ASIDE;
                }
                piece.height += tall + 8.0;
            }
            piece.height = (piece.height - 8.0).max(0.0);
            pieces.push(piece);
        }
        beside_from_top(pieces, 2.0 * ASIDE)
    }

    /// Parts on one line, if there is room for them, with brackets over and under some.
    pub fn bracketed(&self, key: Key, parts: &[Part], brackets: &[Bracket], room: f64) -> Block {
        let blocks: Vec<Block> = parts.iter().map(|part| self.part(part, room, false)).collect();
        let mut spans = Vec::new();
        let (mut x, mut tall) = (0.0, 0.0_f64);
        // Closer to each other where there is little room.
        let full: f64 = blocks.iter().map(|block| block.width).sum();
        let gap = ((room - full) / (blocks.len() as f64 - 1.0).max(1.0)).clamp(4.0, ASIDE);
        for block in &blocks {
            spans.push((x, x + block.width));
            x += block.width + gap;
            tall = tall.max(block.height);
        }
        let wide = (x - gap).max(0.0);
        let above = brackets.iter().filter(|bracket| !bracket.below).count() as f64;
        const HIGH: f64 = 34.0;
        let mut whole = Block::sized(wide, tall + HIGH * brackets.len() as f64);
        for (block, (x, _)) in blocks.into_iter().zip(&spans) {
            whole.put(block, *x, HIGH * above);
        }
        let (mut over, mut under) = (0.0, 0.0);
        for bracket in brackets {
            let runs = runs(&bracket.over, &spans);
            let (Some(first), Some(last)) = (runs.first(), runs.last()) else { continue };
            let ends = (first.0, last.1);
            let paint = if bracket.tone == Tone::Bad { Paint::Bad } else { Paint::Blue };
            let words = self.words(key, &bracket.text, Size::Small, bracket.tone, true, wide);
            let middle = (ends.0 + ends.1 - words.width) / 2.0;
            let middle = middle.clamp(0.0, (wide - words.width).max(0.0));
            // The line, its two feet, and where the words stand.
            let (line, foot, y) = if bracket.below {
                let top = HIGH * above + tall + HIGH * under;
                under += 1.0;
                (top + 10.0, top + 3.0, top + 14.0)
            } else {
                let top = HIGH * over;
                over += 1.0;
                (top + 24.0, top + 31.0, top)
            };
            // Whoever stands in between and does not belong to it is passed over by a thin line.
            if runs.len() > 1 {
                let over = [(ends.0, line), (ends.1, line)];
                whole.mark(key, ends.0, line, super::parts::path(&over, paint, 1.0, true));
            }
            for (left, right) in runs {
                let points = [(left, foot), (left, line), (right, line), (right, foot)];
                whole.mark(key, left, foot, super::parts::path(&points, paint, 2.5, false));
            }
            whole.put(words, middle, y);
        }
        whole.width = whole.marks.iter().map(|mark| mark.area().right).fold(whole.width, f64::max);
        whole
    }
}

/// From where to where the members of a bracket stand without a gap.
fn runs(members: &[usize], spans: &[(f64, f64)]) -> Vec<(f64, f64)> {
    let mut runs: Vec<(f64, f64)> = Vec::new();
    for (place, span) in spans.iter().enumerate().filter(|(place, _)| members.contains(place)) {
        match runs.last_mut() {
            Some(run) if place > 0 && members.contains(&(place - 1)) => run.1 = span.1,
            Some(_) | None => runs.push(*span),
        }
    }
    runs
}
