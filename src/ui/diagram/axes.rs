//! Where things are in the diagram.

use yew::prelude::{Classes, Html, html};

use faultline_draw::Diagram;
use faultline_sim::Time;

use crate::browser;
use crate::number::{decimal, px};

/// The room for the times below the lanes.
pub const BOTTOM: f64 = 20.0;

/// The plot's origin stays for so many widths of the window. More, and places would be too large to be exact
/// in a browser's drawing.
const ANCHORED: u64 = 128;

/// Where time and nodes are on the surface. Time runs right, or down if the surface is narrow.
#[derive(Clone, Copy, PartialEq)]
pub struct Axes {
    pub down: bool,
    /// The size of the plot: along time, and across it.
    pub long: f64,
    pub across: f64,
    /// Where the plot begins on the surface.
    pub left: f64,
    pub top: f64,
    /// The size of words: 1 is the usual one.
    pub unit: f64,
    /// The room beside the lanes in which faults have their bars; with time down, also the times.
    pub lead: f64,
    /// How the names of the lanes stand beside them.
    pub names: Names,
    lanes: f64,
    /// The moment at the plot's origin. It seldom changes, so that what has been drawn stays where it is
    /// while the window moves.
    anchor: Time,
    /// The window, for what would reach far beyond it.
    window: (Time, Time),
    per_us: f64,
}

/// Whether time runs down on a surface of this size: it is narrow, and high enough.
pub fn runs_down((width, height): (f64, f64)) -> bool {
    width < 640.0 && height > 0.6 * width
}

/// How the names of lanes stand beside them: in several columns by turns where the lanes are close.
#[derive(Clone, Copy, PartialEq)]
pub struct Names {
    pub size: f64,
    /// In how many columns, and of how many lanes one has its name, where even those are not enough.
    pub columns: usize,
    pub every: usize,
    pub width: f64,
}

impl Names {
    fn new(diagram: &Diagram, down: bool, apart: f64, unit: f64) -> Names {
        // On a wall nothing is smaller than 20 pixels; else a name may be so small as to fit.
        let least = if unit >= 1.5 { 20.0 } else { 11.0 * unit };
        let size = (apart * 0.95).min(14.0 * unit).max(least);
        let letters = diagram.lanes.iter().map(|lane| lane.id.to_string().len()).max();
        let width = letters.unwrap_or_default() as f64 * size * 0.68 + 3.0;
        // Room for the tallest of the usual system fonts, Noto Sans. Where time runs down, names stand beside each
        // other.
        let long = if down { width } else { size * 0.95 };
        let needed = ((long / apart.max(0.5)).ceil() as usize).max(1);
        let (columns, every) = if down { (1, needed) } else { (needed.min(3), needed.div_ceil(3)) };
        Names { size, columns, every, width }
    }

    fn room(self) -> f64 {
        self.width * self.columns as f64 + 12.0
    }

    /// Where the name of a lane ends, before the plot.
    pub fn end(self, row: usize) -> f64 {
        10.0 + self.width * (self.columns - 1 - row / self.every % self.columns) as f64
    }
}

impl Axes {
    pub fn new(diagram: &Diagram, (width, height): (f64, f64)) -> Axes {
        let down = runs_down((width, height));
        let lanes = diagram.lanes.len().max(1) as f64;
        let unit = browser::drawing_unit();
        let (top, lead) = if down { (26.0, 78.0) } else { (0.0, 22.0 * unit) };
        let apart = (if down { width } else { height - BOTTOM } - lead - 4.0) / lanes;
        let names = Names::new(diagram, down, apart, unit);
        let left = if down { 0.0 } else { names.room().max(44.0 * unit) };
        let (long, across) =
            if down { (height - top, width) } else { (width - left, height - BOTTOM) };
        let (long, across) = (long.max(1.0), across.max(1.0));
        let span = diagram.to.since(diagram.from).us().max(1);
        let anchor = Time(diagram.from.0 / (ANCHORED * span) * (ANCHORED * span));
        let per_us = long / span as f64;
        let window = (diagram.from, diagram.to);
        Axes { down, long, across, left, top, unit, lead, names, lanes, anchor, window, per_us }
    }

    /// The same axes for what never reaches far beyond the window: they do not change when it moves.
    pub fn fixed(self) -> Axes {
        Axes { window: (Time::ZERO, Time::ZERO), ..self }
    }

    /// How far along the plot a moment is.
    pub fn along(self, time: Time) -> f64 {
        (time.0 as f64 - self.anchor.0 as f64) * self.per_us
    }

    /// The same for what would reach far beyond the window: it ends a little outside.
    pub fn near(self, time: Time) -> f64 {
        let (from, to) = (self.along(self.window.0), self.along(self.window.1));
        self.along(time).max(from - self.long).min(to + self.long)
    }

    /// How far across the plot a lane is.
    pub fn lane(self, row: usize) -> f64 {
        self.lead + (row as f64 + 0.5) * (self.across - self.lead - 4.0) / self.lanes
    }

    /// A place of the plot from along and across.
    pub fn at(self, along: f64, across: f64) -> (f64, f64) {
        if self.down { (across, along) } else { (along, across) }
    }

    /// Moves so far along.
    pub fn shift(self, along: f64) -> String {
        let (x, y) = self.at(along, 0.0);
        format!("translate({} {})", decimal(x, 1), decimal(y, 1))
    }

    /// The share of the time at a place of the surface.
    pub fn share_at(self, x: f64, y: f64) -> f64 {
        let along = if self.down { y - self.top } else { x - self.left };
        along / self.long.max(1.0)
    }

    pub fn line(self, class: Classes, from: (f64, f64), to: (f64, f64)) -> Html {
        let ((x1, y1), (x2, y2)) = (self.at(from.0, from.1), self.at(to.0, to.1));
        html! { <line {class} x1={px(x1)} y1={px(y1)} x2={px(x2)} y2={px(y2)} /> }
    }

    /// One that `lasts` goes on to the present. How far that is, only the painter says ([`sweep`](super::sweep)): what
    /// is drawn here may be seen before the present has moved, and the two would part.
    pub fn rect(self, class: Classes, along: (f64, f64), across: (f64, f64), lasts: bool) -> Html {
        let end = if lasts { along.0 } else { along.1 };
        let ((x1, y1), (x2, y2)) = (self.at(along.0, across.0), self.at(end, across.1));
        let (width, height) = ((x2 - x1).max(1.0), (y2 - y1).max(1.0));
        html! {
            <rect {class} data-lasts={lasts.then_some("")} x={px(x1)} y={px(y1)} width={px(width)} height={px(height)} />
        }
    }

    pub fn text(self, class: &'static str, along: f64, across: f64, text: String) -> Html {
        let (x, y) = self.at(along, across);
        html! { <text {class} x={px(x)} y={px(y)}>{ text }</text> }
    }
}
