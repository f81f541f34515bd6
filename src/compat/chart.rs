//! Charts in the types of version 0.1, for programs that were written against it.

use faultline_sim::Panel;

use faultline_draw::{Bar, Tick};

/// A [`faultline_draw::Chart`] without the titles of its axes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    pub height: f64,
    /// Where the plot ends, above the figures across.
    pub foot: f64,
    pub bars: Vec<Bar>,
    pub lines: Vec<Polyline>,
    pub across: Vec<Tick>,
    pub up: Vec<Tick>,
    pub marks: Vec<Rule>,
    pub note: String,
}

/// One line, drawn through the gaps in which nothing was measured.
#[derive(Clone, Debug, PartialEq)]
pub struct Polyline {
    pub name: &'static str,
    pub points: Vec<(f64, f64)>,
    pub name_at: NameAt,
}

/// Where the name of a line stands.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NameAt {
    /// At the end of the line, at this height.
    End(f64),
    /// Below the chart, after a sample of the line that begins here.
    Below(f64, f64),
}

/// A named straight line: a limit, a threshold, "now".
#[derive(Clone, Debug, PartialEq)]
pub struct Rule {
    pub upright: bool,
    pub at: f64,
    pub text: String,
    /// The height of its name, and whether that stands before the line.
    pub name_at: (f64, bool),
}

/// The same as [`faultline_draw::chart`].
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
