//! A small box layout engine: widths are distributed from the outside in, and heights are computed from the inside out.

use std::ops::Range;

use faultline_sim::stage::{ClickAction, Key};

use crate::canvas::Canvas;
use crate::fluid::Painter;
use crate::mark::{Anchor, Target};
use crate::style::Font;
use crate::text_metrics;
use crate::{Point, Rect};

/// A box with its content and its sizing rules.
#[derive(Default)]
pub(super) struct Frame<'a> {
    content: Content<'a>,
    pub width: WidthConstraints,
    min_height: f64,
    /// How much extra height the frame can use beyond what it needs.
    height_slack: f64,
    /// The padding at the top, right, bottom and left.
    padding: [f64; 4],
    align: Align,
    /// Whether the first child of a column stays at the top when there is spare height.
    pub has_pinned_header: bool,
    key: Option<Key>,
    click_action: Option<(ClickAction, String)>,
    background: Option<Painter<'a>>,
}

/// The widths that a frame can have.
#[derive(Clone, Copy, Default)]
pub(super) struct WidthConstraints {
    pub minimum: f64,
    /// The width at which nothing wraps.
    pub ideal: f64,
    /// The frame's weight when spare width is distributed.
    pub grow_weight: f64,
    /// How much width beyond `ideal` the frame can use.
    max_extra: f64,
}

/// The alignment of the children on the cross axis of their row or column.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Align {
    Start,
    #[default]
    Middle,
    Stretch,
}

#[derive(Default)]
enum Content<'a> {
    #[default]
    Empty,
    Text(String, Font, Anchor),
    Tiles(Tiles),
    Row(Vec<Frame<'a>>, f64),
    Column(Vec<Frame<'a>>, f64),
    Table(Table<'a>),
}

/// A grid of equally sized cells that wraps into rows.
#[derive(Clone, Copy)]
pub(super) struct Tiles {
    pub count: usize,
    pub cell_size: (f64, f64),
    pub gap: f64,
    /// The preferred number of cells in a row.
    pub preferred_columns: usize,
}

/// A table whose cells are frames.
pub(super) struct Table<'a> {
    pub rows: Vec<Vec<Frame<'a>>>,
    /// The gaps between columns and between rows.
    pub gaps: (f64, f64),
    /// The column ranges that are drawn on a card, each with the card's key.
    pub cards: Vec<(Range<usize>, Key)>,
}

/// The height slack of a frame that should fill all the available height.
pub(super) const UNLIMITED_HEIGHT_SLACK: f64 = 2_000.0;

impl Tiles {
    fn column_count(&self, width: f64) -> usize {
        let fit = ((width + self.gap + 0.01) / (self.cell_size.0 + self.gap)) as usize;
        fit.min(self.preferred_columns).min(self.count).max(1)
    }

    fn width_of(&self, columns: usize) -> f64 {
        (columns as f64 * (self.cell_size.0 + self.gap) - self.gap).max(0.0)
    }

    /// Returns the number of columns and rows at this width.
    pub fn grid_size(&self, width: f64) -> (usize, usize) {
        let columns = self.column_count(width);
        (columns, self.count.div_ceil(columns))
    }

    /// Returns the cell with this index in reading order.
    pub fn cell_area(&self, area: Rect, index: usize) -> Rect {
        let columns = self.column_count(area.width());
        let x = (index % columns) as f64;
        let y = (index / columns) as f64;
        let (width, height) = self.cell_size;
        Rect::from_origin_size(
            area.left + x * (width + self.gap),
            area.top + y * (height + self.gap),
            width,
            height,
        )
    }
}

impl WidthConstraints {
    fn fixed(width: f64) -> WidthConstraints {
        WidthConstraints { minimum: width, ideal: width, ..WidthConstraints::default() }
    }

    /// Returns the combined width of frames that are side by side.
    fn sum(widths: impl Iterator<Item = WidthConstraints>, gap: f64) -> WidthConstraints {
        let sum = widths.reduce(|sum, next| WidthConstraints {
            minimum: sum.minimum + gap + next.minimum,
            ideal: sum.ideal + gap + next.ideal,
            grow_weight: sum.grow_weight + next.grow_weight,
            max_extra: sum.max_extra + next.max_extra,
        });
        sum.unwrap_or_default()
    }

    /// Returns the combined width of frames that are stacked vertically.
    fn max(widths: impl Iterator<Item = WidthConstraints>) -> WidthConstraints {
        widths.fold(WidthConstraints::default(), |most, next| {
            let ideal = most.ideal.max(next.ideal);
            WidthConstraints {
                minimum: most.minimum.max(next.minimum),
                ideal,
                grow_weight: most.grow_weight.max(next.grow_weight),
                max_extra: (most.ideal + most.max_extra).max(next.ideal + next.max_extra) - ideal,
            }
        })
    }
}

/// Divides the width `total` among frames that are side by side.
fn distribute_width(widths: &[WidthConstraints], gap: f64, total: f64) -> Vec<f64> {
    let sum = WidthConstraints::sum(widths.iter().copied(), gap);
    if total < sum.ideal {
        let kept = ((total - sum.minimum) / (sum.ideal - sum.minimum).max(0.01)).max(0.0);
        return widths.iter().map(|it| it.minimum + (it.ideal - it.minimum) * kept).collect();
    }

    let mut extras = vec![0.0; widths.len()];
    // Width that one frame cannot use goes to the others in the next pass.
    for _ in 0..3 {
        let left = total - sum.ideal - extras.iter().sum::<f64>();
        let open = widths.iter().zip(&extras).filter(|(it, extra)| **extra < it.max_extra);
        let weight = open.map(|(it, _)| it.grow_weight).sum::<f64>().max(0.01);
        for (it, extra) in widths.iter().zip(&mut extras) {
            *extra = (*extra + left * it.grow_weight / weight).min(it.max_extra);
        }
    }

    widths.iter().zip(extras).map(|(it, extra)| it.ideal + extra).collect()
}

/// Divides an area's spare height among stacked frames, and returns the top and the height of each.
fn distribute_height(sizes: &[(f64, f64)], gap: f64, area: Rect) -> Vec<(f64, f64)> {
    let needed = sizes.iter().map(|(height, _)| height + gap).sum::<f64>() - gap;
    let spare = (area.height() - needed).max(0.0);
    let slack = sizes.iter().map(|it| it.1).sum::<f64>();
    let used = spare.min(slack);
    let mut top = area.top + (spare - used) / 2.0;
    let place = |(height, own): &(f64, f64)| {
        let placed = (top, height + used * own / slack.max(0.01));
        top += placed.1 + gap;
        placed
    };
    sizes.iter().map(place).collect()
}

/// Returns the height that a row of frames needs, and how much extra height the row can use.
fn row_height_and_slack(sizes: impl Iterator<Item = (f64, f64)>) -> (f64, f64) {
    let (height, most) = sizes.fold((0.0_f64, 0.0_f64), |(height, most), (own, slack)| {
        (height.max(own), most.max(own + slack))
    });
    (height, most - height)
}

impl Table<'_> {
    fn column_widths(&self) -> Vec<WidthConstraints> {
        let count = self.rows.iter().map(Vec::len).max().unwrap_or(0);
        let column = |index: usize| {
            WidthConstraints::max(
                self.rows.iter().filter_map(|row| row.get(index)).map(|cell| cell.width),
            )
        };
        (0..count).map(column).collect()
    }

    fn row_sizes(&self, widths: &[f64]) -> Vec<(f64, f64)> {
        let size = |row: &Vec<Frame<'_>>| {
            row_height_and_slack(
                row.iter().zip(widths).map(|(cell, width)| cell.height_and_slack(*width)),
            )
        };
        self.rows.iter().map(size).collect()
    }

    fn paint(&self, canvas: &mut Canvas<'_>, area: Rect) {
        let widths = distribute_width(&self.column_widths(), self.gaps.0, area.width());
        let left = |column: usize| {
            area.left + widths[..column].iter().map(|it| it + self.gaps.0).sum::<f64>()
        };
        let rows = distribute_height(&self.row_sizes(&widths), self.gaps.1, area);

        for (columns, key) in &self.cards {
            let (left, right) = (left(columns.start), left(columns.end) - self.gaps.0);
            let card = Rect { left, right, ..area }.inset(-canvas.style.scaled(16.0));
            canvas.with_key(*key, |canvas| canvas.draw_table_card(card));
        }

        for (row, (top, height)) in self.rows.iter().zip(rows) {
            for (column, cell) in row.iter().enumerate() {
                cell.paint_in(
                    canvas,
                    Rect::from_origin_size(left(column), top, widths[column], height),
                    Align::Middle,
                );
            }
        }
    }
}

impl<'a> Frame<'a> {
    /// Returns an empty frame of this size.
    pub fn fixed(width: f64, height: f64) -> Frame<'a> {
        Frame { width: WidthConstraints::fixed(width), min_height: height, ..Frame::default() }
    }

    /// Returns a text that wraps between words.
    pub fn text(text: &str, font: Font, anchor: Anchor) -> Frame<'a> {
        if text.is_empty() {
            return Frame::default();
        }

        let ideal = font.width(text);
        let longest =
            text_metrics::unbreakable_words(text).map(|word| font.width(word)).fold(0.0, f64::max);

        // Limit how narrow the text can get: it would otherwise wrap into too many lines to be readable.
        let minimum = longest.max(ideal.min(font.size * 5.5));
        let width = WidthConstraints { minimum, ideal, ..WidthConstraints::default() };
        Frame { content: Content::Text(text.into(), font, anchor), width, ..Frame::default() }
    }

    /// Returns a grid of tiles that wraps when space is short, but keeps at least `fewest` tiles per row.
    pub fn tiles(tiles: Tiles, fewest: usize) -> Frame<'a> {
        let across = tiles.preferred_columns.min(tiles.count);
        let minimum = tiles.width_of(fewest.min(across));
        let ideal = tiles.width_of(across);
        let width = WidthConstraints { minimum, ideal, ..WidthConstraints::default() };
        Frame { content: Content::Tiles(tiles), width, ..Frame::default() }
    }

    pub fn row(mut children: Vec<Frame<'a>>, gap: f64) -> Frame<'a> {
        children.retain(|child| !child.is_empty());
        let width = WidthConstraints::sum(children.iter().map(|child| child.width), gap);
        Frame { content: Content::Row(children, gap), width, ..Frame::default() }
    }

    pub fn column(mut children: Vec<Frame<'a>>, gap: f64) -> Frame<'a> {
        children.retain(|child| !child.is_empty());
        let width = WidthConstraints::max(children.iter().map(|child| child.width));
        Frame { content: Content::Column(children, gap), width, ..Frame::default() }
    }

    pub fn table(table: Table<'a>) -> Frame<'a> {
        let width = WidthConstraints::sum(table.column_widths().into_iter(), table.gaps.0);
        Frame { content: Content::Table(table), width, ..Frame::default() }
    }

    pub fn is_empty(&self) -> bool {
        self.width.ideal + self.width.max_extra + self.min_height + self.height_slack == 0.0
    }

    /// Lets the frame grow by up to `spare` beyond its ideal width. `weight` determines its share of the spare width.
    pub fn with_growth(mut self, weight: f64, spare: f64) -> Frame<'a> {
        self.width.grow_weight = weight;
        self.width.max_extra = spare;
        self
    }

    /// Lets the frame grow to any width. `weight` determines its share of the spare width.
    pub fn fill_width(self, weight: f64) -> Frame<'a> {
        self.with_growth(weight, 4_000.0)
    }

    /// Lets the frame take up to this much extra height.
    pub fn with_height_slack(self, slack: f64) -> Frame<'a> {
        Frame { height_slack: slack, ..self }
    }

    /// Sets the minimum height.
    pub fn with_min_height(self, min_height: f64) -> Frame<'a> {
        Frame { min_height, ..self }
    }

    /// Sets a lower bound for the ideal width.
    pub fn with_min_ideal_width(mut self, width: f64) -> Frame<'a> {
        self.width.ideal = self.width.ideal.max(width);
        self
    }

    /// Makes the content wrap at this width.
    pub fn wrap_at(mut self, width: f64) -> Frame<'a> {
        self.width.ideal = self.width.ideal.min(width).max(self.width.minimum);
        self
    }

    /// Rounds the ideal width up to a multiple of `step`, so that the neighbouring frames do not move when a number in
    /// this frame changes.
    pub fn round_width_up(mut self, step: f64) -> Frame<'a> {
        self.width.ideal = (self.width.ideal / step).ceil() * step;
        self
    }

    /// Adds padding at the top, right, bottom and left.
    pub fn pad(mut self, padding: [f64; 4]) -> Frame<'a> {
        self.width.minimum += padding[1] + padding[3];
        self.width.ideal += padding[1] + padding[3];
        self.padding = std::array::from_fn(|side| self.padding[side] + padding[side]);
        self
    }

    pub fn with_align(self, align: Align) -> Frame<'a> {
        Frame { align, ..self }
    }

    /// Sets the key that identifies the frame's shapes. Wires use the key to find their endpoints.
    pub fn with_key(self, key: Key) -> Frame<'a> {
        Frame { key: (key != Key::NONE).then_some(key).or(self.key), ..self }
    }

    pub fn on_click(self, touch: ClickAction, label: String) -> Frame<'a> {
        Frame { click_action: Some((touch, label)), ..self }
    }

    /// Sets a painter for the frame's whole area. The painter runs before the content is drawn.
    pub fn with_background(self, painter: impl Fn(&mut Canvas<'_>, Rect) + 'a) -> Frame<'a> {
        Frame { background: Some(Box::new(painter)), ..self }
    }

    /// Returns the height that the frame needs at this width, and how much more it can use.
    pub fn height_and_slack(&self, width: f64) -> (f64, f64) {
        let [top, right, bottom, left] = self.padding;
        let width = width - left - right;
        let total = |sizes: Vec<(f64, f64)>, gap: f64| {
            let sum = sizes.into_iter().reduce(|sum, next| (sum.0 + gap + next.0, sum.1 + next.1));
            sum.unwrap_or_default()
        };

        let (height, slack) = match &self.content {
            Content::Empty => (0.0, 0.0),
            Content::Text(text, font, _) => {
                (wrap_text(text, *font, width).len() as f64 * font.line_height(), 0.0)
            }
            Content::Tiles(tiles) => (
                (tiles.grid_size(width).1 as f64 * (tiles.cell_size.1 + tiles.gap) - tiles.gap)
                    .max(0.0),
                0.0,
            ),
            Content::Row(children, gap) => row_height_and_slack(
                children
                    .iter()
                    .zip(row_widths(children, *gap, width))
                    .map(|(child, width)| child.height_and_slack(width)),
            ),
            Content::Column(children, gap) => total(self.column_sizes(children, width), *gap),
            Content::Table(table) => total(
                table.row_sizes(&distribute_width(&table.column_widths(), table.gaps.0, width)),
                table.gaps.1,
            ),
        };

        ((height + top + bottom).max(self.min_height), slack + self.height_slack)
    }

    fn column_sizes(&self, children: &[Frame<'_>], width: f64) -> Vec<(f64, f64)> {
        children
            .iter()
            .map(|child| child.height_and_slack(self.child_width(child, width)))
            .collect()
    }

    /// Returns the width of a child of this column.
    fn child_width(&self, child: &Frame<'_>, width: f64) -> f64 {
        match self.align {
            Align::Stretch => width,
            Align::Start | Align::Middle => width.min(child.width.ideal + child.width.max_extra),
        }
    }

    /// Paints the frame in a slot, which may be taller than the frame can use.
    pub fn paint_in(&self, canvas: &mut Canvas<'_>, slot: Rect, align: Align) {
        let (height, slack) = self.height_and_slack(slot.width());
        let height =
            if align == Align::Stretch { slot.height() } else { slot.height().min(height + slack) };
        let top =
            slot.top + if align == Align::Start { 0.0 } else { (slot.height() - height) / 2.0 };
        self.paint(canvas, Rect { top, bottom: top + height, ..slot });
    }

    fn paint(&self, canvas: &mut Canvas<'_>, area: Rect) {
        canvas.with_key(self.key.unwrap_or(canvas.current_key), |canvas| {
            if self.key.is_some() {
                canvas.add_part_bounds(area);
            }

            if let Some((touch, words)) = &self.click_action {
                canvas.click_targets.push(Target::new(
                    canvas.current_key,
                    area,
                    touch,
                    words.clone(),
                ));
            }

            if let Some(painter) = &self.background {
                painter(canvas, area);
            }

            let [top, right, bottom, left] = self.padding;
            let inner = Rect {
                left: area.left + left,
                top: area.top + top,
                right: area.right - right,
                bottom: area.bottom - bottom,
            };
            self.paint_content(canvas, inner);
        });
    }

    fn paint_content(&self, canvas: &mut Canvas<'_>, area: Rect) {
        match &self.content {
            Content::Empty | Content::Tiles(_) => {}
            Content::Text(text, font, anchor) => {
                let x = match anchor {
                    Anchor::Start => area.left,
                    Anchor::Middle => area.centre().x,
                    Anchor::End => area.right,
                };

                let lines = wrap_text(text, *font, area.width());
                let first = area.centre().y - (lines.len() - 1) as f64 * font.line_height() / 2.0;
                for (index, line) in lines.iter().enumerate() {
                    canvas.draw_text(
                        Point { x, y: first + index as f64 * font.line_height() },
                        line,
                        *font,
                        *anchor,
                    );
                }
            }
            Content::Row(children, gap) => {
                let widths = row_widths(children, *gap, area.width());
                let used = widths.iter().map(|width| width + gap).sum::<f64>() - gap;
                let mut left = area.left + (area.width() - used) / 2.0;
                for (child, width) in children.iter().zip(widths) {
                    child.paint_in(canvas, Rect { left, right: left + width, ..area }, self.align);
                    left += width + gap;
                }
            }
            Content::Column(children, gap) => {
                let mut places =
                    distribute_height(&self.column_sizes(children, area.width()), *gap, area);
                if let Some((top, _)) = places.first_mut()
                    && self.has_pinned_header
                {
                    *top = area.top;
                }

                for (child, (top, height)) in children.iter().zip(places) {
                    let width = self.child_width(child, area.width());
                    let indent = if self.align == Align::Middle {
                        (area.width() - width) / 2.0
                    } else {
                        0.0
                    };

                    child.paint(
                        canvas,
                        Rect::from_origin_size(area.left + indent, top, width, height),
                    );
                }
            }
            Content::Table(table) => table.paint(canvas, area),
        }
    }
}

fn row_widths(children: &[Frame<'_>], gap: f64, width: f64) -> Vec<f64> {
    distribute_width(&children.iter().map(|child| child.width).collect::<Vec<_>>(), gap, width)
}

fn wrap_text(text: &str, font: Font, width: f64) -> Vec<String> {
    text_metrics::wrap_lines(text, font.size, font.bold, width + 0.5)
}
