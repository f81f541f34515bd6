//! Lays out and paints a lab's picture for an area of any size.
//!
//! ```text
//! Stage ──▶ Frame tree ──▶ Canvas ──▶ Picture ──▶ SVG, or the page's elements
//! (parts)   (sizes)        (paints)   (marks)
//! ```
//!
//! Each kind of part has a function in `parts` that returns nested frames. `fit` finds the largest scale at which the
//! frames fit, and `wires` connects them afterwards. A picture depends only on the scene and the available size, so it
//! is rebuilt for every frame of an animation. Marks keep their keys from one picture to the next.

mod canvas;
mod cuts;
mod fit;
mod frame;
mod glyphs;
mod mark;
mod nodes;
mod palette;
mod parts;
mod shapes;
mod style;
pub mod svg;
mod targets;
pub mod text_metrics;
mod wires;

pub use faultline_sim::stage::*;
pub use fit::{
    PictureScale, ZOOM_MIN, fit_graph_to_area, fit_to_area, fit_to_area_with_names,
    graph_height_range, height_range, next_picture, picture, picture_with_names,
};
pub use glyphs::Glyph;
pub use mark::{Anchor, Box, Mark, MarkShape, Outline, Picture, Target};
pub use palette::Paint;
