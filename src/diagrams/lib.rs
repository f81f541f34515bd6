//! Layout and drawing, as plain data: the stage, the space–time diagram, charts, and standalone SVG images.
//!
//! The crate turns scenes and steps into positioned shapes, which the page renders and the command line exports. It
//! does not depend on a browser. Lengths are in CSS pixels, with the origin at the top left.
//!
//! | item | draws |
//! |---|---|
//! | [`Ring`], [`ring_picture`] | the nodes of a lab that has no picture of its own |
//! | [`Diagram`], [`sequence`] | messages over time |
//! | [`Chart`] | panels with axes |
//! | [`svg`], [`slides`], [`worksheet`] | exports for slides and paper |
//!
//! # Example
//!
//! ```
//! use faultline_diagrams::{chart, describe_panel};
//! use faultline_sim::panel::{Panel, Scale};
//!
//! let scale = Scale::whole("kB");
//! let panel = Panel::Gauge { title: "Memory", scale, value: 64, max: 128, marks: Vec::new() };
//!
//! // The bar of the reading is half as wide as the background bar.
//! let bars = chart(&panel).unwrap().bars;
//! assert_eq!(bars[1].size.0, bars[0].size.0 / 2.0);
//!
//! // Screen readers get the same information as text.
//! assert_eq!(describe_panel(&panel), "Memory: 64 of 128 kB");
//! ```

mod action_form;
mod caption;
mod card;
mod chart;
mod cursor;
mod density;
mod diagram;
pub mod disc;
pub mod lanes;
mod legend;
mod link_labels;
pub mod logs;
pub mod marks;
pub mod moves;
mod panel_summary;
mod pills;
pub mod qr;
mod reader;
mod ring;
pub mod ring_picture;
pub mod sequence;
pub mod slides;
pub mod svg;
pub mod timeline;
mod traffic;
pub mod worksheet;

pub use action_form::{ActionField, FieldKind, GROUPS, action_fields, action_text};
pub use caption::{CaptionLine, caption, caption_with_names, shows_suspicion};
pub use card::{BeliefCrown, DataMiniature, NodeCard, StripEntry};
pub use chart::SAMPLE as CHART_SAMPLE;
pub use chart::{
    Bar, BarFill, Chart, ChartLabel, Limit, Polyline, Tick, VerticalLine, WIDTH as CHART_WIDTH,
    chart, place_line_names, spark_line,
};
pub use cursor::{Cursor, Direction};
pub use density::{Density, DensityBin};
pub use diagram::{
    ArrowEnd, Diagram, Lane, LaneState, MessageArrow, Point as LanePoint, PointKind, Stretch,
};
pub use legend::{Sign, legend};
pub use link_labels::{LinkNote, link_notes};
pub use panel_summary::{Tank, count_call_results, describe_panel};
pub use pills::{Pill, place_pills};
pub use reader::DiagramReader;
pub use ring::{
    Card, Detail, Point, Rect, Region, Ring, RingLink, Seat, Side, line, message_path, zigzag,
};
pub(crate) use traffic::label_of_node;
pub use traffic::{
    Amount, FlightPath, Flow, LABEL_FONT_SIZE, Label, SingleMessage, Traffic, label_rect,
    stage_label, streams, tag, traffic,
};
