//! What the page draws, as plain data: where things stand on the stage, the space–time diagram, charts,
//! and pictures that stand alone (SVG).
//!
//! Nothing here knows a browser. Lengths are in CSS pixels, with the origin at the top left.

mod act_form;
mod card;
mod chart;
mod cursor;
mod density;
mod diagram;
mod legend;
mod notes;
mod pictures;
mod pills;
pub mod preview;
pub mod qr;
mod reader;
mod ring;
pub mod slides;
pub mod stage;
pub mod svg;
mod traffic;
pub mod worksheet;

pub use act_form::{ActField, FieldKind, GROUPS, act_fields, act_words};
pub use card::{BeliefCrown, Newest, NodeCard, StripEntry, in_brief};
pub use chart::{
    Bar, Chart, Ink, Limit, Polyline, SAMPLE as CHART_SAMPLE, Tick, Upright, WIDTH as CHART_WIDTH,
    Words, chart, spark_line,
};
pub use cursor::{Cursor, Toward};
pub use density::{Density, Heap};
pub use diagram::{
    Diagram, Lane, LaneState, Point as LanePoint, PointKind, Slant, SlantEnd, Stretch,
};
pub use legend::{Sign, legend};
pub use notes::{LinkNote, link_notes};
pub use pictures::{Tank, chart_name, passages};
pub use pills::{Pill, pill_half, pills};
pub use reader::DiagramReader;
pub use ring::{Card, Detail, Point, Rect, Ring, Seat, Side, Tie, line, way};
pub use traffic::{
    ARRIVED_AT, Amount, Flow, Label, Single, Traffic, flight_at, label_at, label_of_node, loss_at,
    streams, tag, traffic,
};
