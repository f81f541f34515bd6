//! Charts in the types of version 0.1, for programs that were written against it.

use faultline_sim::Panel;

use faultline_draw::{Bar, Tick};

/// A [`faultline_draw::Chart`] without axis titles.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    /// Total height, in SVG units.
    pub height: f64,
    /// The y coordinate of the plot's bottom edge, above the x axis labels.
    pub foot: f64,
    /// The filled rectangles.
    pub bars: Vec<Bar>,
    /// The data series.
    pub lines: Vec<Polyline>,
    /// Ticks of the x axis.
    pub across: Vec<Tick>,
    /// Ticks of the y axis.
    pub up: Vec<Tick>,
    /// Horizontal limits, followed by vertical markers.
    pub marks: Vec<Rule>,
    /// Text shown below the chart; may be empty.
    pub note: String,
}

/// A data series as one line, which bridges any gaps in the data.
#[derive(Clone, Debug, PartialEq)]
pub struct Polyline {
    /// The label of the series.
    pub name: &'static str,
    /// The x and y coordinates of the line's points.
    pub points: Vec<(f64, f64)>,
    /// Position of the label.
    pub name_at: NameAt,
}

/// The position of a line's label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NameAt {
    /// At the end of the line, at this y coordinate.
    End(f64),
    /// Below the chart, to the right of a short sample of the line. The coordinates are the start of that sample.
    Below(f64, f64),
}

/// A labelled straight line, such as a limit, a threshold or "now".
#[derive(Clone, Debug, PartialEq)]
pub struct Rule {
    /// Whether the line is vertical rather than horizontal.
    pub upright: bool,
    /// The x coordinate of a vertical line, or the y coordinate of a horizontal one.
    pub at: f64,
    /// The line's label.
    pub text: String,
    /// The label's y coordinate, and whether the label is to the left of the line.
    pub name_at: (f64, bool),
}

/// Like [`faultline_draw::chart`], but returns the types of version 0.1.
pub fn chart(panel: &Panel) -> Option<Chart> {
    let faultline_draw::Chart {
        height, foot, bars, lines, across, up, limits, marks, note, ..
    } = faultline_draw::chart(panel)?;
    let names: Vec<&'static str> = match panel {
        Panel::Series { lines, .. } => lines.iter().map(|line| line.name).collect(),
        Panel::Curve { curves, .. } => curves.iter().map(|curve| curve.name).collect(),
        _ => Vec::new(),
    };

    let lines = lines.into_iter().zip(names).map(|(line, name)| {
        let points = line.pieces.concat();
        let name_at = match points.last() {
            Some(&(_, end)) if line.name.is_empty() => NameAt::End(end),
            _ => NameAt::Below(line.name_at.0, line.name_at.1),
        };
        Polyline { name, points, name_at }
    });

    let levels = limits.into_iter().map(|limit| Rule {
        upright: false,
        at: limit.at,
        text: limit.name,
        name_at: (limit.at, false),
    });

    let uprights = marks.into_iter().map(|mark| Rule {
        upright: true,
        at: mark.at,
        text: mark.name.text,
        name_at: (mark.name.at.1, mark.name.before),
    });

    let marks = levels.chain(uprights).collect();
    Some(Chart { height, foot, bars, lines: lines.collect(), across, up, marks, note })
}
