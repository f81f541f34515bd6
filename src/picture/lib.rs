//! The primitives with which a lab draws its own picture. `docs/stage.md` has the rules for pictures.
//!
//! ```text
//! World ──▶ Subject ──▶ Sheet ──▶ Picture ──▶ SVG, or the page's elements
//!           (facts)     (draws)   (marks)
//! ```
//!
//! A lab collects the facts of one instant in a [`Subject`], which draws them on a [`Sheet`] in one of three
//! [`Layout`]s. A picture depends only on the scene and the available size, so it is drawn again for every frame.
//!
//! ```
//! use faultline_picture::{Sheet, Subject, Tone, boxes::title, xywh};
//! use faultline_sim::NodeId;
//!
//! #[derive(PartialEq)]
//! struct Queue {
//!     waiting: u64,
//! }
//!
//! impl Subject for Queue {
//!     fn draw(&self, sheet: &mut Sheet) {
//!         let card = xywh(10.0, 10.0, sheet.pick(600.0, 400.0, 338.0), 200.0);
//!         sheet.node(NodeId::server(1), card, |sheet| {
//!             sheet.titled_card(card, Tone::Plain, &[title(format!("Waiting: {}", self.waiting), Tone::Plain)]);
//!         });
//!     }
//!
//!     fn table(&self) -> Vec<(String, String)> {
//!         vec![("Waiting".into(), self.waiting.to_string())]
//!     }
//! }
//!
//! // `Spec::drawing` returns this.
//! let drawing = faultline_picture::drawing(Queue { waiting: 3 });
//! assert_ne!(drawing, faultline_picture::drawing(Queue { waiting: 4 }));
//! ```

pub mod boxes;
mod canvas;
mod conditions;
mod cuts;
pub mod excerpt;
mod fit;
mod fitting;
mod fluid;
mod geometry;
mod glyphs;
pub mod graph;
pub mod heartbeats;
pub mod history;
mod layout;
pub mod logs;
mod mark;
mod messages;
mod outlines;
mod palette;
mod render;
pub mod requests;
mod shapes;
mod sheet;
mod spotlight;
mod style;
mod subject;
pub mod svg;
mod targets;
pub mod text_metrics;

pub use faultline_sim::stage::{
    ClickAction, Drawing, Emblem, Key, Look, Sign, StagedRequest, Tone,
};
pub use fit::{fit_to_area, height_range, picture};
pub use fitting::Fitting;
pub use geometry::{Point, Rect, crossing_share, offset_sideways, xy, xywh, zigzag};
pub use glyphs::Glyph;
pub use layout::Layout;
pub use mark::{
    Anchor, Box, DrawnLink, Mark, MarkShape, Outline, Picture, PictureScale, Target, ZOOM_MIN,
};
pub use messages::is_queued;
pub use outlines::{ENVELOPE, STANDING_PERSON, svg_path};
pub use palette::{Paint, Palette, palette};
pub use render::fit_drawing_to_area;
pub use shapes::{arc_points, bezier_points, path_length, point_along, s_curve};
pub use sheet::{Brush, Sheet, TextStyle, bold, fill, regular, stroke};
pub use subject::{Subject, drawing, subject_of};
pub use targets::nearest_link;
