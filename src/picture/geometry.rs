//! Points and rectangles.

/// A position on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl Point {
    /// Returns the point moved right by `x` and down by `y`.
    pub fn moved(self, x: f64, y: f64) -> Point {
        Point { x: self.x + x, y: self.y + y }
    }

    /// Returns the Euclidean distance to `other`.
    pub fn distance(self, other: Point) -> f64 {
        let (dx, dy) = (self.x - other.x, self.y - other.y);
        (dx * dx + dy * dy).sqrt()
    }

    /// Returns the distance to the nearest point of a line segment.
    pub fn distance_to_segment(self, (start, end): (Point, Point)) -> f64 {
        let (dx, dy) = (end.x - start.x, end.y - start.y);
        let along = (self.x - start.x) * dx + (self.y - start.y) * dy;
        let share = along / (dx * dx + dy * dy).max(f64::EPSILON);
        self.distance(start.towards(end, share.clamp(0.0, 1.0)))
    }

    /// Returns the point at the fraction `share` of the way to `other`.
    pub fn towards(self, other: Point, share: f64) -> Point {
        Point { x: self.x + (other.x - self.x) * share, y: self.y + (other.y - self.y) * share }
    }
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    /// The x coordinate of the left edge.
    pub left: f64,
    /// The y coordinate of the top edge.
    pub top: f64,
    /// The x coordinate of the right edge.
    pub right: f64,
    /// The y coordinate of the bottom edge.
    pub bottom: f64,
}

impl Rect {
    /// Returns the square that extends `half` from a point in each direction.
    pub fn around(at: Point, half: f64) -> Rect {
        Rect { left: at.x - half, top: at.y - half, right: at.x + half, bottom: at.y + half }
    }

    /// Shrinks the rectangle by this much on each side. A negative value enlarges it.
    pub fn inset(&self, by: f64) -> Rect {
        Rect {
            left: self.left + by,
            top: self.top + by,
            right: self.right - by,
            bottom: self.bottom - by,
        }
    }

    /// Returns the rectangle with this top left corner and size.
    pub(crate) fn from_origin_size(left: f64, top: f64, width: f64, height: f64) -> Rect {
        Rect { left, top, right: left + width, bottom: top + height }
    }

    /// Returns the rectangle with this centre and size.
    pub fn from_centre_size(at: Point, width: f64, height: f64) -> Rect {
        Rect::from_origin_size(at.x - width / 2.0, at.y - height / 2.0, width, height)
    }

    /// Returns the rectangle moved right by `x` and down by `y`.
    pub fn moved(&self, x: f64, y: f64) -> Rect {
        xywh(self.left + x, self.top + y, self.width(), self.height())
    }

    /// Returns the point `x` to the right of the top left corner, and `y` below it.
    pub fn offset(&self, x: f64, y: f64) -> Point {
        xy(self.left + x, self.top + y)
    }

    /// Returns the smallest rectangle that contains both.
    pub fn union(&self, other: &Rect) -> Rect {
        Rect {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    /// Returns a cell of a grid that fills the rectangle. Cells are counted row by row.
    pub fn cell(&self, index: usize, (columns, rows): (usize, usize), gap: f64) -> Rect {
        let columns = columns.max(1);
        let across = (self.width() + gap) / columns as f64;
        let down = (self.height() + gap) / rows.max(1) as f64;
        let at = self.offset((index % columns) as f64 * across, (index / columns) as f64 * down);
        xywh(at.x, at.y, across - gap, down - gap)
    }

    /// Returns the columns and rows of the grid that has the largest squares for `count` items.
    pub fn grid_for(&self, count: usize) -> (usize, usize) {
        let side = |(columns, rows): &(usize, usize)| {
            (self.width() / *columns as f64).min(self.height() / *rows as f64)
        };
        let grids = (1..=count).map(|columns| (columns, count.div_ceil(columns)));
        grids.max_by(|a, b| side(a).total_cmp(&side(b))).unwrap_or((1, 1))
    }

    /// Returns the midpoint.
    pub fn centre(&self) -> Point {
        self.at(0.5, 0.5)
    }

    /// Returns the point at these fractions of the width and the height.
    pub fn at(&self, x: f64, y: f64) -> Point {
        Point { x: self.left + self.width() * x, y: self.top + self.height() * y }
    }

    /// Returns the horizontal extent.
    pub fn width(&self) -> f64 {
        self.right - self.left
    }

    /// Returns the vertical extent.
    pub fn height(&self) -> f64 {
        self.bottom - self.top
    }

    /// Returns whether the two rectangles overlap. Touching edges do not count.
    pub fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// Returns whether the line segment from `a` to `b` passes through the rectangle.
    pub fn is_crossed(&self, a: Point, b: Point) -> bool {
        let mut part = (0.0_f64, 1.0_f64);
        for (from, way, low, high) in
            [(a.x, b.x - a.x, self.left, self.right), (a.y, b.y - a.y, self.top, self.bottom)]
        {
            if way.abs() < 1e-9 {
                if from <= low || from >= high {
                    return false;
                }
                continue;
            }
            let one = (low - from) / way;
            let other = (high - from) / way;
            part = (part.0.max(one.min(other)), part.1.min(one.max(other)));
        }
        part.0 < part.1
    }

    /// Returns whether the rectangle is entirely inside a stage of this size.
    pub fn is_within(&self, width: f64, height: f64) -> bool {
        self.left >= 0.0 && self.top >= 0.0 && self.right <= width && self.bottom <= height
    }
}

/// Moves the point `at` sideways by the distance `by`. A positive distance is to the right, as seen when travelling
/// from `from` to `to`.
pub fn offset_sideways(at: Point, (from, to): (Point, Point), by: f64) -> Point {
    let share = by / from.distance(to).max(1.0);
    Point { x: at.x + (from.y - to.y) * share, y: at.y + (to.x - from.x) * share }
}

/// Returns the share of the line `(start, end)` that lies before the point at which another line crosses it, if it does.
pub fn crossing_share((start, end): (Point, Point), (from, to): (Point, Point)) -> Option<f64> {
    let side =
        |a: Point, b: Point, at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    let before = side(from, to, start);
    let after = side(from, to, end);

    // A point on the other line belongs to one side, so a path that crosses at one of its corners crosses once.
    let crosses = (before < 0.0) != (after < 0.0)
        && (side(start, end, from) < 0.0) != (side(start, end, to) < 0.0);
    crosses.then(|| before / (before - after))
}

/// Returns the corners of a zigzag line between two points.
pub fn zigzag(from: Point, to: Point, amplitude: f64) -> Vec<Point> {
    let count = (from.distance(to) / (amplitude * 4.0)).round().max(3.0) as usize;
    let corner = |index: usize| {
        let side = match index {
            _ if index == 0 || index == count => 0.0,
            _ if index.is_multiple_of(2) => amplitude,
            _ => -amplitude,
        };
        offset_sideways(from.towards(to, index as f64 / count as f64), (from, to), side)
    };

    (0..=count).map(corner).collect()
}

/// Returns the point with these coordinates.
pub const fn xy(x: f64, y: f64) -> Point {
    Point { x, y }
}

/// Returns the rectangle with this top left corner, width and height.
pub const fn xywh(left: f64, top: f64, width: f64, height: f64) -> Rect {
    Rect { left, top, right: left + width, bottom: top + height }
}
