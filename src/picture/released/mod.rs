//! Lays out a stage that lists [parts](PartKind), as the labs of release 0.2 do.
//!
//! This module keeps such labs working. No built-in lab uses it, and the site's download does not contain it.
//!
//! Each kind of part has a function in `parts` that returns nested frames, and `wires` connects them afterwards.

mod frame;
mod parts;
mod unlisted;
mod wires;

use faultline_kit::Lab;
use faultline_sim::Scene;
use faultline_sim::stage::{Part, PartKind};

use crate::canvas::Canvas;
use crate::excerpt::is_excerpt;
use crate::fluid::{Content, Measured};
use crate::style::Style;
use frame::{Align, Frame, UNLIMITED_HEIGHT_SLACK};

/// Whether this build can draw a list of parts. The built-in site cannot.
pub const HAS_ALL_PARTS: bool = !cfg!(all(feature = "site", target_arch = "wasm32"));

pub(crate) fn content<'a>(lab: &'a Lab, scene: &'a Scene) -> Content<'a> {
    Content { lab, scene, needs_room: scene.stage.parts.iter().any(needs_room), measure }
}

fn measure(style: Style<'_>) -> Measured<'_> {
    let stage = &style.scene.stage;
    let parts = style
        .spaced_column(style.part_frames(&stage.parts), style.by_orientation(18.0, 14.0))
        .with_height_slack(UNLIMITED_HEIGHT_SLACK / 100.0);
    let others = if is_excerpt(stage) { Frame::default() } else { style.other_nodes_frame() };
    let frame = Frame::column(vec![parts, others], style.scaled(14.0));

    let width = frame.width.minimum;
    Measured {
        least_size: (width, frame.height_and_slack(style.width.max(width)).0),
        ideal_width: frame.width.ideal,
        paint: Box::new(move |canvas, area| {
            frame.paint_in(canvas, area, Align::Middle);
            stage.parts.iter().for_each(|part| collect_wires(part, canvas));
            canvas.draw_wires();
        }),
    }
}

/// Returns whether a part has arcs or charts, which are cramped at the smallest scale.
fn needs_room(part: &Part) -> bool {
    use PartKind::{Circle, Curve, Fan, Graph, Plot, Race, Ranks, Ripples, Ticks};
    matches!(
        part.what,
        Circle(_)
            | Curve(_)
            | Fan(_)
            | Graph(_)
            | Plot(_)
            | Race(_)
            | Ranks(_)
            | Ripples(_)
            | Ticks(_)
    ) || part.children(false).into_iter().any(needs_room)
}

fn collect_wires(part: &Part, canvas: &mut Canvas<'_>) {
    if let PartKind::Wire(wire) = &part.what {
        canvas.wires.push((wire.clone(), part.touch.clone()));
    }
    part.children(canvas.style.is_upright).into_iter().for_each(|part| collect_wires(part, canvas));
}
